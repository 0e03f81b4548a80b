"""What LimitRanges do to Pods and claims: default requests and limits, and bounds.

Source: Kubernetes, plugin/pkg/admission/limitranger.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import Document, Object, annotations_of, dig, put
from orrery.machinery.workloads.pod_resources import OF_PODS, of_containers

Amounts = Mapping[str, Any]

CONTAINER, POD, CLAIM = "Container", "Pod", "PersistentVolumeClaim"
ANNOTATION = "kubernetes.io/limit-ranger"
_GROUPS = ("containers", "initContainers")


def fill_item(item: Document) -> None:
    """The defaults of one item: the limit is the maximum, the request is the limit or else the minimum."""
    if item.get("type") != CONTAINER:
        return
    limits = {**(item.get("max") or {}), **(item.get("default") or {})}
    requests = {**(item.get("min") or {}), **limits, **(item.get("defaultRequest") or {})}
    item.update({name: amounts for name, amounts in (("default", limits), ("defaultRequest", requests)) if amounts})


def items_of(limit_ranges: Iterable[Object], kind: str) -> Iterator[Object]:
    """All items of a type."""
    for limit_range in limit_ranges:
        yield from (item for item in dig(limit_range, "spec", "limits", default=()) if item.get("type") == kind)


def with_default_resources(pod: Object, limit_range: Object) -> Document:
    """The Pod with the default requests and limits of a LimitRange, and an annotation that says so."""
    notes: list[str] = []
    limits: dict[str, Any] = {}
    requests: dict[str, Any] = {}
    for item in items_of([limit_range], CONTAINER):
        filled = dict(item)
        fill_item(filled)
        limits.update(filled.get("default") or {})
        requests.update(filled.get("defaultRequest") or {})
    spec = dict(pod["spec"])
    for field, word in (("containers", "container"), ("initContainers", "init container")):
        if spec.get(field):
            spec[field] = [_filled(container, limits, requests, word, notes) for container in spec[field]]
    if not notes:
        return pod if isinstance(pod, dict) else dict(pod)
    text = f"LimitRanger plugin set: {'; '.join(notes)}"
    return put({**pod, "spec": spec}, "metadata", "annotations", value={**annotations_of(pod), ANNOTATION: text})


def _filled(container: Document, limits: Amounts, requests: Amounts, word: str, notes: list[str]) -> Document:
    resources = dict(container.get("resources") or {})
    for field, usual in (("requests", requests), ("limits", limits)):
        own = resources.get(field) or {}
        missing = {name: amount for name, amount in usual.items() if name not in own}
        if missing:
            resources[field] = {**own, **missing}
            notes.append(f"{', '.join(sorted(missing))} {field[:-1]} for {word} {container.get('name', '')}")
    return {**container, "resources": resources}


def violations(limit_range: Object, plural: str, obj: Object) -> list[str]:
    """Which bounds of a LimitRange a Pod or a claim breaks."""
    found: list[str] = []
    if plural == "persistentvolumeclaims":
        requests = dig(obj, "spec", "resources", "requests", default={})
        for item in items_of([limit_range], CLAIM):
            found += _least(item, requests, {}) + _most_requested(item, requests)
        return found
    spec = obj["spec"]
    own = [dig(each, "resources", default={}) for group in _GROUPS for each in spec.get(group) or ()]
    whole = {field: _together(spec, field) for field in ("requests", "limits")}
    for item in dig(limit_range, "spec", "limits", default=()):
        for resources in {CONTAINER: own, POD: [whole]}.get(item.get("type"), ()):
            found += _bounds(item, resources.get("requests") or {}, resources.get("limits") or {})
    return found


def _together(spec: Object, field: str) -> Amounts:
    """What counts for the whole Pod, without its overhead."""
    whole = dig(spec, "resources", field, default={})
    return {**of_containers(spec, field), **{name: whole[name] for name in OF_PODS if name in whole}}


def _bounds(item: Object, requests: Amounts, limits: Amounts) -> list[str]:
    return _least(item, requests, limits) + _most(item, requests, limits) + _ratio(item, requests, limits)


def _least(item: Object, requests: Amounts, limits: Amounts) -> list[str]:
    found: list[str] = []
    for name, bound in sorted((item.get("min") or {}).items()):
        head = f"minimum {name} usage per {item['type']} is {bound}"
        if name not in requests:
            found.append(f"{head}.  No request is specified")
        elif quantity.compare(requests[name], bound) < 0:
            found.append(f"{head}, but request is {requests[name]}")
        elif name in limits and quantity.compare(limits[name], bound) < 0:
            found.append(f"{head}, but limit is {limits[name]}")
    return found


def _most(item: Object, requests: Amounts, limits: Amounts) -> list[str]:
    found: list[str] = []
    for name, bound in sorted((item.get("max") or {}).items()):
        head = f"maximum {name} usage per {item['type']} is {bound}"
        if name not in limits:
            found.append(f"{head}.  No limit is specified")
        elif quantity.compare(limits[name], bound) > 0:
            found.append(f"{head}, but limit is {limits[name]}")
        elif name in requests and quantity.compare(requests[name], bound) > 0:
            found.append(f"{head}, but request is {requests[name]}")
    return found


def _most_requested(item: Object, requests: Amounts) -> list[str]:
    found: list[str] = []
    for name, bound in sorted((item.get("max") or {}).items()):
        head = f"maximum {name} usage per {item['type']} is {bound}"
        if name not in requests:
            found.append(f"{head}.  No request is specified")
        elif quantity.compare(requests[name], bound) > 0:
            found.append(f"{head}, but request is {requests[name]}")
    return found


def _ratio(item: Object, requests: Amounts, limits: Amounts) -> list[str]:
    found: list[str] = []
    for name, bound in sorted((item.get("maxLimitRequestRatio") or {}).items()):
        head = f"{name} max limit to request ratio per {item['type']} is {bound}, but"
        request, limit = (quantity.nano(amounts.get(name, 0)) for amounts in (requests, limits))
        if not request:
            found.append(f"{head} no request is specified or request is 0")
        elif not limit:
            found.append(f"{head} no limit is specified or limit is 0")
        elif limit * 10**9 > quantity.nano(bound) * request:
            found.append(f"{head} provided ratio is {limit / request:.6f}")
    return found
