"""IPAddresses: which cluster address belongs to which Service. The API server writes them together with the Service."""

from __future__ import annotations

import hashlib
import ipaddress
from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Document, dig, meta, name_of, namespace_of, uid_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import NAME, NONE, Cells, Column
from orrery.machinery.validation import addresses, names
from orrery.machinery.validation.causes import named, required, unchanged
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import Strategy


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    reference = dig(obj, "spec", "parentRef")
    if reference is None:
        return [required("spec.parentRef")]
    causes: list[StatusCause] = []
    for field, rule in (("group", names.subdomain), ("resource", names.path_segment), ("name", names.path_segment),
                        ("namespace", names.path_segment)):
        value, path = reference.get(field) or "", f"spec.parentRef.{field}"
        if value or field in ("resource", "name"):
            causes += named(path, value, rule)
    return causes


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    return unchanged(new, old, "spec.parentRef")


def parent_of(obj: Mapping[str, Any]) -> str:
    """The address's ``parentRef`` as text: ``services/default/web``."""
    reference = dig(obj, "spec", "parentRef", default={})
    kind = ".".join(reference[field].lower() for field in ("resource", "group") if reference.get(field))
    parts = [kind, reference.get("namespace"), reference.get("name")]
    return "/".join(str(part) for part in parts if part)


def _cells(obj: Mapping[str, Any], now_s: int) -> Cells:
    return [name_of(obj), parent_of(obj) or NONE]


def address_of(service: Mapping[str, Any], address: str) -> Document:
    """The IPAddress of a Service."""
    digest = hashlib.sha256(f"{uid_of(service)} {address}".encode()).hexdigest()
    family = f"IPv{ipaddress.ip_address(address).version}"
    parent = {"resource": "services", "namespace": namespace_of(service), "name": name_of(service)}
    return {
        "kind": "IPAddress", "apiVersion": "networking.k8s.io/v1",
        "metadata": {
            "name": address, "uid": f"{digest[:8]}-{digest[8:12]}-4{digest[13:16]}-8{digest[17:20]}-{digest[20:32]}",
            "creationTimestamp": meta(service).get("creationTimestamp"),
            "labels": {"ipaddress.kubernetes.io/ip-family": family,
                       "ipaddress.kubernetes.io/managed-by": "ipallocator.k8s.io"},
        },
        "spec": {"parentRef": parent},
    }


class AddressStrategy(Strategy):
    """A change of the spec raises the generation."""

    generation_of = ("spec",)


IPADDRESSES = Resource(
    group="networking.k8s.io",
    version="v1",
    plural="ipaddresses",
    singular="ipaddress",
    kind="IPAddress",
    namespaced=False,
    short_names=("ip",),
    name_rule=addresses.canonical_address,
    validate=_validate,
    validate_update=_validate_update,
    columns=(NAME, Column("ParentRef", "The object that has the address.")),
    cells=_cells,
    strategy=AddressStrategy,
)
