"""Plays a scene on the page, step by step.

A caption appears with the first step that leads to it, and its picture follows the run. When these steps are over,
virtual time pauses until the caption has been read or, in a *presented* scene, until the presenter continues. So every
step happens at the same virtual time as without a page, and the picture shows the state that the caption describes.

When a scene ends, its faults are undone. If it failed or was stopped, its objects are deleted too; otherwise they stay
until the next scene.
"""

from collections.abc import Callable, Iterator
from contextlib import suppress

from orrery.etcd.events import EtcdApplied
from orrery.kernel import SECOND, LocalizedText, MessageReceived, TraceEvent, in_korean
from orrery.kernel.localized import error_message
from orrery.records.base import Words
from orrery.records.scenes import SceneFocus, SceneProgress, SceneRecord, SceneState
from orrery.records.texts import words
from orrery.records.time import PlaybackSegment
from orrery.run.pace.controller import WAITING_RATE, PaceController
from orrery.run.simulation import CLIENT
from orrery.teaching.pictures import PICTURES
from orrery.teaching.pictures.ghosts import with_ghosts
from orrery.teaching.scenes import failure_reasons
from orrery.teaching.scenes.cleanup import CLEANUP
from orrery.teaching.scenes.interruption import Interruption
from orrery.teaching.scenes.scene import LASTED, RESULTS, START, Do, Expect, Say, Scene, Step, StepFailed, Wait
from orrery.teaching.scenes.scene_run import PlayableRun, SceneContext

READ_AT_LEAST_S = 1.0
LOOK_AT_LEAST_S = 2.5  # at the finished picture
REDRAW_S = 0.3
ENGLISH_PER_S, KOREAN_PER_S = 21.0, 11.0  # characters; slower than plain reading: people also look at the cluster
LONG_WAIT_NS = 10 * SECOND  # after this, a wait is checked only each CHECK_RARELY_NS
CHECK_RARELY_NS = SECOND // 4
BRISK_AFTER_NS = 2 * SECOND
BRISK_GROWTH = 1.5  # the rate of a brisk wait, for each further second that it has lasted


def reading_s(text: LocalizedText) -> float:
    """How long people take to read this, in wall seconds, in the slower language."""
    return READ_AT_LEAST_S + max(len(text) / ENGLISH_PER_S, len(in_korean(text)) / KOREAN_PER_S)


class ScenePlayer:
    """Plays one scene on one run. `clock` gives wall time, in seconds. `animated`: pictures are also drawn before
    the steps of their caption are over. `held_at`: it plays as fast as it can up to the steps of this caption, and
    stays there until `next`."""

    def __init__(
        self, scene: Scene, run: PlayableRun, clock: Callable[[], float], *, presented: bool = False,
        animated: bool = True, held_at: int | None = None,
    ) -> None:
        self.scene = scene
        self.state: SceneState = "playing"
        self.failure = ""  # the step that failed, and what was expected there
        self.run = SceneContext(run, scene.id)
        self.on_caption: Callable[[SceneFocus | None], object] = lambda focus: None
        self._clock = clock
        self._presented = presented
        self._animated = animated
        self._held_at = held_at
        self._is_held = False
        self._failed_at = ""
        self._user_actions = run.actions
        self._steps: tuple[Step, ...] = (*CLEANUP, *scene.steps)
        self._step = 0
        self._first = self._next_caption() if START not in scene.steps else self._steps.index(START)  # not preparation
        self.caption: Say | None = None
        self.picture: SceneFocus | None = None  # of this caption; None until it can be drawn
        self._caption_step = -1  # its place in the steps
        self._inputs: int | None = None  # how many the run had when the caption was reached; None: it is not reached
        self._interruption: Interruption | None = None
        self._at_caption: Interruption | None = None  # made when the caption was reached, before any change
        self._hurries = False
        self._redraw_s = 0.0
        self._captions = 0  # shown so far
        self._focus: SceneFocus | None = None
        self._read_s = 0.0  # wall time when the caption has been read
        self._waits_for_presenter = False
        self._reason: Words | None = None
        self.is_cleaning_up = False  # the scene is over, and its objects are being deleted
        self._stopped = False
        self._timeout_ns: int | None = None  # of the current wait
        self._check_ns = 0  # when to check the current wait again
        self.pauses_time = False  # a caption is being read
        self.run.notes["stops"] = [run.kernel.trace.subscribe(self._on_event)]

    # -- controls

    def next(self) -> None:
        """Continues after a caption of a presented scene, or begins one that is held."""
        if self._is_held:
            self._held_at, self._is_held = None, False
        if self._interruption is not None and not self._interruption.is_repaired:
            self._interruption.repair()
        self._waits_for_presenter = False
        self._touch()

    def hurry(self) -> None:
        """Plays as fast as possible up to the end of the current caption's steps."""
        self._hurries = self.state == "playing" and not self._waits_for_presenter
        self._read_s = 0.0

    def interrupt(self) -> None:
        """A person is about to change the cluster. A presented scene stays at its step, and time passes."""
        if self._presented and self.state == "playing" and self.caption is not None:
            if self._interruption is None:
                self._interruption = self._at_caption or Interruption(self.run, self._user_actions)
            self._interruption.is_repaired = False
            self._waits_for_presenter, self._hurries = True, False
            self._touch()

    def stop(self) -> None:
        """Ends the scene and deletes its objects."""
        if not self.is_cleaning_up:
            self._stopped = True
            self._end("done")
            self._start_cleanup()

    @property
    def runs_ahead(self) -> bool:
        """Whether it is on its way to the caption at which it is held."""
        return self.state == "playing" and self._held_at is not None and not self._is_held

    def progress(self) -> SceneProgress:
        return SceneProgress(
            state=self.state, step=self._held_at or max(self._captions - 1, 0), waits=self._waits_for_presenter,
            is_held=self._is_held, results=self.run.notes.get(RESULTS, {}), place=self._failed_at, reason=self._reason,
            lasted_s=self.run.notes.get(LASTED, {}),
        )

    # -- playing

    def advance(self, pace: PaceController, wall_s: float, budget_s: float) -> Iterator[PlaybackSegment]:
        """Advances virtual time as `PaceController.advance` does, but pauses while a caption is being read."""
        if not pace.running or self._proceed_at(pace):
            return
        mode = pace.mode
        pace.after_slice = lambda: self._proceed_at(pace) or self._ends_hurry(pace, mode)
        if self._hurries or self._is_starting:
            pace.mode = "fastest"
        try:
            for segment in pace.advance(wall_s, budget_s):
                yield segment
                if self._is_paused(pace) or self._ends_hurry(pace, mode):
                    return
        finally:
            if pace.mode != mode:
                pace.mode, pace.rate = mode, 1.0
            pace.after_slice, pace.least_rate = lambda: False, 0.0

    def _proceed_at(self, pace: PaceController) -> bool:
        """Takes the steps that are due; whether time must pause."""
        self.proceed()
        if self._is_preparing:
            pace.focus = None
        step = self._steps[self._step] if self._timeout_ns is not None else None
        pace.least_rate = 0.0
        if isinstance(step, Wait) and step.brisk and self._timeout_ns is not None:
            late_ns = self.run.kernel.now_ns + step.limit_ns - self._timeout_ns - BRISK_AFTER_NS
            pace.least_rate = min(WAITING_RATE, 1 + BRISK_GROWTH * late_ns / SECOND) if late_ns > 0 else 0.0
        return self._is_paused(pace)

    def _ends_hurry(self, pace: PaceController, usual: str) -> bool:
        return pace.mode != usual and not (self._hurries or self._is_starting)

    @property
    def _is_starting(self) -> bool:
        return self.state == "playing" and (self.caption is None or self.runs_ahead)

    def _is_paused(self, pace: PaceController) -> bool:
        """A caption delays real clients only for a short time; a presenter delays them like any paused clock."""
        return self.pauses_time and (self._waits_for_presenter or self._is_held or pace.patience.left_s() != 0)

    @property
    def _is_preparing(self) -> bool:
        """Whether this is only preparation (as all before the first caption) or clean-up, to be played fast."""
        step = self._steps[self._step] if self._step < len(self._steps) else None
        return self._is_busy and isinstance(step, Wait) and (step.aside or self.caption is None)

    @property
    def _is_busy(self) -> bool:
        return self.state == "playing" or self.is_cleaning_up

    def proceed(self) -> None:
        """Takes all steps that are due now."""
        proceeding = True
        while self._is_busy and proceeding:
            try:
                proceeding = self._take_step()
            except StepFailed as error:
                self._fail(str(error), error_message(error))
            except Exception as error:
                self._fail(repr(error))  # such as an object that does not exist

    def _take_step(self) -> bool:
        """Takes one step; False: it has to wait."""
        self.pauses_time = False
        if self._is_interrupted():
            return False
        if self._step >= len(self._steps):
            self.is_cleaning_up = False
            if self.state == "playing":
                self._end("done")
            return False
        step = self._steps[self._step]
        if self._step == len(CLEANUP) and self._timeout_ns is None:
            self.run.step_ns = self.run.kernel.now_ns
        if self.state == "playing" and self._first <= self._step and self._caption_step < self._step:
            if self._captions == self._held_at and self._next_caption() < len(self._steps):
                self._is_held = self.pauses_time = True
                return False
            self._begin_caption()
        if isinstance(step, Say):
            if not self._is_read(step):
                return False
        elif isinstance(step, Do):
            step.act(self.run)
        elif isinstance(step, Wait):
            if not self._is_over(step):
                self._redraw()
                return False
        elif not step.check(self.run):
            self._fail(f"expected: {step.what}")
            return True
        self._step += 1
        self._touch()
        return True

    def _is_interrupted(self) -> bool:
        has_new_input = self._inputs != len(self.run.kernel.inbox.inputs)
        if self._waits_for_presenter and self._interruption is None and has_new_input:
            self.interrupt()  # by a command, or by something else that is no fault
        if self._interruption is None:
            return False
        if not self._interruption.is_over():
            self._redraw()
            return True
        self._interruption = self._timeout_ns = None
        self._touch()
        return False

    def _next_caption(self) -> int:
        """The place of the next caption; after the last one, the end of the steps."""
        steps = self._steps
        return next((at for at in range(self._step, len(steps)) if isinstance(steps[at], Say)), len(steps))

    def _begin_caption(self) -> None:
        self._caption_step = self._next_caption()
        caption = self._steps[self._caption_step] if self._caption_step < len(self._steps) else None
        if not isinstance(caption, Say):
            return
        if any(isinstance(step, Do | Wait) for step in self._steps[self._step : self._caption_step]):
            self.run.step_ns = self.run.kernel.now_ns
        if self.caption is None:
            self.run.started_ns = self.run.step_ns
        self.caption, self.picture = caption, None
        self._captions += 1
        self._read_s = 0.0 if self._presented else self._clock() + reading_s(caption.text)
        self._redraw_s = 0.0
        self._touch()

    def _redraw(self) -> None:
        """The picture follows the run; the previous one stays while this one's subjects do not exist."""
        caption = self.caption
        if not self._animated or self.state != "playing" or caption is None or caption.show is None:
            return
        is_fast = self._hurries or self.runs_ahead
        if self._caption_step == len(self._steps) or is_fast or self._clock() < self._redraw_s:
            return
        with suppress(Exception):  # an error that remains at the end of the steps fails the scene
            self._draw(caption)
            self._touch()
        self._redraw_s = self._clock() + REDRAW_S

    def _draw(self, caption: Say) -> None:
        before, now = self._focus, caption.show(self.run) if caption.show is not None else None
        picture = PICTURES.get(now.view.removeprefix("pictures/")) if now else None
        if picture and now and now.figure and before and before.figure and before.view == now.view:
            figure = with_ghosts(self.run, picture, before.figure, now.figure, is_same_step=self.picture is not None)
            now = now.model_copy(update={"figure": figure})
        self._focus = self.picture = now

    def _is_read(self, caption: Say) -> bool:
        """The steps of a caption are over: its picture stays."""
        if self._inputs is None:
            kernel, end_ns = self.run.kernel, self.run.kernel.now_ns + 1
            while kernel.now_ns < end_ns:  # so that the recording has an instant between this step and the next
                kernel.run_until(end_ns)
            if self.runs_ahead:
                return True
            self._inputs = len(kernel.inbox.inputs)
            self._at_caption = Interruption(self.run, self._user_actions) if self._presented else None
            self._draw(caption)
            self._waits_for_presenter, self._hurries = self._presented, False
            if not self._presented:
                self._read_s = max(self._read_s, self._clock() + LOOK_AT_LEAST_S)
            self._touch()
            self.on_caption(self._focus)
        self.pauses_time = self._waits_for_presenter or self._clock() < self._read_s
        if not self.pauses_time:
            self._inputs = self._at_caption = None
        return not self.pauses_time

    def _on_event(self, event: TraceEvent) -> None:
        """A wait is checked at each write and each answer, so that it ends at the same moment at any pace."""
        is_answer = type(event) is MessageReceived and event.source == CLIENT
        is_write = type(event) is EtcdApplied and not event.quiet
        if (is_answer or is_write) and self.caption is not None and event.time_ns >= self._check_ns:
            self.run.kernel.stop()

    def _is_over(self, wait: Wait) -> bool:
        now_ns = self.run.kernel.now_ns
        if self._timeout_ns is None:
            self._timeout_ns, self._check_ns = now_ns + wait.limit_ns, now_ns
        if now_ns < self._check_ns:
            return False
        waited_ns = now_ns + wait.limit_ns - self._timeout_ns
        self._check_ns = now_ns + (CHECK_RARELY_NS if waited_ns > LONG_WAIT_NS else 0)
        if wait.until(self.run):
            self._timeout_ns = None
            return True
        if now_ns >= self._timeout_ns:
            self._fail(f"waited {wait.limit_ns / 1e9:g} virtual seconds for: {wait.what}", wait.late)
        return False

    # -- the end

    def _fail(self, why: str, reason: str = "") -> None:
        if self.is_cleaning_up:  # the next scene cleans up the rest
            self.is_cleaning_up = False
            return
        self.failure = f"scene {self.scene.id}, step {self._step - len(CLEANUP) + 1}: {why}"
        step = self._steps[self._step]
        self._failed_at = step.what
        checked = step if isinstance(step, Wait | Expect) else None
        self._reason = words(reason) if reason else failure_reasons.of_failure(self.run, checked)
        self._end("failed")
        self._start_cleanup()

    def _end(self, state: SceneState) -> None:
        self.state = state
        self.pauses_time = self._waits_for_presenter = self._hurries = False
        self._interruption = None
        self._touch()
        self.run.leave()
        self.run.actions.undo_patches()

    def _start_cleanup(self) -> None:
        self._steps, self._step, self._timeout_ns, self.is_cleaning_up = CLEANUP, 0, None, True

    # -- the scene's record

    def _touch(self) -> None:
        self.run.store.touch(self.run.kernel.now_ns, "scene", self._record)

    def _record(self) -> SceneRecord | None:
        if self._stopped:
            return None
        steps = self.scene.captions
        return SceneRecord(
            scene=self.scene.id, title=words(self.scene.title), state=self.state, steps=steps,
            step=steps if self.state == "done" else max(self._captions - 1, 0),
            say=words(self.caption.text) if self.caption is not None else None, show=self._focus, reason=self._reason,
            presented=self._presented, waits=self._waits_for_presenter,
            interrupted=self._interruption is not None,
        )
