"""The memory and CPU time of a server with all its processes. Needs Linux, which tells how much memory is shared."""

from contextlib import suppress
from pathlib import Path

import psutil

from orrery.bench.server import Server


class ServerProcesses:
    """Finds them by their command line: a process whose parent has ended is no descendant of the server any more."""

    def __init__(self, server: Server) -> None:
        self._server = psutil.Process(server.process)

    def of_runs(self) -> list[psutil.Process]:
        """The processes of runs, their checkpoints, and the one that they are forked from."""
        return [
            process for process in psutil.process_iter(["cmdline"])
            if "orrery.runner.start" in (line := process.info["cmdline"] or []) and line[-1] == str(self._server.pid)
        ]

    def memory_mb(self) -> float:
        """The proportional set size of all."""
        return memory_mb([self._server, *self.of_runs()])

    def checkpoints_mb(self) -> float:
        return memory_mb([process for process in self.of_runs() if _is_checkpoint(process)])

    def cpu_s(self) -> dict[int, float]:
        """The CPU time of each so far."""
        found = {}
        for process in (self._server, *self.of_runs()):
            with suppress(psutil.NoSuchProcess):
                found[process.pid] = sum(process.cpu_times()[:2])
        return found

    def cpu_since_s(self, before: dict[int, float]) -> float:
        """The CPU time of all since `cpu_s` was `before`."""
        return sum(taken_s - before.get(number, 0.0) for number, taken_s in self.cpu_s().items())


def memory_mb(processes: list[psutil.Process]) -> float:
    total = 0
    for process in processes:
        with suppress(psutil.NoSuchProcess):
            total += process.memory_full_info().pss
    return total / 1e6


def _is_checkpoint(process: psutil.Process) -> bool:
    """Unlike a run it has no journal open, and unlike the first process it is no child of the server."""
    with suppress(psutil.NoSuchProcess):
        is_first = str(process.ppid()) == process.cmdline()[-1]
        return not is_first and not any(Path(file.path).name == "inputs" for file in process.open_files())
    return False
