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
from orrery.kernel import MINUTE, SECOND, RpcError, RpcFailure, localized
from orrery.machinery.objects import Document, condition_is_true, dig, labels_of, name_of
from orrery.machinery.resources import NODES
from orrery.machinery.wire import StatusError

UNINITIALIZED = {"key": "node.cloudprovider.kubernetes.io/uninitialized", "value": "true", "effect": "NoSchedule"}
"""The taint of a Node that the cloud has not confirmed yet (kubelet --cloud-provider=external)."""

SHUTDOWN = {"key": "node.cloudprovider.kubernetes.io/shutdown", "effect": "NoSchedule"}
MONITOR_NS = 5 * SECOND  # --node-monitor-period
ADDRESSES_NS = 5 * MINUTE  # --node-status-update-frequency

# What the cloud says about a machine, with its old label and its current one. If they differ, the old one counts.
_LABELS = {
    "type": ("beta.kubernetes.io/instance-type", "node.kubernetes.io/instance-type"),
    "region": ("failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region"),
    "zone": ("failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone"),
}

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


def _is_new(node: Mapping[str, Any]) -> bool:
    return _without(_taints(node), UNINITIALIZED) != _taints(node)


def _wrong_labels(node: Mapping[str, Any]) -> dict[str, str]:
    """The labels that differ from their old forms, with the right values."""
    labels = labels_of(node)
    return {new: labels[old] for old, new in _LABELS.values() if old in labels and labels.get(new) != labels[old]}


def _addresses(node: Mapping[str, Any]) -> list[Document]:
    return list(dig(node, "status", "addresses", default=()))


def _machine_of(node: Mapping[str, Any]) -> Document:
    """How the cloud finds a Node's machine: by ``providerID``, or by the name if there is none."""
    return {"name": name_of(node), "id": dig(node, "spec", "providerID", default="")}


class CloudNodeController(CloudController):
    """Keys are Nodes with the taint ``uninitialized``, and those whose labels or addresses were changed.

    Kubernetes compares the addresses of all Nodes every five minutes; this controller only those that have changed."""

    name = "cloud-node"
    compares = localized("each new Node vs. its machine in the cloud")

    def start(self) -> None:
        super().start()
        self._due_ns: dict[str, int] = {}  # when a Node's addresses are compared with the cloud's
        self._nodes = self.informers.of(NODES)
        self._nodes.add_handlers(self._seen, self._updated)

    def _seen(self, node: Document) -> None:
        if _is_new(node) or _wrong_labels(node):
            self.enqueue(node)

    def _updated(self, old: Document, new: Document) -> None:
        self._seen(new)
        if _addresses(old) != _addresses(new) and not _is_new(new):
            now_ns = self.process.now_ns
            self._due_ns.setdefault(name_of(new), now_ns + ADDRESSES_NS - now_ns % ADDRESSES_NS)
            self.enqueue(new)

    async def sync(self, key: str) -> None:
        node = self._nodes.cache.get("", key)
        if node is None:
            self._due_ns.pop(key, None)
        elif _is_new(node):
            await self._initialize(node)
        elif labels := _wrong_labels(node):
            await self.api.patch(NODES, key, {"metadata": {"labels": labels}})
            self.queue.add(key)  # its addresses may be due as well
        elif self._due_ns.get(key, 0) > self.process.now_ns:
            self.queue.add_after(key, self._due_ns[key] - self.process.now_ns)
        elif self._due_ns.pop(key, 0):
            try:
                await self._set_addresses(node, await self.call("DescribeInstance", **_machine_of(node)))
            except (RpcError, StatusError):
                self._due_ns[key] = self.process.now_ns + ADDRESSES_NS
                raise

    async def _initialize(self, node: Document) -> None:
        machine = await self.call("DescribeInstance", **_machine_of(node))
        self.acted(
            name_of(node),
            observed=localized("a new Node"),
            difference=localized("the Node's zone and addresses are missing"),
            actions=[localized("set zone {zone}", zone=machine["zone"])],
        )
        node = await self._set_addresses(node, machine)
        labels = {label: machine[field] for field, both in _LABELS.items() for label in both}
        await set_taints(self.api, node, _without(_taints(node), UNINITIALIZED), labels, providerID=machine["id"])
        self.node_event(node, "Normal", "Synced", "Node synced successfully")

    async def _set_addresses(self, node: Document, machine: Document) -> Document:
        addresses = [
            *({"type": "InternalIP", "address": ip} for ip in machine["ips"]),
            {"type": "ExternalIP", "address": machine["externalIP"]}, {"type": "Hostname", "address": machine["name"]},
        ]
        if addresses == _addresses(node):
            return node
        return await self.api.patch(NODES, name_of(node), {"status": {"addresses": addresses}}, subresource="status")


class CloudNodeLifecycleController(CloudController):
    """Keys are Nodes that are not ready: it asks the cloud whether their machines still exist."""

    name = "cloud-node-lifecycle"
    backoff_ns = (MONITOR_NS, MONITOR_NS)
    compares = localized("unready Nodes vs. the state of their machines")

    def start(self) -> None:
        super().start()
        self._nodes = self.informers.of(NODES)
        self._nodes.add_handlers(self._seen, lambda _, new: self._seen(new))

    def _seen(self, node: Document) -> None:
        if not condition_is_true(node, "Ready") or _without(_taints(node), SHUTDOWN) != _taints(node):
            self.enqueue(node)

    async def sync(self, key: str) -> None:
        node = self._nodes.cache.get("", key)
        if node is None:
            return
        taints = _without(_taints(node), SHUTDOWN)
        if condition_is_true(node, "Ready"):
            if taints != _taints(node):
                await set_taints(self.api, node, taints)
            return
        try:  # it asks every few seconds during a whole outage, so the page treats the question like a heartbeat
            machine = await self.call("DescribeInstance", quiet=True, **_machine_of(node))
        except RpcFailure as error:
            if error.code != NOT_FOUND:
                raise
            await self._delete(node)
            return
        if machine["state"] == "stopped" and taints == _taints(node):
            await set_taints(self.api, node, [*taints, SHUTDOWN])
            self.acted(
                key,
                observed=localized("the cloud reports that the machine is stopped"),
                difference=localized("the Node lacks the matching taint"),
                actions=[localized("added the taint {taint}", taint=SHUTDOWN["key"])],
            )
        self.queue.add_after(key, MONITOR_NS)

    async def _delete(self, node: Document) -> None:
        name = name_of(node)
        self.acted(
            name,
            observed=localized("the machine does not exist"),
            difference=localized("a Node cannot exist without a machine"),
            actions=[localized("deleted the Node")],
        )
        message = f"Deleting node {name} because it does not exist in the cloud provider"
        self.node_event(node, "Normal", "DeletingNode", message)
        try:
            await self.api.delete(NODES, name)
        except (StatusError, RpcError) as error:
            self.node_event(node, "Warning", "DeletingNodeFailed", f"Failed deleting node {name}: {error}")
            raise
