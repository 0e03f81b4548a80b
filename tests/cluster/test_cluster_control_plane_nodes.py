"""Control planes are Nodes: Pods that tolerate their taint can run there."""

from collections.abc import Iterator
from typing import Any

import kube
import pytest
from cluster_lab import ClusterLab, deployment

from orrery.cluster import default_config
from orrery.cluster.config import worker_hosts
from orrery.machinery.objects import annotations_of, condition_is_true, name_of, node_name_of
from orrery.machinery.resources import DAEMONSETS, DEPLOYMENTS, EVENTS, NAMESPACES, NODES, PODS

pytestmark = pytest.mark.integration

CONTROL_PLANES = ["cp-1", "cp-2", "cp-3"]
WORKERS = ["worker-1", "worker-2", "worker-3", "worker-4"]
TAINT = "node-role.kubernetes.io/control-plane"


@pytest.fixture(scope="module")
def lab() -> Iterator[ClusterLab]:
    yield ClusterLab()


def agent(namespace: str) -> dict[str, Any]:
    daemon_set = kube.workload("DaemonSet", "agent", namespace=namespace)
    tolerations = [{"key": TAINT, "operator": "Exists", "effect": "NoSchedule"}]
    daemon_set["spec"]["template"]["spec"]["tolerations"] = tolerations
    return daemon_set


def ready_on(lab: ClusterLab, namespace: str) -> list[str]:
    return sorted(node_name_of(pod) for pod in lab.objects(PODS, namespace) if condition_is_true(pod, "Ready"))


def test_a_daemon_set_that_tolerates_the_taint_runs_on_every_node_and_its_namespace_can_be_deleted(
    lab: ClusterLab,
) -> None:
    lab.ask(lambda api: api.create(NAMESPACES, {"metadata": {"name": "logging"}}))
    lab.ask(lambda api: api.create(DAEMONSETS, agent("logging")))
    lab.until(lambda: ready_on(lab, "logging") == CONTROL_PLANES + WORKERS, 60)
    addresses = [pod["status"]["podIP"] for pod in lab.objects(PODS, "logging")]
    assert len(set(addresses)) == 7 and all(address.startswith("10.244.") for address in addresses)
    lab.ask(lambda api: api.delete(NAMESPACES, "logging"))
    lab.until(lambda: "logging" not in [each["metadata"]["name"] for each in lab.objects(NAMESPACES)], 60)


def test_without_the_taint_pods_are_scheduled_on_control_planes_too(lab: ClusterLab) -> None:
    for name in CONTROL_PLANES:
        lab.ask(lambda api, name=name: api.patch(NODES, name, {"spec": {"taints": None}}, type="merge"))
    lab.ask(lambda api: api.create(DEPLOYMENTS, deployment("spread", 7)))
    lab.until(lambda: len(ready_on(lab, "default")) == 7, 60)
    assert set(ready_on(lab, "default")) & set(CONTROL_PLANES)
    system = [pod["metadata"]["name"] for pod in lab.objects(PODS, "kube-system")]
    assert {f"etcd-{name}" for name in CONTROL_PLANES} <= set(system), "etcd runs there as a static Pod"
    lab.ask(lambda api: api.delete(DEPLOYMENTS, "spread", "default"))
    lab.until(lambda: not lab.objects(PODS, "default"), 60)


def test_in_a_small_pod_subnet_workers_get_their_subnets_first() -> None:
    config = default_config().replace(pod_subnet="10.8.0.0/22", workers=worker_hosts(2))
    assert config.pod_cidrs() == ["10.8.1.0/24", "10.8.2.0/24"]
    assert config.control_plane_cidrs() == ["10.8.0.0/24", "10.8.3.0/24", ""]
    lab = ClusterLab(config)
    assert lab.not_ready_nodes() == []


def test_events_explain_why_a_component_was_restarted(lab: ClusterLab) -> None:
    def messages() -> set[str]:
        events = lab.objects(EVENTS, "kube-system")
        return {e["message"] for e in events if e["involvedObject"]["name"] == "kube-scheduler-cp-1"}

    lab.fault("hang-process", component="cp-1/kube-scheduler")
    lab.run(20)
    why = "context deadline exceeded (Client.Timeout exceeded while awaiting headers)"
    assert f'Liveness probe failed: Get "https://127.0.0.1:10259/livez": {why}' in messages()
    killed = "Container kube-scheduler failed liveness probe, will be restarted"
    assert killed not in messages()
    lab.run(110)
    assert {killed, "Container created", "Container started"} <= messages()
    (pod,) = [each for each in lab.objects(PODS, "kube-system") if name_of(each) == "kube-scheduler-cp-1"]
    uids = {e["involvedObject"]["uid"] for e in lab.objects(EVENTS, "kube-system") if e["message"] == killed}
    assert uids == {annotations_of(pod)["kubernetes.io/config.mirror"]}, "kubectl describe looks for them with this UID"
