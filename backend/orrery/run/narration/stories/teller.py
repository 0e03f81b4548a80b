"""What the tellers of all kinds of story share: their workloads, obstacles, outages and endings."""

from collections.abc import Sequence
from dataclasses import replace

from orrery.kernel import SECOND, TraceEvent, localized
from orrery.kernel.bounded import BoundedDict
from orrery.records.stories import StepActor, StepTopic
from orrery.run.diagnosis.causes.sentences import with_causes
from orrery.run.diagnosis.services.downtime import Downtime
from orrery.run.narration.stories.commands import PersonCommand
from orrery.run.narration.stories.obstacles import (
    CRASHES,
    OTHER,
    OWN,
    RETRY,
    STALLS,
    StoryObstacle,
    obstacle_of,
    ran_out_of_memory,
)
from orrery.run.narration.stories.phrases import BLOCKED, DELETED, RECOVERED, WAITING
from orrery.run.narration.stories.placement import PlacementSteps
from orrery.run.narration.stories.preemption import left_pending, room_made
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import LiveStory, StepText
from orrery.run.narration.stories.wording import as_sentence, both, called, duration, fitting, pod_addresses
from orrery.run.narration.stories.workload import MOST_FOLLOWED, FollowedWorkload
from orrery.run.narration.summaries.harm import Harm, harm_of, matters
from orrery.scheduler.events import SchedulingDecision

CONFIRMS_NS = 2 * SECOND  # an obstacle or an outage is named once it has lasted so long
RETRIES_NS = 8 * SECOND  # an unusual one only after the first retries, which often succeed
FOLLOWS_NS = 11 * SECOND // 10  # until all nodes send requests to a Pod that has become ready
STEADY_NS = 15 * SECOND  # after crashes, Pods have to stay ready so long
SLOW_NS = 12 * SECOND  # after so long without a step, a story says what takes the time
PATIENCE_NS = 420 * SECOND  # and after so long it no longer expects an end
RECOVERS_NS = 5 * SECOND
INQUIRY_RESTS = 20  # finding an obstacle takes much longer than the rest of a look
MOST_DOWNTIMES = 100
OUTAGE = "outage"
_OUTAGE = localized("Outage")
_REQUESTS_SUCCEED = localized("Those requests no longer fail.")


class Storyteller:
    """Tells one kind of story. A subclass adds steps in `advance`, and ends the story with `conclude`."""

    topic: StepTopic = ""

    def __init__(self, sources: StorySources, story: LiveStory) -> None:
        self.sources, self.story = sources, story
        story.topic = self.topic
        self.workloads: list[FollowedWorkload] = []
        self.placement = PlacementSteps(sources, story)
        self.is_latest = True
        self._downtimes = BoundedDict[int, Downtime](MOST_DOWNTIMES)  # that the story has caused
        self._earlier = [each for each in sources.availability.lasting() if not each.is_starting]  # that it may end
        self._unplaced = sources.unschedulable_pods()  # for which the action may make room
        self._seen: tuple[str, int] = ("", 0)  # what the obstacle is, and since when it is there
        self._blocks = ""  # the key of the last obstacle that was told
        self._inquires_ns = 0  # when it may look for an obstacle again
        self._troubled_ns = 0  # when a workload was last seen incomplete
        self._complete_ns = 0  # and since when all are complete; 0: they are not

    # -- for subclasses

    def advance(self) -> None:
        raise NotImplementedError

    def command_went_on(self, command: PersonCommand) -> None:
        """Called when the story's command has written something more."""

    def on_event(self, event: TraceEvent) -> None:
        """Called with new flows, scheduling decisions, changes of containers and the events of elections."""
        if not isinstance(event, SchedulingDecision) or self.story.state == "done":
            return
        if any(each.may_own(event.pod, event.uid) for each in self.workloads):
            self.placement.decided(event)
        elif event.flow in self.story.flows and event.selected and event.uid in self._unplaced and self.story.steps:
            self.story.tell(room_made(event))

    def stuck(self, workload: FollowedWorkload, obstacle: StoryObstacle) -> str:
        """Returns the sentence for an obstacle that time does not remove."""
        if obstacle.key == OWN:
            return as_sentence(obstacle.cause)
        if obstacle.key == CRASHES:
            return localized(
                "{cause}, so the kubelet waits longer and longer before each restart.", cause=obstacle.cause,
            )
        if obstacle.key == "unschedulable" and obstacle.pod is not None:
            return localized(
                "{pod} stays Pending until the cluster changes, because {cause}.",
                pod=called(obstacle.pod), cause=obstacle.cause,
            )
        return localized("{name} is stuck, because {cause}.", name=workload.name, cause=obstacle.cause)

    # -- looking

    def look(self) -> None:
        for workload in self.workloads:
            workload.refresh()
        self._note_downtimes()
        if self.story.state == "done":
            self.look_back()
        elif self.story.has("result") and self.story.latest_key == OUTAGE:
            self._await_recovery()
        else:
            self.advance()
        is_told = self.story.has(OUTAGE) and self.story.state != "done"
        services = [each.service for each in self._downtimes.values() if is_told and each.until_ns is None]
        self.story.explain((*self.own_outages(), *dict.fromkeys(f"problem/{each}" for each in services)))

    def look_back(self) -> None:
        """Called for a while after the end, because a Pod may crash only after it has become ready."""
        if not self.tell_outage(is_lasting=True):
            self.tell_obstacle(only_lasting=True)

    def _await_recovery(self) -> None:
        """Follows an outage that has come after the result, so that the result is not told twice."""
        if self.is_over():
            self.conclude(RECOVERED, self.recovery() or _REQUESTS_SUCCEED)

    def own_outages(self) -> tuple[str, ...]:
        """Returns the ids of the control plane's outages that the story tells."""
        return ()

    def follow(self, workloads: Sequence[FollowedWorkload]) -> None:
        known = {each.uid for each in self.workloads}
        self.workloads = [*self.workloads, *(each for each in workloads if each.uid not in known)][:MOST_FOLLOWED]

    @property
    def took(self) -> str:
        return duration((self._complete_ns or self.sources.now_ns) - self.story.began_ns)

    # -- outages

    def _note_downtimes(self) -> None:
        lasting = [each for each in self.sources.availability.lasting() if not each.is_starting]
        for each in sorted(lasting, key=lambda each: bool(each.because)):
            inputs = [flow for cause in each.all_causes for flow in cause.inputs]
            is_blamed = any(flow in self.story.flows for flow in inputs)
            is_new = each.from_ns >= self.story.began_ns
            follows = any(own.service == each.because and own.until_ns is None for own in self._downtimes.values())
            if (is_blamed or (is_new and follows)) and matters(each, self.sources.now_ns):
                self._downtimes[each.number] = each

    def harm(self) -> Harm | None:
        """Returns the lasting trouble that the story has caused for Services."""
        return self._harm_of([each for each in self._downtimes.values() if each.until_ns is None])

    def _harm_of(self, downtimes: list[Downtime]) -> Harm | None:
        found = [each for each in downtimes if self.sources.availability.is_judged(each)]
        own = [each for each in found if not each.service.startswith("kube-system/")]
        return harm_of(own, self.sources.availability.services)

    def outage(self) -> Harm | None:
        """Returns the harm if a Service is down altogether."""
        harm = self.harm()
        return harm if harm is not None and harm.is_outage else None

    def tell_outage(self, *, is_lasting: bool = False) -> bool:
        """Tells that Services fail because of the story, and returns whether they do. If the trouble `is_lasting`, the
        story waits for its end."""
        harm = self.harm()
        if harm is None or not (harm.is_outage or is_lasting):
            return False
        since_ns = max(self._troubled_ns, min(each.from_ns for each in harm.downtimes))
        if is_lasting and self.sources.now_ns - since_ns < CONFIRMS_NS:  # the nodes' rules follow a ready Pod late
            return True
        about = [f"object:object/services/{each.service}" for each in harm.downtimes]
        sentence = harm_sentence(harm)
        text = StepText(OUTAGE, _OUTAGE, sentence, "" if sentence == harm.texts[0] else harm.texts[0], "bad", about)
        if is_lasting:
            self.story.block(text)
        elif not self.story.has(OUTAGE):
            self.story.tell(text)
        return True

    def recovery(self) -> str:
        """Returns how long an outage has lasted that the story has caused or ended; "" if none is over."""
        down = {each.service for each in self.sources.availability.lasting() if each.state != "partly"}
        known = {each.number: each for each in (*self._earlier, *self._downtimes.values())}
        harm = self._harm_of([each for each in known.values() if each.service not in down])
        if harm is None or not harm.is_outage or harm.span_ns is None:
            return ""
        return localized("{name} came back after {time}.", name=harm.subject, time=duration(harm.span_ns))

    def has_recovered(self) -> bool:
        """Whether the outages that were there before the story are over, or have had their time to end."""
        return self.story.quiet_ns >= RECOVERS_NS or all(each.until_ns is not None for each in self._earlier)

    # -- endings

    def tell_obstacle(self, *, only_lasting: bool = False) -> bool:
        """Tells why the first incomplete workload does not go on, and returns whether there is one."""
        workload = next((each for each in self.workloads if not each.is_gone and not self.is_settled(each)), None)
        if workload is None or workload.document is None:
            self._seen = ("", 0)
            self._complete_ns = self._complete_ns or (self.sources.now_ns if self._troubled_ns else 0)
            return False
        self._complete_ns = 0
        now_ns = self._troubled_ns = self.sources.now_ns
        is_slow = self.story.quiet_ns >= SLOW_NS and not only_lasting
        if self.story.quiet_ns >= SECOND // 2 and now_ns >= self._inquires_ns:
            self._inquires_ns = now_ns + min(CONFIRMS_NS // 4, INQUIRY_RESTS * self.sources.rest_ns)
            self._name_obstacle(
                workload, obstacle_of(self.sources.inquire(), workload.document, self.placement.refusals), is_slow
            )
        if self.story.state == "running" and now_ns - self.story.steps[-1].time_ns > PATIENCE_NS:
            self.story.block(StepText("slow", WAITING, _still_short(workload), tone="wait", about=[workload.address]))
        return True

    def is_settled(self, workload: FollowedWorkload) -> bool:
        return workload.is_complete

    def _name_obstacle(self, workload: FollowedWorkload, obstacle: StoryObstacle | None, is_slow: bool) -> None:
        sentence: str
        identity = "" if obstacle is None else obstacle.cause if obstacle.key == OTHER else obstacle.key
        if self._seen[0] != identity and not (obstacle is None and self._seen[0] == CRASHES):
            self._seen = (identity, self.sources.now_ns)
        if obstacle is None:
            if self._blocks == self.story.latest_key != CRASHES and self.sources.now_ns - self._seen[1] >= CONFIRMS_NS:
                sentence = localized("{name} is no longer held up.", name=workload.name)
                self.story.tell(StepText("goes-on", localized("Going on"), sentence, about=[workload.address]))
            return
        about = [*pod_addresses([obstacle.pod] if obstacle.pod else ()), workload.address]
        is_retry = self.story.latest_key == CRASHES and obstacle.pod is not None and obstacle.key != "unschedulable"
        confirms_ns = RETRIES_NS if obstacle.key == OTHER else CONFIRMS_NS
        if self.sources.now_ns - self._seen[1] < confirms_ns or is_retry or obstacle.key == self.story.latest_key:
            return
        if obstacle.is_lasting:
            sentence = fitting(self.stuck(workload, obstacle), as_sentence(obstacle.cause), _still_short(workload))
            self._blocks = obstacle.key
            text = StepText(obstacle.key, BLOCKED, sentence, obstacle.background, "bad", about)
            self.story.block(replace(text, topic="load") if ran_out_of_memory(obstacle.pod) else text)
        elif (
            (is_slow or obstacle.key in (*STALLS, RETRY))
            and self.story.state == "running"
            and not self.story.has("slow")
        ):
            waits = localized("{name} has to wait, because {cause}.", name=workload.name, cause=obstacle.cause)
            is_stall = obstacle.key in STALLS
            sentence = fitting(waits if is_stall else "", as_sentence(obstacle.cause), _still_short(workload))
            self.story.tell(StepText("slow", WAITING, sentence, obstacle.background, "wait", about))

    def is_over(self) -> bool:
        """Returns whether the workloads are complete and the Services up; otherwise it tells what is in the way."""
        if self.tell_obstacle() or self.tell_outage(is_lasting=True):
            return False
        if self.sources.now_ns - self._complete_ns < FOLLOWS_NS and any(each.is_served for each in self.workloads):
            return False
        return not self.story.has(CRASHES) or self.sources.now_ns - self._troubled_ns >= STEADY_NS

    def conclude(
        self, title: str, sentence: str, background: str = "", about: Sequence[str] = (), by: Sequence[StepActor] = ()
    ) -> None:
        things = about or [each.address for each in self.workloads]
        pending = self.sources.unschedulable_pods() - self._unplaced if self.story.has("preempt") else set()
        if pending and self.is_latest:
            sentence = both(sentence, left_pending(len(pending)))
        self.story.end(StepText("result", title, sentence, background, "ok", things, by))

    def end_if_deleted(self) -> bool:
        """Ends the story if somebody has deleted all of its workloads, and returns whether they have."""
        if not self.workloads or not all(each.is_gone for each in self.workloads):
            return False
        sentence = localized("{name} has been deleted in the meantime.", name=self.workloads[0].name)
        self.story.end(StepText("result", DELETED, sentence))
        return True

    def is_about(self, uid: str) -> bool:
        """Whether a later change of this object replaces the story's own goal."""
        return False


def harm_sentence(harm: Harm) -> str:
    return fitting(harm.texts[0], with_causes(harm.title, harm.causes[:1]), with_causes(harm.title, ()))


def _still_short(workload: FollowedWorkload) -> str:
    return localized(
        "{name} has {ready} of {wanted} Pods ready, and is still waiting for the rest.",
        name=workload.name, ready=len(workload.ready), wanted=workload.wanted,
    )
