"""RuntimeClass: a Pod gets the overhead, the node selector and the tolerations of its RuntimeClass.

Source: ``plugin/pkg/admission/runtimeclass``.
"""

from __future__ import annotations

from collections.abc import Mapping

from orrery.apiserver.admission.plugin import CREATE, AdmissionPlugin, Write
from orrery.machinery.objects import Document, dig
from orrery.machinery.resources import RUNTIMECLASSES
from orrery.machinery.wire import StatusError
from orrery.machinery.workloads.tolerations import merged


async def _admit(write: Write) -> None:
    chosen = await _class_of(write)
    if chosen is None:
        return
    spec: Document = dict(write.obj["spec"])
    overhead, scheduling = dig(chosen, "overhead", "podFixed"), chosen.get("scheduling") or {}
    if overhead is not None:
        if spec.get("overhead") not in (None, overhead):
            raise _refused(write, "Pod's Overhead doesn't match RuntimeClass's defined Overhead")
        spec["overhead"] = overhead
    if scheduling.get("nodeSelector"):
        spec["nodeSelector"] = _selector(write, spec.get("nodeSelector") or {}, scheduling["nodeSelector"])
    if scheduling.get("tolerations"):
        spec["tolerations"] = merged([*(spec.get("tolerations") or ()), *scheduling["tolerations"]])
    write.new = {**write.obj, "spec": spec}


async def _class_of(write: Write) -> Document | None:
    name = (write.obj.get("spec") or {}).get("runtimeClassName")
    if not name:
        return None
    storage = write.tools.registry.storage
    found = write.cacher.find(RUNTIMECLASSES, "", name) or await storage.get(RUNTIMECLASSES, "", name)
    if found is None:
        raise _refused(write, f'RuntimeClass "{name}" not found')
    return found


def _selector(write: Write, own: Mapping[str, str], added: Mapping[str, str]) -> dict[str, str]:
    for key, value in added.items():
        if own.get(key, value) != value:
            why = (
                f"conflict: runtimeClass.scheduling.nodeSelector[{key}] = {value}; "
                f"pod.spec.nodeSelector[{key}] = {own[key]}"
            )
            raise write.refusal(why)
    return {**own, **added}


async def _validate(write: Write) -> None:
    spec = write.obj.get("spec") or {}
    if "runtimeClassName" not in spec and "overhead" not in spec:
        return
    chosen, overhead = await _class_of(write), spec.get("overhead")
    defined = dig(chosen, "overhead", "podFixed") if chosen is not None else None
    if defined is None and overhead is not None:
        raise _refused(write, "Pod Overhead set without corresponding RuntimeClass defined Overhead")
    if defined != overhead:
        raise _refused(write, "Pod's Overhead doesn't match RuntimeClass's defined Overhead")


def _refused(write: Write, why: str) -> StatusError:
    return write.refusal(f"pod rejected: {why}")


PLUGIN = AdmissionPlugin(
    "RuntimeClass", lambda operation, what: (operation, what) == (CREATE, "pods"), admit=_admit, validate=_validate
)
