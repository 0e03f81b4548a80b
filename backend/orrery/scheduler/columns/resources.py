"""Columns of resources: allocatable amounts, and the requests of the Pods there."""

from __future__ import annotations

from orrery.scheduler.columns.table import IntColumn, Table


def allocatable(table: Table, name: str) -> IntColumn:
    """The allocatable amount of that resource."""
    return table.ints(("allocatable", name), lambda node: node.allocatable.get(name, 0), minds_pods=False)


def requested(table: Table, name: str) -> IntColumn:
    """The sum of declared requests."""
    return table.ints(("requested", name), lambda node: node.requested.get(name, 0))


def nonzero_requested(table: Table, name: str) -> IntColumn:
    """Each node's requested amount, with default requests for containers that declare none."""
    return table.ints(("nonzero requested", name), lambda node: node.nonzero_requested.get(name, 0))
