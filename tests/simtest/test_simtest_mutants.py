"""The cheapest known check finds each planted bug; without a planted bug, it finds nothing."""

from __future__ import annotations

import pytest

from orrery.simtest.control import control
from orrery.simtest.mutants import MUTANTS, hunt

QUICK = ("raft", "etcd", "scheduler", "api")
SAMPLE = ("pod-addresses-given-twice", "replica-sets-take-pods-of-others", "volumes-attached-to-two-nodes",
          "volumes-mounted-before-they-are-attached", "taints-stay-on-ready-nodes")


def marked(name: str) -> object:
    """A name for `parametrize`; bugs that need a whole cluster are `long`, except for a sample."""
    is_quick = MUTANTS[name].profile in QUICK or name in SAMPLE
    return name if is_quick else pytest.param(name, marks=pytest.mark.long)


@pytest.mark.parametrize("name", map(marked, MUTANTS))
def test_each_planted_bug_is_found(name: str) -> None:
    found = hunt(MUTANTS[name])
    assert found.broken is not None, f"{name} was not found: {MUTANTS[name].sentence}"


@pytest.mark.long
def test_nothing_is_found_without_a_planted_bug() -> None:
    runs, broken = control(40, QUICK)
    assert broken == []
    assert runs >= 50


@pytest.mark.long
def test_nothing_is_found_in_whole_clusters_without_a_planted_bug() -> None:
    assert control(1, ["cluster"]) == (6, [])


def test_there_are_at_least_70_planted_bugs() -> None:
    assert len(MUTANTS) >= 70
    assert all(mutant.sentence and " " not in mutant.name for mutant in MUTANTS.values())


@pytest.mark.long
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
