"""Checks of the fields in ResourceSlices that exist only while their feature gate is on (``writing.gated_fields``)."""

from __future__ import annotations

from orrery.machinery import quantity
from orrery.machinery.objects import Object
from orrery.machinery.validation.causes import invalid, not_found, required
from orrery.machinery.validation.devices import full_name, qualified_name
from orrery.machinery.wire import StatusCause


def partition_type(spec: Object) -> list[StatusCause]:
    """Every device that consumes counters has the attribute that the slice names, as a string."""
    name, path = spec.get("partitionTypeAttribute"), "spec.partitionTypeAttribute"
    if name is None:
        return []
    partitions = [(index, one) for index, one in enumerate(spec.get("devices") or ()) if one.get("consumesCounters")]
    if not partitions:
        return [invalid(path, name, "may only be set on a slice which declares devices that consume counters")]
    causes = full_name(name, path)
    for index, device in () if causes else partitions:
        attributes, at = device.get("attributes") or {}, f"spec.devices[{index}].attributes[{name}]"
        value = attributes.get(name, attributes.get(name.removeprefix(f"{spec.get('driver')}/")))
        if value is None:
            why = "device consumes counters and `partitionTypeAttribute` names this attribute, so it must be set"
            causes.append(required(at, why))
        elif value.get("string") is None:
            why = "must be a string value because `partitionTypeAttribute` names this attribute"
            causes.append(invalid(at, value, why))
    return causes


def node_resources(device: Object, path: str) -> list[StatusCause]:
    """How much of a node's CPU and memory a device takes."""
    causes: list[StatusCause] = []
    for name, taken in (device.get("nodeAllocatableResources") or {}).items():
        at = f"{path}.nodeAllocatableResources[{name}]"
        if name not in ("cpu", "memory") and not name.startswith("hugepages-"):
            causes.append(invalid(at, name, "must be a node allocatable resource name"))
        mapping, overhead = taken.get("mapping"), taken.get("overhead")
        if mapping is None and overhead is None:
            causes.append(required(at, "at least one of mapping or overhead must be set"))
        causes += [] if mapping is None else _mapping(mapping, f"{at}.mapping", device.get("capacity") or {})
        causes += [] if overhead is None else _overhead(overhead, f"{at}.overhead")
    return causes


def _mapping(mapping: Object, path: str, capacity: Object) -> list[StatusCause]:
    key, at, causes = mapping.get("capacityKey"), f"{path}.capacityKey", list[StatusCause]()
    if key == "":
        causes.append(invalid(at, "", "capacityKey must not be an empty string"))
    elif key is not None:
        causes += qualified_name(key, at) or ([] if key in capacity else [not_found(at, key)])
    for needed, given in (("capacityMultiplier", "capacityKey"), ("capacityKey", "capacityMultiplier")):
        if given in mapping and needed not in mapping:
            causes.append(required(f"{path}.{needed}", f"{needed} is required when {given} is set"))
    return causes + [
        invalid(f"{path}.{field}", quantity.canonical(mapping[field]), "must be positive")
        for field in ("capacityMultiplier", "deviceMultiplier") if quantity.nano(mapping.get(field, 1)) <= 0
    ]


def _overhead(overhead: Object, path: str) -> list[StatusCause]:
    if not overhead:
        return [invalid(path, "", "at least one of perPod or perContainer must be set")]
    return [
        invalid(f"{path}.{field}", quantity.canonical(overhead[field]), "must be non-negative")
        for field in ("perPod", "perContainer") if quantity.nano(overhead.get(field, 0)) < 0
    ]
