"""Whether the cluster is still working on something, so that the page can skip through the waiting.

Pending work is a Pod that starts or stops, a Deployment or StatefulSet with missing replicas, a dead node that is still
Ready, or an etcd without a leader. A Pod that fits on no node, or that was lost with its node, is not: waiting does not
change it.
"""

from orrery.etcd.events import EtcdApplied
from orrery.images.addons.kube_proxy import is_proxy_pod
from orrery.machinery.objects import dig, find_condition, is_deleting, pod_is_ready, pod_is_terminal
from orrery.machinery.resources import DEPLOYMENTS, NODES, PODS, STATEFULSETS
from orrery.node.kubelet.manifests.static_pods import is_mirror
from orrery.run.diagnosis.faults.control_plane import ControlPlane
from orrery.run.facts.etcd.consensus import Consensus
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.facts.workloads.pods_and_nodes import readiness


class PendingWork:
    """Tracks pending work, for the pace controller."""

    def __init__(self, objects: Objects, consensus: Consensus, control_plane: ControlPlane) -> None:
        self._control_plane = control_plane
        self._objects = objects
        self._consensus = consensus
        self._pods: dict[str, str] = {}  # Pods that start or stop -> their node
        self._workloads: dict[str, None] = {}
        self.changed_ns = 0  # when work last appeared or finished
        objects.watch(self._changed)

    def exists(self) -> bool:
        """Whether there is pending work."""
        return self.leaderless() or bool(self._workloads) or self._missing_node() or self._moving_pod()

    def leaderless(self) -> bool:
        """Whether etcd has no leader but enough members to elect one."""
        return self._consensus.leader is None and self._consensus.has_quorum()

    def _moving_pod(self) -> bool:
        return any(not node or self._ready(node) == "True" for node in self._pods.values())

    def _missing_node(self) -> bool:
        """Whether a node is dead or cut off but still Ready, or its Pods are not evicted yet."""
        for node in self._objects.all_of(NODES):
            alive = self._control_plane.has_heartbeats(node.name)
            if alive != (readiness(node.document) == "True") or (not alive and self._has_pods(node.name)):
                return True
        return False

    def _has_pods(self, node: str) -> bool:
        return any(
            dig(pod.document, "spec", "nodeName") == node and not is_deleting(pod.document)
            and not is_proxy_pod(pod.document)
            for pod in self._objects.all_of(PODS)
        )

    def _ready(self, node: str) -> str:
        stored = self._objects.get(NODES, "", node)
        return readiness(stored.document) if stored is not None else "Unknown"

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        if either.resource is PODS:
            was = self._pods.pop(either.id, None)
            if after is not None and _is_moving(after):
                self._pods[either.id] = str(dig(after.document, "spec", "nodeName", default=""))
            if was != self._pods.get(either.id):
                self.changed_ns = event.time_ns
        elif either.resource in (DEPLOYMENTS, STATEFULSETS):
            self._workloads.pop(either.id, None)
            if after is not None and _is_short(after):
                self._workloads[either.id] = None
                self.changed_ns = event.time_ns
        elif (
            either.resource is NODES and before is not None and after is not None
            and readiness(before.document) != readiness(after.document)
        ):
            self.changed_ns = event.time_ns


def _is_moving(pod: Stored) -> bool:
    if is_mirror(pod.document):
        return False  # a component that is down stays so until somebody starts it
    if is_deleting(pod.document):
        return True
    if pod_is_terminal(pod.document) or pod_is_ready(pod.document):
        return False
    scheduled = find_condition(pod.document, "PodScheduled")
    return scheduled is None or scheduled.get("status") != "False"


def _is_short(workload: Stored) -> bool:
    spec, status = workload.document["spec"], workload.document.get("status") or {}
    wanted = dig(spec, "replicas", default=1)
    if status.get("observedGeneration", 0) < dig(workload.document, "metadata", "generation", default=0):
        return True
    if spec.get("paused") or status.get("readyReplicas", 0) > status.get("availableReplicas", 0):
        return False  # somebody wants it to wait, if only for minReadySeconds, so the clock does not hurry
    to_update = wanted - dig(spec, "updateStrategy", "rollingUpdate", "partition", default=0)
    if dig(spec, "updateStrategy", "type") == "OnDelete":
        to_update = 0
    return bool(status.get("updatedReplicas", 0) < to_update or status.get("replicas", 0) != wanted)
