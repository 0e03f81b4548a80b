"""A cluster recovers after every component was killed, hung or disconnected, alone and in pairs.

One cluster is booted; each case then happens to a forked copy of it.
"""

from __future__ import annotations

from collections.abc import Iterable
from itertools import combinations, cycle, product

import pytest
from add_on_trial import ADD_ONS, AddOnTrial
from apart import apart
from recovery_trial import COMPONENTS, KINDS, PAIRS, Fault, RecoveryTrial
from samples import one_of

from orrery.simtest.cluster.world import ClusterWorld

pytestmark = pytest.mark.integration


def in_all_ways(pairs: Iterable[tuple[str, str]]) -> list[tuple[Fault, Fault]]:
    return [((a, of_a), (b, of_b)) for a, b in pairs for of_a, of_b in product(KINDS, KINDS)]


def in_three_ways(pairs: Iterable[tuple[str, str]]) -> list[tuple[Fault, Fault]]:
    """Each side of a pair fails once in each way; which ways meet changes from pair to pair."""
    return [
        ((a, of_a), (b, KINDS[(at + shift) % len(KINDS)]))
        for shift, (a, b) in enumerate(pairs) for at, of_a in enumerate(KINDS)
    ]


SINGLE = [*product(COMPONENTS, KINDS)]
DOUBLE = in_all_ways(PAIRS)
WITH_ADD_ONS = [
    (("metrics-server", "hung"), ("etcd", "disconnected")),  # the API servers cannot write that it is unavailable
    *((fault,) for fault in product(ADD_ONS, KINDS)),
    *in_three_ways([*combinations(ADD_ONS, 2), *product(ADD_ONS, COMPONENTS)]),
]


@pytest.fixture(scope="module")
def recovery() -> RecoveryTrial:
    return RecoveryTrial()


def check(recovery: RecoveryTrial, *faults: Fault, only_one: bool = False) -> None:
    def work() -> None:
        assert recovery.recovers(faults, only_one=only_one) == []

    apart(work)


@pytest.mark.parametrize("fault", one_of(SINGLE), ids="-".join)
def test_the_cluster_recovers_after_a_fault_of_one_process(recovery: RecoveryTrial, fault: Fault) -> None:
    check(recovery, fault, only_one=True)


@pytest.mark.parametrize("fault", one_of(SINGLE), ids="-".join)
def test_the_cluster_recovers_after_a_fault_of_a_whole_component(recovery: RecoveryTrial, fault: Fault) -> None:
    check(recovery, fault)


@pytest.mark.parametrize("faults", one_of(DOUBLE), ids=lambda faults: "+".join(map("-".join, faults)))
def test_the_cluster_recovers_after_faults_of_two_components(
    recovery: RecoveryTrial, faults: tuple[Fault, Fault]
) -> None:
    check(recovery, *faults)


@pytest.fixture(scope="module")
def with_add_ons() -> AddOnTrial:
    return AddOnTrial()


@pytest.mark.parametrize("faults", one_of(dict.fromkeys(WITH_ADD_ONS)),
                         ids=lambda faults: "+".join(map("-".join, faults)))
def test_a_cloud_and_add_ons_recover_too(with_add_ons: AddOnTrial, faults: tuple[Fault, ...]) -> None:
    check(with_add_ons, *faults)


@pytest.mark.long
def test_monitoring_and_drivers_of_devices_recover_from_faults_at_one_time(with_add_ons: AddOnTrial) -> None:
    names = ("kubernetes-dashboard", "prometheus", "alertmanager", "device-plugin", "dra-driver")
    check(with_add_ons, *zip(names, cycle(KINDS)))


def test_the_table_has_every_component() -> None:
    world = ClusterWorld(1)
    names = {process.name for process in world.cluster.processes if process.host.role != "client"}
    assert [name for name in names if not name.startswith(tuple(COMPONENTS))] == []
