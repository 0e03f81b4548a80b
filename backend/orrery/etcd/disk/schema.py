"""The keys and values in each bucket of etcd's database (server/storage/schema, mvcc, lease).

    key                 revision (17 bytes; 18 for a tombstone) -> mvccpb.KeyValue
    lease               id, 8 bytes -> leasepb.Lease
    meta                consistent_index, term (8 bytes), confState (JSON), storageVersion, scheduledCompactRev,
                        finishedCompactRev
    members             id in hex -> JSON
    members_removed     id in hex -> "removed"
    cluster             clusterVersion
    alarm               etcdserverpb.AlarmMember -> nothing
    auth                authEnabled (1 byte), authRevision (8 bytes)
    authUsers, authRoles    name -> authpb.User, authpb.Role

The parse functions raise MalformedMessage for invalid bytes.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

import orjson

from orrery.etcd.mvcc import hashing
from orrery.etcd.mvcc.store import KeyVersion
from orrery.etcd.requests.auth import Permission
from orrery.etcd.requests.cluster import Member
from orrery.etcd.requests.kv import KeyValue
from orrery.etcd.requests.maintenance import RaisedAlarm
from orrery.machinery.encoding import protobuf_wire as protobuf
from orrery.machinery.encoding.protobuf_wire import MalformedMessage

KEY, LEASE, META = b"key", b"lease", b"meta"
MEMBERS, MEMBERS_REMOVED, CLUSTER, ALARM = b"members", b"members_removed", b"cluster", b"alarm"
AUTH, AUTH_USERS, AUTH_ROLES = b"auth", b"authUsers", b"authRoles"
BUCKETS = (ALARM, AUTH, AUTH_ROLES, AUTH_USERS, CLUSTER, KEY, LEASE, MEMBERS, MEMBERS_REMOVED, META)

REVISION_BYTES = 17
_ALARMS = ("NONE", "NOSPACE", "CORRUPT")
_PERMISSIONS = ("READ", "WRITE", "READWRITE")


@dataclass(frozen=True, slots=True)
class StoredLease:
    """`remaining_s` is the remaining time that a checkpoint recorded (0: none)."""

    id: int
    ttl_s: int
    remaining_s: int = 0


@dataclass(frozen=True, slots=True)
class StoredUser:
    """`password` is a bcrypt hash; empty for a user without one."""

    name: str
    password: bytes
    roles: tuple[str, ...]
    no_password: bool = False


@dataclass(frozen=True, slots=True)
class StoredRole:
    name: str
    permissions: tuple[Permission, ...]


# ------------------------------------------------------------------------------------------------------ numbers


def uint64(value: int) -> bytes:
    return value.to_bytes(8, "big")


def parse_uint64(data: bytes) -> int:
    if len(data) != 8:
        raise MalformedMessage(f"{len(data)} bytes where a number has 8")
    return int.from_bytes(data, "big")


def revision_key(revision: int) -> bytes:
    return hashing.revision_name(revision, 0, tombstone=False)


def parse_revision(key: bytes) -> tuple[int, int, bool]:
    """The revision, the position within it, and whether it is a tombstone's."""
    tombstone = len(key) == REVISION_BYTES + 1 and key.endswith(b"t")
    if (len(key) != REVISION_BYTES and not tombstone) or key[8:9] != b"_":
        raise MalformedMessage(f"{key.hex()} is not a revision")
    revision, sub = int.from_bytes(key[:8], "big"), int.from_bytes(key[9:17], "big")
    if revision >> 62 or sub >> 62:
        raise MalformedMessage(f"{key.hex()} is not a revision")
    return revision, sub, tombstone


# ------------------------------------------------------------------------------------------------------ messages


def parse_key_value(message: bytes) -> KeyValue:
    kv = KeyValue(b"", b"", 0, 0, 0)
    for field, value in protobuf.fields(message):
        match field, value:
            case 1, bytes():
                kv.key = value
            case 5, bytes():
                kv.value = value
            case 2, int():
                kv.create_revision = protobuf.signed(value)
            case 3, int():
                kv.mod_revision = protobuf.signed(value)
            case 4, int():
                kv.version = protobuf.signed(value)
            case 6, int():
                kv.lease = protobuf.signed(value)
    if not kv.key:
        raise MalformedMessage("a key-value pair without a key")
    return kv


def version(version: KeyVersion) -> tuple[bytes, bytes]:
    """Key and value in the bucket "key"."""
    main, sub, tombstone, kv = version
    return hashing.revision_name(main, sub, tombstone=tombstone), hashing.content(kv, tombstone=tombstone)


def parse_version(key: bytes, value: bytes) -> KeyVersion:
    revision, sub, tombstone = parse_revision(key)
    kv = parse_key_value(value)
    if tombstone:
        kv.mod_revision = revision
    elif kv.mod_revision != revision or not 0 < kv.create_revision <= revision or kv.version < 1:
        raise MalformedMessage(f"revision {revision} holds a pair of revision {kv.mod_revision}")
    return KeyVersion(revision, sub, tombstone, kv)


def lease(lease: StoredLease) -> tuple[bytes, bytes]:
    message = protobuf.number(1, lease.id) + protobuf.number(2, lease.ttl_s) + protobuf.number(3, lease.remaining_s)
    return uint64(lease.id & 0xFFFF_FFFF_FFFF_FFFF), message


def parse_lease(key: bytes, value: bytes) -> StoredLease:
    numbers = _numbers(value)
    id = parse_uint64(key)
    if numbers.get(1) != id or numbers.get(2, 0) < 1:
        raise MalformedMessage(f"lease {id:x} is malformed")
    return StoredLease(protobuf.signed(id), numbers[2], numbers.get(3, 0))


def alarm(alarm: RaisedAlarm) -> bytes:
    return protobuf.number(1, alarm.member_id) + protobuf.number(2, _ALARMS.index(alarm.alarm))


def parse_alarm(key: bytes) -> RaisedAlarm:
    numbers = _numbers(key)
    kind = numbers.get(2, 0)
    if not 0 < kind < len(_ALARMS):
        raise MalformedMessage(f"alarm {kind} is unknown")
    return RaisedAlarm(numbers.get(1, 0) & (1 << 64) - 1, _ALARMS[kind])


def user(user: StoredUser) -> bytes:
    roles = b"".join(protobuf.data(3, role.encode()) for role in sorted(user.roles))
    options = protobuf.number(1, 1) if user.no_password else b""
    password = protobuf.data(2, user.password)
    return protobuf.data(1, user.name.encode()) + password + roles + protobuf.part(4, options)


def parse_user(message: bytes) -> StoredUser:
    name, password, roles, no_password = "", b"", [], False
    for field, value in protobuf.fields(message):
        match field, value:
            case 1, bytes():
                name = _text(value)
            case 2, bytes():
                password = value
            case 3, bytes():
                roles.append(_text(value))
            case 4, bytes():
                no_password = bool(_numbers(value).get(1, 0))
    return StoredUser(name, password, tuple(roles), no_password)


def role(role: StoredRole) -> bytes:
    message = protobuf.data(1, role.name.encode())
    for permission in role.permissions:
        granted = (
            protobuf.number(1, _PERMISSIONS.index(permission.type))
            + protobuf.data(2, permission.key)
            + protobuf.data(3, permission.range_end or b"")
        )
        message += protobuf.part(2, granted)
    return message


def parse_role(message: bytes) -> StoredRole:
    name, permissions = "", []
    for field, value in protobuf.fields(message):
        if field == 1 and isinstance(value, bytes):
            name = _text(value)
        elif field == 2 and isinstance(value, bytes):
            kind, key, range_end = 0, b"", None
            for inner, part in protobuf.fields(value):
                match inner, part:
                    case 1, int():
                        kind = part
                    case 2, bytes():
                        key = part
                    case 3, bytes():
                        range_end = part or None
            if kind >= len(_PERMISSIONS):
                raise MalformedMessage(f"permission {kind} is unknown")
            permissions.append(Permission(_PERMISSIONS[kind], key, range_end))
    return StoredRole(name, tuple(permissions))


# ------------------------------------------------------------------------------------------------------ JSON


def member(member: Member) -> tuple[bytes, bytes]:
    document: dict[str, object] = {"id": member.id, "peerURLs": list(member.peer_urls)}
    if member.is_learner:
        document["isLearner"] = True
    if member.name:
        document["name"] = member.name
    if member.client_urls:
        document["clientURLs"] = list(member.client_urls)
    return hex_id(member.id), orjson.dumps(document)


def parse_member(key: bytes, value: bytes) -> Member:
    document = _json(value)
    id, name, learner = document.get("id"), document.get("name", ""), document.get("isLearner", False)
    if not isinstance(id, int) or hex_id(id) != key or not isinstance(name, str):
        raise MalformedMessage(f"member {_text(key)} is malformed")
    urls = _strings(document.get("peerURLs")), _strings(document.get("clientURLs"))
    return Member(id, name, urls[0], urls[1], learner is True)


def hex_id(id: int) -> bytes:
    return f"{id:x}".encode()


def parse_hex_id(key: bytes) -> int:
    try:
        return int(_text(key), 16)
    except ValueError:
        raise MalformedMessage(f"{key!r} is not an id") from None


def conf_state(voters: tuple[int, ...], learners: tuple[int, ...] = ()) -> bytes:
    document: dict[str, object] = {"voters": list(voters)} if voters else {}
    if learners:
        document["learners"] = list(learners)
    return orjson.dumps(document | {"auto_leave": False})


# ------------------------------------------------------------------------------------------------------ inside


def _numbers(message: bytes) -> dict[int, int]:
    return {field: protobuf.signed(value) for field, value in protobuf.fields(message) if isinstance(value, int)}


def _text(data: bytes) -> str:
    try:
        return data.decode()
    except UnicodeDecodeError:
        raise MalformedMessage("text that is not UTF-8") from None


def _json(data: bytes) -> dict[str, Any]:
    try:
        document = orjson.loads(data)
    except orjson.JSONDecodeError as error:
        raise MalformedMessage(str(error)) from None
    if not isinstance(document, dict):
        raise MalformedMessage("JSON that is not an object")
    return document


def _strings(value: object) -> tuple[str, ...]:
    if value is None:
        return ()
    if not isinstance(value, list) or not all(isinstance(item, str) for item in value):
        raise MalformedMessage("URLs that are not a list of strings")
    return tuple(value)
