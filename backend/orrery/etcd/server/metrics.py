"""What a member counts, and its page /metrics, under etcd's names."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from orrery.etcd.version import VERSION
from orrery.machinery.serving.metrics import Histogram, Metrics

MemberReadings = tuple[int, str, dict[str, float]]  # its id, the cluster's version, and the values of `_GAUGES`

_METHODS = {
    "KV": ("Range", "Put", "DeleteRange", "Txn", "Compact"),
    "Watch": ("Watch",),
    "Lease": ("LeaseGrant", "LeaseRevoke", "LeaseKeepAlive", "LeaseTimeToLive", "LeaseLeases"),
    "Cluster": ("MemberAdd", "MemberRemove", "MemberUpdate", "MemberPromote", "MemberList"),
    "Maintenance": ("Alarm", "Status", "Defragment", "Hash", "HashKV", "Snapshot", "MoveLeader", "Downgrade"),
}
# all others belong to the Auth service
_SERVICES = {method: service for service, methods in _METHODS.items() for method in methods}
_TYPES = {"Watch": "bidi_stream", "LeaseKeepAlive": "bidi_stream", "Snapshot": "server_stream"}
_CALL = ("grpc_method", "grpc_service", "grpc_type")

_GAUGES = {
    "etcd_server_has_leader": "Whether or not a leader exists. 1 is existence, 0 is not.",
    "etcd_server_is_leader": "Whether or not this member is a leader. 1 if is, 0 otherwise.",
    "etcd_server_is_learner": "Whether or not this member is a learner. 1 if is, 0 otherwise.",
    "etcd_server_proposals_committed_total": "The total number of consensus proposals committed.",
    "etcd_server_proposals_applied_total": "The total number of consensus proposals applied.",
    "etcd_server_proposals_pending": "The current number of pending proposals to commit.",
    "etcd_server_quota_backend_bytes": "Current backend storage quota size in bytes.",
    "etcd_mvcc_db_total_size_in_bytes": "Total size of the underlying database physically allocated in bytes.",
    "etcd_mvcc_db_total_size_in_use_in_bytes": "Total size of the underlying database logically in use in bytes.",
    "etcd_debugging_mvcc_current_revision": "The current revision of store.",
    "etcd_debugging_mvcc_compact_revision": "The revision of the last compaction in store.",
    "etcd_debugging_mvcc_watcher_total": "Total number of watchers.",
    "etcd_disk_defrag_inflight": "Whether or not defrag is active on the member. 1 means active, 0 means not.",
    "etcd_disk_wal_write_bytes_total": "Total number of bytes written in WAL.",
}
_COUNTERS = (
    ("etcd_server_leader_changes_seen_total", "The number of leader changes seen.", "leader_changes"),
    ("etcd_server_proposals_failed_total", "The total number of failed proposals seen.", "proposals_failed"),
    ("etcd_server_slow_read_indexes_total",
     "The total number of pending read indexes not in sync with leader's or timed out read index requests.",
     "slow_reads"),
    ("etcd_server_read_indexes_failed_total", "The total number of failed read indexes seen.", "failed_reads"),
    ("etcd_server_learner_promote_successes",
     "The total number of successful learner promotions while this member is leader.",
     "learners_promoted"),
    ("etcd_server_slow_apply_total",
     "The total number of slow apply requests (likely overloaded from slow disk).",
     "slow_applies"),
    ("etcd_mvcc_put_total", "Total number of puts seen by this member.", "puts"),
    ("etcd_mvcc_delete_total", "Total number of deletes seen by this member.", "deletes"),
    ("etcd_mvcc_range_total", "Total number of ranges seen by this member.", "ranges"),
    ("etcd_mvcc_txn_total", "Total number of txns seen by this member.", "txns"),
    ("etcd_debugging_lease_granted_total", "The total number of granted leases.", "leases_granted"),
    ("etcd_debugging_lease_revoked_total", "The total number of revoked leases.", "leases_revoked"),
    ("etcd_debugging_lease_renewed_total", "The number of renewed leases seen by the leader.", "leases_renewed"),
    ("etcd_debugging_server_lease_expired_total", "The total number of expired leases.", "leases_expired"),
)


class MemberMetrics:
    """Counted since the process started. The member sets `read`."""

    read: Callable[[], MemberReadings]

    def __init__(self) -> None:
        self.leader_changes = self.proposals_failed = self.slow_reads = self.failed_reads = self.slow_applies = 0
        self.puts = self.deletes = self.ranges = self.txns = self.learners_promoted = 0
        self.leases_granted = self.leases_revoked = self.leases_renewed = self.leases_expired = 0
        self.defragmenting = False
        self.started: dict[str, int] = {}  # calls, by method
        self.handled: dict[tuple[str, str], int] = {}  # by gRPC code and method
        self._member_id, self._cluster_version, self._gauges = 0, "", dict[str, float]()  # as last read
        self._page = page = Metrics()
        for name, help_text in _GAUGES.items():
            page.gauge(name, help_text, read=partial(self._gauge, name))
        for name, help_text, field in _COUNTERS:
            page.gauge(name, help_text, read=partial(self._count, field), kind="counter")
        page.gauge(
            "etcd_cluster_version",
            "Which version is running. 1 for 'cluster_version' label with current cluster version",
            "cluster_version", read=lambda: {(self._cluster_version,): 1},
        )
        page.gauge(
            "etcd_server_id", "Server or member ID in hexadecimal format. 1 for 'server_id' label with current ID.",
            "server_id", read=lambda: {(f"{self._member_id:x}",): 1},
        )
        page.gauge(
            "etcd_server_version", "Which version is running. 1 for 'server_version' label with current version.",
            "server_version", read=lambda: {(VERSION,): 1},
        )
        page.gauge(
            "grpc_server_started_total", "Total number of RPCs started on the server.", *_CALL, kind="counter",
            read=lambda: {_call(method): number for method, number in self.started.items()},
        )
        page.gauge(
            "grpc_server_handled_total",
            "Total number of RPCs completed on the server, regardless of success or failure.",
            "grpc_code", *_CALL, kind="counter",
            read=lambda: {(code, *_call(method)): number for (code, method), number in self.handled.items()},
        )
        self.fsync = self._durations("disk_wal_fsync", "The latency distributions of fsync called by WAL.")
        self.commit = self._durations("disk_backend_commit", "The latency distributions of commit called by backend.")
        self.snapshot = self._durations(
            "disk_backend_snapshot", "The latency distribution of backend snapshots.", first_s=0.01, buckets=17
        )
        self.defragment = self._durations(
            "disk_backend_defrag", "The latency distribution of backend defragmentation.", first_s=0.1, buckets=13
        )

    def text(self) -> str:
        """The page /metrics."""
        self._member_id, self._cluster_version, self._gauges = self.read()
        return self._page.text()

    def _durations(self, what: str, help_text: str, *, first_s: float = 0.001, buckets: int = 14) -> Histogram:
        """The bounds of the buckets double."""
        bounds = [first_s * 2**number for number in range(buckets)]
        return self._page.histogram(f"etcd_{what}_duration_seconds", help_text, bounds=bounds)

    def _gauge(self, name: str) -> dict[tuple[str, ...], float]:
        return {(): self._gauges[name]}

    def _count(self, field: str) -> dict[tuple[str, ...], float]:
        return {(): getattr(self, field)}


def _call(method: str) -> tuple[str, str, str]:
    return method, f"etcdserverpb.{_SERVICES.get(method, 'Auth')}", _TYPES.get(method, "unary")
