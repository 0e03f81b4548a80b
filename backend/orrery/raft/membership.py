"""The members of a group, and how they change (thesis, chapter 4; etcd's package confchange).

An entry of the log with a `ConfChange` changes the configuration. It takes effect when the entry is *applied* (as in
etcd; in the thesis when it is appended). Therefore a member may only start an election after applying every change that
it knows to be committed.

    simple   one voter added, removed, promoted or demoted: old and new majorities overlap, so this is safe (4.1)
    joint    several at once: the group enters a configuration of two halves, `voters` (the new one) and `outgoing`
             (the old one), and needs a majority of *both* for elections, commits and reads, until a second entry (a
             `ConfChange` without changes) leaves it (4.3). With `auto_leave` the leader appends that entry by itself

    Learners receive the log like voters, but do not vote or count. A learner that is still a voter of the outgoing half
    is in `learners_next` until the group leaves the joint configuration.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Literal

from orrery.raft.errors import ConfError

ChangeKind = Literal["add-voter", "add-learner", "remove", "update"]
Transition = Literal["auto", "joint", "explicit"]


@dataclass(frozen=True, slots=True)
class ConfState:
    """The members of a group, each list in the order in which they were added."""

    voters: tuple[str, ...] = ()
    learners: tuple[str, ...] = ()
    outgoing: tuple[str, ...] = ()
    learners_next: tuple[str, ...] = ()
    auto_leave: bool = False

    @property
    def joint(self) -> bool:
        return bool(self.outgoing)

    @property
    def halves(self) -> tuple[tuple[str, ...], ...]:
        """The sets of voters; a quorum needs a majority of each."""
        return (self.voters, self.outgoing) if self.outgoing else (self.voters,)

    @property
    def members(self) -> tuple[str, ...]:
        """All members that receive the log."""
        return tuple(dict.fromkeys(self.voters + self.outgoing + self.learners))

    def votes(self, member: str) -> bool:
        """Whether `member` has a vote, in either half."""
        return member in self.voters or member in self.outgoing

    def __str__(self) -> str:
        """In etcd's notation: (new)&&(old), then the learners."""
        text = "&&".join(f"({' '.join(half)})" for half in self.halves)
        text += f" learners=({' '.join(self.learners)})" if self.learners else ""
        text += f" learners_next=({' '.join(self.learners_next)})" if self.learners_next else ""
        return text + " autoleave" * self.auto_leave


@dataclass(frozen=True, slots=True)
class ConfChangeSingle:
    """One step. "add-voter" also promotes a learner, "add-learner" also demotes a voter, "update" changes nothing here,
    but lets the group agree on the `context`."""

    kind: ChangeKind
    member: str


@dataclass(frozen=True, slots=True)
class ConfChange:
    """The data of an entry that changes the membership; without `changes` it leaves a joint configuration.

    With the `transition` "auto" only several changes at once use a joint configuration; "joint" always does and leaves
    it automatically; "explicit" stays in it until told to leave. `context` belongs to the driver.
    """

    changes: tuple[ConfChangeSingle, ...] = ()
    transition: Transition = "auto"
    context: object = None

    @property
    def leaves(self) -> bool:
        return not self.changes

    @property
    def enters_joint(self) -> bool:
        return self.transition != "auto" or len(self.changes) > 1

    def __str__(self) -> str:
        return ", ".join(f"{change.kind} {change.member}" for change in self.changes) or "leave joint"


def conf_after(conf: ConfState, change: ConfChange) -> ConfState:
    """The configuration after `change`. Raises ConfError if the change is impossible."""
    if change.leaves:
        return _left(conf)
    if conf.joint:
        raise ConfError("the configuration is joint: it must be left before the next change")
    if not change.enters_joint:
        return _stepped(conf, change.changes)
    if not conf.voters:
        raise ConfError("a group without voters cannot become joint")
    entered = replace(conf, outgoing=conf.voters, auto_leave=change.transition != "explicit")
    return _stepped(entered, change.changes)


def _left(conf: ConfState) -> ConfState:
    if not conf.joint:
        raise ConfError("the configuration is not joint: there is nothing to leave")
    return ConfState(conf.voters, _with(conf.learners, *conf.learners_next))


def _stepped(conf: ConfState, changes: tuple[ConfChangeSingle, ...]) -> ConfState:
    for change in changes:
        member = change.member
        if change.kind == "add-voter":
            conf = replace(
                conf,
                voters=_with(conf.voters, member),
                learners=_without(conf.learners, member),
                learners_next=_without(conf.learners_next, member),
            )
        elif change.kind == "add-learner":
            conf = _learner(conf, member)
        elif change.kind == "remove":
            conf = _removed(conf, member)
    if not conf.voters:
        raise ConfError("no voter would be left")
    return conf


def _learner(conf: ConfState, member: str) -> ConfState:
    if member in conf.learners:
        return conf
    conf = _removed(conf, member)
    if member in conf.outgoing:
        return replace(conf, learners_next=_with(conf.learners_next, member))
    return replace(conf, learners=_with(conf.learners, member))


def _removed(conf: ConfState, member: str) -> ConfState:
    return replace(
        conf,
        voters=_without(conf.voters, member),
        learners=_without(conf.learners, member),
        learners_next=_without(conf.learners_next, member),
    )


def _with(members: tuple[str, ...], *more: str) -> tuple[str, ...]:
    return tuple(dict.fromkeys(members + more))


def _without(members: tuple[str, ...], member: str) -> tuple[str, ...]:
    return tuple(other for other in members if other != member)


def bootstrap_changes(members: tuple[str, ...]) -> tuple[ConfChange, ...]:
    """The changes that create a group with these members: the first entries of its log, with term 1 and committed. As
    in etcd, a member that receives the log thereby learns the members."""
    return tuple(ConfChange((ConfChangeSingle("add-voter", member),)) for member in members)
