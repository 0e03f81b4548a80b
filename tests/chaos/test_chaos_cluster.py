"""Whole clusters whose workloads change while components fail: single owners at all times, and everything right at the
end."""

from __future__ import annotations

import pytest

from orrery.apiserver import service_allocation
from orrery.chaos.cluster.profile import run
from orrery.chaos.cluster.random_faults import KINDS as RANDOM_KINDS
from orrery.chaos.cluster.random_faults import random_faults
from orrery.chaos.cluster.safety import SafetyChecker
from orrery.chaos.cluster.schedules import people_change_workloads
from orrery.chaos.cluster.world import ClusterWorld
from orrery.cluster.config import CloudConfig
from orrery.kernel import SECOND
from orrery.node.containerd import machine_state

pytestmark = pytest.mark.integration

PROCESSES = (("cp-1", "etcd"), ("worker-1", "kubelet"))


@pytest.mark.parametrize("seed", [3])
def test_no_guarantee_is_broken_under_random_faults(seed: int) -> None:
    outcome = run(seed)
    assert outcome.broken == (), f"orrery chaos --profile cluster --first {seed} --seeds 1"
    assert sum(outcome.injected.values()) > 5 and outcome.facts["evict"] > 0


def test_people_can_change_everything_without_faults() -> None:
    assert people_change_workloads() == []


def test_every_kind_of_fault_occurs_and_a_seed_always_means_the_same() -> None:
    assert {fault.kind for seed in range(20) for fault in random_faults(seed, PROCESSES)} == RANDOM_KINDS.keys()
    assert random_faults(1, PROCESSES) == random_faults(1, PROCESSES) != random_faults(2, PROCESSES)


def test_two_owners_of_an_ipv6_address_are_found(monkeypatch: pytest.MonkeyPatch) -> None:
    world = ClusterWorld(1, control_planes=1, cloud=CloudConfig())
    checker = SafetyChecker(world)
    monkeypatch.setattr(machine_state, "paired_ipv6", lambda ip, cidr: "fd00:10:244::2")
    monkeypatch.setattr(service_allocation, "claims", lambda resource, obj: {})
    specs = {
        "Pod": {"containers": [{"name": "main", "image": "nginx"}]},
        "Service": {"clusterIP": "fd00:10:96::a", "ports": [{"port": 80}]},
    }
    world.create(
        {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "namespace": "default"}, "spec": spec}
        for kind, spec in specs.items() for name in "ab"
    )
    world.kernel.run_for(20 * SECOND)
    assert {each.invariant for each in checker.broken} == {"SinglePodIP", "SingleServiceAddress"}


def test_the_same_seed_gives_the_same_run() -> None:
    assert run(5, members=1) == run(5, members=1)
