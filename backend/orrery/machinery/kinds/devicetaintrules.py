"""DeviceTaintRules: taints that an administrator puts on devices, besides those of their drivers."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from orrery.machinery.objects import Document, dig, name_of, put
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age, since
from orrery.machinery.validation import names, statuses
from orrery.machinery.validation.causes import by_rule, too_many
from orrery.machinery.validation.devices import driver, pool_name, taint
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import ALL_METADATA, Strategy

_MOST_CONDITIONS = 8


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    selector, given = (dig(obj, "spec", field, default=None) or {} for field in ("deviceSelector", "taint"))
    causes = driver(selector["driver"], "spec.deviceSelector.driver") if "driver" in selector else []
    if "pool" in selector:
        causes += pool_name(selector["pool"], "spec.deviceSelector.pool")
    if "device" in selector:
        causes += by_rule("spec.deviceSelector.device", selector["device"], names.label)
    return causes + taint(given, "spec.taint")


def _validate_status(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    count = len(dig(new, "status", "conditions", default=()))
    causes = statuses.common_conditions(new, old)
    return [*causes, too_many("status.conditions", count, _MOST_CONDITIONS)] if count > _MOST_CONDITIONS else causes


def _cells(rule: Mapping[str, Any], now_s: int) -> Cells:
    given = dig(rule, "spec", "taint", default={})
    texts = [given.get(field, "") for field in ("key", "value", "effect")]
    return [name_of(rule), *texts, since(given.get("timeAdded"), now_s), age(rule, now_s)]


_COLUMNS = (
    NAME,
    Column("Key", "The key of the taint."),
    Column("Value", "The value of the taint."),
    Column("Effect", "What happens to claims that do not tolerate it."),
    Column("TimeAdded", "How long the taint has had this effect."),
    AGE,
)


class DeviceTaintRuleStrategy(Strategy):
    """A change of the spec raises the generation."""

    generation_of = ("spec",)
    kept_by_status = ALL_METADATA

    def with_times(self, new: Document, old: Document | None, now: Callable[[], str]) -> Document:
        """``timeAdded`` says since when the taint has its effect, unless the client sets it."""
        given, stored = (dig(rule or {}, "spec", "taint", default={}) for rule in (new, old))
        outdated = given.get("effect") != stored.get("effect") and given.get("timeAdded") == stored.get("timeAdded")
        if given.get("timeAdded") and not outdated:
            return new
        return put(new, "spec", "taint", "timeAdded", value=now())


DEVICETAINTRULES = Resource(
    group="resource.k8s.io",
    version="v1",
    plural="devicetaintrules",
    singular="devicetaintrule",
    kind="DeviceTaintRule",
    namespaced=False,
    subresources=(status_of("DeviceTaintRule"),),
    validate=_validate,
    validate_status=_validate_status,
    columns=_COLUMNS,
    cells=_cells,
    strategy=DeviceTaintRuleStrategy,
)
