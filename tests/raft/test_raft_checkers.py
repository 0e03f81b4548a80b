"""The checkers report every violated Raft property, and nothing else."""

from __future__ import annotations

from orrery.etcd.raft_checkers import (
    ELECTION_SAFETY,
    LEADER_APPEND_ONLY,
    LEADER_COMPLETENESS,
    LOG_MATCHING,
    STATE_MACHINE_SAFETY,
    RaftCheckers,
    SeenEntry,
)


def entry(index: int, term: int, content: str = "x") -> SeenEntry:
    return index, term, content


def test_two_leaders_in_one_term_violate_election_safety() -> None:
    checkers = RaftCheckers()
    assert checkers.saw_role("a", "leader", 1) == []
    assert checkers.saw_role("a", "follower", 1) == []
    assert checkers.saw_role("b", "leader", 2) == []
    (violation,) = checkers.saw_role("c", "leader", 2)
    assert (violation.property, violation.text) == (ELECTION_SAFETY, "b and c were both elected in term 2")


def test_only_a_leader_violates_append_only_by_truncating_its_log() -> None:
    checkers = RaftCheckers()
    checkers.saw_log("a", [entry(1, 1), entry(2, 1)])
    assert checkers.saw_log("a", [entry(2, 2)], truncate_from=2) == []
    checkers.saw_role("a", "leader", 3)
    assert [v.property for v in checkers.saw_log("a", [entry(2, 3)], truncate_from=2)] == [LEADER_APPEND_ONLY]


def test_entries_with_the_same_index_and_term_must_have_equal_content_and_predecessors() -> None:
    checkers = RaftCheckers()
    checkers.saw_log("a", [entry(1, 1), entry(2, 2)])
    assert checkers.saw_log("b", [entry(1, 1)]) == []
    assert [v.property for v in checkers.saw_log("b", [entry(2, 2, "y")])] == [LOG_MATCHING]
    assert [v.property for v in checkers.saw_log("c", [entry(1, 2), entry(2, 2)])] == [LOG_MATCHING]


def test_only_leaders_of_later_terms_must_have_a_committed_entry() -> None:
    checkers = RaftCheckers()
    checkers.saw_role("a", "leader", 2)
    checkers.saw_log("a", [entry(1, 2)])
    checkers.saw_applied("a", entry(1, 2))
    assert checkers.saw_role("b", "leader", 1) == []
    assert [v.property for v in checkers.saw_role("c", "leader", 3)] == [LEADER_COMPLETENESS]


def test_members_that_apply_different_entries_violate_state_machine_safety() -> None:
    checkers = RaftCheckers()
    assert checkers.saw_applied("a", entry(1, 1)) == []
    assert checkers.saw_applied("b", entry(1, 1)) == []
    assert [v.property for v in checkers.saw_applied("c", entry(1, 2))] == [STATE_MACHINE_SAFETY]


def test_restarts_snapshots_and_compactions_are_not_reported_as_violations() -> None:
    checkers = RaftCheckers()
    checkers.saw_log("a", [entry(1, 1), entry(2, 1)])
    checkers.saw_applied("a", entry(1, 1))
    checkers.saw_snapshot("b", 2)
    checkers.saw_log("b", [entry(3, 2)])
    checkers.saw_restart("a", [entry(1, 1)])
    checkers.saw_compaction("a", 2)
    assert checkers.saw_role("b", "leader", 5) == []
    assert checkers.violations == []
