"""Controls of the clock."""

from orrery.records.time import ControlRequest, Pace, RunInfo
from orrery.runner.live_run import LiveRun
from orrery.runner.routes import Routes

routes = Routes()


@routes.post("/control")
def control(request: ControlRequest, live_run: LiveRun) -> Pace:
    """Plays, pauses, steps, skips, or changes the pace."""
    live_run.control(request)
    return live_run.pace_view()


@routes.get("/info")
def info(live_run: LiveRun) -> RunInfo:
    """The run's seed, cluster and digest."""
    return live_run.info()
