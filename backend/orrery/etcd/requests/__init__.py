"""The requests and responses of etcd's API. Objects are never changed once made.

There is one file for each service of etcd's rpc.proto: kv, watch, lease, cluster, maintenance, auth. `log.py` defines
which of them go through the log, and their encoding. `METHODS` has the method name of each request.

Every response has its `revision`, and a `header` (cluster, member, term) that the member adds when it answers; together
they are etcd's ResponseHeader.

A request may be wrapped in an `Envelope` with gRPC's metadata and the certificate of the caller. The member determines
the user and stores the name in the `InternalRaftRequest` that goes through the log.

Passwords and tokens are `Secret`s: strings that the trace shows as "***".
"""

from __future__ import annotations

from orrery.etcd.requests import auth, cluster, kv, lease, maintenance, watch

METHODS: dict[type, str] = {
    kv.Range: "Range",
    kv.Put: "Put",
    kv.DeleteRange: "DeleteRange",
    kv.Txn: "Txn",
    kv.Compaction: "Compact",
    watch.WatchRequest: "Watch",
    lease.LeaseGrant: "LeaseGrant",
    lease.LeaseRevoke: "LeaseRevoke",
    lease.LeaseKeepAlive: "LeaseKeepAlive",
    lease.LeaseTimeToLive: "LeaseTimeToLive",
    lease.LeaseLeases: "LeaseLeases",
    cluster.MemberAdd: "MemberAdd",
    cluster.MemberRemove: "MemberRemove",
    cluster.MemberUpdate: "MemberUpdate",
    cluster.MemberPromote: "MemberPromote",
    cluster.MemberList: "MemberList",
    maintenance.AlarmRequest: "Alarm",
    maintenance.StatusRequest: "Status",
    maintenance.Defragment: "Defragment",
    maintenance.Hash: "Hash",
    maintenance.HashKv: "HashKV",
    maintenance.SnapshotRequest: "Snapshot",
    maintenance.MoveLeader: "MoveLeader",
    maintenance.Downgrade: "Downgrade",
    auth.AuthEnable: "AuthEnable",
    auth.AuthDisable: "AuthDisable",
    auth.AuthStatus: "AuthStatus",
    auth.Authenticate: "Authenticate",
    auth.AuthUserAdd: "UserAdd",
    auth.AuthUserGet: "UserGet",
    auth.AuthUserList: "UserList",
    auth.AuthUserDelete: "UserDelete",
    auth.AuthUserChangePassword: "UserChangePassword",
    auth.AuthUserGrantRole: "UserGrantRole",
    auth.AuthUserRevokeRole: "UserRevokeRole",
    auth.AuthRoleAdd: "RoleAdd",
    auth.AuthRoleGet: "RoleGet",
    auth.AuthRoleList: "RoleList",
    auth.AuthRoleDelete: "RoleDelete",
    auth.AuthRoleGrantPermission: "RoleGrantPermission",
    auth.AuthRoleRevokePermission: "RoleRevokePermission",
}
