"""Whether a node takes a Pod that is bound to it: the kubelet checks again what the scheduler should have checked
(``pkg/kubelet/lifecycle/predicate.go``). All functions are pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from orrery.machinery import quantity
from orrery.machinery.ip_families import canonical
from orrery.machinery.objects import dig, labels_of, name_of, node_name_of
from orrery.machinery.selectors import node_selector
from orrery.machinery.workloads import sysctls
from orrery.machinery.workloads.pod_resources import total
from orrery.machinery.workloads.tolerations import NO_EXECUTE, untolerated
from orrery.node.kubelet.manifests.static_pods import is_static
from orrery.node.kubelet.pods.ending import Ending
from orrery.node.kubelet.resources.oom_score import is_critical
from orrery.node.kubelet.view import Container, Pod, containers, init_containers

Demand = Mapping[str, int]
"""What a Pod requests, by resource: CPU in thousandths, others in whole units."""

OS_LABEL = "kubernetes.io/os"
_EVERYWHERE = ("", "0.0.0.0", "::")
_NATIVE = ("cpu", "memory", "ephemeral-storage")


class InsufficientResource(NamedTuple):
    """A resource for which a Pod requests more than the node has left."""

    resource: str
    asked: int
    used: int
    capacity: int


def demand_of(pod: Pod) -> dict[str, int]:
    """What the Pod requests."""
    return {name: _amount(name, text) for name, text in total(pod, "requests").items()}


def refusal(pod: Pod, demand: Demand, others: Iterable[tuple[Pod, Demand]], node: Mapping[str, Any]) -> Ending | None:
    """Why the node does not take the Pod beside the others; None: it does."""
    there, system = [*others], labels_of(node).get(OS_LABEL)
    if system and labels_of(pod).get(OS_LABEL, system) != system:
        return _rejected("PodOSSelectorNodeLabelDoesNotMatch",
                         f"Failed to admit pod as the `{OS_LABEL}` label doesn't match node label")
    if system and dig(pod, "spec", "os", "name", default=system) != system:
        return _rejected("PodOSNotSupported", "Failed to admit pod as the OS field doesn't match node OS")
    is_strict = dig(pod, "spec", "securityContext", "supplementalGroupsPolicy") == "Strict"
    if is_strict and not dig(node, "status", "features", "supplementalGroupsPolicy"):
        return _rejected("SupplementalGroupsPolicyNotSupported",
                         "SupplementalGroupsPolicy=Strict is not supported in this node")
    demand = _without_claimed(pod, demand)
    shortage = _shortage(demand, [each for _, each in there], dig(node, "status", "allocatable", default={}))
    unfit = (
        _predicate("NodeAffinity", "node(s) didn't match Pod's node affinity/selector")
        if not _is_selected(pod, node) else
        _predicate("NodeName", "node(s) didn't match the requested node name")
        if node_name_of(pod) != name_of(node) else
        _predicate("NodePorts", "node(s) didn't have free ports for the requested pod ports")
        if _has_port_conflict(pod, [each for each, _ in there]) else
        _predicate("TaintToleration", "node(s) had taints that the pod didn't tolerate")
        if _is_repelled(pod, node) else None
    )
    return (unfit or shortage) if is_critical(pod) else (shortage or unfit)  # no room is made for a Pod that is unfit


def beyond_capacity(demand: Demand, node: Mapping[str, Any]) -> str:
    """Why a Pod could not be resized to this even if it were alone on the node; "" if it could."""
    for name in ("memory", "cpu"):
        asked, capacity = demand.get(name, 0), _amount(name, dig(node, "status", "allocatable", name, default="0"))
        if asked > capacity:
            return f"Node didn't have enough capacity: {name}, requested: {asked}, capacity: {capacity}"
    return ""


def _rejected(reason: str, message: str) -> Ending:
    return Ending(reason, f"Pod was rejected: {message}", admitted=False)


def _predicate(name: str, message: str) -> Ending:
    return _rejected(name, f"Predicate {name} failed: {message}")


def sysctl_refusal(pod: Pod, unsafe: Iterable[str]) -> Ending | None:
    """The first kernel parameter that the Pod may not set (``pkg/kubelet/sysctl``). ``unsafe``: patterns of those that
    the node allows besides the safe ones."""
    spec = pod.get("spec") or {}
    for each in dig(spec, "securityContext", "sysctls", default=()):
        name, namespace = sysctls.dotted(each["name"]), sysctls.linux_namespace(each["name"])
        of_host = {sysctls.NET: spec.get("hostNetwork"), sysctls.IPC: spec.get("hostIPC"),
                   sysctls.USER: spec.get("hostUsers") is not False}
        if name not in sysctls.SAFE and not any(sysctls.matches(name, pattern) for pattern in unsafe):
            return _rejected("SysctlForbidden", f'forbidden sysctl: "{name}" not allowlisted')
        if of_host.get(namespace):
            return _rejected("SysctlForbidden", f'forbidden sysctl: "{name}" not allowed with host {namespace} enabled')
    return None


def claimed_resources(pod: Pod, container: Container) -> list[str]:
    """The container's extended resources that come from a ResourceClaim, not from the node's allocatable amounts."""
    mappings = dig(pod, "status", "extendedResourceClaimStatus", "requestMappings", default=())
    return [str(each.get("resourceName")) for each in mappings if each.get("containerName") == container["name"]]


def _without_claimed(pod: Pod, demand: Demand) -> Demand:
    if not dig(pod, "status", "extendedResourceClaimStatus"):
        return demand

    def reduced(container: Container) -> Container:
        claimed = [name for name in claimed_resources(pod, container) if "/" in name]
        requests = dig(container, "resources", "requests", default={})
        return {**container, "resources": {"requests": {n: text for n, text in requests.items() if n not in claimed}}}

    groups = {"containers": [*map(reduced, containers(pod))], "initContainers": [*map(reduced, init_containers(pod))]}
    return demand_of({"spec": {**pod["spec"], **groups}})


def _amount(name: str, text: str) -> int:
    return quantity.milli(text) if name == "cpu" else quantity.units(text)


def shortages(demand: Demand, others: list[Demand], allocatable: Mapping[str, str]) -> Iterator[InsufficientResource]:
    """The insufficient resources. Extended resources that the node does not have are ignored."""
    wanted = {"pods": 1, **{name: demand[name] for name in (*_NATIVE, *demand) if demand.get(name)}}
    for name, asked in wanted.items():
        if name not in allocatable and name not in _NATIVE and not name.startswith("hugepages-"):
            continue
        used = len(others) if name == "pods" else sum(each.get(name, 0) for each in others)
        capacity = _amount(name, allocatable.get(name, "0"))
        if used + asked > capacity:
            yield InsufficientResource(name, asked, used, capacity)


def _shortage(demand: Demand, others: list[Demand], allocatable: Mapping[str, str]) -> Ending | None:
    """The first insufficient resource."""
    for name, asked, used, capacity in shortages(demand, others, allocatable):
        amounts = f"requested: {asked}, used: {used}, capacity: {capacity}"
        return _rejected(f"OutOf{name}", f"Node didn't have enough resource: {name}, {amounts}")
    return None


def _is_selected(pod: Pod, node: Mapping[str, Any]) -> bool:
    """Whether the node matches the Pod's nodeSelector and required node affinity."""
    spec, labels = pod.get("spec") or {}, labels_of(node)
    if any(labels.get(key) != value for key, value in (spec.get("nodeSelector") or {}).items()):
        return False
    required = dig(spec, "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution")
    return required is None or node_selector(required).matches(labels, name_of(node))


def _is_repelled(pod: Pod, node: Mapping[str, Any]) -> bool:
    taints = dig(node, "spec", "taints", default=())
    tolerations = dig(pod, "spec", "tolerations", default=[])
    return untolerated(taints, tolerations, (NO_EXECUTE,)) is not None and not is_static(pod)


def _has_port_conflict(pod: Pod, others: list[Pod]) -> bool:
    wanted = _host_ports(pod)
    return bool(wanted) and any(
        (port, protocol) == (other_port, other_protocol) and (ip == other_ip or "" in (ip, other_ip))
        for other in others for other_ip, other_port, other_protocol in _host_ports(other)
        for ip, port, protocol in wanted
    )


def port_mappings(pod: Pod) -> dict[str, int]:
    """The ports of the host that lead to the Pod's ports, as ``10.0.0.21:80/TCP``, or ``:80/TCP`` for every address."""
    ports = [port for container in containers(pod) for port in container.get("ports") or ()]
    return {
        f"{canonical(_host_ip(port))}:{port['hostPort']}/{port.get('protocol') or 'TCP'}": int(port["containerPort"])
        for port in ports if port.get("hostPort")
    }


def _host_ports(pod: Pod) -> list[tuple[str, int, str]]:
    """(address, port, protocol) of each port that the Pod's containers open on the host; "": every address."""
    lasting = [*containers(pod), *(c for c in init_containers(pod) if c.get("restartPolicy") == "Always")]
    ports = [port for container in lasting for port in container.get("ports") or () if port.get("hostPort")]
    return [(_host_ip(port), int(port["hostPort"]), str(port.get("protocol") or "TCP")) for port in ports]


def _host_ip(port: Mapping[str, Any]) -> str:
    return "" if (ip := str(port.get("hostIP") or "")) in _EVERYWHERE else ip
