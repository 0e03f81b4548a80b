"""Fields that belong to feature gates: while a gate is off, the API server drops its fields from what clients send.

An update keeps them if the stored object has one of them already (``dropDisabledFields`` in Kubernetes).
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from functools import cache
from typing import TYPE_CHECKING, Any, NamedTuple

from orrery.machinery.objects import Document
from orrery.machinery.workloads import pod_specs

if TYPE_CHECKING:
    from orrery.machinery.resource import Resource

REMOVED = ""  # the gate of fields that no release has any more


class Gated(NamedTuple):
    """Fields that are dropped together. In a path, ``*`` is each item of a list or map, and ``a|b`` either field."""

    gate: str
    paths: tuple[str, ...]


_CONTAINERS = "containers|initContainers|ephemeralContainers.*"
_PROBES = f"{_CONTAINERS}.livenessProbe|readinessProbe|startupProbe"
_STATUSES = "containerStatuses|initContainerStatuses|ephemeralContainerStatuses.*"
_FILES = "secret|configMap|downwardAPI"
_SOURCES = "volumes.*.projected.sources.*"

_POD_SPEC = (
    Gated("AtomicWriteVolumeUserFields", (
        f"volumes.*.{_FILES}|projected.defaultUser", f"volumes.*.{_FILES}.items.*.user",
        f"{_SOURCES}.{_FILES}.items.*.user",
        f"{_SOURCES}.serviceAccountToken|clusterTrustBundle|podCertificate.user",
    )),
    Gated("ContainerStopSignals", (f"{_CONTAINERS}.lifecycle.stopSignal",)),
    Gated("EmptyDirVolumeMode", ("volumes.*.emptyDir.mode",)),
    Gated("EvictionRequestAPI", ("evictionResponders",)),
    Gated("GRPCContainerProbeTLS", (f"{_PROBES}.grpc.mode",)),
    Gated("GenericWorkload", ("schedulingGroup",)),
    Gated("H2CContainerProbe", (
        f"{_PROBES}.httpGet.protocol", f"{_CONTAINERS}.lifecycle.postStart|preStop.httpGet.protocol",
    )),
    Gated("VolumeBindMountOptions", (f"{_CONTAINERS}.volumeMounts.*.bindMountOptions",)),
)
_POD_STATUS = (
    Gated("CSIVolumeHealth", ("volumeHealth",)),
    Gated("DRANodeAllocatableResources", ("nodeAllocatableResourceClaimStatuses",)),
    Gated("ImageVolumeWithDigest", (f"{_STATUSES}.volumeMounts.*.volumeStatus",)),
)
_JOB = (Gated("WorkloadWithJob", ("scheduling",)),)
_DEVICE_CLAIM = (Gated("DRADerivedAttributes", (
    "devices.requests.*.exactly.derivedAttributes", "devices.requests.*.firstAvailable.*.derivedAttributes",
)),)


def _at(path: str, fields: tuple[Gated, ...]) -> tuple[Gated, ...]:
    return tuple(Gated(gate, tuple(f"{path}.{each}" for each in paths)) for gate, paths in fields)


_TEMPLATE = _at("spec.template.spec", _POD_SPEC)
_FIELDS: dict[str, tuple[Gated, ...]] = {
    "pods": (*_at("spec", _POD_SPEC), *_at("status", _POD_STATUS)),
    "podtemplates": _at("template.spec", _POD_SPEC),
    "replicationcontrollers": _TEMPLATE, "deployments.apps": _TEMPLATE, "replicasets.apps": _TEMPLATE,
    "daemonsets.apps": _TEMPLATE, "statefulsets.apps": _TEMPLATE,
    "jobs.batch": (*_at("spec", _JOB), *_TEMPLATE),
    "cronjobs.batch": (*_at("spec.jobTemplate.spec", _JOB), *_at("spec.jobTemplate", _TEMPLATE)),
    "nodes": (
        Gated("InPlacePodVerticalScalingSchedulerPreemption", ("spec.podPreemptionPolicy",)),
        Gated(REMOVED, ("spec.configSource",)), Gated(REMOVED, ("status.config",)),
    ),
    "persistentvolumeclaims": (Gated("CSIVolumeHealth", ("status.healthStatus",)),),
    "csinodes.storage.k8s.io": (Gated("CSIVolumeHealth", ("status.storageHealth",)),),
    "leases.coordination.k8s.io": (
        Gated("CoordinatedLeaderElection", ("spec.strategy",)),
        Gated("CoordinatedLeaderElection", ("spec.preferredHolder",)),
    ),
    "resourceclaims.resource.k8s.io": (
        *_at("spec", _DEVICE_CLAIM),
        Gated("DRAOptionalNodeOperations", ("status.allocation.devices.results.*.skipNodeOperations",)),
    ),
    "resourceclaimtemplates.resource.k8s.io": _at("spec.spec", _DEVICE_CLAIM),
    "resourceslices.resource.k8s.io": (
        Gated("DRADeviceCompatibilityGroups", ("spec.devices.*.consumesCounters.*.compatibilityGroups",)),
        Gated("DRAListTypeAttributes", ("spec.devices.*.attributes.*.bools|ints|strings|versions",)),
        Gated("DRANodeAllocatableResources", ("spec.devices.*.nodeAllocatableResources",)),
        Gated("DRAOptionalNodeOperations", ("spec.skipNodeOperations",)),
        Gated("DRAPartitionableDevicesType", ("spec.partitionTypeAttribute",)),
    ),
}
_VANISHING = ("lifecycle",)  # fields that go when nothing is left in them

GATES = frozenset(each.gate for fields in _FIELDS.values() for each in fields if each.gate)
"""The gates, all off by default, that decide about fields."""
BETA = frozenset(("CoordinatedLeaderElection", "GenericWorkload"))
"""Those that are beta; the others are alpha."""

Tree = dict[str, Any]  # what is at each step of the paths; at their ends, the number of the entry in the table


def without_disabled(
    resource: Resource, new: Document, old: Document | None, enabled: Collection[str] = ()
) -> Document:
    """What a client sent without the fields of gates that are off. ``old`` is the stored version, ``enabled`` are the
    gates that the server's flags turn on."""
    fields = _FIELDS.get(resource.group_resource)
    if fields is None or resource.custom is not None:
        return new
    tree = _tree(resource.group_resource)
    if resource.kind == "Pod":
        new = pod_specs.with_shared(new)
        used = _used_in_pod_spec(new.get("spec") or {})
        if new.get("status") and (old is None or new["status"] is not old.get("status")):
            used = used | _used({"status": new["status"]}, tree)
    else:
        used = _used(new, tree)
    dropped = {number for number in used if fields[number].gate not in enabled} if used else set()
    if dropped and old is not None:
        dropped.difference_update(_used(old, tree))
    return _without(new, tree, dropped) if dropped else new


@cache
def _tree(kind: str) -> Tree:
    tree: Tree = {}
    for number, fields in enumerate(_FIELDS[kind]):
        for path in fields.paths:
            *steps, last = path.split(".")
            places = [tree]
            for step in steps:
                places = [place.setdefault(name, {}) for place in places for name in step.split("|")]
            for place in places:
                place.update(dict.fromkeys(last.split("|"), number))
    return tree


@pod_specs.once
def _used_in_pod_spec(spec: Document) -> set[int]:
    return _used(spec, _tree("pods")["spec"])


def _used(value: Any, tree: Tree) -> set[int]:
    """The numbers of the entries that have a field in the value."""
    found: set[int] = set()
    _collect(value, tree, found)
    return found


def _collect(value: Any, tree: Tree, found: set[int]) -> None:
    items = tree.get("*")
    if items is not None:
        for item in value.values() if type(value) is dict else value:
            _collect(item, items, found)
        return
    for step, below in tree.items():
        part = value.get(step)
        if part is None:
            continue
        if type(below) is int:
            found.add(below)
        elif part:
            _collect(part, below, found)


def _without(value: Any, tree: Tree, dropped: Collection[int]) -> Any:
    if "*" in tree:
        if isinstance(value, Mapping):
            return {key: _without(item, tree["*"], dropped) for key, item in value.items()}
        return [_without(item, tree["*"], dropped) for item in value]
    kept = {}
    for key, part in value.items():
        below = tree.get(key)
        if below in dropped if isinstance(below, int) else False:
            continue
        if isinstance(below, dict) and part:
            part = _without(part, below, dropped)
            if not part and key in _VANISHING:
                continue
        kept[key] = part
    return kept
