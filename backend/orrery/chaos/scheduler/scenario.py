"""Runs the scheduler's queue, cache and cycle while the cluster changes.

A cycle takes a millisecond of virtual time; steps of the script happen between cycles and during them. A chosen node is
assumed at once; some milliseconds later the watch confirms the binding, or it fails. Every other scenario uses columns,
the others the reference.
"""

from __future__ import annotations

import heapq
from collections.abc import Callable, Sequence
from dataclasses import replace

from orrery.chaos.scheduler import random_objects
from orrery.chaos.scheduler.invariants import Invariants
from orrery.chaos.scheduler.reference_filters import ClusterState, PlacedPod
from orrery.chaos.script import ScriptedFault
from orrery.kernel import MILLISECOND, NO_CAUSE, SECOND
from orrery.kernel.randomness import RandomStream
from orrery.machinery.objects import Document, put
from orrery.scheduler.changes import ASSIGNED_POD, pod_change
from orrery.scheduler.columns.engine import Engine
from orrery.scheduler.cycle import decide
from orrery.scheduler.decision import Decision
from orrery.scheduler.event_handlers import EventHandlers
from orrery.scheduler.framework import Attempt
from orrery.scheduler.plugins import default_framework
from orrery.scheduler.queue import QueuedPod, SchedulingQueue
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import PodInfo

CYCLE_NS = 1 * MILLISECOND
QUIET_NS = 25 * SECOND  # longer than every back-off, shorter than the five-minute retry
PROFILE = "default-scheduler"
RELEASES = ((1, 37), (1, 35), (1, 23))  # releases with different formulas
BEGIN_NODES = 6
MAX_NODES = 9
MOST_BINDINGS_FAIL = 3


class Scenario:
    """One cluster and one scheduler."""

    def __init__(self, seed: int, invariants: Invariants) -> None:
        self.seed = seed
        self.now_ns = 0
        self.invariants = invariants
        self.done: dict[str, int] = {}
        self.decided = self.placed_count = self.evicted = 0
        self._nodes: dict[str, Document] = {}
        self._pods: dict[str, Document] = {}
        self._on: dict[str, str] = {}  # the node of each Pod, assumed or bound
        self._failing = 0
        self._in_hand = ""
        self._made = 0
        self._later: list[tuple[int, int, str, Callable[[], None]]] = []
        self._release = RELEASES[seed // 2 % len(RELEASES)]
        self._framework = default_framework()
        self._framework.as_of(self._release)
        self._decide = Engine(least_nodes=1).decide if seed % 2 else decide
        self.cache = Cache()
        profiles = {PROFILE: self._framework}
        self.queue = SchedulingQueue(profiles)
        self._intake = EventHandlers(self.cache, self.queue, profiles)
        self._tie_break = RandomStream(seed, "tie-break")
        self._noise = RandomStream(seed, "bindings")
        for name, labels in random_objects.NAMESPACES.items():
            self.cache.set_namespace(name, {"metadata": {"name": name, "labels": labels}})
        for budget in random_objects.BUDGETS:
            self.cache.set_budget(budget["metadata"]["namespace"], budget["metadata"]["name"], budget)
        for service in random_objects.SERVICES:
            self.cache.set_service(service["metadata"]["namespace"], service["metadata"]["name"], service)
        chance = RandomStream(seed, "first nodes")
        for _ in range(BEGIN_NODES):
            self._new_node(chance)

    def play(self, script: Sequence[ScriptedFault]) -> None:
        """Runs the script, then waits until every Pod that fits somewhere has a node."""
        for step in script:
            heapq.heappush(self._later, (step.at_ns, self._number(), step.kind, lambda step=step: self._step(step)))  # type: ignore[misc]
        self._work_until(max((step.at_ns for step in script), default=0))
        self._work_until(self.now_ns + QUIET_NS)
        if not self.invariants.broken:
            waiting = [self._pods[uid] for uid in self._pods if uid not in self._on]
            self.invariants.at_the_end(waiting, self.state())

    def _step(self, step: ScriptedFault) -> None:
        if STEPS[step.kind](self, RandomStream(self.seed, f"{step.kind} {int(step.amount)}")):
            self.done[step.kind] = self.done.get(step.kind, 0) + 1

    def state(self) -> ClusterState:
        """The real state, with bindings in progress."""
        placed = tuple(PlacedPod(self._pods[uid], node) for uid, node in self._on.items())
        nominated = tuple(
            PlacedPod(self._pods[pod.uid], node)
            for node, pods in self.queue.nominator.by_node.items() for pod in pods if pod.uid in self._pods
        )
        return ClusterState(
            dict(self._nodes),
            placed,
            random_objects.NAMESPACES,
            random_objects.SERVICES,
            nominated,
            random_objects.BUDGETS,
            self._release,
        )

    # -- the scheduler at work

    def _work_until(self, until_ns: int) -> None:
        while not self.invariants.broken:
            self._deliver_events()
            waiting = self.queue.contents()[0]
            item = self.queue.pop(self.now_ns)
            if item is not None:
                self.invariants.popped(item, waiting)
                self._cycle(item)
                continue
            times = [self._later[0][0]] if self._later else []
            due = self.queue.next_time()
            times += [due] if due is not None else []
            following = min(times, default=until_ns + 1)
            if following > until_ns:
                break
            self.now_ns = max(self.now_ns, following)
            if self._later and self._later[0][0] <= self.now_ns:
                continue
            self.queue.advance(self.now_ns)
        self.now_ns = max(self.now_ns, until_ns)

    def _cycle(self, item: QueuedPod) -> None:
        pod = item.pod
        if pod.uid not in self._pods or pod.uid in self._on:
            self.queue.done(pod.uid)
            return
        state = self.state()
        snapshot = replace(self.cache.snapshot(), nominated=self.queue.nominator.by_node)
        decision, attempt = self._decide(pod, snapshot, self._framework, self._tie_break, percentage=100)
        self.decided += 1
        self.invariants.decided(self._pods[pod.uid], decision, state)
        self.now_ns += CYCLE_NS
        self._in_hand = pod.uid if decision.selected else ""
        self._deliver_events()  # what happens while the cycle runs
        self._in_hand = ""
        if pod.uid not in self._pods:
            self.queue.done(pod.uid)
            return
        if decision.selected is None:
            self._nowhere(item, decision, attempt)
            return
        self._assume(item, decision)

    def _nowhere(self, item: QueuedPod, decision: Decision, attempt: Attempt | None) -> None:
        uid, made = item.pod.uid, decision.preemption
        item.pod = PodInfo(self._pods[uid])  # it may have changed meanwhile
        if made is not None:
            self.queue.hold(uid, "DefaultPreemption")
        self.queue.refuse(item, decision.refused_by, self.now_ns)
        nominator = self.queue.nominator
        if decision.nominated is None:
            nominator.update(item.pod.nominated_node_name, item.pod)
        elif decision.nominated:
            nominator.nominate(item.pod, decision.nominated)
            self._schedule_soon(lambda: self._set_nominated(uid, decision.nominated))
        else:
            nominator.remove(uid)
            self._schedule_soon(lambda: self._set_nominated(uid, None))
        if made is None or attempt is None or attempt.nomination is None:
            return
        self.evicted += len(made.victims)
        yielding = [other.uid for other in attempt.nomination.yielding]
        self._schedule_soon(lambda: self._make_room(uid, [victim.uid for victim in made.victims], yielding))

    def _schedule_soon(self, happen: Callable[[], object]) -> None:
        due = self.now_ns + self._noise.between(1, 30) * MILLISECOND
        heapq.heappush(self._later, (due, self._number(), "", lambda: (happen(), None)[1]))

    def _set_nominated(self, uid: str, node: str | None) -> None:
        """The status of a waiting Pod has its ``nominatedNodeName``."""
        pod = self._pods.get(uid)
        if pod is not None and uid not in self._on and (pod.get("status") or {}).get("nominatedNodeName") != node:
            self._change(uid, {**pod, "status": {"nominatedNodeName": node} if node else {}})

    def _make_room(self, uid: str, victims: Sequence[str], yielding: Sequence[str]) -> None:
        """The victims start to terminate and are gone a while later; then the Pod may be retried."""
        for other in yielding:
            self._set_nominated(other, None)
        condition = {"type": "DisruptionTarget", "status": "True", "reason": "PreemptionByScheduler"}
        for victim in victims:
            pod = self._pods.get(victim)
            if pod is None:
                continue
            if not pod["spec"].get("nodeName"):  # assumed but not bound yet: deleted during its binding
                self._pod_deleted(victim)
                continue
            meta = {**pod["metadata"], "deletionTimestamp": "2026-01-01T01:00:00Z"}
            self._change(victim, {**pod, "metadata": meta, "status": {"conditions": [condition]}})
            self._schedule_soon(lambda victim=victim: self._pod_deleted(victim))  # type: ignore[misc]
        self.queue.release(uid, self.now_ns)

    def _change(self, uid: str, new: Document) -> None:
        old, self._pods[uid] = self._pods[uid], new
        self._intake.pod(old, new, self.now_ns, NO_CAUSE)

    def _pod_deleted(self, uid: str) -> None:
        pod = self._pods.pop(uid, None)
        if pod is not None:
            self._on.pop(uid, None)
            self._intake.pod(pod, None, self.now_ns, NO_CAUSE)

    def _deliver_events(self) -> None:
        """Delivers the watch events that are due."""
        while self._later and self._later[0][0] <= self.now_ns:
            heapq.heappop(self._later)[3]()

    def _assume(self, item: QueuedPod, decision: Decision) -> None:
        uid, node = item.pod.uid, decision.selected or ""
        self.cache.assume(item.pod, node)
        self._on[uid] = node
        self.queue.nominator.remove(uid)
        fails = self._failing > 0
        self._failing -= fails
        self._schedule_soon(lambda: self._bound(item, node, fails))

    def _bound(self, item: QueuedPod, node: str, fails: bool) -> None:
        uid = item.pod.uid
        pod = self._pods.get(uid)
        if pod is None:  # deleted in the meantime
            self.queue.done(uid)
            return
        if fails:
            self.cache.forget(uid)
            del self._on[uid]
            self.invariants.same_room(self.cache.snapshot(), self.state())
            self._intake_freed(pod)
            item.pod = PodInfo(pod)
            self.queue.refuse(item, (), self.now_ns)
            return
        self.placed_count += 1
        bound = put(pod, "spec", "nodeName", value=node)
        self._pods[uid] = bound
        self._intake.pod(pod, bound, self.now_ns, NO_CAUSE)
        self.queue.done(uid)

    def _intake_freed(self, pod: Document) -> None:
        """Assumed resources are free again, so waiting Pods may be retried."""
        self.queue.move(pod_change(ASSIGNED_POD, pod, None), self.now_ns)

    # -- what happens around it

    def new_pod(self, chance: RandomStream) -> bool:
        pod = random_objects.a_pod(chance, f"pod-{self._number()}", self._made)
        self._pods[pod["metadata"]["uid"]] = pod
        self._intake.pod(None, pod, self.now_ns, NO_CAUSE)
        return True

    def delete_pod(self, chance: RandomStream) -> bool:
        if not self._pods:
            return False
        self._pod_deleted(chance.choice(list(self._pods)))
        self.invariants.same_room(self.cache.snapshot(), self.state())
        return True

    def relabel_pod(self, chance: RandomStream) -> bool:
        version = chance.choice(("1", "2", "3"))
        return self._change_pod(
            chance, lambda pod: put(pod, "metadata", "labels", value=pod["metadata"]["labels"] | {"version": version})
        )

    def remove_gate(self, chance: RandomStream) -> bool:
        held = [uid for uid, pod in self._pods.items() if pod["spec"].get("schedulingGates")]
        return bool(held) and self._change_pod(
            chance,
            lambda pod: {**pod, "spec": {k: v for k, v in pod["spec"].items() if k != "schedulingGates"}}, held,
        )

    def tolerates_everything(self, chance: RandomStream) -> bool:
        waiting = [uid for uid in self._pods if uid not in self._on]
        return bool(waiting) and self._change_pod(
            chance, lambda pod: put(pod, "spec", "tolerations", value=[{"operator": "Exists"}]), waiting
        )

    def _change_pod(
        self, chance: RandomStream, change: Callable[[Document], Document], among: Sequence[str] | None = None
    ) -> bool:
        uids = list(self._pods) if among is None else list(among)
        # Not while it is being bound: the cache has the old Pod until the watch shows the binding.
        uids = [uid for uid in uids if uid != self._in_hand and (uid not in self._on or self._is_bound(uid))]
        if not uids:
            return False
        uid = chance.choice(uids)
        self._change(uid, change(self._pods[uid]))
        return True

    def _is_bound(self, uid: str) -> bool:
        return "nodeName" in self._pods[uid]["spec"]

    def add_node(self, chance: RandomStream) -> bool:
        return len(self._nodes) < MAX_NODES and self._new_node(chance)

    def _new_node(self, chance: RandomStream) -> bool:
        node = random_objects.a_node(chance, f"node-{self._number()}")
        self._nodes[node["metadata"]["name"]] = node
        self._intake.node(None, node, self.now_ns, NO_CAUSE)
        return True

    def delete_node(self, chance: RandomStream) -> bool:
        """Deletes a node. Its Pods are deleted first."""
        if len(self._nodes) < 3:
            return False
        name = chance.choice(list(self._nodes))
        for uid in [uid for uid, node in self._on.items() if node == name]:
            self._pod_deleted(uid)
        self._intake.node(self._nodes.pop(name), None, self.now_ns, NO_CAUSE)
        return True

    def cordon(self, chance: RandomStream) -> bool:
        return self._change_node(
            chance, lambda node: put(node, "spec", "unschedulable", value=not node["spec"].get("unschedulable"))
        )

    def retaint(self, chance: RandomStream) -> bool:
        taints = [random_objects.a_taint(chance)] if chance.chance(0.4) else []
        return self._change_node(chance, lambda node: put(node, "spec", "taints", value=taints))

    def relabel(self, chance: RandomStream) -> bool:
        fresh = random_objects.a_node(chance, "")["metadata"]["labels"]
        return self._change_node(
            chance,
            lambda node: put(
                node, "metadata", "labels", value=fresh | {random_objects.HOSTNAME: node["metadata"]["name"]}
            ),
        )

    def resize(self, chance: RandomStream) -> bool:
        gives = random_objects.allocatable(chance)
        return self._change_node(chance, lambda node: put(node, "status", "allocatable", value=gives))

    def _change_node(self, chance: RandomStream, change: Callable[[Document], Document]) -> bool:
        name = chance.choice(list(self._nodes))
        old = self._nodes[name]
        self._nodes[name] = new = change(old)
        self._intake.node(old, new, self.now_ns, NO_CAUSE)
        return True

    def binding_fails(self, chance: RandomStream) -> bool:
        self._failing = min(MOST_BINDINGS_FAIL, self._failing + 1)
        return True

    def _number(self) -> int:
        self._made += 1
        return self._made


STEPS: dict[str, Callable[[Scenario, RandomStream], bool]] = {
    "a Pod comes": Scenario.new_pod,
    "a Pod goes": Scenario.delete_pod,
    "a Pod's labels change": Scenario.relabel_pod,
    "a gate is removed": Scenario.remove_gate,
    "a Pod tolerates everything": Scenario.tolerates_everything,
    "a node comes": Scenario.add_node,
    "a node goes": Scenario.delete_node,
    "a node is cordoned or uncordoned": Scenario.cordon,
    "a node's taints change": Scenario.retaint,
    "a node's labels change": Scenario.relabel,
    "a node has other room": Scenario.resize,
    "a binding fails": Scenario.binding_fails,
}
