"""The steps of one story, their limits, and their spans in an animation."""

from collections.abc import Sequence
from dataclasses import dataclass

from orrery.kernel import SECOND
from orrery.records.stories import StepActor, StepTone, StepTopic, StepView, StoryRecord, StoryState
from orrery.records.subjects import Reconciliation
from orrery.records.texts import localize
from orrery.run.narration.moments.log import SPAN_NS
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.wording import LONGEST_BACKGROUND, LONGEST_SENTENCE

MOST_STEPS = 8
MOST_UNDER_WAY = MOST_STEPS - 2  # so that there is room for an obstacle and a result
MOST_FLOWS, MOST_THINGS = 60, 12
# A step's animation includes a few of the moments just before it, which show how the news arrives.
MOST_LEADING, LEADS_NS = 3, SECOND // 10
DECIDING = ("asks", "filter", "fits", "score", "lot", "choice", "refused", "preemption")
BY_PERSON: tuple[StepActor, ...] = ("kubectl", "etcd")
BY_SCHEDULER: tuple[StepActor, ...] = ("kube-scheduler",)
BY_CONTROLLER: tuple[StepActor, ...] = ("kube-controller-manager",)
BY_KUBELET: tuple[StepActor, ...] = ("kubelet",)


@dataclass(frozen=True, slots=True)
class StepText:
    """What a step says. A text with the `key` of the latest step updates it in place; an earlier key is ignored.

    The map draws the messages of the roles in `by`, and those of the controller that has made the `decision`.
    """

    key: str
    title: str
    sentence: str
    background: str = ""
    tone: StepTone = "plain"
    about: Sequence[str] = ()
    by: Sequence[StepActor] = ()
    decision: Reconciliation | None = None
    topic: StepTopic = ""  # if it is not that of the whole story


@dataclass(slots=True)
class TimedStep:
    text: StepText
    time_ns: int
    from_ns: int
    to_ns: int | None


class LiveStory:
    """A story that is being told. `has_changed` is set whenever its record would differ."""

    def __init__(self, sources: StorySources, flow: int, began_ns: int) -> None:
        self._sources = sources
        self.id, self.began_ns = f"narrative/{flow}", began_ns
        self.flows = [flow]
        self.title = ""
        self.topic: StepTopic = ""
        self.state: StoryState = "running"
        self.steps: list[TimedStep] = []
        self.explains: tuple[str, ...] = ()
        self.has_changed = False

    @property
    def latest_key(self) -> str:
        return self.steps[-1].text.key if self.steps else ""

    @property
    def quiet_ns(self) -> int:
        """The time since its latest step."""
        return self._sources.now_ns - (self.steps[-1].time_ns if self.steps else self.began_ns)

    def has(self, *keys: str) -> bool:
        return any(step.text.key in keys for step in self.steps)

    def adopt(self, flow: int) -> None:
        """Adds a flow that follows from the action, such as an election."""
        if flow not in self.flows:
            self.flows, self.has_changed = [self.flows[0], *self.flows[1:][2 - MOST_FLOWS :], flow], True

    def explain(self, problems: tuple[str, ...]) -> None:
        self.has_changed |= problems != self.explains
        self.explains = problems

    def tell(self, text: StepText, *, until_ns: int = 0, is_open: bool = False) -> None:
        """Adds a step on the way. `until_ns` ends it with a moment of a scheduling decision. If it `is_open`, its
        animation goes on until `close` or the next step."""
        if text.key == self.latest_key:
            self._update(text)
        elif not self.has(text.key) and len(self.steps) < MOST_UNDER_WAY:
            self._append(text, until_ns)
            self.state = "running"
            if is_open:
                self.steps[-1].to_ns = None

    def retell(self, text: StepText) -> None:
        """Replaces the first step, because the same command has done more."""
        if not self.steps:
            self._append(text)
        elif self.steps[0].text != text:
            self.steps[0].text, self.steps[0].time_ns, self.has_changed = text, self._sources.now_ns, True

    def block(self, text: StepText) -> None:
        """Says what the story is waiting for. Another attempt with the same obstacle changes nothing but counters."""
        if text.key != self.latest_key:
            del self.steps[MOST_STEPS - 2 :]
            self._append(text)
        elif text.sentence != self.steps[-1].text.sentence:
            self._update(text)
        self.rest("blocked")

    def end(self, text: StepText) -> None:
        del self.steps[MOST_STEPS - 1 :]
        self._append(text)
        self.state = "done"

    def rest(self, state: StoryState) -> None:
        """Makes the latest step the ending."""
        self.has_changed |= self.state != state
        self.state = state

    def close(self, at_ns: int = 0) -> None:
        """Ends the animation of an open step with its last moment, or at a later instant."""
        if self.steps and (step := self.steps[-1]).to_ns is None:
            step.to_ns, self.has_changed = max(step.from_ns + SPAN_NS, self._sources.moments.end_ns, at_ns), True

    def record(self) -> StoryRecord:
        return StoryRecord(
            id=self.id, flows=tuple(self.flows), title=localize(self.title), state=self.state,
            steps=tuple(_view(step, self.topic) for step in self.steps), explains=self.explains,
        )

    def _update(self, text: StepText) -> None:
        self.has_changed |= text != self.steps[-1].text
        self.steps[-1].text = text

    def _append(self, text: StepText, until_ns: int = 0) -> None:
        self.close()
        now_ns = self._sources.now_ns
        free_ns = self.steps[-1].to_ns or 0 if self.steps else self.began_ns
        from_ns, to_ns = self._span(max(free_ns, now_ns - LEADS_NS), until_ns)
        self.steps.append(TimedStep(text, now_ns, from_ns if self.steps else self.began_ns, to_ns))
        self.has_changed = True

    def _span(self, free_ns: int, until_ns: int) -> tuple[int, int]:
        """Returns the span of the latest moments after `free_ns`, or else a short one in the present."""
        own = [each for each in self._sources.moments.since(free_ns) if each.ms and each.flow in self.flows]
        if until_ns:
            own = [each for each in own if each.to_ns <= until_ns]
            first = next((at for at, each in enumerate(own) if each.kind in DECIDING), len(own))
            own = own[max(0, first - 1) :]
        else:
            last = max((at for at, each in enumerate(own) if each.kind in DECIDING), default=-1)
            own = own[last + 1 :][-MOST_LEADING:]
        now_ns = max(free_ns, self._sources.now_ns)
        if not own:
            return now_ns, now_ns + SPAN_NS
        return own[0].from_ns, max(own[-1].to_ns, now_ns + 2)


def _view(step: TimedStep, topic: StepTopic) -> StepView:
    text = step.text
    actors: tuple[StepActor, ...] = (*text.by, "kube-controller-manager") if text.decision else (*text.by,)
    return StepView(
        title=localize(text.title), sentence=localize(text.sentence, LONGEST_SENTENCE),
        background=localize(text.background, LONGEST_BACKGROUND), tone=text.tone,
        about=tuple(dict.fromkeys(text.about))[:MOST_THINGS], time_ns=step.time_ns, from_ns=step.from_ns,
        to_ns=step.to_ns, actors=actors, topic=text.topic or topic, decision=text.decision,
    )
