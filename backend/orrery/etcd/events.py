"""Trace events of etcd's members. `member` is a component such as "cp-1/etcd"."""

from __future__ import annotations

from orrery.kernel import TraceEvent, event
from orrery.machinery.pki.handshake import HandshakeMessage


@event("RaftStateChanged")
class RaftStateChanged(TraceEvent):
    """The role (follower, pre-candidate, candidate, leader), the term or the known leader changed.

    `election_deadline_ns` is when the member starts an election unless it hears from a leader; each heartbeat moves it
    by `election_timeout_ns`. Both are 0 for a leader.
    """

    member: str
    role: str
    term: int
    leader: str
    vote: str
    election_deadline_ns: int
    election_timeout_ns: int


@event("RaftLogChanged")
class RaftLogChanged(TraceEvent):
    """The durable log grew, was truncated or compacted, or more of it was committed.

    `entries` were appended, as (index, term, summary), after the log was truncated at `truncated_from` (0: it was not).
    """

    member: str
    first_index: int
    last_index: int
    commit: int
    applied: int
    entries: list[tuple[int, int, str]]
    truncated_from: int
    quiet: bool


@event("RaftSnapshotInstalled")
class RaftSnapshotInstalled(TraceEvent):
    """The member was so far behind that the leader sent it a snapshot with these ``keys``, and these leases with their
    seconds to live."""

    member: str
    index: int
    term: int
    revision: int
    keys: list[str]
    leases: list[tuple[str, int]]


@event("EtcdRestored")
class EtcdRestored(TraceEvent):
    """A member starts on a data directory that is new or made from a snapshot. It belongs to a new cluster, with these
    keys at ``revision``, as (key, value, create_revision, version, mod_revision), and leases with their seconds to
    live. ``members`` are named as Raft names them. ``made`` identifies the directory."""

    member: str
    cluster: str
    made: str
    members: list[str]
    revision: int
    puts: list[tuple[str, str, int, int, int]]
    leases: list[tuple[str, int]]


@event("VoteCast")
class VoteCast(TraceEvent):
    """A member answered a vote request; `pre`: it was a pre-vote."""

    member: str
    candidate: str
    term: int
    pre: bool
    granted: bool
    reason: str


@event("VotesCounted")
class VotesCounted(TraceEvent):
    """A candidate's votes so far; `outcome` is pending, won or lost."""

    member: str
    term: int
    pre: bool
    granted: list[str]
    refused: list[str]
    needed: int
    outcome: str


@event("EtcdApplied")
class EtcdApplied(TraceEvent):
    """A committed entry changed a member's store: puts as (key, value, create_revision, version), deletes as keys."""

    member: str
    index: int
    term: int
    revision: int
    puts: list[tuple[str, str, int, int]]
    deletes: list[str]
    quiet: bool


@event("EtcdCompacted")
class EtcdCompacted(TraceEvent):
    """A member compacted its history up to `revision`."""

    member: str
    revision: int


@event("EtcdAlarm")
class EtcdAlarm(TraceEvent):
    """A member applied that an alarm (NOSPACE or CORRUPT) for the member `of` was raised or cleared."""

    member: str
    of: str
    alarm: str
    raised: bool


@event("EtcdMembershipChanged")
class EtcdMembershipChanged(TraceEvent):
    """A member applied a change of the membership, entry `index` of the log: `change` (such as "add-learner cp-4/etcd")
    and the resulting members, as Raft names them. `outgoing` is the old half of a joint configuration. `refused`:
    etcd's error, if the change had no effect."""

    member: str
    index: int
    change: str
    voters: list[str]
    learners: list[str]
    outgoing: list[str]
    refused: str


@event("RaftTimingChanged")
class RaftTimingChanged(TraceEvent):
    """A member's heartbeat interval or election timeout changed; `warnings` are the codes of what is wrong with
    them."""

    member: str
    heartbeat_ns: int
    election_ns: int
    warnings: list[str]


@event("LeaseChanged")
class LeaseChanged(TraceEvent):
    """A lease was "granted", "revoked" by its owner, or "expired"."""

    member: str
    lease: str
    ttl_s: int
    change: str


@event("EtcdHandshake")
class EtcdHandshake(TraceEvent):
    """A member checked the certificate of a "client" or a "peer"; `refused` says why it was rejected."""

    member: str
    role: str
    peer: str
    common_name: str
    authority: str
    refused: str
    version: str = ""
    messages: tuple[HandshakeMessage, ...] = ()


@event("EtcdWatchChanged")
class EtcdWatchChanged(TraceEvent):
    """A member began (``open``) or ended a watch of a range of keys for ``peer``."""

    member: str
    call: int
    peer: str
    key: str
    range_end: str
    open: bool
