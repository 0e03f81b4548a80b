"""Leases: keys that exist as long as somebody renews their lease.

Granting and revoking go through the log, so every member knows every lease. Only the leader (the primary lessor) tracks
the time, by its own monotonic clock, and revokes expired leases through the log. A new leader does not know the
remaining times: it gives every lease its full time to live, or what the last checkpoint recorded. Only with the
feature gate LeaseCheckpoint does the leader write checkpoints of long leases to the log, every five minutes
(server/lease/lessor.go).
"""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from orrery.etcd import errors
from orrery.etcd.requests.lease import LeaseCheckpoint
from orrery.raft.timing import RaftTiming

SECOND_NS = 1_000_000_000
MAX_TTL_S = 9_000_000_000
CHECKPOINT_S = 5 * 60  # leases with less time left get no checkpoint
CHECKPOINTS_AT_ONCE = 1000  # in one entry of the log
REVOCATIONS_A_SECOND = 1000


def min_ttl_s(timing: RaftTiming) -> int:
    """The shortest time to live outlasts an election: one and a half timeouts in whole heartbeats, rounded up."""
    heartbeats = 3 * (timing.election_ns // timing.heartbeat_ns) // 2
    return max(1, -(-heartbeats * timing.heartbeat_ns // SECOND_NS))


@dataclass(slots=True)
class Lease:
    """`remaining_s` is what the last checkpoint recorded (0: none since the last renewal)."""

    id: int
    ttl_s: int
    expires_ns: int = 0  # only valid at the primary lessor, like `checkpoint_ns`
    keys: dict[bytes, bool] = field(default_factory=dict)
    remaining_s: int = 0
    checkpoint_ns: int = 0  # when the next checkpoint is due (0: never)

    @property
    def left_s(self) -> int:
        """The time that a new primary lessor gives it."""
        return self.remaining_s or self.ttl_s


class Lessor:
    def __init__(self) -> None:
        self.leases: dict[int, Lease] = {}
        self.primary = False
        self._revoking: dict[int, int] = {}  # lease -> until when its revocation has time to complete

    # -------------------------------------------------------------------------------------------- entries of the log

    def grant(self, id: int, ttl_s: int, now_ns: int) -> Lease:
        """Creates a lease. Raises EtcdError."""
        if id == 0:
            raise errors.lease_not_found()
        if ttl_s > MAX_TTL_S:
            raise errors.lease_ttl_too_large()
        if id in self.leases:
            raise errors.lease_exists()
        lease = Lease(id, ttl_s)
        self.leases[id] = lease
        if self.primary:
            self._begin(lease, now_ns, 0)
        return lease

    def revoke(self, id: int) -> tuple[bytes, ...]:
        """Remove a lease; returns its keys, sorted, which the caller deletes. Raises EtcdError."""
        lease = self.leases.pop(id, None)
        self._revoking.pop(id, None)
        if lease is None:
            raise errors.lease_not_found()
        return tuple(sorted(lease.keys))

    def checkpoint(self, request: LeaseCheckpoint, now_ns: int) -> None:
        """Record the remaining times; leases that are gone are ignored."""
        for id, remaining_s in request.remaining:
            lease = self.leases.get(id)
            if lease is not None:
                lease.remaining_s = remaining_s
                if self.primary:
                    self._plan_checkpoint(lease, now_ns)

    def attach(self, id: int, key: bytes) -> None:
        self.leases[id].keys[key] = True

    def detach(self, id: int, key: bytes) -> None:
        lease = self.leases.get(id)
        if lease is not None:
            lease.keys.pop(key, None)

    # -------------------------------------------------------------------------------------------- the primary's time

    def promote(self, now_ns: int, extend_ns: int) -> None:
        """This member became the leader: every lease gets its time plus an election timeout. If very many would expire
        within one second, the later ones get more time, to spread the revocations."""
        self.primary = True
        self._revoking.clear()
        for lease in self.leases.values():
            self._begin(lease, now_ns, extend_ns)
        if len(self.leases) >= REVOCATIONS_A_SECOND:
            self._spread(now_ns, extend_ns)

    def _spread(self, now_ns: int, extend_ns: int) -> None:
        most = 3 * REVOCATIONS_A_SECOND // 4
        leases = sorted(self.leases.values(), key=lambda lease: lease.expires_ns)
        base_ns = leases[0].expires_ns
        window_ns = base_ns + SECOND_NS
        count = 0
        for lease in leases:
            if lease.expires_ns > window_ns:
                base_ns, window_ns, count = lease.expires_ns, lease.expires_ns + SECOND_NS, 1
                continue
            count += 1
            if count > most:
                delay_ns = SECOND_NS * count // most - (lease.expires_ns - base_ns)
                window_ns = base_ns + delay_ns
                self._begin(lease, now_ns, delay_ns + extend_ns)

    def demote(self) -> None:
        """Another member leads and tracks the time."""
        self.primary = False
        self._revoking.clear()
        for lease in self.leases.values():
            lease.expires_ns = lease.checkpoint_ns = 0

    def _begin(self, lease: Lease, now_ns: int, extend_ns: int) -> None:
        lease.expires_ns = now_ns + lease.left_s * SECOND_NS + extend_ns
        self._plan_checkpoint(lease, now_ns)

    def _plan_checkpoint(self, lease: Lease, now_ns: int) -> None:
        lease.checkpoint_ns = now_ns + CHECKPOINT_S * SECOND_NS if lease.left_s > CHECKPOINT_S else 0

    def renew(self, id: int, now_ns: int) -> int:
        """Renew a lease; returns its time to live in seconds, 0 if it is gone or expired."""
        lease = self.leases.get(id)
        if lease is None or id in self._revoking or lease.expires_ns <= now_ns:
            return 0
        lease.expires_ns = now_ns + lease.ttl_s * SECOND_NS
        self._plan_checkpoint(lease, now_ns)
        return lease.ttl_s

    def outdated(self, id: int) -> LeaseCheckpoint | None:
        """The checkpoint to write before renewing a lease, so that every member drops its recorded remaining time."""
        lease = self.leases.get(id)
        return LeaseCheckpoint(((id, 0),)) if lease is not None and lease.remaining_s else None

    def remaining_s(self, id: int, now_ns: int) -> int:
        """The remaining time of a lease in whole seconds, at the primary lessor; -1 if it is gone."""
        lease = self.leases.get(id)
        return -1 if lease is None else max(0, lease.expires_ns - now_ns) // SECOND_NS

    def by_expiry(self) -> tuple[int, ...]:
        """All leases, sorted by expiry."""
        return tuple(sorted(self.leases, key=lambda id: (self.leases[id].expires_ns, id)))

    def expired(self, now_ns: int, retry_ns: int) -> list[int]:
        """Leases to revoke now, at most half a second's worth. They are returned again after `retry_ns` if they still
        exist."""
        found: list[int] = []
        for id, lease in self.leases.items():
            if lease.expires_ns <= now_ns and self._revoking.get(id, 0) <= now_ns:
                self._revoking[id] = now_ns + retry_ns
                found.append(id)
                if len(found) == REVOCATIONS_A_SECOND // 2:
                    break
        return found

    def due_checkpoints(self, now_ns: int) -> LeaseCheckpoint | None:
        """The checkpoint that is due; None if there is none."""
        remaining: list[tuple[int, int]] = []
        for lease in self.leases.values():
            if 0 < lease.checkpoint_ns <= now_ns and len(remaining) < CHECKPOINTS_AT_ONCE:
                lease.checkpoint_ns = 0
                left_s = -((now_ns - lease.expires_ns) // SECOND_NS)
                if 0 < left_s < lease.ttl_s:
                    remaining.append((lease.id, left_s))
        return LeaseCheckpoint(tuple(remaining)) if remaining else None

    # -------------------------------------------------------------------------------------------- as a whole

    def dump(self) -> list[list[Any]]:
        leases = [self.leases[id] for id in sorted(self.leases)]
        return [[lease.id, lease.ttl_s, sorted(lease.keys), lease.remaining_s] for lease in leases]

    @classmethod
    def load(cls, dumped: list[list[Any]]) -> Lessor:
        lessor = cls()
        for id, ttl_s, keys, remaining_s in dumped:
            lessor.leases[id] = Lease(id, ttl_s, 0, dict.fromkeys(keys, True), remaining_s)
        return lessor
