"""Invalid fields that keep a Pod from being scheduled. An API server would have rejected it."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.encoding.lenient import WrongValue
from orrery.machinery.validation.pods import pod_spec
from orrery.scheduler.state.nodeinfo import PodInfo

MAX_PROBLEMS = 3
MAX_CHARACTERS = 60
_WANTED = {
    "array": "a list", "object": "an object", "string": "a text", "boolean": "true or false",
    "integer": "a whole number", "IntOrString": "a whole number or a string",
    "Quantity": "a quantity, such as 500m, 2 or 1Gi", "Time": "a time, such as 2026-05-01T12:00:00Z",
    "MicroTime": "a time, such as 2026-05-01T12:00:00.000000Z",
}
_WISHES = re.compile(r"spec\.(affinity|tolerations|topologySpreadConstraints)\b|.*\.hostPort$")
_SENSELESS = re.compile(
    r'Unsupported value: (?!"":)|'
    r'Invalid value: (?!"":|0:).*: (not a valid selector operator|must be (in the range|between|greater))'
)
"""Invalid values that are present. Missing ones are accepted."""


def wrong_value_text(wrong: WrongValue) -> str:
    """An invalid value, and what the field accepts."""
    value, wanted = wrong.value, _WANTED.get(wrong.wanted, f"of type {wrong.wanted}")
    if wrong.wanted == "integer" and type(value) is int:
        wanted = "a smaller number"
    shown = json.dumps(value, ensure_ascii=False, default=str)
    if len(shown) > MAX_CHARACTERS:
        shown = f"{shown[:MAX_CHARACTERS]}..."
    return f"{wrong.path}: Invalid value: {shown}: must be {wanted}"


def problems_of(pod: PodInfo, wrong_values: Sequence[str] = (), *, strict: bool = True) -> list[str]:
    """One sentence for each of the first invalid fields. ``wrong_values``: those that were dropped when the Pod was
    read; ``strict``: include fields that an API server validates but a scheduler could ignore."""
    found = list(dict.fromkeys([
        *wrong_values, *_amounts(pod.spec), *_spreads(pod.spec), *(_validated(pod.spec) if strict else ()),
    ]))
    return found[:MAX_PROBLEMS] + ([f"and {len(found) - MAX_PROBLEMS} more"] if len(found) > MAX_PROBLEMS else [])


def _amounts(spec: Mapping[str, Any]) -> Iterator[str]:
    for group in ("containers", "initContainers"):
        for index, container in enumerate(spec.get(group) or ()):
            requests = (container.get("resources") or {}).get("requests") or {}
            yield from _negative(requests, f"spec.{group}[{index}].resources.requests")
    yield from _negative((spec.get("resources") or {}).get("requests") or {}, "spec.resources.requests")
    yield from _negative(spec.get("overhead") or {}, "spec.overhead")


def _negative(amounts: Mapping[str, Any], field: str) -> Iterator[str]:
    for name, amount in amounts.items():
        if quantity.nano(amount) < 0:
            yield f'{field}[{name}]: Invalid value: "{amount}": must be greater than or equal to 0'


def _spreads(spec: Mapping[str, Any]) -> Iterator[str]:
    for index, each in enumerate(spec.get("topologySpreadConstraints") or ()):
        field = f"spec.topologySpreadConstraints[{index}]"
        for name in ("maxSkew", "minDomains"):
            value = each.get(name)
            if value is not None and value <= 0:
                yield f"{field}.{name}: Invalid value: {value}: must be greater than zero"


def _validated(spec: Mapping[str, Any]) -> Iterator[str]:
    """Values such as an unknown operator, a weight of -5 or a port of 99999999."""
    for cause in pod_spec(spec, "spec"):
        if _WISHES.match(cause.field) and _SENSELESS.match(cause.message):
            yield f"{cause.field}: {cause.message}"
