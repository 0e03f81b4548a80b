"""An archive of revisions: one record for each revision that a watch of all keys reported after a snapshot.

From a snapshot of revision R and the records R+1, R+2, … any later revision can be built. This gives incremental backup
and recovery to a chosen point. A record holds what the revision wrote and deleted, the time of archiving, and the time
to live of leases that appear for the first time. A watch does not report leases, so a lease without keys is lost.

    record   length u32, checksum u32, both little-endian; MessagePack

The checksum is CRC-32C over all records so far. An incomplete last record was being written when the power failed, and
is left out. Any other damage, or a missing revision, is refused: a snapshot is built completely or not at all.

Pure: bytes in, bytes out.
"""

from __future__ import annotations

import struct
from collections.abc import Sequence
from dataclasses import dataclass, replace

from orrery.etcd.backup.snapshot_file import DatabaseContents
from orrery.etcd.disk import encoding
from orrery.etcd.disk.schema import StoredLease
from orrery.etcd.mvcc.hashing import crc32c
from orrery.etcd.mvcc.store import KeyVersion
from orrery.etcd.requests.kv import KeyValue
from orrery.etcd.requests.watch import WatchEvent
from orrery.kernel import MICROSECOND, SECOND
from orrery.machinery.portable import utc_time

MAX_RECORD_BYTES = 64 << 20
_HEAD = struct.Struct("<II")


class ArchiveError(Exception):
    """An archive that cannot be used. The message says why."""


@dataclass(frozen=True, slots=True)
class Archived:
    """One revision. `time_ns` is unix time, by the clock of the host that archived it."""

    revision: int
    time_ns: int
    versions: tuple[KeyVersion, ...]
    leases: tuple[StoredLease, ...] = ()


@dataclass(frozen=True, slots=True)
class Archive:
    """The contents of a file. `crc` is the checksum so far; `torn`: the last record is incomplete."""

    records: tuple[Archived, ...]
    crc: int
    torn: bool


def archived(
    events: Sequence[WatchEvent], time_ns: int, leases: Sequence[StoredLease] = (), *, revision: int
) -> Archived:
    """The record of one revision, from a watch response."""
    versions = tuple(
        KeyVersion(revision, sub, event.type == "DELETE", event.kv) for sub, event in enumerate(events)
    )
    return Archived(revision, time_ns, versions, tuple(leases))


def pack(record: Archived, crc: int = 0) -> tuple[bytes, int]:
    """Encode a record that follows records with the checksum `crc`; returns it with the new checksum."""
    versions = [
        [kv.key] if tombstone else [kv.key, kv.value, kv.create_revision, kv.version, kv.lease]
        for _, _, tombstone, kv in record.versions
    ]
    leases = [[lease.id, lease.ttl_s] for lease in record.leases]
    body = encoding.pack([record.revision, record.time_ns, versions, leases])
    crc = crc32c(body, crc)
    return _HEAD.pack(len(body), crc) + body, crc


def read(data: bytes) -> Archive:
    """Read a whole file. Raises ArchiveError."""
    records: list[Archived] = []
    at = crc = 0
    while at < len(data):
        if at + _HEAD.size > len(data):
            return Archive(tuple(records), crc, True)
        size, wanted = _HEAD.unpack_from(data, at)
        if size > MAX_RECORD_BYTES:
            raise ArchiveError(f"record {len(records)}: {size} bytes are too many")
        body = data[at + _HEAD.size : at + _HEAD.size + size]
        if len(body) < size:
            return Archive(tuple(records), crc, True)
        crc = crc32c(body, crc)
        if crc != wanted:
            raise ArchiveError(f"record {len(records)}: crc mismatch: expected {wanted:08x}, got {crc:08x}")
        record = _record(body, len(records))
        if records and record.revision != records[-1].revision + 1:
            raise ArchiveError(f"revision {record.revision} follows revision {records[-1].revision}")
        records.append(record)
        at += _HEAD.size + size
    return Archive(tuple(records), crc, False)


def _record(body: bytes, number: int) -> Archived:
    try:
        revision, time_ns, versions, leases = encoding.unpack(body)
        return Archived(
            revision,
            time_ns,
            tuple(_version(revision, sub, *parts) for sub, parts in enumerate(versions)),
            tuple(StoredLease(id, ttl_s) for id, ttl_s in leases),
        )
    except (ValueError, TypeError) as error:
        raise ArchiveError(f"record {number}: {error}") from None


def _version(revision: int, sub: int, key: bytes, *rest: object) -> KeyVersion:
    if not rest:
        return KeyVersion(revision, sub, True, KeyValue(key, b"", 0, revision, 0))
    value, create_revision, version, lease = rest
    return KeyVersion(revision, sub, False, KeyValue(key, value, create_revision, revision, version, lease))  # type: ignore[arg-type]  # as `pack` wrote them


def roll_forward(contents: DatabaseContents, records: Sequence[Archived], *, to_revision: int = 0) -> DatabaseContents:
    """The contents of a snapshot, with the archived revisions applied up to `to_revision` (0: all of them).

    Records that the snapshot already includes are skipped. Raises ArchiveError where a revision is missing.
    """
    if to_revision and to_revision < contents.revision:
        raise ArchiveError(f"revision {to_revision} is before the snapshot's, {contents.revision}")
    versions, leases = list(contents.versions), {lease.id: lease for lease in contents.leases}
    revision = contents.revision
    for record in records:
        if record.revision <= revision:
            continue
        if to_revision and record.revision > to_revision:
            break
        if record.revision != revision + 1:
            raise ArchiveError(_missing(revision + 1, record.revision - 1))
        revision = record.revision
        versions += record.versions
        leases |= {lease.id: lease for lease in record.leases}
    if to_revision > revision:
        raise ArchiveError(_missing(revision + 1, to_revision))
    return replace(contents, versions=tuple(versions), revision=revision, leases=tuple(leases.values()))


def _missing(first: int, last: int) -> str:
    return f"revision {first} is not in the archive" if first == last else (
        f"revisions {first} to {last} are not in the archive"
    )


def revision_at(records: Sequence[Archived], time_ns: int) -> int:
    """The newest revision at an instant, to the microsecond. Raises ArchiveError where the archive does not cover
    it."""
    instant_us = time_ns // MICROSECOND
    passed = [number for number, record in enumerate(records) if record.time_ns // MICROSECOND <= instant_us]
    if not passed:
        raise ArchiveError(f"the archive begins at {clock(records[0].time_ns)}" if records else "the archive is empty")
    record, following = records[passed[-1]], records[passed[-1] + 1 :]
    if record.time_ns // MICROSECOND < instant_us:
        if not following:
            raise ArchiveError(f"the archive ends at {clock(record.time_ns)}")
        if following[0].revision != record.revision + 1:
            gap = f"{clock(record.time_ns)} and {clock(following[0].time_ns)}"
            raise ArchiveError(f"revisions between {gap} are not in the archive")
    return record.revision


def clock(time_ns: int) -> str:
    """An instant as text, to the microsecond."""
    whole, rest = divmod(time_ns, SECOND)
    return f"{utc_time(whole):%Y-%m-%dT%H:%M:%S}.{rest // MICROSECOND:06}Z"
