"""The store: revisions, ranges, transactions, history, compaction."""

from __future__ import annotations

import hashlib

import pytest
from etcd_history import events_from

from orrery.etcd.errors import EtcdError
from orrery.etcd.mvcc.keys import SortedKeys
from orrery.etcd.mvcc.store import MvccStore
from orrery.etcd.requests.kv import FROM_KEY, Compare, DeleteRange, KeyValue, Put, Range, Txn


def put(store: MvccStore, key: bytes, value: bytes = b"v") -> int:
    return store.put(Put(key, value)).revision


def keys(store: MvccStore, key: bytes, range_end: bytes | None = None, **how: int) -> list[bytes]:
    return [kv.key for kv in store.range(Range(key, range_end, **how)).kvs]  # type: ignore[arg-type]


def text(error: pytest.ExceptionInfo[EtcdError]) -> str:
    return error.value.message


def test_an_empty_store_is_at_revision_1_as_in_etcd() -> None:
    assert MvccStore().range(Range(b"a")).revision == 1


def test_each_put_creates_a_revision_and_increments_the_keys_version() -> None:
    store = MvccStore()
    assert put(store, b"a", b"1") == 2
    assert put(store, b"a", b"2") == 3
    assert store.get(b"a") == KeyValue(b"a", b"2", 2, 3, 2)


def test_a_put_returns_the_previous_value() -> None:
    store = MvccStore()
    put(store, b"a", b"1")
    assert store.put(Put(b"a", b"2")).prev is None
    assert store.put(Put(b"a", b"3", prev_kv=True)).prev == KeyValue(b"a", b"2", 2, 3, 2)


def test_a_put_after_a_delete_starts_again_at_version_1() -> None:
    store = MvccStore()
    put(store, b"a")
    assert store.delete(DeleteRange(b"a")).deleted == 1
    assert store.get(b"a") is None
    put(store, b"a")
    assert store.get(b"a") == KeyValue(b"a", b"v", 4, 4, 1)


def test_a_delete_without_matching_keys_creates_no_revision() -> None:
    store = MvccStore()
    response = store.delete(DeleteRange(b"a"))
    assert (response.deleted, response.revision, store.revision) == (0, 1, 1)


def test_a_range_is_sorted_and_excludes_its_end() -> None:
    store = MvccStore()
    for key in (b"c", b"a", b"b", b"d"):
        put(store, key)
    assert keys(store, b"b", b"d") == [b"b", b"c"]
    assert keys(store, b"b", FROM_KEY) == [b"b", b"c", b"d"]
    assert keys(store, b"b") == [b"b"]


def test_a_limited_range_returns_the_total_count_and_the_more_flag() -> None:
    store = MvccStore()
    for key in (b"a", b"b", b"c"):
        put(store, key)
    response = store.range(Range(b"a", FROM_KEY, limit=2))
    assert (len(response.kvs), response.count, response.more) == (2, 3, True)
    response = store.range(Range(b"a", FROM_KEY, limit=3))
    assert (len(response.kvs), response.count, response.more) == (3, 3, False)
    response = store.range(Range(b"a", FROM_KEY, count_only=True))
    assert (len(response.kvs), response.count) == (0, 3)


def test_every_past_revision_can_be_read() -> None:
    store = MvccStore()
    put(store, b"a", b"1")
    put(store, b"b", b"1")
    put(store, b"a", b"2")
    store.delete(DeleteRange(b"a"))
    seen = [
        [(kv.key, kv.value) for kv in store.range(Range(b"a", FROM_KEY, revision=revision)).kvs]
        for revision in range(1, 6)
    ]
    assert seen == [[], [(b"a", b"1")], [(b"a", b"1"), (b"b", b"1")], [(b"a", b"2"), (b"b", b"1")], [(b"b", b"1")]]


def test_a_future_revision_cannot_be_read() -> None:
    with pytest.raises(EtcdError) as error:
        MvccStore().range(Range(b"a", revision=9))
    assert text(error) == "etcdserver: mvcc: required revision is a future revision"


def test_a_txn_with_several_writes_creates_one_revision() -> None:
    store = MvccStore()
    put(store, b"c")
    response = store.txn(Txn((), (Put(b"a", b"1"), Put(b"b", b"2"), DeleteRange(b"c")), ()))
    assert (response.succeeded, response.revision, store.revision) == (True, 3, 3)
    assert [part.revision for part in response.responses] == [3, 3, 3]
    assert [(event.type, event.kv.key) for event in events_from(store, 3)] == [
        ("PUT", b"a"),
        ("PUT", b"b"),
        ("DELETE", b"c"),
    ]


def test_a_read_only_txn_creates_no_revision() -> None:
    store = MvccStore()
    put(store, b"a")
    response = store.txn(Txn((), (Range(b"a"),), ()))
    assert (response.revision, store.revision) == (2, 2)


def test_a_range_in_a_txn_sees_the_writes_before_it() -> None:
    store = MvccStore()
    response = store.txn(Txn((), (Put(b"a", b"1"), Range(b"a")), ()))
    assert response.responses[1].kvs[0].value == b"1"  # type: ignore[union-attr]


@pytest.mark.parametrize(
    ("compare", "holds"),
    [
        (Compare(b"a", "mod", "=", 3), True),
        (Compare(b"a", "mod", ">", 3), False),
        (Compare(b"a", "create", "<", 3), True),
        (Compare(b"a", "version", "!=", 1), True),
        (Compare(b"a", "value", "=", b"2"), True),
        (Compare(b"a", "lease", "=", 0), True),
        (Compare(b"none", "mod", "=", 0), True),
        (Compare(b"none", "create", ">", 0), False),
        (Compare(b"none", "value", "!=", b"x"), False),
    ],
)
def test_each_kind_of_comparison_in_a_txn_works(compare: Compare, holds: bool) -> None:
    store = MvccStore()
    put(store, b"a", b"1")
    put(store, b"a", b"2")
    response = store.txn(Txn((compare,), (Put(b"yes", b""),), (Put(b"no", b""),)))
    assert response.succeeded is holds
    assert (store.get(b"yes") is not None) is holds
    assert (store.get(b"no") is not None) is not holds


def test_compaction_keeps_only_versions_needed_from_its_revision_on() -> None:
    store = MvccStore()
    put(store, b"a", b"1")  # 2
    put(store, b"a", b"2")  # 3
    put(store, b"b", b"1")  # 4
    store.delete(DeleteRange(b"b"))  # 5
    put(store, b"a", b"3")  # 6
    store.compact(5)
    assert store.range(Range(b"a", revision=5)).kvs[0].value == b"2"
    assert keys(store, b"b", revision=5) == []
    assert store.range(Range(b"a")).kvs[0] == KeyValue(b"a", b"3", 2, 6, 3)
    for revision in (2, 3, 4):
        with pytest.raises(EtcdError) as error:
            store.range(Range(b"a", revision=revision))
        assert text(error) == "etcdserver: mvcc: required revision has been compacted"


def test_an_already_compacted_or_future_revision_cannot_be_compacted() -> None:
    store = MvccStore()
    put(store, b"a")
    put(store, b"a")
    store.compact(3)
    with pytest.raises(EtcdError, match="has been compacted"):
        store.compact(3)
    with pytest.raises(EtcdError, match="is a future revision"):
        store.compact(4)


def test_events_from_any_revision_include_the_previous_values() -> None:
    store = MvccStore()
    put(store, b"a", b"1")
    put(store, b"a", b"2")
    store.delete(DeleteRange(b"a"))
    told = [
        (event.type, event.kv.mod_revision, event.prev_kv.value if event.prev_kv else None)
        for event in events_from(store, 1)
    ]
    assert told == [("PUT", 2, None), ("PUT", 3, b"1"), ("DELETE", 4, b"2")]
    assert [event.kv.mod_revision for event in events_from(store, 4)] == [4]
    assert list(events_from(store, 5)) == []


def test_events_since_the_compacted_revision_are_complete() -> None:
    store = MvccStore()
    for number in range(5):
        put(store, b"a", b"%d" % number)
    store.compact(4)
    assert [event.kv.mod_revision for event in events_from(store, 4)] == [4, 5, 6]
    with pytest.raises(EtcdError, match="has been compacted"):
        list(events_from(store, 3))


def test_a_store_can_be_serialized_and_loaded() -> None:
    store = MvccStore()
    put(store, b"a", b"1")
    store.txn(Txn((), (Put(b"b", b"1"), Put(b"a", b"2")), ()))
    store.compact(3)
    store.delete(DeleteRange(b"b"))
    put(store, b"c", b"\xff\x00")
    again = MvccStore.load(store.dump())
    assert again.dump() == store.dump()
    assert again.size_bytes == store.size_bytes
    assert list(events_from(again, 4)) == list(events_from(store, 4))
    assert put(again, b"a") == put(store, b"a")
    assert again.get(b"a") == store.get(b"a")


def test_a_txn_that_deletes_a_key_and_then_keeps_its_value_is_refused() -> None:
    store = MvccStore()
    put(store, b"a")
    before = store.dump()
    with pytest.raises(EtcdError, match="key not found"):
        store.txn(Txn((), (DeleteRange(b"a", FROM_KEY), Put(b"a", b"", ignore_value=True)), ()))
    assert store.dump() == before


def test_compaction_keeps_a_tombstone_at_its_own_revision_for_watches() -> None:
    store = MvccStore()
    put(store, b"a")
    store.delete(DeleteRange(b"a"))  # 3
    put(store, b"b")
    store.compact(3)
    again = MvccStore.load(store.dump())
    for one in (store, again):
        assert [(event.type, event.kv.key, event.prev_kv) for event in events_from(one, 3)] == [
            ("DELETE", b"a", None),
            ("PUT", b"b", None),
        ]
        one.compact(4)
        assert [version.kv.key for version in one.versions()] == [b"b"]


def test_a_stores_records_are_in_etcds_order_and_can_rebuild_it() -> None:
    store = MvccStore()
    put(store, b"b", b"1")
    store.txn(Txn((), (Put(b"c", b"2"), DeleteRange(b"b"), Put(b"a", b"3")), ()))
    assert [(version.main, version.sub, version.tombstone, version.kv.key) for version in store.versions()] == [
        (2, 0, False, b"b"),
        (3, 0, False, b"c"),
        (3, 1, True, b"b"),
        (3, 2, False, b"a"),
    ]
    again = MvccStore.of(store.revision, store.compacted, store.versions())
    assert again.dump() == store.dump() and again.hash() == store.hash()


def test_a_hundred_thousand_keys_are_kept_sorted() -> None:
    keys = SortedKeys()
    some = [hashlib.sha1(b"%d" % number).digest() for number in range(100_000)]
    for key in some:
        keys.add(key)
    some.sort()
    assert list(keys) == some and len(keys) == 100_000
    low, high = some[1234], some[98_765]
    assert [key for part in keys.between(low, high) for key in part] == some[1234:98_765]
    assert [key for part in keys.between(low + b"x", None) for key in part] == some[1235:]
