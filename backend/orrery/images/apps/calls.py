"""What an image with `calls` does for each request: it asks other servers first, and fails if one of them does."""

from __future__ import annotations

from contextlib import ExitStack
from http import HTTPStatus

from orrery.kernel import SECOND, RpcError, TimeoutExpired
from orrery.node.traffic.fetch import fetch
from orrery.node.traffic.network import PodNetwork
from orrery.node.traffic.outcomes import outcome_of
from orrery.userland.http_client import HttpAnswer, HttpTarget, parse
from orrery.userland.program import Execution

CONNECT_NS, ANSWER_NS = 2 * SECOND, 10 * SECOND
_PROBLEMS = {
    "timeout": "timed out", "refused": "connection refused", "unresolved": "no such host", "broken": "connection reset",
}


async def get(execution: Execution, wanted: HttpTarget) -> int:
    """The status of the answer. Raises RpcError and TimeoutExpired."""
    return (await answer_to(execution, wanted)).code


async def answer_to(execution: Execution, wanted: HttpTarget) -> HttpAnswer:
    process = execution.process
    with process.timeout(ANSWER_NS), ExitStack() as connecting:
        connecting.enter_context(process.timeout(CONNECT_NS))
        return await fetch(execution.parts[PodNetwork], execution, wanted, connected=lambda ip: connecting.close())


def target_of(url: str) -> HttpTarget:
    return HttpTarget(parse(url), "GET", "orrery", trusting=True)


def failure(url: str, outcome: int | BaseException) -> str:
    """One line about a request with this status or error; "" if it has not failed."""
    if not isinstance(outcome, int):
        return f"GET {url}: {_PROBLEMS[outcome_of(outcome)]}\n"
    return f"GET {url}: status {outcome}\n" if outcome >= HTTPStatus.INTERNAL_SERVER_ERROR else ""


async def call_services(execution: Execution) -> int:
    """Asks the addresses in its arguments in turn, and prints the first failure."""
    for url in execution.arguments:
        try:
            problem = failure(url, await get(execution, target_of(url)))
        except (RpcError, TimeoutExpired) as error:
            problem = failure(url, error)
        if problem:
            execution.stdout(problem)
            break
    return 0
