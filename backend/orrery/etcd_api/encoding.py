"""From the members' responses to protobuf, one function for each response. Header fields that etcd leaves out are left
out."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from orrery.etcd.requests import auth, cluster, lease, maintenance
from orrery.etcd.requests.kv import DeleteResponse, KeyValue, PutResponse, RangeResponse, TxnResponse
from orrery.etcd.requests.watch import WatchEvent, WatchResponse
from orrery.etcd_api import decoding
from orrery.etcd_api.messages import MAINTENANCE, auth_pb2, kv_pb2, rpc_pb2

_ALARMS = {name: number for number, name in enumerate(decoding.ALARMS)}
_PERMISSIONS = {name: number for number, name in enumerate(decoding.PERMISSIONS)}


def header(answer: Any, *, revision: bool = True) -> Any:
    who = answer.header
    return rpc_pb2.ResponseHeader(
        cluster_id=who.cluster_id, member_id=who.member_id, raft_term=who.raft_term,
        revision=answer.revision if revision else 0,
    )


def _header(answer: Any, inner: Any) -> Any:
    """The header of a response on its own, or inside a transaction's response."""
    return header(answer) if inner is None else inner


def _inner_header(answer: Any) -> Any:
    """The header inside a transaction's response: only the revision."""
    return rpc_pb2.ResponseHeader(revision=answer.revision)


def only_header(message: Any) -> Callable[[Any], Any]:
    return lambda answer: message(header=header(answer))


def nothing(message: Any) -> Callable[[Any], Any]:
    """etcd answers this with an empty message without a header."""
    return lambda answer: message()


# ---------------------------------------------------------------------------------------------- keys


def key_value(kv: KeyValue) -> Any:
    return kv_pb2.KeyValue(
        key=kv.key, value=kv.value, create_revision=kv.create_revision, mod_revision=kv.mod_revision,
        version=kv.version, lease=kv.lease,
    )


def range_(answer: RangeResponse, inner: Any = None) -> Any:
    return rpc_pb2.RangeResponse(
        header=_header(answer, inner), kvs=map(key_value, answer.kvs), more=answer.more, count=answer.count
    )


def put(answer: PutResponse, inner: Any = None) -> Any:
    previous = key_value(answer.prev) if answer.prev is not None else None
    return rpc_pb2.PutResponse(header=_header(answer, inner), prev_kv=previous)


def delete_range(answer: DeleteResponse, inner: Any = None) -> Any:
    return rpc_pb2.DeleteRangeResponse(
        header=_header(answer, inner), deleted=answer.deleted, prev_kvs=map(key_value, answer.prevs)
    )


def txn(answer: TxnResponse, inner: Any = None) -> Any:
    return rpc_pb2.TxnResponse(
        header=_header(answer, inner), succeeded=answer.succeeded, responses=map(_op, answer.responses)
    )


def _op(answer: Any) -> Any:
    inner = _inner_header(answer)
    match answer:
        case RangeResponse():
            return rpc_pb2.ResponseOp(response_range=range_(answer, inner))
        case PutResponse():
            return rpc_pb2.ResponseOp(response_put=put(answer, inner))
        case DeleteResponse():
            return rpc_pb2.ResponseOp(response_delete_range=delete_range(answer, inner))
    return rpc_pb2.ResponseOp(response_txn=txn(answer, rpc_pb2.ResponseHeader()))  # empty in etcd


# ---------------------------------------------------------------------------------------------- watches


def watch(answer: WatchResponse) -> Any:
    return rpc_pb2.WatchResponse(
        header=header(answer), watch_id=answer.watch_id, created=answer.created, canceled=answer.canceled,
        compact_revision=answer.compact_revision, cancel_reason=answer.cancel_reason, fragment=answer.fragment,
        events=map(_event, answer.events),
    )


def _event(event: WatchEvent) -> Any:
    kind = kv_pb2.Event.DELETE if event.type == "DELETE" else kv_pb2.Event.PUT
    kv = key_value(event.kv)
    if kind == kv_pb2.Event.DELETE:
        kv = kv_pb2.KeyValue(key=kv.key, mod_revision=kv.mod_revision)
    return kv_pb2.Event(type=kind, kv=kv, prev_kv=key_value(event.prev_kv) if event.prev_kv is not None else None)


# ---------------------------------------------------------------------------------------------- leases


def lease_grant(answer: lease.LeaseResponse) -> Any:
    return rpc_pb2.LeaseGrantResponse(header=header(answer), ID=answer.id, TTL=answer.ttl_s)


def lease_keep_alive(answer: lease.LeaseResponse) -> Any:
    return rpc_pb2.LeaseKeepAliveResponse(header=header(answer), ID=answer.id, TTL=answer.ttl_s)


def lease_time_to_live(answer: lease.LeaseTimeToLiveResponse) -> Any:
    return rpc_pb2.LeaseTimeToLiveResponse(
        header=header(answer), ID=answer.id, TTL=answer.ttl_s, grantedTTL=answer.granted_s, keys=answer.keys
    )


def lease_leases(answer: lease.LeasesResponse) -> Any:
    return rpc_pb2.LeaseLeasesResponse(
        header=header(answer), leases=[rpc_pb2.LeaseStatus(ID=id) for id in answer.ids]
    )


# ---------------------------------------------------------------------------------------------- members


def member(each: cluster.Member) -> Any:
    return rpc_pb2.Member(
        ID=each.id, name=each.name, peerURLs=each.peer_urls, clientURLs=each.client_urls, isLearner=each.is_learner
    )


def members(message: Any) -> Callable[[cluster.MembersResponse], Any]:
    """The headers of the Cluster service have no revision."""
    return lambda answer: message(header=header(answer, revision=False), members=map(member, answer.members))


def member_added(answer: cluster.MembersResponse) -> Any:
    return rpc_pb2.MemberAddResponse(
        header=header(answer, revision=False), members=map(member, answer.members),
        member=member(answer.member) if answer.member is not None else None,
    )


# ---------------------------------------------------------------------------------------------- maintenance


def alarm(answer: maintenance.AlarmResponse) -> Any:
    raised = [
        rpc_pb2.AlarmMember(memberID=each.member_id, alarm=_ALARMS[each.alarm]) for each in answer.alarms
    ]
    return rpc_pb2.AlarmResponse(header=header(answer), alarms=raised)


def status(answer: maintenance.StatusResponse) -> Any:
    return MAINTENANCE["StatusResponse"](
        header=header(answer), version=answer.version, dbSize=answer.db_size_bytes, leader=answer.leader_id,
        raftIndex=answer.raft_index, raftTerm=answer.term, raftAppliedIndex=answer.raft_applied_index,
        errors=answer.errors, dbSizeInUse=answer.db_size_in_use_bytes, isLearner=answer.is_learner,
        storageVersion=answer.storage_version, dbSizeQuota=answer.quota_bytes, downgradeInfo={},
    )


def hash_(answer: maintenance.HashResponse) -> Any:
    return rpc_pb2.HashResponse(header=header(answer), hash=answer.hash)


def hash_kv(answer: maintenance.HashKvResponse) -> Any:
    return MAINTENANCE["HashKVResponse"](
        header=header(answer), hash=answer.hash, compact_revision=answer.compact_revision,
        hash_revision=answer.hash_revision,
    )


def snapshot(answer: maintenance.SnapshotChunk) -> Any:
    return rpc_pb2.SnapshotResponse(remaining_bytes=answer.remaining_bytes, blob=answer.blob)


def downgrade(answer: maintenance.DowngradeResponse) -> Any:
    return rpc_pb2.DowngradeResponse(header=header(answer), version=answer.version)


# ---------------------------------------------------------------------------------------------- users and roles


def auth_status(answer: auth.AuthStatusResponse) -> Any:
    return rpc_pb2.AuthStatusResponse(
        header=header(answer), enabled=answer.enabled, authRevision=answer.auth_revision
    )


def authenticate(answer: auth.AuthenticateResponse) -> Any:
    return rpc_pb2.AuthenticateResponse(header=header(answer), token=answer.token)


def user_get(answer: auth.AuthNamesResponse) -> Any:
    return rpc_pb2.AuthUserGetResponse(header=header(answer), roles=answer.names)


def user_list(answer: auth.AuthNamesResponse) -> Any:
    return rpc_pb2.AuthUserListResponse(header=header(answer), users=answer.names)


def role_list(answer: auth.AuthNamesResponse) -> Any:
    return rpc_pb2.AuthRoleListResponse(header=header(answer), roles=answer.names)


def role_get(answer: auth.AuthRoleGetResponse) -> Any:
    permissions = [
        auth_pb2.Permission(permType=_PERMISSIONS[each.type], key=each.key, range_end=each.range_end or b"")
        for each in answer.permissions
    ]
    return rpc_pb2.AuthRoleGetResponse(header=header(answer), perm=permissions)
