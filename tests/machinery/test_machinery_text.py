"""People's files become text in any supported encoding, and the simulation's programs read strictly."""

import gzip
import random

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from orrery.machinery.encoding.documents import DocumentError, read_documents
from orrery.machinery.encoding.text import NotText, decoded

POD = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\nspec:\n  containers:\n  - {name: web, image: nginx}\n"
KOREAN = [
    "학번,이름\n0071,김하나\n", "title: 웹\n", "title: 똠얌꿍 가게\n", f"{POD * 12}# 수업\n{POD * 90}",
    "title: Pod를 3개\n", "title: Secret과 ConfigMap\n",
]
WESTERN = [
    "id;name\n1001;Ana Conceição\n1002;Tom Smith\n", "1;Sean O’Neil\n2;Ángel Ruiz\n", f"{POD * 12}# don’t\n{POD * 90}",
    "".join(f"{number};{'Ana Conceição' if number == 170 else 'Tom Smith'}\n" for number in range(500)),
    f"{POD}# INFORMAÇÕES\n",
]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32"])
def test_unicode_is_read(encoding: str) -> None:
    texts = [POD, *KOREAN, *WESTERN]
    assert [decoded(text.encode(encoding)) for text in texts] == texts


@pytest.mark.parametrize(("encoding", "texts"), [("cp949", KOREAN), ("cp1252", WESTERN)], ids=["cp949", "cp1252"])
def test_a_code_page_is_recognized_even_by_one_word(encoding: str, texts: list[str]) -> None:
    assert [decoded(text.encode(encoding)) for text in texts] == texts


@settings(derandomize=True, deadline=None, database=None)
@given(st.text(st.characters(codec="utf-8", exclude_characters="\0\ufeff")))
@example("id;name\n1001;Väinö Pää\n")  # also valid CP949
@example("€\n")  # also valid UTF-16
@example("%w")
@example("# coding: cp1252\né\n")
def test_valid_utf_8_is_never_misread(text: str) -> None:
    assert decoded(text.encode()) == text


@pytest.mark.parametrize("data", [
    gzip.compress(POD.encode(), mtime=0), bytes(100), bytes(range(256)), random.Random(1).randbytes(4000),
    POD.encode("utf-16")[:-1],
], ids=["gzip", "zeros", "all bytes", "random", "truncated UTF-16"])
def test_a_binary_file_is_refused_with_the_cause(data: bytes) -> None:
    with pytest.raises(NotText, match="it is not a text file"):
        decoded(data)


def test_programs_in_the_simulation_read_only_unicode() -> None:
    assert read_documents("a: 수업\n".encode("utf-16")) == [{"a": "수업"}]
    with pytest.raises(DocumentError, match="line 2 is not UTF-8"):
        read_documents("a: 1\nb: 수업\n".encode("cp949"))


@pytest.mark.parametrize("second", [POD, "kind: Node\napiVersion: v1\n"], ids=["apiVersion first", "kind first"])
def test_a_missing_document_separator_is_named(second: str) -> None:
    with pytest.raises(DocumentError, match=r"^line 8: the key \w+ appears twice; .* add the missing --- line above$"):
        read_documents(POD + second)
    with pytest.raises(DocumentError, match="line 3: the key kind appears twice; remove one of them"):
        read_documents("roleRef:\n  kind: Role\n  kind: Role\n")
