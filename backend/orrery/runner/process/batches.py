"""Sends the changes of a run to its listeners in numbered batches, and records them."""

from collections.abc import Callable
from math import inf
from time import time_ns
from typing import NamedTuple

from orrery.records.frames import Batch, RecordSnapshot
from orrery.records.time import BranchView, Pace, PlaybackSegment, RunInfo
from orrery.run.frames import to_json
from orrery.run.record_store import Changes, view
from orrery.run.simulation import Simulation
from orrery.runner.storage.recording_files import Recorder

DIGEST_EVERY_S = 1.0


class SentBatch(NamedTuple):
    """A batch in the form in which it was sent."""

    seq: int
    text: bytes


class BatchSender:
    """Makes a run's batches and snapshots. A batch has the pace, the digest and the list of branches only if they have
    changed. Without a `recorder` the run's past cannot be shown."""

    def __init__(
        self, run: Simulation, info: Callable[[], RunInfo], pace: Callable[[], Pace], clock: Callable[[], float],
    ) -> None:
        self._kernel, self._store, self._info, self._pace, self._clock = run.kernel, run.store, info, pace, clock
        self.listeners: list[Callable[[SentBatch], object]] = []
        self.recorder: Recorder | None = None
        self.first_seq = self.seq = 0  # the number that this process began with, and that of the last batch
        self._sent_pace: Pace | None = None
        self._digest, self._digest_at_s = "", -inf
        self._branches: tuple[BranchView, ...] = ()
        self._branches_changed = False

    def announce(self, branches: tuple[BranchView, ...]) -> None:
        self._branches, self._branches_changed = branches, True

    def send(self, segment: PlaybackSegment) -> None:
        self._send(self._store.drain(), segment)

    def send_rest(self, *, polls: bool = True) -> None:
        """Sends what has changed since the last segment, if anything has."""
        changes = self._store.drain(polls=polls)
        has_content = changes.changes or changes.messages or changes.outcomes or changes.marks
        if has_content or self._branches_changed or self._sent_pace != self._pace():
            self._send(changes)

    def snapshot(self) -> RecordSnapshot:
        if changes := self._store.settle():  # the other viewers need them too
            self._send(Changes(changes=changes))
        return self._state(self._pace()).model_copy(update={
            "marks": tuple(self._store.marks), "branches": self._branches,
        })

    # -- the recording

    def record(self, recorder: Recorder) -> None:
        self.recorder = recorder
        self.begin_chapter()

    def continue_recording(self, recorder: Recorder) -> None:
        """Records from now on, with numbers after all those of an earlier process of this run."""
        self.seq = self.first_seq = time_ns() // 1_000_000
        self.record(recorder)

    def begin_chapter(self) -> None:
        if self.recorder is not None:
            self._store.settle()
            state = self._state(self._pace().model_copy(update={"waiting_requests": 0}))
            self.recorder.begin(self._kernel.now_ns, to_json(state, self._store.guard))

    def release(self) -> None:
        """Leaves the recording's files to another process."""
        if self.recorder is not None:
            self.recorder.release()
            self.recorder = None

    def _state(self, pace: Pace) -> RecordSnapshot:
        return RecordSnapshot(
            seq=self.seq, run=self._info(), now_ns=self._kernel.now_ns, records=tuple(self._store.records.values()),
            messages=tuple(view(event) for event in self._store.in_flight.values()), marks=(), pace=pace,
        )

    def _send(self, changes: Changes, segment: PlaybackSegment | None = None) -> None:
        pace, now_ns = self._pace(), self._kernel.now_ns
        self.seq += 1
        batch = Batch(
            seq=self.seq, stretch=segment or PlaybackSegment(from_ns=now_ns, to_ns=now_ns, wall_ms=0.0),
            changes=tuple(changes.changes), messages=tuple(changes.messages),
            outcomes=tuple(changes.outcomes),
            marks=tuple(changes.marks), pace=pace if pace != self._sent_pace else None, digest=self._new_digest(),
            branches=self._branches if self._branches_changed else None,
        )
        self._sent_pace, self._branches_changed = pace, False
        sent = SentBatch(self.seq, to_json(batch, self._store.guard))
        for listener in list(self.listeners):
            listener(sent)
        if self.recorder is not None:
            self.recorder.add(batch.stretch.to_ns, sent.text)
            if self.recorder.is_due:
                self.begin_chapter()

    def _new_digest(self) -> str | None:
        if self._clock() - self._digest_at_s < DIGEST_EVERY_S:
            return None
        earlier, self._digest, self._digest_at_s = self._digest, self._kernel.trace.digest()[:12], self._clock()
        return self._digest if self._digest != earlier else None
