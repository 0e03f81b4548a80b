"""The tools for files, by name."""

from __future__ import annotations

from collections.abc import Mapping

from orrery.userland.tools.files import archives, blocks, changing, comparing, find, listing, mounting, tree
from orrery.userland.tools.tool import Tool

FILE_TOOLS: Mapping[str, Tool] = {
    "ls": listing.ls, "stat": listing.stat, "du": listing.du, "readlink": listing.readlink, "find": find.find,
    "realpath": listing.readlink, "basename": listing.basename, "dirname": listing.dirname, "which": listing.which,
    "cp": changing.cp, "mv": changing.mv, "ln": changing.ln, "rm": changing.rm, "rmdir": changing.rmdir,
    "mkdir": changing.mkdir, "touch": changing.touch, "mktemp": changing.mktemp,
    "diff": comparing.diff, "cmp": comparing.cmp, "dd": blocks.dd, "truncate": blocks.truncate,
    "fallocate": blocks.truncate, "tar": archives.tar, "tree": tree.tree,
    **dict.fromkeys(("gzip", "gunzip", "zcat"), archives.gzip),
    "df": mounting.df, "mountpoint": mounting.mountpoint, "mount": mounting.mount, "umount": mounting.umount,
}
