"""What an `AppRecord` says about an object of each kind. Pure functions."""

from collections.abc import Callable
from typing import Any

from orrery.controllers.workloads.deployment_plan import REVISION
from orrery.kernel import localized
from orrery.machinery.digits import is_decimal
from orrery.machinery.ip_families import with_port
from orrery.machinery.objects import Object, dig, find_condition
from orrery.machinery.selectors import from_object
from orrery.records.applications import AppRole, IngressRoute
from orrery.records.base import DisplayText
from orrery.records.texts import localize

Fields = dict[str, Any]

MOST_RULES = 8
ROLES: dict[str, AppRole] = {
    "Deployment": "owner", "ReplicaSet": "owner", "ReplicationController": "owner", "StatefulSet": "owner",
    "DaemonSet": "owner", "Job": "owner", "CronJob": "owner", "Pod": "pod", "Service": "service", "Ingress": "ingress",
    "NetworkPolicy": "policy", "PersistentVolumeClaim": "claim", "Namespace": "namespace",
}


def _number(document: Object, part: str, field: str) -> int | None:
    """Custom objects may have anything in a field."""
    inner = document.get(part)
    found = inner.get(field) if isinstance(inner, dict) else None
    return found if isinstance(found, int) else None


def _custom(document: Object) -> Fields:
    ready = _number(document, "status", "readyReplicas")
    return {} if ready is None else {"desired": _number(document, "spec", "replicas"), "actual": ready}


def _replicas(document: Object) -> Fields:
    image = dig(document, "spec", "template", "spec", "containers", 0, "image", default="")
    revision = dig(document, "metadata", "annotations", REVISION, default="")[:9]
    return {
        "desired": _number(document, "spec", "replicas"), "actual": _number(document, "status", "readyReplicas") or 0,
        "detail": image.rpartition("/")[2], "revision": int(revision) if is_decimal(revision) else 0,
        "state": "Paused" if dig(document, "spec", "paused") else "",
    }


def _daemon_set(document: Object) -> Fields:
    return _replicas(document) | {
        "desired": _number(document, "status", "desiredNumberScheduled") or 0,
        "actual": _number(document, "status", "numberReady") or 0,
    }


def _job(document: Object) -> Fields:
    states = ("Complete", "Failed", "Suspended")
    return {
        "desired": _number(document, "spec", "completions") or _number(document, "spec", "parallelism"),
        "actual": _number(document, "status", "succeeded") or 0,
        "state": next((each for each in states if (find_condition(document, each) or {}).get("status") == "True"), ""),
    }


def _cron_job(document: Object) -> Fields:
    state = "Suspended" if dig(document, "spec", "suspend") else ""
    return {"detail": dig(document, "spec", "schedule", default=""), "state": state}


def _outside(document: Object) -> str:
    first = dig(document, "status", "loadBalancer", "ingress", 0) or {}
    return str(first.get("ip") or first.get("hostname") or "")


def _service(document: Object) -> Fields:
    spec = document.get("spec") or {}
    ip, port = spec.get("clusterIP") or "None", dig(spec, "ports", 0) or {}
    headless = ip == "None"
    return {
        "state": "Headless" if headless and spec.get("type") != "ExternalName" else spec.get("type", ""),
        "detail": spec.get("externalName", "") if headless else with_port(ip, port.get("port", 0)),
        "outside": _outside(document), "node_port": port.get("nodePort") or 0,
        "affinity": spec.get("sessionAffinity") == "ClientIP",
    }


def _ingress(document: Object) -> Fields:
    backends = [
        (path.get("backend"), f"{rule.get('host', '')}{path.get('path', '/')}")
        for rule in dig(document, "spec", "rules") or () for path in dig(rule, "http", "paths") or ()
    ]
    backends.append((dig(document, "spec", "defaultBackend"), "*"))
    routes = [IngressRoute(service=name, rule=rule) for to, rule in backends if (name := dig(to, "service", "name"))]
    return {"routes": tuple(routes[:MOST_RULES]), "outside": _outside(document)}


def _peer(peer: Object) -> str:
    if peer.get("ipBlock"):
        return str(peer["ipBlock"].get("cidr", ""))
    pods = str(from_object(peer.get("podSelector") or {}))
    if peer.get("namespaceSelector") is None:
        return pods or localized("this namespace")
    spaces = str(from_object(peer["namespaceSelector"])).removeprefix("kubernetes.io/metadata.name=") or "*"
    if not pods:
        return localized("namespace {spaces}", spaces=spaces)
    return localized("{pods} in {spaces}", pods=pods, spaces=spaces)


def _rules(rules: list[Object], peers: str) -> tuple[DisplayText, ...]:
    found = []
    for rule in rules:
        ports = ", ".join(
            "-".join(str(port[key]) for key in ("port", "endPort") if key in port) or port.get("protocol", "")
            for port in rule.get("ports") or ()
        )
        for who in [_peer(peer) for peer in rule.get(peers) or ()] or [localized("all")]:
            found.append(localized("{who} on {ports}", who=who, ports=ports) if ports else who)
    return tuple(localize(text, 60) for text in found[:MOST_RULES])


def _policy(document: Object) -> Fields:
    spec = document.get("spec") or {}
    types = spec.get("policyTypes") or ("Ingress",)
    return {
        "admits": _rules(spec.get("ingress") or [], "from") if "Ingress" in types else None,
        "reaches": _rules(spec.get("egress") or [], "to") if "Egress" in types else None,
    }


def _claim(document: Object) -> Fields:
    size = dig(document, "status", "capacity", "storage") or dig(document, "spec", "resources", "requests", "storage")
    return {
        "state": dig(document, "status", "phase", default=""), "detail": str(size or ""),
        "outside": dig(document, "spec", "volumeName", default=""),
    }


# By kind; "" for all others.
FIELDS: dict[str, Callable[[Object], Fields]] = {
    "": _custom, "Deployment": _replicas, "ReplicaSet": _replicas, "ReplicationController": _replicas,
    "StatefulSet": _replicas, "DaemonSet": _daemon_set, "Job": _job, "CronJob": _cron_job, "Service": _service,
    "Ingress": _ingress, "NetworkPolicy": _policy, "PersistentVolumeClaim": _claim,
}
