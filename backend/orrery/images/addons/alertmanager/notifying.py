"""Sends one notification: to a webhook in the cluster, or to a service outside, such as Slack. That always succeeds."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

import orjson

from orrery.images.addons.alertmanager.alerts import Alert
from orrery.images.addons.alertmanager.dispatcher import Notification
from orrery.images.addons.events import AlertsNotified
from orrery.images.addons.http_errors import error_text
from orrery.kernel import SECOND, Process, RpcError, TimeoutExpired, sleep
from orrery.machinery.portable import http_phrase
from orrery.machinery.time import format_micro_time
from orrery.node.traffic.fetch import fetch
from orrery.node.traffic.network import PodNetwork
from orrery.userland.http_client import HttpTarget, parse
from orrery.userland.program import Execution

_FIRST_RETRY_NS, _MAX_RETRY_NS = SECOND // 2, 60 * SECOND


class Notifier:
    """``execution``: from where the requests come."""

    def __init__(self, process: Process, network: PodNetwork, execution: Execution, pod: str) -> None:
        self._process = process
        self._network = network
        self._execution = execution
        self._pod = pod

    async def send(self, what: Notification) -> bool:
        """Tries again and again until the group's next turn. Returns whether the receiver has got it."""
        receiver, way = what.group.route.receiver, f"{what.integration.kind}[0]"
        until_ns, pause_ns, attempts = self._process.now_ns + what.group.route.interval_ns, _FIRST_RETRY_NS, 1
        while problem := await self._try(what):
            text = f'receiver={receiver} integration={way} attempts={attempts} err="{problem}"'
            if self._process.now_ns + pause_ns >= until_ns or "unexpected status code 4" in problem:
                self._process.log(f'level=ERROR msg="Notify for alerts failed" num_alerts={len(what.firing)} {text}',
                                  level="error")
                return False
            if attempts == 1:
                self._process.log(f'level=WARN msg="Notify attempt failed, will retry later" {text}', level="warning")
            await sleep(pause_ns)
            pause_ns, attempts = min(_MAX_RETRY_NS, pause_ns * 3 // 2), attempts + 1
        if attempts > 1:
            self._process.log(f'level=INFO msg="Notify success" receiver={receiver} integration={way} '
                              f"attempts={attempts}")
        alerts = what.firing or what.resolved
        self._process.emit(AlertsNotified(
            pod=self._pod, receiver=receiver, status="firing" if what.firing else "resolved", count=len(alerts),
            names=sorted({alert.name for alert in alerts}),
            summary=alerts[0].annotations.get("summary", "") if alerts else "",
        ))
        return True

    async def _try(self, what: Notification) -> str:
        """Why the receiver has not got it; "" if it has."""
        if not what.integration.url:
            return ""
        url = what.integration.url
        target = HttpTarget(parse(url), method="POST", agent="Alertmanager", trusting=True,
                            body=orjson.dumps(payload(what)).decode())
        try:
            with self._process.timeout(10 * SECOND):
                answer = await fetch(self._network, self._execution, target)
        except (RpcError, TimeoutExpired) as error:
            return error_text("Post", url, error)
        if answer.code // 100 != 2:
            return f"unexpected status code {answer.code}: {http_phrase(answer.code)}"
        return ""


def payload(what: Notification) -> dict[str, Any]:
    """The document that webhooks get: https://prometheus.io/docs/alerting/latest/configuration/#webhook_config."""
    alerts = (*what.firing, *what.resolved)
    return {
        "receiver": what.group.route.receiver, "status": "firing" if what.firing else "resolved",
        "alerts": [_shown(alert, "firing" if alert in what.firing else "resolved") for alert in alerts],
        "groupLabels": what.group.labels, "commonLabels": _common([alert.labels for alert in alerts]),
        "commonAnnotations": _common([alert.annotations for alert in alerts]),
        "externalURL": "http://alertmanager:9093", "version": "4", "groupKey": what.group.key, "truncatedAlerts": 0,
    }


def _shown(alert: Alert, status: str) -> dict[str, Any]:
    return {
        "status": status, "labels": dict(alert.labels), "annotations": dict(alert.annotations),
        "startsAt": format_micro_time(alert.starts_ns),
        "endsAt": format_micro_time(alert.ends_ns) if status == "resolved" else "0001-01-01T00:00:00Z",
        "generatorURL": alert.source, "fingerprint": alert.fingerprint,
    }


def _common(sets: Iterable[Mapping[str, str]]) -> dict[str, str]:
    """The names and values that all of them share."""
    first, *others = sets
    return {name: value for name, value in sorted(first.items()) if all(each.get(name) == value for each in others)}
