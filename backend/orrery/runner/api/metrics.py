"""Time series for the charts."""

from typing import Annotated

from pydantic import Field

from orrery.records.metrics import MetricsReply
from orrery.runner.api.hidden_setup import shown_from_ns
from orrery.runner.api.routes import Routes
from orrery.runner.process.live_run import LiveRun

routes = Routes()


@routes.get("/metrics")
def metrics(
    live_run: LiveRun,
    from_ns: Annotated[int, Field(ge=0)] = 0,
    to_ns: Annotated[int | None, Field(ge=0)] = None,
    points: Annotated[int, Field(ge=10, le=1_000)] = 300,
) -> MetricsReply:
    """Returns the time series of the page's charts.

    `from_ns`: The start of the period.
    `to_ns`: The end of the period. The default is now.
    `points`: Roughly the largest number of points in a series.
    """
    from_ns = max(from_ns, shown_from_ns(live_run))
    return live_run.projections.metrics.between(from_ns, live_run.kernel.now_ns if to_ns is None else to_ns, points)
