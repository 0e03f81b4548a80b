"""ControllerRevisions: the earlier templates of a DaemonSet."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import controller_of, name_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, NONE, Cells, Column, age
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import required, unchanged
from orrery.machinery.wire import StatusCause


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    return names.at_least("revision", obj.get("revision"))


def _validate_new(obj: Mapping[str, Any]) -> list[StatusCause]:
    """The data is an object."""
    data = obj.get("data")
    if isinstance(data, Mapping):
        return []
    return [required("data", "data is mandatory" if data is None else "data must be a valid JSON object")]


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    return unchanged(new, old, "data")


def _cells(revision: Mapping[str, Any], now_s: int) -> Cells:
    owner = controller_of(revision)
    named = NONE
    if owner is not None:
        group = str(owner.get("apiVersion", "")).rpartition("/")[0]
        named = f"{str(owner['kind']).lower()}{'.' if group else ''}{group}/{owner['name']}"
    return [name_of(revision), named, revision.get("revision", 0), age(revision, now_s)]


_COLUMNS = (
    NAME,
    Column("Controller", "The workload that had this template."),
    Column("Revision", "Its number in the history.", "string"),
    AGE,
)


CONTROLLERREVISIONS = Resource(
    group="apps",
    version="v1",
    plural="controllerrevisions",
    singular="controllerrevision",
    kind="ControllerRevision",
    namespaced=True,
    validate=_validate,
    validate_new=_validate_new,
    validate_update=_validate_update,
    columns=_COLUMNS,
    cells=_cells,
)
