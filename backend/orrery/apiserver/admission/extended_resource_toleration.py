"""ExtendedResourceToleration: a Pod that asks for a device tolerates nodes with a taint of the device's name.

Source: ``plugin/pkg/admission/extendedresourcetoleration``.
"""

from __future__ import annotations

from orrery.apiserver.admission.plugin import CREATE, UPDATE, AdmissionPlugin, Write
from orrery.machinery.objects import dig, put
from orrery.machinery.validation.amounts import is_extended


async def _admit(write: Write) -> None:
    spec = write.obj.get("spec") or {}
    containers = (*(spec.get("initContainers") or ()), *(spec.get("containers") or ()))
    asked = {name for one in containers for name in dig(one, "resources", "requests", default={}) if is_extended(name)}
    known = spec.get("tolerations") or []
    added = [{"key": name, "operator": "Exists"} for name in sorted(asked)]
    new = [one for one in added if one not in known]
    if new:
        write.new = put(write.obj, "spec", "tolerations", value=[*known, *new])


PLUGIN = AdmissionPlugin(
    "ExtendedResourceToleration", lambda operation, what: operation in (CREATE, UPDATE) and what == "pods",
    admit=_admit, default=False,
)
