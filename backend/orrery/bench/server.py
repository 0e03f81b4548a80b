"""A server in a process of its own, and requests to it."""

import contextlib
import json
import os
import subprocess
import tempfile
import time
import urllib.request
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from typing import Any

from orrery.bench.ports import free_port
from orrery.system.processes import run_child, tied_child
from orrery.system.python import python_command

PATIENCE_S = 180.0


class Server:
    """`orrery serve`, and what is asked of it."""

    def __init__(self, address: str, output: Callable[[], str] = str, process: int = 0) -> None:
        self.address = address
        self.process = process
        self.output = output  # what it has printed

    def post(self, path: str, body: object) -> Any:
        request = urllib.request.Request(
            f"{self.address}/api/{path}", json.dumps(body).encode(), {"content-type": "application/json"}
        )
        with urllib.request.urlopen(request, timeout=PATIENCE_S) as response:
            return json.loads(response.read())

    def get(self, path: str) -> Any:
        return json.loads(self.text(path))

    def text(self, path: str) -> str:
        with urllib.request.urlopen(f"{self.address}/api/{path}", timeout=PATIENCE_S) as response:
            answer: bytes = response.read()
        return answer.decode()

    def pace(self, mode: str, factor: float | None = None) -> None:
        """Sets how fast time passes."""
        self.post("control", {"action": "mode", "mode": mode})
        if factor is not None:
            self.post("control", {"action": "factor", "factor": factor})

    def now_s(self) -> float:
        """The run's virtual time in seconds."""
        return float(self.get("recording")["now_ns"]) / 1e9

    def run_until(self, second: float, say: Callable[[str], object], what: str, limit_s: float = 1800.0) -> None:
        """Runs as fast as it can up to a virtual second. Raises OSError where that takes for ever."""
        self.pace("fastest")
        begun = time.monotonic()
        while (now := self.now_s()) < second:
            if time.monotonic() - begun > limit_s:
                raise OSError(f"{what}: {now:.0f} of {second:.0f} virtual seconds in {limit_s:.0f} s")
            say(f"{what}: {now:,.0f} of {second:,.0f} virtual seconds ...")
            time.sleep(1)


def command_s(*arguments: str) -> float:
    """Runs a command of `orrery`, and returns its seconds. Raises OSError if it fails."""
    begun_s = time.monotonic()
    done = run_child(python_command("orrery.cli", *arguments))
    if done.returncode:
        raise OSError(done.stderr.strip().rpartition("\n")[2])
    return time.monotonic() - begun_s


@contextlib.contextmanager
def server(config: str | None = None, arguments: Sequence[str] = ()) -> Iterator[Server]:
    """A server with a cluster of this YAML, or the default one. Raises OSError where none comes up."""
    with contextlib.ExitStack() as stack:
        # A run may still write for a moment.
        folder = stack.enter_context(tempfile.TemporaryDirectory(ignore_cleanup_errors=True))
        port, kube_port = free_port(), free_port()
        arguments = [*arguments, "--port", str(port), "--kube-port", str(kube_port), "--etcd-ports", "off"]
        if config is not None:
            file = Path(folder) / "cluster.yaml"
            file.write_text(config)
            arguments += ["--config", str(file)]
        printed = Path(folder) / "output"
        with printed.open("wb") as output:
            process = stack.enter_context(tied_child(
                python_command("orrery.cli", "serve", *arguments),
                env={**os.environ, "ORRERY_STATE": folder, "XDG_DATA_HOME": folder}, stdout=output, stderr=output,
            ))
        try:
            address = f"http://127.0.0.1:{port}"
            for _ in range(round(10 * PATIENCE_S)):
                if process.poll() is not None:
                    raise OSError("the server exited")
                with contextlib.suppress(OSError):
                    urllib.request.urlopen(f"{address}/healthz", timeout=1).close()
                    break
                time.sleep(0.1)
            else:
                raise OSError("the server is not responding")
            yield Server(address, printed.read_text, process.pid)
        finally:
            process.terminate()
            with contextlib.suppress(subprocess.TimeoutExpired):  # it still answers a crowd, and is killed
                process.wait(30)
