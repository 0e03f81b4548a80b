"""The mapping that forgets its oldest entries."""

import copy
import pickle

import pytest

from orrery.kernel.bounded import BoundedDict


def filled(keys):
    known = BoundedDict(3)
    for key in keys:
        known[key] = key.upper()
    return known


def test_the_oldest_entry_makes_room_however_a_new_one_is_stored():
    known = filled("abcd")
    assert list(known) == ["b", "c", "d"]
    known.setdefault("e", "E")
    known.update(f="F")
    assert known.put("g", "G") == [("d", "D")]
    assert list(known) == ["e", "f", "g"]


def test_reading_or_replacing_an_entry_keeps_its_age():
    known = filled("abc")
    assert known["a"] == "A"
    assert known.put("a", "new") == []
    assert known.put("d", "D") == [("a", "new")]


def test_a_renewed_entry_is_the_newest():
    known = filled("abc")
    known.renew("a", "new")
    known.renew("d", "D")
    assert list(known.items()) == [("c", "C"), ("a", "new"), ("d", "D")]


@pytest.mark.parametrize("copied", [BoundedDict.copy, copy.deepcopy, lambda each: pickle.loads(pickle.dumps(each))])
def test_a_copy_has_the_entries_and_the_limit(copied):
    original = BoundedDict[str, int](2)
    original.update(a=1, b=2)
    other = copied(original)
    other["c"] = 3
    assert (list(original), list(other)) == (["a", "b"], ["b", "c"])
