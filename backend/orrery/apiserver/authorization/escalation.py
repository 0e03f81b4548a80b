"""Nobody can give permissions that they do not have, neither in a role nor by binding one.

The verbs ``escalate`` (on roles) and ``bind`` (on the role that a binding names) are exceptions, and so is the group
``system:masters`` (``pkg/registry/rbac/*/policybased``). A change of labels is checked too, because it can add a role's
rules to an aggregated one. Only what the garbage collector changes is not.
"""

from __future__ import annotations

from collections.abc import Sequence

from orrery.apiserver.authorization import parameters
from orrery.apiserver.authorization.authorizer import Authorizer
from orrery.apiserver.authorization.decision import Attributes
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.identity import MASTERS
from orrery.apiserver.requests import RequestInfo
from orrery.apiserver.storage.registry import ObjectRegistry
from orrery.machinery.objects import Document, dig, drop, name_of
from orrery.machinery.policies.rbac import EVERYTHING, PolicyRule, missing, quoted, written
from orrery.machinery.resources import CLUSTERROLEBINDINGS, CLUSTERROLES, ROLEBINDINGS, ROLES
from orrery.machinery.wire import StatusError

_OF_THE_COLLECTOR = ("ownerReferences", "finalizers", "managedFields")
_POLICIES = (
    "validatingadmissionpolicies", "validatingadmissionpolicybindings", "mutatingadmissionpolicies",
    "mutatingadmissionpolicybindings",
)


async def check(
    authorizer: Authorizer, registry: ObjectRegistry, exchange: Exchange, new: Document, old: Document | None
) -> None:
    """Checks a new version of a role, an admission policy, or a binding of one. Raises StatusError 403, 404, 422."""
    resource = exchange.resource
    if MASTERS in exchange.identity.groups:
        return
    if resource in (ROLES, CLUSTERROLES):
        await _check_role(authorizer, exchange, new, old)
    elif resource in (ROLEBINDINGS, CLUSTERROLEBINDINGS):
        await _check_binding(authorizer, exchange, new, old)
    elif resource.plural in _POLICIES and resource.custom is None:
        await parameters.check(authorizer, registry, exchange, new, old)


def _is_kept(new: Document, old: Document | None) -> bool:
    """Whether nothing changes but owners and finalizers."""
    if old is None:
        return False
    for field in _OF_THE_COLLECTOR:
        new, old = drop(new, "metadata", field), drop(old, "metadata", field)
    return new == old


async def _check_role(authorizer: Authorizer, exchange: Exchange, new: Document, old: Document | None) -> None:
    if _is_kept(new, old) or await _may(authorizer, exchange, "escalate", exchange.info):
        return
    _confirm(authorizer, exchange, new, new.get("rules") or ())
    aggregates = any(dig(role, "aggregationRule", "clusterRoleSelectors") for role in (new, old or {}))
    if aggregates and missing(_owned(authorizer, exchange), EVERYTHING):
        why = "must have cluster-admin privileges to use the aggregationRule"
        raise StatusError.forbidden(exchange.resource, name_of(new), why)


async def _check_binding(authorizer: Authorizer, exchange: Exchange, new: Document, old: Document | None) -> None:
    reference = new.get("roleRef") or {}
    if _is_kept(new, old):
        return
    kind = ROLES if reference.get("kind") == "Role" else CLUSTERROLES
    namespace, name = exchange.info.namespace, str(reference.get("name", ""))
    if await _may(authorizer, exchange, "bind", RequestInfo("bind", "", kind, "", namespace, name)):
        return
    rules = authorizer.rbac.role_rules(reference, namespace)
    if rules is None:
        raise StatusError.not_found(exchange.resource, name)  # Kubernetes names the wrong kind here
    _confirm(authorizer, exchange, new, rules)


async def _may(authorizer: Authorizer, exchange: Exchange, verb: str, info: RequestInfo) -> bool:
    decision = await authorizer.decide(Attributes(exchange.identity, info._replace(verb=verb)))
    return bool(decision.allowed)


def _owned(authorizer: Authorizer, exchange: Exchange) -> list[PolicyRule]:
    grants = authorizer.rbac.grants(exchange.identity, exchange.info.namespace)
    return [grant.rule for grant in grants.rules]


def _confirm(authorizer: Authorizer, exchange: Exchange, new: Document, rules: Sequence[PolicyRule]) -> None:
    grants = authorizer.rbac.grants(exchange.identity, exchange.info.namespace)
    lacking = missing([grant.rule for grant in grants.rules], rules)
    if not lacking:
        return
    user, listed = exchange.identity, "\n".join(sorted(written(rule) for rule in lacking))
    if grants.errors:
        listed += f"; resolution errors: [{' '.join(grants.errors)}]"
    raise StatusError.forbidden(exchange.resource, name_of(new), (
        f'user "{user.name}" (groups={quoted(user.groups)}) is attempting to grant RBAC permissions not currently '
        f"held:\n{listed}"
    ))
