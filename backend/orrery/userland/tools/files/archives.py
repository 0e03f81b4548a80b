"""``tar``, which ``kubectl cp`` runs in a container."""

from __future__ import annotations

import gzip
import io as streams
import tarfile
from collections.abc import Iterator
from typing import TYPE_CHECKING

from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.machinery.portable import gzipped
from orrery.userland.files.container import ContainerFiles
from orrery.userland.files.folders import normal
from orrery.userland.files.users import group_name, user_name
from orrery.userland.shell.context import Io
from orrery.userland.system.memory import OutOfMemory

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell

MAX_UNPACKED = 16 << 20
_TOO_LARGE = f"out of memory: a simulated archive may hold {MAX_UNPACKED >> 20} MiB"

_VALUED = ("f", "C")  # flags with a value


class _Options:
    """The command line: `tar cf - PATH`, `tar -xmf - -C FOLDER`."""

    def __init__(self, words: list[str]) -> None:
        self.flags = ""
        self.values = {"f": "-", "C": "."}
        self.paths: list[str] = []
        words = [f"-{words[0]}" if words and words[0][:1] != "-" else "".join(words[:1]), *words[1:]]
        while words:
            word = words.pop(0)
            if word.startswith("--"):
                continue
            if word[:1] != "-" or word == "-":
                self.paths.append(word)
                continue
            self.flags += word[1:]
            for letter in word[1:]:
                if letter in _VALUED and words:
                    self.values[letter] = words.pop(0)


async def tar(shell: Shell, words: list[str], io: Io) -> int:
    """Creates, lists or extracts an archive."""
    options = _Options(words[1:])
    folder, name = shell.path(options.values["C"]), options.values["f"]
    if not shell.context.files.is_folder(folder):
        io.err(f"tar: can't change directory to '{options.values['C']}': No such file or directory\n")
        return 1
    if "c" in options.flags:
        return _create(shell, options, folder, name, io)
    given = await io.stdin.rest() if name == "-" else shell.context.files.read(shell.path(name))
    if given is None:
        io.err(f"tar: can't open '{name}': No such file or directory\n")
        return 1
    data = bytes_of(given)
    try:
        data = unpacked(data) if data[:2] == b"\x1f\x8b" else data
        with tarfile.open(fileobj=streams.BytesIO(data), mode="r:") as archive:
            return _read(shell.context.files, archive, folder, io, lists="t" in options.flags)
    except (tarfile.TarError, OSError, EOFError):
        io.err("tar: invalid tar header checksum\n" if data else "tar: short read\n")
        return 1


def unpacked(data: bytes) -> bytes:
    """What gzip has packed. Raises OSError, EOFError, OutOfMemory."""
    with gzip.GzipFile(fileobj=streams.BytesIO(data)) as file:
        found = file.read(MAX_UNPACKED + 1)
    if len(found) > MAX_UNPACKED:
        raise OutOfMemory(_TOO_LARGE)
    return found


def _create(shell: Shell, options: _Options, folder: str, name: str, io: Io) -> int:
    files, status, packed = shell.context.files, 0, streams.BytesIO()
    seconds = shell.context.wall_ns() // 10**9
    with tarfile.open(fileobj=packed, mode="w", format=tarfile.GNU_FORMAT) as archive:
        for path in options.paths:
            where = normal(path if path.startswith("/") else f"{folder}/{path}")
            if path.startswith("/"):
                io.err("tar: removing leading '/' from member names\n")
            if not files.exists(where):
                io.err(f"tar: {path}: No such file or directory\n")
                status = 1
            for inner in _below(files, where) if files.exists(where) else ():
                _add(archive, files, inner, f"{path.strip('/')}{inner[len(where):]}" or ".", seconds)
                if packed.tell() > MAX_UNPACKED:
                    raise OutOfMemory(_TOO_LARGE)
    data = packed.getvalue()
    text = text_of(gzipped(data) if "z" in options.flags else data)
    if name == "-":
        io.out(text)
        return status
    problem = files.write(shell.path(name), text)
    if problem:
        io.err(f"tar: can't open '{name}': {problem}\n")
    return 1 if problem else status


def _below(files: ContainerFiles, path: str) -> Iterator[str]:
    """A path, and everything in it."""
    yield path
    if files.is_folder(path):
        for name in files.entries(path):
            yield from _below(files, f"{path.rstrip('/')}/{name}")


def _add(archive: tarfile.TarFile, files: ContainerFiles, path: str, name: str, seconds: int) -> None:
    member = tarfile.TarInfo(name)
    member.mtime, (member.uid, member.gid, member.mode) = seconds, files.access(path)
    member.uname, member.gname = user_name(files, member.uid), group_name(files, member.gid)
    if files.is_folder(path):
        member.type = tarfile.DIRTYPE
        archive.addfile(member)
        return
    data = bytes_of(files.read(path) or "")
    member.size = len(data)
    archive.addfile(member, streams.BytesIO(data))


def _read(files: ContainerFiles, archive: tarfile.TarFile, folder: str, io: Io, *, lists: bool) -> int:
    """Lists the files of an archive, or writes them. Links and devices are left out."""
    for member in archive:
        if lists:
            io.out(f"{member.name}\n")
            continue
        path = normal(f"{folder}/{member.name}")
        _make_folders(files, path if member.isdir() else path.rpartition("/")[0])
        content = archive.extractfile(member) if member.isfile() else None
        problem = files.write(path, text_of(content.read())) if content is not None else ""
        if problem:
            io.err(f"tar: can't open '{member.name}': {problem}\n")
            return 1
        if content is not None:
            files.set_access(path, files.access(path)._replace(mode=member.mode))
    return 0


def _make_folders(files: ContainerFiles, path: str) -> None:
    above = ""
    for name in path.strip("/").split("/"):
        above += f"/{name}"
        if name and not files.is_folder(above):
            files.make_folder(above)
