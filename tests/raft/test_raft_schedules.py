"""Schedules for the subtle rules of membership changes. They pass with the current code. If the rule that a schedule
tests is removed, a committed entry is lost, and a checker reports it."""

from __future__ import annotations

from collections.abc import Callable

import pytest
from raft_lab import Lab

from orrery.chaos.raft.disk import RaftDisk
from orrery.etcd.raft_checkers import LEADER_COMPLETENESS
from orrery.raft.leader import Leader
from orrery.raft.membership import ChangeKind, ConfChange, ConfState
from orrery.raft.node import Raft
from orrery.raft.outputs import Persist

Patch = pytest.MonkeyPatch


def group(*joining: str) -> Lab:
    """n1 leads n1, n2, n3; others wait to be added."""
    lab = Lab(founded=True)
    lab.elect("n1")
    for name in joining:
        lab.join(name)
    return lab


def exchange(lab: Lab, *names: str) -> None:
    """Deliver n1's messages to these members, and their answers to n1; nothing else."""
    for name in names:
        lab.deliver("n1", name)
        lab.deliver(name, "n1")


def commit_among(lab: Lab, *names: str) -> None:
    """Commit an entry with these members alone."""
    lab.propose("n1", "precious")
    for _ in range(5):
        lab.timeout("n1")
        exchange(lab, *names)
        exchange(lab, *names)
    lab.drop()


def crash_leader_and_elect(lab: Lab, name: str, *voters: str) -> Lab:
    """Crash n1, let `name` run for election among these members, and propose an entry if it wins."""
    lab.crash("n1")
    among = (name, *voters)
    lab.elect(name, among=among)
    if lab.nodes[name].role.name == "leader":
        lab.propose(name, "instead")
        lab.settle(among=among)
    return lab


# ------------------------------------------------------------------------------------- two changes at once


def two_changes_at_once() -> Lab:
    """n1 requests n4 and, before that is applied, n5. If both were allowed, {n1, n4, n5} would be a majority of the
    five before n2 and n3 know of either, while these are a majority of the three."""
    lab = group("n4", "n5")
    lab.change("n1", ("add-voter", "n4"))
    lab.change("n1", ("add-voter", "n5"))
    exchange(lab, "n2", "n3")
    lab.drop()
    commit_among(lab, "n4", "n5")
    return crash_leader_and_elect(lab, "n2", "n3")


def changes_are_not_counted(patch: Patch) -> None:
    patch.setattr(Leader, "change_refusal", lambda self, change: "")


# --------------------------------------------------------------------------- members that have not applied a change yet


def behind_in_applying() -> Lab:
    """n2 and n3 know that n4 was added, but have not applied it, when n5 is added; then they are cut off."""
    lab = group("n4", "n5")
    lab.lag("n2")
    lab.lag("n3")
    lab.change("n1", ("add-voter", "n4"))
    exchange(lab, "n2", "n3")
    lab.change("n1", ("add-voter", "n5"))
    exchange(lab, "n2", "n3")
    lab.drop()
    commit_among(lab, "n4", "n5")
    return crash_leader_and_elect(lab, "n2", "n3")


def behind_after_a_restart() -> Lab:
    """The same, but n2 and n3 restart and apply committed entries: the commit index must be on disk."""
    lab = group("n4", "n5")
    lab.change("n1", ("add-voter", "n4"))
    exchange(lab, "n2", "n3")
    lab.change("n1", ("add-voter", "n5"))
    exchange(lab, "n2", "n3")
    lab.drop()
    commit_among(lab, "n4", "n5")
    for name in ("n2", "n3"):
        lab.crash(name)
        lab.start(name)
    return crash_leader_and_elect(lab, "n2", "n3")


def members_behind_may_campaign(patch: Patch) -> None:
    patch.setattr(Raft, "may_campaign", lambda self: self.conf.votes(self.member))


def commit_index_not_written(patch: Patch) -> None:
    original = RaftDisk.write

    def write(self: RaftDisk, persist: Persist) -> None:
        original(self, Persist(persist.hard, persist.entries, persist.truncate_from, persist.snapshot))

    patch.setattr(RaftDisk, "write", write)


# ------------------------------------------------------------------------------------- joint consensus


def two_members_replaced_at_once() -> Lab:
    """n2 and n3 are replaced by n4 and n5 at once, and do not learn that this was committed."""
    lab = group("n4", "n5")
    added: list[tuple[ChangeKind, str]] = [("add-voter", "n4"), ("add-voter", "n5")]
    lab.change("n1", *added, ("remove", "n2"), ("remove", "n3"))
    exchange(lab, "n2")
    lab.drop()
    commit_among(lab, "n4", "n5")
    return crash_leader_and_elect(lab, "n2", "n3")


def several_changes_in_one_step(patch: Patch) -> None:
    patch.setattr(ConfChange, "enters_joint", False)


def only_the_new_majority_counts(patch: Patch) -> None:
    patch.setattr(ConfState, "halves", property(lambda self: (self.voters,)))


# ------------------------------------------------------------------------------------- learners


def entry_on_learners_only() -> Lab:
    """An entry reaches two learners, but no voter except the leader."""
    lab = group("n4", "n5")
    for learner in ("n4", "n5"):
        lab.change("n1", ("add-learner", learner))
        lab.settle()
        lab.beat("n1")
    commit_among(lab, "n4", "n5")
    return crash_leader_and_elect(lab, "n2", "n3")


def learners_count_as_voters(patch: Patch) -> None:
    patch.setattr(ConfState, "halves", property(lambda self: (self.voters + self.learners,)))
    patch.setattr(ConfState, "votes", lambda self, member: member in self.voters + self.learners)


def learners_count_except_in_elections(patch: Patch) -> None:
    """Learners count, but n2 and n3 still need only the votes of n1, n2 and n3."""
    learners_count_as_voters(patch)
    original = Lab.crash

    def crash(self: Lab, name: str) -> None:
        original(self, name)
        for other in ("n2", "n3"):
            self.nodes[other].conf = ConfState(("n1", "n2", "n3"))

    patch.setattr(Lab, "crash", crash)


SCHEDULES: dict[str, tuple[Callable[[], Lab], Callable[[Patch], None]]] = {
    "a change is let through while another is under way": (two_changes_at_once, changes_are_not_counted),
    "a member stands that has a committed change to apply": (behind_in_applying, members_behind_may_campaign),
    "the commit index is not written with the entries": (behind_after_a_restart, commit_index_not_written),
    "several changes are made without a joint configuration": (
        two_members_replaced_at_once,
        several_changes_in_one_step,
    ),
    "only the new half of a joint configuration counts": (two_members_replaced_at_once, only_the_new_majority_counts),
    "learners count": (entry_on_learners_only, learners_count_except_in_elections),
}


@pytest.mark.parametrize("name", SCHEDULES)
def test_without_its_rule_a_committed_entry_is_lost(name: str, monkeypatch: Patch) -> None:
    schedule, plant = SCHEDULES[name]
    plant(monkeypatch)
    found = [violation.property for violation in schedule().checkers.violations]
    assert found[:1] == [LEADER_COMPLETENESS]


@pytest.mark.parametrize("schedule", [schedule for schedule, _ in SCHEDULES.values()], ids=lambda value: value.__name__)
def test_the_current_code_passes_the_schedule(schedule: Callable[[], Lab]) -> None:
    assert schedule().checkers.violations == []
