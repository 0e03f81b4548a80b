"""The flags of a member, with etcd's defaults."""

from __future__ import annotations

from dataclasses import dataclass, replace

from orrery.etcd.disk import wal
from orrery.etcd.server.tls import MemberTls
from orrery.kernel import MINUTE
from orrery.raft.timing import RaftTiming


@dataclass(frozen=True, slots=True)
class MemberOptions:
    """A period of 0 means never."""

    snapshot_entries: int = 10_000  # --snapshot-count
    catch_up_entries: int = 5_000  # --snapshot-catchup-entries
    segment_bytes: int = wal.SEGMENT_BYTES
    quota_bytes: int = 2 << 30  # --quota-backend-bytes
    heartbeat_ns: int = RaftTiming().heartbeat_ns
    election_ns: int = RaftTiming().election_ns
    lease_reads: bool = False  # the leader answers reads by its lease instead of a round of heartbeats
    strict_reconfig_check: bool = True
    initial_corrupt_check: bool = False  # --feature-gates=InitialCorruptCheck=true
    lease_checkpoints: bool = False  # --feature-gates=LeaseCheckpoint=true
    corrupt_check_ns: int = 0  # --corrupt-check-time
    progress_notify_ns: int = 10 * MINUTE  # --watch-progress-notify-interval
    metrics_urls: str = "http://127.0.0.1:2381"  # --listen-metrics-urls, with commas
    # With --client-cert-auth and --peer-client-cert-auth: the authorities that may sign certificates.
    trust: MemberTls | None = None
    existing: bool = False  # --initial-cluster-state existing: join a cluster that is there already
    force_new_cluster: bool = False  # turn this member's data into a cluster with one member

    def timing(self) -> RaftTiming:
        return RaftTiming(self.heartbeat_ns, self.election_ns)

    def with_environment(self, text: str) -> MemberOptions:
        """With the two of etcd's variables that are supported in an environment file such as /etc/default/etcd."""
        values = dict(line.strip().partition("=")[::2] for line in text.splitlines() if "=" in line)
        return replace(
            self,
            force_new_cluster=values.get("ETCD_FORCE_NEW_CLUSTER") == "true" or self.force_new_cluster,
            existing=values.get("ETCD_INITIAL_CLUSTER_STATE") == "existing" or self.existing,
        )
