"""Grades hand-ins, each attempt in a process of its own, and lists the results."""

import time
import unicodedata
from collections.abc import Iterator, Sequence
from concurrent.futures import Executor, Future, ProcessPoolExecutor
from concurrent.futures.process import BrokenProcessPool
from dataclasses import dataclass, field
from pathlib import Path

from orrery.cli.players import start_worker
from orrery.cli.progress import Progress
from orrery.exercises.copies import CopyLost, in_fork
from orrery.exercises.grading import Grade, grade
from orrery.exercises.hand_in import HandedAttempt, HandIn, read_hand_in
from orrery.host.collector import collect_rarely
from orrery.lessons.format import Exercise, Lesson, in_both
from orrery.lessons.spreadsheet import printable
from orrery.machinery.encoding.text import read_text
from orrery.run.documents import MAX_TEXT
from orrery.run.release import release


@dataclass(slots=True)
class GradedFile:
    """`grades`: by exercise. `hand_in`: None if the file cannot be read. `is_other_work`: it is not from the exam
    that is graded."""

    source: str
    hand_in: HandIn | None = None
    grades: dict[str, Grade] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)
    is_other_work: bool = False

    @property
    def name(self) -> str:
        return self.hand_in.name if self.hand_in is not None else ""

    @property
    def runs_on_s(self) -> int:
        return self.hand_in.runs_on_s if self.hand_in is not None else 0

    @property
    def has_problem(self) -> bool:
        return self.hand_in is None or self.is_other_work or any(each.problem for each in self.grades.values())

    def points(self, exercise: str = "") -> int:
        return sum(sum(filter(None, each.goals)) for name, each in self.grades.items() if exercise in ("", name))

    @property
    def hints(self) -> int:
        return sum(each.hints for each in self.grades.values())


def read_source(source: str) -> GradedFile:
    """A file with a hand-in or its link, or the link itself."""
    is_link = "#/hand-in/" in source
    found = GradedFile(f"{source[:40]}…" if is_link else source)
    try:
        found.hand_in = read_hand_in(source if is_link else read_text(Path(source), MAX_TEXT))
    except OSError as error:
        found.notes.append(f"it cannot be read: {error.strerror}")
    except ValueError as error:
        found.notes.append(str(error))
    if found.hand_in is not None and found.hand_in.version != release():
        found.notes.append(f"from another release of Orrery ({found.hand_in.version}): the run may have differed")
    return found


def check_exam(file: GradedFile, exam: Lesson) -> None:
    """Leaves out the attempts of a practice hand-in. Another title keeps its points: the exam may have been renamed."""
    hand_in, title = file.hand_in, in_both(exam.title)
    if hand_in is None:
        return
    file.is_other_work = not hand_in.exam or hand_in.exam not in (title.en, title.ko)
    if not hand_in.exam:
        file.hand_in = hand_in.model_copy(update={"attempts": ()})
        file.notes.append("no points: it has practice, not an exam; ask for the hand-in from the exam's own page")
    elif file.is_other_work:
        file.notes.append(f"from another exam: '{printable(hand_in.exam[:100])}'")
    if hand_in.sitting > 1:
        file.notes.append(f"from sitting {hand_in.sitting}: the student has taken this exam before")


def grade_all(
    files: Sequence[GradedFile], exercises: dict[str, Exercise], executor: Executor | None, jobs: int,
    progress: Progress,
) -> None:
    """`executor`: a Ray cluster; None: `jobs` processes on this machine."""
    pool = executor or ProcessPoolExecutor(jobs, initializer=start_worker)
    tasks = [(file, exercises[each.exercise], each) for file in files for each in _attempts(file, exercises)]
    try:
        futures = [pool.submit(_grade, exercise, handed, file.runs_on_s) for file, exercise, handed in tasks]
        for at, ((file, exercise, handed), future) in enumerate(zip(tasks, futures, strict=True), 1):
            found = file.grades[exercise.id] = _result(future, exercise, handed, file.runs_on_s)
            file.notes += _notes(exercise, found)
            if progress.is_due():
                progress.say(f"graded {at} of {len(tasks)} attempts")
    finally:
        pool.shutdown(cancel_futures=True)


def _attempts(file: GradedFile, exercises: dict[str, Exercise]) -> Iterator[HandedAttempt]:
    """Of several attempts at one exercise, the last."""
    for name, handed in {each.exercise: each for each in (file.hand_in.attempts if file.hand_in else ())}.items():
        if name in exercises:
            yield handed
        else:
            file.notes.append(f"{name} is not in this lesson")


def _grade(exercise: Exercise, handed: HandedAttempt, runs_on_s: int) -> Grade:
    """In a fork, so that a run that ends its process, or leaves memory behind, does not affect the next."""
    collect_rarely()
    try:
        return Grade.model_validate_json(
            in_fork(lambda: grade(exercise, handed, time.process_time, runs_on_s).model_dump_json())
        )
    except CopyLost:
        return Grade(problem="its actions cannot be repeated")


def _result(future: "Future[Grade]", exercise: Exercise, handed: HandedAttempt, runs_on_s: int) -> Grade:
    try:
        return future.result()
    except BrokenProcessPool:  # the system has ended a process for want of memory
        return _grade(exercise, handed, runs_on_s)


def _notes(exercise: Exercise, found: Grade) -> Iterator[str]:
    if found.problem:
        yield f"{exercise.id} was not graded: {found.problem}"
    if found.has_broken_rule:
        yield f"{exercise.id}: a rule was broken"
    for goal, points in zip(exercise.goals, found.goals, strict=False):
        if points is None:
            yield f"{exercise.id}/{goal.id} could not be checked"


def table(files: Sequence[GradedFile], exercises: dict[str, Exercise]) -> Iterator[str]:
    """For a terminal. Exercises that nobody has begun are left out."""
    begun = [name for name in exercises if any(name in file.grades for file in files)]
    most = sum(goal.points for each in exercises.values() for goal in each.goals)
    rows = [["name", *begun, f"of {most}", "hints", "file"]]
    for file in files:
        points = [str(file.points(name)) if name in file.grades else "-" for name in begun]
        sums = [str(file.points()), str(file.hints)] if file.hand_in is not None else ["-", "-"]
        rows.append([printable(file.name) or "-", *points, *sums, printable(file.source)])
    widths = [max(map(_width, column)) for column in zip(*rows, strict=True)]
    for row in rows:
        yield "  ".join(cell + " " * (width - _width(cell)) for cell, width in zip(row, widths, strict=True)).rstrip()
    yield from (printable(f"{file.source}: {note}.") for file in files for note in file.notes)


def csv_rows(files: Sequence[GradedFile], exercises: dict[str, Exercise]) -> Iterator[list[str | int]]:
    """The cells of an exercise that was not begun or graded are empty."""
    heads = [f"{name}/{key}" for name, each in exercises.items() for key in (*(one.id for one in each.goals), "hints")]
    yield ["name", "file", "points", "hints", *heads, "note"]
    for file in files:
        cells: list[str | int] = []
        for name, exercise in exercises.items():
            found = file.grades.get(name, Grade())
            points = ["" if each is None else each for each in found.goals]
            cells += [*points, found.hints] if found.goals else [""] * (len(exercise.goals) + 1)
        sums: list[str | int] = [file.points(), file.hints] if file.hand_in is not None else ["", ""]
        yield [file.name, file.source, *sums, *cells, "; ".join(file.notes)]


def _width(text: str) -> int:
    return sum(2 if unicodedata.east_asian_width(each) in "WF" else 1 for each in text)
