"""Titles of the trace events of add-ons."""

from collections.abc import Callable
from typing import Any

from orrery.images.addons.events import (
    AlertsChanged,
    AlertsNotified,
    DashboardPageServed,
    DashboardStarted,
    NameAnswered,
    TargetsChanged,
)
from orrery.kernel import TraceEvent, localized

ADDON_TITLES: dict[type[TraceEvent], Callable[[Any], str]] = {
    NameAnswered: lambda e: f"{e.name} → {e.records[0] if e.records else e.code}",
    DashboardStarted: lambda e: localized("serves pages on port {port}", port=e.port),
    DashboardPageServed: lambda e: localized("served the page {path}", path=e.path),
    TargetsChanged: lambda e: localized(
        "{up} of {count} targets are up", count=len(e.targets), up=sum(not error for _, _, error in e.targets),
    ),
    AlertsChanged: lambda e: localized("active alerts: {count}", count=len(e.alerts)),
    AlertsNotified: lambda e: localized(
        "notified {receiver}: {alerts} {status}", receiver=e.receiver, alerts=", ".join(e.names), status=e.status,
    ),
}
