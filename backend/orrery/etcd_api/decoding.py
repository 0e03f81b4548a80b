"""From protobuf to the requests of `orrery.etcd.requests`, one function for each message.

Enumerations may hold unknown numbers (proto3 allows it). They are refused where etcd refuses them; elsewhere the digits
become the name. Some of them crash etcd 3.5.1; those are refused, as in later releases.
"""

from __future__ import annotations

from typing import Any

from orrery.etcd import errors
from orrery.etcd.requests import auth, cluster, header, kv, lease, maintenance
from orrery.etcd.requests.watch import WatchCancel, WatchProgress, WatchRequest
from orrery.etcd_api.stored_objects import check_put

SORT_ORDERS = ("none", "ascend", "descend")
SORT_TARGETS = ("key", "version", "create", "mod", "value")
RESULTS = ("=", ">", "<", "!=")
TARGETS = ("version", "create", "mod", "value", "lease")
FILTERS = ("noput", "nodelete")
PERMISSIONS = ("READ", "WRITE", "READWRITE")
ALARM_ACTIONS = ("GET", "ACTIVATE", "DEACTIVATE")
ALARMS = ("NONE", "NOSPACE", "CORRUPT")
DOWNGRADES = ("VALIDATE", "ENABLE", "CANCEL")
_OPERANDS = {"version": "version", "create": "create_revision", "mod": "mod_revision", "value": "value",
             "lease": "lease"}


def _invalid(text: str) -> errors.EtcdError:
    return errors.EtcdError(errors.INVALID_ARGUMENT, f"etcdserver: {text}")


def named(names: tuple[str, ...], number: int) -> str:
    return names[number] if 0 <= number < len(names) else str(number)


# ---------------------------------------------------------------------------------------------- keys


def range_(m: Any) -> kv.Range:
    if not (0 <= m.sort_order < len(SORT_ORDERS) and 0 <= m.sort_target < len(SORT_TARGETS)):
        raise _invalid("invalid sort option")
    return kv.Range(
        m.key, m.range_end or None, m.revision, m.limit, m.count_only, m.serializable, m.keys_only,
        named(SORT_ORDERS, m.sort_order), named(SORT_TARGETS, m.sort_target),
        m.min_mod_revision, m.max_mod_revision, m.min_create_revision, m.max_create_revision,
    )


def put(m: Any) -> kv.Put:
    check_put(m.key, m.value)
    return kv.Put(m.key, m.value, m.lease, m.prev_kv, m.ignore_value, m.ignore_lease)


def delete_range(m: Any) -> kv.DeleteRange:
    return kv.DeleteRange(m.key, m.range_end or None, m.prev_kv)


def compare(m: Any) -> kv.Compare:
    target = named(TARGETS, m.target)
    if target not in TARGETS:  # etcd then compares nothing, and treats them as equal
        return kv.Compare(m.key, "version", ">" if m.result == 0 else "<", -1 if m.result == 0 else 0)
    operand = getattr(m, _OPERANDS[target])
    return kv.Compare(m.key, target, named(RESULTS, m.result), operand, m.range_end or None)


def txn(m: Any) -> kv.Txn:
    for each in m.compare:
        if not each.key:
            raise errors.empty_key()
    # unknown operators always hold
    compares = tuple(compare(each) for each in m.compare if 0 <= each.result < len(RESULTS))
    return kv.Txn(compares, tuple(map(_op, m.success)), tuple(map(_op, m.failure)))


def _op(m: Any) -> kv.Op:
    match m.WhichOneof("request"):
        case "request_range":
            return range_(m.request_range)
        case "request_put":
            return put(m.request_put)
        case "request_delete_range":
            return delete_range(m.request_delete_range)
        case "request_txn":
            return txn(m.request_txn)
    raise _invalid("key not found")


def compaction(m: Any) -> kv.Compaction:
    return kv.Compaction(m.revision, m.physical)


# ---------------------------------------------------------------------------------------------- watches


def watch(m: Any, *, require_leader: bool) -> WatchRequest | WatchCancel | WatchProgress:
    match m.WhichOneof("request_union"):
        case "cancel_request":
            return WatchCancel(m.cancel_request.watch_id)
        case "create_request":
            c = m.create_request
            return WatchRequest(
                c.key, c.range_end or None, c.start_revision, c.prev_kv, require_leader, c.progress_notify,
                tuple(named(FILTERS, number) for number in c.filters), c.fragment, c.watch_id, tells=True,
            )
    return WatchProgress()


# ---------------------------------------------------------------------------------------------- leases


def lease_grant(m: Any) -> lease.LeaseGrant:
    return lease.LeaseGrant(m.ID, m.TTL)


def lease_revoke(m: Any) -> lease.LeaseRevoke:
    return lease.LeaseRevoke(m.ID)


def lease_keep_alive(m: Any) -> lease.LeaseKeepAlive:
    return lease.LeaseKeepAlive(m.ID)


def lease_time_to_live(m: Any) -> lease.LeaseTimeToLive:
    return lease.LeaseTimeToLive(m.ID, keys=m.keys)


def lease_leases(m: Any) -> lease.LeaseLeases:
    return lease.LeaseLeases()


# ---------------------------------------------------------------------------------------------- members


def member_add(m: Any) -> cluster.MemberAdd:
    return cluster.MemberAdd(tuple(m.peerURLs), m.isLearner)


def member_remove(m: Any) -> cluster.MemberRemove:
    return cluster.MemberRemove(m.ID)


def member_update(m: Any) -> cluster.MemberUpdate:
    return cluster.MemberUpdate(m.ID, tuple(m.peerURLs))


def member_promote(m: Any) -> cluster.MemberPromote:
    return cluster.MemberPromote(m.ID)


def member_list(m: Any) -> cluster.MemberList:
    return cluster.MemberList(m.linearizable)


# ---------------------------------------------------------------------------------------------- maintenance


def alarm(m: Any) -> maintenance.AlarmRequest:
    if not 0 <= m.action < len(ALARM_ACTIONS) or (m.action == 1 and not 0 <= m.alarm < len(ALARMS)):
        raise errors.EtcdError("Unknown", "etcdserver: unknown method")
    return maintenance.AlarmRequest(named(ALARM_ACTIONS, m.action), m.memberID, named(ALARMS, m.alarm))


def status(m: Any) -> maintenance.StatusRequest:
    return maintenance.StatusRequest()


def defragment(m: Any) -> maintenance.Defragment:
    return maintenance.Defragment()


def hash_(m: Any) -> maintenance.Hash:
    return maintenance.Hash()


def hash_kv(m: Any) -> maintenance.HashKv:
    return maintenance.HashKv(m.revision)


def snapshot(m: Any) -> maintenance.SnapshotRequest:
    return maintenance.SnapshotRequest()


def move_leader(m: Any) -> maintenance.MoveLeader:
    return maintenance.MoveLeader(m.targetID)


def downgrade(m: Any) -> maintenance.Downgrade:
    if not 0 <= m.action < len(DOWNGRADES):
        raise errors.EtcdError("Unknown", "etcdserver: unknown method")
    return maintenance.Downgrade(named(DOWNGRADES, m.action), m.version)


# ---------------------------------------------------------------------------------------------- users and roles


def auth_enable(m: Any) -> auth.AuthEnable:
    return auth.AuthEnable()


def auth_disable(m: Any) -> auth.AuthDisable:
    return auth.AuthDisable()


def auth_status(m: Any) -> auth.AuthStatus:
    return auth.AuthStatus()


def authenticate(m: Any) -> auth.Authenticate:
    return auth.Authenticate(m.name, header.Secret(m.password))


def user_add(m: Any) -> auth.AuthUserAdd:
    return auth.AuthUserAdd(m.name, header.Secret(m.password), m.options.no_password,
                                header.Secret(m.hashedPassword))


def user_get(m: Any) -> auth.AuthUserGet:
    return auth.AuthUserGet(m.name)


def user_list(m: Any) -> auth.AuthUserList:
    return auth.AuthUserList()


def user_delete(m: Any) -> auth.AuthUserDelete:
    return auth.AuthUserDelete(m.name)


def user_change_password(m: Any) -> auth.AuthUserChangePassword:
    return auth.AuthUserChangePassword(m.name, header.Secret(m.password), header.Secret(m.hashedPassword))


def user_grant_role(m: Any) -> auth.AuthUserGrantRole:
    return auth.AuthUserGrantRole(m.user, m.role)


def user_revoke_role(m: Any) -> auth.AuthUserRevokeRole:
    return auth.AuthUserRevokeRole(m.name, m.role)


def role_add(m: Any) -> auth.AuthRoleAdd:
    return auth.AuthRoleAdd(m.name)


def role_get(m: Any) -> auth.AuthRoleGet:
    return auth.AuthRoleGet(m.role)


def role_list(m: Any) -> auth.AuthRoleList:
    return auth.AuthRoleList()


def role_delete(m: Any) -> auth.AuthRoleDelete:
    return auth.AuthRoleDelete(m.role)


def role_grant_permission(m: Any) -> auth.AuthRoleGrantPermission:
    if not m.HasField("perm") or not 0 <= m.perm.permType < len(PERMISSIONS):
        raise _invalid("permission not given")
    permission = auth.Permission(PERMISSIONS[m.perm.permType], m.perm.key, m.perm.range_end or None)
    return auth.AuthRoleGrantPermission(m.name, permission)


def role_revoke_permission(m: Any) -> auth.AuthRoleRevokePermission:
    return auth.AuthRoleRevokePermission(m.role, m.key, m.range_end or None)
