"""How many Pods of a PodDisruptionBudget can be evicted, according to the disruption controller."""

from __future__ import annotations

from typing import Any

import kube
import pytest
from cluster_lab import ClusterLab

from orrery.cluster import default_config
from orrery.controllers.workloads.disruption import scaled, still_disrupted
from orrery.machinery.objects import Document, find_condition, name_of
from orrery.machinery.resources import EVENTS, PODDISRUPTIONBUDGETS, PODS
from orrery.machinery.wire import StatusError


@pytest.fixture(scope="module")
def lab() -> ClusterLab:
    """Three ready Pods of one Deployment; each test creates its own budget."""
    lab = ClusterLab(default_config())
    lab.deploy(replicas=3)
    lab.until(lambda: len(lab.running()) == 3)
    return lab


def budget(lab: ClusterLab, app: str = "web", **spec: Any) -> Document:
    """The status of a budget with this spec."""
    wanted = {"metadata": {"name": "keep", "namespace": "default"},
              "spec": {"selector": {"matchLabels": {"app": app}}, **spec}}
    lab.ask(lambda api: api.delete_collection(PODDISRUPTIONBUDGETS, "default"))
    lab.ask(lambda api: api.create(PODDISRUPTIONBUDGETS, wanted))
    lab.until(lambda: status_of(lab).get("observedGeneration") == 1)
    return status_of(lab)


def status_of(lab: ClusterLab) -> Document:
    status: Document = lab.ask(lambda api: api.get(PODDISRUPTIONBUDGETS, "keep", "default"))["status"]
    return status


@pytest.mark.integration
@pytest.mark.parametrize(
    ("spec", "desired", "allowed"),
    [
        ({"minAvailable": 2}, 2, 1),
        ({"minAvailable": 5}, 5, 0),
        ({"minAvailable": "50%"}, 2, 1),
        ({"maxUnavailable": 1}, 2, 1),
        ({"maxUnavailable": "50%"}, 1, 2),
        ({"maxUnavailable": 0}, 3, 0),
        ({"maxUnavailable": "100%"}, 0, 3),
    ],
)
def test_limits_can_be_numbers_or_percentages(lab: ClusterLab, spec: Any, desired: int, allowed: int) -> None:
    status = budget(lab, **spec)
    assert (status["expectedPods"], status["currentHealthy"]) == (3, 3)
    assert (status["desiredHealthy"], status["disruptionsAllowed"]) == (desired, allowed)
    condition = status["conditions"][0]
    assert condition["status"] == ("True" if allowed else "False")
    assert condition["reason"] == ("SufficientPods" if allowed else "InsufficientPods")


def test_a_budget_that_selects_no_pods_allows_no_disruption(lab: ClusterLab) -> None:
    status = budget(lab, app="nobody", maxUnavailable=1)
    assert (status["expectedPods"], status["disruptionsAllowed"]) == (0, 0)
    lab.run(2)
    assert "NoPods" in [event["reason"] for event in lab.objects(EVENTS)]


def test_an_evicted_pod_counts_as_disrupted_until_it_is_replaced(lab: ClusterLab) -> None:
    budget(lab, minAvailable=2)
    first, second, _ = lab.pods()
    lab.ask(lambda api: api.evict(first))
    with pytest.raises(StatusError, match="would violate"):
        lab.ask(lambda api: api.evict(second))
    lab.until(lambda: status_of(lab)["disruptionsAllowed"] == 1)
    assert not status_of(lab).get("disruptedPods")
    assert len(lab.running()) >= 3


@pytest.mark.integration
def test_the_disruption_target_condition_is_reset_if_the_pod_is_not_deleted(lab: ClusterLab) -> None:
    pod = next(pod for pod in lab.pods() if "deletionTimestamp" not in pod["metadata"])
    event_messages = {"type": "DisruptionTarget", "status": "True", "reason": "PreemptionByScheduler",
            "lastTransitionTime": lab.cluster.client.timestamp()}
    patch, due_s = {"status": {"conditions": [event_messages]}}, int(lab.now_s) + 120
    lab.ask(lambda api: api.patch(PODS, name_of(pod), patch, "default", type="strategic", subresource="status"))

    def status() -> str:
        found = find_condition(lab.ask(lambda api: api.get(PODS, name_of(pod), "default")), "DisruptionTarget")
        return found["status"] if found else ""

    lab.run(due_s - 0.1 - lab.now_s)
    assert status() == "True"
    lab.run(0.15)
    assert status() == "False"


def test_percentages_are_rounded_up() -> None:
    assert [scaled(share, 5) for share in (2, "50%", "0%", "100%", "1%")] == [2, 3, 0, 5, 1]


def test_an_announced_eviction_expires_after_two_minutes() -> None:
    pods = [{"metadata": {"name": name}} for name in ("a", "b")]
    going = {"metadata": {"name": "c", "deletionTimestamp": "2026-01-01T00:00:00Z"}}
    noted = {"a": "2026-01-01T00:00:00Z", "b": "2026-01-01T00:01:00Z", "c": "2026-01-01T00:01:00Z"}
    epoch_ns = 1_767_225_600_000_000_000
    left = still_disrupted({"status": {"disruptedPods": noted}}, [*pods, going], epoch_ns + 121 * 1_000_000_000)
    assert list(left) == ["b"]


def test_pods_without_a_controller_are_reported_with_the_selector(lab: ClusterLab) -> None:
    lab.make(kube.pod("alone", metadata={"labels": {"app": "alone"}}))
    budget(lab, app="alone", maxUnavailable=1)
    lab.run(1)
    (message,) = [event["message"] for event in lab.objects(EVENTS) if event["reason"] == "UnmanagedPods"]
    assert "(selector: &LabelSelector{MatchLabels:map[string]string{app: alone,},MatchExpressions:" in message
