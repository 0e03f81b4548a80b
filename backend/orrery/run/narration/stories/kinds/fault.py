"""The general story of a fault or a repair: what happened, who reacted, and how it ended."""

from orrery.kernel import SECOND, LocalizedText, localized
from orrery.machinery.objects import condition_is_true
from orrery.machinery.resources import PODS
from orrery.run.diagnosis.chains.following import chain_of
from orrery.run.diagnosis.faults.control_plane import CONTROLLERS, LEADERS, SCHEDULER
from orrery.run.narration.stories.faults import ObservedFault
from orrery.run.narration.stories.obstacles import answer_of
from orrery.run.narration.stories.openings import InjectionTeller
from orrery.run.narration.stories.phrases import BLOCKED, RECOVERED, REPAIR, RESULT, WAITING
from orrery.run.narration.stories.reactions import StoryReactions
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import LiveStory, StepText
from orrery.run.narration.stories.wording import both, short
from orrery.run.narration.stories.workload import workloads_of
from orrery.run.words.fault_texts import FAULT_TEXTS

NOTICED_NS = 20 * SECOND  # the load balancer and the holders of Leases have noticed a fault by then
_ELECTED = {"scheduler": SCHEDULER, "controllers": CONTROLLERS}  # by the kind of their outage
RETURNS_NS = 40 * SECOND  # and a repaired component works again


class FaultTeller(InjectionTeller):
    def __init__(self, sources: StorySources, story: LiveStory, fault: ObservedFault) -> None:
        super().__init__(sources, story, fault)
        self._reactions = StoryReactions(self)
        self._own: tuple[str, ...] = ()
        self._host = fault.subject.partition("/")[0]
        self._was_ready = condition_is_true(sources.node(self._host) or {}, "Ready")
        pod = sources.objects.get(PODS, *fault.subject.split("/")[:2]) if fault.hits_container else None
        self.follow(workloads_of(sources, [pod.document] if pod is not None else []))

    def own_outages(self) -> tuple[str, ...]:
        return self._own

    def advance(self) -> None:
        fault, age_ns = self.fault, self.sources.now_ns - self.story.began_ns
        if not self.story.steps:
            title = REPAIR if fault.is_repair else localized("Fault")
            self.story.tell(
                StepText(
                    "fault", title, fault.sentence, self._expected(), "plain" if fault.is_repair else "bad",
                    self._about(),
                )
            )
        if fault.name == "shutdown-host" and self.sources.is_on(fault.subject):
            return
        self._reactions.tell()
        if age_ns < 2 * SECOND or self._tell_stall(age_ns) or self._tell_node():
            return
        if (
            self.is_over()
            and age_ns >= (0 if fault.is_repair else NOTICED_NS)
            and self._reactions.are_over
            and self.has_recovered()
        ):
            self._conclude()

    def look_back(self) -> None:
        if not self._tell_stall(RETURNS_NS) and not self._tell_node():
            super().look_back()
            self._reactions.tell()

    def _about(self) -> list[str]:
        subject = self.fault.subject
        if self.workloads or not subject:
            return [each.address for each in self.workloads]
        hosts = self.sources.cluster.kernel.hosts
        return (
            [f"component:{subject}"]
            if "/" in subject
            else [f"host:{each}" for each in subject.split("|") if each in hosts]
        )

    def _expected(self) -> str:
        texts = FAULT_TEXTS.get(self.fault.name)
        return texts.watch_at.get(self.fault.subject.partition("/")[2]) or texts.watch or "" if texts else ""

    def _tell_stall(self, age_ns: int) -> bool:
        """Tells what the control plane does not do because of the fault, or in spite of the repair."""
        outages = [each for each in self.sources.outages.lasting() if not each.is_of_drain]
        own = [each for each in outages if self.fault.is_repair or each.id not in self.fault.outages]
        self._own = tuple(each.id for each in own)
        silences = self.sources.inquire().silences
        is_electing = not outages and not all(silences.works(name, self.sources.now_ns) for name in LEADERS)
        if self.fault.is_repair and (own or is_electing) and age_ns < RETURNS_NS:
            return True
        if own:
            what, why = (LocalizedText.of(each.en, each.ko) for each in (own[0].what, own[0].why))
            leaderless = _ELECTED.get(own[0].kind)
            if leaderless is None or silences.of_all(leaderless, self.sources.now_ns):
                self.story.block(StepText(own[0].id, BLOCKED, what, why, "bad", self._about()))
            else:
                standby = localized("A standby will take over.")
                self.story.tell(StepText("standby", WAITING, both(what, standby), why, "wait", self._about()))
        return bool(own)

    def _tell_node(self) -> bool:
        """Tells that the fault's node has stopped being Ready."""
        node = self.sources.node(self._host)
        if not self._was_ready or not self.is_latest or node is None or condition_is_true(node, "Ready"):
            return False
        sentence = localized(
            "{name} is NotReady now, so it gets no new Pods until the fault is repaired.", name=short(self._host),
        )
        background = answer_of(chain_of(self.sources.inquire(), node))
        self.story.block(StepText("not-ready", "NotReady", sentence, background, "bad", [f"host:{self._host}"]))
        return True

    def _conclude(self) -> None:
        is_down = any(each.state != "partly" and not each.is_starting for each in self.sources.availability.lasting())
        if self.fault.is_repair:
            works = localized("The repair has taken effect.")
            if self.fault.outages:
                works = localized("The control plane is working again.")
            elif self.workloads:
                works = localized("The Pods that were affected are ready again.")
            self.conclude(RECOVERED, both(works, self.recovery()), about=self._about())
            return
        sentence = (
            localized("So far, this has taken no further Service down.")
            if is_down
            else localized("So far, the cluster copes with this: no Service is down.")
        )
        self.conclude(RESULT, self.recovery() or sentence, self._expected(), self._about())
