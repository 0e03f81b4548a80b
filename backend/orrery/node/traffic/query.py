"""Sends one query to a database in a Pod: ``HOST PORT SUMMARY BODY``. The exit codes are those of curl."""

from __future__ import annotations

from orrery.kernel import ConnectionRefused, RpcError, TimeoutExpired
from orrery.node.traffic.fetch import connect
from orrery.node.traffic.names import look_up
from orrery.node.traffic.network import PodNetwork
from orrery.userland.http import QUERY, Request
from orrery.userland.program import Command, Execution
from orrery.userland.resolver import Unresolved

LATEST_NS = 30_000_000_000
_UNRESOLVED, _REFUSED, _TOO_LATE, _NO_ANSWER = 6, 7, 28, 52


def query(network: PodNetwork) -> Command:
    """The command, in the Pods of one network."""

    async def run(execution: Execution) -> int:
        host, port, summary, body = execution.arguments
        try:
            with execution.process.timeout(LATEST_NS):
                request = Request(method=QUERY, path=summary, host=host, body=body)
                page = await connect(network, execution, await look_up(network, execution, host), int(port), request)
        except Unresolved:
            return _UNRESOLVED
        except ConnectionRefused:
            return _REFUSED
        except (RpcError, TimeoutExpired):
            return _TOO_LATE
        if page is None or page.code != 200:
            return _NO_ANSWER
        if page.note:
            execution.stderr(page.note)
        execution.stdout(page.text)
        return 0

    return run
