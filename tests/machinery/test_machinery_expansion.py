"""Short texts that expand to enormous documents are refused."""

import pytest

from orrery.machinery.encoding.bodies import decode_body
from orrery.machinery.encoding.documents import DocumentError, locate_documents, read_documents
from orrery.machinery.patch import PatchError, json_patch
from orrery.machinery.wire import StatusError
from orrery.machinery.yaml import parse_yaml

LONG = "x" * 100_000
MERGES = ["a0: &a0 {}", *(f"a{n}: &a{n} {{<<: [{', '.join([f'*a{n - 1}'] * 10)}]}}" for n in range(1, 7))]
EXPANDING = {
    "values": (f"a: &a {LONG}\nb: [{'*a, ' * 3000}]", "3 MiB of text"),
    "keys": (f"a: &a {LONG}\nb: [{'{*a : 1}, ' * 3000}]", "3 MiB of text"),
    "merged values": (f"a: &a {{k: {LONG}}}\nb: [{'{<<: *a}, ' * 3000}]", "3 MiB of text"),
    "merges of nothing": ("\n".join(MERGES), "100,000 values"),
    "a merge of itself": ("a: &a {<<: *a}", "nested too deeply"),
}


@pytest.mark.parametrize("name", EXPANDING)
def test_pastes_and_bodies_that_expand_are_refused(name: str) -> None:
    text, problem = EXPANDING[name]
    with pytest.raises(DocumentError, match=problem):
        read_documents(text)
    with pytest.raises(StatusError, match=problem):
        decode_body("application/yaml", text)


def test_the_documents_of_a_text_share_the_limit() -> None:
    one = f"a: &a {LONG}\nb: [{'*a, ' * 20}]\n"
    assert len(read_documents(one)[0]["b"]) == 20
    with pytest.raises(DocumentError, match="3 MiB of text"):
        read_documents(f"{one}---\n{one}")


def test_own_keys_win_over_merged_ones_and_earlier_merges_over_later() -> None:
    [found] = parse_yaml("{<<: [{a: 1, b: 1}, {b: 2, c: 2}], a: 0}")
    assert [*found.items()] == [("b", 1), ("c", 2), ("a", 0)]


def test_a_long_key_is_not_repeated_for_each_line_below_it() -> None:
    [found] = locate_documents(f"? {LONG}\n: [{'1, ' * 100}]", every_line=True)
    assert sum(map(len, found.lines)) < 2 * len(LONG)


def test_a_json_patch_cannot_double_a_document_again_and_again() -> None:
    doubling = [{"op": "copy", "from": "/a", "path": "/a/-"}]
    assert json_patch({"a": [1]}, doubling) == {"a": [1, [1]]}
    with pytest.raises(PatchError, match="accumulated size increase of copy"):
        json_patch({"a": [LONG]}, doubling * 10)
