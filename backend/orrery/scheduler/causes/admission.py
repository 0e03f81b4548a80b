"""What each refusal by admission means, and what helps against it. ``explainer.checks`` finds the refusals."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from orrery.kernel import localized
from orrery.machinery import quantity
from orrery.machinery.objects import Document, dig, name_of, put
from orrery.machinery.patch import json_patch
from orrery.machinery.policies import limit_ranges, pod_security
from orrery.machinery.policies.quotas import COMPUTE
from orrery.machinery.resources import PODS
from orrery.scheduler.causes.diagnosis import Diagnosis, QuotaShortage, few
from orrery.scheduler.pod_requirements.requests import CPU, MEMORY, amounts
from orrery.scheduler.remedies import Remedy, remedy
from orrery.scheduler.remedies.corrections import Path, containers_in, correction, largest_amount, patch_text, setting
from orrery.scheduler.remedies.resources import MAX_LESS
from orrery.scheduler.reporting.describe import more_text
from orrery.scheduler.state.nodeinfo import PodInfo

_EXAMPLES = {CPU: "100m", MEMORY: "128Mi"}
_BOUNDS = ("min", "max", "maxLimitRequestRatio")

_Change = tuple[Path, str, str, Any]
"""(a container's path, "requests" or "limits", a resource, its new amount)."""


def _amounts_text(changes: Sequence[_Change]) -> str:
    return ", ".join(dict.fromkeys(f"{part}.{name}={amount}" for _, part, name, amount in changes))


def _set_resources(pod: PodInfo, changes: Sequence[_Change]) -> tuple[Remedy, ...]:
    resources = {path: dig(pod.object, *path, "resources", default={}) for path, *_ in changes}
    for path, part, name, amount in changes:
        resources[path] = put(resources[path], part, name, value=amount)
    patch = patch_text([setting((*path, "resources"), each) for path, each in resources.items()])
    return (remedy("set-resources", amounts=_amounts_text(changes), patch=patch),) if changes else ()


def _first_field(changes: Sequence[_Change]) -> Path:
    return next(((*path, "resources", part, name) for path, part, name, _ in changes), ())


def runtime_class_conflict(pod: PodInfo, key: str, value: str) -> Diagnosis:
    """The Pod and its RuntimeClass select different values of a label."""
    own, right = f"{key}={pod.spec['nodeSelector'][key]}", f"{key}={value}"
    return Diagnosis("runtime-class", localized(
        "The Pod is never created: it selects nodes with {own}, but its RuntimeClass selects nodes with {right}.",
        own=own, right=right,
    ), (correction("nodeSelector", own, right, [setting(("spec", "nodeSelector", key), value)]),))


def low_limit(pod: PodInfo) -> Diagnosis:
    """A request is above the limit that a LimitRange has filled in."""
    changes = [
        (path, "limits", name, amount) for path, container in containers_in(pod.spec)
        for name, amount in dig(container, "resources", "requests", default={}).items()
        if quantity.compare(amount, dig(container, "resources", "limits", name, default=amount)) > 0
    ]
    return Diagnosis("limit-range", localized(
        "The Pod is never created: a resource request exceeds the corresponding limit. A container without a limit "
        "gets the default from the namespace's LimitRange.",
    ), _set_resources(pod, changes), path=_first_field(changes))


def out_of_bounds(pod: PodInfo, limit_range: Document) -> Diagnosis:
    """The Pod breaks bounds of a LimitRange. An amount is lowered by at most half."""
    broken = [
        (item["type"], field, name, bound) for item in limit_range["spec"]["limits"] for field in _BOUNDS
        for name, bound in (item.get(field) or {}).items()
        if limit_ranges.violations(
            {"spec": {"limits": [{"type": item.get("type"), field: {name: bound}}]}}, PODS.plural, pod.object
        )
    ]
    changes: list[_Change] = []
    for kind, field, name, bound in broken:
        for path, container in containers_in(pod.spec) if kind == limit_ranges.CONTAINER else ():
            for part in ("requests", "limits"):
                own, edge = quantity.nano(dig(container, "resources", part, name, default=bound)), quantity.nano(bound)
                if own < edge if field == "min" else field == "max" and own > edge >= (1 - MAX_LESS) * own:
                    changes.append((path, part, name, bound))
    bounds = ", ".join(f"{kind}.{field}.{name}" for kind, field, name, _ in broken)
    return Diagnosis("limit-range", localized(
        "The Pod is never created: its resources are outside the bounds of the LimitRange {name} ({bounds}).",
        name=name_of(limit_range), bounds=few(f"{field}.{name}={bound}" for _, field, name, bound in broken),
    ), (*_set_resources(pod, changes), remedy("relax-limit-range", name=name_of(limit_range), bounds=bounds)),
        path=_first_field(changes))


def insecure(pod: PodInfo, level: pod_security.SecurityLevel) -> Diagnosis:
    """The Pod violates the namespace's level. Settings that it lacks are added; what it asks for is not taken away, and
    only then is a lower level suggested."""
    operations = []
    for path, container in containers_in(pod.spec):
        own = container.get("securityContext") or {}
        inherited = pod.spec.get("securityContext") or {}
        usual = {"runAsNonRoot": True, "allowPrivilegeEscalation": False, "seccompProfile": {"type": "RuntimeDefault"}}
        context = {**{field: value for field, value in usual.items() if field not in inherited}, **own}
        operations.append(setting((*path, "securityContext"), put(context, "capabilities", "drop", value=["ALL"])))
    if not pod_security.violations(json_patch(pod.object, operations), level):
        helps = remedy("harden", patch=patch_text(operations))
    else:
        passed = [
            each for each in pod_security.LEVELS if not pod_security.violations(pod.object, level._replace(level=each))
        ]
        helps = remedy("lower-pod-security", namespace=pod.namespace, level=passed[-1])
    return Diagnosis("pod-security", localized(
        "The Pod is never created: it violates the Pod Security level {level}, which the namespace {namespace} "
        "enforces ({controls}).",
        namespace=pod.namespace, level=level.level,
        controls=[each.reason for each in pod_security.violations(pod.object, level)],
    ), (helps,))


def unstated(pod: PodInfo, quota: str, limited: Sequence[str]) -> Diagnosis:
    """A quota limits requests or limits that containers do not state."""
    keys = (key.rpartition(".") for key in COMPUTE if key in limited)
    wanted = [(part or "requests", name) for part, _, name in keys]
    changes: list[_Change] = [
        (path, part, name, dig(container, "resources", "requests", name, default=_EXAMPLES[name]))
        for path, container in containers_in(pod.spec) for part, name in dict.fromkeys(wanted)
        if dig(container, "resources", part, name) is None
    ]
    defaults = remedy("add-limit-range", namespace=pod.namespace, amounts=_amounts_text(changes))
    return Diagnosis("quota", localized(
        "The Pod is never created: the ResourceQuota {quota} limits {names}, so every container must specify a value. "
        "A workload reports this as FailedCreate.",
        quota=quota, names=few(f"{part}.{name}" for _, part, name, _ in changes),
    ), (*_set_resources(pod, changes), defaults), path=_first_field(changes))


def exceeded(pod: PodInfo, quota: str, over: Mapping[str, tuple[str, str, str]]) -> Diagnosis:
    """The Pod does not fit into a quota. ``over``: (requested, used, limited) by the quota's names."""
    needed = {name: quantity.add(asked, used) for name, (asked, used, _) in over.items()}
    remedies = [remedy("raise-quota", quota=quota, amounts=", ".join(f"{k}={v}" for k, v in needed.items()))]
    for name, (_, _, hard) in over.items():
        resource = name.removeprefix("requests.")
        if resource in _EXAMPLES:
            less, asked = amounts({resource: quantity.subtract(needed[name], hard)})[resource], pod.requests[resource]
            text = more_text(resource, less)
            remedies.append(remedy("ask-less", resource=resource, amount=less, asked=asked, text=text))
    first, (_, used, hard) = next(iter(over.items()))
    part, _, resource = first.partition(".") if first.startswith(("requests.", "limits.")) else ("requests", "", first)
    shortage = QuotaShortage(quota, tuple((name, each[0]) for name, each in over.items()))
    return Diagnosis("quota", localized(
        "The Pod cannot be created, even if the nodes have room. It would exceed the ResourceQuota {quota} for "
        "{names} ({used} of {hard} used). A workload reports this as FailedCreate.",
        quota=quota, names=few(over), used=used, hard=hard,
    ), tuple(remedies), path=largest_amount(pod.object, part, resource), quota=shortage)
