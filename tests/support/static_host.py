"""The simplest web host for a static site."""

import re
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path


@contextmanager
def hosted(folder: Path) -> Iterator[str]:
    """The address, with its last slash, at which `python -m http.server` serves the folder as a subfolder."""
    command = [sys.executable, "-u", "-m", "http.server", "0", "--bind", "127.0.0.1", "--directory", folder.parent]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as host:
        try:
            port = re.findall(r"port (\d+)", host.stdout.readline())[0]
            yield f"http://127.0.0.1:{port}/{folder.name}/"
        finally:
            host.terminate()
