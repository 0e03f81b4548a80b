"""NamespaceAutoProvision: creates the namespace of a new object if there is none.

Source: ``plugin/pkg/admission/namespace/autoprovision``.
"""

from __future__ import annotations

from orrery.apiserver.admission.namespace_lifecycle import find_namespace
from orrery.apiserver.admission.plugin import CREATE, AdmissionPlugin, Write
from orrery.machinery.resources import NAMESPACES


async def _admit(write: Write) -> None:
    exchange = write.exchange
    namespace = exchange.info.namespace
    if exchange.dry_run or not namespace or not exchange.resource.namespaced:
        return
    if await find_namespace(write, namespace) is None:
        await write.tools.registry.ensure(NAMESPACES, {"metadata": {"name": namespace}})


PLUGIN = AdmissionPlugin(
    "NamespaceAutoProvision", lambda operation, what: operation == CREATE and "/" not in what, admit=_admit,
    default=False,
)
