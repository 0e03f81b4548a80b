"""containerd's side of ``exec`` and ``attach``: what a client sends becomes a program's input, and the program's output
goes to the client (see `orrery.machinery.encoding.streams`)."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from orrery.kernel import MILLISECOND, Call, Kernel, Process, sleep
from orrery.machinery.encoding.streams import CLOSE, EDITOR, ERROR, RESIZE, STARTED, STDERR, STDIN, STDOUT, ended
from orrery.node.containerd.machine import Running
from orrery.userland.shell.context import Io, Write
from orrery.userland.shell.editing import EditorLink
from orrery.userland.shell.inputs import LineInput, LiveInput
from orrery.userland.shell.terminal import ContainerTerminal

LAST_NS = 50 * MILLISECOND  # for the output of the last input
POLL_NS = 250 * MILLISECOND  # between two looks at the output of a program that has no console


class StreamClient:
    """The client of one call."""

    def __init__(self, call: Call, *, tty: bool) -> None:
        self._call = call
        self._quiet = tty  # keys and their echo are no events worth showing
        self._editor: EditorLink | None = None

    def writer(self, channel: int) -> Write:
        return lambda text: self.send(channel, text)

    def send(self, channel: int, data: object) -> None:
        self._call.push("exec", {"channel": channel, "data": data}, quiet=self._quiet)

    def start(self) -> None:
        """Tells the client that its program runs."""
        self._call.push("exec", STARTED, quiet=True)

    def end(self, code: int) -> None:
        self.send(ERROR, ended(code))

    async def read(
        self, stdin: LiveInput | None, terminal: ContainerTerminal | None, close: Callable[[], object] | None = None
    ) -> None:
        """Passes on what the client sends. When it closes its input, the program's input ends, or ``close`` is
        called."""
        try:
            await self._pass_on(stdin, terminal, close)
        finally:
            if stdin is not None and stdin.editor is not None and stdin.editor is self._editor:
                stdin.editor.take({"code": 1})
                stdin.editor = None

    async def _pass_on(
        self, stdin: LiveInput | None, terminal: ContainerTerminal | None, close: Callable[[], object] | None
    ) -> None:
        while True:
            item: Any = await self._call.receive()
            channel, data = item["channel"], item.get("data")
            if channel == RESIZE and terminal is not None:
                terminal.size = (int(data["Width"]), int(data["Height"]))
                if stdin is not None and data.get("Editor"):
                    stdin.editor = self._editor = EditorLink(stdin.kernel, lambda shown: self.send(EDITOR, shown))
            elif channel == EDITOR and self._editor is not None:
                self._editor.take(data)
            elif channel == STDIN and stdin is not None and terminal is not None and item.get("shown"):
                terminal.take_shown(data)
            elif channel == STDIN and stdin is not None:
                terminal.type(data) if terminal is not None else stdin.feed(data)
            elif channel == CLOSE and stdin is not None:
                (close or stdin.end)()


def command_io(
    kernel: Kernel, client: StreamClient, *, stdin: bool, tty: bool
) -> tuple[Io, LiveInput | None, ContainerTerminal | None]:
    """The input and output of a command for one client."""
    given = LiveInput(kernel) if stdin else None
    if not tty:
        return Io(client.writer(STDOUT), client.writer(STDERR), given or LineInput()), given, None
    terminal = ContainerTerminal(given or LiveInput(kernel), client.writer(STDOUT))
    return Io(terminal.write, terminal.write, given or LineInput()), given, terminal


async def attach(call: Call, process: Process, running: Running, *, stdin: bool) -> None:
    """Connects a client to the container's main program, until one of them ends."""
    console = running.console
    client = StreamClient(call, tty=console.terminal is not None)
    client.start()
    if not running.behaviour.runs:
        log = running.log
        await follow(client, process, lambda after_ns: log.lines(after_ns=after_ns), lambda: log.ended_ns is None)
        client.end(0)
        return
    over = process.event()
    running.waiting.append(over)
    console.viewers[call.number] = client.send
    leave = None if console.once and console.terminal is None else over.set
    reading = process.spawn(
        client.read(console.input if stdin else None, console.terminal, leave), name="input of a container"
    )
    try:
        await over.wait()
        await sleep(LAST_NS)
    finally:
        del console.viewers[call.number]
        running.waiting.remove(over)
        reading.kill()
    client.end(0)


async def follow(
    client: StreamClient, process: Process, lines: Callable[[int], list[tuple[int, str]]], runs: Callable[[], bool]
) -> None:
    """Shows the new lines of an imitated server, or of a program that runs as a process of the host."""
    last_ns = process.wall_ns()
    while runs():
        await sleep(POLL_NS)
        new = lines(last_ns)
        if new:
            last_ns = new[-1][0]
            client.send(STDOUT, "".join(f"{line}\n" for _, line in new))
