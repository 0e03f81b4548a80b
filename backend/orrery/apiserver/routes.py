"""Which handler answers an authorized request."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from functools import partial

from orrery.apiserver.authentication.accounts import AccountTokens
from orrery.apiserver.endpoints import components
from orrery.apiserver.endpoints.paths import PathEndpoints
from orrery.apiserver.exchange import Exchange, Handler
from orrery.apiserver.extensions import aggregation, remote_watch
from orrery.apiserver.extensions.remote import RemoteCaller
from orrery.apiserver.subresources import CUSTOM, pod_binding, pod_streams, subresource_handlers
from orrery.apiserver.subresources.pod_streams import STREAMS
from orrery.apiserver.verbs import applying, deletion, options, reading, watching, writing
from orrery.apiserver.verbs.watching import Watches
from orrery.apiserver.verbs.writing import WritePath
from orrery.machinery.resources import BINDINGS, COMPONENTSTATUSES
from orrery.machinery.wire import ApiResponse, StatusError

Relay = Callable[[Exchange], Awaitable[None]]
"""Sends the messages of an open stream until it ends."""


class Router:
    """The handlers of one server, each with what it needs. ``reviews``: by plural."""

    def __init__(
        self, writes: WritePath, watches: Watches, caller: RemoteCaller, accounts: AccountTokens,
        reviews: Mapping[str, Handler], paths: PathEndpoints,
    ) -> None:
        self._registry = registry = writes.registry
        self._cacher = registry.cacher
        self._writes, self._watches, self._caller = writes, watches, caller
        self._reviews, self._paths = reviews, paths
        self._subresources = subresource_handlers(writes, caller, accounts)
        self._verbs: dict[str, Handler] = {
            "get": partial(reading.get, registry),
            "list": partial(reading.list_objects, registry),
            "create": partial(writing.create, writes),
            "update": partial(writing.update, writes),
            "patch": partial(applying.patch, writes),
            "delete": partial(deletion.delete, writes),
            "deletecollection": partial(deletion.delete_collection, writes),
        }

    async def answer(self, exchange: Exchange) -> ApiResponse:
        """The answer to a request that is no stream. Raises StatusError."""
        info = exchange.info
        resource = info.resource
        if exchange.request.query:
            options.check(exchange)
        if resource is None:
            group_version = tuple(info.path.strip("/").split("/")[1:3])
            if group_version in self._registry.kinds.silent:
                return await aggregation.forward_unchecked(self._cacher, self._caller, exchange, *group_version)
            if not info.known:
                raise StatusError.unknown_path()
            return await self._paths.serve(exchange)
        if resource.served_by is not None:
            return await aggregation.forward(self._cacher, self._caller, exchange)
        if info.subresource:
            declared = resource.subresource(info.subresource)
            if declared is None:
                raise StatusError.unknown_path()
            if info.verb not in declared.verbs:
                raise StatusError.method_not_allowed(resource, info.verb)
            plural = resource.plural if resource.custom is None else CUSTOM
            return await self._subresources[plural, info.subresource](exchange)
        review = self._reviews.get(resource.plural) if resource.custom is None else None
        if review is not None:
            if info.verb != "create":
                raise StatusError.method_not_allowed(resource, info.verb)
            return await review(exchange)
        if exchange.strategy.warning:
            exchange.warnings.append(exchange.strategy.warning)
        if info.verb not in resource.verbs or info.verb not in self._verbs:
            raise StatusError.method_not_allowed(resource, info.verb)
        if resource is BINDINGS:
            return await pod_binding.bind_named(self._writes, exchange)
        if resource is COMPONENTSTATUSES:
            return await components.serve(self._paths.etcd, exchange)
        if resource.custom is not None and resource.custom.terminating and info.verb == "create":
            why = "create not allowed while custom resource definition is terminating"
            raise StatusError.of(405, "MethodNotAllowed", why)
        everywhere = resource.namespaced and not info.namespace
        if (info.verb == "create" and info.name) or (everywhere and info.verb not in ("list", "watch")):
            raise StatusError.method_not_allowed(None, info.verb)
        return await self._verbs[info.verb](exchange)

    async def open(self, exchange: Exchange) -> tuple[ApiResponse, Relay | None]:
        """The answer with which a stream begins, and what sends the rest. Raises StatusError."""
        info = exchange.info
        if info.resource is not None and info.resource.served_by is not None:
            response, watch = await remote_watch.begin(self._cacher, self._caller, self._watches, exchange)
            return response, None if watch is None else watch.relay
        if info.subresource in STREAMS:
            stream = await pod_streams.begin(self._writes, self._caller, exchange)
            return ApiResponse(200, None, pod_streams.TEXT), stream.relay
        return await watching.begin(self._registry, exchange), self._watches.serve
