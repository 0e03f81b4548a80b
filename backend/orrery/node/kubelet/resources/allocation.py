"""The resources that a Pod has on its node. During a resize they differ from those in its spec (pure)."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import Document, dig, find_condition, meta
from orrery.machinery.workloads import pod_specs
from orrery.machinery.workloads.pod_resources import OF_PODS, total
from orrery.node.kubelet.view import Container, Pod, container_status, containers, init_containers

Resources = Mapping[str, Any]
Allocation = Mapping[str, Resources]
"""The ``resources`` of containers by name, and those of the whole Pod if it has its own."""

WHOLE_POD = ""  # in place of a container's name
RESIZE_CONDITIONS = ("PodResizePending", "PodResizeInProgress")  # they are removed when the resize is done
_KINDS = ("limits", "requests")


def resources_of(pod: Pod) -> Allocation:
    """The resources in the Pod's spec."""
    return _resources_of(pod.get("spec") or {})


@pod_specs.once
def _resources_of(spec: Document) -> Allocation:
    lasting = (*(spec.get("containers") or ()), *(spec.get("initContainers") or ()))
    found = {str(c["name"]): c.get("resources") or {} for c in lasting}
    return found | {WHOLE_POD: spec["resources"]} if spec.get("resources") else found


def reported_resources(pod: Pod) -> Allocation:
    """What the previous kubelet gave a Pod, according to its status; its spec if that was not being resized."""
    wanted, status, generation = resources_of(pod), pod.get("status") or {}, meta(pod).get("generation")
    is_known = status.get("observedGeneration", generation) == generation
    if is_known and not any(find_condition(pod, kind) for kind in RESIZE_CONDITIONS):
        return wanted
    found = {name: container_status(status, name).get("resources", own) for name, own in wanted.items()}
    if WHOLE_POD in wanted and (whole := status.get("resources")):  # there, the overhead has been added
        overhead = dig(pod, "spec", "overhead", default={})
        found[WHOLE_POD] = {
            kind: {name: quantity.subtract(whole[kind][name], overhead.get(name, "0"))
                   for name in wanted[WHOLE_POD][kind] if name in whole.get(kind, ())}
            for kind in _KINDS if kind in wanted[WHOLE_POD]
        }
    return found


def with_resources(pod: Pod, allocation: Allocation) -> Pod:
    """The Pod with these resources. Containers that are not named keep theirs."""
    if allocation == resources_of(pod):
        return pod

    def changed(container: Container) -> Container:
        name = container["name"]
        return {**container, "resources": allocation[name]} if name in allocation else container

    groups = {"containers": containers(pod), "initContainers": init_containers(pod)}
    spec = {key: value for key, value in pod["spec"].items() if key != "resources"}
    spec |= {key: [*map(changed, group)] for key, group in groups.items() if group}
    return {**pod, "spec": spec | ({"resources": allocation[WHOLE_POD]} if WHOLE_POD in allocation else {})}


def amounts_of(allocation: Allocation, name: str, resource: str) -> tuple[int, int]:
    """A container's limit, or else that of its Pod, and its request: bytes, or thousandths of a CPU; 0: none."""
    limit = dig(allocation, name, "limits", resource) or dig(allocation, WHOLE_POD, "limits", resource) or 0
    amount = quantity.milli if resource == "cpu" else quantity.units
    return amount(limit), amount(dig(allocation, name, "requests", resource, default=0))


def with_amounts(given: Allocation, wanted: Allocation, name: str, resource: str) -> Allocation:
    """What a container and its Pod have after one of their resources has been changed to the wanted amounts."""
    found = {}
    for key in (name, WHOLE_POD) if WHOLE_POD in wanted else (name,):
        own = {part: value for part, value in given.get(key, {}).items() if part not in _KINDS}
        for kind in _KINDS:
            amounts = {**dig(given, key, kind, default={}), resource: dig(wanted, key, kind, resource)}
            if kept := {each: text for each, text in amounts.items() if text is not None}:
                own[kind] = kept
        found[key] = own
    return found


def memory_limit_of(pod: Pod) -> int:
    """The limit of the Pod's control group; 0 unless the Pod or each of its containers has one."""
    is_limited = dig(pod, "spec", "resources", "limits", "memory") or all(
        dig(c, "resources", "limits", "memory") for c in (*init_containers(pod), *containers(pod))
    )
    return quantity.units(total(pod, "limits").get("memory", 0)) if is_limited else 0


def pod_level_status(pod: Pod, given: Allocation, *, is_running: bool) -> Mapping[str, Any]:
    """``resources`` and ``allocatedResources`` of a Pod's status. ``given``: what its containers still have instead of
    the allocated resources. Once it runs, the first shows only CPU, memory and what the Pod itself names."""
    found = _pod_level_statuses(pod.get("spec") or {})[is_running]
    if not given:
        return found
    actual = with_resources(pod, {**resources_of(pod), **given})
    return {**found, "resources": _pod_level_statuses(actual["spec"])[is_running]["resources"]}


@pod_specs.once
def _pod_level_statuses(spec: Document) -> tuple[Mapping[str, Any], Mapping[str, Any]]:
    every = {kind: amounts for kind in _KINDS if (amounts := total({"spec": spec}, kind))}
    running = {
        kind: kept for kind, amounts in every.items()
        if (kept := {name: text for name, text in amounts.items()
                     if name in OF_PODS or dig(spec, "resources", kind, name)})
    }
    allocated = {"allocatedResources": every["requests"]} if "requests" in every else {}
    return {"resources": every, **allocated}, {"resources": running, **allocated}
