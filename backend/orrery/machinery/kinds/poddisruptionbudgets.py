"""PodDisruptionBudgets."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Document, dig, name_of
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import invalid, not_supported
from orrery.machinery.validation.placement import label_selector
from orrery.machinery.validation.statuses import conditions, not_negative
from orrery.machinery.validation.workloads import share
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import Strategy

EVICTION_POLICIES = ("AlwaysAllow", "IfHealthyBudget")


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    causes: list[StatusCause] = []
    if spec.get("minAvailable") is not None and spec.get("maxUnavailable") is not None:
        causes.append(invalid("spec", spec, "minAvailable and maxUnavailable cannot be both set"))
    for field in ("minAvailable", "maxUnavailable"):
        if spec.get(field) is not None:
            causes += share(f"spec.{field}", spec[field], at_most_all=True)
    causes += label_selector(spec.get("selector"), "spec.selector")
    policy = spec.get("unhealthyPodEvictionPolicy")
    if policy is not None and policy not in EVICTION_POLICIES:
        causes.append(not_supported("spec.unhealthyPodEvictionPolicy", policy, EVICTION_POLICIES))
    return causes


def _validate_status(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    status = new.get("status") or {}
    causes = conditions(status.get("conditions") or (), "status.conditions")
    return causes + not_negative(status, "disruptionsAllowed", "currentHealthy", "desiredHealthy", "expectedPods")


def _cells(budget: Mapping[str, Any], now_s: int) -> Cells:
    spec = budget.get("spec") or {}
    least, most = (str(spec[field]) if spec.get(field) is not None else "N/A"
                   for field in ("minAvailable", "maxUnavailable"))
    allowed = dig(budget, "status", "disruptionsAllowed", default=0)
    return [name_of(budget), least, most, allowed, age(budget, now_s)]


_COLUMNS = (
    NAME,
    Column("Min Available", "The number or percentage of Pods that must stay available."),
    Column("Max Unavailable", "The number or percentage of Pods that may be unavailable."),
    Column("Allowed Disruptions", "How many Pods may be evicted now.", "integer", "int32"),
    AGE,
)


class BudgetStrategy(Strategy):
    """PodDisruptionBudgets. The controller and evictions both write the status, so an update must name its version."""

    generation_of = ("spec",)
    unconditional_update = False

    def initial_status(self, obj: Document) -> Document:
        """No disruption is allowed until the controller has counted the Pods."""
        counts = {"disruptionsAllowed": 0, "currentHealthy": 0, "desiredHealthy": 0, "expectedPods": 0}
        return {**obj, "status": counts}


PODDISRUPTIONBUDGETS = Resource(
    group="policy",
    version="v1",
    plural="poddisruptionbudgets",
    singular="poddisruptionbudget",
    kind="PodDisruptionBudget",
    namespaced=True,
    short_names=("pdb",),
    subresources=(status_of("PodDisruptionBudget"),),
    name_rule=names.path_segment,
    validate=_validate,
    validate_status=_validate_status,
    columns=_COLUMNS,
    cells=_cells,
    strategy=BudgetStrategy,
)
