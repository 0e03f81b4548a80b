"""The managers of an object as its Scale shows them, and back: only the number of replicas counts there.

Source: Kubernetes, staging/src/k8s.io/apimachinery/pkg/util/managedfields/scalehandler.go.
"""

from __future__ import annotations

from collections.abc import Sequence

from orrery.machinery.apply.field_sets import Fields, minus
from orrery.machinery.apply.managed_fields import in_order, writer_of
from orrery.machinery.objects import Document

SCALE_VERSION, SCALE_KIND, SUBRESOURCE = "autoscaling/v1", "Scale", "scale"
REPLICAS: Fields = {"f:spec": {"f:replicas": {}}}


def of_scale(entries: Sequence[Document], path: Sequence[str]) -> list[Document]:
    """The managers that own the field at ``path``, the object's number of replicas."""
    return [_shown(one) for one in entries if _has(one["fieldsV1"], path)]


def of_object(
    entries: Sequence[Document], scaled: Sequence[Document], path: Sequence[str], api_version: str
) -> list[Document]:
    """The object's managers, after those of its Scale have become ``scaled``. Who no longer owns the replicas there
    loses them; new owners have no time, as in Kubernetes."""
    left = {writer_of(one): one for one in scaled if _has(one["fieldsV1"], ("spec", "replicas"))}
    replicas = _set_of(path)
    kept: list[Document] = []
    for one in entries:
        if _has(one["fieldsV1"], path) and left.pop(writer_of(_shown(one)), None) is None:
            fields = minus(one["fieldsV1"], replicas)
            if not fields:
                continue
            one = {**one, "fieldsV1": fields}
        kept.append(one)
    for one in left.values():
        new = {**one, "apiVersion": api_version, "fieldsV1": replicas}
        new.pop("time", None)
        kept.append(new)
    return in_order(kept)


def _shown(one: Document) -> Document:
    return {**one, "apiVersion": SCALE_VERSION, "fieldsV1": REPLICAS}


def _has(fields: Fields, path: Sequence[str]) -> bool:
    for name in path:
        if f"f:{name}" not in fields:
            return False
        fields = fields[f"f:{name}"]
    return True


def _set_of(path: Sequence[str]) -> Fields:
    fields: Fields = {}
    for name in reversed(path):
        fields = {f"f:{name}": fields}
    return fields
