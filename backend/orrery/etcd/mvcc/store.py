"""The key-value store: every key at every revision since the last compaction.

Each write makes a new revision of the whole store. A put creates a key (version 1) or changes it (the next version); a
delete ends it with a tombstone. Reading at a revision takes, for each key, its newest version up to that revision.
Watches read the same history ordered by revision.

Compaction at a revision keeps what can be read at that revision, and everything newer. Events of the revision itself
can still be watched, but without previous values (its tombstones stay for this, as since etcd 3.5.19).

Pure: no time, no waiting. Returned objects are shared and must not be changed.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from itertools import islice
from typing import NamedTuple

from orrery.etcd import errors
from orrery.etcd.disk import encoding
from orrery.etcd.mvcc import hashing
from orrery.etcd.mvcc import txn as txns
from orrery.etcd.mvcc.keys import SortedKeys
from orrery.etcd.mvcc.ranges import filtered_and_sorted, is_arranged
from orrery.etcd.requests.kv import (
    FROM_KEY,
    Compare,
    DeleteRange,
    DeleteResponse,
    KeyValue,
    Put,
    PutResponse,
    Range,
    RangeResponse,
    Txn,
    TxnResponse,
)
from orrery.etcd.requests.watch import WatchEvent

NEVER_COMPACTED = -1


class KeyVersion(NamedTuple):
    """One record of etcd's database: revision `main`, position `sub` within it, and the key at that time. For a
    tombstone `kv` has only the key and the revision."""

    main: int
    sub: int
    tombstone: bool
    kv: KeyValue


class _KeyIndex:
    """The versions of one key: ascending revisions, and the key at each (None: deleted)."""

    __slots__ = ("revisions", "subs", "versions")

    def __init__(self) -> None:
        self.revisions: list[int] = []
        self.subs: list[int] = []  # the position within the revision: a Txn writes several keys
        self.versions: list[KeyValue | None] = []

    def add(self, revision: int, sub: int, version: KeyValue | None) -> None:
        self.revisions.append(revision)
        self.subs.append(sub)
        self.versions.append(version)

    def at(self, revision: int) -> KeyValue | None:
        place = bisect_right(self.revisions, revision)
        return self.versions[place - 1] if place else None

    def compact(self, revision: int) -> bool:
        """Drop what is not needed at `revision` or later; returns whether anything is left."""
        keep = bisect_right(self.revisions, revision) - 1
        if keep >= 0 and self.versions[keep] is None and self.revisions[keep] < revision:
            keep += 1  # a tombstone: the key did not exist
        if keep > 0:
            del self.revisions[:keep], self.subs[:keep], self.versions[:keep]
        return bool(self.revisions)


class MvccStore:
    """The keys of one member. `revision` is the newest, `compacted` the oldest that can still be read."""

    def __init__(self) -> None:
        self.revision = 1  # an empty store of etcd is at revision 1
        self.compacted = NEVER_COMPACTED
        self._keys = SortedKeys()  # every key that has versions
        self._index: dict[bytes, _KeyIndex] = {}
        self._history: list[tuple[WatchEvent, ...]] = []  # events by revision, starting at _history_from
        self._history_from = 2
        self._pending: list[WatchEvent] = []  # events of the current write
        self.size_bytes = 0  # of all versions in the store

    # -------------------------------------------------------------------------------------------- reading

    @property
    def head(self) -> int:
        """The newest revision that a reader sees: inside a Txn that has written, the one that it is making."""
        return self.revision + 1 if self._pending else self.revision

    def get(self, key: bytes) -> KeyValue | None:
        index = self._index.get(key)
        return index.versions[-1] if index else None

    def range(self, request: Range) -> RangeResponse:
        """Raises EtcdError for a revision that is compacted or in the future."""
        head = self.head
        revision = self.readable(request.revision) if request.revision > 0 else head
        kvs: Iterable[KeyValue]
        if not request.range_end:
            index = self._index.get(request.key)
            found = None if index is None else index.versions[-1] if revision >= head else index.at(revision)
            kvs, count = ((found,), 1) if found is not None else ((), 0)
        elif request.count_only:
            kvs, count = (), sum(1 for _ in self._scan(request.key, request.range_end, revision))
        else:
            kvs = list(self._scan(request.key, request.range_end, revision))
            count = len(kvs)
        if request.count_only:
            return RangeResponse((), head, count, False)
        if is_arranged(request):
            kvs = filtered_and_sorted(kvs, request)
        answer = tuple(kvs)
        more = 0 < request.limit < len(answer)
        if more:
            answer = answer[: request.limit]
        if request.keys_only:
            answer = tuple(replace(kv, value=b"") for kv in answer)
        return RangeResponse(answer, head, count, more)

    def readable(self, revision: int) -> int:
        """The revision that a reader asked for. Raises EtcdError if it is compacted or in the future."""
        if revision <= 0:
            return self.head
        if revision > self.head:
            raise errors.future_revision()
        if revision < self.compacted:
            raise errors.compacted()
        return revision

    def holds(self, compare: Compare) -> bool:
        """Whether a comparison of a Txn holds, for every key if it has a range."""
        if compare.range_end:
            return txns.holds(compare, tuple(self._scan(compare.key, compare.range_end, self.head)))
        found = self.get(compare.key)
        return txns.holds(compare, () if found is None else (found,))

    def _scan(self, key: bytes, range_end: bytes, revision: int) -> Iterator[KeyValue]:
        index = self._index
        newest = revision >= self.head
        for keys in self._keys.between(key, None if range_end == FROM_KEY else range_end):
            for key in keys:
                found = index[key].versions[-1] if newest else index[key].at(revision)
                if found is not None:
                    yield found

    # -------------------------------------------------------------------------------------------- writing

    def put(self, request: Put) -> PutResponse:
        """Raises EtcdError before changing anything if the value or lease to keep does not exist."""
        txns.check_put(self, request)
        response = self.write(request)
        self._commit()
        return response

    def delete(self, request: DeleteRange) -> DeleteResponse:
        response = self.erase(request)
        self._commit()
        return response

    def txn(self, request: Txn, *, lease_exists: Callable[[int], bool] = txns.any_lease) -> TxnResponse:
        """Atomic: EtcdError is raised before anything is changed. All comparisons, also those of inner Txns, see the
        store as it was before."""
        put = txns.plain_put(self, request)
        if put is not None:
            response = TxnResponse(True, (self.write(put),), 0)
        else:
            path = txns.path_of(self, request)
            txns.check(self, request, iter(path), lease_exists)
            response = txns.carry_out(self, request, iter(path))
        response.revision = self.head
        self._commit()
        return response

    def write(self, request: Put) -> PutResponse:
        """Put a key as a part of the current write."""
        revision, key = self.revision + 1, request.key
        index = self._index.get(key)
        if index is None:
            index = self._index[key] = _KeyIndex()
            self._keys.add(key)
        prev = index.versions[-1] if index.versions else None
        value, lease = request.value, request.lease
        if prev is None:
            kv = KeyValue(key, value, revision, revision, 1, lease)
        else:
            value = prev.value if request.ignore_value else value
            lease = prev.lease if request.ignore_lease else lease
            kv = KeyValue(key, value, prev.create_revision, revision, prev.version + 1, lease)
        index.add(revision, len(self._pending), kv)
        self.size_bytes += len(key) + len(value)
        self._pending.append(WatchEvent("PUT", kv, prev))
        return PutResponse(revision, prev if request.prev_kv else None)

    def erase(self, request: DeleteRange) -> DeleteResponse:
        """Delete a key as a part of the current write."""
        doomed: tuple[KeyValue, ...]
        if not request.range_end:
            found = self.get(request.key)
            doomed = (found,) if found is not None else ()
        else:
            doomed = tuple(self._scan(request.key, request.range_end, self.head))
        revision = self.revision + 1
        for kv in doomed:
            index = self._index[kv.key]
            prev = index.at(self.revision) if kv.mod_revision == revision else kv
            index.add(revision, len(self._pending), None)
            self._pending.append(WatchEvent("DELETE", _tombstone(kv.key, revision), prev))
        return DeleteResponse(self.head, len(doomed), doomed if request.prev_kv else ())

    def _commit(self) -> None:
        """End the current write: it becomes a revision if it changed anything."""
        if self._pending:
            self.revision += 1
            self._history.append(tuple(self._pending))
            self._pending = []

    def flip_bit(self, place: int) -> bytes:
        """Flip a bit of some key's value, as a damaged disk would; returns the key. Only for faults."""
        keys = [key for key in self._keys if (kv := self.get(key)) is not None and kv.value]
        if not keys:
            return b""
        index = self._index[keys[place % len(keys)]]
        old = index.versions[-1]
        assert old is not None
        new = replace(old, value=bytes([old.value[0] ^ 1]) + old.value[1:])
        index.versions[-1] = new
        at = index.revisions[-1] - self._history_from
        if at >= 0:
            events = self._history[at]
            self._history[at] = tuple(replace(event, kv=new) if event.kv is old else event for event in events)
        return old.key

    # -------------------------------------------------------------------------------------------- history

    def events_at(self, revision: int) -> tuple[WatchEvent, ...]:
        return self._history[revision - self._history_from]

    def revisions_from(self, revision: int) -> Iterator[tuple[WatchEvent, ...]]:
        """The events of each revision from `revision` on. Raises EtcdError if some of them are gone."""
        if revision < self.compacted:
            raise errors.compacted()
        return islice(self._history, max(revision - self._history_from, 0), None)

    def compact(self, revision: int) -> None:
        """Drop the history before `revision`. Raises EtcdError if it is compacted already or in the future."""
        if revision <= self.compacted:
            raise errors.compacted()
        if revision > self.revision:
            raise errors.future_revision()
        self.compacted = revision
        gone = [key for key, index in self._index.items() if not index.compact(revision)]
        for key in gone:
            del self._index[key]
        if gone:
            self._keys = SortedKeys(self._index)
        first = max(revision, self._history_from)
        del self._history[: first - self._history_from]
        self._history_from = first
        if first == revision and self._history:
            self._history[0] = tuple(
                replace(event, prev_kv=None)
                for sub, event in enumerate(self._history[0])
                if self._index[event.kv.key].subs[0] == sub  # not overwritten within the revision
            )
        self.size_bytes = sum(
            len(key) + len(version.value)
            for key, index in self._index.items()
            for version in index.versions
            if version is not None
        )

    def erase_earlier_values(self) -> None:
        """Overwrites the values of all versions but the latest with zeros, which take the same room."""
        erased = (
            each if (latest := self.get(each.kv.key)) and latest.mod_revision == each.main
            else each._replace(kv=replace(each.kv, value=bytes(len(each.kv.value))))
            for each in self.versions()
        )
        store = self.of(self.revision, self.compacted, erased)
        self._index, self._history, self._history_from = store._index, store._history, store._history_from

    # -------------------------------------------------------------------------------------------- dump and load

    def versions(self) -> Iterator[KeyVersion]:
        """Every record that etcd's database would hold, sorted by revision and position."""
        first = self._history_from
        survivors = [
            KeyVersion(revision, sub, False, kv)
            for index in self._index.values()
            for revision, sub, kv in zip(index.revisions[:1], index.subs, index.versions, strict=False)
            if revision < first and kv is not None
        ]
        survivors.sort()
        yield from survivors
        for main, events in enumerate(self._history, start=first):
            if main != self.compacted:
                for sub, event in enumerate(events):
                    yield KeyVersion(main, sub, event.type == "DELETE", event.kv)
                continue
            for event in events:  # some events of this revision may be gone
                yield KeyVersion(main, self._index[event.kv.key].subs[0], event.type == "DELETE", event.kv)

    def hash(self, revision: int = 0) -> int:
        """etcd's checksum of everything up to `revision` (0: the newest). Members with the same compaction have the
        same one. Raises EtcdError for a revision that is compacted or in the future."""
        if 0 < revision <= self.compacted:
            raise errors.compacted()
        if revision > self.revision:
            raise errors.future_revision()
        revision = revision or self.revision
        kept = {(kv.key, kv.mod_revision): True for kv in self._scan(FROM_KEY, FROM_KEY, revision)}
        parts = [hashing.BUCKET]
        for main, sub, tombstone, kv in self.versions():
            if main > revision:
                break
            if main <= self.compacted and (tombstone or (kept and (kv.key, main) not in kept)):
                continue  # compaction may have removed it already
            parts.append(hashing.revision_name(main, sub, tombstone=tombstone))
            parts.append(hashing.content(kv, tombstone=tombstone))
        return hashing.crc32c(b"".join(parts))

    def dump(self) -> bytes:
        """The whole store as bytes: equal stores give equal bytes."""
        versions = [
            [main, sub, kv.key] + ([] if tombstone else [kv.value, kv.create_revision, kv.version, kv.lease])
            for main, sub, tombstone, kv in self.versions()
        ]
        return encoding.pack([self.revision, self.compacted, versions])

    @classmethod
    def load(cls, data: bytes) -> MvccStore:
        revision, compacted, versions = encoding.unpack(data)
        return cls.of(
            revision,
            compacted,
            (
                KeyVersion(main, sub, False, KeyValue(key, rest[0], rest[1], main, rest[2], rest[3]))
                if rest
                else KeyVersion(main, sub, True, _tombstone(key, main))
                for main, sub, key, *rest in versions
            ),
        )

    @classmethod
    def of(cls, revision: int, compacted: int, versions: Iterable[KeyVersion]) -> MvccStore:
        """A store from the records of a database, in their order."""
        store = cls()
        store.revision, store.compacted = revision, compacted
        store._history_from = first = max(compacted, 2)
        history: list[list[WatchEvent]] = [[] for _ in range(first, revision + 1)]
        for main, sub, tombstone, kv in versions:
            index = store._index.get(kv.key)
            if index is None:
                index = store._index[kv.key] = _KeyIndex()
            prev = index.at(main - 1) if main > compacted and kv.create_revision != main else None
            index.add(main, sub, None if tombstone else kv)
            if not tombstone:
                store.size_bytes += len(kv.key) + len(kv.value)
            if main >= first:
                history[main - first].append(WatchEvent("DELETE" if tombstone else "PUT", kv, prev))
        store._history = [tuple(events) for events in history]
        store._keys = SortedKeys(store._index)
        return store


def _tombstone(key: bytes, revision: int) -> KeyValue:
    return KeyValue(key, b"", 0, revision, 0)
