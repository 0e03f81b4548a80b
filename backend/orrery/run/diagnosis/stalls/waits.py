"""Timers that run for a node or a Pod: until NotReady, until the eviction or deletion, until the next restart.

Each is computed from what its owner knows: the node's Lease, the taints and tolerations, the kubelet's back-off. The
timers of a controller run only while it can write to etcd, and start again in its successor.
"""

from collections.abc import Iterator

from orrery.cluster import Cluster
from orrery.controllers.events import LoopStarted
from orrery.controllers.garbage.pod_gc import PERIOD_NS, QUARANTINE_NS, PodGarbageCollector
from orrery.controllers.manager import ControllerManager
from orrery.controllers.nodes.node_lifecycle import LEASE_NAMESPACE, NodeLifecycleController
from orrery.controllers.nodes.taint_eviction import TaintEvictionController, no_execute_taints, tolerated_seconds
from orrery.etcd.events import EtcdApplied
from orrery.kernel import SECOND
from orrery.machinery.objects import is_deleting, node_name_of, pod_is_terminal, uid_of
from orrery.machinery.resources import LEASES, NODES, PODS
from orrery.node.events import ContainerChanged
from orrery.records.stories import WaitKind, WaitRecord
from orrery.run.diagnosis.faults.control_plane import ControlPlane
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.machines.settings import settings_of
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.facts.workloads.pods_and_nodes import readiness
from orrery.run.facts.workloads.status import back_offs
from orrery.run.record_store import RecordStore
from orrery.run.words import settings

LATE_NS = 2 * SECOND  # a heartbeat counts as missing this long after it was due


class RunningWaits:
    """At most one wait for each node and Pod."""

    def __init__(self, store: RecordStore, cluster: Cluster, objects: Objects, control_plane: ControlPlane) -> None:
        self._control_plane = control_plane
        self._store = store
        self._cluster = cluster
        self._objects = objects
        self._renewal_ns = settings_of(cluster).lease_renew_ns
        self._loops: dict[str, LoopStarted] = {}
        self._tainted_ns: dict[str, int] = {}  # by node: since when it has a NoExecute taint
        self._ready_ns: dict[str, int] = {}  # by node: when it was reported Ready again, which is a heartbeat too
        self._deleted_ns: dict[str, int] = {}  # by node: since when it is missing, while Pods are bound to it
        self._exited_ns: dict[str, dict[str, int]] = {}  # by Pod and container, while it does not run
        self._backing_off: dict[str, Stored] = {}
        self._looked_s: int | None = None
        self.by_address: dict[str, WaitRecord] = {}
        objects.watch(self._changed)
        store.polls.append(self._look)

    def handlers(self) -> Handlers:
        return {LoopStarted: self._loop_started, ContainerChanged: self._container_changed}

    def _loop_started(self, event: LoopStarted) -> None:
        self._loops[event.controller] = event

    def _container_changed(self, event: ContainerChanged) -> None:
        if event.state == "exited" and self._objects.get(PODS, *event.pod.partition("/")[::2]) is not None:
            self._exited_ns.setdefault(event.uid, {})[event.container] = event.time_ns
        elif event.state == "running" and event.container in self._exited_ns.get(event.uid, {}):
            del self._exited_ns[event.uid][event.container]
            self._looked_s = None

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        if either.resource is NODES:
            self._looked_s = None
            if after is None:
                self._deleted_ns[either.name] = event.time_ns
            else:
                self._deleted_ns.pop(after.name, None)
            if after is None or readiness(after.document) != "True":
                self._ready_ns.pop(either.name, None)
            elif before is not None and readiness(before.document) != "True":
                self._ready_ns[after.name] = event.time_ns
            if after is not None and no_execute_taints(after.document):
                self._tainted_ns.setdefault(after.name, event.time_ns)
            else:
                self._tainted_ns.pop(either.name, None)
        elif either.resource is PODS:
            uid = uid_of(either.document)
            if self._backing_off.pop(uid, None) or f"pod:{uid}" in self.by_address:
                self._looked_s = None
            if after is None:
                self._exited_ns.pop(uid, None)
            elif not is_deleting(after.document) and back_offs(after.document):
                self._backing_off[uid], self._looked_s = after, None

    def _look(self) -> None:
        now_ns = self._cluster.kernel.now_ns
        if now_ns // SECOND == self._looked_s:
            return
        self._looked_s = now_ns // SECOND
        before = self.by_address
        waits = (*self._restarts(), *self._evictions(), *self._silences(), *self._collections())
        self.by_address = {wait.address: wait for wait in waits}
        for address in before | self.by_address:
            if before.get(address) != self.by_address.get(address):
                self._touch(now_ns, address)

    def _touch(self, now_ns: int, address: str) -> None:
        self._store.touch(now_ns, f"wait/{address}", lambda: self.by_address.get(address))

    def _runs(self, component: str, since_ns: int | None = None) -> bool:
        """Whether a process runs; `since_ns`: without a restart since then."""
        process = self._cluster.kernel.find_process(component)
        if process is None or process.state != "running":
            return False
        return since_ns is None or process.started_ns <= since_ns

    def _loop(self, name: str) -> LoopStarted | None:
        loop = self._loops.get(name)
        if loop is None or not self._runs(loop.source, loop.time_ns):
            return None
        return None if self._control_plane.why_blocked(*loop.source.split("/")) else loop

    def _silences(self) -> Iterator[WaitRecord]:
        loop = self._loop(NodeLifecycleController.name)
        manager = self._cluster.parts.get(loop.source) if loop is not None else None
        if loop is None or not isinstance(manager, ControllerManager):
            return
        period_ns, grace_ns = manager.config.node_monitor_period_ns, manager.config.node_monitor_grace_period_ns
        for node in self._objects.all_of(NODES):
            lease = self._objects.get(LEASES, LEASE_NAMESPACE, node.name)
            if lease is None:
                continue
            heard_ns = max(lease.changed_ns, self._ready_ns.get(node.name, 0))
            is_late = self._cluster.kernel.now_ns - max(heard_ns, loop.time_ns) > self._renewal_ns + LATE_NS
            if (is_late or not self._control_plane.has_heartbeats(node.name)) and readiness(node.document) == "True":
                due_ns = _due_ns(loop, period_ns, heard_ns, grace_ns)
                yield _wait(f"host:{node.name}", "not-ready", heard_ns, due_ns, settings.node_grace(grace_ns))

    def _evictions(self) -> Iterator[WaitRecord]:
        loop = self._loop(TaintEvictionController.name)
        if loop is None or not self._tainted_ns:
            return
        if self._control_plane.why_cut_off(self._cluster.config.load_balancer.name):
            return  # every node is about to become NotReady, and then the taints are removed
        for pod in self._objects.all_of(PODS):
            name = node_name_of(pod.document)
            node = self._objects.get(NODES, "", name) if name in self._tainted_ns else None
            if node is None or is_deleting(pod.document) or pod_is_terminal(pod.document):
                continue
            if seconds := tolerated_seconds(pod.document, no_execute_taints(node.document)):
                from_ns = max(self._tainted_ns[name], pod.created_ns, loop.time_ns)
                address = f"pod:{uid_of(pod.document)}"
                yield _wait(address, "eviction", from_ns, from_ns + seconds * SECOND, settings.toleration(seconds))

    def _collections(self) -> Iterator[WaitRecord]:
        """The Pods of a deleted Node stay until the garbage collector has missed that Node for long enough."""
        if not self._deleted_ns:
            return
        used = {node_name_of(pod.document) for pod in self._objects.all_of(PODS)}
        self._deleted_ns = {name: at_ns for name, at_ns in self._deleted_ns.items() if name in used}
        if (loop := self._loop(PodGarbageCollector.name)) is not None:
            for name, at_ns in self._deleted_ns.items():
                due_ns = _due_ns(loop, PERIOD_NS, max(at_ns, loop.time_ns + PERIOD_NS), QUARANTINE_NS)
                yield _wait(f"host:{name}", "collection", at_ns, due_ns, PodGarbageCollector.name)

    def _restarts(self) -> Iterator[WaitRecord]:
        for uid, pod in self._backing_off.items():
            for container, span_ns in back_offs(pod.document).items():
                from_ns = self._exited_ns.get(uid, {}).get(container)
                if from_ns is not None and self._runs(f"{node_name_of(pod.document)}/kubelet", from_ns):
                    yield _wait(f"pod:{uid}", "restart", from_ns, from_ns + span_ns, settings.back_off(span_ns))


def _due_ns(loop: LoopStarted, period_ns: int, from_ns: int, span_ns: int) -> int:
    """A loop notices the start and the end of a span only at its periodic checks."""
    def next_check_ns(time_ns: int) -> int:
        return max(loop.time_ns, time_ns + (loop.time_ns - time_ns) % period_ns)

    return next_check_ns(next_check_ns(from_ns) + span_ns)


def _wait(address: str, kind: WaitKind, from_ns: int, due_ns: int, setting: str) -> WaitRecord:
    return WaitRecord(id=f"wait/{address}", address=address, kind=kind, from_ns=from_ns, due_ns=due_ns, setting=setting)
