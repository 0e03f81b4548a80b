"""Reads text files: in UTF-8, in UTF-16 or UTF-32 if their first bytes say so, or else in CP949, which the programs of
a Korean Windows call "ANSI". The page has the same rule in ``model/textFile.ts``."""

from __future__ import annotations

import codecs
import errno
import os
import re
from contextlib import suppress
from pathlib import Path

MAX_BYTES = 64 << 20

_BYTE_ORDER_MARKS = (
    (codecs.BOM_UTF8, "utf-8-sig"), (codecs.BOM_UTF32_LE, "utf-32"), (codecs.BOM_UTF32_BE, "utf-32"),
    (codecs.BOM_UTF16_LE, "utf-16"), (codecs.BOM_UTF16_BE, "utf-16"),
)
_TWO_BYTES = re.compile(rb"[\x80-\xff].", re.DOTALL)


class NotText(ValueError):
    """A file is not text, or is too large; the message says which."""


def unicode_text(data: bytes) -> str:
    """As Kubernetes' programs read a file. Raises NotText, with the line and what to do."""
    encoding = _encoding_of(data)
    try:
        return data.decode(encoding)
    except UnicodeDecodeError as error:
        if encoding != "utf-8":
            raise NotText(
                f"it is marked as {encoding.upper()} but is not valid in that encoding; save it as UTF-8"
            ) from None
        line = data.count(b"\n", 0, error.start) + 1
        raise NotText(f"line {line} is not UTF-8; the file may be in a Windows code page: save it as UTF-8") from None


def decoded(data: bytes) -> str:
    """For every file that people give to Orrery. Raises NotText, with the line and what to do."""
    try:
        return unicode_text(data)
    except NotText:
        if _encoding_of(data) == "utf-8" and _looks_korean(data):
            with suppress(UnicodeDecodeError):
                return data.decode("cp949")
        raise


def _encoding_of(data: bytes) -> str:
    """By the byte-order mark, or by the zero byte that UTF-16 adds to an ASCII character."""
    marked = next((name for mark, name in _BYTE_ORDER_MARKS if data.startswith(mark)), "")
    return marked or {data[1:2]: "utf-16-le", data[:1]: "utf-16-be"}.get(b"\0", "utf-8")


def _looks_korean(data: bytes) -> bool:
    """A Western text can be valid CP949 too, but its characters are then rare syllables, with a byte below A1."""
    return sum(1 if min(pair[0]) >= 0xA1 else -1 for pair in _TWO_BYTES.finditer(data)) > 0


def mentioned_path(folder: Path, name: str) -> Path:
    """Returns the path that a file in `folder` means by a name. A backslash separates folders on every system."""
    return folder / name if os.path.exists(folder / name) else folder / name.replace("\\", "/")


def read_text(path: Path, max_bytes: int = MAX_BYTES) -> str:
    """The text of a file. Raises OSError and NotText."""
    if os.path.isdir(path):  # Windows would say "Permission denied"
        raise IsADirectoryError(errno.EISDIR, os.strerror(errno.EISDIR), str(path))
    with path.open("rb") as file:
        size = os.fstat(file.fileno()).st_size  # 0 for pipes and devices
        data = file.read(max_bytes + 1) if size <= max_bytes else b""
    if max(size, len(data)) > max_bytes:
        raise NotText(f"it is larger than {max_bytes >> 20} MiB")
    return decoded(data)
