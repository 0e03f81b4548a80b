"""ReplicaSets."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.objects import (
    Object,
    dig,
    labels_of,
    uid_of,
)
from orrery.machinery.resources import (
    PODS,
    REPLICASETS,
)
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.deployments import ready_summary
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kinds.status_rows import condition_is, condition_rows, count_row, generation_rows, image_rows
from orrery.terminal.kubectl.describe.containers import template
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.workloads import conditions, pod_phases, selector_text


async def describe(context: DescribeContext, obj: Object) -> str:
    """A ReplicaSet or a ReplicationController."""
    spec, status = obj["spec"], obj.get("status") or {}
    phases = await pod_phases(context, obj)
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj)
    writer.line(0, f"Selector:\t{selector_text(spec.get('selector'))}")
    writer.labels("Labels", labels_of(obj))
    writer.annotations(obj)
    writer.controller(obj)
    writer.line(0, f"Replicas:\t{status.get('replicas', 0)} current / {spec.get('replicas', 1)} desired")
    writer.line(0, f"Pods Status:\t{phases}")
    template(writer, spec["template"])
    conditions(writer, obj)
    writer.events(events)
    return writer.text()


def status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    """The numbers of Pods, images and conditions."""
    wanted = int(dig(document, "spec", "replicas", default=1))
    failed = condition_is(document, "ReplicaFailure", "True")
    for key, field in (("replicas", "replicas"), ("ready", "readyReplicas"), ("available", "availableReplicas")):
        yield count_row(key, wanted, int(dig(document, "status", field, default=0)), failed=failed)
    yield from generation_rows(document)
    yield from image_rows(document, [pod for _, pod in objects.children(uid_of(document), time_ns, PODS)], wanted)
    yield from condition_rows(document)


DISPLAY = Display(
    REPLICASETS, describe=describe, status_rows=status_rows, summary=ready_summary, controllers=("replicaset",)
)
