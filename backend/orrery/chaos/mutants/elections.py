"""Bugs in elections and leadership."""

from __future__ import annotations

from orrery.chaos.mutants.mutant import Mutant, Planted, swap
from orrery.chaos.raft import schedules
from orrery.chaos.raft.disk import RaftDisk
from orrery.raft.candidate import Candidate
from orrery.raft.entries import HardState
from orrery.raft.follower import Follower
from orrery.raft.leader import Leader
from orrery.raft.log import RaftLog
from orrery.raft.messages import AppendEntries, Heartbeat, RaftMessage
from orrery.raft.node import Raft
from orrery.raft.outputs import Persist
from orrery.raft.quorum import VoteTally, reached
from orrery.raft.reads import ReadQueue, WaitingRead


def vote_twice() -> Planted:
    return swap(Raft, is_free_to_vote=lambda self, message: True)


def vote_without_log_check() -> Planted:
    return swap(RaftLog, is_up_to_date=lambda self, last_index, last_term: True)


def vote_not_persisted() -> Planted:
    write = RaftDisk.write

    def forget_vote(self: RaftDisk, persist: Persist) -> None:
        hard = HardState(persist.hard.term, "") if persist.hard else None
        write(self, Persist(hard, persist.entries, persist.truncate_from, persist.snapshot, persist.commit))

    return swap(RaftDisk, write=forget_vote)


def vote_forgotten_after_a_lost_election() -> Planted:
    def count(self: Candidate, now_ns: int) -> None:
        if self.tally.outcome == "lost":
            self.node.vote = ""
        counted(self, now_ns)

    counted = Candidate._count
    return swap(Candidate, _count=count)


def term_not_persisted() -> Planted:
    write = RaftDisk.write

    def forget(self: RaftDisk, persist: Persist) -> None:
        write(self, Persist(None, persist.entries, persist.truncate_from, persist.snapshot, persist.commit))

    return swap(RaftDisk, write=forget)


def pre_vote_skipped() -> Planted:
    def tick(self: Follower, now_ns: int) -> None:
        if now_ns >= self.node.deadline_ns and self.node.may_campaign():
            self.node.campaign(now_ns, pre=False, forced=True)

    return swap(Follower, tick=tick)


def elected_by_half_of_the_votes() -> Planted:
    def outcome(self: VoteTally) -> str:
        return "won" if sum(self.votes.values()) * 2 >= len(self.halves[0]) else "pending"

    return swap(VoteTally, outcome=property(outcome))


def stale_append_accepted() -> Planted:
    def step_older(self: Raft, message: RaftMessage, now_ns: int) -> None:
        if isinstance(message, AppendEntries | Heartbeat) and isinstance(self.role, Follower):
            self.role.step(message, now_ns)

    return swap(Raft, _step_older=step_older)


def quorum_never_checked() -> Planted:
    return swap(Leader, _quorum_is_active=lambda self: True)


def lease_kept_by_deposed_leader() -> Planted:
    return swap(Leader, holds_lease=lambda self, now_ns: self.node.lease_reads, _quorum_is_active=lambda self: True)


def read_without_quorum() -> Planted:
    def read(self: Leader, context: str, now_ns: int, source: str) -> bool:
        self._answer_read(context, source, self.node.commit)
        return True

    return swap(Leader, read=read)


def old_round_confirms_later_reads() -> Planted:
    def acknowledged(
        self: ReadQueue, context: str, member: str, halves: tuple[tuple[str, ...], ...]
    ) -> list[WaitingRead]:
        read = self._waiting.get(context)
        if read is None:
            return []
        read.acks[member] = True
        return [self._waiting.pop(each) for each in list(self._waiting)] if reached(halves, read.acks) else []

    return swap(ReadQueue, acknowledged=acknowledged)


def read_before_first_commit() -> Planted:
    return swap(Leader, has_committed_in_term=lambda self: True)


MUTANTS = (
    Mutant(vote_twice, "a member votes for every candidate of a term"),
    Mutant(vote_without_log_check, "a member ignores how old a candidate's log is"),
    Mutant(vote_not_persisted, "a vote is granted before it is durable", schedules.vote_and_restart),
    Mutant(vote_forgotten_after_a_lost_election, "a candidate that loses forgets its vote in that term"),
    Mutant(term_not_persisted, "term and vote are lost in a restart"),
    Mutant(pre_vote_skipped, "a member without a leader starts a new term without a pre-vote",
           schedules.isolated_member_returns),
    Mutant(elected_by_half_of_the_votes, "half of the votes are enough"),
    Mutant(stale_append_accepted, "an AppendEntries from an older term is accepted", schedules.late_append),
    Mutant(quorum_never_checked, "a leader without a majority continues to lead", schedules.cut_off_leader),
    Mutant(lease_kept_by_deposed_leader, "a leader's lease never expires", schedules.deposed_leader_keeps_lease),
    Mutant(read_without_quorum, "a leader answers reads without checking that it still leads",
           schedules.deposed_leader_answers_reads),
    Mutant(old_round_confirms_later_reads, "a round of heartbeats also confirms reads that came after it"),
    Mutant(read_before_first_commit, "a new leader trusts its commit index immediately", first=397),
)
