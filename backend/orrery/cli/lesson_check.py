"""Plays all sections and branches of a lesson, and its exercises, with each seed."""

import time
from collections.abc import Iterator, Sequence

from orrery.cli.players import play_all
from orrery.cli.progress import Progress
from orrery.teaching.chapters.library import built_in_course
from orrery.teaching.chapters.terms import unknown_terms
from orrery.teaching.exercises.checking import PlayedWays, play_ways, wrong_expressions
from orrery.teaching.exercises.variants import checked_seeds
from orrery.teaching.lessons import checking
from orrery.teaching.lessons.expressions.mistakes import mistakes_of_lesson
from orrery.teaching.lessons.format import Exercise, Lesson

_UNPROVEN = "it has no 'solutions', so nothing proves that it can be solved"


def check_lesson(lesson: Lesson, seeds: Sequence[int], progress: Progress) -> checking.LessonReport:
    tasks = [(trial, seed) for trial in checking.trials(lesson) for seed in seeds]
    results = []
    for result in play_all(_play, tasks):
        results.append(result)
        if progress.is_due():
            progress.say(f"played {len(results)} of {len(tasks)} clusters")
    report = checking.report(lesson, seeds, [results[at : at + len(seeds)] for at in range(0, len(tasks), len(seeds))])
    report.mistakes += _mistakes_of_exercises(lesson, seeds, progress)
    return report


def _mistakes_of_exercises(lesson: Lesson, seeds: Sequence[int], progress: Progress) -> Iterator[tuple[str, str]]:
    tasks = [(exercise, seed) for exercise in lesson.exercises.values() for seed in checked_seeds(exercise, seeds)]
    results = play_all(_check, tasks)
    for place, exercise in lesson.exercises.items():
        progress.say(f"checking the {'chapter' if exercise.steps else 'exercise'} {exercise.id}")
        is_proven = exercise.solutions or exercise.worked or exercise.steps
        seeds_of: dict[str, dict[int, str]] = {} if is_proven else {"id": dict.fromkeys(seeds, _UNPROVEN)}
        played = {seed: next(results) for seed in checked_seeds(exercise, seeds)}
        for seed, ways in played.items():
            for key, text in ways.mistakes:
                seeds_of.setdefault(key, {})[seed] = text
        for key, texts in seeds_of.items():
            seed, text = next(iter(texts.items()))
            only = "" if len(texts) == len(seeds) else f"only with some seeds, such as {seed}: "
            yield f"{place}.{key}", f"{exercise.id}: {only}{text}"
        yield from _wrong_names(lesson, place, exercise, list(played.values()))


def mistakes_without_playing(lesson: Lesson) -> Iterator[tuple[str, str]]:
    yield from mistakes_of_lesson(lesson, None)
    for place, exercise in lesson.exercises.items():
        yield from _wrong_names(lesson, place, exercise, [])


def _wrong_names(lesson: Lesson, place: str, exercise: Exercise, played: list[PlayedWays]) -> Iterator[tuple[str, str]]:
    terms = [term.id for each in (lesson, built_in_course()) for term in each.glossary] if exercise.steps else []
    for key, text in (*wrong_expressions(exercise, played), *unknown_terms(exercise, terms)):
        yield f"{place}.{key}", f"{exercise.id}: {text}"


def _check(task: tuple[Exercise, int]) -> PlayedWays:
    return play_ways(*task)


def _play(task: tuple[checking.LessonTrial, int]) -> checking.TrialResult:
    return checking.play(*task, cpu_s=time.process_time)
