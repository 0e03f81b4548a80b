"""The nodes of a snapshot as columns of numbers, one row per node, in the order of the snapshot.

``sync`` finds what changed since the last snapshot by comparing (``state.rows.NodeRows``), so snapshots may come in any
order. Each column remembers how far it has read the log of changed rows, and is updated when it is used. If nodes are
added or removed, a new ``epoch`` begins: columns that were read from nodes move with them, everything else is computed
again.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field

import numpy as np
from numpy.typing import NDArray

from orrery.scheduler.columns.pod_groups import PodGroups
from orrery.scheduler.state.nodeinfo import NodeInfo, Snapshot
from orrery.scheduler.state.rows import CHUNK, NodeRows

Ints = NDArray[np.int64]
Mask = NDArray[np.bool_]
LARGEST = 1 << 53
"""Up to here floats and products with 100 are exact. Nodes with larger numbers are checked one by one."""
_MAX_LOG = 100_000


@dataclass(slots=True)
class IntColumn:
    """A number for each node. ``exact``: all are between 0 and ``LARGEST``. ``log``: the rows that may have changed,
    read up to ``seen``."""

    of: Callable[[NodeInfo], int]
    values: Ints
    log: list[int]
    exact: bool = True
    seen: int = 0

    def refresh(self, nodes: list[NodeInfo], rows: list[int] | None) -> None:
        """Reads the nodes of ``rows`` again, or all."""
        for row in range(len(nodes)) if rows is None else rows:
            value = self.of(nodes[row])
            if not 0 <= value <= LARGEST:
                self.exact = False
                value = 0
            self.values[row] = value

    def moved(self, was: Ints, log: list[int]) -> IntColumn:
        """The same nodes in another order; ``was``: the old row of each."""
        return IntColumn(self.of, self.values[was], log)


@dataclass(slots=True)
class Codes:
    """A property of each Node object as an index into ``values``. For a label, index 0 means that the node has none."""

    of: Callable[[NodeInfo], object]
    codes: NDArray[np.int32]
    values: list[object] = field(default_factory=list)
    places: dict[object, int] = field(default_factory=dict)
    seen: int = 0

    def refresh(self, nodes: list[NodeInfo], rows: list[int] | None) -> None:
        """Reads the nodes of ``rows`` again, or all."""
        places, values, codes = self.places, self.values, self.codes
        for row in range(len(nodes)) if rows is None else rows:
            value = self.of(nodes[row])
            place = places.get(value)
            if place is None:
                place = places[value] = len(values)
                values.append(value)
            codes[row] = place

    def moved(self, was: Ints) -> Codes:
        """The column with its rows in another order; ``was``: the old row of each."""
        return Codes(self.of, self.codes[was], list(self.values), dict(self.places))

    def where(self, holds: Callable[[object], bool]) -> Mask:
        """The rows with a value for which ``holds`` is true. It is called once for each distinct value."""
        return np.array([holds(value) for value in self.values], np.bool_)[self.codes]


class Table:
    """``nodes`` by row. ``log``: rows in the order in which they changed; ``node_log``: rows whose Node object changed.
    ``label_version`` grows when labels or taints of any node change."""

    def __init__(self) -> None:
        self.rows = NodeRows((), {})
        self.nodes: list[NodeInfo] = []
        self.epoch = 0
        self.label_version = 0
        self.log: list[int] = []
        self.node_log: list[int] = []
        self._ints: dict[tuple[str, ...], IntColumn] = {}
        self._codes: dict[tuple[str, ...], Codes] = {}
        self._pod_groups: dict[str, PodGroups] = {}

    @property
    def places(self) -> dict[str, int]:
        """The row of each node by its name."""
        return dict(self.rows.places)

    def row_of(self, name: str) -> int | None:
        """The row of the node of that name."""
        return self.rows.places.get(name)

    def sync(self, snapshot: Snapshot) -> None:
        """Updates the table to ``snapshot``."""
        new = snapshot.nodes if isinstance(snapshot.nodes, NodeRows) else NodeRows.of(snapshot.nodes)
        old = self.rows
        if new is old:
            return
        if new.places is not old.places or len(self.log) > _MAX_LOG:
            self._begin(new)
            return
        if new.changed >= 0 and new.before is old.chunks:
            self._change(new.changed, new[new.changed])
        else:
            for place, (before, after) in enumerate(zip(old.chunks, new.chunks, strict=True)):
                if before is not after:
                    for row, (was, node) in enumerate(zip(before, after, strict=True), place * CHUNK):
                        if node is not was:
                            self._change(row, node)
        self.rows = new

    def _begin(self, rows: NodeRows) -> None:
        before, old = self.nodes, self.rows.places
        nodes = list(rows.flat)
        was = [old.get(node.name, -1) for node in nodes]
        other = [
            row for row, (node, place) in enumerate(zip(nodes, was, strict=True))
            if place < 0 or before[place] is not node
        ]
        self._move(np.array(was, np.int64) if len(other) < len(nodes) // 2 else None, other)
        self.rows = rows
        self.nodes = nodes
        self.epoch += 1
        self.label_version += 1
        self._pod_groups.clear()

    def _move(self, was: Ints | None, other: list[int]) -> None:
        """Moves the columns to a new order of nodes, in which the rows ``other`` are new. ``was`` None: most are new,
        so start again."""
        ints, codes, log, node_log = self._ints, self._codes, self.log, self.node_log
        self._ints, self._codes, self.log, self.node_log = {}, {}, other, list(other)
        if was is None:
            return
        for key, column in ints.items():
            column.refresh(self.nodes, _tail(column.log, column.seen))
            if column.exact:
                self._ints[key] = column.moved(was, self.log if column.log is log else self.node_log)
        for key, coded in codes.items():
            coded.refresh(self.nodes, _tail(node_log, coded.seen))
            if len(coded.values) <= 2 * len(was):  # unless most values are of deleted nodes
                self._codes[key] = coded.moved(was)

    def _change(self, row: int, new: NodeInfo) -> None:
        old = self.nodes[row]
        self.nodes[row] = new
        self.log.append(row)
        if new.node is not old.node:
            self.node_log.append(row)
            if new.labels != old.labels or new.taints != old.taints:
                self.label_version += 1
        for pod_groups in self._pod_groups.values():
            pod_groups.change(row, old, new)

    def changed_since(self, seen: int) -> list[int]:
        """The rows that changed after that place in the log, each once."""
        return _tail(self.log, seen)

    def nodes_changed_since(self, seen: int) -> list[int]:
        """The rows whose Node object has changed since ``seen``; changes of its Pods do not count."""
        return _tail(self.node_log, seen)

    def ints(self, key: tuple[str, ...], of: Callable[[NodeInfo], int], *, minds_pods: bool = True) -> IntColumn:
        """The column ``key``, read by ``of`` from each node; not ``minds_pods``: only from the Node object."""
        column = self._ints.get(key)
        if column is None:
            log = self.log if minds_pods else self.node_log
            column = self._ints[key] = IntColumn(of, np.zeros(len(self.nodes), np.int64), log)
            column.refresh(self.nodes, None)
        elif column.seen != len(column.log):
            column.refresh(self.nodes, _tail(column.log, column.seen))
        column.seen = len(column.log)
        return column

    def codes(self, key: tuple[str, ...], of: Callable[[NodeInfo], object], *first: object) -> Codes:
        """The column ``key``, read by ``of`` from each Node object; ``first`` get the first indexes."""
        column = self._codes.get(key)
        if column is None:
            places = {value: place for place, value in enumerate(first)}
            column = Codes(of, np.zeros(len(self.nodes), np.int32), list(first), places)
            column.refresh(self.nodes, None)
            self._codes[key] = column
        elif column.seen != len(self.node_log):
            column.refresh(self.nodes, self.nodes_changed_since(column.seen))
        column.seen = len(self.node_log)
        return column

    def label(self, key: str) -> Codes:
        """The values of a label; 0 if a node has none."""
        return self.codes(("label", key), lambda node: node.labels.get(key), None)

    def pod_groups(self, which: str) -> PodGroups:
        """The Pods on each node: all ``pods``, or only the ``affine`` ones."""
        found = self._pod_groups.get(which)
        if found is None:
            found = self._pod_groups[which] = PodGroups(which, self.nodes)
        return found


def _tail(log: list[int], seen: int) -> list[int]:
    new = len(log) - seen
    if not new:
        return []
    return [log[seen]] if new == 1 else list(dict.fromkeys(log[seen:]))
