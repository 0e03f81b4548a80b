"""ServiceCIDRs: the networks from which Services get their addresses."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Document, dig, meta, name_of
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation import addresses
from orrery.machinery.validation.causes import IMMUTABLE, by_rule, invalid, required
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import ALL_METADATA, Strategy


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    cidrs = dig(obj, "spec", "cidrs", default=())
    if not cidrs:
        return [required("spec.cidrs", "at least one CIDR required")]
    if len(cidrs) > 2:
        return [invalid("spec.cidrs", {"CIDRs": cidrs}, "may only hold up to 2 values")]
    causes: list[StatusCause] = []
    for index, cidr in enumerate(cidrs):
        causes += by_rule(f"spec.cidrs[{index}]", cidr, addresses.canonical_network)
    if not causes and len({":" in cidr for cidr in cidrs}) < len(cidrs):
        why = "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64"
        causes.append(invalid("spec.cidrs", cidrs, why))
    return causes


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """A network of the other IP family can be added; nothing else changes."""
    cidrs, stored = (dig(obj, "spec", "cidrs", default=()) for obj in (new, old))
    if len(cidrs) != len(stored) and (len(stored), len(cidrs)) != (1, 2):
        return [invalid("spec.cidrs", cidrs, IMMUTABLE)]
    return [
        invalid(f"spec.cidrs[{index}]", cidr, IMMUTABLE)
        for index, (cidr, before) in enumerate(zip(cidrs, stored, strict=False)) if cidr != before
    ]


def _cells(obj: Mapping[str, Any], now_s: int) -> Cells:
    return [name_of(obj), ",".join(dig(obj, "spec", "cidrs", default=())), age(obj, now_s)]


class CidrStrategy(Strategy):
    """ServiceCIDRs, which are ready as soon as they exist: the API servers read them from their watch cache."""

    generation_of = ("spec",)
    kept_by_status = ALL_METADATA

    def initial_status(self, obj: Document) -> Document:
        ready = {
            "type": "Ready", "status": "True", "reason": "", "message": "Kubernetes Service CIDR is ready",
            "lastTransitionTime": meta(obj).get("creationTimestamp"),
        }
        return {**obj, "status": {"conditions": [ready]}}

    def with_identity(self, obj: Document) -> Document:
        return self.initial_status(obj)


SERVICECIDRS = Resource(
    group="networking.k8s.io",
    version="v1",
    plural="servicecidrs",
    singular="servicecidr",
    kind="ServiceCIDR",
    namespaced=False,
    subresources=(status_of("ServiceCIDR"),),
    validate=_validate,
    validate_update=_validate_update,
    columns=(NAME, Column("CIDRs", "The networks."), AGE),
    cells=_cells,
    strategy=CidrStrategy,
)
