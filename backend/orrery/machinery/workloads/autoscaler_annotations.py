"""Metrics and behavior of an autoscaler in the forms that the annotations of autoscaling/v1 have.

There a metric's source is flat: ``metric.name`` is ``metricName``, ``target.averageValue`` is ``targetAverageValue``.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Document, dig, put

# For each source, its fields in version 1 and in version 2. "%" is "target" in a spec and "current" in a status.
_AVERAGE = {"%AverageValue": "%.averageValue"}
_RESOURCE = {"name": "name", "%AverageUtilization": "%.averageUtilization", **_AVERAGE}
_FIELDS = {
    "object": {
        "target": "describedObject", "metricName": "metric.name", "%Value": "%.value", "selector": "metric.selector",
        "averageValue": "%.averageValue",
    },
    "pods": {"metricName": "metric.name", **_AVERAGE, "selector": "metric.selector"},
    "resource": _RESOURCE,
    "containerResource": {**_RESOURCE, "container": "container"},
    "external": {"metricName": "metric.name", "metricSelector": "metric.selector", "%Value": "%.value", **_AVERAGE},
}
_TARGET_TYPES = {"averageUtilization": "Utilization", "averageValue": "AverageValue", "value": "Value"}
_RULES = ("stabilizationWindowSeconds", "selectPolicy", "policies", "tolerance")


def flat_metric(metric: Mapping[str, Any], side: str) -> Document:
    """A metric of version 2 in the form of version 1. ``side`` is "target" or "current"."""
    flat: Document = {"type": metric.get("type", "")}
    for source, fields in _FIELDS.items():
        if metric.get(source) is not None:
            values = {
                old.replace("%", side): dig(metric[source], *new.replace("%", side).split("."))
                for old, new in fields.items()
            }
            flat[source] = {name: value for name, value in values.items() if value is not None}
    return flat


def nested_metric(flat: Any, side: str) -> Any:
    """The reverse of `flat_metric`, for any JSON value. The types of the result are not checked."""
    if not isinstance(flat, dict):
        return flat
    metric: Document = {"type": flat.get("type")}
    for source, fields in _FIELDS.items():
        if not isinstance(given := flat.get(source), dict):
            continue
        made: Document = {side: {}}
        for old, new in fields.items():
            if (value := given.get(old.replace("%", side))) is not None:
                made = put(made, *new.replace("%", side).split("."), value=value)
        if side == "target":
            kind = next((kind for field, kind in _TARGET_TYPES.items() if field in made[side]), "AverageValue")
            made[side] = {"type": kind, **made[side]}
        metric[source] = made
    return metric


def go_behavior(behavior: Mapping[str, Any]) -> Any:
    """The behavior with all its fields, under their names in Go."""
    whole = {
        direction: behavior.get(direction) and {field: behavior[direction].get(field) for field in _RULES}
        for direction in ("scaleUp", "scaleDown")
    }
    return renamed(whole, capital=True)


def renamed(value: Any, *, capital: bool, depth: int = 4) -> Any:
    """A behavior whose field names begin with a capital letter, or with a small one."""
    if depth and isinstance(value, list):
        return [renamed(item, capital=capital, depth=depth - 1) for item in value]
    if not depth or not isinstance(value, dict):
        return value
    return {
        (key[:1].upper() if capital else key[:1].lower()) + key[1:]: renamed(item, capital=capital, depth=depth - 1)
        for key, item in value.items()
    }
