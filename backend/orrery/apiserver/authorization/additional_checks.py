"""What a request needs beyond its own verb, known only later.

An update or an applied patch that would create its object needs ``create`` (``withAuthorization``), and so does a
command in a Pod, though its request is a GET: who may only read must not run anything.
"""

from __future__ import annotations

from orrery.apiserver.authorization.authorizer import Authorizer
from orrery.apiserver.authorization.decision import Attributes, refusal
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.requests import RequestInfo
from orrery.machinery.wire import StatusError


async def may_create(authorizer: Authorizer, exchange: Exchange) -> None:
    """Returns if the user may also ``create`` what the request names. Raises StatusError 403."""
    info = exchange.info
    if info.verb == "create":
        return
    why = await why_refused(authorizer, exchange, info._replace(verb="create"))
    if why:
        exchange.stage = "authorization"
        raise StatusError.forbidden(info.resource, info.name, why)


async def why_refused(authorizer: Authorizer, exchange: Exchange, asked: RequestInfo) -> str:
    """Why the request's user may not do this other thing; "" if they may."""
    attributes = Attributes(exchange.identity, asked)
    decision = await authorizer.decide(attributes)
    if not decision.allowed:
        await authorizer.refresh_policy(exchange.identity)
        decision = await authorizer.decide(attributes)
    return "" if decision.allowed else refusal(attributes, decision.reason)
