"""CSIStorageCapacities: the free capacity of each CSI driver, by topology."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import name_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import NAME, UNSET, Cells, Column
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import by_rule, invalid, unchanged
from orrery.machinery.validation.placement import label_selector
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import Strategy


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    causes = label_selector(obj.get("nodeTopology"), "nodeTopology")
    causes += by_rule("storageClassName", obj.get("storageClassName") or "", names.subdomain)
    amount = obj.get("capacity")
    if amount is not None and quantity.nano(amount) < 0:
        causes.append(invalid("capacity", quantity.canonical(amount), "must be greater than or equal to 0"))
    return causes


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """Storage class and topology are immutable."""
    return unchanged(new, old, "nodeTopology", "storageClassName")


def _cells(obj: Mapping[str, Any], now_s: int) -> Cells:
    return [name_of(obj), obj.get("storageClassName", ""), obj.get("capacity") or UNSET]


_COLUMNS = (
    NAME,
    Column("StorageClassName", "The storage class that the capacity is for."),
    Column("Capacity", "The free capacity."),
)


class CapacityStrategy(Strategy):
    """An update must name its version."""

    unconditional_update = False


CSISTORAGECAPACITIES = Resource(
    group="storage.k8s.io",
    version="v1",
    plural="csistoragecapacities",
    singular="csistoragecapacity",
    kind="CSIStorageCapacity",
    namespaced=True,
    validate=_validate,
    validate_update=_validate_update,
    columns=_COLUMNS,
    cells=_cells,
    strategy=CapacityStrategy,
)
