"""The bytes in which etcd stores a version of a key, and the checksum over them: equal histories give etcd's own
number.

A record's name is its revision (eight bytes, "_", eight bytes of the position within the revision, and "t" for a
tombstone); its content is an mvccpb.KeyValue in protocol buffers. The checksum is CRC-32C (Castagnoli) over the
bucket's name and all names and contents in order (server/storage/mvcc).
"""

from __future__ import annotations

import sys
from array import array
from functools import cache, lru_cache

from orrery.etcd.requests.kv import KeyValue

BUCKET = b"key"
_POLYNOMIAL = 0x82F63B78  # reflected
_WORD = 0xFFFF_FFFF_FFFF_FFFF


def revision_name(main: int, sub: int, *, tombstone: bool) -> bytes:
    """The key of a version in etcd's database."""
    return b"%b_%b%b" % (main.to_bytes(8, "big"), sub.to_bytes(8, "big"), b"t" * tombstone)


def content(kv: KeyValue, *, tombstone: bool) -> bytes:
    """The value of a version in etcd's database; a tombstone has only the key."""
    if tombstone:
        return b"".join((b"\x0a", _varint(len(kv.key)), kv.key))
    parts = [b"\x0a", _varint(len(kv.key)), kv.key, b"\x10", _varint(kv.create_revision)]
    parts += [b"\x18", _varint(kv.mod_revision), b"\x20", _varint(kv.version)]
    if kv.value:
        parts += [b"\x2a", _varint(len(kv.value)), kv.value]
    if kv.lease:
        parts += [b"\x30", _varint(kv.lease)]
    return b"".join(parts)


def _varint(number: int) -> bytes:
    number &= _WORD
    if number < 0x80:
        return number.to_bytes(1, "big")
    groups = bytearray()
    while number > 0x7F:
        groups.append(number & 0x7F | 0x80)
        number >>= 7
    groups.append(number)
    return bytes(groups)


@lru_cache(maxsize=2)
def crc32c(data: bytes, crc: int = 0) -> int:
    """CRC-32C of `data`, continuing from `crc`, two bytes at a time. The last results are cached, because members that
    compare their keys all hash the same bytes."""
    table = _table()
    crc ^= 0xFFFF_FFFF
    even = len(data) & ~1
    words = array("H", data[:even])
    if sys.byteorder == "big":
        words.byteswap()
    for word in words:
        crc = crc >> 16 ^ table[crc & 0xFFFF ^ word]
    if even != len(data):
        crc = crc >> 8 ^ _byte_table()[crc & 0xFF ^ data[-1]]
    return crc ^ 0xFFFF_FFFF


@cache
def _byte_table() -> tuple[int, ...]:
    table = []
    for byte in range(256):
        crc = byte
        for _ in range(8):
            crc = crc >> 1 ^ (_POLYNOMIAL if crc & 1 else 0)
        table.append(crc)
    return tuple(table)


@cache
def _table() -> tuple[int, ...]:
    single = _byte_table()
    double = [crc >> 8 ^ single[crc & 0xFF] for crc in single]
    return tuple(double[word & 0xFF] ^ single[word >> 8] for word in range(65536))
