"""Keeps errors of code that only displays the cluster away from the run.

Such code is called in parts, such as a projection. When a part fails, its traceback goes to the log, a mark appears on
the timeline, and the part is rebuilt from the cluster's current state when records are next made
(`orrery.run.projections.rebuilding`).

After MAX_ERRORS errors a part is not called until it is rebuilt. The pause before a rebuild doubles each time, up to
LONGEST_PAUSE. Pauses are counted in calls of `rebuild_due`: 8 to 40 a second while a page is open.
"""

import logging
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

MAX_ERRORS = 5  # of one part between two rebuilds
LONGEST_PAUSE = 2_048
MAX_TRACEBACKS = 3  # of one part; then one whenever its errors have doubled

log = logging.getLogger("orrery.display")


@dataclass(slots=True)
class FailedPart:
    """A part that has failed. `errors`: since its last rebuild; `pause`: until its next rebuild; `healthy`: calls of
    `rebuild_due` without an error; `reported`: errors when the page last got a mark."""

    total: int = 0
    errors: int = 0
    pause: int = 0
    next_pause: int = 0
    healthy: int = 0
    reported: int = 0


class ErrorGuard:
    """`report` gets the name of a part that has failed: the first time, and whenever its errors have doubled."""

    def __init__(self, report: Callable[[str], object]) -> None:
        self._report = report
        self._parts: dict[str, FailedPart] = {}
        self.rebuild: Callable[[str], object] = lambda part: None

    def call[T](self, part: str, work: Callable[..., T], *arguments: Any, otherwise: T) -> T:
        """The result of `work`; `otherwise` if it fails, or has failed too often."""
        if part in self._parts and self.is_off(part):
            return otherwise
        return self.call_always(part, work, *arguments, otherwise=otherwise)

    def call_always[T](self, part: str, work: Callable[..., T], *arguments: Any, otherwise: T) -> T:
        """Like `call`, but even if the part has failed too often: for work that cannot be skipped, such as a frame."""
        try:
            return work(*arguments)
        except Exception as error:
            self.failed(part, error)
            return otherwise

    def is_off(self, part: str) -> bool:
        """Whether a part is not called until it is rebuilt."""
        failed = self._parts.get(part)
        return failed is not None and failed.errors >= MAX_ERRORS

    def failed(self, part: str, error: Exception) -> None:
        """Logs and counts an error."""
        entry = self._parts.setdefault(part, FailedPart())
        entry.total += 1
        entry.errors += 1
        if entry.total <= MAX_TRACEBACKS or entry.total & (entry.total - 1) == 0:
            log.error(
                "The display of the cluster failed in %s (%d times so far). The run continues.", part, entry.total,
                exc_info=error,
            )
        if entry.errors == 1:
            entry.pause = entry.next_pause
            entry.next_pause = min(LONGEST_PAUSE, 2 * entry.next_pause + 1)
            if entry.total >= 2 * entry.reported:
                entry.reported = entry.total
                self._report(part)

    def rebuild_due(self) -> list[str]:
        """Rebuilds the failed parts whose pause is over, and returns their names. Called before records are made."""
        rebuilt = []
        for part, entry in list(self._parts.items()):
            if not entry.errors:
                entry.healthy += 1
                if entry.healthy >= LONGEST_PAUSE:
                    del self._parts[part]
            elif entry.pause > 0:
                entry.pause -= 1
            else:
                entry.errors = entry.healthy = 0
                self.call(part, self.rebuild, part, otherwise=None)
                rebuilt.append(part)
        return rebuilt


def part_of(work: Callable[..., object]) -> str:
    """The part that a function belongs to: the name of its class."""
    owner = getattr(work, "__self__", None)
    if owner is not None and not isinstance(owner, list):
        return type(owner).__name__
    return str(getattr(work, "__qualname__", type(work).__name__)).partition(".")[0]
