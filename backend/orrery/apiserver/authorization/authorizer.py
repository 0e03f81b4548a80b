"""Asks the authorizers in the order of --authorization-mode. The first that allows or denies a request decides; if none
has an opinion, the request is denied."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import TYPE_CHECKING

from orrery.apiserver.access_config import AccessConfig
from orrery.apiserver.authorization.abac import AbacAuthorizer
from orrery.apiserver.authorization.decision import Attributes, AuthorizationDecision
from orrery.apiserver.authorization.node import NodeAuthorizer
from orrery.apiserver.authorization.rbac import RBAC, PolicySource, RbacAuthorizer
from orrery.apiserver.authorization.webhook import WebhookAuthorizer
from orrery.apiserver.identity import MASTERS, User
from orrery.machinery.policies.rbac import EVERYTHING, PolicyRule

if TYPE_CHECKING:
    from orrery.apiserver.server import ApiServer

DecideAtOnce = Callable[[Attributes], AuthorizationDecision]
Decide = Callable[[Attributes], AuthorizationDecision | Awaitable[AuthorizationDecision]]

NODE, ABAC, WEBHOOK, ALWAYS_ALLOW, ALWAYS_DENY = "Node", "ABAC", "Webhook", "AlwaysAllow", "AlwaysDeny"

_OF_MASTERS = AuthorizationDecision(True, "", MASTERS)


def local_authorizers(source: PolicySource, config: AccessConfig) -> dict[str, DecideAtOnce]:
    """The authorizers that need no other server, by their names in --authorization-mode."""
    return {
        NODE: NodeAuthorizer(source).decide,
        RBAC: RbacAuthorizer(source).decide,
        ABAC: AbacAuthorizer(config.policies).decide,
        ALWAYS_ALLOW: lambda _: AuthorizationDecision(True),
        ALWAYS_DENY: lambda _: AuthorizationDecision(None, "Everything is forbidden."),
    }


class Authorizer:
    """The authorizers of one server."""

    def __init__(self, server: ApiServer) -> None:
        source, config = server.cacher, server.config.access
        self.rbac = RbacAuthorizer(source)
        self._abac = AbacAuthorizer(config.policies)
        known: dict[str, Decide] = {**local_authorizers(source, config), RBAC: self.rbac.decide}
        if config.authorizer is not None:
            known[WEBHOOK] = WebhookAuthorizer(server, config.authorizer).decide
        self.modes = tuple((mode, known[mode]) for mode in config.modes)

    async def decide(self, request: Attributes) -> AuthorizationDecision:
        """Whether the request is allowed, by which authorizer, and why or why not. Members of ``system:masters`` are
        always allowed."""
        if MASTERS in request.user.groups:
            return _OF_MASTERS
        reasons: list[str] = []
        error = ""
        for mode, decide in self.modes:
            opinion = decide(request)
            decision = opinion if isinstance(opinion, AuthorizationDecision) else await opinion
            if decision.allowed is not None:
                return decision if decision.by == mode else decision._replace(by=mode)
            if decision.reason:
                reasons.append(decision.reason)
            error = error or decision.error
        return AuthorizationDecision(False, "\n".join(reasons), error=error)

    def rules(self, user: User, namespace: str) -> tuple[list[PolicyRule], list[str]]:
        """What a user may do in a namespace, and why some authorizers cannot tell."""
        rules: list[PolicyRule] = []
        problems: list[str] = []
        for mode, _ in self.modes:
            if mode == RBAC:
                rules += [grant.rule for grant in self.rbac.grants(user, namespace).rules]
            elif mode == ABAC:
                rules += self._abac.rules(user, namespace)
            elif mode == ALWAYS_ALLOW:
                rules += EVERYTHING
            elif mode == WEBHOOK or (mode == NODE and user.node):
                problems.append(f"{mode.lower()} authorizer does not support user rule resolution")
        return rules, problems
