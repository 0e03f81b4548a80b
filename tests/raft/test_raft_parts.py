"""The parts of Raft by themselves, at their limits: the log, a follower's progress, the checkers, the defaults."""

from __future__ import annotations

from dataclasses import FrozenInstanceError, astuple, fields
from itertools import product

import pytest

from orrery.etcd.raft_checkers import PROPERTIES, RaftCheckers
from orrery.raft.entries import Entry, HardState, RaftSnapshot
from orrery.raft.log import RaftLog
from orrery.raft.membership import ConfChange, ConfChangeSingle, ConfState, conf_after
from orrery.raft.messages import (
    AppendEntriesResponse,
    InstallSnapshot,
    Proposal,
    ReadIndexRequest,
    TransferRequest,
    VoteRequest,
    VoteResponse,
)
from orrery.raft.outputs import Persist
from orrery.raft.progress import PROBING, REPLICATING, SNAPSHOTTING, FollowerProgress
from orrery.raft.quorum import VoteTally
from orrery.raft.snapshots import SnapshotAssembler, snapshot_message
from orrery.raft.timing import Instability, Limits, RaftTiming, disagreement, instabilities

MILLISECOND = 1_000_000
TERMS = {10: 2, 11: 2, 12: 4, 13: 4, 14: 6}


def short_log() -> RaftLog:
    """Entries 11 to 14 after a compaction; 12 and 13 change the membership."""
    entries = [Entry(index, TERMS[index], ConfChange() if index in (12, 13) else "x") for index in range(11, 15)]
    return RaftLog(entries, base_index=10, base_term=2)


def test_the_defaults_are_etcds_or_mean_none() -> None:
    assert astuple(RaftTiming()) == (100 * MILLISECOND, 1000 * MILLISECOND)
    assert astuple(Limits()) == (1 << 20, 512, 0, 1 << 18)
    for value, given in (
        (HardState(), 0), (Persist(), 0), (VoteRequest("a", "b", 1, 1, 1), 5), (VoteResponse("a", "b", 1, True), 4),
        (AppendEntriesResponse("a", "b", 1, True, 1), 5), (InstallSnapshot("a", "b", 1, RaftSnapshot(1, 1)), 4),
        (TransferRequest("a", "b", "c"), 3), (Proposal("a", "b", "x"), 3), (ReadIndexRequest("a", "b", "r"), 3),
        (ConfState(), 0), (Instability("code"), 1),
    ):
        assert not any(astuple(value)[given:]), value
    assert Entry(1, 1, "x", cause=1) == Entry(1, 1, "x", cause=2)
    assert Proposal("a", "b", "x", cause=1) == Proposal("a", "b", "x", cause=2)


@pytest.mark.parametrize(
    "value", [RaftTiming(), Limits(), Instability("x"), ConfState(), ConfChange(), ConfChangeSingle("remove", "a")]
)
def test_values_that_members_share_cannot_be_changed(value: object) -> None:
    with pytest.raises(FrozenInstanceError):
        setattr(value, fields(value)[0].name, None)


@pytest.mark.parametrize(
    ("code", "refused", "at_limit", "step"),
    [
        ("not-positive", True, (1, 5, 0, 0), (-1, 0, 0, 0)),
        ("not-positive", True, (1, 1, 0, 0), (0, -1, 0, 0)),
        ("election-below-5-heartbeats", True, (100, 500, 0, 0), (0, -1, 0, 0)),
        ("election-above-50s", True, (100, 50_000 * MILLISECOND, 0, 0), (0, 1, 0, 0)),
        ("election-below-10-round-trips", False, (100, 700, 70, 0), (0, -1, 0, 0)),
        ("heartbeat-below-round-trip", False, (70, 700, 70, 0), (-1, 0, 0, 0)),
        ("heartbeat-above-round-trips", False, (100 * MILLISECOND, 10**10, 1, 0), (1, 0, 0, 0)),
        ("heartbeat-above-round-trips", False, (300 * MILLISECOND + 1, 10**10, 200 * MILLISECOND + 1, 0), (1, 0, 0, 0)),
        ("sync-above-heartbeat", False, (100, 700, 0, 100), (0, 0, 0, 1)),
    ],
)
def test_each_instability_begins_exactly_beyond_its_limit(
    code: str, refused: bool, at_limit: tuple[int, ...], step: tuple[int, ...]
) -> None:
    for steps in (-1, 0, 1, 2):
        heartbeat_ns, election_ns, trip_ns, sync_ns = (a + steps * b for a, b in zip(at_limit, step, strict=True))
        found = instabilities(RaftTiming(heartbeat_ns, election_ns), round_trip_ns=trip_ns, sync_ns=sync_ns)
        assert [each.refused for each in found if each.code == code] == [refused] * (steps > 0)
    assert instabilities(RaftTiming(200 * MILLISECOND, 10**10)) == [] and disagreement({}) is None


def test_a_log_knows_only_the_terms_from_its_base_to_its_end() -> None:
    log = short_log()
    assert [log.term_at(index) for index in range(8, 17)] == [TERMS.get(index) for index in range(8, 17)]
    assert (log.first_index, RaftLog().term_at(0), RaftLog().last_index) == (11, 0, 0)
    for index, term in product(range(10, 17), range(8)):
        fitting = [(each, ours) for each, ours in TERMS.items() if each <= index and ours <= term]
        assert log.find_conflict_by_term(index, term) == max(fitting, default=(10, 0))
        assert log.is_up_to_date(index, term) == ((term, index) >= (6, 14))
        assert log.matches(index, term) == (TERMS.get(index) == term)
    for after, last in product(range(10, 15), repeat=2):
        assert log.changes_between(after, last) == bool({12, 13} & set(range(after + 1, last + 1)))


@pytest.mark.parametrize(
    ("first", "max_bytes", "count"),
    [(11, 0, 1), (11, 3, 1), (11, 4, 2), (11, 99, 4), (13, 4, 2), (14, 9, 1), (15, 9, 0)],
)
def test_a_batch_fills_its_limit(first: int, max_bytes: int, count: int) -> None:
    batch = short_log().batch(first, max_bytes, lambda data: 2)
    assert [entry.index for entry in batch] == [*range(first, first + count)]
    assert len(short_log().batch(11, 0, lambda data: 0)) == 1


def test_a_log_refuses_entries_that_it_does_not_have_or_that_leave_a_gap() -> None:
    log = short_log()
    for index in (9, 10):
        for use in (lambda at: log.slice(at, 12), lambda at: log.batch(at, 1, len), log.truncate):
            with pytest.raises(IndexError, match=f"entry {index} has been compacted, the log starts at 11"):
                use(index)
    for index in (14, 16):
        with pytest.raises(IndexError, match=f"entry {index} cannot follow 14$"):
            log.append((Entry(index, 6),))
    with pytest.raises(IndexError, match="cannot compact to 15"):
        log.drop_before(16)


@pytest.mark.parametrize("first", range(11, 15))
def test_cutting_either_end_of_a_log_keeps_the_rest(first: int) -> None:
    head, tail, compacted = short_log(), short_log(), short_log()
    head.truncate(first)
    assert (head.last_index, head.last_term) == (first - 1, TERMS[first - 1])
    for keep_from in (first, 5):
        tail.drop_before(keep_from)
    assert (tail.base_index, tail.base_term) == (first - 1, TERMS[first - 1])
    assert head.slice(11, 14) + tail.slice(first, 14) == short_log().slice(11, 14)
    assert head.changes + tail.changes == [12, 13]
    taken = [compacted.compact(RaftSnapshot(index, 1), 99) for index in (first, first, first - 1)]
    assert taken == [True, False, False]
    assert compacted.base_index == first


def test_a_follower_is_probed_then_fed_and_probed_again_after_a_refusal() -> None:
    progress = FollowerProgress("n2", 21, 2)

    def seen() -> tuple[object, ...]:
        return progress.state, progress.match, progress.next, progress.may_send

    assert seen() == (PROBING, 0, 21, True) and not (progress.active or progress.learner)
    progress.sent(22)
    assert not (progress.refused(19, 5) or progress.refused(21, 5)) and seen() == (PROBING, 0, 21, False)
    assert progress.refused(20, 30) and seen() == (PROBING, 0, 20, True)
    assert progress.refused(19, 9) and seen() == (PROBING, 0, 10, True)
    assert progress.accepted(5) and seen() == (REPLICATING, 5, 6, True)
    for last_index in (5, 6, 9):
        progress.sent(last_index)
    assert seen() == (REPLICATING, 5, 10, False)
    assert not (progress.accepted(5) or progress.accepted(4) or progress.refused(5, 0) or progress.refused(4, 0))
    assert progress.accepted(6) and seen() == (REPLICATING, 6, 10, True)
    assert progress.accepted(10) and seen() == (REPLICATING, 10, 11, True) and not progress.inflight
    assert progress.accepted(13) and progress.refused(14, 0) and seen() == (PROBING, 13, 14, True)
    assert progress.refused(13, 0) and not progress.accepted(12) and seen() == (PROBING, 13, 14, True)
    assert not progress.accepted(13) and seen() == (REPLICATING, 13, 14, True)
    progress.begin_snapshot(RaftSnapshot(30, 1))
    assert not progress.refused(13, 0) and seen() == (SNAPSHOTTING, 13, 14, False) and progress.offset == 0
    assert progress.accepted(29) and progress.state == SNAPSHOTTING
    assert progress.accepted(30) and seen() == (REPLICATING, 30, 31, True)


@pytest.mark.parametrize("size", [1, 2, 3, 4, 5])
def test_an_election_is_decided_as_soon_as_the_other_votes_cannot_turn_it(size: int) -> None:
    for votes in product((True, False, None), repeat=size):
        tally = VoteTally((tuple("abcde"[:size]),))
        for member, vote in zip("abcde", votes, strict=False):
            if vote is not None:
                tally.record(member, vote)
        wanted = "won" if 2 * votes.count(True) > size else "lost" if 2 * votes.count(False) >= size else "pending"
        assert (tally.outcome, len(tally.voted(False))) == (wanted, votes.count(False))
    assert VoteTally((("a",), ("a", "b", "c"))).needed == 1


def test_an_update_changes_no_member_and_one_step_needs_no_joint_configuration() -> None:
    conf = ConfState(("a", "b"), ("c",))
    assert conf_after(conf, ConfChange((ConfChangeSingle("update", "a"),))) == conf
    assert (str(ConfChange()), str(ConfChange((ConfChangeSingle("remove", "a"),)))) == ("leave joint", "remove a")
    assert not ConfChange().enters_joint


def test_only_the_next_chunk_of_the_same_snapshot_is_taken() -> None:
    snapshot = RaftSnapshot(5, 2, b"abcde")
    assert [snapshot_message("a", "b", 2, snapshot, 0, size).size_bytes for size in (4, 5, 6)] == [5, 0, 0]
    chunks = [snapshot_message("a", "b", 2, snapshot, offset, 2) for offset in (0, 4, 0, 2, 4)]
    assembler = SnapshotAssembler(chunks[0])
    assert [assembler.add(chunk) for chunk in chunks] == [None] * 4 + [snapshot]
    for other in (RaftSnapshot(4, 2, b"abcde"), RaftSnapshot(5, 3, b"abcde"), RaftSnapshot(5, 2, b"abc")):
        assert not assembler.takes(snapshot_message("a", "b", 2, other, 0, 2))


# ---------------------------------------------------------------------------------------------- the checkers


def entries(first: int, last: int, term: int = 1) -> list[tuple[int, int, object]]:
    return [(index, term, "x") for index in range(first, last + 1)]


def test_the_checkers_follow_a_log_and_count_their_checks() -> None:
    checkers = RaftCheckers()
    checkers.saw_log("a", entries(1, 6))
    checkers.saw_log("a", [], truncate_from=5)
    for first_index in (3, 2):
        checkers.saw_compaction("a", first_index)
    assert checkers.log_of("a") == tuple(entries(3, 4)) and checkers.entry_of("a", 2) is None
    for entry in entries(2, 4):
        checkers.saw_applied("a", entry)
    for _ in range(2):
        checkers.saw_role("a", "leader", 1)
    checkers.saw_log("a", entries(4, 5), truncate_from=5)
    checkers.saw_restart("b", entries(3, 5), first_index=3)
    checkers.saw_role("b", "pre-candidate", 2)
    checkers.saw_log("b", [], truncate_from=5)
    assert checkers.checks == dict(zip(PROPERTIES, (1, 1, 10, 2, 3), strict=True)) and checkers.violations == []


def test_each_violation_is_told_with_its_facts() -> None:
    checkers = RaftCheckers()
    checkers.saw_log("a", entries(1, 3))
    checkers.saw_role("a", "leader", 1)
    checkers.saw_applied("a", (3, 1, "x"))
    checkers.saw_log("a", entries(3, 3, 2))
    checkers.saw_log("a", [], truncate_from=3)
    checkers.saw_log("a", [], truncate_from=1)
    checkers.saw_role("c", "leader", 1)
    checkers.saw_log("b", [(1, 1, "y"), (2, 2, "x"), (3, 2, "x")])
    checkers.saw_role("b", "leader", 2)
    checkers.saw_snapshot("d", 2)
    checkers.saw_role("d", "leader", 3)
    checkers.saw_snapshot("e", 3)
    checkers.saw_role("e", "leader", 4)
    checkers.saw_applied("e", (3, 0, "x"))
    assert [violation.text for violation in checkers.violations] == [
        "a, the leader in term 1, overwrote entry 3",
        "a, the leader in term 1, truncated its log at 3",
        "a, the leader in term 1, truncated its log at 1",
        "a and c were both elected in term 1",
        "the logs disagree at index 1: 'y' of term 1 on b follows an entry from term 0. Another member has "
        "'x' with the same index and term, but it follows an entry from term 0",
        "the logs disagree at index 3: 'x' of term 2 on b follows an entry from term 2. Another member has "
        "'x' with the same index and term, but it follows an entry from term 1",
        "'x' of term 1 was committed at index 3 by term 1, but the leader in term 2 (b) has 'x' of term 2 there",
        "'x' of term 1 was committed at index 3 by term 1, but is missing on d, the leader in term 3",
        "e applied 'x' of term 0 at index 3, but 'x' of term 1 had already been applied at that index",
    ]


def test_the_checkers_remember_only_the_newest_entries() -> None:
    checkers = RaftCheckers(keep=3)
    for entry in entries(1, 9):
        checkers.saw_applied("a", entry)
    checkers.saw_log("a", entries(1, 9))
    assert [bool(checkers.saw_applied("b", (index, 1, "y"))) for index in (7, 6)] == [True, False]
    for index, remembered in ((4, True), (3, False)):
        found = checkers.saw_restart("b", [(index - 1, 1, "x"), (index, 1, "y")], first_index=index - 1)
        assert bool(found) == remembered


def test_a_member_that_restarts_with_an_empty_log_lacks_the_first_entry() -> None:
    checkers = RaftCheckers()
    checkers.saw_applied("a", (1, 1, "x"))
    checkers.saw_restart("b", [])
    assert [violation.kind for violation in checkers.saw_role("b", "leader", 1)] == ["entry-lacking"]
