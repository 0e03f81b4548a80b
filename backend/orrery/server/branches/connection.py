"""Calls to one run, for programs that use asyncio (see `orrery.runner.process.protocol`)."""

import asyncio
import logging
from collections.abc import AsyncIterator, Callable, Mapping
from typing import Any

from orrery.runner.process.protocol import Kind, Messages, pack
from orrery.runner.refusals import HttpReply

_OVER = object()

log = logging.getLogger("orrery.server.branches")


class RunLost(ConnectionError):
    """The run has ended, or its process has."""


class RunCallFailed(RuntimeError):
    """The run could not answer a call."""


class RunCall:
    """An open call. A program that reads its items slowly slows the run's sending down, not the run."""

    def __init__(self, connection: RunConnection, number: int) -> None:
        self.connection = connection
        self._number = number
        self._items: asyncio.Queue[Any] = asyncio.Queue()
        self._over = False
        self.ended: asyncio.Future[Any] = asyncio.get_running_loop().create_future()

    def send(self, item: Any) -> None:
        self.connection.write(pack(Kind.ITEM, self._number, item))

    def finish(self) -> None:
        """Tells the run that nothing more will be sent."""
        self.connection.write(pack(Kind.FINISH, self._number))

    def give_up(self, result: Any) -> None:
        """Ends the call on this side, after the items that have arrived. The run hears that nobody waits any more."""
        if not self._over:
            self.connection.forget(self._number)
            self.connection.write(pack(Kind.CANCEL, self._number))
            self.end(result, None)

    def cancel(self) -> None:
        """Cancels the call. Has no effect on a call that is over."""
        if not self._over:
            self._over = True
            self.ended.cancel()
            self.connection.forget(self._number)
            self.connection.write(pack(Kind.CANCEL, self._number))
            self._items.put_nowait(_OVER)

    async def items(self) -> AsyncIterator[Any]:
        """The run's items, until the call is over. Raises its error."""
        while (item := await self._items.get()) is not _OVER:
            yield item
            self.connection.write(pack(Kind.TAKEN, self._number))
        if not self.ended.cancelled():
            self.ended.result()

    def take(self, item: Any) -> None:
        self._items.put_nowait(item)

    def end(self, result: Any, error: BaseException | None) -> None:
        self._over = True
        if self.ended.cancelled():
            pass
        elif error is None:
            self.ended.set_result(result)
        else:
            self.ended.set_exception(error)
            self.ended.exception()  # it may be that nobody asks for it
        self._items.put_nowait(_OVER)


class RunConnection:
    """A connection to a run. `write` sends bytes; `on_news` gets the name and the data of news."""

    def __init__(self, write: Callable[[bytes], object], on_news: Callable[[str, Any], object]) -> None:
        self.write = write
        self._on_news = on_news
        self._messages = Messages()
        self._calls: dict[int, RunCall] = {}
        self._count = 0
        self.is_lost = False

    def call(self, operation: str, arguments: Mapping[str, Any], person: str = "") -> RunCall:
        """Begins a call. Raises RunLost."""
        if self.is_lost:
            raise RunLost("the run has ended")
        self._count += 1
        call = self._calls[self._count] = RunCall(self, self._count)
        self.write(pack(Kind.CALL, self._count, operation, dict(arguments), person))
        return call

    async def ask(self, operation: str, arguments: Mapping[str, Any] | None = None, person: str = "") -> Any:
        """The result of a call that has no items. Raises RunCallFailed and RunLost."""
        call = self.call(operation, arguments or {}, person)
        try:
            return await call.ended
        finally:
            call.cancel()

    async def request(
        self, method: str, path: str, query: str = "", body: bytes = b"", *, person: str = ""
    ) -> HttpReply:
        """The reply to an HTTP request (see `orrery.runner.api.routes`)."""
        arguments = {"method": method, "path": path, "query": query, "body": body}
        status, kind, headers, data = await self.ask("http", arguments, person)
        return HttpReply(data, kind, status, headers)

    @property
    def is_idle(self) -> bool:
        return not self._calls

    def receive(self, data: bytes) -> None:
        for kind, number, *values in self._messages.feed(data):
            if kind == Kind.NEWS:
                try:
                    self._on_news(*values)
                except Exception as raised:  # it must not close the connection, which would end the run
                    log.error("An update from a run could not be handled.", exc_info=raised)
                continue
            call = self._calls.get(number)
            if call is None:
                continue  # it was cancelled
            if kind == Kind.ITEM:
                call.take(values[0])
            elif kind == Kind.END:
                del self._calls[number]
                result, error = values
                call.end(result, RunCallFailed(error) if error is not None else None)

    def forget(self, number: int) -> None:
        self._calls.pop(number, None)

    def lose(self) -> None:
        """Fails all calls, because the connection is lost."""
        self.is_lost = True
        calls, self._calls = self._calls, {}
        for call in calls.values():
            call.end(None, RunLost("the run has ended"))
