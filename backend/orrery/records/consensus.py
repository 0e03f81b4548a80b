"""The Raft state of etcd's members."""

from typing import Literal

from orrery.records.base import Model, Words

RaftRole = Literal["follower", "pre-candidate", "candidate", "leader"]
MembershipState = Literal["voter", "learner", "outside"]
VoteState = Literal["granted", "refused", "waiting"]
MemberState = Literal["running", "hung", "down", "unstarted"]  # unstarted: added, but never started


class LogEntry(Model):
    index: int
    term: int
    text: str = ""              # what it proposes, in short: "put /registry/pods/default/web-1"


class ElectionCount(Model):
    """The vote count of a candidate, or of the election that the leader won. `ballots` has the votes."""
    term: int                   # the term of the election
    pre: bool                   # a pre-vote: it only asks whether it would be elected
    needed: int
    outcome: Literal["pending", "won", "lost"]


class CastVote(Model):
    """The last vote that a member cast, and why."""
    candidate: str
    term: int
    pre: bool
    granted: bool
    reason: Words
    t_ns: int


class Peer(Model):
    """A leader's view of another member: their logs agree up to `match`, and the leader sends from `next` on."""
    member: str
    match: int
    next: int
    state: Literal["probing", "replicating", "snapshotting"]


class RaftRecord(Model):
    type: Literal["raft"] = "raft"
    id: str                     # "raft/cp-1/etcd"
    component: str
    member: str                 # "etcd-1"
    role: RaftRole
    standing: MembershipState = "voter"    # "outside": it was removed, or belongs to another cluster
    term: int
    vote: str | None            # the member voted for in this term
    leader: str | None          # the leader that it knows
    commit: int
    applied: int
    first_index: int
    last_index: int
    log: tuple[LogEntry, ...] = ()          # the last 24 entries, oldest first
    ballots: dict[str, VoteState] = {}     # as a candidate counts them, by member; a leader keeps those that elected it
    counting: ElectionCount | None = None    # the election of `ballots`
    cast: CastVote | None = None
    peers: tuple[Peer, ...] = ()        # a leader's


class TimerRecord(Model):
    """The election timer of a follower or candidate. When it expires, the member starts an election.

    While heartbeats arrive, the timer restarts at least every `beat_ns` after `started_ns`; no new version is sent for
    that. None: it has not restarted since.
    """
    type: Literal["timer"] = "timer"
    id: str                     # "timer/cp-1/etcd"
    component: str
    started_ns: int
    timeout_ns: int
    beat_ns: int | None


class Voter(Model):
    """One member, and whether it could be elected now."""
    member: str
    state: MemberState
    reaches: tuple[str, ...]    # running members with a working link in both directions, itself included
    votes: int                  # that it could get
    can_win: bool
    why: Words


QuorumState = Literal["held", "shaken", "open", "lost"]


class QuorumRecord(Model):
    """Whether etcd has a quorum, and why.

    held: the leader reaches a majority; shaken: it does not, and will step down; open: no leader, but one can be
    elected; lost: none can be elected.
    """
    type: Literal["quorum"] = "quorum"
    id: Literal["quorum"] = "quorum"
    needed: int
    together: int               # the largest number of members that reach one another
    leader: str | None
    state: QuorumState
    say: Words
    voters: tuple[Voter, ...]
    unstarted: tuple[str, ...] = ()  # peer URLs of members that were added and never started, learners too


class WaitingWritesRecord(Model):
    """Writes that etcd has not answered for a while, also the renewals of Leases."""
    type: Literal["waiting-writes"] = "waiting-writes"
    id: Literal["waiting-writes"] = "waiting-writes"
    count: int


class SafetyProperty(Model):
    """One of Raft's safety properties, checked on the trace."""
    property: Literal[
        "ElectionSafety", "LeaderAppendOnly", "LogMatching", "LeaderCompleteness", "StateMachineSafety",
    ]
    checks: int                 # as of `SafetyRecord.told_ns`
    broken_ns: int | None = None
    event: int | None = None    # the trace event of the violation
    example: Words | None = None  # the counter-example


class SafetyRecord(Model):
    type: Literal["safety"] = "safety"
    id: Literal["safety"] = "safety"
    since_ns: int               # checked since then
    told_ns: int                # when this record was made
    lamps: tuple[SafetyProperty, ...]


class MemberTiming(Model):
    member: str
    heartbeat_ns: int
    election_ns: int            # the election timeout is drawn from this to twice this


class TimingProblem(Model):
    """An unstable setting."""
    code: str                   # from `orrery.raft.timing`
    refused: bool               # a real etcd does not start with it
    say: Words


class TimingRecord(Model):
    type: Literal["timing"] = "timing"
    id: Literal["timing"] = "timing"
    members: tuple[MemberTiming, ...]
    round_trip_ns: int          # the longest between two members
    sync_ns: int                # of the slowest member's disk
    problems: tuple[TimingProblem, ...] = ()


MemberRole = Literal["follower", "pre-candidate", "candidate", "leader", "down"]


class LossMoment(Model):
    """The roles of the members from an instant on."""
    at_ns: int
    roles: tuple[MemberRole, ...]


class ClusterLosses(Model):
    """GET /api/raft/losses, one of its list: an experiment in which a separate cluster loses one member after the other
    until it has no quorum. Times count from the start of the experiment."""
    members: int
    needed: int
    borne: int                  # losses after which writes still succeeded
    losses_ns: tuple[int, ...]
    writes_ns: tuple[int, ...]  # when each write was acknowledged
    moments: tuple[LossMoment, ...]
    until_ns: int
