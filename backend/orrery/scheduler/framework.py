"""The framework: the plugins of a profile, and the order in which they are called.

    pre_enqueue  before the Pod enters the active queue: whether it may be scheduled at all
    rank         in the queue: which Pod is next
    pre_filter   once per Pod: prepares a check, skips, or rejects the Pod for all nodes
    filter       once per node, by the check that pre_filter prepared
    post_filter  if no node passed: what can be done about it (preemption)
    pre_score    once per Pod, with the nodes that passed every filter
    score        once per feasible node, by the scorer that pre_score prepared
    normalize    once per plugin: scales all raw scores to 0..100
    reserve      once a node is chosen: reserves what the Pod needs; ``unreserve`` if a later step fails
    permit       yes, no, or wait
    pre_bind     what has to be done before the binding; takes time, like the next two
    bind         writes the binding to the API server
    post_bind    after the binding

Kubernetes passes data from ``PreFilter`` to ``Filter`` in an untyped map (CycleState). Here ``pre_filter`` returns an
object that holds the data and checks each node, so that plugins keep no state between cycles. Later points find that
object in the ``Attempt``.

A plugin also names the cluster events that may make it accept a rejected Pod (``hints``), and the changes that would
(``FilterCheck.remedies``).

A status with ``Code.ERROR`` fails the cycle, and the Pod is retried after its back-off. So does an exception: the
message names the plugin, the point and the error, and the scheduler goes on with the next Pod.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from orrery.scheduler.binding.handle import Chance, Handle, WaitingOnPermit
from orrery.scheduler.changes import ClusterEvent
from orrery.scheduler.plugin_interfaces import (
    DEFAULT_PROFILE,
    MAX_NODE_SCORE,
    POINTS,
    Attempt,
    BindPlugin,
    ByCode,
    Consulted,
    EventHint,
    FilterCheck,
    FilterPlugin,
    Nomination,
    PermitPlugin,
    Plugin,
    PostBindPlugin,
    PostFilterPlugin,
    PreBindPlugin,
    QueueSortPlugin,
    ReservePlugin,
    ScorePlugin,
    Scorer,
    Victims,
    default_normalize,
    points_of,
)
from orrery.scheduler.release import Release
from orrery.scheduler.state.nodeinfo import PodInfo
from orrery.scheduler.verdict import (
    FAULTS,
    SKIP,
    SUCCESS,
    Code,
    Status,
    failure,
    raised,
    unresolvable,
    unschedulable,
)

__all__ = [
    "DEFAULT_PROFILE", "FAULTS", "MAX_NODE_SCORE", "POINTS", "SKIP", "SUCCESS", "Attempt", "BindPlugin", "ByCode",
    "Chance", "Code", "Consulted", "EventHint", "FilterCheck", "FilterPlugin", "Framework", "Handle", "Nomination",
    "PermitPlugin", "Plugin", "PostBindPlugin", "PostFilterPlugin", "PreBindPlugin", "QueueSortPlugin",
    "ReservePlugin", "ScorePlugin", "Scorer", "Status", "Victims", "WaitingOnPermit", "default_normalize",
    "failure", "points_of", "raised", "unresolvable", "unschedulable",
]


class Framework:
    """The plugins of one profile with their weights, grouped by extension point.

    ``profile``: the ``schedulerName`` of its Pods. ``points``: the names of the plugins called at a point, if they
    differ from what the plugins say. ``percentage``: percentageOfNodesToScore of this profile, None for that of the
    scheduler.
    """

    __slots__ = (
        "binds", "called", "filters", "gates", "hints", "percentage", "permits", "plugins", "post_binds",
        "post_filters", "pre_binds", "profile", "queue_sorts", "reserves", "scores", "weights",
    )

    def __init__(
        self,
        plugins: Sequence[Plugin],
        weights: Mapping[str, int] | None = None,
        *,
        profile: str = DEFAULT_PROFILE,
        points: Mapping[str, Sequence[str]] | None = None,
        percentage: int | None = None,
    ) -> None:
        self.profile = profile
        self.percentage = percentage
        self.plugins = tuple(plugins)
        self.called = {point: self._called(point, points or {}) for point in POINTS}
        self.gates = self.called["PreEnqueue"]
        self.queue_sorts = self._of(QueueSortPlugin, "QueueSort")
        self.filters = self._of(FilterPlugin, "Filter", "PreFilter")
        self.post_filters = self._of(PostFilterPlugin, "PostFilter")
        self.scores = self._of(ScorePlugin, "Score", "PreScore")
        self.reserves = self._of(ReservePlugin, "Reserve")
        self.permits = self._of(PermitPlugin, "Permit")
        self.pre_binds = self._of(PreBindPlugin, "PreBind")
        self.binds = self._of(BindPlugin, "Bind")
        self.post_binds = self._of(PostBindPlugin, "PostBind")
        self.weights = {plugin.name: plugin.weight for plugin in self.scores} | dict(weights or {})
        self.hints = {plugin.name: tuple(plugin.hints()) for plugin in self.plugins}

    def _called(self, point: str, given: Mapping[str, Sequence[str]]) -> tuple[Plugin, ...]:
        if point not in given:
            return tuple(plugin for plugin in self.plugins if point in points_of(type(plugin)))
        by_name = {plugin.name: plugin for plugin in self.plugins}
        return tuple(by_name[name] for name in given[point])

    def _of[SomePlugin: Plugin](self, kind: type[SomePlugin], *points: str) -> tuple[SomePlugin, ...]:
        """The plugins of that kind that are called at the first of the points, then those called only at another."""
        found = dict.fromkeys(plugin for point in points for plugin in self.called[point])
        return tuple(plugin for plugin in found if isinstance(plugin, kind))

    @property
    def points(self) -> tuple[tuple[str, tuple[str, ...]], ...]:
        """(extension point, the plugins called there), in the order of the cycle."""
        return tuple((point, tuple(plugin.name for plugin in self.called[point])) for point in POINTS)

    def as_of(self, release: Release) -> None:
        """Uses the formulas of that Kubernetes release. Call it before the first Pod."""
        for plugin in self.plugins:
            plugin.as_of(release)

    def gate(self, pod: PodInfo) -> Status | None:
        """The status of the first plugin that keeps ``pod`` out of the active queue; None if all let it in."""
        for plugin in self.gates:
            try:
                status = plugin.pre_enqueue(pod)
            except FAULTS as error:
                status = failure(raised(error))
            if status.code.refuses:
                return status.by(plugin.name)
        return None

    def concerns(self, refused_by: Sequence[str], event: ClusterEvent) -> bool:
        """Whether one of these plugins has a hint for events like ``event``."""
        return any(hint.concerns(event) for name in refused_by for hint in self.hints.get(name, ()))

    def may_cure(self, pod: PodInfo, refused_by: Sequence[str], event: ClusterEvent) -> bool:
        """Whether a plugin that rejected ``pod`` may accept it after ``event``. As in Kubernetes, a hint that raises
        counts as yes."""
        for name in refused_by:
            for hint in self.hints.get(name, ()):
                try:
                    if hint.answers(pod, event):
                        return True
                except FAULTS:
                    return True
        return False
