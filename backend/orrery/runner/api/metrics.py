"""Time series for the charts."""

from typing import Annotated

from pydantic import Field

from orrery.records.metrics import MetricsReply
from orrery.runner.api.aids import shown_from_ns
from orrery.runner.live_run import LiveRun
from orrery.runner.routes import Routes

routes = Routes()


@routes.get("/metrics")
def metrics(
    live_run: LiveRun,
    from_ns: Annotated[int, Field(ge=0)] = 0,
    to_ns: Annotated[int | None, Field(ge=0)] = None,
    points: Annotated[int, Field(ge=10, le=1_000)] = 300,
) -> MetricsReply:
    """Every series from `from_ns` to `to_ns` (default: now), in about `points` steps at most."""
    from_ns = max(from_ns, shown_from_ns(live_run))
    return live_run.projections.metrics.between(from_ns, live_run.kernel.now_ns if to_ns is None else to_ns, points)
