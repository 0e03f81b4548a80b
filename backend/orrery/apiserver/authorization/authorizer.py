"""Asks the authorizers in the order of --authorization-mode. The first that allows or denies a request decides; if none
has an opinion, the request is denied."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from orrery.apiserver.access_config import AccessConfig
from orrery.apiserver.authorization.abac import AbacAuthorizer
from orrery.apiserver.authorization.decision import Attributes, AuthorizationDecision
from orrery.apiserver.authorization.node import NodeAuthorizer
from orrery.apiserver.authorization.rbac import RBAC, PolicySource, RbacAuthorizer
from orrery.apiserver.authorization.webhook import WebhookAuthorizer
from orrery.apiserver.extensions.remote import RemoteCaller
from orrery.apiserver.identity import MASTERS, User
from orrery.apiserver.storage.cacher import Cacher
from orrery.apiserver.storage.store import Storage
from orrery.kernel import SECOND, Process, TimeoutExpired
from orrery.machinery.policies.rbac import EVERYTHING, PolicyRule
from orrery.machinery.resources import PODS

DecideAtOnce = Callable[[Attributes], AuthorizationDecision]
Decide = Callable[[Attributes], AuthorizationDecision | Awaitable[AuthorizationDecision]]

NODE, ABAC, WEBHOOK, ALWAYS_ALLOW, ALWAYS_DENY = "Node", "ABAC", "Webhook", "AlwaysAllow", "AlwaysDeny"

POLICY_WAIT_NS = 3 * SECOND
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
    """The authorizers of one server. ``policy_ready`` is set when the default roles exist."""

    def __init__(
        self, process: Process, config: AccessConfig, cacher: Cacher, storage: Storage, caller: RemoteCaller
    ) -> None:
        self._process, self._cacher, self._storage = process, cacher, storage
        self.policy_ready = process.event()
        self.rbac = RbacAuthorizer(cacher)
        self._abac = AbacAuthorizer(config.policies)
        known: dict[str, Decide] = {**local_authorizers(cacher, config), RBAC: self.rbac.decide}
        if config.authorizer is not None:
            known[WEBHOOK] = WebhookAuthorizer(process, caller, config.authorizer).decide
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

    async def refresh_policy(self, user: User) -> None:
        """Waits for what a refusal may be missing: default roles that are still being created, and, for a kubelet, Pods
        that have just been bound to its Node."""
        if not self.policy_ready.is_set():
            try:
                with self._process.timeout(POLICY_WAIT_NS):
                    await self.policy_ready.wait()
            except TimeoutExpired:
                return
        if user.node:
            await self._cacher.wait_fresh(await self._storage.revision(PODS, quiet=True))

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
