"""All kinds of remedy, and the answers of their classes for a remedy."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from orrery.kernel import LocalizedText, Part, localized
from orrery.scheduler.node_verdict import NodeVerdict
from orrery.scheduler.remedies import (
    CheapestFix,
    Remedy,
    constraints,
    corrections,
    nodes,
    policies,
    remedy,
    resources,
    volumes,
    workloads,
)
from orrery.scheduler.remedies.draft import Draft
from orrery.scheduler.remedies.kind import FixTarget, RemedyKind

KINDS: Mapping[str, RemedyKind] = {
    each.name: each()
    for module in (nodes, constraints, resources, volumes, corrections, policies, workloads)
    for each in vars(module).values()
    if isinstance(each, type) and issubclass(each, RemedyKind) and each.__module__ == module.__name__
}

FEW_NODES, MANY_NODES = 12, 40
THE_NODE = localized("the node")


def text_of(change: Remedy, node: str = THE_NODE) -> LocalizedText:
    """What to do, as an instruction without a capital or a full stop."""
    parts: dict[str, Part] = {"node": node, **dict(change.arguments)}
    return KINDS[change.kind].text_for(parts).filled(parts)


def command_of(change: Remedy, node: str) -> str:
    """The kubectl command that does it; "" if there is none."""
    return KINDS[change.kind].command.format(**{"node": node, **dict(change.arguments)})


def effort_of(change: Remedy) -> int:
    """How much work it is; adding a node is 1000."""
    return KINDS[change.kind].effort_for(dict(change.arguments))


def is_advice(changes: Iterable[Remedy]) -> bool:
    """Whether people may be advised to do all of it."""
    return all(KINDS[each.kind].is_advice(dict(each.arguments)) for each in changes)


def listed_remedies(verdict: NodeVerdict, nodes: int) -> tuple[Remedy, ...]:
    """A node's remedies that are worth listing in a decision over that many nodes, so that similar nodes are shown as
    one."""
    if not is_advice(verdict.remedies):
        return ()
    varying = sum(1 for each in verdict.remedies if KINDS[each.kind].varies_by_node)
    if varying and nodes > FEW_NODES and (varying == len(verdict.remedies) or nodes > MANY_NODES):
        return ()
    return verdict.remedies


def does_harm(change: Remedy, target: FixTarget) -> bool:
    """Whether it must not be suggested for that Pod and node."""
    kind, arguments = KINDS[change.kind], dict(change.arguments)
    return not kind.is_advice(arguments) or kind.does_harm(target, arguments)


def alternatives(change: Remedy, target: FixTarget) -> Iterator[Remedy]:
    """Other remedies that solve the same problem."""
    for kind in KINDS.values():
        if change.kind in kind.replaces:
            for arguments in kind.instead_of(change, target):
                yield replace(remedy(kind.name, **arguments), plugin=change.plugin)


def apply(change: Remedy, draft: Draft) -> bool:
    """Makes the change in the draft; False if it cannot be made."""
    try:
        return KINDS[change.kind].apply(draft, dict(change.arguments))
    except (KeyError, ValueError):
        return False


def cheapest(ways: Iterable[tuple[str, Sequence[Remedy]]]) -> CheapestFix | None:
    """The (node, remedies) with the least effort; the first of equals. Remedies that are not advice come last."""
    found = [CheapestFix(node, tuple(remedies)) for node, remedies in ways if remedies]
    return min(found, key=_cost, default=None)


def _cost(way: CheapestFix) -> tuple[bool, int]:
    no_advice, effort = False, 0
    for each in way.remedies:
        kind, arguments = KINDS[each.kind], dict(each.arguments)
        no_advice = no_advice or not kind.is_advice(arguments)
        effort += kind.effort_for(arguments)
    return no_advice, effort
