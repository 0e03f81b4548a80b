"""What ``kubectl get`` prints for custom resources: the columns of ``additionalPrinterColumns``."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from orrery.machinery.custom import paths
from orrery.machinery.encoding.go_json import compact_json
from orrery.machinery.objects import name_of
from orrery.machinery.serving.columns import NAME, Cells, Column, since

_AGE: dict[str, Any] = {"name": "Age", "type": "date", "jsonPath": ".metadata.creationTimestamp"}


def columns(given: Sequence[Mapping[str, Any]]) -> tuple[Column, ...]:
    """The name and the given columns, or the age."""
    return (NAME, *(
        Column(one["name"], one.get("description", ""), one["type"], one.get("format", ""), one.get("priority", 0))
        for one in given or (_AGE,)
    ))


def cells(given: Sequence[Mapping[str, Any]]) -> Callable[[Mapping[str, Any], int], Cells]:
    """The function that makes the cells of one object."""
    read = [(str(one["jsonPath"]), str(one["type"])) for one in given or (_AGE,)]
    return lambda obj, now_s: [name_of(obj), *(_cell(paths.first(obj, path), kind, now_s) for path, kind in read)]


def _cell(value: Any, kind: str, now_s: int) -> Any:
    """A value as its column shows it; None, an empty cell, if it has another type."""
    if value is None:
        return None
    if kind == "string":
        return value if isinstance(value, str) else compact_json(value)
    if kind == "boolean":
        return value if isinstance(value, bool) else None
    if kind == "date":
        try:
            return since(value, now_s) if isinstance(value, str) else None
        except ValueError:
            return "<invalid>"
    if isinstance(value, bool) or not isinstance(value, (int, float)):
        return None
    return int(value) if kind == "integer" else value
