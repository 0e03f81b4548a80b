"""A critical Pod that is bound to a full node: the kubelet ends less important Pods."""

from typing import Any

import kube
import pytest
from kubelet_lab import KubeletLab

from orrery.machinery.objects import find_condition, name_of
from orrery.node.kubelet.pods.admission import demand_of
from orrery.node.kubelet.pods.preemption import make_room

ROOM = {"cpu": "4", "memory": "8Gi", "ephemeral-storage": "36Gi", "pods": "5"}
CRITICAL = 2_000_000_000


def asking(name: str, cpu: str = "", *, fixed: bool = False, priority: int = 0) -> Any:
    """A Pod; ``fixed``: with limits, so that its resources are guaranteed."""
    amounts = {"cpu": cpu, "memory": "1Gi"} if cpu else {}
    container = kube.container(resources={"requests": amounts, **({"limits": amounts} if fixed else {})})
    return kube.pod(name, container, priority=priority)


def ended(new: Any, *others: Any) -> list[str]:
    return [name_of(pod) for pod in make_room(new, demand_of(new), [(each, demand_of(each)) for each in others], ROOM)]


@pytest.mark.parametrize(
    ("cpu", "priority", "expected"),
    [
        ("500m", CRITICAL, []),
        ("1", CRITICAL, ["small"]),
        ("1500m", CRITICAL, ["middle"]),
        ("2", CRITICAL, ["middle", "small"]),
        ("2500m", CRITICAL, ["fixed"]),
        ("5", CRITICAL, []),
        ("1", CRITICAL - 1, []),
    ],
)
def test_as_few_pods_as_possible_make_room_guaranteed_ones_last(cpu: str, priority: int, expected: list[str]) -> None:
    others = asking("small", "500m"), asking("middle", "1"), asking("fixed", "2", fixed=True)
    assert ended(asking("new", cpu, priority=priority), *others) == expected


def test_a_critical_pod_goes_only_for_a_more_critical_one() -> None:
    there = asking("there", "4", priority=CRITICAL)
    assert ended(asking("new", "1", priority=CRITICAL), there) == []
    assert ended(asking("new", "1", priority=CRITICAL + 1000), there) == ["there"]


def test_best_effort_pods_make_room_when_the_node_has_too_many_pods() -> None:
    others = [asking("asks", "100m"), *(asking(f"other-{number}") for number in range(4))]
    assert ended(asking("new", priority=CRITICAL), *others) == ["other-0"]


def test_the_kubelet_starts_a_critical_pod_when_others_have_ended() -> None:
    lab = KubeletLab()
    most = {"requests": {"cpu": "3"}}
    lab.pod("ordinary", kube.container(image="nginx", resources=most))
    lab.until("ordinary", "Running")
    lab.pod("system", kube.container(image="nginx", resources=most), priorityClassName="system-node-critical")
    lab.until("system", "Running")
    pod = lab.see("ordinary")
    assert (pod["status"]["phase"], pod["status"]["reason"]) == ("Failed", "Preempting")
    assert find_condition(pod, "DisruptionTarget")["reason"] == "TerminationByKubelet"  # type: ignore[index]
    assert "Preempting: Preempted in order to admit critical pod" in lab.events("ordinary")
    huge = kube.container(image="nginx", resources={"requests": {"cpu": "5"}})
    lab.pod("huge", huge, priorityClassName="system-node-critical")
    lab.until("huge", "UnexpectedAdmissionError")
    assert lab.see("huge")["status"]["message"].endswith("to reclaim resources: [(res: cpu, q: 4000), ]")
