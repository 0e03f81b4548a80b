"""No node has room for the Pod's requests."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace

from orrery.kernel import localized
from orrery.machinery.objects import annotations_of
from orrery.machinery.policies.limit_ranges import ANNOTATION
from orrery.scheduler.causes.diagnosis import Diagnosis, few
from orrery.scheduler.causes.inquiry import Inquiry
from orrery.scheduler.causes.similar import meant
from orrery.scheduler.pod_requirements.requests import CPU, MEMORY, PODS, pod_requests
from orrery.scheduler.remedies.corrections import amounts_in, correction, largest_amount, renaming, setting
from orrery.scheduler.remedies.resources import free_on
from orrery.scheduler.reporting.describe import amount_text
from orrery.scheduler.state.nodeinfo import NodeInfo

_PLUGIN = "NodeResourcesFit"
_SLIPS = {CPU: (re.compile(r"(\d{3,4}|\d+(?=M))(?:Mi?)?"), "m"), MEMORY: (re.compile(r"(\d{3,4})Gi?"), "Mi")}
"""Amounts that look like a smaller unit was meant, and that unit."""


def _candidates(inquiry: Inquiry) -> list[NodeInfo]:
    """The nodes that lack nothing but room; all nodes if none has room."""
    full = inquiry.rejected_by(_PLUGIN)
    return inquiry.rejected_only_by(_PLUGIN) or (full if len(full) == len(inquiry.nodes) else [])


def lack_of_room(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """Says whether the request is too large for any node, the free amount is spread over nodes, or nodes are full."""
    nodes = _candidates(inquiry)
    asked = {**{name: amount for name, amount in inquiry.pod.requests.items() if amount > 0}, PODS: 1}
    short = [[name for name in asked if free_on(node, name) < asked[name]] for node in nodes]
    everywhere = [name for name in asked if nodes and all(name in each for each in short)]
    yield from (_short_of(inquiry, nodes, name, asked[name]) for name in everywhere)
    if nodes and not everywhere and all(short):
        yield Diagnosis("resources-apart", localized(
            "Each resource is available somewhere, but no single node has enough of them all: {resources}.",
            resources=few(name for each in short for name in each),
        ))


def _short_of(inquiry: Inquiry, nodes: Sequence[NodeInfo], resource: str, asked: int) -> Diagnosis:
    if resource == PODS:
        return Diagnosis("pod-limit", localized(
            "The Pod limit has been reached on {nodes}, so no more Pods fit there even if resources are free.",
            nodes=few(node.name for node in nodes),
        ))
    if not any(node.allocatable.get(resource) for node in inquiry.nodes):
        return replace(_not_offered(inquiry, resource), path=largest_amount(inquiry.pod.object, "requests", resource))
    largest = max(node.allocatable.get(resource, 0) for node in nodes)
    if asked > largest:
        path = largest_amount(inquiry.pod.object, "requests", resource)
        return replace(_too_large(inquiry, resource, asked, largest), path=path)
    free = [free_on(node, resource) for node in nodes]
    wanted, most, total = (amount_text(resource, each) for each in (asked, max(free), sum(free)))
    if sum(free) >= asked:
        return Diagnosis("fragmentation", localized(
            "The eligible nodes have {total} {resource} free in total. However, the Pod needs {asked} on one node, "
            "and no node has more than {most} left after other Pods' requests, whatever they really use.",
            total=total, resource=resource, asked=wanted, most=most,
        ))
    others = sorted(
        (other for node in nodes for other in node.pods.values() if other.requests.get(resource)),
        key=lambda other: -other.requests[resource],
    )
    return Diagnosis("full", localized(
        "The Pod requests {asked} {resource}, but no eligible node has more than {most} free. Capacity is already "
        "reserved by {pods}. The scheduler counts requests, not actual usage.",
        asked=wanted, resource=resource, most=most, pods=few(other.key for other in others),
    ))


def _not_offered(inquiry: Inquiry, resource: str) -> Diagnosis:
    offered = dict.fromkeys(name for node in inquiry.nodes for name, amount in node.allocatable.items() if amount)
    right = meant(resource, (name for name in offered if ("/" in name) == ("/" in resource)))
    if right is None:
        return Diagnosis("resource", localized("No node offers {resource}.", resource=resource))
    changes = [renaming(path, right) for path, _ in amounts_in(inquiry.pod.spec, resource)]
    return Diagnosis("resource", localized(
        "No node offers {resource}; the closest match is {right}.", resource=resource, right=right,
    ), (correction("resources", resource, right, changes),))


def _too_large(inquiry: Inquiry, resource: str, asked: int, largest: int) -> Diagnosis:
    sentence = localized(
        "The Pod requests {asked} {resource}, more than any eligible node can allocate ({largest}). Adding nodes of "
        "the same size will not help.",
        asked=amount_text(resource, asked), resource=resource, largest=amount_text(resource, largest),
    )
    if resource not in _SLIPS or asked < 4 * largest:
        return Diagnosis("too-large", sentence)
    pattern, unit = _SLIPS[resource]
    slips = [
        (path, match[0], f"{match[1]}{unit}") for path, amount in amounts_in(inquiry.pod.spec, resource)
        if (match := pattern.fullmatch(str(amount)))
    ]
    if not slips:
        return Diagnosis("too-large", sentence)
    _, wrong, right = slips[0]
    return Diagnosis("unit", localized(
        "The Pod asks for {resource}: {wrong}, far more than any node has. Did you mean {right}?",
        resource=resource, wrong=wrong, right=right,
    ), (correction("resources", wrong, right, [setting(path, value) for path, _, value in slips]),))


def hidden_requests(inquiry: Inquiry) -> Iterator[Diagnosis]:
    """The Pod requests more than its author wrote for its containers."""
    pod, nodes = inquiry.pod, _candidates(inquiry)
    scarce = [name for name, amount in pod.requests.items() if any(free_on(node, name) < amount for node in nodes)]
    defaults = annotations_of(pod.object).get(ANNOTATION, "")
    own = pod_requests({"containers": pod.spec.get("containers") or []})
    for resource in scarce:
        if any(resource in part and " request for " in part for part in defaults.split(";")):
            yield Diagnosis("default-request", localized(
                "A container has no {resource} request, so it received the default from a LimitRange.",
                resource=resource,
            ))
        elif pod.requests[resource] > own.get(resource, 0) and any(
            free_on(node, resource) >= own.get(resource, 0) for node in nodes
        ):
            yield Diagnosis("more-than-containers", localized(
                "The Pod's containers request only {own} {resource}. The total rises to {asked} because of init "
                "containers, overhead or Pod-level resources.",
                own=amount_text(resource, own.get(resource, 0)), resource=resource,
                asked=amount_text(resource, pod.requests[resource]),
            ))
