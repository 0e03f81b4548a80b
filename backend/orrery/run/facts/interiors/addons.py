"""Inside the Pods of add-ons: names that CoreDNS has answered, the dashboard's pages, targets and alerts."""

from collections import deque

from orrery.etcd.events import EtcdApplied
from orrery.images.addons.events import (
    AlertsChanged,
    AlertsNotified,
    DashboardPageServed,
    DashboardStarted,
    NameAnswered,
    TargetsChanged,
)
from orrery.kernel import SECOND, ProcessExited, TraceEvent
from orrery.kernel.bounded import BoundedDict
from orrery.machinery.objects import dig
from orrery.machinery.resources import PODS
from orrery.records.addons import (
    AlertsPart,
    AlertView,
    DashboardPageView,
    DashboardPart,
    NamesPart,
    NameView,
    NotificationsPart,
    NotificationView,
    ScrapeJobView,
    TargetsPart,
)
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.interiors.interior import InteriorProjection, Make
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.record_store import RecordStore

NAMES_KEPT = 8
RECORDS_SHOWN = 4
PAGES_KEPT = 3
ERRORS_SHOWN = 3
ALERTS_SHOWN = 8
NOTIFICATIONS_KEPT = 4
TEXT_LONGEST = 240

Names = BoundedDict[tuple[str, str, tuple[str, ...]], NameView]  # by client, name and types; the newest comes last


class Addons(InteriorProjection):
    """Their processes can have any name, because they are named after their Pods."""

    def __init__(self, store: RecordStore, objects: Objects) -> None:
        super().__init__(store)
        self._pods: dict[str, str] = {}  # names by address
        self._items: dict[str, dict[str, None]] = {}  # by process, as are the next ones
        self._names: dict[str, Names] = {}
        self._dashboards: dict[str, DashboardPart] = {}
        self._notifications: dict[str, deque[NotificationView]] = {}
        objects.watch(self._stored)

    def handlers(self) -> Handlers:
        return {
            NameAnswered: self._name_answered, DashboardStarted: self._dashboard_started,
            DashboardPageServed: self._page_served, TargetsChanged: self._targets_changed,
            AlertsChanged: self._alerts_changed, AlertsNotified: self._notified,
        }

    def exited(self, event: ProcessExited) -> None:
        for item in self._items.pop(event.source, ()):
            self._touch(event.time_ns, event.source, item, lambda: None)
        for kept in (self._names, self._dashboards, self._notifications):
            kept.pop(event.source, None)

    def _show(self, event: TraceEvent, item: str, make: Make) -> None:
        self._items.setdefault(event.source, {})[item] = None
        self._touch(event.time_ns, event.source, item, make)

    def _stored(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        if before is not None and self._pods.get(address := _own_address(before)) == before.name:
            del self._pods[address]
        if after is not None and (address := _own_address(after)):
            self._pods[address] = after.name

    def _name_answered(self, event: NameAnswered) -> None:
        names = self._names.setdefault(event.source, BoundedDict(NAMES_KEPT))
        key = (event.client, event.name, event.types)
        before, records = names.get(key), tuple(text[:TEXT_LONGEST] for text in event.records[:RECORDS_SHOWN])
        is_same = before is not None and (before.code, before.count) == (event.code, len(event.records))
        if before is not None and is_same and event.time_ns - before.t_ns < SECOND:
            return  # under load the record changes once a second
        names.pop(key, None)
        names[key] = NameView(
            client=self._pods.get(event.client, event.client), name=event.name[:TEXT_LONGEST], types=event.types,
            code=event.code, records=records, count=len(event.records), t_ns=event.time_ns,
        )
        self._show(event, "names", lambda: NamesPart(names=tuple(reversed(names.values()))))

    def _dashboard_started(self, event: DashboardStarted) -> None:
        part = self._dashboards[event.source] = DashboardPart(port=event.port, secure=event.secure, pages=())
        self._show(event, "dashboard", lambda: part)

    def _page_served(self, event: DashboardPageServed) -> None:
        before = self._dashboards.get(event.source)
        if before is None:
            return
        page = DashboardPageView(
            client=self._pods.get(event.client, event.client), path=event.path, user=event.user, code=event.code,
            heading=event.heading[:TEXT_LONGEST], columns=tuple(event.columns), count=event.count, t_ns=event.time_ns,
            rows=tuple(tuple(cell[:TEXT_LONGEST] for cell in row) for row in event.rows),
        )
        part = self._dashboards[event.source] = before.model_copy(update={"pages": (page, *before.pages)[:PAGES_KEPT]})
        self._show(event, "dashboard", lambda: part)

    def _targets_changed(self, event: TargetsChanged) -> None:
        by_job: dict[str, list[tuple[str, str]]] = {}
        for job, instance, error in sorted(event.targets):
            by_job.setdefault(job, []).append((instance, error[:TEXT_LONGEST]))
        self._show(event, "targets", lambda: TargetsPart(jobs=tuple(_job(*each) for each in by_job.items())))

    def _alerts_changed(self, event: AlertsChanged) -> None:
        first = sorted(event.alerts, key=lambda alert: alert[1] != "firing")[:ALERTS_SHOWN]
        self._show(event, "alerts", lambda: AlertsPart(rules=event.rules, count=len(event.alerts), alerts=tuple(
            AlertView(name=name, state=state, summary=summary[:TEXT_LONGEST]) for name, state, summary in first
        )))

    def _notified(self, event: AlertsNotified) -> None:
        sent = self._notifications.setdefault(event.source, deque(maxlen=NOTIFICATIONS_KEPT))
        sent.appendleft(NotificationView(
            receiver=event.receiver, status=event.status, names=tuple(event.names[:ALERTS_SHOWN]),
            summary=event.summary[:TEXT_LONGEST], t_ns=event.time_ns,
        ))
        self._show(event, "notifications", lambda: NotificationsPart(notifications=tuple(sent)))


def _own_address(stored: Stored) -> str:
    """The address of a Pod, unless it uses its node's; "" for other objects."""
    if stored.resource is not PODS or dig(stored.document, "spec", "hostNetwork"):
        return ""
    return str(dig(stored.document, "status", "podIP", default=""))


def _job(job: str, targets: list[tuple[str, str]]) -> ScrapeJobView:
    down = [(instance, error) for instance, error in targets if error]
    return ScrapeJobView(job=job, up=len(targets) - len(down), count=len(targets), errors=dict(down[:ERRORS_SHOWN]))
