"""Every method of etcd's API that a member serves, with its messages, its type and its name on the page."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, Literal

from google.protobuf.message import DecodeError

from orrery.etcd.requests.kv import prefix_end, printable
from orrery.etcd_api import concurrency, decoding, encoding, wire
from orrery.etcd_api.messages import rpc_pb2

Shape = Literal["call", "answers", "both"]
"""One request and one response; one request and a stream of responses; streams in both directions."""

MAX_TITLE = 120


@dataclass(frozen=True, slots=True)
class Method:
    """`name` is the full one, "/etcdserverpb.KV/Put". `writes`: the page follows the request."""

    name: str
    message: Any
    ask: Any
    answer: Any
    words: Callable[[Any], str]
    writes: bool = False
    shape: Shape = "call"
    quiet: bool = False
    recipe: Any = None  # carried out in several steps: see concurrency.py

    def parse(self, data: bytes) -> Any:
        """The request's message. Raises MalformedRequest."""
        wire.check(self.message.DESCRIPTOR, data)
        try:
            return self.message.FromString(data)
        except DecodeError as error:
            raise wire.MalformedRequest(str(error)) from None

    def title(self, message: Any) -> str:
        """The request as an etcdctl command: "etcdctl put /a"."""
        return f"etcdctl {self.words(message)}"[:MAX_TITLE]


def _keys(verb: str) -> Callable[[Any], str]:
    def words(m: Any) -> str:
        if m.key and m.range_end and m.range_end == prefix_end(m.key):
            return f"{verb} {printable(m.key)} --prefix"
        if m.range_end == b"\0":
            return f"{verb} {printable(m.key)} --from-key"
        return f"{verb} {printable(m.key)}" + (f" {printable(m.range_end)}" if m.range_end else "")

    return words


def _watched(m: Any) -> str:
    return _keys("watch")(m.create_request) if m.HasField("create_request") else "watch"


def _permission(m: Any) -> str:
    kind = decoding.named(decoding.PERMISSIONS, m.perm.permType).lower()
    return f"role grant-permission {m.name} {kind} {printable(m.perm.key)}"


_ROWS: tuple[tuple[Any, ...], ...] = (
    ("KV", "Range", decoding.range_, encoding.range_, _keys("get")),
    ("KV", "Put", decoding.put, encoding.put, lambda m: f"put {printable(m.key)}", "writes"),
    ("KV", "DeleteRange", decoding.delete_range, encoding.delete_range, _keys("del"), "writes"),
    ("KV", "Txn", decoding.txn, encoding.txn, lambda m: "txn", "writes"),
    ("KV", "Compact", decoding.compaction, encoding.only_header(rpc_pb2.CompactionResponse),
     lambda m: f"compaction {m.revision}", "writes"),
    ("Watch", "Watch", None, encoding.watch, _watched, "both"),
    ("Lease", "LeaseGrant", decoding.lease_grant, encoding.lease_grant, lambda m: f"lease grant {m.TTL}", "writes"),
    ("Lease", "LeaseRevoke", decoding.lease_revoke, encoding.only_header(rpc_pb2.LeaseRevokeResponse),
     lambda m: f"lease revoke {m.ID:x}", "writes"),
    ("Lease", "LeaseKeepAlive", decoding.lease_keep_alive, encoding.lease_keep_alive,
     lambda m: f"lease keep-alive {m.ID:x}", "both", "quiet"),
    ("Lease", "LeaseTimeToLive", decoding.lease_time_to_live, encoding.lease_time_to_live,
     lambda m: f"lease timetolive {m.ID:x}"),
    ("Lease", "LeaseLeases", decoding.lease_leases, encoding.lease_leases, lambda m: "lease list"),
    ("Cluster", "MemberAdd", decoding.member_add, encoding.member_added,
     lambda m: " ".join(("member add", *m.peerURLs)), "writes"),
    ("Cluster", "MemberRemove", decoding.member_remove, encoding.members(rpc_pb2.MemberRemoveResponse),
     lambda m: f"member remove {m.ID:x}", "writes"),
    ("Cluster", "MemberUpdate", decoding.member_update, encoding.members(rpc_pb2.MemberUpdateResponse),
     lambda m: f"member update {m.ID:x}", "writes"),
    ("Cluster", "MemberPromote", decoding.member_promote, encoding.members(rpc_pb2.MemberPromoteResponse),
     lambda m: f"member promote {m.ID:x}", "writes"),
    ("Cluster", "MemberList", decoding.member_list, encoding.members(rpc_pb2.MemberListResponse),
     lambda m: "member list"),
    ("Maintenance", "Alarm", decoding.alarm, encoding.alarm, lambda m: "alarm " + ("disarm" if m.action else "list")),
    ("Maintenance", "Status", decoding.status, encoding.status, lambda m: "endpoint status"),
    ("Maintenance", "Defragment", decoding.defragment, encoding.nothing(rpc_pb2.DefragmentResponse),
     lambda m: "defrag", "writes"),
    ("Maintenance", "Hash", decoding.hash_, encoding.hash_, lambda m: "endpoint hash"),
    ("Maintenance", "HashKV", decoding.hash_kv, encoding.hash_kv, lambda m: "endpoint hashkv"),
    ("Maintenance", "Snapshot", decoding.snapshot, encoding.snapshot, lambda m: "snapshot save", "answers"),
    ("Maintenance", "MoveLeader", decoding.move_leader, encoding.nothing(rpc_pb2.MoveLeaderResponse),
     lambda m: f"move-leader {m.targetID:x}", "writes"),
    ("Maintenance", "Downgrade", decoding.downgrade, encoding.downgrade, lambda m: "downgrade", "writes"),
    ("Auth", "AuthEnable", decoding.auth_enable, encoding.only_header(rpc_pb2.AuthEnableResponse),
     lambda m: "auth enable", "writes"),
    ("Auth", "AuthDisable", decoding.auth_disable, encoding.only_header(rpc_pb2.AuthDisableResponse),
     lambda m: "auth disable", "writes"),
    ("Auth", "AuthStatus", decoding.auth_status, encoding.auth_status, lambda m: "auth status"),
    ("Auth", "Authenticate", decoding.authenticate, encoding.authenticate, lambda m: f"--user {m.name}"),
    ("Auth", "UserAdd", decoding.user_add, encoding.only_header(rpc_pb2.AuthUserAddResponse),
     lambda m: f"user add {m.name}", "writes"),
    ("Auth", "UserGet", decoding.user_get, encoding.user_get, lambda m: f"user get {m.name}"),
    ("Auth", "UserList", decoding.user_list, encoding.user_list, lambda m: "user list"),
    ("Auth", "UserDelete", decoding.user_delete, encoding.only_header(rpc_pb2.AuthUserDeleteResponse),
     lambda m: f"user delete {m.name}", "writes"),
    ("Auth", "UserChangePassword", decoding.user_change_password,
     encoding.only_header(rpc_pb2.AuthUserChangePasswordResponse), lambda m: f"user passwd {m.name}", "writes"),
    ("Auth", "UserGrantRole", decoding.user_grant_role, encoding.only_header(rpc_pb2.AuthUserGrantRoleResponse),
     lambda m: f"user grant-role {m.user} {m.role}", "writes"),
    ("Auth", "UserRevokeRole", decoding.user_revoke_role, encoding.only_header(rpc_pb2.AuthUserRevokeRoleResponse),
     lambda m: f"user revoke-role {m.name} {m.role}", "writes"),
    ("Auth", "RoleAdd", decoding.role_add, encoding.only_header(rpc_pb2.AuthRoleAddResponse),
     lambda m: f"role add {m.name}", "writes"),
    ("Auth", "RoleGet", decoding.role_get, encoding.role_get, lambda m: f"role get {m.role}"),
    ("Auth", "RoleList", decoding.role_list, encoding.role_list, lambda m: "role list"),
    ("Auth", "RoleDelete", decoding.role_delete, encoding.only_header(rpc_pb2.AuthRoleDeleteResponse),
     lambda m: f"role delete {m.role}", "writes"),
    ("Auth", "RoleGrantPermission", decoding.role_grant_permission,
     encoding.only_header(rpc_pb2.AuthRoleGrantPermissionResponse), _permission, "writes"),
    ("Auth", "RoleRevokePermission", decoding.role_revoke_permission,
     encoding.only_header(rpc_pb2.AuthRoleRevokePermissionResponse),
     lambda m: f"role revoke-permission {m.role} {printable(m.key)}", "writes"),
)


def _method(service: str, name: str, ask: Any, answer: Any, words: Any, *traits: str) -> Method:
    of_etcd = rpc_pb2.DESCRIPTOR.services_by_name[service].methods_by_name[name]
    message = getattr(rpc_pb2, of_etcd.input_type.name)
    shape: Shape = "both" if "both" in traits else "answers" if "answers" in traits else "call"
    return Method(
        f"/etcdserverpb.{service}/{name}", message, ask, answer, words, "writes" in traits, shape, "quiet" in traits
    )


def _recipe(name: str, messages: dict[str, Any], message: str, recipe: Any, words: Any, traits: Any) -> Method:
    shape: Shape = "answers" if "answers" in traits else "call"
    return Method(f"/{name}", messages[message], None, None, words, "writes" in traits, shape, recipe=recipe)


METHODS: dict[str, Method] = {
    method.name: method
    for method in (*(_method(*row) for row in _ROWS), *(_recipe(*row) for row in concurrency.SERVICES))
}


def method_of(name: str) -> Method:
    """Raises ValueError for an unknown name."""
    method = METHODS.get(name)
    if method is None:
        raise ValueError(f"etcd has no method {name!r}")
    return method
