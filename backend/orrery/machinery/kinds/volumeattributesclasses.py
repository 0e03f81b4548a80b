"""VolumeAttributesClasses: settings of volumes that a CSI driver can change later."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.kinds.storageclasses import driver, parameters
from orrery.machinery.objects import name_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation.causes import forbidden, required
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import Strategy


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    given = obj.get("parameters") or {}
    causes = driver("driverName", obj.get("driverName") or "") + parameters(given)
    return causes if given else [*causes, required("parameters", "must contain at least one key/value pair")]


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    return [
        forbidden(field, f"updates to {field} are forbidden.")
        for field in ("driverName", "parameters") if (new.get(field) or None) != (old.get(field) or None)
    ]


def _cells(obj: Mapping[str, Any], now_s: int) -> Cells:
    return [name_of(obj), obj.get("driverName", ""), age(obj, now_s)]


class AttributesStrategy(Strategy):
    """A deletion returns the deleted object; forbidden changes are reported before other errors."""

    returns_deleted = True
    changes_first = True


VOLUMEATTRIBUTESCLASSES = Resource(
    group="storage.k8s.io",
    version="v1",
    plural="volumeattributesclasses",
    singular="volumeattributesclass",
    kind="VolumeAttributesClass",
    namespaced=False,
    short_names=("vac",),
    validate=_validate,
    validate_update=_validate_update,
    columns=(NAME, Column("DriverName", "The CSI driver that knows the parameters."), AGE),
    cells=_cells,
    strategy=AttributesStrategy,
)
