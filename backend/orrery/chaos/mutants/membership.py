"""Bugs in changes of the membership."""

from __future__ import annotations

from orrery.chaos.mutants.mutant import Mutant, Planted, swap
from orrery.chaos.raft import schedules
from orrery.raft.errors import ConfError
from orrery.raft.leader import Leader
from orrery.raft.membership import ConfChange, conf_after
from orrery.raft.quorum import VoteTally, quorum_index


def learner_counted_in_quorum() -> Planted:
    """A learner's copy counts like a voter's."""

    def replicated_index(self: Leader) -> int:
        self.own.match = self.node.durable_index
        matches = [self.own.match, *(progress.match for progress in self._followers)]
        voters = len(self._halves[0])
        return sorted(matches, reverse=True)[voters // 2]

    return swap(Leader, replicated_index=replicated_index)


def change_while_another_is_pending() -> Planted:
    def change_refusal(self: Leader, change: ConfChange) -> str:
        try:
            conf_after(self.node.conf, change)
        except ConfError as error:
            return f"invalid: {error}"
        return ""

    return swap(Leader, change_refusal=change_refusal)


def joint_commit_without_the_old_majority() -> Planted:
    def replicated_index(self: Leader) -> int:
        self.own.match = self.node.durable_index
        half = self._halves[0]
        return quorum_index([progress.match for progress in half], len(half))

    return swap(Leader, replicated_index=replicated_index)


def joint_election_without_the_old_majority() -> Planted:
    def outcome(self: VoteTally) -> str:
        return self._outcome(self.halves[0])

    return swap(VoteTally, outcome=property(outcome))


MUTANTS = (
    Mutant(learner_counted_in_quorum, "a learner's copy counts towards a majority", schedules.commit_with_a_learner),
    Mutant(change_while_another_is_pending, "a second change begins before the first is applied",
           schedules.two_changes),
    Mutant(joint_commit_without_the_old_majority, "in a joint configuration a majority of the new half commits",
           schedules.joint_commit),
    Mutant(joint_election_without_the_old_majority, "in a joint configuration a majority of the new half elects",
           schedules.joint_election),
)
