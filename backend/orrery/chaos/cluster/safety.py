"""What must hold at every instant, also during faults: single owners, and budgets."""

from __future__ import annotations

from orrery.chaos.cluster.convergence import conditions, is_ready, name, selected
from orrery.chaos.cluster.world import ClusterWorld
from orrery.chaos.outcome import BrokenInvariant
from orrery.kernel import SECOND, HostCrashed, TraceEvent
from orrery.machinery.ip_families import cluster_ips
from orrery.machinery.objects import Document
from orrery.machinery.resources import (
    PERSISTENTVOLUMECLAIMS,
    PODDISRUPTIONBUDGETS,
    PODS,
    SERVICES,
    VOLUMEATTACHMENTS,
    Resource,
)
from orrery.node.events import SandboxChanged, VolumeChanged

LAG_NS = 10 * SECOND  # a budget's status may be so much older than the Pods


class SafetyChecker:
    """Watches a world from now on; `broken` has what did not hold, each only once."""

    def __init__(self, world: ClusterWorld) -> None:
        self.broken: list[BrokenInvariant] = []
        self._world = world
        self._sandboxes: dict[str, SandboxChanged] = {}  # the ready ones, by ID
        self._evicted: dict[str, None] = {}  # uids
        self._once_ready: dict[str, None] = {}
        self._lost: list[tuple[int, Document]] = []  # Pods that were deleted without an eviction, with the time
        world.on_change.append(self._changed)
        world.on_event.append(self._happened)

    def _broke(self, invariant: str, text: str) -> None:
        found = BrokenInvariant(invariant, text)
        if found not in self.broken:
            self.broken.append(found)

    def _changed(self, kind: Resource, old: Document | None, new: Document | None) -> None:
        if kind is PODS:
            self._pod_changed(old, new)
        elif new is not None and kind in _SINGLE:
            self._check_single(kind, new)

    # -- owners

    def _check_single(self, kind: Resource, new: Document) -> None:
        """No other object of the kind has the same of what only one may have."""
        invariant, values = _SINGLE[kind]
        mine = values(new)
        for other in self._world.all(kind) if mine else ():
            if other["metadata"] != new["metadata"] and (both := mine & values(other)):
                self._broke(invariant, f"{name(new)} and {name(other)} both have {sorted(both)}")

    def _happened(self, event: TraceEvent) -> None:
        if type(event) is SandboxChanged:
            self._sandboxes.pop(event.sandbox, None)
            if event.state == "ready":
                self._check_sandbox(event)
                self._sandboxes[event.sandbox] = event
        elif type(event) is HostCrashed:
            lost = [key for key, box in self._sandboxes.items() if _host(box) == event.source]
            for key in lost:
                del self._sandboxes[key]
        elif type(event) is VolumeChanged and event.state in ("staged", "published"):
            self._check_mounts()

    def _check_sandbox(self, new: SandboxChanged) -> None:
        on_host = new.ip == self._world.kernel.hosts[_host(new)].ip
        for other in self._sandboxes.values():
            for ip in (new.ip, new.ip6):
                if ip and ip in (other.ip, other.ip6) and not on_host:
                    self._broke("SinglePodIP", f"{new.pod} and {other.pod} both have {ip}")
            if other.pod == new.pod and other.uid != new.uid:
                self._broke("SingleIdentity", f"{new.pod} runs on {_host(other)} and {_host(new)}")

    def _check_mounts(self) -> None:
        """All volumes are ReadWriteOnce: only one machine may mount each."""
        users: dict[str, str] = {}
        for node, network in self._world.cluster.pods.nodes.items():
            machine = network.machine
            for path, volume in list(machine.mounts.items()):
                if machine.host.up and machine.has_mounted(path) and users.setdefault(volume, node) != node:
                    self._broke("SingleVolumeUser", f"{users[volume]} and {node} have both mounted {volume}")

    # -- Pods

    def _pod_changed(self, old: Document | None, new: Document | None) -> None:
        pod = new or old
        assert pod is not None
        if new is None:
            if pod["metadata"]["uid"] not in self._evicted:
                self._lost.append((self._world.kernel.now_ns, pod))
            return
        if is_ready(new):
            self._once_ready[pod["metadata"]["uid"]] = None
        owners = _controllers(new)
        if len(owners) > 1:
            self._broke("SingleController", f"{name(new)} has {len(owners)} controllers")
        if old is not None and old["metadata"]["uid"] == new["metadata"]["uid"]:
            if owners and _controllers(old) not in ([], owners):
                self._broke("SingleController", f"{name(new)} went from one controller to another")
            before, after = old["spec"].get("nodeName"), new["spec"].get("nodeName")
            if before and before != after:
                self._broke("BoundOnce", f"{name(new)} went from {before} to {after}")
        if _is_evicted(new) and new["metadata"]["uid"] not in self._evicted:
            self._check_budgets(new)
            self._evicted[new["metadata"]["uid"]] = None

    def _check_budgets(self, pod: Document) -> None:
        """Evictions alone never take a budget's last Pods. Pods that a fault made unready count as healthy: the
        budget's status may not show it yet."""
        for budget in self._world.all(PODDISRUPTIONBUDGETS):
            wanted, labels = budget["spec"]["minAvailable"], budget["spec"]["selector"]["matchLabels"]
            now_ns = self._world.kernel.now_ns
            lost = [each for at_ns, each in self._lost if now_ns - at_ns < LAG_NS]
            pods = selected(self._world, budget, labels)
            pods += [each for each in lost if labels.items() <= each["metadata"].get("labels", {}).items()]
            if pod not in pods or not is_ready(pod):
                continue
            healthy = [each for each in pods if each["metadata"]["uid"] in self._once_ready]
            left = [each for each in healthy if each is not pod and each["metadata"]["uid"] not in self._evicted]
            if len(left) < wanted:
                self._broke("BudgetHolds", f"{name(pod)} was evicted: {len(left)} Pods are left, but {wanted} are "
                            "required")


def _host(event: TraceEvent) -> str:
    return event.source.partition("/")[0]


def _controllers(pod: Document) -> list[str]:
    return [each["uid"] for each in pod["metadata"].get("ownerReferences", ()) if each.get("controller")]


def _is_evicted(pod: Document) -> bool:
    return conditions(pod).get("DisruptionTarget") == "True" and any(
        each.get("reason") == "EvictionByEvictionAPI" for each in pod["status"]["conditions"]
    )


def _service_addresses(service: Document) -> set[str]:
    spec = service["spec"]
    ports = {f"{port.get('protocol', 'TCP')} {port['nodePort']}" for port in spec["ports"] if port.get("nodePort")}
    return ports | {*cluster_ips(spec)}


def _attached(attachment: Document) -> set[str]:
    is_attached = attachment.get("status", {}).get("attached")
    return {attachment["spec"]["source"]["persistentVolumeName"]} if is_attached else set()


_SINGLE = {
    SERVICES: ("SingleServiceAddress", _service_addresses),
    VOLUMEATTACHMENTS: ("SingleVolumeUser", _attached),
    PERSISTENTVOLUMECLAIMS: ("SingleClaim", lambda claim: {claim["spec"].get("volumeName") or ""} - {""}),
}
"""What only one object of a kind may have."""
