"""Plays a chapter with one seed: each step waits for its task, takes all its solutions, and answers its mistakes."""

from collections.abc import Callable, Iterator
from functools import partial

import orjson

from orrery.kernel import SECOND
from orrery.records.chapters import StepRequest
from orrery.run.trials.forks import CopyLost
from orrery.teaching.chapters.step import StepProgress
from orrery.teaching.exercises.copies import in_copy
from orrery.teaching.exercises.exercise_run import ExerciseRun
from orrery.teaching.exercises.typist import Typist
from orrery.teaching.lessons.expressions.mistakes import Mistake
from orrery.teaching.lessons.inserting import filled

READING_NS = 5 * SECOND  # before a student does anything in a step
WAITING_NS = 20 * SECOND  # in which a task must not be done by itself
MISTAKE_NS = 45 * SECOND  # until one is answered


def mistakes_of_chapter(run: ExerciseRun, *, only_solutions: bool = False) -> Iterator[Mistake]:
    """The chapter goes on with each step's solution. The other ways are tried in copies."""
    attempt, typist = run.begun_chapter(), Typist(run.simulation)
    for at, step in enumerate(attempt.exercise.steps):
        progress, place = attempt.current, f"steps[{at}]"
        if not begin_task(run, typist):
            yield f"{place}.begins", f"{step.id}: this condition never becomes true{_because(progress)}"
            return
        others: dict[str, Callable[[ExerciseRun], str]] = {
            **({"until": _done_by_waiting} if step.commands else {}),
            **{f"accepts[{index}]": partial(not_done_by, lines) for index, lines in enumerate(step.accepts)},
            **{f"mistakes[{index}]": partial(_not_answered, index) for index in range(len(step.mistakes))},
        }
        for key, way in () if only_solutions else others.items():
            if problem := _in_copy(run, way):
                yield f"{place}.{key}", f"{step.id}: {problem}"
        if problem := not_done_by(step.commands, run, typist):
            yield f"{place}.{'solution' if step.solution else 'task'}", f"{step.id}: {problem}"
            return
        yield from ((f"{place}.question", f"{step.id}: {problem}") for problem in _wrong_options(progress))
        run.take_step(StepRequest(action="next", number=at))


def begin_task(run: ExerciseRun, typist: Typist) -> bool:
    """Reads the current step and answers its question. Returns False if its task does not appear."""
    attempt = run.begun_chapter()
    run.kernel.run_for(READING_NS)
    has_begun = typist.wait(lambda: attempt.current.state != "preparing", attempt.exercise.within_ns)
    run.take_step(StepRequest(action="predict", number=attempt.current.number))
    return has_begun


def _in_copy(run: ExerciseRun, way: Callable[[ExerciseRun], str]) -> str:
    try:
        return str(orjson.loads(in_copy(run, lambda copy: orjson.dumps(way(copy)).decode())))
    except CopyLost as error:
        return str(error)


def _done_by_waiting(run: ExerciseRun) -> str:
    run.kernel.run_for(WAITING_NS)
    return "this task completes without any command" * (run.begun_chapter().current.state == "done")


def not_done_by(lines: tuple[str, ...], run: ExerciseRun, typist: Typist | None = None) -> str:
    attempt, typist = run.begun_chapter(), typist or Typist(run.simulation)
    progress, within_ns = attempt.current, attempt.exercise.within_ns
    for line in [filled(attempt.observer, each).en for each in lines]:
        typist.type(line, within_ns, lambda: progress.state == "done")
        run.kernel.run_for(SECOND)
    if typist.wait(lambda: progress.state == "done", within_ns):
        return ""
    return f"these commands do not complete the task within {within_ns // SECOND} s{_because(progress, typist)}"


def _not_answered(index: int, run: ExerciseRun) -> str:
    attempt, typist = run.begun_chapter(), Typist(run.simulation)
    progress = attempt.current
    for line in [filled(attempt.observer, each).en for each in progress.step.mistakes[index].example]:
        typist.type(line, MISTAKE_NS)
    typist.wait(lambda: progress.own_mistake() == index or progress.state == "done", MISTAKE_NS)
    if progress.state == "done":
        return "this mistake completes the task"
    if (answered := progress.own_mistake()) is None:
        return f"this mistake is not detected{_because(progress, typist)}"
    return "" if answered == index else f"this mistake triggers mistakes[{answered}] instead"


def _wrong_options(progress: StepProgress) -> Iterator[str]:
    options = progress.step.question.options if progress.step.question is not None else ()
    if options and progress.right is None:
        yield f"the run must make exactly one option right{_because(progress)}"
    elif any(option.why is None for at, option in enumerate(options) if at != progress.right):
        yield f"option {(progress.right or 0) + 1} is right, so each of the others needs 'why'"


def _because(progress: StepProgress, typist: Typist | None = None) -> str:
    if progress.error is not None:
        return f": an expression cannot be evaluated: {progress.error}"
    return f"; the terminal shows: {typist.last_words}" if typist is not None and typist.last_words else ""
