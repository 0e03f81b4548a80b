"""Watches of kinds that another server has (API aggregation).

The simulated network carries one answer for each request. So the other server answers with its first events, and the
watch stays open, without any, until an endpoint of its Service changes: then the connection would have broken.
"""

from __future__ import annotations

from typing import Any

import orjson

from orrery.apiserver.exchange import Exchange
from orrery.apiserver.extensions import aggregation
from orrery.apiserver.extensions.remote import RemoteCaller
from orrery.apiserver.storage.cacher import Cacher, Change
from orrery.apiserver.verbs.watching import Watches
from orrery.kernel import NO_CAUSE, Event, TimeoutExpired
from orrery.machinery.objects import dig, key_of, labels_of, namespace_of
from orrery.machinery.resources import ENDPOINTSLICES
from orrery.machinery.wire import ApiResponse, StatusError

_OF_SERVICE = "kubernetes.io/service-name"


class RemoteWatch:
    """An open watch. ``events`` are those that the other server has sent."""

    def __init__(self, cacher: Cacher, watches: Watches, exchange: Exchange, events: list[dict[str, Any]]) -> None:
        self._cacher, self._watches = cacher, watches
        self._exchange = exchange
        self._events = events
        self._ended = Event(exchange.process.kernel)
        self._addresses = self._endpoints()

    def _endpoints(self) -> list[str]:
        """The addresses behind the other server's Service."""
        assert self._exchange.resource.served_by is not None
        namespace, name, _ = self._exchange.resource.served_by
        slices = self._cacher.readable(ENDPOINTSLICES, namespace)
        return [
            address for one in slices if labels_of(one).get(_OF_SERVICE) == name
            for endpoint in one.get("endpoints") or () if dig(endpoint, "conditions", "ready", default=True)
            for address in endpoint.get("addresses") or ()
        ]

    def _note(self, change: Change) -> None:
        assert self._exchange.resource.served_by is not None
        namespace, name, _ = self._exchange.resource.served_by
        concerned = (namespace_of(change.obj), labels_of(change.obj).get(_OF_SERVICE)) == (namespace, name)
        if concerned and self._endpoints() != self._addresses:
            self._ended.set()

    async def relay(self, exchange: Exchange) -> None:
        """Sends the events and waits for the end."""
        for event in self._events:
            exchange.call.push(f"{event['type']} {key_of(event['object'])}", event, protocol="watch")
            if event["type"] == "ERROR":
                return
        number = self._cacher.listen(ENDPOINTSLICES, self._note, self._ended.set)
        try:
            with exchange.process.timeout(self._watches.timeout_ns(exchange)):
                await self._ended.wait()
        except TimeoutExpired:
            exchange.process.kernel.cause = NO_CAUSE
        finally:
            self._cacher.forget(ENDPOINTSLICES, number)


async def begin(
    cacher: Cacher, caller: RemoteCaller, watches: Watches, exchange: Exchange
) -> tuple[ApiResponse, RemoteWatch | None]:
    """The answer, and the watch if the other server accepts it. Raises StatusError 405, 503."""
    answer = await aggregation.ask(cacher, caller, exchange)
    if answer.code != 200:
        return aggregation.decoded(answer), None
    try:
        events = [orjson.loads(line) for line in str(answer.body).splitlines() if line.strip()]
    except orjson.JSONDecodeError as error:
        raise StatusError.of(500, "", f"unable to decode an event from the watch stream: {error}") from None
    return ApiResponse(200, None, {"Content-Type": "application/json"}), RemoteWatch(cacher, watches, exchange, events)
