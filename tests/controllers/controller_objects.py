"""Minimal Kubernetes objects for tests of controllers."""

from typing import Any

import kube

from orrery.machinery.objects import Document

BORN = "2026-01-01T00:00:00Z"


def deployment(replicas: int = 10, *, status: Document | None = None, **spec: Any) -> Document:
    """A Deployment; `surge` and `unavailable` set the rolling update's limits."""
    rolling = {name: spec.pop(short) for name, short in (("maxSurge", "surge"), ("maxUnavailable", "unavailable"))
               if short in spec}
    strategy = {"strategy": {"type": "RollingUpdate", "rollingUpdate": rolling}} if rolling else {}
    return kube.workload(
        "Deployment", "web", kube.container(image="web:2"), metadata={"uid": "d", "generation": 1}, replicas=replicas,
        status=status or {}, **strategy, **spec,
    )


def replica_set(
    name: str, replicas: int, available: int | None = None, *, born: str = BORN, annotations: Document | None = None,
    image: str = "web:1", **status: Any,
) -> Document:
    """A ReplicaSet whose replicas all exist; unless set otherwise, all are available."""
    metadata = {"uid": name, "creationTimestamp": born, "generation": 1, "annotations": annotations or {}}
    counts = {"replicas": replicas, "availableReplicas": replicas if available is None else available}
    labels = {"app": "web", "pod-template-hash": name}
    return kube.workload(
        "ReplicaSet", name, metadata=metadata, replicas=replicas, selector={"matchLabels": {"app": "web"}},
        template=kube.template(kube.container(image=image), labels=labels),
        status={**counts, "observedGeneration": 1, **status},
    )


def pod(
    name: str, *, node: str = "n1", phase: str = "Running", ready: str = "", restarts: int = 0, born: str = BORN,
    ip: str = "", deleting: bool = False, labels: Document | None = None, annotations: Document | None = None,
    **spec: Any,
) -> Document:
    """A Pod; `ready` is the time since when it has been ready."""
    condition = {"type": "Ready", "status": "True" if ready else "False", "lastTransitionTime": ready or born}
    metadata = {
        "uid": name, "creationTimestamp": born, "labels": labels if labels is not None else {"app": "web"},
        "annotations": annotations or {}, **({"deletionTimestamp": born} if deleting else {}),
    }
    status = {
        "phase": phase, "conditions": [condition], "containerStatuses": [{"restartCount": restarts}],
        **({"podIP": ip} if ip else {}),
    }
    return kube.pod(name, metadata=metadata, status=status, **{"nodeName": node, "containers": [], **spec})


def node(ready: str = "True", *, name: str = "n1", unschedulable: bool = False, **conditions: str) -> Document:
    """A Node with these conditions."""
    found = [{"type": kind, "status": status} for kind, status in (("Ready", ready), *conditions.items())]
    spec = {"unschedulable": True} if unschedulable else {}
    return kube.node(name, status={"conditions": found}, **spec)


def service(*ports: Document, **spec: Any) -> Document:
    return kube.service("web", metadata={"uid": "s"}, **{"ports": list(ports), **spec})
