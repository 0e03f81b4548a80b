"""Plays an open run in real time: makes its frames, writes its journal, and tells the server what has changed."""

from collections.abc import Callable
from time import monotonic
from typing import Any

from orrery.kernel import SECOND
from orrery.runner.process.batches import SentBatch
from orrery.runner.process.calls import OpenCall
from orrery.runner.process.frame_times import FRAME_S, FrameWork
from orrery.runner.process.live_run import LiveRun
from orrery.runner.process.pipe import RunPipe
from orrery.runner.process.side_fork import SideFork
from orrery.runner.process.side_replay import SideReplay
from orrery.runner.storage.journal import Journal
from orrery.runner.storage.placement_file import PlacementWriter
from orrery.runner.storage.run_folder import Position
from orrery.teaching.exercises.progress import progress_of
from orrery.teaching.exercises.side_work import DueWork, due_work, has_due_work, take_result

IDLE_S = 0.25  # between two frames while the clock is paused
LATEST_S = 0.075  # a frame that is later does not cover the rest, so that a laptop that slept does not jump ahead


class PlayingRun:
    """A run that has reached its last instant, so that people can act in it. `tell` sends news through the pipe."""

    def __init__(
        self, run: LiveRun, journal: Journal, placements: PlacementWriter, pipe: RunPipe,
        tell: Callable[[str, Any], object],
    ) -> None:
        self.run, self._journal, self._placements, self._pipe, self._tell = run, journal, placements, pipe, tell
        placements.flush()  # before the server notes that this release has opened the run
        self._last_s = monotonic()
        self._announced_s = FRAME_S  # the time until the next frame, as the last one has told the pages
        self._work = FrameWork()  # of the last frame
        self._told: dict[str, object] = {"problem": ""}
        self._side_work: SideFork | SideReplay | None = None
        self._side_call: OpenCall
        self._has_asked_for_side_work = False
        run.kernel.inbox.on_input = journal.add
        run.batches.listeners.append(self._tell_batch)

    def wait_s(self) -> float:
        run = self.run
        if run.is_poked or (run.runs_ahead and not run.clock.is_held):
            return 0.0
        between_s = run.frames.frame_s if run.pace.running and self._is_awake else IDLE_S
        left_s, next_s = between_s - (monotonic() - self._last_s), run.timers.next_s()
        return max(0.0, left_s if next_s is None else min(left_s, next_s))

    def step(self) -> None:
        run = self.run
        run.timers.run_due()
        if self._side_work is not None and (result := self._side_work.result()) is not None:
            self._side_work = None
            take_result(run.exercise, result)
            run.poke()
            self._side_call.end()
        if run.take_poke() or monotonic() - self._last_s >= run.frames.frame_s or run.runs_ahead:
            self._make_frame()
        self._journal.flush()
        self._tell_unsaved()
        self._placements.flush()
        recorder = run.batches.recorder
        self._tell_change("problem", self._journal.problem or (recorder.problem if recorder is not None else ""))

    def do_side_work(self, call: OpenCall, start: Callable[[LiveRun, DueWork], SideFork | SideReplay] | None) -> None:
        """Does the work that is due, in the process that `start` returns or else here. The call ends afterwards."""
        self._has_asked_for_side_work = False
        work = due_work(self.run.exercise)
        if work is not None and start is not None:
            self._side_work, self._side_call = start(self.run, work), call
            return
        if work is not None:
            take_result(self.run.exercise, work(self.run.exercise))
        call.end()

    def tell_state(self) -> str:
        """Tells the server the run's time, its digest and etcd's members. Returns the whole digest."""
        digest = self.run.kernel.trace.digest()
        self._tell_change("state", [self.run.kernel.now_ns, digest[:12], self.run.etcd_members()])
        return digest

    def tell_attempt(self) -> None:
        """Tells the server the attempt's progress, and asks for a turn if side work is due."""
        exercise = self.run.exercise
        self._tell_allowed()
        if exercise.attempt is not None:
            self._tell_change("attempt", progress_of(exercise.attempt).model_dump_json())
        if self._side_work is None and not self._has_asked_for_side_work and has_due_work(exercise):
            self._has_asked_for_side_work = True
            self._tell("side-work", None)

    def release(self) -> None:
        """Leaves the journal and the side work to the process that this one was copied from."""
        self._journal.release()
        if isinstance(self._side_work, SideFork):
            self._side_work.close()

    def close(self) -> None:
        self._journal.close()
        self._tell_unsaved()

    @property
    def _is_awake(self) -> bool:
        return self.run.is_needed and not self._pipe.is_busy

    def _tell_unsaved(self) -> None:
        if (unsaved := self._journal.take_unsaved()) is not None:
            self._tell("unsaved", unsaved)

    def _make_frame(self) -> None:
        run, kernel, pace, now_s = self.run, self.run.kernel, self.run.pace, monotonic()
        if run.clock.is_held or not (pace.running and self._is_awake):
            run.frames.stop()
        if run.clock.is_held:
            run.batches.send_rest()
        elif self._is_awake:
            self._play(now_s - self._last_s)
        self._last_s, digest = now_s, self.tell_state()
        self.tell_attempt()
        self._journal.reach(Position(kernel.now_ns, kernel.steps, pace.mode, pace.paused, pace.factor, digest))

    def _play(self, real_s: float) -> None:
        run, pace, frames = self.run, self.run.pace, self.run.frames
        begin_s, begin_ns, covered_s = monotonic(), run.kernel.now_ns, min(real_s, self._announced_s + LATEST_S)
        if pace.running:
            chosen_rate = pace.factor if pace.mode == "real-time" else min(pace.factor, 1)
            frames.note(self._work._replace(real_s=real_s), chosen_rate)
        if not pace.is_calm or run.player is not None:
            frames.wake()
        self._announced_s = frames.frame_s
        run.store.guard.call_always("a frame", run.play, covered_s, otherwise=None)
        self._work = FrameWork(0.0, monotonic() - begin_s, (run.kernel.now_ns - begin_ns) / SECOND)

    def _tell_batch(self, batch: SentBatch) -> None:
        self._tell_allowed()  # the server must know of an aid before a page does
        self.tell_state()  # and of an instant, or it would refuse a branch from there
        self._tell("batch", batch)

    def _tell_allowed(self) -> None:
        if (attempt := self.run.exercise.attempt) is not None:
            self._tell_change("allowed", attempt.allowed)

    def _tell_change(self, name: str, data: object) -> None:
        if data != self._told.get(name):
            self._told[name] = data
            self._tell(name, data)
