"""Settings that a program accepts although their effect is not simulated. Log, terminal and page all name them."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from orrery.kernel import LocalizedText, Process, TraceEvent, event, localized

MOST_NAMED = 12
MAX_NAME = 100


@event("SettingsIgnored")
class SettingsIgnored(TraceEvent):
    """All that a program ignores now. In a container, it has that one's id and Pod, and the runtime is the source."""

    program: str
    names: list[str]
    pod: str = ""
    container_id: str = ""


def printable(text: str) -> str:
    """Users write the names of settings, so these may hold any character."""
    return "".join(filter(str.isprintable, text))


def ignored_line(program: str, names: Iterable[str]) -> LocalizedText:
    return localized(
        "{program} ignores these settings (not simulated, or misspelt): {names}",
        program=program,
        names=", ".join(names),
    )


def shown_names(names: Iterable[str]) -> list[str]:
    """Each once, and short enough for a line."""
    found = [*dict.fromkeys(printable(name[:MAX_NAME]) for name in names)]
    return found[:MOST_NAMED] + ["…"] * (len(found) > MOST_NAMED)


def report_ignored(process: Process, names: Iterable[str]) -> None:
    """For a component, once after its start."""
    if shown := shown_names(names):
        process.emit(SettingsIgnored(program=process.name, names=shown), follow=False)


def other_fields(section: Any, followed: str, prefix: str = "") -> Iterator[str]:
    """The fields of a part of a configuration that have a value, apart from the followed ones."""
    if isinstance(section, Mapping):
        yield from (f"{prefix}{name}" for name, value in section.items() if value and name not in followed.split())
