"""The memory manager's static policy: Guaranteed Pods get memory and huge pages from as few NUMA nodes as possible."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from functools import partial
from typing import Any, NamedTuple

from orrery.machinery.objects import uid_of
from orrery.machinery.workloads.pod_resources import of_containers
from orrery.node.kubelet.config import KubeletConfig
from orrery.node.kubelet.resources.managers.counts import ManagerCounts
from orrery.node.kubelet.resources.managers.hints import Hint, Nodes, groups, hints_for, narrowness
from orrery.node.kubelet.resources.managers.requests import (
    NotAllocated,
    budget,
    empty_pool,
    guaranteed,
    has_budget,
    in_order,
    memory_sizes,
    unexpected,
)
from orrery.node.kubelet.view import Container, Pod
from orrery.userland.system.hardware import PAGE_SIZES, Hardware

Sizes = Mapping[str, int]  # bytes by resource


class MemoryBlock(NamedTuple):
    """Memory of one kind that is somewhere on these NUMA nodes."""

    nodes: Nodes
    resource: str
    size: int


def own_memory(container: Container) -> Sizes:
    """What a container of a Guaranteed Pod gets for itself."""
    return memory_sizes(guaranteed(container))


def installed(hardware: Hardware, node: int) -> dict[str, int]:
    """What a NUMA node has. Its memory includes its huge pages."""
    pages = {name: size * hardware.pages(name, node) for name, size in sorted(PAGE_SIZES.items())}
    return {**pages, "memory": hardware.memory_bytes // hardware.numa_nodes}


def allocatable(config: KubeletConfig, node: int) -> dict[str, int]:
    """What Pods can have of a NUMA node."""
    sizes = installed(config.hardware, node)
    others = sum(sizes[name] for name in PAGE_SIZES) + dict(config.managers.reserved_memory).get(node, 0)
    return sizes | {"memory": sizes["memory"] - others}


class MemoryManager:
    """``given``: by Pod and container; ``of_pods``: of Pods that have memory as a whole, which their containers' is a
    part of. NUMA nodes that hold a block together form a group, and serve only as that group until it is empty."""

    resource = "memory"

    def __init__(self, config: KubeletConfig, counts: ManagerCounts) -> None:
        self._config, self._counts = config, counts
        self._allocatable = [allocatable(config, node) for node in range(config.hardware.numa_nodes)]
        self.given: dict[str, dict[str, list[MemoryBlock]]] = {}
        self.of_pods: dict[str, list[MemoryBlock]] = {}

    def wants(self, pod: Pod) -> bool:
        return any(own_memory(container) for container, _ in in_order(pod)) or has_budget(pod)

    def _blocks(self) -> Iterator[MemoryBlock]:
        """All that is allocated."""
        for uid, pod in self.given.items():
            yield from self.of_pods.get(uid) or (block for blocks in pod.values() for block in blocks)

    def _capacity(self, nodes: Nodes, resource: str) -> int:
        return sum(self._allocatable[node].get(resource, 0) for node in nodes)

    def _free(self) -> list[dict[str, int]]:
        """By NUMA node. A block fills the first of its nodes before the next."""
        free = [dict(sizes) for sizes in self._allocatable]
        for nodes, resource, size in self._blocks():
            for node in nodes:
                part = min(size, free[node][resource])
                free[node][resource] -= part
                size -= part
        return free

    def _has_room(self, nodes: Nodes, wanted: Sizes, reusable: list[MemoryBlock]) -> bool:
        free = self._free()
        return all(
            sum(free[node].get(resource, 0) for node in nodes)
            + sum(block.size for block in reusable if block[:2] == (nodes, resource)) >= size
            for resource, size in wanted.items()
        )

    def _splits_group(self, nodes: Nodes) -> bool:
        return any(block.nodes != nodes and not set(nodes).isdisjoint(block.nodes) for block in self._blocks())

    # -- hints

    def container_hints(self, pod: Pod, container: Container) -> list[list[Hint]]:
        return self._offers(own_memory(container), self._reusable(pod))

    def pod_hints(self, pod: Pod) -> list[list[Hint]]:
        if not has_budget(pod):
            return self._offers(memory_sizes(of_containers(pod["spec"], "requests")), [])
        return [[]] if _empty_pool(pod) else self._offers(memory_sizes(budget(pod)), [])

    def _offers(self, wanted: Sizes, reusable: list[MemoryBlock]) -> list[list[Hint]]:
        """As in Kubernetes, memory that fits nowhere gives no hints at all: it fails only when it is allocated."""
        hints = self._hints(wanted, reusable) if wanted else []
        return [hints] * len(wanted) if hints else []

    def _hints(self, wanted: Sizes, reusable: list[MemoryBlock]) -> list[Hint]:
        large = [
            nodes for nodes in groups(len(self._allocatable))
            if all(self._capacity(nodes, resource) >= size for resource, size in wanted.items())
        ]
        roomy = (nodes for nodes in large if self._has_room(nodes, wanted, reusable))
        return hints_for((nodes for nodes in roomy if not self._splits_group(nodes)), large)

    def _reusable(self, pod: Pod) -> list[MemoryBlock]:
        """What the Pod's init containers still have."""
        given = self.given.get(uid_of(pod), {})
        return [block for each, lasts in in_order(pod) if not lasts for block in given.get(each["name"], ())]

    # -- allocating

    def allocate(self, pod: Pod, container: Container, hint: Hint) -> None:
        """Gives a container its memory from the node's. Raises NotAllocated."""
        wanted = own_memory(container)
        if not wanted:
            return
        self._counts.pinning[self.resource].add()
        with self._counts.failures(self.resource, "node"):
            nodes = self._nodes_for(wanted, hint, self._reusable(pod))
        given = self.given.setdefault(uid_of(pod), {})
        for resource, size in wanted.items():  # what it reuses no longer counts for the init containers
            for blocks in (given.get(each["name"], []) for each, lasts in in_order(pod) if not lasts):
                for at, block in enumerate(blocks):
                    part = min(size, block.size) if block[:2] == (nodes, resource) else 0
                    blocks[at], size = block._replace(size=block.size - part), size - part
        given[container["name"]] = _as_blocks(nodes, wanted)
        self._counts.assigned(self.resource, "node_exclusive")

    def allocate_pod(self, pod: Pod, hint: Hint) -> None:
        """Gives a Pod the memory of its budget, and divides it among its containers. Raises NotAllocated."""
        pool = memory_sizes(budget(pod))
        self._counts.pinning[self.resource].add()
        with self._counts.failures(self.resource, "pod"):
            if problem := _empty_pool(pod):
                raise problem
            nodes = self._nodes_for(pool, hint, [])
        self.of_pods[uid_of(pod)] = _as_blocks(nodes, pool)
        given: dict[str, Sizes] = {}
        for container, lasts in in_order(pod):
            own = own_memory(container)
            if own or not lasts:
                given[container["name"]] = own or pool
            if lasts:
                pool = {resource: size - own.get(resource, 0) for resource, size in pool.items()}
            self._counts.pinning[self.resource].add(count=bool(own))
            self._counts.assigned(self.resource, "pod_exclusive" if own else "pod_shared")
        self.given[uid_of(pod)] = {
            each["name"]: _as_blocks(nodes, given.get(each["name"], pool)) for each, _ in in_order(pod)
        }

    def _nodes_for(self, wanted: Sizes, hint: Hint, reusable: list[MemoryBlock]) -> Nodes:
        """The hint's nodes; or, if it names none or they have too little, the best that include them."""
        nodes = hint.nodes or ()
        if not nodes or not self._has_room(nodes, wanted, []):
            wider = [each for each in self._hints(wanted, reusable) if set(nodes) <= set(each.nodes or ())]
            if not wider:
                raise unexpected("[memorymanager] failed to " + (
                    "find NUMA nodes to extend the current topology hint" if nodes else
                    "get the default NUMA affinity, no NUMA nodes with enough memory is available"
                ))
            best = min(wider, key=lambda each: (not each.preferred, narrowness(each.nodes)))
            if hint.preferred and not best.preferred:
                which = "extended" if nodes else "default"
                raise unexpected(f"[memorymanager] failed to find the {which} preferred hint")
            nodes = best.nodes or ()
        if self._splits_group(nodes):
            raise unexpected("[memorymanager] preferred hint violates NUMA node allocation")
        return nodes

    def release(self, uid: str) -> None:
        self.given.pop(uid, None)
        self.of_pods.pop(uid, None)

    # -- the state file

    def state(self) -> dict[str, Any]:
        return {
            "machineState": {str(node): self._node_state(node, free) for node, free in enumerate(self._free())},
            "entries": {uid: {name: _written(each) for name, each in pod.items()} for uid, pod in self.given.items()},
            "podEntries": {uid: {"memoryBlocks": _written(blocks)} for uid, blocks in self.of_pods.items()},
        }

    def _node_state(self, node: int, free: Sizes) -> dict[str, Any]:
        blocks, usable = [block for block in self._blocks() if node in block.nodes], self._allocatable[node]
        reserved = {"memory": dict(self._config.managers.reserved_memory).get(node, 0)}
        table = {
            name: {"total": total, "systemReserved": reserved.get(name, 0), "allocatable": usable[name],
                   "reserved": usable[name] - free[name], "free": free[name]}
            for name, total in installed(self._config.hardware, node).items()
        }
        return {"numberOfAssignments": len(blocks), "memoryMap": table, "cells": blocks[0].nodes if blocks else [node]}

    def restore(self, state: Mapping[str, Any]) -> None:
        entries = state.get("entries", {})
        self.given = {uid: {name: _read(blocks) for name, blocks in pod.items()} for uid, pod in entries.items()}
        self.of_pods = {uid: _read(pod["memoryBlocks"]) for uid, pod in state.get("podEntries", {}).items()}


def _as_blocks(nodes: Nodes, sizes: Sizes) -> list[MemoryBlock]:
    return [MemoryBlock(nodes, resource, size) for resource, size in sizes.items() if size > 0]


def _written(blocks: list[MemoryBlock]) -> list[dict[str, Any]]:
    return [{"numaAffinity": nodes, "type": resource, "size": size} for nodes, resource, size in blocks]


def _read(blocks: list[Mapping[str, Any]]) -> list[MemoryBlock]:
    return [MemoryBlock(tuple(each["numaAffinity"]), each["type"], each["size"]) for each in blocks]


def _own_part(resource: str, container: Container) -> int | None:
    own = own_memory(container)
    return own.get(resource, 0) if own else None


def _empty_pool(pod: Pod) -> NotAllocated | None:
    whole = memory_sizes(budget(pod))
    return next(filter(None, (empty_pool(pod, name, whole[name], partial(_own_part, name)) for name in whole)), None)
