"""Why a decision came out as it did, in a few sentences."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from orrery.kernel import localized

if TYPE_CHECKING:
    from orrery.scheduler.decision import Decision, Preemption
    from orrery.scheduler.node_verdict import NodeVerdict

_LISTED = 3


def why(decision: Decision) -> str:
    """For a Pod that fits nowhere it is the message of its FailedScheduling event."""
    if decision.selected is None:
        if decision.preemption is not None:
            return _preempting(decision, decision.preemption)
        return f"{decision.message[:1].upper()}{decision.message[1:].removesuffix('.')}."
    scored = [node for node in decision.nodes if node.total is not None]
    if len(scored) < 2:
        if decision.evaluated == 1 or decision.all_nodes == 1:
            return localized(
                "{node} is the only node that was checked, and it passes every filter.", node=decision.selected,
            )
        return localized(
            "{node} is the only one of {count} nodes that passes every filter.",
            node=decision.selected, count=decision.all_nodes,
        )
    if decision.tied:
        return localized(
            "Of the {count} nodes that pass, {node} ties with {others} for the highest total score ({total}). The "
            "scheduler picks one of the tied nodes at random.",
            node=decision.selected, count=len(scored),
            total=f"{next(node.total or 0 for node in scored if node.node == decision.selected):,}",
            others=shortlist([name for name in decision.tied if name != decision.selected]),
        )
    return _ahead(decision, scored)


def deciding_scores(winner: str, scored: Sequence[NodeVerdict]) -> dict[str, list[str]]:
    """Returns the plugins that decided for the winner, each with the nodes that it decided against.

    Against every node, the winner's lead in these plugins outweighs all the scores in which that node is ahead. The
    runner-up comes first, and a further plugin is named only if the earlier ones are not enough.
    """
    best = next(node for node in scored if node.node == winner)
    beaten = (node for node in scored if (node.total or 0) < (best.total or 0))
    found: dict[str, list[str]] = {}
    for other in sorted(beaten, key=lambda node: -(node.total or 0)):
        leads = _leads(best, other)
        behind = -sum(lead for lead in leads.values() if lead < 0)
        ahead = sorted((plugin for plugin in leads if leads[plugin] > 0), key=lambda plugin: -leads[plugin])
        known = [plugin for plugin in ahead if plugin in found]
        for plugin in known if sum(leads[each] for each in known) > behind else ahead:
            found.setdefault(plugin, []).append(other.node)
            behind -= leads[plugin]
            if behind < 0:
                break
    return found


def _leads(best: NodeVerdict, other: NodeVerdict) -> dict[str, int]:
    theirs = {each.plugin: each.weighted for each in other.scores}
    return {each.plugin: each.weighted - theirs.get(each.plugin, 0) for each in best.scores}


def _ahead(decision: Decision, scored: list[NodeVerdict]) -> str:
    """By how much the node leads the second best and why, and which other scores decided against other nodes."""
    best = next(node for node in scored if node.node == decision.selected)
    second = max((node for node in scored if node is not best), key=lambda node: node.total or 0)
    leads = _leads(best, second)
    named = sorted((plugin for plugin in leads if leads[plugin] > 0), key=lambda plugin: -leads[plugin])[:2]
    text = localized(
        "Of the {count} nodes that pass, {node} has the highest total score ({total}). It leads {second} by {ahead} "
        "because of {reasons}.",
        node=best.node, total=f"{best.total or 0:,}", count=len(scored), second=second.node,
        ahead=f"{(best.total or 0) - (second.total or 0):,}",
        reasons=[f"{plugin} (+{leads[plugin]})" for plugin in named],
    )
    for plugin, nodes in deciding_scores(best.node, scored).items():
        if second.node not in nodes:
            text = localized(
                "{text} {plugin} puts it ahead of {nodes}.", text=text, plugin=plugin, nodes=shortlist(nodes),
            )
    return text


def _preempting(decision: Decision, preemption: Preemption) -> str:
    message = decision.message.removesuffix(".")
    if not preemption.victims:
        return localized(
            "{message}. The Pod waits for room on {node}, where other Pods are terminating.",
            message=message, node=preemption.node,
        )
    victims = [f"{victim.pod} ({victim.priority:,})" for victim in preemption.victims]
    return localized(
        "{message}. Preemption evicts lower-priority Pods from {node}: {victims}. The Pod waits until they are gone.",
        message=message, node=preemption.node, victims=shortlist(victims),
    )


def shortlist(names: list[str]) -> str:
    """The first few names, and how many more there are."""
    if len(names) <= _LISTED:
        return ", ".join(names)
    return localized("{names} and {count} more", names=names[:_LISTED], count=len(names) - _LISTED)
