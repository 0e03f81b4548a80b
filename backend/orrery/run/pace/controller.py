"""The pace of a run: how fast virtual time passes for viewers.

"Cinematic" time follows one flow, the focus, and stays at the steps of its story (`story_pace`). With `every_message`,
and where the messages are the subject, as in an election, time is instead slow enough to watch each hop. In between it
speeds up. While the flow waits but something in the cluster is still going on, time passes fast; when nothing is going
on, it passes in real time. A write or fault of a person takes the focus at once; its consequences (an election, an
eviction) take it when the current flow has nothing to show. Reads, heartbeats and retries never take it.
While the requests of a load generator fail, time passes only a little faster than real time, or so that a countdown
for a node takes COUNTDOWN_S.

Without viewers, time passes at least in real time, so that real clients are answered at once. With viewers, the request
of a client is shown at an increasing speed, so that it is answered before the client has waited too long.

The Overview plays moments from the recording (`narration/moments`). While all viewers show it, time does not slow
down for a request or for a client that waits, and a story sets the rate (`reading_pace`).

The clock cannot fall behind without limit: in W seconds without a pause at least (W - MAX_BEHIND_S) / CATCH_UP virtual
seconds pass, if the machine is fast enough and nobody has paused or slowed the clock. The further it is behind, the
less time each hop gets.

The pace never changes the result: the same inputs at the same virtual times give the same run.
"""

import math
from collections.abc import Callable, Iterator
from typing import Literal

from orrery.apiserver.events import RequestAudited
from orrery.kernel import SECOND, FlowStarted, Kernel, MessageDropped, MessageReceived, MessageSent, TraceEvent
from orrery.records.scenes import SceneRecord
from orrery.records.time import Pace, PlaybackSegment
from orrery.run.facts.causal.log import CausalFact
from orrery.run.pace.patience import PATIENCE_S, Patience
from orrery.run.pace.reading_pace import ReadingPace
from orrery.run.pace.retries import Retries
from orrery.run.pace.slices import run_slice
from orrery.run.pace.step_hold import StepHold
from orrery.run.pace.story_pace import STORY_HOP_S, StoryPace
from orrery.run.projections import Projections
from orrery.run.record_store import RecordStore

Mode = Literal["cinematic", "real-time", "fastest"]
StepKind = Literal["event", "message", "milestone"]

HOP_S = 0.6  # real time for a request in cinematic time
ANSWER_S = 0.4  # for an answer, an acknowledgement, or a hop within one host
MIN_HOP_S = 0.2
MANY_STEPS = 40  # a flow with more steps is shown faster
SPEED_UP_S = 0.06  # between hops the rate grows e-fold in this time
WAITING_RATE = 100.0  # virtual seconds a second, at most, while something is going on
KEEPING_RATE = 2.0  # while a real client keeps a lease alive, which it renews three times in its term
LEADERLESS_RATE = 0.5  # so that the election timers are seen to run out
OUTAGE_RATE = 3.0  # while the requests of a load generator fail or hang
COUNTDOWN_S = 10.0
BEHIND_S = 15.0  # seconds of slow motion before hops get less time
MAX_BEHIND_S = 30.0  # then time passes in real time
CATCH_UP = 2.0  # seconds of slow motion that each virtual second makes up for,
CATCH_UP_AT_REST = 8.0  # and when there is nothing to show or to wait for
PATIENCE_NS = 400 * SECOND  # without any change for longer, nothing more is expected
STEP_LIMIT_NS = 600 * SECOND
CALM_NS = SECOND  # after this time without anything to wait for, a step ends with any event or message
CALM_STEP_NS = 60 * SECOND  # a step to a milestone ends here, because there may never be one
SLICE_NS = SECOND // 20  # virtual time between two checks of the computing time
FOREVER_NS = 1 << 62
REPLAY_FRAME_S = 0.25  # real time of a frame when an earlier run is repeated
LINGERING_RATE = 1e-6
MOST_OWED_NS = 2 * SECOND  # virtual time that a busy moment has cost, and that later frames make up for

VIEWS_OF_MESSAGES = ("raft", "sequence")  # a scene that shows one of these is about every message
TAKES_FOCUS_AT_ONCE = ("request", "fault")
TAKES_FOCUS_AT_REST = ("election", "eviction")


class PaceController:
    """Advances a kernel by given amounts of real time. `clock` gives monotonic seconds; it limits the computing time of
    a call."""

    def __init__(
        self, kernel: Kernel, store: RecordStore, projections: Projections, clock: Callable[[], float]
    ) -> None:
        self._kernel = kernel
        self._store = store
        self._flows = projections.flows
        self._pending_work = projections.pending_work
        self._load = projections.load
        self._waits = projections.waits
        self._moments = projections.moments
        self._stories = projections.stories
        self._reading = ReadingPace(projections.stories)
        self._hold: StepHold | None = None
        self._moments_seen = self._steps_seen = 0
        self._clock = clock
        self.now_s: Callable[[], float] = lambda: -math.inf  # the same clock, but a held one counts no look
        self.mode: Mode = "cinematic"
        self.every_message = False
        self.paused = False
        self.factor = 1.0
        self.focus: int | None = None
        self.rate = 1.0
        self.least_rate = 0.0  # of cinematic time, while a scene does not want to wait
        self.watched = True
        self.pages_animate = False
        self.pages_tell = False  # whether they show stories, which an exercise does not
        self.patience = Patience(clock)
        self.after_slice: Callable[[], bool] = lambda: False  # a scene checks its condition; True: stop here
        self.is_acting: Callable[[], bool] = lambda: False  # such as an upgrade, which waits for each new machine
        self._next_focus: int | None = None
        self._retries = Retries()
        self._story = StoryPace()
        self._request_without_api = 0  # the latest such flow: a command for etcd, a request to a Service
        self._facts = projections.causal.log
        self._behind_s = 0.0  # seconds of slow motion that virtual time has not made up for
        self._catch_up = CATCH_UP
        self._owed_ns = 0
        self._flow_moved_ns = 0
        self._goal: StepKind | None = None
        self._goal_from_ns = 0
        self._goal_limit_ns = 0
        self._goal_marks = 0
        self._calm = False  # the focus does not move, and there is nothing else to wait for
        self._pause_then = True
        self._reached = False
        self._last_ns = FOREVER_NS  # nothing runs beyond this instant and this step
        self._last_step: int | None = None
        self._awaited_messages: dict[int, bool] = {}  # messages on their way that a step may end with
        kernel.trace.subscribe(self._on_event)
        self._facts.listeners.append(self._on_fact)

    def view(self, waiting_requests: int, frame_ms: float, most_rate: float | None) -> Pace:
        """The pace as the page shows it."""
        return Pace(
            mode=self.mode, paused=not self.running, factor=self.factor, rate=0.0 if self.paused else self.rate,
            focus=self.focus, waiting_requests=waiting_requests, every_message=self.every_message, frame_ms=frame_ms,
            most_rate=most_rate,
        )

    @property
    def running(self) -> bool:
        return not self.paused or self._goal is not None

    @property
    def is_calm(self) -> bool:
        """Whether time passes in real time, and only background messages have travelled lately."""
        is_real_time = self.mode != "fastest" and self.rate == self.factor == 1 and not self._owed_ns
        return is_real_time and self._kernel.now_ns - self._flow_moved_ns >= CALM_NS

    def play(self) -> None:
        self.paused, self._goal, self._hold = False, None, None

    def pause(self) -> None:
        """Pauses, also in the middle of a step."""
        self.paused, self._goal, self._hold = True, None, None

    def play_step(self) -> None:
        """Plays until the latest story has completed another step, and pauses there."""
        self.play()
        self._hold = StepHold(self._stories)
        self._reading.skip()

    def step(self, kind: StepKind) -> None:
        """Continues to the next event, arrival of a message in focus, or milestone, and pauses there."""
        self.paused, self._hold = True, None
        self._goal, self._reached, self._calm = kind, False, False
        self._goal_from_ns = self._kernel.now_ns
        self._goal_limit_ns = self._kernel.now_ns + CALM_STEP_NS
        self._goal_marks = self._prominent()
        self._pause_then = True

    def skip(self) -> None:
        """Continues to the next milestone as fast as possible; if the clock was running, it goes on."""
        paused = self.paused
        self.step("milestone")
        self._pause_then = paused

    def advance(self, wall_s: float, budget_s: float) -> Iterator[PlaybackSegment]:
        """Lets `wall_s` seconds pass, with at most `budget_s` of computing. Yields each segment that ran at one
        rate."""
        deadline = self._clock() + budget_s
        if self._goal is not None:
            yield self._advance_to_goal(deadline)
            return
        left_s = wall_s
        while left_s > 1e-4 and not self.paused and not self._holds():
            begin_ns = self._kernel.now_ns
            lingers = self._lingers()
            self.rate = self._choose_rate(left_s)
            spent_s = self._run(left_s, deadline)
            yield PlaybackSegment(from_ns=begin_ns, to_ns=self._kernel.now_ns, wall_ms=1e3 * spent_s)
            made_up_s = (self._kernel.now_ns - begin_ns) / SECOND / self.factor * self._catch_up
            self._behind_s = max(0.0, self._behind_s + spent_s - made_up_s)
            left_s -= spent_s
            self._reading.spend(spent_s * self.factor)
            if lingers:
                self._story.linger_s -= spent_s * self.factor
            if self._clock() >= deadline:
                return

    def replay(self, until_ns: int, until_steps: int | None, *, paced: bool) -> Iterator[PlaybackSegment]:
        """Repeats an earlier run, as fast as possible, up to an instant and, if `until_steps` is given, up to that
        step. Yields segments: at the pace for viewers (`paced`), or second by second. A run of another release may
        reach the step much earlier; then only the instant counts."""
        kernel = self._kernel
        self._last_ns, self._last_step = until_ns, until_steps
        mode, self.mode = self.mode, "cinematic" if paced else "fastest"
        try:
            while kernel.now_ns < until_ns:
                if self._at_last_step():
                    if not kernel.is_due_before(until_ns):
                        break
                    self._last_step = until_steps = None
                if paced:
                    yield from self.advance(REPLAY_FRAME_S, math.inf)
                else:
                    begin_ns = kernel.now_ns
                    kernel.run_until(min(until_ns, begin_ns + SECOND), max_steps=until_steps)
                    yield PlaybackSegment(from_ns=begin_ns, to_ns=kernel.now_ns, wall_ms=0.0)
        finally:  # also if it goes no further
            self._last_ns, self._last_step = FOREVER_NS, None
            self.mode, self.rate = mode, 1.0
        if until_steps is not None and kernel.steps < until_steps:  # the remaining steps of the last instant
            kernel.run_until(until_ns, max_steps=until_steps)
        if until_steps is not None:
            begin_ns, kernel.now_ns = kernel.now_ns, max(kernel.now_ns, until_ns)
            yield PlaybackSegment(from_ns=begin_ns, to_ns=kernel.now_ns, wall_ms=0.0)
            return
        while (due_ns := kernel.next_time_ns()) is not None and due_ns <= until_ns:
            kernel.run_until(until_ns)

    def _holds(self) -> bool:
        """Pauses if the step that Page Down has asked for is complete."""
        if (end_ns := self._hold_ns()) <= self._kernel.now_ns:
            self.pause()
        return end_ns <= self._kernel.now_ns

    def _hold_ns(self) -> int:
        end_ns = self._hold.end_ns() if self._hold is not None else None
        return FOREVER_NS if end_ns is None else end_ns

    def _at_last_step(self) -> bool:
        """Whether the last step is reached; a run of another release may be past it."""
        return self._last_step is not None and self._kernel.steps >= self._last_step

    # -- running

    def _run(self, wall_s: float, deadline: float) -> float:
        """Runs at the current rate until the time is over, a hop begins, or the deadline is reached; returns the real
        time that it covers."""
        kernel = self._kernel
        begin_ns = kernel.now_ns
        due_ns = max(1, round(wall_s * self.rate * SECOND))
        is_steady = self.mode != "fastest" and self.rate == self.factor <= 1
        owed_ns = self._owed_ns if is_steady else 0
        end_ns = begin_ns + due_ns + min(owed_ns, due_ns // 2) if self.mode != "fastest" else FOREVER_NS
        end_ns = min(end_ns, self._last_ns, self._hold_ns())
        self._reached = False
        while kernel.now_ns < end_ns and not self._reached:
            run_slice(kernel, min(end_ns, kernel.now_ns + SLICE_NS), self._last_step, lambda: self.now_s() >= deadline)
            self._reached |= self.after_slice()
            if self._clock() >= deadline or self._at_last_step():
                break
        passed_ns = kernel.now_ns - begin_ns
        is_late = is_steady and kernel.now_ns < end_ns and not self._reached and not self._at_last_step()
        self._owed_ns = min(MOST_OWED_NS, owed_ns + due_ns - passed_ns) if is_late else max(0, owed_ns - due_ns // 2)
        if self.mode == "fastest":
            self.rate = passed_ns / SECOND / wall_s
            return wall_s
        if kernel.now_ns >= end_ns or not self._reached:
            return wall_s  # also if the machine was too slow
        return min(wall_s, passed_ns / SECOND / self.rate)

    def _advance_to_goal(self, deadline: float) -> PlaybackSegment:
        kernel = self._kernel
        begin_ns = kernel.now_ns
        while not self._reached and kernel.now_ns < self._goal_limit_ns and self._clock() < deadline:
            end_ns = min(self._goal_limit_ns, kernel.now_ns + SLICE_NS)
            run_slice(kernel, end_ns, None, lambda: self.now_s() >= deadline)
            self._reached |= self.after_slice()
            if self._goal == "milestone" and self._prominent() > self._goal_marks:
                self._reached = True
            passed_ns = kernel.now_ns - self._goal_from_ns
            self._calm = passed_ns >= CALM_NS and not self._expecting()
            if not self._calm:
                self._goal_limit_ns = self._goal_from_ns + min(STEP_LIMIT_NS, passed_ns + CALM_STEP_NS)
        if self._reached or kernel.now_ns >= self._goal_limit_ns:
            self._goal = None
            self.paused = self._pause_then
        return PlaybackSegment(from_ns=begin_ns, to_ns=kernel.now_ns, wall_ms=500.0)

    def _prominent(self) -> int:
        return next((mark.id for mark in reversed(self._store.marks) if mark.prominent), 0)

    # -- the rate

    def _choose_rate(self, wall_s: float) -> float:
        if self.mode == "fastest":
            return self.rate
        if not self.watched:
            return max(self.factor, 1.0) if self.mode == "real-time" else 1.0
        rate = self.factor
        if self.mode != "real-time":
            rate = self._store.guard.call("the pace", self._fitting_rate, wall_s, otherwise=1.0)
            rate = max(rate, self.least_rate * self.factor)
        left_s = self.patience.left_s()
        if left_s is not None and self._is_animated:
            return max(rate, min(self.factor, 1.0))
        if left_s is None or rate >= 1.0:
            return rate
        return min(1.0, rate * PATIENCE_S / max(left_s, 1e-9))

    def _fitting_rate(self, wall_s: float) -> float:
        moving = self._moving()
        self._catch_up = CATCH_UP if moving or self._is_busy() else CATCH_UP_AT_REST
        if self._lingers():
            self._catch_up = CATCH_UP
            return self.factor * max(LINGERING_RATE, self._least_rate())
        if self._is_told and self._reading.is_telling and not self._needs_own_rate(moving):
            self._catch_up = CATCH_UP_AT_REST
            return self.factor * min(self._reading.rate(), KEEPING_RATE if self.patience.keeping_alive else math.inf)
        if self._pages_play_focus():
            self.rate = max(self.rate, self.factor)
        elif self._follows_story():
            if shown := self._story.moving(self._kernel.now_ns):
                latency_ns = min(message.arrives_ns - message.time_ns for message in shown)
                return self.factor * max(latency_ns / SECOND / STORY_HOP_S, LINGERING_RATE, self._least_rate())
        elif moving:
            # The first steps of a flow come one by one, and each is shown. Later many messages travel at once: then the
            # rate fits those between hosts, and messages within a host may be too fast to see.
            young = self._flows.by_number[moving[0].flow].steps <= MANY_STEPS
            hop_rate = (min if young else max)(self._hop_rate(message) for message in moving)
            return self.factor * max(hop_rate, self._least_rate())
        most = self.factor * self._waiting_rate()
        return min(most, max(self.rate, 1e-4, self._least_rate()) * math.exp(wall_s / SPEED_UP_S))

    def _follows_story(self) -> bool:
        flow, scene = self._flows.by_number.get(self.focus or 0), self._store.records.get("scene")
        if self.every_message or flow is None or self._facts.began_ns is None:
            return False
        if isinstance(scene, SceneRecord) and scene.show is not None and scene.show.view in VIEWS_OF_MESSAGES:
            return False
        self._story.follow(self.focus)
        return flow.kind != "election" and flow.number != self._request_without_api

    @property
    def _is_animated(self) -> bool:
        return self.pages_animate and self.mode == "cinematic" and not self.every_message

    def _pages_play_focus(self) -> bool:
        if not self._is_animated or not self._follows_story():
            return False
        return self._is_told or self._flows.by_number[self.focus or 0].kind == "request"

    @property
    def _is_told(self) -> bool:
        return self.pages_tell and self._is_animated

    def _needs_own_rate(self, moving: list[MessageSent]) -> bool:
        """Whether something goes on that no story paces: an election's timers, travelling messages, or an upgrade."""
        return self._pending_work.leaderless() or (bool(moving) and not self._follows_story()) or self.is_acting()

    def _lingers(self) -> bool:
        """Not while a client waits for its answer."""
        is_watched = self.mode == "cinematic" and self.watched and self.patience.left_s() is None
        return is_watched and self._follows_story() and self._story.linger_s > 0 and not self._pages_play_focus()

    def _least_rate(self) -> float:
        """0 while the clock is only a little behind, then from a ten-thousandth up to real time."""
        late = (self._behind_s - BEHIND_S) / (MAX_BEHIND_S - BEHIND_S)
        return 0.0 if late <= 0 else float(10 ** (4 * min(late, 1.0) - 4))

    def _moving(self) -> list[MessageSent]:
        """The messages of the flow in focus that arrive next."""
        moving = self._messages_in_flight()
        if not moving:
            self._take_next_focus()
            moving = self._messages_in_flight()
        moving = moving[:64]
        flow = self._flows.by_number.get(self.focus or 0)
        replicating = flow is not None and all(message.protocol == "raft" for message in moving)
        if replicating and flow is not None and flow.kind != "election" and flow.steps > MANY_STEPS:
            return []  # viewers have seen how a write is replicated: do not slow down for it again
        return moving

    def _messages_in_flight(self) -> list[MessageSent]:
        """The messages of the flow in focus that are on their way; not those that wait at a process that hangs."""
        flow = self._flows.by_number.get(self.focus or 0)
        now_ns = self._kernel.now_ns
        return [] if flow is None else [each for each in flow.moving.values() if each.arrives_ns >= now_ns]

    def _hop_rate(self, message: MessageSent) -> float:
        latency_s = (message.arrives_ns - message.time_ns) / SECOND
        same_host = message.source.partition("/")[0] == message.target.partition("/")[0]
        share_s = HOP_S if message.part in ("request", "stream", "item") and not same_host else ANSWER_S
        flow = self._flows.by_number.get(message.flow)
        if flow is not None and flow.steps > MANY_STEPS:
            share_s = max(MIN_HOP_S, share_s * MANY_STEPS / flow.steps)
        return max(latency_s, 1e-6) / share_s

    def _waiting_rate(self) -> float:
        if self._pending_work.leaderless():
            return max(LEADERLESS_RATE, self._least_rate())
        if not self._is_busy():
            return 1.0
        if self.patience.keeping_alive:
            return KEEPING_RATE
        if not self._load.is_disturbed(self._kernel.now_ns):
            return WAITING_RATE
        lengths_ns = [wait.due_ns - wait.from_ns for wait in self._waits.by_address.values() if wait.kind != "restart"]
        return min(WAITING_RATE, max(OUTAGE_RATE, min(lengths_ns, default=0) / SECOND / COUNTDOWN_S))

    def _is_busy(self) -> bool:
        last_ns = max(self._pending_work.changed_ns, self._store.marks[-1].t_ns if self._store.marks else 0)
        return (self.is_acting() or self._pending_work.exists()) and self._kernel.now_ns - last_ns < PATIENCE_NS

    def _expecting(self) -> bool:
        """Whether a step has something to wait for."""
        return bool(self._moving()) or self._is_busy()

    # -- the focus

    def _take_next_focus(self) -> None:
        """The flow in focus has nothing to show: the next flow gets the focus."""
        if self._next_focus is not None:
            self.focus, self._next_focus = self._next_focus, None

    def _on_event(self, event: TraceEvent) -> None:
        kind = type(event)
        if kind is MessageSent:
            self._on_sent(event)  # type: ignore[arg-type]
        elif kind is FlowStarted:
            self._on_flow(event)  # type: ignore[arg-type]
        elif kind is RequestAudited:
            self._retries.answered(event)  # type: ignore[arg-type]
        elif kind is MessageReceived or kind is MessageDropped:
            arrived = self._awaited_messages.pop(event.message, False)  # type: ignore[attr-defined]
            if self._goal == "message" and (arrived or self._calm):
                self._stop_here()
        if self._moments_seen != self._moments.count + self._stories.changes:
            self._moments_seen = self._moments.count + self._stories.changes
            is_step, self._steps_seen = self._steps_seen != self._stories.changes, self._stories.changes
            if self._is_cinematic() or self._hold is not None or (is_step and self._shows_steps()):
                self._stop_here()  # so that the recording has the records of this instant
        if self._goal == "event" and kind is not MessageReceived and self._is_step(event):
            self._stop_here()

    def _is_step(self, event: TraceEvent) -> bool:
        """Whether a step may end with this event. Heartbeats do not count, unless there is nothing else."""
        return self._calm or bool(event.flow and not getattr(event, "quiet", False))

    def _on_sent(self, event: MessageSent) -> None:
        self._retries.sent(event)
        if event.quiet or not event.flow:
            return
        self._flow_moved_ns = event.time_ns
        if self.focus is not None and event.flow != self.focus:
            return
        self._awaited_messages[event.message] = True
        flow = self._flows.by_number.get(event.flow)
        if flow is not None and flow.kind == "request" and flow.steps == 1 and event.protocol not in ("api", "tcp"):
            self._request_without_api = event.flow
        is_followed = self._is_cinematic() and event.flow == self.focus
        if is_followed and (not self._follows_story() or self._story.shows(event)):
            self._stop_here()

    def _on_fact(self, fact: CausalFact) -> None:
        if self._is_cinematic() and self._follows_story() and self._story.begins_line(fact):
            self._stop_here()

    def _is_cinematic(self) -> bool:
        return self.mode == "cinematic" and self.watched and self._goal is None

    def _shows_steps(self) -> bool:
        """Whether a viewer can return to a story's steps, which then need the records of their own instants."""
        return self.mode == "real-time" and self.watched and self.pages_tell and self._goal is None

    def _on_flow(self, event: FlowStarted) -> None:
        if event.kind == "request" and self._retries.begin(event):
            return
        if event.kind in TAKES_FOCUS_AT_ONCE:
            self.focus, self._next_focus = event.flow, None
            for fact in self._facts.of_flow(event.flow):  # the action itself
                self._on_fact(fact)
        elif event.kind in TAKES_FOCUS_AT_REST:
            if not self._messages_in_flight():
                self.focus, self._next_focus = event.flow, None
            else:
                self._next_focus = event.flow

    def _stop_here(self) -> None:
        self._reached = True
        self._kernel.stop()
