"""HorizontalPodAutoscalers."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.kinds.horizontalpodautoscalers import SOURCES, metric_text
from orrery.machinery.objects import Object, conditions_of, dig
from orrery.machinery.resources import HORIZONTALPODAUTOSCALERS
from orrery.machinery.serving.columns import UNKNOWN, UNSET
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kinds.status_rows import condition_rows, count_row
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.writer import PrefixWriter, date


async def _describe(context: DescribeContext, obj: Object) -> str:
    spec, status = obj["spec"], obj.get("status") or {}
    target, events = spec["scaleTargetRef"], await context.events(obj)
    writer = context.writer()
    writer.title(obj)
    writer.described(obj)
    writer.line(0, f"CreationTimestamp:\t{date(obj['metadata'].get('creationTimestamp'))}")
    writer.line(0, f"Reference:\t{target.get('kind')}/{target.get('name')}")
    writer.line(0, "Metrics:\t( current / target )")
    known: list[Object] = [*(status.get("currentMetrics") or ()), *({} for _ in spec.get("metrics") or ())]
    for metric, current in zip(spec.get("metrics") or (), known, strict=False):
        writer.line(1, _metric(metric, current))
    writer.line(0, f"Min replicas:\t{spec.get('minReplicas', UNSET)}")
    writer.line(0, f"Max replicas:\t{spec.get('maxReplicas')}")
    _behavior(writer, spec.get("behavior") or {})
    counts = f"{status.get('currentReplicas', 0)} current / {status.get('desiredReplicas', 0)} desired"
    writer.line(0, f"{target.get('kind')} pods:\t{counts}")
    if conditions_of(obj):
        writer.line(0, "Conditions:")
        writer.line(1, "Type\tStatus\tReason\tMessage")
        writer.line(1, "----\t------\t------\t-------")
    for one in conditions_of(obj):
        writer.line(1, f"{one['type']}\t{one['status']}\t{one.get('reason', '')}\t{one.get('message', '')}")
    writer.events(events)
    return writer.text()


def _metric(metric: Object, current: Object) -> str:
    source = metric[SOURCES[metric["type"]]]
    target, now = source.get("target") or {}, dig(current, SOURCES[metric["type"]], "current", default={})
    if "metric" in source:
        averaged = target.get("averageValue") is not None
        field, what = ("averageValue", "target average value") if averaged else ("value", "target value")
        scope = "on pods" if metric["type"] == "Pods" else f"({what})"
        if about := source.get("describedObject"):
            scope = f"on {about.get('kind')}/{about.get('name')} {scope}"
        return f'"{source["metric"].get("name")}" {scope}:\t{now.get(field, UNKNOWN)} / {target.get(field)}'
    container = f' of container "{source["container"]}"' if "container" in source else ""
    head = f"resource {source['name']}{container} on pods"
    if target.get("averageValue") is not None:
        return f"{head}:\t{now.get('averageValue', UNKNOWN)} / {target['averageValue']}"
    share = now.get("averageUtilization")
    used = UNKNOWN if share is None else f"{share}% ({now.get('averageValue')})"
    return f"{head}  (as a percentage of request):\t{used} / {target.get('averageUtilization')}%"


def _behavior(writer: PrefixWriter, behavior: Object) -> None:
    if behavior:
        writer.line(0, "Behavior:")
    for title, field in (("Scale Up", "scaleUp"), ("Scale Down", "scaleDown")):
        rules = behavior.get(field)
        if rules is None:
            continue
        writer.line(1, f"{title}:")
        if rules.get("stabilizationWindowSeconds") is not None:
            writer.line(2, f"Stabilization Window: {rules['stabilizationWindowSeconds']} seconds")
        writer.line(2, f"Select Policy: {rules.get('selectPolicy') or 'Max'}")
        writer.line(2, "Policies:")
        for policy in rules.get("policies") or ():
            period = f"Period: {policy.get('periodSeconds')} seconds"
            writer.line(3, f"- Type: {policy.get('type')}\tValue: {policy.get('value')}\t{period}")


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    status, spec = document.get("status") or {}, document["spec"]
    replicas = count_row("replicas", int(status.get("desiredReplicas") or 0), int(status.get("currentReplicas") or 0))
    yield replicas
    known: list[Object] = [*(status.get("currentMetrics") or ()), *({} for _ in spec.get("metrics") or ())]
    for metric, current in zip(spec.get("metrics") or (), known, strict=False):
        now, _, wanted = metric_text(metric, current).rpartition(": ")[2].partition("/")
        name = str(dig(metric, SOURCES[metric["type"]], "name", default=metric["type"]))
        yield StatusRow(
            key="metric", name=name, wanted=wanted, actual=now, state="unknown" if now == UNKNOWN else replicas.state
        )
    yield from condition_rows(document)


def _summary(document: Mapping[str, Any]) -> str:
    _, target, metrics, *_ = HORIZONTALPODAUTOSCALERS.cells(document, 0)
    return f"{target} · {metrics}"


DISPLAY = Display(
    HORIZONTALPODAUTOSCALERS, describe=_describe, status_rows=_status_rows, summary=_summary,
    controllers=("horizontal-pod-autoscaler",),
)
