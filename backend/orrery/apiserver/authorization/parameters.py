"""Who writes an admission policy must be allowed to read its parameters, because the policy's messages can show them.

Source: Kubernetes, ``pkg/registry/admissionregistration/*/authz.go``.
"""

from __future__ import annotations

from typing import Any

from orrery.apiserver.authorization.authorizer import Authorizer
from orrery.apiserver.authorization.decision import Attributes
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.requests import RequestInfo
from orrery.apiserver.storage.registry import ObjectRegistry
from orrery.machinery.objects import Document, name_of
from orrery.machinery.policies.rbac import ALL
from orrery.machinery.resources import (
    MUTATINGADMISSIONPOLICIES,
    MUTATINGADMISSIONPOLICYBINDINGS,
    VALIDATINGADMISSIONPOLICIES,
    VALIDATINGADMISSIONPOLICYBINDINGS,
)
from orrery.machinery.validation.causes import forbidden
from orrery.machinery.wire import StatusError

_POLICIES = (VALIDATINGADMISSIONPOLICIES, MUTATINGADMISSIONPOLICIES)
_OF_BINDINGS = {
    VALIDATINGADMISSIONPOLICYBINDINGS.plural: VALIDATINGADMISSIONPOLICIES,
    MUTATINGADMISSIONPOLICYBINDINGS.plural: MUTATINGADMISSIONPOLICIES,
}


async def check(
    authorizer: Authorizer, registry: ObjectRegistry, exchange: Exchange, new: Document, old: Document | None
) -> None:
    """Checks a new version of a policy or a binding. Raises StatusError 422."""
    spec, before = new.get("spec") or {}, (old or {}).get("spec") or {}
    if exchange.resource in _POLICIES:
        kind = spec.get("paramKind")
        if not kind or kind == before.get("paramKind"):
            return
        if not await _may(authorizer, registry, exchange, "get", kind, ALL, ALL):
            what = f"(kind={kind.get('kind', '')}, apiVersion={kind.get('apiVersion', '')})"
            why = f'must have "get" permission on all objects of the referenced paramKind {what}'
            _refuse(exchange, new, "spec.paramKind", why)
        return
    reference = spec.get("paramRef")
    same = reference == before.get("paramRef") and spec.get("policyName") == before.get("policyName")
    if not reference or same:
        return
    policy = registry.cacher.find(_OF_BINDINGS[exchange.resource.plural], "", str(spec.get("policyName", "")))
    kind = ((policy or {}).get("spec") or {}).get("paramKind") or {}
    name, namespace = str(reference.get("name") or ""), str(reference.get("namespace") or "")
    verb = "get" if name else "list"
    if not await _may(authorizer, registry, exchange, verb, kind, namespace, name):
        why = f'does not have "{verb}" permission on the object referenced by paramRef'
        _refuse(exchange, new, "spec.paramRef", why)


async def _may(
    authorizer: Authorizer, registry: ObjectRegistry, exchange: Exchange, verb: str, kind: dict[str, Any],
    namespace: str, name: str,
) -> bool:
    """Whether the user may read such objects; of a kind that is not known, all kinds."""
    version = str(kind.get("apiVersion") or "")
    resource = registry.kinds.by_kind(version, str(kind.get("kind") or ""))
    group = version.rpartition("/")[0] if version else ALL
    info = RequestInfo(verb, "", resource, "", namespace, name, unserved=(group, ALL))
    decision = await authorizer.decide(Attributes(exchange.identity, info))
    return bool(decision.allowed)


def _refuse(exchange: Exchange, new: Document, field: str, why: str) -> None:
    user = exchange.identity
    described = f"&{{{user.name} {user.uid} [{' '.join(user.groups)}] map[]}}"
    raise StatusError.invalid(exchange.resource, name_of(new), [forbidden(field, f"user {described} {why}")])
