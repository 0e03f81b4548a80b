"""Extenders: webhooks that take part in scheduling.

After the filters, each extender that is interested in the Pod may reject nodes; after the scores each may add its own.
An extender may also bind Pods and change the victims of a preemption.

The cycle is a pure function and cannot wait. If it needs an answer that is not there yet, it raises ``AnswerNeeded``;
the caller gets the answer and runs the cycle again, which then reaches the same point.

An extender that times out or answers with an error or an invalid document fails the cycle with a message that names it,
unless it is ``ignorable``. As in Kubernetes, errors while scoring are only logged. Scores go from 0 to 10. Source:
kube-scheduler ``extender.go`` and ``schedule_one.go`` (findNodesThatPassExtenders, prioritizeNodes).
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from orrery.machinery.objects import Document
from orrery.scheduler.changes import (
    ASSIGNED_POD,
    CLAIM,
    NAMESPACE,
    NODE,
    STORAGE_CLASS,
    UNSCHEDULED_POD,
    VOLUME,
    Action,
)
from orrery.scheduler.config import ExtenderConfig
from orrery.scheduler.framework import MAX_NODE_SCORE, Chance, EventHint, Victims
from orrery.scheduler.node_verdict import PluginScore
from orrery.scheduler.pod_requirements.requests import CPU
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo
from orrery.scheduler.verdict import Code, Status

MAX_EXTENDER_SCORE = 10
_PER_POINT = MAX_NODE_SCORE // MAX_EXTENDER_SCORE
_ANYTHING = Action.ADD | Action.DELETE | Action.UPDATE | Action.UPDATE_LABELS | Action.UPDATE_TAINTS | (
    Action.UPDATE_ALLOCATABLE | Action.UPDATE_TOLERATIONS | Action.UPDATE_RESOURCES | Action.UPDATE_GATES
)
HINTS = tuple(
    EventHint(resource, _ANYTHING, lambda pod, event: True)
    for resource in (NODE, ASSIGNED_POD, UNSCHEDULED_POD, NAMESPACE, CLAIM, VOLUME, STORAGE_CLASS)
)
"""It is not known which events matter to an extender, so all do."""


@dataclass(frozen=True, slots=True)
class ExtenderRequest:
    """A request to an extender: ``body`` is POSTed to its ``url_prefix/path``."""

    extender: ExtenderConfig
    path: str
    body: Mapping[str, Any]

    @property
    def url(self) -> str:
        return f"{self.extender.url_prefix}/{self.path}"


@dataclass(frozen=True, slots=True)
class ExtenderReply:
    """The answer: a document, or an error."""

    document: Any = None
    error: str = ""


class AnswerNeeded(BaseException):
    """The cycle needs the answer to ``question`` before it can continue."""

    def __init__(self, question: ExtenderRequest) -> None:
        super().__init__(question.url)
        self.question = question


class ExtenderFailed(Exception):
    """An extender failed; the message names it."""


@dataclass(slots=True)
class Extenders:
    """The extenders of one Pod's cycle, with the answers so far. ``notes``: errors that were ignored."""

    configs: Sequence[ExtenderConfig]
    replies: dict[tuple[str, str], ExtenderReply] = field(default_factory=dict)
    notes: dict[str, None] = field(default_factory=dict)

    def answer(self, question: ExtenderRequest, reply: ExtenderReply) -> None:
        self.replies[question.extender.url_prefix, question.path] = reply

    def _reply(self, extender: ExtenderConfig, path: str, body: Mapping[str, Any]) -> Any:
        reply = self.replies.get((extender.url_prefix, path))
        if reply is None:
            raise AnswerNeeded(ExtenderRequest(extender, path, body))
        if reply.error:
            raise _nonsense(extender, f"cannot be asked: {reply.error}")
        return reply.document

    def interested(self, pod: PodInfo, verb: str) -> list[ExtenderConfig]:
        """The extenders that have that verb and are interested in the Pod."""
        return [each for each in self.configs if getattr(each, f"{verb}_verb") and is_interested(each, pod)]

    def filter(self, pod: PodInfo, nodes: Sequence[NodeInfo]) -> tuple[list[NodeInfo], dict[str, Status]]:
        """The nodes that every extender accepts, and the status of each of the others with the extender's address as
        its plugin. Raises ExtenderFailed."""
        left, refused = list(nodes), dict[str, Status]()
        for extender in self.interested(pod, "filter"):
            if not left:
                break
            try:
                result = _document(
                    extender, self._reply(extender, extender.filter_verb, arguments(extender, pod, left))
                )
                taken = _accepted_nodes(extender, result, left)
            except ExtenderFailed as error:
                if not extender.ignorable:
                    raise
                self.notes[f"{error}; it is ignorable, and was skipped"] = None
                continue
            refused |= _refusals(extender, result, [node for node in left if node.name not in taken])
            left = [node for node in left if node.name in taken]
        return left, refused

    def prioritize(self, pod: PodInfo, nodes: Sequence[NodeInfo]) -> dict[str, tuple[PluginScore, ...]]:
        """The scores that extenders add, by node name."""
        rows: dict[str, list[PluginScore]] = {}
        for extender in self.interested(pod, "prioritize"):
            try:
                found = self._reply(extender, extender.prioritize_verb, arguments(extender, pod, nodes))
                scores = _scores(extender, found)
            except ExtenderFailed as error:
                self.notes[f"{error}; its scores were left out"] = None
                continue
            for node in nodes:
                score = scores.get(node.name, 0)
                weighted = score * _PER_POINT * extender.weight
                added = PluginScore(extender.url_prefix, score, score * _PER_POINT, extender.weight, weighted)
                rows.setdefault(node.name, []).append(added)
        return {name: tuple(row) for name, row in rows.items()}

    def preempt(self, pod: PodInfo, candidates: Mapping[str, Victims]) -> dict[str, Victims]:
        """The candidate nodes that every extender accepts, each with the victims that the extenders chose. Raises
        ExtenderFailed."""
        left = dict(candidates)
        for extender in self.interested(pod, "preempt"):
            if not left:
                break
            try:
                found = self._reply(extender, extender.preempt_verb, _preemption(extender, pod, left))
                left = _agreed(extender, found, left)
            except ExtenderFailed as error:
                if not extender.ignorable:
                    raise
                self.notes[f"{error}; it is ignorable, and was skipped"] = None
        return left


def run_with_answers[Result](
    extenders: Extenders,
    chance: Chance,
    run: Callable[[Extenders, Chance], Result],
    ask: Callable[[ExtenderRequest], ExtenderReply],
) -> Result:
    """Runs a cycle until it needs no further answer; ``ask`` answers at once."""
    draws = RepeatableDraws(chance)
    while True:
        try:
            return run(extenders, draws.again())
        except AnswerNeeded as asked:
            extenders.answer(asked.question, ask(asked.question))


class RepeatableDraws:
    """Random numbers that are the same each time the cycle is run again."""

    __slots__ = ("_chance", "_drawn", "_next")

    def __init__(self, chance: Chance) -> None:
        self._chance = chance
        self._drawn: list[int] = []
        self._next = 0

    def again(self) -> RepeatableDraws:
        self._next = 0
        return self

    def below(self, bound: int, /) -> int:
        if self._next == len(self._drawn):
            self._drawn.append(self._chance.below(bound))
        self._next += 1
        return self._drawn[self._next - 1]


def is_interested(extender: ExtenderConfig, pod: PodInfo) -> bool:
    """Whether the extender is called for the Pod: it manages a resource that the Pod requests, or none at all."""
    if not extender.managed:
        return True
    containers = [*(pod.spec.get("containers") or ()), *(pod.spec.get("initContainers") or ())]
    asked = {
        name: None
        for container in containers
        for amounts in ("requests", "limits")
        for name in (container.get("resources") or {}).get(amounts) or {}
    }
    return any(name in asked for name, _ in extender.managed)


def arguments(extender: ExtenderConfig, pod: PodInfo, nodes: Sequence[NodeInfo]) -> Document:
    """``ExtenderArgs``: the Pod and the nodes, or only their names if the extender has its own cache."""
    if extender.node_cache_capable:
        return {"Pod": pod.object, "Nodes": None, "NodeNames": [node.name for node in nodes]}
    items = [_node(node) for node in nodes]
    return {"Pod": pod.object, "Nodes": {"apiVersion": "v1", "kind": "NodeList", "items": items}, "NodeNames": None}


def _node(node: NodeInfo) -> Document:
    """The parts of a Node that the scheduler keeps: labels, taints and allocatable resources."""
    given = {name: f"{amount}m" if name == CPU else str(amount) for name, amount in node.allocatable.items()}
    return {
        "metadata": {"name": node.name, "labels": dict(node.labels)},
        "spec": {"taints": list(node.taints), "unschedulable": node.unschedulable},
        "status": {"allocatable": given},
    }


def _field(document: Mapping[str, Any], name: str) -> Any:
    """A field by its name, ignoring case, as Go reads JSON."""
    for key, value in document.items():
        if str(key).lower() == name.lower():
            return value
    return None


def _document(extender: ExtenderConfig, found: Any) -> Mapping[str, Any]:
    if not isinstance(found, Mapping):
        raise _nonsense(extender, f"it returned {type(found).__name__} instead of an object")
    error = _field(found, "error")
    if error:
        raise _nonsense(extender, f"reports an error: {error}")
    return found


def _nonsense(extender: ExtenderConfig, what: str) -> ExtenderFailed:
    return ExtenderFailed(f'extender "{extender.url_prefix}" {what}')


def _accepted_nodes(extender: ExtenderConfig, result: Mapping[str, Any], nodes: Sequence[NodeInfo]) -> dict[str, None]:
    names, listed = _field(result, "nodeNames"), _field(result, "nodes")
    try:
        if names is None and listed is not None:
            names = [each["metadata"]["name"] for each in _field(listed, "items") or ()]
        taken = {str(name): None for name in names or ()}
    except (TypeError, KeyError, AttributeError):
        raise _nonsense(extender, "answered with nodes that cannot be read") from None
    asked = {node.name: None for node in nodes}
    for name in taken:
        if name not in asked:
            raise _nonsense(extender, f'claims a filtered node "{name}" which is not found in the input node list')
    return taken


def _refusals(extender: ExtenderConfig, result: Mapping[str, Any], nodes: Sequence[NodeInfo]) -> dict[str, Status]:
    failed, hopeless = _field(result, "failedNodes"), _field(result, "failedAndUnresolvableNodes")
    reasons = failed if isinstance(failed, Mapping) else {}
    final = hopeless if isinstance(hopeless, Mapping) else {}
    refused: dict[str, Status] = {}
    for node in nodes:
        code = Code.UNSCHEDULABLE_AND_UNRESOLVABLE if node.name in final else Code.UNSCHEDULABLE
        reason = final.get(node.name) or reasons.get(node.name) or f"node(s) were left out by {extender.url_prefix}"
        refused[node.name] = Status(code, (str(reason),), extender.url_prefix)
    return refused


def _scores(extender: ExtenderConfig, found: Any) -> dict[str, int]:
    scores: dict[str, int] = {}
    if not isinstance(found, list | tuple):
        raise _nonsense(extender, f"answered with {type(found).__name__} in place of a list of scores")
    for each in found:
        host, score = (_field(each, "host"), _field(each, "score")) if isinstance(each, Mapping) else (None, None)
        if not isinstance(host, str) or isinstance(score, bool) or not isinstance(score, int):
            raise _nonsense(extender, "answered with a score that cannot be read")
        if not 0 <= score <= MAX_EXTENDER_SCORE:
            raise _nonsense(extender, f"gave {host} {score}, and scores go from 0 to {MAX_EXTENDER_SCORE}")
        scores[host] = score
    return scores


def _preemption(extender: ExtenderConfig, pod: PodInfo, candidates: Mapping[str, Victims]) -> Document:
    """``ExtenderPreemptionArgs``: whole Pods, or only their UIDs if the extender has its own cache."""
    meta = extender.node_cache_capable
    victims = {
        name: {
            "Pods": [{"UID": each.uid} if meta else each.object for each in victims.pods],
            "NumPDBViolations": victims.budget_violations,
        }
        for name, victims in candidates.items()
    }
    return {
        "Pod": pod.object, "NodeNameToVictims": None if meta else victims,
        "NodeNameToMetaVictims": victims if meta else None,
    }


def _agreed(extender: ExtenderConfig, found: Any, asked: Mapping[str, Victims]) -> dict[str, Victims]:
    """An extender may choose other Pods of the node as victims, but not none."""
    result = _field(_document(extender, found), "nodeNameToMetaVictims") or {}
    agreed: dict[str, Victims] = {}
    try:
        for name, victims in result.items():
            uids = [str(_field(each, "uid")) for each in _field(victims or {}, "pods") or ()]
            violations = _field(victims or {}, "numPDBViolations") or 0
            if name not in asked:
                raise _nonsense(extender, f'claims victims on "{name}", which it was not asked about')
            there = asked[name].node.pods
            stranger = next((uid for uid in uids if uid not in there), None)
            if stranger is not None:
                what = f"claims to preempt pod (UID: {stranger}) on node: {name}, but the pod is not found on that node"
                raise _nonsense(extender, what)
            if not uids and not extender.ignorable:
                raise _nonsense(extender, f'was expected to name at least one victim pod on node "{name}"')
            if uids:
                agreed[name] = replace(
                    asked[name], pods=tuple(there[uid] for uid in uids), budget_violations=int(violations)
                )
    except (AttributeError, TypeError, ValueError):
        raise _nonsense(extender, "answered with victims that cannot be read") from None
    return {name: agreed[name] for name in asked if name in agreed}
