"""A list for what is kept long and read seldom: it compresses all but its newest items."""

import pickle
import zlib
from collections.abc import Iterator, Sequence
from typing import Any, overload

from orrery.kernel.bounded import BoundedDict

CHUNK = 256  # items that are compressed together
READ_KEPT = 16  # chunks of all lists together that stay unpacked after they were read

# By the address of the compressed chunk: the chunk, so that its address is not used again, and its items.
_read = BoundedDict[int, tuple[bytes, list[Any]]](READ_KEPT)


class PackedList[T](Sequence[T]):
    """Items are added at the end and dropped at the beginning. At least the last `unpacked` are kept as they are; an
    older one is a copy each time it is read, so nobody may change an item. `chunk`: how many are compressed together;
    a program with many lists needs less memory with a smaller one."""

    __slots__ = ("_chunk_items", "_chunks", "_dropped", "_last", "_unpacked")

    def __init__(self, unpacked: int = 0, *, chunk: int = CHUNK) -> None:
        self._chunks: list[bytes | list[T]] = []
        self._last: list[T] = []
        self._dropped = 0  # items at the beginning of the first chunk that no longer count
        self._chunk_items = chunk
        self._unpacked = -(-unpacked // chunk)

    def __len__(self) -> int:
        return len(self._chunks) * self._chunk_items + len(self._last) - self._dropped

    def append(self, item: T) -> None:
        self._last.append(item)
        if len(self._last) == self._chunk_items:
            self._chunks.append(self._last)
            self._last = []
            at = len(self._chunks) - 1 - self._unpacked
            if at >= 0:
                self._chunks[at] = pack(self._chunks[at])

    def pack_sooner(self, unpacked: int) -> None:
        """Lowers `unpacked` for the items that are added from now on."""
        self._unpacked = min(self._unpacked, -(-unpacked // self._chunk_items))

    def drop_chunks(self, count: int) -> None:
        """Drops the items of the first `count` chunks."""
        del self._chunks[:count]

    def drop(self, count: int) -> None:
        """Drops the first `count` items. The memory of those in a chunk is freed with the rest of it."""
        count += self._dropped
        chunks = min(count // self._chunk_items, len(self._chunks))
        self.drop_chunks(chunks)
        self._dropped = count - chunks * self._chunk_items
        if not self._chunks:
            del self._last[: self._dropped]
            self._dropped = 0

    @overload
    def __getitem__(self, index: int) -> T: ...
    @overload
    def __getitem__(self, index: slice) -> list[T]: ...
    def __getitem__(self, index: int | slice) -> T | list[T]:
        if isinstance(index, slice):
            return [self[at] for at in range(*index.indices(len(self)))]
        at = index + len(self) if index < 0 else index
        if not 0 <= at < len(self):
            raise IndexError(index)
        at += self._dropped
        return self._chunk(at // self._chunk_items)[at % self._chunk_items]

    def __iter__(self) -> Iterator[T]:
        return self.forwards(0)

    def forwards(self, start: int) -> Iterator[T]:
        """The items from `start` on, also those that are added meanwhile."""
        while start < len(self):
            at = start + self._dropped
            items = self._chunk(at // self._chunk_items)[at % self._chunk_items:]
            yield from items
            start += len(items)

    def backwards(self, end: int, start: int = 0) -> Iterator[T]:
        """The items from `start` to before `end`, the last first."""
        start, end = start + self._dropped, end + self._dropped
        while end > start:
            number = (end - 1) // self._chunk_items
            begin = number * self._chunk_items
            yield from reversed(self._chunk(number)[max(0, start - begin) : end - begin])
            end = begin

    def _chunk(self, number: int) -> list[T]:
        if number == len(self._chunks):
            return self._last
        chunk = self._chunks[number]
        if isinstance(chunk, list):
            return chunk
        known = _read.get(id(chunk))
        if known is not None and known[0] is chunk:
            _read.move_to_end(id(chunk))
            return known[1]
        items: list[T] = unpack(chunk)
        _read[id(chunk)] = chunk, items
        return items


def pack[T](items: bytes | list[T]) -> bytes | list[T]:
    """Compresses items. Those of a plugin's own class may be impossible to pickle: then they stay as they are."""
    try:
        return zlib.compress(pickle.dumps(items, pickle.HIGHEST_PROTOCOL), 1)
    except Exception:
        return items


def unpack[T](items: bytes | list[T]) -> list[T]:
    """The items that `pack` was given, or copies of them."""
    if isinstance(items, list):
        return items
    unpacked: list[T] = pickle.loads(zlib.decompress(items))
    return unpacked
