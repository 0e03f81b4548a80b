"""Keeps the EndpointSlices of each Service: its endpoints and which of them are ready.

`endpointslice_plan` decides what to write. Source: Kubernetes, pkg/controller/endpointslice.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.client.reasons import ObjectRef, Reason
from orrery.controllers.common import reports
from orrery.controllers.common.own_writes import OwnWrites
from orrery.controllers.controller import cached
from orrery.controllers.network import reasons
from orrery.controllers.network.endpointslice_plan import (
    MANAGED_BY,
    MANAGER,
    SERVICE_NAME,
    PortGroup,
    PortKey,
    changes_by_family,
    hints,
    port_key,
)
from orrery.controllers.network.services import ServicePodsController, has_endpoints, hostname_of, ports_of
from orrery.controllers.network.trigger_times import TriggerTimes, stamped
from orrery.controllers.network.zone_hints import NoHints, allocate, capacity_of, is_automatic
from orrery.controllers.nodes.node_taints import ZONE
from orrery.kernel import SECOND, localized
from orrery.machinery.ip_families import IPV4, pod_ip, service_families
from orrery.machinery.objects import (
    Document,
    dig,
    is_deleting,
    labels_of,
    name_of,
    namespace_of,
    node_name_of,
    pod_is_ready,
    pod_is_terminal,
    uid_of,
)
from orrery.machinery.resources import ENDPOINTSLICES, NODES, SERVICES

LOST_NODE_NS = 15 * SECOND  # retry delay for a Service if the Node of one of its Pods is unknown


class EndpointSliceController(ServicePodsController):
    """Keys are Services."""

    name = "endpointslice"
    resource = SERVICES
    compares = localized("a Service's Pods vs. its EndpointSlices")
    component = "endpoint-slice-controller"

    def start(self) -> None:
        super().start()
        self._nodes = self.informers.of(NODES)
        self._slices = self.informers.of(ENDPOINTSLICES, service=services_of)
        self._written = OwnWrites(self._slices)
        self._times = TriggerTimes()
        self._slices.add_handlers(self._slice_changed, lambda _, new: self._slice_changed(new), self._slice_changed)
        self._automatic: dict[str, bool] = {}  # Services with topology-mode Auto, and whether they have hints
        self._nodes.add_handlers(self._node_changed, self._node_updated, self._node_changed)

    def _node_changed(self, _: Document) -> None:
        for key in self._automatic:
            self.queue.add(key)

    def _node_updated(self, old: Document, new: Document) -> None:
        if self._automatic and capacity_of(old) != capacity_of(new):
            self._node_changed(new)

    def _slice_changed(self, slice_: Document) -> None:
        for key in services_of(slice_):
            if labels_of(slice_).get(MANAGED_BY) == MANAGER:
                self.queue.add(key)

    async def sync(self, key: str) -> None:
        service = cached(self.services.cache, key)
        if service is None or is_deleting(service) or not has_endpoints(service):
            self._times.forget(key)
            self._automatic.pop(key, None)
            if service is not None and not is_deleting(service):
                alias = dig(service, "spec", "externalName", default="")
                self.waits(key, ObjectRef.of(SERVICES, service), reasons.EndpointsUnmanaged(alias))
            return  # slices of a deleted Service go with their owner
        if not self._written.are_seen(key):
            self.look_again(key)
            return
        there = [s for s in self._slices.cache.by_index("service", key) if labels_of(s).get(MANAGED_BY) == MANAGER]
        pods = self.pods_of(service)
        self._report_lost_nodes(key, service, pods)
        groups = {family: self._groups(service, pods, family) for family in service_families(service)}
        had_hints = self._automatic.pop(key, False)
        for family, of_family in groups.items():
            self._hint_zones(key, service, of_family, family, had_hints)
        since, found = self._times.changed_at(service, pods), changes_by_family(service, there, groups)
        ready = sum(1 for pod in pods if pod_is_ready(pod))
        counted = _counted(service, pods, next(iter(groups.values()), []))
        self.waits(key, ObjectRef.of(SERVICES, service), counted)
        self.acted(
            key,
            observed=reports.behind_service(len(pods), ready),
            difference=reports.SLICES_DIFFER,
            actions=found.actions,
            reason=counted,
        )
        for new in found.create:
            self._written.note(key, await self.api.create(ENDPOINTSLICES, stamped(new, since)))
        for new in found.update:
            self._written.note(key, await self.api.update(ENDPOINTSLICES, stamped(new, since)))
        for old in found.delete:
            await self.api.delete(ENDPOINTSLICES, name_of(old), namespace_of(old))

    def _report_lost_nodes(self, key: str, service: Document, pods: list[Document]) -> None:
        """Warns of Pods that are left out because their Node is unknown, and looks again later."""
        lost = [pod for pod in pods if node_name_of(pod) and self._nodes.cache.get("", node_name_of(pod)) is None]
        if not lost:
            return
        self.queue.add_after(key, LOST_NODE_NS)
        errors = [
            f"skipping Pod {name_of(pod)} for Service {key}: Node {node_name_of(pod)} Not Found"
            for pod in lost if dig(pod, "status", "podIP") and not pod_is_terminal(pod)
        ]
        if errors and not dig(service, "spec", "publishNotReadyAddresses"):
            listed = errors[0] if len(errors) == 1 else f"[{', '.join(errors)}]"
            message = f"Error updating Endpoint Slices for Service {key}: {listed}"
            self.recorder.event(service, "Warning", "FailedToUpdateEndpointSlices", message)

    def _groups(self, service: Document, pods: list[Document], family: str) -> list[PortGroup]:
        """The desired endpoints of one IP family, those with the same ports together."""
        always = dig(service, "spec", "publishNotReadyAddresses")
        groups: dict[PortKey, PortGroup] = {}
        for pod in sorted(pods, key=name_of):
            if not pod_ip(pod, family) or pod_is_terminal(pod):
                continue
            ports = ports_of(service, pod)
            group = groups.setdefault(port_key(ports), PortGroup(ports))
            if always or self._nodes.cache.get("", node_name_of(pod)) is not None:
                group.endpoints.append(endpoint_of(service, pod, self._zone_of(pod), family))
        return list(groups.values())

    def _hint_zones(self, key: str, service: Document, groups: list[PortGroup], family: str, had_hints: bool) -> None:
        """Adds hints to the new endpoints if the Service has topology-mode Auto, and tells when that changes."""
        if not is_automatic(service):
            if had_hints:
                message = f"Topology Aware Hints has been disabled, addressType: {family}"
                self.recorder.event(service, "Warning", "TopologyAwareHintsDisabled", message)
            return
        ready = [endpoint for group in groups for endpoint in group.endpoints if endpoint["conditions"]["ready"]]
        try:
            zones = allocate([endpoint.get("zone", "") for endpoint in ready], self._nodes.cache.list())
        except NoHints as why:
            self._automatic.setdefault(key, False)
            self.recorder.event(service, "Warning", "TopologyAwareHintsDisabled", f"{why}, addressType: {family}")
            return
        self._automatic[key] = True
        for endpoint, zone in zip(ready, zones, strict=True):
            endpoint["hints"] = {"forZones": [{"name": zone}]}
        if not had_hints:
            message = f"Topology Aware Hints has been enabled, addressType: {family}"
            self.recorder.event(service, "Normal", "TopologyAwareHintsEnabled", message)

    def _zone_of(self, pod: Document) -> str:
        return labels_of(self._nodes.cache.get("", node_name_of(pod)) or {}).get(ZONE, "")


def _counted(service: Document, pods: list[Document], groups: list[PortGroup]) -> Reason:
    ready = sum(endpoint["conditions"]["ready"] for group in groups for endpoint in group.endpoints)
    selected = sum(not pod_is_terminal(pod) for pod in pods)
    return reasons.EndpointsCounted(selected, ready, bool(dig(service, "spec", "publishNotReadyAddresses")))


def endpoint_of(service: Mapping[str, Any], pod: Document, zone: str = "", family: str = IPV4) -> Document:
    """A Pod as an endpoint. A Pod that is being deleted is not ready, though it may still serve."""
    serving = pod_is_ready(pod)
    always = bool(dig(service, "spec", "publishNotReadyAddresses"))
    endpoint: Document = {
        "addresses": [pod_ip(pod, family)],
        "conditions": {
            "ready": always or (serving and not is_deleting(pod)), "serving": serving, "terminating": is_deleting(pod),
        },
        "targetRef": {"kind": "Pod", "namespace": namespace_of(pod), "name": name_of(pod), "uid": uid_of(pod)},
    }
    if node_name_of(pod):
        endpoint["nodeName"] = node_name_of(pod)
    if zone:
        endpoint["zone"] = zone
    return {**endpoint, **hostname_of(service, pod), **hints(service, endpoint)}


def services_of(slice_: Document) -> list[str]:
    """The key of a slice's Service: an index of the informer."""
    service = labels_of(slice_).get(SERVICE_NAME)
    return [f"{namespace_of(slice_)}/{service}"] if service else []
