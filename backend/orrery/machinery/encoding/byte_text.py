"""Text that can hold any bytes, so that programs in containers work with text and still copy binary files unchanged.

UTF-8 is read as usual. Each other byte becomes one character of a private range, from U+F780.
"""

from __future__ import annotations

import codecs
import re

_NAME = "orrery.bytes"
_FIRST = 0xF700
_PRIVATE = re.compile(rb"\xef[\x9e\x9f][\x80-\xbf]")  # the characters U+F780 to U+F7FF in UTF-8


def _escaped(data: bytes) -> str:
    return "".join(chr(_FIRST + byte) for byte in data)


def _on_error(error: UnicodeError) -> tuple[str, int]:
    assert isinstance(error, UnicodeDecodeError)
    return _escaped(error.object[error.start:error.end]), error.end


codecs.register_error(_NAME, _on_error)


class ByteReader:
    """Makes text of bytes that arrive in pieces: a character may begin in one and end in the next."""

    def __init__(self) -> None:
        self._begun = b""

    def read(self, data: bytes, *, last: bool = False) -> str:
        data = self._begun + data
        text, used = codecs.utf_8_decode(data, _NAME, last)
        self._begun = data[used:]
        return _reread(data[:used]) if _PRIVATE.search(data) else text


def text_of(data: bytes) -> str:
    """The text for these bytes."""
    return data.decode() if data.isascii() else ByteReader().read(data, last=True)


def bytes_of(text: str) -> bytes:
    """The bytes that a text stands for."""
    return _PRIVATE.sub(lambda found: bytes((_byte(found[0]),)), text.encode())


def _byte(character: bytes) -> int:
    return ord(character.decode()) - _FIRST


def _reread(data: bytes) -> str:
    """Escapes characters of the private range themselves, so that they stay what they are."""
    parts, at = list[str](), 0
    for found in _PRIVATE.finditer(data):
        parts += [codecs.utf_8_decode(data[at:found.start()], _NAME, True)[0], _escaped(found[0])]
        at = found.end()
    return "".join((*parts, codecs.utf_8_decode(data[at:], _NAME, True)[0]))
