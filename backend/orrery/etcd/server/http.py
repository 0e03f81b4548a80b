"""A member's plain HTTP: metrics and health, at the port of --listen-metrics-urls.

At the client port etcd answers the same, and /version; real clients get that from
`orrery.runner.clients.etcd_requests`.
"""

from __future__ import annotations

import orjson

from orrery.etcd import errors
from orrery.etcd.server.local_member import LocalMember
from orrery.etcd.server.membership import LOOPBACK, address_of
from orrery.etcd.server.metrics import MemberReadings
from orrery.etcd.server.service import EtcdServer
from orrery.etcd.version import VERSION
from orrery.kernel import Call, End, TimeoutExpired
from orrery.machinery.serving.metrics import TEXT_TYPE
from orrery.machinery.wire import ApiRequest, ApiResponse

TEXT = "text/plain; charset=utf-8"
JSON = "application/json"


class EtcdMetricsServer:
    def __init__(self, server: EtcdServer) -> None:
        self._server = server
        self._member = server.member

    def start(self) -> None:
        addresses = list(map(address_of, self._member.options.metrics_urls.split(",")))
        for port in dict.fromkeys(address.port for address in addresses):
            local = all(address.host in LOOPBACK for address in addresses if address.port == port)
            self._member.process.serve(
                port, self._answer, protocol="api", admit=self._admit_local if local else lambda end: "",
                addresses=tuple(address.host for address in addresses if address.port == port),
            )

    def _admit_local(self, end: End) -> str:
        return "" if end.peer.process.host is self._member.process.host else "connection refused"

    async def _answer(self, call: Call) -> ApiResponse:
        asked = call.body
        path = asked.path if isinstance(asked, ApiRequest) else ""
        if path == "/metrics":
            return ApiResponse(200, self._member.metrics.text(), {"Content-Type": TEXT_TYPE})
        if path not in ("/health", "/livez", "/readyz"):
            return ApiResponse(404, "404 page not found\n", {"Content-Type": TEXT})
        problem = "" if path == "/livez" else unhealthy(self._member) or await self._read_error(call)
        if path == "/health":
            return ApiResponse(503 if problem else 200, health_text(problem), {"Content-Type": TEXT})
        return ApiResponse(503 if problem else 200, f"{problem or 'ok'}\n", {"Content-Type": TEXT})

    async def _read_error(self, call: Call) -> str:
        """Why the member cannot answer a linearizable read."""
        try:
            with self._member.process.timeout(self._server.proposer.request_timeout_ns):
                await self._server.reads.barrier(quiet=call.quiet)
        except TimeoutExpired:
            return f"RANGE ERROR:{errors.timed_out().message}"
        except errors.EtcdError as error:
            return f"RANGE ERROR:{error.message}"
        return ""


def unhealthy(member: LocalMember, *, ignored: tuple[str, ...] = ()) -> str:
    """What a member knows to be wrong: an alarm that is not ignored, or that there is no leader."""
    alarms = [each.alarm for each in member.state.alarms.raised() if each.alarm not in ignored]
    if alarms:
        return f"ALARM {alarms[0]}"
    return "" if member.raft.leader else "RAFT NO LEADER"


def health_text(problem: str) -> str:
    return orjson.dumps({"health": "false" if problem else "true", "reason": problem}).decode()


def version_text(member: LocalMember) -> str:
    """The answer of /version."""
    cluster = member.state.cluster.version
    answer = {"etcdserver": VERSION, "etcdcluster": cluster or "not_decided", "storage": cluster or "unknown"}
    return orjson.dumps(answer).decode()


def readings(server: EtcdServer) -> MemberReadings:
    """What /metrics shows besides the counters."""
    member = server.member
    store, state = member.machine.store, member.state
    return member.id, (state.cluster.version or VERSION).rpartition(".")[0], {
        "etcd_server_has_leader": bool(member.raft.leader),
        "etcd_server_is_leader": member.raft.role.name == "leader",
        "etcd_server_is_learner": server.maintenance.status().is_learner,
        "etcd_server_proposals_committed_total": member.raft.commit,
        "etcd_server_proposals_applied_total": state.applied_index,
        "etcd_server_proposals_pending": server.proposer.pending,
        "etcd_server_quota_backend_bytes": member.options.quota_bytes,
        "etcd_mvcc_db_total_size_in_bytes": state.size_bytes,
        "etcd_mvcc_db_total_size_in_use_in_bytes": state.used_bytes,
        "etcd_debugging_mvcc_current_revision": store.revision,
        "etcd_debugging_mvcc_compact_revision": store.compacted,
        "etcd_debugging_mvcc_watcher_total": len(server.watches),
        "etcd_disk_defrag_inflight": member.metrics.defragmenting,
        "etcd_disk_wal_write_bytes_total": member.storage.written_bytes,
    }
