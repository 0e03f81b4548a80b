"""The store against plain lists: ranges with every option, comparisons, sizes, records and checksums."""

from __future__ import annotations

import operator
import random
from dataclasses import replace
from itertools import product

import pytest

from orrery.etcd.errors import EtcdError
from orrery.etcd.mvcc import hashing, keys
from orrery.etcd.mvcc.ranges import in_range
from orrery.etcd.mvcc.store import MvccStore
from orrery.etcd.requests.kv import FROM_KEY, Compare, DeleteRange, KeyValue, Put, Range, Txn

FIELDS = {"key": "key", "version": "version", "create": "create_revision", "mod": "mod_revision", "value": "value"}
ALL = Range(FROM_KEY, FROM_KEY)
# Revisions 2 to 9.
WRITES = (
    (Put(b"c", b"1", 5),), (Put(b"a", b"44"), Put(b"x", b"0")), (Put(b"d", b"2"),), (Put(b"b", b"5"),),
    (DeleteRange(b"x"), Put(b"a", b"4")), (Put(b"a", b"3"), Put(b"y", b"")), (DeleteRange(b"y"),),
    (Put(b"c", b"6", 5),),
)


def filled(compacted: int = 0) -> MvccStore:
    store = MvccStore()
    for ops in WRITES:
        store.txn(Txn((), ops, ()))
    if compacted:
        store.compact(compacted)
    return store


@pytest.mark.parametrize(("target", "order"), list(product(FIELDS, ("none", "ascend", "descend"))))
def test_a_range_is_sorted_and_limited_as_in_etcd(target: str, order: str) -> None:
    store = filled()
    for limit in (-1, 0, 1, 2, 4, 5):
        kvs = list(store.range(ALL).kvs)
        if order == "none" and limit > 0:
            kvs = kvs[: limit + 1]  # etcd only reads one more than the limit, and sorts these
        kvs.sort(key=operator.attrgetter(FIELDS[target]), reverse=order == "descend")
        answer = store.range(replace(ALL, limit=limit, sort_target=target, sort_order=order))
        assert list(answer.kvs) == (kvs[:limit] if limit > 0 else kvs)
        assert (answer.count, answer.more) == (4, limit in (1, 2))


@pytest.mark.parametrize(("bound", "field"), list(product(("min", "max"), ("mod_revision", "create_revision"))))
def test_revision_filters_include_their_bound_and_come_before_the_limit(bound: str, field: str) -> None:
    store, within = filled(), operator.ge if bound == "min" else operator.le
    for revision, limit in product((-1, *range(1, 11)), (0, 1)):
        kvs = [kv for kv in store.range(ALL).kvs if within(getattr(kv, field), revision)]
        answer = store.range(replace(ALL, limit=limit, **{f"{bound}_{field}": revision}))
        assert (list(answer.kvs), answer.count) == (kvs[: limit or None], 4)


def test_a_range_can_give_only_keys_or_only_their_count() -> None:
    store = filled()
    kvs = store.range(Range(b"c", b"e", keys_only=True)).kvs
    assert [(kv.key, kv.value) for kv in kvs] == [(b"c", b""), (b"d", b"")]
    for request, count in ((ALL, 4), (Range(b"a"), 1), (Range(b"x"), 0), (replace(ALL, revision=1), 0)):
        answer = store.range(replace(request, count_only=True))
        assert (answer.kvs, answer.count, answer.more, answer.revision) == ((), count, False, 9)
    assert store.range(replace(ALL, revision=-1)) == store.range(ALL)
    assert [store.readable(revision) for revision in (-1, 0, 1, 9)] == [9, 9, 1, 9]
    assert [in_range(key, b"b", b"d") for key in (b"a", b"b", b"c", b"d", b"e")] == [False, True, True, False, False]
    assert [in_range(key, b"b", None) for key in (b"a", b"b", b"c")] == [False, True, False]


@pytest.mark.parametrize(
    ("op", "holds"), [("=", operator.eq), ("!=", operator.ne), ("<", operator.lt), (">", operator.gt)]
)
def test_a_comparison_holds_for_every_key_of_its_range_and_a_missing_key_is_zero(op: str, holds: type) -> None:
    store = filled()
    for (target, field), operand in product({**FIELDS, "lease": "lease"}.items(), range(-1, 11)):
        if target in ("key", "value"):
            continue
        for key, end in ((b"a", None), (b"x", None), (b"a", b"b"), (b"a", b"c"), (b"b", b"z"), (b"x", b"z")):
            values = [getattr(kv, field) for kv in store.range(Range(key, end)).kvs] or [0]
            assert store.holds(Compare(key, target, op, operand, end)) == all(holds(each, operand) for each in values)
    assert not store.holds(Compare(b"x", "value", op, b""))


def test_a_txn_is_checked_whole_before_anything_is_written() -> None:
    store, never = filled(4), Compare(b"a", "version", "=", 0)
    before = store.dump()
    for op, message in (
        (Put(b"n", b"", ignore_value=True), "key not found"), (Put(b"n", b"", ignore_lease=True), "key not found"),
        (Put(b"n", b"", 6), "lease not found"), (Range(b"a", revision=3), "compacted"),
        (Range(b"a", revision=11), "future"),
    ):
        for ops in ((op,), (Put(b"m", b""), Txn((never,), (), (op,)))):
            with pytest.raises(EtcdError, match=message):
                store.txn(Txn((), ops, ()), lease_exists=lambda id: id == 5)
    assert store.dump() == before
    done = store.txn(Txn((), (Txn((never,), (), (Put(b"c", b"7", ignore_lease=True, prev_kv=True),)),), ()))
    (inner,) = done.responses
    assert (done.revision, inner.revision, inner.succeeded, inner.responses[0].prev.value) == (10, 0, False, b"6")
    store.put(Put(b"c", b"", store.get(b"c").lease + 1, ignore_value=True))
    assert store.get(b"c") == KeyValue(b"c", b"7", 2, 11, 4, 6)


def test_a_key_that_a_txn_writes_and_deletes_has_its_old_value_as_the_previous_one() -> None:
    store = filled()
    old = store.get(b"a")
    done = store.txn(Txn((), (Put(b"a", b"9"), DeleteRange(b"a", prev_kv=True), DeleteRange(b"b")), ()))
    assert store.events_at(10)[1].prev_kv == old and store.events_at(10)[1].kv == KeyValue(b"a", b"", 0, 10, 0)
    store.compact(10)
    assert [event.kv.key for event in store.events_at(10)] == [b"a", b"b"]
    assert [(each.main, each.sub) for each in store.versions()][-2:] == [(10, 1), (10, 2)]
    assert [each.deleted for each in done.responses[1:]] == [1, 1]


@pytest.mark.parametrize("compacted", range(10))
def test_records_size_and_history_survive_compaction_and_loading(compacted: int) -> None:
    store, everything = filled(compacted), list(filled().versions())
    assert [(each.main, each.sub) for each in everything][:3] == [(2, 0), (3, 0), (3, 1)]
    replaced = {each.kv.key: each.main for each in everything if each.main <= compacted}
    kept = [
        each for each in everything
        if each.main >= compacted or (each.main == replaced[each.kv.key] and not each.tombstone)
    ]
    for one in (store, MvccStore.load(store.dump())):
        assert list(one.versions()) == kept
        assert one.size_bytes == sum(len(each.kv.key + each.kv.value) for each in kept if not each.tombstone)
        assert one.compacted == (compacted or -1)
        history = list(one.revisions_from(compacted))
        assert history[-1:] == [one.events_at(9)] and len(history) == 10 - max(compacted, 2)
        assert history == list(store.revisions_from(compacted))
        assert history[1:] == list(filled().revisions_from(max(compacted, 2) + 1))


@pytest.mark.parametrize("size", [0, 3, 10_007, 10_008, 14_331, 50_000])
def test_the_checksum_of_long_data_is_the_same_as_that_of_its_short_pieces(size):
    data, crc = random.Random(size).randbytes(size), 0
    for start in range(0, size, 999):
        crc = hashing.crc32c(data[start : start + 999], crc)
    assert hashing.crc32c(data) == crc
    assert hashing.crc32c(b"89", hashing.crc32c(b"1234567")) == 0xE3069283  # the algorithm's check value


@pytest.mark.parametrize("compacted", [0, 3, 6, 8])
def test_the_checksum_covers_the_records_that_a_compaction_is_sure_to_keep(compacted: int) -> None:
    store = filled(compacted)
    for revision in range(compacted + 1, 10):
        current = [(kv.key, kv.mod_revision) for kv in store.range(replace(ALL, revision=revision)).kvs]
        parts = [
            hashing.revision_name(main, sub, tombstone=tombstone) + hashing.content(kv, tombstone=tombstone)
            for main, sub, tombstone, kv in store.versions()
            if main <= revision and (main > compacted or (kv.key, main) in current)
        ]
        assert store.hash(revision) == hashing.crc32c(hashing.BUCKET + b"".join(parts))
    assert store.hash() == store.hash(9)
    for revision in (*range(1, compacted + 1), 10):
        with pytest.raises(EtcdError, match="future" if revision == 10 else "compacted"):
            store.hash(revision)


@pytest.mark.parametrize("compacted", [0, 5, 7, 9])
@pytest.mark.parametrize(("place", "key", "value"), [(0, b"a", b"2"), (5, b"b", b"4"), (4, b"a", b"2")])
def test_a_flipped_bit_changes_one_value_and_its_event(compacted: int, place: int, key: bytes, value: bytes) -> None:
    assert MvccStore().flip_bit(place) == b""
    store = filled(compacted)
    store.put(Put(b"empty", b""))
    wanted = [each._replace(kv=replace(each.kv, value=value)) if each.kv is store.get(key) else each
              for each in store.versions()]
    assert store.flip_bit(place) == key
    assert store.get(key).value == value and list(store.versions()) == wanted
    store.put(Put(b"0", b"abc"))
    assert store.flip_bit(0) == b"0" and store.get(b"0").value == b"`bc"


@pytest.mark.parametrize("first", [0, 5])
def test_sorted_keys_give_every_range_and_keep_their_blocks_small(first: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(keys, "BLOCK_KEYS", 2)
    names = [bytes([2 * (number * 7 % 13) + 1]) for number in range(1, 14)]
    ordered = keys.SortedKeys(names[:first])
    for count in range(first + 1, len(names) + 1):
        ordered.add(names[count - 1])
        assert (list(ordered), len(ordered)) == (sorted(names[:count]), count)
        assert all(0 < len(block) < 4 for block in ordered.between(b"", None))
    bounds = [bytes([number]) for number in range(28)]
    for start, end in product(bounds, (*bounds, None)):
        wanted = [name for name in sorted(names) if start <= name and (end is None or name < end)]
        assert [name for block in ordered.between(start, end) for name in block] == wanted
