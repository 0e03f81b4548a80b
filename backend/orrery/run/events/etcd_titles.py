"""Titles of the trace events of etcd and Raft; see `titles`."""

from collections.abc import Callable
from typing import Any

from orrery.etcd.events import (
    EtcdAlarm,
    EtcdApplied,
    EtcdCompacted,
    EtcdHandshake,
    EtcdMembershipChanged,
    EtcdRestored,
    EtcdWatchChanged,
    LeaseChanged,
    RaftLogChanged,
    RaftSnapshotInstalled,
    RaftStateChanged,
    RaftTimingChanged,
    VoteCast,
    VotesCounted,
)
from orrery.kernel import MILLISECOND, Part, TraceEvent, localized, localized_as
from orrery.run.events.labels import host_of
from orrery.run.events.vote_reasons import reason_of

LISTED = 4

Parts = dict[str, Part]

# Words in the fields of events.
_WORDS: dict[str, str] = {
    word: word
    for word in (
        localized("follower"),
        localized("pre-candidate"),
        localized("candidate"),
        localized("leader"),
        localized("granted"),
        localized("revoked"),
        localized_as("title of an event", "expired"),
    )
}
_OUTCOMES = {
    "pending": localized("still counting"),
    "won": localized("a majority"),
    "lost": localized("no majority"),
}


def some(items: list[str] | tuple[str, ...]) -> list[str]:
    return [*items[:LISTED], *(["…"] if len(items) > LISTED else [])]


def _applied(event: EtcdApplied) -> str:
    changes = [f"put {key}" for key, *_ in event.puts] + [f"delete {key}" for key in event.deletes]
    return localized("revision {revision}: {changes}", revision=event.revision, changes=some(changes))


def _log(event: RaftLogChanged) -> str:
    if event.entries:
        first, last = event.entries[0][0], event.entries[-1][0]
        entries = f"{first}" if first == last else f"{first}–{last}"
        return localized("appends {entries}, commit {commit}", entries=entries, commit=event.commit)
    return localized("commit {commit}", commit=event.commit)


def _counted(event: VotesCounted) -> str:
    have, outcome = len(event.granted), _OUTCOMES[event.outcome]
    facts: Parts = {"term": event.term, "have": have, "needed": event.needed, "outcome": outcome}
    if event.pre:
        return localized("term {term}: {have} of {needed} would vote, {outcome}", **facts)
    return localized("term {term}: {have} of {needed} votes, {outcome}", **facts)


def _cast(event: VoteCast) -> str:
    facts: Parts = {"term": event.term, "candidate": host_of(event.candidate), "reason": reason_of(event.reason)}
    if not event.granted:
        return localized("term {term}: refuses to vote for {candidate} ({reason})", **facts)
    if event.pre:
        return localized("term {term}: would vote for {candidate} ({reason})", **facts)
    return localized("term {term}: votes for {candidate} ({reason})", **facts)


def _membership(event: EtcdMembershipChanged) -> str:
    return f"{event.change}: {event.refused}" if event.refused else event.change


def _lease(event: LeaseChanged) -> str:
    return localized("lease {lease} {change}", lease=event.lease, change=_WORDS.get(event.change, event.change))


def _alarm(event: EtcdAlarm) -> str:
    if event.raised:
        return localized("{alarm} alarm raised on {member}", alarm=event.alarm, member=host_of(event.of))
    return localized("{alarm} alarm disarmed on {member}", alarm=event.alarm, member=host_of(event.of))


def _handshake(event: EtcdHandshake) -> str:
    if event.refused:
        return localized("the TLS handshake with {peer} fails: {reason}", peer=event.peer, reason=event.refused)
    if not event.common_name:
        return localized("accepts {peer} without a certificate", peer=event.peer)
    return localized("accepts the certificate from {peer}: CN={name}", peer=event.peer, name=event.common_name)


def _timing(event: RaftTimingChanged) -> str:
    return localized(
        "heartbeat {heartbeat:g} ms, election timeout {election:g} ms",
        heartbeat=event.heartbeat_ns / MILLISECOND, election=event.election_ns / MILLISECOND,
    )


def watch_title(open_: bool, what: str, user: str) -> str:
    if open_:
        return localized("watch on {what} opened by {user}", what=what, user=user)
    return localized("watch on {what} by {user} ended", what=what, user=user)


ETCD_TITLES: dict[type[TraceEvent], Callable[[Any], str]] = {
    RaftStateChanged: lambda e: localized("term {term}: {role}", term=e.term, role=_WORDS.get(e.role, e.role)),
    RaftLogChanged: _log,
    RaftSnapshotInstalled: lambda e: localized("installs the leader's snapshot, index {index}", index=e.index),
    EtcdRestored: lambda e: localized(
        "starts with a different data directory, revision {revision}", revision=e.revision,
    ),
    VoteCast: _cast,
    VotesCounted: _counted,
    EtcdApplied: _applied,
    EtcdCompacted: lambda e: localized("compacted at revision {revision}", revision=e.revision),
    EtcdAlarm: _alarm,
    EtcdMembershipChanged: _membership,
    RaftTimingChanged: _timing,
    LeaseChanged: _lease,
    EtcdHandshake: _handshake,
    EtcdWatchChanged: lambda e: watch_title(e.open, e.key.strip("\0") or localized("all keys"), e.peer),
}
