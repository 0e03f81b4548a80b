"""Static Pods that people put into a node's /etc/kubernetes/manifests."""

import re

import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.node.kubelet.manifests.manifest_file import BadManifest, static_pod
from orrery.run.simulation import Simulation

FOLDER = "/etc/kubernetes/manifests"


def manifest(name: str, more: str = "") -> str:
    return (
        f"{{apiVersion: v1, kind: Pod, metadata: {{name: {name}, labels: {{role: {name}}}}}, "
        f"spec: {{containers: [{{name: {name}, image: nginx{more}}}]}}}}"
    )


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    config = default_config()
    config = config.replace(control_planes=config.control_planes[:1], workers=config.workers[:1])
    client = TerminalClient(Simulation(7, config))
    client.run("kubectl rollout status -n kube-system deployment/coredns", limit_s=60)
    client.run("ssh worker-1")
    return client


def start(terminal: TerminalClient, name: str, more: str = "") -> None:
    assert terminal.run(f"mkdir -p {FOLDER}/; cat <<EOF >{FOLDER}/{name}.yaml\n{manifest(name, more)}\nEOF") == ""
    terminal.wait(15)


def field(terminal: TerminalClient, name: str, path: str) -> str:
    return terminal.run(f"kubectl get pods -l role={name} -o jsonpath='{{.items[*].{path}}}'").strip()


def container(terminal: TerminalClient, name: str) -> str:
    return terminal.run(f"crictl ps -q --name {name}").strip()


@pytest.mark.integration
def test_a_static_pod_outlives_its_mirror_its_kubelet_and_its_container(terminal: TerminalClient) -> None:
    start(terminal, "web")
    assert re.search(r"web-worker-1 +1/1 +Running", terminal.run("kubectl get pods"))
    assert "Welcome to nginx" in terminal.run("kubectl exec web-worker-1 -- curl -s localhost")
    assert "GET / " in terminal.run("kubectl logs web-worker-1")
    assert "Container started" in terminal.run("kubectl describe pod web-worker-1")
    first, uid = container(terminal, "web"), field(terminal, "web", "metadata.uid")
    terminal.run("kubectl delete pod web-worker-1; sleep 2")
    again = field(terminal, "web", "metadata.uid")
    assert again not in ("", uid) and field(terminal, "web", "status.phase") == "Running"
    terminal.run("systemctl restart kubelet; sleep 5")
    assert container(terminal, "web") == first and field(terminal, "web", "metadata.uid") == again
    terminal.run(f"crictl stop {first[:13]}; sleep 20")
    assert container(terminal, "web") not in ("", first)
    assert field(terminal, "web", "status.containerStatuses[0].restartCount") == "1"


def test_a_static_pod_follows_its_file(terminal: TerminalClient) -> None:
    start(terminal, "shop", ", ports: [{containerPort: 80, hostPort: 8080}]")
    terminal.run(f"mv {FOLDER}/shop.yaml /tmp; sleep 5")
    assert container(terminal, "shop") == field(terminal, "shop", "metadata.name") == ""
    terminal.run(f"mv /tmp/shop.yaml {FOLDER}/; sleep 10")
    assert field(terminal, "shop", "status.phase") == "Running"
    start(terminal, "shop", ", ports: [{containerPort: 80, hostPort: 8080}], env: [{name: A, value: new}]")
    assert terminal.run("kubectl exec shop-worker-1 -- printenv A") == "new\n"
    terminal.run(f"systemctl stop kubelet; rm {FOLDER}/shop.yaml; systemctl start kubelet; sleep 10")
    assert container(terminal, "shop") == field(terminal, "shop", "metadata.name") == ""


def test_a_container_can_write_and_remove_a_manifest(terminal: TerminalClient) -> None:
    path = f"/host{FOLDER}/inner.yaml"
    script = f'echo "{manifest("inner")}" > {path}; sleep 25; rm {path}'
    terminal.run(f"kubectl debug node/worker-1 --image=busybox -- sh -c '{script}'; sleep 22")
    assert field(terminal, "inner", "status.phase") == "Running"
    terminal.wait(15)
    assert field(terminal, "inner", "metadata.name") == ""


def test_a_broken_file_is_logged_and_a_hidden_one_ignored(terminal: TerminalClient) -> None:
    terminal.run(f"echo 'kind: [' > {FOLDER}/broken.yaml; echo '{manifest('hidden')}' > {FOLDER}/.a.yaml; sleep 3")
    log = terminal.run("journalctl -u kubelet -n 30", columns=400)
    assert re.search(r"Could not process manifest file.*couldn't parse as pod.*broken.yaml", log)
    assert field(terminal, "hidden", "metadata.name") == ""
    assert not terminal.simulation.kernel.faults.bugs


@pytest.mark.parametrize(
    ("text", "problem"),
    [
        (b"", "couldn't parse"), (b"\xff\x00", "couldn't parse"), (b"[1]", "couldn't parse"),
        (b"{apiVersion: v1, kind: Pod}", "metadata.name"),
        (b"{apiVersion: v1, kind: Pod, metadata: {name: a}}", "spec.containers: Required"),
        (b"{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [null]}}", "Required"),
        (b"{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: 3}}", "couldn't parse"),
        (manifest("a", ", envFrom: [{secretRef: {name: s}}]").encode(), "may not reference secrets"),
    ],
)
def test_what_is_no_static_pod_is_refused(text: bytes, problem: str) -> None:
    with pytest.raises(BadManifest, match=problem):
        static_pod(text, "a.yaml", "worker-1")
