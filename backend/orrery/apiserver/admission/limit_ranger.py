"""LimitRanger: new Pods get the default requests and limits of the namespace's LimitRanges; Pods and claims outside
the bounds of one are refused, also when they are resized. Source: ``plugin/pkg/admission/limitranger``."""

from __future__ import annotations

from functools import reduce

from orrery.apiserver.admission.plugin import CREATE, UPDATE, AdmissionPlugin, Write
from orrery.machinery.objects import Document, is_deleting
from orrery.machinery.policies.limit_ranges import violations, with_default_resources
from orrery.machinery.resources import LIMITRANGES


def _ranges(write: Write) -> list[Document]:
    return write.cacher.listed(LIMITRANGES, write.exchange.info.namespace)


async def _admit(write: Write) -> None:
    if write.exchange.info.plural == "pods":
        changed = reduce(with_default_resources, _ranges(write), write.obj)
        if changed is not write.obj:
            write.new = changed


async def _validate(write: Write) -> None:
    if write.old is not None and is_deleting(write.old):
        return
    for limit_range in _ranges(write):
        found = list(dict.fromkeys(violations(limit_range, write.exchange.info.plural, write.obj)))
        if found:
            raise write.refusal(found[0] if len(found) == 1 else f"[{', '.join(found)}]")


def _handles(operation: str, what: str) -> bool:
    if operation == CREATE:
        return what in ("pods", "persistentvolumeclaims")
    return operation == UPDATE and what in ("pods/resize", "persistentvolumeclaims")


PLUGIN = AdmissionPlugin("LimitRanger", _handles, admit=_admit, validate=_validate, needs=LIMITRANGES.plural)
