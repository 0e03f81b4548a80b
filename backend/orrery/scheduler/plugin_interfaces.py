"""The interfaces that plugins implement, one class per extension point. ``framework`` says in which order they run."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Protocol, runtime_checkable

from orrery.scheduler.binding.handle import Chance, Handle
from orrery.scheduler.changes import Action, ClusterEvent, event_label
from orrery.scheduler.decision import PreemptionCandidate
from orrery.scheduler.release import Release
from orrery.scheduler.remedies import Remedy
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo, Snapshot
from orrery.scheduler.verdict import SUCCESS, Code, Status

if TYPE_CHECKING:
    from orrery.scheduler.framework import Framework

MAX_NODE_SCORE = 100

POINTS = (
    "PreEnqueue", "QueueSort", "PreFilter", "Filter", "PostFilter", "PreScore", "Score", "NormalizeScore", "Reserve",
    "Permit", "PreBind", "Bind", "PostBind",
)
"""All extension points, in order (kube-scheduler framework)."""
DEFAULT_PROFILE = "default-scheduler"


@dataclass(frozen=True, slots=True)
class Nomination:
    """The result of PostFilter: the node where the Pod fits once ``victims`` are gone.

    ``reprieved``: Pods that can stay after all. ``candidates``: other nodes that were considered, and why they lost.
    ``yielding``: Pods of lower priority that are nominated for the same node and lose it. An empty ``node`` clears an
    earlier nomination. ``reasons``: added to the Pod's event and condition.
    """

    node: str
    victims: tuple[PodInfo, ...] = ()
    budget_violations: int = 0
    reprieved: tuple[PodInfo, ...] = ()
    candidates: tuple[PreemptionCandidate, ...] = ()
    yielding: tuple[PodInfo, ...] = ()
    reasons: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class EventHint:
    """An event that may make a plugin accept a Pod that it rejected. ``cures`` looks at the event and decides."""

    resource: str
    actions: Action
    cures: Callable[[PodInfo, ClusterEvent], bool]

    def answers(self, pod: PodInfo, event: ClusterEvent) -> bool:
        """Whether ``event`` is of this kind and may make the Pod schedulable."""
        return self.concerns(event) and self.cures(pod, event)

    def concerns(self, event: ClusterEvent) -> bool:
        """Whether ``event`` is of this kind."""
        return event.resource == self.resource and event.actions._value_ & self.actions._value_ != 0

    @property
    def labels(self) -> tuple[str, ...]:
        """The names that Kubernetes gives these events: ``Node/Add``, ``AssignedPod/Delete``."""
        return tuple(event_label(self.resource, action) for action in self.actions)


class Plugin:
    """The base of all plugins. ``weight``: the default weight of its scores; ``points``: where it is called."""

    name: str = ""
    weight: int = 1
    points: tuple[str, ...] = ()

    def as_of(self, release: Release) -> None:
        """Uses the formulas of that Kubernetes release. Called before the first Pod; most plugins ignore it."""

    def set_feature_gates(self, enabled: frozenset[str]) -> None:
        """Learns which of the scheduler's alpha gates are on. Called before the first Pod; most plugins ignore it."""

    def started(self, handle: Handle) -> None:
        """Called once when the scheduler starts. For plugins that act outside a cycle."""

    def pre_enqueue(self, pod: PodInfo) -> Status:
        """Whether the Pod may enter the active queue."""
        return SUCCESS

    def hints(self) -> Sequence[EventHint]:
        """The cluster events after which a Pod that this plugin rejected should be tried again."""
        return ()


class FreeResources(Protocol):
    """The free resources of a node for one check, while preemption tries which Pods have to leave."""

    def come(self, pod: PodInfo) -> None:
        """Adds a Pod to the node."""
        ...

    def leave(self, pod: PodInfo) -> None:
        """Removes a Pod from the node."""
        ...

    @property
    def suffices(self) -> bool:
        """Whether the check passes now."""
        ...


class FilterCheck:
    """A filter prepared for one Pod."""

    nodes: tuple[str, ...] | None = None
    """The only nodes that can pass, if the plugin knows them in advance (PreFilterResult)."""

    is_local: bool = False
    """Whether the result depends only on the Pod's spec and the node that is checked."""

    minds_pods: bool = True
    """Whether the result depends on the Pods on the node."""

    by_requests: bool = False
    """Whether the result depends only on requests and allocatable resources."""

    def room(self, node: NodeInfo) -> FreeResources | None:
        """The free resources of ``node``, if the check only adds up requests; None if it has to see the Pods."""
        return None

    def filter(self, node: NodeInfo) -> Status:
        """Whether the Pod fits on ``node``."""
        raise TypeError(f"{type(self).__name__} filters nothing")

    def with_pod(self, pod: PodInfo, node: NodeInfo) -> FilterCheck:
        """The check as if ``pod`` were on ``node`` too. Needed only by checks that depend on other nodes than the one
        they judge. Returns a new check and leaves this one as it is. Kubernetes: AddPod."""
        return self

    def without_pod(self, pod: PodInfo, node: NodeInfo) -> FilterCheck:
        """The check as if ``pod`` were not on ``node``. Kubernetes: RemovePod."""
        return self

    def remedies(self, node: NodeInfo) -> Sequence[Remedy]:
        """The changes that, all together, would make ``filter`` accept ``node``, which it rejects now."""
        return ()


class QueueSortPlugin(Plugin):
    """Orders the active queue. All profiles of a scheduler share the plugin of the first."""

    def rank(self, pod: PodInfo, since_ns: int) -> tuple[int, int]:
        """The sort key of the Pod, which has been ready since then; the lowest comes first."""
        raise TypeError(f"{type(self).__name__} ranks nothing")


class FilterPlugin(Plugin):
    """Rejects nodes that a Pod cannot run on."""

    def pre_filter(self, pod: PodInfo, snapshot: Snapshot) -> FilterCheck | Status:
        """A check for the nodes, ``SKIP`` if the Pod does not concern this plugin, or a status that rejects all nodes.
        """
        raise TypeError(f"{type(self).__name__} filters nothing")


class Scorer:
    """A score prepared for one Pod."""

    def score(self, node: NodeInfo) -> int | Status:
        """The raw score of ``node``, higher is better unless ``normalize`` reverses it; or an error."""
        raise TypeError(f"{type(self).__name__} scores nothing")

    def normalize(self, scores: list[int]) -> list[int] | Status:
        """All raw scores, in the order of the nodes, scaled to 0..100; or an error."""
        return scores


class ScorePlugin(Plugin):
    """Ranks the nodes that passed all filters."""

    def pre_score(self, pod: PodInfo, snapshot: Snapshot, feasible: Sequence[NodeInfo]) -> Scorer | Status:
        """A scorer for the feasible nodes, or ``SKIP``."""
        raise TypeError(f"{type(self).__name__} scores nothing")


def default_normalize(scores: list[int], *, reverse: bool = False) -> list[int]:
    """Scales so that the highest score becomes 100, in integers; ``reverse`` makes the lowest the best.

    Source: kube-scheduler ``plugins/helper/normalize_score.go``.
    """
    highest = max(scores, default=0)
    if highest == 0:
        return [MAX_NODE_SCORE] * len(scores) if reverse else scores
    scaled = [MAX_NODE_SCORE * score // highest for score in scores]
    return [MAX_NODE_SCORE - score for score in scaled] if reverse else scaled


class PostFilterPlugin(Plugin):
    """Called if no node passed the filters."""

    def post_filter(self, pod: PodInfo, snapshot: Snapshot, attempt: Attempt) -> Nomination | Status:
        """A node for the Pod to wait for, or why there is none. If it is Unschedulable, the next plugin is called."""
        raise TypeError(f"{type(self).__name__} has no post_filter")

    async def carry_out(self, pod: PodInfo, nomination: Nomination, handle: Handle) -> Status:
        """Does what the nomination needs (evicts the victims) while other cycles run. The Pod is not tried meanwhile;
        if this fails, it is retried."""
        return SUCCESS


class ReservePlugin(Plugin):
    """Reserves something for a Pod from the moment its node is chosen."""

    def keeps(self, pod: PodInfo, attempt: Attempt) -> bool:
        """Whether there is anything to reserve for this Pod. If not, no trace event is emitted."""
        return True

    def reserve(self, pod: PodInfo, node: NodeInfo, attempt: Attempt) -> Status:
        """Reserves it. If this fails, ``unreserve`` of every ReservePlugin is called."""
        raise TypeError(f"{type(self).__name__} reserves nothing")

    def unreserve(self, pod: PodInfo, node: NodeInfo, attempt: Attempt) -> None:
        """Releases it. Also called if ``reserve`` was not; must not fail."""


class PermitPlugin(Plugin):
    """Allows, rejects or delays the binding."""

    def permit(self, pod: PodInfo, node: NodeInfo) -> tuple[Status, int]:
        """SUCCESS, a rejection, or ``WAIT`` with the longest wait in nanoseconds (at most 15 minutes)."""
        raise TypeError(f"{type(self).__name__} permits nothing")


class PreBindPlugin(Plugin):
    """Does something before a Pod is bound."""

    def has_work(self, pod: PodInfo, node_name: str, attempt: Attempt) -> bool:
        """Whether there is anything to do for this Pod. If so, its ``nominatedNodeName`` is set first. Kubernetes:
        PreBindPreFlight."""
        return True

    async def pre_bind(self, pod: PodInfo, node_name: str, handle: Handle, attempt: Attempt) -> Status:
        """Does it, however long that takes. A failure ends the attempt."""
        raise TypeError(f"{type(self).__name__} has no pre_bind")


class BindPlugin(Plugin):
    """Binds Pods."""

    async def bind(self, pod: PodInfo, node_name: str, handle: Handle) -> Status:
        """Binds the Pod, or returns ``SKIP`` to leave that to the next plugin."""
        raise TypeError(f"{type(self).__name__} binds nothing")


class PostBindPlugin(Plugin):
    """Is informed after a binding."""

    def post_bind(self, pod: PodInfo, node_name: str) -> None:
        """Called once the Pod is bound."""
        raise TypeError(f"{type(self).__name__} has no post_bind")


@runtime_checkable
class ByCode(Protocol):
    """Statuses by node name that can list the nodes of one code quickly."""

    def nodes_with(self, code: Code) -> Sequence[NodeInfo]:
        """The nodes with that code, in the snapshot's order."""
        ...


@dataclass(frozen=True, slots=True)
class Victims:
    """The Pods to evict from a node, and how many PodDisruptionBudgets that violates."""

    node: NodeInfo
    pods: tuple[PodInfo, ...]
    budget_violations: int = 0


class Consulted(Protocol):
    """The extenders, as PostFilter plugins see them."""

    def preempt(self, pod: PodInfo, candidates: Mapping[str, Victims]) -> Mapping[str, Victims]:
        """The candidate nodes that every extender accepts, each with the victims that the extenders chose."""
        ...


@dataclass(slots=True)  # made for every cycle; frozen would take three times as long
class Attempt:
    """The results of one Pod's cycle, for the extension points after the filters. Never changed in place.

    ``checks``: what each filter plugin prepared, by plugin name, without those that skipped. ``failed``: the status of
    each node if none passed. ``chance``: the source of random numbers for PostFilter plugins. ``nomination`` comes from
    the plugin ``nominated_by``.
    """

    framework: Framework
    snapshot: Snapshot
    checks: Mapping[str, FilterCheck] = field(default_factory=dict)
    failed: Mapping[str, Status] = field(default_factory=dict)
    chance: Chance | None = None
    extenders: Consulted | None = None
    nomination: Nomination | None = None
    nominated_by: PostFilterPlugin | None = None

    def refused_with(self, code: Code) -> Sequence[NodeInfo]:
        """The nodes with that code, in the snapshot's order."""
        failed = self.failed
        if isinstance(failed, ByCode):
            return failed.nodes_with(code)
        return [node for node in self.snapshot.nodes if failed[node.name].code is code]


def points_of(plugin: type[Plugin]) -> tuple[str, ...]:
    """The extension points of a plugin: those that it names, else those of its base classes."""
    if plugin.points:
        return plugin.points
    found = [point for kind, points in POINTS_OF.items() if issubclass(plugin, kind) for point in points]
    return ("PreEnqueue", *found) if plugin.pre_enqueue is not Plugin.pre_enqueue else tuple(found)


POINTS_OF: Mapping[type[Plugin], tuple[str, ...]] = {
    QueueSortPlugin: ("QueueSort",),
    FilterPlugin: ("PreFilter", "Filter"),
    PostFilterPlugin: ("PostFilter",),
    ScorePlugin: ("PreScore", "Score", "NormalizeScore"),
    ReservePlugin: ("Reserve",),
    PermitPlugin: ("Permit",),
    PreBindPlugin: ("PreBind",),
    BindPlugin: ("Bind",),
    PostBindPlugin: ("PostBind",),
}
