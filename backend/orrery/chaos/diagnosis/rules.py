"""What makes an application's workloads wait: affinities, budgets, an autoscaler and a StatefulSet."""

from typing import Any

from orrery.images.addons import documents
from orrery.kernel import RandomStream

Document = dict[str, Any]

HOSTNAME = "kubernetes.io/hostname"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"
BUDGETS: tuple[Document, ...] = ({"minAvailable": 1}, {"maxUnavailable": 1}, {"minAvailable": "100%"})
CHANCE = 0.25  # of each rule for each Deployment


def add_rules(deployments: list[Document], random: RandomStream) -> list[Document]:
    """Changes the placement of some Deployments, and returns further objects."""
    added = [_stateful_set(deployments[-1], random)] if random.chance(2 * CHANCE) else []
    for deployment in deployments:
        if random.chance(CHANCE):
            deployment["spec"]["template"]["spec"].update(_placement(deployment, random))
        if random.chance(CHANCE):
            limit = random.choice(BUDGETS)
            spec = {"selector": deployment["spec"]["selector"], **limit}
            added.append(_beside(deployment, "policy/v1", "PodDisruptionBudget", spec))
    if random.chance(CHANCE):
        metrics = documents("metrics-server") if random.chance(0.5) else []
        added += [*metrics, _autoscaler(random.choice(deployments))]
    return added


def _placement(deployment: Document, random: RandomStream) -> Document:
    apart = {"topologyKey": HOSTNAME, "labelSelector": deployment["spec"]["selector"]}
    workers = [f"worker-{number}" for number in range(1, random.between(1, 2) + 1)]
    pinned = {"nodeSelectorTerms": [{"matchExpressions": [{"key": HOSTNAME, "operator": "In", "values": workers}]}]}
    rules: tuple[Document, ...] = (
        {"affinity": {"podAntiAffinity": {REQUIRED: [apart]}}},
        {"affinity": {"nodeAffinity": {REQUIRED: pinned}}},
        {"topologySpreadConstraints": [{**apart, "maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"}]},
    )
    return random.choice(rules)


def _autoscaler(deployment: Document) -> Document:
    replicas, name = deployment["spec"]["replicas"], deployment["metadata"]["name"]
    target = {"type": "Utilization", "averageUtilization": 50}
    return _beside(deployment, "autoscaling/v2", "HorizontalPodAutoscaler", {
        "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": name},
        "minReplicas": replicas, "maxReplicas": replicas + 1,
        "metrics": [{"type": "Resource", "resource": {"name": "memory", "target": target}}],
    })


def _stateful_set(deployment: Document, random: RandomStream) -> Document:
    """Returns one that nobody calls, with the tolerations of a Deployment."""
    labels, tolerations = {"app": "members"}, deployment["spec"]["template"]["spec"]["tolerations"]
    pod = {"containers": [{"name": "member", "image": "nginx:1.27"}], "tolerations": tolerations}
    return _beside(deployment, "apps/v1", "StatefulSet", name="members", spec={
        "replicas": 3, "podManagementPolicy": random.choice(("OrderedReady", "Parallel")),
        "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod},
    })


def _beside(deployment: Document, version: str, kind: str, spec: Document, name: str = "") -> Document:
    metadata = {"name": name or deployment["metadata"]["name"], "namespace": deployment["metadata"]["namespace"]}
    return {"apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec}
