"""Pods and Nodes."""

from collections.abc import Mapping
from typing import Any, get_args

from orrery.cluster import Cluster
from orrery.etcd.events import EtcdApplied
from orrery.kernel import (
    HostCrashed,
    HostStarted,
    ProcessExited,
    ProcessHung,
    ProcessResumed,
    ProcessStarted,
    TraceEvent,
)
from orrery.machinery.kinds.pods import pod_status
from orrery.machinery.objects import controller_of, dig, find_condition, is_deleting, labels_of, pod_is_ready
from orrery.machinery.quantity import milli, units
from orrery.machinery.resources import LEASES, NODES, PODS
from orrery.machinery.workloads.image_references import split_tag
from orrery.machinery.workloads.runtimes import runtime_of
from orrery.node.events import ContainerChanged
from orrery.node.kubelet.manifests.static_pods import uid_on_node
from orrery.records.workloads import ContainerView, NodeRecord, PodPhase, PodRecord, Readiness
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.machines.hosts import Machines
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.facts.workloads.pod_processes import PodProcesses
from orrery.run.record_store import RecordStore
from orrery.scheduler.reporting.describe import taint_text

_LEADER_LEASES = ("kube-scheduler", "kube-controller-manager", "cloud-controller-manager")


class Workloads:
    """Makes the records of Pods and Nodes from the stored objects and from what the hosts really run."""

    def __init__(self, store: RecordStore, cluster: Cluster, objects: Objects, machines: Machines) -> None:
        self._store = store
        self._kernel = cluster.kernel
        self._hosted = PodProcesses(cluster)
        self._objects = objects
        self._machines = machines
        self._decisions: dict[str, str] = {}  # by Pod uid
        self._ready_since_ns: dict[str, int] = {}
        self._by_node: dict[str, dict[str, Stored]] = {}
        self._by_uid: dict[str, Stored] = {}
        # The hosts whose runtime may be down, with what ran there at the last look.
        self._unwatched: dict[str, list[object]] = {name: [] for name in self._kernel.hosts}
        objects.watch(self._changed)
        store.polls.append(self._check_nodes_without_runtime)

    def handlers(self) -> Handlers:
        return {
            HostCrashed: self._host_changed, HostStarted: self._host_changed, ContainerChanged: self._container_changed,
            **dict.fromkeys((ProcessStarted, ProcessExited, ProcessHung, ProcessResumed), self._process_changed),
        }

    def decided(self, t_ns: int, pod_uid: str, decision: str) -> None:
        """A scheduling decision about a Pod."""
        self._decisions[pod_uid] = decision
        self._store.touch(t_ns, f"pod/{pod_uid}", lambda: self._pod(pod_uid))

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        if either.resource is PODS:
            self._pod_changed(event.time_ns, before, after)
        elif either.resource is NODES:
            self._node_changed(event.time_ns, before, after, either.name)
        elif either.resource is LEASES and after is not None:
            self._lease_changed(event.time_ns, after)

    # -- pods

    def _pod_changed(self, t_ns: int, before: Stored | None, after: Stored | None) -> None:
        for stored in (before, after):
            if stored is None:
                continue
            uid = stored.document["metadata"]["uid"]
            node = dig(stored.document, "spec", "nodeName", default="")
            pods = self._by_node.setdefault(node, {})
            if stored is after:
                pods[uid] = self._by_uid[uid] = stored
            else:
                pods.pop(uid, None)
                self._by_uid.pop(uid, None)
            if node:
                self._touch_node(t_ns, node)
            self._store.touch(t_ns, f"pod/{uid}", lambda uid=uid: self._pod(uid))  # type: ignore[misc]

    def _pod(self, uid: str) -> PodRecord | None:
        stored = self._by_uid.get(uid)
        if stored is None:
            self._decisions.pop(uid, None)
            return None
        pod = stored.document
        owner = controller_of(pod)
        node = dig(pod, "spec", "nodeName")
        scheduled = find_condition(pod, "PodScheduled") or {}
        containers = containers_of(pod)
        actual, running = self._hosted.look(node, stored.name, uid_on_node(pod)) if node else (None, 0)
        return PodRecord(
            id=f"pod/{uid}", uid=uid, namespace=stored.namespace, name=stored.name, node=node,
            phase=_phase(pod), status=pod_status(pod),
            ready=pod_is_ready(pod), actual=actual, running=running,
            lost=bool(node) and self._readiness(node) == "Unknown",
            terminating=is_deleting(pod), ip=dig(pod, "status", "podIP"),
            owner=f"{owner['kind']}/{owner['name']}" if owner else None, containers=containers,
            restarts=sum(container.restarts for container in containers), created_ns=stored.created_ns,
            flow=stored.flow, message=_notice(pod, scheduled),
            scheduler=dig(pod, "spec", "schedulerName", default=""), decision=self._decisions.get(uid),
            cpu_milli=_requests(pod, "cpu", milli), memory_bytes=_requests(pod, "memory", units),
            revision=labels_of(pod).get("pod-template-hash") or labels_of(pod).get("controller-revision-hash", ""),
            tag=split_tag(dig(pod, "spec", "containers", 0, "image", default=""))[1][:128],
        )

    # -- nodes

    def _node_changed(self, t_ns: int, before: Stored | None, after: Stored | None, name: str) -> None:
        was = readiness(before.document) if before else None
        now = readiness(after.document) if after else None
        if was != now:
            self._ready_since_ns[name] = t_ns
            self._touch_pods_of(t_ns, name)
        self._touch_node(t_ns, name)

    def _host_changed(self, event: HostCrashed | HostStarted) -> None:
        self._machine_changed(event.time_ns, event.source)

    def _process_changed(self, event: TraceEvent) -> None:
        if ":" not in event.source:  # otherwise it is a command in a container
            self._machine_changed(event.time_ns, event.source.partition("/")[0])

    def _machine_changed(self, t_ns: int, name: str) -> None:
        self._unwatched[name] = []
        self._touch_pods_of(t_ns, name)

    def _container_changed(self, event: ContainerChanged) -> None:
        uid = event.uid
        if uid in self._by_uid:
            self._store.touch(event.time_ns, f"pod/{uid}", lambda: self._pod(uid))

    def _check_nodes_without_runtime(self) -> None:
        """Checks the Pods of nodes whose runtime is down: there, a container ends without an event."""
        for node, before in [*self._unwatched.items()]:
            host = self._kernel.hosts.get(node)
            if host is None or not host.up or (runtime := runtime_of(host)) is None or runtime.state == "running":
                del self._unwatched[node]
                continue
            pods = self._by_node.get(node, {}).values()
            self._unwatched[node] = [self._hosted.look(node, pod.name, uid_on_node(pod.document)) for pod in pods]
            if self._unwatched[node] != before:
                self._touch_pods_of(self._kernel.now_ns, node)

    def _touch_pods_of(self, t_ns: int, node: str) -> None:
        for uid in self._by_node.get(node, {}):
            self._store.touch(t_ns, f"pod/{uid}", lambda uid=uid: self._pod(uid))  # type: ignore[misc]

    def _readiness(self, node: str) -> Readiness | None:
        stored = self._objects.get(NODES, "", node)
        return readiness(stored.document) if stored else None

    def _touch_node(self, t_ns: int, name: str) -> None:
        self._store.touch(t_ns, f"node/{name}", lambda: self._node(name))

    def _node(self, name: str) -> NodeRecord | None:
        stored = self._objects.get(NODES, "", name)
        if stored is None:
            return None
        node = stored.document
        allocatable = dig(node, "status", "allocatable", default={})
        pods = [p.document for p in self._by_node.get(name, {}).values()]
        active = [p for p in pods if _is_active(p)]
        lease = self._objects.get(LEASES, "kube-node-lease", name)
        return NodeRecord(
            id=f"node/{name}", name=name, host=name, ready=readiness(node),
            ready_since_ns=self._ready_since_ns.get(name, 0),
            lease_renewed_ns=lease.changed_ns if lease else None,
            unschedulable=bool(dig(node, "spec", "unschedulable", default=False)),
            taints=tuple(taint_text(taint) for taint in dig(node, "spec", "taints", default=[])),
            zone=str(dig(node, "metadata", "labels", "topology.kubernetes.io/zone", default="")),
            os=str(dig(node, "metadata", "labels", "kubernetes.io/os", default="")),
            cpu_milli=milli(allocatable.get("cpu", "0")), memory_bytes=units(allocatable.get("memory", "0")),
            pods_max=units(allocatable.get("pods", "0")),
            cpu_requested_milli=sum(_requests(p, "cpu", milli) for p in active),
            memory_requested_bytes=sum(_requests(p, "memory", units) for p in active), pods=len(active),
            images=tuple(
                next((name for name in names if "@" not in name), names[0])  # a tag says more than a digest
                for image in dig(node, "status", "images", default=[]) if (names := image.get("names"))
            ),
        )

    # -- leases

    def _lease_changed(self, t_ns: int, lease: Stored) -> None:
        if lease.namespace == "kube-node-lease":
            self._touch_node(t_ns, lease.name)
        elif lease.name in _LEADER_LEASES:
            holder = str(dig(lease.document, "spec", "holderIdentity", default="")).partition("_")[0]
            for host in self._kernel.hosts.values():
                if lease.name in host.processes:
                    process = host.processes[lease.name]
                    self._machines.set_leader(t_ns, process.id, process.alive and host.name == holder)


def _phase(pod: Mapping[str, Any]) -> PodPhase:
    """A Pod's phase. The API server accepts any text there."""
    phase: PodPhase = dig(pod, "status", "phase", default="Pending")
    return phase if phase in get_args(PodPhase) else "Unknown"


def readiness(node: Mapping[str, Any]) -> Readiness:
    """The status of a Node's Ready condition. The API server accepts any text there."""
    status = (find_condition(node, "Ready") or {}).get("status")
    return "True" if status == "True" else "False" if status == "False" else "Unknown"


def containers_of(pod: Mapping[str, Any]) -> tuple[ContainerView, ...]:
    """A Pod's containers with what is known of each."""
    known = {status["name"]: status for status in dig(pod, "status", "containerStatuses", default=[])}
    return tuple(_container(spec, known.get(spec["name"], {})) for spec in dig(pod, "spec", "containers", default=[]))


def _container(spec: Mapping[str, Any], status: Mapping[str, Any]) -> ContainerView:
    state = status.get("state") or {}
    kind = next((name for name in ("running", "terminated") if name in state), "waiting")
    return ContainerView(
        name=spec["name"], image=spec.get("image", ""), state=kind,
        reason=str((state.get(kind) or {}).get("reason", "")), ready=bool(status.get("ready")),
        restarts=int(status.get("restartCount") or 0),
    )


def _notice(pod: Mapping[str, Any], scheduled: Mapping[str, Any]) -> str:
    """Why a Pod has no node, or why its node has refused or ended it."""
    if scheduled.get("status") == "False":
        return str(scheduled.get("message", ""))
    return ": ".join(filter(None, (dig(pod, "status", "reason"), dig(pod, "status", "message")))).strip()


def _is_active(pod: Mapping[str, Any]) -> bool:
    return dig(pod, "status", "phase") not in ("Succeeded", "Failed")


def _requests(pod: Mapping[str, Any], resource: str, measure: Any) -> int:
    containers = dig(pod, "spec", "containers", default=[]) if _is_active(pod) else []
    return sum(measure(dig(c, "resources", "requests", resource, default="0")) for c in containers)
