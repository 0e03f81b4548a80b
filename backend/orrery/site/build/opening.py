"""The recording that a site shows until its cluster is live: the first seconds of the same cluster."""

import orjson

from orrery.kernel import DEFAULT_EPOCH_S
from orrery.run.documents import RunDocument
from orrery.run.frames import to_json
from orrery.runner.process.demo import begin_with_shop
from orrery.runner.process.live_run import LiveRun
from orrery.runner.process.run_clock import RunClock

SECONDS = 20
FRAME_S = 0.1


def opening(document: RunDocument, *, demo: bool = False) -> bytes:
    """JSON: the frames of the page's websocket in steps of `frame_ms`. The first step has a snapshot, whose run has no
    id. Raises BootFailure."""
    run = LiveRun(document.seed, document.cluster(), epoch_s=DEFAULT_EPOCH_S, clock=RunClock(held=True))
    run.id = ""
    if demo:
        begin_with_shop(run)
    run.audience.count_viewers(1)
    run.pace.play()
    steps = [[to_json(run.snapshot(), run.store.guard).decode()]]
    run.batches.listeners.append(lambda batch: steps[-1].append(batch.text.decode()))
    for _ in range(round(SECONDS / FRAME_S)):
        run.tick(FRAME_S)
        steps.append([])
    return orjson.dumps({"frame_ms": round(FRAME_S * 1000), "steps": steps})
