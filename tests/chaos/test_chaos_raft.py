"""Raft under random faults: no invariant is broken, all members agree afterwards, and runs are deterministic."""

from __future__ import annotations

import pytest

from orrery.chaos.outcome import SeedTotals
from orrery.chaos.raft.faults import FAULTS
from orrery.chaos.raft.profile import run
from orrery.chaos.raft.random_faults import random_conditions
from orrery.chaos.script import ScriptedFault, shrink


@pytest.mark.integration
@pytest.mark.parametrize(("members", "seeds"), [(3, 60), (5, 15), (2, 8), (1, 8)])
def test_no_invariant_is_broken_under_random_faults(members: int, seeds: int) -> None:
    for seed in range(seeds):
        assert run(seed, members).broken == (), f"orrery chaos --profile raft --members {members} --first {seed}"


@pytest.mark.integration
def test_the_seeds_have_many_faults_elections_and_commits() -> None:
    tally = SeedTotals()
    tally.add(run(seed) for seed in range(40))
    never = [kind for kind in FAULTS if "snapshot" not in kind and kind not in ("loss", "lossy-member")]
    never = [kind for kind in never if kind not in ("doubling", "reordering") and not tally.injected.get(kind)]
    assert never == []
    assert all(tally.injected[kind] > 300 for kind in ("lost message", "doubled message", "late message"))
    assert tally.facts["elections"] > 60
    assert tally.facts["entries committed"] > 2_000
    assert tally.facts["reads"] > 500
    assert tally.facts["snapshots installed"] > 3


def test_the_same_seed_gives_the_same_run() -> None:
    assert run(7) == run(7)


def test_a_script_replaces_the_seeds_faults() -> None:
    calm = run(3, script=())
    assert calm.injected == {}
    assert calm.facts["elections"] == 1
    crash = ScriptedFault(2_000_000_000, "crash", ("n1",), 500_000_000)
    assert run(3, script=(crash,)).injected == {"crash": 1}
    assert str(crash) == "  2000 ms  crash n1 for 500 ms"


def test_every_kind_of_fault_occurs() -> None:
    drawn = {fault.kind for seed in range(40) for fault in random_conditions(seed).script}
    assert drawn == FAULTS.keys()


def test_shrinking_keeps_only_the_elements_that_matter() -> None:
    assert shrink(range(100), lambda left: 17 in left and 64 in left) == [17, 64]
    assert shrink(range(9), lambda left: True) == []
    assert shrink([1], lambda left: 1 in left) == [1]
