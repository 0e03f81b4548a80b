"""Nothing is lost: after `kill -9` the server shows the recording at once and continues its run."""

import asyncio
import json
import os
import signal
import ssl
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any

import pytest
import websockets
import yaml
from live_server import SMALL_CLUSTER, LiveServer
from waiting import HANG_S, until

pytestmark = pytest.mark.integration

PORTS = "/api/v1/namespaces/default/configmaps"


def _frames(server: LiveServer, branch: str = "main", count: int = 1) -> list[dict[str, Any]]:
    """The first frames that a new page gets."""

    async def look() -> list[dict[str, Any]]:
        async with websockets.connect(f"ws://127.0.0.1:{server.port}/ws", max_size=None) as socket:
            await socket.send(json.dumps({"type": "hello", "run": None, "seq": None, "branch": branch}))
            return [json.loads(await socket.recv()) for _ in range(count)]

    return asyncio.run(look())


def _branch(server: LiveServer, branch: str = "main") -> dict[str, Any]:
    return next(view for view in server.get("/api/branches")[1] if view["id"] == branch)


def _when_ready(server: LiveServer, branch: str = "main") -> dict[str, Any]:
    view = until(lambda: (now := _branch(server, branch))["state"] not in ("making", "stored") and now)
    assert view["state"] == "ready", view
    return view


def _kube(server: LiveServer, token: str, body: dict[str, Any] | None = None) -> Any:
    """A request with the credentials of a kubeconfig."""
    tls = ssl.create_default_context()
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
    request = urllib.request.Request(
        f"https://127.0.0.1:{server.kube_port}{PORTS}", json.dumps(body).encode() if body else None,
        {"authorization": f"Bearer {token}", "content-type": "application/json"},
    )
    with urllib.request.urlopen(request, context=tls, timeout=HANG_S) as response:
        return json.load(response)


def _refusal(server: LiveServer, token: str) -> tuple[int, str] | None:
    """Its status, and after how many seconds to try again."""
    try:
        _kube(server, token)
    except urllib.error.HTTPError as error:
        return error.code, error.headers["retry-after"]
    return None


def _children(process: int) -> list[int]:
    return [int(child) for child in Path(f"/proc/{process}/task/{process}/children").read_text().split()]


@pytest.fixture
def killed(tmp_path: Path) -> Any:
    """Starts servers with the same command in one folder; those that a test leaves running are killed."""
    servers: list[LiveServer] = []

    def start(*arguments: str) -> LiveServer:
        servers.append(LiveServer(tmp_path, SMALL_CLUSTER, *arguments))
        return servers[-1]

    yield start
    for server in servers:
        server.process.kill()


@pytest.mark.skipif(not Path("/proc/self/task").exists(), reason="finds the run's process in /proc")
def test_a_killed_server_continues_its_run_and_its_branches(killed: Any) -> None:
    server = killed()
    server.real_time(20)
    token = yaml.safe_load(server.kubeconfig.read_text())["users"][0]["user"]["token"]
    _kube(server, token, {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "kept"}})
    _, fork = server.post("/api/fork", {"t_ns": _branch(server)["now_ns"], "name": "what if"})
    _when_ready(server, fork["id"])

    os.kill(_children(_children(server.process.pid)[0])[0], signal.SIGKILL)  # the process of the main run
    until(lambda: _branch(server)["message"])
    assert "exited unexpectedly" in _when_ready(server)["message"]["en"]
    assert _when_ready(server, fork["id"])["state"] == "ready", "other runs continue"

    before, run = _branch(server), _frames(server)[0]["run"]["id"]
    server.process.kill()
    server.process.wait()
    again = killed()
    (snapshot,) = _frames(again)
    assert snapshot["now_ns"] >= before["now_ns"] and len(snapshot["records"]) > 20
    assert snapshot["run"]["id"] == run, "a page that was open keeps its recording"
    recording, (status, refusal) = again.get("/api/recording")[1], again.post("/api/control", {"action": "focus"})
    of_kubectl = _refusal(again, token)
    if _branch(again)["state"] == "making":  # then it was so during all of these requests
        assert snapshot["pace"]["paused"] and recording["chapters"]
        assert status == 503 and "not ready yet" in refusal["error"]["message"]
        assert of_kubectl == (503, "2"), "kubectl tries again"
    _when_ready(again)
    assert "kept" in [item["metadata"]["name"] for item in _kube(again, token)["items"]]
    live = _frames(again)[0]
    assert live["run"]["id"] == run and live["seq"] > snapshot["seq"]
    pace = again.post("/api/control", {"action": "focus"})[1]
    assert (pace["mode"], pace["factor"], pace["paused"]) == ("real-time", 20, False)
    assert _branch(again, fork["id"])["state"] == "stored"
    assert _frames(again, fork["id"])[0]["run"]["branch"] == fork["id"]
    assert _when_ready(again, fork["id"])["name"] == "what if"

    again.close()
    fresh = killed()
    assert _branch(fresh)["now_ns"] < before["now_ns"], "after an ordinary stop a new run begins"
    runs = fresh.get("/api/runs")[1]["runs"]
    assert [run["branch"] for run in runs] == ["main", None, None]
    earlier = next(run for run in runs if run["actions"] and run["now_ns"] >= before["now_ns"])
    assert fresh.post("/api/runs", {"action": "rename", "id": earlier["id"], "name": "Monday"})[0] == 200
    opened = fresh.cli("runs", "open", "Monday", "--port", str(fresh.port))
    assert opened.returncode == 0, opened.stderr
    listed = json.loads(fresh.cli("runs", "list", "-o", "json").stdout)["runs"]
    view = next(run for run in fresh.get("/api/runs")[1]["runs"] if run["id"] == earlier["id"])
    assert view["name"] == "Monday" and next(run for run in listed if run["id"] == earlier["id"])["busy"]
    assert _when_ready(fresh, view["branch"])["now_ns"] >= before["now_ns"]
