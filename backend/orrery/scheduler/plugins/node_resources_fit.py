"""NodeResourcesFit: the node must have enough free resources; by default, the more the better.

Filter: the Pod's requests must fit into ``status.allocatable`` less the requests of the Pods there; the number of Pods
counts too. Every insufficient resource is named. If the Pod would not fit on the empty node, the status is
UnschedulableAndUnresolvable, because evicting others would not help. Score: the mean free share of cpu and memory
(LeastAllocated; for others see ``strategies``), 0..100, in integers. Containers without requests count as 100m and
200Mi here, so that they spread. Source: kube-scheduler ``plugins/noderesources/fit.go``, ``least_allocated.go``,
``resource_allocation.go``.
"""

from __future__ import annotations

import math
from collections.abc import Mapping, Sequence
from functools import lru_cache

from orrery.machinery.objects import Document
from orrery.scheduler.changes import ASSIGNED_POD, NODE, UNSCHEDULED_POD, Action, ClusterEvent
from orrery.scheduler.framework import (
    SUCCESS,
    Code,
    EventHint,
    FilterCheck,
    FilterPlugin,
    ScorePlugin,
    Scorer,
    Status,
)
from orrery.scheduler.pod_requirements.requests import (
    CPU,
    EPHEMERAL_STORAGE,
    MEMORY,
    PODS,
    amounts,
    is_scalar,
    pod_requests,
)
from orrery.scheduler.remedies import Remedy, pods_gone, remedy
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo, Snapshot
from orrery.scheduler.strategies import Share, by_shape, least_allocated, most_allocated

SHARES: Mapping[str, Share] = {"LeastAllocated": least_allocated, "MostAllocated": most_allocated}
DEFAULT_RESOURCES: tuple[tuple[str, int], ...] = ((CPU, 1), (MEMORY, 1))
_FIRST = (CPU, MEMORY, EPHEMERAL_STORAGE)
_BYTES = (MEMORY, EPHEMERAL_STORAGE)
_MIB = 1024 * 1024


class _Check(FilterCheck):
    __slots__ = ("requests",)
    is_local = True
    by_requests = True

    def __init__(self, requests: list[tuple[str, int]]) -> None:
        self.requests = requests

    def filter(self, node: NodeInfo) -> Status:
        allocatable, requested = node.allocatable, node.requested
        lacking: list[str] = []
        hopeless = False
        too_many = len(node.pods) + 1 > allocatable.get(PODS, 0)
        for name, amount in self.requests:
            capacity = allocatable.get(name, 0)
            if amount > capacity - requested.get(name, 0):
                lacking.append(name)
                hopeless = hopeless or amount > capacity
        return insufficient(too_many, tuple(lacking), hopeless) if too_many or lacking else SUCCESS

    def room(self, node: NodeInfo) -> _FreeResources:
        return _FreeResources(self.requests, node)

    def remedies(self, node: NodeInfo) -> Sequence[Remedy]:
        found: list[Remedy] = []
        allowed, there = node.allocatable.get(PODS, 0), len(node.pods)
        if there + 1 > allowed:
            leaving = _least_important(node, there + 1 - allowed) if allowed else []
            for pod in leaving:
                node = node.without_pod(pod.uid, node.generation)
            found.append(
                pods_gone("pods-leave", (pod.key for pod in leaving))
                if leaving
                else remedy("allow-pods", count=there + 1)
            )
        for name, asked in self.requests:
            free = node.allocatable.get(name, 0) - node.requested.get(name, 0)
            if asked > free:
                found.append(_asking_less(name, asked, asked - free))
        return found


class _FreeResources:
    """The free amount of each resource that the Pod requests, and the free number of Pods."""

    __slots__ = ("asked", "free", "places")

    def __init__(self, asked: list[tuple[str, int]], node: NodeInfo) -> None:
        self.asked = asked
        self.free = [node.allocatable.get(name, 0) - node.requested.get(name, 0) for name, _ in asked]
        self.places = node.allocatable.get(PODS, 0) - len(node.pods)

    def come(self, pod: PodInfo) -> None:
        self.places -= 1
        for place, (name, _) in enumerate(self.asked):
            self.free[place] -= pod.requests.get(name, 0)

    def leave(self, pod: PodInfo) -> None:
        self.places += 1
        for place, (name, _) in enumerate(self.asked):
            self.free[place] += pod.requests.get(name, 0)

    @property
    def suffices(self) -> bool:
        asked = zip(self.asked, self.free, strict=True)
        return self.places >= 1 and all(amount <= free for (_, amount), free in asked)


@lru_cache(maxsize=1024)
def insufficient(too_many: bool, lacking: tuple[str, ...], hopeless: bool) -> Status:
    """The status of a node without enough room. ``hopeless``: not even if it were empty."""
    reasons = [*(["Too many pods"] if too_many else ()), *(f"Insufficient {name}" for name in lacking)]
    return Status(Code.UNSCHEDULABLE_AND_UNRESOLVABLE if hopeless else Code.UNSCHEDULABLE, tuple(reasons))


def _least_important(node: NodeInfo, count: int) -> list[PodInfo]:
    """The Pods to leave first: the lowest priority, then the latest to come."""
    latest_first = list(node.pods.values())[::-1]
    return sorted(latest_first, key=lambda pod: pod.priority)[:count]


def _asking_less(name: str, asked: int, less: int) -> Remedy:
    """The remedy: a lower request, or none if the node has nothing free."""
    if less >= asked:
        return remedy("ask-none", resource=name)
    if name != CPU and name not in _BYTES:
        return remedy("ask-less", resource=name, amount=less, asked=asked, text=f"{less:,}")
    if name == CPU:
        return remedy("ask-less", resource=name, amount=less, asked=asked, text=f"{less:,}m")
    whole = -(-less // _MIB)  # whole Mi, rounded up, so that it is enough
    text = f"{whole:,}Mi" if whole * _MIB < asked else f"{less:,}"
    return remedy("ask-less", resource=name, amount=less, asked=asked, text=text)


class _Scorer(Scorer):
    """The weighted mean over the resources. ``shaped``: for RequestedToCapacityRatio, where a share of 0 does not count
    in the mean and the mean is rounded."""

    __slots__ = ("requests", "resources", "share", "shaped")

    def __init__(self, pod: PodInfo, resources: Sequence[tuple[str, int]], share: Share, *, shaped: bool) -> None:
        self.requests = pod.nonzero_requests
        self.resources = resources
        self.share = share
        self.shaped = shaped

    def score(self, node: NodeInfo) -> int:
        total = weights = 0
        for name, weight in self.resources:
            asked = self.requests.get(name, 0)
            capacity = node.allocatable.get(name, 0)
            if capacity == 0 or (asked == 0 and is_scalar(name)):
                continue
            share = self.share(node.nonzero_requested.get(name, 0) + asked, capacity)
            if share or not self.shaped:
                total += weight * share
                weights += weight
        if not weights:
            return 0
        return math.floor(total / weights + 0.5) if self.shaped else total // weights


class NodeResourcesFit(FilterPlugin, ScorePlugin):
    """Rejects nodes without enough room; scores the others by ``strategy``.

    ``strategy``: LeastAllocated, MostAllocated or RequestedToCapacityRatio, which uses the points of ``shape`` (percent
    used, score from 0 to 10). ``resources``: (name, weight) for the score. Extended resources in ``ignored_resources``
    or with a domain in ``ignored_groups`` are not checked.
    """

    name = "NodeResourcesFit"
    weight = 1
    points = ("PreFilter", "Filter", "PreScore", "Score")

    def __init__(
        self,
        *,
        resources: Sequence[tuple[str, int]] = DEFAULT_RESOURCES,
        ignored_resources: Sequence[str] = (),
        ignored_groups: Sequence[str] = (),
        strategy: str = "LeastAllocated",
        shape: Sequence[tuple[int, int]] = (),
    ) -> None:
        self.shaped = strategy == "RequestedToCapacityRatio"
        self.share = by_shape(shape) if self.shaped else SHARES[strategy]
        self.resources = tuple(resources)
        self.ignored_resources = tuple(ignored_resources)
        self.ignored_groups = tuple(ignored_groups)

    def pre_filter(self, pod: PodInfo, snapshot: Snapshot) -> FilterCheck | Status:
        return _Check(self.counted(pod.requests))

    def counted(self, requests: Mapping[str, int]) -> list[tuple[str, int]]:
        """The requests that the filter checks, in the order of its reasons."""
        names = [name for name in _FIRST if requests.get(name)]
        names += sorted(name for name, amount in requests.items() if amount and name not in _FIRST)
        return [(name, requests[name]) for name in names if not self._ignored(name)]

    def _ignored(self, name: str) -> bool:
        if "/" not in name or "kubernetes.io/" in name:
            return False
        return name in self.ignored_resources or name.split("/", 1)[0] in self.ignored_groups

    def pre_score(self, pod: PodInfo, snapshot: Snapshot, feasible: Sequence[NodeInfo]) -> Scorer | Status:
        return _Scorer(pod, self.resources, self.share, shaped=self.shaped)

    def hints(self) -> Sequence[EventHint]:
        return (
            EventHint(ASSIGNED_POD, Action.DELETE, lambda pod, event: True),
            EventHint(ASSIGNED_POD, Action.UPDATE_RESOURCES, _other_pod_shrank),
            EventHint(UNSCHEDULED_POD, Action.UPDATE_RESOURCES, lambda pod, event: True),
            EventHint(NODE, Action.ADD | Action.UPDATE_ALLOCATABLE, _node_could_hold),
        )


def _other_pod_shrank(pod: PodInfo, event: ClusterEvent) -> bool:
    if event.old is None or event.new is None:
        return False
    before, after = pod_requests(event.old.get("spec") or {}), pod_requests(event.new.get("spec") or {})
    return any(amount and before.get(name, 0) > after.get(name, 0) for name, amount in pod.requests.items())


def _node_could_hold(pod: PodInfo, event: ClusterEvent) -> bool:
    """Whether the empty node could hold the Pod, and has more of a requested resource than before."""

    def capacity(node: Document | None) -> Mapping[str, int]:
        return amounts((node.get("status") or {}).get("allocatable")) if node else {}

    before, after = capacity(event.old), capacity(event.new)
    if after.get(PODS, 0) < 1 or any(amount > after.get(name, 0) for name, amount in pod.requests.items()):
        return False
    needed = [name for name, amount in pod.requests.items() if amount] + [PODS]
    return event.old is None or any(after.get(name, 0) > before.get(name, 0) for name in needed)
