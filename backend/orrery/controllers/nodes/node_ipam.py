"""Allocates a part of the Pod network to every Node; with dual-stack one of each family.

A Node that registers with a part (its kubelet was configured so) keeps it. The search continues behind the part that
was allocated last, so that a freed one is not reused at once. If none is free, the Node waits until another Node is
deleted. Without --cluster-cidr nothing is allocated.

Source: Kubernetes, pkg/controller/nodeipam/ipam (range_allocator.go, cidrset/cidr_set.go).
"""

from __future__ import annotations

from collections.abc import Iterable
from ipaddress import IPv4Network, IPv6Network, ip_network

from orrery.controllers.controller import Controller
from orrery.kernel import localized
from orrery.machinery.objects import Document, dig, is_deleting, name_of, uid_of
from orrery.machinery.resources import NODES

Network = IPv4Network | IPv6Network


class NodeIpamController(Controller):
    """Keys are Nodes. ``_given`` holds, by Node, allocations that are not in the cache yet, including those whose write
    may have failed."""

    name = "node-ipam"
    compares = localized("Nodes vs. their assigned Pod networks")
    account = "node-controller"
    component = "cidrAllocator"
    workers = 1

    def start(self) -> None:
        self._nodes = self.informers.of(NODES)
        self._given: dict[str, list[str]] = {}
        self._next: dict[Network, int] = {}
        if self.config.cluster_cidr:
            self._nodes.add_handlers(self.enqueue, self._updated, self._deleted)

    def _updated(self, _: Document, new: Document) -> None:
        if name_of(new) in self._given:
            self.enqueue(new)

    def _deleted(self, node: Document) -> None:
        """The Node's Pod CIDR is free again: a waiting Node may get it."""
        self.enqueue(node)
        for other in self._nodes.cache.list():
            if not cidrs_of(other):
                self.enqueue(other)

    async def sync(self, key: str) -> None:
        node = self._nodes.cache.get("", key)
        if node is None or cidrs_of(node):
            self._given.pop(key, None)
            return
        if is_deleting(node):
            return
        cidrs = self._given.get(key) or self._choose()
        if not cidrs:
            reference = {"kind": "Node", "apiVersion": "v1", "name": key, "uid": uid_of(node)}
            message = f"Node {key} status is now: CIDRNotAvailable"
            self.recorder.event(reference, "Normal", "CIDRNotAvailable", message)
            return
        self._given[key] = cidrs
        self.acted(
            key,
            observed=localized("no Pod network"),
            difference=localized("each Node needs one"),
            actions=[localized("allocated {cidr}", cidr=", ".join(cidrs))],
        )
        patch = {"metadata": {"uid": uid_of(node)}, "spec": {"podCIDR": cidrs[0], "podCIDRs": cidrs}}
        await self.api.patch(NODES, key, patch, type="strategic")

    def _choose(self) -> list[str]:
        """A free part of each network, outside those of Services; none if one network is full."""
        config, chosen = self.config, list[str]()
        taken = [cidr for cidrs in (*map(cidrs_of, self._nodes.cache.list()), *self._given.values()) for cidr in cidrs]
        for cluster in map(ip_network, config.cluster_cidr.split(",")):
            mask = config.node_cidr_mask_size if cluster.version == 4 else config.node_cidr_mask_size_ipv6
            index = next_free(cluster, mask, [*taken, *config.service_cidr.split(",")], self._next.get(cluster, 0))
            if index is None:
                return []
            self._next[cluster] = index + 1
            chosen.append(str(part(cluster, mask, index)))
        return chosen


def cidrs_of(node: Document) -> list[str]:
    """The parts of the Pod network that a Node has."""
    cidrs: list[str] = dig(node, "spec", "podCIDRs", default=[])
    alone = dig(node, "spec", "podCIDR")
    return cidrs or ([alone] if alone else [])


def part(cluster: Network, mask: int, index: int) -> Network:
    """The part of this number, each with the prefix length ``mask``."""
    return type(cluster)((int(cluster.network_address) + (index << (cluster.max_prefixlen - mask)), mask))


def next_free(cluster: Network, mask: int, taken: Iterable[str], begin: int) -> int | None:
    """The number of the first free part from ``begin`` on, wrapping around; None if there is none.

    Taken parts may have any size, lie outside the cluster's network, or be of the other family.
    """
    count = 1 << max(0, mask - cluster.prefixlen)
    used: dict[int, None] = {}
    for text in taken:
        network = _network(text)
        if network is not None and network.version == cluster.version and network.overlaps(cluster):
            first, last = (
                (int(address) - int(cluster.network_address)) >> (cluster.max_prefixlen - mask)
                for address in (network.network_address, network.broadcast_address)
            )
            used.update(dict.fromkeys(range(max(0, first), min(count - 1, last) + 1)))
    candidates = ((begin + step) % count for step in range(count))
    return next((index for index in candidates if index not in used), None)


def _network(text: str) -> Network | None:
    try:
        return ip_network(text, strict=False)
    except ValueError:
        return None
