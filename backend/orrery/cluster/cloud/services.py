"""Services of type LoadBalancer get a load balancer of the cloud, and its address.

Source: Kubernetes, staging/src/k8s.io/cloud-provider/controllers/service.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from orrery.cluster.cloud.client import CloudController
from orrery.controllers.controller import cached
from orrery.kernel import RpcError, localized
from orrery.machinery.objects import annotations_of, dig, is_deleting, key_of, labels_of, name_of, namespace_of, uid_of
from orrery.machinery.resources import NODES, SERVICES

FINALIZER = "service.kubernetes.io/load-balancer-cleanup"
EXCLUDED = "node.kubernetes.io/exclude-from-external-load-balancers"
SCALED_DOWN = "ToBeDeletedByClusterAutoscaler"  # a taint
_NO_NODES = ("Warning", "UnAvailableLoadBalancer", "There are no available nodes for LoadBalancer")
# The fields of a Service that concern its load balancer, each with the reason of the event about a change.
_SETTINGS = {
    "loadBalancerSourceRanges": "LoadBalancerSourceRanges", "ports": "", "sessionAffinity": "",
    "sessionAffinityConfig": "", "loadBalancerIP": "LoadbalancerIP", "externalIPs": "ExternalIP",
    "externalTrafficPolicy": "ExternalTrafficPolicy", "healthCheckNodePort": "HealthCheckNodePort",
    "ipFamilies": "IPFamilies",
}  # fmt: skip

Document = dict[str, Any]


class ServiceController(CloudController):
    """Keys are Services."""

    name = "service"
    compares = localized(
        "Services of type LoadBalancer with the cloud's load balancers",
        "LoadBalancer 타입 서비스와 클라우드의 로드 밸런서",
    )

    def start(self) -> None:
        super().start()
        self._services = self.informers.of(SERVICES)
        self._nodes = self.informers.of(NODES)
        self._ensured: dict[str, Document] = {}  # what the cloud was asked for last
        self._settings: dict[str, list[Any]] = {}  # those of the Service at that time
        self._services.add_handlers(self._seen, self._service_updated, self._seen)
        self._nodes.add_handlers(self._node_changed, self._node_updated, self._node_changed)

    def _seen(self, service: Document) -> None:
        if _is_wanted(service) or _is_protected(service) or key_of(service) in self._ensured:
            self.enqueue(service)

    def _service_updated(self, old: Document, new: Document) -> None:
        if change := _change(old, new):
            self.recorder.event(new, "Normal", *change)
        self._seen(new)

    def _node_changed(self, *nodes: Document) -> None:
        for key in self._ensured:
            self.queue.add(key)

    def _node_updated(self, old: Document, new: Document) -> None:
        if (EXCLUDED in labels_of(old)) != (EXCLUDED in labels_of(new)):
            self._node_changed()

    async def sync(self, key: str) -> None:
        service, before = cached(self._services.cache, key), self._ensured.get(key)
        if before is not None and (service is None or before["name"] != _balancer_name(service)):
            await self._delete(key, before["name"])  # somebody has removed the finalizer
        if service is None:
            return
        if _is_wanted(service):
            await self._ensure(key, service)
        elif _is_protected(service) or key in self._ensured:
            await self._remove(key, service)

    async def _ensure(self, key: str, service: Document) -> None:
        spec, before = service["spec"], self._ensured.get(key)
        local = spec.get("externalTrafficPolicy") == "Local"
        wanted: Document = {
            "name": _balancer_name(service), "service": key,
            "ports": [port["port"] for port in spec.get("ports") or ()], "wantedIP": spec.get("loadBalancerIP") or "",
            "nodes": sorted(name_of(node) for node in self._nodes.cache.list() if _takes_traffic(node)),
            "healthPort": spec.get("healthCheckNodePort") if local else None,
        }  # fmt: skip
        settings = [annotations_of(service), *(spec.get(field) for field in _SETTINGS)]
        if before is not None and settings == self._settings.get(key):
            if wanted != before:
                await self._update_nodes(key, service, before, wanted)
            return
        if not _is_protected(service):
            finalizers = [*(service["metadata"].get("finalizers") or ()), FINALIZER]
            await self._patch(service, {"metadata": {"finalizers": finalizers}})
        self.recorder.event(service, "Normal", "EnsuringLoadBalancer", "Ensuring load balancer")
        if not wanted["nodes"]:
            self.recorder.event(service, *_NO_NODES)
        try:
            answer = await self.call("EnsureLoadBalancer", **wanted)
        except RpcError as error:
            self._sync_failed(service, f"failed to ensure load balancer: {error}")
            raise
        self._ensured[key] = wanted
        self._settings.pop(key, None)
        if before is None:
            self.acted(
                key,
                observed=localized("no load balancer", "로드 밸런서가 없음"),
                difference=localized("the type is LoadBalancer", "유형이 LoadBalancer임"),
                actions=[localized("created one at {ip}", "{ip}에 생성", ip=answer["ip"])],
            )
        else:
            self._report_update(key, before, wanted)
        ingress = [{"ip": answer["ip"], "ipMode": "VIP"}]
        if dig(service, "status", "loadBalancer", "ingress") != ingress:
            await self._patch(service, {"status": {"loadBalancer": {"ingress": ingress}}}, "status")
        self._settings[key] = settings  # only now, so that a failed write of the status is repeated
        self.recorder.event(service, "Normal", "EnsuredLoadBalancer", "Ensured load balancer")

    async def _update_nodes(self, key: str, service: Document, before: Document, wanted: Document) -> None:
        try:
            await self.call("EnsureLoadBalancer", **wanted)
        except RpcError as error:
            message = f"Error updating load balancer with new hosts {_go_list(wanted['nodes'])}: {error}"
            self.recorder.event(service, "Warning", "UpdateLoadBalancerFailed", message)
            raise
        self._ensured[key] = wanted
        self._report_update(key, before, wanted)
        if wanted["nodes"]:
            self.recorder.event(service, "Normal", "UpdatedLoadBalancer", "Updated load balancer with new hosts")
        else:
            self.recorder.event(service, *_NO_NODES)

    def _sync_failed(self, service: Document, problem: str) -> None:
        self.recorder.event(service, "Warning", "SyncLoadBalancerFailed", f"Error syncing load balancer: {problem}")

    def _report_update(self, key: str, before: Document, wanted: Document) -> None:
        self.acted(
            key,
            observed=localized(
                "its load balancer has nodes: {nodes}, ports: {ports}", "로드 밸런서의 노드 {nodes}개, 포트 {ports}개",
                nodes=len(before["nodes"]), ports=len(before["ports"]),
            ),
            difference=localized("the Service or the nodes have changed", "서비스나 노드가 바뀜"),
            actions=[localized(
                "updated it to nodes: {nodes}, ports: {ports}", "노드 {nodes}개, 포트 {ports}개로 갱신",
                nodes=len(wanted["nodes"]), ports=len(wanted["ports"]),
            )],
        )  # fmt: skip

    async def _remove(self, key: str, service: Document) -> None:
        """The Service is being deleted, or has another type now."""
        self.recorder.event(service, "Normal", "DeletingLoadBalancer", "Deleting load balancer")
        try:
            await self._delete(key, _balancer_name(service))
        except RpcError as error:
            self._sync_failed(service, f"failed to delete load balancer: {error}")
            raise
        self.recorder.event(service, "Normal", "DeletedLoadBalancer", "Deleted load balancer")
        if not is_deleting(service):
            await self._patch(service, {"status": {"loadBalancer": None}}, "status")
        others = [each for each in service["metadata"].get("finalizers") or () if each != FINALIZER]
        await self._patch(service, {"metadata": {"finalizers": others or None}})

    async def _delete(self, key: str, name: str) -> None:
        await self.call("DeleteLoadBalancer", name=name)
        self._ensured.pop(key, None)
        self._settings.pop(key, None)
        self.acted(
            key,
            observed=localized("the Service is deleted or has another type", "서비스가 삭제되거나 유형이 바뀜"),
            difference=localized("it needs no load balancer any more", "로드 밸런서가 더는 필요 없음"),
            actions=[localized("deleted the load balancer", "로드 밸런서 삭제")],
        )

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


def _takes_traffic(node: Document) -> bool:
    is_leaving = any(taint.get("key") == SCALED_DOWN for taint in dig(node, "spec", "taints", default=()))
    return EXCLUDED not in labels_of(node) and not is_deleting(node) and not is_leaving


def _go_list(items: Iterable[str] | None) -> str:
    return f"[{' '.join(items or ())}]"


def _change(old: Document, new: Document) -> tuple[str, str] | None:
    """The reason and the message of the event about the first change that concerns a load balancer, if it has one."""
    if _has_type(old) != _has_type(new):
        return "Type", f"{old['spec'].get('type')} -> {new['spec'].get('type')}"
    if not _has_type(new):
        return None
    field = next((one for one in _SETTINGS if old["spec"].get(one) != new["spec"].get(one)), "")
    before, after, reason = old["spec"].get(field), new["spec"].get(field), _SETTINGS.get(field)
    if not reason:
        return None
    if field == "loadBalancerSourceRanges":
        return reason, f"{_go_list(before)} -> {_go_list(after)}"
    if field in ("externalIPs", "ipFamilies"):
        before, after = before or [], after or []
        if len(before) != len(after):
            return reason, f"Count: {len(before)} -> {len(after)}"
        return reason, f"Added: {next((b for a, b in zip(before, after, strict=True) if a != b), '')}"
    return reason, f"{before or ''} -> {after or ''}"
