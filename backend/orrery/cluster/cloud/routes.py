"""Routes in the cloud's network: packets to a Node's Pods go to its machine.

Every ten seconds, the controller compares all routes with all Nodes; it does not react to changes in between.
Source: Kubernetes, staging/src/k8s.io/cloud-provider/controllers/route.
"""

from __future__ import annotations

from orrery.cluster.cloud.client import CloudController
from orrery.controllers.controller import WORKERS
from orrery.controllers.nodes.node_ipam import cidrs_of
from orrery.kernel import SECOND, RpcError, localized
from orrery.machinery.objects import Document, find_condition, name_of, uid_of
from orrery.machinery.resources import NODES
from orrery.machinery.time import go_duration

PERIOD_NS = 10 * SECOND  # --route-reconciliation-period
_ALL = "all routes"  # a key that no Node can have
_CONDITION = "NetworkUnavailable"
_CREATED = {"status": "False", "reason": "RouteCreated", "message": "RouteController created a route"}
_MISSING = {"status": "True", "reason": "NoRouteCreated", "message": "RouteController failed to create a route"}


class RouteController(CloudController):
    """Keys are Nodes."""

    name = "route"
    compares = localized("each Node's Pod network vs. the cloud's routes")
    component = "route_controller"
    workers = WORKERS
    backoff_ns = (PERIOD_NS, PERIOD_NS)

    def start(self) -> None:
        super().start()
        self._nodes = self.informers.of(NODES)
        self.queue.add(_ALL)

    async def sync(self, key: str) -> None:
        if key == _ALL:
            await self._compare_all()
            return
        routes = await self.call("ListRoutes", node=key)
        node = self._nodes.cache.get("", key)
        wanted = cidrs_of(node or {})
        for cidr in routes:
            if cidr not in wanted:
                await self._delete(key, cidr)
        if node is not None and wanted:
            for cidr in (cidr for cidr in wanted if cidr not in routes):
                await self._create(node, cidr)
            await self._report(node, _CREATED)

    async def _compare_all(self) -> None:
        """Enqueues the Nodes whose route is wrong, missing or not reported."""
        self.queue.add_after(_ALL, PERIOD_NS)
        routes = await self.call("ListRoutes", quiet=True)
        for cidr, name in routes.items():
            if cidr not in cidrs_of(self._nodes.cache.get("", name) or {}):
                self.queue.add(name)
        for node in self._nodes.cache.list():
            if any(routes.get(cidr) != name_of(node) or not _has(node, _CREATED) for cidr in cidrs_of(node)):
                self.enqueue(node)

    async def _delete(self, name: str, cidr: str) -> None:
        await self.call("DeleteRoute", node=name, cidr=cidr)
        self.acted(
            name,
            observed=localized("the Node is gone"),
            difference=localized("its Pods no longer need a route"),
            actions=[localized("deleted the route")],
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
            observed=localized("there is no route to the node's Pods"),
            difference=localized("packets sent to those Pods are lost"),
            actions=[localized("created a route to {cidr}", cidr=cidr)],
        )

    async def _report(self, node: Document, state: dict[str, str]) -> None:
        if _has(node, state):
            return
        now = self.process.timestamp()
        condition = {"type": _CONDITION, **state, "lastTransitionTime": now, "lastHeartbeatTime": now}
        status = {"status": {"conditions": [condition]}}
        await self.api.patch(NODES, name_of(node), status, type="strategic", subresource="status")


def _has(node: Document, state: dict[str, str]) -> bool:
    return state.items() <= (find_condition(node, _CONDITION) or {}).items()
