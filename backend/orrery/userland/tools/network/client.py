"""What the network tools share: the network of their shell, their flavour, and the call of a client."""

from __future__ import annotations

import re
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import TYPE_CHECKING

from orrery.kernel import SECOND
from orrery.machinery.ip_families import IPV4, IPV6
from orrery.userland.http_client import HttpAnswer, HttpTarget
from orrery.userland.network import ClientSockets, NetworkStack
from orrery.userland.options import ParsedOptions, UsageError
from orrery.userland.shell.context import Io, Write
from orrery.userland.tools.tool import Tool, tool

if TYPE_CHECKING:
    from orrery.userland.shell.interpreter import Shell



def network_of(shell: Shell) -> NetworkStack:
    """Raises UsageError if the shell has none."""
    if shell.context.network is None:
        raise UsageError("the network is not simulated for this program")
    return shell.context.network


def is_applet(shell: Shell, name: str) -> bool:
    """Whether a tool is that of busybox, not the full program."""
    image = shell.context.image
    return not image.described or (image.base == "busybox" and name not in image.tools)


def family_asked(given: ParsedOptions) -> str:
    """The IP family that -4 or -6 asks for; "": any."""
    return IPV6 if "6" in given else IPV4 if "4" in given else ""


def span_ns(given: ParsedOptions, name: str, otherwise_s: int = 0) -> int:
    """The value of an option in seconds; 0 counts as none. Raises UsageError."""
    value = given.last(name, "0")
    if not re.fullmatch(r"[0-9]{1,9}(\.[0-9]*)?|\.[0-9]+", value):
        raise UsageError(f"invalid number of seconds: '{value}'")
    return int(float(value) * SECOND) or otherwise_s * SECOND


@dataclass(frozen=True, slots=True)
class NetCall:
    """One call of a tool that sends packets."""

    shell: Shell
    given: ParsedOptions
    io: Io
    sockets: ClientSockets

    @property
    def now_ns(self) -> int:
        return self.sockets.process.now_ns

    async def fetch(self, wanted: HttpTarget, trying: Write, connected: Write) -> HttpAnswer:
        answer = await self.sockets.fetch(wanted, trying, connected)
        self.shell.context.tell(answer.note)
        return answer

    def read(self, path: str) -> str | None:
        return self.shell.context.files.read(self.shell.path(path))

    def write(self, path: str, text: str) -> str:
        """Writes to a file or a device; "-" is the output. Returns the error message, or ""."""
        device = {"-": self.io.out, "/dev/stdout": self.io.out, "/dev/stderr": self.io.err, "/dev/null": len}.get(path)
        if device is None:
            return self.shell.context.files.write(self.shell.path(path), text)
        device(text)
        return ""


async def run_client(shell: Shell, given: ParsedOptions, io: Io, work: Callable[[NetCall], Awaitable[int]]) -> int:
    """Raises UsageError."""
    await shell.settle()
    return await network_of(shell).run(given.words, io.err, lambda sockets: work(NetCall(shell, given, io, sockets)))


def client(
    options: str, *, harmless: str = "", diagnostics: str = "", status: int = 1
) -> Callable[[Callable[[NetCall], Awaitable[int]]], Tool]:
    """`tool` for one that sends packets."""
    make = tool(options, harmless=harmless, diagnostics=diagnostics, status=status)
    return lambda work: make(lambda shell, given, io: run_client(shell, given, io, work))
