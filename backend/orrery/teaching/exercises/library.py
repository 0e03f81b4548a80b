"""The exercises that come with Orrery. To add one, write a file in `teaching/lessons/files/exercises/`."""

import gzip
import json
from functools import cache

from orrery.teaching.lessons.format import Exercise
from orrery.teaching.lessons.reading import EXERCISES, load_built_in

# The exercises of release 30ceabfc. They are only hashed, for the ids of lessons, so this file must never change.
_RELEASED = EXERCISES.with_name("released-exercises.json.gz")


def exercise_names() -> list[str]:
    return sorted(path.stem for path in EXERCISES.glob("*.yaml"))


@cache
def built_in_exercise(name: str) -> Exercise:
    return next(iter(load_built_in(EXERCISES / f"{name}.yaml").lesson.exercises.values()))


def built_in_exercises() -> list[Exercise]:
    """The exercises, the easiest first."""
    return sorted(map(built_in_exercise, exercise_names()), key=lambda each: (each.level, each.minutes, each.id))


def released_json(exercise: Exercise) -> str:
    """Returns a built-in exercise as it was released, and any other exercise as it is."""
    text = exercise.model_dump_json()
    if exercise.id not in exercise_names() or text != built_in_exercise(exercise.id).model_dump_json():
        return text
    return str(json.loads(gzip.decompress(_RELEASED.read_bytes())).get(exercise.id, text))
