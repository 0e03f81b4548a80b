"""How the requests of each app's Pods have ended: the variable `traffic` of conditions."""

from collections import deque
from dataclasses import dataclass, field
from typing import Any

from orrery.kernel import MILLISECOND, SECOND
from orrery.node.events import RequestEnded

RECENT_NS = 10 * SECOND  # a client that has been silent for longer neither works nor is blocked
LOOKS_NS = SECOND  # conditions are checked so often, and must not miss a request in between
KEPT = 50


@dataclass(slots=True)
class ClientRequests:
    """Those of one app. `ok` and `failed` count from the beginning of the step."""

    ok: int = 0
    failed: int = 0
    latest: deque[RequestEnded] = field(default_factory=lambda: deque(maxlen=KEPT))

    def add(self, event: RequestEnded) -> None:
        self.ok += event.outcome == "ok"
        self.failed += event.outcome != "ok"
        self.latest.append(event)

    def seen(self, now_ns: int) -> dict[str, Any]:
        last = self.latest[-1] if self.latest and now_ns - self.latest[-1].time_ns <= RECENT_NS else None
        results = [each.outcome == "ok" for each in self.latest if each is last or now_ns - each.time_ns <= LOOKS_NS]
        return {
            "ok": self.ok, "failed": self.failed, "working": bool(results) and all(results),
            "blocked": bool(results) and not any(results), "outcome": last.outcome if last else "none",
            "milliseconds": last.duration_ns // MILLISECOND if last else 0,
        }
