"""The bytes in which etcd stores a version of a key, and the checksum over them: equal histories give etcd's own
number.

A record's name is its revision (eight bytes, "_", eight bytes of the position within the revision, and "t" for a
tombstone); its content is an mvccpb.KeyValue in protocol buffers. The checksum is CRC-32C (Castagnoli) over the
bucket's name and all names and contents in order (server/storage/mvcc).
"""

from __future__ import annotations

from functools import cache

from orrery.etcd.requests.kv import KeyValue

BUCKET = b"key"
_POLYNOMIAL = 0x82F63B78  # reflected
_DISTANCES = (4323, 5259, 5685)  # the polynomial divides x^5685 + x^(5685 - 4323) + x^(5685 - 5259) + 1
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


def crc32c(data: bytes, crc: int = 0) -> int:
    """Returns the CRC-32C of `data`, continuing from `crc`.

    A large cluster's history has 100 MB, which is too much to read byte by byte. But a block can be dropped without
    changing the checksum if it is XORed into the data at each of the `_DISTANCES`, and Python does that quickly.
    """
    block, start, carry = _DISTANCES[0], 0, crc ^ 0xFFFF_FFFF
    mask = (1 << 8 * block) - 1
    while start + block + _DISTANCES[-1] <= len(data):
        dropped = int.from_bytes(data[start : start + block], "little") ^ carry & mask
        carry >>= 8 * block
        for distance in _DISTANCES:
            carry ^= dropped << 8 * (distance - block)
        start += block
    table, crc, size = _byte_table(), 0, len(data) - start
    rest = int.from_bytes(data[start:], "little") ^ carry
    for byte in rest.to_bytes(size + 4, "little")[:size]:
        crc = crc >> 8 ^ table[crc & 0xFF ^ byte]
    return crc ^ rest >> 8 * size ^ 0xFFFF_FFFF


@cache
def _byte_table() -> tuple[int, ...]:
    table = []
    for byte in range(256):
        crc = byte
        for _ in range(8):
            crc = crc >> 1 ^ (_POLYNOMIAL if crc & 1 else 0)
        table.append(crc)
    return tuple(table)
