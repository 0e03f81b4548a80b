"""Routes in the cloud's network: packets to a Node's Pods go to its machine.

Source: Kubernetes, staging/src/k8s.io/cloud-provider/controllers/route.
"""

from __future__ import annotations

from typing import Any

from orrery.cluster.cloud.client import CloudController
from orrery.kernel import localized
from orrery.machinery.objects import dig, find_condition
from orrery.machinery.resources import NODES


class RouteController(CloudController):
    """Keys are Nodes."""

    name = "route"
    compares = localized("the Pod networks of Nodes with the cloud's routes", "노드의 Pod 네트워크와 클라우드의 라우트")

    def start(self) -> None:
        super().start()
        self._nodes = self.informers.of(NODES)
        self._nodes.add_handlers(self.enqueue, lambda _, new: self._updated(new), self.enqueue)

    def _updated(self, node: dict[str, Any]) -> None:
        if find_condition(node, "NetworkUnavailable") is None:
            self.enqueue(node)

    async def sync(self, key: str) -> None:
        node = self._nodes.cache.get("", key)
        if node is None:
            await self.call("DeleteRoute", node=key)
            self.acted(
                key,
                observed=localized("the Node is gone", "노드가 없어짐"),
                difference=localized("its Pods need no route any more", "그 Pod로 가는 경로가 더는 필요 없음"),
                actions=[localized("deleted the route", "경로 삭제")],
            )
            return
        cidr = dig(node, "spec", "podCIDR")
        if not cidr or find_condition(node, "NetworkUnavailable") is not None:
            return
        await self.call("CreateRoute", node=key, cidr=cidr)
        self.acted(
            key,
            observed=localized("no route to its Pods", "Pod로 가는 경로가 없음"),
            difference=localized("packets to them get lost", "Pod로 가는 패킷이 유실됨"),
            actions=[localized("created a route to {cidr}", "{cidr} 경로 생성", cidr=cidr)],
        )
        now = self.process.timestamp()
        condition = {
            "type": "NetworkUnavailable", "status": "False", "reason": "RouteCreated",
            "message": "RouteController created a route", "lastTransitionTime": now, "lastHeartbeatTime": now,
        }  # fmt: skip
        status = {"status": {"conditions": [condition]}}
        await self.api.patch(NODES, key, status, type="strategic", subresource="status")
