"""DenyServiceExternalIPs: Services cannot get new ``externalIPs``, with which anybody could take over the traffic to an
address.

Source: ``plugin/pkg/admission/network/denyserviceexternalips``.
"""

from __future__ import annotations

from orrery.apiserver.admission.plugin import CREATE, UPDATE, AdmissionPlugin, Write
from orrery.machinery.objects import dig, name_of
from orrery.machinery.resources import SERVICES
from orrery.machinery.wire import StatusError


async def _validate(write: Write) -> None:
    known = dig(write.old or {}, "spec", "externalIPs", default=())
    if any(address not in known for address in dig(write.obj, "spec", "externalIPs", default=())):
        why = "Use of external IPs is denied by admission control"
        raise StatusError.forbidden(SERVICES, name_of(write.obj), why)


PLUGIN = AdmissionPlugin(
    "DenyServiceExternalIPs", lambda operation, what: operation in (CREATE, UPDATE) and what == "services",
    validate=_validate, default=False,
)
