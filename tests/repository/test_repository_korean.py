"""The Korean catalogue, its tools, and the terms that all Korean texts use."""

import re
from functools import cache

import awaited_korean
import click
import pytest
import translations
from babel.messages import Message
from click.testing import CliRunner
from korean_terms import OTHER_WORDS, wrong_terms
from translations import PACKAGE

from orrery.kernel import LocalizedText, in_korean, localized, localized_as
from orrery.records.texts import all_text, localize
from orrery.teaching.scenes.atlas import ATLAS

HANGUL = re.compile("[가-힣]")
MOST_FILES_WITH_KOREAN = 19  # those that read Korean input, such as class lists


@cache
def entries():
    return translations.translated(translations.read())


def has_words(form: str) -> bool:
    return re.search("[a-z]", re.sub(r"\{[^}]*\}", "", form)) is not None


def is_from(entry, folder):
    return any(place.startswith(folder) for place, _ in entry.locations)


def test_korean_is_korean_and_english_is_not() -> None:
    """Titles of scenes and of the atlas may be names, such as "kubelet"."""
    worded = [each for each in entries() if has_words(each.id)]
    names = [each for each in worded if is_from(each, "teaching/scenes/") and not each.id.endswith(".")]
    assert len(worded) > 1000
    assert [each for each in worded if not HANGUL.search(each.string) and each not in names] == []
    assert [each for each in entries() if HANGUL.search(each.id)] == []


def test_korean_sentences_are_not_written_in_the_code() -> None:
    found = [path for path in PACKAGE.rglob("*.py") if HANGUL.search(path.read_text("utf-8"))]
    assert len(found) <= MOST_FILES_WITH_KOREAN, found


def test_each_term_has_one_translation_in_the_catalogue() -> None:
    """The titles of atlas entries quote the lecture, so they may use its terms."""
    titles = {entry.title.korean for entry in ATLAS.values()}
    assert [other for other, _ in OTHER_WORDS if other in "\n".join(titles)] == []
    ours = [each for each in entries() if not (is_from(each, "teaching/scenes/atlas/") and each.string in titles)]
    assert [(each.id, *wrong) for each in ours for wrong in wrong_terms(each.string, each.id)] == []


@pytest.mark.parametrize(
    "files",
    [
        "frontend/src/text/ko/*.ts",
        "static/*.js",
        "backend/orrery/teaching/lessons/files/**/*.yaml",
        "README.ko.md",
    ],
)
def test_each_term_has_one_translation_in_other_files(files: str) -> None:
    lines = [
        (f"{path.name}:{number}", line)
        for path in sorted(PACKAGE.parents[1].glob(files))
        for number, line in enumerate(path.read_text().splitlines(), 1)
        if path.name != "lecture.yaml" and HANGUL.search(line)
    ]
    assert lines
    assert [(place, *wrong) for place, line in lines for wrong in wrong_terms(line)] == []


@pytest.mark.parametrize(
    ("korean", "english", "terms"),
    [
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
    ],
)
def test_a_wrong_term_is_recognized_by_its_context(korean: str, english: str, terms: list[str]) -> None:
    assert [term for _, term in wrong_terms(korean, english)] == terms


def test_the_product_shows_every_entry_of_the_catalogue() -> None:
    shown = [(localized_as(each.context, each.id) if each.context else localized(each.id)).korean for each in entries()]
    assert shown == [each.string for each in entries()], "the compiled catalogue is out of date: run `make setup`"


def test_a_sentence_and_its_parts_are_translated() -> None:
    sentence = localized("delayed: {reason}", reason=localized_as("why a message was dropped", "link cut"))
    assert sentence == "delayed: link cut"
    words = localize(sentence)
    assert not isinstance(words, str)
    assert (words.en, words.ko) == ("delayed: link cut", "지연: 링크가 끊김")
    assert all_text(words) == "delayed: link cut 지연: 링크가 끊김"
    assert localize("0/3 nodes are available", 10) == "0/3 nodes…"


def test_a_context_selects_the_translation_and_survives_filling() -> None:
    assert in_korean(localized("link cut").filled({})) == "링크 끊김"
    assert in_korean(localized_as("why a message was dropped", "link cut").filled({})) == "링크가 끊김"


def test_a_sentence_without_korean_is_shown_in_english() -> None:
    words = localize(localized("{count} GPUs are free", count=2))
    assert not isinstance(words, str)
    assert words.en == words.ko == "2 GPUs are free"


def test_tests_see_a_stand_in_for_korean_that_is_awaited(monkeypatch) -> None:
    monkeypatch.setattr(awaited_korean, "awaited", lambda: {"{count} GPUs are free"})
    assert in_korean(localized("{count} GPUs are free", count=2)) == "미번역 2 GPUs are free"


def test_a_lecturers_text_is_not_looked_up_in_the_catalogue() -> None:
    assert in_korean(LocalizedText.of("link cut", "{끊김}")) == "{끊김}"
    assert in_korean(LocalizedText.of("link cut", "")) == "link cut"
    assert in_korean(LocalizedText.of("", "")) == ""


SOURCE = """
from orrery.kernel import localized, localized_as

KEPT = localized("{pod} is ready", pod=str(localized("a Pod")))
OTHER = localized_as("button", "a Pod")
REWORDED = localized("the node is not responding now")
WRONG = localized("{count} nodes")
progress.say("this is not translated")
"""
ENTRIES = {
    "{pod} is ready": "{pod} 준비됨",
    "a Pod": "Pod 하나",
    "the node is not responding": "노드가 응답하지 않음",
    "{count} nodes": "노드 {number}개",
}


@pytest.fixture
def catalogue(tmp_path):
    (tmp_path / "module.py").write_text(SOURCE)
    text = "".join(f'msgid "{english}"\nmsgstr "{korean}"\n\n' for english, korean in ENTRIES.items())
    (tmp_path / "ko.po").write_text(text, "utf-8")
    return tmp_path / "ko.po"


def problems_of(catalogue):
    found = translations.problems(translations.extract(catalogue.parent), translations.read(catalogue))
    return [(each.kind, each.message.context, each.message.id) for each in found]


def test_missing_unused_and_mismatched_entries_are_listed(catalogue) -> None:
    assert problems_of(catalogue) == [
        ("missing", "button", "a Pod"),
        ("missing", None, "the node is not responding now"),
        ("unused", None, "the node is not responding"),
        ("mismatched", None, "{count} nodes"),
    ]


def test_an_update_keeps_the_korean_of_a_reworded_sentence_as_a_draft(catalogue) -> None:
    translations.update(translations.extract(catalogue.parent), catalogue)
    draft = translations.read(catalogue).get("the node is not responding now")
    assert (draft.string, draft.fuzzy) == ("노드가 응답하지 않음", True)
    assert [kind for kind, _, _ in problems_of(catalogue)] == ["missing", "missing", "mismatched"]


def test_a_new_sentence_gets_no_draft_from_a_similar_one_that_is_still_in_use(catalogue) -> None:
    (catalogue.parent / "module.py").write_text(SOURCE + 'localized("{pod} is not ready")')
    translations.update(translations.extract(catalogue.parent), catalogue)
    new = translations.read(catalogue).get("{pod} is not ready")
    assert (new.string, new.fuzzy) == ("", False)


@pytest.mark.parametrize("placeholder", ["{pod:q}", "{pod!r}", "{pod", "{}"])
def test_a_placeholder_in_another_form_is_mismatched(catalogue, placeholder) -> None:
    catalogue.write_text(catalogue.read_text("utf-8").replace("{pod} 준비됨", f"{placeholder} 준비됨"), "utf-8")
    assert ("mismatched", None, "{pod} is ready") in problems_of(catalogue)


@pytest.mark.parametrize(
    "source",
    [
        'from orrery import kernel\nkernel.localized("a Pod")',
        'from orrery.kernel import localized as text\ntext("a Pod")',
        'from .localization import localized\nlocalized("a Pod")',
        'from .scene import say\nsay("a Pod")',
    ],
)
def test_a_sentence_is_found_however_its_marker_is_imported(tmp_path, source) -> None:
    (tmp_path / "module.py").write_text(source)
    assert [each.id for each in translations.extract(tmp_path) if each.id] == ["a Pod"]


@pytest.mark.parametrize(("kind", "exit_codes"), [("missing", [0, 1]), ("unused", [1, 1]), ("mismatched", [1, 1])])
def test_only_a_missing_entry_passes_the_check_and_none_passes_a_release(kind, exit_codes, monkeypatch) -> None:
    for name in ("extract", "read"):
        monkeypatch.setattr(translations, name, lambda: None)
    monkeypatch.setattr(translations, "problems", lambda *_: [translations.Problem(kind, Message("a Pod"))])
    results = [CliRunner().invoke(translations.command, line) for line in ("check", "check --complete")]
    assert [each.exit_code for each in results] == exit_codes
    assert all(f"{kind}: ko.po: 'a Pod'" in each.output for each in results)
    assert "$(TRANSLATIONS) check --complete" in (PACKAGE.parents[1] / "Makefile").read_text().partition("\ndist:")[2]


def test_a_sentence_that_is_not_a_literal_is_refused(tmp_path) -> None:
    (tmp_path / "module.py").write_text('from orrery.kernel import localized\nlocalized(f"{1} Pods")')
    with pytest.raises(click.ClickException, match=r"module\.py:2: give localized\(\) its text as a string literal"):
        translations.extract(tmp_path)
