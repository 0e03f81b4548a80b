"""StatefulSets."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from orrery.machinery.objects import Object, annotations_of, dig, labels_of, name_of, uid_of
from orrery.machinery.resources import PODS, STATEFULSETS
from orrery.machinery.storage.volumes import class_of
from orrery.records.objects import StatusRow
from orrery.terminal.kinds.deployments import ready_summary
from orrery.terminal.kinds.display import Display, ObjectLookup
from orrery.terminal.kinds.status_rows import count_row, generation_rows, image_rows
from orrery.terminal.kubectl.describe.containers import template
from orrery.terminal.kubectl.describe.context import DescribeContext
from orrery.terminal.kubectl.describe.workloads import pod_phases, selector_text
from orrery.terminal.kubectl.describe.writer import PrefixWriter, date, go_list


async def _describe(context: DescribeContext, obj: Object) -> str:
    spec, status = obj["spec"], obj.get("status") or {}
    phases = await pod_phases(context, obj)
    events = await context.events(obj)
    writer = context.writer()
    writer.title(obj)
    writer.line(0, f"CreationTimestamp:\t{date(obj['metadata'].get('creationTimestamp'))}")
    writer.line(0, f"Selector:\t{selector_text(spec.get('selector'))}")
    writer.described(obj)
    writer.line(0, f"Service Name:\t{spec.get('serviceName', '')}")
    writer.line(0, f"Pod Management Policy:\t{spec.get('podManagementPolicy', '')}")
    writer.line(0, f"Replicas:\t{spec.get('replicas', 1)} desired | {status.get('replicas', 0)} total")
    writer.line(0, f"Update Strategy:\t{dig(spec, 'updateStrategy', 'type', default='')}")
    rolling = dig(spec, "updateStrategy", "rollingUpdate", default={})
    if rolling.get("partition") is not None:
        writer.line(1, f"Partition:\t{rolling['partition']}")
        if rolling.get("maxUnavailable") is not None:
            writer.line(1, f"MaxUnavailable:\t{rolling['maxUnavailable']}")
    if retention := spec.get("persistentVolumeClaimRetentionPolicy"):
        writer.line(0, "Persistent Volume Claim Retention Policy:")
        writer.line(1, f"WhenDeleted:\t{retention.get('whenDeleted', '')}")
        writer.line(1, f"WhenScaled:\t{retention.get('whenScaled', '')}")
    writer.line(0, f"Pods Status:\t{phases}")
    template(writer, spec["template"])
    _claims(writer, spec.get("volumeClaimTemplates") or ())
    writer.events(events)
    return writer.text()


def _claims(writer: PrefixWriter, templates: Sequence[Object]) -> None:
    writer.line(0, "Volume Claims:" + ("" if templates else "\t<none>"))
    for claim in templates:
        writer.line(1, f"Name:\t{name_of(claim)}")
        writer.line(1, f"StorageClass:\t{class_of(claim)}")
        writer.labels("Labels", labels_of(claim), indent="  ")
        writer.labels("Annotations", annotations_of(claim), indent="  ")
        writer.line(1, f"Capacity:\t{dig(claim, 'spec', 'resources', 'requests', 'storage', default='<default>')}")
        writer.line(1, f"Access Modes:\t{go_list(claim['spec'].get('accessModes'))}")


def _status_rows(document: Mapping[str, Any], objects: ObjectLookup, time_ns: int) -> Iterator[StatusRow]:
    wanted = int(dig(document, "spec", "replicas", default=1))
    for key in ("replicas", "updated", "ready", "available"):
        field = key if key == "replicas" else f"{key}Replicas"
        yield count_row(key, wanted, int(dig(document, "status", field, default=0)))
    yield from generation_rows(document)
    yield from image_rows(document, [pod for _, pod in objects.children(uid_of(document), time_ns, PODS)], wanted)


DISPLAY = Display(
    STATEFULSETS, describe=_describe, status_rows=_status_rows, summary=ready_summary, controllers=("statefulset",)
)
