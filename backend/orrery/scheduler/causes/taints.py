"""Taints and cordons keep the Pod off nodes."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from functools import reduce

from orrery.kernel import localized
from orrery.machinery.objects import Document
from orrery.machinery.workloads.tolerations import NO_EXECUTE, NO_SCHEDULE, tolerates, untolerated
from orrery.scheduler.causes.diagnosis import Diagnosis, few
from orrery.scheduler.causes.inquiry import Inquiry
from orrery.scheduler.causes.similar import meant, meant_key
from orrery.scheduler.plugins.node_unschedulable import tolerated
from orrery.scheduler.pod_requirements.node_selector import pod_matches_node, required_terms
from orrery.scheduler.remedies.corrections import correction, setting
from orrery.scheduler.remedies.safety import ROLE_PREFIX, is_reserved
from orrery.scheduler.reporting.describe import taint_text, toleration_text
from orrery.scheduler.state.nodeinfo import NodeInfo

_CONDITION = "node.kubernetes.io/"
_NOT_READY_TAINTS = (f"{_CONDITION}not-ready", f"{_CONDITION}unreachable")
CORDONED = localized("cordoned")
NOT_READY = localized("not ready")
TAINTED = localized("tainted")
CLOSURES = (CORDONED, NOT_READY, TAINTED)


def _against(inquiry: Inquiry, nodes: Sequence[NodeInfo]) -> list[Document]:
    """The different taints of these nodes that keep the Pod off."""
    taints = {taint_text(taint): taint for node in nodes for taint in node.taints}
    return [each for each in taints.values() if untolerated([each], inquiry.pod.tolerations, (NO_SCHEDULE, NO_EXECUTE))]


def wrong_tolerations(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """A toleration matches no taint of the cluster, and nearly matches one that is in the way. Taints that report a
    node's condition are never meant."""
    taints = [
        each for each in _against(inquiry, inquiry.rejected_by("TaintToleration"))
        if not is_reserved(key := each.get("key", "")) or key.startswith(ROLE_PREFIX)
    ]
    for index, own in enumerate(inquiry.pod.tolerations if taints else ()):
        if any(tolerates(own, taint) for node in inquiry.nodes for taint in node.taints):
            continue
        keys = [each.get("key", "") for each in taints]
        key = own.get("key") if own.get("key") in keys else meant_key(own.get("key") or "", keys)
        by_value = {each.get("value") or "": each for each in taints if each.get("key", "") == key}
        if not by_value:
            continue
        value = own.get("value") or ""
        taint = by_value[value if value in by_value else meant(value, by_value) or next(iter(by_value))]
        right = {**own, "key": key, "effect": taint.get("effect", "")}
        if own.get("operator") != "Exists":
            right |= {"operator": "Equal", "value": taint.get("value") or ""}
        if right["effect"] != NO_EXECUTE:
            right.pop("tolerationSeconds", None)
        wrong, change = toleration_text(own), setting(("spec", "tolerations", index), right)
        yield Diagnosis("toleration", localized(
            "The Pod's toleration {toleration} does not match the taint {taint}: key, value and effect must all match.",
            toleration=wrong, taint=taint_text(taint),
        ), (correction("tolerations", wrong, toleration_text(right), [change]),), path=("spec", "tolerations", index))


def closure(inquiry: Inquiry, node: NodeInfo) -> str:
    """Returns the one of ``CLOSURES`` that keeps the Pod off a node, or "" if the node is open to it."""
    keys = [each.get("key", "") for each in _against(inquiry, [node])]
    if node.unschedulable and not tolerated(inquiry.pod):
        return CORDONED
    return NOT_READY if any(key in _NOT_READY_TAINTS for key in keys) else TAINTED if keys else ""


def any_of(closures: Collection[str]) -> str:
    """Joins the different closures with "or"."""
    found = (each for each in CLOSURES if each in closures)
    return reduce(lambda one, other: localized("{one} or {other}", one=one, other=other), found)


def _closed_selection(inquiry: Inquiry) -> Diagnosis | None:
    """The Pod selects only some of the nodes, and each of those is cordoned or not ready."""
    spec = inquiry.pod.spec
    selected = [node for node in inquiry.nodes if pod_matches_node(spec, node.name, node.labels)]
    closures = [closure(inquiry, node) for node in selected]
    if len(selected) in (0, len(inquiry.nodes)) or any(each not in (CORDONED, NOT_READY) for each in closures):
        return None
    one = localized("The Pod's {field} allows only {nodes}, which is {state}.")
    several = localized("The Pod's {field} allows only {nodes}, which are all {state}.")
    field = localized("node affinity") if required_terms(spec) else "nodeSelector"
    if required_terms(spec) and spec.get("nodeSelector"):
        field = localized("combination of nodeSelector and node affinity")
    parts = {"field": field, "nodes": few(sorted(node.name for node in selected)), "state": any_of(closures)}
    sentence = (one if len(selected) == 1 else several).filled(parts)
    return Diagnosis("cordon" if CORDONED in closures else "node-condition", sentence)


def closed_nodes(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """Nodes that would take the Pod but for a cordon or a taint."""
    if (selection := _closed_selection(inquiry)) is not None:
        yield selection
        return
    if cordoned := inquiry.rejected_only_by("NodeUnschedulable"):
        yield Diagnosis("cordon", localized(
            "The Pod would fit on {nodes}, but a cordon prevents it.", nodes=few(node.name for node in cordoned),
        ))
    tainted: list[NodeInfo] = []
    unwell: list[NodeInfo] = []
    for node in inquiry.rejected_only_by("TaintToleration"):
        conditions = any(each.get("key", "").startswith(_CONDITION) for each in _against(inquiry, [node]))
        (unwell if conditions else tainted).append(node)
    if unwell:
        yield Diagnosis("node-condition", localized(
            "The Pod would fit on {nodes}, but Kubernetes reports a problem there: {taints}.",
            nodes=few(node.name for node in unwell),
            taints=few(each.get("key", "") for each in _against(inquiry, unwell)),
        ))
    if tainted:
        yield Diagnosis("taint", localized(
            "The Pod would fit on {nodes}, but does not tolerate {taints}.",
            nodes=few(node.name for node in tainted), taints=few(map(taint_text, _against(inquiry, tainted))),
        ), path=("spec", "tolerations"))
