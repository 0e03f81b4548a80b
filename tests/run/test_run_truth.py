"""The records show what really runs on the hosts, what the API server reports, and why the cluster is stuck."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import replace

import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.kernel import SECOND
from orrery.records.machines import OutageRecord, SettingsRecord
from orrery.records.workloads import NodeRecord, PodRecord
from orrery.run.facts.machines import settings
from orrery.run.simulation import Simulation
from orrery.teaching.scenes import manifests

pytestmark = pytest.mark.integration


class RunDriver:
    """A cluster with about one Pod per worker; every test repairs what it broke."""

    def __init__(self) -> None:
        self.simulation = Simulation(7, default_config())
        self.simulation.actions.apply([manifests.deployment("web", replicas=6)])
        self.run(15)

    def run(self, seconds: float) -> None:
        self.simulation.kernel.run_for(int(seconds * SECOND))

    def until(self, reached: Callable[[], object], most_s: int = 120) -> None:
        for _ in range(most_s):
            if reached():
                return
            self.run(1)
        raise AssertionError(f"not reached within {most_s} s")

    def fault(self, name: str, **arguments: object) -> None:
        self.simulation.actions.fault(name, **arguments)
        self.run(0.1)

    def records[R](self, kind: type[R]) -> list[R]:
        self.simulation.store.settle()
        return [record for record in self.simulation.store.records.values() if isinstance(record, kind)]

    def pods(self, node: str) -> list[PodRecord]:
        return [pod for pod in self.records(PodRecord) if pod.node == node]

    def node(self, name: str) -> NodeRecord:
        return next(node for node in self.records(NodeRecord) if node.name == name)

    def outages(self) -> dict[str, OutageRecord]:
        return {record.kind: record for record in self.records(OutageRecord)}


@pytest.fixture(scope="module")
def driver() -> RunDriver:
    return RunDriver()


def pod_states(driver: RunDriver, node: str) -> set[tuple[str | None, int, bool, bool]]:
    """(state on the host, running containers, whether the API server lost contact, whether it reports Ready)."""
    found = {(pod.actual, pod.running, pod.lost, pod.ready) for pod in driver.pods(node)}
    assert found
    return found


def test_the_host_and_the_api_server_agree_on_a_healthy_pod(driver: RunDriver) -> None:
    assert pod_states(driver, "worker-1") == {("running", 1, False, True)}
    assert pod_states(driver, "cp-1") == {("running", 1, False, True)}, (
        "static Pods are shown by the processes on their host"
    )
    assert driver.outages() == {}


@pytest.mark.parametrize(("fault", "mend", "arguments"), [
    ("crash-process", "restart-process", {"component": "worker-1/kubelet"}),
    ("hang-process", "resume-process", {"component": "worker-1/kubelet"}),
    ("cut-link", "heal-cut-link", {"a": "worker-1", "b": "lb"}),
])
def test_containers_keep_running_when_the_api_server_loses_contact(
    driver: RunDriver, fault: str, mend: str, arguments: dict[str, str]
) -> None:
    driver.fault(fault, **arguments)
    assert pod_states(driver, "worker-1") == {("running", 1, False, True)}, (
        "the node is still Ready within its grace period"
    )
    driver.until(lambda: driver.node("worker-1").ready == "Unknown")
    driver.run(1)
    assert pod_states(driver, "worker-1") == {("running", 1, True, False)}
    assert driver.outages() == {}, "evictions still work when one of four workers is silent"
    driver.fault(mend, **arguments)
    driver.until(lambda: pod_states(driver, "worker-1") == {("running", 1, False, True)})


def test_containers_keep_running_without_containerd(driver: RunDriver) -> None:
    driver.fault("crash-process", component="worker-2/containerd")
    assert pod_states(driver, "worker-2") == {("running", 1, False, True)}
    driver.fault("restart-process", component="worker-2/containerd")
    driver.until(lambda: driver.node("worker-2").ready == "True")


def test_a_pod_on_a_host_without_power_is_off_while_its_status_is_running(driver: RunDriver) -> None:
    driver.fault("crash-host", host="worker-3")
    assert pod_states(driver, "worker-3") == {("off", 0, False, True)}
    assert {pod.status for pod in driver.pods("worker-3")} == {"Running"}
    assert driver.node("worker-3").ready == "True"
    driver.fault("restart-host", host="worker-3")
    assert {pod.actual for pod in driver.pods("worker-3")} == {"stopped"}, "no Pod has started yet"
    driver.until(lambda: pod_states(driver, "worker-3") == {("running", 1, False, True)})


def test_a_pod_with_a_hung_or_crashed_process_is_not_shown_as_running(driver: RunDriver) -> None:
    def shown() -> tuple[str | None, str]:
        return next((pod.actual, pod.status) for pod in driver.pods("cp-2") if pod.name == "kube-scheduler-cp-2")

    driver.fault("hang-process", component="cp-2/kube-scheduler")
    assert shown() == ("hung", "Running")
    driver.fault("resume-process", component="cp-2/kube-scheduler")
    assert shown() == ("running", "Running")
    driver.fault("crash-process", component="cp-2/kube-scheduler")
    assert shown()[0] == "stopped"
    driver.fault("restart-process", component="cp-2/kube-scheduler")
    driver.until(lambda: shown()[0] == "running" and not driver.outages())


def test_no_pod_is_evicted_while_the_load_balancer_is_down(driver: RunDriver) -> None:
    driver.fault("crash-process", component="lb/load-balancer")
    assert list(driver.outages()) == ["entry"]
    assert "no Pods are evicted" in driver.outages()["entry"].what.en
    assert "After 50 s" in driver.outages()["entry"].why.en
    driver.until(lambda: all(node.ready == "Unknown" for node in driver.records(NodeRecord)))
    driver.run(30)
    taints = [taint for node in driver.records(NodeRecord) for taint in node.taints]
    assert "node.kubernetes.io/unreachable:NoSchedule" in taints
    assert not any(taint.endswith(":NoExecute") for taint in taints), "NoExecute taints would evict Pods"
    driver.fault("restart-process", component="lb/load-balancer")
    driver.until(lambda: not driver.outages())


def test_no_pod_is_evicted_while_no_node_is_ready(driver: RunDriver) -> None:
    hosts = [node.name for node in driver.records(NodeRecord)]
    for host in hosts:
        driver.fault("crash-process", component=f"{host}/kubelet")
    assert driver.outages() == {}
    driver.until(lambda: all(node.ready == "Unknown" for node in driver.records(NodeRecord)))
    assert "full disruption" in driver.outages()["eviction"].why.en
    for host in hosts:
        driver.fault("restart-process", component=f"{host}/kubelet")
    driver.until(lambda: not driver.outages())


def test_repeated_failed_elections_are_reported_as_a_lost_quorum(driver: RunDriver) -> None:
    for host in ("cp-1", "cp-2", "cp-3"):
        driver.fault("slow-disk", host=host, extra_ns=5 * SECOND)
    driver.until(lambda: "quorum" in driver.outages())
    assert "every election fails" in driver.outages()["quorum"].why.en
    driver.fault("heal-all")
    driver.until(lambda: not driver.outages())


def test_a_disruption_budget_that_blocks_a_drain_is_named(driver: RunDriver) -> None:
    terminal = TerminalClient(driver.simulation)
    budget = {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "web"},
              "spec": {"minAvailable": 6, "selector": {"matchLabels": {"app": "web"}}}}
    driver.simulation.actions.apply([budget])
    driver.until(lambda: terminal.run("kubectl get pdb web -o jsonpath={.status.desiredHealthy}").strip() == "6")
    terminal.run("kubectl cordon worker-2")
    assert not driver.outages(), "cordoning evicts nothing"
    terminal.run("kubectl drain worker-2 --ignore-daemonsets --timeout=3s")
    found = driver.outages()["eviction"]
    assert found.what.en.startswith("worker-2 is not fully drained")
    assert "(minAvailable=6), and it has 6" in found.why.en
    assert found.is_of_drain
    terminal.run("kubectl delete pdb web")
    assert not driver.outages()
    terminal.run("kubectl uncordon worker-2")


@pytest.mark.parametrize(("name", "kind"), [
    ("kube-scheduler", "scheduler"), ("kube-controller-manager", "controllers"),
])
def test_work_stops_until_another_replica_takes_over_the_lease(driver: RunDriver, name: str, kind: str) -> None:
    leads = driver.simulation.projections.machines.leads
    leader = next(each for each, leading in leads.items() if leading and each.endswith(name))
    driver.fault("hang-process", component=leader)
    assert list(driver.outages()) == [kind]
    assert leader.partition("/")[0] in driver.outages()[kind].why.en
    driver.until(lambda: not driver.outages())
    driver.fault("resume-process", component=leader)
    for host in ("cp-1", "cp-2", "cp-3"):
        driver.fault("crash-process", component=f"{host}/{name}")
    assert driver.outages()[kind].why.en == f"No {name} is working."
    for host in ("cp-1", "cp-2", "cp-3"):
        driver.fault("restart-process", component=f"{host}/{name}")
    driver.until(lambda: not driver.outages())


@pytest.mark.parametrize(("process", "hosts", "kind"), [
    ("etcd", ("cp-1", "cp-2"), "quorum"), ("kube-apiserver", ("cp-1", "cp-2", "cp-3"), "api"),
])
def test_only_the_root_cause_of_an_outage_is_reported(
    driver: RunDriver, process: str, hosts: tuple[str, ...], kind: str
) -> None:
    for host in hosts:
        driver.fault("crash-process", component=f"{host}/{process}")
    driver.run(5)
    assert list(driver.outages()) == [kind]
    for host in hosts:
        driver.fault("restart-process", component=f"{host}/{process}")
    driver.until(lambda: not driver.outages())


def test_the_settings_record_contains_the_timeouts_of_the_components(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(settings, "FALL", 7)
    config = default_config()
    simulation = Simulation(7, replace(config, node_monitor_grace_period_ns=33 * SECOND))
    simulation.store.settle()
    record = simulation.store.records["settings"]
    assert isinstance(record, SettingsRecord)
    assert (record.node_grace_ns, record.check_fall) == (33 * SECOND, 7)


