"""Which alerts are not reported, because they are silenced, or because a more important one explains them."""

from __future__ import annotations

from typing import Any

from orrery.images.addons.alertmanager.alerts import Alert, AlertStore
from orrery.images.addons.alertmanager.config import InhibitRule
from orrery.images.addons.alertmanager.matchers import Labels, match_all
from orrery.images.addons.alertmanager.silences import Silences


class Muting:
    def __init__(self, alerts: AlertStore, silences: Silences, rules: tuple[InhibitRule, ...]) -> None:
        self._alerts = alerts
        self._silences = silences
        self.rules = rules

    def mutes(self, labels: Labels, now_ns: int) -> bool:
        return bool(self._inhibited_by(labels, now_ns) or self._silences.of(labels))

    def status(self, alert: Alert, now_ns: int) -> dict[str, Any]:
        """The alert's ``status`` in the API: whether it is silenced or inhibited, and by what."""
        silenced, inhibited = self._silences.of(alert.labels), self._inhibited_by(alert.labels, now_ns)
        return {"inhibitedBy": inhibited, "mutedBy": [], "silencedBy": silenced,
                "state": "suppressed" if silenced or inhibited else "active"}

    def _inhibited_by(self, labels: Labels, now_ns: int) -> list[str]:
        """The fingerprint of the alert that inhibits one with these labels."""
        for rule in self.rules:
            if not match_all(rule.target, labels):
                continue
            both = match_all(rule.source, labels)  # then it is not inhibited by others that are on both sides
            for source in self._alerts.firing(now_ns):
                if (match_all(rule.source, source.labels)
                        and all(source.labels.get(name) == labels.get(name) for name in rule.equal)
                        and not (both and match_all(rule.target, source.labels))):
                    return [source.fingerprint]
        return []
