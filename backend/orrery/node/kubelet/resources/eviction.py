"""When a node has too little of something, and which Pod it ends first: pure functions
(``pkg/kubelet/eviction/helpers.go``)."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from types import MappingProxyType
from typing import NamedTuple

from orrery.machinery import quantity
from orrery.machinery.objects import dig, name_of
from orrery.machinery.workloads.pod_resources import total
from orrery.node.kubelet.resources.stats import ContainerUse, PodUse
from orrery.node.kubelet.view import Pod, containers, init_containers, is_sidecar

MEMORY, STORAGE, INODES, PIDS = "memory", "ephemeral-storage", "inodes", "pids"
EVICTED = "Evicted"
ALLOCATABLE = "allocatableMemory.available"  # the memory that is not reserved; it has the threshold of memory.available
NOTHING: Mapping[str, str] = MappingProxyType({})
OFF = ("0%", "100%")  # as a threshold, both turn its signal off
_PAGE = 4096

# The condition and the resource of each signal, in the order in which pressure is relieved.
SIGNALS: Mapping[str, tuple[str, str]] = {
    "memory.available": ("MemoryPressure", MEMORY),
    ALLOCATABLE: ("MemoryPressure", MEMORY),
    "nodefs.available": ("DiskPressure", STORAGE),
    "imagefs.available": ("DiskPressure", STORAGE),
    "nodefs.inodesFree": ("DiskPressure", INODES),
    "imagefs.inodesFree": ("DiskPressure", INODES),
    "pid.available": ("PIDPressure", PIDS),
}
DEFAULTS: Mapping[str, str] = {
    "memory.available": "100Mi", "nodefs.available": "10%", "nodefs.inodesFree": "5%", "imagefs.available": "15%",
    "imagefs.inodesFree": "5%",
}


class Shortage(NamedTuple):
    """A signal below its threshold."""

    signal: str
    threshold: int
    available: int
    is_soft: bool = False  # Pods get time to end

    @property
    def condition(self) -> str:
        return SIGNALS[self.signal][0]

    @property
    def resource(self) -> str:
        return SIGNALS[self.signal][1]


def shortages(
    thresholds: Mapping[str, str], observed: Mapping[str, tuple[int, int]], more: Mapping[str, str] = NOTHING
) -> list[Shortage]:
    """The signals below their thresholds; ``observed``: what is available, and the whole, by signal. ``more``: what
    must be available in addition."""
    found = []
    for signal in SIGNALS:
        if signal in thresholds and signal in observed and thresholds[signal] not in OFF:
            available, capacity = observed[signal]
            threshold = least(thresholds[signal], capacity)
            if available < threshold + least(more.get(signal, "0"), capacity):
                found.append(Shortage(signal, threshold, available))
    return found


def least(text: str, capacity: int) -> int:
    """A threshold, which may be a part of the capacity."""
    return int(capacity * float(text[:-1]) / 100) if text.endswith("%") else quantity.units(text)


def first_to_evict(pods: Iterable[tuple[Pod, PodUse | None]], resource: str) -> tuple[Pod, PodUse | None] | None:
    """Pods that use more than they requested come first, then those of low priority, then those that use most.
    Processes cannot be requested. A Pod without statistics counts as the worst."""

    def rank(one: tuple[Pod, PodUse | None]) -> tuple[bool, bool, int, bool, int, str]:
        pod, use = one
        priority = int(dig(pod, "spec", "priority", default=0) or 0)
        if use is None:
            return False, False, priority, False, 0, name_of(pod)
        if resource == PIDS:
            return False, False, priority, True, -use.processes, name_of(pod)
        used = {MEMORY: use.memory_bytes, STORAGE: use.disk_bytes, INODES: use.inodes}[resource]
        requests = total(pod, "requests")
        more = used - quantity.units(requests.get(MEMORY if resource == MEMORY else STORAGE, 0))  # also for inodes
        return True, used <= quantity.units(requests.get(resource, 0)), priority, True, -more, name_of(pod)

    return min(pods, key=rank, default=None)


def message(shortage: Shortage, pod: Pod, use: PodUse | None) -> str:
    """Why the Pod is evicted."""
    resource = shortage.resource
    text = f"The node was low on resource: {resource}. "
    amounts = shortage.threshold, shortage.available
    shown = [str(each) if resource in (PIDS, INODES) else _bytes(each) for each in amounts]
    text += f"Threshold quantity: {shown[0]}, available: {shown[1]}. "
    if use is None:
        return text
    users = [(f"Container {name}", used, asked) for name, used, asked in _above_requests(resource, pod, use)]
    if resource == MEMORY and (whole := dig(pod, "spec", "resources", "requests", MEMORY)) is not None:
        users.insert(0, (f"Pod {name_of(pod)}", _bytes(use.memory_bytes), str(whole)))
    return text + "".join(
        f"{who} was using {used}, request is {asked}, has larger consumption of {resource}. "
        for who, used, asked in users
    )


def event_annotations(resource: str, pod: Pod, use: PodUse | None) -> dict[str, str]:
    """The annotations of the event about an eviction."""
    if use is None:
        return {}
    found = _above_requests(resource, pod, use)
    has_own = resource == MEMORY and dig(pod, "spec", "resources", "requests", MEMORY) is not None
    whole = {"offending_pod": name_of(pod), "offending_pod_usage": _bytes(use.memory_bytes)} if has_own else {}
    return whole | {
        "offending_containers": ",".join(name for name, _, _ in found),
        "offending_containers_usage": ",".join(used for _, used, _ in found), "starved_resource": resource,
    }


def _above_requests(resource: str, pod: Pod, use: PodUse) -> list[tuple[str, str, str]]:
    """Name, usage and request of each container that uses more than it requested. Ephemeral ones are not blamed."""
    requests = {c["name"]: str(dig(c, "resources", "requests", resource, default="0"))
                for c in (*containers(pod), *init_containers(pod))}
    return [
        (each.name, _bytes(_used(each, resource)), requests[each.name]) for each in use.containers
        if resource in (MEMORY, STORAGE) and each.name in requests
        and _used(each, resource) > quantity.units(requests[each.name])
    ]


def _bytes(amount: int) -> str:
    """An amount in whole pages."""
    return quantity.format_bytes(amount // _PAGE * _PAGE)


def _used(container: ContainerUse, resource: str) -> int:
    return container.memory_bytes if resource == MEMORY else container.disk_bytes + container.log_bytes


def limits_storage(pod: Pod) -> bool:
    """Whether the Pod has a limit on what it may write."""
    volumes = (pod.get("spec") or {}).get("volumes") or ()
    return STORAGE in total(pod, "limits") or any((each.get("emptyDir") or {}).get("sizeLimit") for each in volumes)


def excess(pod: Pod, use: PodUse) -> tuple[str, str]:
    """Which of its own storage limits the Pod exceeds: the signal and the message, both "" if none."""
    sizes = dict(use.volumes)
    for volume in (pod.get("spec") or {}).get("volumes") or ():
        limit = (volume.get("emptyDir") or {}).get("sizeLimit")
        if 0 < quantity.units(limit or 0) < sizes.get(str(volume["name"]), 0):
            return "emptydirfs.limit", f'Usage of EmptyDir volume "{volume["name"]}" exceeds the limit "{limit}". '
    whole = total(pod, "limits").get(STORAGE)
    if whole and use.disk_bytes > quantity.units(whole):
        text = f"Pod ephemeral local storage usage exceeds the total limit of containers {whole}. "
        return "ephemeralpodfs.limit", text
    lasting = (*containers(pod), *filter(is_sidecar, init_containers(pod)))
    limits = {c["name"]: dig(c, "resources", "limits", STORAGE) for c in lasting}
    for container in use.containers:
        limit = limits.get(container.name)
        if 0 < quantity.units(limit or 0) < _used(container, STORAGE):
            text = f'Container {container.name} exceeded its local ephemeral storage limit "{limit}". '
            return "ephemeralcontainerfs.limit", text
    return "", ""
