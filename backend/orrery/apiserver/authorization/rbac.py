"""RBAC: a request is allowed if a rule of a role that is bound to the user covers it. There are no rules that deny.

The roles and bindings come from the watch cache. The rules of each user are collected once and kept until an object of
these four kinds changes.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple, Protocol

from orrery.apiserver.authorization.decision import NO_OPINION, Attributes, AuthorizationDecision
from orrery.apiserver.identity import User
from orrery.machinery.indexes import IndexFunction
from orrery.machinery.objects import Document, name_of, namespace_of
from orrery.machinery.policies.rbac import SERVICE_ACCOUNT, PolicyRule, RequestedAction, allows, applies_to
from orrery.machinery.resources import CLUSTERROLEBINDINGS, CLUSTERROLES, ROLEBINDINGS, ROLES, Resource

RBAC = "RBAC"  # its name in --authorization-mode
KINDS = (CLUSTERROLEBINDINGS, CLUSTERROLES, ROLEBINDINGS, ROLES)
_MAX_KEPT = 1024
_MAX_ACTIONS = 256  # remembered for each user and namespace

_Candidate = tuple[PolicyRule, AuthorizationDecision]  # a rule, and the decision if it allows a request


class PolicySource(Protocol):
    """Where roles and bindings come from: the watch cache."""

    def find(self, resource: Resource, namespace: str, name: str) -> Document | None: ...

    def listed(self, resource: Resource, namespace: str = "") -> list[Document]: ...

    def indexed(self, resource: Resource, function: IndexFunction, value: str) -> list[Document]: ...

    def version(self, resource: Resource) -> int: ...


class Grant(NamedTuple):
    """A rule that a user has, and the binding that gives it."""

    rule: PolicyRule
    source: str


class Grants(NamedTuple):
    """All rules of a user for one namespace, and what is wrong with their bindings. ``by_action`` remembers the rules
    that cover an action, whatever the object's name."""

    rules: tuple[Grant, ...]
    errors: tuple[str, ...]
    by_action: dict[tuple[str, ...], list[_Candidate]]


class RbacAuthorizer:
    """One API server's RBAC authorizer. It caches each user's permissions until a role or binding changes."""

    def __init__(self, source: PolicySource) -> None:
        self._source = source
        self._version: tuple[int, ...] = ()
        self._kept: dict[tuple[User, str], Grants] = {}

    def decide(self, request: Attributes) -> AuthorizationDecision:
        """Allowed, or no opinion."""
        action, grants = request.action, self.grants(request.user, request.info.namespace)
        unnamed = (action.verb, action.group, action.resource, action.subresource, action.path)
        candidates = grants.by_action.get(unnamed)
        if candidates is None:
            if len(grants.by_action) >= _MAX_ACTIONS:
                grants.by_action.clear()
            candidates = grants.by_action[unnamed] = _candidates(grants, action)
        for rule, decision in candidates:
            if "resourceNames" not in rule or allows(rule, action):
                return decision
        if not grants.errors:
            return NO_OPINION
        errors = grants.errors[0] if len(grants.errors) == 1 else f"[{', '.join(grants.errors)}]"
        return AuthorizationDecision(None, f"RBAC: {errors}")

    def grants(self, user: User, namespace: str) -> Grants:
        """All rules that the user has, in a namespace or (``""``) for the whole cluster."""
        version = tuple(map(self._source.version, KINDS))
        if version != self._version or len(self._kept) > _MAX_KEPT:
            self._version = version
            self._kept.clear()
        grants = self._kept.get((user, namespace))
        if grants is None:
            grants = self._kept[user, namespace] = self._collect(user, namespace)
        return grants

    def role_rules(self, reference: Document, namespace: str) -> Sequence[PolicyRule] | None:
        """The rules of the role that a binding names; None if there is no such role."""
        kind = ROLES if reference.get("kind") == "Role" else CLUSTERROLES
        role = self._source.find(kind, namespace if kind is ROLES else "", str(reference.get("name", "")))
        return None if role is None else role.get("rules") or ()

    def _collect(self, user: User, namespace: str) -> Grants:
        rules: list[Grant] = []
        errors: list[str] = []
        for binding, where in self._bindings(namespace):
            subjects = binding.get("subjects") or ()
            subject = next((one for one in subjects if applies_to(one, user.name, user.groups, where)), None)
            if subject is None:
                continue
            reference = binding["roleRef"]
            found = self.role_rules(reference, where)
            if found is None:
                kind = str(reference.get("kind", "")).lower()
                errors.append(f'{kind}.rbac.authorization.k8s.io "{reference.get("name", "")}" not found')
                continue
            source = _described(binding, subject)
            rules += [Grant(rule, source) for rule in found]
        return Grants(tuple(rules), tuple(errors), {})

    def _bindings(self, namespace: str) -> Iterator[tuple[Document, str]]:
        for binding in self._source.listed(CLUSTERROLEBINDINGS):
            yield binding, ""
        if namespace:
            for binding in self._source.listed(ROLEBINDINGS, namespace):
                yield binding, namespace


def _candidates(grants: Grants, action: RequestedAction) -> list[_Candidate]:
    """The rules that cover the action for at least one name, in order."""
    found = []
    for rule, source in grants.rules:
        names = (rule.get("resourceNames") or ()) if action.resource else ()
        if allows(rule, action._replace(name=names[0]) if names else action):
            found.append((rule, AuthorizationDecision(True, f"RBAC: allowed by {source}", RBAC)))
    return found


def _described(binding: Document, subject: Document) -> str:
    """``ClusterRoleBinding "x" of ClusterRole "view" to User "jane"``"""
    namespace, reference = namespace_of(binding), binding["roleRef"]
    name = f"{name_of(binding)}/{namespace}" if namespace else name_of(binding)
    who = str(subject.get("name", ""))
    if subject.get("kind") == SERVICE_ACCOUNT:
        who = f"{who}/{subject.get('namespace') or namespace}"
    kind = "RoleBinding" if namespace else "ClusterRoleBinding"
    return f'{kind} "{name}" of {reference["kind"]} "{reference["name"]}" to {subject["kind"]} "{who}"'
