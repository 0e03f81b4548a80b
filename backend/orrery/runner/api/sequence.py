"""A flow as a sequence diagram."""

from typing import Annotated

from pydantic import Field

from orrery.records.sequence import SequenceReply
from orrery.runner.api.hidden_setup import need_shown_flow
from orrery.runner.api.routes import Routes
from orrery.runner.process.live_run import LiveRun
from orrery.runner.refusals import unknown_flow

routes = Routes()


@routes.get("/sequence/{flow}")
def sequence(flow: int, live_run: LiveRun, after: Annotated[int, Field(ge=0)] = 0) -> SequenceReply:
    """Returns a flow as a sequence diagram.

    `flow`: The flow's number, which an action or a fault returns.
    `after`: Only the steps after this event.
    403: This belongs to an exercise's setup, which is still hidden.
    404: The flow is no longer in the recording, or has not started yet.
    """
    need_shown_flow(live_run, flow)
    try:
        return live_run.sequences.reply(flow, after)
    except KeyError:
        raise unknown_flow(flow) from None
