"""Why a Pod gets no node: the first of its fields after which no node is left."""

from collections.abc import Iterator

from orrery.kernel import localized
from orrery.machinery import quantity
from orrery.machinery.objects import Object, dig, labels_of, name_of, namespace_of, node_name_of, pod_is_terminal
from orrery.machinery.resources import NODES, PODS
from orrery.machinery.selectors import Requirement, from_labels, from_object, node_selector_term
from orrery.machinery.workloads import pod_resources
from orrery.machinery.workloads.tolerations import NO_EXECUTE, NO_SCHEDULE, untolerated
from orrery.run.stories.evidence import RunEvidence
from orrery.run.stories.names import cut
from orrery.run.stories.objects import AUTOMATIC_TAINTS
from orrery.run.stories.wanted_nodes import REQUIRED, wants
from orrery.run.stories.wrong_fields.field import (
    FieldPath,
    WrongField,
    largest_amount,
    listed,
    similar_labels,
    with_existing,
)
from orrery.scheduler.causes.similar import meant_key
from orrery.scheduler.remedies.safety import CONTROL_PLANE
from orrery.scheduler.reporting.describe import taint_text

DEFAULT_SCHEDULER = "default-scheduler"


def scheduler_name(pod: Object) -> WrongField | None:
    """For a Pod that no scheduler has looked at."""
    name = dig(pod, "spec", "schedulerName", default=DEFAULT_SCHEDULER)
    if name == DEFAULT_SCHEDULER or dig(pod, "spec", "schedulingGates"):
        return None
    text = localized(
        "waits for a scheduler named {name}, and none has taken it; the usual one is {usual}",
        "이름이 {name}인 스케줄러를 기다리지만 응답이 없습니다. 기본 스케줄러는 {usual}입니다",
        name=cut(name), usual=DEFAULT_SCHEDULER,
    )
    return WrongField(pod, ("spec", "schedulerName"), text)


def of_refusal(evidence: RunEvidence, pod: Object, message: str) -> WrongField | None:
    """`message`: the scheduler's. Nothing if a node that is down or cordoned might have taken the Pod."""
    nodes = evidence.all_of(NODES)
    wanted = [node for node in nodes if wants(pod, node)]
    if not wanted:
        return _labels(pod, nodes) if nodes else None
    taints = [_obstacle(pod, node) for node in wanted]
    tolerated = [node for node, taint in zip(wanted, taints, strict=True) if taint is None]
    if not tolerated:
        return _taints(pod, [taint for taint in taints if taint is not None])
    return _requests(pod, tolerated, message) or _neighbours(evidence, pod, tolerated, message)


def of_daemon_set(evidence: RunEvidence, daemon_set: Object) -> WrongField | None:
    """For one whose template admits no node, so that it has no Pod."""
    template = {**dig(daemon_set, "spec", "template", default={}), "kind": "Pod"}
    nodes = evidence.all_of(NODES)
    found = _labels(template, nodes) if nodes else None
    return found and WrongField(daemon_set, ("spec", "template", *found.path), found.text)


def _labels(pod: Object, nodes: list[Object]) -> WrongField | None:
    left = nodes
    for path, requirement in _requirements(pod):
        if not any(requirement.matches(labels_of(node)) for node in left):
            wish = cut(str(requirement), 60)
            text = (
                localized(
                    "needs a node with {label}, but no node that its other rules admit has that",
                    "다른 규칙에 맞는 노드 중에 {label}에 맞는 노드가 없습니다",
                    label=wish,
                )
                if any(requirement.matches(labels_of(node)) for node in nodes)
                else localized(
                    "needs a node with {label}, but there is none", "{label}에 맞는 노드가 없습니다", label=wish
                )
            )
            return WrongField(pod, path, with_existing(text, similar_labels(requirement.key, left), str(requirement)))
        left = [node for node in left if requirement.matches(labels_of(node))]
    return None


def _requirements(pod: Object) -> Iterator[tuple[FieldPath, Requirement]]:
    """Of an affinity with several terms, none of which a node matches, only the first."""
    for requirement in from_labels(dig(pod, "spec", "nodeSelector")).requirements:
        yield ("spec", "nodeSelector", requirement.key), requirement
    term = ("spec", "affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms", 0)
    for index, requirement in enumerate(node_selector_term(dig(pod, *term, default={})).expressions):
        yield (*term, "matchExpressions", index, "values" if requirement.values else "key"), requirement


def _obstacle(pod: Object, node: Object) -> Object | None:
    """A taint that keeps the Pod off the node, other than those that report the node's state."""
    taints = [each for each in dig(node, "spec", "taints", default=()) if not each["key"].startswith(AUTOMATIC_TAINTS)]
    return untolerated(taints, dig(pod, "spec", "tolerations", default=[]), (NO_SCHEDULE, NO_EXECUTE))


def _taints(pod: Object, taints: list[Object]) -> WrongField:
    taints = [taint for taint in taints if taint["key"] not in CONTROL_PLANE] or taints
    text = localized(
        "has no toleration for {taints}", "{taints} 테인트에 맞는 톨러레이션이 없습니다",
        taints=listed(taint_text(dict(taint)) for taint in taints),
    )
    keys = [taint["key"] for taint in taints]
    for index, toleration in enumerate(dig(pod, "spec", "tolerations", default=())):
        if (key := toleration.get("key", "")) in keys or meant_key(key, keys):
            return WrongField(pod, ("spec", "tolerations", index), text)
    return WrongField(pod, ("spec", "tolerations"), text, is_lacking=True)


def _requests(pod: Object, nodes: list[Object], message: str) -> WrongField | None:
    """Only a request that an empty node could not satisfy either."""
    for resource, amount in pod_resources.total(pod, "requests").items():
        most = max((dig(node, "status", "allocatable", resource, default="0") for node in nodes), key=quantity.nano)
        if f"Insufficient {resource}" in message and quantity.compare(amount, most) > 0:
            text = localized(
                "requests {amount} of {resource}, but the largest node for it has {most}",
                "{resource}(을/를) {amount} 요청하지만 쓸 수 있는 가장 큰 노드에도 {most}뿐입니다",
                amount=cut(amount), resource=cut(resource), most=cut(most),
            )
            return WrongField(pod, largest_amount(pod, "requests", resource), text)
    return None


def _neighbours(evidence: RunEvidence, pod: Object, nodes: list[Object], message: str) -> WrongField | None:
    for kind, words in (("podAffinity", "match pod affinity"), ("podAntiAffinity", "match pod anti-affinity")):
        terms = dig(pod, "spec", "affinity", kind, REQUIRED, default=()) if words in message else ()
        for index, term in enumerate(terms):
            if term.get("namespaceSelector") is not None:
                continue
            placed = [
                each for namespace in term.get("namespaces") or [namespace_of(pod)]
                for each in evidence.all_of(PODS, namespace) if node_name_of(each) and not pod_is_terminal(each)
            ]
            found = _term(pod, ("spec", "affinity", kind, REQUIRED, index), nodes, placed)
            if found is not None:
                return found
    return None


def _term(pod: Object, path: FieldPath, nodes: list[Object], placed: list[Object]) -> WrongField | None:
    key, selector = dig(pod, *path, "topologyKey"), from_object(dig(pod, *path, "labelSelector"))
    hosts = {node_name_of(each) for each in placed if selector.matches(labels_of(each))}
    labels = cut(str(selector), 60)
    if "podAntiAffinity" in path:
        taken = {labels_of(node).get(key) for node in nodes if name_of(node) in hosts} - {None}
        if not all(labels_of(node).get(key) in taken for node in nodes):
            return None
        text = localized(
            "must stay away from Pods with {labels}, and every node for it is near one",
            "{labels} Pod를 피해야 하지만 쓸 수 있는 모든 노드가 그런 Pod와 가깝습니다",
            labels=labels,
        )
        return WrongField(pod, (*path, "topologyKey"), text)
    if not any(key in labels_of(node) for node in nodes):
        text = localized(
            "needs nodes with the label {key}, but none has it", "{key} 레이블을 가진 노드가 없습니다", key=cut(key)
        )
        return WrongField(pod, (*path, "topologyKey"), with_existing(text, similar_labels(key, nodes)))
    if hosts or not selector.requirements:
        return None
    text = localized(
        "must run near a Pod with {labels}, but there is none", "가까이 있어야 할 {labels} Pod가 없습니다",
        labels=labels,
    )
    others = similar_labels(selector.requirements[0].key, placed)
    return WrongField(pod, (*path, "labelSelector"), with_existing(text, others, str(selector)))
