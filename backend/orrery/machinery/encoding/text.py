"""Reads text files in UTF-8, or in UTF-16 or UTF-32 if their first bytes say so."""

from __future__ import annotations

import codecs
import os
from contextlib import suppress
from pathlib import Path

MAX_BYTES = 64 << 20

_BYTE_ORDER_MARKS = (
    (codecs.BOM_UTF8, "utf-8-sig"), (codecs.BOM_UTF32_LE, "utf-32"), (codecs.BOM_UTF32_BE, "utf-32"),
    (codecs.BOM_UTF16_LE, "utf-16"), (codecs.BOM_UTF16_BE, "utf-16"),
)


class NotText(ValueError):
    """A file is not text, or is too large; the message says which."""


def decoded(data: bytes, code_page: str = "utf-8") -> str:
    """`code_page` is tried if the text is not UTF-8. Raises NotText, with the line and what to do."""
    encoding = next((name for mark, name in _BYTE_ORDER_MARKS if data.startswith(mark)), "")
    if not encoding:  # the file begins with an ASCII character: two bytes in UTF-16
        encoding = {data[1:2]: "utf-16-le", data[:1]: "utf-16-be"}.get(b"\0", "utf-8")
    try:
        return data.decode(encoding)
    except UnicodeDecodeError as error:
        if encoding != "utf-8":
            raise NotText(f"it begins as {encoding.upper()}, but is not; save it as UTF-8") from None
        with suppress(UnicodeDecodeError):
            return data.decode(code_page)
        line = data.count(b"\n", 0, error.start) + 1
        raise NotText(f"line {line} is not UTF-8; the file may be in a Windows code page: save it as UTF-8") from None


def read_text(path: Path, max_bytes: int = MAX_BYTES, code_page: str = "utf-8") -> str:
    """The text of a file. Raises OSError and NotText."""
    with path.open("rb") as file:
        size = os.fstat(file.fileno()).st_size  # 0 for pipes and devices
        data = file.read(max_bytes + 1) if size <= max_bytes else b""
    if max(size, len(data)) > max_bytes:
        raise NotText(f"it is larger than {max_bytes >> 20} MiB")
    return decoded(data, code_page)
