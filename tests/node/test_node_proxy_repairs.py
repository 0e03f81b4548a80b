"""kube-proxy writes rules again that a user has deleted: each mode at its own time."""

import pytest
from apart import booted
from terminal_client import TerminalClient

from orrery.cluster import default_config, parse
from orrery.kernel import SECOND
from orrery.node.proxy import ProxyConfig
from orrery.node.proxy.config import changed_config
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

SAVE = {"iptables": "iptables-save -t nat", "ipvs": "ipvsadm -Ln", "nftables": "nft list ruleset"}


class Node:
    """The terminal on a worker, once the Services of a new cluster are ready."""

    def __init__(self, mode: str, period_s: int = 30) -> None:
        config = default_config()
        proxy = ProxyConfig(mode=mode, sync_period_ns=period_s * SECOND)
        config = config.replace(control_planes=config.control_planes[:1], workers=config.workers[:1], proxy=proxy)
        self.terminal, self._mode = TerminalClient(Simulation(7, config)), mode
        self.terminal.wait(45)
        assert self.has_rules()

    def run(self, line: str) -> str:
        return self.terminal.run(f"ssh worker-1 {line}")

    def has_rules(self) -> bool:
        return "10.96.0.1" in self.run(SAVE[self._mode])

    def seconds_until_rules(self, limit_s: int) -> float | None:
        kernel = self.terminal.simulation.kernel
        begin_ns = kernel.now_ns
        for _ in range(limit_s):
            if self.has_rules():
                return (kernel.now_ns - begin_ns) / SECOND
            self.terminal.wait(1)
        return None


@pytest.mark.parametrize("period_s", [30, 12])
def test_ipvs_is_written_again_every_sync_period(period_s: int) -> None:
    node = Node("ipvs", period_s)
    node.run("ipvsadm -C")
    assert node.seconds_until_rules(40)
    node.run("ipvsadm -C")
    assert node.seconds_until_rules(40) == pytest.approx(period_s, abs=1.5)


def test_iptables_stays_empty_after_a_change_but_not_after_the_canary_is_deleted() -> None:
    node = booted(Node, "iptables")
    node.run("iptables -t nat -F")
    node.terminal.run("kubectl create service clusterip web --tcp=80")
    assert node.seconds_until_rules(70) is None
    assert "-A " not in node.run("iptables -t nat -S")
    assert "timed out" in node.run("curl -k -m 1 https://10.96.0.1")
    node.run("iptables -t mangle -X")
    assert 5 <= (node.seconds_until_rules(40) or 0) <= 37


def test_nftables_fails_at_the_next_change_and_tries_again_after_the_sync_period() -> None:
    node = booted(Node, "nftables")
    node.run("nft flush ruleset")
    assert node.seconds_until_rules(40) is None
    node.terminal.run("""kubectl patch -n kube-system svc kube-dns -p '{"spec": {"sessionAffinity": "ClientIP"}}'""")
    assert node.seconds_until_rules(40) == pytest.approx(30, abs=1.5)
    assert "nftables sync failed" in node.run("journalctl -u kube-proxy")


def test_a_restart_writes_all_rules() -> None:
    node = booted(Node, "iptables")
    node.run("iptables -t nat -F")
    node.run("systemctl restart kube-proxy")
    assert node.seconds_until_rules(10) is not None


def test_iptables_is_written_again_after_an_hour() -> None:
    node = booted(Node, "iptables")
    node.run("iptables -t nat -F")
    node.terminal.wait(3500)
    assert not node.has_rules() and node.seconds_until_rules(101)


def test_the_period_comes_from_the_section_of_the_mode() -> None:
    settings = "mode: ipvs\nipvs: {syncPeriod: 5s}\niptables: {syncPeriod: 9s}"
    config = parse(f"apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\n{settings}\n")
    assert config.proxy.sync_period_ns == 5 * SECOND
    assert changed_config(config.proxy, {"iptables": {"syncPeriod": "9s"}}).sync_period_ns == 9 * SECOND
