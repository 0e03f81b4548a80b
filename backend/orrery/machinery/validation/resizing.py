"""What may change when a Pod is resized (``ValidatePodResize``): CPU and memory, if its quality of service stays."""

from __future__ import annotations

from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import Object, annotations_of, dig
from orrery.machinery.validation.causes import forbidden, invalid
from orrery.machinery.validation.pod_annotations import MIRROR
from orrery.machinery.wire import StatusCause
from orrery.machinery.workloads.pod_resources import OF_PODS, qos_class

_GROUPS = ("containers", "initContainers")
_KINDS = ("requests", "limits")
_ONLY = "only cpu and memory resources"


def check(new: Object, old: Object) -> list[StatusCause]:
    """Validates an update through a Pod's ``resize`` subresource."""
    if MIRROR in annotations_of(old):
        return [forbidden("[]", "static pods cannot be resized")]
    if dig(old, "spec", "os", "name") == "windows":
        return [forbidden("[]", "windows pods cannot be resized")]
    fresh, stored = new.get("spec") or {}, old.get("spec") or {}
    causes = []
    if qos_class(new) != qos_class(old):
        causes.append(invalid("spec", qos_class(old), "Pod QOS Class may not change as a result of resizing"))
    if not _can_resize(old):
        causes.append(forbidden("spec", "Pod running on node without support for resize"))
    causes += _of_whole_pod(fresh.get("resources"), stored.get("resources"))
    moved = [cause for group in _GROUPS for cause in _moved(fresh.get(group) or [], stored.get(group) or [], group)]
    if moved:
        return causes + moved
    pairs = {group: list(zip(fresh.get(group) or (), stored.get(group) or (), strict=True)) for group in _GROUPS}
    for group in reversed(_GROUPS):
        for index, (container, before) in enumerate(pairs[group]):
            path = f"spec.{group}[{index}].resources"
            causes += _removed(container.get("resources") or {}, before.get("resources") or {}, path, "resource")
    for container, before in pairs["containers"]:
        if _without_amounts(container) != _without_amounts(before):
            causes.append(forbidden("spec", f"{_ONLY} are mutable"))
    for index, (container, before) in enumerate(pairs["initContainers"]):
        causes += _of_init_container(container, before, f"spec.initContainers[{index}]")
    return causes


def _can_resize(pod: Object) -> bool:
    """A kubelet that supports it reports the resources of running containers."""
    statuses = dig(pod, "status", "containerStatuses", default=())
    running = [each for each in statuses if dig(each, "state", "running") is not None]
    return not running or running[0].get("resources") is not None


def _of_whole_pod(new: Object | None, old: Object | None) -> list[StatusCause]:
    if old is not None and new is None:
        return [forbidden("spec.resources", "pod-level resources cannot be removed")]
    causes = _removed(new or {}, old or {}, "spec.resources", "pod-level resource")
    if _others(new or {}) != _others(old or {}):
        causes.append(forbidden("spec", f"{_ONLY} are mutable at pod-level"))
    return causes


def _moved(new: list[Object], old: list[Object], group: str) -> list[StatusCause]:
    if len(new) != len(old):
        return [forbidden(f"spec.{group}", f"{group} may not be added or removed on resize")]
    return [
        forbidden(f"spec.{group}[{index}].name", f"{group} may not be renamed or reordered on resize")
        for index, (one, other) in enumerate(zip(new, old, strict=True)) if one.get("name") != other.get("name")
    ]


def _removed(new: Object, old: Object, path: str, what: str) -> list[StatusCause]:
    return [
        forbidden(f"{path}.{kind}", f"{what} {kind} cannot be removed")
        for kind in _KINDS if set(old.get(kind) or ()) - set(new.get(kind) or ())
    ]


def _of_init_container(new: Object, old: Object, path: str) -> list[StatusCause]:
    causes = []
    if _without_amounts(new) != _without_amounts(old):
        causes.append(forbidden(path, f"{_ONLY} for init or sidecar containers are mutable"))
    if new != old and new.get("restartPolicy") != "Always":
        detail = "non-sidecar init containers with a resize policy of RestartContainer cannot be resized"
        policies = [each.get("restartPolicy") for each in new.get("resizePolicy") or ()]
        causes += [forbidden(path, detail) for policy in policies if policy == "RestartContainer"]
    return causes


def _without_amounts(container: Object) -> dict[str, Any]:
    """A container without its CPU and memory."""
    return {**container, "resources": _others(container.get("resources") or {})}


def _others(resources: Object) -> dict[str, Any]:
    kept = {
        kind: {name: quantity.nano(each) for name, each in (resources.get(kind) or {}).items() if name not in OF_PODS}
        for kind in _KINDS
    }
    return {**kept, "claims": resources.get("claims") or []}
