"""HorizontalPodAutoscalers: autoscaling/v2, which etcd has, and v1.

Version 1 knows only the target for CPU; the rest is in its annotations, as in Kubernetes.
"""

from __future__ import annotations

from typing import Any

import orjson

from orrery.machinery import quantity
from orrery.machinery.objects import Document, Object, annotations_of, dig, name_of
from orrery.machinery.resource import Conversion, Resource, status_of
from orrery.machinery.serving.columns import AGE, NAME, NONE, UNKNOWN, UNSET, Cells, Column, age
from orrery.machinery.validation import metrics, names
from orrery.machinery.validation.causes import forbidden, invalid, not_supported, required
from orrery.machinery.wire import StatusCause, StatusError
from orrery.machinery.workloads.autoscaler_annotations import flat_metric, go_behavior, nested_metric, renamed
from orrery.machinery.writing import schema
from orrery.machinery.writing.defaults import part_of, set_defaults
from orrery.machinery.writing.strategy import Strategy

CPU_PERCENT = 80
SOURCES = {
    "ContainerResource": "containerResource", "External": "external", "Object": "object", "Pods": "pods",
    "Resource": "resource",
}
_COUNTED_WITHOUT_PODS = ("Object", "External")
_KEPT = "autoscaling.alpha.kubernetes.io/"
_ANNOTATED = {
    "behavior": ("spec", "behavior"), "conditions": ("status", "conditions"), "metrics": ("spec", "metrics"),
    "current-metrics": ("status", "currentMetrics"),
}
MAX_SHOWN = 2
MAX_WINDOW_S, MAX_PERIOD_S = 3600, 1800
_UP = ({"type": "Pods", "value": 4, "periodSeconds": 15}, {"type": "Percent", "value": 100, "periodSeconds": 15})
_DOWN = ({"type": "Percent", "value": 100, "periodSeconds": 15},)


def _fill_defaults(autoscaler: Document) -> None:
    spec = part_of(autoscaler, "spec")
    set_defaults(spec, minReplicas=1)
    if not spec.get("metrics"):
        target = {"type": "Utilization", "averageUtilization": CPU_PERCENT}
        spec["metrics"] = [{"type": "Resource", "resource": {"name": "cpu", "target": target}}]
    behavior = spec.get("behavior")
    if behavior is not None:
        set_defaults(part_of(behavior, "scaleUp"), selectPolicy="Max", stabilizationWindowSeconds=0)
        set_defaults(part_of(behavior, "scaleDown"), selectPolicy="Max")
        for direction, usual in (("scaleUp", _UP), ("scaleDown", _DOWN)):
            if behavior[direction].get("policies") is None:
                behavior[direction]["policies"] = [dict(policy) for policy in usual]


def _validate(obj: Object) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    causes = names.at_least("spec.minReplicas", spec.get("minReplicas"))
    least, most = spec.get("minReplicas") or 0, spec.get("maxReplicas") or 0
    if not most:
        causes.append(required("spec.maxReplicas", "must be set and greater than 0"))
    elif most < 0:
        causes.append(invalid("spec.maxReplicas", most, "must be greater than or equal to 1"))
    if most < least:
        causes.append(invalid("spec.maxReplicas", most, "must be greater than or equal to `minReplicas`"))
    target = spec.get("scaleTargetRef") or {}
    causes += metrics.referenced(target, "spec.scaleTargetRef", core=target.get("kind") == "ReplicationController")
    listed = spec.get("metrics") or ()
    causes += metrics.listed(listed, "spec.metrics", SOURCES)
    if spec.get("minReplicas") == 0 and not any(one.get("type") in _COUNTED_WITHOUT_PODS for one in listed):
        detail = "must specify at least one Object or External metric to support scaling to zero replicas"
        causes.append(forbidden("spec.metrics", detail))
    for direction in ("scaleUp", "scaleDown"):
        rules = (spec.get("behavior") or {}).get(direction)
        causes += [] if rules is None else _rules(rules, f"spec.behavior.{direction}")
    return causes


def _rules(rules: Object, path: str) -> list[StatusCause]:
    causes: list[StatusCause] = []
    window, choice, policies = (rules.get(one) for one in ("stabilizationWindowSeconds", "selectPolicy", "policies"))
    if window is not None and not 0 <= window <= MAX_WINDOW_S:
        detail = f"less than or equal to {MAX_WINDOW_S}" if window > 0 else "greater than or equal to zero"
        causes.append(invalid(f"{path}.stabilizationWindowSeconds", window, f"must be {detail}"))
    if choice not in (None, "Max", "Min", "Disabled"):
        causes.append(not_supported(f"{path}.selectPolicy", choice, ("Disabled", "Max", "Min")))
    if not policies:
        causes.append(required(f"{path}.policies", "must specify at least one Policy"))
    for index, policy in enumerate(policies or ()):
        where = f"{path}.policies[{index}]"
        if policy.get("type") not in ("Pods", "Percent"):
            causes.append(not_supported(f"{where}.type", policy.get("type", ""), ("Percent", "Pods")))
        for field in ("value", "periodSeconds"):
            if (policy.get(field) or 0) <= 0:
                causes.append(invalid(f"{where}.{field}", policy.get(field) or 0, "must be greater than zero"))
        if (policy.get("periodSeconds") or 0) > MAX_PERIOD_S:
            detail = f"must be less than or equal to {MAX_PERIOD_S}"
            causes.append(invalid(f"{where}.periodSeconds", policy["periodSeconds"], detail))
    tolerance = rules.get("tolerance")
    if tolerance is not None and quantity.nano(tolerance) < 0:
        shown = quantity.canonical(tolerance)
        causes.append(invalid(f"{path}.tolerance", shown, "must be greater than or equal to 0"))
    return causes


def _validate_status(new: Object, old: Object) -> list[StatusCause]:
    status = new.get("status") or {}
    causes: list[StatusCause] = []
    for index, condition in enumerate(status.get("conditions") or ()):
        path = f"status.conditions[{index}].observedGeneration"
        causes += names.at_least(path, condition.get("observedGeneration"))
    for field in ("currentReplicas", "desiredReplicas"):
        causes += names.at_least(f"status.{field}", status.get(field))
    return causes


# -- columns


def metric_text(metric: Object, status: Object) -> str:
    """Current and target value of a metric: ``cpu: 12%/80%``."""
    source = metric.get(SOURCES[metric["type"]]) or {}
    current = dig(status, SOURCES[metric["type"]], "current", default={})
    target, resource = source.get("target") or {}, metric["type"] in ("Resource", "ContainerResource")
    head = f"{source.get('name')}: " if resource else ""
    if resource and target.get("averageValue") is None:
        now, wanted = current.get("averageUtilization"), target.get("averageUtilization")
        return f"{head}{UNKNOWN if now is None else f'{now}%'}/{'<auto>' if wanted is None else f'{wanted}%'}"
    field = "averageValue" if target.get("averageValue") is not None else "value"
    average = " (avg)" if field == "averageValue" and metric["type"] in ("External", "Object") else ""
    return f"{head}{current.get(field, UNKNOWN)}/{target.get(field)}{average}"


def _cells(autoscaler: Object, now_s: int) -> Cells:
    spec, status = autoscaler.get("spec") or {}, autoscaler.get("status") or {}
    target, metrics = spec.get("scaleTargetRef") or {}, spec.get("metrics") or ()
    known: list[Object] = [*(status.get("currentMetrics") or ()), *({} for _ in metrics)]
    texts = [metric_text(metric, current) for metric, current in zip(metrics, known, strict=False)]
    shown = ", ".join(texts[:MAX_SHOWN]) or NONE
    if len(texts) > MAX_SHOWN:
        shown += f" + {len(texts) - MAX_SHOWN} more..."
    return [
        name_of(autoscaler), f"{target.get('kind', '')}/{target.get('name', '')}", shown,
        str(spec.get("minReplicas", UNSET)), spec.get("maxReplicas", 0), status.get("currentReplicas", 0),
        age(autoscaler, now_s),
    ]


_COLUMNS = (
    NAME,
    Column("Reference", "What it scales."),
    Column("Targets", "Current and target value of each metric."),
    Column("MinPods", "The fewest Pods."),
    Column("MaxPods", "The most Pods.", "integer"),
    Column("Replicas", "The current number of Pods.", "integer"),
    AGE,
)


class AutoscalerStrategy(Strategy):
    """A change of the spec raises the generation; a new object gets an initial status."""

    generation_of = ("spec",)

    def initial_status(self, obj: Document) -> Document:
        return {**obj, "status": {"currentReplicas": 0, "desiredReplicas": 0}}


# -- version 1


def _is_cpu(metric: Object) -> bool:
    return metric.get("type") == "Resource" and dig(metric, "resource", "name") == "cpu"


def to_v1(obj: Document) -> Document:
    """An autoscaler as version 1 shows it."""
    spec, status = dict(obj["spec"]), dict(obj.get("status") or {})
    behavior = spec.pop("behavior", None)
    kept: dict[str, Any] = {
        "behavior": behavior and go_behavior(behavior), "conditions": status.pop("conditions", None),
    }
    for part, field, name, old in (
        (spec, "metrics", "target", "targetCPUUtilizationPercentage"),
        (status, "currentMetrics", "current", "currentCPUUtilizationPercentage"),
    ):
        metrics = part.pop(field, None) or []
        cpu = next((one for one in metrics if dig(one, "resource", name, "averageUtilization") and _is_cpu(one)), None)
        if cpu is not None:
            part[old] = cpu["resource"][name]["averageUtilization"]
        listed = [flat_metric(one, name) for one in metrics if one is not cpu or part is status]
        kept["metrics" if part is spec else "current-metrics"] = listed
    annotations = {f"{_KEPT}{name}": orjson.dumps(value).decode() for name, value in kept.items() if value}
    metadata = {**obj["metadata"]}
    if annotations:
        metadata["annotations"] = {**annotations_of(obj), **annotations}
    return {**obj, "apiVersion": "autoscaling/v1", "metadata": metadata, "spec": spec, "status": status}


def from_v1(obj: Document) -> Document:
    """An autoscaler of version 1 as etcd has it."""
    kept: dict[str, Any] = {}
    annotations = dict(annotations_of(obj))
    for name, (part, field) in _ANNOTATED.items():
        text = annotations.pop(f"{_KEPT}{name}", None)
        if text is not None:
            kept[name] = _loaded(text, part, field)
    spec, status = dict(obj.get("spec") or {}), dict(obj.get("status") or {})
    metrics, current = list(kept.get("metrics") or ()), list(kept.get("current-metrics") or ())
    wanted, now = spec.pop("targetCPUUtilizationPercentage", None), status.pop("currentCPUUtilizationPercentage", None)
    if wanted is not None:
        target = {"type": "Utilization", "averageUtilization": wanted}
        metrics.append({"type": "Resource", "resource": {"name": "cpu", "target": target}})
    if now is not None and not current:
        current.append({"type": "Resource", "resource": {"name": "cpu", "current": {"averageUtilization": now}}})
    spec |= {name: value for name, value in (("metrics", metrics), ("behavior", kept.get("behavior"))) if value}
    status |= {
        name: value for name, value in (("currentMetrics", current), ("conditions", kept.get("conditions"))) if value
    }
    metadata = {key: value for key, value in obj["metadata"].items() if key != "annotations"}
    if annotations:
        metadata["annotations"] = annotations
    return {**obj, "apiVersion": "autoscaling/v2", "metadata": metadata, "spec": spec, "status": status}


def _loaded(text: str, part: str, field: str) -> Any:
    """The value of an annotation; None if it is malformed, as Kubernetes ignores it then."""
    try:
        value = orjson.loads(text)
        if field == "behavior":
            value = renamed(value, capital=False)
        elif field != "conditions" and isinstance(value, list):
            value = [nested_metric(one, "target" if part == "spec" else "current") for one in value]
        given = {part: {field: value}}
        found = schema.decode(given, "autoscaling/v2", "HorizontalPodAutoscaler", field_validation=schema.IGNORE)
    except (orjson.JSONDecodeError, StatusError):
        return None
    return dig(found.document, part, field)


def _fill_v1_defaults(autoscaler: Document) -> None:
    spec = part_of(autoscaler, "spec")
    set_defaults(spec, minReplicas=1)
    if f"{_KEPT}metrics" not in annotations_of(autoscaler):
        set_defaults(spec, targetCPUUtilizationPercentage=CPU_PERCENT)


HORIZONTALPODAUTOSCALERS = Resource(
    group="autoscaling",
    version="v2",
    plural="horizontalpodautoscalers",
    singular="horizontalpodautoscaler",
    kind="HorizontalPodAutoscaler",
    namespaced=True,
    short_names=("hpa",),
    categories=("all",),
    subresources=(status_of("HorizontalPodAutoscaler"),),
    defaults=_fill_defaults,
    validate=_validate,
    validate_status=_validate_status,
    columns=_COLUMNS,
    cells=_cells,
    strategy=AutoscalerStrategy,
)
HORIZONTALPODAUTOSCALERS_V1 = Resource(
    group="autoscaling",
    version="v1",
    plural="horizontalpodautoscalers",
    singular="horizontalpodautoscaler",
    kind="HorizontalPodAutoscaler",
    namespaced=True,
    short_names=("hpa",),
    categories=("all",),
    subresources=(status_of("HorizontalPodAutoscaler"),),
    defaults=_fill_v1_defaults,
    validate=lambda obj: _validate(from_v1(dict(obj))),
    validate_status=_validate_status,
    columns=_COLUMNS,
    cells=lambda obj, now_s: _cells(from_v1(dict(obj)), now_s),
    strategy=AutoscalerStrategy,
    conversion=Conversion(from_v1, to_v1),
)
