"""The scheduling cycle in columns: the same decision as ``cycle.decide`` over all nodes.

Cached results never change a decision, and snapshots may come in any order. If columns cannot give a result (a plugin
failed, or rejected the Pod for all nodes in advance), the reference decides.
"""

from __future__ import annotations

from collections.abc import Callable

from orrery.kernel.bounded import BoundedDict
from orrery.kernel.kept_json import kept_json
from orrery.machinery.storage.volumes import uses_storage
from orrery.scheduler.columns.column import NotInColumns
from orrery.scheduler.columns.lazy_decision import LazyDecision, lazy_decision
from orrery.scheduler.columns.node_results import NodeResults
from orrery.scheduler.columns.table import Table
from orrery.scheduler.columns.verdicts import Rejections
from orrery.scheduler.cycle import CycleResult, decide
from orrery.scheduler.decision import fit_error
from orrery.scheduler.engine_choice import MIN_NODES
from orrery.scheduler.framework import FAULTS, Attempt, Chance, Framework
from orrery.scheduler.post_filtering import post_filter
from orrery.scheduler.state.nodeinfo import PodInfo, Snapshot

ALL_NODES = 100
_MAX_RESULTS = 48


class Engine:
    """``problems``: errors in columns, after which the reference decided. There should be none."""

    def __init__(self, least_nodes: int = MIN_NODES) -> None:
        self.problems: list[str] = []
        self.least_nodes = least_nodes
        self._table = Table()
        self._results = BoundedDict[tuple[int, bytes], NodeResults | None](_MAX_RESULTS)
        self._frameworks: dict[int, Framework] = {}  # by id; keeping them makes the ids unique
        self._epoch = -1
        self._key = (-1, b"")

    def decide(
        self,
        pod: PodInfo,
        snapshot: Snapshot,
        framework: Framework,
        chance: Chance,
        *,
        start: int = 0,
        percentage: int = 0,
        clock: Callable[[], int] | None = None,
    ) -> CycleResult:
        """Decides where ``pod`` runs, as ``cycle.decide``, but looks at all nodes if ``percentage`` is 0."""
        reference = clock is not None or 0 < percentage < ALL_NODES or len(snapshot.nodes) < self.least_nodes
        if not reference:
            try:
                decided = self._decide(pod, snapshot, framework, chance, start % len(snapshot.nodes))
            except NotInColumns:
                # Its columns may be partly updated.
                self._results.pop(self._key, None)
                decided = None
            except FAULTS as error:
                # Invalid objects may break a column; the reference reports the error.
                self.problems.append(f"{pod.key}: {error!r}")
                self._forget()
                decided = None
            if decided is not None:
                return decided
            percentage = ALL_NODES
        return decide(pod, snapshot, framework, chance, start=start, percentage=percentage, clock=clock)

    def _forget(self) -> None:
        self._table = Table()
        self._results.clear()
        del self.problems[:-20]

    def _results_for(self, pod: PodInfo, snapshot: Snapshot, framework: Framework) -> NodeResults | None:
        """None for a kind of Pod that the reference has to decide."""
        self._table.sync(snapshot)
        if self._table.epoch != self._epoch:
            self._epoch = self._table.epoch
            self._results.clear()
        which = id(framework)
        if which not in self._frameworks:
            self._frameworks[which] = framework
        key = self._key = which, signature(pod)
        if key in self._results:
            results = self._results.pop(key)
        else:
            try:
                results = NodeResults(pod, snapshot, framework, self._table)
            except NotInColumns:
                results = None
        self._results[key] = results
        return results

    def _decide(
        self, pod: PodInfo, snapshot: Snapshot, framework: Framework, chance: Chance, start: int
    ) -> CycleResult | None:
        results = self._results_for(pod, snapshot, framework)
        if results is None:
            return None
        results.filter(pod, snapshot)
        nominated = self._nominated_row(pod, results)
        if nominated is not None:
            return self._select(pod, snapshot, framework, results, nominated, start, [nominated])
        if not results.feasible_rows:
            return _nowhere(pod, snapshot, framework, results, start, chance)
        if results.feasible_rows == 1:
            row = int(results.feasible.argmax())
            return self._select(pod, snapshot, framework, results, row, start)
        results.score(pod, snapshot)
        tied, place = results.tied, 0
        rotated = start if results.evaluated == len(results.first) else 0
        if len(tied) > 1:
            before = int(tied.searchsorted(rotated)) if rotated else 0
            place = (before + chance.below(len(tied))) % len(tied)
        return self._select(pod, snapshot, framework, results, tied.item(place), start, scored=True)

    def _nominated_row(self, pod: PodInfo, results: NodeResults) -> int | None:
        name = pod.nominated_node_name
        row = self._table.row_of(name) if name else None
        return row if row is not None and results.first[row] == 0 else None

    def _select(
        self, pod: PodInfo, snapshot: Snapshot, framework: Framework, results: NodeResults, row: int, start: int,
        rows: list[int] | None = None, *, scored: bool = False,
    ) -> CycleResult:
        verdicts = results.verdicts(pod, snapshot, rows, start, scored)
        evaluated = results.evaluated if rows is None else len(rows)
        all_nodes = len(snapshot.nodes)
        decision = lazy_decision(
            verdicts, pod=pod.key, uid=pod.uid, selected=self._table.nodes[row].name, all_nodes=all_nodes,
            evaluated=evaluated, feasible=results.feasible_rows if scored else 1,
            next_start=(start + evaluated) % all_nodes,
            skipped=results.skipped_filters + results.skipped_scores if scored else results.skipped_filters,
        )
        return CycleResult(decision, Attempt(framework, snapshot, verdicts.checks))


def _nowhere(
    pod: PodInfo, snapshot: Snapshot, framework: Framework, results: NodeResults, start: int, chance: Chance
) -> CycleResult:
    """No node passed: the reasons, and the result of the PostFilter plugins."""
    verdicts = results.verdicts(pod, snapshot, None, start, False)
    all_nodes, evaluated = len(snapshot.nodes), results.evaluated
    refusals = verdicts.refusals()
    limiting = sorted(name for name, column in verdicts.filters if column is not None and column.nodes is not None)
    counts: dict[str, int] = {}
    for verdict, count, _ in refusals:
        for reason in verdict.reasons:
            counts[reason] = counts.get(reason, 0) + count
    if evaluated < all_nodes:
        reason = f"node(s) didn't satisfy plugin(s) [{' '.join(limiting)}]"
        counts[reason] = counts.get(reason, 0) + all_nodes - evaluated
    blamed = [verdict.plugin for verdict, _, _ in refusals] + limiting
    attempt: Attempt | None = None
    message, preemption = "", None
    nominated: str | None = ""
    if framework.post_filters:
        outcome = post_filter(pod, Attempt(framework, snapshot, verdicts.checks, Rejections(verdicts), chance=chance))
        attempt, message = outcome.attempt, outcome.message
        nominated, preemption = outcome.nominated, outcome.preemption
    decision: LazyDecision = lazy_decision(
        verdicts, pod=pod.key, uid=pod.uid, all_nodes=all_nodes, evaluated=evaluated,
        next_start=(start + evaluated) % all_nodes, skipped=results.skipped_filters,
        refused_by=tuple(dict.fromkeys(blamed)), message=fit_error(all_nodes, counts, post_filter=message),
        nominated=nominated, preemption=preemption,
    )
    return CycleResult(decision, attempt)


def signature(pod: PodInfo) -> bytes:
    """Equal for Pods with the same requirements, as far as columns read them."""
    spec, metadata = pod.spec, pod.object["metadata"]
    owners = metadata.get("ownerReferences")
    containers = (spec.get("initContainers") or []) + (spec.get("containers") or [])
    requirements = (
        pod.namespace, pod.labels, pod.is_deleting, pod.priority, pod.requests, pod.nonzero_requests, pod.host_ports,
        spec.get("nodeName"), spec.get("nodeSelector"), spec.get("affinity"), spec.get("tolerations"),
        spec.get("topologySpreadConstraints"), owners and [each for each in owners if each.get("controller")],
        [container.get("image") for container in containers], uses_storage(spec),
        bool(spec.get("resourceClaims")),
    )
    return kept_json(requirements)
