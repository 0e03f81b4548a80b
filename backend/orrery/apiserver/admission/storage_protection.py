"""StorageObjectInUseProtection: volumes and claims in use are not deleted.

New claims and volumes get a finalizer; their controllers remove it when nothing uses them any more. Source:
``plugin/pkg/admission/storage/storageobjectinuseprotection``.
"""

from __future__ import annotations

from orrery.apiserver.admission.plugin import CREATE, AdmissionPlugin, Write
from orrery.machinery.objects import meta, put
from orrery.machinery.storage.volumes import CLAIM_FINALIZER, VOLUME_FINALIZER

_FINALIZERS = {"PersistentVolumeClaim": CLAIM_FINALIZER, "PersistentVolume": VOLUME_FINALIZER}


async def _admit(write: Write) -> None:
    finalizer = _FINALIZERS[write.exchange.resource.kind]
    there = meta(write.obj).get("finalizers") or []
    if finalizer not in there:
        write.new = put(write.obj, "metadata", "finalizers", value=[*there, finalizer])


PLUGIN = AdmissionPlugin(
    "StorageObjectInUseProtection",
    lambda operation, what: operation == CREATE and what in ("persistentvolumeclaims", "persistentvolumes"),
    admit=_admit,
)
