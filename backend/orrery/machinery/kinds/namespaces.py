"""Namespaces. Deletion takes two steps: the namespace controller deletes the contents, then removes its
entry from ``spec.finalizers``."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.fields import readers
from orrery.machinery.objects import Document, dig, drop, is_deleting, name_of, put
from orrery.machinery.resource import WITHOUT_COLLECTION_DELETE, Resource, Subresource, status_of
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import invalid
from orrery.machinery.validation.metadata import finalizer
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import part_of, set_defaults
from orrery.machinery.writing.strategy import Strategy

FINALIZER = "kubernetes"
_NAME_LABEL = "kubernetes.io/metadata.name"


def _fill_defaults(namespace: Document) -> None:
    name = part_of(namespace, "metadata").get("name")
    if name:
        part_of(namespace["metadata"], "labels")[_NAME_LABEL] = name
    set_defaults(part_of(namespace, "status"), phase="Active")


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    finalizers = dig(obj, "spec", "finalizers", default=())
    return [cause for name in finalizers for cause in finalizer("spec.finalizers", name)]


def _validate_status(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """The phase says whether the namespace is being deleted."""
    phase = dig(new, "status", "phase", default="")
    wanted, when = ("Terminating", "not empty") if is_deleting(new) else ("Active", "empty")
    detail = f"may only be '{wanted}' if `deletionTimestamp` is {when}"
    return [] if phase == wanted else [invalid("status.Phase", phase, detail)]


def _cells(namespace: Mapping[str, Any], now_s: int) -> Cells:
    return [name_of(namespace), dig(namespace, "status", "phase", default=""), age(namespace, now_s)]


_COLUMNS = (NAME, Column("Status", "Active, or Terminating while it is being deleted."), AGE)


class NamespaceStrategy(Strategy):
    """A deleted Namespace stays Terminating until its finalizers are gone."""

    def initial_status(self, obj: Document) -> Document:
        spec = obj.get("spec") or {}
        finalizers = list(spec.get("finalizers") or ())
        if FINALIZER not in finalizers:
            finalizers.append(FINALIZER)
        return {**obj, "spec": {**spec, "finalizers": finalizers}, "status": {"phase": "Active"}}

    def prepare_for_update(self, new: Document, old: Document) -> Document:
        new = super().prepare_for_update(new, old)
        return {**new, "spec": old["spec"]} if "spec" in old else drop(new, "spec")

    def prepare_for_status(self, new: Document, old: Document) -> Document:
        """Policies select namespaces by the label with their name, so it cannot be changed."""
        new = super().prepare_for_status(new, old)
        new = {**new, "status": {"phase": "Active", **new["status"]}}
        return put(new, "metadata", "labels", _NAME_LABEL, value=name_of(old))

    def mark_deleted(self, obj: Document, now: str) -> Document:
        return put(obj, "status", "phase", value="Terminating")

    def is_finished(self, obj: Document) -> bool:
        return super().is_finished(obj) and not (obj.get("spec") or {}).get("finalizers")


NAMESPACES = Resource(
    group="",
    version="v1",
    plural="namespaces",
    singular="namespace",
    kind="Namespace",
    namespaced=False,
    short_names=("ns",),
    verbs=WITHOUT_COLLECTION_DELETE,
    subresources=(Subresource("finalize", "Namespace", ("update",)), status_of("Namespace")),
    name_rule=names.label,
    validate=_validate,
    validate_status=_validate_status,
    defaults=_fill_defaults,
    columns=_COLUMNS,
    cells=_cells,
    selectable_fields=readers("status.phase"),
    strategy=NamespaceStrategy,
)
