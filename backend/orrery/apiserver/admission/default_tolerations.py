"""DefaultTolerationSeconds: Pods tolerate nodes that are not ready or unreachable for five minutes."""

from __future__ import annotations

from orrery.apiserver.admission.plugin import CREATE, UPDATE, AdmissionPlugin, Write
from orrery.machinery.objects import dig
from orrery.machinery.writing.defaults import add_default_tolerations


async def _admit(write: Write) -> None:
    if write.old is None or dig(write.obj, "spec", "tolerations") != dig(write.old, "spec", "tolerations"):
        write.new = add_default_tolerations(write.obj)


PLUGIN = AdmissionPlugin(
    "DefaultTolerationSeconds", lambda operation, what: what == "pods" and operation in (CREATE, UPDATE), admit=_admit
)
