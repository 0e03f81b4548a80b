"""DefaultStorageClass: a claim without a class gets the default class; if there are several, the newest.

The class ``""`` is an explicit choice: such a claim binds only to volumes without a class. Source:
``plugin/pkg/admission/storage/storageclass/setdefault`` and ``pkg/volume/util/storageclass.go``.
"""

from __future__ import annotations

from orrery.apiserver.admission.plugin import CREATE, AdmissionPlugin, Write
from orrery.machinery.resources import STORAGECLASSES
from orrery.machinery.storage.volumes import with_default_class


async def _admit(write: Write) -> None:
    classes = write.cacher.kinds[STORAGECLASSES.plural].objects
    claim = with_default_class(write.obj, classes.values())
    if claim is not write.obj:
        write.new = claim


PLUGIN = AdmissionPlugin(
    "DefaultStorageClass",
    lambda operation, what: (operation, what) == (CREATE, "persistentvolumeclaims"),
    admit=_admit,
)
