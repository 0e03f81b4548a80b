"""What clients and databases exchange."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any, NamedTuple

QUERY = "QUERY"
COMMAND = "query database"  # the name of the machines' command that sends a query
MAX_MESSAGE = 1 << 20  # bytes of one message of a real client

Ask = Callable[[dict[str, Any]], dict[str, Any]]
"""Gives a query to a database, and returns its answer."""


class DatabaseReply(NamedTuple):
    """``text``: the answer. ``tells``: queries that the database sends to others then: host, port and body."""

    text: str
    tells: tuple[tuple[str, str, str], ...] = ()
