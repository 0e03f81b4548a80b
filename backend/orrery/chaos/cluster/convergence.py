"""What a cluster without faults still lacks, from the stored objects, the nodes' disks and their kernels.

Each check knows only Kubernetes' documented rules, and no code of the component that it checks.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

import orjson

from orrery.chaos.cluster.world import ClusterWorld
from orrery.machinery.ip_families import pod_ip, service_families
from orrery.machinery.objects import Document
from orrery.machinery.resources import (
    DAEMONSETS,
    DEPLOYMENTS,
    ENDPOINTSLICES,
    JOBS,
    NODES,
    PERSISTENTVOLUMECLAIMS,
    PODDISRUPTIONBUDGETS,
    PODS,
    REPLICASETS,
    SERVICES,
    STATEFULSETS,
)

SANDBOXES = "/var/lib/containerd/sandboxes/"
ADDRESSES = "/var/lib/cni/networks/"


def missing(world: ClusterWorld) -> list[str]:
    """One sentence for everything that is not as it should be; the name of its invariant comes first."""
    return [f"{check.__name__}: {text}" for check in CHECKS for text in check(world)]


def name(obj: Document) -> str:
    metadata = obj["metadata"]
    return f"{metadata['namespace']}/{metadata['name']}" if "namespace" in metadata else str(metadata["name"])


def conditions(obj: Document) -> dict[str, str]:
    """The status of each condition."""
    return {each["type"]: each["status"] for each in obj.get("status", {}).get("conditions", ())}


def is_ready(pod: Document) -> bool:
    return conditions(pod).get("Ready") == "True"


def has_ended(pod: Document) -> bool:
    return pod.get("status", {}).get("phase") in ("Succeeded", "Failed")


def selected(world: ClusterWorld, owner: Document, labels: Document) -> list[Document]:
    """The Pods of the owner's namespace with these labels, which have not ended."""
    return [
        pod for pod in world.all(PODS)
        if pod["metadata"]["namespace"] == owner["metadata"]["namespace"] and not has_ended(pod)
        and labels.items() <= pod["metadata"].get("labels", {}).items()
    ]


def owned(world: ClusterWorld, owner: Document) -> list[Document]:
    """The Pods that the object controls, which have not ended."""
    uid = owner["metadata"]["uid"]
    return [
        pod for pod in world.all(PODS)
        if not has_ended(pod) and any(
            each["uid"] == uid and each.get("controller") for each in pod["metadata"].get("ownerReferences", ())
        )
    ]


# -- nodes and workloads


def nodes_ready(world: ClusterWorld) -> Iterator[str]:
    for node in world.all(NODES):
        taints = [taint["key"] for taint in node["spec"].get("taints", ()) if "control-plane" not in taint["key"]]
        if not is_ready(node) or taints:
            yield f"{name(node)} is not ready, or has the taints {taints}"


def replicas_ready(world: ClusterWorld) -> Iterator[str]:
    """Each ReplicaSet has exactly its number of Pods, and all are ready."""
    for replicas in (*world.all(REPLICASETS), *world.all(STATEFULSETS)):
        pods, wanted = owned(world, replicas), replicas["spec"]["replicas"]
        ready = [pod for pod in pods if is_ready(pod) and "deletionTimestamp" not in pod["metadata"]]
        if not len(pods) == len(ready) == wanted:
            yield f"{name(replicas)} wants {wanted} Pods, has {len(pods)}, of which {len(ready)} are ready"


def rollouts_complete(world: ClusterWorld) -> Iterator[str]:
    for deployment in world.all(DEPLOYMENTS):
        wanted, status = deployment["spec"]["replicas"], deployment.get("status", {})
        counts = [status.get(key, 0) for key in ("replicas", "updatedReplicas", "availableReplicas")]
        image = deployment["spec"]["template"]["spec"]["containers"][0]["image"]
        sets = [each for each in world.all(REPLICASETS) if any(
            owner["uid"] == deployment["metadata"]["uid"] for owner in each["metadata"].get("ownerReferences", ())
        )]
        current = [each["spec"]["template"]["spec"]["containers"][0]["image"] for each in sets if
                   each["spec"]["replicas"]]
        if counts != [wanted] * 3 or current != [image] * bool(wanted):
            yield f"{name(deployment)} wants {wanted} Pods with {image}, has {counts}, and sets with {current}"


def daemons_everywhere(world: ClusterWorld) -> Iterator[str]:
    workers = sorted(each.name for each in world.cluster.config.workers)
    for daemons in world.all(DAEMONSETS):
        ready = sorted(pod["spec"]["nodeName"] for pod in owned(world, daemons) if is_ready(pod))
        if [node for node in ready if node in workers] != workers:
            yield f"{name(daemons)} has ready Pods on {ready}"


def jobs_complete(world: ClusterWorld) -> Iterator[str]:
    for job in world.all(JOBS):
        succeeded, wanted = job.get("status", {}).get("succeeded", 0), job["spec"]["completions"]
        if conditions(job).get("Complete") != "True" or succeeded != wanted:
            yield f"{name(job)} has {succeeded} of {wanted} completions"


def claims_bound(world: ClusterWorld) -> Iterator[str]:
    for claim in world.all(PERSISTENTVOLUMECLAIMS):
        if claim.get("status", {}).get("phase") != "Bound":
            yield f"{name(claim)} is not bound"


def budgets_counted(world: ClusterWorld) -> Iterator[str]:
    for budget in world.all(PODDISRUPTIONBUDGETS):
        pods = selected(world, budget, budget["spec"]["selector"]["matchLabels"])
        healthy, wanted = sum(map(is_ready, pods)), budget["spec"]["minAvailable"]
        status = budget.get("status", {})
        counted = (status.get("currentHealthy"), status.get("desiredHealthy"), status.get("disruptionsAllowed"))
        if counted != (healthy, wanted, max(healthy - wanted, 0)):
            yield f"{name(budget)} counts {counted}, but {healthy} Pods are healthy"


# -- network


def ready_addresses(world: ClusterWorld, service: Document) -> list[str]:
    pods = selected(world, service, service["spec"]["selector"])
    return sorted(
        ip for pod in pods if is_ready(pod) for family in service_families(service) if (ip := pod_ip(pod, family))
    )


def endpoints_match_readiness(world: ClusterWorld) -> Iterator[str]:
    for service in world.all(SERVICES):
        if not service["spec"].get("selector"):
            continue
        listed = sorted(
            endpoint["addresses"][0] for slice_ in world.all(ENDPOINTSLICES)
            if slice_["metadata"].get("labels", {}).get("kubernetes.io/service-name") == service["metadata"]["name"]
            and slice_["metadata"]["namespace"] == service["metadata"]["namespace"]
            for endpoint in slice_.get("endpoints") or () if endpoint["conditions"]["ready"]
        )
        ready = ready_addresses(world, service)
        if listed != ready:
            yield f"{name(service)} has the endpoints {listed}, but the ready Pods are {ready}"


def rules_match_endpoints(world: ClusterWorld) -> Iterator[str]:
    """The kernel of each node sends connections to a Service to exactly its ready Pods."""
    services = {
        name(service): ready_addresses(world, service) for service in world.all(SERVICES)
        if service["spec"].get("selector") and service["spec"].get("clusterIP") != "None"
    }
    for node, network in world.cluster.pods.nodes.items():
        targets: dict[str, set[str]] = {}
        for port, rules in (item for each in network.netfilters for item in each.table.services.items()):
            targets.setdefault(port.partition(":")[0], set()).update(jump.endpoint.ip for jump in rules.every)
        targets.pop("default/kubernetes", None)
        for service in services.keys() | targets.keys():
            if sorted(targets.get(service, ())) != services.get(service):
                yield (
                    f"{node} sends {service} to {targets.get(service)}, but the ready Pods are {services.get(service)}"
                )


# -- what runs on the workers


def sandboxes_match_pods(world: ClusterWorld) -> Iterator[str]:
    for worker in world.cluster.config.workers:
        disk = world.kernel.hosts[worker.name].disk
        boxes: list[Any] = [orjson.loads(disk.read(path) or b"") for path in disk.list(SANDBOXES)]
        ready = sorted(box["pod_uid"] for box in boxes if box["state"] == "SANDBOX_READY")
        here = [pod for pod in world.all(PODS) if pod["spec"].get("nodeName") == worker.name and not has_ended(pod)]
        if ready != sorted(pod["metadata"]["uid"] for pod in here):
            yield f"{worker.name} has {len(ready)} sandboxes for {len(here)} Pods"
        inside = sum(not pod["spec"].get("hostNetwork") for pod in here)
        if len(disk.list(ADDRESSES)) != inside:
            yield f"{worker.name} holds {len(disk.list(ADDRESSES))} addresses for {inside} Pods"


CHECKS = (
    nodes_ready, replicas_ready, rollouts_complete, daemons_everywhere, jobs_complete, claims_bound, budgets_counted,
    endpoints_match_readiness, rules_match_endpoints, sandboxes_match_pods,
)
