"""Keeps the Endpoints object of each Service, the older form of EndpointSlices, which some clients still read.

Source: Kubernetes, pkg/controller/endpoint.
"""

from __future__ import annotations

from orrery.controllers.common import reports
from orrery.controllers.controller import cached
from orrery.controllers.network.services import (
    HEADLESS,
    ServicePodsController,
    has_endpoints,
    hostname_of,
    is_headless,
    ports_of,
)
from orrery.controllers.network.trigger_times import TriggerTimes, stamped
from orrery.kernel import localized
from orrery.machinery.ip_families import pod_ip, service_families
from orrery.machinery.objects import (
    Document,
    annotations_of,
    dig,
    is_deleting,
    labels_of,
    meta,
    name_of,
    namespace_of,
    pod_is_ready,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.resources import ENDPOINTS
from orrery.machinery.storage.volumes import annotated

MANAGED_BY = "endpoints.kubernetes.io/managed-by"
MANAGER = "endpoint-controller"
OVER_CAPACITY = "endpoints.kubernetes.io/over-capacity"
MAX_ADDRESSES = 1000
_READY, _NOT_READY = "addresses", "notReadyAddresses"


class EndpointsController(ServicePodsController):
    """Keys are Services."""

    name = "endpoints"
    compares = localized("a Service's Pods vs. its Endpoints")
    account = "endpoint-controller"
    component = "endpoint-controller"

    def start(self) -> None:
        super().start()
        self._endpoints = self.informers.of(ENDPOINTS)
        self._endpoints.add_handlers(on_delete=self.enqueue)
        self._times = TriggerTimes()

    async def sync(self, key: str) -> None:
        service = cached(self.services.cache, key)
        there = cached(self._endpoints.cache, key)
        if service is None:
            self._times.forget(key)
            if there is not None and labels_of(there).get(MANAGED_BY) == MANAGER:
                self.acted(
                    key, observed=localized("the Service is gone"),
                    difference=localized("its Endpoints are still there"),
                    actions=[reports.DELETED_IT],
                )
                await self.api.delete(ENDPOINTS, name_of(there), namespace_of(there))
            return
        if is_deleting(service) or not has_endpoints(service):
            return
        pods = self.pods_of(service)
        whole, labels, since = subsets_of(service, pods), _labels(service), self._times.changed_at(service, pods)
        subsets = truncated(whole)
        mark = None if subsets is whole else "truncated"
        if there is not None and (subsets, labels, mark) == (
            there.get("subsets") or [], labels_of(there), annotations_of(there).get(OVER_CAPACITY),
        ):
            return
        self.acted(
            key, observed=reports.behind_service(len(pods), sum(map(pod_is_ready, pods))),
            difference=localized("its Endpoints are out of date"),
            actions=[localized("updated its Endpoints")],
        )
        if there is None:
            metadata = {"name": name_of(service), "namespace": namespace_of(service), "labels": labels}
            new: Document = {"apiVersion": "v1", "kind": "Endpoints", "metadata": metadata, "subsets": subsets}
            await self.api.create(ENDPOINTS, stamped(annotated(new, {OVER_CAPACITY: mark}), since))
        else:
            new = {**there, "metadata": {**meta(there), "labels": labels}, "subsets": subsets}
            await self.api.update(ENDPOINTS, stamped(annotated(new, {OVER_CAPACITY: mark}), since))


def _labels(service: Document) -> dict[str, str]:
    return {**labels_of(service), **({HEADLESS: ""} if is_headless(service) else {}), MANAGED_BY: MANAGER}


def subsets_of(service: Document, pods: list[Document]) -> list[Document]:
    """The addresses of a Service, ready and unready, in the order of the Pods' names. Ports that have the same Pods
    share a subset. With publishNotReadyAddresses all count as ready, even Pods that are being deleted."""
    always = bool(dig(service, "spec", "publishNotReadyAddresses"))
    by_port: dict[str, tuple[Document | None, list[tuple[str, Document]]]] = {}
    family = service_families(service)[0]  # Endpoints have only the primary one
    for pod in sorted(pods, key=name_of):
        address = pod_ip(pod, family)
        if not address or pod_is_terminal(pod) or (is_deleting(pod) and not always):
            continue
        ports = ports_of(service, pod)
        if not ports and dig(service, "spec", "ports"):  # the Pod has none of the named ports
            continue
        kind = _READY if always or pod_is_ready(pod) else _NOT_READY
        entry = {
            "ip": address, **hostname_of(service, pod), "nodeName": dig(pod, "spec", "nodeName"),
            "targetRef": {"kind": "Pod", "namespace": namespace_of(pod), "name": name_of(pod), "uid": uid_of(pod)},
        }
        for port in ports or (None,):
            by_port.setdefault(repr(port), (port, []))[1].append((kind, entry))
    subsets: dict[tuple[str, ...], Document] = {}
    for port, entries in by_port.values():
        names = tuple(entry["targetRef"]["name"] for _, entry in entries)
        if names not in subsets:
            subsets[names] = {} if port is None else {"ports": []}
            for kind, entry in entries:
                subsets[names].setdefault(kind, []).append(entry)
        if port is not None:
            subsets[names]["ports"].append(port)
    return list(subsets.values())


def truncated(subsets: list[Document]) -> list[Document]:
    """At most MAX_ADDRESSES addresses, ready ones first; each subset keeps its share. The same list if they all fit."""
    totals = {kind: sum(len(one.get(kind, ())) for one in subsets) for kind in (_READY, _NOT_READY)}
    if sum(totals.values()) <= MAX_ADDRESSES:
        return subsets
    kept = [{"ports": one["ports"]} if "ports" in one else {} for one in subsets]
    left = MAX_ADDRESSES
    for kind, total in totals.items():
        room = min(left, total)
        for subset, cut in zip(subsets, kept, strict=True):
            addresses = subset.get(kind, ())
            if share := addresses and min(left, -(-len(addresses) * room // total)):
                cut[kind] = addresses[:share]
                left -= share
    return [one for one in kept if _READY in one or _NOT_READY in one]
