"""Rules for what a Pod requires of the nodes and of the cluster's components."""

import re
from collections.abc import Sequence

from orrery.check.fields.context import Remark, RoutineRemark, UsedField
from orrery.check.input.pod_specs import DEFAULT_SCHEDULER
from orrery.kernel import localized
from orrery.machinery import quantity
from orrery.machinery.objects import Object, dig
from orrery.machinery.storage.csi_migration import ZONE
from orrery.run.trials.nodes import HOSTNAME

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
_SPOT = re.compile(r"(?i)(?:spot|preemptible)(?:=true)?$")
_NOT_SPOT = re.compile(r"(?i)no[nt]?-?(?:spot|preemptible)")
_ON_EVERY_NODE = ("kubernetes.io/os", "beta.kubernetes.io/os")
_PLATFORMS = {  # the values that kubelets give these labels
    "kubernetes.io/os": ("linux", "windows"),
    "kubernetes.io/arch": ("amd64", "arm64", "arm", "ppc64le", "s390x", "riscv64", "loong64", "386"),
}
_LARGE_NODE = {"cpu": "96", "memory": "384Gi", "ephemeral-storage": "10Ti"}
_SET_BY_CONTROLLERS = re.compile(r"pod-template-hash|controller-revision-hash|kubernetes\.io/pod-(?:name|index)")
_LOAD_BALANCER_GATES = ("target-health.", "cloud.google.com/load-balancer-neg-ready")

_MATCHING_NODES = RoutineRemark(localized(
    "Your cluster is assumed to have enough nodes with the labels and devices that the Pods require.",
))


def _knows_nodes(field: UsedField) -> bool:
    """Tells whether the input has the cluster's Nodes."""
    return bool(field.input.all_of("", "Node"))


def _spot_label(term: Sequence[Object]) -> str:
    """Returns the label by which a term allows only spot nodes, or ""."""
    for each in (each for each in term if each.get("operator") in ("In", "Exists")):
        labels = [f"{each.get('key')}={value}" for value in each.get("values") or ["true"]]
        if all(_SPOT.search(label) and not _NOT_SPOT.search(label) for label in labels):
            return labels[0]
    return ""


def _unknown_platform(term: Sequence[Object]) -> str:
    """Returns the label by which a term asks for an operating system or architecture that no kubelet reports, or ""."""
    for each in (each for each in term if each.get("operator") == "In" and each.get("values")):
        known = _PLATFORMS.get(each.get("key", "").removeprefix("beta."))
        if known and not any(value in known for value in each["values"]):
            return f"{each['key']}={each['values'][0]}"
    return ""


def _required_nodes(field: UsedField, terms: Sequence[Sequence[Object]]) -> Remark:
    """Notes node requirements, of which one term must be met, and singles out spot nodes and unknown platforms."""
    if terms and all(map(_unknown_platform, terms)):
        return localized(
            "its {field} requires {label}, but kubelets use values such as linux, amd64 and arm64, so no real node "
            "is likely to match",
            field=field.name, label=_unknown_platform(terms[0]),
        )
    if terms and all(map(_spot_label, terms)) and field.owner.kind != "DaemonSet":
        return localized(
            "its {field} allows only spot nodes ({label}), which the provider can reclaim all at once",
            field=field.name, label=_spot_label(terms[0]),
        )
    is_special = any(each.get("key") not in _ON_EVERY_NODE for term in terms for each in term)
    return _MATCHING_NODES if is_special and not _knows_nodes(field) else None


def node_selector(field: UsedField) -> Remark:
    """Notes the nodes that a nodeSelector requires."""
    term = [{"key": key, "operator": "In", "values": [value]} for key, value in field.value.items()]
    return _required_nodes(field, [term])


def node_affinity(field: UsedField) -> Remark:
    """Notes the nodes that a node affinity requires."""
    terms = dig(field.value, REQUIRED, "nodeSelectorTerms", default=())
    return _required_nodes(field, [each.get("matchExpressions", ()) for each in terms])


def special_resources(field: UsedField) -> Remark:
    """Notes huge pages, which are ignored, and devices, which every default node provides."""
    if name := next((each for each in field.value if each.startswith("hugepages-")), ""):
        return localized(
            "its request for {name} was ignored; a new Pod stays Pending unless a node has enough free huge pages",
            name=name,
        )
    return _MATCHING_NODES if any("/" in each for each in field.value) and not _knows_nodes(field) else None


def oversized_request(field: UsedField) -> Remark:
    """Notes a request that few real nodes could meet. The default cluster's nodes grow to fit any request."""
    for name, most in _LARGE_NODE.items() if not _knows_nodes(field) else ():
        amount = field.value.get(name)
        is_request = field.name == "requests" or dig(field.parent, "requests", name) is None  # a limit is its default
        if is_request and quantity.is_valid(amount) and quantity.milli(amount) > quantity.milli(most):
            return localized(
                "{name} requests {resource}: {amount}, which is more than most nodes have, so its Pods may stay "
                "Pending; check the unit",
                name=field.container_name or field.owner.name, resource=name, amount=str(amount),
            )
    return None


def ineffective_spread(field: UsedField) -> Remark:
    """Notes a spread constraint or anti-affinity term that matches no Pods, or whose label the nodes may lack."""
    term = field.value.get("podAffinityTerm", field.value)
    selector, key = term.get("labelSelector"), term.get("topologyKey", "")
    rule = field.name if field.name == "topologySpreadConstraints" else "podAntiAffinity"
    namespaces = term.get("namespaces") or [field.owner.namespace]
    has_replicas = dig(field.owner.document, "spec", "replicas", default=1) > 1
    is_replicated = has_replicas or field.input.autoscalers_of(field.owner)
    if is_replicated and not _SET_BY_CONTROLLERS.search(str(selector)) and not any(
        field.input.matching(each, selector)
        for each in (field.input.workloads if "namespaceSelector" in term else namespaces)
    ):
        return localized(
            "the labelSelector of its {field} for {key} matches no Pod in the input, so it does not keep the replicas "
            "apart",
            field=rule, key=key,
        )
    if key in (HOSTNAME, ZONE) or _knows_nodes(field):
        return None
    return localized(
        "its {field} uses the topologyKey {key}; if your nodes lack this label, Pods stay Pending or are not spread",
        field=rule, key=key,
    )


def spare_nodes(field: UsedField) -> Remark:
    """Notes a hard placement rule, for which the default cluster always has a spare node."""
    if _knows_nodes(field) or field.owner.kind == "DaemonSet":
        return None
    return RoutineRemark(localized(
        "Your cluster is assumed to have as many nodes and zones as the simulated one. With fewer, strict placement "
        "rules and host ports can block rollouts and drains.",
    ))


def strict_spread(field: UsedField) -> Remark:
    """Notes a spread constraint that needs a certain number of nodes or zones."""
    return spare_nodes(field) if field.value.get("minDomains", 1) > 1 else None


def host_port(field: UsedField) -> Remark:
    """Notes a port on the node, whose clients bypass Services."""
    if not field.value:
        return None
    if field.owner.kind in ("DaemonSet", "Pod"):
        return RoutineRemark(localized(
            "Host ports are assumed to be free on every node. Requests sent directly to them are not measured.",
        ))
    if field.name != "hostPort":
        return spare_nodes(field)
    return localized(
        "hostPort {port} allows only one Pod per node, so a rollout may find no free node, and direct clients lose a "
        "Pod that moves",
        port=field.value,
    )


def other_scheduler(field: UsedField) -> Remark:
    """Notes a scheduler other than the default one."""
    if field.value == DEFAULT_SCHEDULER:
        return None
    return localized(
        "schedulerName is {name}; the real scheduler may place Pods differently, and places none while it is down",
        name=field.value,
    )


def missing_component(field: UsedField) -> Remark:
    """Notes a field that relies on a runtime, driver or controller that is not simulated."""
    value = field.value if isinstance(field.value, str) else str(next(iter(field.value.values()), ""))
    if value.startswith(_LOAD_BALANCER_GATES):
        return RoutineRemark(localized("A load balancer's readiness gates are assumed to open immediately."))
    return localized(
        "the field {field} ({value}) relies on a component that was not simulated; Pods may get stuck without it",
        field=field.name, value=value,
    )
