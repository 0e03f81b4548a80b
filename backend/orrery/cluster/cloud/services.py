"""Services of type LoadBalancer get a load balancer of the cloud, and its address.

Source: Kubernetes, staging/src/k8s.io/cloud-provider/controllers/service.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import contextmanager

from orrery.cluster.cloud.client import CloudController
from orrery.controllers.controller import cached
from orrery.kernel import SECOND, RpcError, localized
from orrery.machinery.ip_families import service_families
from orrery.machinery.objects import (
    Document,
    annotations_of,
    dig,
    is_deleting,
    key_of,
    labels_of,
    name_of,
    namespace_of,
    uid_of,
)
from orrery.machinery.resources import NODES, SERVICES
from orrery.machinery.wire import StatusError

FINALIZER = "service.kubernetes.io/load-balancer-cleanup"
EXCLUDED = "node.kubernetes.io/exclude-from-external-load-balancers"
SCALED_DOWN = "ToBeDeletedByClusterAutoscaler"  # a taint
_NO_NODES = ("Warning", "UnAvailableLoadBalancer", "There are no available nodes for LoadBalancer")
_DELETED = ("Normal", "DeletedLoadBalancer", "Deleted load balancer")
_FALSE = ("0", "f", "F", "false", "False", "FALSE")
_NAMES_SHOWN = 20
# What concerns a Service's load balancer, each with the reason of the event about a change.
_SETTINGS = {
    "loadBalancerSourceRanges": "LoadBalancerSourceRanges", "ports": "", "sessionAffinity": "",
    "sessionAffinityConfig": "", "loadBalancerIP": "LoadbalancerIP", "externalIPs": "ExternalIP", "annotations": "",
    "uid": "UID", "externalTrafficPolicy": "ExternalTrafficPolicy", "healthCheckNodePort": "HealthCheckNodePort",
    "ipFamilies": "IPFamilies",
}


class _Failed(RpcError):
    """A step of a sync has failed; the message says which."""


@contextmanager
def _step(what: str) -> Iterator[None]:
    try:
        yield
    except (RpcError, StatusError) as error:
        raise _Failed(f"failed to {what}: {error}") from None


class ServiceController(CloudController):
    """Keys are Services."""

    name = "service"
    compares = localized("Services of type LoadBalancer vs. the cloud's load balancers")
    backoff_ns = (5 * SECOND, 300 * SECOND)

    def start(self) -> None:
        super().start()
        self._services = self.informers.of(SERVICES)
        self._nodes = self.informers.of(NODES)
        self._ensured: dict[str, Document] = {}  # what the cloud was asked for last
        self._known: dict[str, Document] = {}  # the Service at that time
        self._complete: dict[str, None] = {}  # those whose last sync has succeeded
        self._services.add_handlers(self._seen, self._service_updated, self._seen)
        self._nodes.add_handlers(self._node_changed, self._node_updated, self._node_changed)

    def _seen(self, service: Document) -> None:
        if _is_wanted(service) or _is_protected(service) or key_of(service) in self._ensured:
            self.enqueue(service)

    def _service_updated(self, old: Document, new: Document) -> None:
        """Other changes, such as the controller's own, must not cut short the delay after a failure."""
        change = _change(old, new)
        if change is not None and change[0]:
            self.recorder.event(new, "Normal", *change)
        if change is not None or not _is_wanted(new):
            self._seen(new)

    def _node_changed(self, *nodes: Document) -> None:
        for key in self._complete:
            self.queue.add(key)

    def _node_updated(self, old: Document, new: Document) -> None:
        if _is_excluded(old) != _is_excluded(new) or _provider_id(old) != _provider_id(new):
            self._node_changed()

    async def sync(self, key: str) -> None:
        service, known = cached(self._services.cache, key), self._known.get(key)
        if known is not None and (service is None or uid_of(known) != uid_of(service)):
            await self._clean_up(key, known)
        if service is None:
            return
        try:
            if _is_wanted(service):
                await self._ensure(key, service)
            elif _is_protected(service) or key in self._ensured:
                await self._remove(key, service)
        except _Failed as error:
            self.recorder.event(service, "Warning", "SyncLoadBalancerFailed", f"Error syncing load balancer: {error}")
            raise

    def _wanted(self, key: str, service: Document) -> Document:
        """What the cloud is asked for."""
        spec, nodes = service["spec"], sorted(filter(_takes_traffic, self._nodes.cache.list()), key=name_of)
        return {
            "name": _balancer_name(service), "service": key, "families": service_families(service),
            "ports": [port["port"] for port in spec.get("ports") or ()], "wantedIP": spec.get("loadBalancerIP") or "",
            "nodes": [*map(name_of, nodes)], "instances": [*map(_provider_id, nodes)],
            "healthPort": spec.get("healthCheckNodePort") if spec.get("externalTrafficPolicy") == "Local" else None,
        }

    async def _ensure(self, key: str, service: Document) -> None:
        before, wanted = self._ensured.get(key), self._wanted(key, service)
        is_same = key in self._complete and _change(self._known[key], service) is None
        if before and is_same and (wanted == before or await self._update_nodes(key, service, before, wanted)):
            return
        self._complete.pop(key, None)
        self.recorder.event(service, "Normal", "EnsuringLoadBalancer", "Ensuring load balancer")
        if not _is_protected(service):
            finalizers = [*(service["metadata"].get("finalizers") or ()), FINALIZER]
            with _step("add load balancer cleanup finalizer"):
                await self._patch(service, {"metadata": {"finalizers": finalizers}})
        if not wanted["nodes"]:
            self.recorder.event(service, *_NO_NODES)
        with _step("ensure load balancer"):
            answer = await self.call("EnsureLoadBalancer", **wanted)
        self._ensured[key], self._known[key] = wanted, service
        if before is None:
            self.acted(
                key,
                observed=localized("no load balancer"),
                difference=localized("the type is LoadBalancer"),
                actions=[localized("created a load balancer at {ip}", ip=", ".join(answer["ips"]))],
            )
        else:
            self._report_update(key, before, wanted)
        self.recorder.event(service, "Normal", "EnsuredLoadBalancer", "Ensured load balancer")
        await self._set_status(service, [{"ip": ip, "ipMode": "VIP"} for ip in answer["ips"]])
        self._complete[key] = None
        if self._wanted(key, service) != wanted:  # Nodes have changed meanwhile
            self.queue.add(key)

    async def _update_nodes(self, key: str, service: Document, before: Document, wanted: Document) -> bool:
        """Returns whether that has worked; otherwise the whole load balancer is ensured again."""
        names = wanted["nodes"]
        try:
            await self.call("EnsureLoadBalancer", **wanted)
        except RpcError as error:
            more = [f"<{len(names) - _NAMES_SHOWN} more>"] if len(names) > _NAMES_SHOWN else []
            message = (f"Error updating load balancer with new hosts {_go_list(names[:_NAMES_SHOWN] + more)} "
                       f"[node names limited, total number of nodes: {len(names)}], error: {error}")
            self.recorder.event(service, "Warning", "UpdateLoadBalancerFailed", message)
            return False
        self._ensured[key] = wanted
        self._report_update(key, before, wanted)
        if names:
            self.recorder.event(service, "Normal", "UpdatedLoadBalancer", "Updated load balancer with new hosts")
        else:
            self.recorder.event(service, *_NO_NODES)
        return True

    def _report_update(self, key: str, before: Document, wanted: Document) -> None:
        self.acted(
            key,
            observed=localized(
                "the current load balancer (nodes: {nodes}, ports: {ports})",
                nodes=len(before["nodes"]), ports=len(before["ports"]),
            ),
            difference=localized("the Service or the nodes have changed"),
            actions=[localized(
                "updated the load balancer (nodes: {nodes}, ports: {ports})",
                nodes=len(wanted["nodes"]), ports=len(wanted["ports"]),
            )],
        )

    async def _remove(self, key: str, service: Document) -> None:
        """The Service is being deleted, or has another type now."""
        self._complete.pop(key, None)
        with _step("check if load balancer exists before cleanup"):
            exists = await self.call("GetLoadBalancer", name=_balancer_name(service))
        if exists:
            with _step("delete load balancer"):
                await self._delete(key, service)
        self._forget(key)
        if not is_deleting(service):
            await self._set_status(service, None)
        if _is_protected(service):
            others = [each for each in service["metadata"]["finalizers"] if each != FINALIZER]
            with _step("remove load balancer cleanup finalizer"):
                await self._patch(service, {"metadata": {"finalizers": others or None}})
        self.recorder.event(service, *_DELETED)

    async def _clean_up(self, key: str, service: Document) -> None:
        """The Service is gone already, because somebody has removed its finalizer."""
        try:
            await self._delete(key, service)
        except RpcError as error:
            message = f"Error deleting load balancer: {error}"
            self.recorder.event(service, "Warning", "DeleteLoadBalancerFailed", message)
            raise
        self._forget(key)
        self.recorder.event(service, *_DELETED)

    def _forget(self, key: str) -> None:
        for known in (self._ensured, self._known, self._complete):
            known.pop(key, None)

    async def _delete(self, key: str, service: Document) -> None:
        self.recorder.event(service, "Normal", "DeletingLoadBalancer", "Deleting load balancer")
        await self.call("DeleteLoadBalancer", name=_balancer_name(service))
        self.acted(
            key,
            observed=localized("the Service was deleted or changed type"),
            difference=localized("it no longer needs a load balancer"),
            actions=[localized("deleted the load balancer")],
        )

    async def _set_status(self, service: Document, ingress: list[Document] | None) -> None:
        if dig(service, "status", "loadBalancer", "ingress") != ingress:
            with _step("update load balancer status"):
                await self._patch(service, {"status": {"loadBalancer": {"ingress": ingress}}}, "status")

    async def _patch(self, service: Document, patch: Document, subresource: str = "") -> None:
        await self.api.patch(SERVICES, name_of(service), patch, namespace_of(service), subresource=subresource)


def _has_type(service: Document) -> bool:
    return dig(service, "spec", "type") == "LoadBalancer" and not dig(service, "spec", "loadBalancerClass")


def _is_wanted(service: Document) -> bool:
    return _has_type(service) and not is_deleting(service)


def _is_protected(service: Document) -> bool:
    return FINALIZER in (service["metadata"].get("finalizers") or ())


def _balancer_name(service: Document) -> str:
    return f"a{uid_of(service).replace('-', '')}"[:32]


def _provider_id(node: Document) -> str:
    return str(dig(node, "spec", "providerID", default=""))


def _is_excluded(node: Document) -> bool:
    return labels_of(node).get(EXCLUDED, "false") not in _FALSE


def _takes_traffic(node: Document) -> bool:
    is_leaving = any(taint.get("key") == SCALED_DOWN for taint in dig(node, "spec", "taints", default=()))
    return not _is_excluded(node) and not is_deleting(node) and not is_leaving


def _go_list(items: Iterable[str] | None) -> str:
    return f"[{' '.join(items or ())}]"


def _change(old: Document, new: Document) -> tuple[str, str] | None:
    """The first change that concerns a load balancer, if there is one: the reason and the message of its event. Both
    are empty if it has no event."""
    if _has_type(old) != _has_type(new):
        return "Type", f"{old['spec'].get('type')} -> {new['spec'].get('type')}"
    if not _has_type(new):
        return None
    was, now = ({**one["spec"], "annotations": annotations_of(one), "uid": uid_of(one)} for one in (old, new))
    field = next((one for one in _SETTINGS if was.get(one) != now.get(one)), "")
    if not field:
        return None
    before, after, reason = was.get(field), now.get(field), _SETTINGS[field]
    if not reason:
        return "", ""
    if field == "loadBalancerSourceRanges":
        return reason, f"{_go_list(before)} -> {_go_list(after)}"
    if field in ("externalIPs", "ipFamilies"):
        before, after = before or [], after or []
        if len(before) != len(after):
            return reason, f"Count: {len(before)} -> {len(after)}"
        return reason, f"Added: {next((b for a, b in zip(before, after, strict=True) if a != b), '')}"
    unset = 0 if field == "healthCheckNodePort" else ""
    return reason, f"{before or unset} -> {after or unset}"
