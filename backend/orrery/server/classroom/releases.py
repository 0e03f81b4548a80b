"""Which of the lecturer's own lessons students may study.

A lesson is released when a class reaches its last step, or when the presenter releases it. A file that has only
exercises, and a course, have nothing to teach first, so students get them at once.
"""

from collections.abc import Iterable

from orrery.kernel import localized
from orrery.server.classroom.library import LessonLibrary
from orrery.server.classroom.section_cache import key_of
from orrery.server.classroom.teaching import ClassroomState
from orrery.teaching.lessons.format import Lesson
from orrery.teaching.lessons.outline import Outline

NOT_RELEASED = localized("this lesson has not been released yet: wait until your lecturer has taught or released it")


class LessonReleases:
    """Knows which lessons students may read. Without a class, nothing is withheld or released."""

    def __init__(self, library: LessonLibrary, state: ClassroomState, *, has_class: bool) -> None:
        self._library, self._state, self._has_class = library, state, has_class
        self._keys: dict[tuple[str, int], set[str]] = {}  # by lesson and seed

    def all(self) -> dict[str, bool]:
        """For each lesson that needs a release, whether it has one."""
        return {
            name: name in self._state.released for name, lesson in self._library.own().items()
            if self._has_class and lesson.is_taught and not _has_only_exercises(lesson)
        }

    def withheld(self) -> set[str]:
        return {name for name, is_released in self.all().items() if not is_released}

    def set_released(self, lesson_id: str, is_released: bool) -> None:
        """Releases or withdraws a lesson. Raises ValueError."""
        if lesson_id not in self.all():
            self._library.find(lesson_id)
            raise ValueError(localized(
                "this lesson is always open: only your own lessons in a class can be released or withdrawn",
            ))
        others = [each for each in self._state.released if each != lesson_id]
        self._state.released = [*others, lesson_id] if is_released else others

    def note_position(self) -> None:
        """Releases the lesson that is being taught if the class has reached its last step."""
        teaching = self._state.teaching
        if teaching is None or teaching.alone or teaching.id not in self.all():
            return
        if teaching.at + 1 == len(teaching.outline.captions):
            self.set_released(teaching.id, True)

    def withholds_section(self, key: str, seed: int) -> bool:
        """Whether only withheld lessons have this section. The one that is being taught has rules of its own."""
        teaching = self._state.teaching
        withheld = self.withheld() - {teaching.id if teaching is not None else ""}
        if not self._have(withheld, key, seed):
            return False
        return not self._have((name for name in self._library.all() if name not in withheld), key, seed)

    def _have(self, lessons: Iterable[str], key: str, seed: int) -> bool:
        return any(key in self._keys_of(name, seed) for name in lessons)

    def _keys_of(self, name: str, seed: int) -> set[str]:
        """The keys of a lesson's sections, except for built-in scenes."""
        if (name, seed) not in self._keys:
            sections = Outline(self._library.find(name)).all_sections
            self._keys[name, seed] = {key_of(each, seed) for each in sections if not each.steps[0].step.scene}
        return self._keys[name, seed]


def _has_only_exercises(lesson: Lesson) -> bool:
    return all(step.exercise is not None for part in lesson.parts for step in part.steps)
