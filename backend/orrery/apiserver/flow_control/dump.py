"""``/debug/api_priority_and_fairness/dump_priority_levels``: the state of all levels as a table."""

from __future__ import annotations

from orrery.apiserver.flow_control.control import FlowControl

PATH = "/debug/api_priority_and_fairness/dump_priority_levels"
_TITLES = (
    "PriorityLevelName", "ActiveQueues", "IsIdle", "IsQuiescing", "WaitingRequests", "ExecutingRequests",
    "DispatchedRequests", "RejectedRequests", "TimedoutRequests", "CancelledRequests",
)


def priority_levels(control: FlowControl) -> str:
    """One line for each level."""
    rows = [_TITLES]
    for name, level in control.levels.items():
        dispatched, rejected, late = control.metrics.totals(name)
        idle = str(not level.waiting and not level.executing).lower()
        numbers = (level.waiting, level.executing, dispatched, rejected, late, level.abandoned - late)
        rows.append((name, str(level.active_queues), idle, "false", *map(str, numbers)))  # type: ignore[arg-type]
    widths = [max(map(len, column)) + 2 for column in zip(*rows, strict=True)]
    return "".join(
        "".join(f"{cell},".ljust(width) for cell, width in zip(row[:-1], widths, strict=False)) + f"{row[-1]}\n"
        for row in rows
    )
