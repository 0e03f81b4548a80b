"""A real etcd to compare with the simulated one: it takes the simulator's request types and returns its responses."""

from __future__ import annotations

import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import grpc
from aetcd.rpc import auth_pb2, kv_pb2, rpc_pb2, rpc_pb2_grpc
from waiting import HANG_S, until

from orrery.bench.ports import free_port
from orrery.etcd.errors import EtcdError
from orrery.etcd.requests.auth import (
    AuthDisable,
    AuthEnable,
    Authenticate,
    AuthenticateResponse,
    AuthNamesResponse,
    AuthResponse,
    AuthRoleAdd,
    AuthRoleDelete,
    AuthRoleGet,
    AuthRoleGetResponse,
    AuthRoleGrantPermission,
    AuthRoleList,
    AuthRoleRevokePermission,
    AuthStatus,
    AuthStatusResponse,
    AuthUserAdd,
    AuthUserChangePassword,
    AuthUserDelete,
    AuthUserGet,
    AuthUserGrantRole,
    AuthUserList,
    AuthUserRevokeRole,
    Permission,
)
from orrery.etcd.requests.header import Secret
from orrery.etcd.requests.kv import (
    Compaction,
    CompactResponse,
    Compare,
    DeleteRange,
    DeleteResponse,
    KeyValue,
    Op,
    Put,
    PutResponse,
    Range,
    RangeResponse,
    Txn,
    TxnResponse,
)
from orrery.etcd.requests.lease import LeaseGrant, LeaseResponse, LeaseRevoke
from orrery.etcd.requests.maintenance import HashKv, HashKvResponse

BINARY = Path(sys.executable).parent / "etcd"
_OPERATIONS = {"=": "EQUAL", "!=": "NOT_EQUAL", "<": "LESS", ">": "GREATER"}
_CODES = {
    grpc.StatusCode.INVALID_ARGUMENT: "InvalidArgument",
    grpc.StatusCode.OUT_OF_RANGE: "OutOfRange",
    grpc.StatusCode.NOT_FOUND: "NotFound",
    grpc.StatusCode.FAILED_PRECONDITION: "FailedPrecondition",
    grpc.StatusCode.PERMISSION_DENIED: "PermissionDenied",
    grpc.StatusCode.UNAUTHENTICATED: "Unauthenticated",
    grpc.StatusCode.UNKNOWN: "Unknown",
}

_AUTH: dict[type, tuple[str, Any]] = {
    AuthEnable: ("AuthEnable", rpc_pb2.AuthEnableRequest),
    AuthDisable: ("AuthDisable", rpc_pb2.AuthDisableRequest),
    AuthStatus: ("AuthStatus", rpc_pb2.AuthStatusRequest),
    Authenticate: ("Authenticate", rpc_pb2.AuthenticateRequest),
    AuthUserAdd: ("UserAdd", rpc_pb2.AuthUserAddRequest),
    AuthUserGet: ("UserGet", rpc_pb2.AuthUserGetRequest),
    AuthUserList: ("UserList", rpc_pb2.AuthUserListRequest),
    AuthUserDelete: ("UserDelete", rpc_pb2.AuthUserDeleteRequest),
    AuthUserChangePassword: ("UserChangePassword", rpc_pb2.AuthUserChangePasswordRequest),
    AuthUserGrantRole: ("UserGrantRole", rpc_pb2.AuthUserGrantRoleRequest),
    AuthUserRevokeRole: ("UserRevokeRole", rpc_pb2.AuthUserRevokeRoleRequest),
    AuthRoleAdd: ("RoleAdd", rpc_pb2.AuthRoleAddRequest),
    AuthRoleGet: ("RoleGet", rpc_pb2.AuthRoleGetRequest),
    AuthRoleList: ("RoleList", rpc_pb2.AuthRoleListRequest),
    AuthRoleDelete: ("RoleDelete", rpc_pb2.AuthRoleDeleteRequest),
    AuthRoleGrantPermission: ("RoleGrantPermission", rpc_pb2.AuthRoleGrantPermissionRequest),
    AuthRoleRevokePermission: ("RoleRevokePermission", rpc_pb2.AuthRoleRevokePermissionRequest),
}


class RealEtcd:
    """One member on free ports, and a client for it."""

    def __init__(self) -> None:
        self._directory = tempfile.mkdtemp(prefix="etcd-")
        client, peer = free_port(), free_port()
        self.endpoint = f"127.0.0.1:{client}"
        peer_url = f"http://127.0.0.1:{peer}"
        self._process = subprocess.Popen(
            [
                str(BINARY), "--data-dir", self._directory, "--unsafe-no-fsync", "--log-level", "error",
                "--bcrypt-cost", "4",
                "--listen-client-urls", f"http://{self.endpoint}", "--advertise-client-urls", f"http://{self.endpoint}",
                "--listen-peer-urls", peer_url, "--initial-advertise-peer-urls", peer_url,
                "--initial-cluster", f"default={peer_url}",
            ],
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
        )
        self.channel = grpc.insecure_channel(self.endpoint)
        self.kv = rpc_pb2_grpc.KVStub(self.channel)
        self.leases = rpc_pb2_grpc.LeaseStub(self.channel)
        self.maintenance = rpc_pb2_grpc.MaintenanceStub(self.channel)
        self.auth = rpc_pb2_grpc.AuthStub(self.channel)
        grpc.channel_ready_future(self.channel).result(timeout=HANG_S)
        until(self._answers)

    def _answers(self) -> bool:
        try:
            self.ask(Range(b"x"))
        except grpc.RpcError:
            return False
        return True

    def close(self) -> None:
        self.channel.close()
        self._process.terminate()
        self._process.wait()
        shutil.rmtree(self._directory, ignore_errors=True)

    def ask(self, command: Any, *, token: str = "") -> Any:
        """The answer, in the types of the simulated store. Raises EtcdError."""
        metadata = (("token", token),) if token else ()
        try:
            return self._ask(command, metadata)
        except grpc.RpcError as error:
            if error.code() not in _CODES:
                raise
            raise EtcdError(_CODES[error.code()], error.details()) from None

    def _ask(self, command: Any, metadata: Any) -> Any:
        match command:
            case Range():
                return _range_answer(self.kv.Range(_range(command), metadata=metadata))
            case Put():
                return _put_answer(self.kv.Put(_put(command), metadata=metadata))
            case DeleteRange():
                return _delete_answer(self.kv.DeleteRange(_delete(command), metadata=metadata))
            case Txn():
                return _txn_answer(self.kv.Txn(_txn(command), metadata=metadata))
            case Compaction(revision):
                request = rpc_pb2.CompactionRequest(revision=revision, physical=True)
                return CompactResponse(self.kv.Compact(request, metadata=metadata).header.revision)
            case HashKv(revision):
                answer = self.maintenance.HashKV(rpc_pb2.HashKVRequest(revision=revision))
                return HashKvResponse(answer.hash, answer.compact_revision, answer.header.revision)
            case LeaseGrant(id, ttl_s):
                answer = self.leases.LeaseGrant(rpc_pb2.LeaseGrantRequest(ID=id, TTL=ttl_s), metadata=metadata)
                return LeaseResponse(answer.ID, answer.TTL, answer.header.revision)
            case LeaseRevoke(id):
                answer = self.leases.LeaseRevoke(rpc_pb2.LeaseRevokeRequest(ID=id), metadata=metadata)
                return LeaseResponse(id, 0, answer.header.revision)
        return self._ask_auth(command, metadata)

    def _ask_auth(self, command: Any, metadata: Any) -> Any:
        method, request = _AUTH[type(command)]
        fields = {name: getattr(command, name) for name in command.__slots__ if getattr(command, name) is not None}
        for ours in ("simple_token", "hashed_password"):
            fields.pop(ours, None)
        if "no_password" in fields:
            fields["options"] = auth_pb2.UserAddOptions(no_password=fields.pop("no_password"))
        if "permission" in fields:
            granted = fields.pop("permission")
            fields["perm"] = auth_pb2.Permission(
                permType=granted.type, key=granted.key, range_end=granted.range_end or b""
            )
        answer = getattr(self.auth, method)(request(**fields), metadata=metadata)
        revision = answer.header.revision
        match command:
            case AuthStatus():
                return AuthStatusResponse(answer.enabled, answer.authRevision, revision)
            case Authenticate():
                return AuthenticateResponse(Secret(answer.token), revision)
            case AuthUserGet() | AuthRoleList():
                return AuthNamesResponse(tuple(answer.roles), revision)
            case AuthUserList():
                return AuthNamesResponse(tuple(answer.users), revision)
            case AuthRoleGet():
                kinds = ("READ", "WRITE", "READWRITE")
                found = [Permission(kinds[one.permType], one.key, one.range_end or None) for one in answer.perm]
                return AuthRoleGetResponse(tuple(found), revision)
        return AuthResponse(revision)


def _range(op: Range) -> Any:
    return rpc_pb2.RangeRequest(
        key=op.key, range_end=op.range_end or b"", limit=op.limit, revision=op.revision,
        sort_order=op.sort_order.upper(), sort_target=op.sort_target.upper(), keys_only=op.keys_only,
        count_only=op.count_only, min_mod_revision=op.min_mod_revision, max_mod_revision=op.max_mod_revision,
        min_create_revision=op.min_create_revision, max_create_revision=op.max_create_revision,
    )


def _put(op: Put) -> Any:
    return rpc_pb2.PutRequest(
        key=op.key, value=op.value, lease=op.lease, prev_kv=op.prev_kv,
        ignore_value=op.ignore_value, ignore_lease=op.ignore_lease,
    )


def _delete(op: DeleteRange) -> Any:
    return rpc_pb2.DeleteRangeRequest(key=op.key, range_end=op.range_end or b"", prev_kv=op.prev_kv)


def _txn(op: Txn) -> Any:
    return rpc_pb2.TxnRequest(
        compare=[_compare(compare) for compare in op.compare],
        success=[_op(part) for part in op.success],
        failure=[_op(part) for part in op.failure],
    )


def _compare(compare: Compare) -> Any:
    field = {"mod": "mod_revision", "create": "create_revision"}.get(compare.target, compare.target)
    return rpc_pb2.Compare(
        key=compare.key, range_end=compare.range_end or b"", target=compare.target.upper(),
        result=_OPERATIONS[compare.op], **{field: compare.operand},
    )


def _op(op: Op) -> Any:
    if isinstance(op, Range):
        return rpc_pb2.RequestOp(request_range=_range(op))
    if isinstance(op, Put):
        return rpc_pb2.RequestOp(request_put=_put(op))
    if isinstance(op, DeleteRange):
        return rpc_pb2.RequestOp(request_delete_range=_delete(op))
    return rpc_pb2.RequestOp(request_txn=_txn(op))


def _kv(kv: kv_pb2.KeyValue) -> KeyValue:
    return KeyValue(kv.key, kv.value, kv.create_revision, kv.mod_revision, kv.version, kv.lease)


def _range_answer(answer: Any) -> RangeResponse:
    return RangeResponse(tuple(_kv(kv) for kv in answer.kvs), answer.header.revision, answer.count, answer.more)


def _put_answer(answer: Any) -> PutResponse:
    return PutResponse(answer.header.revision, _kv(answer.prev_kv) if answer.HasField("prev_kv") else None)


def _delete_answer(answer: Any) -> DeleteResponse:
    return DeleteResponse(answer.header.revision, answer.deleted, tuple(_kv(kv) for kv in answer.prev_kvs))


def _txn_answer(answer: Any) -> TxnResponse:
    responses = []
    for part in answer.responses:
        kind = part.WhichOneof("response")
        make = {
            "response_range": _range_answer, "response_put": _put_answer,
            "response_delete_range": _delete_answer, "response_txn": _txn_answer,
        }[kind]
        responses.append(make(getattr(part, kind)))
    return TxnResponse(answer.succeeded, tuple(responses), answer.header.revision)
