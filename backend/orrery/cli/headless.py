"""Runs Orrery's page in a Chrome without a window, for what only a browser can draw."""

import json
import os
import select
import shutil
import socket
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import click

from orrery.bench.chromium import BROWSERS

LONGEST_S = 900.0
START_S = 60.0
BINDING = "orreryExported"  # the page calls it (`frontend/src/teaching/exporting.ts`)
SCREEN = {"width": 1280, "height": 720, "deviceScaleFactor": 1, "mobile": False}


def find_browser(named: str | None) -> str:
    """Raises ClickException."""
    found = next(filter(None, map(shutil.which, (named,) if named else BROWSERS)), None)
    if found is None:
        raise click.ClickException(
            f"{named or 'Chrome, Chromium or Edge'} was not found: name such a browser with --browser, or use the "
            "lesson's buttons on the page."
        )
    return found


@contextmanager
def own_server(arguments: Sequence[str]) -> Iterator[str]:
    """The address of a server for this machine alone, which keeps nothing. Raises ClickException."""
    with socket.create_server(("127.0.0.1", 0)) as one, socket.create_server(("127.0.0.1", 0)) as other:
        port, kube_port = one.getsockname()[1], other.getsockname()[1]
    command = [
        sys.executable, "-m", "orrery.cli", "serve", "--no-data", "--etcd-ports=off", "--checkpoint-memory=0",
        f"--port={port}", f"--kube-port={kube_port}", *arguments,
    ]
    with _started(command, stdout=subprocess.PIPE) as (server, errors):
        assert server.stdout is not None
        if not select.select([server.stdout], [], [], START_S)[0] or not server.stdout.readline():
            raise click.ClickException(f"the server for the export did not start: {_last_line(errors)}")
        yield f"http://127.0.0.1:{port}/"


def exported(browser: str, address: str) -> str:
    """The text that the page at this address makes. Raises ClickException."""
    with ExitStack() as stack:
        profile = stack.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True))
        ours, theirs = (stack.enter_context(end) for end in socket.socketpair())
        # Chrome reads its commands from descriptor 3, and answers on 4. It refuses to run as root in its sandbox.
        command = [
            "sh", "-c", 'exec "$@" 3<&0 4>&0 </dev/null', "sh", browser, "--headless", "--remote-debugging-pipe",
            "--no-first-run", "--disable-background-networking", f"--user-data-dir={profile}",
            *["--no-sandbox"] * (os.geteuid() == 0),
        ]
        _, errors = stack.enter_context(_started(command, stdin=theirs, stdout=subprocess.DEVNULL))
        theirs.close()
        try:
            reply = json.loads(_DevTools(ours).open(address))
        except TimeoutError:
            raise click.ClickException(f"the page was not done in {LONGEST_S / 60:.0f} minutes.") from None
        except (OSError, KeyError):
            raise click.ClickException(f"{browser} has stopped: {_last_line(errors)}") from None
    if "html" not in reply:
        raise click.ClickException(reply["problem"])
    return str(reply["html"])


class _DevTools:
    """The little of Chrome's DevTools protocol that is needed: JSON messages that end with a zero byte."""

    def __init__(self, connection: socket.socket) -> None:
        self._connection, self._unread = connection, bytearray()
        self._until_s = time.monotonic() + LONGEST_S
        self._session: dict[str, str] = {}

    def open(self, address: str) -> str:
        target = self._call("Target.createTarget", url="about:blank")
        self._session = self._call("Target.attachToTarget", **target, flatten=True)
        for domain in ("Runtime", "Inspector"):
            self._call(f"{domain}.enable")
        self._call("Emulation.setDeviceMetricsOverride", **SCREEN)
        self._call("Runtime.addBinding", name=BINDING)
        self._call("Page.navigate", url=address)
        while (message := self._read()).get("method") not in ("Runtime.bindingCalled", "Inspector.targetCrashed"):
            pass
        return str(message["params"]["payload"])

    def _call(self, method: str, **params: object) -> Any:
        self._connection.sendall(json.dumps({"id": 1, "method": method, "params": params, **self._session}).encode())
        self._connection.sendall(b"\0")
        while "id" not in (message := self._read()):
            pass
        return message["result"]

    def _read(self) -> Any:
        while (end := self._unread.find(0)) < 0:
            self._connection.settimeout(max(0.01, self._until_s - time.monotonic()))
            if not (data := self._connection.recv(1 << 22)):
                raise ConnectionError
            self._unread += data
        text, self._unread = self._unread[:end], self._unread[end + 1 :]
        return json.loads(text)


@contextmanager
def _started(command: Sequence[str], **streams: Any) -> Iterator[tuple["subprocess.Popen[bytes]", Path]]:
    """The process, and the file with its errors."""
    with tempfile.NamedTemporaryFile() as errors, subprocess.Popen(command, stderr=errors, **streams) as process:
        try:
            yield process, Path(errors.name)
        finally:
            process.terminate()


def _last_line(errors: Path) -> str:
    return (errors.read_text(errors="replace").strip().splitlines() or ["it told no reason."])[-1]
