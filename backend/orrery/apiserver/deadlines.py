"""How long the server works on a request.

    a request                           a minute, or its own shorter ``timeout``; a quarter of it in a queue
    create, update, patch, delete       34 seconds of that in their handler, admission included
    watch, exec, log, proxy ...         no deadline, and ``timeout`` is ignored

Source: k8s.io/apiserver, ``endpoints/filters/request_deadline.go``, ``server/filters`` and ``endpoints/handlers``.
"""

from __future__ import annotations

from contextlib import AbstractContextManager, nullcontext

from orrery.apiserver.exchange import Exchange
from orrery.kernel import SECOND, Kernel, timeout
from orrery.machinery.time import parse_go_duration
from orrery.machinery.wire import StatusError

WRITE_NS = 34 * SECOND
LONG_RUNNING = ("attach", "exec", "log", "portforward", "proxy")  # subresources that last as long as people want
_WRITES = ("create", "update", "patch", "delete")  # deleting a collection may take as long as a list
_UNLIMITED = nullcontext()


class DeadlinePassed(Exception):
    """The time of a request is up. It is neither a TimeoutExpired nor a StatusError, so that no step takes it for its
    own failure and goes on, as a webhook with ``failurePolicy: Ignore`` would."""

    def __init__(self, answer: StatusError) -> None:
        super().__init__(answer.message)
        self.answer = answer


class _Deadline(timeout):
    """Raises DeadlinePassed at the wait in its body."""

    __slots__ = ("_of_handler",)

    def __init__(self, kernel: Kernel, duration_ns: int, of_handler: bool) -> None:
        super().__init__(kernel, duration_ns)
        self._of_handler = of_handler

    def expire(self) -> None:
        self.expired = self.over = True
        if self._task is not None:
            allotted = "request did not complete within the allotted timeout"
            answer = StatusError.timeout() if self._of_handler else StatusError.timeout(allotted)
            self._task.interrupt(DeadlinePassed(answer))


def of_request(exchange: Exchange, most_ns: int) -> AbstractContextManager[object]:
    """The deadline around all stages. Raises StatusError 400."""
    if _is_long_running(exchange):
        return _UNLIMITED
    return _Deadline(exchange.process.kernel, _allotted_ns(exchange, most_ns), False)


def of_handler(exchange: Exchange) -> AbstractContextManager[object]:
    """The deadline around the verb. That of an aggregated API is its own server's business."""
    info = exchange.info
    if info.verb not in _WRITES or info.resource is None or info.resource.served_by or _is_long_running(exchange):
        return _UNLIMITED
    return _Deadline(exchange.process.kernel, WRITE_NS, True)


def queue_ns(exchange: Exchange, most_ns: int) -> int:
    """How much longer a request may wait for its seats."""
    whole_ns = most_ns if _is_long_running(exchange) else _allotted_ns(exchange, most_ns)
    return max(0, exchange.started_ns + whole_ns // 4 - exchange.process.now_ns)


def _is_long_running(exchange: Exchange) -> bool:
    return exchange.info.verb == "watch" or exchange.info.subresource in LONG_RUNNING


def _allotted_ns(exchange: Exchange, most_ns: int) -> int:
    query = exchange.request.query
    if not query or not query.get("timeout"):
        return most_ns
    try:
        asked_ns = parse_go_duration(query["timeout"])
    except ValueError as error:
        raise StatusError.bad_request(f"invalid timeout specified in the request URL - {error}") from None
    return min(asked_ns, most_ns) if asked_ns > 0 else most_ns
