"""DefaultIngressClass: an Ingress without a class gets the default class; if there are several, the newest.

Source: ``plugin/pkg/admission/network/defaultingressclass``.
"""

from __future__ import annotations

from orrery.apiserver.admission.plugin import CREATE, AdmissionPlugin, Write
from orrery.machinery.kinds.ingressclasses import is_default
from orrery.machinery.kinds.ingresses import CLASS_ANNOTATION
from orrery.machinery.objects import annotations_of, dig, meta, name_of, put
from orrery.machinery.resources import INGRESSCLASSES


async def _admit(write: Write) -> None:
    if dig(write.obj, "spec", "ingressClassName") is not None or CLASS_ANNOTATION in annotations_of(write.obj):
        return
    classes = [each for each in write.cacher.listed(INGRESSCLASSES) if is_default(each)]
    if classes:  # they are ordered by name, and max takes the first of equals
        newest = max(classes, key=lambda each: str(meta(each).get("creationTimestamp")))
        write.new = put(write.obj, "spec", "ingressClassName", value=name_of(newest))


PLUGIN = AdmissionPlugin(
    "DefaultIngressClass", lambda operation, what: (operation, what) == (CREATE, "ingresses"), admit=_admit
)
