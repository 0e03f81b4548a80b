"""The expected membership, calculated from the applied entries independently of the code under test."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from orrery.raft.membership import ConfChange


@dataclass(frozen=True, slots=True)
class ExpectedMembership:
    """The voters, the old voters while the configuration is joint, and the learners."""

    voters: tuple[str, ...]
    outgoing: tuple[str, ...] = ()
    learners: tuple[str, ...] = ()

    @property
    def members(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys(self.voters + self.outgoing + self.learners))

    def after(self, change: ConfChange) -> ExpectedMembership:
        if not change.changes:
            kept = [name for name in self.outgoing if name in self.learners and name not in self.voters]
            return ExpectedMembership(self.voters, (), tuple(dict.fromkeys((*self.learners, *kept))))
        voters, learners = list(self.voters), list(self.learners)
        for step in change.changes:
            for names in (voters, learners):
                if step.kind != "update" and step.member in names:
                    names.remove(step.member)
            if step.kind == "add-voter":
                voters.append(step.member)
            elif step.kind == "add-learner":
                learners.append(step.member)
        outgoing = self.voters if len(change.changes) > 1 or change.transition != "auto" else ()
        return ExpectedMembership(tuple(voters), outgoing, tuple(learners))

    def is_quorum(self, members: Sequence[str]) -> bool:
        """Whether these are a majority of each half."""
        return _most(self.voters, members) and (not self.outgoing or _most(self.outgoing, members))


def _most(half: tuple[str, ...], members: Sequence[str]) -> bool:
    return 2 * len([name for name in half if name in members]) > len(half)
