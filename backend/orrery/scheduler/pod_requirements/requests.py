"""The resources that a Pod requests and that a node has.

Amounts are integers by resource name: thousandths of a core for ``cpu``, whole units (bytes, devices) for others.
Source: Kubernetes ``component-helpers/resource/helpers.go`` (PodRequests) and the documentation page "Init Containers",
section "Resource sharing within containers".
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import Document

Amounts = dict[str, int]

CPU = "cpu"
MEMORY = "memory"
EPHEMERAL_STORAGE = "ephemeral-storage"
PODS = "pods"

# The assumed requests of containers without any, for scores only, so that such containers spread over nodes
# (kube-scheduler ``util/pod_resources.go``).
DEFAULT_CPU_MILLI = 100
DEFAULT_MEMORY_BYTES = 200 * 1024 * 1024
NONZERO_DEFAULTS: Amounts = {CPU: DEFAULT_CPU_MILLI, MEMORY: DEFAULT_MEMORY_BYTES}


def amount_of(name: str, text: str | int | float) -> int:
    return quantity.milli(text) if name == CPU else quantity.units(text)


def is_scalar(name: str) -> bool:
    """Whether it is an extended resource, huge pages or attachable volumes, which are counted in whole units."""
    return "/" in name or name.startswith(("hugepages-", "attachable-volumes-"))


def amounts(resource_list: Mapping[str, Any] | None) -> Amounts:
    """A ResourceList as integers, without resources that the scheduler ignores."""
    if not resource_list:
        return {}
    return {
        name: amount_of(name, text)
        for name, text in resource_list.items()
        if name in (CPU, MEMORY, EPHEMERAL_STORAGE, PODS) or is_scalar(name)
    }


def add(into: Amounts, more: Mapping[str, int]) -> None:
    """Add ``more`` to ``into``, name by name."""
    for name, amount in more.items():
        into[name] = into.get(name, 0) + amount


def subtract(into: Amounts, less: Mapping[str, int]) -> None:
    """Take ``less`` from ``into``, name by name."""
    for name, amount in less.items():
        into[name] = into.get(name, 0) - amount


def _raise_to(into: Amounts, other: Mapping[str, int]) -> None:
    for name, amount in other.items():
        if amount > into.get(name, 0):
            into[name] = amount


def pod_requests(spec: Document, defaults: Mapping[str, int] | None = None, *, field: str = "requests") -> Amounts:
    """The most that a Pod needs at one time.

    Containers run together and are summed. Init containers run one after the other, so the largest counts; a sidecar
    (``restartPolicy: Always``) keeps running and adds to all that follow. Pod-level requests replace the sum; overhead
    is added. ``defaults`` replace missing requests of containers. ``field``: "limits" adds up the limits instead.
    """
    total: Amounts = {}
    for container in spec.get("containers") or ():
        add(total, _container(container, defaults, field))
    sidecars: Amounts = {}
    peak: Amounts = {}
    for container in spec.get("initContainers") or ():
        asked = dict(_container(container, defaults, field))
        if container.get("restartPolicy") == "Always":
            add(total, asked)
            add(sidecars, asked)
            asked = dict(sidecars)
        else:
            add(asked, sidecars)
        _raise_to(peak, asked)
    _raise_to(total, peak)
    pod_level = amounts((spec.get("resources") or {}).get(field))
    total.update({name: amount for name, amount in pod_level.items() if name in (CPU, MEMORY) or "hugepages-" in name})
    add(total, amounts(spec.get("overhead")))
    total.pop(PODS, None)
    return total


def during_resize(spec: Document, status: Document) -> Document:
    """The spec during a resize: the highest of requested, allocated and actual resources counts
    (``component-helpers/resource``, UseStatusResources)."""
    given = {
        each.get("name"): [each.get("allocatedResources"), (each.get("resources") or {}).get("requests")]
        for each in status.get("containerStatuses") or () if each.get("allocatedResources") or each.get("resources")
    }
    if not given:
        return spec
    return {**spec, "containers": [
        _raised(each, given[each["name"]]) if each.get("name") in given else each
        for each in spec.get("containers") or ()
    ]}


def _raised(container: Document, others: list[Mapping[str, Any] | None]) -> Document:
    resources = container.get("resources") or {}
    most = dict(resources.get("requests") or {})
    for other in others:
        for name, text in (other or {}).items():
            if name not in most or amount_of(name, text) > amount_of(name, most[name]):
                most[name] = text
    return {**container, "resources": {**resources, "requests": most}}


def _container(container: Document, defaults: Mapping[str, int] | None, field: str) -> Amounts:
    asked = amounts((container.get("resources") or {}).get(field))
    return {**defaults, **asked} if defaults else asked
