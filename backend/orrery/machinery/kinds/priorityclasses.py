"""PriorityClasses."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.objects import Document, name_of
from orrery.machinery.priorities import HIGHEST_OF_USERS, PREEMPTION_POLICIES, SYSTEM_CLASSES, SYSTEM_PREFIX
from orrery.machinery.resource import Resource
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation.causes import forbidden, not_supported, unchanged
from orrery.machinery.wire import StatusCause, StatusError
from orrery.machinery.writing.defaults import set_defaults
from orrery.machinery.writing.strategy import Strategy


def _fill_defaults(priority_class: Document) -> None:
    set_defaults(priority_class, value=0, preemptionPolicy="PreemptLowerPriority")


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    name, value, causes = name_of(obj), obj.get("value", 0), []
    if name.startswith(SYSTEM_PREFIX):
        why = _system_class_mismatch(name, value, bool(obj.get("globalDefault")))
        if why:
            start = f"priority class names with '{SYSTEM_PREFIX}' prefix are reserved for system use only. error: "
            causes.append(forbidden("metadata.name", start + why))
    elif value > HIGHEST_OF_USERS:
        causes.append(forbidden("value", f"maximum allowed value of a user defined priority is {HIGHEST_OF_USERS}"))
    policy = obj.get("preemptionPolicy")
    if policy is not None and policy not in PREEMPTION_POLICIES:
        causes.append(not_supported("preemptionPolicy", policy, PREEMPTION_POLICIES))
    return causes


def _system_class_mismatch(name: str, value: int, is_default: bool) -> str:
    """How a class with a system name differs from the system's own; "" if it does not."""
    own = SYSTEM_CLASSES.get(name)
    if own is None:
        return f"{name} is not a known system priority class"
    if value != own["value"]:
        return f"value of {name} PriorityClass must be {own['value']}"
    if is_default:
        return f"globalDefault of {name} PriorityClass must be false"
    return ""


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """The value is immutable, since Pods keep the number that they were given."""
    same = new.get("value") == old.get("value")
    causes = [] if same else [forbidden("value", "may not be changed in an update.")]
    return causes + unchanged(new, old, "preemptionPolicy")


def _cells(priority_class: Mapping[str, Any], now_s: int) -> Cells:
    return [
        name_of(priority_class), priority_class.get("value", 0), bool(priority_class.get("globalDefault")),
        age(priority_class, now_s), priority_class.get("preemptionPolicy", "PreemptLowerPriority"),
    ]


_COLUMNS = (
    NAME,
    Column("Value", "The priority of the class's Pods.", "integer", "int32"),
    Column("Global-Default", "Whether Pods without a class get this one.", "boolean"),
    AGE,
    Column("PreemptionPolicy", "Whether Pods of the class may preempt others."),
)


class PriorityClassStrategy(Strategy):
    """PriorityClasses. The system's own cannot be deleted."""

    generation_of = ("value",)

    def refuse_deletion(self, obj: Document) -> None:
        if name_of(obj) in SYSTEM_CLASSES:
            why = "this is a system priority class and cannot be deleted"
            raise StatusError.forbidden(PRIORITYCLASSES, name_of(obj), why)


PRIORITYCLASSES = Resource(
    group="scheduling.k8s.io",
    version="v1",
    plural="priorityclasses",
    singular="priorityclass",
    kind="PriorityClass",
    namespaced=False,
    short_names=("pc",),
    defaults=_fill_defaults,
    validate=_validate,
    validate_update=_validate_update,
    columns=_COLUMNS,
    cells=_cells,
    strategy=PriorityClassStrategy,
)
