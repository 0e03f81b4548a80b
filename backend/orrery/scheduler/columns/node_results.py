"""The results of all nodes for one kind of Pod: rejections, scores and totals as columns, kept for the next decision.

Pods with the same requirements get the same results. So only what changed since the last decision is computed again:
the rows of changed nodes, and the sums of topology domains with new or deleted Pods.
"""

from __future__ import annotations

import weakref
from collections.abc import Sequence

import numpy as np
from numpy.typing import NDArray

from orrery.scheduler.columns.column import ALL, NOTHING, SOME, FilterColumn, LocalFilter, NotInColumns, ScoreColumn
from orrery.scheduler.columns.per_node import PerNodeFilter, PerNodeScore
from orrery.scheduler.columns.registry import PLUGIN_COLUMNS
from orrery.scheduler.columns.table import Ints, Mask, Table
from orrery.scheduler.columns.verdicts import EXCLUDED, LazyChecks, NodeVerdicts
from orrery.scheduler.filtering import first_refusal_with_nominated
from orrery.scheduler.framework import Code, FilterCheck, FilterPlugin, Framework, ScorePlugin, Status
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo, Snapshot


class NodeResults:
    """``first``: for each row the filter that rejects it, counted from 1; 0 if the Pod fits, ``EXCLUDED`` if the row
    was ruled out in advance; ``evaluated``: the number of the other rows. ``ranked``: the total of each feasible row,
    -1 for others; ``best``: the highest; ``tied``: the rows that have it, in order. ``skipped_filters``,
    ``skipped_scores``: plugins that such Pods do not concern; ``active``: the filters that run."""

    def __init__(self, pod: PodInfo, snapshot: Snapshot, framework: Framework, table: Table) -> None:
        self.table = table
        self.epoch = table.epoch
        rows = len(table.nodes)
        self.filters: list[tuple[str, FilterColumn | None]] = []
        self.scores: list[tuple[str, int, ScoreColumn | None]] = []
        self.first: NDArray[np.int16] = np.zeros(rows, np.int16)
        self.feasible: Mask = np.ones(rows, np.bool_)
        self.feasible_rows = rows
        self.ranked: Ints = np.zeros(rows, np.int64)
        self.best = 0
        self._tied: Ints = np.zeros(rows, np.int64)
        self._tied_rows = 0
        self.evaluated = rows
        self.active: dict[str, FilterPlugin] = {}
        self.skipped_filters: tuple[tuple[str, str], ...] = ()
        self.skipped_scores: tuple[tuple[str, str], ...] = ()
        self._framework = framework
        self._limits: tuple[tuple[str, ...] | None, ...] | None = None
        self._eligible: Mask | None = None
        self._seen = self._scored = len(table.log)
        self._nodes_seen = self._nodes_scored = len(table.node_log)
        self._fresh = self._rank_all = self._moved = True
        self._verdicts_ref: weakref.ref[NodeVerdicts] | None = None
        self._nominated: dict[int, tuple[NodeInfo, Sequence[PodInfo], tuple[int, Status] | None]] = {}
        self._overrides: dict[int, tuple[int, Status]] = {}
        for plugin in framework.filters:
            self.filters.append((plugin.name, _filter_column(plugin, pod, table, snapshot)))
        self._columns = [column for _, column in self.filters if column is not None]
        self._per_node = [column for column in self._columns if isinstance(column, PerNodeFilter)]
        self._columnar = [column for column in self._columns if not isinstance(column, PerNodeFilter)]
        self._looking_at_pods = [column for column in self._columnar if column.minds_pods]
        self._passing_all: set[FilterColumn] = set()  # filters that accept all rows, until they change
        self._active_flags: list[bool] = []
        self._scoring: list[ScoreColumn] = []
        self._scoring_pods: list[ScoreColumn] = []
        self._volatile: list[tuple[int, ScoreColumn]] = []
        self._stable: list[tuple[int, ScoreColumn]] = []
        self._stable_total: Ints = self.ranked
        self._summed = False

    # -- filters

    def filter(self, pod: PodInfo, snapshot: Snapshot) -> None:
        """Updates ``first``, ``feasible`` and ``feasible_rows`` to the table."""
        self.freeze()
        table = self.table
        rows, nodes = table.changed_since(self._seen), table.nodes_changed_since(self._nodes_seen)
        self._seen, self._nodes_seen = len(table.log), len(table.node_log)
        changed = ALL if self._fresh else SOME if self._overrides else NOTHING
        for column in self._columnar if nodes else self._looking_at_pods:
            more = column.update(pod, snapshot, rows if column.minds_pods else nodes)
            if more:
                changed = max(changed, more)
                self._passing_all.discard(column)
        for per_node in self._per_node:
            changed = max(changed, per_node.prepare(pod, snapshot))
        if changed == ALL:
            self._exclude_rows()
            self._filter_all()
            self._fresh = False
        elif changed == SOME:
            self._filter_rows(rows)
        if snapshot.nominated or self._overrides:
            self._filter_with_nominated(pod, snapshot)

    def _exclude_rows(self) -> None:
        """Rules out nodes that plugins exclude in advance."""
        limits = tuple([column.nodes for column in self._columns])
        if limits == self._limits:
            return
        self._limits = limits
        named = [nodes for nodes in limits if nodes is not None]
        self._eligible = None
        for nodes in named:
            these = np.zeros(len(self.table.nodes), np.bool_)
            these[[row for name in nodes if (row := self.table.row_of(name)) is not None]] = True
            self._eligible = these if self._eligible is None else self._eligible & these
        self.evaluated = len(self.first) if self._eligible is None else int(np.count_nonzero(self._eligible))

    @property
    def eligible(self) -> Mask | None:
        """The rows that can pass; None for all."""
        return self._eligible

    def _filter_all(self) -> None:
        first = np.zeros(len(self.table.nodes), np.int16)
        untouched = self._eligible is None
        if self._eligible is not None:
            first[~self._eligible] = EXCLUDED
        for place, (_, column) in enumerate(self.filters, 1):
            if column is None or column in self._passing_all:
                continue
            if isinstance(column, PerNodeFilter):
                column.check_rows(first == 0)
            if column.codes.any():
                refused = column.codes != 0
                first = np.where(refused if untouched else refused & (first == 0), np.int16(place), first)
                untouched = False
            elif not isinstance(column, PerNodeFilter):
                self._passing_all.add(column)
        self.first = first
        feasible = first == 0
        if self._fresh or feasible.tobytes() != self.feasible.tobytes():
            self._moved = True
        self.feasible = feasible
        self.feasible_rows = int(np.count_nonzero(feasible))
        self._rank_all = True
        self._overrides = {}
        self._update_active_filters()

    def _update_active_filters(self) -> None:
        flags = [column is not None and not column.skips for _, column in self.filters]
        if flags == self._active_flags:
            return
        self._active_flags = flags
        active = [plugin for plugin, runs in zip(self._framework.filters, flags, strict=True) if runs]
        self.active = {plugin.name: plugin for plugin in active}
        self.skipped_filters = tuple(
            [("Filter", name) for (name, _), runs in zip(self.filters, flags, strict=True) if not runs]
        )

    def _filter_rows(self, rows: list[int]) -> None:
        refusing = [
            (place, column.codes) for place, (_, column) in enumerate(self.filters, 1)
            if column is not None and column not in self._passing_all
        ]
        for row in rows:
            if self.first[row] == EXCLUDED:
                continue
            found = 0
            for place, codes in refusing:
                if codes[row]:
                    found = place
                    break
            self._overrides.pop(row, None)
            self._set_filter(row, found)

    def _set_filter(self, row: int, found: int) -> None:
        if self.first[row] == found:
            return
        was, fits = self.first[row] == 0, found == 0
        self.first[row] = found
        if was != fits:
            self.feasible[row] = fits
            self.feasible_rows += 1 if fits else -1
            self._moved = True

    def _filter_with_nominated(self, pod: PodInfo, snapshot: Snapshot) -> None:
        """Checks nodes with nominated Pods of equal or higher priority as if those Pods were there."""
        checks: Sequence[tuple[str, FilterCheck]] | None = None
        kept = all(column.skips or isinstance(column, LocalFilter) for column in self._columns)
        kept = kept and not pod.nominated_node_name
        if not kept:
            self._nominated.clear()
        found: dict[int, tuple[int, Status]] = {}
        for name, others in snapshot.nominated.items():
            row = self.table.row_of(name)
            if row is None or self.first[row] == EXCLUDED:
                continue
            node = self.table.nodes[row]
            known = self._nominated.get(row)
            if known is None or known[0] is not node or known[1] is not others:
                checks = list(self.checks(pod, snapshot).items()) if checks is None else checks
                known = node, others, first_refusal_with_nominated(pod, node, checks, others)
                if kept:
                    self._nominated[row] = known
            if known[2] is not None:
                index, status = known[2]
                if not status.code.refuses or status.code is Code.ERROR:
                    raise NotInColumns("a filter failed")
                active = [place for place, (_, column) in enumerate(self.filters, 1) if column and not column.skips]
                found[row] = active[index], status
        changed = [row for row in (*self._overrides, *found) if self._overrides.get(row) != found.get(row)]
        self._overrides = found
        for row in changed:
            place = found[row][0] if row in found else self._first_of(row)
            self._set_filter(row, place)
            self._rank_all = True

    def _first_of(self, row: int) -> int:
        for place, (_, column) in enumerate(self.filters, 1):
            if column is not None and column.codes[row]:
                return place
        return 0

    def checks(self, pod: PodInfo, snapshot: Snapshot) -> LazyChecks:
        """The checks of the filters that run, prepared when they are read."""
        return LazyChecks(pod, snapshot, self.active)

    # -- scores

    def score(self, pod: PodInfo, snapshot: Snapshot) -> None:
        """Updates the scores and ``ranked`` to the table."""
        if not self.scores:
            self.scores = [
                (plugin.name, self._framework.weights[plugin.name], _score_column(plugin, pod, self.table, snapshot))
                for plugin in self._framework.scores
            ]
            self._scoring = [column for _, _, column in self.scores if column is not None]
            self._scoring_pods = [column for column in self._scoring if column.minds_pods]
            self._scored, self._nodes_scored = len(self.table.log), len(self.table.node_log)
            self._moved = self._rank_all = True
        table = self.table
        rows, nodes = table.changed_since(self._scored), table.nodes_changed_since(self._nodes_scored)
        self._scored, self._nodes_scored = len(table.log), len(table.node_log)
        feasible, moved = self.feasible, self._moved
        volatile = [
            column for column in (self._scoring if nodes or moved else self._scoring_pods)
            if column.update(pod, snapshot, rows if column.minds_pods else nodes, feasible, moved) == ALL
        ]
        if not self._summed:
            self._sum_stable([])  # every column is new, so it is not known yet which ones change often
        elif volatile and not self._are_volatile(volatile):
            self._sum_stable(volatile)
        for row in rows:
            self._stable_total[row] = _total(self._stable, row)
        if volatile or self._rank_all:
            self._add_up()
        else:
            for row in rows:
                self._rank(row)
        self._moved = self._rank_all = False

    def _are_volatile(self, volatile: list[ScoreColumn]) -> bool:
        """Whether all of them are kept apart from the sum of stable scores."""
        known = [column for _, column in self._volatile]
        return all(column in known and not column.skips for column in volatile)

    def _sum_stable(self, volatile: list[ScoreColumn]) -> None:
        """Keeps one sum of the scores that change only where Pods come and go. Scores that change everywhere stay
        apart."""
        volatile = [*volatile, *(column for _, column in self._volatile)]
        active = [(weight, column) for _, weight, column in self.scores if column is not None and not column.skips]
        self.skipped_scores = tuple(
            [("Score", name) for name, _, column in self.scores if column is None or column.skips]
        )
        self._volatile = [each for each in active if each[1] in volatile]
        self._stable = [each for each in active if each[1] not in volatile]
        total = np.zeros(len(self.table.nodes), np.int64)
        for weight, column in self._stable:
            total += column.normalized * weight if weight != 1 else column.normalized
        self._stable_total, self._summed = total, True

    def _add_up(self) -> None:
        """Updates the totals of all rows."""
        ranked = self._stable_total
        for weight, column in self._volatile:
            ranked = np.add(ranked, column.normalized * weight if weight != 1 else column.normalized)
        if self.feasible_rows < len(ranked):
            self.ranked = np.where(self.feasible, ranked, -1)  # three times as fast as a copy with a mask
        else:
            self.ranked = ranked if self._volatile else ranked.copy()
        self._find_best()

    @property
    def tied(self) -> Ints:
        return self._tied[: self._tied_rows]

    def _find_best(self) -> None:
        self.best = int(self.ranked.max())
        tied = (self.ranked == self.best).nonzero()[0]
        self._tied_rows = len(tied)
        self._tied[: len(tied)] = tied

    def _rank(self, row: int) -> None:
        """Updates the total of one row, and with it the best rows."""
        total = -1
        if self.feasible[row]:
            total = self._stable_total.item(row) + (_total(self._volatile, row) if self._volatile else 0)
        before = self.ranked.item(row)
        if total == before:
            return
        self.ranked[row] = total
        tied, count = self._tied, self._tied_rows
        if total > self.best:
            self.best, self._tied_rows = total, 1
            tied[0] = row
        elif total == self.best:
            place = int(self.tied.searchsorted(row))
            tied[place + 1 : count + 1] = tied[place:count]
            tied[place] = row
            self._tied_rows = count + 1
        elif before == self.best:
            place = int(self.tied.searchsorted(row))
            tied[place : count - 1] = tied[place + 1 : count]
            self._tied_rows = count - 1
            if count == 1:
                self._find_best()

    # -- verdicts

    def verdicts(
        self, pod: PodInfo, snapshot: Snapshot, rows: Sequence[int] | None, start: int, scored: bool
    ) -> NodeVerdicts:
        """The results of all nodes for this decision, computed when they are read."""
        verdicts = NodeVerdicts(self, pod, snapshot, rows, start, scored)
        self._verdicts_ref = weakref.ref(verdicts)
        return verdicts

    @property
    def overrides(self) -> dict[int, tuple[int, Status]]:
        """Rows that are rejected because of nominated Pods: the filter and its status."""
        return self._overrides

    def freeze(self) -> None:
        """Copies the columns that the last decision's details still read: they are about to change."""
        verdicts = self._verdicts_ref() if self._verdicts_ref is not None else None
        if verdicts is not None:
            verdicts.freeze()
        self._verdicts_ref = None


def _total(scores: list[tuple[int, ScoreColumn]], row: int) -> int:
    return sum([column.normalized.item(row) * weight for weight, column in scores])


def _filter_column(plugin: FilterPlugin, pod: PodInfo, table: Table, snapshot: Snapshot) -> FilterColumn | None:
    """None if the plugin skips this Pod."""
    columns = PLUGIN_COLUMNS.get(type(plugin))
    answer = columns.filters(plugin, pod, table, snapshot) if columns is not None else None
    if isinstance(answer, Status):
        if answer.code is not Code.SKIP:
            raise NotInColumns(f"{plugin.name} lets the Pod in nowhere, or failed")
        return None
    return PerNodeFilter(table, plugin) if answer is None else answer


def _score_column(plugin: ScorePlugin, pod: PodInfo, table: Table, snapshot: Snapshot) -> ScoreColumn | None:
    """None if the plugin skips this Pod."""
    columns = PLUGIN_COLUMNS.get(type(plugin))
    answer = columns.scores(plugin, pod, table, snapshot) if columns is not None else None
    if isinstance(answer, Status):
        if answer.code is not Code.SKIP:
            raise NotInColumns(f"{plugin.name} failed")
        return None
    return PerNodeScore(table, plugin) if answer is None else answer
