"""Signs approved requests for certificates with the cluster's authority (``pkg/controller/certificates/signer``)."""

from __future__ import annotations

import base64

from orrery.controllers.controller import Controller, cached
from orrery.kernel import SECOND, localized
from orrery.machinery.kinds.certificatesigningrequests import (
    APPROVED,
    CLIENT,
    FAILED,
    KUBELET_CLIENT,
    KUBELET_SERVING,
    has_condition,
    request_of,
)
from orrery.machinery.objects import Document, conditions_of, dig, put
from orrery.machinery.pki import x509
from orrery.machinery.pki.authority import BACKDATED_S, cluster_authority
from orrery.machinery.resources import CERTIFICATESIGNINGREQUESTS

_SHORT_S = 8 * 3600  # a certificate that lasts less ends as if it were not backdated
_PURPOSES = {
    CLIENT: x509.CLIENT_AUTH, KUBELET_CLIENT: x509.CLIENT_AUTH, KUBELET_SERVING: x509.SERVER_AUTH,
}


def problem(signer: str, subject: x509.CertificateSubject, usages: list[str]) -> str:
    """Why a signer does not sign a request; ``""`` if it does."""
    purpose = _PURPOSES[signer]
    others = [usage for usage in usages if usage not in (*x509.KEY_USES, purpose)]
    if signer == CLIENT:
        if others:
            return f"invalid usage for client certificate: {others[0]}"
        return "" if purpose in usages else f"missing required usage for client certificate: {purpose}"
    if subject.organizations != ("system:nodes",):
        return "subject organization is not system:nodes"
    wrong_usages = wrong_name = ""
    if others or purpose not in usages or x509.SIGNATURE not in usages:
        wrong_usages = f"usages did not match [{' '.join(sorted((*x509.KEY_USES, purpose)))}]"
    if not subject.common_name.startswith("system:node:"):
        wrong_name = "subject common name does not begin with system:node:"
    if signer == KUBELET_SERVING:
        return (wrong_usages or wrong_name) if subject.hosts else "DNS or IP subjectAltName is required"
    if subject.hosts:
        return f"{'DNS' if subject.dns_names else 'IP'} subjectAltNames are not allowed"
    return wrong_name or wrong_usages


class RequestController(Controller):
    """Keys are CertificateSigningRequests."""

    account = "certificate-controller"

    def start(self) -> None:
        self._requests = self.informers.of(CERTIFICATESIGNINGREQUESTS)
        self._requests.add_handlers(self.enqueue, lambda _, new: self.enqueue(new))


class CertificateSigner(RequestController):
    name = "certificatesigningrequest-signing"
    compares = localized("approved requests vs. the certificates issued for them")

    async def sync(self, key: str) -> None:
        found = cached(self._requests.cache, key)
        if found is None or not has_condition(found, APPROVED) or has_condition(found, FAILED):
            return
        signer = str(dig(found, "spec", "signerName"))
        if dig(found, "status", "certificate") or signer not in _PURPOSES:
            return
        asked = request_of(found)
        why = problem(signer, asked.subject, list(dig(found, "spec", "usages") or ()))
        if why:
            now = self.process.timestamp()
            condition = {
                "type": FAILED, "status": "True", "reason": "SignerValidationFailure", "message": why,
                "lastUpdateTime": now, "lastTransitionTime": now,
            }
            await self._write(put(found, "status", "conditions", value=[*conditions_of(found), condition]))
            return
        issued = self._issue(found, asked, _PURPOSES[signer])
        await self._write(put(found, "status", "certificate", value=base64.b64encode(issued.encode()).decode()))
        self.acted(
            key,
            observed=localized("the request is approved"),
            difference=localized("there is no certificate"),
            actions=[localized("issued a certificate for {subject}", subject=asked.subject.common_name)],
        )

    def _issue(self, found: Document, asked: x509.CertificateRequest, purpose: str) -> str:
        longest_s = self.config.cluster_signing_duration_ns // SECOND
        lifetime_s = min(int(dig(found, "spec", "expirationSeconds") or longest_s), longest_s)
        if lifetime_s >= _SHORT_S:
            lifetime_s -= BACKDATED_S
        uses = tuple(use for use in x509.KEY_USES if use in dig(found, "spec", "usages"))
        kernel, now_s = self.process.kernel, self.process.wall_ns() // SECOND
        authority = cluster_authority(kernel.seed, kernel.epoch_s)
        made = authority.sign(asked.subject, asked.key, now_s, lifetime_s, (purpose,), uses)
        return x509.pem(x509.CERTIFICATE, made)

    async def _write(self, changed: Document) -> None:
        await self.api.update(CERTIFICATESIGNINGREQUESTS, changed, "status")
