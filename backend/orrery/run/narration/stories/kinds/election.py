"""etcd loses or regains a member, its leader or its quorum."""

from orrery.etcd.events import RaftStateChanged, VoteCast, VotesCounted
from orrery.kernel import MILLISECOND, SECOND, FlowStarted, TraceEvent, localized
from orrery.records.consensus import QuorumRecord
from orrery.run.events.labels import host_of
from orrery.run.narration.stories.faults import ObservedFault
from orrery.run.narration.stories.openings import InjectionTeller
from orrery.run.narration.stories.phrases import LEADER_LOST, NEW_LEADER, REPAIR
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import LiveStory, StepText
from orrery.run.narration.stories.wording import both, duration, short

SETTLES_NS = SECOND
FAILS_NS = 20 * SECOND  # an election that takes longer is not expected to succeed
_ON_ETCD = localized(
    "etcd is the cluster's database. Its leader commits a write only when a majority of the members have it.",
    "etcd는 클러스터의 데이터베이스입니다. 리더는 과반의 멤버가 받은 쓰기만 확정합니다.",
)


def _reach(quorum: QuorumRecord | None) -> tuple[object, ...]:
    """Returns what a story about etcd compares."""
    if quorum is None:
        return ()
    return quorum.state, quorum.leader, quorum.together, sum(each.state == "running" for each in quorum.voters)


def _member(member: str) -> str:
    return short(host_of(member))


class ElectionTeller(InjectionTeller):
    def __init__(self, sources: StorySources, story: LiveStory, fault: ObservedFault) -> None:
        super().__init__(sources, story, fault)
        before = fault.before.quorum
        self._old_leader = before.leader if before is not None and before.state == "held" else None
        self._lost_ns = self._open_ns = sources.now_ns  # the beginning and the end of the time without a leader
        after = fault.after.quorum
        self._has_lost_leader = after is not None and after.state in ("open", "shaken")
        self._won: VotesCounted | None = None
        if fault.start.kind == "election":
            story.title = localized("An election in etcd", "etcd 리더 선출")
            self._time_out(fault.start.source)

    @property
    def has_opened(self) -> bool:
        return self.story.has("opening", "timeout")

    @classmethod
    def accepts(cls, sources: StorySources, fault: ObservedFault) -> bool:
        host = fault.subject.partition("/")[0]
        starts = (
            fault.is_repair
            and fault.before.quorum is not None
            and any(
                each.state != "running" and (fault.subject in (each.member, host_of(each.member)) or not host)
                for each in fault.before.quorum.voters
            )
        )
        return starts or _reach(fault.before.quorum) != _reach(fault.after.quorum)

    @property
    def _owns_election(self) -> bool:
        """After a newer action, an election is this story's only if its own fault has called for it."""
        return self.is_latest or (self._has_lost_leader and not self.story.has("lost"))

    def own_outages(self) -> tuple[str, ...]:
        return ("outage/quorum", "outage/api", "leader") if self.story.state != "done" else ()

    def on_event(self, event: TraceEvent) -> None:
        quorum = self.sources.quorum.now()
        if self.story.state == "done" or quorum is None:
            return
        if isinstance(event, FlowStarted) and event.kind == "election":
            self.story.adopt(event.flow)
        can_win = {each.member for each in quorum.voters if each.can_win}
        if quorum.state == "lost" or not self.has_opened or not self._owns_election:
            return
        is_early = not self.story.has("timeout", "pre-vote", "vote")
        match event:
            case RaftStateChanged(role="pre-candidate" | "candidate") if event.member in can_win and is_early:
                self._time_out(event.member)
            case VotesCounted(pre=True, outcome="won") if len(event.granted) > 1 and not self.story.has(
                "pre-vote", "vote"
            ):
                self._pre_vote(event)
            case VoteCast(pre=False, granted=True) if event.member != event.candidate and not self.story.has("vote"):
                self._vote(event)
            case VotesCounted(pre=False, outcome="won"):
                self._won = event

    def _time_out(self, member: str) -> None:
        timing = self.sources.cluster.etcd_timings.get(member) or self.sources.cluster.config.etcd_flags.timing()
        self.story.tell(
            StepText(
                "timeout", localized("Timeout", "타임아웃"),
                localized(
                    "Each follower waits a random time for a heartbeat from the leader. {name} times out first.",
                    "팔로워는 저마다 무작위 시간만큼 리더의 하트비트를 기다립니다. {name}(이/가) 가장 먼저 "
                    "타임아웃됩니다.", name=_member(member),
                ),
                localized(
                    "The times differ so that usually only one member runs for leader (election-timeout={ms}ms, up to "
                    "twice "
                    "that).",
                    "보통 한 멤버만 출마하도록 시간이 서로 다릅니다(election-timeout={ms}ms, 최대 두 배).",
                    ms=timing.election_ns // MILLISECOND,
                ),
                "wait", [f"component:{member}"],
            )
        )

    def _pre_vote(self, event: VotesCounted) -> None:
        voter = next(each for each in event.granted if host_of(each) != host_of(event.member))
        self.story.tell(
            StepText(
                "pre-vote", localized("Pre-vote", "사전 투표"),
                localized(
                    "{name} asks whether it could win. {voter} hears no leader either, so it says yes.",
                    "{name}(이/가) 당선될 수 있을지 묻습니다. {voter}도 리더의 하트비트를 받지 못해 찬성합니다.",
                    name=_member(event.member), voter=_member(voter),
                ),
                localized(
                    "Asking first keeps a member that is merely cut off from disturbing a healthy leader. Voters also "
                    "check its log.",
                    "먼저 물어보는 덕분에, 혼자 고립된 멤버가 정상인 리더를 방해하지 않습니다. 로그도 확인합니다.",
                ),
                about=[f"component:{event.member}"],
            )
        )

    def _vote(self, event: VoteCast) -> None:
        self.story.tell(
            StepText(
                "vote", localized("Vote", "투표"),
                localized(
                    "{name} starts term {term} and votes for itself. {voter} agrees, because {name}'s log is not "
                    "behind its own.",
                    "{name}(이/가) 임기 {term}(을/를) 시작하고 자신에게 투표합니다. {voter}도 후보의 로그가 뒤처지지 "
                    "않아 찬성합니다.",
                    name=_member(event.candidate), term=event.term, voter=_member(event.member),
                ),
                localized(
                    "Each member has one vote in each term, so there can never be two leaders of the same term.",
                    "멤버는 임기마다 한 표만 행사하므로 같은 임기에 리더가 둘일 수 없습니다.",
                ),
                about=[f"component:{event.member}"],
            )
        )

    def advance(self) -> None:
        quorum = self.sources.quorum.now()
        if quorum is None:
            return
        if quorum.state == "held" and not self.story.has("lost"):
            self._lost_ns = self.sources.now_ns
        elif quorum.state != "held":
            self._open_ns = self.sources.now_ns
        if not self.has_opened:
            self.story.tell(self._opening(quorum))
        elif quorum.state == "held" and quorum.leader is not None:
            self._conclude(quorum, quorum.leader)
        elif quorum.state == "lost" and self.story.quiet_ns >= (FAILS_NS if self._is_starting(quorum) else SETTLES_NS):
            self.story.block(self._lost(quorum))
        elif self.story.quiet_ns >= FAILS_NS and self.story.state == "running":
            self.story.block(
                StepText(
                    "fails", localized("No leader", "리더 없음"),
                    localized(
                        "No member collects a majority in time, so the elections go on and writes keep waiting.",
                        "어느 멤버도 제때 과반을 얻지 못해 선거가 반복되고 쓰기는 계속 기다립니다.",
                    ),
                    tone="bad",
                )
            )

    def _is_starting(self, quorum: QuorumRecord) -> bool:
        """Whether a repaired member may still be reading its disk."""
        return (
            self.fault.is_repair
            and self.story.state == "running"
            and _reach(quorum) == _reach(self.fault.before.quorum)
        )

    def _opening(self, quorum: QuorumRecord) -> StepText:
        fault, old = self.fault, self._old_leader
        about = [f"component:{each.member}" for each in quorum.voters]
        if fault.is_repair:
            return StepText("opening", REPAIR, fault.sentence, _ON_ETCD, about=about)
        if old is None or (quorum.leader == old and quorum.state == "held"):
            sentence = both(
                self.news,
                localized("etcd has lost a follower.", "etcd의 팔로워 하나가 빠졌습니다.")
                if old or not self.news
                else "",
            )
            return StepText("opening", localized("Member lost", "멤버 이탈"), sentence, _ON_ETCD, "bad", about)
        if quorum.leader == old and self.fault.subject.partition("/")[0] != host_of(old):
            sentence = both(
                self.news,
                localized(
                    "etcd's leader, {name}, no longer reaches a majority.",
                    "etcd의 리더 {name}(은/는) 이제 과반과 통신하지 못합니다.",
                    name=_member(old),
                ),
            )
            return StepText("opening", localized("Leader alone", "리더 고립"), sentence, _ON_ETCD, "bad", about)
        sentence = localized(
            "etcd has lost its leader on {name}. Until there is a new one, writes and consistent reads must wait.",
            "{name}에 있던 etcd의 리더가 사라졌습니다. 새 리더가 나올 때까지 쓰기와 일관된 읽기는 기다립니다.",
            name=_member(old),
        )
        return StepText("opening", LEADER_LOST, sentence, _ON_ETCD, "bad", about)

    def _lost(self, quorum: QuorumRecord) -> StepText:
        sentence = (
            localized(
                "A majority takes {needed} of {size} members, and only {together} can work together. Nothing can be "
                "changed "
                "until more are back.",
                "과반은 멤버 {size}개 중 {needed}개인데 함께 동작하는 것은 {together}개뿐입니다. 멤버가 돌아올 때까지 "
                "아무것도 "
                "바꿀 수 없습니다.",
                needed=quorum.needed, size=len(quorum.voters), together=quorum.together,
            )
            if quorum.together
            else localized(
                "No etcd member is running, so nothing in the cluster can be changed until it is back.",
                "실행 중인 etcd 멤버가 없어, 복구될 때까지 클러스터에서 아무것도 바꿀 수 없습니다.",
            )
        )
        background = localized(
            "Running Pods keep running, but none is scheduled or replaced.",
            "실행 중인 Pod는 계속 실행되지만, 새로 스케줄되거나 대체되지는 않습니다.",
        )
        return StepText("lost", localized("No quorum", "쿼럼 없음"), sentence, background, "bad")

    def _conclude(self, quorum: QuorumRecord, leader: str) -> None:
        size, about = len(quorum.voters), [f"component:{leader}"]
        if self.story.has("lost") and not self.is_latest:
            if self.sources.now_ns - self._open_ns >= SETTLES_NS:
                sentence = localized(
                    "etcd could not store anything for {time}, until enough members were back.",
                    "멤버가 충분히 돌아올 때까지 etcd는 {time} 동안 아무것도 저장하지 못했습니다.",
                    time=duration(self._open_ns - self._lost_ns),
                )
                self.conclude(localized("Quorum is back", "쿼럼 회복"), sentence, about=about)
        elif self._won is not None and size > 1:
            self.conclude(
                NEW_LEADER,
                localized(
                    "{votes} votes out of {size} are a majority, so {name} leads. No committed write was lost.",
                    "{size}표 중 {votes}표로 과반을 얻어 {name}(이/가) 리더가 됩니다. 커밋된 쓰기는 유실되지 "
                    "않았습니다.", votes=len(self._won.granted), size=size, name=_member(leader),
                ),
                localized(
                    "A committed write is on a majority, and so at least one voter had it.",
                    "커밋된 쓰기는 과반의 멤버에 있으므로, 투표한 멤버 중 적어도 하나는 이를 갖고 있었습니다.",
                ),
                about,
            )
        elif self.sources.now_ns - self._open_ns >= (FAILS_NS if self._is_starting(quorum) else 3 * SETTLES_NS):
            self.conclude(
                localized("Quorum holds", "쿼럼 유지"),
                localized(
                    "{name} leads, and {together} of {size} members are a majority, so writes go through.",
                    "{name}(이/가) 리더이고 멤버 {size}개 중 {together}개로 과반이므로 쓰기가 처리됩니다.",
                    name=_member(leader), together=quorum.together, size=size,
                ),
                about=about,
            )
