"""Requests of commands to a running `orrery serve`, which may still be starting."""

import http.client
import json
import time
import urllib.error
import urllib.request
from typing import Any

import click

from orrery.cli.progress import Progress

TIMEOUT_S = 30
LOOK_S = 0.2
MAX_BYTES = 64 << 20


class Refused(click.ClickException):
    """The server has answered with an error status."""

    def __init__(self, address: str, error: urllib.error.HTTPError) -> None:
        self.status = error.code
        try:
            sentence = f"{address}: {_english(json.load(error)['error']['message'])}."
        except (OSError, ValueError, KeyError, TypeError):
            sentence = f"{address} returned {error.code}: it is not an Orrery server, or it runs a different version."
        super().__init__(sentence)


class RunningServer:
    """The server at a host and port, once its cluster has booted. Everything raises ClickException."""

    def __init__(self, host: str, port: int) -> None:
        from orrery.server.web.starting_page import STEP_HEADER

        self.address = f"http://{host}:{port}"
        self._opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))  # without a proxy
        with Progress() as progress:
            while self._has_header("/", STEP_HEADER):
                _wait(progress, "waiting for the server to start")

    def text(self, path: str) -> str:
        return self._ask(path)[1].decode(errors="replace")

    def json(self, path: str, body: object = None) -> Any:
        """Returns the answer to a GET, or to a POST if there is a body."""
        try:
            return json.loads(self._ask(path, None if body is None else json.dumps(body).encode())[1])
        except ValueError:
            raise self.not_orrery() from None

    def wait_for(self, branch: str) -> None:
        """Waits while a branch is being replayed, and raises if it has not become ready."""
        with Progress() as progress:
            while (view := self._view_of(branch))["state"] == "making":
                _wait(progress, f"waiting for branch '{branch}': {view['progress']:.0%} of its run has been replayed")
        if view["state"] != "ready":
            raise click.ClickException(f"branch '{branch}' cannot start: {_english(view['message'])}.")

    def not_orrery(self) -> click.ClickException:
        return click.ClickException(
            f"the program at {self.address} is not an Orrery server: specify the correct port with --port."
        )

    def _view_of(self, branch: str) -> Any:
        view = next((each for each in self.json("/api/branches") if each["id"] == branch), None)
        if view is None:
            raise click.ClickException(f"{self.address} has no branch '{branch}'.")
        return view

    def _has_header(self, path: str, name: str) -> bool:
        try:
            return name in self._ask(path)[0]
        except Refused:
            return False

    def _ask(self, path: str, body: bytes | None = None) -> tuple[http.client.HTTPMessage, bytes]:
        try:
            request = urllib.request.Request(f"{self.address}{path}", body, {"content-type": "application/json"})
            with self._opener.open(request, timeout=TIMEOUT_S) as response:
                return response.headers, response.read(MAX_BYTES)
        except urllib.error.HTTPError as error:
            raise Refused(self.address, error) from None
        except (OSError, ValueError, http.client.HTTPException):
            raise click.ClickException(
                f"no Orrery server is responding at {self.address}: start one with 'orrery serve', or specify its "
                "port with --port."
            ) from None


def _wait(progress: Progress, text: str) -> None:
    if progress.is_due():
        progress.say(text)
    time.sleep(LOOK_S)


def _english(message: Any) -> str:
    return str(message["en"] if isinstance(message, dict) else message)
