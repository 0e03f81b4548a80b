"""Checks of requests and limits (``validateResourceRequirements``)."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import (
    by_rule,
    duplicate,
    forbidden,
    invalid,
    not_found,
    not_supported,
    required,
)
from orrery.machinery.wire import StatusCause
from orrery.machinery.workloads.pod_resources import HUGE, OF_PODS, is_of_pods, of_containers

Amounts = Mapping[str, Any]

OF_CONTAINERS = ("cpu", "memory", "ephemeral-storage")
COUNTED = (
    "pods", "resourcequotas", "services", "replicationcontrollers", "secrets", "configmaps", "persistentvolumeclaims",
    "services.nodeports", "services.loadbalancers",
)
STANDARD = (
    *OF_CONTAINERS, *COUNTED, "storage", "requests.cpu", "requests.memory", "requests.storage",
    "requests.ephemeral-storage", "limits.cpu", "limits.memory", "limits.ephemeral-storage",
)
_RESIZABLE, _RESIZE_POLICIES = ("cpu", "memory"), ("NotRequired", "RestartContainer")


def is_extended(name: str) -> bool:
    """Whether a resource is an extended one, such as a device."""
    return not _is_native(name) and not name.startswith("requests.") and not names.qualified(f"requests.{name}")


def _is_native(name: str) -> bool:
    return "/" not in name or "kubernetes.io/" in name


def overcommits(name: str) -> bool:
    """Whether requests may be below limits: not for devices and huge pages."""
    return _is_native(name) and not name.startswith(HUGE)


def resource_name(name: str, field: str) -> list[StatusCause]:
    """The name of any resource."""
    causes = by_rule(field, name, names.qualified)
    if not causes and "/" not in name and name not in STANDARD and not name.startswith((HUGE, f"requests.{HUGE}")):
        causes.append(invalid(field, name, "must be a standard resource type or fully qualified"))
    return causes


def container_resource_name(name: str, field: str) -> list[StatusCause]:
    """The name of a resource that a container can ask for."""
    causes = resource_name(name, field)
    if "/" not in name:
        if name not in OF_CONTAINERS and not name.startswith(HUGE):
            causes.append(invalid(field, name, "must be a standard resource for containers"))
    elif not _is_native(name) and not is_extended(name):
        causes.append(invalid(field, name, "doesn't follow extended resource name standard"))
    return causes


def amount_of(name: str, amount: Any, field: str) -> list[StatusCause]:
    """An amount of a resource: not negative, and whole for devices and objects."""
    causes = []
    if quantity.nano(amount) < 0:
        causes.append(invalid(field, quantity.canonical(amount), "must be greater than or equal to 0"))
    if (name in COUNTED or is_extended(name)) and quantity.nano(amount) % 10**9:
        causes.append(invalid(field, quantity.canonical(amount), "must be an integer"))
    return causes


def resources(
    wanted: Mapping[str, Any],
    path: str,
    claims: Sequence[str] = (),
    name_rule: Callable[[str, str], list[StatusCause]] = container_resource_name,
) -> list[StatusCause]:
    """Requests and limits: names, amounts, and no request above its limit. ``claims``: the Pod's resource claims."""
    causes: list[StatusCause] = []
    limits, requests = wanted.get("limits") or {}, wanted.get("requests") or {}
    for kind, amounts in (("limits", limits), ("requests", requests)):
        for name, amount in amounts.items():
            field = f"{path}.{kind}[{name}]"
            causes += name_rule(name, field) + amount_of(name, amount, field)
            if kind == "requests":
                causes += _within_limit(name, amount, limits.get(name), path)
            causes += _huge_pages(name, amount, field)
    asked = {**limits, **requests}
    if any(name.startswith(HUGE) for name in asked) and not {"cpu", "memory"} & asked.keys():
        causes.append(forbidden(path, "HugePages require cpu or memory"))
    return causes + _claims(wanted.get("claims") or (), claims, f"{path}.claims")


def of_whole_pod(spec: Mapping[str, Any], path: str) -> list[StatusCause]:
    """The resources that a Pod has as a whole, which its containers must fit into."""
    whole = spec.get("resources")
    if whole is None:
        return []
    if (spec.get("os") or {}).get("name") == "windows":
        return [forbidden(path, "may not be set for a windows pod")]
    detail = "claims may not be set for Resources at pod-level"
    causes = [] if whole.get("claims") is None else [forbidden(f"{path}.claims", detail)]
    causes += resources(whole, path, name_rule=_pod_resource_name)
    requests, limits = whole.get("requests") or {}, whole.get("limits") or {}
    for kind, own in (("requests", requests), ("limits", limits)):
        for name, amount in of_containers(spec, kind).items():
            bound = name in own and (kind == "requests" or name.startswith(HUGE))
            if bound and quantity.compare(amount, own[name]) > 0:
                detail = f"must be greater than or equal to aggregate container {kind} of {amount}"
                causes.append(invalid(f"{path}.{kind}[{name}]", quantity.canonical(own[name]), detail))
    for index, container in enumerate(spec.get("containers") or ()):
        for name, limit in ((container.get("resources") or {}).get("limits") or {}).items():
            if name in limits and quantity.compare(limit, limits[name]) > 0:
                detail = f"must be less than or equal to pod limits of {quantity.canonical(limits[name])}"
                where = f"{path}.containers[{index}][{name}].limits"
                causes.append(invalid(where, quantity.canonical(limit), detail))
    return causes


def _pod_resource_name(name: str, field: str) -> list[StatusCause]:
    causes = resource_name(name, field)
    if not causes and not is_of_pods(name):
        causes.append(not_supported(field, name, sorted((*OF_PODS, HUGE))))
    return causes


def _within_limit(name: str, amount: Any, limit: Any, path: str) -> list[StatusCause]:
    """Devices and huge pages cannot be overcommitted."""
    shared = overcommits(name)
    if limit is None:
        detail = "Limit must be set for non overcommitable resources"
        return [] if shared else [required(f"{path}.limits", detail)]
    order = quantity.compare(amount, limit)
    if order == 0 or (shared and order < 0):
        return []
    must = "less than or equal to" if shared else "equal to"
    detail = f"must be {must} {name} limit of {quantity.canonical(limit)}"
    return [invalid(f"{path}.requests", quantity.canonical(amount), detail)]


def _huge_pages(name: str, amount: Any, field: str) -> list[StatusCause]:
    size = name.removeprefix(HUGE)
    if size == name:
        return []
    whole = quantity.is_valid(size) and quantity.nano(size) > 0 and quantity.milli(size) % 1000 == 0
    if whole and quantity.units(amount) % quantity.units(size) == 0:
        return []
    shown = quantity.canonical(amount)
    return [invalid(field, shown, f"{shown} is not positive integer multiple of {name}")]


def _claims(claims: Sequence[Mapping[str, Any]], known: Sequence[str], field: str) -> list[StatusCause]:
    """References to the Pod's ``resourceClaims``."""
    causes: list[StatusCause] = []
    seen: list[tuple[str, str]] = []
    for index, claim in enumerate(claims):
        path, name, request = f"{field}[{index}]", str(claim.get("name") or ""), str(claim.get("request") or "")
        if not name:
            causes.append(required(path))
            continue
        causes += by_rule(f"{path}.request", request, names.label) if request else []
        if (name, "") in seen or (name, request) in seen or (not request and any(name == each for each, _ in seen)):
            causes.append(duplicate(path, f"{name}/{request}" if request and (name, "") not in seen else name))
        seen.append((name, request))
        if name not in known:
            there = f": {', '.join(sorted(known))}" if known else " which is empty"
            cause = not_found(path, name)
            detail = f"{cause.message}: must be one of the names in pod.spec.resourceClaims{there}"
            causes.append(cause._replace(message=detail))
    return causes


def resize_policy(policies: Sequence[Mapping[str, Any]], restarts: Any, field: str) -> list[StatusCause]:
    """``resizePolicy``; ``restarts`` is the Pod's restartPolicy."""
    causes: list[StatusCause] = []
    seen: list[str] = []
    for index, policy in enumerate(policies):
        name, action = str(policy.get("resourceName") or ""), str(policy.get("restartPolicy") or "")
        if name in seen:
            causes.append(duplicate(f"{field}[{index}]", name))
        seen.append(name)
        for value, allowed in ((name, _RESIZABLE), (action, _RESIZE_POLICIES)):
            if value not in allowed:
                causes.append(not_supported(field, value, allowed) if value else required(field))
        if restarts == "Never" and action != "NotRequired":
            causes.append(invalid(field, action, "must be 'NotRequired' when pod `restartPolicy` is 'Never'"))
    return causes
