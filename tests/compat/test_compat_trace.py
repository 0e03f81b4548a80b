"""The format of trace files does not change, and rewording messages or renaming classes does not change a digest."""

import dataclasses
import sys
from collections.abc import Iterator, Mapping
from pathlib import Path

import pytest
from every_input import digest

from orrery.kernel import Part, TraceEvent

pytestmark = pytest.mark.integration

HERE = Path(__file__).parent
STAMP = ["id", "time_ns", "flow", "parent", "source"]

# Each type of event with its fields. Some may be added; none may be changed or removed, since programs read them.
FORMAT = HERE / "trace-format.txt"


def known(kind: type[TraceEvent] = TraceEvent) -> Iterator[type[TraceEvent]]:
    """Every type of event that the simulation traces."""
    for each in kind.__subclasses__():
        if each.__module__.startswith("orrery.") and "__slots__" in vars(each):
            yield each
        yield from known(each)


def test_event_types_and_fields_match_the_released_trace_format() -> None:
    found = {}
    for each in known():
        names = [field.name for field in dataclasses.fields(each)]
        assert names[:5] == STAMP
        found[each.TYPE] = " ".join([each.TYPE, *names[5:]])
    assert "\n".join(found[name] for name in sorted(found)) == FORMAT.read_text().strip()


@pytest.fixture(scope="module")
def usual() -> str:
    return digest()


def test_reading_the_digest_during_a_run_does_not_change_it(usual: str) -> None:
    """What is in an event must not change later, because events are encoded some time after they happen."""
    assert digest(lambda trace: trace.subscribe(lambda _: trace.digest())) == usual


def test_rewording_messages_does_not_change_the_digest(usual: str, monkeypatch: pytest.MonkeyPatch) -> None:
    said = sys.modules["orrery.kernel.localized"]
    fill = said.fill

    def reworded(form: str, parts: Mapping[str, Part]) -> str:
        return f"In other words: {fill(form, parts)}"

    monkeypatch.setattr(said, "fill", reworded)
    assert digest() == usual


def test_renaming_classes_does_not_change_the_digest(usual: str) -> None:
    names: dict[type, str] = {}
    for name, module in list(sys.modules.items()):
        if name.startswith("orrery."):
            own = [each for each in vars(module).values() if isinstance(each, type) and each.__module__ == name]
            names |= {each: each.__name__ for each in own}
    try:
        for each, name in names.items():
            each.__name__ = f"Renamed{name}"
        assert digest() == usual
    finally:
        for each, name in names.items():
            each.__name__ = name
