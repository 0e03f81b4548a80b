"""The requests of a node's Pods, shared by all nodes that got similar Pods in the same order.

Most Pods come from few templates and most nodes are similar. A result that depends only on the load (a score, the
victims of a preemption) is therefore computed for one node and used for thousands: two nodes with the same ``Load``
object are in the same state.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Mapping
from typing import TYPE_CHECKING, Any
from weakref import ref

from orrery.scheduler.pod_requirements.requests import Amounts, add, subtract
from orrery.scheduler.state.podinfo import PodInfo
from orrery.scheduler.state.pods import MANY, Pods

if TYPE_CHECKING:
    from orrery.scheduler.state.nodeinfo import NodeInfo

_MAX_NEXT = 64
_MAX_KNOWN = 256


class Load:
    """The sums ``requested``, and ``nonzero_requested`` with defaults for missing requests. Never changed in place.

    Two nodes with the same Load have Pods with the same requests, priorities and start times, in the same order. Nodes
    in the same state have the same Load unless they have very many Pods.
    """

    __slots__ = ("__weakref__", "_before", "_next", "nonzero_requested", "pods", "requested")

    def __init__(self, requested: Amounts, nonzero_requested: Amounts, pods: int = 0, before: Load | None = None
                 ) -> None:
        self.requested = requested
        self.nonzero_requested = nonzero_requested
        self.pods = pods
        self._before = before if pods < MANY else None  # keeps the chain of loads alive
        self._next: dict[Hashable, ref[Load]] = {}

    def plus(self, pod: PodInfo) -> Load:
        """With ``pod`` added."""
        if self.pods >= MANY:
            return self._with(pod)
        status: dict[str, Any] | None = pod.object.get("status")
        like = pod.asked, pod.priority, str(status.get("startTime")) if status else ""
        known = self._next.get(like)
        after = known() if known is not None else None
        if after is None:
            after = self._with(pod)
            if len(self._next) >= _MAX_NEXT:
                self._next.clear()
            self._next[like] = ref(after)
        return after

    def _with(self, pod: PodInfo) -> Load:
        requested, nonzero = dict(self.requested), dict(self.nonzero_requested)
        add(requested, pod.requests)
        add(nonzero, pod.nonzero_requests)
        return Load(requested, nonzero, self.pods + 1, self)

    def without(self, pods: Iterable[PodInfo], left: Pods) -> Load:
        """Without these Pods; ``left`` are the remaining ones."""
        if len(left) < MANY:
            load = UNLOADED
            for pod in left.values():
                load = load.plus(pod)
            return load
        requested, nonzero = dict(self.requested), dict(self.nonzero_requested)
        for pod in pods:
            subtract(requested, pod.requests)
            subtract(nonzero, pod.nonzero_requests)
        return Load(requested, nonzero, len(left))


UNLOADED = Load({}, {})


class SimilarNodesCache[Result]:
    """Results that depend only on allocatable resources and load, computed once for similar nodes."""

    __slots__ = ("_known", "_work_out")

    def __init__(self, work_out: Callable[[NodeInfo], Result]) -> None:
        self._work_out = work_out
        self._known: dict[tuple[Load, int], tuple[Mapping[str, int], Result]] = {}

    def of(self, node: NodeInfo) -> Result:
        """The result for that node."""
        if node.load.pods >= MANY:  # hardly any other node is similar
            return self._work_out(node)
        like = node.load, id(node.allocatable)  # unique, because the cache keeps the object
        known = self._known.get(like)
        if known is None:
            answer = self._work_out(node)
            if len(self._known) >= _MAX_KNOWN:
                self._known.clear()
            known = self._known[like] = node.allocatable, answer
        return known[1]
