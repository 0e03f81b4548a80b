"""The resources of a whole Pod, and its quality-of-service class (``k8s.io/component-helpers/resource``)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import Document, dig
from orrery.machinery.workloads import pod_specs

Amounts = dict[str, str]

HUGE = "hugepages-"
OF_PODS = ("cpu", "memory")


def is_of_pods(name: str) -> bool:
    """Whether a Pod can have this resource as a whole."""
    return name in OF_PODS or name.startswith(HUGE)


def with_whole(spec: Mapping[str, Any]) -> dict[str, Any]:
    """The spec of a Pod that says what it needs as a whole: what it leaves open follows from its containers
    (``DefaultPodLevelResources`` in ``pkg/api/pod``)."""
    whole = spec.get("resources") or {}
    limits, requests = (dict(whole.get(kind) or {}) for kind in ("limits", "requests"))
    if not limits and not requests:
        return dict(spec)
    allowed, asked = (of_containers(spec, kind) for kind in ("limits", "requests"))
    for name, amount in allowed.items():
        if name.startswith(HUGE) and name not in requests:
            limits.setdefault(name, amount)
    for source, names in ((asked, OF_PODS), (limits, tuple(filter(is_of_pods, limits)))):
        for name in names:
            if name in source:
                requests.setdefault(name, source[name])
    containers = [*(spec.get("initContainers") or ()), *(spec.get("containers") or ())]
    for name, amount in requests.items():
        if is_of_pods(name) and all(name in dig(each, "resources", "limits", default=()) for each in containers):
            limits.setdefault(name, max(amount, allowed.get(name, amount), key=quantity.nano))
    filled = {kind: amounts for kind, amounts in (("limits", limits), ("requests", requests)) if amounts}
    return {**spec, "resources": {**whole, **filled}}


def total(pod: Mapping[str, Any], field: str) -> Amounts:
    """The ``requests`` or ``limits`` of a Pod: its own or those of its containers, and the overhead."""
    spec = pod.get("spec") or {}
    found = {**of_containers(spec, field), **dig(spec, "resources", field, default={})}
    overhead = {
        name: amount for name, amount in (spec.get("overhead") or {}).items() if field == "requests" or name in found
    }
    return add(found, overhead)


def of_containers(spec: Mapping[str, Any], field: str) -> Amounts:
    """What the containers and sidecars need together, or the largest init container with the sidecars before it."""
    running: Amounts = {}
    largest: Amounts = {}
    for container in spec.get("initContainers") or ():
        own = dig(container, "resources", field, default={})
        if container.get("restartPolicy") == "Always":
            running = add(running, own)
            largest = _most(largest, running)
        else:
            largest = _most(largest, add(running, own))
    for container in spec.get("containers") or ():
        running = add(running, dig(container, "resources", field, default={}))
    return _most(running, largest)


def qos_class(pod: Mapping[str, Any]) -> str:
    """Guaranteed, Burstable or BestEffort (``pkg/apis/core/v1/helper/qos``): by the Pod's own resources if it has any,
    otherwise by its containers'."""
    return _qos_class(pod.get("spec") or {})


@pod_specs.once
def _qos_class(spec: Document) -> str:
    whole = spec.get("resources") or {}
    containers = (*(spec.get("initContainers") or ()), *(spec.get("containers") or ()))
    parts = [whole] if whole.get("requests") or whole.get("limits") else [c.get("resources") or {} for c in containers]
    requests, limits, guaranteed = dict[str, int](), dict[str, int](), True
    for part in parts:
        for name in OF_PODS:
            asked, limit = (quantity.nano((part.get(kind) or {}).get(name, 0)) for kind in ("requests", "limits"))
            if asked:
                requests[name] = requests.get(name, 0) + asked
            if limit:
                limits[name] = limits.get(name, 0) + limit
            guaranteed = guaranteed and bool(limit)
    if not requests and not limits:
        return "BestEffort"
    return "Guaranteed" if guaranteed and requests == limits else "Burstable"


def add(one: Mapping[str, Any], other: Mapping[str, Any]) -> Amounts:
    """The sum of two sets of amounts."""
    return {name: quantity.add(one.get(name, "0"), other.get(name, "0")) for name in (*one, *other)}


def _most(one: Mapping[str, Any], other: Mapping[str, Any]) -> Amounts:
    return {
        name: str(max(one.get(name, "0"), other.get(name, "0"), key=quantity.nano)) for name in (*one, *other)
    }
