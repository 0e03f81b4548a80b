"""Checks of the statuses of a Pod's containers: whose processes they run as, and the health of their devices."""

from __future__ import annotations

from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import Object
from orrery.machinery.validation.causes import duplicate, forbidden, invalid, not_supported, required, too_long
from orrery.machinery.validation.security import identifier
from orrery.machinery.wire import StatusCause

_HEALTH = ("Healthy", "Unhealthy", "Unknown")
_LAST_USER = 2**32 - 1
_MESSAGE_LONGEST = 1024
_NO_CLAIM = (
    "must match one of the container's resource claims as 'claim:<claimName>/<requestName>' when "
    "container.resources.claims[*].request is set or 'claim:<claimName>' when it is empty"
)


def check(of_pod: Object, spec: Object, group: str, name: str) -> list[StatusCause]:
    """``group``: the field of the spec that lists the containers. ``name``: that of the Pod's status."""
    causes: list[StatusCause] = []
    statuses, field = of_pod.get(name) or (), f"status.{name}"
    system = (spec.get("os") or {}).get("name") or "linux"
    for index, status in enumerate(statuses):
        causes += _user((status.get("user") or {}).get("linux"), system, f"{field}[{index}].user.linux")
    known = {each.get("name"): each.get("resources") or {} for each in spec.get(group) or ()}
    for index, status in enumerate(statuses):
        path, listed = f"{field}[{index}].allocatedResourcesStatus", status.get("allocatedResourcesStatus") or ()
        if listed and group == "ephemeralContainers":
            causes.append(forbidden(path, "must not be specified in container status"))
            continue
        for at, each in enumerate(listed):
            container = status.get("name")
            asked = _asked(container, known[container], of_pod) if container in known else None
            causes += _devices(each, asked, f"{path}[{at}]")
    return causes


def _user(user: Object | None, system: str, path: str) -> list[StatusCause]:
    if user is None:
        return []
    if system == "windows":
        return [forbidden(path, "cannot be set for a windows pod")]
    number = user.get("uid") or 0
    detail = f"must be between 0 and {_LAST_USER}, inclusive"
    causes = [] if 0 <= number <= _LAST_USER else [invalid(f"{path}.uid", number, detail)]
    causes += identifier(user.get("gid"), f"{path}.gid")
    for index, each in enumerate(user.get("supplementalGroups") or ()):
        causes += identifier(each, f"{path}.supplementalGroups[{index}]")
    return causes


def _devices(given: Object, asked: list[str] | None, path: str) -> list[StatusCause]:
    """``asked``: what the container asks for; None if the Pod has no such container."""
    causes: list[StatusCause] = []
    name = str(given.get("name") or "")
    if asked is not None and name not in asked:
        detail = _NO_CLAIM if name.startswith("claim:") else "must match one of the container's resource requests"
        causes.append(invalid(f"{path}.name", name, detail))
    taken: list[Any] = []
    for index, device in enumerate(given.get("resources") or ()):
        where, health, key = f"{path}.resources[{index}]", device.get("health") or "", device.get("resourceID") or ""
        causes += [] if health in _HEALTH else [not_supported(f"{where}.health", health, _HEALTH)]
        if device.get("message") == "":
            causes.append(required(f"{where}.message", "must be non-empty if specified"))
        elif len((device.get("message") or "").encode()) > _MESSAGE_LONGEST:
            causes.append(too_long(f"{where}.message", _MESSAGE_LONGEST))
        causes += [duplicate(f"{where}.resourceID", key)] if key in taken else []
        taken.append(key)
    return causes


def _asked(container: str | None, resources: Object, of_pod: Object) -> list[str]:
    """A container's requests, its claims, and the parts of the claim that provides its extended resources."""
    requests, extended = resources.get("requests") or {}, of_pod.get("extendedResourceClaimStatus") or {}
    provided = (
        f"claim:{extended.get('resourceClaimName')}/{each.get('requestName')}"
        for each in extended.get("requestMappings") or ()
        if each.get("containerName") == container and quantity.nano(requests.get(each.get("resourceName"), 0))
    )
    claims = (
        f"claim:{each.get('name')}" + (f"/{each['request']}" if each.get("request") else "")
        for each in resources.get("claims") or ()
    )
    return [*requests, *claims, *provided]
