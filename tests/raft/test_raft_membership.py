"""Membership changes: configurations, chapter 4 of the Raft thesis as transcripts, and what its rules prevent."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st
from raft_lab import SECOND, Lab

from orrery.raft.entries import Entry
from orrery.raft.errors import ConfError, RaftError
from orrery.raft.membership import (
    ChangeKind,
    ConfChange,
    ConfChangeSingle,
    ConfState,
    Transition,
    bootstrap_changes,
    conf_after,
)
from orrery.raft.messages import VoteRequest
from orrery.raft.node import Raft
from orrery.raft.quorum import VoteTally, majority, quorum_index, reached

# ------------------------------------------------------------------------------------- configurations


def conf(text: str) -> ConfState:
    """ "a b c" are voters; "a b && c d" a joint configuration; learners come after "|", future learners after "||"."""
    text, _, later = text.partition("||")
    text, _, learners = text.partition("|")
    voters, _, outgoing = text.partition("&&")
    return ConfState(*(tuple(part.split()) for part in (voters, learners, outgoing, later)))


SIMPLE: list[tuple[str, ChangeKind, str, str]] = [
    ("a b c", "add-voter", "d", "a b c d"),
    ("a b c", "add-voter", "c", "a b c"),
    ("a b c", "add-learner", "d", "a b c | d"),
    ("a b c | d", "add-voter", "d", "a b c d"),
    ("a b c | d", "add-learner", "d", "a b c | d"),
    ("a b c | d", "remove", "d", "a b c"),
    ("a b c", "add-learner", "c", "a b | c"),
    ("a b c", "remove", "a", "b c"),
    ("a b c", "remove", "x", "a b c"),
    ("a b c", "update", "a", "a b c"),
    ("", "add-voter", "a", "a"),
]


@pytest.mark.parametrize(("before", "kind", "member", "after"), SIMPLE)
def test_a_single_change_gives_the_next_configuration(
    before: str, kind: ChangeKind, member: str, after: str
) -> None:
    assert conf_after(conf(before), ConfChange((ConfChangeSingle(kind, member),))) == conf(after)


JOINT: list[tuple[str, list[tuple[ChangeKind, str]], str, str]] = [
    ("a b c", [("add-voter", "d"), ("remove", "c")], "a b d && a b c", "a b d"),
    ("a b c", [("remove", "a"), ("remove", "b")], "c && a b c", "c"),
    ("a b c", [("add-learner", "c"), ("add-voter", "d")], "a b d && a b c || c", "a b d | c"),
    ("a b c | d", [("add-voter", "d"), ("add-learner", "e")], "a b c d && a b c | e", "a b c d | e"),
    ("a b c", [("add-learner", "c"), ("add-voter", "c")], "a b c && a b c", "a b c"),
    ("a b c", [("add-learner", "c"), ("remove", "c")], "a b && a b c", "a b"),
]


@pytest.mark.parametrize(("before", "changes", "within", "after"), JOINT)
def test_several_changes_use_a_joint_configuration(
    before: str, changes: list[tuple[ChangeKind, str]], within: str, after: str
) -> None:
    entered = conf_after(conf(before), ConfChange(tuple(ConfChangeSingle(*change) for change in changes)))
    assert entered.auto_leave
    assert str(entered) == f"{conf(within)} autoleave"
    assert conf_after(entered, ConfChange()) == conf(after)


@pytest.mark.parametrize(
    ("before", "change", "words"),
    [
        ("a b", ConfChange(), "not joint"),
        ("a b && a c", ConfChange((ConfChangeSingle("add-voter", "d"),)), "is joint"),
        ("a", ConfChange((ConfChangeSingle("remove", "a"),)), "no voter"),
        ("a", ConfChange((ConfChangeSingle("add-learner", "a"),)), "no voter"),
        ("", ConfChange((ConfChangeSingle("add-voter", "a"), ConfChangeSingle("add-voter", "b"))), "without voters"),
    ],
)
def test_invalid_changes_are_refused(before: str, change: ConfChange, words: str) -> None:
    with pytest.raises(ConfError, match=words):
        conf_after(conf(before), change)


@pytest.mark.parametrize(("transition", "joint", "leaves"), [("auto", False, False), ("joint", True, True),
                                                             ("explicit", True, False)])
def test_a_single_change_can_use_a_joint_configuration(transition: Transition, joint: bool, leaves: bool) -> None:
    after = conf_after(conf("a b c"), ConfChange((ConfChangeSingle("add-voter", "d"),), transition))
    assert (after.joint, after.auto_leave) == (joint, leaves)


def test_the_first_changes_build_a_group_from_an_empty_configuration() -> None:
    made = ConfState()
    for change in bootstrap_changes(("a", "b", "c")):
        made = conf_after(made, change)
    assert made == conf("a b c")


NAMES = st.sampled_from("abcdef")
CHANGES = st.builds(ConfChangeSingle, st.sampled_from(("add-voter", "add-learner", "remove", "update")), NAMES)
CONF_CHANGES = st.builds(
    ConfChange, st.lists(CHANGES, max_size=4).map(tuple), st.sampled_from(("auto", "joint", "explicit"))
)


@given(st.lists(CONF_CHANGES, max_size=12))
def test_no_member_is_both_voter_and_learner_and_single_changes_move_one_voter(
    changes: list[ConfChange],
) -> None:
    before = ConfState(("a", "b", "c"))
    for change in changes:
        try:
            after = conf_after(before, change)
        except ConfError:
            continue
        assert after.voters
        assert not set(after.voters + after.outgoing) & set(after.learners)
        assert set(after.learners_next) <= set(after.outgoing)
        assert not set(after.learners_next) & set(after.voters)
        assert after.joint or not (after.auto_leave or after.learners_next)
        if not before.joint and not after.joint:
            assert len(set(before.voters) ^ set(after.voters)) <= 1
        if before.joint:
            assert after.voters == before.voters
        elif after.joint:
            assert after.outgoing == before.voters
        before = after


# ------------------------------------------------------------------------------------- quorums


def test_a_majority_is_more_than_half() -> None:
    assert [majority(size) for size in range(1, 8)] == [1, 2, 2, 3, 3, 4, 4]
    assert [quorum_index(matches, len(matches)) for matches in ([5], [5, 3], [5, 3, 1], [5, 4, 3, 1])] == [5, 3, 3, 3]


@pytest.mark.parametrize(
    ("before", "yes", "no", "outcome"),
    [
        ("a b c", "a b", "", "won"),
        ("a b c", "a", "b c", "lost"),
        ("a b c", "a", "b", "pending"),
        ("a b c d", "a b", "c d", "lost"),
        ("a b d && a b c", "a b", "", "won"),
        ("d e f && a b c", "d e", "", "pending"),
        ("d e f && a b c", "d e", "b c", "lost"),
        ("d e f && a b c", "d e a b", "f c", "won"),
        ("a b c | x", "a x", "", "pending"),
    ],
)
def test_votes_are_counted_in_each_half_and_without_learners(
    before: str, yes: str, no: str, outcome: str
) -> None:
    tally = VoteTally(conf(before).halves)
    for member in yes.split():
        tally.record(member, True)
    for member in no.split():
        tally.record(member, False)
    assert tally.outcome == outcome
    assert reached(conf(before).halves, dict.fromkeys(yes.split())) == (outcome == "won")


# ------------------------------------------------------------------------------------- single changes


def lab_with_four(*, learner: bool = False) -> Lab:
    """n1 leads n1, n2, n3; n4 has been added and has caught up."""
    lab = Lab(founded=True)
    lab.elect("n1")
    lab.join("n4")
    assert lab.change("n1", ("add-learner" if learner else "add-voter", "n4"))
    lab.settle()
    for _ in range(3):
        lab.beat("n1")
    return lab


def test_an_added_server_gets_the_whole_log() -> None:
    lab = lab_with_four()
    assert [lab.conf_of(name) for name in lab.names] == ["(n1 n2 n3 n4)"] * 4
    assert lab.terms("n4") == lab.terms("n1")


def test_a_change_takes_effect_when_it_is_applied() -> None:
    lab = Lab(founded=True)
    lab.elect("n1")
    lab.change("n1", ("add-voter", "n4"))
    assert lab.conf_of("n1") == "(n1 n2 n3)"
    lab.deliver("n1", "n2")
    assert lab.conf_of("n2") == "(n1 n2 n3)"
    lab.deliver("n2", "n1")
    assert lab.conf_of("n1") == "(n1 n2 n3 n4)"
    assert lab.conf_of("n2") == "(n1 n2 n3)"
    lab.settle()
    assert lab.conf_of("n2") == "(n1 n2 n3 n4)"


def test_a_second_change_waits_until_the_first_is_applied() -> None:
    """Thesis 4.1: one change is complete before the next begins."""
    lab = Lab(founded=True)
    lab.elect("n1")
    assert lab.change("n1", ("add-voter", "n4"))
    refusal = lab.nodes["n1"].change_refusal(ConfChange((ConfChangeSingle("add-voter", "n5"),)))
    assert refusal.startswith("pending")
    assert not lab.change("n1", ("add-voter", "n5"))
    lab.settle()
    assert lab.change("n1", ("add-voter", "n5"))


def test_a_follower_forwards_a_change_to_the_leader() -> None:
    lab = Lab(founded=True)
    lab.elect("n1")
    lab.change("n2", ("add-learner", "n4"))
    lab.settle()
    assert lab.conf_of("n1") == "(n1 n2 n3) learners=(n4)"


def test_a_vetoed_change_has_no_effect_and_does_not_block_the_next() -> None:
    lab = Lab()
    lab.elect("n1")
    node = lab.nodes["n1"]
    entry = Entry(9, 1, ConfChange((ConfChangeSingle("add-voter", "n4"),)))
    assert node.apply_change(entry, lab.now, veto=True) == ConfState(("n1", "n2", "n3"))
    assert node.change_refusal(ConfChange((ConfChangeSingle("add-voter", "n4"),))) == ""


def test_a_new_leader_refuses_changes_until_it_commits_in_its_own_term() -> None:
    """The bug in the thesis' single-server changes that was found in July 2015, and its fix: no new configuration
    before an entry of the leader's own term is committed."""
    lab = Lab(founded=True)
    lab.elect_quietly("n1", voters=("n2",))
    assert not lab.change("n1", ("add-voter", "n4"))
    assert lab.nodes["n1"].change_refusal(ConfChange((ConfChangeSingle("add-voter", "n4"),))).startswith("new-term")
    lab.settle()
    assert lab.change("n1", ("add-voter", "n4"))


def test_a_removed_leader_steps_down_once_its_removal_is_committed() -> None:
    """Thesis 4.2.2. Here the leader counts itself until then, because the change takes effect when it is applied."""
    lab = Lab(founded=True)
    lab.elect("n1")
    start = len(lab.transcript)
    lab.change("n1", ("remove", "n1"))
    assert lab.leader() == "n1"
    lab.settle()
    assert "n1 is follower of 2" in lab.transcript[start:]
    assert [lab.conf_of(name) for name in ("n1", "n2", "n3")] == ["(n2 n3)"] * 3
    lab.elect("n2", among=("n2", "n3"))
    lab.propose("n2", "x")
    lab.settle()
    assert lab.applied["n3"][-1].data == "x"


def test_removing_a_silent_member_lets_the_rest_commit() -> None:
    """A smaller group has a smaller majority: entries that waited for the larger one are committed with the change."""
    lab = lab_with_four()
    lab.crash("n3")
    lab.crash("n4")
    lab.propose("n1", "x")
    lab.settle()
    assert lab.applied["n1"][-1].data != "x"  # two of four are not a majority
    lab.start("n3")
    lab.beat("n1")
    assert lab.applied["n1"][-1].data == "x"
    lab.change("n1", ("remove", "n4"))
    lab.settle()
    lab.crash("n3")
    lab.propose("n1", "y")
    lab.settle()
    assert lab.applied["n1"][-1].data == "y"  # two of three are


def test_a_removed_voter_tells_a_candidate_that_its_removal_is_committed() -> None:
    """Otherwise a group could get stuck: a member that has applied the change no longer starts elections, but has the
    longer log."""
    lab = Lab(members=2, founded=True)
    lab.elect("n1")
    lab.change("n1", ("remove", "n1"))
    lab.deliver("n1", "n2")
    lab.propose("n1", "too late")
    lab.drop("n1", "n2")
    lab.deliver("n2", "n1")
    lab.drop()
    assert lab.conf_of("n1") == "(n2)"
    assert lab.conf_of("n2") == "(n1 n2)"
    start = len(lab.transcript)
    lab.elect("n2")
    assert "n1 refuses n2 pre-vote 3: its log ends at 4 of term 2, mine at 5 of term 2" in lab.transcript[start:]
    assert "n2 applies 4" in lab.transcript[start:]
    assert lab.leader() == "n2"


# ------------------------------------------------------------------------------------- disruption


def test_a_removed_server_that_missed_its_removal_cannot_disrupt_the_group() -> None:
    """Thesis 4.2.3: servers that are not in C_new "will not receive heartbeats, so they will time out and start new
    elections". Pre-vote does not prevent this while its log is up to date, but members that hear their leader
    refuse."""
    lab = lab_with_four()
    lab.change("n1", ("remove", "n4"))
    lab.deliver("n1", "n2")
    lab.deliver("n2", "n1")
    lab.deliver("n1", "n3")
    lab.deliver("n3", "n1")
    lab.drop("n1", "n4")  # n4 has the entry, but does not know that it is committed
    lab.settle()
    assert lab.conf_of("n1") == "(n1 n2 n3)"
    assert lab.conf_of("n4") == "(n1 n2 n3 n4)"
    start = len(lab.transcript)
    for _ in range(5):
        lab.beat("n1")
        lab.timeout("n4")
        lab.settle()
        lab.beat("n1")
    assert lab.leader() == "n1"
    assert lab.nodes["n4"].role.name == "pre-candidate"
    assert [node.term for node in lab.nodes.values()] == [lab.nodes["n1"].term] * 4
    assert not lab.lines_since(start, "grants n4")
    assert "n2 refuses n4 pre-vote 3: I still hear n1" in lab.transcript[start:]


def test_a_vote_request_of_an_unknown_server_does_not_raise_the_term() -> None:
    lab = lab_with_four()
    lab.step(VoteRequest("n9", "n2", 99, 99, 99))
    assert lab.nodes["n2"].term == 2
    lab.beat("n1")
    assert lab.leader() == "n1"


def test_a_server_outside_the_configuration_does_not_campaign() -> None:
    lab = Lab(founded=True)
    lab.join("n4")
    start = len(lab.transcript)
    for _ in range(3):
        lab.timeout("n4")
    assert lab.transcript[start:] == []
    lab.elect("n1")
    lab.change("n1", ("remove", "n3"))
    lab.settle()
    start = len(lab.transcript)
    lab.timeout("n3")
    assert lab.transcript[start:] == []


def test_late_responses_of_a_removed_member_are_ignored() -> None:
    lab = lab_with_four()
    lab.timeout("n1")
    late = lab.drop("n1", "n4")
    lab.settle()
    lab.change("n1", ("remove", "n4"))
    lab.settle()
    for message in late:
        lab.step(message)
    lab.settle()
    assert sorted(lab.nodes["n1"].role.progress) == ["n2", "n3"]  # type: ignore[union-attr]


def test_a_member_applies_a_committed_change_before_it_campaigns() -> None:
    """As in etcd: a majority of the previous configuration may be a minority of the current one."""
    lab = Lab(founded=True)
    lab.elect("n1")
    lab.change("n1", ("add-voter", "n4"))
    lab.settle()
    lab.lag("n2")
    lab.change("n1", ("add-voter", "n5"))
    lab.settle()
    start = len(lab.transcript)
    lab.timeout("n2")
    assert lab.transcript[start:] == []
    lab.catch_up("n2")
    lab.timeout("n2")
    assert lab.nodes["n2"].role.name == "pre-candidate"


def test_the_commit_index_is_persisted_with_the_entries_it_arrived_with() -> None:
    """Otherwise a restarted member would not know that a change is committed, and could start an election among the
    previous members."""
    lab = lab_with_four()
    lab.join("n5")
    lab.change("n1", ("add-voter", "n5"))
    lab.deliver("n1", "n2")  # the entry for n5, and the information that the one for n4 is committed
    lab.crash("n2")
    lab.start("n2")
    assert lab.conf_of("n2") == "(n1 n2 n3 n4)"


def test_a_state_machine_ahead_of_the_log_is_refused() -> None:
    lab = Lab(logs={"n1": [1, 1]})
    with pytest.raises(RaftError, match="entry 3 is applied, but the log ends at 2"):
        Raft("n1", lab.conf, between=max, now_ns=0, log=lab.disks["n1"].log(), applied=3)


# ------------------------------------------------------------------------------------- learners


def test_a_learner_replicates_but_does_not_count_toward_the_quorum() -> None:
    """Thesis 4.2.1: a new server "joins the cluster as a non-voting member"."""
    lab = lab_with_four(learner=True)
    lab.propose("n1", "x")
    lab.deliver("n1", "n4")
    lab.deliver("n4", "n1")
    assert lab.terms("n4") == lab.terms("n1")
    assert lab.applied["n1"][-1].data != "x"
    lab.settle()
    assert lab.applied["n4"][-1].data == "x"


def test_a_learner_cannot_campaign_or_receive_leadership() -> None:
    lab = lab_with_four(learner=True)
    assert not lab.transfer("n1", "n4")
    start = len(lab.transcript)
    lab.timeout("n4")
    assert lab.transcript[start:] == []


def test_a_learner_votes_when_asked_because_it_may_have_been_promoted() -> None:
    lab = lab_with_four(learner=True)
    lab.change("n1", ("add-voter", "n4"))
    lab.deliver("n1", "n2")
    lab.deliver("n2", "n1")
    lab.deliver("n1", "n2")  # n1 and n2 know that n4 is a voter now, n4 does not
    lab.drop()
    lab.crash("n1")
    assert lab.conf_of("n4") == "(n1 n2 n3) learners=(n4)"
    lab.deliver("n2", "n4")
    lab.now += 3 * SECOND
    lab.timeout("n2")
    lab.settle(among=("n2", "n3", "n4"))
    if lab.leader() != "n2":
        lab.elect("n2", among=("n2", "n3", "n4"))
    assert lab.leader() == "n2"
    assert lab.lines_since(0, "n4 grants n2 vote")


def test_a_promoted_learner_counts_toward_the_quorum() -> None:
    lab = lab_with_four(learner=True)
    lab.change("n1", ("add-voter", "n4"))
    lab.settle()
    lab.crash("n3")
    lab.propose("n1", "x")
    lab.deliver("n1", "n2")
    lab.deliver("n2", "n1")
    assert lab.applied["n1"][-1].data != "x"  # two of four
    lab.deliver("n1", "n4")
    lab.deliver("n4", "n1")
    assert lab.applied["n1"][-1].data == "x"


def test_a_learner_promoted_too_early_blocks_commits() -> None:
    """Why etcd requires that a learner is in sync first (thesis 4.2.1: "availability gaps"): with one member of three
    down, two of four are not a majority until the new member has the whole log."""
    lab = Lab(founded=True)
    lab.elect("n1")
    for number in range(20):
        lab.propose("n1", number)
    lab.settle()
    lab.join("n4")
    lab.change("n1", ("add-learner", "n4"))
    lab.settle(among=("n1", "n2", "n3"))
    lab.change("n1", ("add-voter", "n4"))
    lab.settle(among=("n1", "n2", "n3"))
    lab.crash("n3")
    lab.propose("n1", "x")
    lab.settle(among=("n1", "n2"))
    assert lab.applied["n1"][-1].data != "x"
    for _ in range(4):
        lab.beat("n1")
    assert lab.applied["n1"][-1].data == "x"


# ------------------------------------------------------------------------------------- joint consensus


def lab_in_joint_change() -> Lab:
    """n1 leads n1, n2, n3 with n4 and n5 waiting, and has just been asked to change to {n1, n4, n5}."""
    lab = Lab(founded=True)
    lab.elect("n1")
    for name in ("n4", "n5"):
        lab.join(name)
    changes: list[tuple[ChangeKind, str]] = [("add-voter", "n4"), ("add-voter", "n5")]
    assert lab.change("n1", *changes, ("remove", "n2"), ("remove", "n3"))
    return lab


def test_a_joint_configuration_is_entered_and_left_automatically() -> None:
    lab = lab_in_joint_change()
    start = len(lab.transcript)
    lab.deliver("n1", "n2")
    lab.deliver("n2", "n1")
    assert lab.conf_of("n1") == "(n1 n4 n5)&&(n1 n2 n3) autoleave"
    assert "n1 writes entry 6 of 2" in lab.transcript[start:]  # the entry that leaves the joint configuration
    lab.settle()
    for _ in range(4):
        lab.beat("n1")
    assert [lab.conf_of(name) for name in ("n1", "n4", "n5")] == ["(n1 n4 n5)"] * 3
    assert not lab.checkers.violations


def test_while_joint_an_entry_needs_a_majority_of_both_halves() -> None:
    """Section 6: "Agreement (for elections and entry commitment) requires separate majorities from both the old and new
    configurations"."""
    lab = lab_in_joint_change()
    lab.settle(among=("n1", "n2", "n3"))
    before = lab.nodes["n1"].commit
    lab.propose("n1", "x")
    lab.settle(among=("n1", "n2", "n3"))
    lab.beat("n1", among=("n1", "n2", "n3"))
    assert lab.nodes["n1"].commit == before  # all of the old half, one of the new half
    for _ in range(4):
        lab.beat("n1", among=("n1", "n4", "n5"))
    assert lab.nodes["n1"].commit > before
    assert lab.conf_of("n1") == "(n1 n4 n5)"


def test_while_joint_a_candidate_needs_a_majority_of_both_halves() -> None:
    lab = lab_in_joint_change()
    for voter in ("n2", "n3"):
        lab.deliver("n1", voter)
        lab.deliver(voter, "n1")
    lab.deliver("n1", "n2")  # n2 knows that the group is joint
    lab.drop()
    lab.crash("n1")
    assert lab.nodes["n2"].conf.joint
    for _ in range(3):
        lab.elect("n2", among=("n2", "n3"))
    assert lab.nodes["n2"].role.name == "pre-candidate"  # two of (n1 n2 n3), none of (n1 n4 n5)
    start = len(lab.transcript)
    lab.elect("n2", among=("n2", "n3", "n4", "n5"))
    assert "n2 is leader of 3" in lab.transcript[start:]


def test_while_joint_a_leader_must_hear_from_a_majority_of_both_halves() -> None:
    lab = lab_in_joint_change()
    lab.settle(among=("n1", "n2", "n3"))
    for _ in range(25):
        lab.beat("n1", among=("n1", "n2", "n3"))
    assert lab.nodes["n1"].role.name != "leader"


def test_a_leader_that_is_replaced_leads_until_the_joint_configuration_ends() -> None:
    """Thesis 4.3 with 4.2.2."""
    lab = Lab(founded=True)
    lab.elect("n1")
    lab.join("n4")
    lab.change("n1", ("add-voter", "n4"), ("remove", "n1"))
    for _ in range(2):
        lab.deliver("n1", "n2")
        lab.deliver("n2", "n1")
    assert lab.conf_of("n1") == "(n2 n3 n4)&&(n1 n2 n3) autoleave"
    assert lab.leader() == "n1"
    lab.settle()
    for _ in range(3):
        if lab.leader() == "n1":
            lab.beat("n1")
    assert lab.conf_of("n1") == "(n2 n3 n4)"
    assert lab.nodes["n1"].role.name == "follower"
    lab.elect("n2", among=("n2", "n3", "n4"))
    assert lab.leader() == "n2"


def test_a_new_leader_completes_an_unfinished_joint_change() -> None:
    lab = lab_in_joint_change()
    lab.deliver("n1", "n2")
    lab.deliver("n2", "n1")
    lab.deliver("n1", "n2")
    lab.drop()  # the entry that leaves it reached n2 at most
    lab.crash("n1")
    others = ("n2", "n3", "n4", "n5")
    for _ in range(3):
        lab.elect("n2", among=others)
        lab.beat("n2", among=others)
    for _ in range(3):
        if lab.nodes["n2"].role.name == "leader":
            lab.beat("n2", among=others)
    assert lab.conf_of("n4") == "(n1 n4 n5)"
    assert lab.nodes["n2"].role.name == "follower"  # it has left the joint configuration itself


def test_an_explicit_joint_configuration_lasts_until_a_request_to_leave_it() -> None:
    lab = lab_with_four()
    lab.change("n1", ("remove", "n4"), transition="explicit")
    lab.settle()
    lab.beat("n1")
    assert lab.conf_of("n1") == "(n1 n2 n3)&&(n1 n2 n3 n4)"
    assert not lab.change("n1", ("add-voter", "n5"))
    assert lab.change("n1")
    lab.settle()
    assert lab.conf_of("n1") == "(n1 n2 n3)"
