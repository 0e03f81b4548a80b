"""The run's side of the protocol: calls and their operations."""

import logging
from collections import deque
from collections.abc import Callable, Mapping
from typing import Any

from orrery.runner.process.protocol import WINDOW, Kind, pack
from orrery.teaching.exercises.shortcuts import ShortcutRefused

log = logging.getLogger("orrery.run")

Send = Callable[[bytes], object]


class OpenCall:
    """One call, for the operation that answers it. An operation replaces `on_item`, `on_finish` and `on_cancel` to hear
    from the client; `on_cancel` is also called when the connection is lost."""

    def __init__(self, number: int, arguments: Mapping[str, Any], person: str, send: Send) -> None:
        self.arguments = arguments
        self.person = person
        self.on_item: Callable[[Any], object] = lambda item: None
        self.on_finish: Callable[[], object] = lambda: None
        self.on_cancel: Callable[[], object] = lambda: None
        self.on_taken: Callable[[], object] = lambda: None
        self.is_open = True
        self._number = number
        self._send = send
        self._window = WINDOW
        self._waiting: deque[Any] = deque()
        self._end: tuple[Any, Any] | None = None

    @property
    def waiting(self) -> int:
        """Items that a slow client has not taken yet."""
        return len(self._waiting)

    def put(self, item: Any) -> None:
        """Sends an item when the client has taken the earlier ones."""
        if self._end is None and self.is_open:
            self._waiting.append(item)
            self._flush()

    def end(self, result: Any = None) -> None:
        """Ends the call, after its items. Only the first end counts."""
        self._finish(result, None)

    def fail(self, error: Any) -> None:
        """Ends the call with an error, which is plain data."""
        self._finish(None, error)

    def taken(self) -> None:
        """The client has passed on an item."""
        self._window += 1
        self._flush()
        self.on_taken()

    def _finish(self, result: Any, error: Any) -> None:
        if self._end is None:
            self._end = (result, error)
            self._flush()

    def _flush(self) -> None:
        while self._waiting and self._window and self.is_open:
            self._window -= 1
            self._send(pack(Kind.ITEM, self._number, self._waiting.popleft()))
        if self._end is not None and not self._waiting and self.is_open:
            self.is_open = False
            self._send(pack(Kind.END, self._number, *self._end))


Operation = Callable[[OpenCall], object]


class CallServer:
    """Passes the messages of a connection to its operations, by name. `send` gets the bytes of the replies."""

    def __init__(self, operations: Mapping[str, Operation], send: Send) -> None:
        self.operations = dict(operations)
        self._send = send
        self._calls: dict[int, OpenCall] = {}

    def tell(self, name: str, data: Any) -> None:
        """Sends a notification, which gets no answer."""
        self._send(pack(Kind.NEWS, 0, name, data))

    def take(self, message: list[Any]) -> None:
        """Handles a message of the client."""
        kind, number, *values = message
        if kind == Kind.CALL:
            self._begin(number, *values)
            return
        call = self._calls.get(number)
        if call is None:
            return
        if kind == Kind.ITEM:
            self._guarded(call, lambda: call.on_item(values[0]))
        elif kind == Kind.TAKEN:
            self._guarded(call, call.taken)
        elif kind == Kind.FINISH:
            self._guarded(call, call.on_finish)
        elif kind == Kind.CANCEL:
            self._cancel(number)
        if not call.is_open:
            self._calls.pop(number, None)

    def close(self) -> None:
        """The connection is lost: cancels all calls."""
        for number in list(self._calls):
            self._cancel(number)

    def _begin(self, number: int, operation: str, arguments: Mapping[str, Any], person: str) -> None:
        self._calls = (
            {key: call for key, call in self._calls.items() if call.is_open} if number % 64 == 0 else self._calls
        )
        call = self._calls[number] = OpenCall(number, arguments, person, self._send)
        work = self.operations.get(operation)
        if work is None:
            call.fail(f"there is no operation '{operation}'")
        else:
            self._guarded(call, lambda: work(call))

    def _cancel(self, number: int) -> None:
        call = self._calls.pop(number)
        if call.is_open:
            call.is_open = False
            self._guarded(call, call.on_cancel)

    @staticmethod
    def _guarded(call: OpenCall, work: Callable[[], object]) -> None:
        """An error of one call ends neither the run nor other calls."""
        try:
            work()
        except ShortcutRefused as error:
            call.fail(str(error))
        except Exception as error:
            log.error("A request to the run failed.", exc_info=error)
            call.fail("an unexpected error occurred; see the server's log")
