"""The Nodes, Pods and Services of kube-scheduler's benchmark (scheduler_perf).

Source: kubernetes/kubernetes, test/integration/scheduler_perf/templates.
"""

from __future__ import annotations

from typing import Any

from orrery.machinery.objects import Document

ZONE = "topology.kubernetes.io/zone"
HOSTNAME = "kubernetes.io/hostname"
NAMED_NODE = "scheduler-perf-node"
_IMAGE = "registry.k8s.io/pause:3.10.1"
_NAMESPACES = ["sched-1", "sched-0"]


def node(prefix: str = "scheduler-perf-", *, name: str = "", pods: int = 110) -> Document:
    """A ready Node with four cores and 32 GiB. Its name and zone are set later."""
    return {
        "apiVersion": "v1", "kind": "Node", "metadata": {"name": name} if name else {"generateName": prefix},
        "spec": {},
        "status": {
            "capacity": {"pods": str(pods), "cpu": "4", "memory": "32Gi"},
            "conditions": [{"status": "True", "type": "Ready"}], "phase": "Running",
        },
    }


def roomless_node() -> Document:
    """A Node without free resources, for churn."""
    status = {"capacity": {"pods": "0"}, "conditions": [{"status": "True", "type": "Ready"}], "phase": "Running"}
    return {"apiVersion": "v1", "kind": "Node", "metadata": {"generateName": "node-churn-"}, "status": status}


def service() -> Document:
    """A Service that selects nothing, for churn."""
    spec = {"selector": {"app": "foo"}, "ports": [{"protocol": "TCP", "port": 8080, "targetPort": 8080}]}
    return {"apiVersion": "v1", "kind": "Service", "metadata": {"generateName": "service-churn-"}, "spec": spec}


def _pod(
    prefix: str, *, cpu: str = "", limits: bool = True, labels: dict[str, str] | None = None, **spec: Any
) -> Document:
    container: Document = {"image": _IMAGE, "name": "pause"}
    if cpu:
        amounts = {"cpu": cpu, "memory": "500Mi"}
        container["ports"] = [{"containerPort": 80}]
        container["resources"] = {"limits": amounts, "requests": amounts} if limits else {"requests": amounts}
    metadata = {"generateName": prefix, "labels": labels} if labels else {"generateName": prefix}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": {**spec, "containers": [container]}}


def plain_pod() -> Document:
    return _pod("pod-", cpu="100m")


def light_pod() -> Document:
    return _pod("light-pod-", terminationGracePeriodSeconds=0)


def gated_pod() -> Document:
    return _pod("gated-pod-", schedulingGates=[{"name": "test.k8s.io/hold"}])


def low_priority_pod() -> Document:
    return _pod("pod-", cpu="900m", terminationGracePeriodSeconds=0)


def high_priority_pod() -> Document:
    """A Pod that only fits if three Pods of low priority are evicted."""
    return _pod("pod-", cpu="3000m", priority=10)


def impossible_pod() -> Document:
    """A Pod that requests more than any Node has."""
    return _pod("pod-h-", cpu="9", limits=False, priority=10)


def daemonset_pod() -> Document:
    """A Pod that may run on one Node only, like those of a DaemonSet."""
    field = {"key": "metadata.name", "operator": "In", "values": [NAMED_NODE]}
    return _pod("daemonset-", affinity=_required_node({"matchFields": [field]}))


def node_affinity_pod() -> Document:
    expression = {"key": ZONE, "operator": "In", "values": ["zone1", "zone2"]}
    return _pod("node-affinity-", cpu="100m", affinity=_required_node({"matchExpressions": [expression]}))


def affinity_pod() -> Document:
    term = _term("blue", ZONE)
    affinity = {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
    return _pod("affinity-pod-", cpu="100m", labels={"color": "blue"}, affinity=affinity)


def anti_affinity_pod() -> Document:
    term = _term("green", HOSTNAME)
    affinity = {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [term]}}
    return _pod("anti-affinity-pod-", cpu="100m", labels={"color": "green"}, affinity=affinity)


def preferred_affinity_pod() -> Document:
    term = {"weight": 1, "podAffinityTerm": _term("red", HOSTNAME)}
    affinity = {"podAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [term]}}
    return _pod("preferred-affinity-pod-", cpu="100m", labels={"color": "red"}, affinity=affinity)


def spreading_pod() -> Document:
    return _spreading("DoNotSchedule")


def preferred_spreading_pod() -> Document:
    return _spreading("ScheduleAnyway")


def _spreading(otherwise: str) -> Document:
    labels = {"color": "blue"}
    constraint = {
        "maxSkew": 5, "topologyKey": ZONE, "whenUnsatisfiable": otherwise, "labelSelector": {"matchLabels": labels},
    }
    return _pod("spreading-pod-", cpu="100m", labels=labels, topologySpreadConstraints=[constraint])


def _required_node(term: Document) -> Document:
    return {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [term]}}}


def _term(color: str, topology_key: str) -> Document:
    return {
        "labelSelector": {"matchLabels": {"color": color}}, "topologyKey": topology_key, "namespaces": _NAMESPACES,
    }
