"""The state of the cluster, as scenes check it: one small function for each question."""

from typing import Any

from orrery.machinery.kinds.pods import pod_status as kubectl_status
from orrery.machinery.objects import dig, find_condition, is_deleting, labels_of, pod_is_ready
from orrery.machinery.resources import DEPLOYMENTS, EVENTS, NODES, PODS, Resource
from orrery.run.facts.workloads.pods_and_nodes import readiness
from orrery.teaching.scenes.scene import SceneRun


def labelled(run: SceneRun, app: str) -> list[dict[str, Any]]:
    """The Pods labelled app=…, also those being deleted."""
    return [
        stored.document for stored in run.projections.objects.all_of(PODS)
        if dig(stored.document, "metadata", "labels", "app") == app
    ]


def pods(run: SceneRun, app: str) -> list[dict[str, Any]]:
    """The Pods labelled app=… that are not being deleted."""
    return [pod for pod in labelled(run, app) if not is_deleting(pod)]


def ready_pods(run: SceneRun, app: str) -> list[dict[str, Any]]:
    return [pod for pod in pods(run, app) if is_ready(run, pod)]


def is_ready(run: SceneRun, pod: dict[str, Any]) -> bool:
    return pod_is_ready(pod) and node_readiness(run, node_of(pod)) == "True"


def node_of(pod: dict[str, Any]) -> str:
    return str(dig(pod, "spec", "nodeName", default=""))


def node_readiness(run: SceneRun, name: str) -> str:
    stored = run.projections.objects.get(NODES, "", name)
    return readiness(stored.document) if stored is not None else ""


def deployment(run: SceneRun, name: str) -> dict[str, Any] | None:
    stored = run.projections.objects.get(DEPLOYMENTS, "default", name)
    return stored.document if stored is not None else None


def is_reachable(run: SceneRun, service: str, namespace: str = "default") -> bool:
    """Whether the kube-proxy of every node has rules that lead from the Service to a Pod."""
    tables = [node.netfilter.table.services.get(f"{namespace}/{service}") for node in run.cluster.pods.nodes.values()]
    return all(rules is not None and rules.jumps for rules in tables)


def pod_status(run: SceneRun, name: str) -> str:
    """The STATUS of a Pod in `kubectl get`; empty if it does not exist."""
    pod = stored(run, PODS, name)
    return kubectl_status(pod) if pod is not None else ""


def why_pending(run: SceneRun, name: str) -> str:
    """Why a Pod is not scheduled; empty if it is."""
    condition = find_condition(stored(run, PODS, name) or {}, "PodScheduled") or {}
    return str(condition.get("message", "")) if condition.get("status") == "False" else ""


def zone_of(run: SceneRun, node: str) -> str:
    return labels_of(stored(run, NODES, node) or {}).get("topology.kubernetes.io/zone", "")


def etcd_leader(run: SceneRun) -> str | None:
    """The member that leads etcd, such as "cp-1/etcd"."""
    return run.projections.consensus.leader


def etcd_term(run: SceneRun) -> int:
    """The highest term that a member knows."""
    return run.projections.consensus.term


def busiest_worker(run: SceneRun, app: str) -> str:
    """The node with the most Pods of an app."""
    counts: dict[str, int] = {}
    for pod in pods(run, app):
        counts[node_of(pod)] = counts.get(node_of(pod), 0) + 1
    return max(sorted(counts), key=lambda name: counts[name])


def stored(run: SceneRun, resource: Resource, name: str, namespace: str = "default") -> dict[str, Any] | None:
    """An object in etcd; None if it does not exist."""
    found = run.projections.objects.get(resource, namespace, name)
    return found.document if found is not None else None


def events_about(run: SceneRun, name: str, reason: str) -> list[dict[str, Any]]:
    """The Events with a reason about the object of that name."""
    return [
        found.document for found in run.projections.objects.all_of(EVENTS)
        if dig(found.document, "involvedObject", "name") == name and found.document.get("reason") == reason
    ]


def leader_of(run: SceneRun, name: str) -> str:
    """The kube-scheduler or kube-controller-manager that holds the lease; empty if none does."""
    for host in run.kernel.hosts.values():
        if name in host.processes and run.projections.machines.leads.get(f"{host.name}/{name}"):
            return f"{host.name}/{name}"
    return ""


def components(run: SceneRun, name: str) -> list[str]:
    """Every component of that name, such as "cp-1/etcd"."""
    return [f"{host.name}/{name}" for host in run.kernel.hosts.values() if name in host.processes]


def workers(run: SceneRun) -> list[str]:
    return [host.name for host in run.kernel.hosts.values() if host.role == "worker"]
