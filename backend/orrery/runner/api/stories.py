"""Stories: of a flow, and of why a thing is as it is."""

from typing import Annotated

from pydantic import Field

from orrery.kernel import localized
from orrery.records.event_details import EventBrief
from orrery.records.stories import Story
from orrery.run.narration.flows.flow_story import flow_story, messages_of
from orrery.runner.api.routes import Routes
from orrery.runner.process.live_run import LiveRun
from orrery.runner.refusals import Refusal, unknown_flow

Instant = Annotated[int | None, Field(ge=0)]

routes = Routes()


@routes.get("/story/flow/{number}")
def story_of_flow(number: int, live_run: LiveRun, at_ns: Instant = None) -> Story:
    """Returns the story of a flow: who did what, and when.

    `number`: The flow's number, which an action or a fault returns.
    404: The flow is no longer in the recording, or has not started yet.
    """
    story = flow_story(live_run.projections.causal.log, live_run.history, number, _instant(live_run, at_ns))
    if story is None:
        raise unknown_flow(number)
    return story


@routes.get("/story/why")
def why(live_run: LiveRun, subject: Annotated[str, Field(max_length=600)], at_ns: Instant = None) -> Story:
    """Explains why a Pod, a host, an object or a downtime is in its current state.

    `subject`: "pod:UID", "host:NAME", "object:ID" or "downtime:NUMBER".
    404: Nothing is known about the subject at that instant.
    """
    story = live_run.projections.why_at(_instant(live_run, at_ns)).about(subject)
    if story is None:
        raise Refusal(404, localized("Nothing is known about {subject} at this moment.", subject=subject), "subject")
    return story


@routes.get("/story/messages")
def messages(live_run: LiveRun, event: int, after: int = 0) -> list[EventBrief]:
    """Lists the messages behind one line of a story, oldest first.

    `event`: The line's field of the same name.
    `after`: The line's field of the same name.
    404: The messages are no longer in the recording.
    """
    found = messages_of(live_run.history, event, after)
    if found is None:
        raise Refusal(404, localized("This step's messages are no longer available."), "event")
    return found


def _instant(live_run: LiveRun, at_ns: int | None) -> int:
    return live_run.kernel.now_ns if at_ns is None else min(at_ns, live_run.kernel.now_ns)
