"""The course that comes with Orrery."""

import re

import pytest
from pydantic import BaseModel

from orrery.teaching.chapters.library import built_in_chapters, built_in_course
from orrery.teaching.chapters.terms import TERM, unknown_terms
from orrery.teaching.exercises.checking import play_ways, wrong_expressions
from orrery.teaching.lessons.format import Translations, in_both
from orrery.teaching.lessons.library import CHAPTERS

IDS = sorted(path.stem for path in CHAPTERS.glob("*.yaml"))
TEXTS = ("title", "task", "say", "ask", "text", "why", "found", "hints", "then", "debrief")
# Their names are also everyday words.
EVERYDAY = {"kind", "request", "limit", "port", "status", "claim"}


def texts_of(model):
    for key in type(model).model_fields:
        value = getattr(model, key)
        for each in value if isinstance(value, tuple) else [value]:
            if key in TEXTS and each is not None:
                yield each
            elif isinstance(each, BaseModel):
                yield from texts_of(each)


def test_there_are_twelve_chapters_with_the_same_rhythm_in_both_languages():
    chapters = built_in_chapters()
    assert len(chapters) == 12 and sorted(each.id for each in chapters) == IDS
    for chapter in chapters:
        steps, last = chapter.steps, chapter.steps[-1]
        assert 10 <= chapter.minutes <= 15 and chapter.debrief, chapter.id
        assert any(step.question for step in steps) and any(step.id in ("break", "delete", "taint") for step in steps)
        assert last.id == "repair" and last.hints and last.solution and last.mistakes and not last.type, chapter.id
        assert [step.id for step in steps if step.task and not step.commands] in ([], ["evict"])
        single = [text for text in texts_of(chapter) if not isinstance(text, Translations) or not (text.en and text.ko)]
        assert single == [], chapter.id


@pytest.mark.integration
@pytest.mark.parametrize("name", IDS)
def test_a_chapter_plays_with_its_solutions_and_usual_mistakes(name):
    chapter = next(each for each in built_in_chapters() if each.id == name)
    played = play_ways(chapter, 1)
    assert played.is_solved and [*played.mistakes, *wrong_expressions(chapter, [played])] == []


def test_each_term_has_two_sentences_and_a_sketch():
    for term in built_in_course().glossary:
        text = in_both(term.text)
        assert [len(re.findall(r"[.!?](?: |$)", each)) for each in (text.en, text.ko)] == [2, 2], term.id
        assert term.sketch is not None and re.search("[가-힣]", text.ko), term.id


@pytest.mark.parametrize("language", ["en", "ko"])
def test_each_term_is_linked_in_the_step_in_which_it_first_appears(language):
    glossary, chapters = built_in_course().glossary, built_in_chapters()
    assert [each for chapter in chapters for each in unknown_terms(chapter, [term.id for term in glossary])] == []
    steps = [
        (f"{chapter.id}/{step.id}", " ".join(getattr(in_both(text), language) for text in texts_of(step)))
        for chapter in chapters for step in chapter.steps
    ]
    for term in glossary:
        linked = next(place for place, text in steps if term.id in [name for name, _ in TERM.findall(text)])
        name = re.escape(getattr(in_both(term.name), language).partition(" (")[0])
        form = rf"(?<![\w-]){name}(?![a-z-]{{2}})" if term.id not in EVERYDAY else r"(?!)"
        first = next(place for place, text in steps if place == linked or re.search(form, _prose(text), re.IGNORECASE))
        assert first == linked, term.id


def test_the_right_answer_is_not_usually_in_one_place():
    questions = [step.question for chapter in built_in_chapters() for step in chapter.steps if step.question]
    right = [next(at for at, option in enumerate(each.options) if option.why is None) for each in questions]
    assert max(map(right.count, right)) <= len(right) / 2


def _prose(text):
    return re.sub(r"```.*?```|`[^`]*`", "", text, flags=re.DOTALL)


def test_a_mistake_in_the_last_command_suggests_undo_only_if_that_command_changed_something():
    mistakes = [each for chapter in built_in_chapters() for step in chapter.steps for each in step.mistakes]
    undone = [each.when for each in mistakes if "**Undo**" in in_both(each.say).en and "last." in each.when]
    assert undone and [when for when in undone if not when.startswith("last.changed && ")] == []
