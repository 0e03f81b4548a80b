"""TaintToleration in columns: nodes with the same taints share a result."""

from __future__ import annotations

import numpy as np

from orrery.machinery.objects import Document
from orrery.machinery.workloads.tolerations import PREFER_NO_SCHEDULE, tolerates
from orrery.scheduler.columns.column import (
    FilterColumn,
    LocalFilter,
    PluginColumns,
    ScaledScore,
    ScoreColumn,
)
from orrery.scheduler.columns.selection import taint_sets, written
from orrery.scheduler.columns.table import Table
from orrery.scheduler.framework import Scorer, Status
from orrery.scheduler.plugins.taint_toleration import TaintCheck, TaintToleration
from orrery.scheduler.state.nodeinfo import PodInfo, Snapshot


class _Filter(LocalFilter):
    def __init__(self, table: Table, check: TaintCheck) -> None:
        self.verdict = check.verdict
        super().__init__(table, check)

    def fill(self) -> None:
        sets = taint_sets(self.table)
        codes = [self.code_of(self.verdict(written(taints))) for taints in sets.values]
        self.codes[:] = np.array(codes, self.codes.dtype)[sets.codes]


class _Score(ScaledScore):
    def __init__(self, table: Table, scorer: Scorer, tolerations: list[Document]) -> None:
        self.soft = [each for each in tolerations if each.get("effect") in (None, "", PREFER_NO_SCHEDULE)]
        super().__init__(table, scorer, reverse=True)

    def fill(self) -> None:
        sets = taint_sets(self.table)
        self.raw[:] = np.array([self._untolerated(taints) for taints in sets.values], np.int64)[sets.codes]

    def _untolerated(self, taints: object) -> int:
        soft = (taint for taint in written(taints) if taint["effect"] == PREFER_NO_SCHEDULE)
        return sum(not any(tolerates(each, taint) for each in self.soft) for taint in soft)


class TaintTolerationColumns(PluginColumns):
    plugin = TaintToleration

    def filters(
        self, plugin: TaintToleration, pod: PodInfo, table: Table, snapshot: Snapshot
    ) -> FilterColumn | Status | None:
        return _Filter(table, plugin.pre_filter(pod, snapshot))

    def scores(
        self, plugin: TaintToleration, pod: PodInfo, table: Table, snapshot: Snapshot
    ) -> ScoreColumn | Status | None:
        scorer = plugin.pre_score(pod, snapshot, ())
        return scorer if isinstance(scorer, Status) else _Score(table, scorer, plugin.tolerations_of(pod))
