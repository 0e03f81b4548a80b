"""A sorted set of keys, stored in blocks: inserting a key moves only the keys of its block.

In one flat sorted list each insertion moves half of the keys, which at 100,000 keys is most of the cost of a put.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right, insort
from collections.abc import Iterable, Iterator

BLOCK_KEYS = 512  # a block with twice as many is split


class SortedKeys:
    """Unique keys. `first` holds each block's smallest key; no block is empty."""

    __slots__ = ("_blocks", "_first", "_length")

    def __init__(self, keys: Iterable[bytes] = ()) -> None:
        ordered = sorted(keys)
        self._blocks = [ordered[at : at + BLOCK_KEYS] for at in range(0, len(ordered), BLOCK_KEYS)]
        self._first = [block[0] for block in self._blocks]
        self._length = len(ordered)

    def __len__(self) -> int:
        return self._length

    def __iter__(self) -> Iterator[bytes]:
        for block in self._blocks:
            yield from block

    def add(self, key: bytes) -> None:
        """Add a key that is not in the set yet."""
        self._length += 1
        if not self._blocks:
            self._blocks.append([key])
            self._first.append(key)
            return
        at = max(bisect_right(self._first, key) - 1, 0)
        block = self._blocks[at]
        insort(block, key)
        if len(block) >= 2 * BLOCK_KEYS:
            self._blocks.insert(at + 1, block[BLOCK_KEYS:])
            self._first.insert(at + 1, block[BLOCK_KEYS])
            del block[BLOCK_KEYS:]
        self._first[at] = block[0]

    def between(self, start: bytes, end: bytes | None) -> Iterator[list[bytes]]:
        """The keys from `start` up to `end` (None: no end), in order, in lists."""
        blocks = self._blocks
        at = max(bisect_right(self._first, start) - 1, 0)
        for place in range(at, len(blocks)):
            block = blocks[place]
            if end is not None and block[0] >= end:
                return
            low = bisect_left(block, start) if place == at else 0
            high = len(block) if end is None or block[-1] < end else bisect_left(block, end)
            yield block if low == 0 and high == len(block) else block[low:high]
