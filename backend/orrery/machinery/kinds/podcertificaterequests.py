"""PodCertificateRequests: a kubelet asks a signer for the certificate of a Pod (volume source ``podCertificate``)."""

from __future__ import annotations

import base64
import binascii
from collections.abc import Mapping
from typing import Any

from orrery.machinery.fields import readers
from orrery.machinery.objects import Document, conditions_of, dig, drop, name_of
from orrery.machinery.pki import x509
from orrery.machinery.pki.der import Malformed
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import NAME, Cells, Column, labels_cell
from orrery.machinery.time import parse_time
from orrery.machinery.validation import names, statuses
from orrery.machinery.validation.causes import (
    bare_invalid,
    by_rule,
    invalid,
    not_supported,
    required,
    same_spec,
    too_long,
)
from orrery.machinery.validation.metadata import user_annotations
from orrery.machinery.validation.projected_files import certificate_s
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import part_of, set_defaults
from orrery.machinery.writing.strategy import ALL_METADATA, Strategy

ISSUED, DENIED, FAILED = STATES = ("Issued", "Denied", "Failed")
USUAL_S = 24 * 3600
_LONGEST_UID, _LARGEST_STUB_BYTES, _LARGEST_CHAIN_BYTES = 128, 10 * 1024, 100 * 1024
_CHAIN, _NS = "status.certificateChain", 10**9
_TIMES = {
    "notBefore": "must be present and consistent with the issued certificate",
    "notAfter": "must be present and consistent with the issued certificate",
    "beginRefreshAt": "must be present and in the range [notbefore+10min, notafter-10min]",
}
_NAMED = (("podName", "podUID"), ("serviceAccountName", "serviceAccountUID"), ("nodeName", "nodeUID"))


def state_of(obj: Mapping[str, Any]) -> str:
    """``Pending``, or how the request has ended."""
    return next((one["type"] for one in conditions_of(obj) if one.get("type") in STATES), "Pending")


def request_in(obj: Mapping[str, Any]) -> x509.CertificateRequest:
    """The request that the kubelet has signed. Raises Malformed."""
    try:
        return x509.read_request(base64.b64decode(str(dig(obj, "spec", "stubPKCS10Request") or "")))
    except binascii.Error as error:
        raise Malformed(str(error)) from None


def _defaults(obj: Document) -> None:
    set_defaults(part_of(obj, "spec"), maxExpirationSeconds=USUAL_S)


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    signer = str(spec.get("signerName") or "")
    causes = names.signer("spec.signerName", signer)
    for name, uid in _NAMED:
        value, identifier = str(spec.get(name) or ""), str(spec.get(uid) or "")
        causes += [invalid(f"spec.{name}", value, problem) for problem in names.subdomain(value)]
        if not identifier:
            causes.append(invalid(f"spec.{uid}", identifier, "must not be empty"))
        elif len(identifier) > _LONGEST_UID:
            causes.append(too_long(f"spec.{uid}", _LONGEST_UID))
    shortest_s, longest_s = certificate_s(signer)
    lifetime_s = spec.get("maxExpirationSeconds")
    if not shortest_s <= (lifetime_s or 0) <= longest_s:
        detail = f"must be in the range [{shortest_s}, {longest_s}]"
        causes.append(invalid("spec.maxExpirationSeconds", lifetime_s, detail))
    causes += user_annotations(spec.get("unverifiedUserAnnotations") or {}, "spec.unverifiedUserAnnotations")
    return causes + _stub(obj)


def _stub(obj: Mapping[str, Any]) -> list[StatusCause]:
    """The signed request with the Pod's key."""
    path, given = "spec.stubPKCS10Request", dig(obj, "spec", "stubPKCS10Request")
    if not given:
        why = "exactly one of (stubPKCS10Request) or (pkixPublicKey, proofOfPossession) must be set"
        return [bare_invalid("spec", why)]
    if len(base64.b64decode(given)) > _LARGEST_STUB_BYTES:
        return [too_long(path, _LARGEST_STUB_BYTES)]
    try:
        request = request_in(obj)
        kind = x509.key_type(request.key)
        if kind == x509.RSA and (bits := x509.modulus_bits(request.key)) not in (3072, 4096):
            return [invalid(path, f"{bits}-bit modulus", "RSA keys must have modulus size 3072 or 4096")]
    except (IndexError, Malformed):
        return [bare_invalid(path, "must be a valid PKCS#10 CSR")]
    if not kind:
        return [bare_invalid(path, "unknown public key type; supported types are Ed25519, ECDSA, and RSA")]
    return [] if request.is_valid else [bare_invalid(path, "invalid signature")]


def _cells(obj: Mapping[str, Any], now_s: int) -> Cells:
    spec = obj.get("spec") or {}
    fields = ("podName", "serviceAccountName", "nodeName", "signerName")
    notes = labels_cell(spec.get("unverifiedUserAnnotations"))
    return [name_of(obj), *(spec.get(field, "") for field in fields), state_of(obj), notes]


_COLUMNS = (
    NAME,
    Column("PodName", "The Pod that gets the certificate."),
    Column("ServiceAccountName", "The ServiceAccount of the Pod."),
    Column("NodeName", "The node of the Pod."),
    Column("SignerName", "The signer that is asked."),
    Column("State", "Is the request Pending, Issued, Denied, or Failed?"),
    Column("UnverifiedUserAnnotations", "What the author of the Pod tells the signer.", priority=1),
)


class PodCertificateStrategy(Strategy):
    """A request is answered once."""

    kept_by_status = ALL_METADATA

    def check_status(self, new: Document, old: Document) -> list[StatusCause]:
        causes = super().check_status(new, old) or _conditions(new) + statuses.common_conditions(new, old)
        status, state = new.get("status") or {}, state_of(new)
        if causes or status == (old.get("status") or {}):
            return causes
        if state_of(old) != "Pending":
            why = "immutable after PodCertificateRequest is issued, denied, or failed"
        elif state == ISSUED:
            return _issued(new)
        elif state == "Pending":
            why = 'status is immutable unless transitioning to "Issued", "Denied", or "Failed"'
        elif drop(status, "conditions"):
            why = "non-condition status fields must be empty when denying or failing the PodCertificateRequest"
        else:
            return []
        return [bare_invalid("status", why)]


def _conditions(obj: Mapping[str, Any]) -> list[StatusCause]:
    causes, known = list[StatusCause](), 0
    for index, one in enumerate(conditions_of(obj)):
        path = f"status.conditions.[{index}]"  # with a dot, as in Kubernetes
        if one.get("type") not in STATES:
            causes.append(not_supported(f"{path}.type", one.get("type", ""), STATES))
            continue
        known += 1
        if known > 1:
            why = 'There may be at most one condition with type "Issued", "Denied", or "Failed"'
            causes.append(invalid(f"{path}.type", one["type"], why))
        if one.get("status") != "True":
            causes.append(not_supported(f"{path}.status", one.get("status", ""), ["True"]))
    return causes


def _issued(obj: Mapping[str, Any]) -> list[StatusCause]:
    """Checks a new chain of certificates: the first must be for the key in the request."""
    chain = str(dig(obj, "status", "certificateChain") or "")
    if len(chain.encode()) > _LARGEST_CHAIN_BYTES:
        return [too_long(_CHAIN, _LARGEST_CHAIN_BYTES)]
    found: list[x509.X509Certificate] = []
    for block in x509.pem_blocks(chain):
        if block.kind != x509.CERTIFICATE:
            return [invalid(_CHAIN, chain, "issued certificate chain must consist entirely of CERTIFICATE PEM blocks")]
        try:
            found.append(x509.read_certificate(block.data))
        except Malformed:
            which = "intermediate" if found else "leaf"
            return [invalid(_CHAIN, chain, f"{which} certificate does not parse as valid X.509")]
    if not found:
        return [invalid(_CHAIN, chain, "issued certificate chain must contain at least one certificate")]
    causes = [cause for name in found[0].subject.dns_names for cause in by_rule(_CHAIN, name, _dns_name)]
    if found[0].key != request_in(obj).key:
        return [*causes, invalid(_CHAIN, chain, "leaf certificate was not issued to the requested public key")]
    causes += [required(f"status.{field}", why) for field, why in _TIMES.items() if field not in obj["status"]]
    return causes or _times(obj, found[0])


def _dns_name(name: str) -> list[str]:
    checks = (
        (not name, "leaf certificate should not contain empty DNSName"),
        (".." in name, "leaf certificate's DNSName should not contain '..'"),
        (name != name.strip("."), "leaf certificate's DNSName should not start or end with '.'"),
    )
    return [why for wrong, why in checks if wrong]


def _times(obj: Mapping[str, Any], leaf: x509.X509Certificate) -> list[StatusCause]:
    """The first thing that is wrong with the times of a certificate."""
    start_s, end_s, refresh_s = (parse_time(obj["status"][field]) // _NS for field in _TIMES)
    lifetime_s, longest_s = leaf.not_after_s - leaf.not_before_s, obj["spec"]["maxExpirationSeconds"]
    shown = {**obj["status"], "certificateChain": lifetime_s * _NS}
    lifetime, encoded = "leaf certificate lifetime must be", "time encoded in the leaf certificate"
    for wrong, field, why in (
        (start_s != leaf.not_before_s, "notBefore", f"must be set to the NotBefore {encoded}"),
        (end_s != leaf.not_after_s, "notAfter", f"must be set to the NotAfter {encoded}"),
        (lifetime_s < 3600, "certificateChain", f"{lifetime} >= 1 hour"),
        (lifetime_s > longest_s, "certificateChain", f"{lifetime} <= spec.maxExpirationSeconds ({longest_s})"),
        (refresh_s < start_s + 600, "beginRefreshAt", "must be at least 10 minutes after status.notBefore"),
        (refresh_s > end_s - 600, "beginRefreshAt", "must be at least 10 minutes before status.notAfter"),
    ):
        if wrong:
            return [invalid(f"status.{field}", shown[field], why)]
    return []


PODCERTIFICATEREQUESTS = Resource(
    group="certificates.k8s.io",
    version="v1",
    plural="podcertificaterequests",
    singular="podcertificaterequest",
    kind="PodCertificateRequest",
    namespaced=True,
    subresources=(status_of("PodCertificateRequest"),),
    defaults=_defaults,
    validate=_validate,
    validate_update=same_spec,
    selectable_fields=readers("spec.signerName", "spec.podName", "spec.nodeName"),
    columns=_COLUMNS,
    cells=_cells,
    strategy=PodCertificateStrategy,
)
