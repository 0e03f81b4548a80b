"""Real kubectl in containers: exec, attach, cp, port-forward and run -i."""

import http.client
import os
import socket
import subprocess
from collections.abc import Iterator
from pathlib import Path

import pytest
from kubectls import KUBECTLS
from live_server import LiveServer
from waiting import HANG_S, KUBECTL_TIMEOUT, until

from orrery.bench.ports import free_port

pytestmark = [pytest.mark.integration, pytest.mark.clients, pytest.mark.needs("kubectl")]

ETCDCTL = (
    "etcdctl", "--endpoints=https://127.0.0.1:2379", "--cacert=/etc/kubernetes/pki/etcd/ca.crt",
    "--cert=/etc/kubernetes/pki/etcd/server.crt", "--key=/etc/kubernetes/pki/etcd/server.key", "endpoint", "health",
)


class Kubectl:
    def __init__(self, program: str, server: LiveServer) -> None:
        self._begin = [program, "--kubeconfig", str(server.kubeconfig)]

    def run(self, *arguments: str, given: bytes = b"") -> tuple[int, bytes, str]:
        """Exit code, output and errors."""
        ended = subprocess.run([*self._begin, *arguments], input=given, capture_output=True, timeout=HANG_S)
        return ended.returncode, ended.stdout, ended.stderr.decode()

    def start(self, *arguments: str) -> subprocess.Popen[bytes]:
        return subprocess.Popen(
            [*self._begin, *arguments], stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL
        )


@pytest.fixture(scope="module", params=KUBECTLS, ids=lambda path: Path(path).name)
def kubectl(request: pytest.FixtureRequest, server: LiveServer) -> Iterator[Kubectl]:
    server.real_time(2)
    found = Kubectl(request.param, server)
    found.run("run", "box", "--image=busybox", "--", "sleep", "100000")
    found.run("run", "web", "--image=nginx:1.27")
    assert found.run("wait", "--for=condition=Ready", "pod/box", "pod/web", KUBECTL_TIMEOUT)[0] == 0
    yield found
    assert "ERROR" not in server.log.read_text()


def test_exec_passes_input_outputs_and_the_exit_code(kubectl: Kubectl) -> None:
    script = b"echo out; echo err >&2; exit 3\n"
    for command, given in ((["sh", "-c", script.decode()], b""), (["sh"], script)):
        code, out, err = kubectl.run("exec", "-i", "box", "--", *command, given=given)
        assert (code, out, err) == (3, b"out\n", "err\ncommand terminated with exit code 3\n")
    assert kubectl.run("exec", "-i", "box", "--", "cat", given=bytes(range(256)))[1] == bytes(range(256))


def test_exec_reports_what_the_real_server_reports(kubectl: Kubectl) -> None:
    assert 'exec: "nosuch": executable file not found in $PATH' in kubectl.run("exec", "box", "--", "nosuch")[2]
    assert "container x is not valid for pod box" in kubectl.run("exec", "box", "-c", "x", "--", "ls")[2]
    assert 'pods "nobody" not found' in kubectl.run("exec", "nobody", "--", "ls")[2]


def test_the_lectures_command_asks_a_member_of_etcd(kubectl: Kubectl) -> None:
    code, out, _ = kubectl.run("exec", "-n", "kube-system", "etcd-cp-1", "--", *ETCDCTL)
    assert code == 0 and out.startswith(b"https://127.0.0.1:2379 is healthy: successfully committed proposal")


def test_cp_copies_files_and_folders_in_both_directions(kubectl: Kubectl, tmp_path: Path) -> None:
    (tmp_path / "sent" / "sub").mkdir(parents=True)
    data = os.urandom(100_000)
    (tmp_path / "sent" / "sub" / "data").write_bytes(data)
    there = f"box:/srv/{tmp_path.name}"
    assert kubectl.run("cp", str(tmp_path / "sent"), there)[0] == 0
    assert kubectl.run("cp", there, str(tmp_path / "back"))[0] == 0
    assert (tmp_path / "back" / "sub" / "data").read_bytes() == data
    (tmp_path / "index.html").write_text("<p>copied</p>")
    assert kubectl.run("cp", str(tmp_path / "index.html"), "web:/usr/share/nginx/html/index.html")[0] == 0


def test_port_forward_reaches_the_server_in_a_pod(kubectl: Kubectl) -> None:
    port = free_port()
    forwarding = kubectl.start("port-forward", "pod/web", f"{port}:80")
    assert forwarding.stdout is not None and b"Forwarding from" in forwarding.stdout.readline()
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=HANG_S)
    for path, status in (("/", 200), ("/missing", 404), ("/", 200)):
        connection.request("GET", path)
        response = connection.getresponse()
        assert (response.status, response.getheader("server")) == (status, "nginx/1.27.5")
        response.read()
    connection.close()
    with socket.create_connection(("127.0.0.1", port), timeout=HANG_S) as half:
        half.sendall(b"GET / HTTP/1.1\r\nHost: web\r\n\r\n")
        half.shutdown(socket.SHUT_WR)
        assert half.makefile("rb").read().startswith(b"HTTP/1.1 200"), "the answer comes, and then the end"
    forwarding.terminate()
    forwarding.communicate(timeout=HANG_S)


def test_debug_adds_a_container_to_a_pod(kubectl: Kubectl) -> None:
    code, out, _ = kubectl.run("debug", "web", "--image=busybox", "-i", "--target=web", "--", "sh", given=b"exit 3\n")
    assert code == 0 and b"Targeting container" in out
    path = "jsonpath={.status.ephemeralContainerStatuses[-1:].state.terminated.exitCode}"
    assert until(lambda: kubectl.run("get", "pod", "web", "-o", path)[1]) == b"3"


def test_the_api_server_passes_requests_on_to_pods_and_nodes(kubectl: Kubectl) -> None:
    kubectl.run("expose", "pod", "web", "--port=80")
    until(lambda: b":80" in kubectl.run("get", "endpoints", "web")[1], "the Service has its endpoint")
    pods, services = "/api/v1/namespaces/default/pods", "/api/v1/namespaces/default/services"
    for path in (f"{pods}/web/proxy/", f"{pods}/web:80/proxy/", f"{services}/web/proxy/", f"{services}/web:80/proxy/"):
        assert b"<" in kubectl.run("get", "--raw", path)[1], path
    assert "connect: connection refused" in kubectl.run("get", "--raw", f"{pods}/web:81/proxy/")[2]
    assert kubectl.run("get", "--raw", "/api/v1/nodes/worker-1/proxy/healthz")[1] == b"ok"


def test_run_attaches_to_the_new_pod_and_deletes_it(kubectl: Kubectl) -> None:
    code, out, _ = kubectl.run(
        "run", "once", "--image=busybox", "-i", "--rm", "--restart=Never", "--", "sh", given=b"echo $((6*7))\n"
    )
    assert code == 0 and b"42\n" in out
    assert "NotFound" in kubectl.run("get", "pod", "once")[2]


def test_the_command_ends_when_its_client_disconnects_abruptly(kubectl: Kubectl) -> None:
    client = kubectl.start("exec", "-i", "box", "--", "sh", "-c", "while true; do date >> /tmp/alive; sleep 1; done")
    until(lambda: kubectl.run("exec", "box", "--", "cat", "/tmp/alive")[1])
    client.kill()
    client.communicate(timeout=HANG_S)

    def has_stopped() -> bool:
        twice = "wc -c < /tmp/alive; sleep 3; wc -c < /tmp/alive"
        before, after = kubectl.run("exec", "box", "--", "sh", "-c", twice)[1].split()
        return before == after

    until(has_stopped)
