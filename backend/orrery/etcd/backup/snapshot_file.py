"""A database as `etcdctl snapshot save` writes it: the pages of bbolt, then their SHA-256.

`encode` turns `DatabaseContents` into pages, and `decode` reads them; `sign` appends the checksum, `verify` checks and
removes it; `status` gives what `etcdutl snapshot status` prints. A real etcd reads these files, and files of a real
etcd are read here. A damaged file is refused with `SnapshotError`, in etcd's own words where it has any
(etcdutl/snapshot/v3_snapshot.go).

Pure: equal contents give equal bytes.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from orrery.etcd.disk import bbolt, schema
from orrery.etcd.disk.schema import StoredLease, StoredRole, StoredUser
from orrery.etcd.mvcc.hashing import crc32c
from orrery.etcd.mvcc.store import NEVER_COMPACTED, KeyVersion
from orrery.etcd.requests.cluster import Member
from orrery.etcd.requests.maintenance import RaisedAlarm
from orrery.etcd.version import CLUSTER_VERSION
from orrery.machinery.encoding.protobuf_wire import MalformedMessage

SECTOR_BYTES = 512
SUM_BYTES = 32
CHUNK_BYTES = 32 << 10  # of Maintenance.Snapshot's stream


class SnapshotError(Exception):
    """The snapshot cannot be used. The message is etcd's own where it has one."""


@dataclass(frozen=True, slots=True)
class DatabaseContents:
    """The contents of a database. `versions` are sorted by revision. `revision` is the store's: that of the newest
    version, unless compaction removed it. If `scheduled` is later than `compacted`, a member compacts when it
    starts."""

    versions: Sequence[KeyVersion]
    revision: int
    compacted: int = NEVER_COMPACTED
    scheduled: int = NEVER_COMPACTED
    leases: Sequence[StoredLease] = ()
    consistent_index: int = 0
    term: int = 0
    members: Sequence[Member] = ()
    removed: Sequence[int] = ()
    cluster_version: str = CLUSTER_VERSION
    alarms: Sequence[RaisedAlarm] = ()
    auth_enabled: bool = False
    auth_revision: int = 1
    users: Sequence[StoredUser] = ()
    roles: Sequence[StoredRole] = ()


@dataclass(frozen=True, slots=True)
class SnapshotStatus:
    hash: int
    revision: int
    total_key: int
    total_size: int
    version: str  # of the storage; "" in files of etcd 3.5 and earlier


# ------------------------------------------------------------------------------------------------------ contents


def encode(contents: DatabaseContents) -> bytes:
    """The database without a checksum."""
    buckets = {name: bbolt.Bucket() for name in schema.BUCKETS}
    key = buckets[schema.KEY].items
    for version in contents.versions:
        name, value = schema.version(version)
        key[name] = value
    if contents.revision > max(contents.versions[-1].main if contents.versions else 1, contents.compacted):
        key[schema.revision_key(contents.revision)] = b""  # as etcdutl marks a revision without changes
    buckets[schema.LEASE].items.update(schema.lease(lease) for lease in contents.leases)
    buckets[schema.META].items.update(_meta(contents))
    buckets[schema.MEMBERS].items.update(schema.member(member) for member in contents.members)
    buckets[schema.MEMBERS_REMOVED].items.update((schema.hex_id(id), b"removed") for id in contents.removed)
    buckets[schema.CLUSTER].items[b"clusterVersion"] = contents.cluster_version.encode()
    buckets[schema.ALARM].items.update((schema.alarm(alarm), b"") for alarm in contents.alarms)
    auth = buckets[schema.AUTH].items
    auth[b"authRevision"] = schema.uint64(contents.auth_revision)
    if contents.auth_enabled:
        auth[b"authEnabled"] = b"\x01"
    buckets[schema.AUTH_USERS].items.update((user.name.encode(), schema.user(user)) for user in contents.users)
    buckets[schema.AUTH_ROLES].items.update((role.name.encode(), schema.role(role)) for role in contents.roles)
    return bbolt.write(buckets, transaction=contents.consistent_index + 2)


def _meta(contents: DatabaseContents) -> dict[bytes, bytes]:
    voters = tuple(sorted(member.id for member in contents.members if not member.is_learner))
    learners = tuple(sorted(member.id for member in contents.members if member.is_learner))
    meta = {
        b"consistent_index": schema.uint64(contents.consistent_index),
        b"term": schema.uint64(contents.term),
        b"confState": schema.conf_state(voters, learners),
    }
    if contents.cluster_version:
        meta[b"storageVersion"] = contents.cluster_version.encode()  # written since etcd 3.6; 3.5 ignores it
    if contents.compacted > 0:
        meta[b"finishedCompactRev"] = schema.revision_key(contents.compacted)
    if max(contents.scheduled, contents.compacted) > 0:
        meta[b"scheduledCompactRev"] = schema.revision_key(max(contents.scheduled, contents.compacted))
    return meta


def decode(database: bytes) -> DatabaseContents:
    """The contents of a database without its checksum. Raises SnapshotError."""
    buckets = _buckets(database)

    def pairs(name: bytes) -> dict[bytes, bytes]:
        return buckets.get(name, {})

    try:
        meta, auth = pairs(schema.META), pairs(schema.AUTH)
        keys = pairs(schema.KEY)
        versions = [schema.parse_version(key, value) for key, value in keys.items() if value]
        compacted = _revision_in(meta, b"finishedCompactRev")
        scheduled = _revision_in(meta, b"scheduledCompactRev")
        newest = schema.parse_revision(next(reversed(keys)))[0] if keys else 1
        return DatabaseContents(
            versions=versions,
            revision=max(newest, compacted, scheduled),
            compacted=compacted,
            scheduled=scheduled if scheduled > compacted else NEVER_COMPACTED,
            leases=[schema.parse_lease(key, value) for key, value in pairs(schema.LEASE).items()],
            consistent_index=schema.parse_uint64(meta.get(b"consistent_index", bytes(8))),
            term=schema.parse_uint64(meta.get(b"term", bytes(8))),
            members=[schema.parse_member(key, value) for key, value in pairs(schema.MEMBERS).items()],
            removed=[schema.parse_hex_id(key) for key in pairs(schema.MEMBERS_REMOVED)],
            cluster_version=pairs(schema.CLUSTER).get(b"clusterVersion", b"").decode("ascii", "replace"),
            alarms=[schema.parse_alarm(key) for key in pairs(schema.ALARM)],
            auth_enabled=auth.get(b"authEnabled") == b"\x01",
            auth_revision=schema.parse_uint64(auth.get(b"authRevision", bytes(8))),
            users=[schema.parse_user(value) for value in pairs(schema.AUTH_USERS).values()],
            roles=[schema.parse_role(value) for value in pairs(schema.AUTH_ROLES).values()],
        )
    except MalformedMessage as error:
        raise SnapshotError(f"snapshot file integrity check failed. 1 errors found.\n{error}") from None


def _revision_in(meta: dict[bytes, bytes], name: bytes) -> int:
    return schema.parse_revision(meta[name])[0] if name in meta else NEVER_COMPACTED


def bumped(contents: DatabaseContents, amount: int) -> DatabaseContents:
    """The same contents at a higher revision, with everything before it compacted (etcdutl's --bump-revision and
    --mark-compacted). Clients that watch from an older revision get an error, and list again."""
    revision = contents.revision + amount
    return replace(contents, revision=revision, scheduled=revision)


def _buckets(database: bytes) -> dict[bytes, dict[bytes, bytes]]:
    """Every bucket of a database as a dict. Raises SnapshotError."""
    found: dict[bytes, dict[bytes, bytes]] = {}
    for name, bucket in _read(database).root.items.items():
        if not isinstance(bucket, bbolt.Bucket):
            raise SnapshotError(f"cannot get hash of bucket {name.decode('utf-8', 'replace')}")
        pairs = {key: value for key, value in bucket.items.items() if isinstance(value, bytes)}
        if len(pairs) != len(bucket.items):
            raise SnapshotError(f"cannot write bucket {name.decode('utf-8', 'replace')} : it holds a bucket")
        found[name] = pairs
    return found


def _read(database: bytes) -> bbolt.Database:
    try:
        return bbolt.read(database)
    except bbolt.Damaged as error:
        if len(error.problems) == 1 and error.problems[0] in ("invalid database", "version mismatch", "checksum error"):
            raise SnapshotError(error.problems[0]) from None
        count = len(error.problems)
        raise SnapshotError(f"snapshot file integrity check failed. {count} errors found.\n{error}") from None


# ------------------------------------------------------------------------------------------------------ the sum


def sign(database: bytes) -> bytes:
    """The database with its SHA-256 appended."""
    return database + hashlib.sha256(database).digest()


def has_sum(file: bytes) -> bool:
    """Databases are whole sectors, so 32 more bytes are a checksum."""
    return len(file) % SECTOR_BYTES == SUM_BYTES


def verify(file: bytes, *, skip_hash_check: bool = False) -> bytes:
    """The database of a file whose checksum is correct. Raises SnapshotError."""
    if not has_sum(file):
        if not skip_hash_check:
            raise SnapshotError("snapshot missing hash but --skip-hash-check=false")
        return file
    database, expected = file[:-SUM_BYTES], file[-SUM_BYTES:]
    actual = hashlib.sha256(database).digest()
    if expected != actual and not skip_hash_check:
        raise SnapshotError(f"expected sha256 {_as_go(expected)}, got {_as_go(actual)}")
    return database


def _as_go(data: bytes) -> str:
    """Bytes as Go's %v prints a slice."""
    return f"[{' '.join(map(str, data))}]"


# ------------------------------------------------------------------------------------------------------ status


def status(file: bytes) -> SnapshotStatus:
    """The status of a snapshot; the hash is over all buckets in order. Raises SnapshotError."""
    database = file[:-SUM_BYTES] if has_sum(file) else file
    size_bytes = _read(database).size_bytes
    buckets = _buckets(database)
    revision, parts = 0, []
    for name, pairs in buckets.items():
        parts.append(name)
        for key, value in pairs.items():
            parts += (key, value)
    try:
        for key in buckets.get(schema.KEY, {}):
            revision, _, _ = schema.parse_revision(key)
    except MalformedMessage as error:
        raise SnapshotError(f"snapshot file integrity check failed. 1 errors found.\n{error}") from None
    version = buckets.get(schema.META, {}).get(b"storageVersion", b"").decode("ascii", "replace")
    return SnapshotStatus(crc32c(b"".join(parts)), revision, sum(map(len, buckets.values())), size_bytes, version)


def chunks(database: bytes) -> Iterator[tuple[bytes, int]]:
    """The chunks in which Maintenance.Snapshot sends a database, each with the number of remaining bytes; the checksum
    comes last."""
    for at in range(0, len(database), CHUNK_BYTES):
        yield database[at : at + CHUNK_BYTES], max(0, len(database) - at - CHUNK_BYTES)
    yield hashlib.sha256(database).digest(), 0
