"""tar, which ``kubectl cp`` runs in a container, and gzip."""

from __future__ import annotations

import gzip as packer
import re
import tarfile
import zlib
from fnmatch import fnmatchcase
from functools import cache, partial
from io import BytesIO

from orrery.kernel import SECOND
from orrery.machinery.encoding import tar_files
from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.machinery.portable import gzipped
from orrery.userland.files.folders import parent_of
from orrery.userland.files.identity import FilePermissions, shown_mode
from orrery.userland.files.interface import EXISTS, MISSING
from orrery.userland.files.users import group_name, user_name
from orrery.userland.options import UsageError
from orrery.userland.system.clock import shown_time
from orrery.userland.system.memory import OutOfMemory
from orrery.userland.tools.call import ToolCall, operand_tool

MAX_UNPACKED = 16 << 20
_TOO_LARGE = f"out of memory: a simulated archive may hold at most {MAX_UNPACKED >> 20} MiB"
_DAMAGED = (tarfile.TarError, OSError, EOFError, zlib.error)


def _with_dashes(words: list[str]) -> list[str]:
    """``tar cf - PATH`` as ``tar -c -f - PATH``."""
    if len(words) < 2 or words[1].startswith("-"):
        return words
    options, rest = list[str](), words[2:]
    for letter in words[1]:
        options += [f"-{letter}", rest.pop(0)] if letter in "fC" and rest else [f"-{letter}"]
    return [words[0], *options, *rest]


@operand_tool(
    "-c|--create -x|--extract -t|--list -f|--file= -C|--directory= -z|--gzip -v|--verbose -m|--touch -O|--to-stdout "
    "-h|--dereference -p|--preserve-permissions --no-same-permissions -o|--no-same-owner --strip-components= "
    "--exclude=", diagnostics="--totals", failure=2, before=_with_dashes,
)
async def tar(call: ToolCall) -> None:
    folder, name = call.given.last("directory", "."), call.given.last("file", "-")
    if sum(each in call for each in ("create", "extract", "list")) != 1 or len(call.given.all("directory")) > 1:
        raise UsageError("specify one of -c, -x and -t, and at most one -C")
    if not call.check("" if call.files.is_folder(call.path(folder)) else MISSING, f"cannot chdir to '{folder}'"):
        return
    if "create" in call:
        await _create(call, call.path(folder), name)
    elif (text := await call.read(name)) is not None:
        data, wanted = bytes_of(text), {each.rstrip("/"): False for each in call.rest}
        try:
            data = _unpacked(data) if data[:2] == b"\x1f\x8b" else data
            with tar_files.reading(data) as archive:
                for member in tar_files.members(archive):
                    await call.shell.visit_files()
                    named = [each for each in wanted if f"{member.name}/".startswith(f"{each}/")]
                    wanted |= dict.fromkeys(named, True)
                    if (named or not wanted) and not _is_excluded(call, member.name):
                        _take(call, archive, member, call.path(folder))
        except _DAMAGED:
            call.fail("This does not look like a tar archive", "invalid tar header checksum" if data else "short read")
        for each in (each for each, is_found in wanted.items() if not is_found):
            call.fail(f"{each}: Not found in archive")


def _unpacked(data: bytes) -> bytes:
    """What gzip has packed. Raises OutOfMemory, or one of _DAMAGED."""
    with packer.GzipFile(fileobj=BytesIO(data)) as file:
        found = file.read(MAX_UNPACKED + 1)
    if len(found) > MAX_UNPACKED:
        raise OutOfMemory(_TOO_LARGE)
    return found


def _is_excluded(call: ToolCall, name: str) -> bool:
    return any(fnmatchcase(f"/{name}/", f"*/{pattern.rstrip('/')}/*") for pattern in call.given.all("exclude"))


async def _create(call: ToolCall, folder: str, target: str) -> None:
    files, packed = call.files, BytesIO()
    user_of, group_of = cache(partial(user_name, files)), cache(partial(group_name, files))
    if not call.rest:
        raise UsageError("refusing to create an empty archive")
    if any(name.startswith("/") for name in call.rest):
        call.io.err("tar: removing leading '/' from member names\n")
    with tar_files.writing(packed) as archive:
        for name in call.rest:
            top = name if name.startswith("/") else f"{folder}/{name}"
            for path in files.walk(top):
                await call.shell.visit_files()
                member = tarfile.TarInfo(f"{name.strip('/')}{path[len(top.rstrip('/')):]}".strip("/") or ".")
                status = files.stat(path, follow="dereference" in call)
                if _is_excluded(call, member.name) or files.real(path) == files.real(call.path(target)):
                    continue
                text = "" if status and status.kind in "dl" else files.read(path)
                if status is None or text is None:
                    call.check(files.why_not(path), member.name)
                    continue
                data, member.linkname = bytes_of(text), (files.target(path) or "") * (status.kind == "l")
                member.type = {"d": tarfile.DIRTYPE, "l": tarfile.SYMTYPE}.get(status.kind, tarfile.REGTYPE)
                member.size, member.mtime = len(data), call.changed_ns(path) // SECOND
                member.uid, member.gid, member.mode = status.access
                member.uname, member.gname = user_of(member.uid), group_of(member.gid)
                tar_files.add(archive, member, data)
                if "verbose" in call:
                    (call.io.err if target == "-" else call.out)(f"{member.name}{'/' * member.isdir()}\n")
                if packed.tell() > MAX_UNPACKED:
                    raise OutOfMemory(_TOO_LARGE)
    await call.shell.handle(packed.tell())
    call.write(target, text_of(gzipped(packed.getvalue()) if "gzip" in call else packed.getvalue()))


def _take(call: ToolCall, archive: tarfile.TarFile, member: tarfile.TarInfo, folder: str) -> None:
    """Lists or extracts one member."""
    files, name = call.files, member.name + "/" * member.isdir()
    time_ns = min(max(0, int(member.mtime)), 1 << 33) * SECOND
    if "list" in call and "verbose" in call:
        owner = f"{member.uname or member.uid}/{member.gname or member.gid}"
        size = f"{member.size:9}" if call.is_busybox else str(member.size).rjust(18 - len(owner))
        name = (f"{shown_mode(member.mode, 'd' if member.isdir() else 'l' if member.issym() else '-')} {owner} {size} "
                f"{shown_time(time_ns, '%Y-%m-%d %H:%M' + ':%S' * call.is_busybox)} {name}"
                + f" -> {member.linkname}" * member.issym())
    call.out(f"{name}\n" * ("list" in call or "verbose" in call))
    parts = member.name.strip("/").split("/")[call.given.number("strip-components", 0):]
    if "list" in call or not parts:
        return
    if member.size > MAX_UNPACKED:
        raise OutOfMemory(_TOO_LARGE)
    path, content = "/".join((folder, *parts)), archive.extractfile(member) if member.isfile() else None
    if "to-stdout" in call:
        call.out(text_of(content.read()) if content else "")
        return
    if ".." in parts or not (content or member.isdir() or member.issym()):
        call.fail(f"{member.name}: extracting hard links, devices and names with '..' is not simulated")
        return
    is_there = files.is_folder(path)
    problem = "" if is_there or files.is_folder(parent_of(path)) else files.make_folder(parent_of(path))
    if member.issym():
        problem = problem or (files.remove(path) if files.stat(path, follow=False) else "")
        call.check(problem or files.link(path, member.linkname), member.name)
        return
    problem = problem or (files.write(path, text_of(content.read())) if content else files.make_folder(path))
    if not problem and not is_there:
        is_root, old = files.user.uid == 0, files.access(path)
        keeps_mode = "preserve-permissions" in call or (is_root and "no-same-permissions" not in call)
        owner_ids = (member.uid, member.gid) if files.user.can("CHOWN") and "no-same-owner" not in call else old[:2]
        new = FilePermissions(*owner_ids, member.mode & (0o7777 if keeps_mode else 0o755))
        problem = ("" if "touch" in call else files.touch(path, time_ns)) or (
            files.set_access(path, new) if new != old else ""
        )
    call.check(problem, f"cannot open '{member.name}'")


@operand_tool("-d|--decompress -c|--stdout -k|--keep -f|--force -t|--test", diagnostics="-v|--verbose",
              harmless="-n|--no-name -q|--quiet -1|-2|-3|-4|-5|-6|-7|-8|-9|--fast|--best")
async def gzip(call: ToolCall) -> None:
    """Also gunzip and zcat."""
    unpacks = call.name != "gzip" or "decompress" in call or "test" in call
    for name in call.rest or ["-"]:
        await call.shell.visit_files()
        if (text := await call.read(name)) is None:
            continue
        try:
            result = text_of(_unpacked(bytes_of(text)) if unpacks else gzipped(bytes_of(text)))
        except _DAMAGED:
            call.fail(f"{name}: not in gzip format", "invalid magic")
            continue
        target = re.sub(r"\.tgz$", ".tar", name.removesuffix(".gz")) if unpacks else f"{name}.gz"
        if "test" in call or name == "-" or call.name == "zcat" or "stdout" in call:
            call.out("" if "test" in call else result)
        elif target == name or (call.files.exists(call.path(target)) and "force" not in call):
            call.check("unknown suffix - ignored" if target == name else EXISTS, target)
            call.status = 1 if call.is_busybox else 2
        elif call.write(target, result) and "keep" not in call:
            call.check(call.files.remove(call.path(name)), name)
