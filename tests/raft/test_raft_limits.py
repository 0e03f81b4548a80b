"""A member at the limits of its timers, and what it refuses."""

from __future__ import annotations

import pytest
from raft_lab import SECOND, Lab

from orrery.raft.entries import Entry, HardState, RaftSnapshot
from orrery.raft.errors import RaftError
from orrery.raft.log import RaftLog
from orrery.raft.membership import ConfState
from orrery.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    Heartbeat,
    InstallSnapshot,
    InstallSnapshotResponse,
    Proposal,
    ReadIndexRequest,
    TimeoutNow,
    VoteRequest,
    VoteResponse,
)
from orrery.raft.node import Raft
from orrery.raft.outputs import Persist, VoteDecision
from orrery.raft.timing import Limits, RaftTiming


def member(**options: object) -> Raft:
    """n1 of three, started at 3 s with entries 1 to 4 of term 1; its timeouts are the longest ones."""
    log = RaftLog(Entry(index, 1) for index in range(1, 5))
    options = {"hard": HardState(1, ""), "log": log, **options}
    return Raft("n1", ConfState(("n1", "n2", "n3")), between=max, now_ns=3 * SECOND, **options)


def led(**options: object) -> Lab:
    lab = Lab(**options)
    lab.elect("n1")
    return lab


def test_a_member_starts_with_nothing_but_its_role_and_a_timer() -> None:
    node = member(hard=None, log=None)
    assert (node.term, node.vote, node.commit, node.lease_reads, node.size_of("x")) == (0, "", 0, False, 0)
    assert [(each.role, each.deadline_ns) for each in node.take()] == [("follower", 5 * SECOND)]
    assert not (node.transfer("n2", 0) or node.propose("x", 0) or node.read("r", 0))
    assert [member(commit=commit, applied=2).commit for commit in (1, 3, 9)] == [2, 3, 4]
    assert member(applied=4).commit == 4


def test_an_election_starts_exactly_at_the_deadline_and_a_candidate_takes_no_requests() -> None:
    node = member()
    for due_ns in (5 * SECOND, 7 * SECOND):
        node.take()
        node.tick(due_ns - 1)
        assert node.take() == [] and node.role.since_ns == due_ns - 2 * SECOND
        node.tick(due_ns)
        assert VoteRequest("n1", "n2", 2, 4, 1, pre=True) in node.outputs and node.outputs[-1].term == 2
    assert not (node.transfer("n2", 0) or node.propose("x", 0) or node.read("r", 0) or node.role.hears_leader(0))
    node.set_timing(RaftTiming(election_ns=3 * SECOND), 7 * SECOND)
    assert node.deadline_ns == 13 * SECOND


@pytest.mark.parametrize(
    ("message", "resets"),
    [
        (Heartbeat("n2", "n1", 1, 0), True), (AppendEntries("n2", "n1", 1, 9, 1, (), 0), True),
        (InstallSnapshot("n2", "n1", 1, RaftSnapshot(1, 1)), True), (VoteRequest("n2", "n1", 1, 4, 1), True),
        (VoteRequest("n2", "n1", 1, 3, 1), False), (VoteRequest("n2", "n1", 2, 4, 1, pre=True), False),
    ],
)
def test_only_a_leader_or_a_granted_vote_resets_the_timer(message: object, resets: bool) -> None:
    node = member()
    for now_ns in (4 * SECOND, 4 * SECOND + 5):
        node.step(message, now_ns)
        assert node.deadline_ns == (now_ns if resets else 3 * SECOND) + 2 * SECOND


@pytest.mark.parametrize("lease_reads", [False, True])
def test_candidates_are_ignored_for_exactly_an_election_timeout(lease_reads: bool) -> None:
    node = member(lease_reads=lease_reads)
    if not lease_reads:
        node.step(Heartbeat("n2", "n1", 1, 0), 3 * SECOND)
    for now_ns, granted in ((4 * SECOND - 1, False), (4 * SECOND, True)):
        node.take()
        node.step(VoteRequest("n3", "n1", 2, 4, 1), now_ns)
        assert [each.granted for each in node.take() if isinstance(each, VoteDecision)] == [granted]


def test_old_messages_are_refused_with_the_new_term() -> None:
    node = member(hard=HardState(3, ""), commit=2)
    node.take()
    node.step(Heartbeat("n2", "n1", 2, 0), 0)
    node.step(VoteRequest("n2", "n1", 1, 9, 9), 0)
    assert node.take() == [
        AppendEntriesResponse("n1", "n2", 3, False, 0), VoteDecision("n2", 1, False, False, "my term 3 is newer"),
        VoteResponse("n1", "n2", 3, False, False, 2, 1),
    ]


def test_a_repeated_vote_is_not_written_again_and_a_refusal_names_its_reason() -> None:
    node = member()
    for candidate in ("n2", "n2", "n3", "n0"):
        node.step(VoteRequest(candidate, "n1", 1, 4, 1), 0)
    assert [each for each in node.outputs if isinstance(each, Persist)] == [Persist(HardState(1, "n2"))]
    assert [each.reason for each in node.outputs if isinstance(each, VoteDecision)][2:] == ["I voted for n2"] * 2
    node = member()
    node.step(Heartbeat("n2", "n1", 1, 0), 0)
    for pre in (False, True):
        assert node.vote_refusal(VoteRequest("n3", "n1", 1, 4, 1, pre)) == "n2 leads this term"


def test_a_follower_does_not_forward_what_was_forwarded() -> None:
    node = member()
    node.step(Heartbeat("n2", "n1", 1, 0), 0)
    node.take()
    for source in ("n0", "n3"):
        node.step(Proposal(source, "n1", "x"), 0)
        node.step(ReadIndexRequest(source, "n1", "r"), 0)
    assert node.take() == []
    assert node.transfer("n3", 0) and node.propose("x", 0) and node.read("r", 0)


def test_a_member_stops_instead_of_losing_committed_entries() -> None:
    node = member(commit=2)
    for wrong, text in (
        (lambda: node.truncate(2), "conflicts with"), (lambda: node.truncate(1), "conflicts with"),
        (lambda: node.commit_to(5), "has it been lost"), (lambda: node.become_follower(0, "", 0), "would go back"),
        (lambda: node.compact(RaftSnapshot(3, 1), 1), "beyond the commit"), (lambda: node.shorten(2), "still needed"),
        (lambda: node.apply_change(Entry(1, 1), 0), "changes no membership"),
    ):
        with pytest.raises(RaftError, match=text):
            wrong()
    node.truncate(3)
    assert node.durable_index == 2
    node.log.append((Entry(3, 2), Entry(4, 2)))
    for entry, durable_index in ((Entry(3, 1), 2), (Entry(3, 3), 2), (Entry(4, 2), 4), (Entry(3, 2), 4)):
        node.persisted(entry, 0)
        assert node.durable_index == durable_index


def test_a_shortened_log_gets_a_new_snapshot_when_the_old_one_does_not_reach_it() -> None:
    fresh, old = RaftSnapshot(3, 1), RaftSnapshot(2, 1)
    node = member(commit=3, make_snapshot=lambda: fresh)
    assert node.newest_snapshot() is fresh
    node.compact(old, 1)
    for keep_from, snapshot in ((2, old), (3, old), (4, fresh)):
        node.shorten(keep_from)
        assert node.newest_snapshot() is snapshot and node.log.first_index == keep_from
    with pytest.raises(RaftError, match="still needed"):
        node.shorten(5)
    node.step(AppendEntries("n2", "n1", 1, 2, 1, (), 0), 0)
    assert node.take()[-1] == AppendEntriesResponse("n1", "n2", 1, True, 3)
    node.step(AppendEntries("n2", "n1", 1, 3, 9, (), 0), 0)
    assert not node.take()[-1].accepted


def test_a_leader_sends_heartbeats_and_checks_its_quorum_exactly_on_time() -> None:
    lab = led()
    node, elected_ns = lab.nodes["n1"], lab.now
    for due_ns in (elected_ns + SECOND // 10, elected_ns + SECOND // 5):
        node.tick(due_ns - 1)
        assert node.take() == []
        node.tick(due_ns)
        assert node.take() == [Heartbeat("n1", target, 1, 1) for target in ("n2", "n3")]
    for after_ns, role in ((SECOND, "leader"), (2 * SECOND - 1, "leader"), (2 * SECOND, "follower")):
        node.tick(elected_ns + after_ns)
        assert node.role.name == role


def test_a_new_timing_starts_a_new_quorum_check_and_ends_the_lease() -> None:
    lab = led(lease_reads=True)
    lab.beat("n1")
    node, until_ns = lab.nodes["n1"], lab.now + SECOND * 9 // 10
    assert [node.role.holds_lease(until_ns + more_ns) for more_ns in (-1, 0, 1)] == [True, False, False]
    node.set_timing(RaftTiming(election_ns=5 * SECOND), lab.now)
    assert not node.role.holds_lease(lab.now)
    for after_s, role in ((2, "leader"), (5, "leader"), (9, "leader"), (10, "follower")):
        node.tick(lab.now + after_s * SECOND)
        assert node.role.name == role


def test_a_transfer_lasts_exactly_an_election_timeout() -> None:
    lab = led()
    node = lab.nodes["n1"]
    assert lab.transfer("n1", "n2") and lab.transfer("n1", "n2") and lab.wire == [TimeoutNow("n1", "n2", 1)]
    for after_ns, taken in ((SECOND - 1, False), (SECOND, True)):
        node.tick(lab.now + after_ns)
        assert node.propose("x", lab.now) == taken


def test_committing_makes_room_for_exactly_the_limit_of_uncommitted_bytes() -> None:
    lab = led(limits=Limits(max_uncommitted_bytes=5))
    for _ in range(2):
        assert [lab.propose("n1", data) for data in ("abc", "abc", "ab", "a")] == [True, False, True, False]
        lab.settle()


def test_a_leader_ignores_an_answer_for_entries_that_it_never_had() -> None:
    lab = led()
    lab.step(AppendEntriesResponse("n2", "n1", 1, True, 2))
    assert lab.nodes["n1"].role.progress["n2"].match == 1
    lab.beat("n1")
    assert not any("Append" in line for line in lab.transcript[-4:])


def test_a_single_voter_answers_reads_without_its_learner() -> None:
    lab = led(members=1, founded=True)
    lab.join("n2")
    lab.change("n1", ("add-learner", "n2"))
    assert lab.read("n1", "r") and lab.reads == {"r": 3}


def test_entries_of_an_earlier_leader_do_not_count_as_room() -> None:
    lab = Lab(logs={name: [1, 1] for name in ("n1", "n2", "n3")}, limits=Limits(max_uncommitted_bytes=5))
    lab.elect_quietly("n1", voters=("n2",))
    assert lab.propose("n1", "a")
    lab.settle()
    assert [lab.propose("n1", data) for data in ("abcde", "a")] == [True, False]


def test_news_of_the_network_changes_only_a_follower_in_the_state_that_it_is_about() -> None:
    lab = Lab(logs={name: [1, 1] for name in ("n1", "n2", "n3")})
    lab.elect("n1", among=("n1", "n2"))
    node = lab.nodes["n1"]
    for name in ("n2", "n3", "unknown"):
        node.report_snapshot_failure(name)
        node.report_unreachable(name.replace("n2", "n1"))
    node.step(InstallSnapshotResponse("unknown", "n1", 2, 1, 0), lab.now)
    progress = node.role.progress
    assert [(each.state, each.next, each.paused) for each in progress.values()] == [
        ("replicating", 4, False), ("probing", 3, True),
    ]
    progress["n3"].begin_snapshot(RaftSnapshot(3, 2, b"data"))
    node.report_unreachable("n3")
    for index in (2, 4):
        node.step(InstallSnapshotResponse("n3", "n1", 2, index, 2), lab.now)
    assert (progress["n3"].state, progress["n3"].active, node.take()) == ("snapshotting", True, [])
    node.report_snapshot_failure("n3")
    assert (progress["n3"].state, progress["n3"].paused) == ("probing", True)


def test_a_new_leader_whose_followers_never_answer_steps_down_at_its_first_check() -> None:
    lab = Lab()
    lab.elect_quietly("n1", voters=("n2",))
    lab.nodes["n1"].tick(lab.now + SECOND)
    assert lab.leader() == ""


def test_a_change_of_members_ends_the_lease_and_a_transfer_to_a_removed_member() -> None:
    lab = led(founded=True, lease_reads=True)
    lab.beat("n1")
    leader = lab.nodes["n1"].role
    lab.change("n1", ("add-learner", "n4"))
    assert leader.holds_lease(lab.now)
    lab.settle()
    assert not leader.holds_lease(lab.now) and leader.progress["n4"].active
    lab.change("n1", ("remove", "n3"))
    lab.transfer("n1", "n3")
    lab.settle(among=("n1", "n2"))
    assert lab.propose("n1", "x")


def test_a_lagging_transferee_is_only_told_to_campaign_once_it_has_the_whole_log() -> None:
    lab = led()
    for data in "ab":
        lab.propose("n1", data)
    lab.transfer("n1", "n2")
    for index, told in ((2, False), (3, True)):
        lab.drop()
        lab.step(AppendEntriesResponse("n2", "n1", 1, True, index))
        assert (TimeoutNow("n1", "n2", 1) in lab.wire) == told


def test_large_terms_and_indexes_are_compared_by_value() -> None:
    """Python shares only small numbers, and each message from a disk or a network has its own."""
    log = RaftLog((Entry(index, int("1000")) for index in (2001, 2002)), base_index=2000, base_term=999)
    node = member(hard=HardState(int("1000"), ""), log=log)
    node.step(VoteRequest("n2", "n1", int("1000"), int("2002"), int("1000")), 0)
    assert node.take()[-1].granted
    entries = (Entry(int("2002"), int("1000")), Entry(int("2003"), int("1000")))
    node.step(AppendEntries("n2", "n1", int("1000"), int("2001"), int("1000"), entries, 2003), 0)
    assert [each for each in node.take() if isinstance(each, Persist)] == [Persist(None, entries[1:], commit=2003)]
    assert (node.vote, node.commit) == ("n2", 2003)


def test_a_leader_skips_its_own_entries_of_later_terms_than_a_followers_hint() -> None:
    lab = Lab(logs={"n1": [1, 1, 3, 3, 3], "n2": [1, 1, 2, 2, 2]})
    lab.elect_quietly("n1", voters=("n2",))
    lab.deliver("n1", "n2")
    lab.deliver("n2", "n1")
    assert [message.prev_index for message in lab.drop("n1", "n2")] == [2]
