"""Writes and reads DER, the encoding of certificates and keys (ITU-T X.690)."""

from __future__ import annotations

from datetime import UTC, datetime
from typing import NamedTuple

from orrery.machinery.portable import utc_time

BOOLEAN, INTEGER, BIT_STRING, OCTET_STRING, OID, UTF8, UTC_TIME, LONG_TIME = 1, 2, 3, 4, 6, 12, 23, 24
SEQUENCE, SET = 0x30, 0x31
_LAST_UTC_YEAR = 2049


class Malformed(ValueError):
    """The bytes are no DER, or not what was expected."""


def element(tag: int, *contents: bytes) -> bytes:
    """One element: tag, length and contents."""
    content = b"".join(contents)
    size = len(content)
    if size < 128:
        return bytes((tag, size)) + content
    width = (size.bit_length() + 7) // 8
    return bytes((tag, 0x80 | width)) + size.to_bytes(width, "big") + content


def sequence(*contents: bytes) -> bytes:
    return element(SEQUENCE, *contents)


def integer(value: int) -> bytes:
    """A number that is not negative."""
    return element(INTEGER, value.to_bytes(value.bit_length() // 8 + 1, "big"))


def bits(content: bytes, unused: int = 0) -> bytes:
    return element(BIT_STRING, bytes((unused,)), content)


def identifier(dotted: str) -> bytes:
    """An object identifier, such as ``2.5.4.3``."""
    first, second, *others = map(int, dotted.split("."))
    encoded = bytearray()
    for number in (first * 40 + second, *others):
        groups = [number & 0x7F]
        while number := number >> 7:
            groups.append(0x80 | number & 0x7F)
        encoded += bytes(reversed(groups))
    return element(OID, bytes(encoded))


def moment(unix_s: int) -> bytes:
    """A point in time."""
    date = utc_time(unix_s)
    short = date.year <= _LAST_UTC_YEAR
    text = date.strftime("%y%m%d%H%M%SZ" if short else "%Y%m%d%H%M%SZ")
    return element(UTC_TIME if short else LONG_TIME, text.encode())


class Element(NamedTuple):
    """One element that was read; ``whole`` includes its tag and length."""

    tag: int
    content: bytes
    whole: bytes

    @property
    def parts(self) -> list[Element]:
        """The elements inside it."""
        found: list[Element] = []
        rest = self.content
        while rest:
            found.append(_first(rest))
            rest = rest[len(found[-1].whole) :]
        return found

    @property
    def number(self) -> int:
        return int.from_bytes(self.content, "big")

    @property
    def text(self) -> str:
        return self.content.decode("utf-8", "replace")

    @property
    def unix_s(self) -> int:
        """The point in time that it means."""
        text = self.text if self.tag == LONG_TIME else ("19" if self.text[:2] >= "50" else "20") + self.text
        try:
            return int(datetime.strptime(text, "%Y%m%d%H%M%SZ").replace(tzinfo=UTC).timestamp())
        except ValueError:
            raise Malformed(f"{self.text!r} is no time") from None


def read(data: bytes) -> Element:
    """The element that the bytes are. Raises Malformed."""
    found = _first(data)
    if len(found.whole) != len(data):
        raise Malformed("there are bytes after the end")
    return found


def _first(data: bytes) -> Element:
    if len(data) < 2:
        raise Malformed("the data ends too early")
    size, start = data[1], 2
    if size & 0x80:
        width = size & 0x7F
        size, start = int.from_bytes(data[2 : 2 + width], "big"), 2 + width
    end = start + size
    if end > len(data):
        raise Malformed("the data ends too early")
    return Element(data[0], data[start:end], data[:end])
