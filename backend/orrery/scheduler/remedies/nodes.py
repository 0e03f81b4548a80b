"""Remedies that change nodes: cordon, taints, labels, and nodes that are added."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from orrery.kernel import LocalizedText, localized
from orrery.machinery import quantity
from orrery.machinery.objects import Document, drop, put
from orrery.scheduler.pod_requirements.requests import CPU
from orrery.scheduler.remedies import Remedy
from orrery.scheduler.remedies.draft import Draft
from orrery.scheduler.remedies.kind import Arguments, FixTarget, RemedyKind
from orrery.scheduler.remedies.safety import is_reserved
from orrery.scheduler.reporting.describe import amount_text, taint_text

MAX_VALUES = 4
"""How many values of a label are tried."""
_CORDON_TAINT = "node.kubernetes.io/unschedulable"
_LOST = ("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")


def _without_taints(node: Document, wanted: Callable[[Document], bool]) -> Document:
    taints = (node.get("spec") or {}).get("taints") or []
    return put(node, "spec", "taints", value=[taint for taint in taints if not wanted(taint)])


class Uncordon(RemedyKind):
    name = "uncordon"
    text = localized("uncordon {node}")
    command = "kubectl uncordon {node}"
    effort = 100

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        """A node that is being drained stays cordoned."""
        return target.node is not None and any(pod.is_deleting for pod in target.node.pods.values())

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        node = _without_taints(draft.node, lambda taint: taint.get("key") == _CORDON_TAINT)
        return draft.set_node(drop(node, "spec", "unschedulable"))


class Recover(RemedyKind):
    name = "recover"
    text = localized("make {node} Ready again")
    effort = 250

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        return draft.set_node(_without_taints(draft.node, lambda taint: taint.get("key") in _LOST))


class RemoveTaint(RemedyKind):
    name = "relieve"
    text = localized("remove the taint {taint} from {node}")
    command = "kubectl taint nodes {node} {taint}-"
    effort = 500
    replaces = ("tolerate",)

    def text_for(self, arguments: Arguments) -> LocalizedText:
        """A taint of Kubernetes' own goes when its cause does."""
        return (
            localized("resolve {taint} on {node}")
            if is_reserved(arguments["taint"])
            else self.text
        )

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        return is_reserved(arguments["taint"])

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        yield {"taint": dict(other.arguments)["taint"]}

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        wanted = arguments["taint"]
        return draft.set_node(
            _without_taints(draft.node, lambda taint: wanted in (taint.get("key"), taint_text(taint)))
        )


class ResolveCondition(RemoveTaint):
    """For taints that Kubernetes sets because of a condition, such as disk pressure."""

    name = "ease"
    text = localized("resolve {condition} on {node}")
    command = ""
    replaces = ("relieve",)

    def text_for(self, arguments: Arguments) -> LocalizedText:
        return self.text

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        return False

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        taint = str(dict(other.arguments)["taint"])
        yield {"taint": taint, "condition": taint.partition("/")[2]}


class Label(RemedyKind):
    name = "label"
    text = localized("label {node} with {key}={value}")
    command = "kubectl label --overwrite node {node} {key}={value}"
    effort = 320
    replaces = ("label-any",)

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        """Labels of Kubernetes and of cloud providers describe the node; an existing label may be in use."""
        key = arguments["key"]
        return target.node is not None and (is_reserved(key) or key in target.node.labels)

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        """The values that other nodes have, or the node's own name."""
        key = str(dict(other.arguments)["key"])
        seen = dict.fromkeys(node.labels[key] for node in target.cluster.snapshot().nodes if key in node.labels)
        own = [target.node.name] if target.node is not None else []
        return ({"key": key, "value": value} for value in [*list(seen)[:MAX_VALUES], *own])

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        labels = {**(draft.node["metadata"].get("labels") or {}), arguments["key"]: arguments["value"]}
        return draft.set_node(put(draft.node, "metadata", "labels", value=labels))


class LabelAny(RemedyKind):
    """Any value would do. ``Label`` tries some."""

    name = "label-any"
    text = localized("add the label {key} to {node}")
    effort = 200


class RemoveLabel(RemedyKind):
    name = "unlabel"
    text = localized("remove the label {key} from {node}")
    command = "kubectl label node {node} {key}-"
    effort = 200

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        return target.node is not None

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        labels = dict(draft.node["metadata"].get("labels") or {})
        labels.pop(arguments["key"], None)
        return draft.set_node(put(draft.node, "metadata", "labels", value=labels))


class AllowPods(RemedyKind):
    name = "allow-pods"
    text = localized("raise the Pod limit of {node} to {count}")
    effort = 600
    replaces = ("pods-leave",)

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        node = target.node if other.plugin == "NodeResourcesFit" else None
        return () if node is None else [{"count": len(node.pods) + 1}]

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        return draft.set_node(put(draft.node, "status", "allocatable", "pods", value=str(arguments["count"])))


class AddNode(RemedyKind):
    name = "add-node"
    text = localized("add a node with room for {text}")
    effort = 1000

    def text_for(self, arguments: Arguments) -> LocalizedText:
        return self.text if "text" in arguments else localized("add a node")

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        node = new_node(draft)
        return all(map(quantity.is_valid, node["status"]["allocatable"].values())) and draft.set_node(node)


class ReturnNode(AddNode):
    name = "return-node"
    text = localized(
        "bring back the node {host}, which holds the only copy of volume {volume} (without that node, the data is "
        "lost and you need a new claim)",
    )
    effort = 900

    def text_for(self, arguments: Arguments) -> LocalizedText:
        return self.text


def new_node(draft: Draft) -> Document:
    """A node of the draft's name with room for its Pod. Labels that the Pod needs are added separately."""
    allocatable: dict[str, str] = {"pods": "110"}
    for resource, amount in draft.info.requests.items():
        if amount > 0:
            allocatable[resource] = amount_text(resource, amount)
    for resource, least in ((CPU, 4000), ("memory", 8 << 30)):
        allocatable[resource] = amount_text(resource, max(least, draft.info.requests.get(resource, 0)))
    labels = {
        "kubernetes.io/hostname": draft.node_name, "kubernetes.io/os": "linux", "kubernetes.io/arch": "amd64",
    }
    return {
        "apiVersion": "v1", "kind": "Node", "metadata": {"name": draft.node_name, "labels": labels}, "spec": {},
        "status": {"allocatable": allocatable, "capacity": allocatable},
    }
