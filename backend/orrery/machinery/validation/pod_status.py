"""Checks of a new status of a Pod (``ValidatePodStatusUpdate``)."""

from __future__ import annotations

from orrery.machinery.objects import Object, annotations_of, dig, node_name_of
from orrery.machinery.validation import addresses, container_status, names, pod_annotations, volume_health
from orrery.machinery.validation.causes import (
    by_rule,
    duplicate,
    forbidden,
    internal_error,
    invalid,
    named,
    required,
    unchanged,
)
from orrery.machinery.validation.pod_updates import annotation_updates
from orrery.machinery.wire import StatusCause
from orrery.machinery.workloads.restarts import ALL, restarts_after

_PLAIN_CONDITIONS = ("PodScheduled", "Ready", "Initialized")
_GROUPS = ("containers", "initContainers", "ephemeralContainers")


def check(new: Object, old: Object) -> list[StatusCause]:
    """What is wrong with the status of a Pod."""
    spec, status, before = (new.get("spec") or {}), (new.get("status") or {}), (old.get("status") or {})
    causes = _annotations(new, old)
    for index, condition in enumerate(status.get("conditions") or ()):
        path, kind = f"status.conditions[{index}]", condition.get("type") or ""
        causes += _generation(f"{path}.observedGeneration", condition)
        causes += [] if kind in _PLAIN_CONDITIONS else by_rule(f"{path}.Type", kind, names.qualified)
    nominated = status.get("nominatedNodeName") or ""
    if nominated and nominated != before.get("nominatedNodeName"):
        causes += by_rule("status.nominatedNodeName", nominated, names.subdomain)
        if node_name_of(old):
            detail = "may not be set on pods that are already bound to a node"
            causes.append(forbidden("status.nominatedNodeName", detail))
    causes += _generation("status.observedGeneration", status)
    causes += unchanged(new, old, "status.qosClass")
    for group in _GROUPS:
        causes += _restarted(spec, group, status, before)
    causes += _claims(spec, status) + _extended_claim(spec, status.get("extendedResourceClaimStatus"))
    causes += volume_health.of_pod(new) if status.get("volumeHealth") else []
    causes += _addresses(status, before, "podIP") + _addresses(status, before, "hostIP")
    for group in _GROUPS:
        field = _statuses_of(group)
        causes += container_status.check(status, spec, group, field)
    return causes


def _annotations(new: Object, old: Object) -> list[StatusCause]:
    given = annotations_of(new)
    if given == annotations_of(old):
        return []
    return annotation_updates(new, old) + pod_annotations.of_pod(given, new.get("spec") or {}, "metadata.annotations")


def _statuses_of(group: str) -> str:
    return f"{group[:-1]}Statuses"


def _restarted(spec: Object, group: str, status: Object, before: Object) -> list[StatusCause]:
    """Containers that have ended for good do not run again."""
    field, debugs = _statuses_of(group), group == "ephemeralContainers"
    own = [each for part in _GROUPS[:2] for each in spec.get(part) or ()]
    if not debugs and any(rule.get("action") == ALL for each in own for rule in each.get("restartPolicyRules") or ()):
        return []
    known = {each.get("name"): each for each in spec.get(group) or ()}
    running = [each.get("name") for each in status.get(field) or () if _end(each) is None]
    return [
        forbidden(f"status.{field}[{index}].state", "may not be transitioned to non-terminated state")
        for index, each in enumerate(before.get(field) or ())
        if (end := _end(each)) is not None and each.get("name") in running
        and (debugs or not restarts_after(spec, known.get(each.get("name")) or _ONCE, end.get("exitCode") or 0))
    ]


_ONCE = {"restartPolicy": "Never"}  # a container that the Pod does not have


def _end(status: Object) -> Object | None:
    found: Object | None = (status.get("state") or {}).get("terminated")
    return found


def _claims(spec: Object, status: Object) -> list[StatusCause]:
    """The ResourceClaims that were made for the Pod."""
    wanted = [each.get("name") for each in spec.get("resourceClaims") or ()]
    causes: list[StatusCause] = []
    taken: list[str] = []
    for index, claim in enumerate(status.get("resourceClaimStatuses") or ()):
        path, name = f"status.resourceClaimStatuses[{index}]", claim.get("name") or ""
        if name not in wanted:
            causes.append(invalid(f"{path}.name", name, "must match the name of an entry in `spec.resourceClaims`"))
        causes += [duplicate(f"{path}.name", name)] if name in taken else []
        taken.append(name)
        if claim.get("resourceClaimName") is not None:
            causes += by_rule(f"{path}.resourceClaimName", claim["resourceClaimName"], names.subdomain)
    return causes


def _generation(path: str, of: Object) -> list[StatusCause]:
    number = of.get("observedGeneration") or 0
    return [invalid(path, number, "must be a non-negative integer")] if number < 0 else []


def _extended_claim(spec: Object, claim: Object | None) -> list[StatusCause]:
    """The ResourceClaim that provides the extended resources of the Pod's containers."""
    if claim is None:
        return []
    field, mappings = "status.extendedResourceClaimStatus", claim.get("requestMappings") or ()
    path, causes = f"{field}.requestMappings", list[StatusCause]()
    causes += [] if mappings else [required(path, "at least one request mapping is required")]
    known = {each.get("name"): each for group in ("initContainers", "containers") for each in spec.get(group) or ()}
    parts = ("containerName", "resourceName", "requestName")
    taken: list[list[str]] = []
    for index, mapping in enumerate(mappings):
        values = container, resource, request = [str(mapping.get(part) or "") for part in parts]
        if container not in known:
            detail = "must match the name of an entry in spec.initContainers.name or spec.containers.name"
            causes.append(invalid(f"{path}[{index}].containerName", container, detail))
        elif resource not in dig(known[container], "resources", "requests", default={}):
            detail = (
                "must match the extended resource name of an entry in spec.initContainers.resources.requests or "
                "spec.containers.resources.requests"
            )
            causes.append(invalid(f"{path}[{index}].resourceName", resource, detail))
        causes += by_rule(f"{field}.requestName", request, names.label)
        if values in taken:
            causes += [duplicate(f"{path}[{index}].{part}", value) for part, value in zip(parts, values, strict=True)]
        taken.append(values)
    return causes + named(f"{field}.resourceClaimName", claim.get("resourceClaimName") or "", names.subdomain)


def _addresses(status: Object, before: Object, single: str) -> list[StatusCause]:
    """One address for each IP family, of which the first is also ``podIP`` or ``hostIP``."""
    field, listed = f"status.{single}s", status.get(f"{single}s") or []
    known = [each.get("ip") for each in before.get(f"{single}s") or ()]
    texts = [str(each.get("ip") or "") for each in listed]
    causes = [
        cause for index, text in enumerate(texts) if text not in known
        for cause in by_rule(f"{field}[{index}]", text, addresses.address)
    ]
    shown = [{"IP": text} for text in texts]
    if len(texts) > 1:
        families = [addresses.version(text) for text in texts]
        if None in families:
            at = families.index(None)
            detail = f"failed to check for dual stack with error:invalid IP[{at}]: {texts[at]}"
            causes.append(internal_error(field, detail))
        if families not in ([4, 6], [6, 4]):
            causes.append(invalid(field, shown, "may specify no more than one IP for each IP family"))
    if single == "podIP" and bool(status.get(single)) != bool(texts):
        causes.append(invalid(field, shown, "podIP and podIPs must either both be set or both be unset"))
    elif texts and texts[0] != status.get(single):
        causes.append(invalid(f"{field}[0].ip", texts[0], f"must be equal to `{single}`"))
    return causes
