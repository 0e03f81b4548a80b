"""What has to be true of every decision, of the queue, of the cache, and at the end of a scenario."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.chaos.outcome import BrokenInvariant
from orrery.chaos.scheduler.reference_filters import ClusterState, could_make_room, needs, obstacles, priority
from orrery.chaos.scheduler.reference_scores import WEIGHTS, scores_of
from orrery.machinery.objects import Document
from orrery.scheduler.decision import Decision, Preemption, Victim
from orrery.scheduler.node_verdict import NodeVerdict
from orrery.scheduler.queue import QueuedPod
from orrery.scheduler.state.nodeinfo import Snapshot

FINAL = "UnschedulableAndUnresolvable"


class Invariants:
    """Collects violations; the first one counts."""

    def __init__(self) -> None:
        self.broken: list[BrokenInvariant] = []

    def violated(self, claim: str, text: str) -> None:
        self.broken.append(BrokenInvariant(claim, text))

    # -- the queue

    def popped(self, item: QueuedPod, waiting: Sequence[QueuedPod]) -> None:
        """The active Pod with the highest priority comes first, and of equals the longest waiting."""
        if not waiting:
            return
        best = min(waiting, key=lambda each: (-int(each.pod.spec.get("priority", 0)), each.since_ns))
        mine, its = ((-int(one.pod.spec.get("priority", 0)), one.since_ns) for one in (item, best))
        if mine > its:
            self.violated("QueueOrder", f"{item.pod.key} was taken before {best.pod.key}")
        if item.pod.spec.get("schedulingGates"):
            self.violated("Gates", f"{item.pod.key} is gated and was tried")

    def at_the_end(self, waiting: Sequence[Document], state: ClusterState) -> None:
        """Every Pod that fits on a node was retried and has one."""
        for pod in waiting:
            if pod["spec"].get("schedulingGates"):
                continue
            fits = [name for name in state.nodes if not obstacles(pod, name, state)]
            if fits:
                self.violated("NoPodForgotten", f"{pod['metadata']['name']} is still pending, although it fits on "
                              f"{fits[0]}")

    # -- the cache

    def same_room(self, snapshot: Snapshot, state: ClusterState) -> None:
        """The cache has the same used resources as the Pods on each node."""
        for node in snapshot.nodes:
            there = state.on(node.name)
            if len(there) != len(node.pods):
                self.violated("Cache", f"{node.name} has {len(there)} Pods, but the cache says {len(node.pods)}")
                return
            for name, factor in (("cpu", 1), ("memory", 1 << 20)):
                used = sum(needs(pod).get(name, 0) for pod in there) * factor
                if used != node.requested.get(name, 0):
                    self.violated("Cache", f"{used} of {name} is used on {node.name}; the cache: {node.requested}")

    # -- decisions

    def decided(self, pod: Document, decision: Decision, state: ClusterState) -> None:
        """Checks every filter result, every score, and the chosen node."""
        if decision.failed:
            self.violated("NoFailure", decision.message)
            return
        fitting = [name for name in state.nodes if not obstacles(pod, name, state)]
        if decision.selected is not None and decision.selected not in fitting:
            against = obstacles(pod, decision.selected, state)
            self.violated("Refusals", f"{pod['metadata']['name']} was placed on {decision.selected} in violation of "
                          f"{against}")
        if decision.selected is None and fitting:
            self.violated("Refusals", f"{pod['metadata']['name']} was rejected, although it fits on {fitting[0]}")
        for verdict in decision.nodes:
            self._verdict(pod, verdict, state)
        if decision.selected is None:
            self._preemption(pod, decision, state)
        if decision.selected is not None and len(fitting) > 1:
            self._scores(pod, decision, state)

    def _verdict(self, pod: Document, verdict: NodeVerdict, state: ClusterState) -> None:
        """The node is rejected by the right plugin; and if that says that eviction does not help, it does not."""
        against = obstacles(pod, verdict.node, state)
        last = verdict.filters[-1] if verdict.filters else None
        refused = last is not None and last.code in ("Unschedulable", FINAL)
        first = against[0] if against else ""
        known = last.plugin if last is not None and refused else ""
        if known != first:
            who = pod["metadata"]["name"]
            self.violated("Refusals", f"{who} on {verdict.node}: {known or 'none'} rejects, not {first or 'none'}")
        elif refused and last is not None:
            if not last.reasons:
                self.violated("Reasons", f"{last.plugin} rejects {verdict.node} without a reason")
            alone = state.without(lambda each: each.node == verdict.node)
            if last.code == FINAL and not obstacles(pod, verdict.node, alone):
                self.violated("Unresolvable", f"{last.plugin}: eviction would help on {verdict.node}")

    # -- preemption

    def _preemption(self, pod: Document, decision: Decision, state: ClusterState) -> None:
        """Preemption evicts only if it helps, chooses the cheapest of the listed nodes, and happens whenever it can."""
        name, made = pod["metadata"]["name"], decision.preemption
        if made is None:
            if pod["spec"].get("preemptionPolicy") == "Never" or (pod.get("status") or {}).get("nominatedNodeName"):
                return
            where = [node for node in state.nodes if could_make_room(pod, node, state)]
            if where:
                self.violated("Preemption", f"{name} could make room on {where[0]} but does not: {decision.message}")
            return
        if pod["spec"].get("preemptionPolicy") == "Never":
            self.violated("Preemption", f"{name} must never preempt, but did on {made.node}")
        gone = [each.uid for each in made.victims]
        placed = {each.pod["metadata"]["uid"]: each for each in state.placed}
        wrong = [uid for uid in gone if placed[uid].node != made.node or priority(placed[uid].pod) >= priority(pod)]
        if wrong:
            self.violated("Preemption", f"{name} would evict {wrong}, which is not allowed")
        left = state.without(lambda each: each.pod["metadata"]["uid"] in gone)
        if obstacles(pod, made.node, left):
            self.violated("Preemption", f"evicting {gone} from {made.node} would not make room for {name}")
        self._needed(pod, made, state)
        mine = (made.budget_violations, *_cost(made.victims))
        for other in made.candidates:
            if (other.budget_violations, *_cost(other.victims)) < mine:
                self.violated("Cheapest", f"{name} evicts {gone} on {made.node}; {other.node} would cost less")

    def _needed(self, pod: Document, made: Preemption, state: ClusterState) -> None:
        """None of the victims could have stayed. (Not checked for Pods with affinity, which may need a Pod to stay.)"""
        gone = [each.uid for each in made.victims]
        if (pod["spec"].get("affinity") or {}).get("podAffinity"):
            return
        for spared in gone:
            left = state.without(
                lambda each, spared=spared: each.pod["metadata"]["uid"] in gone  # type: ignore[misc]
                and each.pod["metadata"]["uid"] != spared
            )
            if not obstacles(pod, made.node, left):
                self.violated("Preemption", f"{spared} need not have left {made.node} for {pod['metadata']['name']}")

    def _scores(self, pod: Document, decision: Decision, state: ClusterState) -> None:
        rows = [verdict for verdict in decision.nodes if verdict.total is not None]
        names = [verdict.node for verdict in rows]
        if not rows:
            # The nominated node is tried first and chosen without scoring.
            if decision.selected != (pod.get("status") or {}).get("nominatedNodeName"):
                self.violated("Scores", f"{pod['metadata']['name']} went to {decision.selected} unscored")
            return
        expected = scores_of(pod, names, state)
        for plugin, weight in WEIGHTS.items():
            given = [
                next((each.normalized for each in row.scores if each.plugin == plugin), None) for row in rows
            ]
            scores = expected[plugin]
            wanted: list[int | None] = [None] * len(names) if scores is None else [*scores]
            if given != wanted:
                text = f"{plugin} scores {dict(zip(names, given, strict=True))}, not {wanted}"
                self.violated("Scores", f"{pod['metadata']['name']}: {text}")
                return
            if any(each.weight != weight for row in rows for each in row.scores if each.plugin == plugin):
                self.violated("Weights", f"{plugin} does not have weight {weight}")
        totals = {
            name: sum(weight * (expected[plugin] or [0] * len(names))[place] for plugin, weight in WEIGHTS.items())
            for place, name in enumerate(names)
        }
        best = max(totals.values())
        tied = [name for name in names if totals[name] == best]
        if decision.selected not in tied:
            self.violated(
                "HighestScore", f"{decision.selected} has {totals.get(decision.selected or '')}, but the best score is "
                f"{best}"
            )
        if len(tied) > 1 and sorted(decision.tied) != sorted(tied):
            self.violated("Ties", f"{tied} share {best}, but the node was picked from {decision.tied}")


def _cost(victims: Sequence[Victim]) -> tuple[int, int, int]:
    """The highest priority, the sum of priorities, and the number of victims. (A priority of 0 counts too.)"""
    priorities = [each.priority for each in victims]
    return max(priorities), sum(each + 2**31 for each in priorities), len(priorities)
