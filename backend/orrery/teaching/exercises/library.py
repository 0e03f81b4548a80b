"""The exercises that come with Orrery. To add one, write a file in `teaching/lessons/files/exercises/`."""

from functools import cache

from orrery.teaching.lessons.format import Exercise
from orrery.teaching.lessons.reading import EXERCISES, load_built_in


def exercise_names() -> list[str]:
    return sorted(path.stem for path in EXERCISES.glob("*.yaml"))


@cache
def built_in_exercise(name: str) -> Exercise:
    return next(iter(load_built_in(EXERCISES / f"{name}.yaml").lesson.exercises.values()))


def built_in_exercises() -> list[Exercise]:
    """The exercises, the easiest first."""
    return sorted(map(built_in_exercise, exercise_names()), key=lambda each: (each.level, each.minutes, each.id))
