"""CertificateSigningRequests: somebody asks a signer for a certificate, somebody else approves it."""

from __future__ import annotations

import base64
import binascii
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from orrery.machinery.fields import readers
from orrery.machinery.objects import Document, conditions_of, dig, name_of
from orrery.machinery.pki import x509
from orrery.machinery.pki.der import Malformed
from orrery.machinery.resource import Resource, Subresource, status_of
from orrery.machinery.serving.columns import AGE, NAME, NONE, Cells, Column, age
from orrery.machinery.time import human_duration
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import duplicate, forbidden, invalid, not_supported, required
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import Strategy

APPROVED, DENIED, FAILED = "Approved", "Denied", "Failed"
CLIENT = "kubernetes.io/kube-apiserver-client"
KUBELET_CLIENT = "kubernetes.io/kube-apiserver-client-kubelet"
KUBELET_SERVING = "kubernetes.io/kubelet-serving"
LEGACY = "kubernetes.io/legacy-unknown"
SHORTEST_S = 600
_FIXED = ("request", "signerName", "usages", "expirationSeconds", "username", "uid", "groups", "extra")
USAGES = (
    "signing", "digital signature", "content commitment", "key encipherment", "key agreement", "data encipherment",
    "cert sign", "crl sign", "encipher only", "decipher only", "any", "server auth", "client auth", "code signing",
    "email protection", "s/mime", "ipsec end system", "ipsec tunnel", "ipsec user", "timestamping", "ocsp signing",
    "microsoft sgc", "netscape sgc",
)


def request_of(obj: Mapping[str, Any]) -> x509.CertificateRequest:
    """The request that an object carries. Raises Malformed."""
    try:
        text = base64.b64decode(str(dig(obj, "spec", "request") or "")).decode("ascii", "replace")
    except binascii.Error:
        text = ""
    return x509.read_request(x509.from_pem(x509.REQUEST, text))


def has_condition(obj: Mapping[str, Any], kind: str) -> bool:
    """Whether the request has been approved, denied, or could not be signed."""
    return any(condition.get("type") == kind for condition in conditions_of(obj))


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    causes: list[StatusCause] = []
    try:
        why = request_of(obj).problem
    except Malformed as error:
        why = str(error)
    if why:
        causes.append(invalid("spec.request", spec.get("request", ""), why))
    usages = spec.get("usages") or ()
    if not usages:
        causes.append(required("spec.usages"))
    for index, usage in enumerate(usages):
        if usage not in USAGES:
            causes.append(not_supported(f"spec.usages[{index}]", usage, sorted(USAGES)))
    causes += [
        duplicate(f"spec.usages[{index}]", usage) for index, usage in enumerate(usages) if usage in usages[:index]
    ]
    causes += _signer(str(spec.get("signerName") or ""))
    lifetime_s = spec.get("expirationSeconds")
    if lifetime_s is not None and lifetime_s < SHORTEST_S:
        why = "may not specify a duration less than 600 seconds (10 minutes)"
        causes.append(invalid("spec.expirationSeconds", lifetime_s, why))
    return causes + _conditions(conditions_of(obj)) + _issued(str(dig(obj, "status", "certificate") or ""))


def _issued(certificate: str) -> list[StatusCause]:
    """Checks what the signer has written."""
    why = _chain_problem(base64.b64decode(certificate).decode("ascii", "replace")) if certificate else ""
    return [invalid("status.certificate", "<certificate data>", why)] if why else []


def _chain_problem(text: str) -> str:
    blocks = x509.pem_blocks(text)
    for block in blocks:
        if block.kind != x509.CERTIFICATE:
            return f'only CERTIFICATE PEM blocks are allowed, found "{block.kind}"'
        if block.has_headers:
            return "no PEM block headers are permitted"
        if not block.data:
            return "found CERTIFICATE PEM block containing 0 certificates"
        try:
            x509.read_certificate(block.data)
        except Malformed as error:
            return str(error)
    return "" if blocks else "must contain at least one CERTIFICATE PEM block"


def _conditions(conditions: Sequence[Mapping[str, Any]]) -> list[StatusCause]:
    causes: list[StatusCause] = []
    seen: list[str] = []
    for index, condition in enumerate(conditions):
        path, kind, status = f"status.conditions[{index}]", condition.get("type", ""), condition.get("status", "")
        allowed = ("True",) if kind in (APPROVED, DENIED, FAILED) else ("False", "True", "Unknown")
        if not kind:
            causes.append(required(f"{path}.type"))
        if not status:
            causes.append(required(f"{path}.status"))
        elif status not in allowed:
            causes.append(not_supported(f"{path}.status", status, allowed))
        if kind in (APPROVED, DENIED) and {APPROVED: DENIED, DENIED: APPROVED}[kind] in seen:
            causes.append(invalid("status.conditions", kind, "Approved and Denied conditions are mutually exclusive"))
        if kind in seen:
            causes.append(duplicate(f"{path}.type", kind))
        seen.append(kind)
    return causes


def _signer(name: str) -> list[StatusCause]:
    if name == LEGACY:
        return [invalid("spec.signerName", name, "the legacy signerName is not allowed via this API version")]
    return names.signer("spec.signerName", name)


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    return [
        forbidden("status.conditions", f'updates may not remove a condition of type "{kind}"')
        for kind in (APPROVED, DENIED, FAILED) if has_condition(old, kind) and not has_condition(new, kind)
    ]


def _validate_status(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """The signer writes a certificate once; only ``approval`` can approve or deny."""
    certificates = [str(dig(obj, "status", "certificate") or "") for obj in (new, old)]
    causes = _conditions(conditions_of(new)) + _issued(certificates[0]) + _validate_update(new, old)
    for kind in (APPROVED, DENIED):
        if has_condition(new, kind) and not has_condition(old, kind):
            causes.append(forbidden("status.conditions", f'updates may not add a condition of type "{kind}"'))
    if certificates[1] and certificates[0] != certificates[1]:
        causes.append(forbidden("status.certificate", "updates may not modify existing certificate content"))
    return causes


def condition_text(obj: Mapping[str, Any]) -> str:
    """The CONDITION column, such as ``Pending`` or ``Approved,Issued``."""
    words = [next((kind for kind in (DENIED, APPROVED) if has_condition(obj, kind)), "Pending")]
    words += [FAILED] if has_condition(obj, FAILED) else []
    return ",".join([*words, *(["Issued"] if dig(obj, "status", "certificate") else [])])


def _cells(obj: Mapping[str, Any], now_s: int) -> Cells:
    spec = obj.get("spec") or {}
    lifetime_s = spec.get("expirationSeconds")
    wanted = NONE if lifetime_s is None else human_duration(lifetime_s * 10**9)
    return [
        name_of(obj), age(obj, now_s), spec.get("signerName") or NONE, spec.get("username", ""), wanted,
        condition_text(obj),
    ]


_COLUMNS = (
    NAME, AGE,
    Column("SignerName", "The signer that is asked for the certificate."),
    Column("Requestor", "The user who asks."),
    Column("RequestedDuration", "For how long the certificate should be valid."),
    Column("Condition", "Whether the request was approved, and the certificate issued."),
)


class RequestStrategy(Strategy):
    """Requests: they record who created them, and never change."""

    def with_creator(self, obj: Document, user: Mapping[str, Any]) -> Document:
        spec = {key: value for key, value in (obj.get("spec") or {}).items() if key in _FIXED[:4]}
        return {**obj, "spec": {**spec, **user}}

    def with_times(self, new: Document, old: Document | None, now: Callable[[], str]) -> Document:
        """A condition without times gets the current one, or the last transition that is stored."""
        if not conditions_of(new):
            return new
        stored = {(one.get("type"), one.get("status")): one for one in conditions_of(old or {})}
        conditions = []
        for one in conditions_of(new):
            since = one.get("lastTransitionTime")
            since = since or stored.get((one.get("type"), one.get("status")), {}).get("lastTransitionTime") or now()
            updated = one.get("lastUpdateTime") or now()
            conditions.append({**one, "lastUpdateTime": updated, "lastTransitionTime": since})
        return {**new, "status": {**new["status"], "conditions": conditions}}

    def prepare_for_update(self, new: Document, old: Document) -> Document:
        return {**super().prepare_for_update(new, old), "spec": old["spec"]}

    def prepare_for(self, part: str, new: Document, old: Document) -> Document:
        """Of a write to ``approval``, only the conditions."""
        if part != "approval":
            return super().prepare_for(part, new, old)
        status = {**(old.get("status") or {}), "conditions": conditions_of(new)}
        return {**old, "metadata": new["metadata"], "status": status}

    def prepare_for_status(self, new: Document, old: Document) -> Document:
        """A decision stays as it is."""
        decided = {one["type"]: one for one in conditions_of(old) if one["type"] in (APPROVED, DENIED)}
        made = super().prepare_for_status(new, old)
        conditions = [decided.get(one.get("type", ""), one) for one in conditions_of(new)]
        return {**made, "status": {**made["status"], **({"conditions": conditions} if conditions else {})}}


CERTIFICATESIGNINGREQUESTS = Resource(
    group="certificates.k8s.io",
    version="v1",
    plural="certificatesigningrequests",
    singular="certificatesigningrequest",
    kind="CertificateSigningRequest",
    namespaced=False,
    short_names=("csr",),
    subresources=(
        Subresource("approval", "CertificateSigningRequest", ("get", "patch", "update")),
        status_of("CertificateSigningRequest"),
    ),
    name_rule=names.path_segment,
    validate=_validate,
    validate_status=_validate_status,
    validate_update=_validate_update,
    selectable_fields=readers("spec.signerName"),
    columns=_COLUMNS,
    cells=_cells,
    strategy=RequestStrategy,
)
