"""Logs as files of the node, and their rotation. Source: "Logging Architecture" in Kubernetes' documentation."""

import re

import kube
import pytest
from terminal_client import TerminalClient

from orrery.cluster.load import parse
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

CONFIG = """
apiVersion: orrery.dev/v1
kind: Cluster
controlPlanes: 1
workers: 1
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerLogMaxSize: 1Ki
"""


@pytest.fixture(scope="module")
def terminal() -> TerminalClient:
    terminal = TerminalClient(Simulation(7, parse(CONFIG)))
    terminal.run("kubectl run early --image=busybox --restart=Never -- seq 100 199; sleep 5")
    reads = kube.container(image="busybox", command=["sleep", "inf"], volumeMounts=[{"name": "v", "mountPath": "/log"}])
    agent = kube.pod("agent", reads, volumes=[{"name": "v", "hostPath": {"path": "/var/log"}}])
    terminal.run(f"kubectl create -f - <<'EOF'\n{agent}\nEOF")
    terminal.wait(5)
    return terminal


def test_the_log_of_an_ended_container_is_not_rotated(terminal: TerminalClient) -> None:
    terminal.wait(10)
    assert len(terminal.run("kubectl logs early").split()) == 100


def test_full_logs_are_rotated_every_ten_seconds_and_the_oldest_are_deleted(terminal: TerminalClient) -> None:
    script = "for n in 1 2 3 4 5 6; do seq ${n}00 ${n}99; sleep 10; done; echo 700; sleep inf"
    terminal.run(f"kubectl run busy --image=busybox -- sh -c '{script}'")
    terminal.wait(70)
    assert terminal.run("kubectl logs busy") == "700\n", "only the newest file is shown"
    read = "kubectl exec agent -- sh -c 'cd /log/pods/default_busy_*/busy; {}'".format
    names = terminal.run(read("ls"))
    assert re.fullmatch(r"0\.log\n(0\.log\.20260101-\d{5}0\.gz\n){3}0\.log\.20260101-\d{5}0\n", names)
    kept = re.findall(r"stdout F (\d+)", terminal.run(read("zcat *.gz; cat 0.log.*[0-9] 0.log")))
    assert kept == [str(number) for number in range(300, 701)]
    assert terminal.run("ssh worker-1 'ls -R /var/log/pods'").count(".gz") >= 3
    terminal.run("kubectl delete pod busy --now; sleep 5")
    assert "busy" not in terminal.run("kubectl exec agent -- find /log/pods")


def test_an_agent_reads_the_logs_of_its_node_until_their_pod_is_gone(terminal: TerminalClient) -> None:
    read = "kubectl exec agent -- sh -c"
    last = terminal.run(f"{read} 'tail -n 1 /log/pods/default_early_*/early/0.log'")
    assert re.fullmatch(r"2026-01-01T00:00:\d\d\.\d{9}Z stdout F 199\n", last)
    terminal.run("kubectl run late --image=busybox --restart=Never -- echo hello; sleep 5")
    assert "stdout F hello" in terminal.run(f"{read} 'cat /log/containers/late_default_late-*.log'")
    terminal.run("kubectl delete pod late; sleep 5")
    assert "late" not in terminal.run(f"{read} 'ls /log/containers /log/pods'")
