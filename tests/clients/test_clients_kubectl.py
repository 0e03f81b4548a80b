"""Common commands of real kubectl against a running server; skipped where kubectl is not installed."""

import json
import re
import subprocess
from pathlib import Path

import pytest
from live_server import LiveServer
from waiting import HANG_S, KUBECTL_TIMEOUT, until

pytestmark = [
    pytest.mark.integration,
    pytest.mark.clients,
    pytest.mark.needs("kubectl"),
]

WEB = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        ports: [{containerPort: 80}]
        resources: {requests: {cpu: 100m, memory: 64Mi}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{port: 80, targetPort: 80}]
"""


class Kubectl:
    def __init__(self, server: LiveServer) -> None:
        server.real_time(5)
        self.command = ["kubectl", "--kubeconfig", str(server.kubeconfig)]

    def run(self, *arguments: str, text: str = "") -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            [*self.command, *arguments], input=text, capture_output=True, text=True, timeout=HANG_S, check=False,
        )

    def ok(self, *arguments: str, text: str = "") -> str:
        result = self.run(*arguments, text=text)
        assert result.returncode == 0, (arguments, result.stdout, result.stderr)
        return result.stdout

    def fails(self, *arguments: str, text: str = "") -> str:
        result = self.run(*arguments, text=text)
        assert result.returncode != 0, result.stdout
        return result.stderr


@pytest.fixture(scope="module")
def kubectl(server: LiveServer) -> Kubectl:
    return Kubectl(server)


def test_a_client_that_has_read_the_kinds_before_still_knows_them(kubectl: Kubectl, tmp_path: Path) -> None:
    first, again = (kubectl.ok("api-resources", f"--cache-dir={tmp_path}") for _ in range(2))
    assert first == again and "deployments" in first


def test_apply_get_describe_scale_and_delete_work(kubectl: Kubectl) -> None:
    kubectl.ok("delete", "deployment,service", "web", "--ignore-not-found")  # other tests may have left them
    kubectl.run("wait", "--for=delete", "pods", "-l", "app=web", KUBECTL_TIMEOUT)
    assert kubectl.ok("apply", "-f", "-", text=WEB) == "deployment.apps/web created\nservice/web created\n"
    assert "successfully rolled out" in kubectl.ok("rollout", "status", "deployment/web", KUBECTL_TIMEOUT)
    rows = kubectl.ok("get", "pods", "-l", "app=web", "-o", "wide").splitlines()
    assert rows[0].split()[:7] == ["NAME", "READY", "STATUS", "RESTARTS", "AGE", "IP", "NODE"]
    assert len(rows) == 3 and all("1/1" in row and "Running" in row and "worker-" in row for row in rows[1:])
    described = kubectl.ok("describe", "deployment", "web")
    assert "Scaled up replica set" in described and "2 desired | 2 updated | 2 total | 2 available" in described
    pod = rows[1].split()[0]
    story = kubectl.ok("describe", "pod", pod)
    for reason in ("Scheduled", "Pulled", "Created", "Started"):
        assert reason in story
    assert "<invalid>" not in story + kubectl.ok("describe", "nodes"), "ages must follow the cluster's clock"
    assert kubectl.ok("apply", "-f", "-", text=WEB).count("unchanged") == 2
    assert "scaled" in kubectl.ok("scale", "deployment/web", "--replicas=4")
    assert "successfully rolled out" in kubectl.ok("rollout", "status", "deployment/web", KUBECTL_TIMEOUT)
    assert kubectl.ok("get", "deployment", "web").splitlines()[1].split()[1] == "4/4"
    slices = ("get", "endpointslices", "-l", "kubernetes.io/service-name=web", "-o", "json")
    until(lambda: len(json.loads(kubectl.ok(*slices))["items"][0]["endpoints"]) == 4)
    assert 'deployment.apps "web" deleted' in kubectl.ok("delete", "deployment", "web")
    assert kubectl.ok("wait", "--for=delete", "pods", "-l", "app=web", KUBECTL_TIMEOUT) is not None
    assert kubectl.ok("get", "pods", "-l", "app=web") == ""


def test_a_rolling_update_can_be_watched_and_undone(kubectl: Kubectl) -> None:
    kubectl.ok("create", "deployment", "roll", "--image=nginx:1.26", "--replicas=3")
    kubectl.ok("rollout", "status", "deployment/roll", KUBECTL_TIMEOUT)
    kubectl.ok("set", "image", "deployment/roll", "nginx=nginx:1.27")
    assert "successfully rolled out" in kubectl.ok("rollout", "status", "deployment/roll", KUBECTL_TIMEOUT)
    history = kubectl.ok("rollout", "history", "deployment/roll")
    assert [line.split()[0] for line in history.splitlines() if line[:1].isdigit()] == ["1", "2"]
    kubectl.ok("rollout", "undo", "deployment/roll")
    kubectl.ok("rollout", "status", "deployment/roll", KUBECTL_TIMEOUT)
    images = ("get", "pods", "-l", "app=roll", "-o", "jsonpath={.items[*].spec.containers[0].image}")
    until(lambda: kubectl.ok(*images).split() == ["nginx:1.26"] * 3, "the newer Pods have ended")
    kubectl.ok("delete", "deployment", "roll")


def test_health_nodes_and_version(kubectl: Kubectl) -> None:
    assert kubectl.ok("get", "--raw", "/healthz") == "ok"
    rows = kubectl.ok("get", "nodes", "-o", "wide").splitlines()
    assert len(rows) == 8 and all(" Ready " in row and "containerd://" in row for row in rows[1:])
    assert sum("control-plane" in row for row in rows) == 3
    assert "Server Version: v1.37" in kubectl.ok("version")
    assert "pods" in kubectl.ok("api-resources")


def test_a_watch_streams_pod_changes(kubectl: Kubectl, server: LiveServer, tmp_path: Path) -> None:
    out = tmp_path / "watch.txt"
    with out.open("w") as file:
        watching = subprocess.Popen(
            ["kubectl", "--kubeconfig", str(server.kubeconfig), "get", "pods", "--watch"], stdout=file,
        )
        kubectl.ok("run", "first", "--image=nginx:1.27")
        until(lambda: "first" in out.read_text(), "the watch has begun")
        kubectl.ok("run", "seen", "--image=nginx:1.27")
        kubectl.ok("wait", "--for=condition=Ready", "pod/seen", KUBECTL_TIMEOUT)
        kubectl.ok("delete", "pod", "seen", "first")
        until(lambda: re.search(r"(?m)^seen .*Terminating", out.read_text()))
        watching.terminate()
        watching.wait(HANG_S)
    states = [line.split()[2] for line in out.read_text().splitlines() if line.startswith("seen")]
    assert states[0] == "Pending" and "ContainerCreating" in states and "Running" in states
    assert "Terminating" in states


def test_errors_match_those_of_kubernetes(kubectl: Kubectl) -> None:
    assert 'pods "nobody" not found' in kubectl.fails("get", "pod", "nobody")
    unknown = WEB.replace("replicas: 2", "replicaz: 2")
    assert 'unknown field "spec.replicaz"' in kubectl.fails("apply", "-f", "-", text=unknown)
    wrong = WEB.replace("replicas: 2", "replicas: two")
    assert "replicas" in kubectl.fails("apply", "-f", "-", text=wrong)
    assert 'no matches for kind "Unicorn"' in kubectl.fails(
        "apply", "--validate=false", "-f", "-", text="apiVersion: v1\nkind: Unicorn\nmetadata: {name: u}\n"
    )
    kubectl.ok("create", "configmap", "twice", "--from-literal=a=1")
    assert "already exists" in kubectl.fails("create", "configmap", "twice", "--from-literal=a=1")


def test_korean_text_survives_in_headers(kubectl: Kubectl) -> None:
    odd = WEB.replace("{containerPort: 80}", '{containerPort: 80, hostIP: "한글\\n값"}')
    warned = kubectl.run("create", "--dry-run=server", "--namespace=kube-public", "-f", "-", text=odd)
    assert warned.returncode == 0 and "Warning:" in warned.stderr and "한글" in warned.stderr
    assert 'User "학생" cannot list' in kubectl.fails("get", "pods", "--as=학생")


def test_a_log_keeps_bytes_that_are_not_utf_8(kubectl: Kubectl) -> None:
    pod = ("bytes", "--namespace=kube-public")
    kubectl.ok("run", *pod, "--image=busybox", "--restart=Never", "--", "printf", r"\260\372")
    kubectl.ok("wait", "pod", *pod, "--for=jsonpath={.status.phase}=Succeeded", f"--timeout={HANG_S}s")
    assert subprocess.check_output([*kubectl.command, "logs", *pod], timeout=HANG_S).strip() == b"\xb0\xfa"
    kubectl.ok("delete", "pod", *pod)


def test_cordon_and_drain_move_pods_elsewhere(kubectl: Kubectl) -> None:
    kubectl.ok("create", "deployment", "movers", "--image=nginx:1.27", "--replicas=4")
    kubectl.ok("rollout", "status", "deployment/movers", KUBECTL_TIMEOUT)
    nodes = "jsonpath={.items[*].spec.nodeName}"
    node = kubectl.ok("get", "pods", "-l", "app=movers", "-o", nodes).split()[0]
    assert "drained" in kubectl.ok("drain", node, "--ignore-daemonsets", KUBECTL_TIMEOUT)
    kubectl.ok("rollout", "status", "deployment/movers", KUBECTL_TIMEOUT)
    assert node not in kubectl.ok("get", "pods", "-l", "app=movers", "-o", nodes).split()
    kubectl.ok("uncordon", node)
    kubectl.ok("delete", "deployment", "movers")


def test_deleting_a_namespace_deletes_everything_in_it(kubectl: Kubectl) -> None:
    kubectl.ok("create", "namespace", "short")
    kubectl.ok("create", "deployment", "gone", "-n", "short", "--image=nginx:1.27")
    kubectl.ok("rollout", "status", "deployment/gone", "-n", "short", KUBECTL_TIMEOUT)
    kubectl.ok("delete", "namespace", "short", KUBECTL_TIMEOUT)
    assert "NotFound" in kubectl.fails("get", "namespace", "short")
    assert "gone" not in kubectl.ok("get", "deployments,pods", "-A")


@pytest.mark.integration
def test_each_command_has_the_same_story_as_in_the_terminal(server: LiveServer, kubectl: Kubectl) -> None:
    def stories() -> list[list[str]]:
        last = server.get("/api/recording")[1]["chapters"][-1]["number"]
        chapter = server.get(f"/api/recording/{last}")[1]
        changes = (change["record"] for batch in chapter["batches"] for change in batch["changes"])
        records = (*chapter["snapshot"]["records"], *filter(None, changes))
        found = {each["id"]: each for each in records if each["type"] == "narrative"}
        return [[each["title"]["en"], each["state"]] for each in found.values()]

    server.begin_again()
    server.real_time(5)
    expected = []
    for arguments, title in (
        (("apply", "-f", "-"), "Create Deployment web and 1 more"),
        (("scale", "deployment", "web", "--replicas=4"), "Scale web from 2 to 4"),
        (("drain", "worker-1", "--ignore-daemonsets"), "Drain worker-1"),
    ):
        kubectl.ok(*arguments, text=WEB)
        kubectl.ok("get", "pods")
        expected.append([title, "done"])
        until(lambda: stories() == expected, lambda: f"{expected}, and not {stories()}")
