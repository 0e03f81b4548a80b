"""Whether etcd has a quorum: which members reach one another, which could be elected, and why, in words.

`judge` is a pure function of the members' states.
"""

from collections.abc import Iterable
from dataclasses import dataclass

from orrery.etcd.events import EtcdMembershipChanged, RaftLogChanged, RaftStateChanged, VotesCounted
from orrery.kernel import (
    HostCrashed,
    HostStarted,
    LinkChanged,
    ProcessExited,
    ProcessHung,
    ProcessResumed,
    ProcessStarted,
    TraceEvent,
    localized,
)
from orrery.raft.quorum import majority
from orrery.records.consensus import MemberState, QuorumRecord, QuorumState, Voter
from orrery.records.texts import words
from orrery.run.events.labels import host_of
from orrery.run.facts.etcd.members import EtcdClusterView
from orrery.run.facts.handlers import Handlers
from orrery.run.record_store import RecordStore


@dataclass(frozen=True, slots=True)
class MemberView:
    """The state of one member. `reaches`: running members with a working link in both directions, itself included.
    `log`: term and index of its last entry. `url`: the peer URL of a member that was never started."""

    member: str
    state: MemberState
    reaches: tuple[str, ...] = ()
    leads_term: int = 0
    log: tuple[int, int] = (0, 0)
    url: str = ""


class Quorum:
    """One record for the whole cluster."""

    def __init__(self, store: RecordStore, etcd: EtcdClusterView) -> None:
        self._store = store
        self._etcd = etcd
        self._known: list[QuorumRecord | None] = []  # empty after a change

    def handlers(self) -> Handlers:
        kinds = (
            ProcessStarted, ProcessExited, ProcessHung, ProcessResumed, HostCrashed, HostStarted, RaftStateChanged,
            VotesCounted, RaftLogChanged, LinkChanged, EtcdMembershipChanged,
        )
        return dict.fromkeys(kinds, self._changed)

    def _changed(self, event: TraceEvent) -> None:
        if ":" in event.source:  # a command in a container
            return
        if host_of(event.source) in self._etcd.hosts or isinstance(event, LinkChanged):
            self._known = []
            self._store.touch(event.time_ns, "quorum", self.now)

    def now(self) -> QuorumRecord | None:
        self._known = self._known or [self._record()]
        return self._known[0]

    def _record(self) -> QuorumRecord | None:
        etcd = self._etcd
        if not etcd.voters:
            return None
        unstarted = tuple(etcd.peer_url(member) for member in etcd.members if etcd.state(member) == "unstarted")
        return judge([self._view(member) for member in etcd.voters], unstarted)

    def _view(self, member: str) -> MemberView:
        raft = self._etcd.raft(member)
        if raft is None:
            state = self._etcd.state(member)
            url = self._etcd.peer_url(member) if state == "unstarted" else ""
            # A member that runs without Raft is still reading its disk.
            return MemberView(member, "down" if state == "running" else state, url=url)
        leads_term = raft.term if raft.role.name == "leader" else 0
        reaches = tuple(other for other in self._etcd.voters if self._reaches(member, other))
        return MemberView(member, "running", reaches, leads_term, (raft.log.last_term, raft.log.last_index))

    def _reaches(self, member: str, other: str) -> bool:
        if self._etcd.raft(other) is None:
            return False
        if member == other:
            return True
        a, b = host_of(member), host_of(other)
        link = self._etcd.kernel.network.faulty_link(a, b)
        return link is None or (not link.cut and link.drop < 1)


def judge(members: list[MemberView], unstarted: tuple[str, ...] = ()) -> QuorumRecord:
    """Whether there is a quorum, and which members could be elected now."""
    needed = majority(len(members))
    leader = max((m for m in members if m.leads_term), key=lambda m: m.leads_term, default=None)
    held = leader is not None and len(leader.reaches) >= needed
    voters = tuple(_voter(member, members, leader, needed, held) for member in members)
    winners = [host_of(voter.member) for voter in voters if voter.can_win]
    state: QuorumState = "held" if held else "shaken" if leader is not None else "open" if winners else "lost"
    together = max((len(member.reaches) for member in members), default=0)
    texts = [_verdict(state, leader, winners, needed, together, len(members))]
    if state == "shaken" and winners:
        texts.append(localized("Meanwhile, another member can be elected: {names}.", names=winners))
    if unstarted:
        texts.append(localized(
            "Unstarted: {urls} was added as a member, but etcd is not running there yet.", urls=unstarted,
        ))
    return QuorumRecord(
        needed=needed, together=together, leader=leader.member if leader else None, state=state, say=words(*texts),
        voters=voters, unstarted=unstarted,
    )


def _verdict(
    state: QuorumState, leader: MemberView | None, winners: list[str], needed: int, together: int, size: int
) -> str:
    if leader is not None:
        name, reached = host_of(leader.member), len(leader.reaches)
        if state == "held":
            return localized(
                "{leader} is the leader and can reach {reached} of {size} members, including itself. The quorum is "
                "{needed}, so writes are committed.",
                leader=name, reached=reached, size=size, needed=needed,
            )
        return localized(
            "{leader} is still the leader but can reach only {reached} of the {needed} members needed for a quorum "
            "(counting itself). It cannot commit anything and will step down at its next quorum check.",
            leader=name, reached=reached, needed=needed,
        )
    if state == "open":
        return localized(
            "There is no leader. Members that can be elected: {names}. The first member to time out will start an "
            "election.",
            names=winners,
        )
    if together >= needed:
        return localized(
            "There is no leader, and none can be elected. Although {together} members can reach one another, none has "
            "a log that is recent enough to win {needed} votes.",
            together=together, needed=needed,
        )
    return localized(
        "No quorum: {needed} votes are needed, but at most {together} of {size} members can reach one another. No "
        "leader can be elected, and nothing can be written.",
        needed=needed, together=together, size=size,
    )


def _voter(member: MemberView, members: list[MemberView], leader: MemberView | None, needed: int, held: bool) -> Voter:
    reached = [other for other in members if other.member in member.reaches]
    votes = sum(other.log <= member.log for other in reached)
    if member.state != "running":
        why = [_why_not_running(member)]
    elif member is leader:
        why = [_why_leader(len(reached), needed, held)]
    elif held and leader is not None and leader.member in member.reaches:
        why = [localized(
            "It still hears from the leader {leader}, so it does not start an election.", leader=host_of(leader.member),
        )]
    else:
        why = [localized(
            "Votes it could get, including its own: {votes} ({needed} needed).", votes=votes, needed=needed,
        )]
        if missing := _names(other for other in members if other not in reached and other is not member):
            why.append(localized("Unreachable: {names}.", names=missing))
        if refusing := _names(other for other in reached if other.log > member.log):
            why.append(localized(
                "These members would vote against it because their logs are newer: {names}.", names=refusing,
            ))
    return Voter(
        member=member.member, state=member.state, reaches=member.reaches, votes=votes,
        can_win=member.state == "running" and member is not leader and votes >= needed, why=words(*why),
    )


def _why_leader(reached: int, needed: int, held: bool) -> str:
    if held:
        return localized(
            "It is the leader. Members it can reach, including itself: {reached} ({needed} needed).",
            reached=reached, needed=needed,
        )
    return localized(
        "It is the leader but can reach only {reached} of the {needed} members it needs (counting itself). It will "
        "step down.",
        reached=reached, needed=needed,
    )


def _why_not_running(member: MemberView) -> str:
    if member.state == "unstarted":
        return localized(
            "Unstarted: etcd is not running at {url} yet. It counts as a member but cannot vote.", url=member.url,
        )
    if member.state == "hung":
        return localized("It is hung, so it cannot vote or stand for election.")
    return localized("It is down, so it cannot vote or stand for election.")


def _names(members: Iterable[MemberView]) -> list[str]:
    return [host_of(member.member) for member in members]
