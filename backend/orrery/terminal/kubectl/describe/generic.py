"""The description of a kind for which kubectl has no own: all its fields, their names split into words."""

from __future__ import annotations

import re
from typing import Any

from orrery.machinery.objects import Object, labels_of
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.writer import PrefixWriter

_SKIPPED = (
    ".metadata.managedFields", ".metadata.name", ".metadata.namespace", ".metadata.labels", ".metadata.annotations",
)
_WORD = re.compile(r"[A-Z]{3,}[a-z]+|[A-Z]+(?![a-z])|[A-Z]?[a-z]+|[A-Z]+|\d+|.")
_ACRONYMS = ("API", "URL", "UID", "GUID")


async def describe_generic(context: DescribeContext, obj: Object) -> str:
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj)
    writer.labels("Labels", labels_of(obj))
    writer.annotations(obj)
    _content(writer, 0, obj, "")
    writer.events(events)
    return writer.text()


def _content(writer: PrefixWriter, level: int, content: Object, path: str) -> None:
    for field in sorted(content):
        value, here = content[field], f"{path}.{field}"
        if here in _SKIPPED:
            continue
        if isinstance(value, dict):
            writer.line(level, f"{label(field)}:")
            _content(writer, level + 1, value, here)
        elif isinstance(value, list):
            writer.line(level, f"{label(field)}:")
            for child in value:
                if isinstance(child, dict):
                    _content(writer, level + 1, child, here)
                else:
                    writer.line(level + 1, _printed(child))
        else:
            writer.line(level, f"{label(field)}:\t{_printed(value)}")


def _printed(value: Any) -> str:
    if isinstance(value, bool):
        return "true" if value else "false"
    return "<nil>" if value is None else str(value)


def label(field: str) -> str:
    """``creationTimestamp`` becomes ``Creation Timestamp``, ``uid`` ``UID``."""
    if not re.fullmatch(r"[A-Za-z-]+", field):
        return field
    words = []
    for word in _WORD.findall(field):
        if word.upper() in _ACRONYMS:
            words.append(word.upper())
        elif word.islower():
            words.append(word.title())
        else:
            words.append(word)
    return " ".join(words)
