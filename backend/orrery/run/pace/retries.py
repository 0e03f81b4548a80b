"""Recognizes retries: the same request, soon after it failed. Viewers have already seen it."""

from orrery.apiserver.events import RequestAudited
from orrery.kernel import SECOND, FlowStarted, MessageSent
from orrery.kernel.bounded import BoundedDict

RETRY_NS = 10 * SECOND  # later than this after a failure, the same request is a new one
KEPT = 64
WRITES = ("create", "update", "patch", "delete", "deletecollection")
FAILURES = ("error", "reset")  # parts of a call


class Retries:
    """Remembers the latest KEPT requests, and which of them have failed."""

    def __init__(self) -> None:
        self._titles = BoundedDict[int, str](KEPT)  # by flow
        self._failed_ns = BoundedDict[str, int](KEPT)  # by title

    def begin(self, flow: FlowStarted) -> bool:
        """Records a new request; returns whether it is a retry."""
        self._titles[flow.flow] = flow.title
        failed_ns = self._failed_ns.get(flow.title)
        return failed_ns is not None and flow.time_ns - failed_ns < RETRY_NS

    def sent(self, event: MessageSent) -> None:
        """Records failures without an answer: if no server is left, there is no audit event."""
        if event.part in FAILURES:
            self._fail(event.flow, event.time_ns)

    def answered(self, event: RequestAudited) -> None:
        """Records the result of a write. The same write after a success is not a retry."""
        if event.verb not in WRITES:
            return
        if event.code >= 400:
            self._fail(event.flow, event.time_ns)
        elif event.flow in self._titles:
            self._failed_ns.pop(self._titles[event.flow], None)

    def _fail(self, flow: int, time_ns: int) -> None:
        title = self._titles.get(flow)
        if title is not None:
            self._failed_ns[title] = time_ns
