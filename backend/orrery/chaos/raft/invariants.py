"""What must hold in a group of members: Raft's five properties, and the rules for its driver.

    ElectionSafety ... StateMachineSafety    the paper's figure 3 (`orrery.etcd.raft_checkers`)
    DurableResponse     what a member answers is on its disk: a granted vote, accepted entries
    OneVote             a member gives one vote in a term, to itself or another, and does not forget it
    CommitQuorum        an entry that is applied for the first time is on the disks of a majority of the voters
    AppliedInOrder      each member applies every entry once, in order
    LinearizableRead    a read returns everything that was committed anywhere when it was requested
    ConfirmedRead       without leases, a majority answered one leader's heartbeat after the read was requested
    OneChangeAtATime    a leader begins no membership change before it has applied the last one
    BoundedCompaction   only applied entries are compacted
    NoCrash             the code under test does not stop with an error
    Convergence         some time after the last fault all members have applied the same, and at least one entry
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple, Protocol

from orrery.chaos.outcome import BrokenInvariant
from orrery.chaos.raft.disk import RaftDisk
from orrery.chaos.raft.group import ExpectedMembership
from orrery.etcd.raft_checkers import RaftCheckers, SeenEntry
from orrery.raft.entries import Entry
from orrery.raft.membership import ConfChange
from orrery.raft.messages import AppendEntriesResponse, VoteRequest, VoteResponse
from orrery.raft.outputs import Persist, RoleChanged

MAX_KEPT = 20


class HasDisk(Protocol):
    @property
    def disk(self) -> RaftDisk: ...


class _AskedRead(NamedTuple):
    committed: int
    asked_ns: int
    oldest_group: int  # a leader may not have applied the last change yet


class GroupInvariants:
    """The invariants of one group."""

    def __init__(self, voters: list[str]) -> None:
        self.raft = RaftCheckers()
        self.own: list[BrokenInvariant] = []
        self.group = ExpectedMembership(tuple(voters))
        self._group_before = self.group
        self._first_applied = 0
        self._leads: dict[str, bool] = {}
        self._groups = [self.group]  # every membership so far
        self._reads: dict[str, _AskedRead] = {}
        self._remembered: dict[str, tuple[int, str]] = {}  # each member's term and vote in memory
        self._votes: dict[tuple[str, int], str] = {}  # the votes that were sent, by member and term

    @property
    def broken(self) -> list[BrokenInvariant]:
        return [BrokenInvariant(violation.property, violation.text) for violation in self.raft.violations] + self.own

    def broke(self, claim: str, text: str) -> None:
        if len(self.own) < MAX_KEPT:
            self.own.append(BrokenInvariant(claim, text))

    # -------------------------------------------------------------------------------------------- what is seen

    def restarted(self, member: str, disk: RaftDisk, first_index: int) -> None:
        self.raft.saw_restart(member, [seen(entry) for entry in disk.entries], first_index=first_index)

    def role_changed(self, member: str, change: RoleChanged) -> None:
        self._leads[member] = change.role == "leader"
        self.raft.saw_role(member, change.role, change.term)
        term, vote = self._remembered.get(member, (0, ""))
        if term == change.term and vote and vote != change.vote:
            self.broke("OneVote", f"{member} forgot its vote for {vote} in term {term} when it became {change.role}")
        self._remembered[member] = change.term, change.vote

    def crashed(self, member: str) -> None:
        """A vote that was not durable, and therefore not sent, may be lost."""
        self._remembered.pop(member, None)

    def voted(self, message: VoteRequest | VoteResponse) -> None:
        """A member sends its vote, or asks for votes after it has voted for itself."""
        if message.pre or (isinstance(message, VoteResponse) and not message.granted):
            return
        member, term = message.source, message.term
        vote = message.target if isinstance(message, VoteResponse) else member
        first = self._votes.setdefault((member, term), vote)
        if first != vote:
            self.broke("OneVote", f"{member} voted for both {first} and {vote} in term {term}")

    def wrote(self, member: str, persist: Persist, applied: int) -> None:
        """A member changed its log, and told its driver to write the change; `applied` is the last entry that it has
        applied."""
        if persist.snapshot is not None:
            self.raft.saw_snapshot(member, persist.snapshot.index)
        if persist.entries or persist.truncate_from:
            entries = [(entry.index, entry.term, entry.data) for entry in persist.entries]
            self.raft.saw_log(member, entries, truncate_from=persist.truncate_from)
            if len(entries) == 1 and type(entries[0][2]) is ConfChange and self._leads.get(member):
                self._judge_change(member, entries[0][0], applied)

    def applies(self, member: str, entries: tuple[Entry, ...], before: int, hosts: Mapping[str, HasDisk]) -> None:
        """A member applies committed entries; `before` is the last one that it has applied."""
        last = entries[-1]
        if last.index > self._first_applied:
            self._judge_quorum(member, last, hosts)
        for entry in entries:
            index = entry.index
            self.raft.saw_applied(member, (index, entry.term, entry.data))
            if index != before + 1:
                self.broke("AppliedInOrder", f"{member} applied entry {index} after entry {before}")
            before = index
            if index > self._first_applied:
                self._first_applied = index
                if type(entry.data) is ConfChange:
                    self._group_before, self.group = self.group, self.group.after(entry.data)
                    self._groups.append(self.group)

    def _judge_change(self, member: str, index: int, applied: int) -> None:
        for other, _, content in self.raft.log_of(member):
            if applied < other < index and type(content) is ConfChange:
                text = (
                    f"{member} began a change at {index}, having applied {applied}, before applying the change at "
                    f"{other}"
                )
                self.broke("OneChangeAtATime", text)

    def _judge_quorum(self, member: str, entry: Entry, hosts: Mapping[str, HasDisk]) -> None:
        """Either the membership when the first member applies the entry counts, or the one before: the leader counts
        with the changes that it has applied, and changes shortly before the entry may not be among them."""
        holders = [name for name, host in hosts.items() if host.disk.holds(entry.index, entry.term)]
        if not self.group.is_quorum(holders) and not self._group_before.is_quorum(holders):
            alone = ", ".join(holders) or "nobody"
            self.broke("CommitQuorum", f"{member} applied entry {entry.index}, which only {alone} has on disk")

    def restored(self, member: str, entries: tuple[Entry, ...], index: int, before: int) -> None:
        """A snapshot replaced a member's state machine: as if all these entries were applied."""
        if index <= before:
            self.broke("AppliedInOrder", f"{member} went back to a snapshot at {index} after entry {before}")
        for entry in entries:
            self.raft.saw_applied(member, seen(entry))

    def compacted(self, member: str, first_index: int, applied: int, index: int) -> None:
        self.raft.saw_compaction(member, first_index)
        if first_index > applied + 1 or index > applied:
            self.broke("BoundedCompaction", f"{member} has applied {applied} and kept its log from {first_index} on")

    def promised(self, member: str, answer: AppendEntriesResponse | VoteResponse, disk: RaftDisk) -> None:
        """A member sends an answer whose content must be on its disk by now."""
        if isinstance(answer, AppendEntriesResponse):
            if answer.accepted and answer.index > disk.last_index:
                text = f"{member} accepted up to {answer.index}, with {disk.last_index} entries on disk"
                self.broke("DurableResponse", text)
        elif answer.granted and not answer.pre:
            hard = disk.hard
            if hard.term < answer.term or (hard.term == answer.term and hard.vote != answer.target):
                text = f"{member} voted for {answer.target} in term {answer.term}, with {hard} on disk"
                self.broke("DurableResponse", text)

    # -------------------------------------------------------------------------------------------- reads

    def read_asked(self, committed: int, now_ns: int) -> str:
        """A client requests a read; returns the name of the request."""
        context = f"r{len(self._reads) + 1}"
        self._reads[context] = _AskedRead(committed, now_ns, max(len(self._groups) - 2, 0))
        return context

    def read_answered(self, member: str, context: str, index: int) -> None:
        known = self._reads[context].committed
        if index < known:
            text = f"{context} was answered with {index} at {member}, but {known} had been committed when it was asked"
            self.broke("LinearizableRead", text)

    def read_confirmed(self, context: str, answered_ns: Mapping[str, Mapping[str, int]]) -> None:
        """A read was answered without a lease. `answered_ns`: when each member last answered each leader."""
        read = self._reads[context]
        for leader in answered_ns:
            heard = [name for name, times_ns in answered_ns.items() if times_ns.get(leader, -1) >= read.asked_ns]
            if any(group.is_quorum([leader, *heard]) for group in self._groups[read.oldest_group :]):
                return
        self.broke("ConfirmedRead", f"{context} was answered, but no majority has answered a heartbeat since its start")


def seen(entry: Entry) -> SeenEntry:
    return entry.index, entry.term, entry.data
