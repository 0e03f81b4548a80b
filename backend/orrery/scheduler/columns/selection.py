"""Node selectors, node affinity and taints over all rows. Each distinct value is checked once."""

from __future__ import annotations

from typing import Any

import numpy as np

from orrery.machinery.objects import Document
from orrery.machinery.workloads.tolerations import untolerated
from orrery.scheduler.columns.table import Codes, Mask, Table
from orrery.scheduler.pod_requirements.node_selector import field_holds, holds, required_terms, term_is_empty
from orrery.scheduler.state.nodeinfo import NodeInfo


def matching(table: Table, spec: Document) -> Mask:
    """The nodes that match the Pod's ``nodeSelector`` and required affinity (``pod_matches_node``)."""
    found = np.ones(len(table.nodes), np.bool_)
    for key, value in (spec.get("nodeSelector") or {}).items():
        label = table.label(key)
        found &= label.codes == label.places.get(value, -1)
    terms = required_terms(spec)
    if terms is not None:
        alternatives = np.zeros(len(table.nodes), np.bool_)
        for term in terms:
            alternatives |= term_matching(table, term)
        found &= alternatives
    return found


def term_matching(table: Table, term: Document) -> Mask:
    """The nodes that match one term (``term_matches``)."""
    found = np.full(len(table.nodes), not term_is_empty(term), np.bool_)
    for requirement in term.get("matchExpressions") or ():
        found &= _labelled(table, requirement)
    for requirement in term.get("matchFields") or ():
        found &= _named(table, requirement)
    return found


def _labelled(table: Table, requirement: Document) -> Mask:
    key = requirement.get("key") or ""
    return table.label(key).where(lambda value: holds(requirement, {} if value is None else {key: str(value)}))


def _named(table: Table, requirement: Document) -> Mask:
    values = requirement.get("values") or []
    named = values[0] if values else ""
    found = np.full(len(table.nodes), field_holds(requirement, f"not {named}"), np.bool_)
    row = table.row_of(named)
    if row is not None:
        found[row] = field_holds(requirement, named)
    return found


def taint_sets(table: Table) -> Codes:
    """Groups nodes with the same taints."""
    return table.codes(("taints",), _taints, ())


def _taints(node: NodeInfo) -> object:
    return tuple([(each.get("key"), each.get("value"), each.get("effect")) for each in node.taints])


def written(taints: Any) -> list[Document]:
    """A group's taints as on a node."""
    return [{"key": key, "value": value, "effect": effect} for key, value, effect in taints]


def tolerated(table: Table, tolerations: list[Document], effects: tuple[str, ...]) -> Mask:
    """The nodes where all taints with these effects are tolerated."""
    return taint_sets(table).where(lambda taints: untolerated(written(taints), tolerations, effects) is None)
