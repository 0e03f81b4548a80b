"""The room that a container's files take: on the disk, in a volume, or in memory."""

from __future__ import annotations

from collections.abc import Callable

from orrery.userland.files.folders import Folder
from orrery.userland.files.interface import NO_SPACE
from orrery.userland.system.hardware import HugePageUse
from orrery.userland.system.memory import ALL_MEMORY


class Space:
    def __init__(self) -> None:
        self.is_full: Callable[[int], bool] = lambda size: False  # whether the disk has no room for that many bytes
        self.on_memory: Callable[[int], object] = lambda size: None  # called when files in memory grow or shrink
        self.huge_pages = HugePageUse({})

    def _overflow(self, folder: Folder) -> str:
        """The error for more than the simulation stores. A folder in memory is taken to fill up, for which the
        container may be killed."""
        if folder.in_memory:
            rest = max(0, folder.limit_bytes - folder.size_bytes) if folder.limit_bytes else ALL_MEMORY
            self.on_memory(rest)
            self.on_memory(-rest)
        return NO_SPACE

    def _reserve_space(self, folder: Folder, more: int) -> str:
        """Takes space for that many bytes more; returns the error message, or ""."""
        if folder.in_memory:
            if more > 0 and 0 < folder.limit_bytes < folder.size_bytes + more:
                return NO_SPACE
            if folder.page_bytes:
                return "" if self.huge_pages.take(folder.page_bytes, more) else NO_SPACE
            self.on_memory(more)
            return ""
        if folder.capacity_bytes:
            return NO_SPACE if more > 0 and folder.size_bytes + more > folder.capacity_bytes else ""
        return NO_SPACE if more > 0 and self.is_full(more) else ""
