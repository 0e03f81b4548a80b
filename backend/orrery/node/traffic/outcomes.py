"""How the requests of people's clients end: curl, wget and load generators report each one for the page's charts."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager

from orrery.kernel import ConnectionRefused, RpcError, TimeoutExpired, Unreachable
from orrery.node.events import RequestEnded
from orrery.userland.http_client import HttpTarget
from orrery.userland.program import Execution
from orrery.userland.resolver import Unresolved


class ReportedRequest:
    """A request; its client sets ``code`` when the answer is there."""

    code = 0


@contextmanager
def reported(execution: Execution, wanted: HttpTarget) -> Iterator[ReportedRequest]:
    """Traces the end of the request that is sent in the block."""
    process, attempt = execution.process, ReportedRequest()
    begin_ns = process.kernel.now_ns

    def report(outcome: str) -> None:
        took_ns = process.kernel.now_ns - begin_ns
        process.emit(RequestEnded(server=wanted.host, outcome=outcome, duration_ns=took_ns), follow=False)

    try:
        yield attempt
    except (RpcError, TimeoutExpired) as error:
        report(outcome_of(error))
        raise
    report("ok" if attempt.code < 400 else f"{attempt.code // 100}xx")


def outcome_of(error: BaseException) -> str:
    """One word for a request without an answer."""
    if isinstance(error, Unresolved):
        return "unresolved"
    if isinstance(error, ConnectionRefused) or (isinstance(error, Unreachable) and "no route" in str(error)):
        return "refused"
    return "timeout" if isinstance(error, TimeoutExpired | Unreachable) else "broken"
