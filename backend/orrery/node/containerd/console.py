"""The input and output of a container's main program, which ``kubectl attach`` connects to."""

from __future__ import annotations

from collections.abc import Callable

from orrery.kernel import Kernel
from orrery.machinery.encoding.streams import STDERR, STDOUT
from orrery.node.containerd.log import Log
from orrery.userland.shell.context import Io, Write
from orrery.userland.shell.inputs import LineInput, LiveInput
from orrery.userland.shell.terminal import ContainerTerminal

Viewer = Callable[[int, str], object]


class Console:
    """``log`` gets everything that the program writes. ``stdin``, ``once`` and ``tty`` are those of the Pod's spec:
    without ``stdin`` the program has no input; with ``once`` it ends with the first client."""

    def __init__(self, kernel: Kernel, log: Log, *, stdin: bool, once: bool, tty: bool) -> None:
        self.viewers: dict[int, Viewer] = {}
        self.once = once
        self.input = LiveInput(kernel) if stdin else None
        self.terminal = ContainerTerminal(self.input or LiveInput(kernel), self._writer(STDOUT)) if tty else None
        self._log = log

    @property
    def io(self) -> Io:
        """The standard input, output and error of the container's program."""
        if self.terminal is not None:
            return Io(self.terminal.write, self.terminal.write, self.input or LineInput())
        return Io(self._writer(STDOUT), self._writer(STDERR), self.input or LineInput())

    def _writer(self, channel: int) -> Write:
        def write(text: str) -> None:
            self._log.write(text.replace("\r\n", "\n"), is_error=channel == STDERR)
            for viewer in list(self.viewers.values()):
                viewer(channel, text)

        return write
