"""What objects use of a ResourceQuota, and which objects a quota is for.

Source: Kubernetes, pkg/quota/v1/evaluator/core.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from orrery.machinery import quantity
from orrery.machinery.objects import Object, dig, is_deleting, meta, pod_is_terminal
from orrery.machinery.resource import Resource
from orrery.machinery.storage.volumes import class_of, requested_by
from orrery.machinery.time import parse_time
from orrery.machinery.workloads.pod_resources import qos_class, total

Usage = dict[str, str]

SCOPES = (
    "BestEffort", "CrossNamespacePodAffinity", "NotBestEffort", "NotTerminating", "PriorityClass", "Terminating",
    "VolumeAttributesClass",
)
WITHOUT_VALUES = (*SCOPES[:4], "Terminating")
COUNTED_BY_NAME = (
    "configmaps", "persistentvolumeclaims", "pods", "replicationcontrollers", "resourcequotas", "secrets", "services",
)
COMPUTE = ("cpu", "limits.cpu", "limits.memory", "memory", "requests.cpu", "requests.memory")
OF_CLASS = ".storageclass.storage.k8s.io/"
DEVICES = ".deviceclass.resource.k8s.io/devices"
_OF_CLAIMS = "VolumeAttributesClass"
_PLAIN = ("cpu", "memory", "ephemeral-storage")
_CLAIMS = "resourceclaims.resource.k8s.io"
_MOST_DEVICES = 32  # that a request for all devices can get


def counted_kind(name: str) -> str:
    """The kind of objects that use a quota's resource: ``pods``, ``deployments.apps``."""
    if name.startswith("count/"):
        return name.removeprefix("count/")
    if name in COUNTED_BY_NAME:
        return name
    if name.startswith("services."):
        return "services"
    if name.endswith(DEVICES):
        return _CLAIMS
    return "persistentvolumeclaims" if name == "requests.storage" or OF_CLASS in name else "pods"


def scope_fits(scope: str, name: str) -> bool:
    """Whether a quota with this scope may limit a resource."""
    if scope == _OF_CLAIMS:
        return counted_kind(name) == "persistentvolumeclaims"
    return name == "pods" or (scope != "BestEffort" and name in COMPUTE)


def usage_of(resource: Resource, obj: Object, now_ns: int) -> Usage:
    """What one object uses. ``now_ns`` is unix time: a Pod counts no more when its grace period is over."""
    used = {f"count/{resource.group_resource}": "1"}
    if resource.group_resource == _CLAIMS:
        return used | _devices(obj)
    if resource.group or resource.plural not in COUNTED_BY_NAME:
        return used
    if resource.plural == "pods":
        return {**used, **_pod(obj)} if _is_charged(obj, now_ns) else used
    used[resource.plural] = "1"
    if resource.plural == "services":
        used |= _service(obj["spec"])
    elif resource.plural == "persistentvolumeclaims":
        storage, name = requested_by(obj), class_of(obj)
        allocated = dig(obj, "status", "allocatedResources", "storage", default="0")
        storage = allocated if quantity.compare(allocated, storage) > 0 else storage
        used["requests.storage"] = storage
        if name:
            used |= {f"{name}{OF_CLASS}requests.storage": storage, f"{name}{OF_CLASS}persistentvolumeclaims": "1"}
    return used


def _is_charged(pod: Object, now_ns: int) -> bool:
    if pod_is_terminal(pod):
        return False
    return not is_deleting(pod) or parse_time(meta(pod)["deletionTimestamp"]) > now_ns


def _pod(pod: Object) -> Usage:
    used = {"pods": "1"}
    for name, amount in total(pod, "requests").items():
        used[f"requests.{name}"] = amount
        if name in _PLAIN or name.startswith("hugepages-"):
            used[name] = amount
    return used | {f"limits.{name}": amount for name, amount in total(pod, "limits").items() if name in _PLAIN}


def _service(spec: Object) -> Usage:
    kind, ports = spec.get("type"), spec.get("ports") or ()
    if kind == "LoadBalancer" and spec.get("allocateLoadBalancerNodePorts") is False:
        nodes = sum(1 for port in ports if port.get("nodePort"))
    else:
        nodes = len(ports) if kind in ("NodePort", "LoadBalancer") else 0
    return {"services.nodeports": str(nodes), "services.loadbalancers": "1" if kind == "LoadBalancer" else "0"}


def _devices(claim: Object) -> Usage:
    """The devices that a ResourceClaim may get, by class. Of alternatives, each class counts with its largest one."""
    found: dict[str, int] = {}
    for request in dig(claim, "spec", "devices", "requests", default=()):
        largest: dict[str, int] = {}
        for each in request.get("firstAvailable") or [request.get("exactly") or {}]:
            name, mode = f"{each.get('deviceClassName')}{DEVICES}", each.get("allocationMode")
            count = each.get("count") or 0 if mode == "ExactCount" else _MOST_DEVICES if mode == "All" else 0
            largest[name] = max(largest.get(name, 0), count)
        for name, count in largest.items():
            found[name] = found.get(name, 0) + count
    return {name: str(count) for name, count in found.items()}


def usage(quota: Object, objects: Iterable[tuple[Resource, Object]], now_ns: int) -> Usage:
    """What these objects use of a quota."""
    used = dict.fromkeys(dig(quota, "spec", "hard", default={}), "0")
    for resource, obj in objects:
        if matches(quota, resource, obj):
            own = usage_of(resource, obj, now_ns)
            used = {name: quantity.add(amount, own.get(name, "0")) for name, amount in used.items()}
    return used


# -- which objects


def exceeded_by(quota: Object, asked: Mapping[str, str]) -> list[str]:
    """The names of the amounts for which a quota has no room."""
    hard, used = (dig(quota, "status", part, default={}) for part in ("hard", "used"))
    totals = {name: quantity.add(used.get(name, "0"), asked[name]) for name in sorted(asked) if name in hard}
    return [name for name, amount in totals.items() if quantity.compare(amount, hard[name]) > 0]


def scopes_of(quota: Object) -> list[Object]:
    """The quota's scopes, those of ``spec.scopes`` as selectors too."""
    spec = quota.get("spec") or {}
    named = [{"scopeName": scope, "operator": "Exists"} for scope in spec.get("scopes") or ()]
    return [*named, *dig(spec, "scopeSelector", "matchExpressions", default=())]


def matches(quota: Object, resource: Resource, obj: Object) -> bool:
    """Whether the object is in all scopes of the quota."""
    return all(in_scope(scope, resource, obj) for scope in scopes_of(quota))


def in_scope(scope: Object, resource: Resource, obj: Object) -> bool:
    """Whether a scope contains this object. Scopes select Pods, and one of them claims."""
    if resource.group_resource == "persistentvolumeclaims":
        return scope["scopeName"] == _OF_CLAIMS and _has_attributes(scope, obj)
    return resource.group_resource == "pods" and _has_pod(scope, obj)


def limited_names(quota: Object, resource: Resource) -> list[str]:
    """What the quota limits of a kind, as far as the quota controller has seen it."""
    return [
        name for name in sorted(dig(quota, "status", "hard", default={}))
        if counted_kind(name) == resource.group_resource
    ]


def _has_attributes(wanted: Object, claim: Object) -> bool:
    """Whether one of the claim's VolumeAttributesClasses, the present or a future one, is wanted."""
    found = [
        dig(claim, "spec", "volumeAttributesClassName"), dig(claim, "status", "currentVolumeAttributesClassName"),
        dig(claim, "status", "modifyVolumeStatus", "targetVolumeAttributesClassName"),
    ]
    return any(_has_value(wanted, str(name)) for name in [name for name in found if name] or [""])


def _has_pod(wanted: Object, pod: Object) -> bool:
    spec, scope = pod.get("spec") or {}, str(wanted["scopeName"])
    if scope == "PriorityClass":
        return _has_value(wanted, spec.get("priorityClassName") or "")
    if scope in ("Terminating", "NotTerminating"):
        return (spec.get("activeDeadlineSeconds") is not None) is (scope == "Terminating")
    if scope in ("BestEffort", "NotBestEffort"):
        return (qos_class(dict(pod)) == "BestEffort") is (scope == "BestEffort")
    return scope == "CrossNamespacePodAffinity" and _looks_elsewhere(spec.get("affinity") or {})


def _has_value(wanted: Object, value: str) -> bool:
    operator = str(wanted.get("operator"))
    if operator in ("In", "NotIn"):
        return (value in (wanted.get("values") or ())) == (operator == "In")
    return bool(value) == (operator == "Exists")


def _looks_elsewhere(affinity: Object) -> bool:
    """Whether a term of Pod affinity names other namespaces."""
    terms = [
        term.get("podAffinityTerm") or term
        for kind in ("podAffinity", "podAntiAffinity") for listed in (affinity.get(kind) or {}).values()
        for term in listed or ()
    ]
    return any(term.get("namespaces") or term.get("namespaceSelector") is not None for term in terms)


def missing_amounts(names: Iterable[str], pod: Object) -> str:
    """Which of these requests and limits the containers lack; ``""`` if there are none, or the Pod has its own."""
    if any(dig(pod, "spec", "resources", kind) for kind in ("requests", "limits")):
        return ""
    lacking: dict[str, list[str]] = {}
    for container in (*(dig(pod, "spec", "containers", default=())), *dig(pod, "spec", "initContainers", default=())):
        for name in COMPUTE:
            kind, _, plain = name.rpartition(".")
            if name in names and plain not in dig(container, "resources", kind or "requests", default={}):
                lacking.setdefault(name, []).append(str(container["name"]))
    parts = (f"{name} for: {','.join(sorted(containers))}" for name, containers in sorted(lacking.items()))
    listed = "; ".join(parts)
    return f"must specify {listed}" if listed else ""
