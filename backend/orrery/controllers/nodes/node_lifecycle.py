"""Detects nodes that have stopped reporting, marks them, and taints them.

Every five seconds each node's lease and status are checked. If the lease was not renewed within the grace period, the
node's conditions become Unknown ("Kubelet stopped posting node status.") and its Pods not ready. Conditions become
taints (``node_taints``): NoSchedule at once; NoExecute one node of a zone after the other, and not at all while most of
a zone is down, because then the network is probably at fault. The taint-eviction controller evicts the Pods.

Source: Kubernetes, pkg/controller/nodelifecycle.
"""

from __future__ import annotations

from contextlib import suppress
from dataclasses import dataclass
from typing import Any, NamedTuple

from orrery.client.reasons import ObjectRef
from orrery.client.reporter import Reporter
from orrery.controllers.controller import Controller
from orrery.controllers.events import ZonesChanged
from orrery.controllers.nodes import node_taints as taints
from orrery.controllers.nodes import reasons
from orrery.kernel import NO_CAUSE, SECOND, localized
from orrery.machinery.indexes import by_node
from orrery.machinery.objects import (
    Document,
    condition_is_true,
    conditions_of,
    dig,
    find_condition,
    is_deleting,
    meta,
    name_of,
    namespace_of,
    pod_is_ready,
    set_condition,
    uid_of,
)
from orrery.machinery.resources import LEASES, NODES, PODS
from orrery.machinery.time import parse_time
from orrery.machinery.wire import StatusError

HEARTBEATS = "node-monitor"  # the loop that checks them, beside the one that taints nodes
LEASE_NAMESPACE = "kube-node-lease"
CONDITIONS = ("Ready", "MemoryPressure", "DiskPressure", "PIDPressure")  # what a kubelet reports
LATE_NS = 15 * SECOND  # after this silence a heartbeat is missing: kubelets send one every ten seconds


@dataclass(slots=True)
class _Health:
    """The last known status of a node, and when it last changed."""

    heartbeat: str
    heard_ns: int
    uid: str


class ZoneState(NamedTuple):
    """How many nodes a zone has, how many are ready, and how often one got the taint that evicts its Pods."""

    size: int
    ready: int
    evictions: int


class NodeLifecycleController(Controller):
    """Keys are nodes."""

    name = "node-lifecycle"
    resource = NODES
    compares = localized("a Node's heartbeats vs. its conditions and taints")
    account = "node-controller"
    component = "node-controller"
    workers = 1

    def start(self) -> None:
        self._nodes = self.informers.of(NODES)
        self._leases = self.informers.of(LEASES)
        self._pods = self.informers.of(PODS, node=by_node)
        self._health: dict[str, _Health] = {}
        self._silent: dict[str, None] = {}  # nodes for which the event RegisteredNode was emitted
        self._tainted_ns: dict[str, int] = {}  # by zone: when NoExecute was last put on one of its nodes
        self._evictions: dict[str, int] = {}  # by zone: how often that happened
        self._was_all_down = False
        self._check_ns = 0  # the next check
        self._late: list[ObjectRef] = []
        self._heartbeats = Reporter(self.process, HEARTBEATS)
        self._zones: dict[str, tuple[int, int]] = {}  # as last reported
        self._nodes.add_handlers(self.enqueue, self._node_updated, self.enqueue)

    def run(self) -> None:
        super().run()
        self._plan_check()

    def _plan_check(self) -> None:
        self._check_ns = self.process.now_ns + self.config.node_monitor_period_ns
        self.process.call_later(self.config.node_monitor_period_ns, self._check_nodes)

    def _node_updated(self, old: Document, new: Document) -> None:
        if _relevant_parts(old) != _relevant_parts(new):
            self.enqueue(new)

    # -- detecting failed nodes

    def _check_nodes(self) -> None:
        """Checks every node: cheap, and without output unless something has changed."""
        nodes = self._nodes.cache.list()
        for node in nodes:
            name = name_of(node)
            self.process.kernel.cause = NO_CAUSE
            silent_ns = self.process.now_ns - self._listen(node).heard_ns
            if silent_ns >= self._grace_ns(node) and name not in self._silent:
                self._silent[name] = None
                if not _is_unknown(node):
                    self.process.kernel.fault_causes.no_answer_for(self.process, f"{name}/kubelet")
                    title = localized("node {node} is silent", node=name)
                    self.process.start_flow(kind="eviction", title=title, subject=name)
                    self.queue.add(name)
        for name in [known for known in self._health if self._nodes.cache.get("", known) is None]:
            self._record_event(
                {"metadata": {"name": name, "uid": self._health[name].uid}}, "RemovingNode",
                f"Node {name} event: Removing Node {name} from Controller",
            )
            del self._health[name]
            self._silent.pop(name, None)
        is_all_down = bool(nodes) and taints.all_down(nodes)
        if self._was_all_down and not is_all_down:  # the others get a whole grace period to come back too
            for health in self._health.values():
                health.heard_ns = self.process.now_ns
        self._was_all_down = is_all_down
        self._plan_check()
        self._report_late(nodes)

    def _report_late(self, nodes: list[Document]) -> None:
        """Reports the nodes whose heartbeat is missing, while their grace period lasts."""
        self.process.kernel.cause = NO_CAUSE
        before, late_ns = self._late, self.process.now_ns - LATE_NS
        late = [node for node in nodes if self._health[name_of(node)].heard_ns <= late_ns and not _is_unknown(node)]
        self._late = [ObjectRef.of(NODES, node) for node in late]
        for about in before:
            if about not in self._late:
                self._heartbeats.report(about, None)
        for about in self._late:
            self._heartbeats.report(about, self.awaited_heartbeat(about.name))

    def awaited_heartbeat(self, name: str) -> reasons.HeartbeatAwaited | None:
        """Returns when a node is marked NotReady if it sends no further heartbeat."""
        node, health = self._nodes.cache.get("", name), self._health.get(name)
        if node is None or not self._check_ns or _is_unknown(node):
            return None
        is_noticed = health is not None and health.heartbeat == self._heartbeat(node)
        heard_ns, grace_ns = health.heard_ns if health and is_noticed else self._check_ns, self._grace_ns(node)
        due_ns = heard_ns + grace_ns
        due_ns += (self._check_ns - due_ns) % self.config.node_monitor_period_ns
        return reasons.HeartbeatAwaited(grace_ns // SECOND, heard_ns, due_ns)

    def _grace_ns(self, node: Document) -> int:
        if find_condition(node, "Ready") is None:
            return self.config.node_startup_grace_period_ns
        return self.config.node_monitor_grace_period_ns

    def _listen(self, node: Document) -> _Health:
        """Updates a node's health; a changed heartbeat counts as a sign of life."""
        name = name_of(node)
        heartbeat = self._heartbeat(node)
        health = self._health.get(name)
        if health is None:
            self._record_event(node, "RegisteredNode", f"Node {name} event: Registered Node {name} in Controller")
        if health is None or health.heartbeat != heartbeat:
            heard_ns = self.process.now_ns
            if health is None and not heartbeat.strip() and find_condition(node, "Ready") is None:
                heard_ns -= self.process.wall_ns() - parse_time(meta(node)["creationTimestamp"])  # it never reported
            health = self._health[name] = _Health(heartbeat, heard_ns, uid_of(node))
            self._silent.pop(name, None)
        if self.process.kernel.parking.holds_lease(f"{name}/kubelet"):
            health.heard_ns = self.process.now_ns
        return health

    def _heartbeat(self, node: Document) -> str:
        lease = self._leases.cache.get(LEASE_NAMESPACE, name_of(node))
        ready = find_condition(node, "Ready") or {}
        own = ready.get("lastHeartbeatTime", "") if ready.get("status") != "Unknown" else ""
        return f"{dig(lease, 'spec', 'renewTime', default='') if lease else ''} {own}"

    # -- tainting them

    async def sync(self, key: str) -> None:
        self._report_zones()
        node = self._nodes.cache.get("", key)
        if node is None:
            return
        self._listen(node)
        if labels := taints.stale_labels(node):
            self.acted(
                key,
                observed=localized("OS and architecture labels"),
                difference=localized("the beta versions of these labels are missing or different"),
                actions=[localized("set {labels}", labels=[*labels])],
            )
            node = await self.api.patch(NODES, key, {"metadata": {"labels": labels}}, type="merge")
        if key in self._silent and not _is_unknown(node):
            node = await self._mark_unknown(node)
        if _is_unknown(node):
            # Kubernetes adds NoSchedule in parallel, so a DaemonSet sees it by the time its Pod becomes unready.
            with suppress(StatusError):  # tried again below
                node = await self._taint(node, may_evict=False)
            await self._mark_pods_not_ready(node)
        if taints.all_down(self._nodes.cache.list()):  # undo what was started on the first of them
            for other in self._nodes.cache.list():
                if taints.evicts(_taints_of(other)):
                    self.enqueue(other)
        await self._taint(node)

    def _report_zones(self) -> None:
        """Traces the state and the eviction rate of each zone, if its nodes have changed."""
        if not self.process.tracing:
            return
        nodes = self._nodes.cache.list()
        counts = taints.count_by_zone(nodes)
        if counts == self._zones:
            return
        self._zones, evicts = counts, not taints.all_down(nodes)
        self.process.emit(ZonesChanged(controller=self.name, zones=[
            (zone, *both, taints.zone_state(*both), (taints.eviction_period_ns(*both) or 0) if evicts else 0)
            for zone, both in sorted(counts.items())
        ]), follow=False)

    async def _mark_unknown(self, node: Document) -> Document:
        now = self.process.timestamp()
        born = meta(node).get("creationTimestamp", now)
        conditions = conditions_of(node)
        for kind in CONDITIONS:
            known = find_condition(node, kind)
            conditions = set_condition(conditions, {
                "type": kind, "status": "Unknown", "lastHeartbeatTime": (known or {}).get("lastHeartbeatTime", born),
                "reason": "NodeStatusUnknown" if known else "NodeStatusNeverUpdated",
                "message": "Kubelet stopped posting node status." if known else "Kubelet never posted node status.",
            }, now)
        name = name_of(node)
        awaited = self.awaited_heartbeat(name)
        grace_s = self.config.node_monitor_grace_period_ns // SECOND
        self.acted(
            name,
            observed=localized("its Lease has not been renewed for {seconds} s", seconds=grace_s),
            difference=localized("it is still marked as Ready"),
            actions=[localized("set its conditions to Unknown")],
            reason=awaited,
        )
        if condition_is_true(node, "Ready"):
            self._record_event(node, "NodeNotReady", f"Node {name} status is now: NodeNotReady")
        return await self.api.patch(
            NODES, name, {"status": {"conditions": conditions}}, type="strategic", subresource="status"
        )

    async def _mark_pods_not_ready(self, node: Document) -> None:
        now = self.process.timestamp()
        pods = [pod for pod in self._pods.cache.by_index("node", name_of(node)) if pod_is_ready(pod)]
        self.acted(
            name_of(node),
            observed=_readiness(node),
            difference=localized("its Pods still count as ready"),
            actions=[localized("marked {pod} not ready", pod=name_of(p)) for p in pods],
        )
        for pod in pods:
            conditions = set_condition(conditions_of(pod), {"type": "Ready", "status": "False"}, now)
            try:
                await self.api.patch(
                    PODS, name_of(pod), {"status": {"conditions": conditions}}, namespace_of(pod), type="strategic",
                    subresource="status",
                )
            except StatusError as error:
                if error.code != 404:
                    raise
            self.recorder.event(pod, "Warning", "NodeNotReady", "Node is not ready")

    async def _taint(self, node: Document, *, may_evict: bool = True) -> Document:
        name, there = name_of(node), _taints_of(node)
        again_ns = self._evict_in_ns(node)
        wanted = taints.wanted_taints(
            node, there, may_execute=may_evict and again_ns == 0, now=self.process.timestamp(),
            everything_down=taints.all_down(self._nodes.cache.list()),
        )
        had, has = [taints.without_time(t) for t in there], [taints.without_time(t) for t in wanted]
        if may_evict and taints.needs_execute(node, wanted):
            self.queue.add_after(name, again_ns or taints.EVICTION_PERIOD_NS)
            self.waits(name, ObjectRef.of(NODES, node), taints.why_untainted(node, self._nodes.cache.list()))
        if sorted(had) == sorted(has):
            return node
        if taints.evicts(wanted) and not taints.evicts(there):
            zone = taints.zone_of(node)
            self._tainted_ns[zone] = self.process.now_ns
            self._evictions[zone] = self._evictions.get(zone, 0) + 1
        self.acted(
            name,
            observed=_readiness(node),
            difference=localized("its taints are out of date"),
            actions=[
                *(
                    localized("tainted it with {taint}", taint=f"{taint[0]}:{taint[2]}")
                    for taint in has
                    if taint not in had
                ),
                *(
                    localized("removed {taint}", taint=f"{taint[0]}:{taint[2]}")
                    for taint in had
                    if taint not in has
                ),
            ],
        )
        patch = {"metadata": {"resourceVersion": node["metadata"]["resourceVersion"]}, "spec": {"taints": wanted}}
        return await self.api.patch(NODES, name, patch, type="merge")

    def _evict_in_ns(self, node: Document) -> int:
        """How long until this node may get the NoExecute taint, or until the next check; 0 for now."""
        zone = taints.zone_of(node)
        period_ns = taints.eviction_period_ns(*taints.count_by_zone(self._nodes.cache.list()).get(zone, (0, 0)))
        if period_ns is None:
            return taints.EVICTION_PERIOD_NS
        last_ns = self._tainted_ns.get(zone)
        return 0 if last_ns is None else max(0, last_ns + period_ns - self.process.now_ns)

    def zones(self) -> dict[str, ZoneState]:
        """The zones that have nodes."""
        ready: dict[str, list[bool]] = {}
        for node in filter(taints.counts_for_zone, self._nodes.cache.list()):
            ready.setdefault(taints.zone_of(node), []).append(condition_is_true(node, "Ready"))
        return {zone: ZoneState(len(each), sum(each), self._evictions.get(zone, 0)) for zone, each in ready.items()}

    def _record_event(self, node: Document, reason: str, message: str) -> None:
        reference = {"kind": "Node", "apiVersion": "v1", "name": name_of(node), "uid": uid_of(node)}
        self.recorder.event(reference, "Normal", reason, message)


def _readiness(node: Document) -> str:
    status = (find_condition(node, "Ready") or {}).get("status", "missing")
    return localized("Ready is {status}", status=status)


def _is_unknown(node: Document) -> bool:
    return (find_condition(node, "Ready") or {}).get("status") == "Unknown"


def _relevant_parts(node: Document) -> tuple[Any, ...]:
    """The parts of a node that matter here."""
    return (
        [(c["type"], c["status"]) for c in conditions_of(node)], dig(node, "spec", "taints"),
        dig(node, "spec", "unschedulable"), is_deleting(node), taints.stale_labels(node), taints.zone_of(node),
        taints.counts_for_zone(node),
    )


def _taints_of(node: Document) -> list[Document]:
    there: list[Document] = dig(node, "spec", "taints", default=[])
    return there
