"""Checks of ResourceSlices: the devices that a driver has, and where they are."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import Object
from orrery.machinery.validation import gated_devices, names
from orrery.machinery.validation.causes import by_rule, forbidden, invalid, named, required, too_long, unchanged
from orrery.machinery.validation.devices import (
    binding_conditions,
    driver,
    each,
    pool_name,
    qualified_name,
    repeated,
    skipped_operations,
    taint,
)
from orrery.machinery.validation.placement import node_selector
from orrery.machinery.wire import StatusCause

_PLACES = ("nodeName", "nodeSelector", "allNodes", "perDeviceNodeSelection")
_ONE_PLACE = "exactly one of `nodeName`, `nodeSelector`, `allNodes`, `perDeviceNodeSelection` is required"
_ONE_OF_DEVICE = (
    "exactly one of `nodeName`, `nodeSelector`, or `allNodes` is required when `perDeviceNodeSelection` is set to true "
    "in the ResourceSlice spec"
)
_NOT_OF_DEVICE = (
    "`nodeName`, `nodeSelector` and `allNodes` can only be set if `perDeviceNodeSelection` is set to true in the "
    "ResourceSlice spec"
)
_MAX_DEVICES, _MAX_SHARED = 128, 64
_MAX_ATTRIBUTES, _MAX_VALUES, _VALUE_LONGEST = 32, 48, 64
_LISTS = ("bools", "ints", "strings", "versions")
_MAX_COUNTER_SETS, _MAX_CONSUMED, _MAX_COUNTERS = 8, 2, 32
_MAX_TAINTS, _MAX_AMOUNTS = 16, 10
_VERSION = re.compile(
    r"(0|[1-9]\d*)\.(0|[1-9]\d*)\.(0|[1-9]\d*)"
    r"(-(0|[1-9]\d*|\d*[a-zA-Z-][0-9a-zA-Z-]*)(\.(0|[1-9]\d*|\d*[a-zA-Z-][0-9a-zA-Z-]*))*)?"
    r"(\+[0-9a-zA-Z-]+(\.[0-9a-zA-Z-]+)*)?",
    re.ASCII,
)


def check(obj: Object) -> list[StatusCause]:
    """Validates a ResourceSlice."""
    spec = obj.get("spec") or {}
    devices = spec.get("devices") or ()
    causes = driver(spec.get("driver") or "", "spec.driver") + _pool(spec.get("pool") or {})
    places, found = _places(spec, "spec", _PLACES, "must be either unset or set to a non-empty string")
    causes += found
    if not places:
        causes.append(required("spec", _ONE_PLACE))
    elif len(places) > 1:
        causes.append(invalid("spec", f"{{{', '.join(places)}}}", f"{_ONE_PLACE}, but multiple fields are set"))
    if spec.get("sharedCounters") is not None and spec.get("devices") is not None:
        causes.append(invalid("spec", "", "only one of `sharedCounters` or `devices` is allowed"))

    def device(one: Object, path: str) -> list[StatusCause]:
        return _device(one, path, own_place=bool(spec.get("perDeviceNodeSelection")))

    shared = any(one.get("taints") or one.get("consumesCounters") or _lists(one) for one in devices)
    causes += each(devices, "spec.devices", _MAX_SHARED if shared else _MAX_DEVICES, device, key="name")
    causes += each(spec.get("sharedCounters"), "spec.sharedCounters", _MAX_COUNTER_SETS, _counter_set, key="name")
    return causes + gated_devices.partition_type(spec) + skipped_operations(spec, "spec")


def changes(new: Object, old: Object) -> list[StatusCause]:
    """A slice stays with its driver, pool and node."""
    return unchanged(new, old, "spec.pool.name", "spec.driver", "spec.nodeName")


def _pool(pool: Object) -> list[StatusCause]:
    name, count, generation = pool.get("name") or "", pool.get("resourceSliceCount", 0), pool.get("generation", 0)
    causes = pool_name(name, "spec.pool.name")
    if count <= 0:
        causes.append(invalid("spec.pool.resourceSliceCount", count, "must be greater than zero"))
    if generation < 0:
        causes.append(invalid("spec.pool.generation", generation, "must be greater than or equal to zero"))
    return causes


def _places(given: Object, path: str, fields: Sequence[str], no_name: str) -> tuple[list[str], list[StatusCause]]:
    """Which fields say where devices are, and what is wrong with them."""
    used: list[str] = []
    causes: list[StatusCause] = []
    for field in fields:
        value, where = given.get(field), f"{path}.{field}"
        if value is None:
            continue
        if field == "nodeSelector":
            causes += node_selector(value, where)
            terms = value.get("nodeSelectorTerms") or ()
            if path == "spec" and len(terms) != 1:
                detail = "must have exactly one node selector term"
                causes.append(invalid(f"{where}.nodeSelectorTerms", terms, detail))
        elif not value:
            detail = no_name if field == "nodeName" else "must be either unset or set to true"
            causes.append(invalid(where, value, detail))
            continue
        elif field == "nodeName":
            causes += by_rule(where, value, names.subdomain)
        used.append(f"`{field}`")
    return used, causes


def _device(device: Object, path: str, *, own_place: bool) -> list[StatusCause]:
    attributes, capacity = device.get("attributes") or {}, device.get("capacity") or {}
    causes = by_rule(f"{path}.name", device.get("name") or "", names.label)
    if len(attributes) + len(capacity) > _MAX_ATTRIBUTES:
        detail = f"the total number of attributes and capacities must not exceed {_MAX_ATTRIBUTES}"
        causes.append(invalid(path, len(attributes) + len(capacity), detail))
    count = len(attributes) + sum(len(values) - 1 for values in _lists(device))
    if count > _MAX_VALUES:
        causes.append(invalid(path, count, f"the total number of attribute values must not exceed {_MAX_VALUES}"))
    for name, value in attributes.items():
        causes += qualified_name(name, f"{path}.attributes") + _attribute(value, f"{path}.attributes[{name}]")
    for name, value in capacity.items():
        causes += qualified_name(name, f"{path}.capacity")
        causes += _capacity(value, f"{path}.capacity[{name}]", shared=bool(device.get("allowMultipleAllocations")))
    causes += each(device.get("taints"), f"{path}.taints", _MAX_TAINTS, taint)
    causes += each(device.get("consumesCounters"), f"{path}.consumesCounters", _MAX_CONSUMED, _consumed, "counterSet")
    causes += _place_of(device, path, own_place=own_place) + binding_conditions(device, path)
    return causes + gated_devices.node_resources(device, path)


def _lists(device: Object) -> list[Sequence[Any]]:
    """The values of those attributes that are lists."""
    return [one[field] for one in (device.get("attributes") or {}).values() for field in _LISTS if one.get(field)]


def _place_of(device: Object, path: str, *, own_place: bool) -> list[StatusCause]:
    if not own_place:
        used = any(device.get(field) is not None for field in _PLACES[:3])
        return [invalid(path, None, _NOT_OF_DEVICE)] if used else []
    places, causes = _places(device, path, _PLACES[:3], "must not be empty")
    if len(places) == 1:
        return causes
    if not places:
        return [*causes, required(path, _ONE_OF_DEVICE)]
    return [*causes, invalid(path, f"{{{', '.join(places)}}}", _ONE_OF_DEVICE)]


def _attribute(value: Object, path: str) -> list[StatusCause]:
    causes: list[StatusCause] = []
    for field in ("string", "version"):
        texts = {f"{path}.{field}": value[field]} if field in value else {}
        texts |= {f"{path}.{field}s[{index}]": text for index, text in enumerate(value.get(f"{field}s") or ())}
        for at, text in texts.items():
            if field == "version" and not _VERSION.fullmatch(text):
                causes.append(invalid(at, text, "must be a string compatible with semver.org spec 2.0.0"))
            causes += [too_long(at, _VALUE_LONGEST)] if len(text.encode()) > _VALUE_LONGEST else []
    return causes if len(value) == 1 else [*causes, invalid(path, value or "", "exactly one value must be specified")]


def _capacity(given: Object, path: str, *, shared: bool) -> list[StatusCause]:
    """An amount, and how much of it a claim may ask for."""
    policy, path = given.get("requestPolicy"), f"{path}.requestPolicy"
    if policy is None:
        return []
    if not shared:
        return [forbidden(path, "allowMultipleAllocations must be true")]
    values, span, usual = policy.get("validValues") or (), policy.get("validRange"), policy.get("default")
    if values and span is not None:
        detail = 'exactly one policy can be specified, cannot specify "validValues" and "validRange" at the same time'
        return [forbidden(path, detail)]
    if usual is None and (values or span is not None):
        return [required(f"{path}.default", f"required when {'validValues' if values else 'validRange'} is defined")]
    whole = given.get("value", 0)
    if values:
        return _options(values, usual, whole, f"{path}.validValues")
    return [] if span is None else _range(span, usual, whole, f"{path}.validRange")


def _options(values: Sequence[Any], usual: Any, whole: Any, path: str) -> list[StatusCause]:
    causes = [
        invalid(f"{path}[{index}]", quantity.canonical(value), "values must be sorted in ascending order")
        for index, value in enumerate(values) if index and quantity.compare(values[index - 1], value) > 0
    ]

    def option(value: Any, at: str) -> list[StatusCause]:
        if quantity.compare(value, whole) <= 0:
            return []
        detail = f"option is larger than capacity value: {quantity.canonical(whole)}"
        return [invalid(at, quantity.canonical(value), detail)]

    causes += each(values, path, _MAX_AMOUNTS, option) + repeated([quantity.canonical(value) for value in values], path)
    if any(quantity.compare(value, usual) == 0 for value in values):
        return causes
    detail = "default value is not valid according to the requestPolicy"
    return [*causes, invalid(path, quantity.canonical(usual), detail)]


def _range(span: Object, usual: Any, whole: Any, path: str) -> list[StatusCause]:
    least, most, step = span.get("min"), span.get("max"), span.get("step")
    if least is None:
        return [required(f"{path}.min", "required when validRange is defined")]
    checks = [
        ("min", least, least, whole, "min is larger than capacity value", whole),
        ("default", usual, least, usual, "default is less than min", least),
    ]
    if most is not None:
        checks += [
            ("max", least, least, most, "min is larger than max", most),
            ("max", most, most, whole, "max is larger than capacity value", whole),
            ("default", usual, usual, most, "default is more than max", most),
        ]
    causes = [
        invalid(f"{path}.{field}", quantity.canonical(shown), f"{detail}: {quantity.canonical(bound)}")
        for field, shown, small, large, detail, bound in checks if quantity.compare(small, large) > 0
    ]
    if step is None:
        return causes
    if quantity.nano(step) <= 0:
        return [*causes, invalid(f"{path}.step", quantity.canonical(step), "must be greater than zero")]
    if quantity.compare(first := quantity.add(least, step), whole) > 0:
        detail = f"one step {first} is larger than capacity value: {quantity.canonical(whole)}"
        causes.append(invalid(f"{path}.step", quantity.canonical(step), detail))
    negative = [
        invalid(f"{path}.{field}", quantity.canonical(value), "must be greater than or equal to 0")
        for field, value in (("default", usual), ("min", least), ("max", most or 0)) if quantity.nano(value) < 0
    ]
    if negative:
        return causes + negative
    for value in (usual, most):
        if value is not None and (quantity.nano(value) - quantity.nano(least)) % quantity.nano(step):
            detail = f"value is not a multiple of a given step ({quantity.canonical(step)}) from "
            detail += f"({quantity.canonical(least)})"
            causes.append(invalid(f"{path}.step", quantity.canonical(value), detail))
    return causes


def _consumed(counters: Object, path: str) -> list[StatusCause]:
    return named(f"{path}.counterSet", counters.get("counterSet") or "", names.label) + _counters(counters, path)


def _counter_set(counters: Object, path: str) -> list[StatusCause]:
    return named(f"{path}.name", counters.get("name") or "", names.label) + _counters(counters, path)


def _counters(given: Object, path: str) -> list[StatusCause]:
    counters, path = [*(given.get("counters") or ())], f"{path}.counters"
    if not counters:
        return [required(path)]
    return each(counters, path, _MAX_COUNTERS, lambda name, _: by_rule(path, name, names.label))
