"""DeviceTaintRules: taints that an administrator puts on devices, besides those of their drivers."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import dig
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.strategy import Strategy
from orrery.machinery.tolerations import NO_EXECUTE, NO_SCHEDULE
from orrery.machinery.validation import names, statuses
from orrery.machinery.validation.causes import by_rule, not_supported, required, too_many
from orrery.machinery.validation.devices import driver
from orrery.machinery.wire import StatusCause

_MOST_CONDITIONS = 8
_EFFECTS = (NO_EXECUTE, NO_SCHEDULE, "None")


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    selector, taint = (dig(obj, "spec", field, default=None) or {} for field in ("deviceSelector", "taint"))
    causes = driver(selector["driver"], "spec.deviceSelector.driver") if "driver" in selector else []
    if "device" in selector:
        causes += by_rule("spec.deviceSelector.device", selector["device"], names.label)
    key, effect = str(taint.get("key") or ""), taint.get("effect")
    causes += by_rule("spec.taint.key", key, names.qualified) if key else [required("spec.taint.key")]
    if not effect:
        causes.append(required("spec.taint.effect"))
    elif effect not in _EFFECTS:
        causes.append(not_supported("spec.taint.effect", effect, _EFFECTS))
    return causes


def _validate_status(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    count = len(dig(new, "status", "conditions", default=()))
    causes = statuses.common_conditions(new, old)
    return [*causes, too_many("status.conditions", count, _MOST_CONDITIONS)] if count > _MOST_CONDITIONS else causes


class DeviceTaintRuleStrategy(Strategy):
    """A change of the spec raises the generation."""

    generation_of = ("spec",)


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
    strategy=DeviceTaintRuleStrategy,
)
