"""Remembers the results of preemption dry runs, so that a node that has not changed is not tried again for a similar
Pod.

This works if every check depends only on the Pod's spec and the node (``FilterCheck.is_local``). If Pods on the node
matter only by their requests (``FilterCheck.by_requests``), nodes with the same room and the same ``Load`` share a
result.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

import orjson

from orrery.kernel.bounded import BoundedDict
from orrery.kernel.kept_json import kept_json
from orrery.machinery.objects import Document
from orrery.scheduler.filtering import Checks
from orrery.scheduler.framework import Code, Status
from orrery.scheduler.preemption.victims import Budget, Cost, NodeVictims, dry_run
from orrery.scheduler.state.load import SimilarNodesCache
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo, Snapshot

_MAX_KINDS = 16


class _DryRun(NamedTuple):
    node: NodeInfo
    nominated: tuple[PodInfo, ...]
    result: NodeVictims | Status


class _VictimPositions(NamedTuple):
    """A result by the positions of the Pods on the node, so that it is valid for every similar node."""

    victims: tuple[int, ...]
    reprieved: tuple[int, ...]
    cost: Cost


class _SharedNodeVictims(NodeVictims):
    """The result for a node that is similar to another. Hundreds are compared by their cost for one Pod, so the victims
    are only looked up when they are read."""

    __slots__ = ("_plan",)

    _plan: _VictimPositions

    @classmethod
    def on(cls, node: NodeInfo, plan: _VictimPositions) -> _SharedNodeVictims:
        """Uses the plan of the node that was tried."""
        made = cls.__new__(cls)
        made.node, made.violations, made.cost, made._plan = node, 0, plan.cost, plan
        return made

    def __getattr__(self, name: str) -> Any:
        # Called only for fields that are not set.
        if name not in ("victims", "reprieved"):
            raise AttributeError(name)
        pods = tuple(self.node.pods.values())
        self.victims = tuple([pods[place] for place in self._plan.victims])
        self.reprieved = tuple([pods[place] for place in self._plan.reprieved])
        return getattr(self, name)


class _KnownDryRuns:
    """The results for one kind of Pod. ``passing``: the Node objects that pass the checks that depend on nothing
    else."""

    __slots__ = ("alike", "nodes", "passing")

    def __init__(self, work_out: Callable[[NodeInfo], _VictimPositions | Status]) -> None:
        self.nodes: dict[str, _DryRun] = {}
        self.alike = SimilarNodesCache(work_out)
        self.passing: dict[str, Document | None] = {}


class DryRuns:
    """The dry runs of one profile. Snapshots may come in any order."""

    def __init__(self) -> None:
        self._by_kind = BoundedDict[bytes, _KnownDryRuns](_MAX_KINDS)
        self._budgets: tuple[Document, ...] = ()

    def runner_for(self, pod: PodInfo, checks: Checks, snapshot: Snapshot) -> DryRunner:
        """A runner for that Pod and the nodes of this snapshot."""
        if self._budgets != snapshot.budgets:
            self._budgets = snapshot.budgets
            self._by_kind.clear()
        known: _KnownDryRuns | None = None
        if all(check.is_local for _, check in checks):
            kind = kept_json((pod.namespace, pod.spec), option=orjson.OPT_SORT_KEYS)
            known = self._by_kind.pop(kind, None) or _KnownDryRuns(lambda node: _plan(pod, node, checks))
            self._by_kind[kind] = known
        return DryRunner(pod, checks, snapshot, [Budget(each) for each in snapshot.budgets], known)


class DryRunner:
    """Tries one Pod on many nodes."""

    __slots__ = ("_budgets", "_by_requests", "_checks", "_known", "_node_checks", "_nominated", "_pod")

    def __init__(
        self, pod: PodInfo, checks: Checks, snapshot: Snapshot, budgets: Sequence[Budget],
        known: _KnownDryRuns | None,
    ) -> None:
        self._pod = pod
        self._checks = checks
        self._nominated = snapshot.nominated
        self._budgets = budgets
        self._known = known
        counting = [check for _, check in checks if check.minds_pods]
        self._by_requests = not budgets and all(check.by_requests for check in counting)
        self._node_checks = [check for _, check in checks if not check.minds_pods]

    def result(self, node: NodeInfo) -> NodeVictims | Status:
        """The node's victims, or why preemption does not help there. Reuses an earlier dry run if it can."""
        nominated = self._nominated.get(node.name, ())
        known = self._known
        if known is None or (nominated and any(other.uid == self._pod.uid for other in nominated)):
            return self._dry_run(node, nominated)
        plain = known.passing.get(node.name, known) is node.node  # called for hundreds of nodes, most of them again
        if self._by_requests and not nominated and (plain or self._passes_node_checks(node, known)):
            plan = known.alike.of(node)
            if isinstance(plan, _VictimPositions):
                return _SharedNodeVictims.on(node, plan)
            return plan if plan.code is not Code.ERROR else self._dry_run(node, ())  # errors name their node
        before = known.nodes.get(node.name)
        if before is None or before.node is not node or before.nominated != nominated:
            before = known.nodes[node.name] = _DryRun(node, nominated, self._dry_run(node, nominated))
        return before.result

    def _dry_run(self, node: NodeInfo, nominated: tuple[PodInfo, ...]) -> NodeVictims | Status:
        return dry_run(self._pod, node, self._checks, nominated, self._budgets)

    def _passes_node_checks(self, node: NodeInfo, known: _KnownDryRuns) -> bool:
        """Whether the node passes the checks that depend only on the Node object."""
        if not all(check.filter(node).code is Code.SUCCESS for check in self._node_checks):
            return False
        known.passing[node.name] = node.node
        return True


def _plan(pod: PodInfo, node: NodeInfo, checks: Checks) -> _VictimPositions | Status:
    """The dry run on a node without nominated Pods and budgets."""
    result = dry_run(pod, node, checks, (), ())
    if isinstance(result, Status):
        return result
    places = {uid: place for place, uid in enumerate(node.pods)}
    victims, reprieved = (tuple(places[pod.uid] for pod in pods) for pods in (result.victims, result.reprieved))
    return _VictimPositions(victims, reprieved, result.cost)
