"""Commands wait for a server that is starting, and for a branch that is being replayed."""

import json
import threading
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest
from live_server import SMALL_CLUSTER, LiveServer

from orrery.cli.application import run as orrery
from orrery.server.web.starting_page import STEP_HEADER


@pytest.mark.integration
def test_kubeconfig_waits_for_a_branch_of_a_resumed_server(tmp_path, capsys):
    crashed = LiveServer(tmp_path, SMALL_CLUSTER)
    branch = crashed.post("/api/fork", {"t_ns": crashed.advance(1)})[1]["id"]
    crashed.process.kill()
    crashed.process.wait()
    with closing(LiveServer(tmp_path, SMALL_CLUSTER, earlier=crashed)) as server:
        assert server.get("/api/branches")[1][1]["state"] == "stored"
        assert orrery(["kubeconfig", f"--port={server.port}", f"--branch={branch}"]) == 0
        assert "token" in capsys.readouterr().out and server.get("/api/branches")[1][1]["state"] == "ready"
        assert orrery(["kubeconfig", f"--port={server.port}"]) == 0
        assert server.get("/api/branches")[1][0]["state"] == "ready"
        assert orrery(["kubeconfig", f"--port={server.port}", "--branch=b9"]) == 2
        assert "branch 'b9' no longer exists" in capsys.readouterr().err


@contextmanager
def answering(answers):
    """Yields the port of a server that gives these answers in turn: status, headers and JSON."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self):
            status, headers, body = answers.pop(0)
            self.send_response_only(status)
            for header in headers.items():
                self.send_header(*header)
            self.end_headers()
            self.wfile.write(json.dumps(body).encode())

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server.server_port
        server.shutdown()


def test_the_wait_ends_with_the_reason_if_the_branch_fails(capsys):
    answers = [
        (200, {STEP_HEADER: "booting"}, ""), (200, {}, ""), (503, {}, {"error": {"message": "not ready"}}),
        (200, {}, [{"id": "b1", "state": "making", "progress": 0.5}]),
        (200, {}, [{"id": "b1", "state": "failed", "message": {"en": "it needs more memory"}}]),
    ]
    with answering(answers) as port:
        assert orrery(["kubeconfig", f"--port={port}", "--branch=b1"]) == 2
    assert "branch 'b1' cannot start: it needs more memory." in capsys.readouterr().err and answers == []
