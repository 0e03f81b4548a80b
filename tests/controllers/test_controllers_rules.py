"""Small rules of the controllers, tested as pure functions."""

from typing import Any

import kube
import pytest

from orrery.controllers.garbage import pod_gc
from orrery.controllers.garbage.namespace import expected_s
from orrery.controllers.network import services
from orrery.controllers.nodes import node_taints
from orrery.controllers.workloads import daemonset_plan, deployment_plan, pods
from orrery.machinery.resources import PODS
from orrery.machinery.time import parse_time

NOW = "2026-01-02T00:00:00Z"
DAY = "2026-01-01T00:00:00Z"


def pod(name: str, since: str | None = DAY, restarts: tuple[int, int] = (0, 0), **status: Any) -> dict[str, Any]:
    ready = {"type": "Ready", "status": "True", **({"lastTransitionTime": since} if since else {})}
    counts = {
        kind: [{"name": "side", "restartCount": count}]
        for kind, count in zip(("containerStatuses", "initContainerStatuses"), restarts, strict=True)
    }
    metadata, whole = {"uid": name, "creationTimestamp": DAY}, {"phase": "Running", "conditions": [ready], **counts}
    sidecars = [{"name": "side", "restartPolicy": "Always"}]
    return kube.pod(name, metadata=metadata, status={**whole, **status}, nodeName="n", initContainers=sidecars)


def test_among_pods_that_became_ready_together_restarts_decide_and_sidecar_restarts_count_last() -> None:
    found = [pod("none"), pod("side", restarts=(0, 3)), pod("main", restarts=(1, 0)), pod("no-time", None)]
    for given in (found, found[::-1]):
        order = [each["metadata"]["name"] for each in pods.deletion_order(given, {}, parse_time(NOW))]
        assert order == ["no-time", "main", "side", "none"]


def test_restarts_of_an_init_container_that_is_no_sidecar_do_not_count() -> None:
    retried = pod("retried", restarts=(0, 9))
    retried["spec"]["initContainers"] = [{"name": "side"}]
    order = pods.deletion_order([retried, pod("side", restarts=(0, 1))], {}, parse_time(NOW))
    assert [each["metadata"]["name"] for each in order] == ["side", "retried"]


def test_a_pod_without_a_ready_time_never_becomes_available() -> None:
    assert pods.available_in_ns(pod("a", None), 5, parse_time(NOW)) is None
    assert pods.available_in_ns(pod("a", None), 0, parse_time(NOW)) == 0


def test_the_oldest_revisions_are_dropped_when_the_history_gets_too_long() -> None:
    rs: dict[str, Any] = {"metadata": {"annotations": {}}}
    for number in range(1, 900):
        rs["metadata"]["annotations"] = deployment_plan.set_annotations({"metadata": {}}, rs, number)
    history = rs["metadata"]["annotations"][deployment_plan.REVISION_HISTORY]
    assert len(history) <= 2000 and history.endswith("897,898") and not history.startswith("1,")


def test_a_node_that_never_reported_a_condition_has_no_taint_for_it() -> None:
    assert node_taints.condition_taint({"status": {}}) is None


def test_evicted_pods_are_collected_first() -> None:
    old, evicted = pod("old", phase="Failed"), pod("evicted", phase="Failed", reason="Evicted")
    evicted["metadata"]["creationTimestamp"] = NOW
    assert pod_gc.surplus([old, evicted], 1) == [evicted]


def test_a_named_port_must_have_the_services_protocol() -> None:
    ports = [{"name": "dns", "containerPort": 1, "protocol": "UDP"}, {"name": "dns", "containerPort": 2}]
    service = {"spec": {"ports": [{"port": 53, "targetPort": "dns"}]}}
    assert [each["port"] for each in services.ports_of(service, {"spec": {"containers": [{"ports": ports}]}})] == [2]


def test_terminated_pods_do_not_delay_the_deletion_of_their_namespace() -> None:
    long = {**pod("a", phase="Succeeded"), "spec": {"terminationGracePeriodSeconds": 600}}
    assert expected_s({PODS: [long]}) == 0


@pytest.mark.parametrize(("unavailable", "deleted"), [(1, ["sick"]), (2, ["sick", "well"])])
def test_an_unavailable_old_daemon_pod_counts_towards_max_unavailable(
    unavailable: int, deleted: list[str]
) -> None:
    daemon_set = {
        "metadata": {"name": "d"},
        "spec": {"template": {"spec": {}}, "updateStrategy": {"rollingUpdate": {"maxUnavailable": unavailable}}},
    }
    sick, well = pod("sick"), pod("well")
    sick["status"]["conditions"] = []
    nodes = [{"metadata": {"name": name}} for name in ("n1", "n2")]
    steps = daemonset_plan.rolling_steps(daemon_set, nodes, {"n1": [sick], "n2": [well]}, "new", parse_time(NOW))
    assert [each["metadata"]["name"] for each in steps.delete] == deleted
