"""Flow control, batches, snapshots in chunks, leadership transfer and leases, as transcripts."""

from __future__ import annotations

import pytest
from raft_lab import SECOND, Lab

from orrery.raft.entries import Entry, RaftSnapshot
from orrery.raft.leader import Leader
from orrery.raft.log import RaftLog
from orrery.raft.messages import AppendEntries, InstallSnapshot
from orrery.raft.progress import PROBING, REPLICATING, SNAPSHOTTING, FollowerProgress
from orrery.raft.timing import Limits

MS = 1_000_000


def leader_of(lab: Lab, name: str = "n1") -> Leader:
    role = lab.nodes[name].role
    assert isinstance(role, Leader)
    return role


# ----------------------------------------------------------------------------------- probing, replicating, flow control


def test_a_leader_probes_a_follower_until_their_logs_match_and_then_pipelines() -> None:
    progress = FollowerProgress("n2", 6)
    assert progress.may_send
    progress.sent(5)
    assert (progress.state, progress.may_send) == (PROBING, False)
    assert progress.refused(5, 3)
    assert (progress.next, progress.may_send) == (4, True)
    progress.sent(5)
    progress.accepted(5)
    assert (progress.state, progress.match, progress.next) == (REPLICATING, 5, 6)
    progress.sent(6)
    progress.sent(8)
    assert (progress.next, progress.may_send, list(progress.inflight)) == (9, True, [6, 8])
    progress.accepted(6)
    assert list(progress.inflight) == [8]
    assert progress.refused(8, 6)
    assert (progress.state, progress.next, list(progress.inflight)) == (PROBING, 7, [])


def test_an_outdated_rejection_is_ignored() -> None:
    progress = FollowerProgress("n2", 6)
    progress.accepted(9)
    assert not progress.refused(4, 2)
    assert progress.state == REPLICATING


def test_a_replicating_leader_does_not_wait_for_answers() -> None:
    lab = Lab()
    lab.elect("n1")
    start = len(lab.transcript)
    for number in range(3):
        lab.propose("n1", number)
    assert lab.lines_since(start, "n1 -> n2") == [
        "n1 -> n2 Append 1, 1 after 1, commit 1",
        "n1 -> n2 Append 1, 1 after 2, commit 1",
        "n1 -> n2 Append 1, 1 after 3, commit 1",
    ]


def test_a_probing_leader_sends_one_append_and_waits() -> None:
    lab = Lab()
    lab.elect_quietly("n1", voters=("n2",))
    start = len(lab.transcript)
    for number in range(3):
        lab.propose("n1", number)
    assert lab.lines_since(start, "n1 -> n2") == []
    lab.settle()
    assert lab.terms("n2") == [1] * 4


def test_entries_proposed_while_probing_are_sent_in_one_message() -> None:
    lab = Lab()
    lab.elect_quietly("n1", voters=("n2",))
    for number in range(3):
        lab.propose("n1", number)
    start = len(lab.transcript)
    lab.deliver("n1", "n2")
    lab.deliver("n2", "n1")
    assert "n1 -> n2 Append 1, 3 after 1, commit 1" in lab.transcript[start:]


def test_the_number_of_appends_in_flight_is_limited() -> None:
    lab = Lab(limits=Limits(max_inflight=2))
    lab.elect("n1")
    start = len(lab.transcript)
    for number in range(6):
        lab.propose("n1", number)
    assert len(lab.lines_since(start, "n1 -> n2")) == 2
    lab.settle()
    assert lab.terms("n2") == [1] * 7


def test_lost_appends_that_fill_the_window_are_detected_by_an_empty_append() -> None:
    lab = Lab(limits=Limits(max_inflight=2))
    lab.elect("n1")
    for number in range(6):
        lab.propose("n1", number)
    lab.drop()
    start = len(lab.transcript)
    lab.beat("n1")
    assert "n1 -> n2 Append 1, 0 after 3, commit 1" in lab.transcript[start:]
    assert "n2 -> n1 Refuse 1, 3 hint 1" in lab.transcript[start:]
    assert lab.terms("n2") == [1] * 7


def test_a_message_stays_within_its_size_limit_unless_one_entry_exceeds_it() -> None:
    lab = Lab(limits=Limits(max_message_bytes=10))
    lab.elect_quietly("n1", voters=("n2",))
    for text in ("aaaa", "bbbb", "cccc", "d" * 50, "e"):
        lab.propose("n1", text)
    start = len(lab.transcript)
    lab.settle()
    lines = [line for line in lab.lines_since(start, "n1 -> n2 Append") if ", 0 after" not in line]
    sent = [line.partition("Append 1, ")[2] for line in lines]
    assert [text.partition(",")[0] for text in sent] == ["2 after 1", "1 after 3", "1 after 4", "1 after 5"]


def test_messages_can_be_limited_to_one_entry() -> None:
    lab = Lab(limits=Limits(max_message_bytes=0))
    lab.elect_quietly("n1", voters=("n2",))
    for number in range(4):
        lab.propose("n1", number)
    lab.settle()
    assert all(line.partition("Append 1, ")[2][0] in "01" for line in lab.lines_since(0, "AppendEntries"))
    assert lab.terms("n3") == [1] * 5


def test_proposals_over_the_uncommitted_limit_are_refused_except_the_first() -> None:
    lab = Lab(limits=Limits(max_uncommitted_bytes=10))
    lab.elect("n1")
    assert lab.propose("n1", "x" * 50)
    assert not lab.propose("n1", "y")
    lab.settle()
    assert lab.propose("n1", "aaaaa")
    assert lab.propose("n1", "bbbbb")
    assert not lab.propose("n1", "c")


def test_an_unreachable_follower_is_probed_again() -> None:
    lab = Lab()
    lab.elect("n1")
    lab.propose("n1", "x")
    lab.drop()
    lab.nodes["n1"].report_unreachable("n2")
    assert leader_of(lab).progress["n2"].state == PROBING
    lab.beat("n1")
    assert lab.terms("n2") == [1, 1]


def test_a_lagging_follower_gets_the_commit_index_with_the_entries() -> None:
    lab = Lab()
    lab.elect("n1", among=("n1", "n2"))
    lab.propose("n1", "x")
    lab.settle(among=("n1", "n2"))
    for _ in range(3):
        lab.beat("n1")
    assert lab.applied["n3"][-1].data == "x"


# ------------------------------------------------------------------------------------- snapshots


def behind(*, chunk_bytes: int = 10) -> Lab:
    """n1 leads; n3 has missed everything, and needs a snapshot of 35 bytes."""
    lab = Lab(limits=Limits(chunk_bytes=chunk_bytes))
    lab.elect("n1", among=("n1", "n2"))
    for number in range(5):
        lab.propose("n1", number)
    lab.settle(among=("n1", "n2"))
    lab.nodes["n1"].compact(RaftSnapshot(5, 1, b"x" * 35, lab.nodes["n1"].conf), keep_from=6)
    return lab


def chunks(lab: Lab, start: int = 0) -> list[str]:
    return [line.partition("bytes ")[2] for line in lab.lines_since(start, "n1 -> n3 Snapshot")]


def test_a_large_snapshot_is_sent_one_acknowledged_chunk_at_a_time() -> None:
    lab = behind()
    for _ in range(3):
        lab.beat("n1")
    assert chunks(lab) == ["0 to 10 of 35", "10 to 20 of 35", "20 to 30 of 35", "30 to 35 of 35"]
    lines = lab.transcript
    assert lines.index("n3 writes snapshot 5") < lines.index("n3 restores 5") < lines.index("n3 -> n1 Accept 1, 5")
    assert lab.disks["n3"].snapshot == RaftSnapshot(5, 1, b"x" * 35, lab.conf)
    assert [entry.index for entry in lab.applied["n3"]] == [6]


def test_a_small_snapshot_is_sent_in_one_message() -> None:
    lab = behind(chunk_bytes=100)
    for _ in range(3):
        lab.beat("n1")
    assert "n1 -> n3 Snapshot 1, 5" in lab.transcript


def half_sent_snapshot() -> Lab:
    """n3 has twenty bytes, and the third chunk is on its way."""
    lab = behind()
    while "20 to 30 of 35" not in chunks(lab):
        if not lab.wire:
            lab.timeout("n1")
        lab.step(lab.wire.pop(0))
    lab.wire = [message for message in lab.wire if isinstance(message, InstallSnapshot)]
    return lab


def test_only_a_lost_chunk_is_sent_again_after_an_election_timeout() -> None:
    lab = half_sent_snapshot()
    lab.drop()
    start = len(lab.transcript)
    lab.beat("n1")
    assert chunks(lab, start) == []
    lab.wait(SECOND)
    lab.beat("n1")
    assert chunks(lab, start) == ["20 to 30 of 35", "30 to 35 of 35"]
    assert "n3 restores 5" in lab.transcript


def test_a_receiver_that_restarted_gets_the_whole_snapshot_again() -> None:
    lab = half_sent_snapshot()
    lab.crash("n3")
    lab.start("n3")
    start = len(lab.transcript)
    lab.settle()
    assert chunks(lab, start) == ["0 to 10 of 35", "10 to 20 of 35", "20 to 30 of 35", "30 to 35 of 35"]
    assert "n3 restores 5" in lab.transcript


def test_a_duplicate_chunk_is_ignored() -> None:
    lab = half_sent_snapshot()
    (chunk,) = lab.drop("n1", "n3")
    for _ in range(2):
        lab.step(chunk)
    lab.settle()
    assert lab.disks["n3"].snapshot == RaftSnapshot(5, 1, b"x" * 35, lab.conf)


def test_chunks_of_two_snapshots_are_not_mixed() -> None:
    lab = half_sent_snapshot()
    lab.drop()
    lab.step(InstallSnapshot("n1", "n3", 1, RaftSnapshot(6, 1, None, lab.conf), 20, b"y" * 10, 35))
    assert lab.transcript[-1] == "n3 -> n1 Snapshot 6: 0 bytes"


def test_a_transfer_continues_with_its_snapshot_when_the_leader_takes_a_newer_one() -> None:
    lab = half_sent_snapshot()
    lab.nodes["n1"].compact(RaftSnapshot(6, 1, b"z" * 35, lab.conf), keep_from=6)
    lab.settle()
    assert "n3 restores 5" in lab.transcript
    assert lab.terms("n3") == [1]


def test_a_snapshot_older_than_the_followers_log_is_ignored() -> None:
    lab = Lab()
    lab.elect("n1")
    lab.propose("n1", "x")
    lab.settle()
    lab.beat("n1")
    start = len(lab.transcript)
    lab.step(InstallSnapshot("n1", "n3", 1, RaftSnapshot(1, 1, "old", lab.conf)))
    lab.step(InstallSnapshot("n1", "n3", 1, RaftSnapshot(1, 1, None, lab.conf), 0, b"old", 99))
    assert lab.transcript[start:] == ["n3 -> n1 Accept 1, 2"] * 2


def test_a_snapshot_that_matches_the_log_only_advances_the_commit_index() -> None:
    """ "If existing log entry has same index and term as snapshot's last included entry, retain log entries" (figure
    13)."""
    lab = Lab(logs={"n3": [1, 1, 1]})
    lab.step(InstallSnapshot("n1", "n3", 1, RaftSnapshot(2, 1, "state", lab.conf)))
    assert lab.transcript[-2:] == ["n3 applies 1, 2", "n3 -> n1 Accept 1, 2"]
    assert lab.terms("n3") == [1, 1, 1]


def test_a_snapshot_includes_the_membership() -> None:
    lab = Lab(founded=True)
    lab.elect("n1")
    for number in range(3):
        lab.propose("n1", number)
    lab.settle()
    lab.nodes["n1"].compact(RaftSnapshot(7, 2, "state", lab.nodes["n1"].conf), keep_from=8)
    lab.join("n4")
    lab.change("n1", ("add-voter", "n4"))
    lab.settle()
    for _ in range(3):
        lab.beat("n1")
    assert "n4 restores 7" in lab.transcript
    assert lab.conf_of("n4") == "(n1 n2 n3 n4)"


def test_a_leader_probes_again_after_a_failed_snapshot() -> None:
    lab = half_sent_snapshot()
    lab.drop()
    lab.nodes["n1"].report_snapshot_failure("n3")
    assert leader_of(lab).progress["n3"].state == PROBING
    for _ in range(2):
        lab.beat("n1")
    assert "n3 restores 5" in lab.transcript


def test_no_entries_are_sent_during_a_snapshot_transfer() -> None:
    lab = half_sent_snapshot()
    assert leader_of(lab).progress["n3"].state == SNAPSHOTTING
    start = len(lab.transcript)
    lab.propose("n1", "x")
    assert lab.lines_since(start, "n1 -> n3") == []
    lab.settle()
    lab.beat("n1")
    assert lab.applied["n3"][-1].data == "x"


def test_an_older_snapshot_of_the_state_does_not_replace_a_newer_one() -> None:
    lab = behind(chunk_bytes=100)
    for _ in range(3):
        lab.beat("n1")
    node = lab.nodes["n3"]
    assert not node.compact(RaftSnapshot(3, 1, "older", lab.conf), keep_from=2)
    assert node.log.snapshot is not None
    assert node.log.snapshot.index == 5


# ------------------------------------------------------------------------------------- leadership transfer


def test_a_lagging_transferee_catches_up_before_the_transfer() -> None:
    """Thesis 3.10: "1. The prior leader stops accepting new client requests. 2. The prior leader fully updates the
    target server's log ... 3. The prior leader sends a TimeoutNow request"."""
    lab = Lab()
    lab.elect("n1")
    lab.propose("n1", "x")
    lab.drop()
    assert lab.transfer("n1", "n3")
    assert not lab.propose("n1", "y")
    assert not lab.lines_since(0, "TimeoutNow")
    lab.beat("n1")
    assert lab.leader() == "n3"
    lab.beat("n3")
    assert [entry.data for entry in lab.applied["n2"]] == [None, "x", None]


def test_a_transfer_skips_the_pre_vote_and_the_check_for_a_live_leader() -> None:
    lab = Lab()
    lab.elect("n1")
    start = len(lab.transcript)
    lab.transfer("n1", "n2")
    lab.settle()
    assert not lab.lines_since(start, "Pre", "I still hear")
    assert "n2 is leader of 2" in lab.transcript[start:]


def test_a_transfer_is_abandoned_after_an_election_timeout() -> None:
    lab = Lab()
    lab.elect("n1")
    lab.crash("n3")
    lab.transfer("n1", "n3")
    assert not lab.propose("n1", "x")
    for _ in range(11):
        lab.beat("n1")
    assert lab.leader() == "n1"
    assert lab.propose("n1", "x")


def test_a_second_transfer_request_replaces_the_first() -> None:
    lab = Lab()
    lab.elect("n1")
    lab.crash("n3")
    lab.transfer("n1", "n3")
    lab.transfer("n1", "n2")
    lab.settle()
    assert lab.leader() == "n2"


def test_a_follower_forwards_a_transfer_request_to_the_leader() -> None:
    lab = Lab()
    lab.elect("n1")
    assert lab.transfer("n2", "n2")
    assert lab.transcript[-1] == "n2 -> n1 Transfer to n2"
    lab.settle()
    assert lab.leader() == "n2"


def test_leadership_cannot_be_transferred_to_a_non_member_or_to_the_leader() -> None:
    lab = Lab()
    assert not lab.transfer("n1", "n2")  # there is no leader
    lab.elect("n1")
    assert not lab.transfer("n1", "n9")
    assert not lab.transfer("n1", "n1")
    assert lab.propose("n1", "x")


# ------------------------------------------------------------------------------------- leases


def leased() -> Lab:
    lab = Lab(lease_reads=True)
    lab.elect("n1")
    lab.beat("n1")
    return lab


def test_a_lease_read_needs_no_round_of_heartbeats() -> None:
    lab = leased()
    start = len(lab.transcript)
    lab.read("n1", "r1")
    assert lab.transcript[start:] == ["n1 may read r1 at 1"]


def test_after_the_lease_ends_reads_need_a_round_of_heartbeats_again() -> None:
    lab = leased()
    lab.wait(901 * MS)
    start = len(lab.transcript)
    lab.read("n1", "r1")
    assert lab.lines_since(start, "may read") == []
    lab.settle()
    assert lab.lines_since(start, "may read") == ["n1 may read r1 at 1"]


def test_a_leader_gives_up_its_lease_when_it_transfers_leadership() -> None:
    """The election that it requests does not wait for the lease to end."""
    lab = leased()
    lab.transfer("n1", "n2")
    start = len(lab.transcript)
    lab.read("n1", "r1")
    assert lab.lines_since(start, "may read") == []


def test_a_restarted_member_refuses_votes_until_an_earlier_lease_must_have_ended() -> None:
    lab = leased()
    lab.crash("n2")
    lab.start("n2")
    lab.wait(500 * MS)
    lab.step(AppendEntries("n1", "n3", 1, 1, 1, (), 1))  # an append to another member makes no difference
    lab.nodes["n3"].campaign(lab.now, pre=True)
    lab._carry_out("n3")
    start = len(lab.transcript)
    lab.deliver("n3", "n2")
    assert lab.transcript[start:] == [
        "n2 refuses n3 pre-vote 2: a lease may count on me from before I started",
    ]


@pytest.mark.parametrize("member", ["n1", "n2"])
def test_a_new_leader_serves_no_lease_reads_before_its_first_commit(member: str) -> None:
    lab = Lab(logs={name: [1] for name in ("n1", "n2", "n3")}, lease_reads=True)
    lab.wait(2 * SECOND)
    lab.elect_quietly("n1", voters=("n2",))
    lab.read(member, "r1")
    assert lab.reads == {}


# ------------------------------------------------------------------------------------------------ the log itself


def test_a_truncated_log_ends_with_the_entry_before_the_cut() -> None:
    log = RaftLog([Entry(4, 1), Entry(5, 2), Entry(6, 3)], base_index=3, base_term=1)
    log.truncate(6)
    assert (log.last_index, log.last_term, log.term_at(5), log.term_at(6)) == (5, 2, 2, None)
    log.truncate(4)
    assert (log.last_index, log.last_term, log.term_at(3), log.term_at(2)) == (3, 1, 1, None)
