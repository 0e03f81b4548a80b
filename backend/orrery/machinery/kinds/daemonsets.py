"""DaemonSets."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Document, annotations_of, name_of, put
from orrery.machinery.resource import Resource, status_of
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
    labels_cell,
    selector_cell,
)
from orrery.machinery.validation import statuses
from orrery.machinery.validation.causes import invalid, not_supported, required
from orrery.machinery.validation.workloads import (
    counts,
    is_zero,
    selector_and_template,
    selector_update,
    share,
    shown_rolling,
)
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import fill_template, part_of, set_defaults
from orrery.machinery.writing.schema import cannot_be_handled
from orrery.machinery.writing.strategy import Strategy

STRATEGIES = ("RollingUpdate", "OnDelete")


TEMPLATE_GENERATION = "deprecated.daemonset.template.generation"


def _fill_defaults(daemon_set: Document) -> None:
    spec = part_of(daemon_set, "spec")
    set_defaults(spec, revisionHistoryLimit=10)
    strategy = part_of(spec, "updateStrategy")
    set_defaults(strategy, type="RollingUpdate")
    if strategy["type"] == "RollingUpdate":
        set_defaults(part_of(strategy, "rollingUpdate"), maxUnavailable=1, maxSurge=0)
    fill_template(spec)


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    causes = selector_and_template(spec, "daemonset") + counts(spec, "minReadySeconds")
    return causes + _strategy(spec.get("updateStrategy") or {}) + counts(spec, "revisionHistoryLimit")


def _strategy(strategy: Mapping[str, Any]) -> list[StatusCause]:
    kind, path = strategy.get("type", ""), "spec.updateStrategy.rollingUpdate"
    if kind not in STRATEGIES:
        shown = {"Type": kind, "RollingUpdate": shown_rolling(strategy.get("rollingUpdate"))}
        return [not_supported("spec.updateStrategy", shown, STRATEGIES)]
    rolling = strategy.get("rollingUpdate")
    if kind == "OnDelete":
        return []
    if rolling is None:
        return [required(path)]
    unavailable, surge = rolling.get("maxUnavailable"), rolling.get("maxSurge")
    causes = share(f"{path}.maxUnavailable", unavailable, at_most_all=True)
    causes += share(f"{path}.maxSurge", surge, at_most_all=True)
    if not is_zero(unavailable) and not is_zero(surge):
        causes.append(invalid(f"{path}.maxSurge", surge, "may not be set when maxUnavailable is non-zero"))
    elif is_zero(unavailable) and is_zero(surge):
        causes.append(required(f"{path}.maxUnavailable", "cannot be 0 when maxSurge is 0"))
    return causes


def _cells(daemon_set: Mapping[str, Any], now_s: int) -> Cells:
    spec, status = daemon_set.get("spec") or {}, daemon_set.get("status") or {}
    template = spec.get("template") or {}
    return [
        name_of(daemon_set),
        status.get("desiredNumberScheduled", 0),
        status.get("currentNumberScheduled", 0),
        status.get("numberReady", 0),
        status.get("updatedNumberScheduled", 0),
        status.get("numberAvailable", 0),
        labels_cell((template.get("spec") or {}).get("nodeSelector")),
        age(daemon_set, now_s),
        *container_cells(template),
        selector_cell(spec.get("selector")),
    ]


_COLUMNS = (
    NAME,
    Column("Desired", "Nodes that should run its Pod.", "integer", "int32"),
    Column("Current", "Nodes that should run its Pod and do.", "integer", "int32"),
    Column("Ready", "Nodes whose Pod is ready.", "integer", "int32"),
    Column("Up-to-date", "Nodes whose Pod has the current template.", "integer", "int32"),
    Column("Available", "Nodes whose Pod has been ready for minReadySeconds.", "integer", "int32"),
    Column("Node Selector", "The labels that a node must have."),
    AGE,
    CONTAINERS,
    IMAGES,
    SELECTOR,
)


class DaemonSetStrategy(Strategy):
    """DaemonSets. An annotation counts the changes of the template, like a field of the first API versions."""

    generation_of = ("spec",)

    def initial_status(self, obj: Document) -> Document:
        counts = ("currentNumberScheduled", "numberMisscheduled", "desiredNumberScheduled", "numberReady")
        return {**obj, "status": dict.fromkeys(counts, 0)}

    def prepare_for_create(self, obj: Document) -> Document:
        return _with_template_generation(super().prepare_for_create(obj), max(_template_generation(obj), 1))

    def prepare_for_update(self, new: Document, old: Document) -> Document:
        _template_generation(new)  # it must be readable, although the stored one counts
        number = _template_generation(old)
        if new["spec"].get("template") != old["spec"].get("template"):
            number += 1
        return _with_template_generation(super().prepare_for_update(new, old), number)


def _template_generation(obj: Document) -> int:
    """Raises StatusError 400 if the annotation is no number."""
    text = annotations_of(obj).get(TEMPLATE_GENERATION, "1")
    is_number = re.fullmatch("[+-]?[0-9]+", text)
    if is_number and len(text) <= 20 and -(2**63) <= int(text) < 2**63:
        return int(text)
    why = "value out of range" if is_number else "invalid syntax"
    raise cannot_be_handled("DaemonSet", "v1", f'strconv.ParseInt: parsing "{text}": {why}')


def _with_template_generation(obj: Document, number: int) -> Document:
    return put(obj, "metadata", "annotations", value={**annotations_of(obj), TEMPLATE_GENERATION: str(number)})


DAEMONSETS = Resource(
    group="apps",
    version="v1",
    plural="daemonsets",
    singular="daemonset",
    kind="DaemonSet",
    namespaced=True,
    short_names=("ds",),
    categories=("all",),
    subresources=(status_of("DaemonSet"),),
    defaults=_fill_defaults,
    validate=_validate,
    validate_status=statuses.of_daemons,
    validate_update=selector_update,
    columns=_COLUMNS,
    cells=_cells,
    strategy=DaemonSetStrategy,
)
