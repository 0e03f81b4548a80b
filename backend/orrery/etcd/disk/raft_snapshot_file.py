"""Files for snapshots of the log. Pure: bytes in, records out.

    member/snap/TERM-INDEX.snap   where the log may begin, and the members at that point; both in hexadecimal
    member/snap/db                the state machine at the time of a snapshot, with its own consistent index

A .snap file begins with a CRC-32 of the rest. The db has no checksum, like the data of a bbolt file: damage in it is
only found when members compare their hashes.
"""

from __future__ import annotations

import zlib
from dataclasses import dataclass

from orrery.etcd.disk import encoding


class RaftSnapshotError(Exception):
    """A snapshot file is damaged; the message is etcd's (server/etcdserver/api/snap)."""


@dataclass(slots=True)
class RaftSnapshotFile:
    """`configuration` is the cluster's configuration as Raft and the member store it."""

    index: int
    term: int
    configuration: object


def encode(snapshot: RaftSnapshotFile) -> bytes:
    body = encoding.pack([snapshot.index, snapshot.term, snapshot.configuration])
    return zlib.crc32(body).to_bytes(4, "little") + body


def decode(data: bytes) -> RaftSnapshotFile:
    """Reads the file's bytes and verifies their checksum. Raises RaftSnapshotError."""
    if not data:
        raise RaftSnapshotError("snap: empty snapshot")
    body = data[4:]
    if not body or not any(data[:4]):
        raise RaftSnapshotError("snap: empty snapshot")
    if zlib.crc32(body) != int.from_bytes(data[:4], "little"):
        raise RaftSnapshotError("snap: crc mismatch")
    try:
        index, term, configuration = encoding.unpack(body)
    except (ValueError, TypeError):
        raise RaftSnapshotError("snap: crc mismatch") from None
    return RaftSnapshotFile(index, term, configuration)


def file_name(index: int, term: int) -> str:
    return f"{term:016x}-{index:016x}.snap"
