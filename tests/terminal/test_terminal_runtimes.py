"""What a user sees of containerd, CRI-O and Docker Engine.

Sources: CRI-O's default capabilities and ``drop_infra_ctr`` in crio.conf(5); the names that cri-dockerd gives.
"""

import json
import re

import kube
import pytest
from terminal_client import TerminalClient

from orrery.cluster.load import parse
from orrery.run.simulation import Simulation

CONFIG = """
apiVersion: orrery.dev/v1
kind: Cluster
controlPlanes: 1
workers: [{name: usual}, {name: crio, runtime: cri-o}, {name: moby, runtime: docker}]
"""
NODES = ("usual", "crio", "moby")
SLEEPS = {"image": "busybox", "command": ["sleep", "inf"]}


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    terminal = TerminalClient(Simulation(7, parse(CONFIG)))
    raw = kube.container(**SLEEPS, securityContext={"capabilities": {"add": ["NET_RAW"]}})
    pods = [kube.pod("raw", raw, nodeName="crio", shareProcessNamespace=True)]
    for node in NODES:
        pods += [
            kube.pod(node, kube.container("main", **SLEEPS), nodeName=node, hostPID=True),
            kube.pod(f"typo-{node}", kube.container(image="busybox", command=["slep"]), nodeName=node,
                     restartPolicy="Never"),
            kube.pod(f"tag-{node}", kube.container(image="docker.io/library/nginx:nosuch"), nodeName=node),
        ]
    for pod in pods:
        assert "created" in terminal.run(f"kubectl create -f - <<'EOF'\n{pod}\nEOF")
    terminal.wait(10)
    return terminal


def on(terminal: TerminalClient, node: str, line: str) -> str:
    terminal.run(f"ssh {node}")
    printed = terminal.run(line)
    terminal.run("exit")
    return printed


def test_cri_o_grants_fewer_capabilities_so_ping_needs_net_raw(terminal: TerminalClient) -> None:
    granted = [terminal.run(f"kubectl exec {node} -- grep CapEff /proc/self/status").split()[1] for node in NODES]
    assert granted == ["00000000a80425fb", "00000000000005fb", "00000000a80425fb"]
    ip = terminal.run("kubectl get pod usual -o jsonpath={.status.podIP}")
    assert "ping: permission denied (are you root?)" in terminal.run(f"kubectl exec crio -- ping -c 1 {ip}")
    for pod in ("raw", "moby"):
        assert "1 packets received" in terminal.run(f"kubectl exec {pod} -- ping -c 1 {ip}")


@pytest.mark.parametrize(("node", "reason", "words"), [
    ("usual", "StartError", "failed to create containerd task"),
    ("crio", "CreateContainerError", r'exec: \"slep\": executable file not found in $PATH"'),
    ("moby", "ContainerCannotRun", "failed to create task for container"),
])
def test_a_missing_program_is_reported_differently(
    terminal: TerminalClient, node: str, reason: str, words: str
) -> None:
    assert reason in terminal.run(f"kubectl get pod typo-{node}")
    assert words in terminal.run(f"kubectl describe pod typo-{node}")


@pytest.mark.parametrize(("node", "words"), [
    ("usual", "failed to resolve reference"),
    ("crio", "reading manifest nosuch in docker.io/library/nginx: manifest unknown"),
    ("moby", "Error response from daemon: manifest for nginx:nosuch not found"),
])
def test_a_missing_tag_is_reported_differently(terminal: TerminalClient, node: str, words: str) -> None:
    assert words in terminal.run(f"kubectl describe pod tag-{node}")


def test_cri_o_runs_a_pause_process_only_for_a_pod_that_shares_its_processes(terminal: TerminalClient) -> None:
    assert terminal.run("kubectl exec usual -- ps").count("/pause") > 1
    assert terminal.run("kubectl exec crio -- ps").count("/pause") == 1
    assert "/pause" in terminal.run("kubectl exec raw -- ps")


def test_logs_are_files_of_a_node_that_no_pod_has_mounted(terminal: TerminalClient) -> None:
    assert "default_raw_" in on(terminal, "crio", "ls /var/log/pods")


def test_a_pod_that_mounts_the_socket_of_docker_starts_only_there(terminal: TerminalClient) -> None:
    mounts = kube.container(**SLEEPS, volumeMounts=[{"name": "v", "mountPath": "/docker.sock"}])
    volumes = [{"name": "v", "hostPath": {"path": "/var/run/docker.sock", "type": "Socket"}}]
    for node in ("usual", "moby"):
        pod = kube.pod(f"ci-{node}", mounts, nodeName=node, volumes=volumes)
        terminal.run(f"kubectl create -f - <<'EOF'\n{pod}\nEOF")
    terminal.wait(5)
    assert "Running" in terminal.run("kubectl get pod ci-moby")
    assert "/var/run/docker.sock is not a socket file" in terminal.run("kubectl describe pod ci-usual")
    assert on(terminal, "crio", "ls /var/run/crio") == "crio.sock\n"


def test_docker_lists_a_pause_container_for_each_pod(terminal: TerminalClient) -> None:
    query = "{.metadata.uid} {.status.containerStatuses[0].containerID}"
    uid, uri = terminal.run(f"kubectl get pod moby -o jsonpath='{query}'").split()
    header, main, pause = on(terminal, "moby", "docker ps -f name=_moby_").splitlines()
    assert header.startswith("CONTAINER ID   IMAGE")
    assert main.startswith(uri.removeprefix("docker://")[:12]) and main.endswith(f"k8s_main_moby_default_{uid}_0")
    assert re.search(r'busybox:latest +"sleep inf" +\d+ seconds ago +Up \d+ seconds', main)
    assert '"/pause"' in pause and pause.endswith(f"k8s_POD_moby_default_{uid}_0")
    assert "Exited (127)" not in on(terminal, "moby", "docker ps")
    assert "Exited (127)" in on(terminal, "moby", "docker container ls -a")
    running = len(on(terminal, "moby", "docker ps -q").split())
    assert f"Running: {running}\n  Paused: 0\n  Stopped: 2\n" in on(terminal, "moby", "docker info")
    assert re.search(r"\nbusybox +latest +[0-9a-f]{12} ", on(terminal, "moby", "docker images"))
    assert " Engine:\n  Version:          29.1.0\n" in on(terminal, "moby", "docker version")


def test_a_probe_without_its_program_fails_only_with_docker(terminal: TerminalClient) -> None:
    probed = kube.container(**SLEEPS, readinessProbe={"exec": {"command": ["uptime"]}, "periodSeconds": 1})
    for node in ("usual", "moby"):
        terminal.run(f"kubectl create -f - <<'EOF'\n{kube.pod(f'probed-{node}', probed, nodeName=node)}\nEOF")
        terminal.run(f"kubectl wait --for=condition=Ready pod/probed-{node}")
        terminal.run(f"kubectl exec probed-{node} -- mv /bin/uptime /bin/away")
    terminal.wait(5)
    assert terminal.run("kubectl get pods probed-usual probed-moby -o jsonpath={..ready}") == "true false"
    assert "probe errored" in terminal.run("kubectl describe pod probed-usual")
    assert "probe failed: OCI runtime exec failed" in terminal.run("kubectl describe pod probed-moby")


def test_crictl_names_the_runtime(terminal: TerminalClient) -> None:
    for node, name in zip(NODES, ("containerd", "cri-o", "docker"), strict=True):
        assert f"RuntimeName:  {name}\n" in on(terminal, node, "crictl version")


def test_docker_inspects_a_container(terminal: TerminalClient) -> None:
    main, pause = on(terminal, "moby", "docker ps -q --no-trunc -f name=_moby_").split()
    (found,) = json.loads(on(terminal, "moby", f"docker inspect {main[:12]}"))
    assert (found["Path"], found["Args"], found["State"]["Running"]) == ("sleep", ["inf"], True)
    assert found["HostConfig"]["NetworkMode"] == f"container:{pause}"
    assert on(terminal, "moby", f"docker inspect -f '{{{{.Path}}}} {{{{json .Args}}}}' {pause}").strip() == "/pause []"
    assert "no entry for .Nope" in on(terminal, "moby", f"docker inspect -f '{{{{.Nope}}}}' {pause}")
    assert "No such container: nosuch" in on(terminal, "moby", "docker logs nosuch")


def test_logs_tell_errors_from_output(terminal: TerminalClient) -> None:
    script = "echo one; echo two >&2; sleep 1; cat /log/containers/talks-*; sleep inf"
    for node in ("usual", "moby"):
        talks = kube.container(image="busybox", command=["sh", "-c", script.replace("talks-*", f"talks-{node}*")],
                               volumeMounts=[{"name": "v", "mountPath": "/log"}])
        volumes = [{"name": "v", "hostPath": {"path": "/var/log"}}]
        pod = kube.pod(f"talks-{node}", talks, nodeName=node, volumes=volumes)
        terminal.run(f"kubectl create -f - <<'EOF'\n{pod}\nEOF")
    terminal.wait(6)
    assert re.search(r"Z stdout F one\n\S+Z stderr F two\n", terminal.run("kubectl logs talks-usual"))
    assert '{"log":"two\\n","stream":"stderr","time":"2026-' in terminal.run("kubectl logs talks-moby")
    name = on(terminal, "moby", "docker ps -q -f name=_talks-moby_").split()[0]
    assert on(terminal, "moby", f"docker logs {name}").startswith("one\ntwo\n")
    assert on(terminal, "moby", f"docker logs {name} | grep -c ^two").split()[-1] == "0"
    assert len(on(terminal, "moby", f"docker logs --tail 1 {name}").splitlines()) == 1


def test_docker_refuses_what_it_cannot_do(terminal: TerminalClient) -> None:
    assert "command not found" in on(terminal, "crio", "docker ps")
    assert "supported: ps, images" in on(terminal, "moby", "docker run nginx")
    assert "invalid filter 'colour'" in on(terminal, "moby", "docker ps -f colour")


def test_docker_is_a_service_of_its_node(terminal: TerminalClient) -> None:
    assert "docker.service - Docker Application Container Engine" in on(terminal, "moby", "systemctl status docker")
    assert "docker.service could not be found" in on(terminal, "crio", "systemctl status docker")
    assert "Cannot connect to the Docker daemon" in on(terminal, "moby", "systemctl stop docker; docker ps")
    assert "Exited (137)" in on(terminal, "moby", "systemctl start docker.service; sleep 1; docker ps -a")
    assert "Started docker.service" in on(terminal, "moby", "journalctl -u docker")
