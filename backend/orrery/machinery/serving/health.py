"""The answers of ``/healthz``, ``/livez`` and ``/readyz``, as every server of Kubernetes writes them."""

from __future__ import annotations

from collections.abc import Mapping

from orrery.machinery.serving.metrics import Labels, Metrics
from orrery.machinery.wire import ApiResponse

KINDS = ("healthz", "livez", "readyz")
_TEXT = {"Content-Type": "text/plain; charset=utf-8"}


class HealthMetrics:
    """Counts the results of health checks for the page ``/metrics/slis``, which every component has."""

    def __init__(self) -> None:
        metrics, self._last = Metrics(), dict[Labels, float]()
        self.text = metrics.text
        metrics.gauge("kubernetes_healthcheck", "This metric records the result of a single healthcheck.",
                      "name", "type", read=lambda: self._last)
        self._all = metrics.counter(
            "kubernetes_healthchecks_total", "This metric records the results of all healthcheck.", "name", "status",
            "type",
        )

    def note(self, kind: str, passed: Mapping[str, bool]) -> None:
        """Somebody has asked for the health."""
        for name, succeeds in passed.items():
            self._last[name, kind] = int(succeeds)
            self._all.add(name, "success" if succeeds else "error", kind)


def health_answer(kind: str, passed: Mapping[str, bool], query: Mapping[str, str]) -> ApiResponse:
    """``ok``, or each check if one has failed or ``verbose`` is set. ``passed``: by name, whether a check succeeds;
    ``exclude`` in the query names one that does not count."""
    excluded, lines, healthy = query.get("exclude", ""), [], True
    for name, succeeds in passed.items():
        if name == excluded:
            lines.append(f"[+]{name} excluded: ok")
        elif succeeds:
            lines.append(f"[+]{name} ok")
        else:
            healthy = False
            lines.append(f"[-]{name} failed: reason withheld")
    if not healthy:
        return ApiResponse(500, "\n".join([*lines, f"{kind} check failed", ""]), _TEXT)
    if "verbose" in query:
        return ApiResponse(200, "\n".join([*lines, f"{kind} check passed", ""]), _TEXT)
    return ApiResponse(200, "ok", _TEXT)
