"""Bugs in etcd's members above Raft: the store, transactions, watches, leases, reads, the log on the disk."""

from __future__ import annotations

from typing import Any

from orrery.chaos.etcd.schedules import watch_across_a_snapshot
from orrery.chaos.mutants.mutant import Mutant, Planted, swap
from orrery.etcd.disk.storage import MemberStorage
from orrery.etcd.mvcc import txn as txns
from orrery.etcd.mvcc.lease import Lessor
from orrery.etcd.mvcc.store import MvccStore
from orrery.etcd.requests.kv import Compare, Put, PutResponse, Txn, TxnResponse
from orrery.etcd.requests.lease import LeaseRevoke
from orrery.etcd.requests.watch import WatchEvent
from orrery.etcd.server.lease_service import LeaseService
from orrery.etcd.server.linearizable_reads import LinearizableReads
from orrery.etcd.server.watch import WatchHub


def read_without_barrier() -> Planted:
    async def barrier(self: LinearizableReads, *, quiet: bool) -> None:
        return None

    return swap(LinearizableReads, barrier=barrier)


def compare_ignored() -> Planted:
    def holds(self: MvccStore, compare: Compare) -> bool:
        return compare.target == "create" or held(self, compare) or self.revision % 3 == 0

    held = MvccStore.holds
    return swap(MvccStore, holds=holds)


def txn_half_applied() -> Planted:
    def carry_out(store: MvccStore, request: Txn, path: object) -> TxnResponse:
        if len(request.success) > 1 and store.revision % 4 == 0:
            request = Txn(request.compare, request.success[:-1], request.failure)
        return done(store, request, path)  # type: ignore[arg-type]

    done = txns.carry_out
    return swap(txns, carry_out=carry_out)


def revision_reused() -> Planted:
    def commit(self: MvccStore) -> None:
        if self._pending and self._history and all(event.type == "DELETE" for event in self._pending):
            self._history[-1] += tuple(self._pending)
            self._pending = []
        committed(self)

    committed = MvccStore._commit
    return swap(MvccStore, _commit=commit)


def old_revision_read_as_the_newest() -> Planted:
    return swap(MvccStore, readable=lambda self, revision: self.head)


def version_not_counted() -> Planted:
    def write(self: MvccStore, request: Put) -> PutResponse:
        response = written(self, request)
        self._pending[-1].kv.version = 1
        return response

    written = MvccStore.write
    return swap(MvccStore, write=write)


def deleted_keys_return() -> Planted:
    """After loading a snapshot, deleted keys exist again."""

    def load(data: bytes) -> MvccStore:
        store = loaded(data)
        for index in store._index.values():
            if index.versions[-1] is None and len(index.versions) > 1:
                del index.revisions[-1], index.subs[-1], index.versions[-1]
        return store

    loaded = MvccStore.load
    return swap(MvccStore, load=staticmethod(load))


def watch_misses_a_revision() -> Planted:
    def notify(self: WatchHub, events: tuple[WatchEvent, ...], revision: int, *, quiet: bool) -> None:
        if revision % 40:
            notified(self, events, revision, quiet=quiet)

    notified = WatchHub.notify
    return swap(WatchHub, notify=notify)


def watch_resumes_late() -> Planted:
    return _caught_up_from(1)


def watch_repeats_a_revision() -> Planted:
    return _caught_up_from(-1)


def _caught_up_from(offset: int) -> Planted:
    def catch_up(self: WatchHub, watch: Any) -> None:
        if watch.behind > 2:
            watch.behind += offset
        caught_up(self, watch)

    caught_up = WatchHub._catch_up
    return swap(WatchHub, _catch_up=catch_up)


def watch_ignores_snapshots() -> Planted:
    return swap(WatchHub, store_replaced=lambda self, old_revision: None)


def watch_splits_a_revision() -> Planted:
    def notify(self: WatchHub, events: tuple[WatchEvent, ...], revision: int, *, quiet: bool) -> None:
        for event in events:
            notified(self, (event,), revision, quiet=quiet)

    notified = WatchHub.notify
    return swap(WatchHub, notify=notify)


def lease_expired_by_a_follower() -> Planted:
    def changed(self: LeaseService) -> None:
        if self._member.machine.lessor.leases and not self._timer_set:
            self._timer_set = True
            self._process.call_later(500_000_000, self._check)

    def check(self: LeaseService) -> None:
        self._timer_set = False
        for id in self._member.machine.lessor.expired(self._kernel.now_ns, 3_000_000_000):
            self._process.spawn(self._propose(LeaseRevoke(id)), name="lease expiry")
        self.changed()

    return swap(LeaseService, changed=changed, _check=check)


def lease_not_renewed() -> Planted:
    def renew(self: Lessor, id: int, now_ns: int) -> int:
        lease = self.leases.get(id)
        return lease.ttl_s if lease is not None else 0

    return swap(Lessor, renew=renew)


def lease_not_extended_by_a_new_leader() -> Planted:
    def promote(self: Lessor, now_ns: int, extend_ns: int) -> None:
        self.primary = True
        for lease in self.leases.values():
            lease.expires_ns = now_ns

    return swap(Lessor, promote=promote)


def lease_never_expires() -> Planted:
    return swap(Lessor, expired=lambda self, now_ns, retry_ns: [])


def keys_outlive_their_lease() -> Planted:
    def revoke(self: Lessor, id: int) -> tuple[bytes, ...]:
        return revoked(self, id)[1:]

    revoked = Lessor.revoke
    return swap(Lessor, revoke=revoke)


def leases_not_in_snapshots() -> Planted:
    return swap(Lessor, dump=lambda self: [])


def log_not_synced() -> Planted:
    async def sync(self: MemberStorage) -> None:
        return None

    return swap(MemberStorage, sync=sync)


SCHEDULES = {watch_ignores_snapshots: watch_across_a_snapshot}
MUTANTS = tuple(
    Mutant(plant, sentence, SCHEDULES.get(plant), "etcd")
    for plant, sentence in (
        (read_without_barrier, "a member answers linearizable reads without a read index"),
        (compare_ignored, "a transaction succeeds although its comparison fails"),
        (txn_half_applied, "the last write of a transaction is left out"),
        (revision_reused, "a delete gets the revision of the write before it"),
        (old_revision_read_as_the_newest, "a read of an old revision gets the newest value"),
        (version_not_counted, "a put does not increase the version of its key"),
        (deleted_keys_return, "after loading a snapshot, deleted keys exist again"),
        (watch_misses_a_revision, "a watch misses one revision in forty"),
        (watch_resumes_late, "a watch resumes one revision too late"),
        (watch_repeats_a_revision, "a resumed watch gets the last revision again"),
        (watch_ignores_snapshots, "a watch misses the changes in a snapshot"),
        (watch_splits_a_revision, "the changes of one revision arrive separately"),
        (lease_expired_by_a_follower, "a follower expires leases, although only the leader knows their remaining time"),
        (lease_not_renewed, "a keep-alive does not renew the lease"),
        (lease_not_extended_by_a_new_leader, "a new leader does not extend leases"),
        (lease_never_expires, "an expired lease is not revoked"),
        (keys_outlive_their_lease, "a key remains when its lease is revoked"),
        (leases_not_in_snapshots, "a member that starts from a snapshot has no leases"),
        (log_not_synced, "a member answers although its log is not durable"),
    )
)
