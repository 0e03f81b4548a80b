"""The metrics of flow control: ``apiserver_flowcontrol_*``, by FlowSchema and priority level."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import TYPE_CHECKING

from orrery.machinery.serving.metrics import Labels, Metrics, Read

if TYPE_CHECKING:
    from orrery.apiserver.flow_control.control import FlowControl
    from orrery.apiserver.flow_control.level import RequestFlow, Ticket

_WAITS_S = (0.0, 0.005, 0.02, 0.05, 0.1, 0.2, 0.5, 1.0, 2.0, 5.0, 10.0, 15.0, 30.0)
_PREFIX = "apiserver_flowcontrol"
_BOTH = ("priority_level", "flow_schema")
_OF_LEVELS = (
    ("nominal_limit_seats", "Nominal number of execution seats configured for each priority level", "nominal"),
    ("lower_limit_seats", "Configured lower bound on number of execution seats available to each level", "least"),
    ("upper_limit_seats", "Configured upper bound on number of execution seats available to each level", "most"),
    ("current_limit_seats", "Current derived number of execution seats available to each priority level", "limit"),
)


class FlowMetrics:
    """What has become of the requests of each FlowSchema."""

    def __init__(self, control: FlowControl, metrics: Metrics) -> None:
        self._waiting: dict[Labels, float] = {}
        self._rejected = metrics.counter(
            f"{_PREFIX}_rejected_requests_total", "Number of requests rejected by API Priority and Fairness subsystem",
            *_BOTH, "reason",
        )
        self._waits = metrics.histogram(
            f"{_PREFIX}_request_wait_duration_seconds", "Length of time a request spent waiting in its queue", *_BOTH,
            "execute", bounds=_WAITS_S,
        )
        self._dispatched = metrics.counter(
            f"{_PREFIX}_dispatched_requests_total",
            "Number of requests executed by API Priority and Fairness subsystem", *_BOTH,
        )
        metrics.gauge(f"{_PREFIX}_current_inqueue_requests", "Number of requests currently pending in queues of the "
                      "API Priority and Fairness subsystem", *_BOTH, read=lambda: self._waiting)

        def of_levels(attribute: str) -> Read:
            return lambda: {(level.name,): getattr(level, attribute) for level in control.levels.values()}

        for name, text, attribute in _OF_LEVELS:
            metrics.gauge(f"{_PREFIX}_{name}", text, "priority_level", read=of_levels(attribute))

        def executing(amount: Callable[[Ticket], int]) -> Mapping[Labels, float]:
            found = dict.fromkeys(self._dispatched.values, 0)
            for level in control.levels.values():
                for ticket in level.tickets:
                    labels = (level.name, ticket.schema)
                    found[labels] = found.get(labels, 0) + amount(ticket)
            return found

        metrics.gauge(
            f"{_PREFIX}_current_executing_requests", "Number of requests in initial (for a WATCH) or any (for a "
            "non-WATCH) execution stage", *_BOTH, read=lambda: executing(lambda ticket: 1),
        )
        metrics.gauge(
            f"{_PREFIX}_current_executing_seats", "Concurrency (number of seats) occupied by the currently executing "
            "requests", *_BOTH, read=lambda: executing(lambda ticket: ticket.seats),
        )

    def begun(self, flow: RequestFlow, waited_ns: int = 0) -> None:
        """A request has its seats."""
        dispatched = self._dispatched.values
        dispatched[flow.labels] = dispatched.get(flow.labels, 0) + 1
        if not flow.level.is_exempt:
            self._waits.observe(waited_ns, *flow.labels, "true")

    def totals(self, level: str) -> tuple[int, int, int]:
        """How many requests of a level have begun, were rejected, and of these because they had waited too long."""
        rejected = {labels: count for labels, count in self._rejected.values.items() if labels[0] == level}
        begun = sum(count for labels, count in self._dispatched.values.items() if labels[0] == level)
        late = sum(count for labels, count in rejected.items() if labels[2] == "time-out")
        return begun, sum(rejected.values()), late

    def queued(self, flow: RequestFlow, change: int) -> None:
        """One more or one less waits."""
        self._waiting[flow.labels] = self._waiting.get(flow.labels, 0) + change

    def rejected(self, flow: RequestFlow, reason: str) -> None:
        """A request was answered 429."""
        self._rejected.add(*flow.labels, reason)
