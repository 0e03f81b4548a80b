"""What Alertmanager knows about alerts. They are told apart by their labels."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from orrery.machinery.objects import dig
from orrery.machinery.time import format_micro_time, parse_time

MAX_ALERTS = 1_000
_OFFSET, _PRIME, _MASK = 14695981039346656037, 1099511628211, (1 << 64) - 1  # of the hash FNV-1a


@dataclass(frozen=True, slots=True)
class Alert:
    """Times by the clock, in nanoseconds. It is resolved once ``ends_ns`` has passed."""

    labels: Mapping[str, str]
    annotations: Mapping[str, str]
    starts_ns: int
    ends_ns: int
    updated_ns: int
    source: str = ""  # a link to the rule

    @property
    def name(self) -> str:
        return self.labels.get("alertname", "")

    @property
    def fingerprint(self) -> str:
        return fingerprint(self.labels)

    def is_resolved(self, now_ns: int) -> bool:
        return self.ends_ns <= now_ns


def fingerprint(labels: Mapping[str, str]) -> str:
    """The hash that Prometheus' libraries give to a set of labels."""
    found = _OFFSET
    for name, value in sorted(labels.items()):
        for byte in b"\xff".join((name.encode(), value.encode(), b"")):
            found = (found ^ byte) * _PRIME & _MASK
    return f"{found:016x}"


def read_alert(document: Mapping[str, Any], now_ns: int, resolve_ns: int) -> Alert:
    """An alert as clients post it. Raises ValueError."""
    labels = {str(name): str(value) for name, value in dig(document, "labels", default={}).items() if value != ""}
    if not labels:
        raise ValueError("at least one label pair required")
    starts, ends = (_time(document.get(field)) for field in ("startsAt", "endsAt"))
    starts_ns = starts or ends or now_ns
    ends_ns = ends or now_ns + resolve_ns
    if ends_ns < starts_ns:
        raise ValueError("start time must be before end time")
    annotations = {str(name): str(value) for name, value in dig(document, "annotations", default={}).items()}
    return Alert(labels, annotations, starts_ns, ends_ns, now_ns, str(document.get("generatorURL") or ""))


def _time(value: object) -> int:
    """0: none, which Go writes as the year 1."""
    return 0 if not value or str(value).startswith("0001-") else parse_time(str(value))


class AlertStore:
    """By fingerprint. Resolved alerts are forgotten when there are others."""

    def __init__(self) -> None:
        self._known: dict[str, Alert] = {}

    def put(self, alert: Alert, now_ns: int) -> Alert:
        """Notes an alert; returns it with the time at which it has begun. Raises ValueError if there are too many."""
        key = alert.fingerprint
        old = self._known.get(key)
        if old is not None and not old.is_resolved(now_ns) and alert.ends_ns > old.starts_ns:
            alert = replace(alert, starts_ns=min(old.starts_ns, alert.starts_ns))
        if old is None:
            self._known = {each: one for each, one in self._known.items() if not one.is_resolved(now_ns)}
            if len(self._known) >= MAX_ALERTS:
                raise ValueError(f"too many alerts: at most {MAX_ALERTS} can fire at a time")
        self._known[key] = alert
        return alert

    def firing(self, now_ns: int) -> list[Alert]:
        return [alert for _, alert in sorted(self._known.items()) if not alert.is_resolved(now_ns)]


def shown_alert(alert: Alert, receivers: list[str], status: Mapping[str, Any]) -> dict[str, Any]:
    """An alert as JSON for ``/api/v2/alerts``."""
    return {
        "annotations": dict(alert.annotations), "endsAt": format_micro_time(alert.ends_ns),
        "fingerprint": alert.fingerprint, "receivers": [{"name": each} for each in receivers],
        "startsAt": format_micro_time(alert.starts_ns), "status": status,
        "updatedAt": format_micro_time(alert.updated_ns), "generatorURL": alert.source, "labels": dict(alert.labels),
    }
