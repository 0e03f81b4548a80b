"""The lecture's concepts that are about the class itself. They have no scene: the lecture's lesson must show them."""

from collections.abc import Iterator
from typing import Any

from orrery.teaching.lessons.format import Lesson, Translations
from orrery.teaching.scenes.atlas import ATLAS
from orrery.teaching.scenes.atlas.keywords import KEYWORDS

IDS = ("CLASS-01", "CLASS-02", "CLASS-03", "CLASS-04")
TIMETABLE = [5, 20, 15, 10, 7, 3]
TEXT_KEYS = ("title", "text", "say", "notes", "explanation", "ask", "why", "summary", "detour", "reasons")


def failures(lesson: Lesson, mistakes: list[str]) -> dict[str, str]:
    """What is missing for each id; "" if nothing is. `mistakes`: those found by playing the lesson."""
    last = lesson.parts[-1].steps
    unindexed = ATLAS.keys() - {concept for keyword in KEYWORDS for concept in keyword.concepts}
    single = next(untranslated(lesson), "")
    return dict(zip(IDS, (
        next(iter(mistakes), "") or "the timetable differs" * ([part.minutes for part in lesson.parts] != TIMETABLE),
        next(iter(mistakes), "") or "the discussion lacks a table" * (sum(bool(step.table) for step in last) < 2),
        "no keyword leads to " * bool(unindexed) + ", ".join(sorted(unindexed))
        or "the lesson does not end with the keywords" * (last[-1].show != "keywords"),
        single and f"this text is in only one language: {single}",
    ), strict=True))


def untranslated(value: Any) -> Iterator[str]:
    if isinstance(value, tuple):
        for each in value:
            yield from untranslated(each)
    for key in getattr(type(value), "model_fields", ()):
        found = getattr(value, key)
        texts = () if key not in TEXT_KEYS or found is None else found if isinstance(found, tuple) else (found,)
        yield from (str(text) for text in texts if not (isinstance(text, Translations) and text.en and text.ko))
        yield from untranslated(found)
