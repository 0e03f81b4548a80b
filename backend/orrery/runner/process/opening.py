"""Answers the call "open": brings a run to the last instant in its folder (`run_folder`)."""

import logging
import sys
from collections.abc import Callable, Generator
from contextlib import closing
from itertools import islice
from time import monotonic
from typing import Any

from orrery.kernel.localized import error_message
from orrery.run.documents import ReplayResult, RunDocument
from orrery.run.release import release
from orrery.runner.process.attempts import carry_over
from orrery.runner.process.calls import OpenCall
from orrery.runner.process.live_run import LiveRun
from orrery.runner.process.protocol import RunSettings
from orrery.runner.storage.recording_files import Recorder
from orrery.runner.storage.run_folder import NEAR_END_NS, Position, RunFolder
from orrery.runner.storage.unsaved_actions import UnsavedActions
from orrery.scheduler.custom.loading import keep
from orrery.teaching.exercises.exercise_run import BEGIN, COPY

REPLAY_S = 0.1  # computing time between two reports of progress

log = logging.getLogger("orrery.run")


class RunOpening:
    """Opens a folder with a run that has reached some of its instants already, or else with one from `boot`."""

    def __init__(
        self, call: OpenCall, folder: RunFolder, run: LiveRun | None, boot: Callable[[RunDocument], LiveRun]
    ) -> None:
        for name, source in call.arguments["plugins"]:
            keep(name, source)
        self.call, self._settings = call, RunSettings(*call.arguments["settings"])
        self.folder = folder
        if unsaved := call.arguments.get("unsaved"):
            folder.keep_unsaved(UnsavedActions(*unsaved))
        self.document = folder.outline_with_placements()
        self._is_recorded = folder.has_recording()
        is_earlier = self._is_recorded and self.document.version != release()
        self._earlier_ns = self.document.until_ns if is_earlier else folder.header().earlier_ns
        # The number of inputs before the recording, which begins with an attempt, or with its copy.
        self._unshown = 0 if self._is_recorded else folder.place_of_last(BEGIN, COPY)
        self.run = run or boot(self.document)
        self.run.kernel.choices.until_ns = self.document.to_restore().restored_until_ns  # a fork ends it earlier
        if run is None and not self._is_recorded and not self._unshown:
            self.run.batches.record(Recorder(folder.recording))
        self._position = folder.position() or Position(0, 0, paused=False)
        mode: Any = self._position.mode or call.arguments["pace"]
        self.run.id, self.run.pace.mode, self.run.pace.factor = folder.id, mode, self._position.factor
        self.run.configure(self._settings._replace(ends_s=0.0))  # an exam that is over would refuse its own inputs

    def replay(self, tell: Callable[[str, Any], object], flush: Callable[[], object]) -> Generator[None]:
        """Replays the folder's inputs, and yields after each report of progress. An error ends this process."""
        begun_ns, from_steps = self.run.begun_ns, self.run.kernel.steps
        is_near_end, report_s = False, monotonic() + REPLAY_S
        try:
            with closing(self._repeat()) as instants:
                for reached_ns in instants:
                    if not is_near_end and reached_ns >= self.document.until_ns - NEAR_END_NS:
                        is_near_end = True
                        tell("near-end", None)  # the next step may end this process
                        flush()
                    if monotonic() >= report_s:
                        tell("progress", self._progress(begun_ns, from_steps))
                        yield
                        report_s = monotonic() + REPLAY_S
        except Exception as error:
            if not self.folder.is_deleted:
                log.error("The run could not be replayed.", exc_info=error)
                tell("error", None)
            self.call.fail(str(error_message(error)))
            flush()
            sys.exit(1)

    def continue_run(self) -> None:
        """Lets the run record and play as it did before, now that it has reached its last instant."""
        if self._is_recorded:
            recorder = Recorder(self.folder.recording, until_ns=self.run.kernel.now_ns, earlier_ns=self._earlier_ns)
            self.run.batches.continue_recording(recorder)
        self.folder.end_first_recording()
        self.run.pace.paused = self._position.paused

    def finish(self) -> dict[str, object]:
        """Gives an attempt its earlier help and its deadline. Returns the call's result."""
        run = self.run
        carry_over(run, self.call.arguments["help"])
        run.configure(self._settings)
        return {
            "earlier_ns": self._earlier_ns, "lost": self.folder.journal().lost,
            "id": run.id, "now_ns": run.kernel.now_ns, "begun_ns": run.begun_ns,
            "replayed": ReplayResult.of(run.kernel).model_dump_json(), "saved_digest": self.document.digest,
        }

    def _repeat(self) -> Generator[int]:
        run, document, taken = self.run, self.document, len(self.run.kernel.inbox.inputs)
        left = self.folder.inputs(taken)
        if before := list(islice(left, max(0, self._unshown - taken))):
            yield from run.replay(before, before[-1].time_ns, before[-1].steps, sending=False)
        if self._unshown:
            run.batches.record(Recorder(self.folder.recording))
        yield from run.replay(left, document.until_ns, document.until_steps or None, sending=not self._is_recorded)

    def _progress(self, begun_ns: int, from_steps: int) -> float:
        """The share of the replay that is done. Steps say more about the work than time does, if they are known."""
        kernel, document = self.run.kernel, self.document
        if document.until_steps <= kernel.steps:
            return (kernel.now_ns - begun_ns) / max(1, document.until_ns - begun_ns)
        return (kernel.steps - from_steps) / (document.until_steps - from_steps)
