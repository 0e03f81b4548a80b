"""A viewer of a live run that records every batch it is sent and controls how much real time passes."""

from collections.abc import Callable

import kube

from orrery.cluster import ClusterConfig, default_config
from orrery.kernel import DEFAULT_EPOCH_S, TraceEvent
from orrery.records.frames import Batch, RecordSnapshot
from orrery.records.time import ControlRequest
from orrery.runner.process.live_run import LiveRun
from orrery.runner.process.run_clock import RunClock

POD = kube.pod("solo")


class RunViewer:
    """A live run with one viewer, and every batch that the viewer was sent."""

    def __init__(self, seed: int = 7, config: ClusterConfig | None = None) -> None:
        self.live_run = LiveRun(seed, config or default_config(), epoch_s=DEFAULT_EPOCH_S, clock=RunClock(held=True))
        self.snapshot: RecordSnapshot = self.live_run.snapshot()
        self.batches: list[Batch] = []
        self.events: list[TraceEvent] = []
        self.live_run.audience.count_viewers(1)
        self.live_run.batches.listeners.append(lambda kept: self.batches.append(Batch.model_validate_json(kept.text)))
        self.live_run.kernel.trace.subscribe(self.events.append)

    def play(self, wall_s: float, frame_s: float = 0.025) -> None:
        for _ in range(round(wall_s / frame_s)):
            self.live_run.tick(frame_s)

    def play_until(self, reached: Callable[[], object], wall_s: float = 120.0) -> float:
        """Play until `reached()` is true, and return the wall-clock seconds that it took."""
        played_s = 0.0
        while not reached():
            assert played_s < wall_s, f"not reached within {wall_s} seconds of play"
            self.live_run.tick(0.025)
            played_s += 0.025
        return played_s

    def control(self, **request: object) -> None:
        self.live_run.control(ControlRequest.model_validate(request))

    def marks(self, kind: str) -> list[str]:
        return [mark.subject for mark in self.live_run.store.marks if mark.kind == kind]

    def record(self, record_id: str) -> dict[str, object]:
        self.live_run.store.settle()
        return self.live_run.store.records[record_id].model_dump()
