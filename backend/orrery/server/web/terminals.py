"""The websockets of the page's terminals: each frame is passed on to a session in the branch's run, and back.

When another run has begun, or this one was started again, the page gets {"type": "moved"} and a new session.
"""

import asyncio
from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from fastapi import WebSocket, WebSocketDisconnect

from orrery.kernel.localized import error_message
from orrery.machinery.yaml import parse_json
from orrery.records.texts import words
from orrery.runner.refusals import Refusal
from orrery.server.branches.branch import MAIN, Branch
from orrery.server.branches.connection import RunCall, RunCallFailed, RunLost
from orrery.server.branches.run_manager import NotReady, RunManager
from orrery.server.web.access.log import note, outline_of_command
from orrery.server.web.access.people import Person

WAIT_S = 0.2  # between two looks at a run that is being repeated
PAUSE_S = 0.005  # after each frame, so that many lines from one page do not block the others
MOVED = '{"type":"moved"}'
AGAIN = 1013  # "try again later"
REFUSED = 1008  # this person may not use a terminal here


class TerminalOptions(NamedTuple):
    """The query parameters of a terminal's websocket."""

    branch: str
    language: str
    host: str
    downloads: bool
    screens: bool


class Terminals:
    """Serves the terminals of all pages. `check` raises Refusal if a person may not act in a branch any more."""

    def __init__(self, manager: RunManager, check: Callable[[Person, str], object]) -> None:
        self._manager = manager
        self._check = check

    async def serve(self, options: TerminalOptions, socket: WebSocket, person: Person) -> None:
        """Serves one accepted websocket until it is closed."""
        name, language = options.branch, options.language
        arguments = {
            "language": language, "host": options.host[:100], "downloads": "yes" if options.downloads else "",
            "screens": "yes" if options.screens else "",
        }
        session: RunCall | None = None

        def on_frame(text: str) -> None:
            line = _line_in(text)
            if line is not None:
                self._manager.find(name).usage.note_use()
                note(person, f"terminal {name or MAIN}", sent=outline_of_command(line))

        try:
            while True:
                self._check(person, name)
                connection = (await self._find(name)).connection
                if session is not None:
                    if connection is session.connection:
                        return
                    await socket.send_text(MOVED)
                session = connection.call("terminal", arguments, str(person))
                await _relay(socket, session, partial(self._check, person, name), on_frame)
                session.cancel()
        except (LookupError, RunCallFailed, RunLost) as error:
            await socket.close(AGAIN, close_reason(error, language))
        except Refusal as error:
            await socket.close(REFUSED, close_reason(error, language))
        except (WebSocketDisconnect, RuntimeError):
            pass
        finally:
            if session is not None:
                session.cancel()

    async def _find(self, name: str) -> Branch:
        """The branch, when its run has been repeated. Raises LookupError."""
        while True:
            try:
                return self._manager.find(name)
            except NotReady:
                if self._manager.known(name or MAIN).state == "failed":
                    raise
            await asyncio.sleep(WAIT_S)


def _line_in(text: str) -> str | None:
    """The line that was typed; None if the frame asks for something else, or is one that the run will refuse."""
    try:
        frame = parse_json(text)
    except ValueError:
        return None
    return str(frame.get("text", "")) if isinstance(frame, dict) and frame.get("type") == "line" else None


async def _receive_text(socket: WebSocket) -> str:
    """Returns the next frame. Raises Refusal if it is binary."""
    try:
        return await socket.receive_text()
    except KeyError:
        raise Refusal(422, "a terminal accepts only text frames") from None


async def _relay(
    socket: WebSocket, session: RunCall, check: Callable[[], object], on_frame: Callable[[str], object]
) -> None:
    """Until the run ends the session, or `check` refuses a frame. Raises WebSocketDisconnect when the page does."""

    async def read() -> None:
        while True:
            text = await _receive_text(socket)
            check()
            on_frame(text)
            session.send(text)
            await asyncio.sleep(PAUSE_S)

    async def write() -> None:
        try:
            async for frame in session.items():
                check()
                await socket.send_text(frame.decode())
        except RunLost:
            pass

    reading, writing = asyncio.ensure_future(read()), asyncio.ensure_future(write())
    try:
        done, _ = await asyncio.wait((reading, writing), return_when=asyncio.FIRST_COMPLETED)
        for task in done:
            task.result()
    finally:
        for task in (reading, writing):
            task.cancel()
        await asyncio.gather(reading, writing, return_exceptions=True)


def close_reason(error: Exception, language: str) -> str:
    """An error's message, short enough for the reason of a websocket's close frame (123 bytes)."""
    text = words(error_message(error))
    whole = text.ko if language == "ko" else text.en
    cut = whole.encode()[:119].decode(errors="ignore")
    return whole if cut == whole else f"{cut.rsplit(' ', 1)[0]} …"
