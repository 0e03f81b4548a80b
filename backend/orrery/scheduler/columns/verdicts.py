"""The details of a decision that was made in columns. They are computed when they are read."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from itertools import chain
from typing import TYPE_CHECKING, Any, overload

import numpy as np
from numpy.typing import NDArray

from orrery.scheduler.columns.column import FilterColumn, LocalFilter
from orrery.scheduler.columns.table import Ints
from orrery.scheduler.diagnosis import MAX_DIAGNOSED, remedies_for
from orrery.scheduler.framework import Code, FilterCheck, FilterPlugin, Status
from orrery.scheduler.node_verdict import FilterVerdict, NodeVerdict, PluginScore
from orrery.scheduler.remedies import Remedy
from orrery.scheduler.reporting.excerpt import NodeSummary
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo, Snapshot

if TYPE_CHECKING:
    from orrery.scheduler.columns.node_results import NodeResults

EXCLUDED = -1


class LazyChecks(Mapping[str, FilterCheck]):
    """The checks of the filters that do not skip, by plugin name, prepared when they are read."""

    def __init__(self, pod: PodInfo, snapshot: Snapshot, plugins: Mapping[str, FilterPlugin]) -> None:
        self._pod = pod
        self._snapshot = snapshot
        self._plugins = plugins
        self._made: dict[str, FilterCheck] = {}

    def __getitem__(self, name: str) -> FilterCheck:
        check = self._made.get(name)
        if check is None:
            answer = self._plugins[name].pre_filter(self._pod, self._snapshot)
            if isinstance(answer, Status):
                raise TypeError(f"{name} answered otherwise a moment ago")
            check = self._made[name] = answer
        return check

    def get(self, name: str, default: Any = None) -> Any:
        """As for any mapping, but without raising inside: this is called for every Pod that is bound."""
        return self[name] if name in self._plugins else default

    def __iter__(self) -> Iterator[str]:
        return iter(self._plugins)

    def __len__(self) -> int:
        return len(self._plugins)


class NodeVerdicts(Sequence[NodeVerdict]):
    """The results of all nodes, in the order in which the reference would have checked them.

    ``rows``: the only rows that were checked, if not all. It reads the live columns until those are about to change;
    then ``freeze`` copies them.
    """

    def __init__(
        self,
        results: NodeResults,
        pod: PodInfo,
        snapshot: Snapshot,
        rows: Sequence[int] | None,
        start: int,
        scored: bool,
    ) -> None:
        self.snapshot = snapshot
        self.checks = results.checks(pod, snapshot)
        self.start = start
        self.rows = rows
        self.limited = results.eligible is not None
        self.scored = scored
        self.best = results.best
        self._results = results

    def freeze(self) -> None:
        """Copies the columns, which are about to change."""
        self.first = self.first.copy()
        self.ranked = self.ranked.copy()
        self.overrides = dict(self.overrides)
        self.codes = [None if codes is None else codes.copy() for codes in self.codes]
        self.scores = [(name, weight, raw.copy(), scaled.copy()) for name, weight, raw, scaled in self.scores]

    @cached_property
    def first(self) -> NDArray[np.int16]:
        """As in NodeResults; so are the next two."""
        return self._results.first

    @cached_property
    def ranked(self) -> Ints:
        return self._results.ranked

    @property
    def tied(self) -> Ints:
        """The rows that share the highest total."""
        return (self.ranked == self.best).nonzero()[0] if self.scored else np.zeros(0, np.int64)

    @cached_property
    def overrides(self) -> dict[int, tuple[int, Status]]:
        return self._results.overrides

    @cached_property
    def filters(self) -> list[tuple[str, FilterColumn | None]]:
        """The filters by name; None for one that skips."""
        known = self._results.filters
        return [(name, None if column is None or column.skips else column) for name, column in known]

    @cached_property
    def codes(self) -> list[NDArray[np.int16] | None]:
        """The column of each filter."""
        return [None if column is None else column.codes for _, column in self.filters]

    @cached_property
    def scores(self) -> list[tuple[str, int, Ints, Ints]]:
        """(plugin, weight, raw, normalized) of each score that does not skip."""
        known = self._results.scores if self.scored else ()
        active = [(name, weight, column) for name, weight, column in known if column is not None and not column.skips]
        for _, _, column in active:
            column.finish()
        return [(name, weight, column.raw, column.normalized) for name, weight, column in active]

    # -- as a sequence

    @property
    def rotated(self) -> bool:
        """Whether all rows were checked, beginning with ``start``."""
        return self.rows is None and not (self.limited and (self.first == EXCLUDED).any())

    @cached_property
    def order(self) -> Ints:
        """The rows in the order of the results."""
        excluded = np.flatnonzero(self.first == EXCLUDED)
        if self.rows is not None:
            return np.concatenate([np.array(self.rows, np.int64), excluded])
        if not self.rotated:
            return np.concatenate([np.flatnonzero(self.first != EXCLUDED), excluded])
        return np.roll(np.arange(len(self.first)), -self.start)

    def __len__(self) -> int:
        return len(self.order)

    @overload
    def __getitem__(self, place: int) -> NodeVerdict: ...
    @overload
    def __getitem__(self, place: slice) -> tuple[NodeVerdict, ...]: ...
    def __getitem__(self, place: int | slice) -> NodeVerdict | tuple[NodeVerdict, ...]:
        if isinstance(place, slice):
            return tuple([self._verdict(each) for each in range(*place.indices(len(self)))])
        return self._verdict(range(len(self))[place])

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Sequence) and tuple(self) == tuple(other)

    def __hash__(self) -> int:
        return id(self)

    # -- the verdicts

    @cached_property
    def _refused_before(self) -> Ints:
        """The number of rejected rows before each row."""
        refused = (self.first[self.order] > 0).astype(np.int64)
        return np.asarray(np.cumsum(refused) - refused)

    @cached_property
    def _passed(self) -> list[FilterVerdict]:
        return [FilterVerdict(name, Code.SUCCESS.value) for name, column in self.filters if column is not None]

    @cached_property
    def _passed_all(self) -> tuple[FilterVerdict, ...]:
        skipped = (FilterVerdict(name, Code.SKIP.value) for name, column in self.filters if column is None)
        return (*self._passed, *skipped)

    @cached_property
    def _shared_scores(self) -> dict[tuple[tuple[int, int], ...], tuple[PluginScore, ...]]:
        """By their numbers: many nodes have the same scores."""
        return {}

    def _node(self, row: int) -> NodeInfo:
        return self.snapshot.nodes[row]

    def _verdict(self, place: int) -> NodeVerdict:
        row = self.order.item(place)
        first = self.first.item(row)
        if first == EXCLUDED:
            return self._excluded(place, self._node(row))
        if first:
            return self._refused(place, row, first)
        numbers = tuple([(raw.item(row), scaled.item(row)) for _, _, raw, scaled in self.scores])
        scores = self._shared_scores.get(numbers)
        if scores is None:
            scores = self._shared_scores[numbers] = tuple([
                PluginScore(name, int(raw), int(scaled), weight, int(scaled) * weight)
                for (name, weight, _, _), (raw, scaled) in zip(self.scores, numbers, strict=True)
            ])
        total = self.ranked.item(row) if self.scored else None
        return NodeVerdict(self._node(row).name, self._passed_all, scores, total)

    def _refused(self, place: int, row: int, first: int) -> NodeVerdict:
        node, verdict = self._node(row), self._refusal(row)
        index = sum(1 for _, column in self.filters[: first - 1] if column is not None)
        checks = list(self.checks.items())[index:] if self._refused_before[place] < MAX_DIAGNOSED else ()
        return NodeVerdict(node.name, (*self._passed[:index], verdict), remedies=remedies_for(node, checks))

    def _refusal(self, row: int) -> FilterVerdict:
        place = int(self.first[row]) - 1
        name, column = self.filters[place]
        codes = self.codes[place]
        assert column is not None and codes is not None
        status = self.overrides[row][1] if row in self.overrides else column.statuses[codes[row]]
        return FilterVerdict(name, status.code.value, status.reasons)

    @cached_property
    def _limiting(self) -> list[tuple[str, FilterColumn]]:
        """The filters that ruled nodes out in advance."""
        active = ((plugin, column) for plugin, column in self.filters if column is not None)
        return [(plugin, column) for plugin, column in active if column.nodes is not None]

    def _excluded(self, place: int, node: NodeInfo) -> NodeVerdict:
        looked_at = len(self) - self._excluded_rows
        checks = list(self.checks.items()) if place - looked_at < MAX_DIAGNOSED else ()
        return NodeVerdict(node.name, (self._exclusion(node),), remedies=remedies_for(node, checks))

    @cached_property
    def _excluded_rows(self) -> int:
        return int(np.count_nonzero(self.first == EXCLUDED))

    def _exclusion(self, node: NodeInfo) -> FilterVerdict:
        plugin = next(plugin for plugin, column in self._limiting if node.name not in (column.nodes or ()))
        reasons = self.checks[plugin].filter(node).reasons
        return FilterVerdict(plugin, Code.UNSCHEDULABLE_AND_UNRESOLVABLE.value, reasons)

    # -- without the details

    def refusals(self) -> list[tuple[FilterVerdict, int, int]]:
        """Each distinct rejection with the number of rows and the first index."""
        order = self.order
        first = self.first[order]
        found: dict[FilterVerdict, tuple[int, int]] = {}
        overridden = np.zeros(len(first), np.bool_)
        if self.overrides:
            overridden = np.isin(order, list(self.overrides))
            for place in np.flatnonzero(overridden & (first > 0)).tolist():
                _count(found, self._refusal(int(order[place])), 1, place)
        refusing = np.bincount(np.maximum(first, 0), minlength=len(self.filters) + 1)
        for index, (name, column) in enumerate(self.filters, 1):
            codes = self.codes[index - 1]
            if column is None or codes is None or not refusing[index]:
                continue
            places = np.flatnonzero((first == index) & ~overridden)
            for kind, count, place in _kinds(codes, order, places):
                status = column.statuses[kind]
                _count(found, FilterVerdict(name, status.code.value, status.reasons), count, place)
        return sorted(((verdict, count, place) for verdict, (count, place) in found.items()), key=lambda each: each[2])

    def _exclusions(self) -> list[tuple[FilterVerdict, int, int]]:
        """Each distinct rejection of nodes that were ruled out before filtering, with its count and first index."""
        places = np.flatnonzero(self.first[self.order] == EXCLUDED)
        found: dict[FilterVerdict, tuple[int, int]] = {}
        only = self._limiting[0] if len(self._limiting) == 1 else None
        if only is not None and isinstance(only[1], LocalFilter):
            name, column = only
            codes = next(codes for codes, (each, _) in zip(self.codes, self.filters, strict=True) if each == name)
            assert codes is not None
            for kind, count, place in _kinds(codes, self.order, places):
                code = Code.UNSCHEDULABLE_AND_UNRESOLVABLE.value
                _count(found, FilterVerdict(name, code, column.statuses[kind].reasons), count, place)
        else:
            for place in places.tolist():
                _count(found, self._exclusion(self._node(int(self.order[place]))), 1, place)
        return sorted(((verdict, count, place) for verdict, (count, place) in found.items()), key=lambda each: each[2])

    def summary(self) -> NodeSummary:
        """The summary for ``reporting.excerpt``."""
        first, ranked = self.first[self.order], self.ranked[self.order]
        best: list[int] = []
        if self.scored:
            places = np.flatnonzero(first == 0)
            best = places[np.argsort(-ranked[places], kind="stable")].tolist()
        counted: dict[FilterVerdict, tuple[int, int]] = {}
        for verdict, count, place in (*self.refusals(), *self._exclusions()):
            _count(counted, verdict, count, place)
        refusals = sorted(((each, *numbers) for each, numbers in counted.items()), key=lambda each: each[2])
        return NodeSummary(tuple(refusals), best, np.flatnonzero(first != 0).tolist())

    def index_of(self, name: str) -> int:
        """The index of the node."""
        nodes = self.snapshot.nodes
        return next(place for place, row in enumerate(self.order.tolist()) if nodes[row].name == name)

    def remedies_by_node(self) -> Iterator[tuple[str, Sequence[Remedy]]]:
        """The remedies of each node that has any."""
        first = self.first[self.order]
        diagnosed = np.flatnonzero(first > 0)[:MAX_DIAGNOSED], np.flatnonzero(first == EXCLUDED)[:MAX_DIAGNOSED]
        for place in chain(*(places.tolist() for places in diagnosed)):
            verdict = self._verdict(place)
            yield verdict.node, verdict.remedies


def _kinds(codes: NDArray[np.int16], order: Ints, places: Ints) -> Iterator[tuple[int, int, int]]:
    """(code, number of these indexes that have it, the first of them)."""
    if len(places):
        there = codes[order[places]]
        for kind, count in enumerate(np.bincount(there).tolist()):
            if count:
                yield kind, count, int(places[(there == kind).argmax()])


def _count(found: dict[FilterVerdict, tuple[int, int]], verdict: FilterVerdict, count: int, place: int) -> None:
    before, first = found.get(verdict, (0, place))
    found[verdict] = before + count, min(first, place)


class Rejections(Mapping[str, Status]):
    """The status of each node that rejected the Pod."""

    def __init__(self, verdicts: NodeVerdicts) -> None:
        self._verdicts_ref = verdicts
        self._statuses: dict[Any, Status] = {}

    @cached_property
    def _rows(self) -> dict[str, int]:
        nodes = self._verdicts_ref.snapshot.nodes
        return {nodes[row].name: row for row in self._verdicts_ref.order.tolist()}

    def __getitem__(self, name: str) -> Status:
        row = self._rows[name]
        verdicts = self._verdicts_ref
        if verdicts.first[row] == EXCLUDED:
            verdict = verdicts._exclusion(verdicts._node(row))
        else:
            verdict = verdicts._refusal(row)
        status = self._statuses.get(verdict)
        if status is None:
            status = self._statuses[verdict] = Status(Code(verdict.code), verdict.reasons, verdict.plugin)
        return status

    def nodes_with(self, code: Code) -> Sequence[NodeInfo]:
        """The nodes with that code, in the snapshot's order."""
        verdicts = self._verdicts_ref
        found = (verdicts.first == EXCLUDED) & (code is Code.UNSCHEDULABLE_AND_UNRESOLVABLE)
        for index, (_, column) in enumerate(verdicts.filters, 1):
            codes = verdicts.codes[index - 1]
            refused = verdicts.first == index
            if column is not None and codes is not None and refused.any():
                such = np.array([status.code is code for status in column.statuses], np.bool_)
                found |= refused & such[codes]
        for row, (_, status) in verdicts.overrides.items():
            found[row] = status.code is code
        return _Rows(verdicts.snapshot.nodes, np.flatnonzero(found).tolist())

    def __iter__(self) -> Iterator[str]:
        return iter(self._rows)

    def __len__(self) -> int:
        return len(self._rows)


class _Rows(Sequence[NodeInfo]):
    """The nodes of some rows."""

    def __init__(self, nodes: Sequence[NodeInfo], rows: list[int]) -> None:
        self._nodes = tuple(nodes)  # hundreds are read one by one
        self._rows = rows

    def __len__(self) -> int:
        return len(self._rows)

    def __iter__(self) -> Iterator[NodeInfo]:
        return map(self._nodes.__getitem__, self._rows)

    @overload
    def __getitem__(self, place: int) -> NodeInfo: ...
    @overload
    def __getitem__(self, place: slice) -> list[NodeInfo]: ...
    def __getitem__(self, place: int | slice) -> NodeInfo | list[NodeInfo]:
        if isinstance(place, slice):
            return [self._nodes[row] for row in self._rows[place]]
        return self._nodes[self._rows[place]]
