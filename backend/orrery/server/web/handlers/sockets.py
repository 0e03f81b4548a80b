"""The websockets of the page and of its terminals."""

from collections.abc import Awaitable, Callable
from contextlib import suppress
from functools import partial
from typing import Any

from fastapi import FastAPI, WebSocket, WebSocketDisconnect

from orrery.records.frames import Hello, PageVisibility, ServerFrame
from orrery.runner.contents import reads, returns
from orrery.runner.refusals import Refusal
from orrery.server.web.access.guard import Guard
from orrery.server.web.access.people import Person
from orrery.server.web.terminals import REFUSED, TerminalOptions, Terminals, close_reason
from orrery.server.web.viewers import Viewers

Serve = Callable[[WebSocket, Person], Awaitable[None]]


def add(app: FastAPI, guard: Guard, viewers: Viewers, terminals: Terminals) -> None:
    async def admit(socket: WebSocket, language: str, serve: Serve) -> None:
        with suppress(WebSocketDisconnect):  # the client may leave at any moment, even while it is being refused
            await check_and_serve(socket, language, serve)

    async def check_and_serve(socket: WebSocket, language: str, serve: Serve) -> None:
        try:
            person = guard.check_socket(socket)
        except Refusal as error:
            if error.code == 403 and error.field == "Origin" or error.code == 421:
                await socket.close(1008, "this page does not belong to this server")
                return
            await socket.accept()
            await socket.close(REFUSED, close_reason(error, language))
            return
        await socket.accept()
        person.sockets += 1
        try:
            await serve(socket, person)
        finally:
            person.sockets -= 1

    @app.websocket("/ws")
    @reads(Hello | PageVisibility)
    @returns(ServerFrame)
    async def websocket(socket: WebSocket, lang: str = "en") -> None:
        """Streams a run: first a snapshot of all records, then batches of changes.

        Frames are JSON. Send `{"type": "hello"}` within 10 seconds, with a `branch` unless you want the main one. To
        continue after a lost connection, add the `run` id and the last `seq` that you received. A client that falls
        behind gets a new snapshot.

        `lang`: The language of the reason in a close frame: "en" or "ko".
        """
        await admit(socket, lang, viewers.serve)

    @app.websocket("/ws/terminal")
    @reads(dict[str, Any])
    @returns(dict[str, Any])
    async def terminal(
        socket: WebSocket,
        branch: str = "",
        lang: str = "en",
        host: str = "",
        downloads: str | None = None,
        screens: str | None = None,
    ) -> None:
        """Opens a session of the page's terminal.

        Frames are JSON. Send `{"type": "line", "text": "kubectl get nodes"}` to run a command, and `{"type":
        "interrupt"}` for Ctrl-C. The server sends `{"type": "output", "text": ...}`, and a frame of the type "prompt"
        when it waits for a line. The type "moved" means that a new session has begun in another run. Other types serve
        the page's editor and completion.

        `lang`: The language of Orrery's own messages: "en" or "ko".
        `host`: The simulated machine on which the session starts.
        `downloads`: If present, the server may ask the client to download a URL.
        `screens`: If present, less and watch send their output in frames of the type "screen".
        """
        options = TerminalOptions(branch, lang, host, downloads is not None, screens is not None)
        await admit(socket, lang, partial(terminals.serve, options))
