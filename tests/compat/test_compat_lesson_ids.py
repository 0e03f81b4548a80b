"""Links to a lecturer's lesson, and the decision to close an exam, depend on the lesson's id."""

from orrery.server.classroom.library import id_of
from orrery.teaching.lessons.reading import read

TEXT = """
format: lesson/1
title: Week 3
parts: [{title: Practice, minutes: 5, steps: [exercise: dns-down, exercise: pending-pods]}]
"""
ID_IN_30CEABFC = "b4ae466ace69"


def test_a_lesson_keeps_its_id_when_its_built_in_exercises_are_reworded():
    lesson = read(TEXT).lesson
    assert id_of(lesson) == ID_IN_30CEABFC
    text = lesson.model_dump(by_alias=True, exclude_defaults=True)
    assert id_of(lesson.model_validate(text)) == ID_IN_30CEABFC
    text["parts"][0]["steps"][0]["exercise"]["title"] = "The lecturer's own version"
    assert id_of(lesson.model_validate(text)) != ID_IN_30CEABFC
