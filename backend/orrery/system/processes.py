"""Starts, measures and stops processes."""

import os
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from typing import Any, NamedTuple

import psutil


class ProcessActivity(NamedTuple):
    """A process's CPU time so far. `is_runnable` says that it is computing, or waiting for a core or the disk."""

    cpu_s: float
    is_runnable: bool


def start_child(command: Sequence[str], **options: Any) -> subprocess.Popen[bytes]:
    """Starts a process that exits by itself when its connection closes. On Windows it is killed with this one."""
    if sys.platform == "win32":
        from orrery.system.windows_job import add_to_job

        # A new group does not receive Ctrl-C, which is for the parent to handle.
        child = subprocess.Popen(command, creationflags=subprocess.CREATE_NEW_PROCESS_GROUP, **options)
        add_to_job(child.pid)
        return child
    return subprocess.Popen(command, **options)


@contextmanager
def tied_child(command: Sequence[str], **options: Any) -> Iterator[subprocess.Popen[Any]]:
    """Yields a child process that ends with the block, even if this process is killed."""
    with start_child(command, **options) as child, ExitStack() as ending:
        ending.callback(child.kill)
        if sys.platform != "win32":
            # A shell waits for the end of a pipe that only this process has. Its own session keeps Ctrl-C away from it.
            watcher = ending.enter_context(subprocess.Popen(
                ["/bin/sh", "-c", f"read line; kill {child.pid}"], stdin=subprocess.PIPE, stdout=subprocess.DEVNULL,
                stderr=subprocess.DEVNULL, start_new_session=True,
            ))
            ending.callback(watcher.kill)
        yield child


def run_child(command: Sequence[str], given: str = "", **options: Any) -> subprocess.CompletedProcess[str]:
    """Runs a `tied_child` with this input, and returns its exit code and its output."""
    pipes = dict.fromkeys(("stdin", "stdout", "stderr"), subprocess.PIPE)
    with tied_child(command, encoding="utf-8", errors="replace", **pipes, **options) as child:
        output, errors = child.communicate(given)
    return subprocess.CompletedProcess(command, child.returncode, output, errors)


def family_of(process: int) -> list[psutil.Process]:
    """Returns a process and its descendants. In a Windows venv, python.exe only launches the real interpreter."""
    try:
        parent = psutil.Process(process)
        return [parent, *parent.children(recursive=True)]
    except psutil.Error:
        return []


def kill(process: int) -> None:
    """Kills a process, unless it has already exited."""
    with suppress(psutil.Error):
        psutil.Process(process).kill()


def activity_of(process: int) -> ProcessActivity | None:
    """Returns what a process is doing, or None if the system does not say."""
    try:
        found = psutil.Process(process)
        # On macOS and Windows, psutil reports sleeping processes as running.
        is_runnable = psutil.LINUX and found.status() in (psutil.STATUS_RUNNING, psutil.STATUS_DISK_SLEEP)
        return ProcessActivity(sum(found.cpu_times()[:2]), is_runnable)
    except psutil.Error:
        return None


def own_memory(process: int) -> tuple[int, int] | None:
    """Returns a process's proportional and private bytes, which only Linux reports. Raises psutil.Error."""
    if sys.platform != "linux":
        return None
    found = psutil.Process(process).memory_full_info()
    return found.pss, found.uss


def lower_priority(niceness: int) -> None:
    """Lets other processes run before this one."""
    if sys.platform == "win32":
        psutil.Process().nice(psutil.BELOW_NORMAL_PRIORITY_CLASS)
    elif hasattr(os, "nice"):  # Pyodide has none
        os.nice(niceness)


def handle_stop_signals(stop: Callable[[], object]) -> Callable[[], None]:
    """Calls `stop` at Ctrl-C or a request to terminate. Returns a function that restores the earlier handlers."""
    stop_signals = known_signals("SIGINT", "SIGTERM", "SIGBREAK")
    earlier = {number: signal.signal(number, lambda *_: stop()) for number in stop_signals}

    def restore() -> None:
        for number, handler in earlier.items():
            signal.signal(number, handler)

    return restore


def known_signals(*names: str) -> list[signal.Signals]:
    """Returns those of the named signals that this system has."""
    return [signal.Signals[name] for name in names if hasattr(signal, name)]


def reap_orphans() -> None:
    """Reaps the checkpoints of ended runs, which a container's first process inherits and would keep as zombies."""
    if sys.platform != "win32" and os.getpid() == 1:
        def reap(*_: object) -> None:
            with suppress(ChildProcessError):
                while os.waitpid(-1, os.WNOHANG)[0]:
                    pass

        signal.signal(signal.SIGCHLD, reap)
