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
            story.title = localized("An election in etcd")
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
                "timeout", localized("Timeout"),
                localized(
                    "Each follower waits a random time for a heartbeat from the leader. {name} times out first.",
                    name=_member(member),
                ),
                localized(
                    "The times differ so that usually only one member runs for leader (election-timeout={ms}ms, up to "
                    "twice "
                    "that).",
                    ms=timing.election_ns // MILLISECOND,
                ),
                "wait", [f"component:{member}"],
            )
        )

    def _pre_vote(self, event: VotesCounted) -> None:
        voter = next(each for each in event.granted if host_of(each) != host_of(event.member))
        self.story.tell(
            StepText(
                "pre-vote", localized("Pre-vote"),
                localized(
                    "{name} asks whether it could win. {voter} hears no leader either, so it says yes.",
                    name=_member(event.member), voter=_member(voter),
                ),
                localized(
                    "Asking first keeps a member that is merely cut off from disturbing a healthy leader. Voters also "
                    "check its log.",
                ),
                about=[f"component:{event.member}"],
            )
        )

    def _vote(self, event: VoteCast) -> None:
        self.story.tell(
            StepText(
                "vote", localized("Vote"),
                localized(
                    "{name} starts term {term} and votes for itself. {voter} agrees, because {name}'s log is not "
                    "behind its own.",
                    name=_member(event.candidate), term=event.term, voter=_member(event.member),
                ),
                localized("Each member has one vote in each term, so there can never be two leaders of the same term."),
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
                    "fails", localized("No leader"),
                    localized("No member collects a majority in time, so the elections go on and writes keep waiting."),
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
                localized("etcd has lost a follower.")
                if old or not self.news
                else "",
            )
            return StepText("opening", localized("Member lost"), sentence, _ON_ETCD, "bad", about)
        if quorum.leader == old and self.fault.subject.partition("/")[0] != host_of(old):
            sentence = both(
                self.news,
                localized("etcd's leader, {name}, no longer reaches a majority.", name=_member(old)),
            )
            return StepText("opening", localized("Leader alone"), sentence, _ON_ETCD, "bad", about)
        sentence = localized(
            "etcd has lost its leader on {name}. Until there is a new one, writes and consistent reads must wait.",
            name=_member(old),
        )
        return StepText("opening", LEADER_LOST, sentence, _ON_ETCD, "bad", about)

    def _lost(self, quorum: QuorumRecord) -> StepText:
        sentence = (
            localized(
                "A majority takes {needed} of {size} members, and only {together} can work together. Nothing can be "
                "changed "
                "until more are back.",
                needed=quorum.needed, size=len(quorum.voters), together=quorum.together,
            )
            if quorum.together
            else localized("No etcd member is running, so nothing in the cluster can be changed until it is back.")
        )
        background = localized("Running Pods keep running, but none is scheduled or replaced.")
        return StepText("lost", localized("No quorum"), sentence, background, "bad")

    def _conclude(self, quorum: QuorumRecord, leader: str) -> None:
        size, about = len(quorum.voters), [f"component:{leader}"]
        if self.story.has("lost") and not self.is_latest:
            if self.sources.now_ns - self._open_ns >= SETTLES_NS:
                sentence = localized(
                    "etcd could not store anything for {time}, until enough members were back.",
                    time=duration(self._open_ns - self._lost_ns),
                )
                self.conclude(localized("Quorum is back"), sentence, about=about)
        elif self._won is not None and size > 1:
            self.conclude(
                NEW_LEADER,
                localized(
                    "{votes} votes out of {size} are a majority, so {name} leads. No committed write was lost.",
                    votes=len(self._won.granted), size=size, name=_member(leader),
                ),
                localized("A committed write is on a majority, and so at least one voter had it."),
                about,
            )
        elif self.sources.now_ns - self._open_ns >= (FAILS_NS if self._is_starting(quorum) else 3 * SETTLES_NS):
            self.conclude(
                localized("Quorum holds"),
                localized(
                    "{name} leads, and {together} of {size} members are a majority, so writes go through.",
                    name=_member(leader), together=quorum.together, size=size,
                ),
                about=about,
            )
