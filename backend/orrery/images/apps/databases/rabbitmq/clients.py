"""Clients of RabbitMQ, from the package amqp-tools: amqp-declare-queue, amqp-publish, amqp-consume ..."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any
from urllib.parse import urlsplit

from orrery.images.apps.databases.protocol import UNRESOLVED, send
from orrery.kernel import SECOND
from orrery.machinery.digits import is_decimal
from orrery.userland.options import ParsedOptions
from orrery.userland.shell.context import Io
from orrery.userland.shell.inputs import LineInput
from orrery.userland.shell.interpreter import Shell
from orrery.userland.tools.tool import Tool, tool

EMPTY_NS = 1 * SECOND  # how long a consumer waits before it looks into an empty queue again

_OPTIONS = (
    "--url|-u= --server|-s= --port= --username= --password= --queue|-q= --routing-key|-r= --exchange|-e= --body|-b= "
    "--count|-c= --durable|-d --persistent|-p --no-ack|-A"
)


class _Failure(Exception):
    """The command ends with this message."""


class _Connection:
    """The options of a command, and the server that they name."""

    def __init__(self, shell: Shell, given: ParsedOptions) -> None:
        self.options = found = dict(given.order)
        self.rest = given.rest
        self._shell = shell
        try:
            url = urlsplit(found.get("u") or f"amqp://{found.get('s') or 'localhost'}")
            self._host, port = url.hostname or "localhost", found.get("port") or str(url.port or 5672)
        except ValueError:
            raise _Failure("parsing URL: invalid AMQP URL") from None
        if url.scheme not in ("amqp", "amqps"):
            raise _Failure("parsing URL: invalid AMQP URL")
        self._port = port
        self._login = {"user": found.get("username") or url.username or "guest",
                       "password": found.get("password") or url.password or "guest"}

    async def ask(self, action: str, **more: object) -> Any:
        """The server's answer. Raises _Failure."""
        body = {"do": action, "queue": self.options.get("q") or self.options.get("r", ""), **self._login, **more}
        code, answer = await send(self._shell, self._host, self._port, f"{action} {body['queue']}", body)
        if answer is None:
            why = "hostname lookup failed" if code == UNRESOLVED else "a socket error occurred"
            raise _Failure(f"opening socket to {self._host}:{self._port}: {why}")
        if "error" in answer:
            raise _Failure(answer["error"])
        return answer["value"]


async def _declare(shell: Shell, connection: _Connection, io: Io) -> int:
    io.out(f"{await connection.ask('declare', durable='d' in connection.options)}\n")
    return 0


async def _delete(shell: Shell, connection: _Connection, io: Io) -> int:
    io.out(f"{await connection.ask('delete')}\n")
    return 0


async def _publish(shell: Shell, connection: _Connection, io: Io) -> int:
    options = connection.options
    text = options["b"] if "b" in options else await io.stdin.rest()
    queue = "" if "e" in options else options.get("r", "")  # the default exchange has a route to each queue
    await connection.ask("publish", queue=queue, text=text, persistent="p" in options)
    return 0


async def _get(shell: Shell, connection: _Connection, io: Io) -> int:
    message = await connection.ask("take")
    if not message:
        return 2
    await connection.ask("settle", number=message[0], done=True)
    io.out(message[1])
    return 0


async def _consume(shell: Shell, connection: _Connection, io: Io) -> int:
    """Runs a command for each message, which it reads from its input."""
    options, command = connection.options, connection.rest
    if not command:
        raise _Failure("consuming command not specified")
    left = int(options["c"]) if is_decimal(options.get("c", "")) else -1
    while left:
        message = await connection.ask("take")
        if not message:
            await shell.pause(EMPTY_NS)
            continue
        number, is_done = message[0], False
        try:
            status = await shell.dispatch(command, io._replace(stdin=LineInput(message[1])), last=False)
            await shell.settle()
            is_done = status == 0 or "A" in options
        finally:
            if not is_done:  # the connection ends, and the server delivers the message again
                shell.context.kernel.spawn(_give_back(connection, number), name=f"{shell.context.hostname} amqp")
        if not is_done:
            return 1
        await connection.ask("settle", number=number, done=True)
        left -= 1
    return 0


async def _give_back(connection: _Connection, number: str) -> None:
    try:
        await connection.ask("settle", number=number, done=False)
    except _Failure:
        pass  # the server is gone too; it delivers the message after its restart


def _client(work: Any) -> Tool:
    @tool(_OPTIONS, harmless="--vhost= --prefetch= -C|--content-type= -x|--exclusive", mixed=False)
    async def run(shell: Shell, given: ParsedOptions, io: Io) -> int:
        try:
            return int(await work(shell, _Connection(shell, given), io))
        except _Failure as error:
            io.err(f"{error}\n")
            return 1

    return run


TOOLS: Mapping[str, Tool] = {
    "amqp-declare-queue": _client(_declare), "amqp-delete-queue": _client(_delete), "amqp-publish": _client(_publish),
    "amqp-get": _client(_get), "amqp-consume": _client(_consume),
}
