"""What students get of a lecturer's lesson, and which tasks of an exam are public anyway."""

from collections.abc import Callable

from orrery.kernel import localized
from orrery.teaching.exercises.library import built_in_exercise, exercise_names
from orrery.teaching.lessons.format import Exercise, Lesson, LessonPart, LessonStep


def without_notes(lesson: Lesson) -> Lesson:
    """Removes the presenter's notes. A lesson without explanations keeps them, because students read them instead."""
    if not lesson.has_explanations:
        return lesson

    def change(part: LessonPart) -> LessonPart:
        return part.model_copy(update={
            "opening": part.opening and part.opening.model_copy(update={"notes": None}),
            "steps": tuple(step.model_copy(update={"notes": None}) for step in part.steps),
        })

    return _with_parts(lesson, change)


def without_solutions(lesson: Lesson) -> Lesson:
    """Removes the solutions and cheats that only `orrery lesson check` plays. Hints are written for students, so they
    stay, including the last one: the worked solution."""
    def change(part: LessonPart) -> LessonPart:
        return part.model_copy(update={"steps": tuple(map(_step_without_solutions, part.steps))})

    return _with_parts(lesson, change)


def public_tasks_warning(lesson: Lesson) -> str:
    """Names the tasks of an exam that come with Orrery. Returns "" if there are none."""
    public = [each.id for each in lesson.exercises.values() if lesson.exam and _has_built_in_solution(each)]
    return localized(
        "This exam uses built-in tasks, whose solutions are public in every copy of Orrery: {tasks}. For a graded "
        "exam, write your own tasks.",
        tasks=", ".join(public),
    ) if public else ""


def _has_built_in_solution(task: Exercise) -> bool:
    return task.id in exercise_names() and any(each in task.solutions for each in built_in_exercise(task.id).solutions)


def _with_parts(lesson: Lesson, change: Callable[[LessonPart], LessonPart]) -> Lesson:
    return lesson.model_copy(update={"parts": tuple(map(change, lesson.parts))})


def _step_without_solutions(step: LessonStep) -> LessonStep:
    if step.exercise is None:
        return step
    steps = tuple(each.model_copy(update={"accepts": ()}) for each in step.exercise.steps)
    exercise = step.exercise.model_copy(update={"solutions": (), "cheats": (), "steps": steps})
    return step.model_copy(update={"exercise": exercise})
