"""Runs Orrery's page in a Chrome without a window, for what only a browser can draw."""

import json
import os
import queue
import shutil
import socket
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from pathlib import Path
from typing import IO, Any

import click
import psutil

from orrery.runner.storage.private_files import write_all
from orrery.system.browsers import BROWSERS, INSTALL_BROWSER, with_devtools_pipes
from orrery.system.files import remove_folder
from orrery.system.processes import family_of, tied_child
from orrery.system.python import python_command

LONGEST_S = 900.0
START_S = 60.0
STOP_S = 5.0
BINDING = "orreryExported"  # the page calls it (`frontend/src/teaching/exporting.ts`)
SCREEN = {"width": 1280, "height": 720}
# With these, pixels depend neither on the monitor nor on what was drawn before.
RENDERING = ("--force-color-profile=srgb", "--disable-lcd-text", "--disable-partial-raster", "--hide-scrollbars")


def find_browser(named: str | None) -> str:
    """Raises ClickException."""
    found = next(filter(None, map(shutil.which, (named,) if named else BROWSERS)), None)
    if found is None:
        raise click.ClickException(
            f"{named or 'Chrome, Chromium or Edge'} was not found: install a browser ({INSTALL_BROWSER}), or pass "
            "its path to --browser."
        )
    return found


@contextmanager
def own_server(arguments: Sequence[str]) -> Iterator[str]:
    """The address of a server for this machine alone, which keeps nothing. Raises ClickException."""
    with socket.create_server(("127.0.0.1", 0)) as one, socket.create_server(("127.0.0.1", 0)) as other:
        port, kube_port = one.getsockname()[1], other.getsockname()[1]
    command = [
        *python_command("orrery.cli"), "serve", "--etcd-ports=off", "--checkpoint-memory=0",
        f"--port={port}", f"--kube-port={kube_port}", *arguments,
    ]
    with _scratch_folder() as data, started([*command, f"--data={data}"], stdout=subprocess.PIPE) as (server, errors):
        assert server.stdout is not None
        greeting = b""
        with suppress(queue.Empty):
            greeting = PipeReader(os.dup(server.stdout.fileno())).read(START_S)
        if not greeting:
            raise click.ClickException(f"the server for the export did not start: {last_line(errors)}.")
        yield f"http://127.0.0.1:{port}/"


def exported(browser: str, address: str) -> str:
    """Returns the HTML that the page at this address produces. Raises ClickException."""
    with open_tab(browser, LONGEST_S) as tab:
        tab.call("Page.navigate", url=address)
        return str(tab.reply()["html"])


@contextmanager
def open_tab(browser: str, timeout_s: float, scale: float = 1) -> Iterator[Tab]:
    """Starts a browser with one empty tab. `timeout_s` limits each wait for it. Raises ClickException."""
    with ExitStack() as stack:
        profile = stack.enter_context(_scratch_folder())
        (its_input, our_output), (our_input, its_output) = os.pipe(), os.pipe()
        requests, output = stack.enter_context(open(our_output, "wb", buffering=0)), PipeReader(our_input)
        command, options = with_devtools_pipes([
            browser, "--headless", "--no-first-run", "--disable-background-networking", f"--user-data-dir={profile}",
            *RENDERING,
        ], its_input, its_output)
        try:
            _, errors = stack.enter_context(started(command, **options))
        except OSError as error:
            raise click.ClickException(
                f"{browser} did not start ({error.strerror}): choose another browser with --browser."
            ) from None
        finally:
            os.close(its_input)
            os.close(its_output)
        tab = None
        try:
            tab = Tab(requests, output, timeout_s, scale)
            yield tab
        except BrowserGone:
            problem = "stopped unexpectedly" if tab else f"did not start ({last_line(errors)})"
            raise click.ClickException(
                f"{browser} {problem}: try again, or choose another browser with --browser."
            ) from None


class PipeReader:
    """Reads a pipe in a thread, because Windows cannot wait for a pipe with a timeout. Closes it at its end."""

    def __init__(self, descriptor: int) -> None:
        self._pieces: queue.SimpleQueue[bytes] = queue.SimpleQueue()
        threading.Thread(target=self._collect, args=(descriptor,), daemon=True).start()

    def read(self, timeout_s: float) -> bytes:
        """Returns the next piece, or b"" at the end. Raises queue.Empty after the timeout."""
        until_s = time.monotonic() + timeout_s
        while time.monotonic() < until_s:
            with suppress(queue.Empty):
                piece = self._pieces.get(timeout=0.2)  # on Windows, Ctrl-C does not interrupt the wait
                if not piece:
                    self._pieces.put(piece)
                return piece
        raise queue.Empty

    def _collect(self, descriptor: int) -> None:
        with suppress(OSError), open(descriptor, "rb", buffering=0) as pipe:
            while piece := pipe.read(1 << 16):
                self._pieces.put(piece)
        self._pieces.put(b"")


class BrowserGone(Exception):
    """The browser has exited, or its tab has crashed."""


class Tab:
    """A minimal client for Chrome's DevTools protocol, whose messages are JSON followed by a zero byte."""

    def __init__(self, requests: IO[bytes], output: PipeReader, timeout_s: float, scale: float) -> None:
        self._requests, self._output, self._unread, self._timeout_s = requests, output, bytearray(), timeout_s
        self._session: dict[str, str] = {}
        self._replies: list[Any] = []
        self.listeners: dict[str, Callable[[Any], object]] = {"Runtime.bindingCalled": self._replies.append}
        target = self.call("Target.createTarget", url="about:blank")
        self._session = self.call("Target.attachToTarget", **target, flatten=True)
        for domain in ("Runtime", "Inspector"):
            self.call(f"{domain}.enable")
        self.call("Emulation.setDeviceMetricsOverride", **SCREEN, deviceScaleFactor=scale, mobile=False)
        self.call("Runtime.addBinding", name=BINDING)

    def call(self, method: str, **params: object) -> Any:
        request = json.dumps({"id": 1, "method": method, "params": params, **self._session})
        try:
            write_all(self._requests.fileno(), request.encode() + b"\0")
        except OSError:
            raise BrowserGone from None
        until_s = time.monotonic() + self._timeout_s
        while "id" not in (message := self._read(until_s)):
            pass
        if "result" not in message:
            raise BrowserGone
        return message["result"]

    def evaluate(self, expression: str) -> Any:
        """Returns the awaited value of a JavaScript expression. Raises ClickException if it throws."""
        reply = self.call("Runtime.evaluate", expression=expression, awaitPromise=True, returnByValue=True)
        if "exceptionDetails" in reply:
            reason = reply["result"].get("description", "").partition("\n")[0].partition(": ")[2]
            raise click.ClickException(f"the export failed: {reason.rstrip('.') or 'its server stopped responding'}.")
        return reply["result"].get("value")

    def wait_until(self, condition: Callable[[], object]) -> None:
        """Passes events to the listeners until the condition holds."""
        until_s = time.monotonic() + self._timeout_s
        while not condition():
            self._read(until_s)

    def reply(self) -> Any:
        """Waits for the page to call BINDING. Raises ClickException if it reports a problem."""
        self.wait_until(lambda: self._replies)
        reply = json.loads(self._replies.pop()["payload"])
        if "problem" in reply:
            raise click.ClickException(reply["problem"])
        return reply

    def _read(self, until_s: float) -> Any:
        while (end := self._unread.find(0)) < 0:
            try:
                data = self._output.read(max(0.01, until_s - time.monotonic()))
            except queue.Empty:
                raise click.ClickException(
                    f"the browser did not respond within {self._timeout_s / 60:.0f} minutes: try again."
                ) from None
            if not data:
                raise BrowserGone
            self._unread += data
        message, self._unread = json.loads(self._unread[:end]), self._unread[end + 1 :]
        if message.get("method") == "Inspector.targetCrashed":
            raise BrowserGone
        if listener := self.listeners.get(message.get("method")):
            listener(message["params"])
        return message


@contextmanager
def started(command: Sequence[str], **streams: Any) -> Iterator[tuple[subprocess.Popen[bytes], Path]]:
    """Yields a process and the file that holds its stderr. Afterwards, stops the process and its descendants."""
    with (
        _scratch_folder() as folder, (folder / "errors").open("wb") as errors,
        tied_child(command, stderr=errors, **streams) as process,
    ):
        try:
            yield process, Path(errors.name)
        finally:
            family = family_of(process.pid) if process.poll() is None else []
            process.terminate()
            if process.stdin:
                process.stdin.close()
            try:
                with suppress(subprocess.TimeoutExpired):
                    process.wait(STOP_S)
            finally:
                process.kill()
                for each in family:
                    with suppress(psutil.Error):
                        each.kill()


@contextmanager
def _scratch_folder() -> Iterator[Path]:
    """Yields a temporary folder for a process that may need a moment to close its files."""
    folder = Path(tempfile.mkdtemp(prefix="orrery-export-"))
    try:
        yield folder
    finally:
        remove_folder(folder)


def last_line(errors: Path) -> str:
    return (errors.read_text("locale", errors="replace").strip().splitlines() or ["no reason given"])[-1].rstrip(".")
