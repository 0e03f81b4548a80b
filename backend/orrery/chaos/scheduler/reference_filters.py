"""Whether a Pod may run on a node: one rule of the documentation after the other, by brute force.

Sources: the documentation pages "Assigning Pods to Nodes", "Taints and Tolerations", "Resource Management for Pods and
Containers", "Init Containers", "Sidecar Containers", "Pod Overhead" and "Pod Topology Spread Constraints".
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace

from orrery.machinery.objects import Document

REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
HARD = ("NoSchedule", "NoExecute")
CORDONED = "node.kubernetes.io/unschedulable"


@dataclass(frozen=True, slots=True)
class PlacedPod:
    """A Pod and its node."""

    pod: Document
    node: str


@dataclass(frozen=True, slots=True)
class ClusterState:
    """All objects that matter: nodes by name, Pods with a node, labels of namespaces, Services; and the Kubernetes
    release."""

    nodes: Mapping[str, Document]
    placed: tuple[PlacedPod, ...]
    namespaces: Mapping[str, Mapping[str, str]]
    services: tuple[Document, ...] = ()
    nominated: tuple[PlacedPod, ...] = ()  # Pods that wait for room on a node
    budgets: tuple[Document, ...] = ()
    release: tuple[int, int] = (1, 37)

    def on(self, node: str) -> list[Document]:
        """The Pods on that node."""
        return [each.pod for each in self.placed if each.node == node]

    def without(self, gone: Callable[[PlacedPod], bool]) -> ClusterState:
        """The state without those Pods."""
        return replace(self, placed=tuple(each for each in self.placed if not gone(each)))

    def expecting(self, pod: Document, node: str) -> ClusterState:
        """The state with the nominated Pods of equal or higher priority on the node."""
        coming = tuple(
            each for each in self.nominated
            if each.node == node and priority(each.pod) >= priority(pod) and each.pod["metadata"] != pod["metadata"]
        )
        return replace(self, placed=self.placed + coming) if coming else self


def obstacles(pod: Document, name: str, state: ClusterState) -> list[str]:
    """The plugins that must reject the node, in the order of their calls: with the nominated Pods there, or else
    without them."""
    for seen in (state.expecting(pod, name), state):
        affinity = seen is state or depends_on_affinity(pod, state)
        asked = [plugin for plugin in _RULES if plugin != "InterPodAffinity" or affinity]
        found = [plugin for plugin in asked if _RULES[plugin](pod, name, seen)]
        if found:
            return found
    return []


def depends_on_affinity(pod: Document, state: ClusterState) -> bool:
    """Whether Pod affinity matters between this Pod and those on the node. If not, Kubernetes does not check again with
    nominated Pods."""
    return any(terms(pod, part) for part in ("podAffinity", "podAntiAffinity")) or any(
        selects_pod(term, each.pod, pod, state) and term["topologyKey"] in labels_of(state.nodes[each.node])
        for each in state.placed if each.node in state.nodes for term in terms(each.pod, "podAntiAffinity")
    )


def priority(pod: Document) -> int:
    return int(pod["spec"].get("priority") or 0)


def could_make_room(pod: Document, name: str, state: ClusterState) -> bool:
    """Whether the Pod would fit if all Pods of lower priority left the node."""
    alone = state.without(lambda each: each.node == name and priority(each.pod) < priority(pod))
    return len(alone.placed) < len(state.placed) and not obstacles(pod, name, alone)


def amount(text: str) -> int:
    """cpu in thousandths, memory in Mi, others as they are: the only forms that these scenarios use."""
    for ending, factor in (("Mi", 1), ("m", 1)):
        if text.endswith(ending):
            return int(text.removesuffix(ending)) * factor
    return int(text)


def needs(pod: Document) -> dict[str, int]:
    """The most that the Pod uses at one time: during each init container, then all containers."""
    spec = pod["spec"]
    moments: list[dict[str, int]] = []
    staying: list[Document] = []
    for container in spec.get("initContainers") or []:
        if container.get("restartPolicy") == "Always":
            staying.append(container)
            moments.append(_sum(staying))
        else:
            moments.append(_sum([*staying, container]))
    moments.append(_sum([*staying, *spec["containers"]]))
    names = dict.fromkeys(name for moment in moments for name in moment)
    most = {name: max(moment.get(name, 0) for moment in moments) for name in names}
    for name, text in (spec.get("overhead") or {}).items():
        most[name] = most.get(name, 0) + amount(text)
    return most


def _sum(containers: Iterable[Document]) -> dict[str, int]:
    total: dict[str, int] = {}
    for container in containers:
        for name, text in ((container.get("resources") or {}).get("requests") or {}).items():
            total[name] = total.get(name, 0) + amount(text)
    return total


def tolerated(taint: Document, pod: Document) -> bool:
    for each in pod["spec"].get("tolerations") or []:
        if each.get("effect") and each["effect"] != taint["effect"]:
            continue
        if not each.get("key"):
            if each.get("operator") == "Exists":
                return True
        elif each["key"] == taint["key"] and (
            each.get("operator") == "Exists" or each.get("value", "") == taint.get("value", "")
        ):
            return True
    return False


def labels_of(thing: Document) -> Mapping[str, str]:
    return thing["metadata"].get("labels") or {}


def selects(selector: Document | None, labels: Mapping[str, str]) -> bool:
    """A label selector: None selects nothing, an empty one everything."""
    if selector is None:
        return False
    if any(labels.get(key) != value for key, value in (selector.get("matchLabels") or {}).items()):
        return False
    return all(_expression(each, labels) for each in selector.get("matchExpressions") or [])


def _expression(expression: Document, labels: Mapping[str, str]) -> bool:
    has, values = labels.get(expression["key"]), expression.get("values") or []
    return {
        "In": has is not None and has in values,
        "NotIn": has is None or has not in values,
        "Exists": has is not None,
        "DoesNotExist": has is None,
        "Gt": has is not None and has.isdecimal() and bool(values) and int(has) > int(values[0]),
        "Lt": has is not None and has.isdecimal() and bool(values) and int(has) < int(values[0]),
    }[expression["operator"]]


def node_term(term: Document, node: Document) -> bool:
    """One term of a node affinity; an empty one matches no node."""
    labels, fields = term.get("matchExpressions") or [], term.get("matchFields") or []
    named = {"metadata.name": node["metadata"]["name"]}
    return bool(labels or fields) and all(_expression(each, labels_of(node)) for each in labels) and all(
        _expression(each, named) for each in fields
    )


def matches_affinity(pod: Document, node: Document) -> bool:
    """Whether nodeSelector and the required node affinity match."""
    spec = pod["spec"]
    if any(labels_of(node).get(key) != value for key, value in (spec.get("nodeSelector") or {}).items()):
        return False
    terms = ((spec.get("affinity") or {}).get("nodeAffinity") or {}).get(REQUIRED, {}).get("nodeSelectorTerms")
    return terms is None or any(node_term(term, node) for term in terms)


# -- the rules


def _cordoned(pod: Document, name: str, state: ClusterState) -> bool:
    taint = {"key": CORDONED, "effect": "NoSchedule"}
    return bool(state.nodes[name]["spec"].get("unschedulable")) and not tolerated(taint, pod)


def _tainted(pod: Document, name: str, state: ClusterState) -> bool:
    taints = state.nodes[name]["spec"].get("taints") or []
    return any(taint["effect"] in HARD and not tolerated(taint, pod) for taint in taints)


def _affinity_mismatch(pod: Document, name: str, state: ClusterState) -> bool:
    return not matches_affinity(pod, state.nodes[name])


def _ports(pod: Document) -> list[tuple[str, str, int]]:
    staying = [each for each in pod["spec"].get("initContainers") or [] if each.get("restartPolicy") == "Always"]
    return [
        (port.get("hostIP") or "0.0.0.0", port.get("protocol") or "TCP", port["hostPort"])
        for container in [*pod["spec"]["containers"], *staying]
        for port in container.get("ports") or []
        if port.get("hostPort")
    ]


def _port_taken(pod: Document, name: str, state: ClusterState) -> bool:
    for address, *port in _ports(pod):
        for other in state.on(name):
            for held, *other_port in _ports(other):
                if port == other_port and (address == held or "0.0.0.0" in (address, held)):
                    return True
    return False


def _no_room(pod: Document, name: str, state: ClusterState) -> bool:
    there = state.on(name)
    gives = state.nodes[name]["status"]["allocatable"]
    if len(there) >= int(gives.get("pods", "0")):
        return True
    for resource, wanted in needs(pod).items():
        used = sum(needs(other).get(resource, 0) for other in there)
        if wanted and used + wanted > amount(gives.get(resource, "0")):
            return True
    return False


def constraints(pod: Document, action: str) -> list[Document]:
    """The Pod's topology spread constraints of that kind."""
    every = pod["spec"].get("topologySpreadConstraints") or []
    return [each for each in every if each["whenUnsatisfiable"] == action]


def counts_here(constraint: Document, pod: Document, node: Document) -> bool:
    """The node inclusion policies."""
    if constraint.get("nodeAffinityPolicy", "Honor") == "Honor" and not matches_affinity(pod, node):
        return False
    taints = node["spec"].get("taints") or []
    strict = constraint.get("nodeTaintsPolicy", "Ignore") == "Honor"
    return not strict or all(taint["effect"] not in HARD or tolerated(taint, pod) for taint in taints)


def is_one_of_its_kind(constraint: Document, pod: Document, other: Document) -> bool:
    labels = labels_of(other)
    own = [key for key in constraint.get("matchLabelKeys") or [] if key in labels_of(pod)]
    return (
        other["metadata"]["namespace"] == pod["metadata"]["namespace"]
        and not other["metadata"].get("deletionTimestamp")
        and selects(constraint.get("labelSelector"), labels)
        and all(labels.get(key) == labels_of(pod)[key] for key in own)
    )


def _uneven(pod: Document, name: str, state: ClusterState) -> bool:
    hard = constraints(pod, "DoNotSchedule")
    keys = [each["topologyKey"] for each in hard]
    for constraint in hard:
        key = constraint["topologyKey"]
        here = labels_of(state.nodes[name]).get(key)
        if here is None:
            return True
        heads: dict[str, int] = {}
        for other, node in state.nodes.items():
            if all(each in labels_of(node) for each in keys) and counts_here(constraint, pod, node):
                kin = sum(is_one_of_its_kind(constraint, pod, each) for each in state.on(other))
                heads[labels_of(node)[key]] = heads.get(labels_of(node)[key], 0) + kin
        fewest = min(heads.values(), default=0) if len(heads) >= constraint.get("minDomains", 1) else 0
        itself = is_one_of_its_kind(constraint, pod, pod)
        if heads.get(here, 0) + itself - fewest > constraint["maxSkew"]:
            return True
    return False


def terms(pod: Document, part: str, kind: str = REQUIRED) -> list[Document]:
    """The terms of "podAffinity" or "podAntiAffinity"."""
    return list(((pod["spec"].get("affinity") or {}).get(part) or {}).get(kind) or [])


def selects_pod(term: Document, owner: Document, other: Document, state: ClusterState) -> bool:
    """Whether a term of one Pod selects the other."""
    namespace = other["metadata"]["namespace"]
    listed, chosen = term.get("namespaces") or [], term.get("namespaceSelector")
    if not listed and chosen is None:
        meant = namespace == owner["metadata"]["namespace"]
    else:
        meant = namespace in listed or selects(chosen, state.namespaces.get(namespace, {}))
    return meant and selects(term.get("labelSelector"), labels_of(other))


def _same_domain(term: Document, one: str, other: str, state: ClusterState) -> bool:
    key = term["topologyKey"]
    if other not in state.nodes:
        return False
    here = labels_of(state.nodes[one]).get(key)
    return here is not None and here == labels_of(state.nodes[other]).get(key)


def _bad_company(pod: Document, name: str, state: ClusterState) -> bool:
    for term in terms(pod, "podAntiAffinity"):
        if any(selects_pod(term, pod, each.pod, state) and _same_domain(term, name, each.node, state)
               for each in state.placed):
            return True
    for each in state.placed:
        for term in terms(each.pod, "podAntiAffinity"):
            if selects_pod(term, each.pod, pod, state) and _same_domain(term, name, each.node, state):
                return True
    return _lacks_required_pod(pod, name, state)


def _lacks_required_pod(pod: Document, name: str, state: ClusterState) -> bool:
    """Whether a required Pod is missing. A Pod has to match all terms at once; if there is none anywhere, the first Pod
    that matches its own terms may run."""
    wanted = terms(pod, "podAffinity")
    if not wanted:
        return False
    if any(term["topologyKey"] not in labels_of(state.nodes[name]) for term in wanted):
        return True
    company = [each for each in state.placed if all(selects_pod(term, pod, each.pod, state) for term in wanted)]
    found = [[each for each in company if _same_domain(term, name, each.node, state)] for term in wanted]
    if all(found):
        return False
    anywhere = any(
        each.node in state.nodes and term["topologyKey"] in labels_of(state.nodes[each.node])
        for each in company for term in wanted
    )
    return anywhere or not all(selects_pod(term, pod, pod, state) for term in wanted)


_RULES: dict[str, Callable[[Document, str, ClusterState], bool]] = {
    "NodeUnschedulable": _cordoned,
    "TaintToleration": _tainted,
    "NodeAffinity": _affinity_mismatch,
    "NodePorts": _port_taken,
    "NodeResourcesFit": _no_room,
    "PodTopologySpread": _uneven,
    "InterPodAffinity": _bad_company,
}
