"""Decides which EndpointSlices of a Service to write, with as few writes as possible: pure functions.

Endpoints stay in their slice. New ones go into slices that are written anyway, then into one that has room for all of
them, then into new slices. Pods with different ports are in different slices.

Source: Kubernetes, staging/src/k8s.io/endpointslice (reconciler.go, trafficdist).
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any

from orrery.controllers.common import reports
from orrery.controllers.network.services import HEADLESS, is_headless
from orrery.controllers.network.zone_hints import is_automatic
from orrery.kernel import localized
from orrery.machinery.ip_families import IPV4
from orrery.machinery.objects import Document, dig, labels_of, name_of, namespace_of, owner_reference, owners_of, uid_of

PortKey = tuple[tuple[Any, ...], ...]

SERVICE_NAME = "kubernetes.io/service-name"
MANAGED_BY = "endpointslice.kubernetes.io/managed-by"
MANAGER = "endpointslice-controller.k8s.io"
MAX_ENDPOINTS = 100
RESERVED = (HEADLESS, SERVICE_NAME, MANAGED_BY)  # labels that are not taken from the Service
TO_ZONES = ("PreferClose", "PreferSameZone", "PreferSameNode")


@dataclass(slots=True)
class PortGroup:
    """The endpoints of a Service that have the same ports."""

    ports: list[Document]
    endpoints: list[Document] = field(default_factory=list)


@dataclass(slots=True)
class SliceChanges:
    """Slices to write."""

    create: list[Document] = field(default_factory=list)
    update: list[Document] = field(default_factory=list)
    delete: list[Document] = field(default_factory=list)

    @property
    def actions(self) -> list[str]:
        """A short text for each change."""
        return [
            *(localized("created a slice (endpoints: {count})", count=len(new["endpoints"])) for new in self.create),
            *(localized(
                "updated {name} (endpoints: {count})", name=name_of(new), count=len(new["endpoints"]),
            ) for new in self.update),
            *(reports.deleted(name_of(old)) for old in self.delete),
        ]


def changes_by_family(service: Document, there: list[Document], groups: Mapping[str, list[PortGroup]]) -> SliceChanges:
    """Each IP family of the Service has slices of its own; those of another family go."""
    found = SliceChanges(delete=[one for one in there if one["addressType"] not in groups])
    for family, of_family in groups.items():
        part = changes(service, (one for one in there if one["addressType"] == family), of_family, family)
        found.create += part.create
        found.update += part.update
        found.delete += part.delete
    return found


def changes(
    service: Document, there: Iterable[Document], groups: Iterable[PortGroup], family: str = IPV4
) -> SliceChanges:
    """What to do with the slices of one family, so that they contain exactly these endpoints."""
    labels, found = labels_for(service), SliceChanges()
    by_ports: dict[PortKey, list[Document]] = {}
    there = list(there)
    for one in there:
        if _belongs_to(service, one):
            by_ports.setdefault(port_key(one.get("ports") or ()), []).append(one)
        else:  # of an earlier Service of this name
            found.delete.append(one)
    for group in groups:
        _change_group(service, labels, by_ports.pop(port_key(group.ports), []), group, found, family)
    found.delete.extend(one for slices in by_ports.values() for one in slices)
    if len(found.delete) == len(there) and not found.create:  # a Service has at least one slice
        placeholder = new_slice(service, labels, [], [], family)
        if len(found.delete) == 1 and _content(found.delete[0]) == _content(placeholder):
            found.delete.clear()
        else:
            found.create.append(placeholder)
    reusable = [one for one in found.delete if _belongs_to(service, one)]
    while reusable and found.create:  # one update instead of a creation and a deletion
        old, new = reusable.pop(), found.create.pop()
        found.delete.remove(old)
        found.update.append({**new, "metadata": {**old["metadata"], "labels": labels}})
    return found


def _belongs_to(service: Document, one: Document) -> bool:
    return any(owner["uid"] == uid_of(service) for owner in owners_of(one))


def _change_group(
    service: Document, labels: dict[str, str], there: list[Document], group: PortGroup, found: SliceChanges,
    family: str,
) -> None:
    wanted = {_identity(endpoint): endpoint for endpoint in group.endpoints}
    unchanged: list[Document] = []
    updated: list[Document] = []
    for one in there:
        before = one.get("endpoints") or []
        kept = [wanted.pop(_identity(endpoint)) for endpoint in before if _identity(endpoint) in wanted]
        if kept == before and labels_of(one) == labels:
            unchanged.append(one)
        elif before and not kept:
            found.delete.append(one)
        else:
            updated.append({**one, "metadata": {**one["metadata"], "labels": labels}, "endpoints": kept})
    left = list(wanted.values())
    for one in sorted(updated, key=lambda one: -len(one["endpoints"])):
        _fill(one, left)
    if left and len(left) < MAX_ENDPOINTS:
        roomy = [one for one in unchanged if len(one.get("endpoints") or []) + len(left) <= MAX_ENDPOINTS]
        if roomy:
            fullest = max(roomy, key=lambda one: len(one.get("endpoints") or []))
            updated.append({**fullest, "endpoints": [*(fullest.get("endpoints") or []), *left]})
            left = []
    while left:
        created = new_slice(service, labels, group.ports, [], family)
        _fill(created, left)
        found.create.append(created)
    found.update.extend(updated)


def _fill(one: Document, left: list[Document]) -> None:
    free_slots = MAX_ENDPOINTS - len(one["endpoints"])
    one["endpoints"] = [*one["endpoints"], *left[:free_slots]]
    del left[:free_slots]


def hints(service: Mapping[str, Any], endpoint: Document) -> Document:
    """The zone and the node whose clients should use this endpoint, as the Service's trafficDistribution asks."""
    how = dig(service, "spec", "trafficDistribution")
    if how not in TO_ZONES or not endpoint["conditions"]["ready"] or is_automatic(service):
        return {}
    found: Document = {}
    if endpoint.get("zone"):
        found["forZones"] = [{"name": endpoint["zone"]}]
    if endpoint.get("nodeName") and how == "PreferSameNode":
        found["forNodes"] = [{"name": endpoint["nodeName"]}]
    return {"hints": found} if found else {}


def labels_for(service: Document) -> dict[str, str]:
    """The labels of a Service's slices: its own, and those by which the slices are found."""
    return {
        **{key: value for key, value in labels_of(service).items() if key not in RESERVED},
        **({HEADLESS: ""} if is_headless(service) else {}),
        SERVICE_NAME: name_of(service), MANAGED_BY: MANAGER,
    }


def new_slice(
    service: Document, labels: dict[str, str], ports: list[Document], endpoints: list[Document], family: str
) -> Document:
    return {
        "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice",
        "metadata": {
            "generateName": f"{name_of(service)}-", "namespace": namespace_of(service), "labels": labels,
            "ownerReferences": [owner_reference({"apiVersion": "v1", "kind": "Service", **service})],
        },
        "addressType": family, "endpoints": endpoints, "ports": ports,
    }


def port_key(ports: Iterable[Mapping[str, Any]]) -> PortKey:
    """Equal for ports that are the same in any order."""
    named = ("name", "protocol", "port", "appProtocol")
    return tuple(sorted(tuple(str(port.get(name) or "") for name in named) for port in ports))


def _identity(endpoint: Mapping[str, Any]) -> tuple[str, str]:
    return (endpoint["addresses"][0], dig(endpoint, "targetRef", "uid", default=""))


def _content(one: Mapping[str, Any]) -> tuple[Any, ...]:
    return (one.get("endpoints") or [], one.get("ports") or [], labels_of(one), owners_of(one))
