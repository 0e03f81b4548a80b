"""Commands wait while the server of a mounted folder does not answer.

Reading and writing files takes no time here, so a command waits before it starts, if it names such a file.
"""

from __future__ import annotations

from typing import Protocol

from orrery.kernel import Process
from orrery.userland.shell.interpreter import Shell

_WITHOUT_FILES = ("echo", "printf", "sleep", "export", "trap", "sh", "bash")
_USE_DIRECTORY = ("ls", "du", "find", "touch", "mkdir", "tee", "cp", "mv", "dd")  # even without a file that exists


class FileServer(Protocol):
    """A machine's connection to the server of a folder."""

    def answers(self) -> bool:
        """Whether the connection works."""

    async def reconnect(self, process: Process) -> bool:
        """Waits for the server; returns False if it gives up."""


async def files_answer(shell: Shell, words: list[str]) -> bool:
    """Waits for the servers that a command needs; returns False if one has timed out."""
    reach, name = shell.context.reach, words[0].rpartition("/")[2]
    if reach is None or name in _WITHOUT_FILES:
        return True
    given = [word.partition("=")[2] if name == "dd" else word for word in words[1:] if not word.startswith("-")]
    files = shell.context.files
    paths = [shell.path(word) for word in given if word.startswith("/") or (word and files.exists(shell.path(word)))]
    if name in _USE_DIRECTORY and (len(paths) < len(given) or not given):
        paths.append(shell.directory)
    elif name == "df" and not given:
        paths += files.mounted
    await shell.settle()
    return all([await reach(path) for path in paths])
