"""CSINodes: the CSI drivers on each node."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import dig, drop, name_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import IMMUTABLE, by_rule, duplicate, invalid, required
from orrery.machinery.validation.volume_sources import driver_name
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import Strategy

_MAX_NODE_ID = 256


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    causes: list[StatusCause] = []
    taken: list[str] = []
    for index, driver in enumerate(dig(obj, "spec", "drivers", default=None) or ()):
        path, name = f"spec.drivers[{index}]", driver.get("name", "")
        node, keys = str(driver.get("nodeID") or ""), driver.get("topologyKeys") or ()
        causes += driver_name(f"{path}.name", name) + ([] if node else [required(f"{path}.nodeID")])
        if len(node) > _MAX_NODE_ID:
            causes.append(invalid(f"{path}.nodeID", node, f"must be {_MAX_NODE_ID} characters or less"))
        causes += names.at_least(f"{path}.allocatable.count", dig(driver, "allocatable", "count"))
        causes += [duplicate(f"{path}.name", name)] if name in taken else []
        taken.append(name)
        for at, key in enumerate(keys):
            causes += [] if key else [required(path)]
            causes += [duplicate(path, key)] if key in keys[:at] else []
            causes += by_rule(path, key, names.qualified)
    return causes


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """A driver can be added and removed; only how many volumes it can attach may change."""
    stored = {each["name"]: drop(each, "allocatable") for each in dig(old, "spec", "drivers", default=None) or ()}
    return [
        invalid("spec.drivers", driver, IMMUTABLE)
        for driver in dig(new, "spec", "drivers", default=None) or ()
        if driver.get("name") in stored and drop(driver, "allocatable") != stored[driver["name"]]
    ]


def _cells(obj: Mapping[str, Any], now_s: int) -> Cells:
    return [name_of(obj), len(dig(obj, "spec", "drivers", default=None) or ()), age(obj, now_s)]


_COLUMNS = (NAME, Column("Drivers", "How many drivers the node has.", "integer"), AGE)


class CsiNodeStrategy(Strategy):
    """An update must name its version; a deletion returns the object."""

    unconditional_update = False
    returns_deleted = True


CSINODES = Resource(
    group="storage.k8s.io",
    version="v1",
    plural="csinodes",
    singular="csinode",
    kind="CSINode",
    namespaced=False,
    validate=_validate,
    validate_update=_validate_update,
    columns=_COLUMNS,
    cells=_cells,
    strategy=CsiNodeStrategy,
)
