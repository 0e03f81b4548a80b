"""ClusterTrustBundles: certificates of authorities that all Pods can mount."""

from __future__ import annotations

import base64
import binascii
import re
from collections.abc import Mapping
from typing import Any

from orrery.machinery.columns import NAME, Cells, Column
from orrery.machinery.fields import readers
from orrery.machinery.objects import dig, name_of
from orrery.machinery.pki import x509
from orrery.machinery.pki.der import Malformed
from orrery.machinery.resource import Resource
from orrery.machinery.strategy import Strategy
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import invalid, too_long, unchanged
from orrery.machinery.wire import StatusCause

_BLOCK = re.compile(r"-----BEGIN ([A-Z0-9 ]+)-----\n(.*?)-----END \1-----", re.DOTALL)
_LARGEST_BYTES = 1024 * 1024


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    name, signer = name_of(obj), str(dig(obj, "spec", "signerName") or "")
    causes = names.signer("spec.signerName", signer) if signer else []
    prefix = signer.replace("/", ":") + ":"
    if signer and not name.startswith(prefix):
        why = f'ClusterTrustBundle for signerName {signer} must be named with prefix {prefix}'
        causes.append(invalid("metadata.name", name, why))
    elif not signer and ":" in name:
        why = 'ClusterTrustBundle without signer name must not have ":" in its name'
        causes.append(invalid("metadata.name", name, why))
    text = str(dig(obj, "spec", "trustBundle") or "")
    if len(text.encode()) > _LARGEST_BYTES:
        return [*causes, too_long("spec.trustBundle", _LARGEST_BYTES)]
    blocks = [(match[1], "".join(match[2].split())) for match in _BLOCK.finditer(text)]
    if not blocks:
        causes.append(invalid("spec.trustBundle", "<value omitted>", "at least one trust anchor must be provided"))
    for index, (kind, _) in enumerate(blocks):
        same = [each for each, block in enumerate(blocks) if block == blocks[index]]
        why = f"entry {index} {problem}" if (problem := _problem(kind, blocks[index][1])) else ""
        if len(same) > 1 and same[0] == index:
            why = why or f"duplicate trust anchor (indices [{' '.join(map(str, same))}])"
        if why:
            causes.append(invalid("spec.trustBundle", "<value omitted>", why))
    return causes


def _problem(kind: str, content: str) -> str:
    """Why a block is no trust anchor."""
    if kind != x509.CERTIFICATE:
        return f"has bad block type: {kind}"
    try:
        found = x509.read_certificate(base64.b64decode(content, validate=True))
    except (binascii.Error, Malformed):
        return "does not parse as X.509"
    return "" if found.is_authority else "does not have the CA bit set"


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    return unchanged(new, old, "spec.signerName")


def _cells(obj: Mapping[str, Any], now_s: int) -> Cells:
    return [name_of(obj), dig(obj, "spec", "signerName", default="")]


def _name(name: str) -> list[str]:
    return [problem for part in name.split(":") for problem in names.subdomain(part)]


class BundleStrategy(Strategy):
    """ClusterTrustBundles need no rules beyond the default ones."""


CLUSTERTRUSTBUNDLES = Resource(
    group="certificates.k8s.io",
    version="v1",
    plural="clustertrustbundles",
    singular="clustertrustbundle",
    kind="ClusterTrustBundle",
    namespaced=False,
    name_rule=_name,
    validate=_validate,
    validate_update=_validate_update,
    columns=(NAME, Column("SignerName", "The signer whose certificates these authorities issue.")),
    cells=_cells,
    selectable_fields=readers("spec.signerName"),
    strategy=BundleStrategy,
)
