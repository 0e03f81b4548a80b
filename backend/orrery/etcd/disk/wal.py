"""The write-ahead log: segments of framed records with a rolling checksum. Pure: bytes in, records out.

    segment   member/wal/SEQUENCE-INDEX.wal; both in hexadecimal, INDEX is that of its first entry
    frame     8 bytes: the length of what follows, little-endian; 1 byte: the type; 4 bytes: the checksum; the data
    checksum  CRC-32 over the data of every record since the log began

Types and error messages are etcd's (server/wal/decoder.go): a segment begins with a CRC record, which carries the
checksum on, and METADATA. A power cut can leave the last record incomplete, or with a wrong checksum and a sector of
zeros. Such a record is dropped, because nobody was told that it is durable. Any other damage means that durable data
were lost, and the member must not start.
"""

from __future__ import annotations

import struct
import zlib
from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

METADATA, ENTRY, STATE, CRC, SNAPSHOT = 1, 2, 3, 4, 5
SECTOR_BYTES = 512
MAX_RECORD_BYTES = 10 << 20
SEGMENT_BYTES = 1 << 20  # etcd's have 64 MiB, but a simulated disk is kept in memory

_FRAME = struct.Struct("<QBI")
_LENGTH_BYTES, _HEAD_BYTES = 8, _FRAME.size


class WalError(Exception):
    """The log is damaged; the message is etcd's."""


class TornTail(WalError):
    """The last record is incomplete."""

    def __init__(self) -> None:
        super().__init__("unexpected EOF")


class WalRecord(NamedTuple):
    kind: int
    data: bytes


@dataclass(slots=True)
class WalSegment:
    """What could be read of a segment: its records, the checksum after them, their size, and what was wrong with the
    rest."""

    records: list[WalRecord]
    crc: int
    valid_bytes: int
    error: WalError | None


def frame(kind: int, data: bytes, crc: int, more: bytes = b"") -> tuple[bytes, int]:
    """The head of a record with the data `data` and `more`, followed by `data`; and the new checksum. `more` is not
    copied: the disks of three members share the same bytes."""
    if kind != CRC:
        crc = zlib.crc32(more, zlib.crc32(data, crc))
    return _FRAME.pack(_HEAD_BYTES - _LENGTH_BYTES + len(data) + len(more), kind, crc) + data, crc


def read_segment(data: bytes, crc: int) -> WalSegment:
    """Read a segment; `crc` is the checksum of all segments before it (0: it is the first one left)."""
    records: list[WalRecord] = []
    offset = 0
    while True:
        try:
            found = _read(data, offset, crc)
        except WalError as error:
            return WalSegment(records, crc, offset, error)
        if found is None:
            return WalSegment(records, crc, offset, None)
        record, crc, offset = found
        records.append(record)


def _read(data: bytes, offset: int, crc: int) -> tuple[WalRecord, int, int] | None:
    """The record at an offset, the checksum with it, and where the next one begins; None at the end."""
    left_bytes = len(data) - offset
    if left_bytes < _LENGTH_BYTES:
        if left_bytes:
            raise TornTail
        return None
    size_bytes = int.from_bytes(data[offset : offset + _LENGTH_BYTES], "little")
    if size_bytes == 0:
        return None  # preallocated space
    if size_bytes >= MAX_RECORD_BYTES:
        raise WalError("wal: max entry size limit exceeded")
    end = offset + _LENGTH_BYTES + size_bytes
    if end > len(data):
        raise TornTail
    torn = _has_empty_sector(data, offset + _LENGTH_BYTES, end)
    if size_bytes < _HEAD_BYTES - _LENGTH_BYTES:
        raise TornTail if torn else WalError("proto: Record: illegal tag 0 (wire type 0)")
    _, kind, wanted = _FRAME.unpack_from(data, offset)
    body = data[offset + _HEAD_BYTES : end]
    if kind == CRC:
        if body or (crc and wanted != crc):
            raise WalError("wal: crc mismatch")
        return WalRecord(kind, body), wanted, end
    crc = zlib.crc32(body, crc)
    if crc != wanted:
        raise TornTail if torn else WalError("walpb: crc mismatch")
    if not METADATA <= kind <= SNAPSHOT:
        raise WalError(f"unexpected block type {kind}")
    return WalRecord(kind, body), crc, end


def _has_empty_sector(data: bytes, start: int, end: int) -> bool:
    """Whether one of the sectors of a record contains only zeros."""
    while start < end:
        next_start = min(start - start % SECTOR_BYTES + SECTOR_BYTES, end)
        if not any(data[start:next_start]):
            return True
        start = next_start
    return False


@dataclass(slots=True)
class WalContents:
    """A whole log: its records, the checksum so far, the size of the valid part of the last segment, and whether a torn
    record follows (else the rest is preallocated space)."""

    records: list[WalRecord]
    crc: int
    valid_bytes: int
    torn: bool


def read_log(segments: Sequence[bytes]) -> WalContents:
    """Read consecutive segments. Raises WalError if more than the last record is damaged."""
    records: list[WalRecord] = []
    crc = valid_bytes = 0
    for number, data in enumerate(segments):
        segment = read_segment(data, crc)
        records += segment.records
        crc, valid_bytes = segment.crc, segment.valid_bytes
        if segment.error is not None:
            if not isinstance(segment.error, TornTail) or number != len(segments) - 1:
                raise segment.error
            return WalContents(records, crc, valid_bytes, True)
    return WalContents(records, crc, valid_bytes, False)


def segment_name(sequence: int, index: int) -> str:
    return f"{sequence:016x}-{index:016x}.wal"


def parse_name(path: str) -> tuple[int, int]:
    """Sequence and first index from a segment's path. Raises WalError for an invalid name."""
    name = path.rpartition("/")[2]
    sequence, _, index = name.removesuffix(".wal").partition("-")
    if len(name) != 37 or not name.endswith(".wal"):
        raise WalError(f"bad wal name {name}")
    try:
        return int(sequence, 16), int(index, 16)
    except ValueError:
        raise WalError(f"bad wal name {name}") from None
