"""Starts the server with the dependencies of this Python, and uses each of its ports. `make lowest` runs it.

The argument is a Python with the locked dependencies: a run must have the same digest with both.
"""

import base64
import json
import ssl
import subprocess
import sys
import tempfile
import urllib.request
from contextlib import closing
from pathlib import Path

import every_input
import grpc
import yaml
from aetcd import rpc
from live_server import AS_USERS_DO, LiveServer
from waiting import HANG_S
from websockets.sync.client import connect

from orrery.bench.ports import free_port


def use_page(server: LiveServer) -> None:
    for path, expected in (("/", b"<title>"), ("/static/favicon.svg", b"<svg"), ("/api/access/code.svg", b"<svg")):
        assert expected in urllib.request.urlopen(server.address + path, timeout=HANG_S).read(), path
    assert server.post("/api/control", {"action": "dance"})[0] in (400, 422)
    server.real_time()
    with connect(f"ws://127.0.0.1:{server.port}/ws", max_size=None) as socket:
        socket.send(json.dumps({"type": "hello", "run": None, "seq": 0, "branch": "main"}))
        assert json.loads(socket.recv(HANG_S))["type"]


def use_kubernetes(server: LiveServer) -> None:
    config = yaml.safe_load(server.kubeconfig.read_text())
    cluster = config["clusters"][0]["cluster"]
    headers = {"authorization": f"Bearer {config['users'][0]['user']['token']}"}
    tls = ssl.create_default_context(cadata=base64.b64decode(cluster["certificate-authority-data"]).decode())
    request = urllib.request.Request(f"{cluster['server']}/api/v1/nodes", headers=headers)
    assert json.load(urllib.request.urlopen(request, context=tls, timeout=HANG_S))["items"]
    forward = f"wss://127.0.0.1:{server.kube_port}/api/v1/namespaces/kube-system/pods/etcd-cp-1/portforward?ports=2381"
    with connect(forward, ssl=tls, additional_headers=headers, open_timeout=HANG_S) as socket:
        socket.send(b"\0GET /health HTTP/1.0\r\n\r\n")
        assert b'"health":"true"' in b"".join(socket)


def use_etcd(port: int) -> None:
    with grpc.insecure_channel(f"127.0.0.1:{port}", options=[("grpc.enable_http_proxy", 0)]) as channel:
        asked = rpc.RangeRequest(key=b"/registry/namespaces/default")
        assert rpc.KVStub(channel).Range(asked, timeout=HANG_S).count == 1


def main(locked_python: str) -> None:
    etcd_port = free_port()
    etcd_ports = f"{etcd_port},{free_port()},{free_port()}"
    options = ("--etcd-ports", etcd_ports, "--public-url", "https://class.example")
    with (
        tempfile.TemporaryDirectory() as folder,
        closing(LiveServer(Path(folder), *options, program=AS_USERS_DO)) as server,
    ):
        use_page(server)
        use_kubernetes(server)
        use_etcd(etcd_port)
    locked = subprocess.check_output([locked_python, every_input.__file__], text=True).strip()
    assert every_input.digest() == locked, "a run has another digest than with the locked versions"
    print("The server works with these versions, and a run has the same digest.")


if __name__ == "__main__":
    main(sys.argv[1])
