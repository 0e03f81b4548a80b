"""Finds fixes for a Pod that fits nowhere: tries the remedies of its causes, and those of each node's plugins.

Combinations are tried from the least effort up: the changes are made to copies of the objects, and the Pod is decided
again. Only fixes that let it in and do no harm are kept, and of several fixes with the same kinds of remedies the
first.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import replace
from itertools import islice, product

from orrery.kernel import localized
from orrery.machinery.objects import Document, drop, put
from orrery.scheduler.causes import PendingCause
from orrery.scheduler.causes.diagnosis import Diagnosis
from orrery.scheduler.causes.inquiry import Inquiry
from orrery.scheduler.causes.rules import diagnose
from orrery.scheduler.decision import Decision
from orrery.scheduler.explainer.cluster import OfflineCluster
from orrery.scheduler.remedies import Remedy, remedy
from orrery.scheduler.remedies.constraints import REQUIRED
from orrery.scheduler.remedies.draft import Draft, Edit
from orrery.scheduler.remedies.fix import Fix
from orrery.scheduler.remedies.kind import FixTarget
from orrery.scheduler.remedies.kinds import KINDS, alternatives, apply, does_harm, effort_of
from orrery.scheduler.remedies.label_changes import ways_to_match
from orrery.scheduler.remedies.missing import gone_hosts, is_offered_nowhere
from orrery.scheduler.remedies.nodes import MAX_VALUES, new_node
from orrery.scheduler.remedies.safety import belongs_to_its_node
from orrery.scheduler.remedies.volumes import bound_volumes, volume_terms
from orrery.scheduler.reporting.describe import requests_of
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo
from orrery.scheduler.storage.claims import has_claims

MAX_FIXES = 8
MAX_TRIES = 48
"""The number of combinations to try; each is a whole decision."""
MAX_STEPS = 10
"""How often the Pod is decided with some causes removed, to find those behind them."""
MAX_NODES = 200
WAYS_A_NODE = 12
NEW_NODE = "new-node"
SLACK = 100
_ZONE = "topology.kubernetes.io/zone"

Again = Callable[[Document], Decision]
Way = tuple[int, str, tuple[Remedy, ...]]
"""(effort, node, changes)."""


def with_fixes(
    cluster: OfflineCluster, pod: PodInfo, decision: Decision, again: Again, schedulers: Sequence[str],
    out_of_time: Callable[[], bool],
) -> Decision:
    """The decision with its causes, and the fixes that work. ``again`` decides a changed Pod in the changed cluster;
    ``schedulers``: the names of those that exist; ``out_of_time``: stops the search."""
    diagnoses = diagnose(Inquiry(cluster, pod, decision, schedulers))
    ways = _ways(cluster, pod, decision, diagnoses, ())
    waiting = _first_steps(cluster, pod, diagnoses, ())
    known: dict[tuple[Remedy, ...], str | None] = {}
    for _ in range(MAX_STEPS):
        if not waiting or out_of_time():
            break
        first = waiting.pop(0)
        edits = _edits(cluster, pod, "", first)
        if not edits:
            continue
        with cluster.with_edits(edit for edit in edits if edit.old is not pod.object):
            changed = PodInfo(_own(pod, edits))
            then = again(changed.object)
            known[first] = then.selected
            if then.selected is None:
                further = diagnose(Inquiry(cluster, changed, then, schedulers))
                ways += _ways(cluster, changed, then, further, first)
                waiting += _first_steps(cluster, changed, further, first)
    fixes = _working(cluster, pod, ways, known, again, out_of_time)
    tried = [change for fix in fixes for change in fix.changes]
    shown = [each for each in diagnoses if not each.tentative or any(change in tried for change in each.remedies)]
    return replace(decision, fixes=fixes, causes=tuple(PendingCause(each.kind, each.sentence) for each in shown))


def _working(
    cluster: OfflineCluster, pod: PodInfo, ways: list[Way], known: Mapping[tuple[Remedy, ...], str | None],
    again: Again, out_of_time: Callable[[], bool],
) -> tuple[Fix, ...]:
    """The fixes that work, the least effort first. ``known``: the Pod's node after changes that were tried already."""
    ways = sorted(ways, key=lambda way: (_is_new_node(way[2]), way[0]))
    found: list[Fix] = []
    with_edits: list[tuple[Edit, ...]] = []
    kinds_found: list[tuple[str, ...]] = []
    for effort, node, changes in ways:
        kinds = tuple(sorted(each.kind for each in changes))
        full = len(with_edits) >= MAX_TRIES or len(found) >= MAX_FIXES
        if kinds in kinds_found or (full and not _is_new_node(changes)):
            continue
        edits = _edits(cluster, pod, node, changes)
        if not edits or edits in with_edits or any(_covers(changes, fix) for fix in found):
            continue
        if out_of_time():
            break
        with_edits.append(edits)
        target = known[changes] if changes in known else _try(cluster, pod, edits, again)
        if target is None:
            continue
        fix = Fix(target, changes, effort, edits, node)
        if _resettle(cluster, pod, fix, again):
            kinds_found.append(kinds)
            found.append(fix)
    return _worthwhile(found)


def _is_new_node(changes: Sequence[Remedy]) -> bool:
    return any(each.kind == "add-node" for each in changes)


def _worthwhile(found: Sequence[Fix]) -> tuple[Fix, ...]:
    """The least effort first, without fixes that are clearly more work than a new node."""
    new = min((fix.effort for fix in found if _is_new_node(fix.changes)), default=None)
    kept = [fix for fix in found if new is None or fix.effort <= new + SLACK]
    return tuple(sorted(kept, key=lambda fix: fix.effort))[:MAX_FIXES]


def _covers(changes: Sequence[Remedy], fix: Fix) -> bool:
    """Whether a fix that was found, even on another node, needs only some of these kinds of changes."""
    kinds = [each.kind for each in changes]
    kinds_found = _is_new_node(changes) == _is_new_node(fix.changes)
    return kinds_found and len(fix.changes) < len(changes) and all(each.kind in kinds for each in fix.changes)


def _edits(cluster: OfflineCluster, pod: PodInfo, node: str, changes: Sequence[Remedy]) -> tuple[Edit, ...]:
    draft = Draft(cluster, pod, node)
    return draft.edits if all(apply(each, draft) for each in changes) else ()


def _own(pod: PodInfo, edits: tuple[Edit, ...]) -> Document:
    """The Pod after these edits."""
    return next((edit.new for edit in edits if edit.old is pod.object and edit.new is not None), pod.object)


def _try(cluster: OfflineCluster, pod: PodInfo, edits: tuple[Edit, ...], again: Again) -> str | None:
    """The node that the Pod gets with these edits."""
    with cluster.with_edits(edit for edit in edits if edit.old is not pod.object):
        return again(_own(pod, edits)).selected


def _resettle(cluster: OfflineCluster, pod: PodInfo, fix: Fix, again: Again) -> bool:
    """Whether all Pods that have to leave get another node once this Pod is placed."""
    if any(KINDS[each.kind].ends_pods for each in fix.changes):
        return True
    there = Edit("Pod", pod.namespace, pod.name, None, put(_own(pod, fix.edits), "spec", "nodeName", value=fix.node))
    with ExitStack() as made:  # a moved Pod stays on its new node for the next one
        made.enter_context(cluster.with_edits([*(edit for edit in fix.edits if edit.old is not pod.object), there]))
        for edit in fix.edits:
            if edit.kind != "Pod" or edit.new is not None or edit.old is None:
                continue
            node_name = again(drop(edit.old, "spec", "nodeName")).selected
            if node_name is None:
                return False
            moved = put(edit.old, "spec", "nodeName", value=node_name)
            made.enter_context(cluster.with_edits([replace(edit, old=None, new=moved)]))
    return True


# -- where the ways come from


def _harmless(cluster: OfflineCluster, pod: PodInfo, diagnosis: Diagnosis) -> list[Remedy]:
    return [each for each in diagnosis.remedies if not does_harm(each, FixTarget(cluster, pod, None))]


def _first_steps(
    cluster: OfflineCluster, pod: PodInfo, diagnoses: Sequence[Diagnosis], first: tuple[Remedy, ...]
) -> list[tuple[Remedy, ...]]:
    """The remedies for the first certain cause, behind which another cause may appear."""
    certain = next((each for each in diagnoses if each.remedies and not each.tentative), None)
    return [] if certain is None else [(*first, each) for each in _harmless(cluster, pod, certain) if each not in first]


def _ways(
    cluster: OfflineCluster, pod: PodInfo, decision: Decision, diagnoses: Sequence[Diagnosis], first: tuple[Remedy, ...]
) -> list[Way]:
    """``first``: the changes made so far; ``pod``, ``decision`` and ``diagnoses`` are as they are after those."""
    ways = [_fix_candidate("", (*first, change)) for each in diagnoses for change in _harmless(cluster, pod, each)]
    if decision.all_nodes or decision.way_in is not None:
        ways += _combinations(cluster, pod, decision, first)
    return ways


def _combinations(
    cluster: OfflineCluster, pod: PodInfo, decision: Decision, first: tuple[Remedy, ...]
) -> Iterator[Way]:
    """The remedies of each node's plugins, and a new node."""
    refused = [node for node in decision.nodes if not node.passed and node.remedies][:MAX_NODES]
    infos = {node.name: node for node in cluster.snapshot().nodes}
    for verdict in refused:
        node = infos[verdict.node]
        for combination in _combined(cluster, pod, node, verdict.remedies):
            yield _fix_candidate(node.name, (*first, *combination))
    if decision.way_in is not None and not refused:
        for node in cluster.snapshot().nodes[:MAX_NODES]:
            for combination in _combined(cluster, pod, node, decision.way_in.remedies):
                yield _fix_candidate(node.name, (*first, *combination))
    yield from _with_a_new_node(cluster, pod, first)


def _combined(
    cluster: OfflineCluster, pod: PodInfo, node: NodeInfo, asked: Sequence[Remedy]
) -> Iterator[tuple[Remedy, ...]]:
    """All remedies of a node, each as it is or replaced by an alternative, without harmful ones."""
    target = FixTarget(cluster, pod, node)
    options = [
        [choice for choice in (each, *alternatives(each, target)) if not does_harm(choice, target)] for each in asked
    ]
    return islice(product(*options), WAYS_A_NODE)


def _fix_candidate(node: str, changes: Sequence[Remedy]) -> Way:
    kept = tuple(dict.fromkeys(changes))
    return sum(effort_of(each) for each in kept), node, kept


def _with_a_new_node(cluster: OfflineCluster, pod: PodInfo, first: tuple[Remedy, ...]) -> Iterator[Way]:
    """A new node with the labels that the Pod needs, in an existing zone or in none. If the Pod's data is on a node
    that is gone, only that node helps."""
    for volume, host in gone_hosts(cluster, pod):
        yield _fix_candidate(host, (*first, remedy("return-node", host=host, volume=volume)))
        return
    if belongs_to_its_node(pod.object) or any(is_offered_nowhere(cluster, each) for each in pod.requests):
        return
    asked = ", ".join(f"{amount} {resource}" for resource, amount in requests_of(pod)) or localized("a Pod")
    name = NEW_NODE
    taken = [node.name for node in cluster.snapshot().nodes]
    while name in taken:
        name += "-1"
    adding = remedy("add-node", text=asked)
    blank = NodeInfo(name, labels=new_node(Draft(cluster, pod, name))["metadata"]["labels"])
    needs = [pod.spec, *(
        {"affinity": {"nodeAffinity": {REQUIRED: {"nodeSelectorTerms": volume_terms(each)}}}}
        for each in bound_volumes(pod, cluster.snapshot().volumes) if volume_terms(each)
    )]
    labels = [each for spec in needs for each in ways_to_match(spec, blank) if each.kind in ("label", "unlabel")]
    yield _fix_candidate(name, (*first, adding, *labels))
    keys = [term.topology_key for term in pod.terms.required]
    keys += [each.get("topologyKey", "") for each in pod.spec.get("topologySpreadConstraints") or ()]
    keys += [_ZONE] if has_claims(pod) else []
    for key in dict.fromkeys(key for key in keys if key and key not in blank.labels):
        seen = dict.fromkeys(node.labels[key] for node in cluster.snapshot().nodes if key in node.labels)
        for value in [*list(seen)[:MAX_VALUES], f"new-{key.rpartition('/')[2]}"]:
            yield _fix_candidate(name, (*first, adding, *labels, remedy("label", key=key, value=value)))
