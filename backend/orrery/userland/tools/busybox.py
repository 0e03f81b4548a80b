"""The long options of GNU's tools that busybox does not have."""

from __future__ import annotations

from orrery.userland.options import ParsedOptions, UsageError
from orrery.userland.shell.context import Context

_COREUTILS = """
base64 basename cat chmod cp cut date df du fold head id ln ls md5sum mktemp mv paste readlink realpath rm seq sha1sum
sha256sum sha512sum shuf sort stat sync tail tee timeout tr truncate uniq wc
"""
_PACKAGES = {  # with the programs of busybox that each replaces
    "coreutils": _COREUTILS, "grep": "grep egrep fgrep", "sed": "sed", "findutils": "xargs", "diffutils": "cmp",
    "gzip": "gzip gunzip zcat", "procps-ng": "free ps sysctl watch", "net-tools": "hostname netstat",
    "util-linux-misc": "fallocate hexdump taskset umount", "binutils": "strings",
}
_PACKAGE_OF = {name: package for package, names in _PACKAGES.items() for name in names.split()}
_KNOWN = {  # the others have no long options
    **dict.fromkeys(("ls", "grep", "egrep", "fgrep"), "color"),
    **dict.fromkeys(("gunzip", "zcat"), "no-name stdout force test"),
    "gzip": "no-name stdout force test quiet fast best decompress",
    "cp": "target-directory no-target-directory verbose force recursive archive no-clobber update dereference "
          "no-dereference",
    "mv": "target-directory no-target-directory verbose force no-clobber",
    "sed": "silent quiet expression file regexp-extended in-place",
    "date": "utc date reference iso-8601",  # -I is read as the last one
    "mktemp": "directory dry-run tmpdir", "xargs": "no-run-if-empty",
}


def check_long_options(context: Context, given: ParsedOptions) -> None:
    """Raises UsageError if the program is busybox's, and does not know one of the options."""
    image, name = context.image, given.command
    if image.base != "busybox" or not image.described or name not in _PACKAGE_OF:
        return
    if any(each in image.tools or context.files.programs.get(each) for each in (name, _PACKAGE_OF[name])):
        return
    for spelling in given.spellings:
        if spelling.startswith("--") and spelling[2:] not in _KNOWN.get(name, "").split():
            raise UsageError(f"unrecognized option '{spelling}'; this is busybox, so use the short option")
