"""Pods."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.objects import (
    Object,
    dig,
    find_condition,
    is_deleting,
    labels_of,
)
from orrery.machinery.resources import (
    PODS,
)
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kinds.status_rows import condition_rows
from orrery.terminal.kubectl.describe.containers import containers, spread, volumes
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.writer import PrefixWriter, date

MIRROR = "kubernetes.io/config.mirror"


async def _describe(context: DescribeContext, obj: Object) -> str:
    spec, status = obj.get("spec") or {}, obj.get("status") or {}
    mirror = (obj["metadata"].get("annotations") or {}).get(MIRROR)
    events = await context.events(obj, uid=mirror or "", kind="")
    writer = context.writer()
    _head(writer, obj, spec)
    _status(writer, obj, status)
    if spec.get("initContainers"):
        containers(writer, "Init Containers", spec["initContainers"], status.get("initContainerStatuses") or (), obj)
    containers(writer, "Containers", spec.get("containers") or (), status.get("containerStatuses") or (), obj)
    if spec.get("readinessGates"):
        writer.write(0, "Readiness Gates:\n  Type\tStatus\n")
        for gate in spec["readinessGates"]:
            found = [c for c in status.get("conditions") or () if c["type"] == gate.get("conditionType")]
            writer.line(1, f"{gate.get('conditionType')} \t{found[0]['status'] if found else '<none>'} ")
    if status.get("conditions"):
        writer.write(0, "Conditions:\n  Type\tStatus\n")
        for condition in status["conditions"]:
            writer.line(1, f"{condition['type']} \t{condition['status']} ")
    volumes(writer, spec.get("volumes") or ())
    writer.line(0, f"QoS Class:\t{status.get('qosClass', 'BestEffort')}")
    writer.labels("Node-Selectors", spec.get("nodeSelector"))
    writer.tolerations(spec.get("tolerations") or ())
    spread(writer, spec.get("topologySpreadConstraints") or ())
    writer.events(events)
    return writer.text()


def _head(writer: PrefixWriter, obj: Object, spec: Object) -> None:
    writer.title(obj)
    if spec.get("priority") is not None:
        writer.line(0, f"Priority:\t{spec['priority']}")
    for title, field in (
        ("Priority Class Name", "priorityClassName"), ("Runtime Class Name", "runtimeClassName"),
        ("Service Account", "serviceAccountName"),
    ):
        if spec.get(field):
            writer.line(0, f"{title}:\t{spec[field]}")
    node = spec.get("nodeName")
    writer.line(0, f"Node:\t{node}/{dig(obj, 'status', 'hostIP', default='')}" if node else "Node:\t<none>")
    if dig(obj, "status", "startTime"):
        writer.line(0, f"Start Time:\t{date(dig(obj, 'status', 'startTime'))}")
    writer.labels("Labels", labels_of(obj))
    writer.annotations(obj)


def _status(writer: PrefixWriter, obj: Object, status: Object) -> None:
    if is_deleting(obj) and status.get("phase") not in ("Failed", "Succeeded"):
        metadata = obj["metadata"]
        writer.line(0, f"Status:\tTerminating (lasts {writer.since(metadata['deletionTimestamp'])})")
        writer.line(0, f"Termination Grace Period:\t{metadata.get('deletionGracePeriodSeconds', 0)}s")
    else:
        writer.line(0, f"Status:\t{status.get('phase', '')}")
    for field in ("reason", "message"):
        if status.get(field):
            writer.line(0, f"{field.title()}:\t{status[field]}")
    profile = dig(obj, "spec", "securityContext", "seccompProfile")
    if profile:
        writer.line(0, f"SeccompProfile:\t{profile.get('type')}")
        if profile.get("type") == "Localhost":
            writer.line(0, f"LocalhostProfile:\t{profile.get('localhostProfile')}")
    writer.line(0, f"IP:\t{status.get('podIP', '')}")
    if status.get("podIPs"):
        writer.line(0, "IPs:")
        for address in status["podIPs"]:
            writer.line(1, f"IP:\t{address.get('ip', '')}")
    else:
        writer.line(0, "IPs:\t<none>")
    writer.controller(obj)
    if status.get("nominatedNodeName"):
        writer.line(0, f"NominatedNodeName:\t{status['nominatedNodeName']}")


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    status = document.get("status") or {}
    node = dig(document, "spec", "nodeName", default="")
    scheduled = find_condition(document, "PodScheduled") or {}
    yield StatusRow(
        key="node", wanted=",".join(f"{k}={v}" for k, v in dig(document, "spec", "nodeSelector", default={}).items()),
        actual=node,
        state="good" if node else "bad" if scheduled.get("reason") == "Unschedulable" else "moving",
        why=str(scheduled.get("message") or ""),
    )
    phase = str(status.get("phase") or "Pending")
    yield StatusRow(
        key="phase", wanted="Running", actual=phase, why=str(status.get("reason") or ""),
        state={"Running": "good", "Succeeded": "good", "Pending": "moving", "Failed": "bad"}.get(phase, "unknown"),
    )
    statuses = {s.get("name"): s for s in (*(status.get("initContainerStatuses") or ()),
                                           *(status.get("containerStatuses") or ()))}
    spec = document.get("spec") or {}
    for container in (*(spec.get("initContainers") or ()), *(spec.get("containers") or ())):
        yield _container(container, statuses.get(container.get("name")))
    yield from condition_rows(document)


def _container(container: Mapping[str, Any], status: Mapping[str, Any] | None) -> StatusRow:
    name, image = str(container.get("name")), str(container.get("image"))
    if status is None:
        return StatusRow(key="container", name=name, wanted=image, actual="", state="moving")
    kind, inner = next(iter((status.get("state") or {"waiting": {}}).items()))
    reason = str(inner.get("reason") or "")
    runs = kind == "running" or kind == "terminated" and inner.get("exitCode") == 0
    restarts = int(status.get("restartCount") or 0)
    words = [reason or kind, *([f"↻ {restarts}"] if restarts else ()), str(inner.get("message") or "")]
    bad = kind == "terminated" or reason.startswith(("Err", "ImagePullBackOff", "CrashLoop", "Invalid"))
    return StatusRow(
        key="container", name=name, wanted=image, actual=str(status.get("image") or image),
        why=" · ".join(filter(None, words)),
        state="good" if runs and (status.get("ready") or kind == "terminated") else "bad" if bad and not runs
        else "moving",
    )


def _summary(document: Mapping[str, Any]) -> str:
    cells = PODS.cells(document, 0)
    node = dig(document, "spec", "nodeName", default="")
    reason = dig(document, "status", "reason")  # such as Evicted, where the column says how its container has exited
    return " · ".join(filter(None, (f"{cells[2]} {cells[1]}", reason if reason != cells[2] else "", node)))


DISPLAY = Display(
    PODS,
    describe=_describe,
    status_rows=_status_rows,
    summary=_summary,
    controllers=("kubelet", "containerd", "taint-eviction", "pod-garbage-collector"),
)
