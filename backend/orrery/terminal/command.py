"""What a command is: a coroutine that gets arguments and input, writes text, and returns an exit code.

To add a command, write the coroutine and add it to `orrery.terminal.commands`.
"""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass, field
from typing import Protocol

from orrery.kernel import Host, Process
from orrery.terminal.downloads import DownloadLink
from orrery.userland.shell.editing import EditorLink


class InputStream(Protocol):
    """Standard input."""

    async def line(self) -> str | None:
        """The next line without its line feed; None at the end."""

    async def piece(self) -> str | None:
        """The next part of the text, with its line feeds; None at the end."""


class Keyboard(Protocol):
    """The person at the terminal, for a command that talks with them."""

    on_interrupt: Callable[[], bool] | None
    """Gets Ctrl-C first. If it returns True, the command goes on."""

    editor: EditorLink | None
    """None without a page."""

    downloads: DownloadLink | None
    """None without a page that can fetch files."""

    def show(self, text: str) -> None:
        """Prints on the screen, wherever the command's output goes."""

    async def next_typed(self) -> str | None:
        """The next line; None for each Ctrl-D."""


@dataclass(frozen=True, slots=True)
class Invocation:
    """One call of a command. The command awaits everything on the kernel. Ctrl-C cancels its task, so it cleans up in
    `finally`."""

    arguments: tuple[str, ...]  # without the command's own name
    process: Process  # the simulated process that runs it, with its host, network and clock
    stdout: Callable[[str], object]  # gets text with its line feeds
    stderr: Callable[[str], object]
    stdin: InputStream | None = None  # None: nothing is piped in
    columns: int = 120
    is_terminal: bool = True  # stdout goes to the terminal, not into a pipe
    files: Mapping[str, str] = field(default_factory=dict)  # in the working directory, by name
    keyboard: Keyboard | None = None
    variables: Mapping[str, str] = field(default_factory=dict)  # the exported ones
    run_script: Callable[[str], Awaitable[int]] | None = None  # as `sh -c` does, with the same input and outputs
    version: str = ""  # of the program, if apt has installed it
    shell_host: Host | None = None  # where the shell is, for a command that runs on the client


Command = Callable[[Invocation], Awaitable[int]]
"""Returns the exit code, 0 to 255."""
