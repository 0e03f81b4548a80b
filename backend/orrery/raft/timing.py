"""Heartbeat interval and election timeout, and which settings are unstable."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final

MILLISECOND: Final = 1_000_000
SECOND: Final = 1000 * MILLISECOND
LONGEST_ELECTION_NS: Final = 50 * SECOND
MIN_HEARTBEATS: Final = 5  # that must fit into an election timeout
MIN_ROUND_TRIPS: Final = 10  # that should fit into an election timeout


@dataclass(frozen=True, slots=True)
class RaftTiming:
    """etcd's defaults: a heartbeat every 100 ms, and an election timeout of 1000 ms. A follower draws its own timeout
    from [election_ns, 2 * election_ns] each time. (etcd draws 10 to 19 whole ticks, which start at different times on
    each member; the effect is the same.)"""

    heartbeat_ns: int = 100 * MILLISECOND
    election_ns: int = 1000 * MILLISECOND


@dataclass(frozen=True, slots=True)
class Instability:
    """A problem of the settings. `facts` are the values that it is based on (`_ns` in their names); `refused`: etcd
    does not start with them."""

    code: str
    facts: Mapping[str, int] = field(default_factory=dict)
    refused: bool = False


def instabilities(timing: RaftTiming, *, round_trip_ns: int = 0, sync_ns: int = 0) -> list[Instability]:
    """The problems of these settings, worst first, if messages take `round_trip_ns` there and back and a disk `sync_ns`
    to sync (0: unknown). Based on etcd's checks of its flags and its tuning guide.

        not-positive                   a timer without duration
        election-below-5-heartbeats    one or two lost heartbeats start an election
        election-above-50s             a failed leader is only noticed after minutes
        election-below-10-round-trips  the leader's message may arrive after the timeout
        heartbeat-below-round-trip     more heartbeats are on their way than can be answered, without any benefit
        heartbeat-above-round-trips    harmless, but a lost message is noticed late (above 1.5 times, and 100 ms)
        sync-above-heartbeat           followers answer later than the leader asks: writes queue up behind the disk
    """
    heartbeat_ns, election_ns = timing.heartbeat_ns, timing.election_ns
    found: list[Instability] = []

    def add(code: str, *, refused: bool = False, **facts: int) -> None:
        found.append(Instability(code, facts, refused))

    if heartbeat_ns <= 0 or election_ns <= 0:
        add("not-positive", refused=True, heartbeat_ns=heartbeat_ns, election_ns=election_ns)
        return found
    if election_ns < MIN_HEARTBEATS * heartbeat_ns:
        add("election-below-5-heartbeats", refused=True, heartbeat_ns=heartbeat_ns, election_ns=election_ns)
    if election_ns > LONGEST_ELECTION_NS:
        add("election-above-50s", refused=True, election_ns=election_ns, longest_ns=LONGEST_ELECTION_NS)
    if round_trip_ns and election_ns < MIN_ROUND_TRIPS * round_trip_ns:
        add("election-below-10-round-trips", election_ns=election_ns, round_trip_ns=round_trip_ns)
    if heartbeat_ns < round_trip_ns:
        add("heartbeat-below-round-trip", heartbeat_ns=heartbeat_ns, round_trip_ns=round_trip_ns)
    if round_trip_ns and heartbeat_ns > max(3 * round_trip_ns // 2, 100 * MILLISECOND):
        add("heartbeat-above-round-trips", heartbeat_ns=heartbeat_ns, round_trip_ns=round_trip_ns)
    if sync_ns > heartbeat_ns:
        add("sync-above-heartbeat", heartbeat_ns=heartbeat_ns, sync_ns=sync_ns)
    return found


def disagreement(timings: Mapping[str, RaftTiming]) -> Instability | None:
    """All members should have the same settings: one with a shorter timeout starts elections while the others still
    wait, and a leader's lease relies on everybody's timeout."""
    if len(dict.fromkeys(timings.values())) <= 1:
        return None
    elections = [timing.election_ns for timing in timings.values()]
    heartbeats = [timing.heartbeat_ns for timing in timings.values()]
    facts = {
        "shortest_election_ns": min(elections), "longest_election_ns": max(elections),
        "shortest_heartbeat_ns": min(heartbeats), "longest_heartbeat_ns": max(heartbeats),
    }
    return Instability("members-differ", facts)


@dataclass(frozen=True, slots=True)
class Limits:
    """Limits of sizes and counts, with etcd's defaults where it has them.

        max_message_bytes      entries in one AppendEntries (etcd 1 MiB; 0: one entry); a single entry may be larger
        max_inflight           unanswered AppendEntries to one follower while replicating (etcd 512)
        max_uncommitted_bytes  above this, proposals are refused (0, as in etcd: no limit)
        chunk_bytes            of a snapshot in one message
    """

    max_message_bytes: int = 1024 * 1024
    max_inflight: int = 512
    max_uncommitted_bytes: int = 0
    chunk_bytes: int = 256 * 1024
