"""The exercises and exams that can be opened: the built-in ones, and those in the library's lessons."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import NamedTuple

from orrery.kernel import localized
from orrery.server.classroom.lesson_service import LessonService
from orrery.server.classroom.students.exam_files import ExamFiles
from orrery.teaching.chapters.library import built_in_chapters
from orrery.teaching.exercises.attempt import AIDS
from orrery.teaching.exercises.library import built_in_exercises
from orrery.teaching.lessons.format import Exercise, Lesson
from orrery.teaching.lessons.library import EARLIER_EXAM, built_in, built_in_exams


class ExerciseCatalogue(NamedTuple):
    """Exercises and exams by their ids. `own_exams`: those that are not built in. `open_exams`: what the presenter has
    decided. `earlier_exams`: those that were begun from a file which the server no longer has. `courses`: their
    chapters are among the exercises. `withheld`: the exercises of lessons that the class has not reached."""

    exercises: dict[str, Exercise]
    exams: dict[str, Lesson]
    own_exams: frozenset[str]
    open_exams: Mapping[str, bool] = {}
    earlier_exams: frozenset[str] = frozenset()
    courses: Mapping[str, Lesson] = {}
    withheld: frozenset[str] = frozenset()

    def for_student(self, has_begun: Callable[[str], object]) -> ExerciseCatalogue:
        """Leaves out the withheld exercises that a student has not begun."""
        return self._replace(exercises={
            name: each for name, each in self.exercises.items() if name not in self.withheld or has_begun(name)
        })

    def is_private(self, exercise: str, exam: str = "") -> bool:
        """Whether the whole class must not see a task. An exam's tasks are private until it was held and closed."""
        return exam in self.own_exams and self.open_exams.get(exam, True) if exam else exercise in self.withheld

    @property
    def chapters(self) -> dict[str, Exercise]:
        ids = (each.id for course in self.courses.values() for each in course.exercises.values())
        return {name: self.exercises[name] for name in ids}

    def as_taken(self, exam: str, tasks: Iterable[str]) -> Lesson:
        """An exam, for a student who has begun these tasks. Earlier releases had more tasks in the practice exam."""
        lesson = self.exam(exam)
        is_earlier = exam not in self.own_exams and not {each.id for each in lesson.exercises.values()} >= set(tasks)
        return built_in(EARLIER_EXAM).lesson if is_earlier else lesson

    def is_open(self, exam: str) -> bool:
        """Whether students may begin an exam. The lecturer's own ones must be opened first."""
        return exam not in self.earlier_exams and self.open_exams.get(exam, exam not in self.own_exams)

    def has_one_sitting(self, student: str, exam: str) -> bool:
        """Whether an exam cannot be repeated. The presenter, and somebody without a class, can repeat all."""
        return bool(student) and exam in self.own_exams

    def exam(self, exam: str) -> Lesson:
        if exam not in self.exams:
            raise ValueError(localized("there is no exam '{name}'", name=exam))
        return self.exams[exam]

    def exercise(self, name: str, exam: str = "") -> Exercise:
        found = (exercises_of(self.exam(exam)) if exam else self.exercises).get(name)
        if found is None:
            raise ValueError(localized(
                "there is no exercise '{name}' here: if it comes from a lesson file, open that file first. In a class, "
                "the lecturer must also teach or release the lesson",
                name=name,
            ))
        return found


def exercises_of(exam: Lesson) -> dict[str, Exercise]:
    """An exam's exercises, without hints and aids."""
    return {
        each.id: each.model_copy(update={
            "hints": (), "worked": (), "allow": tuple(one for one in each.allow if one not in AIDS),
        })
        for each in exam.exercises.values()
    }


def catalogue_of(lessons: LessonService, begun: ExamFiles) -> ExerciseCatalogue:
    """Collects the exercises and exams. Of several with one id, that of the lesson being taught counts, then that of
    the lesson opened last. The first call reads files."""
    teaching, found = lessons.teaching, dict[str, Exercise]()
    with_exercises = [*([teaching.lesson] if teaching is not None else ()), *lessons.library.own().values()]
    own = (each for lesson in with_exercises if not lesson.exam for each in lesson.exercises.values())
    for exercise in (*own, *built_in_exercises(), *built_in_chapters()):
        found.setdefault(exercise.id, exercise)
    public = [*_released_exercises(lessons), *built_in_exercises(), *built_in_chapters()]
    given = begun.as_begun(lessons.library.own_exams())
    earlier = {name: exam for name, exam in begun.kept.items() if name not in given}
    return ExerciseCatalogue(
        found, given | built_in_exams() | earlier, frozenset(given | earlier), lessons.file.state.open_exams,
        frozenset(earlier), lessons.library.courses(),
        frozenset(found).difference(each.id for each in public if each == found[each.id]),
    )


def _released_exercises(lessons: LessonService) -> Iterator[Exercise]:
    """The exercises of the lecturer's released lessons, and those that the current lesson has reached."""
    withheld, teaching = lessons.releases.withheld(), lessons.teaching
    for name, lesson in lessons.library.own().items():
        if not lesson.exam and name not in withheld:
            yield from lesson.exercises.values()
    if teaching is not None:
        yield from filter(None, (each.placed.step.exercise for each in teaching.outline.captions[: teaching.at + 1]))
