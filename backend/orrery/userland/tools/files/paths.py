"""Tools that find, compare and write files: which, mktemp, realpath, stat, diff, du, dd, base64, gzip."""

from __future__ import annotations

import difflib
import re
from collections.abc import Mapping
from hashlib import sha256
from typing import TYPE_CHECKING

from orrery.kernel import SECOND
from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.machinery.portable import gzipped
from orrery.userland.files.folders import MAX_FILE, normal, zeros
from orrery.userland.files.identity import shown_mode
from orrery.userland.files.interface import MISSING
from orrery.userland.files.users import group_name, user_name
from orrery.userland.shell.context import Io
from orrery.userland.system.kernel import CGROUPS
from orrery.userland.tools.files.archives import unpacked
from orrery.userland.tools.tool import Tool, each, paths_of, text_at

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

_MAX_COMPARED = 2_000  # lines of a file that diff compares
_BYTES_A_SECOND = 200 << 20
_UNITS = {"": 1, "c": 1, "b": 512, "k": 1 << 10, "K": 1 << 10, "M": 1 << 20, "G": 1 << 30}
_TEMPORARY = "abcdefghijkmnopqrstuvwxyzABCDEFGHJKLMNPQRSTUVWXYZ23456789"


async def _which(shell: Shell, words: list[str], io: Io) -> int:
    folder, status = "/bin" if shell.context.image.base == "busybox" else "/usr/bin", 0
    for name in paths_of(words):
        if shell.has(name, alone=True):
            io.out(f"{name if '/' in name else f'{folder}/{name}'}\n")
        else:
            status = 1
    return status


async def _mktemp(shell: Shell, words: list[str], io: Io) -> int:
    files, name = shell.context.files, next(iter(paths_of(words, "p")), "/tmp/tmp.XXXXXX")
    if not name.endswith("XXXXXX"):
        io.err(f"mktemp: bad template '{name}': it must end with XXXXXX\n")
        return 1
    path, number = name, 0
    while path == name or files.exists(shell.path(path)):
        number += 1
        seed = f"{shell.context.ip}/{shell.context.hostname}/{shell.context.kernel.now_ns}/{number}"
        path = name[:-6] + "".join(_TEMPORARY[byte % len(_TEMPORARY)] for byte in sha256(seed.encode()).digest()[:6])
    if "-u" not in words:
        problem = "" if "-d" in words else files.write(shell.path(path), "")
        if problem:
            io.err(f"mktemp: {path}: {problem}\n")
            return 1
        if "-d" in words:
            files.make_folder(shell.path(path))
    io.out(f"{path}\n")
    return 0


async def _realpath(shell: Shell, words: list[str], io: Io) -> int:
    def work(path: str) -> str:
        if not shell.context.files.exists(path):
            return MISSING
        io.out(f"{shell.context.files.real(path)}\n")
        return ""

    return each(shell, words, io, work)


async def _readlink(shell: Shell, words: list[str], io: Io) -> int:
    if "-f" in words:
        return await _realpath(shell, words, io)
    targets = [shell.context.files.target(shell.path(path)) for path in paths_of(words)]
    io.out("".join(f"{target}\n" for target in targets if target is not None))
    return int(None in targets)


async def _ln(shell: Shell, words: list[str], io: Io) -> int:
    """Hard links are made as symbolic ones."""
    paths, files = paths_of(words), shell.context.files
    if not paths:
        io.err("ln: missing file operand\n")
        return 1
    flags = "".join(word[1:] for word in words[1:] if word.startswith("-"))
    last = shell.path(paths[-1]) if len(paths) > 1 else shell.path(".")
    for target in paths[:-1] or paths:
        where = f"{last}/{target.rpartition('/')[2]}" if files.is_folder(last) and "n" not in flags else last
        if "f" in flags:
            files.remove(where)
        if problem := files.link(where, target if "s" in flags else shell.path(target)):
            io.err(f"ln: {where}: {problem}\n")
            return 1
    return 0


async def _stat(shell: Shell, words: list[str], io: Io) -> int:
    files = shell.context.files
    words = [each for word in words for each in (("-f", "-c") if word == "-fc" else (word,))]
    form = next((words[at + 1] for at, word in enumerate(words[:-1]) if word == "-c"), "")

    def work(path: str) -> str:
        if not files.exists(path):
            return f"can't stat: {MISSING}"
        folder, size, (uid, gid, mode) = files.is_folder(path), files.size(path), files.access(path)
        kind = "directory" if folder else "regular file" if size else "regular empty file"
        rights = shown_mode(mode, "d" if folder else "-")
        facts = {
            "n": path, "s": str(size), "F": kind, "a": f"{mode:o}", "A": rights,
            "U": user_name(files, uid), "G": group_name(files, gid),
            "u": str(uid), "g": str(gid),
        }
        if "-f" in words:
            facts["T"] = _file_system(normal(path))
        if form:
            io.out(re.sub(r"%(\w)", lambda found: facts.get(found[1], "?"), form) + "\n")
            return ""
        io.out(
            f"  File: {path}\n  Size: {size:<10}\tBlocks: {-(-size // 4096) * 8:<10} IO Block: 4096   {kind}\n"
            f"Access: ({mode:04o}/{rights})  Uid: ({uid:5}/{facts['U']:>8})   Gid: ({gid:5}/{facts['G']:>8})\n"
        )
        return ""

    return each(shell, [words[0], *paths_of(words, "c")], io, work)


def _file_system(path: str) -> str:
    """The type of one of the kernel's own, as ``stat -f`` calls it."""
    for folder, kind in ((CGROUPS, "cgroup2fs"), ("/proc", "proc"), ("/sys", "sysfs")):
        if f"{path}/".startswith(f"{folder}/"):
            return kind
    return "UNKNOWN"


async def _diff(shell: Shell, words: list[str], io: Io) -> int:
    """diff (always unified, as in busybox) and cmp."""
    paths = paths_of(words, "U")
    if len(paths) != 2:
        io.err(f"Usage: {words[0]} [OPTIONS] FILE1 FILE2\n")
        return 2
    texts = [await text_at(shell, path, io) for path in paths]
    for path, text in zip(paths, texts, strict=True):
        if text is None:
            io.err(f"{words[0]}: can't stat '{path}': {MISSING}\n")
            return 2
    one, other = (text or "" for text in texts)
    if one == other:
        return 0
    if words[0].endswith("cmp"):
        same = next((at for at, pair in enumerate(zip(one, other, strict=False)) if pair[0] != pair[1]), -1)
        if same < 0:
            io.err(f"cmp: EOF on {paths[0] if len(one) < len(other) else paths[1]}\n")
        else:
            io.out(f"{paths[0]} {paths[1]} differ: char {same + 1}, line {one.count(chr(10), 0, same) + 1}\n")
        return 1
    old, new = one.splitlines(), other.splitlines()
    if any("q" in word for word in words[1:] if word.startswith("-")) or max(len(old), len(new)) > _MAX_COMPARED:
        io.out(f"Files {paths[0]} and {paths[1]} differ\n")
        return 1
    io.out("".join(f"{line}\n" for line in difflib.unified_diff(old, new, paths[0], paths[1], lineterm="")))
    return 1


def size_below(shell: Shell, path: str) -> int:
    """The bytes of a file, or of all files in a folder. Links are not followed, and the kernel's files have no size."""
    files = shell.context.files
    if path == "/proc" or files.target(path) is not None:
        return 0
    if not files.is_folder(path):
        return files.size(path)
    return sum(size_below(shell, f"{path.rstrip('/')}/{name}") for name in files.entries(path))


async def _du(shell: Shell, words: list[str], io: Io) -> int:
    human = any("h" in word for word in words[1:] if word.startswith("-"))
    for path in paths_of(words, "d") or ["."]:
        if not shell.context.files.exists(shell.path(path)):
            io.err(f"du: {path}: {MISSING}\n")
            return 1
        size = -(-size_below(shell, normal(shell.path(path))) // 4096) * 4  # in KiB
        io.out(f"{human_size(size) if human else size}\t{path}\n")
    return 0


def human_size(kib: float) -> str:
    """A size as ``df -h`` prints it: 4.0K, 39.1G."""
    size, unit = float(kib), "K"
    for larger in "MG":
        if size >= 1024:
            size, unit = size / 1024, larger
    return f"{size:.1f}{unit}" if kib else "0"


async def _dd(shell: Shell, words: list[str], io: Io) -> int:
    given = dict(word.split("=", 1) for word in words[1:] if "=" in word)
    numbers = [re.fullmatch(r"(\d{1,9})([cbkKMG]?)B?", given.get(name, usual)) for name, usual in _DD.items()]
    if not all(numbers):
        io.err("dd: invalid number\n")
        return 1
    block, count = (int(found[1]) * _UNITS[found[2]] for found in numbers if found)
    source, target = given.get("if", "-"), given.get("of", "-")
    wanted = block * count if "count" in given else MAX_FILE
    if source in ("/dev/zero", "/dev/urandom", "/dev/random"):
        data = zeros(wanted) if wanted > MAX_FILE else "\0" * wanted
    else:
        text = await text_at(shell, source, io)
        if text is None:
            io.err(f"dd: can't open '{source}': {shell.context.files.why_not(shell.path(source))}\n")
            return 1
        data = text_of(bytes_of(text)[:wanted])
        wanted = len(bytes_of(data))
    await shell.pause(wanted * SECOND // _BYTES_A_SECOND)
    problem = "" if target in ("-", "/dev/null") else shell.context.files.write(shell.path(target), data)
    if target == "-":
        io.out(data)
    if problem:
        io.err(f"dd: error writing '{target}': {problem}\n")
        return 1
    whole, part = divmod(wanted, max(1, block))
    io.err(f"{whole}+{int(part > 0)} records in\n{whole}+{int(part > 0)} records out\n")
    return 0


async def _allocate(shell: Shell, words: list[str], io: Io) -> int:
    """fallocate -l SIZE and truncate -s SIZE: a file of that size."""
    found = re.search(r" -[ls] ?(\d{1,12})([cbkKMG]?)(?:i?B)?\b", " ".join(words))
    if found is None:
        io.err(f"{words[0]}: you must specify a size\n")
        return 1
    size = int(found[1]) * _UNITS[found[2]]

    def work(path: str) -> str:
        return shell.context.files.write(path, zeros(size) if size > MAX_FILE else "\0" * size)

    return each(shell, [words[0], *paths_of(words, "ls")], io, work)


_DD = {"bs": "512", "count": "1"}


async def _gzip(shell: Shell, words: list[str], io: Io) -> int:
    """gzip, gunzip and zcat; ``-c`` writes to the output."""
    files, name = shell.context.files, words[0].rpartition("/")[2]
    flags = "".join(word[1:] for word in words[1:] if word.startswith("-"))
    unpacks, shows = name != "gzip" or "d" in flags, name == "zcat" or "c" in flags
    for path in paths_of(words) or ["-"]:
        text = await text_at(shell, path, io)
        if text is None:
            io.err(f"{name}: {path}: {MISSING}\n")
            return 1
        try:
            data = unpacked(bytes_of(text)) if unpacks else gzipped(bytes_of(text))
        except (OSError, EOFError):
            io.err(f"{name}: invalid magic\n")
            return 1
        if path == "-" or shows:
            io.out(text_of(data))
            continue
        if problem := files.write(shell.path(path.removesuffix(".gz") if unpacks else f"{path}.gz"), text_of(data)):
            io.err(f"{name}: {path}: {problem}\n")
            return 1
        files.remove(shell.path(path))
    return 0


PATH_TOOLS: Mapping[str, Tool] = {
    "which": _which, "mktemp": _mktemp, "realpath": _realpath, "readlink": _readlink, "ln": _ln, "stat": _stat,
    "diff": _diff, "cmp": _diff, "du": _du, "dd": _dd, "gzip": _gzip, "gunzip": _gzip, "zcat": _gzip,
    "fallocate": _allocate, "truncate": _allocate,
}
