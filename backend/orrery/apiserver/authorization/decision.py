"""A question to the authorizers, and their answer."""

from __future__ import annotations

from typing import NamedTuple

from orrery.apiserver.authorization.selectors import NO_SELECTORS, Selectors
from orrery.apiserver.identity import User
from orrery.apiserver.requests import RequestInfo
from orrery.machinery.policies.rbac import RequestedAction


class Attributes(NamedTuple):
    """Who wants to do what. ``selectors`` limit a list, a watch or the deletion of a collection."""

    user: User
    info: RequestInfo
    selectors: Selectors = NO_SELECTORS

    @property
    def action(self) -> RequestedAction:
        """What rules are compared with."""
        info = self.info
        if not info.plural:
            return RequestedAction(info.verb, path=info.path)
        return RequestedAction(info.verb, info.group, info.plural, info.subresource, info.name)


class AuthorizationDecision(NamedTuple):
    """``allowed`` is None for no opinion: the next authorizer is asked. ``by`` is the mode that decided. ``error``
    says why an authorizer could not answer. ``rule``: what allowed the request, for the page only."""

    allowed: bool | None
    reason: str = ""
    by: str = ""
    error: str = ""
    rule: str = ""


NO_OPINION = AuthorizationDecision(None)


def refusal(request: Attributes, reason: str) -> str:
    """The sentence of a 403, after ``pods is forbidden:``."""
    info = request.info
    if not info.plural:
        sentence = f'User "{request.user.name}" cannot {info.verb} path "{info.path}"'
    else:
        where = f'in the namespace "{info.namespace}"' if info.namespace else "at the cluster scope"
        sentence = (
            f'User "{request.user.name}" cannot {info.verb} resource "{info.qualified}" in API group "{info.group}" '
            f"{where}"
        )
    return f"{sentence}: {reason}" if reason else sentence
