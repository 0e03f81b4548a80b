"""Deployments."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from orrery.machinery import selectors
from orrery.machinery.objects import (
    Object,
    dig,
    is_controlled_by,
    labels_of,
    uid_of,
)
from orrery.machinery.resources import (
    DEPLOYMENTS,
    PODS,
    REPLICASETS,
)
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kinds.status_rows import condition_is, condition_rows, count_row, generation_rows, image_rows
from orrery.terminal.kubectl.describe.containers import template
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.workloads import conditions, selector_text
from orrery.terminal.kubectl.describe.writer import date

_HASH = "pod-template-hash"


async def _describe(context: DescribeContext, obj: Object) -> str:
    sets = await context.api.items(
        REPLICASETS, obj["metadata"]["namespace"], labels=str(selectors.from_object(obj["spec"]["selector"]))
    )
    own = [one for one in sets if is_controlled_by(one, obj)]
    newest, old = _sorted_out(obj, own)
    events = await context.events(obj)
    spec, status = obj["spec"], obj.get("status") or {}
    writer = context.writer()
    writer.title(obj)
    writer.line(0, f"CreationTimestamp:\t{date(obj['metadata'].get('creationTimestamp'))}")
    writer.labels("Labels", labels_of(obj))
    writer.annotations(obj)
    writer.line(0, f"Selector:\t{selector_text(spec.get('selector'))}")
    counts = " | ".join(
        f"{status.get(field, 0) if field else spec.get('replicas', 1)} {word}" for field, word in (
            ("", "desired"), ("updatedReplicas", "updated"), ("replicas", "total"), ("availableReplicas", "available"),
            ("unavailableReplicas", "unavailable"),
        )
    )
    writer.line(0, f"Replicas:\t{counts}")
    writer.line(0, f"StrategyType:\t{dig(spec, 'strategy', 'type', default='')}")
    writer.line(0, f"MinReadySeconds:\t{spec.get('minReadySeconds', 0)}")
    rolling = dig(spec, "strategy", "rollingUpdate")
    if rolling:
        writer.line(0, f"RollingUpdateStrategy:\t{rolling.get('maxUnavailable')} max unavailable, "
                      f"{rolling.get('maxSurge')} max surge")
    template(writer, spec["template"])
    conditions(writer, obj)
    writer.line(0, f"OldReplicaSets:\t{_sets_text(old)}")
    writer.line(0, f"NewReplicaSet:\t{_sets_text([newest] if newest else [])}")
    writer.events(events)
    return writer.text()


def _sorted_out(obj: Object, sets: Sequence[Object]) -> tuple[Object | None, list[Object]]:
    """The ReplicaSet of the Deployment's template, and the others."""
    ordered = sorted(sets, key=lambda one: (one["metadata"].get("creationTimestamp", ""), one["metadata"]["name"]))
    wanted = _without_hash(obj["spec"]["template"])
    newest = next((one for one in ordered if _without_hash(one["spec"]["template"]) == wanted), None)
    return newest, [one for one in ordered if one is not newest]


def _without_hash(pod_template: Object) -> Object:
    metadata = pod_template.get("metadata") or {}
    labels = {key: value for key, value in (metadata.get("labels") or {}).items() if key != _HASH}
    return {**pod_template, "metadata": {**metadata, "labels": labels}}


def _sets_text(sets: Sequence[Object]) -> str:
    return ", ".join(
        f"{one['metadata']['name']} ({dig(one, 'status', 'replicas', default=0)}/"
        f"{dig(one, 'spec', 'replicas', default=0)} replicas created)" for one in sets
    ) or "<none>"


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    wanted = int(dig(document, "spec", "replicas", default=1))
    failed = condition_is(document, "Progressing", "False") or condition_is(document, "ReplicaFailure", "True")
    for key in ("replicas", "updated", "ready", "available"):
        field = key if key == "replicas" else f"{key}Replicas"
        yield count_row(key, wanted, int(dig(document, "status", field, default=0)), failed=failed)
    yield from generation_rows(document)
    pods = [
        pod for row, _ in objects.children(uid_of(document), time_ns, REPLICASETS)
        for _, pod in objects.children(row.uid, time_ns, PODS)
    ]
    yield from image_rows(document, pods, wanted)
    yield from condition_rows(document)


def ready_summary(document: Mapping[str, Any]) -> str:
    """How many replicas of a Deployment or a ReplicaSet are ready."""
    ready = dig(document, "status", "readyReplicas", default=0)
    return f"{ready}/{dig(document, 'spec', 'replicas', default=1)} ready"


DISPLAY = Display(
    DEPLOYMENTS, describe=_describe, status_rows=_status_rows, summary=ready_summary, controllers=("deployment",)
)
