"""Tells kubelets in an annotation of their Node how long they may cache Secrets and ConfigMaps: the more Nodes, the
longer. Kubelets that watch these objects, which is the default, ignore it. Source: Kubernetes, pkg/controller/ttl."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.controllers.controller import Controller, cached
from orrery.kernel import localized
from orrery.machinery.objects import annotations_of
from orrery.machinery.resources import NODES

ANNOTATION = "node.alpha.kubernetes.io/ttl"
# The fewest Nodes, the most Nodes, seconds. The ranges overlap, so that the time does not change with every Node.
_STEPS = ((0, 100, 0), (90, 500, 15), (450, 1000, 30), (900, 2000, 60), (1800, 2**31, 300))


class NodeTtlController(Controller):
    """Keys are Nodes."""

    name = "ttl"
    compares = localized("each Node's cache TTL vs. the right TTL for the cluster's size")

    def start(self) -> None:
        self._step = 0
        self._nodes = self.informers.of(NODES)
        self._nodes.add_handlers(self._added, lambda _, new: self._changed(new), self._deleted)

    @property
    def _seconds(self) -> str:
        return str(_STEPS[self._step][2])

    def _added(self, node: Mapping[str, Any]) -> None:
        self._step += len(self._nodes.cache) > _STEPS[self._step][1]
        self._changed(node)

    def _deleted(self, node: Mapping[str, Any]) -> None:
        self._step -= len(self._nodes.cache) < _STEPS[self._step][0]

    def _changed(self, node: Mapping[str, Any]) -> None:
        if annotations_of(node).get(ANNOTATION) != self._seconds:
            self.enqueue(node)

    async def sync(self, key: str) -> None:
        node, seconds = cached(self._nodes.cache, key), self._seconds
        if node is None or annotations_of(node).get(ANNOTATION) == seconds:
            return
        self.acted(
            key, observed=localized("Nodes: {count}", count=len(self._nodes.cache)),
            difference=localized("its cache TTL is missing or wrong"),
            actions=[localized("set it to {seconds} s", seconds=seconds)],
        )
        await self.api.patch(NODES, key, {"metadata": {"annotations": {ANNOTATION: seconds}}}, type="strategic")
