"""Other Pods decide: those that the Pod must be near or apart from, those that reject it, and their host ports."""

from __future__ import annotations

from collections.abc import Iterator

from orrery.kernel import localized
from orrery.machinery.objects import dig
from orrery.scheduler.causes.diagnosis import Diagnosis, few
from orrery.scheduler.causes.inquiry import Inquiry
from orrery.scheduler.causes.labels import values_by_key, wanted_labels
from orrery.scheduler.causes.taints import CLOSURES, any_of, closure
from orrery.scheduler.plugins.pod_topology_spread import SpreadCheck
from orrery.scheduler.pod_requirements.affinity_terms import AffinityTerm
from orrery.scheduler.pod_requirements.host_ports import clashes
from orrery.scheduler.pod_requirements.spreading import MUST, constraints_of
from orrery.scheduler.remedies import Remedy, remedy
from orrery.scheduler.remedies.constraints import REQUIRED
from orrery.scheduler.remedies.corrections import patch_text, setting
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo

_PLUGIN = "InterPodAffinity"


def _picks(inquiry: Inquiry, term: AffinityTerm, pod: PodInfo) -> bool:
    return term.picks(pod.namespace, pod.labels, inquiry.snapshot.namespaces)


def missing_neighbours(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """The Pods that a required Pod affinity selects run nowhere, or where this Pod cannot."""
    for index, term in enumerate(inquiry.pod.terms.required if inquiry.rejected_by(_PLUGIN) else ()):
        labels, path = str(term.selector) or "*", ("spec", "affinity", "podAffinity", REQUIRED, index)
        alike = [(node, other) for node, other in inquiry.placed() if term.selector.matches(other.labels)]
        if chosen := [node.name for node, other in alike if _picks(inquiry, term, other)]:
            yield Diagnosis("pod-affinity", localized(
                "The Pod's affinity requires it to run in the same {key} as a Pod that matches {labels}. Such Pods "
                "run only on {nodes}.",
                key=term.topology_key, labels=labels, nodes=few(chosen),
            ))
        elif _picks(inquiry, term, inquiry.pod):
            continue  # the first of its group may go anywhere
        elif alike:
            namespace = alike[0][1].namespace
            patch = patch_text([setting((*path, "namespaces"), [*term.namespaces, namespace])])
            yield Diagnosis("pod-affinity", localized(
                "The Pod's affinity needs a Pod with {labels}. One is running in the namespace {namespace}, but the "
                "rule does not cover that namespace.",
                labels=labels, namespace=namespace,
            ), (remedy("add-namespace", namespace=namespace, patch=patch),), path=(*path, "namespaces"))
        else:
            known = values_by_key([other.labels for _, other in inquiry.placed()])
            selector = dig(inquiry.pod.object, *path, "labelSelector", default={})
            wanted = wanted_labels(
                "podAffinity", (*path, "labelSelector", "matchLabels"), selector.get("matchLabels"), selector
            )
            close = (each.corrected(known) for each in wanted if not each.is_among(known))
            first: Remedy | None = next((each[1] for each in close if each is not None), None)
            yield Diagnosis("pod-affinity", localized(
                "The Pod's affinity needs a Pod with {labels}, but no such Pod has been scheduled.", labels=labels,
            ), () if first is None else (first,), path=(*path, "labelSelector"))


def anti_affinity(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """The Pod's own anti-affinity, and that of other Pods, which its manifest does not show."""
    pod, rejected = inquiry.pod, inquiry.rejected_by(_PLUGIN)
    if not rejected:
        return
    domains = dict.fromkeys(each for node in rejected for each in node.labels.items())
    avoided: dict[str, None] = {}
    for index, term in enumerate(pod.terms.required_anti):
        key = term.topology_key
        others = [
            other.key for node, other in inquiry.placed()
            if (key, node.labels.get(key)) in domains and _picks(inquiry, term, other)
        ]
        avoided.update(dict.fromkeys(others))
        if others:
            yield Diagnosis("anti-affinity", localized(
                "The Pod's anti-affinity forbids it to share a {key} with any Pod that matches {labels}. It is "
                "blocked by {pods}.",
                key=key, labels=str(term.selector) or "*", pods=few(others),
            ), path=("spec", "affinity", "podAntiAffinity", REQUIRED, index, "topologyKey"))
    rejecting: dict[tuple[str, str], list[str]] = {}
    for node, other in inquiry.placed():
        for term in other.terms.required_anti if other.key not in avoided else ():
            if (term.topology_key, node.labels.get(term.topology_key)) in domains and _picks(inquiry, term, pod):
                rejecting.setdefault((term.topology_key, str(term.selector) or "*"), []).append(other.key)
    for (key, labels), others in rejecting.items():
        yield Diagnosis("anti-affinity-of-others", localized(
            "Anti-affinity works in both directions. This Pod matches {labels}, so the anti-affinity of {pods} "
            "prevents it from sharing a {key} with them.",
            pods=few(others), labels=labels, key=key,
        ))


def host_ports(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """Other Pods use the Pod's host ports."""
    wanted = inquiry.pod.host_ports
    holders = [
        other.key for node in inquiry.rejected_by("NodePorts") for other in node.pods.values()
        if clashes(wanted, other.host_ports)
    ]
    if holders:
        yield Diagnosis("host-port", localized(
            "Only one Pod per node can use a given host port (with hostNetwork, every containerPort is a host port). "
            "The Pod is blocked by {pods}.",
            pods=few(holders),
        ))


def uneven_spread(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """The topology spread allows only nodes that are rejected for another reason."""
    plugin = "PodTopologySpread"
    if (closed := next(_closed_domains(inquiry, inquiry.rejected_only_by(plugin)), None)) is not None:
        yield closed
        return
    allowed = [
        node for node in inquiry.nodes
        if inquiry.obstacles(node) and plugin not in inquiry.obstacles(node)
        and "NodeAffinity" not in inquiry.obstacles(node)
    ]
    if allowed and inquiry.rejected_only_by(plugin):
        yield Diagnosis("spread", localized(
            "The Pod's topology spread allows only {nodes}, but the Pod is rejected there by {plugins}. Nodes that "
            "cannot take the Pod still count towards the skew.",
            nodes=few(node.name for node in allowed),
            plugins=few(each for node in allowed for each in inquiry.obstacles(node)),
        ))


def _closed_domains(inquiry: Inquiry, candidates: list[NodeInfo]) -> Iterator[Diagnosis]:
    """A constraint rejects all ``candidates`` only because it counts domains in which no node is open to the Pod."""
    pod = inquiry.pod
    check = SpreadCheck(pod, inquiry.snapshot, constraints_of(pod, None, (), MUST, compares=True))
    for rule, counts, fewest, own in zip(check.rules, check.counts, check.fewest, check.self_match, strict=True):
        closures: dict[str, list[str]] = {}
        for node in inquiry.nodes:
            if node.labels.get(rule.key) in counts and rule.includes(pod, node):
                closures.setdefault(node.labels[rule.key], []).append(closure(inquiry, node))
        reached = [counts[value] + own for node in candidates if (value := node.labels.get(rule.key)) in counts]
        fewest_open = min((counts[value] for value, each in closures.items() if not all(each)), default=0)
        if reached and len(counts) >= rule.min_domains and fewest < min(reached) - rule.max_skew <= fewest_open:
            emptiest = {value: closures[value] for value in sorted(counts) if counts[value] == fewest}
            yield Diagnosis("spread", localized(
                "The Pod's topology spread still counts {domains} as {what}, so any other node that could take the "
                "Pod would exceed maxSkew {skew}.",
                domains=_with_closures(emptiest), what=_as_domains(len(emptiest), fewest), skew=rule.max_skew,
            ))


def _with_closures(domains: dict[str, list[str]]) -> str:
    """Groups the domains by why they are closed. Taints come last, because the control plane always has one."""
    groups: dict[str, list[str]] = {}
    for value in sorted(domains, key=lambda value: min(map(CLOSURES.index, domains[value]))):
        groups.setdefault(any_of(domains[value]), []).append(value)
    *first, last = (
        localized("{names} ({why})", names=few(names), why=why) for why, names in groups.items()
    )
    return localized("{first} as well as {last}", first=first, last=last) if first else last


def _as_domains(domains: int, pods: int) -> str:
    if not pods:
        return localized("an empty domain") if domains == 1 else localized("empty domains")
    if domains == 1:
        return localized("the domain with the fewest matching Pods")
    return localized("the domains with the fewest matching Pods")
