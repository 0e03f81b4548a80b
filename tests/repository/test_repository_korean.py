"""Every sentence of ours is written in English and Korean."""

import ast
import re
import string
from collections import Counter
from functools import cache
from pathlib import Path
from typing import NamedTuple

import pytest
from korean_terms import OTHER_WORDS, wrong_terms

from orrery.kernel import localized
from orrery.raft.checkers import SENTENCES
from orrery.records.texts import all_text, localize
from orrery.teaching.scenes.atlas import ATLAS

PACKAGE = Path(__file__).resolve().parents[2] / "backend" / "orrery"
SAY = PACKAGE / "teaching" / "scenes" / "scene.py"  # defines `say`, which calls `localized`
HANGUL = re.compile("[가-힣]")


class Sentence(NamedTuple):
    place: str
    english: str
    korean: str


@cache
def sentences() -> tuple[Sentence, ...]:
    """What the code passes to `localized`, and to `say` in scenes. Both need literals."""
    found = [Sentence("raft/checkers.py", *pair) for pair in SENTENCES.values()]
    for path in sorted(PACKAGE.rglob("*.py")):
        tree = ast.parse(path.read_text())
        names = imported(tree)
        for node in ast.walk(tree) if names and path != SAY else ():
            if isinstance(node, ast.Call) and isinstance(node.func, ast.Name) and node.func.id in names:
                place = f"{path.relative_to(PACKAGE)}:{node.lineno}"
                texts = [text.value for text in node.args[:2] if isinstance(text, ast.Constant)]
                assert texts and len(texts) == len(node.args[:2]), f"{place}: both texts must be literals"
                found.append(Sentence(place, str(texts[0]), str(texts[1]) if len(texts) > 1 else ""))
    return tuple(found)


def imported(tree: ast.Module) -> set[str]:
    """Which of the two functions this module imports."""
    names = {
        alias.name for node in tree.body
        if isinstance(node, ast.ImportFrom)
        and (node.module or "").startswith(("orrery.kernel", "orrery.teaching.scenes.scene"))
        for alias in node.names
    }
    return names & {"localized", "say"}


def placeholders(form: str) -> set[str]:
    return {name for _, name, _, _ in string.Formatter().parse(form) if name}


def has_words(form: str) -> bool:
    return re.search("[a-z]", re.sub(r"\{[^}]*\}", "", form)) is not None


@pytest.mark.long
def test_every_sentence_has_korean() -> None:
    assert len(sentences()) > 1000
    assert [each for each in sentences() if has_words(each.english) and not each.korean] == []


@pytest.mark.integration
def test_korean_is_korean_and_english_is_not() -> None:
    """Titles of scenes and of the atlas may be names, such as "kubelet"."""
    worded = [each for each in sentences() if has_words(each.english)]
    titles = [each for each in worded if each.place.startswith("teaching/scenes/") and not each.english.endswith(".")]
    assert [each for each in worded if not HANGUL.search(each.korean) and each not in titles] == []
    assert [each for each in sentences() if HANGUL.search(each.english)] == []


def test_each_term_has_one_translation_in_python() -> None:
    """The titles of atlas entries quote the lecture, so they may use its terms."""
    titles = {entry.title.korean for entry in ATLAS.values()}
    assert [other for other, _ in OTHER_WORDS if other in "\n".join(titles)] == []
    ours = [each for each in sentences() if not ("/atlas/" in each.place and each.korean in titles)]
    assert [(each.place, *wrong) for each in ours for wrong in wrong_terms(each.korean, each.english)] == []


@pytest.mark.parametrize("files", [
    "frontend/src/text/ko/*.ts", "static/*.js", "backend/orrery/teaching/lessons/files/**/*.yaml", "README.ko.md",
])
def test_each_term_has_one_translation_in_other_files(files: str) -> None:
    lines = [
        (f"{path.name}:{number}", line) for path in sorted(PACKAGE.parents[1].glob(files))
        for number, line in enumerate(path.read_text().splitlines(), 1)
        if path.name != "lecture.yaml" and HANGUL.search(line)
    ]
    assert lines
    assert [(place, *wrong) for place, line in lines for wrong in wrong_terms(line)] == []


@pytest.mark.parametrize(("korean", "english", "terms"), [
    ("파드의 라벨", "", ["레이블", "Pod"]),
    ("Pod (파드)", "", []),
    ("컨테이너(파드)", "", ["Pod"]),
    ("새 텀", "", ["임기"]),
    ("커스텀 스케줄러", "", []),
    ("Kubernetes는", "", ["쿠버네티스"]),
    ("{en: Kubernetes, ko: 쿠버네티스}", "", []),
    ("drain은", "", ["드레인"]),
    ("kubectl drain은 `ls 폴더`", "", []),
    ("서비스 삭제", "Delete the Service", ["Service"]),
    ("서비스 시작", "Start the systemd service", []),
])
def test_a_wrong_term_is_recognized_by_its_context(korean: str, english: str, terms: list[str]) -> None:
    assert [term for _, term in wrong_terms(korean, english)] == terms


def test_both_languages_have_the_same_placeholders() -> None:
    translated = [each for each in sentences() if each.korean]
    assert [each for each in translated if placeholders(each.korean) != placeholders(each.english)] == []


def test_no_sentence_is_written_twice() -> None:
    """An entry of the atlas may have the title of a scene, and a picture's label the words of an event."""
    found = [each for each in sentences() if not each.place.startswith("teaching/scenes/")]
    for in_pictures in (True, False):
        texts = [each for each in found if each.place.startswith("teaching/pictures/") is in_pictures]
        counted = Counter(each.english for each in texts)
        assert [each for each in texts if counted[each.english] > 1] == []


def test_a_sentence_and_its_parts_are_translated() -> None:
    sentence = localized("delayed: {reason}", "지연: {reason}", reason=localized("link cut", "링크가 끊김"))
    assert sentence == "delayed: link cut"
    words = localize(sentence)
    assert not isinstance(words, str)
    assert (words.en, words.ko) == ("delayed: link cut", "지연: 링크가 끊김")
    assert all_text(words) == "delayed: link cut 지연: 링크가 끊김"
    assert localize("0/3 nodes are available", 10) == "0/3 nodes…"


def test_a_sentence_without_korean_is_shown_in_english() -> None:
    """Plugins may have only English."""
    words = localize(localized("{count} GPUs are free", count=2))
    assert not isinstance(words, str)
    assert words.en == words.ko == "2 GPUs are free"
