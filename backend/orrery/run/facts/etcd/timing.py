"""The members' heartbeat intervals and election timeouts, and warnings about unstable ones on this network."""

from collections.abc import Callable, Mapping

from orrery.kernel import MILLISECOND, DiskChanged, InputTaken, localized
from orrery.raft.timing import Instability, RaftTiming, disagreement, instabilities
from orrery.records.consensus import MemberTiming, TimingProblem, TimingRecord
from orrery.records.texts import words
from orrery.run.facts.etcd.members import CHANGES_OF_MEMBERS, EtcdClusterView
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.staleness import Staleness
from orrery.run.record_store import RecordStore

WARNINGS: Mapping[str, Callable[[dict[str, str]], str]] = {
    "not-positive": lambda facts: localized(
        "Heartbeat interval ({heartbeat}) and election timeout ({election}) must be greater than zero.", **facts,
    ),
    "election-below-5-heartbeats": lambda facts: localized(
        "The election timeout ({election}) is less than five times the heartbeat interval ({heartbeat}), so a few "
        "lost messages cause an election. Real etcd refuses to start with these settings.",
        **facts,
    ),
    "election-above-50s": lambda facts: localized(
        "With an election timeout of {election}, it takes a very long time to replace a dead leader. Real etcd "
        "accepts at most {longest}.",
        **facts,
    ),
    "election-below-10-round-trips": lambda facts: localized(
        "The election timeout ({election}) is less than ten times the round-trip time ({round_trip}). Followers may "
        "replace a healthy leader before its next heartbeat arrives.",
        **facts,
    ),
    "heartbeat-below-round-trip": lambda facts: localized(
        "The heartbeat interval ({heartbeat}) is shorter than a round trip ({round_trip}). This adds traffic without "
        "detecting failures any sooner.",
        **facts,
    ),
    "heartbeat-above-round-trips": lambda facts: localized(
        "The heartbeat interval ({heartbeat}) is long compared with a round trip ({round_trip}), so lost messages "
        "take longer to detect.",
        **facts,
    ),
    "sync-above-heartbeat": lambda facts: localized(
        "A disk sync takes {sync}, which is longer than the heartbeat interval ({heartbeat}). The member with that "
        "disk is slow to respond.",
        **facts,
    ),
    "members-differ": lambda facts: localized(
        "The members have different settings: heartbeat intervals from {shortest_heartbeat} to {longest_heartbeat}, "
        "election timeouts from {shortest_election} to {longest_election}. All members should use the same settings.",
        **facts,
    ),
}
"""What each code of `orrery.raft.timing` means."""


class TimingAdvice:
    """One record for all members, made again when a setting, a link or a disk has changed."""

    def __init__(self, store: RecordStore, etcd: EtcdClusterView) -> None:
        self._store = store
        self._etcd = etcd
        self._timings: dict[str, RaftTiming] = {}
        self._recorded: tuple[object, ...] = ()
        self._staleness = Staleness()
        store.polls.append(self._update_timings)

    def handlers(self) -> Handlers:
        return dict.fromkeys((*CHANGES_OF_MEMBERS, DiskChanged, InputTaken), self._staleness.note)

    def _update_timings(self) -> None:
        if not self._staleness.take(self._etcd.kernel.now_ns):
            return
        for member in self._etcd.members:
            raft = self._etcd.raft(member)
            if raft is not None:
                self._timings[member] = raft.timing
        if not self._timings:
            return
        current = (tuple(self._timings.items()), self._round_trip_ns(), self._sync_ns())
        if current != self._recorded:
            self._recorded = current
            record = timing_record(dict(current[0]), current[1], current[2])
            self._store.touch(self._etcd.kernel.now_ns, record.id, lambda: record)

    def _round_trip_ns(self) -> int:
        """The longest round trip between two members, without jitter."""
        hosts = self._etcd.hosts
        network = self._etcd.kernel.network
        links = [network.link(a, b) for number, a in enumerate(hosts) for b in hosts[:number]]
        return max((2 * (link.profile.latency_ns + link.slow_ns) for link in links), default=0)

    def _sync_ns(self) -> int:
        """The shortest sync of the slowest disk."""
        machines = self._etcd.kernel.hosts
        disks = [machines[host].disk for host in self._etcd.hosts]
        return max((disk.profile.sync_ns + disk.slow_ns for disk in disks), default=0)


def timing_record(timings: dict[str, RaftTiming], round_trip_ns: int, sync_ns: int) -> TimingRecord:
    """The record of these settings."""
    found: list[Instability] = []
    for timing in dict.fromkeys(timings.values()):
        for problem in instabilities(timing, round_trip_ns=round_trip_ns, sync_ns=sync_ns):
            if problem.code not in [other.code for other in found]:
                found.append(problem)
    differ = disagreement(timings)
    if differ is not None:
        found.append(differ)
    return TimingRecord(
        members=tuple(
            MemberTiming(member=member, heartbeat_ns=timing.heartbeat_ns, election_ns=timing.election_ns)
            for member, timing in timings.items()
        ),
        round_trip_ns=round_trip_ns,
        sync_ns=sync_ns,
        problems=tuple(
            TimingProblem(
                code=problem.code, refused=problem.refused, say=words(WARNINGS[problem.code](_facts(problem)))
            )
            for problem in found
        ),
    )


def _facts(problem: Instability) -> dict[str, str]:
    """Durations as people read them, such as "100 ms"."""
    return {name.removesuffix("_ns"): f"{value / MILLISECOND:g} ms" for name, value in problem.facts.items()}
