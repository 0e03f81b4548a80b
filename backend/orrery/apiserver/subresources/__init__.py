"""Handlers of subresources. ``status`` and ``scale`` work for every kind that declares them. Each other subresource has
a module here and its line in ``SUBRESOURCES``.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from orrery.apiserver.exchange import Exchange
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
from orrery.machinery.resources import RESOURCES, Resource
from orrery.machinery.wire import ApiResponse

__all__ = ["SUBRESOURCES", "subresource_handler"]

Handler = Callable[[Exchange], Awaitable[ApiResponse]]

_PART: dict[str, Handler] = {"get": reading.get, "update": writing.update, "patch": applying.patch}


async def _part(exchange: Exchange) -> ApiResponse:
    """A part of the object, which is written like the whole."""
    return await _PART[exchange.info.verb](exchange)


_OF_EVERY_KIND: dict[str, Handler] = {"status": _part, "approval": _part, "scale": scale.scale}

# By plural and subresource.
SUBRESOURCES: dict[tuple[str, str], Handler] = {
    ("namespaces", "finalize"): namespace_finalize.finalize,
    ("serviceaccounts", "token"): account_token.create,
    ("pods", "binding"): pod_binding.bind,
    ("pods", "ephemeralcontainers"): _part,
    ("pods", "resize"): _part,
    ("pods", "eviction"): pod_eviction.evict,
    **{(kind.plural, "proxy"): proxy.proxy for kind in proxy.PROXIED},
    **{("pods", kind): pod_streams.refuse for kind in pod_streams.COMMANDS},
    ("pods", "log"): pod_streams.log,
    **{
        (kind.plural, subresource.name): _OF_EVERY_KIND[subresource.name]
        for kind in RESOURCES for subresource in kind.subresources if subresource.name in _OF_EVERY_KIND
    },
}


def subresource_handler(resource: Resource, name: str) -> Handler:
    """The function that answers requests for a subresource."""
    return SUBRESOURCES[resource.plural, name] if resource.custom is None else _OF_EVERY_KIND[name]
