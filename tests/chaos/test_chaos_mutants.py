"""The cheapest known check finds each planted bug; without a planted bug, it finds nothing."""

from __future__ import annotations

import pytest

from orrery.chaos.control import control
from orrery.chaos.mutants import MAX_SEEDS, MUTANTS, hunt

pytestmark = pytest.mark.integration

QUICK = ("raft", "etcd", "scheduler", "api")
IN_THE_DIAGNOSIS = [name for name, mutant in MUTANTS.items() if mutant.profile == "diagnosis"]


def assert_is_found(name: str, most_seeds: int) -> None:
    found = hunt(MUTANTS[name], most_seeds=most_seeds)
    assert found.broken is not None, f"{name} was not found: {MUTANTS[name].sentence}"


@pytest.mark.parametrize("name", [name for name in MUTANTS if name not in IN_THE_DIAGNOSIS])
def test_each_planted_bug_is_found(name: str) -> None:
    assert_is_found(name, MAX_SEEDS)


@pytest.mark.parametrize("name", IN_THE_DIAGNOSIS)
def test_each_planted_bug_in_the_diagnosis_is_found(name: str) -> None:
    assert_is_found(name, 3)


def test_nothing_is_found_without_a_planted_bug() -> None:
    runs, broken = control(40, QUICK)
    assert broken == []
    assert runs >= 50


def test_nothing_is_found_in_whole_clusters_without_a_planted_bug() -> None:
    assert control(1, ["cluster"]) == (6, [])


def test_every_bug_can_still_be_planted() -> None:
    """Some are hunted only by the weekly tests, which would notice a renamed function much later."""
    stale = []
    for name, mutant in MUTANTS.items():
        try:
            with mutant.plant():
                pass
        except (KeyError, AttributeError):
            stale.append(name)
    assert stale == []


def test_there_are_at_least_70_planted_bugs() -> None:
    assert len(MUTANTS) >= 70
    assert all(mutant.sentence and " " not in mutant.name for mutant in MUTANTS.values())


def test_a_planted_bug_is_removed_afterwards() -> None:
    mutant = MUTANTS["vote-twice"]
    with mutant.plant():
        pass
    assert control(12, QUICK)[1] == []


@pytest.mark.parametrize(
    ("name", "invariant"),
    [
        ("follower-commits-its-whole-log", "StateMachineSafety"),
        ("vote-forgotten-after-a-lost-election", "OneVote"),
        ("old-round-confirms-later-reads", "ConfirmedRead"),
        ("old-revision-read-as-the-newest", "KeyAtRevision"),
        ("version-not-counted", "KeyAtRevision"),
    ],
)
def test_a_short_run_with_random_faults_finds_a_subtle_bug(name: str, invariant: str) -> None:
    found = hunt(MUTANTS[name], most_seeds=60, whole=True)
    assert found.broken is not None and found.broken.invariant == invariant
