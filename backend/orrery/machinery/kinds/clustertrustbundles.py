"""ClusterTrustBundles: certificates of authorities that all Pods can mount."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.fields import readers
from orrery.machinery.objects import dig, name_of
from orrery.machinery.pki import x509
from orrery.machinery.pki.der import Malformed
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import NAME, Cells, Column
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import invalid, too_long, unchanged
from orrery.machinery.wire import StatusCause

_LARGEST_BYTES = 1024 * 1024


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    name, signer = name_of(obj), str(dig(obj, "spec", "signerName") or "")
    causes = [invalid("metadata.name", name, why) for why in _name_problems(name, signer)] if name else []
    causes += names.signer("spec.signerName", signer) if signer else []
    text = str(dig(obj, "spec", "trustBundle") or "")
    if len(text.encode()) > _LARGEST_BYTES:
        return [*causes, too_long("spec.trustBundle", _LARGEST_BYTES)]
    return causes + [invalid("spec.trustBundle", "<value omitted>", why) for why in _bundle_problems(text)]


def _name_problems(name: str, signer: str) -> list[str]:
    """The name starts with that of the signer, if there is one."""
    prefix = signer.replace("/", ":") + ":" if signer else ""
    if not name.startswith(prefix):
        return [f"ClusterTrustBundle for signerName {signer} must be named with prefix {prefix}"]
    if not signer and ":" in name:
        return ['ClusterTrustBundle without signer name must not have ":" in its name']
    return names.subdomain(name.removeprefix(prefix))


def _bundle_problems(text: str) -> list[str]:
    blocks = x509.pem_blocks(text)
    if not blocks:
        return ["at least one trust anchor must be provided"]
    places: dict[bytes, list[str]] = {}
    for index, block in enumerate(blocks):
        places.setdefault(block.data, []).append(str(index))
    wrong = [f"entry {index} {why}" for index, block in enumerate(blocks) if (why := _problem(block))]
    return wrong or [f"duplicate trust anchor (indices [{' '.join(same)}])" for same in places.values() if same[1:]]


def _problem(block: x509.PemBlock) -> str:
    """Why a block is no trust anchor."""
    if block.kind != x509.CERTIFICATE:
        return f"has bad block type: {block.kind}"
    if block.has_headers:
        return "has PEM block headers"
    try:
        return "" if x509.read_certificate(block.data).is_authority else "does not have the CA bit set"
    except Malformed:
        return "does not parse as X.509"


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    return unchanged(new, old, "spec.signerName")


def _cells(obj: Mapping[str, Any], now_s: int) -> Cells:
    return [name_of(obj), dig(obj, "spec", "signerName", default="")]


CLUSTERTRUSTBUNDLES = Resource(
    group="certificates.k8s.io",
    version="v1",
    plural="clustertrustbundles",
    singular="clustertrustbundle",
    kind="ClusterTrustBundle",
    namespaced=False,
    name_rule=names.path_segment,
    validate=_validate,
    validate_update=_validate_update,
    columns=(NAME, Column("SignerName", "The signer whose certificates these authorities issue.")),
    cells=_cells,
    selectable_fields=readers("spec.signerName"),
)
