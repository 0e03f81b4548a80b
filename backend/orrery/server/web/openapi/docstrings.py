"""Reads the description of a route from its handler's docstring."""

import inspect
import re
from typing import NamedTuple

_ENTRY = re.compile(r"^(?:`(\w+)`|(\d{3})): (.+(?:\n +.+)*)", re.MULTILINE)  # its further lines are indented


class Description(NamedTuple):
    """`details` is Markdown. `parameters` and `statuses` say what each of them means."""

    summary: str
    details: str
    parameters: dict[str, str]
    statuses: dict[int, str]


def description_of(handler: object) -> Description:
    text = inspect.getdoc(handler) or ""
    entries = [(name, status, " ".join(meaning.split())) for name, status, meaning in _ENTRY.findall(text)]
    summary, _, details = _ENTRY.sub("", text).partition("\n\n")
    return Description(
        " ".join(summary.split()), details.strip(), {name: meaning for name, _, meaning in entries if name},
        {int(status): meaning for _, status, meaning in entries if status},
    )
