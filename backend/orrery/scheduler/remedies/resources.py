"""Remedies against a lack of room: what Pods request, what nodes offer, and which other Pods are there."""

from __future__ import annotations

from bisect import insort
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from orrery.kernel import localized
from orrery.machinery import quantity
from orrery.machinery.objects import Document, dig, drop, name_of, namespace_of, node_name_of, owners_of, put
from orrery.machinery.selectors import LabelSelector
from orrery.machinery.workloads.resource_claims import ClaimProblem
from orrery.scheduler.changes import RESOURCE_CLAIM
from orrery.scheduler.devices.claims import existing_claims
from orrery.scheduler.pod_requirements.requests import PODS, pod_requests
from orrery.scheduler.remedies import Remedy, pods_gone
from orrery.scheduler.remedies.draft import Draft
from orrery.scheduler.remedies.kind import Arguments, FixTarget, RemedyKind
from orrery.scheduler.remedies.missing import is_offered_nowhere
from orrery.scheduler.remedies.safety import may_leave
from orrery.scheduler.reporting.describe import amount_text, more_text
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo

MAX_LESS = 0.5
"""The share of a request that it may be lowered by: the simulator does not know how much is used."""
_REQUESTS = ("ask-less", "ask-none")


class RequestLess(RemedyKind):
    name = "ask-less"
    text = localized("lower the Pod's {resource} request by {text}")
    effort = 250
    varies_by_node = True

    def effort_for(self, arguments: Arguments) -> int:
        """A little less is often possible, half of it seldom, next to nothing never."""
        percent = 100 * int(arguments["amount"]) // max(int(arguments["asked"]), 1)
        return self.effort + percent + percent * percent // 10

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        """Never below a limit, which the program may need; never fewer devices."""
        resource, spec = arguments["resource"], target.pod.spec
        if "/" in resource or int(arguments["amount"]) > MAX_LESS * target.pod.requests.get(resource, 0):
            return True
        parts = [spec, *(spec.get("containers") or ()), *(spec.get("initContainers") or ())]
        return any((dig(part, "resources", "limits", default=None) or {}).get(resource) for part in parts)

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        resource = arguments["resource"]
        wanted = draft.info.requests.get(resource, 0) - int(arguments["amount"])
        spec = draft.pod["spec"]
        for group in ("containers", "initContainers"):
            for index in _largest_first(spec.get(group) or [], resource):
                excess = pod_requests(spec).get(resource, 0) - wanted
                if excess <= 0:
                    break
                spec = _lowered(spec, group, index, resource, excess)
        pod_level = ((spec.get("resources") or {}).get("requests") or {}).get(resource)
        if pod_level is not None:
            spec = put(spec, "resources", "requests", resource, value=_written(resource, wanted))
        if pod_requests(spec).get(resource, 0) > wanted:
            return False
        draft.pod = {**draft.pod, "spec": spec}
        return True


def _largest_first(containers: list[Document], resource: str) -> list[int]:
    asked = [pod_requests({"containers": [each]}).get(resource, 0) for each in containers]
    return sorted((index for index, each in enumerate(asked) if each), key=lambda index: -asked[index])


def _lowered(spec: Document, group: str, index: int, resource: str, excess: int) -> Document:
    container = spec[group][index]
    has = pod_requests({"containers": [container]}).get(resource, 0)
    lower = put(container, "resources", "requests", resource, value=_written(resource, max(0, has - excess)))
    return {**spec, group: [lower if place == index else each for place, each in enumerate(spec[group])]}


def _written(resource: str, amount: int) -> str:
    return amount_text(resource, amount) if amount else "0"


class RequestNone(RemedyKind):
    name = "ask-none"
    text = localized("remove the Pod's {resource} request")
    effort = 1010
    varies_by_node = True

    def effort_for(self, arguments: Arguments) -> int:
        return self.effort + (500 if arguments["resource"] in ("cpu", "memory") else 0)

    def is_advice(self, arguments: Arguments) -> bool:
        return False


# -- other Pods


def _scarce(other: Remedy) -> str:
    """The resource that a remedy is about; "" for none."""
    if other.kind in _REQUESTS:
        return str(dict(other.arguments)["resource"])
    return PODS if other.kind == "pods-leave" and other.plugin == "NodeResourcesFit" else ""


def _on_node(draft: Draft, arguments: Arguments) -> Iterator[Document]:
    """The Pods on the draft's node that the arguments name."""
    keys = str(arguments["pods"]).split(", ")
    for pod in draft.cluster.pods:
        if f"{namespace_of(pod)}/{name_of(pod)}" in keys and node_name_of(pod) == draft.node_name:
            yield pod


class AwaitResize(RemedyKind):
    """A container that shrinks keeps its room until it has shrunk."""

    name = "await-resize"
    text = localized("wait until the resize of {pods} is done")
    effort = 50
    replaces = _REQUESTS

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        resource, pods = _scarce(other), target.node.pods.values() if target.node is not None else ()
        shrinking = [
            pod.key for pod in pods if pod.requests.get(resource, 0) > pod_requests(pod.spec).get(resource, 0)
        ]
        return [{"pods": ", ".join(shrinking)}] if shrinking else ()

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        for pod in _on_node(draft, arguments):
            draft.put("Pod", namespace_of(pod), pod["metadata"]["uid"], drop(pod, "status", "containerStatuses"))
        return True


class MovePods(RemedyKind):
    name = "pods-leave"
    text = localized("move {pods} off {node}")
    effort = 400
    replaces: tuple[str, ...] = (*_REQUESTS, "pods-leave", "pods-go")
    varies_by_node = True

    def effort_for(self, arguments: Arguments) -> int:
        return self.effort + 20 * int(arguments["count"])

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        keys = str(arguments["pods"]).split(", ")
        there = target.node.pods.values() if target.node is not None else ()
        leaving = [pod for pod in there if pod.key in keys]
        return len(leaving) < int(arguments["count"]) or not may_leave(target.cluster, target.pod, leaving)

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        if other.kind == "pods-go":
            return [dict(other.arguments)]
        ways = (_pods_to_move(target, _scarce(other), repack=repack) for repack in (False, True))
        distinct = dict.fromkeys(pods_gone(self.name, (pod.key for pod in leaving)) for leaving in ways if leaving)
        return [dict(each.arguments) for each in distinct]

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        for pod in _on_node(draft, arguments):
            draft.put("Pod", namespace_of(pod), pod["metadata"]["uid"], None)
        return True


class RaisePriority(MovePods):
    """A DaemonSet's Pod cannot go elsewhere. With a higher priority, the scheduler evicts other Pods for it."""

    name = "raise-priority"
    text = localized(
        "give the DaemonSet {owner} a priorityClassName with a value above {value}, so that it can preempt {pods}",
    )
    effort = 300
    replaces = (*_REQUESTS, "pods-leave")
    varies_by_node = False

    def effort_for(self, arguments: Arguments) -> int:
        return self.effort

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        owner = next((each["name"] for each in owners_of(target.pod.object) if each.get("kind") == "DaemonSet"), None)
        leaving = _pods_to_move(target, _scarce(other)) if owner is not None else []
        if owner is not None and leaving:
            value = max(pod.priority for pod in leaving)
            yield {"owner": owner, "value": value, **dict(pods_gone(self.name, (pod.key for pod in leaving)).arguments)}

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        return draft.change_spec(priority=int(arguments["value"]) + 1) and super().apply(draft, arguments)


def _pods_to_move(target: FixTarget, resource: str, *, repack: bool = False) -> list[PodInfo]:
    """Pods that may move and would make enough room: a single one if possible, otherwise the least important ones.
    Empty if that is not enough. ``repack``: only Pods that are small enough for what is free on other nodes."""
    node = target.node
    if node is None or not resource or is_offered_nowhere(target.cluster, resource):
        return []

    def asks(pod: PodInfo) -> int:
        return 1 if resource == PODS else pod.requests.get(resource, 0)

    used = len(node.pods) if resource == PODS else node.requested.get(resource, 0)
    lacking = asks(target.pod) - (node.allocatable.get(resource, 0) - used)
    movable = [pod for pod in node.pods.values() if asks(pod) > 0 and may_leave(target.cluster, target.pod, [pod])]
    if repack and movable:
        free = [free_on(each, resource) for each in target.cluster.snapshot().nodes if each.name != node.name]
        movable = _packed(sorted(movable, key=asks, reverse=True), asks, free)
    enough = [pod for pod in movable if asks(pod) >= lacking]
    if enough:
        return [min(enough, key=lambda pod: (pod.priority, asks(pod)))]
    leaving: list[PodInfo] = []
    for pod in sorted(movable, key=lambda pod: (pod.priority, -asks(pod))):
        if sum(map(asks, leaving)) >= lacking:
            break
        leaving.append(pod)
    return leaving if sum(map(asks, leaving)) >= lacking else []


def free_on(node: NodeInfo, resource: str) -> int:
    """How much of a resource no Pod on the node requests."""
    used = len(node.pods) if resource == PODS else node.requested.get(resource, 0)
    return max(0, node.allocatable.get(resource, 0) - used)


def _packed(pods: list[PodInfo], asks: Callable[[PodInfo], int], free: list[int]) -> list[PodInfo]:
    """The Pods that fit if each takes the largest of the free amounts."""
    fitting: list[PodInfo] = []
    left = sorted(free)
    for pod in pods:
        if left and asks(pod) <= left[-1]:
            insort(left, left.pop() - asks(pod))
            fitting.append(pod)
    return fitting


class EndPods(RemedyKind):
    """Pods that keep the Pod out of the whole zone, or that use its volume: moving them is not always enough."""

    name = "pods-go"
    text = localized("wait for {pods} to terminate")
    effort = 450

    def effort_for(self, arguments: Arguments) -> int:
        return self.effort + 20 * int(arguments["count"])

    def does_harm(self, target: FixTarget, arguments: Arguments) -> bool:
        return True


class RunNeighbour(RemedyKind):
    name = "pods-come"
    text = localized("run a Pod with {labels} in the same {key} as {node}")
    effort = 450

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        for term in draft.info.terms.required:
            if term.topology_key != arguments["key"] or (str(term.selector) or "*") != arguments["labels"]:
                continue
            labels = labels_for(term.selector)
            if labels is None or not term.namespaces:
                return False
            namespace = term.namespaces[0]
            wanted: Document = {
                "apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": "neighbour", "namespace": namespace, "uid": "neighbour", "labels": labels},
                "spec": {"nodeName": draft.node_name, "containers": []},
            }
            return draft.put("Pod", namespace, f"neighbour-{term.topology_key}-{arguments['labels']}", wanted)
        return False


def labels_for(selector: LabelSelector) -> dict[str, str] | None:
    """Labels that the selector picks; None if there are none."""
    labels: dict[str, str] = {}
    for each in selector.requirements:
        if each.operator == "in" and each.values:
            labels.setdefault(each.key, each.values[0])
        elif each.operator == "exists":
            labels.setdefault(each.key, "")
    return labels if selector.matches(labels) else None


# -- what the node offers


class GrowNode(RemedyKind):
    name = "grow-node"
    text = localized("add {text} of {resource} to {node}")
    effort = 1200
    replaces = _REQUESTS

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        node, resource = target.node, _scarce(other)
        if node is None or is_offered_nowhere(target.cluster, resource):
            return
        has, used = node.allocatable.get(resource, 0), node.requested.get(resource, 0)
        more = target.pod.requests.get(resource, 0) - (has - used)
        yield {"resource": resource, "text": more_text(resource, more), "to": amount_text(resource, has + more)}

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        if not quantity.is_valid(arguments["to"]):  # too large for a quantity
            return False
        node = put(draft.node, "status", "allocatable", arguments["resource"], value=str(arguments["to"]))
        return draft.set_node(node)


class InstallDevicePlugin(RemedyKind):
    name = "install-device-plugin"
    text = localized(
        "install the device plugin for {resource} on the nodes that have the hardware (no node currently offers this "
        "resource)",
    )
    effort = 300
    replaces = _REQUESTS

    def instead_of(self, other: Remedy, target: FixTarget) -> Iterable[Arguments]:
        resource = _scarce(other)
        return [{"resource": resource}] if is_offered_nowhere(target.cluster, resource) else ()

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        resource = arguments["resource"]
        amount = str(draft.info.requests[resource])
        return draft.set_node(put(draft.node, "status", "allocatable", resource, value=amount))


class FreeDevice(RemedyKind):
    name = "free-device"
    text = localized("give {node} another device for the claim {claims}, or wait until one is free")
    effort = 600

    def apply(self, draft: Draft, arguments: Arguments) -> bool:
        """The claims as they are once they have their devices on the node."""
        here: Any = [{"matchFields": [{"key": "metadata.name", "operator": "In", "values": [draft.node_name]}]}]
        try:
            claims = existing_claims(
                draft.info, lambda namespace, name: draft.cluster.objects.get((RESOURCE_CLAIM, namespace, name))
            )
        except ClaimProblem:
            return False
        for claim in claims:
            had = put(claim, "status", "allocation", value={"nodeSelector": {"nodeSelectorTerms": here}})
            draft.put(RESOURCE_CLAIM, namespace_of(claim), name_of(claim), had)
        return bool(claims)
