"""Accepts a websocket for ``exec``, ``attach`` or ``portforward``, and passes its messages on to the run and back."""

import asyncio
from collections.abc import Awaitable, Callable, Iterator, MutableMapping
from typing import Any, Protocol

from orrery.machinery.encoding.streams import ERROR
from orrery.runner.clients.kubernetes_requests import encoded, failure
from orrery.server.branches.connection import RunCall, RunCallFailed, RunLost
from orrery.server.web.headers import packed
from orrery.server.web.streams.channels import PROTOCOLS, CommandChannels
from orrery.server.web.streams.forwards import CHANNELS, SPDY, ChannelForwards, SpdyForwards

Scope = MutableMapping[str, Any]
Receive = Callable[[], Awaitable[MutableMapping[str, Any]]]
Send = Callable[[MutableMapping[str, Any]], Awaitable[None]]
Item = dict[str, Any]

NORMAL, INVALID = 1000, 1002  # codes with which a websocket is closed


class Converter(Protocol):
    """Converts messages between one protocol and the run."""

    def received(self, message: bytes) -> Iterator[Item]: ...

    def sent(self, item: Item) -> Iterator[bytes]: ...


class StreamServer:
    """One websocket. `call` is its open call to the run."""

    def __init__(self, scope: Scope, receive: Receive, send: Send) -> None:
        self._receive = receive
        self._send = send
        self._forwards = scope["path"].endswith("/portforward")
        self._query = scope["query_string"].decode("latin-1")
        served = (SPDY, CHANNELS) if self._forwards else PROTOCOLS
        asked = scope["subprotocols"]
        self._protocol = next((name for name in asked if name in served), "")
        self._problem = "" if self._protocol or (self._forwards and not asked) else (  # kr8s names none
            f"unable to upgrade: unable to negotiate protocol: client supports {_listed(asked)}, "
            f"server accepts {_listed(served)}"
        )

    async def refuse(self, status: int, headers: list[list[str]], body: bytes) -> None:
        """Answers without accepting the websocket."""
        await self._send({"type": "websocket.http.response.start", "status": status, "headers": packed(headers)})
        await self._send({"type": "websocket.http.response.body", "body": body})

    async def serve(self, begin: Callable[[], RunCall], closing: asyncio.Event) -> None:
        """Serves the client until it leaves, the run ends the stream, or the server stops."""
        await self._receive()  # its request
        if self._problem:
            await self.refuse(*encoded(failure(400, "BadRequest", self._problem)))
            return
        call = begin()
        tasks = [asyncio.ensure_future(work) for work in (self._serve(call), closing.wait())]
        try:
            await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
            if tasks[0].done():
                tasks[0].result()
        except OSError:
            pass  # the client is gone
        finally:
            call.cancel()
            for task in tasks:
                task.cancel()

    async def _serve(self, call: RunCall) -> None:
        items = call.items()
        try:
            status, headers, body = await anext(items)
        except (RunCallFailed, RunLost, StopAsyncIteration):
            status, headers, body = encoded(
                failure(503, "ServiceUnavailable", "the cluster ended the request without a response")
            )
        if status != 200 and (status < 500 or self._forwards):
            await self.refuse(status, headers, body)
            return
        await self._send({"type": "websocket.accept", "subprotocol": self._protocol or None})
        if status != 200:  # as the real server, which accepts a command before it asks the kubelet
            await self._write(bytes((ERROR,)) + body)
            await self._close(NORMAL)
            return
        converter = self._converter()
        await self._reply(converter)
        if isinstance(converter, ChannelForwards):
            for item in converter.begin():
                call.send(item)
        reading = asyncio.ensure_future(self._read(call, converter))
        try:
            async for item in items:
                for message in converter.sent(item):
                    await self._write(message)
                if isinstance(converter, ChannelForwards) and not converter.open:
                    break
            await self._close(NORMAL)
        except (RunCallFailed, RunLost):
            await self._close(NORMAL)
        finally:
            reading.cancel()

    async def _read(self, call: RunCall, converter: Converter) -> None:
        """Passes on what the client sends."""
        while (message := await self._receive())["type"] == "websocket.receive":
            try:
                for item in converter.received(message.get("bytes") or (message.get("text") or "").encode()):
                    call.send(item)
                await self._reply(converter)
            except ValueError:
                await self._close(INVALID)
                break
            except OSError:
                break
        call.cancel()

    async def _reply(self, converter: Converter) -> None:
        if isinstance(converter, SpdyForwards | ChannelForwards):
            replies, converter.replies = converter.replies, []
            for reply in replies:
                await self._write(reply)

    def _converter(self) -> Converter:
        if self._protocol == SPDY:
            return SpdyForwards()
        return ChannelForwards(self._query) if self._forwards else CommandChannels()

    async def _write(self, message: bytes) -> None:
        await self._send({"type": "websocket.send", "bytes": message})

    async def _close(self, code: int) -> None:
        await self._send({"type": "websocket.close", "code": code})


def _listed(names: Any) -> str:
    return f"[{' '.join(names)}]"
