"""Applies commands to the store, the leases and the users. It depends only on the log, so all members get the same
result.

Permissions are checked here, with the users as they are at this entry.
"""

from __future__ import annotations

from dataclasses import dataclass

from orrery.etcd import errors
from orrery.etcd.auth import access as auth_access
from orrery.etcd.auth.store import NOBODY, AuthInfo, AuthStore
from orrery.etcd.disk import encoding
from orrery.etcd.mvcc.lease import Lessor
from orrery.etcd.mvcc.store import MvccStore
from orrery.etcd.requests import METHODS
from orrery.etcd.requests.auth import AuthCommand
from orrery.etcd.requests.kv import Compaction, CompactResponse, DeleteRange, Put, Range, Txn
from orrery.etcd.requests.lease import LeaseCheckpoint, LeaseGrant, LeaseResponse, LeaseRevoke
from orrery.etcd.requests.log import Command, Response
from orrery.etcd.requests.watch import WatchEvent


class StateImage:
    """A state machine as bytes. The trace shows only its size."""

    __slots__ = ("data", "revision")

    def __init__(self, data: bytes, revision: int) -> None:
        self.data = data
        self.revision = revision

    def to_trace(self) -> dict[str, int]:
        return {"size_bytes": len(self.data), "revision": self.revision}


@dataclass(slots=True)
class Applied:
    """The result of one entry: an answer or an error, and the events of the revision that it made, if any."""

    response: Response | None
    error: errors.EtcdError | None
    events: tuple[WatchEvent, ...]


class StateMachine:
    """The store, the leases and the users of one member."""

    def __init__(self) -> None:
        self.store = MvccStore()
        self.lessor = Lessor()
        self.auth = AuthStore()

    def apply(self, command: Command, now_ns: int, *, asker: AuthInfo = NOBODY, index: int = 0) -> Applied:
        """Carry out the command of entry `index`. `now_ns` only affects leases and tokens, whose time each member
        tracks by itself."""
        before = self.store.revision
        try:
            auth_access.check(self.auth, self.lessor, asker, command)
            if isinstance(command, Txn):  # nearly all commands
                response: Response = self.store.txn(command, lease_exists=self.lessor.leases.__contains__)
            elif isinstance(command, AuthCommand):
                response = self.auth.carry_out(command, asker, before, index, now_ns)
            else:
                response = self._carry_out(command, now_ns)
        except errors.EtcdError as error:
            return Applied(None, error, ())
        if self.store.revision == before:
            return Applied(response, None, ())
        events = self.store.events_at(self.store.revision)
        self._follow_leases(events)
        return Applied(response, None, events)

    def _carry_out(self, command: Command, now_ns: int) -> Response:
        store = self.store
        match command:
            case Put():
                if command.lease and command.lease not in self.lessor.leases:
                    raise errors.lease_not_found()
                return store.put(command)
            case DeleteRange():
                return store.delete(command)
            case Range():
                return store.range(command)
            case Compaction(revision):
                store.compact(revision)
                return CompactResponse(store.revision)
            case LeaseGrant(id, ttl_s):
                lease = self.lessor.grant(id, ttl_s, now_ns)
                return LeaseResponse(id, lease.ttl_s, store.revision)
            case LeaseRevoke(id):
                keys = self.lessor.revoke(id)
                store.txn(Txn((), tuple(DeleteRange(key) for key in keys), ()))
                return LeaseResponse(id, 0, store.revision)
            case LeaseCheckpoint():
                self.lessor.checkpoint(command, now_ns)
                return LeaseResponse(0, 0, store.revision)
        raise errors.unimplemented(METHODS.get(type(command), type(command).__name__))

    def _follow_leases(self, events: tuple[WatchEvent, ...]) -> None:
        """Attach each key to the lease of its newest version."""
        for event in events:
            kv, prev = event.kv, event.prev_kv
            if prev is not None and prev.lease and prev.lease != kv.lease:
                self.lessor.detach(prev.lease, kv.key)
            if kv.lease:
                self.lessor.attach(kv.lease, kv.key)

    def image(self) -> StateImage:
        parts = [self.store.dump(), self.lessor.dump(), self.auth.dump()]
        return StateImage(encoding.pack(parts), self.store.revision)

    def restore(self, image: StateImage) -> None:
        store, leases, auth = encoding.unpack(image.data)
        self.store, self.lessor, self.auth = MvccStore.load(store), Lessor.load(leases), AuthStore.load(auth)
