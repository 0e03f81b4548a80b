"""Reads and writes tar archives whose names are byte text (`byte_text`), so that a name may be in any encoding."""

import tarfile
from collections.abc import Callable, Iterator
from copy import copy
from io import BytesIO

from orrery.machinery.encoding.byte_text import bytes_of, text_of

_ESCAPES = "surrogateescape"  # how tarfile keeps bytes that are not UTF-8


def reading(data: bytes) -> tarfile.TarFile:
    return tarfile.open(fileobj=BytesIO(data), mode="r:", encoding="utf-8")


def members(archive: tarfile.TarFile) -> Iterator[tarfile.TarInfo]:
    return (_renamed(each, lambda name: text_of(name.encode(errors=_ESCAPES))) for each in archive)


def writing(target: BytesIO) -> tarfile.TarFile:
    return tarfile.open(fileobj=target, mode="w", format=tarfile.GNU_FORMAT, encoding="utf-8")


def add(archive: tarfile.TarFile, member: tarfile.TarInfo, data: bytes) -> None:
    archive.addfile(_renamed(member, lambda name: bytes_of(name).decode(errors=_ESCAPES)), BytesIO(data))


def _renamed(member: tarfile.TarInfo, convert: Callable[[str], str]) -> tarfile.TarInfo:
    new = copy(member)
    new.name, new.linkname, new.uname, new.gname = map(convert, (new.name, new.linkname, new.uname, new.gname))
    return new
