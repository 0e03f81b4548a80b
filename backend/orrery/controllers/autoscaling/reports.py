"""What the autoscaler's control loop shows on the page: what it measured, and why it does not follow that."""

from __future__ import annotations

from orrery.controllers.autoscaling.plan import ReplicaProposal
from orrery.controllers.autoscaling.reasons import MetricReading
from orrery.kernel import LocalizedText, localized
from orrery.machinery.objects import Document

MOST_REPLICAS = 2**31 - 1


def measured(replicas: int, metrics: list[Document], statuses: list[Document]) -> LocalizedText:
    """The number of replicas, and the value and target of each metric that has a value."""
    readings = [_reading(metric, status) for metric, status in zip(metrics, statuses, strict=False) if status["type"]]
    if not readings:
        return localized("replicas: {count}", count=replicas)
    return localized("replicas: {count}, {values}", count=replicas, values=readings)


def reading_of(metric: Document, status: Document, count: ReplicaProposal) -> MetricReading:
    """Returns what a metric has measured, and the number of replicas that follows."""
    name, value, target, is_percent = _values(metric, status)
    replicas = min(count.replicas, MOST_REPLICAS)
    return MetricReading(name, value, target, is_percent, count.pods, round(count.exact, 2), replicas, count.rule)


def _values(metric: Document, status: Document) -> tuple[str, str, str, bool]:
    """Returns a metric's name, value and target, and whether both are percentages."""
    field = metric["type"][0].lower() + metric["type"][1:]
    source, current = metric[field], status[field]["current"]
    name = source.get("name") or source["metric"]["name"]
    kind = next(kind for kind in ("averageUtilization", "averageValue", "value")
                if kind in current and source["target"].get(kind) is not None)
    return name, str(current[kind]), str(source["target"][kind]), kind == "averageUtilization"


def _reading(metric: Document, status: Document) -> LocalizedText:
    name, value, target, is_percent = _values(metric, status)
    unit = "%" if is_percent else ""
    return localized("{name} {value} (target {target})", name=name, value=f"{value}{unit}", target=f"{target}{unit}")


def asked_for(replicas: int) -> LocalizedText:
    return localized("the metrics call for a replica count of {count}", count=replicas)


def obstacle(status: Document) -> Document | None:
    """The condition that keeps an autoscaler from following its metrics."""
    conditions = {condition["type"]: condition for condition in status.get("conditions") or ()}
    able, active, limited = (conditions.get(kind, {}) for kind in ("AbleToScale", "ScalingActive", "ScalingLimited"))
    candidates = (
        (able, able.get("status") == "False"), (active, active.get("status") == "False"),
        (able, able.get("reason", "").endswith("Stabilized")), (limited, limited.get("status") == "True"),
    )
    return next((condition for condition, holds in candidates if holds), None)
