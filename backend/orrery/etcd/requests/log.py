"""What goes through the log: an InternalRaftRequest with a Command. `pack` and `unpack` convert it to bytes and
back."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, fields
from operator import attrgetter
from weakref import WeakValueDictionary, ref

from orrery.etcd.disk import encoding
from orrery.etcd.requests import auth, cluster, kv, lease, maintenance
from orrery.etcd.requests.header import Secret
from orrery.etcd.requests.kv import printable
from orrery.raft.membership import ConfChange, ConfChangeSingle

Command = (
    kv.Range
    | kv.Put
    | kv.DeleteRange
    | kv.Txn
    | kv.Compaction
    | lease.LeaseGrant
    | lease.LeaseRevoke
    | lease.LeaseCheckpoint
    | maintenance.AlarmRequest
    | cluster.MemberAttributes
    | cluster.ClusterVersion
    | auth.AuthCommand
)
Response = (
    kv.RangeResponse
    | kv.PutResponse
    | kv.DeleteResponse
    | kv.TxnResponse
    | kv.CompactResponse
    | lease.LeaseResponse
    | maintenance.AlarmResponse
    | cluster.MembersResponse
    | auth.AnyAuthResponse
)


@dataclass(slots=True, weakref_slot=True)
class InternalRaftRequest:
    """A command on its way through the log. `id` identifies it at the member that received it.

    `user` sent it, as identified by token or certificate at `auth_revision`. Every member checks the permission when it
    applies the request.
    """

    id: str
    command: Command
    quiet: bool = False
    user: str = ""
    auth_revision: int = 0
    # the encoded request and its summary, kept because every member needs them
    _packed: bytes = field(default=b"", compare=False, repr=False)
    _summary: str = field(default="", compare=False, repr=False)


_RECORDS: tuple[type, ...] = (
    kv.Range, kv.Put, kv.DeleteRange, kv.Txn, kv.Compaction, kv.Compare, InternalRaftRequest,
    lease.LeaseGrant, lease.LeaseRevoke, lease.LeaseCheckpoint,
    maintenance.AlarmRequest, cluster.Member, cluster.MemberAttributes, cluster.ClusterVersion,
    auth.AuthEnable, auth.AuthDisable, auth.Authenticate, auth.AuthStatus, auth.AuthUserAdd, auth.AuthUserGet,
    auth.AuthUserList, auth.AuthUserDelete, auth.AuthUserChangePassword, auth.AuthUserGrantRole,
    auth.AuthUserRevokeRole, auth.AuthRoleAdd, auth.AuthRoleGet, auth.AuthRoleList, auth.AuthRoleDelete,
    auth.AuthRoleGrantPermission, auth.AuthRoleRevokePermission, auth.Permission, ConfChange, ConfChangeSingle,
    cluster.MemberChange,
)
_NUMBERS = {record: number for number, record in enumerate(_RECORDS)}


def _reader(record: type) -> Callable[[object], Iterable[object]]:
    names = getattr(record, "_fields", None) or tuple(f.name for f in fields(record) if f.name[0] != "_")
    if len(names) > 1:
        return attrgetter(*names)
    return lambda value: [getattr(value, name) for name in names]


_FIELDS = {record: _reader(record) for record in _RECORDS}
_SECRET = 0x100  # the type number of a Secret
_NEW_BEFORE_SWEEP = 10_000


def _flat(value: object) -> object:
    """Convert one level of a record or tuple to plain values; the packer converts the rest."""
    fields_of = _FIELDS.get(type(value))
    if fields_of is not None:
        return {_NUMBERS[type(value)]: [*fields_of(value)]}
    if isinstance(value, tuple):
        return list(value)
    if isinstance(value, Secret):
        return {_SECRET: str(value)}
    raise TypeError(f"{type(value).__name__} has no place in the log")


_pack = encoding.packer(_flat)


def _flat_txn(txn: kv.Txn) -> object:
    """Convert all levels of a Txn at once. Most requests are Txns, and each call back from the packer is slow."""
    parts = []
    for ops in (txn.compare, txn.success, txn.failure):
        part: list[object] = []
        for op in ops:
            record = type(op)
            part.append(_flat_txn(op) if type(op) is kv.Txn else {_NUMBERS[record]: _FIELDS[record](op)})
        parts.append(part)
    return {_NUMBERS[kv.Txn]: parts}


def _pack_request(request: InternalRaftRequest) -> bytes:
    if type(request.command) is not kv.Txn:
        return _pack(request)
    items = (request.id, _flat_txn(request.command), request.quiet, request.user, request.auth_revision)
    return encoding.pack({_NUMBERS[InternalRaftRequest]: items})


def _raised(value: object) -> object:
    if isinstance(value, dict):
        ((number, items),) = value.items()
        if number == _SECRET:
            return Secret(items)
        return _RECORDS[number](*(_raised(item) for item in items))
    if isinstance(value, list):
        return tuple(_raised(item) for item in value)
    return value


class _SharedRequests:
    """The requests in the logs of running members, by their bytes. A member that starts again shares them, and neither
    decodes nor stores them a second time. That is rare, so new requests are only indexed then."""

    def __init__(self) -> None:
        self._indexed: WeakValueDictionary[bytes, InternalRaftRequest] = WeakValueDictionary()
        self._new: list[ref[InternalRaftRequest]] = []
        self._sweep_at = _NEW_BEFORE_SWEEP

    def add(self, request: InternalRaftRequest) -> None:
        """Remembers a request until nothing else has it."""
        self._new.append(ref(request))
        if len(self._new) > self._sweep_at:
            self._new = [new for new in self._new if new() is not None]
            self._sweep_at = 2 * len(self._new) + _NEW_BEFORE_SWEEP

    def find(self, data: bytes) -> InternalRaftRequest | None:
        while self._new:
            if (request := self._new.pop()()) is not None:
                self._indexed[request._packed] = request
        return self._indexed.get(data)


_shared = _SharedRequests()


def pack(request: object) -> bytes:
    """The bytes of a request (or of None, a new leader's empty entry)."""
    if not isinstance(request, InternalRaftRequest):
        return _pack(request)
    if not request._packed:
        request._packed = _pack_request(request)
        _shared.add(request)
    return request._packed


def unpack(data: bytes) -> object:
    """Raises ValueError for invalid bytes."""
    known = _shared.find(data)
    if known is not None:
        return known
    try:
        value = _raised(encoding.unpack(data))
    except (ValueError, TypeError, IndexError, RecursionError) as error:
        raise ValueError(f"not a request: {error}") from None
    if isinstance(value, InternalRaftRequest):
        value._packed = data
        _shared.add(value)
    return value


def summary(request: object) -> str:
    """One line of text, such as "put /registry/pods/default/web"."""
    if isinstance(request, ConfChange):
        return str(request)
    if not isinstance(request, InternalRaftRequest):
        return "no-op"
    if not request._summary:
        request._summary = words(request.command)
    return request._summary


def words(command: Command) -> str:
    match command:
        case kv.Put(key):
            return f"put {printable(key)}"
        case kv.DeleteRange(key, None):
            return f"delete {printable(key)}"
        case kv.DeleteRange(key):
            return f"delete {printable(key)}*"
        case kv.Range(key):
            return f"get {printable(key)}"
        case kv.Txn():
            writes: tuple[kv.Op, ...] = tuple(op for op in command.success if not isinstance(op, kv.Range))
            return "txn " + ", ".join(words(op) for op in writes or command.success)
        case kv.Compaction(revision):
            return f"compact {revision}"
        case lease.LeaseGrant(id, ttl_s):
            return f"grant lease {id:x} of {ttl_s} s"
        case lease.LeaseRevoke(id):
            return f"revoke lease {id:x}"
        case lease.LeaseCheckpoint(remaining):
            return "checkpoint " + ", ".join(f"lease {id:x}: {left_s} s" for id, left_s in remaining)
        case maintenance.AlarmRequest(action, member_id, alarm):
            return f"alarm {action.lower()} {alarm} of {member_id:x}"
        case cluster.MemberAttributes(id, name):
            return f"publish {name} as {id:x}"
        case cluster.ClusterVersion(version):
            return f"cluster version {version}"
        case auth.AuthRoleGrantPermission(name, permission):
            return f"auth grant {permission.type} {printable(permission.key)} to role {name}"
    kind = type(command).__name__.removeprefix("Auth")
    named = " ".join(str(getattr(command, name)) for name in ("name", "user", "role") if hasattr(command, name))
    return f"auth {kind} {named}".strip()
