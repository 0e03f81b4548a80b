"""Logs as files of the node, and their rotation. Source: "Logging Architecture" in Kubernetes' documentation."""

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


def test_only_the_newest_file_of_a_full_log_is_shown(terminal: TerminalClient) -> None:
    lines = terminal.run("kubectl logs early").split()
    assert lines[-1] == "199" and len(lines) < 25


def test_older_files_have_the_time_of_their_rotation_and_the_oldest_are_deleted(terminal: TerminalClient) -> None:
    terminal.run("kubectl run busy --image=busybox --restart=Never -- sh -c 'seq 100 150; sleep 3; seq 151 299'")
    terminal.wait(10)
    read = "kubectl exec agent -- sh -c 'cd /log/pods/default_busy_*/busy; {}'".format
    assert re.fullmatch(r"0\.log\n(0\.log\.20260101-\d{6}\.gz\n){3}0\.log\.20260101-\d{6}\n", terminal.run(read("ls")))
    kept = re.findall(r"stdout F (\d+)", terminal.run(read("zcat *.gz; cat 0.log.*[0-9] 0.log")))
    assert kept == [str(number) for number in range(192, 300)]
    assert terminal.run("ssh worker-1 'ls -R /var/log/pods'").count(".gz") >= 3
    terminal.run("kubectl delete pod busy; sleep 5")
    assert "busy" not in terminal.run("kubectl exec agent -- find /log/pods")


def test_an_agent_reads_the_logs_of_its_node_until_their_pod_is_gone(terminal: TerminalClient) -> None:
    read = "kubectl exec agent -- sh -c"
    last = terminal.run(f"{read} 'tail -n 1 /log/pods/default_early_*/early/0.log'")
    assert re.fullmatch(r"2026-01-01T00:00:\d\d\.\d{9}Z stdout F 199\n", last)
    terminal.run("kubectl run late --image=busybox --restart=Never -- echo hello; sleep 5")
    assert "stdout F hello" in terminal.run(f"{read} 'cat /log/containers/late_default_late-*.log'")
    terminal.run("kubectl delete pod late; sleep 5")
    assert "late" not in terminal.run(f"{read} 'ls /log/containers /log/pods'")
