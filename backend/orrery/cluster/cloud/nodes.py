"""Nodes and their machines: a new Node gets its zone and addresses, and the Node of a deleted machine is deleted.

Source: Kubernetes, staging/src/k8s.io/cloud-provider/controllers/node and nodelifecycle.
"""

from __future__ import annotations

from collections.abc import Mapping
from types import MappingProxyType
from typing import Any

from orrery.client import ApiClient
from orrery.cluster.cloud.client import CloudController
from orrery.cluster.cloud.provider import NOT_FOUND
from orrery.kernel import SECOND, RpcFailure, localized
from orrery.machinery.objects import condition_is_true, dig, name_of, uid_of
from orrery.machinery.resources import NODES

UNINITIALIZED = {"key": "node.cloudprovider.kubernetes.io/uninitialized", "value": "true", "effect": "NoSchedule"}
"""The taint of a Node that the cloud has not confirmed yet (kubelet --cloud-provider=external)."""

SHUTDOWN = {"key": "node.cloudprovider.kubernetes.io/shutdown", "effect": "NoSchedule"}
MONITOR_NS = 5 * SECOND  # --node-monitor-period

Document = dict[str, Any]
_NOTHING: Mapping[str, str] = MappingProxyType({})


def _taints(node: Mapping[str, Any]) -> list[Document]:
    return list(dig(node, "spec", "taints") or ())


def _without(taints: list[Document], taint: Document) -> list[Document]:
    return [each for each in taints if each.get("key") != taint["key"]]


async def set_taints(
    api: ApiClient, node: Document, taints: list[Document], labels: Mapping[str, str] = _NOTHING, **spec: str
) -> None:
    """Replaces the Node's taints, and sets labels and fields of its spec. If the Node has changed since it was read,
    this fails: a taint that another controller has added must not be lost."""
    metadata = {"resourceVersion": node["metadata"]["resourceVersion"], **({"labels": dict(labels)} if labels else {})}
    await api.patch(NODES, name_of(node), {"metadata": metadata, "spec": {**spec, "taints": taints or None}})


def _reference(node: Mapping[str, Any]) -> Document:
    return {"kind": "Node", "apiVersion": "v1", "name": name_of(node), "uid": uid_of(node)}


class CloudNodeController(CloudController):
    """Keys are Nodes with the taint ``uninitialized``."""

    name = "cloud-node"
    compares = localized("each new Node with its machine in the cloud", "새 노드와 클라우드에 있는 그 머신")

    def start(self) -> None:
        super().start()
        self._nodes = self.informers.of(NODES)
        self._nodes.add_handlers(self.enqueue, lambda _, new: self.enqueue(new))

    def enqueue(self, obj: Mapping[str, Any]) -> None:
        if _without(_taints(obj), UNINITIALIZED) != _taints(obj):
            super().enqueue(obj)

    async def sync(self, key: str) -> None:
        node = self._nodes.cache.get("", key)
        if node is None or _without(_taints(node), UNINITIALIZED) == _taints(node):
            return
        machine = await self.call("DescribeInstance", name=key)
        self.acted(
            key,
            observed=localized("a new Node", "새 노드"),
            difference=localized("its zone and addresses are missing", "존과 주소가 없음"),
            actions=[localized("set zone {zone}", "존 {zone} 설정", zone=machine["zone"])],
        )
        addresses = [
            {"type": "InternalIP", "address": machine["ip"]}, {"type": "ExternalIP", "address": machine["externalIP"]},
            {"type": "Hostname", "address": key},
        ]  # fmt: skip
        node = await self.api.patch(
            NODES, key, {"status": {"addresses": addresses}}, type="strategic", subresource="status"
        )
        labels = {
            "node.kubernetes.io/instance-type": machine["type"], "topology.kubernetes.io/region": machine["region"],
            "topology.kubernetes.io/zone": machine["zone"],
        }  # fmt: skip
        await set_taints(
            self.api, node, _without(_taints(node), UNINITIALIZED), labels, providerID=machine["id"]
        )
        self.recorder.event(_reference(node), "Normal", "Synced", "Node synced successfully")


class CloudNodeLifecycleController(CloudController):
    """Keys are Nodes that are not ready: it asks the cloud whether their machines still exist."""

    name = "cloud-node-lifecycle"
    compares = localized(
        "each Node that is not ready with the state of its machine", "준비되지 않은 노드와 그 머신의 상태"
    )

    def start(self) -> None:
        super().start()
        self._nodes = self.informers.of(NODES)
        self._nodes.add_handlers(self._seen, lambda _, new: self._seen(new))

    def _seen(self, node: Document) -> None:
        if not condition_is_true(node, "Ready") or _without(_taints(node), SHUTDOWN) != _taints(node):
            self.enqueue(node)

    async def sync(self, key: str) -> None:
        node = self._nodes.cache.get("", key)
        if node is None or not dig(node, "spec", "providerID"):
            return
        taints = _without(_taints(node), SHUTDOWN)
        if condition_is_true(node, "Ready"):
            if taints != _taints(node):
                await set_taints(self.api, node, taints)
            return
        try:  # it asks every few seconds during a whole outage, so the page treats the question like a heartbeat
            machine = await self.call("DescribeInstance", quiet=True, name=key)
        except RpcFailure as error:
            if error.code != NOT_FOUND:
                raise
            await self._delete(node)
            return
        if machine["state"] == "stopped" and taints == _taints(node):
            await set_taints(self.api, node, [*taints, SHUTDOWN])
            self.acted(
                key,
                observed=localized("the cloud says that the machine is stopped", "클라우드에서 머신이 중지됨"),
                difference=localized("the Node has no taint for that", "노드에 해당 테인트가 없음"),
                actions=[localized("added the taint {taint}", "{taint} 테인트 추가", taint=SHUTDOWN["key"])],
            )
        self.queue.add_after(key, MONITOR_NS)

    async def _delete(self, node: Document) -> None:
        name = name_of(node)
        self.acted(
            name,
            observed=localized("the machine does not exist", "머신이 없음"),
            difference=localized("a Node needs one", "노드에는 머신이 필요함"),
            actions=[localized("deleted the Node", "노드 삭제")],
        )
        message = f"Deleting node {name} because it does not exist in the cloud provider"
        self.recorder.event(_reference(node), "Normal", "DeletingNode", message)
        await self.api.delete(NODES, name)
