"""The members of the cluster's etcd, read directly: who belongs to it, who runs, and the state of their Raft."""

from orrery.cluster import Cluster
from orrery.etcd.events import EtcdMembershipChanged, EtcdRestored, RaftStateChanged
from orrery.etcd.invariants import RestoredClusters
from orrery.etcd.member import EtcdMember
from orrery.kernel import (
    HostCrashed,
    HostDeleted,
    HostStarted,
    LinkChanged,
    Process,
    ProcessExited,
    ProcessHung,
    ProcessResumed,
    ProcessStarted,
    TraceEvent,
)
from orrery.raft.node import Raft
from orrery.records.consensus import MembershipState, MemberState
from orrery.run.facts.handlers import Handlers

# The events after which other members may belong to the cluster, run, lead, or reach one another.
CHANGES_OF_MEMBERS: tuple[type[TraceEvent], ...] = (
    ProcessStarted, ProcessExited, ProcessHung, ProcessResumed, HostCrashed, HostStarted, HostDeleted, LinkChanged,
    RaftStateChanged, EtcdMembershipChanged, EtcdRestored,
)


class EtcdClusterView:
    """The members in order. Only reads them. Members come and go: the newest membership change that any of them has
    applied counts, because a late member applies old changes again."""

    def __init__(self, cluster: Cluster) -> None:
        self._cluster = cluster
        self.kernel = cluster.kernel
        self._beginnings = RestoredClusters()
        self._standby_members = standby_members(cluster)
        self._start([f"{host.name}/etcd" for host in cluster.config.etcd_hosts])

    def _start(self, members: list[str]) -> None:
        self.members = members
        self._learners: dict[str, bool] = {}
        self._index = 0  # of the newest change

    def handlers(self) -> Handlers:
        return {EtcdMembershipChanged: self._changed, EtcdRestored: self._restored}

    @property
    def voters(self) -> list[str]:
        return [member for member in self.members if member not in self._learners]

    def standing(self, member: str) -> MembershipState:
        """Whether the member votes, only learns, or does not belong to this cluster."""
        if member not in self.members:
            return "outside"
        return "learner" if member in self._learners else "voter"

    def _changed(self, event: EtcdMembershipChanged) -> None:
        if event.member in self._standby_members or event.index <= self._index:
            return
        self._index = event.index
        belonging = [*event.voters, *event.learners]
        self.members = [member for member in self.members if member in belonging]
        self.members += [member for member in belonging if member not in self.members]
        self._learners = dict.fromkeys(event.learners, True)

    def _restored(self, event: EtcdRestored) -> None:
        """A cluster restored from a snapshot may have other members."""
        if event.member not in self._standby_members and self._beginnings.note(event) == "cluster":
            self._start(list(event.members))

    @property
    def hosts(self) -> list[str]:
        """The hosts of the members. A member that was never started has none."""
        return [process.host.name for member in self.members if (process := self._process(member)) is not None]

    def state(self, member: str) -> MemberState:
        process = self._process(member)
        if process is None:
            return "unstarted"
        return process.state if process.state in ("running", "hung") else "down"  # type: ignore[return-value]

    def peer_url(self, member: str) -> str:
        """The peer URL of a member, as a running member knows it; "" if none does."""
        for part in self._cluster.parts.values():
            if isinstance(part, EtcdMember) and part.is_up:
                cluster = part.state.cluster
                known = cluster.get(cluster.id_of(member))
                if known is not None:
                    return known.peer_urls[0]
        return ""

    def _process(self, member: str) -> Process | None:
        host, _, name = member.partition("/")
        machine = self.kernel.hosts.get(host)
        return machine.processes.get(name) if machine is not None else None

    def raft(self, member: str) -> Raft | None:
        """The Raft state machine of a member; None while it does not run."""
        if self.state(member) != "running":
            return None
        part = self._cluster.parts.get(member)
        # It has no Raft until it has read its disk.
        return getattr(part, "raft", None) if isinstance(part, EtcdMember) else None


def standby_members(cluster: Cluster) -> frozenset[str]:
    """The members of a second, standby etcd."""
    return frozenset(f"{host.name}/etcd" for host in cluster.config.standby)
