"""Plays runs on a machine of the cluster, for a server on another one.

A Ray actor is one `Relay`. It starts the ordinary process of runs (`orrery.runner.main`), which forks others, and
relays between their connections and the server. Before anything that a run says comes what it has written to its files,
so that the server can write it first.
"""

import asyncio
import os
import platform
import shutil
import tempfile
from pathlib import Path
from typing import NamedTuple

from orrery.run.release import release
from orrery.server.branches.first_process import begin
from orrery.server.branches.memory import is_enough_for_a_branch
from orrery.server.remote.run_files import FileChange, RunFiles, Written, unpack
from orrery.system.listener import LocalListener

PIECE = 256 << 10
MAX_WAITING = 64  # pieces; then runs wait with what they say
TAKEN_BYTES = 8 << 20
PREFIX = "orrery-relay-"


class RunOutput(NamedTuple):
    """What a run's process has written to its files and then sent. `connection` is a number; b"" ends it. `is_whole`:
    `files` has all files, not only changes."""

    connection: int
    files: list[FileChange]
    is_whole: bool
    data: bytes


class RelayedProcess:
    """The connection of one process."""

    def __init__(self, writer: asyncio.StreamWriter) -> None:
        self.writer = writer
        self.written: Written | None = None
        self.is_whole = False  # the next look at the files finds all of them

    def output(self, number: int, data: bytes) -> RunOutput:
        is_whole, self.is_whole = self.is_whole, False
        return RunOutput(number, self.written.changes() if self.written else [], is_whole, data)


class Relay:
    """The methods are called by `orrery.server.remote.machines`, on the server."""

    def __init__(self) -> None:
        _remove_left_folders()
        self._root = Path(tempfile.mkdtemp(prefix=f"{PREFIX}{os.getpid()}-"))
        self._processes: dict[int, RelayedProcess] = {}
        self._count = 0
        self._outputs: asyncio.Queue[RunOutput] = asyncio.Queue(MAX_WAITING)
        self._listener = LocalListener(self._root)

    async def machine(self) -> tuple[str, str, bool]:
        """Its name, its release of Orrery, and whether there is enough memory for another run."""
        return platform.node(), release(), is_enough_for_a_branch()

    async def play(self, key: str) -> None:
        """Starts a process that connects with this key, and waits until it ends."""
        await self._listener.serve(lambda: asyncio.StreamReaderProtocol(asyncio.StreamReader(PIECE), self._relay))
        await asyncio.to_thread(begin(self._listener, key).process.wait)

    async def open_folder(self, connection: int, packed: RunFiles) -> str:
        """Makes the folder of the run that a process is to open; returns its path here."""
        process = self._processes[connection]
        path = unpack(packed, self._root / str(connection))
        process.written = Written(path, packed)
        return str(path)

    async def pass_on(self, messages: list[tuple[int, bytes | None]]) -> None:
        """Messages to processes, by the numbers of their connections; b"" ends a process, and None asks for all its
        files again."""
        for number, data in messages:
            process = self._processes.get(number)
            if process is None:
                continue
            if data:
                process.writer.write(data)
            elif data is not None:
                process.writer.close()
            elif process.written is not None:
                process.written.forget()
                process.is_whole = True

    async def take(self) -> list[RunOutput]:
        """What processes have sent since the last call; waits until there is something."""
        taken = [await self._outputs.get()]
        size = len(taken[0].data)
        while size < TAKEN_BYTES and not self._outputs.empty():
            taken.append(self._outputs.get_nowait())
            size += len(taken[-1].data)
        return taken

    async def close(self) -> None:
        self._listener.close()

    async def _relay(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        self._count += 1
        number = self._count
        process = self._processes[number] = RelayedProcess(writer)
        data = b"-"
        while data:
            try:
                data = await reader.read(PIECE)
            except OSError:
                data = b""
            await self._outputs.put(process.output(number, data))
        writer.close()
        del self._processes[number]
        await asyncio.to_thread(shutil.rmtree, self._root / str(number), ignore_errors=True)


def _remove_left_folders() -> None:
    """Deletes the folders of actors that ended without doing so."""
    for path in Path(tempfile.gettempdir()).glob(f"{PREFIX}*"):
        try:
            os.kill(int(path.name.removeprefix(PREFIX).partition("-")[0]), 0)
        except ProcessLookupError:
            shutil.rmtree(path, ignore_errors=True)
        except (OSError, ValueError):
            pass  # the actor of another user, or not a relay's folder
