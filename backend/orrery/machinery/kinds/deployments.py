"""Deployments."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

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
from orrery.machinery.validation import names, statuses
from orrery.machinery.validation.causes import forbidden, invalid, not_supported, required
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
from orrery.machinery.writing.strategy import Strategy

STRATEGIES = ("Recreate", "RollingUpdate")


def _fill_defaults(deployment: Document) -> None:
    spec = part_of(deployment, "spec")
    set_defaults(spec, replicas=1, revisionHistoryLimit=10, progressDeadlineSeconds=600)
    strategy = part_of(spec, "strategy")
    set_defaults(strategy, type="RollingUpdate")
    if strategy["type"] == "RollingUpdate":
        set_defaults(part_of(strategy, "rollingUpdate"), maxUnavailable="25%", maxSurge="25%")
    fill_template(spec)


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    causes = counts(spec, "replicas") + selector_and_template(spec, "deployment")
    causes += _strategy(spec.get("strategy") or {}) + counts(spec, "minReadySeconds", "revisionHistoryLimit")
    deadline, ready = spec.get("progressDeadlineSeconds"), spec.get("minReadySeconds") or 0
    if deadline is not None:
        causes += names.at_least("spec.progressDeadlineSeconds", deadline)
        if deadline <= ready:
            causes.append(invalid("spec.progressDeadlineSeconds", deadline, "must be greater than minReadySeconds"))
    return causes


def _strategy(strategy: Mapping[str, Any]) -> list[StatusCause]:
    kind = strategy.get("type", "")
    path = "spec.strategy.rollingUpdate"
    rolling = strategy.get("rollingUpdate")
    if kind == "Recreate":
        if rolling is None:
            return []
        return [forbidden(path, "may not be specified when strategy `type` is 'Recreate'")]
    if kind != "RollingUpdate":
        return [not_supported("spec.strategy", {"Type": kind, "RollingUpdate": shown_rolling(rolling)}, STRATEGIES)]
    if rolling is None:
        return [required(path, "this should be defaulted and never be nil")]
    unavailable, surge = rolling.get("maxUnavailable"), rolling.get("maxSurge")
    causes = share(f"{path}.maxUnavailable", unavailable, at_most_all=True)
    causes += share(f"{path}.maxSurge", surge, at_most_all=False)
    if is_zero(unavailable) and is_zero(surge):
        causes.append(invalid(f"{path}.maxUnavailable", unavailable, "may not be 0 when `maxSurge` is 0"))
    return causes


def _cells(deployment: Mapping[str, Any], now_s: int) -> Cells:
    spec, status = deployment.get("spec") or {}, deployment.get("status") or {}
    return [
        name_of(deployment),
        f"{status.get('readyReplicas', 0)}/{spec.get('replicas', 0)}",
        status.get("updatedReplicas", 0),
        status.get("availableReplicas", 0),
        age(deployment, now_s),
        *container_cells(spec.get("template")),
        selector_cell(spec.get("selector")),
    ]


_COLUMNS = (
    NAME,
    Column("Ready", "Pods that are ready, of those wanted."),
    Column("Up-to-date", "Pods with the current template.", "integer", "int32"),
    Column("Available", "Pods that have been ready for long enough.", "integer", "int32"),
    AGE,
    CONTAINERS,
    IMAGES,
    SELECTOR,
)


class DeploymentStrategy(Strategy):
    """A change of the spec or of the annotations raises the generation."""

    generation_of = ("spec", "metadata.annotations")
    kept_by_status = ("labels",)


DEPLOYMENTS = Resource(
    group="apps",
    version="v1",
    plural="deployments",
    singular="deployment",
    kind="Deployment",
    namespaced=True,
    short_names=("deploy",),
    categories=("all",),
    subresources=(SCALE, status_of("Deployment")),
    defaults=_fill_defaults,
    validate=_validate,
    validate_status=statuses.of_replicas("updatedReplicas", "readyReplicas", "availableReplicas"),
    validate_update=selector_update,
    columns=_COLUMNS,
    cells=_cells,
    strategy=DeploymentStrategy,
)
