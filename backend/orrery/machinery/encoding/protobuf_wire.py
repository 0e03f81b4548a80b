"""Protocol buffers on the wire: fields with numbers and bytes (https://protobuf.dev/programming-guides/encoding).

Kubernetes' messages are described by ``go_fields``. etcd's records must have the bytes that Go writes: ascending
fields, no zeros. (Messages of etcd's API have generated classes, which nothing simulated can import: they use asyncio.)
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

VARINT, FIXED64, BYTES, FIXED32 = 0, 1, 2, 5
_UINT64 = (1 << 64) - 1


class MalformedMessage(ValueError):
    """The bytes are not a valid message."""


def varint(value: int) -> bytes:
    """A 64-bit number; a negative one takes ten bytes."""
    value &= _UINT64
    parts = bytearray()
    while value > 0x7F:
        parts.append(value & 0x7F | 0x80)
        value >>= 7
    parts.append(value)
    return bytes(parts)


def number(field: int, value: int) -> bytes:
    """A number as a field; empty for 0."""
    return varint(field << 3) + varint(value) if value else b""


def data(field: int, value: bytes) -> bytes:
    """Bytes, a string or a message as a field; empty for an empty value."""
    return part(field, value) if value else b""


def part(field: int, value: bytes) -> bytes:
    """Bytes, a string or a message as a field that is written even if it is empty."""
    return varint(field << 3 | BYTES) + varint(len(value)) + value


def varints(packed: bytes) -> Iterator[int]:
    """The numbers of a packed field."""
    at = 0
    while at < len(packed):
        value, at = _varint(packed, at)
        yield value


def fields(message: bytes) -> Iterator[tuple[int, Any]]:
    """The number and the value, an int or bytes, of every field. Repeated fields appear repeatedly. Raises
    MalformedMessage."""
    at = 0
    while at < len(message):
        tag, at = _varint(message, at)
        kind, field = tag & 7, tag >> 3
        if not field:
            raise MalformedMessage("field number 0")
        if kind == VARINT:
            value, at = _varint(message, at)
            yield field, value
            continue
        if kind == BYTES:
            size, at = _varint(message, at)
        elif kind in (FIXED32, FIXED64):
            size = 8 if kind == FIXED64 else 4
        else:
            raise MalformedMessage(f"wire type {kind}")
        if at + size > len(message):
            raise MalformedMessage("unexpected EOF")
        yield field, message[at : at + size]
        at += size


def signed(value: int) -> int:
    """A varint as an int64."""
    return value - (1 << 64) if value >> 63 else value


def _varint(message: bytes, at: int) -> tuple[int, int]:
    value = 0
    for place in range(10):
        if at + place >= len(message):
            raise MalformedMessage("unexpected EOF")
        byte = message[at + place]
        value |= (byte & 0x7F) << 7 * place
        if byte < 0x80:
            if value > _UINT64:
                break
            return value, at + place + 1
    raise MalformedMessage("a number of more than 64 bits")
