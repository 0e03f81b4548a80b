"""A run in this process, behind the same connection as one in a process of its own."""

from __future__ import annotations

import asyncio
from collections.abc import Mapping
from types import SimpleNamespace
from typing import Any

from orrery.runner.process.calls import CallServer, Operation
from orrery.runner.process.protocol import Messages
from orrery.server.branches.branch import BranchUsage
from orrery.server.branches.connection import RunConnection


def connect(operations: Mapping[str, Operation], loop: asyncio.AbstractEventLoop) -> RunConnection:
    """A connection for programs that run on the loop; the operations are called there too."""
    messages = Messages()

    def write(data: bytes) -> None:
        for message in messages.feed(data):
            server.take(message)

    connection = RunConnection(write, lambda name, data: None)
    server = CallServer(operations, lambda data: loop.call_soon(connection.receive, data))
    return connection


def branch_of(operations: Mapping[str, Operation], loop: asyncio.AbstractEventLoop, **state: Any) -> Any:
    """What gateways need of a branch."""
    return SimpleNamespace(connection=connect(operations, loop), usage=BranchUsage(), **state)
