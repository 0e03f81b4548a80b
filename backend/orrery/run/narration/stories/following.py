"""The projection that begins a story for each action or fault, and lets the tellers look at the cluster."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial

from orrery.apiserver.events import RequestAudited
from orrery.client.events import LeadershipChanged, WaitReported
from orrery.etcd.events import EtcdApplied, RaftStateChanged, VoteCast, VotesCounted
from orrery.kernel import SECOND, FlowStarted, MessageSent, TraceEvent, localized
from orrery.kernel.bounded import BoundedDict
from orrery.machinery.objects import uid_of
from orrery.machinery.resources import EVENTS, LEASES
from orrery.node.events import ContainerChanged, ProbeResult, SandboxChanged
from orrery.run.facts.causal.components import WRITES
from orrery.run.facts.causal.writes import write_of
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.objects.stored import Stored
from orrery.run.narration.stories import kinds
from orrery.run.narration.stories.commands import MOST_WRITES, PersonCommand, PersonCommands, PersonWrite
from orrery.run.narration.stories.faults import ObservedFault
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.story import LiveStory, StepText
from orrery.run.narration.stories.teller import Storyteller
from orrery.run.record_store import RecordStore
from orrery.scheduler.events import SchedulingDecision

STORIES_KEPT = 100
MOST_FOLLOWED = 8  # stories that go on at the same time
LOOKS_BACK_NS = 120 * SECOND  # for so long after its end, the latest story may still get a step
UNANSWERED_NS = 3 * SECOND // 2
LOOK_NS, BLOCKED_LOOK_NS = SECOND // 2, 2 * SECOND
_EVENTS = (
    SchedulingDecision, SandboxChanged, ContainerChanged, ProbeResult, RaftStateChanged, VoteCast, VotesCounted,
    LeadershipChanged,
)
_STOPPED = localized("Not followed")
_TOO_MANY = localized("So much has happened since that Orrery no longer follows this story.")
_FAILED = localized("Orrery cannot tell the rest of this story. The cluster keeps running.")


@dataclass(slots=True)
class _Telling:
    teller: Storyteller
    command: PersonCommand | None


class Stories:
    """`latest` is the story of the newest action. `changes` counts the changes that add or complete a step."""

    def __init__(self, store: RecordStore, sources: StorySources) -> None:
        self._store, self._sources = store, sources
        self._commands = PersonCommands()
        self._kept = BoundedDict[str, LiveStory](STORIES_KEPT)
        self._tellings: list[_Telling] = []
        self._fault: ObservedFault | None = None  # its story begins once its effects are in place
        self._unanswered: list[PersonCommand] = []
        self._due_ns = self._rested_ns = self.changes = 0
        self._shape: tuple[object, ...] = ()  # of the story that has changed last
        self._is_preparing = False
        self.latest: LiveStory | None = None
        self.listeners: list[Callable[[LiveStory], object]] = []  # get a story when it ends or is blocked
        sources.objects.watch(self._changed)
        store.polls.append(self._begin_fault)

    def handlers(self) -> Handlers:
        return {
            FlowStarted: self._flow_started, MessageSent: self._sent, RequestAudited: self._answered,
            EtcdApplied: self._applied, WaitReported: self._reported, **dict.fromkeys(_EVENTS, self._pass_on),
        }

    @property
    def running(self) -> list[LiveStory]:
        return [each.teller.story for each in self._tellings if each.teller.story.state == "running"]

    def forget(self) -> None:
        """Drops all stories, because what has happened so far was only a preparation."""
        for key in self._kept:
            self._store.touch(self._sources.now_ns, key, lambda: None)
        self._kept.clear()
        self._commands, self._tellings, self._unanswered = PersonCommands(), [], []
        self.latest = self._fault = None

    @contextmanager
    def preparation(self) -> Iterator[None]:
        """Begins no story meanwhile."""
        self._is_preparing = True
        try:
            yield
        finally:
            self._is_preparing = False

    # -- beginnings

    def _flow_started(self, event: FlowStarted) -> None:
        if self._sources.facts.began_ns is None or self._is_preparing:
            return
        self._begin_fault()
        if event.kind == "fault":
            self._fault = ObservedFault(self._sources, event)
        elif event.kind == "request" and (command := self._commands.started(event)) is not None:
            self._unanswered = [*self._unanswered[-MOST_FOLLOWED:], command]
            self._due_ns = min(self._due_ns, event.time_ns + LOOK_NS)
            if event.source == "outside":  # such as a new machine
                self._command_went_on(command)
        elif event.kind in ("election", "eviction"):
            self._pass_on(event)
            is_told = any(event.flow in each.teller.story.flows for each in self._tellings)
            if event.kind == "election" and not is_told and (self.latest is None or self.latest.state != "running"):
                self._begin(
                    kinds.of_election(self._sources, self._new_story(event), ObservedFault(self._sources, event)), None
                )

    def _begin_fault(self) -> None:
        """Begins the story at the fault's own instant, so that it does not depend on when a frame ends."""
        if (fault := self._fault) is not None:
            self._fault = None
            with self._sources.as_of(fault.start.time_ns):
                self._begin(kinds.of_fault(self._sources, self._new_story(fault.start), fault), None)

    def _new_story(self, start: FlowStarted) -> LiveStory:
        return LiveStory(self._sources, start.flow, start.time_ns)

    def _begin(self, teller: Storyteller, command: PersonCommand | None) -> None:
        """A finished story is dropped now: whatever happens next may be due to the new one."""
        self._tellings = [each for each in self._tellings if each.teller.story.state != "done"]
        for each in self._tellings:
            each.teller.is_latest = False
        if len(self._tellings) >= MOST_FOLLOWED:
            self._stop(self._tellings[0], _TOO_MANY)
        story = self.latest = teller.story
        for oldest, _ in self._kept.put(story.id, story):
            self._store.touch(story.began_ns, oldest, lambda: None)
        self._tellings.append(telling := _Telling(teller, command))
        self._due_ns = min(self._due_ns, self._sources.now_ns + LOOK_NS)
        self._call(telling, teller.look)

    # -- commands

    def _sent(self, event: MessageSent) -> None:
        if self._fault is not None and event.time_ns > self._fault.start.time_ns:
            self._begin_fault()
        if event.protocol == "api" and event.flow in self._commands.by_flow:
            self._commands.sent(event)
        if event.time_ns >= self._due_ns:
            self._look()

    def _answered(self, event: RequestAudited) -> None:
        command = self._commands.by_flow.get(event.flow)
        if command is None or event.verb not in WRITES or event.user.startswith(("system:kube", "system:node")):
            return
        if event.resource in command.paths and not command.is_answered and event.code < 500:
            command.is_answered = True
            if event.code >= 400 or event.subresource == "eviction":
                command.refusal = event
                self._command_went_on(command)

    def _applied(self, event: EtcdApplied) -> None:
        command = self._commands.by_flow.get(event.flow)
        if command is not None and not command.paths and not command.is_answered and kinds.is_for_etcd(command):
            command.is_answered = True
            self._command_went_on(command)

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        command = self._commands.by_flow.get(event.flow)
        is_asked = command is not None and either.resource.plural in command.paths
        if command is not None and is_asked and write_of(self._sources.facts, event).by_person:
            command.count, command.last_ns, command.is_answered = command.count + 1, event.time_ns, True
            if len(command.writes) < MOST_WRITES:
                old, new = (each.document if each is not None else None for each in (before, after))
                command.writes.append(PersonWrite(either, old, new))
            self._command_went_on(command)
        if either.resource is not LEASES and either.resource is not EVENTS:
            self._look_soon()

    def _command_went_on(self, command: PersonCommand) -> None:
        """Begins the command's story. A later write can change its kind while it has only its first step."""
        kind = kinds.of_command(self._sources, command)
        telling = next((each for each in self._tellings if each.command is command or _repeats(command, each)), None)
        if telling is None:
            if f"narrative/{command.start.flow}" in self._kept:
                return
            self._supersede(command)
            self._begin(kind(self._sources, self._new_story(command.start), command), command)
            return
        story, telling.command = telling.teller.story, command
        for flow in command.flows:
            story.adopt(flow)
        if type(telling.teller) is not kind and (len(story.steps) <= 1 or kinds.is_refusal(telling.teller)):
            self._supersede(command)
            story.state, is_latest = "running", telling.teller.is_latest
            telling.teller = kind(self._sources, story, command)
            telling.teller.is_latest = is_latest
        self._call(telling, partial(telling.teller.command_went_on, command))

    def _supersede(self, command: PersonCommand) -> None:
        """Ends the stories whose goal the command has changed."""
        for write in command.writes:
            for each in [each for each in self._tellings if each.command is not command]:
                if each.teller.story.state != "done" and each.teller.is_about(uid_of(write.stored.document)):
                    self._stop(each, kinds.changed_again(write), localized("Changed again"))

    # -- looking

    def _pass_on(self, event: TraceEvent) -> None:
        if self._fault is not None and event.time_ns > self._fault.start.time_ns:
            self._begin_fault()
        for each in [*self._tellings]:
            self._call(each, partial(each.teller.on_event, event))
        self._look_soon()

    def _reported(self, event: WaitReported) -> None:
        self._look_soon()

    def _look_soon(self) -> None:
        if self._tellings and self._sources.now_ns >= self._rested_ns:
            self._look()
        elif self._tellings:
            self._due_ns = min(self._due_ns, self._rested_ns)

    def _look(self) -> None:
        now_ns = self._sources.now_ns
        self._rested_ns = now_ns + self._sources.rest_ns
        is_waiting = self._unanswered or any(each.teller.story.state == "running" for each in self._tellings)
        self._due_ns = max(self._rested_ns, now_ns + (LOOK_NS if is_waiting else BLOCKED_LOOK_NS))
        overdue = [each for each in self._unanswered if now_ns - each.start.time_ns >= UNANSWERED_NS]
        self._unanswered = self._unanswered[len(overdue) :]
        for command in overdue:
            is_open = not command.is_answered and self._commands.by_flow.get(command.start.flow) is command
            if is_open and kinds.is_held_up(self._sources, command):
                self._command_went_on(command)
        for each in [*self._tellings]:
            story = each.teller.story
            if story.state == "done" and (not each.teller.is_latest or story.quiet_ns > LOOKS_BACK_NS):
                self._tellings.remove(each)
            else:
                each.teller = kinds.successor_of(each.teller)
                self._call(each, each.teller.look)

    def _call(self, telling: _Telling, work: Callable[[], object]) -> None:
        """An error ends only this story."""
        try:
            work()
        except Exception:
            self._stop(telling, _FAILED)
            raise
        self._publish(telling.teller.story)

    def _stop(self, telling: _Telling, sentence: str, title: str = _STOPPED) -> None:
        self._tellings = [each for each in self._tellings if each is not telling]
        telling.teller.story.end(StepText("result", title, sentence))
        telling.teller.story.explain(())
        self._publish(telling.teller.story)

    def _publish(self, story: LiveStory) -> None:
        if story.has_changed and story.steps and story.id in self._kept:
            story.has_changed, before = False, self._shape
            self._shape = (story.id, story.state, story.steps[-1].from_ns, story.steps[-1].to_ns)
            self.changes += self._shape != before
            if story.state != "running" and story.steps[-1].time_ns == self._sources.now_ns and self._shape != before:
                for listener in self.listeners:
                    listener(story)
            self._store.touch(self._sources.now_ns, story.id, story.record)


def _repeats(command: PersonCommand, telling: _Telling) -> bool:
    """Whether a client tries again what has just been refused."""
    earlier = telling.command
    is_same = earlier is not None and earlier.start.title == command.start.title
    return is_same and telling.teller.is_latest and not command.writes and kinds.is_refusal(telling.teller)
