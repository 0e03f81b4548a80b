"""One event, or one flow, in detail."""

from copy import deepcopy
from typing import Annotated

from pydantic import Field

from orrery.kernel import localized
from orrery.records.event_details import EventView, FlowReply
from orrery.records.record_locks import EVENT_FIELDS, blank_fields
from orrery.run.facts.messages.flows import flow_from_events
from orrery.runner.api.hidden_setup import need_shown, need_shown_flow, shown_from_ns
from orrery.runner.api.routes import Routes
from orrery.runner.process.live_run import LiveRun
from orrery.runner.refusals import Refusal, unknown_flow

routes = Routes()


@routes.get("/event/{number}")
def event(number: int, live_run: LiveRun, near: Annotated[int | None, Field(ge=0)] = None) -> EventView:
    """Returns a trace event with its causes and effects.

    `number`: The event's number.
    `near`: Only this many of the nearest causes, and their origin.
    403: This belongs to an exercise's setup, which is still hidden.
    404: The event is no longer in the recording, or has not happened yet.
    """
    found = live_run.history.explain(number, near)
    if found is None:
        missing = localized("event {number} is no longer in the recording or has not happened yet", number=number)
        raise Refusal(404, missing, "event")
    need_shown(live_run, found.t_ns)
    causes = tuple(each for each in found.causes if each.t_ns >= shown_from_ns(live_run))
    fields = deepcopy(found.fields)
    blank_fields(fields, EVENT_FIELDS.get(found.type, ()), live_run.exercise.closed)
    return found.model_copy(update={"causes": causes, "fields": fields})


@routes.get("/flow/{number}")
def flow(number: int, live_run: LiveRun) -> FlowReply:
    """Returns a flow and its steps in order.

    `number`: The flow's number, which an action or a fault returns.
    403: This belongs to an exercise's setup, which is still hidden.
    404: The flow is no longer in the recording, or has not started yet.
    """
    need_shown_flow(live_run, number)
    events = live_run.history.flow_events(number)
    record = live_run.projections.flows.record(number) or flow_from_events(events)
    if record is None:
        raise unknown_flow(number)
    return FlowReply(flow=record, steps=tuple(map(live_run.history.brief, events)))
