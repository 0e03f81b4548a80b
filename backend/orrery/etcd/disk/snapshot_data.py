"""The state of a member as bytes, as it is stored in a snapshot and sent to members that are far behind."""

from __future__ import annotations

from typing import SupportsIndex, overload


class SnapshotData(bytes):
    """Bytes whose trace shows only their size; the same holds for slices."""

    __slots__ = ()

    def to_trace(self) -> dict[str, int]:
        return {"size_bytes": len(self)}

    @overload
    def __getitem__(self, place: SupportsIndex) -> int: ...
    @overload
    def __getitem__(self, place: slice) -> SnapshotData: ...
    def __getitem__(self, place: SupportsIndex | slice) -> int | SnapshotData:
        if isinstance(place, slice):
            return SnapshotData(super().__getitem__(place))
        return super().__getitem__(place)
