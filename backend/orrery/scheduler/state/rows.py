"""The nodes of a snapshot, in the order in which they are checked: an immutable sequence.

A change of one node makes a new sequence that shares all chunks but one with the old one. So a snapshot costs nothing,
and the difference between two snapshots is found by comparing chunks.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain
from typing import TYPE_CHECKING, overload

if TYPE_CHECKING:
    from orrery.scheduler.state.nodeinfo import NodeInfo

CHUNK = 128
Chunks = tuple[tuple["NodeInfo", ...], ...]


class NodeRows(Sequence["NodeInfo"]):
    """Nodes by row; ``places``: the row of each name, the same object as long as the order does not change.
    ``changed``: the only row that differs from the sequence with the chunks ``before``."""

    __slots__ = ("_flat", "before", "changed", "chunks", "places")

    def __init__(self, chunks: Chunks, places: Mapping[str, int], before: Chunks = (), changed: int = -1) -> None:
        self.chunks = chunks
        self.places = places
        self.before = before
        self.changed = changed
        self._flat: tuple[NodeInfo, ...] | None = None

    @classmethod
    def of(cls, nodes: Iterable[NodeInfo]) -> NodeRows:
        """These nodes in that order."""
        flat = tuple(nodes)
        chunks = tuple(flat[start : start + CHUNK] for start in range(0, len(flat), CHUNK))
        return cls(chunks, {node.name: row for row, node in enumerate(flat)})

    def with_node(self, row: int, node: NodeInfo) -> NodeRows:
        """A copy with a new version of the node in that row."""
        place, within = divmod(row, CHUNK)
        chunk = list(self.chunks[place])
        chunk[within] = node
        chunks = list(self.chunks)
        chunks[place] = tuple(chunk)
        return NodeRows(tuple(chunks), self.places, self.chunks, row)

    @property
    def flat(self) -> tuple[NodeInfo, ...]:
        """All nodes in one tuple, made when it is first used."""
        if self._flat is None:
            self._flat = tuple(chain.from_iterable(self.chunks))
        return self._flat

    def __len__(self) -> int:
        return len(self.places)

    def __iter__(self) -> Iterator[NodeInfo]:
        return iter(self.flat)

    @overload
    def __getitem__(self, place: int) -> NodeInfo: ...
    @overload
    def __getitem__(self, place: slice) -> tuple[NodeInfo, ...]: ...
    def __getitem__(self, place: int | slice) -> NodeInfo | tuple[NodeInfo, ...]:
        if isinstance(place, int) and 0 <= place < len(self.places):
            chunk, within = divmod(place, CHUNK)
            return self.chunks[chunk][within]
        return self.flat[place]
