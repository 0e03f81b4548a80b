"""LimitRanges."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import Document, dig, meta, name_of
from orrery.machinery.policies.limit_ranges import CLAIM, POD, fill_item
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import NAME, Cells, Column
from orrery.machinery.validation import names
from orrery.machinery.validation.amounts import container_resource_name, overcommits, resource_name
from orrery.machinery.validation.causes import by_rule, duplicate, forbidden, invalid, required
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import round_amounts

# (the smaller amount, the larger one, their names in the message, the field that is wrong)
_ORDERS = (
    ("min", "max", "min value", "max value", "min"),
    ("min", "defaultRequest", "min value", "default request value", "defaultRequest"),
    ("defaultRequest", "max", "default request value", "max value", "defaultRequest"),
    ("defaultRequest", "default", "default request value", "default limit value", "defaultRequest"),
    ("min", "default", "min value", "default value", "default"),
    ("default", "max", "default value", "max value", "default"),
)
_AMOUNTS = ("max", "min", "default", "defaultRequest", "maxLimitRequestRatio")
_SHOWN = {("min", "default"): "min", ("default", "max"): "max"}  # where the value in the error is another field's


def _fill_defaults(limit_range: Document) -> None:
    for item in dig(limit_range, "spec", "limits", default=()):
        round_amounts(item, *_AMOUNTS)
        fill_item(item)


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    causes: list[StatusCause] = []
    seen: list[str] = []
    for index, item in enumerate(dig(obj, "spec", "limits", default=())):
        path, kind = f"spec.limits[{index}]", item.get("type") or ""
        causes += _type(kind, f"{path}.type")
        causes += [duplicate(f"{path}.type", kind)] if kind in seen else []
        seen.append(kind)
        causes += _item(item, kind, path) + _order(item, path)
    return causes


def _type(kind: str, path: str) -> list[StatusCause]:
    causes = by_rule(path, kind, names.qualified)
    if not causes and "/" not in kind and kind not in (POD, CLAIM, "Container"):
        causes.append(invalid(path, kind, "must be a standard limit type or fully qualified"))
    return causes


def _item(item: Mapping[str, Any], kind: str, path: str) -> list[StatusCause]:
    """Its resources, which are those of containers for Pods and containers."""
    rule = container_resource_name if kind in (POD, "Container") else resource_name
    causes: list[StatusCause] = []
    for field in _AMOUNTS:
        amounts = item.get(field) or {}
        if field == "maxLimitRequestRatio" and kind == CLAIM and not _bounds_storage(item):
            detail = "either minimum or maximum storage value is required, but neither was provided"
            causes.append(required(f"{path}.limits", detail))
        if kind == POD and field.startswith("default"):
            causes += [forbidden(f"{path}.{field}", "may not be specified when `type` is 'Pod'")] if amounts else []
            continue
        for name in amounts:
            causes += rule(name, f"{path}.{field}[{name}]")
    return causes


def _bounds_storage(item: Mapping[str, Any]) -> bool:
    return any("storage" in (item.get(bound) or ()) for bound in ("min", "max"))


def _order(item: Mapping[str, Any], path: str) -> list[StatusCause]:
    causes: list[StatusCause] = []
    given = {field: item.get(field) or {} for field in ("min", "max", "default", "defaultRequest")}
    ratios = item.get("maxLimitRequestRatio") or {}
    for name in dict.fromkeys(name for amounts in (*given.values(), ratios) for name in amounts):
        for small, large, one, other, field in _ORDERS if item.get("type") != POD else _ORDERS[:1]:
            least, most = given[small].get(name), given[large].get(name)
            if least is not None and most is not None and quantity.compare(least, most) > 0:
                shown = quantity.canonical(given[_SHOWN.get((small, large), field)][name])
                detail = f"{one} {quantity.canonical(least)} is greater than {other} {quantity.canonical(most)}"
                causes.append(invalid(f"{path}.{field}[{name}]", shown, detail))
        if name in ratios:
            lowest, highest = (given[bound].get(name) for bound in ("min", "max"))
            causes += _ratio(ratios[name], lowest, highest, f"{path}.maxLimitRequestRatio[{name}]")
        limit, request = given["default"].get(name), given["defaultRequest"].get(name)
        if not overcommits(name) and limit is not None and request is not None and quantity.compare(limit, request):
            shown = quantity.canonical(request)
            detail = f"default value {quantity.canonical(limit)} must equal to defaultRequest value {shown} in {name}"
            causes.append(invalid(f"{path}.defaultRequest[{name}]", shown, detail))
    return causes


def _ratio(ratio: Any, least: Any, most: Any, field: str) -> list[StatusCause]:
    shown = quantity.canonical(ratio)
    causes = [] if quantity.compare(ratio, 1) >= 0 else [invalid(field, shown, f"ratio {shown} is less than 1")]
    if least is None or most is None or not quantity.milli(least):
        return causes
    largest = quantity.milli(most) / quantity.milli(least)
    if quantity.milli(ratio) / 1000 > largest:
        causes.append(invalid(field, shown, f"ratio {shown} is greater than max/min = {largest:f}"))
    return causes


def _cells(limit_range: Mapping[str, Any], now_s: int) -> Cells:
    return [name_of(limit_range), meta(limit_range).get("creationTimestamp", "")]


LIMITRANGES = Resource(
    group="",
    version="v1",
    plural="limitranges",
    singular="limitrange",
    kind="LimitRange",
    namespaced=True,
    short_names=("limits",),
    defaults=_fill_defaults,
    validate=_validate,
    columns=(NAME, Column("Created At", "When it was created.")),
    cells=_cells,
)
