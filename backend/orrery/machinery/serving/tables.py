"""Server-side printing: the ``Table`` documents that ``kubectl get`` requests.

Columns, their order and the texts of cells are those of ``k8s.io/kubernetes/pkg/printers/internalversion``. Ages are
computed here, so the time (``now_s``, unix seconds) is a parameter. The columns of a kind are in its module in
``kinds``.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, Literal

from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import Column

IncludeObject = Literal["None", "Metadata", "Object"]
META_VERSION = "meta.k8s.io/v1"  # of Tables and of metadata, unless a client asks for v1beta1


def columns(resource: Resource) -> tuple[Column, ...]:
    """The columns of a kind, wide ones included."""
    return resource.columns


def table(
    resource: Resource,
    objects: Iterable[Mapping[str, Any]],
    *,
    now_s: int,
    metadata: Mapping[str, Any] | None = None,
    include_object: IncludeObject = "Metadata",
    with_columns: bool = True,
    api_version: str = META_VERSION,
) -> dict[str, Any]:
    """A ``Table`` document: of a list (``metadata`` is the list's), of one object, or of one event of a watch.

    A watch sends the columns in its first event only: ``with_columns`` is false for the others.
    """
    document: dict[str, Any] = {"kind": "Table", "apiVersion": api_version, "metadata": dict(metadata or {})}
    document["columnDefinitions"] = [column.document() for column in columns(resource)] if with_columns else None
    objects = objects if resource.row_key is None else sorted(objects, key=resource.row_key)
    document["rows"] = [_row(resource, obj, now_s, include_object, api_version) for obj in objects]
    return document


def _row(
    resource: Resource, obj: Mapping[str, Any], now_s: int, include_object: IncludeObject, api_version: str
) -> dict[str, Any]:
    row: dict[str, Any] = {"cells": resource.cells(obj, now_s)}
    conditions = resource.row_conditions(obj) if resource.row_conditions is not None else None
    if conditions:
        row["conditions"] = conditions
    row["object"] = row_object(obj, include_object, api_version)
    return row


def row_object(obj: Mapping[str, Any], include_object: IncludeObject, api_version: str) -> Mapping[str, Any] | None:
    """What a row carries of its object."""
    if include_object == "Metadata":
        return partial_metadata(obj, api_version)
    return obj if include_object == "Object" else None


def partial_metadata(obj: Mapping[str, Any], api_version: str = META_VERSION) -> dict[str, Any]:
    """The ``PartialObjectMetadata`` of an object."""
    return {
        "kind": "PartialObjectMetadata",
        "apiVersion": api_version,
        "metadata": obj.get("metadata") or {},
    }


def partial_metadata_list(
    objects: Iterable[Mapping[str, Any]], metadata: Mapping[str, Any], api_version: str = META_VERSION
) -> dict[str, Any]:
    """The ``PartialObjectMetadataList`` of a list; ``metadata`` is the list's."""
    return {
        "kind": "PartialObjectMetadataList",
        "apiVersion": api_version,
        "metadata": dict(metadata),
        "items": [partial_metadata(obj, api_version) for obj in objects],
    }
