"""PersistentVolumeClaims."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Literal

from orrery.machinery.objects import (
    Object,
    dig,
    meta,
)
from orrery.machinery.resources import (
    PERSISTENTVOLUMECLAIMS,
    PODS,
)
from orrery.machinery.storage.volumes import access_modes_text, claims_of, class_of
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kinds.persistentvolumes import phase_summary, write_phase
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.writer import PrefixWriter, date, go_list


async def _describe(context: DescribeContext, obj: Object) -> str:
    spec, status = obj.get("spec") or {}, obj.get("status") or {}
    name, namespace = meta(obj).get("name", ""), meta(obj).get("namespace", "")
    pods = await context.api.items(PODS, namespace)
    users = [meta(pod)["name"] for pod in pods if any(claim == name for claim, _ in claims_of(pod))]
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj)
    writer.line(0, f"StorageClass:\t{class_of(obj)}")
    write_phase(writer, obj)
    writer.line(0, f"Volume:\t{spec.get('volumeName', '')}")
    writer.described(obj)
    writer.line(0, f"Finalizers:\t{go_list(meta(obj).get('finalizers'))}")
    bound = bool(spec.get("volumeName"))
    writer.line(0, f"Capacity:\t{dig(status, 'capacity', 'storage', default='0') if bound else ''}")
    writer.line(0, f"Access Modes:\t{access_modes_text(status.get('accessModes')) if bound else ''}")
    if spec.get("volumeMode"):
        writer.line(0, f"VolumeMode:\t{spec['volumeMode']}")
    if spec.get("dataSource"):
        writer.line(0, "DataSource:")
        for title, field in (("APIGroup", "apiGroup"), ("Kind", "kind"), ("Name", "name")):
            if spec["dataSource"].get(field):
                writer.line(1, f"{title}:\t{spec['dataSource'][field]}")
    writer.line(0, "Used By:\t" + ("\n\t".join(users) or "<none>"))
    if status.get("conditions"):
        _conditions(writer, status["conditions"])
    writer.events(events)
    return writer.text()


def _conditions(writer: PrefixWriter, conditions: Any) -> None:
    writer.line(0, "Conditions:")
    writer.line(1, "Type\tStatus\tLastProbeTime\tLastTransitionTime\tReason\tMessage")
    writer.line(1, "----\t------\t-----------------\t------------------\t------\t-------")
    for c in conditions:
        times = f"{date(c.get('lastProbeTime'))} \t{date(c.get('lastTransitionTime'))}"
        writer.line(
            1, f"{c.get('type')} \t{c.get('status')} \t{times} \t{c.get('reason', '')} \t{c.get('message', '')}"
        )


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    phase = str(dig(document, "status", "phase", default="Pending"))
    state: Literal["good", "bad", "moving"] = "good" if phase == "Bound" else "bad" if phase == "Lost" else "moving"
    yield StatusRow(key="phase", wanted="Bound", actual=phase, state=state)


DISPLAY = Display(
    PERSISTENTVOLUMECLAIMS,
    describe=_describe,
    status_rows=_status_rows,
    summary=phase_summary,
    controllers=("persistentvolume-binder", "csi-provisioner", "volume-protection"),
)
