"""Why a user may do something, or why not: what each authorizer says, the rules that RBAC compares, and the roles that
would allow it."""

from __future__ import annotations

from typing import Literal, NamedTuple

from orrery.apiserver.access_config import AccessConfig
from orrery.apiserver.authorization.authorizer import WEBHOOK, local_authorizers
from orrery.apiserver.authorization.decision import Attributes
from orrery.apiserver.authorization.rbac import PolicySource, RbacAuthorizer
from orrery.apiserver.events import CheckedRule
from orrery.apiserver.identity import ANONYMOUS, MASTERS
from orrery.machinery.objects import Document, name_of, namespace_of
from orrery.machinery.policies.rbac import RequestedAction, allows, written
from orrery.machinery.resources import CLUSTERROLES, ROLES

MAX_CHECKED = 50
MAX_ROLES = 10
ANONYMOUS_AUTH = "anonymous-auth"  # the flag that ends a request before authorization


class Explanation(NamedTuple):
    """``checked`` ends with the rule that allows the request. If none does, ``roles`` would, those with the fewest
    permissions first (roles of the system only if there are no others), and ``rule`` is the smallest that would."""

    allowed: bool
    checked: tuple[CheckedRule, ...]
    roles: tuple[str, ...] = ()
    rule: str = ""


class Opinion(NamedTuple):
    """What one authorizer says. A webhook's opinion is ``unknown`` until it is asked."""

    authorizer: str
    says: Literal["allow", "deny", "pass", "unknown", "unasked"]
    reason: str = ""


def opinions(source: PolicySource, config: AccessConfig, attributes: Attributes) -> list[Opinion]:
    """The opinions of an API server's authorizers, in order. Those after the first that decides are not asked."""
    found = [Opinion(MASTERS, "allow")] if MASTERS in attributes.user.groups else []
    if attributes.user.name == ANONYMOUS and not config.anonymous:
        found = [Opinion(ANONYMOUS_AUTH, "deny")]
    local = local_authorizers(source, config)
    for mode in config.modes:
        if any(each.says in ("allow", "deny") for each in found):
            found.append(Opinion(mode, "unasked"))
        elif mode == WEBHOOK:
            found.append(Opinion(mode, "unknown"))
        else:
            decision = local[mode](attributes)
            reason = decision.reason or decision.rule
            found.append(Opinion(mode, "allow" if decision.allowed else "pass", reason))
    return found


def explain(source: PolicySource, attributes: Attributes) -> Explanation:
    """What RBAC says to a request. ``source`` has the roles and bindings."""
    action, info = attributes.action, attributes.info
    checked: list[CheckedRule] = []
    for grant in RbacAuthorizer(source).grants(attributes.user, info.namespace).rules:
        checked.append(CheckedRule(written(grant.rule), grant.source, allows(grant.rule, action)))
        if checked[-1].allows:
            return Explanation(True, tuple(checked[-MAX_CHECKED:]))
    return Explanation(
        False, tuple(checked[:MAX_CHECKED]), _sufficient(source, action, info.namespace), written(smallest(action))
    )


def smallest(action: RequestedAction) -> Document:
    """The rule that allows this and nothing else."""
    if not action.resource:
        return {"nonResourceURLs": [action.path], "verbs": [action.verb]}
    rule: Document = {"apiGroups": [action.group], "resources": [action.qualified], "verbs": [action.verb]}
    named = action.name and action.verb not in ("create", "list", "watch", "deletecollection")
    return rule | {"resourceNames": [action.name]} if named else rule


def _sufficient(source: PolicySource, action: RequestedAction, namespace: str) -> tuple[str, ...]:
    roles = [*(source.listed(ROLES, namespace) if namespace else ()), *source.listed(CLUSTERROLES)]
    found = [role for role in roles if any(allows(rule, action) for rule in role.get("rules") or ())]
    for_people = [role for role in found if not name_of(role).startswith("system:")]
    chosen = sorted(for_people or found, key=_power)[:MAX_ROLES]
    return tuple(f"{'Role' if namespace_of(role) else 'ClusterRole'} {name_of(role)}" for role in chosen)


def _power(role: Document) -> tuple[bool, int, str]:
    """Roles with wildcards come last."""
    rules = role.get("rules") or ()
    fields = ("verbs", "apiGroups", "resources")
    values = [value for rule in rules for field in fields for value in rule.get(field) or ()]
    return "*" in values, len(values), name_of(role)
