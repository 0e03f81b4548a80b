"""One member: checks the term of every message, votes, and changes roles."""

from __future__ import annotations

from collections.abc import Callable

from orrery.raft.candidate import Candidate
from orrery.raft.entries import Entry, HardState, RaftSnapshot
from orrery.raft.errors import RaftError
from orrery.raft.follower import Follower
from orrery.raft.leader import Leader
from orrery.raft.log import RaftLog
from orrery.raft.membership import ConfChange, ConfState, conf_after
from orrery.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    Heartbeat,
    InstallSnapshot,
    RaftMessage,
    VoteRequest,
    VoteResponse,
)
from orrery.raft.outputs import Output, RoleChanged, VoteDecision
from orrery.raft.state import RaftState
from orrery.raft.timing import Limits, RaftTiming


def zero_size(data: object) -> int:
    """For drivers that do not limit the size of messages."""
    return 0


class Raft(RaftState):
    """One member of a Raft group; see the package's docstring.

    `hard`, `log` and `commit` come from the disk. `conf` are the members after applying everything up to `applied`: for
    a new group its first members, for a member that is still to be added `ConfState()`. A newer snapshot in `log` has
    its own. `between(low, high)` draws a random integer, both ends included; `size_of` gives the bytes of an entry's
    data. `lease_reads`: see `read`. `make_snapshot`: see `shorten`.
    """

    __slots__ = ("_announced", "_started_ns", "between", "role")

    role: Follower | Candidate | Leader

    def __init__(
        self,
        member: str,
        conf: ConfState,
        *,
        between: Callable[[int, int], int],
        now_ns: int,
        hard: HardState | None = None,
        log: RaftLog | None = None,
        commit: int = 0,
        applied: int = 0,
        timing: RaftTiming | None = None,
        limits: Limits | None = None,
        size_of: Callable[[object], int] = zero_size,
        lease_reads: bool = False,
        make_snapshot: Callable[[], RaftSnapshot] | None = None,
    ) -> None:
        super().__init__(
            member, conf, hard or HardState(0, ""), log or RaftLog(), timing or RaftTiming(), limits or Limits(),
            size_of, lease_reads, make_snapshot,
        )
        self.between = between
        self._announced = ("", -1, "")
        self._started_ns = now_ns
        snapshot = self.log.snapshot
        if snapshot is not None and snapshot.index > applied:
            applied, self.conf = snapshot.index, snapshot.conf
        if applied > self.log.last_index:
            raise RaftError(f"entry {applied} is applied, but the log ends at {self.log.last_index}: has it been lost?")
        self.commit = max(applied, self.log.base_index)
        self.change_index = self.commit  # changes up to here have been applied
        self.become_follower(self.term, "", now_ns)
        self.commit_to(max(self.commit, min(commit, self.log.last_index)))

    # -------------------------------------------------------------------------------------------- inputs

    @property
    def leader(self) -> str:
        """The leader of this term, "" if unknown."""
        return self.role.leader

    def take(self) -> list[Output]:
        """The commands to carry out, in order. The caller keeps the list."""
        outputs = self.outputs
        if outputs:
            self.outputs = []
        return outputs

    def tick(self, now_ns: int) -> None:
        self.role.tick(now_ns)

    def step(self, message: RaftMessage, now_ns: int) -> None:
        """A message has arrived. A message with an older term is refused; one with a newer term starts that term here
        (5.1)."""
        term = message.term
        if term == self.term or term == 0:
            self.role.step(message, now_ns)
        elif term > self.term:
            self._step_newer(message, now_ns)
        else:
            self._step_older(message, now_ns)
        if self._unsaved:
            self.persist()

    def propose(self, data: object, now_ns: int, *, cause: object = None) -> bool:
        """Request a new entry. False: no leader is known, or the leader is handing over or has too many uncommitted
        entries. True does not guarantee that the entry will be committed."""
        return self.role.propose(data, now_ns, cause, self.member)

    def propose_change(self, change: ConfChange, now_ns: int, *, cause: object = None) -> bool:
        """Request a change of the membership; at the leader, `change_refusal` gives the reason for a refusal. A
        follower forwards the request, and the leader silently drops an impossible one."""
        return self.role.propose(change, now_ns, cause, self.member)

    def change_refusal(self, change: ConfChange) -> str:
        """Why the leader would refuse this change now ("code: reason"); "" if it would not, or if this is not the
        leader."""
        return self.role.change_refusal(change) if isinstance(self.role, Leader) else ""

    def apply_change(self, entry: Entry, now_ns: int, *, veto: bool = False) -> ConfState:
        """The driver calls this when it applies an entry with a `ConfChange`. With `veto`, on which all drivers must
        agree, the entry has no effect. Returns the resulting configuration."""
        change = entry.data
        if not isinstance(change, ConfChange):
            raise RaftError(f"entry {entry.index} changes no membership")
        if entry.index > self.change_index:  # else a snapshot includes it already
            self.change_index = entry.index
            if not veto:
                self.conf = conf_after(self.conf, change)
            self.role.conf_changed(now_ns)
        return self.conf

    def read(self, context: str, now_ns: int) -> bool:
        """Request a read index. `ReadReady(context, index)` may follow. `context` must be unique in the group. False:
        no leader is known.

        Each read needs a round of heartbeats, shared by all waiting reads. With `lease_reads` (on all members or none)
        a leader that a majority has just answered needs none. This is *not safe* if clock speeds differ by more than a
        tenth, if clocks stop, or if members have different timings. A serializable read does not use this at all, and
        may be as old as the member's last contact with the leader.
        """
        return self.role.read(context, now_ns, self.member)

    def transfer(self, target: str, now_ns: int) -> bool:
        """Request that `target` becomes the leader; a follower forwards it. False if that is impossible. While a leader
        hands over it accepts no proposals; after an election timeout it stops trying and continues to lead."""
        return self.role.transfer(target, now_ns)

    def persisted(self, entry: Entry, now_ns: int) -> None:
        """A Persist that ended in this entry is durable. The entry may have been truncated meanwhile."""
        if entry.index > self.durable_index and self.log.term_at(entry.index) == entry.term:
            self.durable_index = entry.index
            if isinstance(self.role, Leader):
                self.role.persisted(now_ns)

    def compact(self, snapshot: RaftSnapshot, keep_from: int) -> bool:
        """The state machine was saved as `snapshot`, with the `conf` of that time: entries before `keep_from` may be
        dropped. False: there is a newer snapshot from the leader; discard this one."""
        if snapshot.index > self.commit:
            raise RaftError(f"snapshot at {snapshot.index} is beyond the commit index {self.commit}")
        return self.log.compact(snapshot, keep_from)

    def shorten(self, keep_from: int) -> None:
        """Drop applied entries before `keep_from` between two snapshots, to save memory. Only for drivers with
        `make_snapshot`: it saves the state machine as it is now, for a follower that needs a dropped entry."""
        if self.make_snapshot is None or keep_from > self.commit + 1:
            raise RaftError(f"entries before {keep_from} are still needed")
        self.log.drop_before(keep_from)

    def set_timing(self, timing: RaftTiming, now_ns: int) -> None:
        """Change heartbeat interval and election timeout while running; `timing.instabilities` checks them. The
        deadline may move earlier."""
        self.timing = timing
        self.role.timing_changed(now_ns)

    def report_unreachable(self, member: str) -> None:
        """The network could not deliver a message to `member`."""
        if isinstance(self.role, Leader):
            self.role.unreachable(member)

    def report_snapshot_failure(self, member: str) -> None:
        """A snapshot could not be delivered to `member`: find out again what it needs."""
        if isinstance(self.role, Leader):
            self.role.snapshot_failed(member)

    # -------------------------------------------------------------------------------------------- the gate

    def _step_newer(self, message: RaftMessage, now_ns: int) -> None:
        if isinstance(message, VoteRequest):
            reason = "" if message.forced else self.reason_to_ignore_candidates(now_ns)
            if reason:
                self.outputs.append(VoteDecision(message.source, message.term, message.pre, False, reason))
                return
            if not message.pre:
                self.become_follower(message.term, "", now_ns)
        elif isinstance(message, VoteResponse) and message.pre and message.granted:
            pass  # it has the term that we asked about, which has not started
        elif isinstance(message, AppendEntries | Heartbeat | InstallSnapshot):
            self.become_follower(message.term, message.source, now_ns)
        else:
            self.become_follower(message.term, "", now_ns)
            if isinstance(message, VoteResponse):
                self.learn_commit(message)
        self.role.step(message, now_ns)

    def _step_older(self, message: RaftMessage, now_ns: int) -> None:
        if isinstance(message, AppendEntries | Heartbeat | InstallSnapshot):
            # An old leader: the term of our response tells it so.
            self.emit(AppendEntriesResponse(self.member, message.source, self.term, False, 0))
        elif isinstance(message, VoteRequest):
            self._send_vote_response(message, False, f"my term {self.term} is newer")

    # -------------------------------------------------------------------------------------------- voting

    def reason_to_ignore_candidates(self, now_ns: int) -> str:
        """Why candidates are ignored at present; "" if they are not. A candidate that does not hear our leader may have
        been removed or cut off, which is no reason for an election (thesis 4.2.3)."""
        if self.role.hears_leader(now_ns):
            return f"I still hear {self.leader}"
        if self.lease_reads and now_ns < self._started_ns + self.timing.election_ns:
            return "a lease may count on me from before I started"
        return ""

    def answer_vote_request(self, message: VoteRequest, now_ns: int) -> bool:
        """RequestVote, receiver's side (figure 2, with 5.4.1); returns whether the vote was granted."""
        reason = self.vote_refusal(message)
        granted = reason == ""
        if granted and not message.pre and self.vote != message.source:
            self.vote = message.source
            self._unsaved = True
        self._send_vote_response(message, granted, reason or "its log is at least as up-to-date as mine")
        return granted

    def vote_refusal(self, message: VoteRequest) -> str:
        """Why this candidate does not get our vote; "" if it does."""
        if not self.is_free_to_vote(message):
            return f"I voted for {self.vote}" if self.vote else f"{self.leader} leads this term"
        if not self.log.is_up_to_date(message.last_index, message.last_term):
            return (
                f"its log ends at {message.last_index} of term {message.last_term}, "
                f"mine at {self.log.last_index} of term {self.log.last_term}"
            )
        return ""

    def is_free_to_vote(self, message: VoteRequest) -> bool:
        """A member votes once in a term; a pre-vote for a later term does not count."""
        if message.pre and message.term > self.term:
            return True
        return self.vote == message.source or (self.vote == "" and self.leader == "")

    def _send_vote_response(self, message: VoteRequest, granted: bool, reason: str) -> None:
        self.emit(VoteDecision(message.source, message.term, message.pre, granted, reason))
        if granted:
            self.emit(VoteResponse(self.member, message.source, message.term, True, message.pre))
        else:
            known = self.log.term_at(self.commit) or 0
            self.emit(VoteResponse(self.member, message.source, self.term, False, message.pre, self.commit, known))

    def learn_commit(self, response: VoteResponse) -> None:
        """A refusal contains the voter's commit index. If we have the same entry, we know that it is committed.

        etcd does not do this, and a group can get stuck there (its documentation warns about it for two members):
        members that applied a change and lost their vote do not start elections, but have longer logs than those that
        have not applied the change and still ask them for votes. Once these learn that the change is committed, they no
        longer need those votes.
        """
        if (
            not response.granted
            and response.commit > self.commit
            and self.log.matches(response.commit, response.commit_term)
        ):
            self.commit_to(response.commit)

    # -------------------------------------------------------------------------------------------- roles

    def draw_timeout(self) -> int:
        """Randomized, so that split votes are rare and soon resolved (5.2)."""
        return self.between(self.timing.election_ns, 2 * self.timing.election_ns)

    def become_follower(self, term: int, leader: str, now_ns: int) -> None:
        if term != self.term:
            self._enter(term, "")
        self.role = Follower(self, leader, now_ns)
        self.announce()

    def may_campaign(self) -> bool:
        """Whether to start an election: only with a vote of our own, and after applying all changes known to be
        committed. Otherwise we might ask a majority of a former group."""
        return self.conf.votes(self.member) and not (
            self.log.changes and self.log.changes_between(self.change_index, self.commit)
        )

    def campaign(self, now_ns: int, *, pre: bool, forced: bool = False) -> None:
        """Start an election: with `pre` only a pre-vote, else a new term with a vote for ourselves."""
        if not pre:
            self._enter(self.term + 1, self.member)
        candidate = Candidate(self, now_ns, pre=pre)
        self.role = candidate
        self.announce()
        candidate.ask(now_ns, forced)

    def become_leader(self, now_ns: int) -> None:
        """A majority voted for us. The no-op commits what earlier leaders left (section 8)."""
        leader = Leader(self, now_ns, self.become_follower, self.answer_vote_request)
        self.role = leader
        self.announce()
        leader.append(None, None, now_ns)

    def announce(self) -> None:
        role = self.role
        if self._announced != (role.name, self.term, role.leader):
            self._announced = (role.name, self.term, role.leader)
            self.outputs.append(RoleChanged(role.name, self.term, role.leader, self.vote, self.deadline_ns))

    def _enter(self, term: int, vote: str) -> None:
        if term < self.term:
            raise RaftError(f"term would go back from {self.term} to {term}")
        self.term, self.vote = term, vote
        self._unsaved = True
