"""Runs real kubectl and the terminal's kubectl on the same simulated cluster.

Virtual time is paused between commands, and passes only while the cluster owes an answer. So a slow machine does not
make a command take more of it, unless the command watches. Real kubectl connects to the gateway over a socket; the
terminal's kubectl is a coroutine on the simulated client machine.
"""

from __future__ import annotations

import asyncio
import os
import shlex
import subprocess
import threading
import time
from collections.abc import Callable, Mapping
from concurrent.futures import Future
from pathlib import Path
from typing import NamedTuple

import uvicorn
from kubectls import KUBECTLS
from local_run import branch_of
from waiting import HANG_S, until

from orrery.bench.ports import free_port
from orrery.cluster import ClusterConfig
from orrery.kernel import SECOND, Task
from orrery.runner.clients.kubernetes_requests import KubernetesRequests
from orrery.runner.process.calls import OpenCall
from orrery.runner.process.live_run import LiveRun
from orrery.server.web.gateway import Gateway
from orrery.server.web.kubeconfig import kubeconfig
from orrery.server.web.pki import credentials
from orrery.terminal.command import Invocation
from orrery.terminal.kubectl import kubectl

SLICE_NS = 2_000_000
KUBECTL = KUBECTLS[0] if KUBECTLS else None


class Said(NamedTuple):
    """A command's exit code and output."""

    code: int
    stdout: str
    stderr: str


class Lines:
    """Standard input with the given text."""

    def __init__(self, text: str) -> None:
        self._lines = text.split("\n")[:-1] if text.endswith("\n") else text.split("\n")

    async def line(self) -> str | None:
        return self._lines.pop(0) if self._lines else None


class SideBySide:
    """A simulated cluster and both clients."""

    def __init__(self, folder: Path, config: ClusterConfig, *, seed: int = 7) -> None:
        self._folder = folder
        self.simulation = LiveRun(seed, config, epoch_s=int(time.time()) - 60)
        self.simulation.pace.mode = "fastest"  # it must not stop the kernel for viewers
        self._ours = 0
        self._calls: list[OpenCall] = []
        kernel = self.simulation.kernel
        secrets = credentials(folder / "state", ["localhost", "127.0.0.1"])
        # The client's clock shows the cluster's time, so that the gateway has no timestamps to convert.
        clock = lambda: kernel.epoch_s + kernel.now_ns / SECOND + 0.5  # noqa: E731
        self._loop = asyncio.new_event_loop()
        requests = KubernetesRequests(self.simulation, clock)

        def serve(call: OpenCall) -> None:
            self._calls.append(call)
            requests.serve(call)

        branch = branch_of({"kubernetes": serve}, self._loop)
        self._gateway = Gateway(lambda _: branch, secrets.token)
        port = free_port()
        self._server = uvicorn.Server(uvicorn.Config(
            self._gateway, host="127.0.0.1", port=port, log_level="warning", access_log=False, lifespan="off",
            ws="none", ssl_certfile=secrets.certificate_file, ssl_keyfile=secrets.key_file, timeout_graceful_shutdown=1,
        ))
        self.kubeconfig = folder / "kubeconfig"
        self.kubeconfig.write_text(kubeconfig(f"https://127.0.0.1:{port}", secrets))
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()
        until(lambda: self._server.started)

    def _run(self) -> None:
        asyncio.set_event_loop(self._loop)
        self._loop.run_until_complete(self._both())

    async def _both(self) -> None:
        pump = asyncio.ensure_future(self._pump())
        await self._server.serve()
        pump.cancel()

    async def _pump(self) -> None:
        while True:
            self._calls = [call for call in self._calls if call.is_open]
            if self._calls or self._ours:
                self.simulation.kernel.run_for(SLICE_NS)
                await asyncio.sleep(0)
            else:
                await asyncio.sleep(0.002)

    def close(self) -> None:
        self._gateway.close()
        self._server.should_exit = True
        self._thread.join(HANG_S)

    def pass_time(self, seconds: float) -> None:
        """Lets virtual time pass."""
        self._call(lambda: self.simulation.kernel.run_for(int(seconds * 1e9)))

    def _call[T](self, work: Callable[[], T]) -> T:
        async def run() -> T:
            return work()

        return asyncio.run_coroutine_threadsafe(run(), self._loop).result(HANG_S)

    # -- the two clients

    def real(self, *arguments: str, files: Mapping[str, str] | None = None, stdin: str = "") -> Said:
        assert KUBECTL is not None
        for name, text in (files or {}).items():
            (self._folder / name).write_text(text)
        done = subprocess.run(
            [KUBECTL, *arguments], input=stdin, capture_output=True, text=True, timeout=HANG_S, check=False,
            cwd=self._folder, env={**os.environ, "KUBECONFIG": str(self.kubeconfig)},
        )
        return Said(done.returncode, done.stdout, done.stderr)

    def ours(self, *arguments: str, files: Mapping[str, str] | None = None, stdin: str = "") -> Said:
        return self.begin(*arguments, files=files, stdin=stdin).said()

    def read(self, line: str, files: Mapping[str, str] | None = None) -> tuple[Said, Said]:
        """What both print for a command that changes nothing: (ours, real). Controllers renew their leases, and ages
        grow, so this waits until both have asked within one second in which nothing was written."""

        def of_one_state() -> tuple[Said, Said] | None:
            before = self._state()
            said = self.ours(*shlex.split(line), files=files), self.real(*shlex.split(line), files=files)
            return said if said[0] == said[1] or self._state() == before else None

        return until(of_one_state, f"a cluster that stands still during `kubectl {line}`")

    def _state(self) -> tuple[int, int]:
        """The current second, and the revision of the last write."""
        def look() -> tuple[int, int]:
            stored = self.simulation.projections.objects.by_key.values()
            return self.simulation.kernel.now_ns // SECOND, max(each.revision for each in stored)

        return self._call(look)

    def begin(self, *arguments: str, files: Mapping[str, str] | None = None, stdin: str = "") -> Running:
        """Starts the terminal's kubectl without waiting for it to end."""
        running = Running(self._loop)

        async def begin() -> None:
            process = self.simulation.cluster.client
            invocation = Invocation(
                arguments, process, running.out.append, running.err.append, Lines(stdin) if stdin else None,
                files=files or {},
            )
            self._ours += 1

            async def work() -> None:
                try:
                    running.end(await kubectl(invocation))
                except BaseException as error:
                    running.end(error)
                    raise
                finally:
                    self._ours -= 1

            running.task = process.spawn(work(), name=f"kubectl {' '.join(arguments)}")

        asyncio.run_coroutine_threadsafe(begin(), self._loop).result(HANG_S)
        return running


class Running:
    """A command that may not have ended yet."""

    def __init__(self, loop: asyncio.AbstractEventLoop) -> None:
        self.out: list[str] = []
        self.err: list[str] = []
        self.task: Task | None = None
        self._loop = loop
        self._ended: Future[int] = Future()

    def end(self, result: int | BaseException) -> None:
        if isinstance(result, int):
            self._ended.set_result(result)
        else:
            self._ended.set_exception(result)

    def said(self) -> Said:
        """Waits for the command to end, and returns its output."""
        code = self._ended.result(HANG_S)
        return Said(code, "".join(self.out), "".join(self.err))

    def interrupt(self) -> None:
        """Ctrl-C."""
        assert self.task is not None
        self._loop.call_soon_threadsafe(self.task.cancel)
