"""A decision as JSON, as `orrery explain -o json` prints it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from orrery.scheduler.reporting.why import why

if TYPE_CHECKING:
    from orrery.scheduler.decision import Decision
    from orrery.scheduler.node_verdict import NodeVerdict

_SUCCESS, _SKIP = "Success", "Skip"


def document_of(decision: Decision, nodes: Sequence[NodeVerdict] | None = None) -> dict[str, Any]:
    """``pod, selected, filter, score, total, candidates, preemption, why, fixes, causes``. A plugin that skipped the
    Pod is shown as ``Success`` for every node and with scores of 0. ``nodes``: only these nodes are included."""
    listed = decision.nodes if nodes is None else nodes
    unscored = [plugin for point, plugin in decision.skipped if point == "Score"]
    scored = [node for node in listed if node.total is not None]
    preemption = decision.preemption
    return {
        "pod": decision.pod,
        "selected": decision.selected,
        "filter": {node.node: _filters(node) for node in listed},
        "score": {node.node: _scores(node, unscored) for node in scored},
        "total": {node.node: node.total for node in scored},
        "candidates": [node.node for node in listed if node.passed],
        "preemption": None if preemption is None else {
            "node": preemption.node, "victims": [victim.pod for victim in preemption.victims],
        },
        "why": str(why(decision)),
        "fixes": [fix.document() for fix in decision.fixes],
        "causes": [{"kind": each.kind, "sentence": str(each.sentence)} for each in decision.causes],
    }


def _filters(node: NodeVerdict) -> dict[str, Any]:
    return {
        each.plugin: {"code": _SUCCESS if each.code == _SKIP else each.code, "reasons": list(each.reasons)}
        for each in node.filters
    }


def _scores(node: NodeVerdict, unscored: list[str]) -> dict[str, Any]:
    nothing = {"raw": 0, "normalized": 0, "weighted": 0}
    given = {
        each.plugin: {"raw": each.raw, "normalized": each.normalized, "weighted": each.weighted}
        for each in node.scores
    }
    return given | {plugin: dict(nothing) for plugin in unscored}
