"""Prometheus' pages for the browser: a query, the alerts, and the targets."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from orrery.images.addons import html
from orrery.images.addons.html import HtmlLink
from orrery.images.addons.prometheus.evaluation import shown

_LINKS = (HtmlLink("query", "Query"), HtmlLink("alerts", "Alerts"), HtmlLink("targets", "Target health"))


def query_page(query: str, answer: Mapping[str, Any] | None) -> str:
    """``answer``: what the API answers to this query; None: there is no query yet."""
    parts = [html.form("query", "query", "Execute", query)]
    if answer is not None and answer["status"] == "error":
        parts.append(html.paragraph(answer["error"]))
    elif answer is not None:
        result = answer["data"]["result"]
        is_vector = answer["data"]["resultType"] == "vector"
        rows = [(shown(one["metric"]), one["value"][1]) for one in result] if is_vector else [("", str(result[1]))]
        parts.append(html.table(("Series", "Value"), rows))
    return html.document("Prometheus", _LINKS, "Query", *parts)


def alerts_page(rules: Iterable[Mapping[str, Any]]) -> str:
    rows = []
    for rule in rules:
        if rule["type"] == "alerting":
            found = [f"{one['state']}: {one['annotations'].get('summary', '')}" for one in rule["alerts"]]
            rows.append((rule["name"], rule["state"], rule["query"], "\n".join(found)))
    return html.document("Prometheus", _LINKS, "Alerts", html.table(("Name", "State", "Condition", "Alerts"), rows))


def targets_page(targets: Iterable[Mapping[str, Any]]) -> str:
    rows = [(one["scrapePool"], one["scrapeUrl"], one["health"], one["lastError"]) for one in targets]
    return html.document("Prometheus", _LINKS, "Target health", html.table(("Job", "Address", "State", "Error"), rows))
