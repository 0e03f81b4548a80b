"""Lets each request begin, wait or fail, by its FlowSchema and priority level."""

from __future__ import annotations

from orrery.apiserver import deadlines, reasons
from orrery.apiserver.events import PriorityLevelChanged, RequestQueued, Verdict
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.flow_control import lending, matching
from orrery.apiserver.flow_control.level import PriorityLevel, RequestFlow, Ticket, deal
from orrery.apiserver.flow_control.metrics import FlowMetrics
from orrery.apiserver.flow_control.seats import seats_of
from orrery.apiserver.identity import User
from orrery.apiserver.requests import RequestInfo
from orrery.apiserver.storage.cacher import Cacher
from orrery.kernel import SECOND, Process, TimeoutExpired, sleep
from orrery.machinery.objects import Document, dig, name_of, uid_of
from orrery.machinery.resources import FLOWSCHEMAS, PRIORITYLEVELCONFIGURATIONS
from orrery.machinery.serving.flow_control import CATCH_ALL, EXEMPT, FLOW_SCHEMAS, PRIORITY_LEVELS
from orrery.machinery.serving.metrics import Metrics
from orrery.machinery.wire import ApiResponse, StatusError

STAGE = "priority and fairness"
PERIOD_NS = 10 * SECOND  # between two divisions of the seats
_KEPT = 4096


class TooManyRequests(StatusError):
    """429 as the filter sends it: plain text, and when to try again."""

    def __init__(self, retry_after_s: int) -> None:
        text = "Too many requests, please try again later."
        super().__init__(StatusError.of(429, "TooManyRequests", text).status)
        self._headers = {
            "Content-Type": "text/plain; charset=utf-8", "Retry-After": str(retry_after_s),
            "X-Content-Type-Options": "nosniff",
        }

    def response(self) -> ApiResponse:
        return ApiResponse(429, f"{self.message}\n", self._headers)


class FlowControl:
    """The flow control of one API server, which has that many ``seats`` and ends requests after ``timeout_ns``."""

    def __init__(self, process: Process, cacher: Cacher, metrics: Metrics, seats: int, timeout_ns: int) -> None:
        self._cacher = cacher
        self._seats, self._timeout_ns = seats, timeout_ns
        self._process = process
        self.levels: dict[str, PriorityLevel] = {}
        self._schemas: list[Document] = []
        self._flows: dict[tuple[object, ...], RequestFlow] = {}
        self._needed = process.event()  # a level needs more seats than its minimum
        self._shown: dict[str, tuple[int, int, bool]] = {}
        self.metrics = FlowMetrics(self, metrics)
        self._digest(list(PRIORITY_LEVELS.values()), list(FLOW_SCHEMAS.values()))

    # -- configuration

    def configure(self) -> None:
        """Applies the FlowSchemas and PriorityLevelConfigurations in the watch cache. A new cluster has none at first:
        until then the defaults apply."""
        cacher = self._cacher
        levels = cacher.listed(PRIORITYLEVELCONFIGURATIONS)
        if levels:
            self._digest(levels, cacher.listed(FLOWSCHEMAS))

    def _digest(self, levels: list[Document], schemas: list[Document]) -> None:
        known = {name_of(level): level for level in levels}
        for name in (EXEMPT, CATCH_ALL):
            known.setdefault(name, PRIORITY_LEVELS[name])
        self.levels = {name: self.levels.get(name) or PriorityLevel(self._process, name) for name in sorted(known)}
        shares: list[tuple[PriorityLevel, int, int, int | None]] = []
        for name, level in self.levels.items():
            spec = known[name]["spec"]
            given = spec.get("limited") or spec.get("exempt") or {}
            queuing = dig(given, "limitResponse", "queuing", default={})
            level.uid, level.is_exempt = uid_of(known[name]), spec["type"] == "Exempt"
            level.queues, level.hand_size = queuing.get("queues", 0), queuing.get("handSize", 0)
            level.queue_length = queuing.get("queueLengthLimit", 0)
            share, lendable = given.get("nominalConcurrencyShares", 0), given.get("lendablePercent", 0)
            shares.append((level, share, lendable, given.get("borrowingLimitPercent")))
        lending.set_nominal(shares, self._seats)
        self._lend()
        self._schemas = matching.in_order(schemas, self.levels)
        self._flows.clear()

    def _lend(self) -> bool:
        return lending.lend(list(self.levels.values()), self._process.kernel.now_ns)

    async def lend_seats(self) -> None:
        """Divides the seats anew while a level needs more than its minimum."""
        while True:
            await self._needed.wait()
            self._measure(True)
            is_needed = True
            while is_needed:
                await sleep(PERIOD_NS)
                is_needed = self._lend()
            self._measure(False)
            self._needed.clear()

    def _measure(self, is_measured: bool) -> None:
        for level in self.levels.values():
            level.is_measured = is_measured
            level.demand.start(level.in_use + level.wanted, self._process.kernel.now_ns)

    # -- requests

    def flow_of(self, user: User, info: RequestInfo) -> RequestFlow:
        """The schema, level and queues of a request."""
        resource = info.resource
        what = (info.group, info.plural, info.path) if resource is None else (resource.group, resource.plural)
        key = (user.name, user.groups, info.verb, what, info.subresource, info.namespace)
        flow = self._flows.get(key)
        if flow is None:
            if len(self._flows) >= _KEPT:
                self._flows.clear()
            flow = self._flows[key] = self._classify(user, info)
        return flow

    def _classify(self, user: User, info: RequestInfo) -> RequestFlow:
        schema = matching.first_match(self._schemas, user, info)
        level, name = self.levels[matching.level_of(schema)], name_of(schema)
        method = dig(schema, "spec", "distinguisherMethod", "type", default="")
        flow = {"ByUser": user.name, "ByNamespace": info.namespace}.get(method, "")
        hand = deal(f"{name}\0{flow}", level.queues, level.hand_size) if level.queues else ()
        headers = {"X-Kubernetes-PF-FlowSchema-UID": uid_of(schema), "X-Kubernetes-PF-PriorityLevel-UID": level.uid}
        return RequestFlow(name, level, hand, headers, (level.name, name))

    def enter(self, exchange: Exchange) -> bool:
        """Gives a request its seats; False if it must ``wait`` for them. Raises StatusError 429 if it cannot wait."""
        info = exchange.info
        if info.subresource in deadlines.LONG_RUNNING:
            return True
        exchange.flow = flow = self.flow_of(exchange.identity, info)
        level = flow.level
        seats, lingers_ns = seats_of(self._cacher, exchange.request, info, level.seats_most)
        exchange.ticket = ticket = level.enter(flow.hand, seats, lingers_ns)
        if level.in_use + level.wanted > level.least and not level.is_exempt:
            self._needed.set()
        if ticket is None:
            raise self._reject(flow, "queue-full" if level.queues else "concurrency-limit")
        ticket.schema = flow.schema
        if ticket.started_ns < 0:
            return False
        self.metrics.begun(flow)
        return True

    async def wait(self, exchange: Exchange) -> None:
        """Waits until a request has its seats. Raises StatusError 429 if that takes too long."""
        flow, ticket, cause = exchange.flow, exchange.ticket, self._process.kernel.cause
        assert flow is not None and ticket is not None and ticket.begun is not None
        level = flow.level
        if exchange.traced:
            waits = f"waits: all {level.limit} seats of priority level {level.name} are taken"
            stages = (*exchange.verdicts, Verdict(STAGE, "pass", waits))
            self._process.emit(RequestQueued(call=exchange.call.number, stages=stages), follow=False)
        self._show(level)
        self.metrics.queued(flow, 1)
        try:
            with self._process.timeout(deadlines.queue_ns(exchange, self._timeout_ns)):
                await ticket.begun.wait()
        except TimeoutExpired:
            raise self._reject(flow, "time-out") from None
        finally:
            self.metrics.queued(flow, -1)
        self._process.kernel.cause = cause
        self.metrics.begun(flow, self._process.kernel.now_ns - ticket.arrived_ns)

    def _reject(self, flow: RequestFlow, reason: str) -> TooManyRequests:
        self.metrics.rejected(flow, reason)
        self._show(flow.level)
        return TooManyRequests(flow.level.retry_after.note(self._process.kernel.now_ns // SECOND))

    def leave(self, ticket: Ticket) -> None:
        """The request has its answer, or its client has given up."""
        level = ticket.level
        level.leave(ticket)
        if level.name in self._shown:
            self._show(level)

    def _show(self, level: PriorityLevel) -> None:
        """Traces a level with waiting or rejected requests, until all its seats are free again."""
        state = (level.waiting, level.rejected, level.in_use > 0)
        if self._shown.get(level.name) == state or not self._process.tracing:
            return
        self._shown[level.name] = state
        self._process.emit(PriorityLevelChanged(
            level=level.name, seats=level.in_use, limit=level.limit, waiting=level.waiting, rejected=level.rejected,
        ), follow=False)
        if not level.in_use:
            del self._shown[level.name]

    def verdict(self, exchange: Exchange) -> str:
        """Where a request belongs, for the page."""
        flow, ticket = exchange.flow, exchange.ticket
        if flow is None or ticket is None:
            return reasons.NOT_LIMITED
        return reasons.seated(flow.schema, flow.level.name, ticket.started_ns - ticket.arrived_ns)
