"""Builds Kubernetes objects from the short descriptions in the controllers' cases."""

from datetime import UTC, datetime, timedelta

from orrery.controllers.workloads import (
    deployment_plan as plan,
)
from orrery.machinery.objects import name_of
from orrery.machinery.time import parse_time

NOW = "2026-01-02T00:00:00Z"
NOW_NS = parse_time(NOW)


def ago(seconds):
    return (datetime(2026, 1, 2, tzinfo=UTC) - timedelta(seconds=seconds)).strftime("%Y-%m-%dT%H:%M:%SZ")


def finish(coroutine):
    try:
        coroutine.send(None)
    except StopIteration as end:
        return end.value
    raise RuntimeError("it waits for something")


class Cache:
    def __init__(self, objects):
        self.objects = objects

    def list(self, namespace=None):
        return self.objects

    def get(self, namespace, name):
        return next((o for o in self.objects if name_of(o) == name), None)


# -- documents from a few words


def replica_set(fields):
    name, size = fields["name"], fields["replicas"]
    labels = {"app": "web", **fields.get("labels", {})}
    return {
        "metadata": {
            "name": name,
            "namespace": "default",
            "uid": name,
            "creationTimestamp": ago(fields.get("age", 100)),
            "generation": 1,
            "annotations": fields.get("annotations", {}),
            **({"deletionTimestamp": NOW} if fields.get("deleting") else {}),
        },
        "spec": {
            "replicas": size,
            "minReadySeconds": fields.get("minReadySeconds", 0),
            "selector": {"matchLabels": {"app": "web"}},
            "template": fields.get("template", {"metadata": {"labels": labels}, "spec": {}}),
        },
        "status": {
            "replicas": fields.get("has", size),
            "availableReplicas": fields.get("available", size),
            "readyReplicas": fields.get("available", size),
            "observedGeneration": fields.get("observed", 1),
        },
    }


def deployment(fields):
    rolling = {k: fields[s] for k, s in (("maxSurge", "surge"), ("maxUnavailable", "unavailable")) if s in fields}
    spec = {
        "replicas": fields.get("replicas", 1),
        "selector": {"matchLabels": {"app": "web"}},
        "strategy": {
            "type": fields.get("type", "RollingUpdate"),
            **({"rollingUpdate": rolling} if fields.get("type") != "Recreate" else {}),
        },
        "template": fields.get("template", {"metadata": {"labels": {"app": "web"}}, "spec": {}}),
        "progressDeadlineSeconds": fields.get("deadline", 600),
    }
    if "history" in fields:
        spec["revisionHistoryLimit"] = fields["history"]
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "spec": spec,
        "status": fields.get("status", {}),
        "metadata": {
            "name": "foo",
            "namespace": "default",
            "uid": "d",
            "generation": 0,
            "annotations": fields.get("annotations", {}),
        },
    }


def pod(fields):
    if "metadata" in fields:
        return fields
    conditions = []
    if "ready" in fields:
        conditions = [
            {
                "type": "Ready",
                "status": "True",
                **({"lastTransitionTime": ago(fields["ready"])} if fields["ready"] is not None else {}),
            }
        ]
    status = {
        "phase": fields.get("phase", "Running"),
        "conditions": conditions,
        **({"reason": fields["reason"]} if "reason" in fields else {}),
    }
    if "restarts" in fields:
        status["containerStatuses"] = [{"name": "main", "restartCount": fields["restarts"]}]
    if "sidecarRestarts" in fields:
        status["initContainerStatuses"] = [{"name": "side", "restartCount": fields["sidecarRestarts"]}]
    if fields.get("ip"):
        status |= {"podIP": fields["ip"], "podIPs": [{"ip": fields["ip"]}]}
    metadata = {
        "name": fields["name"],
        "namespace": "default",
        "uid": fields.get("uid", fields["name"]),
        "labels": fields.get("labels", {"app": "web"}),
        "annotations": fields.get("annotations", {}),
    }
    if fields.get("age") is not None:
        metadata["creationTimestamp"] = ago(fields["age"])
    if fields.get("deleting"):
        metadata["deletionTimestamp"] = NOW
    if fields.get("owner"):
        metadata["ownerReferences"] = [{"controller": True, **fields["owner"]}]
    spec = {"containers": [{"name": "main"}], **fields.get("spec", {})}
    if fields.get("node", "node"):
        spec["nodeName"] = fields.get("node", "node")
    if "sidecarRestarts" in fields:
        spec["initContainers"] = [{"name": "side", "restartPolicy": "Always"}]
    return {"metadata": metadata, "spec": spec, "status": status}


def node(fields):
    return {
        "metadata": {"name": fields["name"], "labels": fields.get("labels", {})},
        "spec": {k: fields[k] for k in ("taints", "unschedulable") if k in fields},
        "status": {
            "conditions": [{"type": k, "status": v} for k, v in fields.get("conditions", {"Ready": "True"}).items()]
        },
    }


def with_sizes(d, sets):
    """The annotations that the controller left on the sets before the Deployment was scaled."""
    return [
        replica_set(
            {
                **s,
                "annotations": {
                    plan.DESIRED: str(s.get("desired", d["before"])),
                    plan.MAXIMUM: str(s.get("desired", d["before"]) + d["beforeSurge"]),
                },
            }
        )
        for s in sets
    ]
