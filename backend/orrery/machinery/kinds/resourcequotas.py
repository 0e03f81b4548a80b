"""ResourceQuotas."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from orrery.machinery.objects import Document, dig, name_of
from orrery.machinery.policies import quotas
from orrery.machinery.resource import Resource, status_of
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.validation.amounts import amount_of, resource_name
from orrery.machinery.validation.causes import IMMUTABLE, invalid, required
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.defaults import round_amounts

STANDARD = (
    *quotas.COMPUTE, *quotas.COUNTED_BY_NAME, "ephemeral-storage", "limits.ephemeral-storage",
    "requests.ephemeral-storage", "requests.storage", "services.loadbalancers", "services.nodeports",
)
_ONLY_EXISTS = (
    "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, "
    "ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity"
)
_OPPOSITES = (("BestEffort", "NotBestEffort"), ("Terminating", "NotTerminating"))


def _fill_defaults(quota: Document) -> None:
    round_amounts(quota.get("spec"), "hard")
    round_amounts(quota.get("status"), "hard", "used")


def _validate(obj: Mapping[str, Any]) -> list[StatusCause]:
    spec = obj.get("spec") or {}
    hard, scopes = spec.get("hard") or {}, spec.get("scopes") or []
    causes = _amounts(hard, "spec.hard")
    for scope in scopes:
        causes += [] if scope in quotas.SCOPES else [invalid("spec.scopes", scopes, "unsupported scope")]
        causes += _misfits(scope, hard, "spec.scopes", scopes)
    causes += _conflicts(scopes, "spec.scopes", scopes)
    if spec.get("scopeSelector") is None:
        return causes
    path, terms = "spec.scopeSelector.matchExpressions", spec["scopeSelector"].get("matchExpressions") or ()
    shown = [
        {"ScopeName": term.get("scopeName", ""), "Operator": term.get("operator", ""), "Values": term.get("values")}
        for term in terms
    ]
    for term in terms:
        causes += _term(term, hard, path, {"MatchExpressions": shown})
    return causes + _conflicts([term.get("scopeName") for term in terms], path, scopes or None)


def _amounts(amounts: Mapping[str, Any], path: str) -> list[StatusCause]:
    causes: list[StatusCause] = []
    for name, amount in amounts.items():
        causes += resource_name(name, f"{path}[{name}]")
        if "/" not in name and not _is_standard(name):
            causes.append(invalid(f"{path}[{name}]", name, "must be a standard resource for quota"))
        causes += amount_of(name, amount, f"{path}[{name}]")
    return causes


def _is_standard(name: str) -> bool:
    return name in STANDARD or name.startswith(("hugepages-", "requests.hugepages-"))


def _misfits(scope: str, hard: Mapping[str, Any], path: str, value: Any) -> list[StatusCause]:
    """Resources that a scope says nothing of."""
    standard = [name for name in hard if _is_standard(name)] if scope in quotas.SCOPES else []
    detail = "unsupported scope applied to resource"
    return [invalid(path, value, detail) for name in standard if not quotas.scope_fits(scope, name)]


def _conflicts(scopes: Sequence[str | None], path: str, value: Any) -> list[StatusCause]:
    pairs = [pair for pair in _OPPOSITES if all(scope in scopes for scope in pair)]
    return [invalid(path, value, "conflicting scopes") for _ in pairs]


def _term(term: Mapping[str, Any], hard: Mapping[str, Any], path: str, selector: Any) -> list[StatusCause]:
    scope, operator, values = str(term.get("scopeName") or ""), term.get("operator"), term.get("values") or []
    causes = [] if scope in quotas.SCOPES else [invalid(f"{path}.scopeName", scope, "unsupported scope")]
    causes += _misfits(scope, hard, path, selector)
    if scope in quotas.WITHOUT_VALUES and operator != "Exists":
        causes.append(invalid(f"{path}.operator", operator or "", _ONLY_EXISTS))
    if operator in ("In", "NotIn"):
        detail = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector"
        causes += [] if values else [required(f"{path}.values", detail)]
    elif operator in ("Exists", "DoesNotExist"):
        detail = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector"
        causes += [invalid(f"{path}.values", values, detail)] if values else []
    else:
        causes.append(invalid(f"{path}.operator", operator or "", "not a valid selector operator"))
    return causes


def _validate_status(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """What is allowed and what is used."""
    return [
        cause for part in ("hard", "used")
        for cause in _amounts(dig(new, "status", part, default={}), f"status.{part}")
    ]


def _validate_update(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """Scopes never change."""
    fresh, stored = new.get("spec") or {}, old.get("spec") or {}
    same = set(fresh.get("scopes") or ()) == set(stored.get("scopes") or ())
    return [] if same else [invalid("spec.scopes", fresh.get("scopes"), IMMUTABLE)]


def _cells(quota: Mapping[str, Any], now_s: int) -> Cells:
    hard, used = (dig(quota, "status", field, default={}) for field in ("hard", "used"))
    shown = [(name, f"{name}: {used.get(name, '0')}/{hard[name]}") for name in sorted(hard)]
    requests = ", ".join(text for name, text in shown if not name.startswith("limits."))
    limits = ", ".join(text for name, text in shown if name.startswith("limits."))
    return [name_of(quota), requests, limits, age(quota, now_s)]


RESOURCEQUOTAS = Resource(
    group="",
    version="v1",
    plural="resourcequotas",
    singular="resourcequota",
    kind="ResourceQuota",
    namespaced=True,
    short_names=("quota",),
    subresources=(status_of("ResourceQuota"),),
    defaults=_fill_defaults,
    validate=_validate,
    validate_update=_validate_update,
    validate_status=_validate_status,
    columns=(
        NAME,
        Column("Request", "What is used of the requests and counts, and their limits."),
        Column("Limit", "What is used of the limits of containers, and their limits."),
        AGE,
    ),
    cells=_cells,
)
