"""Results that were compared with a real control plane and with Kubernetes' source."""

import pytest
from terminal_client import TerminalClient

from orrery.cluster.load import parse
from orrery.run.simulation import Simulation

DAEMON_SET = (
    "{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: a}, spec: {selector: {matchLabels: {a: b}}, "
    "template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: nginx}]}}}}"
)


def terminal_of(settings: str, seed: int = 1) -> TerminalClient:
    config = parse(f"{{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, {settings}}}")
    return TerminalClient(Simulation(seed, config), page=True)


@pytest.mark.parametrize("seed", [1, 2])
def test_a_daemon_set_does_not_count_a_lost_node_until_it_returns(seed: int) -> None:
    terminal = terminal_of("workers: 4", seed)

    def counts_after(line: str, seconds: int) -> str:
        terminal.run(line)
        terminal.wait(seconds)
        return terminal.run("k get ds a -o jsonpath='{..desiredNumberScheduled} {..numberReady}'").strip()

    assert counts_after(f"echo '---\n{DAEMON_SET}' | k apply -f -", 15) == "4 4"
    assert counts_after("ssh worker-2 systemctl stop kubelet", 60) == "3 3"
    assert counts_after("ssh worker-2 systemctl start kubelet", 20) == "4 4"


@pytest.mark.parametrize(("version", "extra"), [("v1.34.3", "no new claims to deallocate, "), ("v1.37.0", "")])
def test_only_older_schedulers_mention_claims_for_a_pod_without_any(version: str, extra: str) -> None:
    terminal = terminal_of(f"workers: 1, kubernetesVersion: {version}")
    assert f". {extra}preemption: " in terminal.run("k cordon worker-1; k run a --image=nginx; sleep 2; k get events")


def test_etcd_says_that_it_does_not_follow_its_tag() -> None:
    line = "ssh cp-1 sed -i 's,/etcd:.*,/etcd:3.5.21-0,' /etc/kubernetes/manifests/etcd.yaml; sleep 40"
    assert "image tag 3.5.21-0" in terminal_of("workers: 1").run(line, limit_s=60)
