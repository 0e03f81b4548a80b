"""What a request needs beyond its own verb, known only later.

An update or an applied patch that would create its object needs ``create`` (``withAuthorization``), and so does a
command in a Pod, though its request is a GET: who may only read must not run anything.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from orrery.apiserver.authorization.decision import Attributes, refusal
from orrery.machinery.wire import StatusError

if TYPE_CHECKING:
    from orrery.apiserver.exchange import Exchange


async def may_create(exchange: Exchange) -> None:
    """Returns if the user may also ``create`` what the request names. Raises StatusError 403."""
    info = exchange.info
    if info.verb == "create":
        return
    attributes = Attributes(exchange.identity, info._replace(verb="create"))
    decision = await exchange.server.authorizer.decide(attributes)
    if not decision.allowed:
        await exchange.server.refresh_policy(exchange.identity)
        decision = await exchange.server.authorizer.decide(attributes)
    if not decision.allowed:
        exchange.stage = "authorization"
        raise StatusError.forbidden(info.resource, info.name, refusal(attributes, decision.reason))
