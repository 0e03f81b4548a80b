"""What a rule is given."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from orrery.scheduler.decision import Decision
from orrery.scheduler.explainer.cluster import OfflineCluster
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo


class Inquiry:
    """A Pod that got no node. ``schedulers``: the names of those that exist."""

    def __init__(self, cluster: OfflineCluster, pod: PodInfo, decision: Decision, schedulers: Sequence[str]) -> None:
        self.cluster = cluster
        self.pod = pod
        self.decision = decision
        self.schedulers = schedulers
        self.snapshot = cluster.snapshot()
        self.nodes = list(self.snapshot.nodes)
        self._obstacles = {
            each.node: tuple(dict.fromkeys([each.filters[-1].plugin, *(change.plugin for change in each.remedies)]))
            for each in decision.nodes if not each.passed
        }

    def obstacles(self, node: NodeInfo) -> tuple[str, ...]:
        """The plugins that reject the node, including those after the first."""
        return self._obstacles.get(node.name, ())

    def rejected_by(self, *plugins: str) -> list[NodeInfo]:
        """The nodes that one of these plugins rejects."""
        return [node for node in self.nodes if any(each in plugins for each in self.obstacles(node))]

    def rejected_only_by(self, plugin: str) -> list[NodeInfo]:
        """The nodes that would take the Pod but for this plugin."""
        return [node for node in self.nodes if self.obstacles(node) == (plugin,)]

    def placed(self) -> Iterator[tuple[NodeInfo, PodInfo]]:
        """All Pods that have a node."""
        return ((node, pod) for node in self.nodes for pod in node.pods.values())
