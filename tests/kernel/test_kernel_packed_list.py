"""A list that compresses its older items."""

import pickle
import random

import pytest

from orrery.kernel import Kernel
from orrery.kernel.packed_list import CHUNK, READ_KEPT, PackedList, _read


def test_a_packed_list_reads_like_a_list() -> None:
    packed, plain = PackedList[dict[str, int]](unpacked=300), [{"n": n} for n in range(40 * CHUNK + 7)]
    for item in plain:
        packed.append(item)
    assert len(packed) == len(plain) and list(packed) == plain and packed[-3:] == plain[-3:]
    assert packed[0] == plain[0] and packed[-1] is plain[-1] and packed[-300] is plain[-300]
    assert [*packed.forwards(5_000)] == plain[5_000:]
    assert [*packed.backwards(5_000, 700)] == plain[4_999:699:-1]
    packed.drop_chunks(3)
    assert packed[0] == plain[3 * CHUNK] and len(packed) == len(plain) - 3 * CHUNK


def test_any_number_of_items_can_be_dropped_at_the_beginning() -> None:
    draw = random.Random(1).randrange
    packed, plain = PackedList[int](1), list[int]()
    for number in range(300):
        for item in range(draw(CHUNK)):
            packed.append(number * CHUNK + item)
            plain.append(number * CHUNK + item)
        dropped = draw(len(plain) + 1) if draw(9) == 0 else min(draw(CHUNK), len(plain))
        packed.drop(dropped)
        del plain[:dropped]
        start = draw(len(plain) + 1)
        assert len(packed) == len(plain) and packed[start:] == plain[start:] == [*packed.forwards(start)]
        assert [*packed.backwards(len(plain), start)] == plain[start:][::-1]


def test_chunks_may_be_smaller() -> None:
    packed = PackedList[int](1, chunk=8)
    for number in range(100):
        packed.append(number)
    packed.drop(13)
    assert [*packed] == [*range(13, 100)] == [*packed.backwards(len(packed))][::-1] and packed[50] == 63
    assert sum(isinstance(chunk, list) for chunk in packed._chunks) == 1


def test_any_number_of_lists_keep_few_unpacked_chunks_after_they_were_read() -> None:
    lists = [PackedList[int]() for _ in range(3 * READ_KEPT)]
    for number, packed in enumerate(lists):
        for item in range(CHUNK):
            packed.append(number * CHUNK + item)
    for _ in range(2):
        assert [packed[7] for packed in lists] == [number * CHUNK + 7 for number in range(len(lists))]
    assert len(_read) == READ_KEPT


def test_items_that_cannot_be_pickled_are_kept_as_they_are() -> None:
    packed = PackedList[object]()
    for number in range(CHUNK):
        packed.append(lambda number=number: number)
    assert callable(packed[7]) and packed[7]() == 7


@pytest.mark.integration
def test_a_run_keeps_few_bytes_of_each_of_any_number_of_reads() -> None:
    kernel = Kernel(1)
    kernel.inbox.handle("etcd-call", lambda payload: None)
    count = 250_000 // CHUNK * CHUNK
    for number in range(count):
        kernel.now_ns += 30_123_457 + number % 1_000
        kernel.inbox.take("etcd-call", {"number": number, "member": "cp-1", "request": "CgIvYQ=="})
    inputs = kernel.inbox.inputs
    assert len(inputs) == count and [item.number for item in inputs] == [*range(1, count + 1)]
    assert len(pickle.dumps(inputs)) < 25 * count + READ_KEPT * CHUNK * 100


def test_a_list_that_packs_sooner_keeps_all_items() -> None:
    items = PackedList[list[int]](1000, chunk=4)
    added = [[number] for number in range(40)]
    for number, item in enumerate(added):
        if number == 20:
            items.pack_sooner(4)
        items.append(item)
    assert list(items) == added
    assert [items[at] is added[at] for at in (0, 24, 39)] == [True, False, True], "a packed item is a copy"
