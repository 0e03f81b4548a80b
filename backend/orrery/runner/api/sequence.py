"""A flow as a sequence diagram."""

from typing import Annotated
from weakref import WeakKeyDictionary

from pydantic import Field

from orrery.records.sequence import SequenceReply
from orrery.run.narration.sequence import Sequences
from orrery.runner.api.aids import need_shown_flow
from orrery.runner.live_run import LiveRun
from orrery.runner.refusals import unknown_flow
from orrery.runner.routes import Routes

routes = Routes()


known: WeakKeyDictionary[LiveRun, Sequences] = WeakKeyDictionary()


@routes.get("/sequence/{flow}")
def sequence(flow: int, live_run: LiveRun, after: Annotated[int, Field(ge=0)] = 0) -> SequenceReply:
    """The steps of a flow after an event (0: all)."""
    need_shown_flow(live_run, flow)
    sequences = known.get(live_run)
    if sequences is None:
        projections = live_run.projections
        sequences = known[live_run] = Sequences(
            live_run.kernel, live_run.history, projections.flows, projections.watch_requests, projections.outlines
        )
    try:
        return sequences.reply(flow, after)
    except KeyError:
        raise unknown_flow(flow) from None
