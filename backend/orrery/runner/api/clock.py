"""Controls of the clock."""

from pydantic import Field

from orrery.kernel import SECOND
from orrery.records.base import Model
from orrery.records.time import ControlRequest, Pace, PlaybackSegment, RunInfo
from orrery.runner.api.routes import Routes
from orrery.runner.process.frame_times import FRAME_S
from orrery.runner.process.live_run import LiveRun

routes = Routes()


class ClockRequest(Model):
    """POST /api/clock. The limits keep the run's process free for other requests."""

    held: bool | None = None                          # whether real time passes only by `real_s`; None: as before
    real_s: float = Field(default=0, ge=0, le=0.25)   # to play at the current pace; it holds the clock
    virtual_s: float = Field(default=0, ge=0, le=10)  # to run as fast as possible, even while the run is paused


class ClockReading(Model):
    """How far the run has come."""

    now_ns: int
    is_paused: bool
    seq: int     # of its last batch
    inputs: int  # how many it has taken


@routes.post("/control")
def control(request: ControlRequest, live_run: LiveRun) -> Pace:
    """Plays, pauses, steps or skips the run, or changes its pace."""
    live_run.control(request)
    return live_run.pace_view()


@routes.post("/clock")
def move_clock(request: ClockRequest, live_run: LiveRun) -> ClockReading:
    """Holds or advances the run's clock, for Orrery's own tests.

    Unlike the other routes, this one may change in a later release.
    """
    kernel, batches = live_run.kernel, live_run.batches
    if request.held:
        live_run.clock.advance(0)
    for _ in range(round(request.real_s / FRAME_S)):
        live_run.tick(FRAME_S)
    end_ns = kernel.now_ns + round(request.virtual_s * SECOND)
    while (begin_ns := kernel.now_ns) < end_ns:
        kernel.run_until(min(end_ns, begin_ns + SECOND))
        batches.send(PlaybackSegment(from_ns=begin_ns, to_ns=kernel.now_ns, wall_ms=0.0))
    if request.held is False:
        live_run.clock.release()
    batches.send_rest()
    live_run.poke()
    return ClockReading(
        now_ns=kernel.now_ns, is_paused=not live_run.pace.running, seq=batches.seq, inputs=len(kernel.inbox.inputs)
    )


@routes.get("/info")
def info(live_run: LiveRun) -> RunInfo:
    """Returns the run's seed, cluster and digest."""
    return live_run.info()
