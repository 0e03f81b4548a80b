"""Leases: for leader election, and heartbeats of nodes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Document, dig, name_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import by_rule, forbidden, not_supported
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import Strategy

OLDEST = "OldestEmulationVersion"  # the only strategy of an election that Kubernetes knows


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    causes = names.at_least("spec.leaseDurationSeconds", spec.get("leaseDurationSeconds"), 1)
    causes += names.at_least("spec.leaseTransitions", spec.get("leaseTransitions"))
    strategy = spec.get("strategy")
    causes += [] if strategy is None else strategy_problems(strategy)
    if spec.get("preferredHolder") and not strategy:
        causes.append(forbidden("spec.preferredHolder", "may only be specified if `strategy` is defined"))
    return causes


def strategy_problems(strategy: str) -> list[StatusCause]:
    """How a leader is chosen: Kubernetes' own strategy, or one of somebody else."""
    field = "spec.strategy.strategy"
    if "/" in strategy:
        return by_rule(field, strategy, names.qualified)
    return [] if strategy == OLDEST else [not_supported(field, strategy, (OLDEST,))]


def _cells(lease: Mapping[str, Any], now_s: int) -> Cells:
    return [name_of(lease), dig(lease, "spec", "holderIdentity", default=""), age(lease, now_s)]


_COLUMNS = (NAME, Column("Holder", "The holder of the lease."), AGE)


class LeaseStrategy(Strategy):
    """Leases. An update must name the version that it renews, or creates the Lease."""

    unconditional_update = False
    create_on_update = True

    def check_update(self, new: Document, old: Document) -> list[StatusCause]:
        """Renewals are most writes of an idle cluster: if only ``renewTime`` changed, the checks are skipped."""
        if new["metadata"] == old["metadata"]:
            spec, stored = new.get("spec") or {}, old.get("spec") or {}
            if {**spec, "renewTime": None} == {**stored, "renewTime": None}:
                return []
        return super().check_update(new, old)


LEASES = Resource(
    group="coordination.k8s.io",
    version="v1",
    plural="leases",
    singular="lease",
    kind="Lease",
    namespaced=True,
    validate=_validate,
    columns=_COLUMNS,
    cells=_cells,
    strategy=LeaseStrategy,
)
