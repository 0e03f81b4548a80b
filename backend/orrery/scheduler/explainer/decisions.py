"""Decides one Pod, or all pending ones in the order of the queue, without a cluster."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from orrery.machinery.objects import Document, name_of, put
from orrery.machinery.time import parse_time
from orrery.scheduler.config import ExtenderConfig
from orrery.scheduler.cycle import decide as cycle
from orrery.scheduler.decision import Decision
from orrery.scheduler.explainer.cluster import LocatedObject, OfflineCluster, flattened, read_cluster
from orrery.scheduler.explainer.fix_search import with_fixes
from orrery.scheduler.explainer.problems import problems_of
from orrery.scheduler.explainer.profiles import (
    Config,
    ExplainedProfile,
    profiles_of,
    with_scheduler,
    without_preemption,
)
from orrery.scheduler.extenders import ExtenderReply, ExtenderRequest, Extenders, run_with_answers
from orrery.scheduler.framework import DEFAULT_PROFILE, Chance, Status
from orrery.scheduler.node_verdict import FilterVerdict, NodeVerdict
from orrery.scheduler.plugins.dynamic_resources import ClaimsCheck, DynamicResources
from orrery.scheduler.queue import rank_of, sort_of
from orrery.scheduler.release import CURRENT, Release
from orrery.scheduler.scoring import CycleError, score
from orrery.scheduler.state.nodeinfo import PodInfo, Snapshot
from orrery.scheduler.storage.claims import has_claims, sorted_claims
from orrery.scheduler.storage.provisioning import bound, provisioned
from orrery.scheduler.storage.search import VolumeSearch


class FirstChoice:
    """Instead of random numbers: always the first of several, so that the same objects give the same result."""

    def below(self, bound: int, /) -> int:
        """Always 0, the first choice."""
        return 0


@dataclass(frozen=True, slots=True)
class ExplainOptions:
    """``always_score``, ``candidates``: see ``explain``; ``clock`` measures plugins; ``out_of_time``: no more fixes are
    tried; ``ask`` calls the ``extenders``, which are ignored without it."""

    profiles: Mapping[str, ExplainedProfile]
    always_score: bool = False
    candidates: Sequence[str] | None = None
    clock: Callable[[], int] | None = None
    out_of_time: Callable[[], bool] = lambda: False
    extenders: Sequence[ExtenderConfig] = ()
    ask: Callable[[ExtenderRequest], ExtenderReply] | None = None

    def profile_of(self, pod: PodInfo) -> ExplainedProfile | None:
        """The profile of the Pod. If single plugins are tried, any profile will do."""
        found = self.profiles.get(_scheduler_of(pod))
        return next(iter(self.profiles.values())) if found is None and self.always_score else found

    def set_release(self, release: Release | None) -> None:
        """Uses the formulas of the cluster's Kubernetes release."""
        for profile in self.profiles.values():
            profile.framework.as_of(profile.release or release or CURRENT)


@dataclass(frozen=True, slots=True)
class PodDecision:
    """A Pod, its decision, and the name of its scheduler."""

    pod: PodInfo
    decision: Decision
    scheduler: str


def explain(
    objects: Iterable[Any],
    pod: Mapping[str, Any] | str,
    *,
    config: Config | None = None,
    only: Sequence[str] | None = None,
    candidates: Sequence[str] | None = None,
) -> Decision:
    """Decides where ``pod`` would run in the cluster that ``objects`` describe, with all reasons.

    ``objects``: Nodes, Pods (those with a nodeName use resources there) and other objects that matter to the scheduler
    (``cluster.KINDS``), also in Lists, as documents. They may lack fields that an API server requires. ``pod``: a
    document, or the key (``namespace/name``) of a Pod among the objects, which is decided even if it has a node.

    ``config``: a KubeSchedulerConfiguration as a document, as text, or as returned by ``parse_configuration``; by
    default Kubernetes' own. ``only``: the names of the plugins that run. Objects are then used as they are, without
    defaults, and every node is scored even if it does not pass, so that one plugin can be tried. ``candidates``: the
    only nodes that are scored and can be chosen.

    The formulas are those of the newest kubeletVersion among the Nodes, or v1.37. With ``only`` they are the simpler
    ones of v1.23, which can be checked by hand. The ``release`` of a parsed configuration overrides both.

    ``Decision.document()`` is the JSON of it. Of equal totals the first node is chosen, and ``Decision.tied`` lists
    them. Raises ValueError for an invalid object and for an unknown plugin.
    """
    options = ExplainOptions(profiles_of(config, only), always_score=only is not None, candidates=candidates)
    rest, wanted = _split_off_pod(objects, pod)
    cluster = read_cluster(rest, verbatim=only is not None)
    options.set_release(cluster.release)
    return decide(cluster, PodInfo(cluster.read_pod(wanted)), options)


def explain_all(
    objects: Iterable[Any], *, config: Config | None = None, scheduler: str | None = None
) -> tuple[Decision, ...]:
    """Decides every Pod without a node, in the order of the queue. Each Pod that gets a node uses resources there for
    the next.

    ``scheduler``: decides only Pods with that schedulerName; if there are none, those of the default scheduler as if
    they had it. See ``explain`` for the rest.
    """
    profiles = profiles_of(config)
    if scheduler is not None:
        profiles = with_scheduler(profiles, scheduler, configured=config is not None)
    return tuple(
        decided.decision for decided in decide_pending(read_cluster(objects), ExplainOptions(profiles), scheduler)
    )


def decide_pending(
    cluster: OfflineCluster, options: ExplainOptions, scheduler: str | None = None
) -> Iterator[PodDecision]:
    """Decides all pending Pods, one after the other. The cluster changes with each."""
    options.set_release(cluster.release)
    pending = cluster.pending if scheduler is None else _asking_for(scheduler, cluster.pending)
    for pod in in_queue_order(pending, options.profiles, cluster.warn):
        decision = decide(cluster, pod, options)
        if decision.selected is not None:
            cluster.assign(pod, decision.selected)
            _bind_claims(cluster, pod, decision.selected)
            _allocate_devices(cluster, pod, decision.selected)
        elif decision.preemption is not None:
            cluster.preempt(pod, decision.preemption)
        yield PodDecision(pod, decision, _scheduler_of(pod))


def _bind_claims(cluster: OfflineCluster, pod: PodInfo, node_name: str) -> None:
    """Binds the Pod's claims, so that the next Pod finds them bound."""
    snapshot = cluster.snapshot()
    node, volumes = snapshot.node(node_name), snapshot.volumes
    if node is None or not has_claims(pod):
        return
    found = VolumeSearch(sorted_claims(pod, volumes), volumes).on(node)
    made = [(claim, provisioned(f"pvc-{name_of(claim)}", claim, node)) for claim, _ in found.provisions]
    for claim, volume in [*found.bindings, *made]:
        for document in bound(claim, volume):
            cluster.set_object(document)


def _allocate_devices(cluster: OfflineCluster, pod: PodInfo, node_name: str) -> None:
    """Allocates the Pod's devices, so that the next Pod cannot use them."""
    snapshot = cluster.snapshot()
    node, check = snapshot.node(node_name), DynamicResources().pre_filter(pod, snapshot)
    for claim in check.allocated(node) if node is not None and isinstance(check, ClaimsCheck) else ():
        cluster.set_object(claim)


def _asking_for(scheduler: str, pods: Sequence[PodInfo]) -> list[PodInfo]:
    """The Pods with that schedulerName; if there are none, those of the default scheduler."""
    found = [pod for pod in pods if _scheduler_of(pod) == scheduler]
    if found:
        return found
    usual = (pod.object for pod in pods if _scheduler_of(pod) == DEFAULT_PROFILE)
    return [PodInfo(put(pod, "spec", "schedulerName", value=scheduler)) for pod in usual]


def in_queue_order(
    pods: Iterable[PodInfo], profiles: Mapping[str, ExplainedProfile], log_error: Callable[[str], object]
) -> list[PodInfo]:
    """The Pods in the order of the QueueSort plugin: highest priority first, then the oldest, then as given."""
    sort = sort_of({name: profile.framework for name, profile in profiles.items()})
    return sorted(pods, key=lambda pod: rank_of(pod, _created_ns(pod.object), sort, log_error))


def _created_ns(pod: Document) -> int:
    written = pod["metadata"].get("creationTimestamp")
    try:
        return parse_time(written) if written else 0
    except ValueError:
        return 0


def decide(cluster: OfflineCluster, pod: PodInfo, options: ExplainOptions, *, fixes: bool = True) -> Decision:
    """Decides one Pod; if it fits nowhere, with causes and fixes."""
    decision = _decide(cluster, pod, options)
    if decision.selected is not None or not fixes:
        return decision
    untimed = replace(options, profiles=without_preemption(options.profiles), always_score=False, clock=None)

    def decide_again(changed: Document) -> Decision:
        return _decide(cluster, PodInfo(changed), untimed)

    return with_fixes(cluster, pod, decision, decide_again, tuple(options.profiles), options.out_of_time)


def _decide(cluster: OfflineCluster, pod: PodInfo, options: ExplainOptions) -> Decision:
    profile = options.profile_of(pod)
    blank = Decision(pod.key, pod.uid, None)
    wrong = problems_of(pod, cluster.wrong_values.get(pod.uid, ()), strict=not options.always_score)
    if wrong:
        return replace(blank, message=f"the Pod has invalid fields: {'; '.join(wrong)}", failed=True)
    if refusals := cluster.checks.refusals(pod):
        return replace(blank, message=f"the API server refuses the Pod: {refusals[0].message}", admitted=False)
    if profile is None:
        name = _scheduler_of(pod)
        message = f"there is no scheduler named {name}; choose from {', '.join(options.profiles)}"
        return replace(blank, message=message)
    gate = profile.framework.gate(pod)
    if gate is not None:
        return replace(blank, message=", ".join(gate.reasons), refused_by=(gate.plugin,))
    snapshot = cluster.snapshot()

    def run(extenders: Extenders | None, chance: Chance) -> Decision:
        return cycle(
            pod, snapshot, profile.framework, chance, percentage=profile.percentage, clock=options.clock,
            extenders=extenders,
        ).decision

    if options.ask is None or not options.extenders:
        decision = run(None, FirstChoice())
    else:
        decision = run_with_answers(Extenders(options.extenders), FirstChoice(), run, options.ask)
    decision = _with_every_node(decision, pod, snapshot, profile)
    scored = options.always_score or options.candidates is not None
    return _scored(decision, pod, snapshot, profile, options.candidates) if scored else decision


def _with_every_node(decision: Decision, pod: PodInfo, snapshot: Snapshot, profile: ExplainedProfile) -> Decision:
    """If a plugin rejected the Pod for all nodes in advance, each node gets that status, as in Kubernetes."""
    if decision.nodes or not decision.refused_by or not snapshot.nodes:
        return decision
    name = decision.refused_by[0]
    plugin = next(each for each in profile.framework.filters if each.name == name)
    status = plugin.pre_filter(pod, snapshot)
    if not isinstance(status, Status):
        return decision
    verdict = (FilterVerdict(name, status.code.value, status.reasons),)
    return replace(decision, nodes=tuple(NodeVerdict(node.name, verdict) for node in snapshot.nodes))


def _scored(
    decision: Decision, pod: PodInfo, snapshot: Snapshot, profile: ExplainedProfile, candidates: Sequence[str] | None
) -> Decision:
    """The decision with these candidates scored, even if they do not pass or there is only one. Only a node that passes
    is chosen."""
    passed = [node.node for node in decision.nodes if node.passed and (candidates is None or node.node in candidates)]
    wanted = [node.node for node in decision.nodes if candidates is None or node.node in candidates]
    if not wanted or decision.failed:
        return decision
    try:
        scored = score(pod, snapshot, profile.framework, [node for node in snapshot.nodes if node.name in wanted])
    except CycleError as error:
        return replace(decision, selected=None, failed=True, message=str(error))
    totals = {name: sum(each.weighted for each in row) for name, row in scored.rows.items()}
    best = max((totals[name] for name in passed), default=None)
    tied = tuple(name for name in passed if totals[name] == best)
    return replace(
        decision,
        selected=tied[0] if tied else None,
        tied=tied if len(tied) > 1 else (),
        nodes=tuple(
            replace(node, scores=scored.rows.get(node.node, ()), total=totals.get(node.node))
            for node in decision.nodes
        ),
        skipped=tuple(each for each in decision.skipped if each[0] != "Score") + scored.skipped,
    )


def _scheduler_of(pod: PodInfo) -> str:
    return pod.spec.get("schedulerName") or DEFAULT_PROFILE


def _split_off_pod(objects: Iterable[Any], pod: Mapping[str, Any] | str) -> tuple[list[LocatedObject], Any]:
    """The other objects, and the Pod."""
    rest: list[LocatedObject] = []
    found: Any = None if isinstance(pod, str) else pod
    for each in objects:
        for placed in flattened(each if isinstance(each, LocatedObject) else LocatedObject(each)):
            if _is(placed.object, pod):
                found = placed.object if isinstance(pod, str) else found
            else:
                rest.append(placed)
    if found is None:
        raise ValueError(f"the input contains no Pod {pod}")
    return rest, found


def _is(document: Any, pod: Mapping[str, Any] | str) -> bool:
    if document is pod or document == pod:
        return True
    if not isinstance(document, dict) or document.get("kind") != "Pod":
        return False
    metadata = document.get("metadata")
    if not isinstance(metadata, dict):
        return False
    if isinstance(pod, str):
        key = f"{metadata.get('namespace') or 'default'}/{metadata.get('name')}"
        return key == (pod if "/" in pod else f"default/{pod}")
    theirs = pod.get("metadata")
    uid = theirs.get("uid") if isinstance(theirs, dict) else None
    return bool(uid) and metadata.get("uid") == uid
