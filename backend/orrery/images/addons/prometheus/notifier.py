"""Sends alerts to Alertmanager."""

from __future__ import annotations

import orjson

from orrery.images.addons.prometheus.alerts import RuleAlert
from orrery.images.addons.prometheus.scraping import Scraper
from orrery.images.addons.prometheus.targets import ScrapeTarget
from orrery.kernel import MILLISECOND, MINUTE, Process
from orrery.machinery.time import format_micro_time


class AlertSender:
    """``pod``: the name under which people reach Prometheus."""

    def __init__(self, process: Process, scraper: Scraper, pod: str, evaluation_ns: int) -> None:
        self._process = process
        self._scraper = scraper
        self._pod = pod
        self._valid_ms = 4 * max(evaluation_ns, MINUTE) // MILLISECOND  # without news, an alert then ends by itself

    def send(self, alerts: list[RuleAlert], targets: list[ScrapeTarget]) -> None:
        """Sends them in the background."""
        body = orjson.dumps([self._document(alert) for alert in alerts]).decode()
        for target in targets:
            self._process.spawn(self._post(target.url, body, len(alerts)), name=f"alerts for {target.url}")

    async def _post(self, url: str, body: str, count: int) -> None:
        problem = await self._scraper.post(url, body)
        if problem:
            where = f"alertmanager={url} count={count}"
            self._process.log(f'level=ERROR msg="Error sending alerts" {where} err="{problem}"', level="error")

    def _document(self, alert: RuleAlert) -> dict[str, object]:
        ends_ms = alert.resolved_ms or alert.sent_ms + self._valid_ms
        return {
            "labels": alert.labels, "annotations": alert.annotations,
            "startsAt": format_micro_time(alert.fired_ms * MILLISECOND),
            "endsAt": format_micro_time(ends_ms * MILLISECOND), "generatorURL": f"http://{self._pod}:9090/graph",
        }
