"""All events, in pages."""

from typing import Annotated

from pydantic import Field

from orrery.machinery.resources import RESOURCES
from orrery.records.events import EventPage
from orrery.run.events.pages import MAX_ROWS, EventFilter, page
from orrery.runner.api.hidden_setup import shown_from_ns
from orrery.runner.api.routes import Routes
from orrery.runner.process.live_run import LiveRun

Words = Annotated[list[str], Field(max_length=40)]
Word = Annotated[str, Field(max_length=200)]
Number = Annotated[int | None, Field(ge=0)]


routes = Routes()


@routes.get("/events")
def events(
    live_run: LiveRun, protocol: Words = [], type: Words = [], component: Word = "", object: Word = "",  # noqa: B006
    flow: Annotated[int, Field(ge=0)] = 0, text: Word = "", from_ns: Annotated[int, Field(ge=0)] = 0,
    to_ns: Number = None, quiet: bool = False, before: Number = None, after: Number = None, at_ns: Number = None,
    limit: Annotated[int, Field(ge=1, le=MAX_ROWS)] = 200,
) -> EventPage:
    """Returns a page of trace events, by default the newest ones.

    `protocol`: Only messages of these protocols, such as "raft".
    `type`: Only events of these types.
    `component`: Only events of this host or component, such as "cp-1/etcd".
    `object`: Only events about the object with this name or id.
    `flow`: Only events of this flow.
    `text`: Only events that contain this text.
    `from_ns`: Only events from this instant on.
    `to_ns`: Only events up to this instant.
    `quiet`: Whether to include background events, such as heartbeats.
    `before`: Only those before this event number.
    `after`: Only those after this event number.
    `at_ns`: Only those before this instant.
    `limit`: The largest number of rows.
    """
    wanted = EventFilter(
        protocols=tuple(protocol), types=tuple(type), component=component, name=_name(object), flow=flow,
        text=text.strip(), from_ns=max(from_ns, shown_from_ns(live_run)), to_ns=to_ns, quiet=quiet,
    )
    return page(live_run.history, wanted, before=before, after=after, at_ns=at_ns, limit=limit)


def _name(given: str) -> str:
    """The name in `object/pods/default/web-1`, `pods/web-1` or `web-1`."""
    kind, _, name = given.strip().rpartition("/")
    known = not kind or kind.startswith("object/") or any(kind in (r.plural, r.singular) for r in RESOURCES)
    return name if known else given.strip()
