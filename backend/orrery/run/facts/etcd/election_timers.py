"""The election timers of followers and candidates.

Heartbeats restart a timer ten times a second. To send little, one record says that heartbeats arrive, and a new version
is made only when they stop. If time passes so slowly that people can see each restart, each gets a version.
"""

from dataclasses import dataclass

from orrery.kernel import MILLISECOND
from orrery.raft.candidate import Candidate
from orrery.raft.follower import Follower
from orrery.raft.node import Raft
from orrery.records.consensus import TimerRecord
from orrery.run.facts.etcd.members import EtcdClusterView
from orrery.run.record_store import RecordStore

LATE_NS = 25 * MILLISECOND  # the delay of a heartbeat that is still accepted as on time
SLOW_NS = 13 * MILLISECOND  # virtual time between two checks, below which each restart is visible


@dataclass(frozen=True, slots=True)
class ElectionTimer:
    """A timer as last recorded: started at `started_ns`, and with `beat_ns` restarted at least that often since."""

    started_ns: int
    timeout_ns: int
    beat_ns: int | None

    def started_by(self, now_ns: int) -> int:
        """When the timer was last started, according to this record."""
        if self.beat_ns is None or now_ns < self.started_ns:
            return self.started_ns
        return now_ns - (now_ns - self.started_ns) % self.beat_ns

    def holds(self, now: ElectionTimer, now_ns: int, *, exactly: bool) -> bool:
        """Whether this record still describes the timer `now`."""
        if (now.timeout_ns, now.beat_ns) != (self.timeout_ns, self.beat_ns):
            return False
        if self.beat_ns is None or exactly:
            return now.started_ns == self.started_ns
        return now.started_ns >= self.started_by(now_ns - LATE_NS) - LATE_NS


class ElectionTimers:
    """One record for each member with an election timer."""

    def __init__(self, store: RecordStore, etcd: EtcdClusterView) -> None:
        self._store = store
        self._etcd = etcd
        self._recorded: dict[str, ElectionTimer] = {}
        self._looked_ns = 0
        store.polls.append(self._update)

    def _update(self) -> None:
        now_ns = self._etcd.kernel.now_ns
        exactly = now_ns - self._looked_ns <= SLOW_NS
        for member in self._etcd.members:
            raft = self._etcd.raft(member)
            now = timer_of(raft, now_ns) if raft is not None else None
            recorded = self._recorded.get(member)
            if now is None:
                if recorded is not None:
                    del self._recorded[member]
                    self._store.touch(now_ns, f"timer/{member}", lambda: None)
            elif recorded is None or not recorded.holds(now, now_ns, exactly=exactly):
                self._recorded[member] = now
                self._send(max(now.started_ns, self._looked_ns) if exactly else now_ns, member, now)
        self._looked_ns = now_ns

    def _send(self, t_ns: int, member: str, timer: ElectionTimer) -> None:
        record = TimerRecord(
            id=f"timer/{member}", component=member, started_ns=timer.started_ns, timeout_ns=timer.timeout_ns,
            beat_ns=timer.beat_ns,
        )
        self._store.touch(t_ns, record.id, lambda: record)


def timer_of(raft: Raft, now_ns: int) -> ElectionTimer | None:
    """A member's election timer; None for a leader."""
    role = raft.role
    if isinstance(role, Candidate):
        return ElectionTimer(role.since_ns, raft.deadline_ns - role.since_ns, None)
    if isinstance(role, Follower):
        beat_ns = raft.timing.heartbeat_ns
        heard = role.leader != "" and now_ns - role.heard_ns <= beat_ns + LATE_NS
        return ElectionTimer(role.since_ns, role.timeout_ns, beat_ns if heard else None)
    return None
