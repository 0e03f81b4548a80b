"""PodCertificateRequests: a kubelet asks a signer for the certificate of a Pod (volume source ``podCertificate``)."""

from __future__ import annotations

import base64
import binascii
from collections.abc import Mapping
from typing import Any

from orrery.machinery.columns import NAME, Cells, Column, labels_cell
from orrery.machinery.defaults import part_of, set_defaults
from orrery.machinery.fields import readers
from orrery.machinery.objects import Document, conditions_of, dig, drop, name_of
from orrery.machinery.pki import x509
from orrery.machinery.pki.der import Malformed
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.strategy import ALL_METADATA, Strategy
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import invalid, not_supported, too_long, unchanged
from orrery.machinery.validation.metadata import user_annotations
from orrery.machinery.validation.projected_files import certificate_s
from orrery.machinery.wire import StatusCause

ISSUED, DENIED, FAILED = STATES = ("Issued", "Denied", "Failed")
USUAL_S = 24 * 3600
_LONGEST_UID = 128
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
    try:
        why = "" if request_in(obj).is_valid else "invalid signature"
    except Malformed:
        why = "must be a valid PKCS#10 CSR"
    return [*causes, invalid("spec.stubPKCS10Request", "<omitted>", why)] if why else causes


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    return unchanged(new, old, "spec")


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
)  # fmt: skip


class PodCertificateStrategy(Strategy):
    """A request is answered once."""

    kept_by_status = ALL_METADATA

    def check_status(self, new: Document, old: Document) -> list[StatusCause]:
        causes, conditions = super().check_status(new, old), conditions_of(new)
        for index, one in enumerate(conditions):
            path = f"status.conditions[{index}]"
            if one.get("type") not in STATES:
                causes.append(not_supported(f"{path}.type", one.get("type"), STATES))
            elif index:
                why = 'There may be at most one condition with type "Issued", "Denied", or "Failed"'
                causes.append(invalid(f"{path}.type", one["type"], why))
            if one.get("status") != "True":
                causes.append(not_supported(f"{path}.status", one.get("status"), ["True"]))
        if causes:
            return causes
        status = new.get("status") or {}
        if state_of(old) != "Pending":
            why = "immutable after PodCertificateRequest is issued, denied, or failed"
            return [] if status == old.get("status") else [invalid("status", status, why)]
        if state_of(new) == ISSUED:
            return _issued(new)
        if drop(status, "conditions"):
            why = "non-condition status fields must be empty when denying or failing the PodCertificateRequest"
            return [invalid("status", status, why)]
        return []


def _issued(obj: Mapping[str, Any]) -> list[StatusCause]:
    """Checks a new certificate: it must be for the key in the request."""
    path, chain = "status.certificateChain", str(dig(obj, "status", "certificateChain") or "")
    try:
        leaf = x509.read_certificate(x509.from_pem(x509.CERTIFICATE, chain))
    except Malformed:
        return [invalid(path, chain, "issued certificate chain must contain at least one certificate")]
    if leaf.key != request_in(obj).key:
        return [invalid(path, chain, "leaf certificate was not issued to the requested public key")]
    lifetime_s, longest_s = leaf.not_after_s - leaf.not_before_s, dig(obj, "spec", "maxExpirationSeconds")
    shortest_s, _ = certificate_s(str(dig(obj, "spec", "signerName")))
    if not shortest_s <= lifetime_s <= longest_s:
        return [invalid(path, chain, f"leaf certificate lifetime must be in the range [{shortest_s}, {longest_s}]")]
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
    validate_update=_validate_update,
    selectable_fields=readers("spec.signerName", "spec.podName", "spec.nodeName"),
    columns=_COLUMNS,
    cells=_cells,
    strategy=PodCertificateStrategy,
)
