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
        texts.append(localized(
            "Meanwhile, another member can be elected: {names}.",
            "그사이 새 리더로 선출될 수 있는 멤버: {names}.",
            names=winners,
        ))
    if unstarted:
        texts.append(localized(
            "Unstarted: {urls} was added as a member, but etcd is not running there yet.",
            "시작되지 않은 멤버: {urls}. 추가되었지만 아직 etcd가 실행되지 않았습니다.",
            urls=unstarted,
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
                "리더는 {leader}이고, 자신을 포함해 멤버 {size}개 중 {reached}개와 연결됩니다. 쿼럼은 {needed}개이므로 "
                "쓰기가 커밋됩니다.",
                leader=name, reached=reached, size=size, needed=needed,
            )
        return localized(
            "{leader} is still the leader but can reach only {reached} of the {needed} members needed for a quorum "
            "(counting itself). It cannot commit anything and will step down at its next quorum check.",
            "아직 리더는 {leader}이지만, 자신을 포함해 {reached}개와만 연결되어 쿼럼 {needed}개에 못 미칩니다. "
            "아무것도 커밋하지 못하고, 다음 쿼럼 확인 때 물러납니다.",
            leader=name, reached=reached, needed=needed,
        )
    if state == "open":
        return localized(
            "There is no leader. Members that can be elected: {names}. The first member to time out will start an "
            "election.",
            "리더가 없습니다. 선출될 수 있는 멤버: {names}. 선거 타이머가 먼저 끝난 멤버가 출마합니다.",
            names=winners,
        )
    if together >= needed:
        return localized(
            "There is no leader, and none can be elected. Although {together} members can reach one another, none has "
            "a log that is recent enough to win {needed} votes.",
            "리더가 없고 새로 선출할 수도 없습니다. 멤버 {together}개가 서로 연결되지만, {needed}표를 얻을 만큼 로그가 "
            "최신인 멤버가 없습니다.",
            together=together, needed=needed,
        )
    return localized(
        "No quorum: {needed} votes are needed, but at most {together} of {size} members can reach one another. No "
        "leader can be elected, and nothing can be written.",
        "쿼럼이 없습니다. {needed}표가 필요하지만 멤버 {size}개 중 최대 {together}개만 서로 연결됩니다. 리더를 선출할 "
        "수 없고, 아무것도 쓸 수 없습니다.",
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
            "It still hears from the leader {leader}, so it does not start an election.",
            "리더 {leader}의 하트비트를 받고 있어 출마하지 않습니다.",
            leader=host_of(leader.member),
        )]
    else:
        why = [localized(
            "Votes it could get, including its own: {votes} ({needed} needed).",
            "자신의 표를 포함해 최대 {votes}표를 얻을 수 있습니다(필요한 표 {needed}표).",
            votes=votes, needed=needed,
        )]
        if missing := _names(other for other in members if other not in reached and other is not member):
            why.append(localized("Unreachable: {names}.", "연결되지 않는 멤버: {names}.", names=missing))
        if refusing := _names(other for other in reached if other.log > member.log):
            why.append(localized(
                "These members would vote against it because their logs are newer: {names}.",
                "로그가 더 최신이라 반대할 멤버: {names}.",
                names=refusing,
            ))
    return Voter(
        member=member.member, state=member.state, reaches=member.reaches, votes=votes,
        can_win=member.state == "running" and member is not leader and votes >= needed, why=words(*why),
    )


def _why_leader(reached: int, needed: int, held: bool) -> str:
    if held:
        return localized(
            "It is the leader. Members it can reach, including itself: {reached} ({needed} needed).",
            "리더입니다. 자신을 포함해 {reached}개와 연결됩니다(쿼럼 {needed}개).",
            reached=reached, needed=needed,
        )
    return localized(
        "It is the leader but can reach only {reached} of the {needed} members it needs (counting itself). It will "
        "step down.",
        "리더이지만 자신을 포함해 {reached}개와만 연결됩니다(쿼럼 {needed}개). 곧 물러납니다.",
        reached=reached, needed=needed,
    )


def _why_not_running(member: MemberView) -> str:
    if member.state == "unstarted":
        return localized(
            "Unstarted: etcd is not running at {url} yet. It counts as a member but cannot vote.",
            "시작되지 않음: {url}에서 아직 etcd가 실행되지 않습니다. 멤버 수에는 포함되지만 투표하지 못합니다.",
            url=member.url,
        )
    if member.state == "hung":
        return localized(
            "It is hung, so it cannot vote or stand for election.", "응답하지 않아 투표도 출마도 하지 못합니다.",
        )
    return localized("It is down, so it cannot vote or stand for election.", "꺼져 있어 투표도 출마도 하지 못합니다.")


def _names(members: Iterable[MemberView]) -> list[str]:
    return [host_of(member.member) for member in members]
