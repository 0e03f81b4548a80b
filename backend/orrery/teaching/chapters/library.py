"""The course that comes with Orrery. To add a chapter, write a file in `teaching/lessons/files/course/`, and name it in
`course.yaml` beside that folder."""

from orrery.teaching.lessons.format import Exercise, Lesson
from orrery.teaching.lessons.library import COURSE, built_in


def built_in_course() -> Lesson:
    return built_in(COURSE).lesson


def built_in_chapters() -> list[Exercise]:
    return list(built_in_course().exercises.values())
