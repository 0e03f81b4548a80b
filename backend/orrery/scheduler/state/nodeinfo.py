"""What the scheduler knows of one node, computed once and never changed in place.

A change makes a new NodeInfo with a higher generation. A snapshot is therefore a sequence of references (``rows``) that
stays valid while the cluster changes.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache

from orrery.machinery.objects import Document
from orrery.scheduler.pod_requirements.requests import Amounts, amounts
from orrery.scheduler.state.default_selectors import DefaultSelectors
from orrery.scheduler.state.load import UNLOADED, Load
from orrery.scheduler.state.objects import ObjectsByKind
from orrery.scheduler.state.podinfo import PodInfo as PodInfo
from orrery.scheduler.state.pods import Pods
from orrery.scheduler.state.rows import NodeRows


@lru_cache(maxsize=1024)
def _shared(written: tuple[tuple[str, int], ...]) -> Amounts:
    """The same object for all nodes with equal amounts, so that similar nodes can be found by identity."""
    return dict(written)


@dataclass(slots=True)  # made for every added or deleted Pod; frozen would take three times as long
class NodeInfo:
    """A node with its resources, images and the requests of its Pods. Never changed in place.

    ``node`` is None if Pods are known on a node that does not exist (its deletion was seen first); such a node is in no
    snapshot. ``affine``: its Pods with affinity or anti-affinity terms. ``generation`` grows with every change of the
    cache.
    """

    name: str
    node: Document | None = None
    generation: int = 0
    allocatable: Mapping[str, int] = field(default_factory=dict)
    load: Load = field(default=UNLOADED, compare=False)
    pods: Pods = field(default_factory=Pods)
    affine: Pods = field(default_factory=Pods)
    labels: Mapping[str, str] = field(default_factory=dict)
    taints: tuple[Document, ...] = ()
    unschedulable: bool = False
    images: Mapping[str, int] = field(default_factory=dict)

    @property
    def requested(self) -> Amounts:
        """The requests of the Pods there, by resource."""
        return self.load.requested

    @property
    def nonzero_requested(self) -> Amounts:
        """The sum of the Pods' requests, with defaults for missing ones."""
        return self.load.nonzero_requested

    def with_node(self, node: Document | None, generation: int) -> NodeInfo:
        """The same Pods on a new version of the node."""
        spec = (node.get("spec") if node else None) or {}
        status = (node.get("status") if node else None) or {}
        return replace(
            self,
            node=node,
            generation=generation,
            allocatable=_shared(tuple(amounts(status.get("allocatable")).items())),
            labels=(node["metadata"].get("labels") if node else None) or {},
            taints=tuple(spec.get("taints") or ()),
            unschedulable=bool(spec.get("unschedulable")),
            images={
                name: image.get("sizeBytes") or 0
                for image in status.get("images") or ()
                for name in image.get("names") or ()
            },
        )

    def with_pod(self, pod: PodInfo, generation: int) -> NodeInfo:
        """With ``pod`` added, which replaces an older version of it."""
        base = self.without_pod(pod.uid, generation) if self.pods.get(pod.uid) is not None else self
        affine = base.affine.with_pod(pod) if pod.terms else base.affine
        return self._with_pods(generation, base.load.plus(pod), base.pods.with_pod(pod), affine)

    def without_pod(self, uid: str, generation: int) -> NodeInfo:
        """Without that Pod; the same node if it was not there."""
        gone: PodInfo | None = self.pods.get(uid)
        if gone is None:
            return self
        affine = self.affine.without(uid) if gone.terms else self.affine
        left = self.pods.without(uid)
        return self._with_pods(generation, self.load.without((gone,), left), left, affine)

    def without_pods(self, pods: Sequence[PodInfo], generation: int) -> NodeInfo:
        """Without these Pods, which all have to be there."""
        there = dict(self.pods.items())
        affine = self.affine
        for pod in pods:
            del there[pod.uid]
            affine = affine.without(pod.uid) if pod.terms else affine
        left = Pods(there)
        return self._with_pods(generation, self.load.without(pods, left), left, affine)

    def _with_pods(self, generation: int, load: Load, pods: Pods, affine: Pods) -> NodeInfo:
        return NodeInfo(
            self.name, self.node, generation, self.allocatable, load, pods, affine,
            self.labels, self.taints, self.unschedulable, self.images,
        )


@dataclass(slots=True)  # made for every cycle; frozen would take three times as long
class Snapshot:
    """The cluster during one scheduling cycle: nodes in the order in which they are checked. Never changed in place.

    ``image_nodes``: the number of nodes that have each image. ``namespaces``: the labels of each. ``selectors``: of
    Services and workloads. ``budgets``: PodDisruptionBudgets. ``volumes``, ``devices``: the objects of
    ``STORAGE_KINDS`` and ``DEVICE_KINDS``. ``nominated``: the Pods that wait for room on a node, by its name.
    """

    nodes: Sequence[NodeInfo] = ()
    image_nodes: Mapping[str, int] = field(default_factory=dict)
    namespaces: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    selectors: DefaultSelectors = field(default_factory=DefaultSelectors)
    generation: int = 0
    budgets: tuple[Document, ...] = ()
    volumes: ObjectsByKind = field(default_factory=ObjectsByKind)
    nominated: Mapping[str, tuple[PodInfo, ...]] = field(default_factory=dict)
    devices: ObjectsByKind = field(default_factory=ObjectsByKind)

    def node(self, name: str) -> NodeInfo | None:
        """The node of that name."""
        nodes = self.nodes
        if isinstance(nodes, NodeRows):
            row = nodes.places.get(name)
            return None if row is None else nodes[row]
        return next((node for node in nodes if node.name == name), None)
