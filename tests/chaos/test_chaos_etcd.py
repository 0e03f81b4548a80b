"""etcd clusters under random faults: clients must see what etcd guarantees."""

from __future__ import annotations

import pytest

from orrery.chaos.etcd.profile import run
from orrery.chaos.etcd.random_faults import KINDS, random_faults
from orrery.chaos.outcome import SeedTotals

pytestmark = pytest.mark.integration

HOSTS = ("cp-1", "cp-2", "cp-3")


@pytest.mark.parametrize(("members", "seeds"), [(3, 12), (5, 2), (1, 3)])
def test_no_guarantee_is_broken_under_random_faults(members: int, seeds: int) -> None:
    tally = SeedTotals()
    for seed in range(seeds):
        outcome = run(seed, members)
        assert outcome.broken == (), f"orrery chaos --profile etcd --members {members} --first {seed}"
        tally.add([outcome])
    assert tally.unknown == 0
    assert tally.facts["answered"] > 50 * seeds
    assert tally.facts["leases"] >= seeds


def test_the_same_seed_gives_the_same_run_and_a_script_replaces_its_faults() -> None:
    assert run(5) == run(5)
    calm = run(5, script=())
    assert calm.injected == {}
    assert calm.facts["elections"] == 1


def test_every_kind_of_fault_occurs() -> None:
    assert {fault.kind for seed in range(20) for fault in random_faults(seed, HOSTS)} == KINDS.keys()
