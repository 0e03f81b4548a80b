"""ImageLocality in columns: the size of an image on each node that has it."""

from __future__ import annotations

import numpy as np

from orrery.scheduler.columns.column import ALL, LocalScore, PluginColumns, ScoreColumn
from orrery.scheduler.columns.table import Mask, Table
from orrery.scheduler.framework import MAX_NODE_SCORE, Scorer, Status
from orrery.scheduler.plugins.image_locality import (
    MAX_BYTES_PER_CONTAINER,
    MIN_BYTES,
    ImageLocality,
    images_of,
)
from orrery.scheduler.state.nodeinfo import PodInfo, Snapshot


class _Score(LocalScore):
    """An image's score depends on how many nodes have it, so a change of images rebuilds the column."""

    def __init__(self, table: Table, scorer: Scorer, images: list[str], plugin: ImageLocality, snapshot: Snapshot
                 ) -> None:
        self.images = images
        self.plugin = plugin
        self._known = snapshot.image_nodes
        self._shares = self._shares_in(snapshot)
        super().__init__(table, scorer)
        self.minds_pods = False

    def _shares_in(self, snapshot: Snapshot) -> list[float]:
        return [snapshot.image_nodes.get(image, 0) / len(snapshot.nodes) for image in self.images]

    def fill(self) -> None:
        table = self.table
        if not self.images:
            self.raw[:] = 0
            return
        total = np.zeros(len(table.nodes), np.int64)
        for image, share in zip(self.images, self._shares, strict=True):
            if not share:
                continue
            size = table.ints(
                ("image", image), lambda node, image=image: node.images.get(image, 0), minds_pods=False  # type: ignore[misc]
            )
            if not size.exact:
                super().fill()
                return
            total += (size.values * share).astype(np.int64)
        ceiling = MAX_BYTES_PER_CONTAINER * len(self.images)
        total = total.clip(MIN_BYTES, ceiling)
        self.raw[:] = MAX_NODE_SCORE * (total - MIN_BYTES) // (ceiling - MIN_BYTES)

    def update(self, pod: PodInfo, snapshot: Snapshot, rows: list[int], feasible: Mask, moved: bool) -> int:
        if snapshot.image_nodes is not self._known:
            self._known = snapshot.image_nodes
            shares = self._shares_in(snapshot)
            if shares != self._shares:
                self._shares = shares
                scorer = self.plugin.pre_score(pod, snapshot, ())
                assert not isinstance(scorer, Status)
                self.scorer = scorer
                self.fill()
                return ALL
        return super().update(pod, snapshot, rows, feasible, moved)


class ImageLocalityColumns(PluginColumns):
    plugin = ImageLocality

    def scores(
        self, plugin: ImageLocality, pod: PodInfo, table: Table, snapshot: Snapshot
    ) -> ScoreColumn | Status | None:
        scorer = plugin.pre_score(pod, snapshot, ())
        return scorer if isinstance(scorer, Status) else _Score(table, scorer, images_of(pod), plugin, snapshot)
