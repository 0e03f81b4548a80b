"""PersistentVolumeClaims."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.encoding.internal_json import difference
from orrery.machinery.kinds.persistentvolumes import ACCESS_MODES, ATTRIBUTES, CLASS, VOLUME_MODE, VolumeStrategy, phase
from orrery.machinery.objects import Document, annotations_of, dig, name_of, with_old
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import AGE, NAME, UNSET, Cells, Column, age
from orrery.machinery.storage.volumes import CLASS_ANNOTATION, access_modes_text, class_of
from orrery.machinery.validation import names, volume_health
from orrery.machinery.validation.causes import IMMUTABLE, by_rule, forbidden, invalid, not_supported
from orrery.machinery.validation.volumes import claim_spec, not_negative
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import fill_claim_spec, part_of, round_amounts, set_defaults

_CLAIM_IMMUTABLE = (
    "spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims"
)
_PROGRESS = (
    "ControllerResizeInProgress", "ControllerResizeInfeasible", "NodeResizeInProgress", "NodeResizeInfeasible",
    "NodeResizePending",
)
_PLAIN_SOURCES = (("", "PersistentVolumeClaim"), ("snapshot.storage.k8s.io", "VolumeSnapshot"))


def _fill_defaults(claim: Document) -> None:
    set_defaults(part_of(claim, "status"), phase="Pending")
    round_amounts(claim["status"], "capacity", "allocatedResources")
    fill_claim_spec(part_of(claim, "spec"))


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    return claim_spec(obj.get("spec") or {}, "spec")


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """The spec is immutable, except that a volume may be named once and a bound claim may request more."""
    fresh, stored = new.get("spec") or {}, old.get("spec") or {}
    causes, bound = _class_annotation(new, old), dig(new, "status", "phase") == "Bound"
    compared = _without_allowed(fresh, stored, bound=bound)
    chosen = fresh.get("storageClassName")
    if stored.get("storageClassName") is None and annotations_of(old).get(CLASS_ANNOTATION, chosen) == chosen:
        compared = with_old(compared, stored, "storageClassName")
    before = stored if stored.get("volumeName") else with_old(stored, fresh, "volumeName")
    if compared != before:
        changes = difference(before, compared, "PersistentVolumeClaimSpec")
        causes.append(forbidden("spec", f"{_CLAIM_IMMUTABLE}\n{changes}"))
    was, now = (dig(spec, "resources", "requests", "storage", default="0") for spec in (stored, fresh))
    real = dig(old, "status", "capacity", "storage", default="0")
    if quantity.compare(now, was) < 0 and quantity.compare(now, real) <= 0:
        detail = "field can not be less than status.capacity"
        causes.append(forbidden("spec.resources.requests.storage", detail))
    if fresh.get("volumeMode") != stored.get("volumeMode"):
        causes.append(invalid("volumeMode", fresh.get("volumeMode"), IMMUTABLE))
    chosen, has = fresh.get("volumeAttributesClassName"), dig(old, "status", "currentVolumeAttributesClassName")
    if has is not None and not chosen and stored.get("volumeAttributesClassName") != chosen:
        value = "nil" if chosen is None else "empty string"
        detail = f"update to {value} is forbidden when status.currentVolumeAttributesClassName is not nil"
        causes.append(forbidden("spec.volumeAttributesClassName", detail))
    return causes


def _validate_status(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """How large the volume is, and how far its growth has come."""
    status, causes = new.get("status") or {}, list[StatusCause]()
    for name, amount in (status.get("capacity") or {}).items():
        causes += not_negative(f"status.capacity[{name}]", amount)
    causes += volume_health.conditions(status.get("healthStatus") or {}, "status.healthStatus")
    for name, progress in (status.get("allocatedResourceStatuses") or {}).items():
        field = "status.allocatedResourceStatuses"
        causes += _resource(name, field)
        causes += [] if progress in _PROGRESS else [not_supported(field, name, _PROGRESS)]
    for name, amount in (status.get("allocatedResources") or {}).items():
        field = "status.allocatedResources"
        causes += _resource(name, field) or not_negative(f"{field}[{name}]", amount)
    return causes


def _resource(name: str, field: str) -> list[StatusCause]:
    """``storage``, or one of a driver."""
    problems = by_rule(field, name, names.qualified)
    own = "/" not in name or "kubernetes.io/" in name
    return problems or ([not_supported(field, name, ("storage",))] if own and name != "storage" else [])


def _class_annotation(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """The older form of ``storageClassName`` never changes."""
    name, before = (annotations_of(obj).get(CLASS_ANNOTATION, "") for obj in (new, old))
    moved = dig(old, "spec", "storageClassName") is None and dig(new, "spec", "storageClassName") == before
    if name == before or (moved and CLASS_ANNOTATION in annotations_of(old).keys() - annotations_of(new).keys()):
        return []
    return [invalid(f"metadata.annotations.{CLASS_ANNOTATION}", name, IMMUTABLE)]


def _without_allowed(new: Mapping[str, Any], old: Mapping[str, Any], *, bound: bool) -> dict[str, Any]:
    """The new spec with the old values of what may change."""
    kept = dict(new)
    if bound:
        kept = with_old(kept, old, "volumeAttributesClassName")
    if bound and dig(new, "resources", "requests"):
        amounts = [dig(spec, "resources", "requests", default={}) for spec in (new, old)]
        kept["resources"] = {**(new.get("resources") or {}), "requests": with_old(*amounts, "storage")}
    return kept


def _cells(claim: Mapping[str, Any], now_s: int) -> Cells:
    spec, status = claim.get("spec") or {}, claim.get("status") or {}
    bound = bool(spec.get("volumeName"))
    return [
        name_of(claim), phase(claim), spec.get("volumeName", ""),
        dig(status, "capacity", "storage", default="0") if bound else "",
        access_modes_text(status.get("accessModes")) if bound else "",
        class_of(claim), spec.get("volumeAttributesClassName") or UNSET, age(claim, now_s),
        spec.get("volumeMode") or UNSET,
    ]


_COLUMNS = (
    NAME,
    Column("Status", "Whether it is bound to a volume."),
    Column("Volume", "The volume that it is bound to."),
    Column("Capacity", "The size of the volume."),
    ACCESS_MODES,
    CLASS,
    ATTRIBUTES,
    AGE,
    VOLUME_MODE,
)


class ClaimStrategy(VolumeStrategy):
    """Claims. ``dataSource`` and its newer form ``dataSourceRef`` say the same."""

    def prepare_for_create(self, obj: Document) -> Document:
        return _with_sources(super().prepare_for_create(obj))

    def prepare_for_update(self, new: Document, old: Document) -> Document:
        return _with_sources(super().prepare_for_update(new, old), old)


def _with_sources(claim: Document, old: Document | None = None) -> Document:
    """Each form is completed from the other. A new claim loses a source of another namespace, since that feature is off
    by default, and what only the older form names if it is neither a claim nor a snapshot."""
    spec = claim.get("spec") or {}
    plain, source = spec.get("dataSource"), spec.get("dataSourceRef")
    if source is not None and source.get("namespace") and dig(old, "spec", "dataSourceRef") is None:
        source = None
    if plain is not None and source is None and dig(old, "spec", "dataSource") is None:
        plain = plain if (plain.get("apiGroup") or "", plain.get("kind")) in _PLAIN_SOURCES else None
    if plain is None and source is not None and not source.get("namespace"):
        plain = source
    both = {"dataSource": plain, "dataSourceRef": plain if source is None else source}
    if all(spec.get(field) == value for field, value in both.items()):
        return claim
    kept = {field: value for field, value in spec.items() if field not in both}
    return {**claim, "spec": kept | {field: value for field, value in both.items() if value is not None}}


PERSISTENTVOLUMECLAIMS = Resource(
    group="",
    version="v1",
    plural="persistentvolumeclaims",
    singular="persistentvolumeclaim",
    kind="PersistentVolumeClaim",
    namespaced=True,
    short_names=("pvc",),
    subresources=(status_of("PersistentVolumeClaim"),),
    defaults=_fill_defaults,
    validate=_validate,
    validate_update=_validate_update,
    validate_status=_validate_status,
    columns=_COLUMNS,
    cells=_cells,
    strategy=ClaimStrategy,
)
