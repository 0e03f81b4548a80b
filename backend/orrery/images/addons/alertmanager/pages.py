"""Alertmanager's pages for the browser."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from orrery.images.addons import html
from orrery.images.addons.alertmanager.matchers import shown
from orrery.images.addons.html import HtmlLink

_LINKS = (HtmlLink("alerts", "Alerts"), HtmlLink("silences", "Silences"), HtmlLink("status", "Status"))


def alerts_page(alerts: Iterable[Mapping[str, Any]]) -> str:
    rows = [
        (one["labels"].get("alertname", ""), one["status"]["state"], one["startsAt"][:19] + "Z",
         one["annotations"].get("summary", ""), shown(one["labels"])) for one in alerts
    ]
    return html.document("Alertmanager", _LINKS, "Alerts",
                         html.table(("Name", "State", "Since", "Summary", "Labels"), rows))


def silences_page(silences: Iterable[Mapping[str, Any]]) -> str:
    rows = [(conditions(one), one["status"]["state"], one["endsAt"][:19] + "Z", one["createdBy"], one["comment"])
            for one in silences]
    return html.document("Alertmanager", _LINKS, "Silences",
                         html.table(("Alerts with", "State", "Until", "By", "Comment"), rows))


def status_page(configuration: str) -> str:
    return html.document("Alertmanager", _LINKS, "Status", html.preformatted(configuration))


def conditions(silence: Mapping[str, Any]) -> str:
    """The matchers of a silence as the API describes them."""
    signs = {(True, False): "=", (True, True): "=~", (False, False): "!=", (False, True): "!~"}
    return " ".join(f'{one["name"]}{signs[one["isEqual"], one["isRegex"]]}"{one["value"]}"'
                    for one in silence["matchers"])
