"""PersistentVolumeClaimResize: a claim may request more storage only if its class allows volume expansion.

Source: ``plugin/pkg/admission/storage/persistentvolume/resize``.
"""

from __future__ import annotations

from orrery.apiserver.admission.plugin import UPDATE, AdmissionPlugin, Write
from orrery.machinery import quantity
from orrery.machinery.objects import dig, name_of
from orrery.machinery.resources import PERSISTENTVOLUMECLAIMS, STORAGECLASSES
from orrery.machinery.storage.volumes import class_of, requested_by
from orrery.machinery.wire import StatusError

_WHY = (
    "only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize"
)

_NOT_BOUND = "Only bound persistent volume claims can be expanded"


async def _validate(write: Write) -> None:
    new, old = write.obj, write.old
    if old is None or quantity.compare(requested_by(new), requested_by(old)) <= 0:
        return
    if dig(old, "status", "phase") != "Bound":
        raise StatusError.forbidden(PERSISTENTVOLUMECLAIMS, name_of(new), _NOT_BOUND)
    name = class_of(new)
    storage_class = write.cacher.find(STORAGECLASSES, "", name) if name else None
    if storage_class is None or not storage_class.get("allowVolumeExpansion"):
        raise StatusError.forbidden(PERSISTENTVOLUMECLAIMS, name_of(new), _WHY)


PLUGIN = AdmissionPlugin(
    "PersistentVolumeClaimResize",
    lambda operation, what: (operation, what) == (UPDATE, "persistentvolumeclaims"),
    validate=_validate,
)
