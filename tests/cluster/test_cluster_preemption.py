"""Preemption in a whole cluster: evictions, grace periods, the nominated node."""

from __future__ import annotations

import kube
import pytest
from apart import booted
from cluster_lab import ClusterLab

from orrery.cluster import default_config
from orrery.cluster.config import worker_hosts
from orrery.machinery.objects import Document, dig, find_condition, name_of, node_name_of
from orrery.machinery.resources import EVENTS, PODDISRUPTIONBUDGETS, PODS, PRIORITYCLASSES
from orrery.scheduler.events import SchedulingDecision

pytestmark = pytest.mark.integration


class FullNodesLab(ClusterLab):
    """Two workers with 4 CPUs each, and on each of them one Pod that uses them all."""

    def __init__(self, seed: int = 1) -> None:
        super().__init__(default_config().replace(workers=worker_hosts(2), control_plane_nodes=False), seed)
        for name, value, more in (
            ("low", 1, {}), ("high", 1000, {}), ("patient", 1000, {"preemptionPolicy": "Never"}),
        ):
            wanted = {"metadata": {"name": name}, "value": value, **more}
            self.ask(lambda api, wanted=wanted: api.create(PRIORITYCLASSES, wanted))  # type: ignore[misc]
        for name in ("one", "two"):
            self.make(name, "low", labels={"app": "filler"})
        self.until(lambda: len(self.running()) == 2)

    def make(self, name: str, priority_class: str, cpu: str = "3", labels: dict[str, str] | None = None) -> None:
        container = kube.container(resources={"requests": {"cpu": cpu}})
        wanted = kube.pod(name, container, metadata={"labels": labels or {}}, priorityClassName=priority_class)
        self.ask(lambda api: api.create(PODS, wanted))

    def pod(self, name: str) -> Document | None:
        return next((pod for pod in self.pods() if name_of(pod) == name), None)

    def is_running(self, name: str) -> bool:
        return dig(self.pod(name) or {}, "status", "phase") == "Running"

    def events_of(self, reason: str) -> list[tuple[str, str]]:
        events = [event for event in self.objects(EVENTS) if event["reason"] == reason]
        return [(event["involvedObject"]["name"], event["message"]) for event in events]


def test_a_high_priority_pod_evicts_another_waits_for_its_end_and_runs_on_the_nominated_node() -> None:
    lab = booted(FullNodesLab)
    homes = {name_of(pod): node_name_of(pod) for pod in lab.pods()}
    lab.make("vip", "high")
    lab.until(lambda: bool(dig(lab.pod("vip"), "status", "nominatedNodeName")), 10, 0.05)
    node = dig(lab.pod("vip"), "status", "nominatedNodeName")
    (victim,) = (name for name, home in homes.items() if home == node)

    lab.until(lambda: bool(dig(lab.pod(victim), "metadata", "deletionTimestamp")), 5, 0.02)
    condition = find_condition(lab.pod(victim) or {}, "DisruptionTarget")
    assert condition is not None and condition["reason"] == "PreemptionByScheduler"
    assert condition["message"] == "default-scheduler: preempting to accommodate a higher priority pod"
    waiting = find_condition(lab.pod("vip") or {}, "PodScheduled")
    assert waiting is not None and "2 Insufficient cpu" in waiting["message"]

    lab.until(lambda: lab.is_running("vip"), 90)
    vip = lab.pod("vip")
    assert vip is not None and node_name_of(vip) == node
    assert lab.pod(victim) is None and len(lab.pods()) == 2  # no other Pod was evicted
    events_of = dict(lab.events_of("Preempted"))
    assert events_of == {victim: f"Preempted by pod {vip['metadata']['uid']} on node {node}"}


def test_a_pod_that_never_preempts_waits_but_is_scheduled_before_pods_of_lower_priority() -> None:
    lab = booted(FullNodesLab)
    lab.make("plain", "low")
    lab.make("patient", "patient")
    lab.run(40)
    patient = lab.pod("patient")
    assert patient is not None and not node_name_of(patient)
    condition = find_condition(patient, "PodScheduled")
    assert condition is not None
    assert condition["message"].endswith("preemption: not eligible due to preemptionPolicy=Never.")
    assert lab.is_running("one") and lab.is_running("two")
    lab.ask(lambda api: api.delete(PODS, "one", "default"))
    lab.until(lambda: lab.is_running("patient"), 90)
    assert not node_name_of(lab.pod("plain") or {})


def test_preemption_prefers_pods_that_no_budget_protects() -> None:
    lab = booted(FullNodesLab)
    kept = lab.ask(lambda api: api.patch(PODS, "one", {"metadata": {"labels": {"app": "kept"}}}, "default"))
    budget = {
        "metadata": {"name": "keep", "namespace": "default"},
        "spec": {"minAvailable": 1, "selector": {"matchLabels": {"app": "kept"}}},
    }
    lab.ask(lambda api: api.create(PODDISRUPTIONBUDGETS, budget))
    lab.until(lambda: dig(lab.objects(PODDISRUPTIONBUDGETS)[0], "status", "currentHealthy") == 1)
    lab.make("vip", "high")
    lab.until(lambda: lab.is_running("vip"), 90)
    assert node_name_of(lab.pod("vip") or {}) != node_name_of(kept)
    assert lab.pod("one") is not None and lab.pod("two") is None


def test_two_pods_of_equal_priority_get_one_node_each() -> None:
    lab = booted(FullNodesLab)
    lab.make("vip-1", "high")
    lab.make("vip-2", "high")
    lab.until(lambda: lab.is_running("vip-1") and lab.is_running("vip-2"), 120)
    assert sorted(name_of(pod) for pod in lab.pods()) == ["vip-1", "vip-2"]


def test_a_pod_of_higher_priority_replaces_a_nominated_pod() -> None:
    lab = booted(FullNodesLab)
    lab.ask(lambda api: api.create(PRIORITYCLASSES, {"metadata": {"name": "highest"}, "value": 5000}))
    for name in ("vip-1", "vip-2"):
        lab.make(name, "high")
    lab.until(lambda: all(dig(lab.pod(name), "status", "nominatedNodeName") for name in ("vip-1", "vip-2")), 20, 0.1)
    lab.make("first", "highest")
    lab.until(lambda: lab.is_running("first"), 120)
    lab.run(60)
    settled = {name: lab.is_running(name) for name in ("vip-1", "vip-2")}
    assert sorted(settled.values()) == [False, True]
    (other,) = (name for name, runs in settled.items() if not runs)
    assert not dig(lab.pod(other), "status", "nominatedNodeName")


def test_several_victims_are_evicted_together() -> None:
    lab = booted(FullNodesLab)
    for name in ("one", "two"):
        lab.ask(lambda api, name=name: api.delete(PODS, name, "default"))  # type: ignore[misc]
    lab.until(lambda: not lab.pods(), 60)
    for name in ("a", "b", "c", "d"):
        lab.make(name, "low", "1500m")
    lab.until(lambda: len(lab.running()) == 4)
    decided: list[SchedulingDecision] = []
    lab.kernel.trace.subscribe(lambda event: decided.append(event) if isinstance(event, SchedulingDecision) else None)
    lab.make("vip", "high", "3500m")
    lab.until(lambda: lab.is_running("vip"), 90)
    (preemption,) = (each.preemption for each in decided if each.preemption is not None)
    gone = [victim.pod.removeprefix("default/") for victim in preemption.victims]
    assert sorted(name for name, _ in lab.events_of("Preempted")) == sorted(gone) and len(gone) == 2
    assert len(lab.pods()) == 3
