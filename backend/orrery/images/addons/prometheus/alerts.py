"""The state of alerts: pending, firing once their condition has held for the time of their rule, and resolved."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Literal

from orrery.images.addons.prometheus.config import Rule, RuleGroup
from orrery.images.addons.prometheus.evaluation import NAME, Sample, evaluate
from orrery.images.addons.prometheus.promql import QueryError
from orrery.images.addons.prometheus.series import Labels, SeriesStore

_TEMPLATE = re.compile(r"\{\{\s*(?:\$labels\.|\.Labels\.)(\w+)\s*\}\}|\{\{\s*(?:\$value|\.Value)\b[^}]*\}\}")
_RESOLVED_MS = 15 * 60_000  # Alertmanager is told about a resolved alert again until this has passed
_RESEND_MS = 60_000


@dataclass(slots=True)
class RuleAlert:
    """``fired_ms``, ``resolved_ms``, ``sent_ms``: when it fired, ended, and was last sent to Alertmanager; 0: never."""

    labels: Labels
    annotations: Labels
    since_ms: int
    value: float
    state: Literal["pending", "firing"] = "pending"
    fired_ms: int = 0
    resolved_ms: int = 0
    sent_ms: int = 0
    gone_ms: int = 0  # since when its condition does not hold, while it still fires

    def is_due(self, time_ms: int) -> bool:
        """Whether it must be sent to Alertmanager now."""
        if self.state == "pending":
            return False
        return not self.sent_ms or self.resolved_ms > self.sent_ms or self.sent_ms + _RESEND_MS < time_ms


class Alerts:
    """Evaluates rules. ``problems``: by rule, why it cannot be evaluated."""

    def __init__(self, store: SeriesStore) -> None:
        self._store = store
        self._known: dict[int, dict[object, RuleAlert]] = {}  # by rule
        self.problems: dict[int, str] = {}

    def keep(self, rules: Iterable[Rule], time_ms: int) -> None:
        """Forgets all other rules, and ends their series."""
        kept = [*map(id, rules)]
        self._known = {key: alerts for key, alerts in self._known.items() if key in kept}
        self.problems = {}
        self._store.end_others([("rule", key) for key in kept], lambda origin: type(origin) is tuple, time_ms)

    def of(self, rule: Rule) -> list[RuleAlert]:
        """The rule's alerts that are not resolved."""
        return [alert for alert in self._known.get(id(rule), {}).values() if not alert.resolved_ms]

    def take_due(self, group: RuleGroup, time_ms: int) -> Iterator[RuleAlert]:
        """The alerts that must be sent now."""
        for rule in group.rules:
            for alert in self._known.get(id(rule), {}).values():
                if alert.is_due(time_ms):
                    alert.sent_ms = time_ms
                    yield alert

    def evaluate(self, group: RuleGroup, time_ms: int) -> None:
        for rule in group.rules:
            try:
                found = evaluate(self._store, rule.expression, time_ms)
                if isinstance(found, str):
                    raise QueryError("rule result is not a vector or scalar")
            except QueryError as error:
                self.problems[id(rule)] = str(error)
                continue
            self.problems.pop(id(rule), None)
            samples = found if isinstance(found, list) else [Sample({}, float(found))]
            if rule.alert:
                self._update(rule, samples, time_ms)
                results = [({**one.labels, NAME: "ALERTS", "alertstate": one.state}, 1.0) for one in self.of(rule)]
            else:
                results = [({**one.labels, **rule.labels, NAME: rule.record}, one.value) for one in samples]
            found_series = [(self._store.series(labels), value) for labels, value in results]
            self._store.put(("rule", id(rule)), time_ms, found_series)

    def _update(self, rule: Rule, samples: list[Sample], time_ms: int) -> None:
        before, now = self._known.get(id(rule), {}), dict[object, RuleAlert]()
        for sample in samples:
            own = {label: value for label, value in sample.labels.items() if label != NAME}
            labels = {**own, **_filled(rule.labels, sample), "alertname": rule.alert}
            key = tuple(sorted(labels.items()))
            alert = before.get(key)
            if alert is None or alert.resolved_ms:
                alert = RuleAlert(labels, {}, time_ms, sample.value)
            alert.value, alert.annotations, alert.gone_ms = sample.value, _filled(rule.annotations, sample), 0
            now[key] = alert
            if alert.state == "pending" and time_ms - alert.since_ms >= rule.for_ms:
                alert.state, alert.fired_ms = "firing", time_ms
        for old_key, old in before.items():
            if old_key not in now and old.state == "firing":
                old.gone_ms = old.gone_ms or time_ms
                if time_ms - old.gone_ms >= rule.keep_ms:
                    old.resolved_ms = old.resolved_ms or time_ms
                if not old.resolved_ms or time_ms - old.resolved_ms <= _RESOLVED_MS:
                    now[old_key] = old
        self._known[id(rule)] = now


def _filled(texts: Mapping[str, str], sample: Sample) -> Labels:
    """The texts with the labels and the value of the sample in them."""
    def replace(match: re.Match[str]) -> str:
        return sample.labels.get(match[1], "") if match[1] else f"{sample.value:.4g}"

    return {name: _TEMPLATE.sub(replace, str(text)) for name, text in texts.items()}
