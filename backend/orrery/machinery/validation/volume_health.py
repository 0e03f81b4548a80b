"""Checks of what CSI drivers report about the health of volumes (the feature gate ``CSIVolumeHealth``)."""

from __future__ import annotations

from orrery.machinery.objects import Object, dig
from orrery.machinery.validation.causes import duplicate, not_found, one_of, required, too_long, too_many
from orrery.machinery.validation.statuses import reason_form
from orrery.machinery.wire import StatusCause

_STATUSES = ("DataLoss", "Degraded", "Inaccessible")
_MAX_CONDITIONS, _LONGEST = 16, {"reason": 256, "message": 1024}


def of_pod(pod: Object) -> list[StatusCause]:
    """The reports about a Pod's volumes, one for each."""
    causes: list[StatusCause] = []
    known, taken = [each.get("name") for each in dig(pod, "spec", "volumes", default=())], list[str]()
    for index, report in enumerate(pod["status"]["volumeHealth"]):
        path, name = f"status.volumeHealth[{index}]", report.get("name") or ""
        if name not in known:
            causes.append(not_found(f"{path}.name", name) if name else required(f"{path}.name"))
        causes += [duplicate(path, report)] if name in taken else []
        taken.append(name)
        causes += conditions(report, path)
    return causes


def conditions(report: Object, path: str) -> list[StatusCause]:
    """The conditions in one report, each status and reason once."""
    listed, field = report.get("healthConditions") or (), f"{path}.healthConditions"
    if len(listed) > _MAX_CONDITIONS:
        return [too_many(field, len(listed), _MAX_CONDITIONS)]
    causes: list[StatusCause] = []
    keys = [(each.get("status") or None, each.get("reason") or "") for each in listed]
    for index, (condition, (status, reason)) in enumerate(zip(listed, keys, strict=True)):
        where = f"{field}[{index}]"
        causes += [duplicate(where, condition)] if (status, reason) in keys[:index] else []
        causes += one_of(f"{where}.status", status, _STATUSES) if status else [required(f"{where}.status")]
        causes += reason_form(f"{where}.reason", reason) if reason else [required(f"{where}.reason")]
        causes += [
            too_long(f"{where}.{part}", limit)
            for part, limit in _LONGEST.items() if len((condition.get(part) or "").encode()) > limit
        ]
    return causes
