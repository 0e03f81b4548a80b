"""A scheduling decision as moments, in the order of its cycle."""

import re
from collections.abc import Callable, Iterator, Sequence
from typing import Any, NamedTuple

from orrery.kernel import LocalizedText, localized
from orrery.machinery.quantity import milli, units
from orrery.records.moments import MomentKind, NodeResult
from orrery.records.texts import localize
from orrery.run.words.names import cut, pod_name
from orrery.run.words.scheduling import refusal_words, scorer_words
from orrery.run.words.states import NO_NODE_FITS
from orrery.scheduler.events import SchedulingDecision
from orrery.scheduler.node_verdict import NodeVerdict
from orrery.scheduler.reporting.why import deciding_scores

MOST_VICTIMS = 2  # that are named
_NO_REQUESTS = localized("requests nothing")
_DOMAIN = re.compile(r"[\w.-]+\.[a-z]+/")  # of a label's key


class DecisionPart(NamedTuple):
    kind: MomentKind
    fields: dict[str, Any]


def parts_of(decision: SchedulingDecision, is_worker: Callable[[str], bool]) -> Iterator[DecisionPart]:
    yield _requests(decision)
    yield from _filters(decision, is_worker)
    if decision.selected is None:
        yield _without_node(decision)
        return
    passed = [each for each in decision.nodes if each.passed]
    workers = decision.evaluated - sum(not (each.passed or is_worker(each.node)) for each in decision.nodes)
    if workers > 1:
        yield DecisionPart("fits", {"nodes": tuple(NodeResult(node=each.node) for each in passed)})
    scored = [each for each in passed if each.total is not None]
    yield from _scores(scored)
    yield from _choice(decision, decision.selected, scored)


def _requests(decision: SchedulingDecision) -> DecisionPart:
    asked = dict(decision.requests)
    cpu_milli, memory = milli(asked.pop("cpu", "0")), asked.pop("memory", "0")
    amounts = [f"{cpu_milli / 1000:g} CPU"] * bool(cpu_milli) + [memory] * bool(units(memory))
    amounts += [f"{amount} {resource.rpartition('/')[2]}" for resource, amount in asked.items()]
    rules = [_DOMAIN.sub("", text) for field, text in decision.constraints if field not in ("toleration", "preferred")]
    needs = cut(", ".join((*amounts[: 2 - bool(rules)], *rules)), 20)
    label = localized("needs {needs}", needs=needs) if needs else _NO_REQUESTS
    return DecisionPart("asks", {"cpu_milli": cpu_milli, "memory_bytes": units(memory), "label": label})


def _filters(decision: SchedulingDecision, is_worker: Callable[[str], bool]) -> Iterator[DecisionPart]:
    """One for each filter that has refused a worker. A filter that comes later has more verdicts before it."""
    refused = [each for each in decision.nodes if not each.passed and is_worker(each.node)]
    refused.sort(key=lambda each: len(each.filters))
    for plugin in dict.fromkeys(each.filters[-1].plugin for each in refused):
        own = [each for each in refused if each.filters[-1].plugin == plugin]
        results = (NodeResult(node=each.node, text=localize(refusal_words(each.filters[-1]))) for each in own)
        yield DecisionPart("filter", {"label": plugin, "nodes": tuple(results)})


def _without_node(decision: SchedulingDecision) -> DecisionPart:
    if decision.preemption is None:
        return DecisionPart("refused", {"label": NO_NODE_FITS, "is_last": True})
    node, victims = decision.preemption.node, [pod_name(each.pod) for each in decision.preemption.victims]
    named = ", ".join(victims[:MOST_VICTIMS]) + f" +{len(victims) - MOST_VICTIMS}" * (len(victims) > MOST_VICTIMS)
    evicts = localized("evicts {victims}", victims=named)
    return DecisionPart("preemption", {
        "label": localized("higher priority"),
        "nodes": (NodeResult(node=node, text=localize(evicts)),),
    })


def _scores(nodes: Sequence[NodeVerdict]) -> Iterator[DecisionPart]:
    """First what every node gets, then each plugin's points above that."""
    points = {each.node: {score.plugin: score.weighted for score in each.scores} for each in nodes}
    plugins = dict.fromkeys(plugin for own in points.values() for plugin in own)
    least = {plugin: min(own.get(plugin, 0) for own in points.values()) for plugin in plugins}
    if nodes:
        shared = tuple(NodeResult(node=node, points=sum(least.values())) for node in points)
        yield DecisionPart("score", {"label": localized("base score"), "nodes": shared})
    for place, plugin in enumerate(plugins):
        more = [NodeResult(node=node, points=own.get(plugin, 0) - least[plugin]) for node, own in points.items()]
        if any(each.points for each in more):
            label, tone = scorer_words(plugin, place)
            yield DecisionPart("score", {"label": label, "tone": tone, "nodes": tuple(more)})


def _choice(decision: SchedulingDecision, node: str, scored: Sequence[NodeVerdict]) -> Iterator[DecisionPart]:
    if decision.is_restored:
        label = localized("restored")
    elif decision.ties > 1:
        tied = tuple(NodeResult(node=each) for each in sorted({*decision.tied, node}))
        yield DecisionPart("lot", {"nodes": tied, "node": node})
        label = localized("random pick")
    elif scored and (plugins := [*deciding_scores(node, scored)]):
        label = _reason(plugins)
    elif scored:
        label = localized("highest score")
    else:
        label = localized("only choice")
    yield DecisionPart("choice", {"label": label, "node": node})


def _reason(plugins: Sequence[str]) -> LocalizedText:
    """Returns the label that names the plugins that decided for a node."""
    what = [scorer_words(plugin, 0)[0] for plugin in plugins]
    if len(plugins) == 1:
        return localized("best: {what}", what=what[0])
    return localized("{first} + {last}", first=what[:-1], last=what[-1])
