"""A release's server with an open page, measured only through its command line, HTTP API and websocket. Needs Linux."""

import json
import os
import subprocess
import sys
import tempfile
import threading
import time
import zlib
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from urllib.request import Request, urlopen

import psutil
from websockets.exceptions import ConnectionClosed
from websockets.sync.client import connect

from orrery.bench.ports import free_port

PATIENCE_S = 2 * 3600
LOOK_S = 0.01


def wait_for(condition, what):
    end_s, pause = time.monotonic() + PATIENCE_S, threading.Event()
    while not condition():
        if time.monotonic() > end_s:
            sys.exit(f"Gave up waiting for {what}.")
        pause.wait(LOOK_S)


class OpenPage(threading.Thread):
    """Stands in for a visible Overview. `longest_gap_s` is the longest time in which its clock has not moved."""

    def __init__(self, socket):
        super().__init__(daemon=True)
        self.records, self.seq, self.now_ns, self.longest_gap_s, self._moved_s = {}, -1, 0, 0.0, time.monotonic()
        self._socket = socket
        self._socket.send('{"type": "hello"}')
        self._socket.send('{"type": "seen", "seen": true, "animates": true}')
        self.start()

    def run(self):
        with suppress(ConnectionClosed):
            for text in self._socket:
                self._take(json.loads(text if isinstance(text, str) else zlib.decompress(text)))

    def _take(self, frame):
        if frame["type"] == "snapshot":
            self.records = {record["id"]: record for record in frame["records"]}
        elif frame["type"] == "batch":
            self.records |= {change["id"]: change.get("record") or {} for change in frame.get("changes", ())}
            if frame["stretch"]["to_ns"] > self.now_ns:
                self.longest_gap_s = max(self.longest_gap_s, time.monotonic() - self._moved_s)
                self.now_ns, self._moved_s = frame["stretch"]["to_ns"], time.monotonic()
        self.seq = frame.get("seq", self.seq)

    def ready_pods(self, prefix=""):
        pods = [each for each in [*self.records.values()] if each.get("type") == "pod" and each["namespace"] == "shop"]
        return sorted((pod for pod in pods if pod["ready"] and pod["name"].startswith(prefix)), key=lambda p: p["name"])

    def has_shop(self):
        return self.records.get("availability/shop/frontend", {}).get("state") == "up"


class MeasuredServer:
    """`first_page_s` is the real time from its command to the first answer for `/`."""

    def __init__(self, process, port, begin_s):
        self._process, self._port = process, port
        wait_for(self._has_page, "the first page")
        self.first_page_s = time.monotonic() - begin_s

    @contextmanager
    def with_page(self):
        address = f"ws://127.0.0.1:{self._port}/ws"
        with connect(address, max_size=None, open_timeout=PATIENCE_S, ping_interval=None) as socket:
            self.page = OpenPage(socket)
            wait_for(self.page.has_shop, "the shop")
            yield self

    def _has_page(self):
        if self._process.poll() is not None:
            sys.exit(f"The server has exited: {self._process.stdout.read()}")
        with suppress(OSError), urlopen(f"http://127.0.0.1:{self._port}/", timeout=PATIENCE_S):
            return True
        return False

    def ask(self, path, **body):
        data = json.dumps(body).encode() if body else None
        request = Request(f"http://127.0.0.1:{self._port}/api/{path}", data, {"content-type": "application/json"})
        with urlopen(request, timeout=PATIENCE_S) as answer:
            return json.load(answer)

    def begin(self, path, **body):
        """Makes a request whose answer needs virtual time, and waits only until the run has taken it."""
        inputs = self.ask("clock", virtual_s=0)["inputs"]
        threading.Thread(target=self.ask, args=(path,), kwargs=body, daemon=True).start()
        wait_for(lambda: self.ask("clock", virtual_s=0)["inputs"] > inputs, "the input")

    def move_clock(self, **request):
        """Moves the run's clock, and waits until the page has caught up."""
        reading = self.ask("clock", **request)
        wait_for(lambda: self.page.seq >= reading["seq"], "a batch")

    def _runs(self):
        """The processes of runs and their checkpoints. Each has the server's number as its last argument."""
        every = psutil.process_iter(["cmdline"])
        return [each for each in every if (each.info["cmdline"] or [""])[-1] == str(self._process.pid)]

    def cpu_s(self, *, with_web=True):
        """Returns each process's CPU time so far."""
        found = {}
        for process in (*self._runs(), *([psutil.Process(self._process.pid)] if with_web else ())):
            with suppress(psutil.NoSuchProcess):
                found[process.pid] = sum(process.cpu_times()[:2])
        return found

    def cpu_since_s(self, before, *, with_web=True):
        return sum(taken_s - before.get(pid, 0) for pid, taken_s in self.cpu_s(with_web=with_web).items())

    def memory_mb(self):
        total = 0
        for process in (*self._runs(), psutil.Process(self._process.pid)):
            with suppress(psutil.NoSuchProcess):
                total += process.memory_full_info().pss
        return total / 1e6


@contextmanager
def demo_server(source: Path, workers: int = 4) -> Iterator[MeasuredServer]:
    """Runs `orrery serve --demo` from a `backend` folder."""
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        port, config = free_port(), Path(folder, "cluster.yaml")
        config.write_text(f"{{apiVersion: orrery.dev/v1, kind: Cluster, workers: {workers}}}")
        command = [
            sys.executable, "-m", "orrery.cli", "serve", "--demo", "--seed", "7", "--port", str(port), "--kube-port",
            str(free_port()), "--etcd-ports", "off", "--data", f"{folder}/data",
            *(("--config", str(config), "--checkpoint-memory", "400Mi") if workers != 4 else ()),
        ]
        environment = {**os.environ, "PYTHONPATH": str(source), "ORRERY_STATE": f"{folder}/state"}
        begin_s = time.monotonic()
        with subprocess.Popen(
            command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
        ) as process:
            try:
                with MeasuredServer(process, port, begin_s).with_page() as server:
                    yield server
            finally:
                process.terminate()
