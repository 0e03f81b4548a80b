"""A run in the process of a command, which asks it with the messages of `orrery.runner.process.protocol`."""

from collections.abc import Callable
from typing import Any

from orrery.runner.process.calls import CallServer, OpenCall, Operation
from orrery.runner.process.command_run import CommandRun
from orrery.runner.process.protocol import Kind, Messages, pack


class LocalRun:
    """The operations are those of `CommandRun`."""

    def __init__(self) -> None:
        operations = {name: self._keeping(work) for name, work in CommandRun().operations().items()}
        self._server = CallServer(operations, self._take)
        self._to_run, self._from_run = Messages(), Messages()
        self._calls = 0
        self._results: dict[int, Any] = {}
        self._listeners: dict[int, Callable[[Any], object]] = {}
        self._error: Exception | None = None

    def ask(self, operation: str, **arguments: Any) -> Any:
        """The result of a call. Raises the operation's error."""
        number = self._call(operation, arguments)
        if self._error is not None:
            raise self._error
        return self._results.pop(number)

    def listen(self, operation: str, on_item: Callable[[Any], object]) -> None:
        """Passes on the items of a call that does not end."""
        self._listeners[self._calls + 1] = on_item
        self._call(operation, {})

    def _call(self, operation: str, arguments: dict[str, Any]) -> int:
        self._calls += 1
        self._send(Kind.CALL, self._calls, operation, arguments, "command line")
        return self._calls

    def _send(self, kind: Kind, number: int, *values: Any) -> None:
        for message in self._to_run.feed(pack(kind, number, *values)):
            self._server.take(message)

    def _take(self, data: bytes) -> None:
        """Handles a message of the run."""
        for kind, number, *values in self._from_run.feed(data):
            if kind == Kind.ITEM:
                self._listeners[number](values[0])
                self._send(Kind.TAKEN, number)
            elif kind == Kind.END:
                self._results[number] = values[0]

    def _keeping(self, work: Operation) -> Operation:
        """The same operation, but its error ends the command instead of being logged."""
        def kept(call: OpenCall) -> None:
            try:
                work(call)
            except Exception as error:
                self._error = error
                call.fail(str(error))

        return kept
