"""An `orrery serve` process for tests that connect to it as clients."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import urllib.request
from abc import ABC, abstractmethod
from collections.abc import Sequence
from contextlib import suppress
from functools import cached_property
from pathlib import Path
from typing import Any

from booted_clusters import SEED
from booted_clusters import SMALL_CLUSTER as SMALL_CLUSTER
from forked_orrery import AS_USERS_DO, HAS_FORKS, ForkedOrrery, run_orrery
from waiting import HANG_S, until

from orrery.bench.ports import free_port

ROOT = Path(__file__).parents[2]
MOST_AT_ONCE_S = 10  # of virtual time, in one request
USUAL = () if HAS_FORKS else AS_USERS_DO


class PageApi(ABC):
    """What the page asks of its server. `address` is the page's, without the last slash."""

    address: str

    @abstractmethod
    def ask_for_bytes(self, method: str, path: str, body: str, headers: dict[str, str]) -> tuple[int, bytes]:
        """(status, answer)"""

    def ask(self, method: str, path: str, body: str, headers: dict[str, str]) -> tuple[int, Any]:
        status, answer = self.ask_for_bytes(method, path, body, headers)
        return status, json.loads(answer)

    def post(self, path: str, body: object, **headers: str) -> tuple[int, Any]:
        return self.ask("POST", path, json.dumps(body), {"content-type": "application/json", **headers})

    def get(self, path: str, **headers: str) -> tuple[int, Any]:
        return self.ask("GET", path, "", headers)

    def real_time(self, factor: float = 1.0) -> None:
        """Play in real time, not at the slower pace for viewers."""
        assert self.post("/api/control", {"action": "mode", "mode": "real-time"})[0] == 200
        assert self.post("/api/control", {"action": "factor", "factor": factor})[0] == 200

    def move_clock(self, branch: str = "", **request: object) -> dict[str, int]:
        """Holds, moves or releases the clock of a run, and returns how far the run has come."""
        status, reading = self.post(f"/api/clock?branch={branch or 'main'}", request)
        assert status == 200, reading
        return reading

    def advance(self, virtual_s: float) -> int:
        """Lets virtual time pass as fast as possible, and returns the instant that the run has reached."""
        while virtual_s > MOST_AT_ONCE_S:
            self.move_clock(virtual_s=MOST_AT_ONCE_S)
            virtual_s -= MOST_AT_ONCE_S
        return self.move_clock(virtual_s=virtual_s)["now_ns"]

    def pause_all(self) -> None:
        for branch in self.get("/api/branches")[1]:
            self.post(f"/api/control?branch={branch['id']}", {"action": "pause"})

    def begin_again(self) -> None:
        """A new run, no lesson, and no other branches."""
        self.post("/api/lesson", {"action": "end"})
        assert self.post("/api/run", {"seed": SEED})[0] == 200
        for branch in self.get("/api/branches")[1][1:]:
            assert self.post("/api/branch", {"id": branch["id"], "action": "close"})[0] == 200


class LiveServer(PageApi):
    """`orrery serve` on free ports, with its own state folder. `earlier`: a server that has ended, whose ports and
    folder it gets. `program`: what a new Python runs, such as AS_USERS_DO. Without one it is a `ForkedOrrery`."""

    def __init__(
        self, folder: Path, *arguments: str, earlier: LiveServer | None = None, program: Sequence[str] = USUAL
    ) -> None:
        self.port = earlier.port if earlier is not None else free_port()
        self.kube_port = earlier.kube_port if earlier is not None else free_port()
        self.address = f"http://127.0.0.1:{self.port}"
        self.log = folder / "server.log"
        self._environment = {
            **os.environ, "PYTHONPATH": str(ROOT / "backend"), "ORRERY_STATE": str(folder / "state"),
            "XDG_DATA_HOME": str(folder / "data"),
            "PYTHONUNBUFFERED": "1",
        }
        line = [
            "serve", "--seed", str(SEED), "--port", str(self.port), "--kube-port", str(self.kube_port),
            "--etcd-ports", "off", "--checkpoint-memory", "300Mi", *arguments,
        ]
        with self.log.open("wb") as log, open(os.devnull) as nothing:
            self.process = subprocess.Popen(
                [sys.executable, *program, *line], env=self._environment, stdout=log, stderr=subprocess.STDOUT
            ) if program else ForkedOrrery(line, self._environment, nothing, log, log)
        self.folder = folder
        self._wait()

    @cached_property
    def kubeconfig(self) -> Path:
        path = self.folder / "kubeconfig"
        path.write_text(self.cli("kubeconfig", "--port", str(self.port)).stdout)
        return path

    def _wait(self) -> None:
        def answers() -> bool:
            assert self.process.poll() is None, f"exited with {self.process.returncode}: {self.log.read_text()}"
            with suppress(OSError):
                return self.get("/healthz")[0] == 200
            return False

        try:
            until(answers, lambda: f"the server comes up: {self.log.read_text()}")
        except BaseException:
            self.process.kill()
            raise

    def cli(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return run_orrery(*arguments, env=self._environment)

    def ask_for_bytes(self, method: str, path: str, body: str, headers: dict[str, str]) -> tuple[int, bytes]:
        request = urllib.request.Request(f"{self.address}{path}", body.encode() or None, headers, method=method)
        try:
            with urllib.request.urlopen(request, timeout=HANG_S) as response:
                return response.status, response.read()
        except urllib.error.HTTPError as error:
            return error.code, error.read()

    def close(self) -> None:
        self.process.terminate()
        try:
            self.process.wait(HANG_S)
        except subprocess.TimeoutExpired:
            self.process.kill()
            raise AssertionError("the server did not end when asked to") from None
        assert "Traceback" not in self.log.read_text(), self.log.read_text()
