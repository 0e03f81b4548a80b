"""Checks that volumes and claims share (``pkg/apis/core/validation``)."""

from __future__ import annotations

from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import Object, dig
from orrery.machinery.validation import names, placement
from orrery.machinery.validation.causes import by_rule, forbidden, invalid, not_supported, required
from orrery.machinery.wire import StatusCause

ACCESS_MODES = ("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce", "ReadWriteOncePod")
VOLUME_MODES = ("Block", "Filesystem")


def access_modes(spec: Object, path: str) -> list[StatusCause]:
    """The modes themselves; that there are any is another rule."""
    modes = spec.get("accessModes") or ()
    causes = [not_supported(f"{path}.accessModes", mode, ACCESS_MODES) for mode in modes if mode not in ACCESS_MODES]
    if "ReadWriteOncePod" in modes and any(mode in ACCESS_MODES and mode != "ReadWriteOncePod" for mode in modes):
        causes.append(forbidden(f"{path}.accessModes", "may not use ReadWriteOncePod with other access modes"))
    return causes


def positive(field: str, amount: Any) -> list[StatusCause]:
    """Reports a quantity that is not greater than zero."""
    shown = quantity.canonical(amount)
    return [] if quantity.nano(amount) > 0 else [invalid(field, shown, "must be greater than zero")]


def not_negative(field: str, amount: Any) -> list[StatusCause]:
    """An amount that could be one."""
    whole = quantity.nano(amount) // 10**9
    return [invalid(field, whole, "must be a valid resource quantity")] if whole < 0 else []


def class_name(spec: Object, path: str, field: str = "storageClassName") -> list[StatusCause]:
    """The name of a StorageClass or VolumeAttributesClass; an empty one means none."""
    return by_rule(f"{path}.{field}", spec[field], names.subdomain) if spec.get(field) else []


def volume_mode(spec: Object, path: str) -> list[StatusCause]:
    """Validates ``volumeMode``."""
    mode = spec.get("volumeMode")
    return [not_supported(f"{path}.volumeMode", mode, VOLUME_MODES)] if mode not in (None, *VOLUME_MODES) else []


def claim_spec(spec: Object, path: str) -> list[StatusCause]:
    """The spec of a claim, or of a template for one."""
    detail = "at least 1 access mode is required"
    causes = [] if spec.get("accessModes") else [required(f"{path}.accessModes", detail)]
    causes += placement.label_selector(spec.get("selector"), f"{path}.selector") + access_modes(spec, path)
    amount, field = dig(spec, "resources", "requests", "storage"), f"{path}.resources[storage]"
    causes += [required(field)] if amount is None else positive(field, amount)
    causes += class_name(spec, path) + volume_mode(spec, path)
    for kind in ("dataSource", "dataSourceRef"):
        causes += [] if spec.get(kind) is None else _data_source(spec[kind], f"{path}.{kind}")
    old, new = spec.get("dataSource"), spec.get("dataSourceRef")
    if old is not None and new is not None:
        if new.get("namespace"):
            causes.append(invalid(path, {}, "may not be specified when dataSourceRef.namespace is specified"))
        elif any(old.get(part) != new.get(part) for part in ("apiGroup", "kind", "name")):
            causes.append(invalid(path, {}, "must match dataSourceRef"))
    return causes + class_name(spec, path, "volumeAttributesClassName")


def _data_source(source: Object, path: str) -> list[StatusCause]:
    """What a new volume is filled from."""
    causes = [required(f"{path}.{part}") for part in ("name", "kind") if not source.get(part)]
    group = source.get("apiGroup")
    if group:
        causes += by_rule(f"{path}.apiGroup", group, names.subdomain)
    elif source.get("kind") != "PersistentVolumeClaim":
        detail = "must be 'PersistentVolumeClaim' when referencing the default apiGroup"
        causes.append(invalid(path, source.get("kind", ""), detail))
    return causes + (by_rule(f"{path}.namespace", source["namespace"], names.label) if source.get("namespace") else [])
