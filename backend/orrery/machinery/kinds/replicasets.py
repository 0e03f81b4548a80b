"""ReplicaSets."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.fields import readers
from orrery.machinery.objects import Document, name_of
from orrery.machinery.resource import SCALE, Resource, status_of
from orrery.machinery.serving.columns import (
    AGE,
    CONTAINERS,
    IMAGES,
    NAME,
    SELECTOR,
    Cells,
    Column,
    age,
    container_cells,
    selector_cell,
)
from orrery.machinery.validation import statuses
from orrery.machinery.validation.workloads import counts, selector_and_template, selector_update
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import fill_template, part_of, set_defaults
from orrery.machinery.writing.strategy import Strategy


def _fill_defaults(replica_set: Document) -> None:
    spec = part_of(replica_set, "spec")
    set_defaults(spec, replicas=1)
    fill_template(spec)


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    return counts(spec, "replicas", "minReadySeconds") + selector_and_template(spec, "deployment")


def _cells(replica_set: Mapping[str, Any], now_s: int) -> Cells:
    spec, status = replica_set.get("spec") or {}, replica_set.get("status") or {}
    return [
        name_of(replica_set),
        spec.get("replicas", 0),
        status.get("replicas", 0),
        status.get("readyReplicas", 0),
        age(replica_set, now_s),
        *container_cells(spec.get("template")),
        selector_cell(spec.get("selector")),
    ]


_COLUMNS = (
    NAME,
    Column("Desired", "The desired number of Pods.", "integer", "int32"),
    Column("Current", "Pods that exist.", "integer", "int32"),
    Column("Ready", "Pods that are ready.", "integer", "int32"),
    AGE,
    CONTAINERS,
    IMAGES,
    SELECTOR,
)


class ReplicaSetStrategy(Strategy):
    """A change of the spec raises the generation; a new object gets an initial status."""

    generation_of = ("spec",)

    def initial_status(self, obj: Document) -> Document:
        return {**obj, "status": {"replicas": 0}}


REPLICASETS = Resource(
    group="apps",
    version="v1",
    plural="replicasets",
    singular="replicaset",
    kind="ReplicaSet",
    namespaced=True,
    short_names=("rs",),
    categories=("all",),
    subresources=(SCALE, status_of("ReplicaSet")),
    defaults=_fill_defaults,
    validate=_validate,
    validate_status=statuses.of_replicas("fullyLabeledReplicas", "readyReplicas", "availableReplicas"),
    validate_update=selector_update,
    columns=_COLUMNS,
    cells=_cells,
    selectable_fields=readers("status.replicas", replicas="0"),
    strategy=ReplicaSetStrategy,
)
