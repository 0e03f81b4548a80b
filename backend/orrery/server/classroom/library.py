"""The lessons that can be started: those of the command line, those that were opened on the page, and the built-in."""

import hashlib
from collections.abc import Sequence

from orrery.kernel import localized
from orrery.teaching.chapters.library import built_in_course
from orrery.teaching.exercises.library import released_json
from orrery.teaching.lessons.format import Lesson
from orrery.teaching.lessons.library import BUILT_IN, COURSE, built_in, exam_names
from orrery.teaching.lessons.outline import SCENE_PREFIX, scene_lesson


class LessonLibrary:
    """The lessons of a server, by their ids. `ids`: those of the `given` lessons, if parts of them were left out."""

    def __init__(self, given: Sequence[Lesson] = (), ids: Sequence[str] = ()) -> None:
        self._given = dict(zip(ids or map(id_of, given), given, strict=True))
        self._opened: dict[str, Lesson] = {}

    def all(self) -> dict[str, Lesson]:
        """All lessons except the exams and courses."""
        own = {name: lesson for name, lesson in self.own().items() if lesson.is_taught}
        return own | {name: built_in(name).lesson for name in BUILT_IN}

    def own(self) -> dict[str, Lesson]:
        """The lessons that are not built in, the latest first."""
        return dict(reversed(self._opened.items())) | self._given

    def own_exams(self) -> dict[str, Lesson]:
        return {name: lesson for name, lesson in self.own().items() if lesson.exam}

    def courses(self) -> dict[str, Lesson]:
        return {name: lesson for name, lesson in self.own().items() if lesson.course} | {COURSE: built_in_course()}

    def find(self, lesson_id: str) -> Lesson:
        """The lesson with this id, or the scene whose id follows SCENE_PREFIX. Raises ValueError."""
        if lesson_id.startswith(SCENE_PREFIX):
            return scene_lesson(lesson_id.removeprefix(SCENE_PREFIX))
        found = built_in(lesson_id).lesson if lesson_id in BUILT_IN else self.all().get(lesson_id)
        if found is None and lesson_id in (*self.own_exams(), *exam_names()):
            raise ValueError(localized("this is an exam: start it under Exercises"))
        if found is None and lesson_id in self.courses():
            raise ValueError(localized("this is a course: open it under Course"))
        if found is None:
            raise ValueError(localized("there is no lesson '{name}'", name=lesson_id))
        return found

    def add(self, lesson: Lesson) -> str:
        """Adds a lesson, and returns its id. It replaces an earlier version with the same title."""
        others = [(key, each) for key, each in self._opened.items() if each.title != lesson.title]
        self._opened = dict([*others, (id_of(lesson), lesson)])
        return id_of(lesson)


def id_of(lesson: Lesson) -> str:
    """Returns a hash of the lesson that does not change when a built-in exercise is edited."""
    text = lesson.model_dump_json()
    for exercise in lesson.exercises.values():
        text = text.replace(exercise.model_dump_json(), released_json(exercise))
    return hashlib.sha256(text.encode()).hexdigest()[:12]
