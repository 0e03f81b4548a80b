"""Remedies that change what a Pod requires: tolerations, selectors, affinity, topology spread, its scheduler."""

from __future__ import annotations

from collections.abc import Callable, Iterable

from orrery.kernel import localized
from orrery.machinery.objects import Document, drop, put
from orrery.scheduler.pod_requirements.node_selector import holds, required_terms
from orrery.scheduler.remedies import Remedy
from orrery.scheduler.remedies.draft import Draft
from orrery.scheduler.remedies.kind import Arguments, FixTarget, RemedyKind
from orrery.scheduler.remedies.safety import CONTROL_PLANE, belongs_to_its_node, is_reserved, keeps_data
from orrery.scheduler.reporting.describe import taint_text

PLATFORM = ("kubernetes.io/os", "kubernetes.io/arch", "beta.kubernetes.io/os", "beta.kubernetes.io/arch")
"""What a Pod's images are built for."""
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


class Tolerate(RemedyKind):
    name = "tolerate"
    text = localized("add a toleration for {taint} to the Pod")
    effort = 300

    def is_advice(self, arguments: Arguments) -> bool:
        return not is_reserved(arguments["taint"])

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        taints = (draft.node.get("spec") or {}).get("taints") or []
        taint = next((each for each in taints if taint_text(each) == arguments["taint"]), None)
        if taint is None:
            return False
        toleration = {"key": taint.get("key", ""), "operator": "Exists", "effect": taint.get("effect", "")}
        if taint.get("value"):
            toleration |= {"operator": "Equal", "value": taint["value"]}
        return draft.change_spec(tolerations=[*(draft.pod["spec"].get("tolerations") or []), toleration])


class TolerateRole(Tolerate):
    """For a Pod that selects the control plane, or tolerates one of its taints already."""

    name = "tolerate-role"
    text = localized("add a toleration for {taint} to the Pod, since the Pod is meant to run on these nodes")
    effort = 200
    replaces = ("tolerate",)

    def is_advice(self, arguments: Arguments) -> bool:
        return True

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        spec, arguments = target.pod.spec, dict(other.arguments)
        required = [each for term in required_terms(spec) or () for each in term.get("matchExpressions") or ()]
        named = [*(each for each in required if each.get("operator") in ("In", "Exists")), *target.pod.tolerations]
        keys = [*(spec.get("nodeSelector") or ()), *(each.get("key") or "" for each in named)]
        taint = str(arguments["taint"])
        return [arguments] if taint.startswith(CONTROL_PLANE) and any(key in CONTROL_PLANE for key in keys) else ()


# -- node selector and node affinity


def _requirements(target: FixTarget) -> list[Document]:
    terms = required_terms(target.pod.spec) or ()
    return [each for term in terms for each in term.get("matchExpressions") or () if each.get("key") in PLATFORM]


def _wants_its_label(other: Remedy, target: FixTarget) -> bool:
    """Whether the label that is missing is one of the Pod's nodeSelector."""
    arguments = dict(other.arguments)
    selector = target.pod.spec.get("nodeSelector") or {}
    return other.kind == "label" and selector.get(str(arguments["key"])) == arguments["value"]


class DropSelector(RemedyKind):
    name = "drop-selector"
    text = localized("remove {key}={value} from the Pod's nodeSelector")
    effort = 350
    replaces = ("label",)

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        return belongs_to_its_node(target.pod.object) or arguments["key"] in PLATFORM

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        return [dict(other.arguments)] if _wants_its_label(other, target) else ()

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        selector = draft.pod["spec"].get("nodeSelector") or {}
        return draft.change_spec(nodeSelector={k: v for k, v in selector.items() if k != arguments["key"]})


class AllowNode(RemedyKind):
    name = "allow-node"
    text = localized("include {node} in the Pod's node affinity")
    effort = 350
    replaces: tuple[str, ...] = ("label", "unlabel")

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        if belongs_to_its_node(target.pod.object):
            return True
        return target.node is not None and not all(holds(each, target.node.labels) for each in _requirements(target))

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        return () if _wants_its_label(other, target) else [{}]

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        required = ((draft.pod["spec"].get("affinity") or {}).get("nodeAffinity") or {}).get(REQUIRED) or {}
        field = {"key": "metadata.name", "operator": "In", "values": [draft.node_name]}
        terms = [*(required.get("nodeSelectorTerms") or []), {"matchFields": [field]}]
        draft.pod = put(draft.pod, "spec", "affinity", "nodeAffinity", REQUIRED, "nodeSelectorTerms", value=terms)
        return True


class NameNode(AllowNode):
    name = "name-node"
    text = localized("set the Pod's nodeName to {node}")
    replaces = ()

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        return draft.change_spec(nodeName=draft.node_name)


class AllowNodeInProfile(RemedyKind):
    name = "allow-by-scheduler"
    text = localized("include {node} in the scheduler's addedAffinity")
    effort = 600


class DropNodeAffinity(RemedyKind):
    name = "drop-affinity"
    text = localized("remove the Pod's required node affinity")
    effort = 350
    replaces: tuple[str, ...] = ("label", "unlabel", "allow-node")
    part = "nodeAffinity"

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        return belongs_to_its_node(target.pod.object) or bool(_requirements(target))

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        return () if _wants_its_label(other, target) else [{}]

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        draft.pod = drop(draft.pod, "spec", "affinity", self.part, REQUIRED)
        return True


# -- Pod affinity and anti-affinity


def _has_to_be_near(target: FixTarget, key: str) -> bool:
    return any(term.topology_key == key for term in target.pod.terms.required)


class DropPodAffinity(DropNodeAffinity):
    name = "drop-pod-affinity"
    text = localized("remove the Pod's required Pod affinity")
    effort = 420
    replaces = ("pods-come", "label-any")
    part = "podAffinity"

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        return False

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        return [{}] if other.kind == "pods-come" or _has_to_be_near(target, str(dict(other.arguments)["key"])) else ()


class DropPodAntiAffinity(DropNodeAffinity):
    name = "drop-anti-affinity"
    text = localized("remove the Pod's required Pod anti-affinity")
    effort = 440
    replaces = ("pods-go",)
    part = "podAntiAffinity"

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        return keeps_data(target.pod)

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        yield {}


# -- topology spread


def _change_spread(draft: Draft, key: str, change: Callable[[Document], Document]) -> bool:
    """Changes the Pod's hard constraints over that topology key."""
    constraints = draft.pod["spec"].get("topologySpreadConstraints") or []
    changed = [
        change(each) if each.get("topologyKey") == key and each.get("whenUnsatisfiable") == "DoNotSchedule" else each
        for each in constraints
    ]
    return changed != constraints and draft.change_spec(topologySpreadConstraints=changed)


class AllowSkew(RemedyKind):
    name = "allow-skew"
    text = localized("allow a maxSkew of {skew} across {key}")
    effort = 350

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        return keeps_data(target.pod)

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        skew = int(arguments["skew"])
        return _change_spread(
            draft, arguments["key"], lambda each: {**each, "maxSkew": max(skew, each.get("maxSkew") or 1)}
        )


class HonorTaints(RemedyKind):
    name = "honor-taints"
    text = localized(
        "set nodeTaintsPolicy: Honor for the spread across {key}, so that nodes with untolerated taints are ignored",
    )
    effort = 90
    replaces = ("allow-skew",)

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        yield {"key": dict(other.arguments)["key"]}

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        return _change_spread(draft, arguments["key"], lambda each: {**each, "nodeTaintsPolicy": "Honor"})


class SpreadSoftly(RemedyKind):
    name = "spread-softly"
    text = localized("make the spread across {key} a preference (whenUnsatisfiable: ScheduleAnyway)")
    effort = 360
    replaces = ("allow-skew", "label-any")

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        return keeps_data(target.pod)

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        key = str(dict(other.arguments)["key"])
        return () if other.kind == "label-any" and _has_to_be_near(target, key) else [{"key": key}]

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        def soft(each: Document) -> Document:
            return {**{k: v for k, v in each.items() if k != "minDomains"}, "whenUnsatisfiable": "ScheduleAnyway"}

        return _change_spread(draft, arguments["key"], soft)


# -- what keeps it from being scheduled at all


class RemoveGates(RemedyKind):
    name = "ungate"
    text = localized("remove the scheduling gates {gates} from the Pod (normally done by the controller that set them)")
    effort = 150

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        return draft.change_spec(schedulingGates=[])


class NameScheduler(RemedyKind):
    name = "name-scheduler"
    text = localized("set the Pod's schedulerName to {scheduler}")
    effort = 300

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        return draft.change_spec(schedulerName=arguments["scheduler"])
