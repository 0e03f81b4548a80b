"""ABAC: a request is allowed if a line of the policy file covers it (--authorization-policy-file)."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from orrery.apiserver.authorization.decision import Attributes, AuthorizationDecision
from orrery.apiserver.identity import AUTHENTICATED, UNAUTHENTICATED, User
from orrery.machinery.policies.rbac import ALL, PolicyRule

API_VERSION = "abac.authorization.kubernetes.io/v1beta1"
_READS = ("get", "list", "watch")

Policy = Mapping[str, Any]


class AbacAuthorizer:
    """Decides by the ``spec`` of each policy."""

    def __init__(self, policies: Sequence[Policy]) -> None:
        self._policies = policies

    def decide(self, attributes: Attributes) -> AuthorizationDecision:
        """Allowed, or no opinion."""
        for policy in self._policies:
            if _is_subject(policy, attributes.user) and _covers(policy, attributes):
                return AuthorizationDecision(True, rule=json.dumps(dict(policy), ensure_ascii=False))
        return AuthorizationDecision(None, "No policy matched.")

    def rules(self, user: User, namespace: str) -> Iterator[PolicyRule]:
        """The user's policies for a namespace, as rules of RBAC."""
        for policy in self._policies:
            if _is_subject(policy, user) and policy.get("namespace", "") in (ALL, namespace):
                verbs = list(_READS) if policy.get("readonly") else [ALL]
                if policy.get("resource"):
                    yield {"verbs": verbs, "apiGroups": [policy.get("apiGroup", "")], "resources": [policy["resource"]]}
                if policy.get("nonResourcePath"):
                    yield {"verbs": verbs, "nonResourceURLs": [policy["nonResourcePath"]]}


def _is_subject(policy: Policy, user: User) -> bool:
    name, group = policy.get("user", ""), policy.get("group", "")
    if not name and not group:
        return False
    known = UNAUTHENTICATED not in user.groups
    is_user = not name or name == user.name or (name == "*" and known)
    return is_user and (not group or group in user.groups or (group == "*" and AUTHENTICATED in user.groups))


def _covers(policy: Policy, attributes: Attributes) -> bool:
    info = attributes.info
    if policy.get("readonly") and info.verb not in _READS:
        return False
    if not info.plural:
        path = str(policy.get("nonResourcePath", ""))
        return path == info.path or (path.endswith("*") and info.path.startswith(path[:-1]))
    wanted = (("namespace", info.namespace), ("resource", info.plural), ("apiGroup", info.group))
    return all(policy.get(field, "") in ("*", value) for field, value in wanted)
