"""RuntimeClasses."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.encoding.internal_json import internal
from orrery.machinery.objects import dig, name_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation import names
from orrery.machinery.validation.amounts import resources
from orrery.machinery.validation.causes import duplicate, named, unchanged
from orrery.machinery.validation.placement import tolerations
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import Strategy


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    causes = named("handler", obj.get("handler") or "", names.label)
    if obj.get("overhead") is not None:
        causes += resources({"limits": dig(obj, "overhead", "podFixed", default={})}, "overhead")
    scheduling = obj.get("scheduling") or {}
    causes += names.labels("scheduling.nodeSelector", scheduling.get("nodeSelector"))
    tolerated = scheduling.get("tolerations") or ()
    causes += tolerations(tolerated, "scheduling.tolerations")
    keys = [[each.get(field) or "" for field in ("key", "operator", "value", "effect")] for each in tolerated]
    return causes + [
        duplicate(f"scheduling.tolerations[{index}]", internal(tolerated[index], "Toleration"))
        for index, key in enumerate(keys) if key in keys[:index]
    ]


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    return unchanged(new, old, "handler")


def _cells(runtime_class: Mapping[str, Any], now_s: int) -> Cells:
    return [name_of(runtime_class), runtime_class.get("handler", ""), age(runtime_class, now_s)]


class RuntimeClassStrategy(Strategy):
    """An update must name the version that it changes, or creates the class."""

    unconditional_update = False
    create_on_update = True


RUNTIMECLASSES = Resource(
    group="node.k8s.io",
    version="v1",
    plural="runtimeclasses",
    singular="runtimeclass",
    kind="RuntimeClass",
    namespaced=False,
    validate=_validate,
    validate_update=_validate_update,
    columns=(NAME, Column("Handler", "The container runtime's configuration that runs these Pods."), AGE),
    cells=_cells,
    strategy=RuntimeClassStrategy,
)
