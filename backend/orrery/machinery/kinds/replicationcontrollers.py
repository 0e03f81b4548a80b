"""ReplicationControllers: the older form of ReplicaSets, whose selector is a plain set of labels."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.kinds.replicasets import REPLICASETS, ReplicaSetStrategy
from orrery.machinery.objects import Document, labels_of, name_of
from orrery.machinery.resource import SCALE, Resource, status_of
from orrery.machinery.serving.columns import age, container_cells, labels_cell
from orrery.machinery.validation import statuses
from orrery.machinery.validation.causes import required
from orrery.machinery.validation.workloads import counts, other_labels, template_of_replicas
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import fill_template, part_of, set_defaults


def _fill_defaults(controller: Document) -> None:
    spec = part_of(controller, "spec")
    set_defaults(spec, replicas=1)
    labels = labels_of(spec.get("template") or {})
    if labels and not spec.get("selector"):
        spec["selector"] = dict(labels)
    if labels and not labels_of(controller):
        part_of(controller, "metadata")["labels"] = dict(labels)
    if spec.get("template") is not None:
        fill_template(spec)


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    selector, template = spec.get("selector") or {}, spec.get("template")
    causes = counts(spec, "minReadySeconds") + ([] if selector else [required("spec.selector")])
    causes += counts(spec, "replicas")
    if template is None:
        return [*causes, required("spec.template")]
    if not selector.items() <= labels_of(template).items():
        causes.append(other_labels(labels_of(template)))
    return causes + template_of_replicas(template, "replicationcontroller")


def _cells(controller: Mapping[str, Any], now_s: int) -> list[Any]:
    spec, status = controller.get("spec") or {}, controller.get("status") or {}
    return [
        name_of(controller),
        spec.get("replicas", 0),
        status.get("replicas", 0),
        status.get("readyReplicas", 0),
        age(controller, now_s),
        *container_cells(spec.get("template")),
        labels_cell(spec.get("selector")),
    ]


class ReplicationControllerStrategy(ReplicaSetStrategy):
    """Like ReplicaSets, but a deletion orphans the Pods by default."""

    orphans = True


REPLICATIONCONTROLLERS = Resource(
    group="",
    version="v1",
    plural="replicationcontrollers",
    singular="replicationcontroller",
    kind="ReplicationController",
    namespaced=True,
    storage_prefix="controllers",
    short_names=("rc",),
    categories=("all",),
    subresources=(SCALE, status_of("ReplicationController")),
    defaults=_fill_defaults,
    validate=_validate,
    validate_status=statuses.of_replicas("fullyLabeledReplicas", "readyReplicas", "availableReplicas"),
    columns=REPLICASETS.columns,
    cells=_cells,
    selectable_fields=REPLICASETS.selectable_fields,
    strategy=ReplicationControllerStrategy,
)
