"""Every type of trace event has a title, and every event of a busy run can be explained."""

import importlib
import pkgutil

import pytest
from terminal_client import default_run

import orrery
from orrery.kernel import MessageReceived, MessageSent, TraceEvent
from orrery.records.base import DisplayText, Words
from orrery.run.events.history import EventHistory
from orrery.run.events.titles import TITLES, title
from orrery.teaching.scenes import SCENES, run_headless

pytestmark = pytest.mark.integration


def event_types(of: type[TraceEvent] = TraceEvent) -> list[type[TraceEvent]]:
    for module in pkgutil.walk_packages(orrery.__path__, "orrery."):
        if module.name.endswith(".events"):
            importlib.import_module(module.name)
    # A dataclass with slots replaces its original class, which may still be among the subclasses.
    return [kind for kind in of.__subclasses__() if "TYPE" in vars(kind) and kind.__module__.startswith("orrery.")]


def is_short(text: DisplayText) -> bool:
    """Whether the text is present and short in each language."""
    return all(0 < len(one) <= 160 for one in ((text.en, text.ko) if isinstance(text, Words) else (text,)))


def test_every_type_of_event_has_its_own_title() -> None:
    untitled = [k.__name__ for k in event_types() if k not in TITLES and k not in (MessageSent, MessageReceived)]
    assert untitled == []


def test_every_event_of_a_busy_run_has_a_title_and_an_explanation() -> None:
    world = default_run()
    recorder = EventHistory(world.kernel)
    seen: dict[type[TraceEvent], DisplayText] = {}

    def look(event: TraceEvent) -> None:
        if not isinstance(event, MessageReceived | MessageSent):
            seen[type(event)] = title(event)

    world.kernel.trace.subscribe(look)
    run_headless(SCENES["worker-crash"], world)
    assert len(seen) > 15 and all(is_short(text) for text in seen.values())
    numbers = [event.id for event in recorder.forwards(0, quiet=True)][::50]
    for number in numbers:
        told = recorder.explain(number)
        assert told is not None and told.title and told.event == number
