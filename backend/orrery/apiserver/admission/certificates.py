"""CertificateApproval, CertificateSigning, ClusterTrustBundleAttest and CertificateSubjectRestriction: who may approve
and sign requests for certificates, who may publish a signer's authorities, and which certificates nobody gets."""

from __future__ import annotations

from orrery.apiserver.admission.plugin import CREATE, UPDATE, AdmissionPlugin, Write
from orrery.apiserver.authorization.decision import Attributes
from orrery.apiserver.identity import MASTERS
from orrery.apiserver.requests import RequestInfo
from orrery.machinery.kinds.certificatesigningrequests import CLIENT, request_of
from orrery.machinery.objects import Document, conditions_of, dig, name_of
from orrery.machinery.pki.der import Malformed
from orrery.machinery.resource import Resource
from orrery.machinery.resources import CERTIFICATESIGNINGREQUESTS, CLUSTERTRUSTBUNDLES
from orrery.machinery.wire import StatusError

_PLURAL = CERTIFICATESIGNINGREQUESTS.plural
_SIGNERS = Resource(
    CERTIFICATESIGNINGREQUESTS.group, "v1", "signers", "signer", "Signer", namespaced=False,
    verbs=("approve", "attest", "sign"),
)


async def _check_signer(write: Write, verb: str, why: str = "") -> None:
    """Checks a permission for the object's signer, or for all signers of its domain."""
    signer = str(dig(write.obj, "spec", "signerName") or "")
    for name in (signer, f"{signer.partition('/')[0]}/*"):
        info = RequestInfo(verb, "", _SIGNERS, name=name)
        decision = await write.tools.authorizer.decide(Attributes(write.exchange.identity, info))
        if decision.allowed:
            return
    why = why or f'user not permitted to {verb} requests with signerName "{signer}"'
    raise write.refusal(why)


async def _attest(write: Write) -> None:
    signer = dig(write.obj, "spec", "signerName")
    if signer:
        await _check_signer(write, "attest", f'user not permitted to attest for signerName "{signer}"')


async def _approve(write: Write) -> None:
    await _check_signer(write, "approve")
    conditions = conditions_of(write.obj)
    now = write.exchange.process.timestamp()
    if any("lastTransitionTime" not in condition for condition in conditions):
        timed = [{"lastTransitionTime": now, "lastUpdateTime": now, **condition} for condition in conditions]
        write.new = {**write.obj, "status": {**(write.obj.get("status") or {}), "conditions": timed}}


async def _sign(write: Write) -> None:
    if _issued(write.obj) != _issued(write.old):
        await _check_signer(write, "sign")


def _issued(obj: Document | None) -> object:
    """What a signer writes."""
    return dig(obj or {}, "status", "certificate") or "", conditions_of(obj or {})


async def _restrict(write: Write) -> None:
    if dig(write.obj, "spec", "signerName") != CLIENT:
        return
    try:
        groups = request_of(write.obj).subject.organizations
    except Malformed:
        return  # validation has the reason
    if MASTERS in groups:
        why = f"use of {CLIENT} signer with {MASTERS} group is not allowed"
        raise StatusError.forbidden(CERTIFICATESIGNINGREQUESTS, name_of(write.obj), why)


APPROVAL = AdmissionPlugin(
    "CertificateApproval", lambda operation, what: (operation, what) == (UPDATE, f"{_PLURAL}/approval"), admit=_approve
)
SIGNING = AdmissionPlugin(
    "CertificateSigning", lambda operation, what: (operation, what) == (UPDATE, f"{_PLURAL}/status"), admit=_sign
)
ATTESTATION = AdmissionPlugin(
    "ClusterTrustBundleAttest",
    lambda operation, what: operation in (CREATE, UPDATE) and what == CLUSTERTRUSTBUNDLES.plural, admit=_attest,
)
SUBJECT_RESTRICTION = AdmissionPlugin(
    "CertificateSubjectRestriction", lambda operation, what: (operation, what) == (CREATE, _PLURAL), admit=_restrict
)
