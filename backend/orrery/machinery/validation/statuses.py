"""Checks of a new status: how many Pods a workload has (``pkg/apis/apps/validation``), and conditions."""

from __future__ import annotations

import re
from collections.abc import Callable, Sequence

from orrery.machinery.objects import Object, dig
from orrery.machinery.validation import names
from orrery.machinery.validation.causes import by_rule, duplicate, invalid, not_supported, required, too_long
from orrery.machinery.wire import StatusCause

_STATUSES = ("False", "True", "Unknown")
_REASON = re.compile("[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?")
_REASON_HELP = (
    "a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric "
    "characters or '_,:', and must end with an alphanumeric character or '_' (e.g. 'my_name',  or 'MY_NAME',  or "
    f"'MyName',  or 'ReasonA,ReasonB',  or 'ReasonA:ReasonB', regex used for validation is '{_REASON.pattern}')"
)
_COLLISIONS, _GENERATION = "collisionCount", "observedGeneration"


def of_replicas(*parts: str, ready: str = "readyReplicas") -> Callable[[Object, Object], list[StatusCause]]:
    """For a workload with ``replicas``. ``parts``: the counts that may not exceed it. ``ready``: the name that errors
    use for the Pods that are ready."""

    def check(new: Object, old: Object) -> list[StatusCause]:
        status = new.get("status") or {}
        causes = not_negative(status, "replicas", *parts, "unavailableReplicas", _GENERATION, "terminatingReplicas")
        causes += _collisions(status, old.get("status") or {})
        for part in parts:
            if (status.get(part) or 0) > (status.get("replicas") or 0):
                causes.append(invalid(f"status.{part}", status.get(part, 0), "cannot be greater than status.replicas"))
        available = status.get("availableReplicas") or 0
        if available > (status.get("readyReplicas") or 0):
            causes.append(invalid("status.availableReplicas", available, f"cannot be greater than {ready}"))
        return causes

    return check


def of_daemons(new: Object, old: Object) -> list[StatusCause]:
    """Validates an update of a DaemonSet's status."""
    status = new.get("status") or {}
    causes = not_negative(
        status, "currentNumberScheduled", "numberMisscheduled", "desiredNumberScheduled", "numberReady", _GENERATION,
        "updatedNumberScheduled", "numberAvailable", "numberUnavailable",
    )
    return causes + _collisions(status, old.get("status") or {})


def not_negative(status: Object, *fields: str) -> list[StatusCause]:
    """Reports those of the named status fields that are negative."""
    return [cause for field in fields for cause in names.at_least(f"status.{field}", status.get(field))]


def _collisions(status: Object, before: Object) -> list[StatusCause]:
    now, then = status.get(_COLLISIONS), before.get(_COLLISIONS)
    causes = not_negative(status, _COLLISIONS)
    if then is not None and (now is None or now < then):
        causes.append(invalid(f"status.{_COLLISIONS}", now or 0, "cannot be decremented"))
    return causes


def own_conditions(new: Object, old: Object) -> list[StatusCause]:
    """Conditions of flow control: each type once."""
    causes: list[StatusCause] = []
    kinds = [each.get("type") or "" for each in dig(new, "status", "conditions", default=())]
    for index, kind in enumerate(kinds):
        path = f"status.conditions[{index}].type"
        causes += [duplicate(path, kind)] if kind in kinds[:index] else []
        causes += [] if kind else [required(path)]
    return causes


def reason_form(field: str, reason: str) -> list[StatusCause]:
    """The reason of a condition is one word."""
    return [] if _REASON.fullmatch(reason) else [invalid(field, reason, _REASON_HELP)]


def common_conditions(new: Object, old: Object) -> list[StatusCause]:
    """``status.conditions`` of the common form."""
    return conditions(dig(new, "status", "conditions", default=()), "status.conditions")


def conditions(listed: Sequence[Object], path: str) -> list[StatusCause]:
    """Conditions of the common form (``metav1.Condition``)."""
    causes: list[StatusCause] = []
    kinds = [each.get("type") or "" for each in listed]
    for index, condition in enumerate(listed):
        where, reason = f"{path}[{index}]", condition.get("reason") or ""
        causes += [duplicate(f"{where}.type", kinds[index])] if kinds[index] in kinds[:index] else []
        causes += by_rule(f"{where}.type", kinds[index], names.qualified)
        if condition.get("status") not in _STATUSES:
            causes.append(not_supported(f"{where}.status", condition.get("status") or "", _STATUSES))
        if (condition.get("observedGeneration") or 0) < 0:
            detail = "must be greater than or equal to zero"
            causes.append(invalid(f"{where}.observedGeneration", condition["observedGeneration"], detail))
        if not condition.get("lastTransitionTime"):
            causes.append(required(f"{where}.lastTransitionTime", "must be set"))
        causes += reason_form(f"{where}.reason", reason) if reason else [required(f"{where}.reason", "must be set")]
        for field, limit in (("reason", 1024), ("message", 32 * 1024)):
            causes += [too_long(f"{where}.{field}", limit)] if len(condition.get(field) or "") > limit else []
    return causes
