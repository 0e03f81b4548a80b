"""Handlers of subresources. ``status`` and ``scale`` work for every kind that declares them. Each other subresource has
a module here and its line in ``subresource_handlers``.
"""

from __future__ import annotations

from collections.abc import Awaitable
from functools import partial

from orrery.apiserver.authentication.accounts import AccountTokens
from orrery.apiserver.exchange import Exchange, Handler
from orrery.apiserver.extensions.remote import RemoteCaller
from orrery.apiserver.subresources import (
    account_token,
    namespace_finalize,
    pod_binding,
    pod_eviction,
    pod_streams,
    proxy,
    scale,
)
from orrery.apiserver.verbs import applying, reading, writing
from orrery.apiserver.verbs.writing import WritePath
from orrery.machinery.resources import RESOURCES
from orrery.machinery.wire import ApiResponse

__all__ = ["CUSTOM", "subresource_handlers"]

CUSTOM = ""  # in place of the plural of a custom resource


def subresource_handlers(
    writes: WritePath, caller: RemoteCaller, accounts: AccountTokens
) -> dict[tuple[str, str], Handler]:
    """The handlers of one server, by plural and subresource."""
    registry = writes.registry
    verbs: dict[str, Handler] = {
        "get": partial(reading.get, registry), "update": partial(writing.update, writes),
        "patch": partial(applying.patch, writes),
    }

    def part(exchange: Exchange) -> Awaitable[ApiResponse]:
        """A part of the object, which is written like the whole."""
        return verbs[exchange.info.verb](exchange)

    of_every_kind: dict[str, Handler] = {"status": part, "approval": part, "scale": partial(scale.scale, writes)}
    proxied = partial(proxy.proxy, writes.admission, registry.storage, caller)
    return {
        ("namespaces", "finalize"): partial(namespace_finalize.finalize, registry),
        ("serviceaccounts", "token"): partial(account_token.create, writes, accounts),
        ("pods", "binding"): partial(pod_binding.bind, writes),
        ("pods", "ephemeralcontainers"): part,
        ("pods", "resize"): part,
        ("pods", "eviction"): partial(pod_eviction.evict, writes),
        **{(kind.plural, "proxy"): proxied for kind in proxy.PROXIED},
        **{("pods", kind): partial(pod_streams.refuse, writes) for kind in pod_streams.COMMANDS},
        ("pods", "log"): partial(pod_streams.log, writes, caller),
        **{(CUSTOM, name): handler for name, handler in of_every_kind.items()},
        **{
            (kind.plural, subresource.name): of_every_kind[subresource.name]
            for kind in RESOURCES for subresource in kind.subresources if subresource.name in of_every_kind
        },
    }
