"""The Raft state of each etcd member: its role and log, the votes of a candidate, and a leader's view of its
followers."""

from collections import defaultdict
from dataclasses import dataclass, field
from typing import cast

from orrery.etcd.events import (
    EtcdMembershipChanged,
    EtcdRestored,
    RaftLogChanged,
    RaftSnapshotInstalled,
    RaftStateChanged,
    VoteCast,
    VotesCounted,
)
from orrery.kernel import Kernel
from orrery.raft.leader import Leader
from orrery.records.consensus import CastVote, ElectionCount, LogEntry, Peer, RaftRecord, RaftRole, VoteState
from orrery.run.events.vote_reasons import reason_words
from orrery.run.facts.etcd.members import EtcdClusterView
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.machines.hosts import Machines
from orrery.run.record_store import RecordStore

LOG_SHOWN = 24
_PEER_FIELDS = ("member", "match", "next", "state")


@dataclass(slots=True)
class _RaftState:
    role: str = "follower"
    term: int = 0
    vote: str = ""
    leader: str = ""
    commit: int = 0
    applied: int = 0
    first_index: int = 1
    last_index: int = 0
    log: list[tuple[int, int, str]] = field(default_factory=list)
    ballots: dict[str, VoteState] = field(default_factory=dict)
    counting: ElectionCount | None = None
    cast: CastVote | None = None
    peers: list[tuple[str, int, int, str]] = field(default_factory=list)


class Consensus:
    """One record for each member."""

    def __init__(self, store: RecordStore, etcd: EtcdClusterView, machines: Machines) -> None:
        self._store = store
        self._kernel: Kernel = etcd.kernel
        self._etcd = etcd
        self._machines = machines
        self._members = defaultdict(_RaftState, {member: _RaftState() for member in etcd.members})
        store.polls.append(self._read_peers)

    def handlers(self) -> Handlers:
        return {
            RaftStateChanged: self._state_changed,
            RaftLogChanged: self._log_changed,
            RaftSnapshotInstalled: self._snapshot_installed,
            EtcdRestored: self._restored,
            VotesCounted: self._votes_counted,
            VoteCast: self._vote_cast,
            EtcdMembershipChanged: self._membership_changed,
        }

    @property
    def leader(self) -> str | None:
        """The leader of the highest term among the members that are up; None if there is none."""
        best: tuple[int, str] | None = None
        for name, member in self._members.items():
            if member.role == "leader" and self._machines.leads.get(name):
                best = max(best or (0, ""), (member.term, name))
        return best[1] if best else None

    @property
    def term(self) -> int:
        """The highest term that a member knows."""
        return max((member.term for member in self._members.values()), default=0)

    def has_quorum(self) -> bool:
        """Whether a majority of members is running."""
        voters = self._etcd.voters
        return 2 * sum(self._etcd.state(member) == "running" for member in voters) > len(voters)

    def _state_changed(self, event: RaftStateChanged) -> None:
        member = self._members[event.member]
        member.role, member.term, member.vote, member.leader = event.role, event.term, event.vote, event.leader
        if event.role == "follower":
            member.ballots, member.counting = {}, None
        self._machines.set_leader(event.time_ns, event.member, event.role == "leader")
        self._touch(event.time_ns, event.member)

    def _log_changed(self, event: RaftLogChanged) -> None:
        member = self._members[event.member]
        if event.truncated_from:
            member.log = [entry for entry in member.log if entry[0] < event.truncated_from]
        member.log = [*member.log, *event.entries][-LOG_SHOWN:]
        member.first_index, member.last_index = event.first_index, event.last_index
        member.commit, member.applied = event.commit, event.applied
        self._touch(event.time_ns, event.member)

    def _snapshot_installed(self, event: RaftSnapshotInstalled) -> None:
        self._members[event.member].log = []
        self._touch(event.time_ns, event.member)

    def _restored(self, event: EtcdRestored) -> None:
        """A restored member starts with an empty log."""
        if event.member in self._members:
            self._members[event.member] = _RaftState()
            self._touch(event.time_ns, event.member)

    def _votes_counted(self, event: VotesCounted) -> None:
        member = self._members[event.member]
        member.ballots = {
            other: "granted" if other in event.granted else "refused" if other in event.refused else "waiting"
            for other in self._members
        }
        member.counting = ElectionCount.model_validate(
            {"term": event.term, "pre": event.pre, "needed": event.needed, "outcome": event.outcome}
        )
        self._touch(event.time_ns, event.member)

    def _vote_cast(self, event: VoteCast) -> None:
        member = self._members[event.member]
        if event.granted and not event.pre:
            member.vote = event.candidate
        member.cast = CastVote(
            candidate=event.candidate, term=event.term, pre=event.pre, granted=event.granted,
            reason=reason_words(event.reason), t_ns=event.time_ns,
        )
        self._touch(event.time_ns, event.member)

    def _membership_changed(self, event: EtcdMembershipChanged) -> None:
        for name in self._members:
            self._touch(event.time_ns, name)

    def _read_peers(self) -> None:
        """Reads the leader's view of its followers, which changes with each answer but without an event."""
        for name, member in self._members.items():
            raft = self._etcd.raft(name)
            peers = _peers_of(raft.role) if raft is not None and isinstance(raft.role, Leader) else []
            if peers != member.peers:
                member.peers = peers
                self._touch(self._kernel.now_ns, name)

    def _touch(self, t_ns: int, name: str) -> None:
        self._store.touch(t_ns, f"raft/{name}", lambda: self._record(name))

    def _record(self, name: str) -> RaftRecord:
        member = self._members[name]
        return RaftRecord(
            id=f"raft/{name}", component=name, member=name, role=cast(RaftRole, member.role), term=member.term,
            vote=member.vote or None, leader=member.leader or None, commit=member.commit, applied=member.applied,
            first_index=member.first_index, last_index=member.last_index, standing=self._etcd.standing(name),
            log=tuple(LogEntry(index=index, term=term, text=text) for index, term, text in member.log),
            ballots=dict(member.ballots), counting=member.counting, cast=member.cast,
            peers=tuple(Peer.model_validate(dict(zip(_PEER_FIELDS, each, strict=True))) for each in member.peers),
        )


def _peers_of(leader: Leader) -> list[tuple[str, int, int, str]]:
    """Returns a leader's view of each follower."""
    return [(each.member, each.match, each.next, each.state) for each in leader.progress.values()]
