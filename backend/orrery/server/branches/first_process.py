"""Starts the first process for runs before the server is ready: both import a lot, and so do it at the same time.

Imports nothing large itself.
"""

import os
import secrets
import signal
import subprocess
import sys
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple


class FirstProcess(NamedTuple):
    """A process that was started. It connects with its key to the socket "runs" in `folder`."""

    folder: Path
    key: str
    process: subprocess.Popen[bytes]


def reap_orphans() -> None:
    """Reaps the checkpoints of ended runs, which a container's first process inherits and would keep as zombies."""
    def reap(*_: object) -> None:
        with suppress(ChildProcessError):
            while os.waitpid(-1, os.WNOHANG)[0]:
                pass

    if os.getpid() == 1:
        signal.signal(signal.SIGCHLD, reap)


def begin(folder: Path | None = None, key: str = "") -> FirstProcess:
    """Starts a process that waits for the socket, and ends with this program. It gets a new folder or key if needed."""
    folder, key = folder or Path(tempfile.mkdtemp(prefix="orrery-")), key or secrets.token_urlsafe(16)
    return FirstProcess(folder, key, subprocess.Popen(
        [sys.executable, "-m", "orrery.runner.process", str(folder / "runs"), key, str(os.getpid())],
        env=os.environ | {"OPENBLAS_NUM_THREADS": "1"}, stdin=subprocess.DEVNULL,
    ))
