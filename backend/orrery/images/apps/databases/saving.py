"""A database keeps its data in one file, which has a limit."""

from __future__ import annotations

from orrery.userland.container_image import ServerContainer
from orrery.userland.files.folders import MAX_FILE

TOO_MUCH = f"out of memory: a simulated database may hold at most {MAX_FILE >> 20} MiB"


def is_too_much(data: str) -> bool:
    """Whether the data cannot be saved."""
    return len(data) > MAX_FILE


def exhaust_memory(running: ServerContainer) -> None:
    """For a server that has its data in memory, and too much of it: it is killed after this request."""
    running.host.kernel.call_soon(running.memory.on_exhausted, TOO_MUCH)
