"""bbolt's file format: written files can be read, damaged ones are refused."""

from __future__ import annotations

import struct

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from orrery.etcd.disk import bbolt
from orrery.etcd.disk.bbolt import Bucket, Damaged

PAGE = bbolt.PAGE_BYTES


def database(count: int = 3000, value_bytes: int = 40) -> bytes:
    """Enough pages for two levels of branches, an inline bucket, a nested bucket, and a value of several pages."""
    keys = Bucket({f"key-{number:06}".encode(): bytes([number % 251]) * value_bytes for number in range(count)})
    return bbolt.write(
        {
            b"big": Bucket({b"one": b"x" * 3 * PAGE, b"two": b"y"}),
            b"empty": Bucket(),
            b"keys": keys,
            b"nested": Bucket({b"in": Bucket({b"a": b"1"}, sequence=5), b"plain": b"2"}),
            b"small": Bucket({b"a": b"1"}, sequence=7),
        },
        transaction=9,
    )


def refused(data: bytes) -> str:
    with pytest.raises(Damaged) as caught:
        bbolt.read(data)
    return str(caught.value)


def patched(data: bytes, at: int, layout: str, *values: int) -> bytes:
    copy = bytearray(data)
    struct.pack_into(layout, copy, at, *values)
    return bytes(copy)


def page_of(data: bytes, flags: int) -> int:
    """The first page of a kind."""
    return next(
        at for at in range(2 * PAGE, len(data), PAGE)
        if struct.unpack_from("<QHHI", data, at)[:2] == (at // PAGE, flags)
    )


def test_a_written_database_can_be_read_back() -> None:
    found = bbolt.read(database())
    assert (found.page_bytes, found.transaction, found.size_bytes) == (PAGE, 9, len(database()))
    items = found.root.items
    assert list(items) == [b"big", b"empty", b"keys", b"nested", b"small"]
    assert items[b"small"] == Bucket({b"a": b"1"}, sequence=7)
    assert items[b"nested"] == Bucket({b"in": Bucket({b"a": b"1"}, sequence=5), b"plain": b"2"})
    keys = items[b"keys"]
    assert isinstance(keys, Bucket) and len(keys.items) == 3000 and list(keys.items) == sorted(keys.items)


def test_insertion_order_does_not_change_the_file() -> None:
    items = {f"{number}".encode(): b"v" * number for number in range(300)}
    backwards = dict(reversed(items.items()))
    assert bbolt.write({b"a": Bucket(items)}) == bbolt.write({b"a": Bucket(backwards)})


@settings(max_examples=60, deadline=None)
@given(
    st.dictionaries(
        st.binary(min_size=1, max_size=40),
        st.dictionaries(st.binary(min_size=1, max_size=900), st.binary(max_size=3000))
    )
)
def test_any_buckets_can_be_written_and_read_back(buckets: dict[bytes, dict[bytes, bytes]]) -> None:
    written = bbolt.write({name: Bucket(dict(items)) for name, items in buckets.items()}, page_bytes=1024)
    assert bbolt.read(written).root.items == {name: Bucket(items) for name, items in buckets.items()}


def test_the_newest_valid_meta_page_is_used() -> None:
    data = database()
    first_gone = patched(data, 16 + 56, "<Q", 0)
    assert bbolt.read(first_gone).transaction == 8
    assert refused(patched(first_gone, PAGE + 16 + 56, "<Q", 0)) == "checksum error"


def test_files_that_are_not_databases_are_refused_with_bbolts_errors() -> None:
    assert refused(b"") == "invalid database"
    assert refused(bytes(4 * PAGE)) == "invalid database"
    version = patched(patched(database(), 20, "<I", 3), PAGE + 20, "<I", 3)
    assert refused(version) == "version mismatch"


def test_a_truncated_file_is_refused() -> None:
    data = database()
    assert "truncated" in refused(data[:-1])
    assert "truncated" in refused(data[: 3 * PAGE])


def test_a_page_with_two_references_or_in_a_cycle_is_refused() -> None:
    data = database()
    branch = page_of(data, bbolt.BRANCH)
    second = struct.unpack_from("<IIQ", data, branch + 32)[2]
    assert f"page {second}: multiple references" in refused(patched(data, branch + 16 + 8, "<Q", second))
    cycle = patched(data, branch + 16 + 8, "<Q", branch // PAGE)
    assert f"page {branch // PAGE}: multiple references" in refused(cycle)


def test_pages_out_of_bounds_or_with_a_wrong_type_or_id_are_refused() -> None:
    data = database()
    branch, high = page_of(data, bbolt.BRANCH), len(data) // PAGE
    assert f"page {high}: out of bounds: {high}" in refused(patched(data, branch + 16 + 8, "<Q", high))
    child = struct.unpack_from("<IIQ", data, branch + 16)[2]
    assert f"page {child}: invalid type: freelist" in refused(patched(data, child * PAGE + 8, "<H", bbolt.FREELIST))
    assert f"page {child}: page has id 77777" in refused(patched(data, child * PAGE, "<Q", 77777))
    assert f"page {child}: out of bounds" in refused(patched(data, child * PAGE + 12, "<I", 1 << 30))


def test_elements_outside_their_page_and_unsorted_keys_are_refused() -> None:
    data = database()
    leaf = page_of(data, bbolt.LEAF)
    assert "out of bounds" in refused(patched(data, leaf + 16 + 4, "<I", 1 << 31))
    assert "out of bounds" in refused(patched(data, leaf + 16 + 12, "<I", 1 << 31))
    assert "do not fit" in refused(patched(data, leaf + 10, "<H", 0xFFFF))
    keys = data.index(b"key-000001")
    assert "keys are not in order" in refused(data[:keys] + b"key-999999" + data[keys + 10 :])


def test_a_stored_freelist_must_list_exactly_the_unused_pages() -> None:
    leaf, free = 2, 3
    root = bbolt.write({}, transaction=1)
    assert len(root) == 3 * PAGE

    def with_freelist(*ids: int) -> bytes:
        page = struct.pack(f"<QHHI{len(ids)}Q", 4, bbolt.FREELIST, len(ids), 0, *ids).ljust(PAGE, b"\0")
        data = root + bytes(PAGE) + page
        for meta in (0, 1):
            fields = struct.pack(
                "<IIIIQQQQQ", bbolt.MAGIC, bbolt.VERSION, PAGE, 0, leaf, 0, 4, 5, 1 - meta
            )
            data = patched(data, meta * PAGE + 16, f"<{len(fields)}B", *fields)
            data = patched(data, meta * PAGE + 16 + len(fields), "<Q", bbolt.checksum(fields))
        return data

    assert bbolt.read(with_freelist(free)).root.items == {}
    assert "page 3: unreachable unfreed" in refused(with_freelist())
    assert "page 2: reachable freed" in refused(with_freelist(leaf, free))
    assert "page 3: already freed" in refused(with_freelist(free, free))


@settings(max_examples=400, deadline=None)
@given(st.integers(0, 1 << 30), st.binary(min_size=1, max_size=12))
def test_corrupt_bytes_never_crash_the_reader(at: int, junk: bytes) -> None:
    data = SMALL
    at %= len(data)
    try:
        bbolt.read(data[:at] + junk + data[at + len(junk) :])
    except Damaged:
        pass


SMALL = bbolt.write(
    {
        b"a": Bucket({f"{number:04}".encode(): b"v" * (number % 50) for number in range(300)}),
        b"b": Bucket({b"x": b"1"}),
        b"c": Bucket({b"d": Bucket({b"y": b"2" * 2000})}),
    },
    page_bytes=1024,
)

