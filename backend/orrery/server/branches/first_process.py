"""Starts the first process for runs before the server is ready: both import a lot, and so do it at the same time.

Imports nothing large itself.
"""

import os
import secrets
import subprocess
from typing import NamedTuple

from orrery.system.listener import LocalListener
from orrery.system.processes import start_child
from orrery.system.python import python_command


class FirstProcess(NamedTuple):
    """A process that was started. It connects to the listener and identifies itself with its key."""

    listener: LocalListener
    key: str
    process: subprocess.Popen[bytes]


def begin(listener: LocalListener | None = None, key: str = "") -> FirstProcess:
    """Starts a process that ends with this program. It gets a new listener or key if needed."""
    listener, key = listener or LocalListener(), key or secrets.token_urlsafe(16)
    return FirstProcess(listener, key, start_child(
        python_command("orrery.runner.start", key, str(os.getpid())),
        env=os.environ | listener.address.as_environment() | {"OPENBLAS_NUM_THREADS": "1"}, stdin=subprocess.DEVNULL,
    ))
