"""How the requests of each app's Pods have ended, and who has answered: the variable `traffic` of conditions."""

from collections import deque
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from orrery.kernel import MILLISECOND, SECOND, MessageReceived, MessageSent
from orrery.kernel.bounded import BoundedDict
from orrery.node.events import RequestEnded
from orrery.userland.dns import DnsQuery
from orrery.userland.http import HttpPage

RECENT_NS = 10 * SECOND  # a client that has been silent for longer neither works nor is blocked
LOOKS_NS = SECOND  # conditions are checked so often, and must not miss a request in between
KEPT = 50
LONGEST_TEXT = 1000
MOST_TRACKED = 1000  # messages or processes


class PodAnswer(NamedTuple):
    """The app and the image of the Pod that has made an answer, and the beginning of its text."""

    app: str = ""
    image: str = ""
    text: str = ""


class EndedRequest(NamedTuple):
    event: RequestEnded
    answer: PodAnswer
    dns_queries: int


class RequestTracker:
    """Follows answers on their way. A node or an ingress controller passes one on at the instant at which it arrives,
    so the answer counts as that of the Pod behind them."""

    def __init__(self) -> None:
        self._flying = BoundedDict[int, tuple[str, str]](MOST_TRACKED)  # by message: the answer's maker and text
        self._arrived = BoundedDict[str, tuple[int, str, str]](MOST_TRACKED)  # by receiver: the same, after the time
        self._queries = BoundedDict[str, int](MOST_TRACKED)  # by process, since its last request

    def sent(self, message: MessageSent) -> None:
        if type(message.body) is HttpPage:
            maker, _ = self.answer_at(message.source, message.time_ns)
            self._flying.renew(message.message, (maker or message.source, message.body.text[:LONGEST_TEXT]))
        elif type(message.body) is DnsQuery:
            self._queries.renew(message.source, self._queries.get(message.source, 0) + len(message.body.types))

    def received(self, event: MessageReceived) -> None:
        if (answer := self._flying.pop(event.message, None)) is not None:
            self._arrived.renew(event.source, (event.time_ns, *answer))

    def answer_at(self, receiver: str, now_ns: int) -> tuple[str, str]:
        """The maker (HOST/POD) and the text of the answer that has just arrived; empty if none has."""
        time_ns, maker, text = self._arrived.get(receiver, (-1, "", ""))
        return (maker, text) if time_ns == now_ns else ("", "")

    def take_queries(self, process: str) -> int:
        return self._queries.pop(process, 0)


@dataclass(slots=True)
class ClientRequests:
    """The requests of one app. `ok` and `failed` count from the beginning of the step."""

    ok: int = 0
    failed: int = 0
    first_failed_ns: int | None = None
    latest: deque[EndedRequest] = field(default_factory=lambda: deque(maxlen=KEPT))

    def add(self, request: EndedRequest) -> None:
        self.ok += request.event.outcome == "ok"
        self.failed += request.event.outcome != "ok"
        if self.failed and self.first_failed_ns is None:
            self.first_failed_ns = request.event.time_ns
        self.latest.append(request)

    def seen(self, now_ns: int) -> dict[str, Any]:
        last = self.latest[-1] if self.latest and now_ns - self.latest[-1].event.time_ns <= RECENT_NS else None
        newest = [each for each in self.latest if each is last or now_ns - each.event.time_ns <= LOOKS_NS]
        results = [each.event.outcome == "ok" for each in newest]
        return {
            "ok": self.ok, "failed": self.failed, "working": bool(results) and all(results),
            "blocked": bool(results) and not any(results), "outcome": last.event.outcome if last else "none",
            "milliseconds": last.event.duration_ns // MILLISECOND if last else 0,
            "host": last.event.server if last else "",
            "server": _common([each.answer.app for each in newest]),
            "image": _common([each.answer.image for each in newest]), "text": last.answer.text if last else "",
            "dnsQueries": max((each.dns_queries for each in newest), default=0),
        }


def _common(values: list[str]) -> str:
    return values[0] if len(set(values)) == 1 else ""
