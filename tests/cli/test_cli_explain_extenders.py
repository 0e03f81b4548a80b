"""`orrery explain` calls a configuration's extenders over real HTTP, and names those that fail."""

import json
import socket
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import Any

import pytest
from click.testing import CliRunner
from waiting import HANG_S

from orrery.cli.application import application

pytestmark = pytest.mark.integration

NODES_AND_POD = """
apiVersion: v1
kind: Node
metadata: {name: a}
status: {allocatable: {cpu: "4", memory: 8Gi, pods: "110"}}
---
apiVersion: v1
kind: Node
metadata: {name: b}
status: {allocatable: {cpu: "4", memory: 8Gi, pods: "110"}}
---
apiVersion: v1
kind: Pod
metadata: {name: web}
spec: {containers: [{name: web, image: nginx}]}
"""


@contextmanager
def service(answer: Callable[[str, Any], tuple[int, bytes]]) -> Iterator[str]:
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            code, data = answer(self.path, body)
            self.send_response(code)
            self.send_header("Content-Length", str(len(data)))
            self.end_headers()
            self.wfile.write(data)

        def log_message(self, *args: object) -> None:
            pass

    server = HTTPServer(("127.0.0.1", 0), Handler)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    try:
        yield f"http://127.0.0.1:{server.server_port}/s"
    finally:
        server.shutdown()
        server.server_close()


def explained(folder: Path, url: str, timeout: str = "5s") -> Any:
    (folder / "cluster.yaml").write_text(NODES_AND_POD)
    (folder / "scheduler.yaml").write_text(
        "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\nextenders:\n"
        f"- {{urlPrefix: '{url}', filterVerb: filter, prioritizeVerb: prioritize, weight: 2, httpTimeout: {timeout}}}\n"
    )
    words = ["explain", "-f", str(folder / "cluster.yaml"), "--config", str(folder / "scheduler.yaml"), "-o", "json"]
    result = CliRunner().invoke(application, words)
    assert result.exit_code == 0, result.output
    (found,) = json.loads(result.stdout)
    return found


def test_extenders_filter_and_score(tmp_path: Path) -> None:
    def answer(path: str, body: Any) -> tuple[int, bytes]:
        names = [node["metadata"]["name"] for node in body["Nodes"]["items"]]
        if path == "/s/filter":
            return 200, json.dumps({"NodeNames": names, "Error": ""}).encode()
        return 200, json.dumps([{"Host": "b", "Score": 10}]).encode()

    with service(answer) as url:
        found = explained(tmp_path, url)
    assert found["selected"] == "b"
    assert found["score"]["b"][url] == {"raw": 10, "normalized": 100, "weighted": 200}


def test_an_extender_that_rejects_every_node_is_named_with_its_reason(tmp_path: Path) -> None:
    refusal = {"NodeNames": [], "FailedNodes": {"a": "closed", "b": "closed"}}
    with service(lambda path, body: (200, json.dumps(refusal).encode())) as url:
        found = explained(tmp_path, url)
    assert found["selected"] is None
    assert found["filter"]["a"][url] == {"code": "Unschedulable", "reasons": ["closed"]}
    assert "2 closed" in found["why"]


def test_an_extender_that_fails_or_answers_nonsense_or_is_unreachable_is_named(tmp_path: Path) -> None:
    for code, data, words in (
        (500, b"", "code 500"),
        (200, b"oh", "is not JSON"),
        (200, b'{"NodeNames": ["c"]}', 'claims a filtered node "c"'),
    ):
        with service(lambda path, body, code=code, data=data: (code, data)) as url:
            found = explained(tmp_path, url)
        assert found["selected"] is None and words in found["why"] and url in found["why"]
    with socket.socket() as unused:
        unused.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{unused.getsockname()[1]}"
    assert "Connection refused" in explained(tmp_path, url)["why"]


def test_an_extender_that_hangs_times_out(tmp_path: Path) -> None:
    has_given_up = threading.Event()

    def slow(path: str, body: Any) -> tuple[int, bytes]:
        has_given_up.wait(HANG_S)
        return 200, b"{}"

    with service(slow) as url:
        why = explained(tmp_path, url, "100ms")["why"]
        has_given_up.set()
    assert "context deadline exceeded" in why
