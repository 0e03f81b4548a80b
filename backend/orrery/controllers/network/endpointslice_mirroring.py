"""Copies Endpoints that users write into EndpointSlices, which is where kube-proxy and CoreDNS look.

Only a Service without a selector has such Endpoints. They are not copied if they have the label
``endpointslice.kubernetes.io/skip-mirror=true``.

Source: Kubernetes, pkg/controller/endpointslicemirroring.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from orrery.controllers.common import reports
from orrery.controllers.common.own_writes import OwnWrites
from orrery.controllers.controller import Controller, cached
from orrery.controllers.network import endpoints
from orrery.controllers.network.endpointslice import services_of
from orrery.controllers.network.endpointslice_plan import MANAGED_BY, SERVICE_NAME, SliceChanges, port_key
from orrery.kernel import localized
from orrery.machinery.ip_families import family_of
from orrery.machinery.objects import (
    Document,
    annotations_of,
    dig,
    is_deleting,
    labels_of,
    name_of,
    namespace_of,
    owner_reference,
)
from orrery.machinery.resources import ENDPOINTS, ENDPOINTSLICES, SERVICES

MIRROR = "endpointslicemirroring-controller.k8s.io"
MAX_ADDRESSES = 1000  # of each subset
_SKIP = "endpointslice.kubernetes.io/skip-mirror"
_NOT_COPIED = ("endpoints.kubernetes.io/last-change-trigger-time", "kubectl.kubernetes.io/last-applied-configuration")


class EndpointSliceMirroringController(Controller):
    """Keys are Endpoints, which are named like their Service."""

    name = "endpointslicemirroring"
    compares = localized("user-managed Endpoints vs. their EndpointSlices")
    component = "endpoint-slice-mirroring-controller"

    def start(self) -> None:
        self._services = self.informers.of(SERVICES)
        self._endpoints = self.informers.of(ENDPOINTS)
        self._slices = self.informers.of(ENDPOINTSLICES, service=services_of)
        self._written = OwnWrites(self._slices)
        self._services.add_handlers(self._service_changed, self._service_updated, self._service_changed)
        self._endpoints.add_handlers(
            self._endpoints_changed, lambda _, new: self._endpoints_changed(new), self._endpoints_changed
        )
        self._slices.add_handlers(self._slice_changed, lambda _, new: self._slice_changed(new), self._slice_changed)

    def _service_changed(self, service: Document) -> None:
        if _has_no_selector(service):
            self.enqueue(service)

    def _service_updated(self, old: Document, new: Document) -> None:
        if _has_no_selector(old) != _has_no_selector(new):
            self.enqueue(new)

    def _endpoints_changed(self, obj: Document) -> None:
        if labels_of(obj).get(endpoints.MANAGED_BY) != endpoints.MANAGER:  # those have slices of their own
            self.enqueue(obj)

    def _slice_changed(self, slice_: Document) -> None:
        if labels_of(slice_).get(MANAGED_BY) == MIRROR:
            for key in services_of(slice_):
                self.queue.add(key)

    async def sync(self, key: str) -> None:
        if not self._written.are_seen(key):
            self.look_again(key)
            return
        service, source = cached(self._services.cache, key), cached(self._endpoints.cache, key)
        there = [one for one in self._slices.cache.by_index("service", key) if labels_of(one).get(MANAGED_BY) == MIRROR]
        wanted: list[Document] = []
        if source is not None and service is not None and _has_no_selector(service) and _is_mirrored(source):
            self._warn_of_too_many(source)
            wanted = mirrors_of(source)
        found = changes(there, wanted)
        self._report(key, source, found)
        for new in found.create:
            self._written.note(key, await self.api.create(ENDPOINTSLICES, new))
        for new in found.update:
            self._written.note(key, await self.api.update(ENDPOINTSLICES, new))
        for old in found.delete:
            await self.api.delete(ENDPOINTSLICES, name_of(old), namespace_of(old))

    def _warn_of_too_many(self, source: Document) -> None:
        skipped = sum(max(0, len(_addresses(subset)) - MAX_ADDRESSES) for subset in source.get("subsets") or ())
        if skipped:
            self.recorder.event(
                {"apiVersion": "v1", "kind": "Endpoints", **source}, "Warning", "TooManyAddressesToMirror",
                f"A max of {MAX_ADDRESSES} addresses can be mirrored to EndpointSlices per Endpoints subset. "
                f"{skipped} addresses were skipped",
            )

    def _report(self, key: str, source: Document | None, found: SliceChanges) -> None:
        count = sum(len(_addresses(subset)) for subset in (source or {}).get("subsets") or ())
        self.acted(
            key,
            observed=localized("addresses in the Endpoints: {count}", count=count),
            difference=reports.SLICES_DIFFER,
            actions=found.actions,
        )


def mirrors_of(source: Document) -> list[Document]:
    """The slices for these Endpoints: one for each set of ports and each type of address."""
    found: dict[tuple[Any, ...], Document] = {}
    for subset in source.get("subsets") or ():
        ports = [{"name": "", "protocol": "TCP", **port} for port in subset.get("ports") or ()]
        for address, ready in _addresses(subset)[:MAX_ADDRESSES]:
            family = family_of(address["ip"])
            one = found.setdefault((family, port_key(ports)), _new_slice(source, family, ports))
            more = {field: address[field] for field in ("hostname", "nodeName", "targetRef") if address.get(field)}
            one["endpoints"].append({"addresses": [address["ip"]], "conditions": {"ready": ready}, **more})
    return list(found.values())


def changes(there: Iterable[Document], wanted: Iterable[Document]) -> SliceChanges:
    """What to write so that exactly the wanted slices are there."""
    known: dict[tuple[Any, ...], list[Document]] = {}
    for one in there:
        known.setdefault(_place(one), []).append(one)
    found = SliceChanges()
    for new in wanted:
        same = known.get(_place(new))
        if not same:
            found.create.append(new)
            continue
        old = same.pop(0)
        if _content(old) != _content(new):
            metadata = {**old["metadata"], **{key: new["metadata"][key] for key in ("labels", "annotations")}}
            found.update.append({**old, "metadata": metadata, "endpoints": new["endpoints"]})
    found.delete.extend(one for slices in known.values() for one in slices)
    return found


def _new_slice(source: Document, family: str, ports: list[Document]) -> Document:
    return {
        "apiVersion": "discovery.k8s.io/v1", "kind": "EndpointSlice",
        "metadata": {
            "generateName": f"{name_of(source)}-", "namespace": namespace_of(source),
            "labels": {**labels_of(source), SERVICE_NAME: name_of(source), MANAGED_BY: MIRROR},
            "annotations": {key: text for key, text in annotations_of(source).items() if key not in _NOT_COPIED},
            "ownerReferences": [owner_reference({"apiVersion": "v1", "kind": "Endpoints", **source})],
        },
        "addressType": family, "endpoints": [], "ports": ports,
    }


def _addresses(subset: Mapping[str, Any]) -> list[tuple[Document, bool]]:
    """The addresses of a subset, each with whether it is ready."""
    return [
        *((address, True) for address in subset.get("addresses") or ()),
        *((address, False) for address in subset.get("notReadyAddresses") or ()),
    ]


def _has_no_selector(service: Document) -> bool:
    return not dig(service, "spec", "selector")


def _is_mirrored(source: Document) -> bool:
    return (
        not is_deleting(source) and labels_of(source).get(_SKIP) != "true"
        and "control-plane.alpha.kubernetes.io/leader" not in annotations_of(source)
    )


def _place(one: Mapping[str, Any]) -> tuple[Any, ...]:
    return one["addressType"], port_key(one.get("ports") or ())


def _content(one: Mapping[str, Any]) -> tuple[Any, ...]:
    return one.get("endpoints") or [], labels_of(one), annotations_of(one)
