"""Groups alerts, and decides when to notify whom.

A new group waits ``group_wait`` for further alerts. Afterwards changes are reported every ``group_interval``, and a
group that does not change after ``repeat_interval``.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from typing import NamedTuple

from orrery.images.addons.alertmanager.alerts import Alert
from orrery.images.addons.alertmanager.config import AlertRoute, Integration
from orrery.images.addons.alertmanager.matchers import shown
from orrery.kernel import NO_CAUSE, SECOND, Process, Timer

_KEPT_NS = 120 * 3600 * SECOND  # of notifications


class Sent(NamedTuple):
    """What the last notification to a receiver about a group said."""

    firing: frozenset[str]
    resolved: frozenset[str]
    time_ns: int


@dataclass(slots=True)
class AlertGroup:
    """Alerts that are reported together."""

    key: str
    route: AlertRoute
    labels: dict[str, str]
    alerts: dict[str, Alert] = field(default_factory=dict)  # by fingerprint
    timer: Timer | None = None
    has_flushed: bool = False


class Notification(NamedTuple):
    group: AlertGroup
    integration: Integration
    firing: tuple[Alert, ...]
    resolved: tuple[Alert, ...]


Send = Callable[[Notification], Awaitable[bool]]
"""Returns whether the receiver has got it."""


def needs_update(
    last: Sent | None, firing: frozenset[str], resolved: frozenset[str], route: AlertRoute, now_ns: int, *,
    sends_resolved: bool,
) -> bool:
    """Whether a receiver hears about a group now."""
    if last is None or not firing:
        return bool(firing) if last is None else bool(last.firing)
    if not firing <= last.firing or (sends_resolved and not resolved <= last.resolved):
        return True
    return now_ns - last.time_ns > route.repeat_ns


class Dispatcher:
    """``mutes`` tells which alerts are not reported."""

    def __init__(
        self, process: Process, receivers: Callable[[str], tuple[Integration, ...]],
        mutes: Callable[[Alert, int], bool], send: Send,
    ) -> None:
        self._process = process
        self._receivers = receivers
        self._mutes = mutes
        self._send = send
        self._sent: dict[tuple[str, str, int], Sent] = {}  # by group, receiver, and the integration's number
        self.groups: dict[str, AlertGroup] = {}

    def put(self, alert: Alert, route: AlertRoute) -> None:
        """Adds an alert to its group, or updates it there."""
        labels = route.group_of(alert.labels)
        key, now_ns = f"{route.key}:{shown(labels)}", self._process.wall_ns()
        group = self.groups.get(key)
        if group is None:
            if alert.is_resolved(now_ns):
                return
            group = self.groups[key] = AlertGroup(key, route, labels)
            self._flush_in(group, route.wait_ns)
        group.alerts[alert.fingerprint] = alert
        if not group.has_flushed and alert.starts_ns + route.wait_ns < now_ns:
            self._flush_in(group, 0)

    def clear(self) -> None:
        """Drops the groups, but remembers what was sent."""
        for group in self.groups.values():
            if group.timer is not None:
                group.timer.cancel()
        self.groups = {}

    def _flush_in(self, group: AlertGroup, delay_ns: int) -> None:
        if group.timer is not None:
            group.timer.cancel()
        group.timer = self._process.call_later(delay_ns, self._start_flush, group)

    def _start_flush(self, group: AlertGroup) -> None:
        self._process.kernel.cause = NO_CAUSE
        self._flush_in(group, group.route.interval_ns)
        group.has_flushed = True
        self._process.spawn(self._flush(group), name=f"notify {group.key}")

    async def _flush(self, group: AlertGroup) -> None:
        now_ns = self._process.wall_ns()
        alerts = dict(sorted(group.alerts.items()))
        heard = [alert for alert in alerts.values() if not self._mutes(alert, now_ns)]
        ways = enumerate(self._receivers(group.route.receiver))
        if heard and not all([await self._notify(group, number, way, heard, now_ns) for number, way in ways]):
            return
        for key, alert in alerts.items():
            if alert.is_resolved(now_ns) and group.alerts.get(key) is alert:
                del group.alerts[key]
        if not group.alerts and group.timer is not None and self.groups.get(group.key) is group:
            group.timer.cancel()
            del self.groups[group.key]

    async def _notify(self, group: AlertGroup, number: int, way: Integration, alerts: list[Alert], now_ns: int) -> bool:
        """Returns False if the receiver should have heard something, and has not."""
        resolved = [alert for alert in alerts if alert.is_resolved(now_ns)]
        firing = [alert for alert in alerts if not alert.is_resolved(now_ns)]
        now = Sent(frozenset(each.fingerprint for each in firing), frozenset(each.fingerprint for each in resolved),
                   now_ns)
        log = group.key, group.route.receiver, number
        if not needs_update(
            self._sent.get(log), now.firing, now.resolved, group.route, now_ns, sends_resolved=way.sends_resolved
        ):
            return True
        if firing or way.sends_resolved:
            to_resolve = resolved if way.sends_resolved else []
            if not await self._send(Notification(group, way, tuple(firing), tuple(to_resolve))):
                return False
        self._sent = {each: sent for each, sent in self._sent.items() if now_ns - sent.time_ns < _KEPT_NS}
        self._sent[log] = now
        return True
