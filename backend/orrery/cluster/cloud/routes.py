"""Routes in the cloud's network: packets to a Node's Pods go to its machine.

Kubernetes compares all routes with all Nodes every ten seconds. This controller does it when it starts, when a Node
changes, and ten seconds after a failure, so that an idle cluster stays quiet.
Source: Kubernetes, staging/src/k8s.io/cloud-provider/controllers/route.
"""

from __future__ import annotations

from typing import Any

from orrery.cluster.cloud.client import CloudController
from orrery.controllers.controller import WORKERS
from orrery.kernel import SECOND, RpcError, localized
from orrery.machinery.objects import dig, find_condition, name_of, uid_of
from orrery.machinery.resources import NODES
from orrery.machinery.time import go_duration

PERIOD_NS = 10 * SECOND  # --route-reconciliation-period
_ALL = "all routes"  # a key that no Node can have
_CONDITION = "NetworkUnavailable"
_CREATED = {"status": "False", "reason": "RouteCreated", "message": "RouteController created a route"}
_MISSING = {"status": "True", "reason": "NoRouteCreated", "message": "RouteController failed to create a route"}

Document = dict[str, Any]


class RouteController(CloudController):
    """Keys are Nodes."""

    name = "route"
    compares = localized("the Pod networks of Nodes with the cloud's routes", "노드의 Pod 네트워크와 클라우드의 라우트")
    component = "route_controller"
    workers = WORKERS
    backoff_ns = (PERIOD_NS, PERIOD_NS)

    def start(self) -> None:
        super().start()
        self._nodes = self.informers.of(NODES)
        self._nodes.add_handlers(self.enqueue, self._updated, self.enqueue)
        self.queue.add(_ALL)

    def _updated(self, old: Document, new: Document) -> None:
        is_overwritten = _has(old, _CREATED) and not _has(new, _CREATED)
        if is_overwritten or (uid_of(old), _cidr(old)) != (uid_of(new), _cidr(new)):
            self.enqueue(new)

    async def sync(self, key: str) -> None:
        if key == _ALL:  # Nodes may have been deleted while no manager ran
            for name in (await self.call("ListRoutes")).values():
                if self._nodes.cache.get("", name) is None:
                    self.queue.add(name)
            return
        routes = await self.call("ListRoutes", node=key)
        node = self._nodes.cache.get("", key)
        wanted = _cidr(node)
        for cidr in routes:
            if cidr != wanted:
                await self._delete(key, cidr)
        if node is not None and wanted:
            if wanted not in routes:
                await self._create(node, wanted)
            await self._report(node, _CREATED)

    async def _delete(self, name: str, cidr: str) -> None:
        await self.call("DeleteRoute", node=name, cidr=cidr)
        self.acted(
            name,
            observed=localized("the Node is gone", "노드가 없어짐"),
            difference=localized("its Pods need no route any more", "그 Pod로 가는 경로가 더는 필요 없음"),
            actions=[localized("deleted the route", "경로 삭제")],
        )

    async def _create(self, node: Document, cidr: str) -> None:
        name, begun_ns = name_of(node), self.process.now_ns
        try:
            await self.call("CreateRoute", node=name, cidr=cidr)
        except RpcError as error:
            took = go_duration(self.process.now_ns - begun_ns)
            message = f"Could not create route {uid_of(node)} {cidr} for node {name} after {took}: {error}"
            self.node_event(node, "Warning", "FailedToCreateRoute", message)
            await self._report(node, _MISSING)
            raise
        self.acted(
            name,
            observed=localized("no route to its Pods", "Pod로 가는 경로가 없음"),
            difference=localized("packets to them get lost", "Pod로 가는 패킷이 유실됨"),
            actions=[localized("created a route to {cidr}", "{cidr} 경로 생성", cidr=cidr)],
        )

    async def _report(self, node: Document, state: dict[str, str]) -> None:
        if _has(node, state):
            return
        now = self.process.timestamp()
        condition = {"type": _CONDITION, **state, "lastTransitionTime": now, "lastHeartbeatTime": now}
        status = {"status": {"conditions": [condition]}}
        await self.api.patch(NODES, name_of(node), status, type="strategic", subresource="status")


def _cidr(node: Document | None) -> str:
    return str(dig(node, "spec", "podCIDR", default=""))


def _has(node: Document, state: dict[str, str]) -> bool:
    return state.items() <= (find_condition(node, _CONDITION) or {}).items()
