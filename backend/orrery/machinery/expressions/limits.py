"""Limits that keep an expression from filling Python's stack or blocking a run."""

from __future__ import annotations

MAX_NESTING = 40  # levels of brackets, calls and loops


class WorkLimit:
    """Counts the steps of one evaluation, and raises `error` once there are more than `most`."""

    def __init__(self, most: int, error: Exception) -> None:
        self._left, self._error = most, error

    def spend(self, steps: int) -> None:
        self._left -= steps
        if self._left < 0:
            raise self._error
