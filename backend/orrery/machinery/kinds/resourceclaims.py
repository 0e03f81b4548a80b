"""ResourceClaims: requests for devices, which Pods share or have for themselves."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Document, deep_copy, dig, drop, is_deleting, name_of, put
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation import device_statuses
from orrery.machinery.validation.causes import forbidden, required, same_spec, unchanged
from orrery.machinery.validation.devices import allocation, claim_spec, each
from orrery.machinery.wire import StatusCause
from orrery.machinery.workloads.resource_claims import MAX_CONSUMERS, results_of, share_of, statuses_of
from orrery.machinery.writing.defaults import set_defaults
from orrery.machinery.writing.strategy import ALL_METADATA, Strategy


def _fill_defaults(claim: Document) -> None:
    fill_claim_spec(claim.get("spec") or {})


def fill_claim_spec(spec: Document) -> None:
    """The defaults of a claim: one device of each class."""
    for request in dig(spec, "devices", "requests", default=()):
        for one in (request.get("exactly"), *(request.get("firstAvailable") or ())):
            if one is not None:
                set_defaults(one, allocationMode="ExactCount")
                if one["allocationMode"] == "ExactCount":
                    set_defaults(one, count=1)
                _fill_tolerations(one)


def _fill_tolerations(given: Document) -> None:
    for toleration in given.get("tolerations") or ():
        set_defaults(toleration, operator="Equal")


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    return claim_spec(obj.get("spec") or {}, "spec")


def _validate_status(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """An allocation stays as it is until it is given back."""
    status, path = new.get("status") or {}, "status.reservedFor"
    users, before = status.get("reservedFor") or (), dig(old, "status", "reservedFor", default=())

    def user(one: Mapping[str, Any], at: str) -> list[StatusCause]:
        return [required(f"{at}.{field}") for field in ("resource", "name", "uid") if not one.get(field)]

    causes = each(users, path, MAX_CONSUMERS, user, key="uid") + device_statuses.check(new)
    if users and status.get("allocation") is None:
        causes.append(forbidden(path, "may not be specified when `allocated` is not set"))
    elif is_deleting(new) and any(one not in before for one in users):
        detail = "new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set"
        causes.append(forbidden(path, detail))
    if status.get("allocation") is not None and dig(old, "status", "allocation") is not None:
        causes += unchanged(new, old, "status.allocation")
    elif status.get("allocation") is not None:
        causes += allocation(status["allocation"], "status.allocation", new.get("spec") or {})
    return causes


def state(claim: Mapping[str, Any]) -> str:
    """The STATE column, such as ``pending`` or ``allocated,reserved``."""
    status, words = claim.get("status") or {}, ["deleted"] if is_deleting(claim) else []
    if status.get("allocation") is None:
        return ",".join(words or ["pending"])
    return ",".join([*words, "allocated", *(["reserved"] if status.get("reservedFor") else [])])


def _cells(claim: Mapping[str, Any], now_s: int) -> Cells:
    return [name_of(claim), state(claim), age(claim, now_s)]


class ResourceClaimStrategy(Strategy):
    """A write to the status changes nothing else."""

    kept_by_status = ALL_METADATA

    def prepare_for_status(self, new: Document, old: Document) -> Document:
        """Tolerations get their defaults; reports about devices that are given back go with them."""
        new = super().prepare_for_status(new, old)
        new = {**new, "status": deep_copy(new["status"])}
        for result in results_of(new):
            _fill_tolerations(result)
        freed = {share_of(one) for one in results_of(old)} - {share_of(one) for one in results_of(new)}
        kept = [status for status in statuses_of(new) if share_of(status) not in freed]
        return put(new, "status", "devices", value=kept) if kept else drop(new, "status", "devices")


RESOURCECLAIMS = Resource(
    group="resource.k8s.io",
    version="v1",
    plural="resourceclaims",
    singular="resourceclaim",
    kind="ResourceClaim",
    namespaced=True,
    subresources=(status_of("ResourceClaim"),),
    defaults=_fill_defaults,
    validate=_validate,
    validate_status=_validate_status,
    validate_update=same_spec,
    columns=(NAME, Column("State", "Whether devices are allocated, and reserved for a Pod."), AGE),
    cells=_cells,
    strategy=ResourceClaimStrategy,
)
