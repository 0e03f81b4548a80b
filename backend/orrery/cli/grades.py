"""The hand-ins that `orrery grade` has read: what was set for each, its best attempts, and notes for the lecturer."""

from collections.abc import Hashable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Literal

from orrery.kernel import MILLISECOND
from orrery.machinery.encoding.text import read_text
from orrery.run.documents import MAX_TEXT
from orrery.run.release import release
from orrery.teaching.exercises.grading import Grade
from orrery.teaching.exercises.hand_in import HandedAttempt, HandIn, parse_hand_in
from orrery.teaching.exercises.signatures import Verdict, verify
from orrery.teaching.lessons.format import Exercise, Lesson, in_both
from orrery.teaching.lessons.spreadsheet import printable

MOST_NAMED = 3  # files or reasons in one note


@dataclass(slots=True, eq=False)
class GradedFile:
    """`hand_in`: None if the file cannot be read. `exercises`: those that were set. `most`: their points; None if it is
    not known what was set. `grades`: of the best attempt at each one. `is_other_work`: it is not from the exam that is
    graded. `verdict`: on its signature; None without a key. `trust`: what follows from that; "" for practice."""

    source: str
    hand_in: HandIn | None = None
    exercises: Mapping[str, Exercise] = field(default_factory=dict)
    most: int | None = None
    grades: dict[str, Grade] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)
    is_other_work: bool = False
    shares_work: bool = False  # with another student's file
    verdict: Verdict | None = None
    trust: Literal["", "verified", "unverified", "rejected"] = ""

    @property
    def name(self) -> str:
        return self.hand_in.name if self.hand_in is not None else ""

    @property
    def student(self) -> str:
        """The id from the class list, or else the name."""
        return printable((self.hand_in.student_id if self.hand_in is not None else "") or self.name).strip()

    @property
    def exam(self) -> str:
        return self.hand_in.exam if self.hand_in is not None else ""

    @property
    def runs_on_s(self) -> int:
        return self.hand_in.runs_on_s if self.hand_in is not None else 0

    @property
    def attempts(self) -> list[HandedAttempt]:
        """At the exercises that were set."""
        return [each for each in (self.hand_in.attempts if self.hand_in else ()) if each.exercise in self.exercises]

    @property
    def unchecked(self) -> list[str]:
        """The exercises with a goal that could not be checked."""
        return [name for name, each in self.grades.items() if None in each.goals]

    @property
    def has_problem(self) -> bool:
        return self.hand_in is None or self.is_other_work or self.trust == "rejected" or bool(self.unchecked)

    def points(self, exercise: str = "") -> int:
        return sum(_points(each) for name, each in self.grades.items() if exercise in ("", name))

    @property
    def hints(self) -> int:
        return sum(each.hints for each in self.grades.values())

    def take_best(self, name: str, grades: Sequence[Grade]) -> None:
        """Where an attempt that could not be checked may be better, its goals get no 0. All hints count."""
        exercise = self.exercises[name]
        best = max(grades, key=lambda each: (_points(each), _is_complete(each), not each.has_broken_rule))
        has_all = _is_complete(best) and _points(best) == most_points([exercise])
        incomplete = [each for each in grades if not _is_complete(each) and not has_all]
        unknown = {goal for each in incomplete for goal in _unknown_goals(exercise, each)}
        if any(each is not best for each in incomplete):
            unknown |= {goal.id for goal in exercise.graded if goal.points}
        goals = {
            goal.id: None if goal.id in unknown and not points else points
            for goal, points in zip(exercise.graded, best.goals or [None] * len(exercise.graded), strict=True)
        }
        hints = max(each.hints for each in grades)
        self.grades[name] = Grade(goals=tuple(goals.values()), hints=hints, has_broken_rule=best.has_broken_rule)
        if best.has_broken_rule:
            self.notes.append(f"{name}: a rule was broken")
        if places := [f"{name}/{goal}" for goal, points in goals.items() if points is None]:
            reasons = [*dict.fromkeys(filter(None, (each.problem or each.doubt for each in incomplete)))]
            reason = "; ".join(reasons[:MOST_NAMED]) or (
                "evaluating its condition or testing it on a copy gave no result"
            )
            self.notes.append(f"{', '.join(places)} could not be checked: {reason}")


def _points(grade: Grade) -> int:
    return sum(filter(None, grade.goals))


def _is_complete(grade: Grade) -> bool:
    return not grade.problem and None not in grade.goals


def _unknown_goals(exercise: Exercise, grade: Grade) -> set[str]:
    """With the goals that wait for one of them."""
    found = set[str]()
    for at, goal in enumerate(exercise.graded):
        if grade.problem or grade.goals[at] is None or found.intersection(goal.needs):
            found.add(goal.id)
    return found


def most_points(exercises: Iterable[Exercise]) -> int:
    return sum(goal.points for each in exercises for goal in each.graded)


def read_source(source: str, key: bytes | None = None) -> GradedFile:
    """Reads a file with a hand-in or its link, or the link itself. With a key, it also checks the signature."""
    is_link = "#/hand-in/" in source
    found = GradedFile(f"{source[:40]}…" if is_link else source)
    try:
        found.hand_in, document = parse_hand_in(source if is_link else read_text(Path(source), MAX_TEXT))
        found.verdict = verify(document, key) if key is not None else None
    except OSError as error:
        found.notes.append(f"it cannot be read: {error.strerror}")
    except ValueError as error:
        found.notes.append(str(error))
    if found.hand_in is not None and found.hand_in.version != release():
        found.notes.append(f"from another release of Orrery ({found.hand_in.version}): the run may have differed")
    return found


def is_from(file: GradedFile, exam: Lesson) -> bool:
    title = in_both(exam.title)
    return bool(file.exam) and file.exam in (title.en, title.ko)


def assign(file: GradedFile, exercises: Iterable[Exercise], exam: Lesson | None) -> None:
    """Tells a file what was set. In an exam, practice earns nothing. Another title keeps its points: the exam may have
    been renamed."""
    hand_in, file.exercises = file.hand_in, {each.id: each for each in exercises}
    if hand_in is None:
        return
    file.most, file.is_other_work = most_points(file.exercises.values()), exam is not None and not is_from(file, exam)
    if file.is_other_work and not hand_in.exam:
        file.hand_in = hand_in.model_copy(update={"attempts": ()})
        file.notes.append(
            "no points: this is a practice attempt, not an exam; ask for the hand-in from the exam's own page"
        )
        return
    if file.is_other_work:
        file.notes.append(f"from another exam: '{hand_in.exam[:100]}'")
    if hand_in.sitting > 1:
        file.notes.append(f"from sitting {hand_in.sitting}: the student has taken this exam before")
    others = dict.fromkeys(each.exercise for each in hand_in.attempts if each.exercise not in file.exercises)
    file.notes += (f"{name} is not in this lesson" for name in others)


def by_student(files: Iterable[GradedFile]) -> dict[str, list[GradedFile]]:
    found: dict[str, list[GradedFile]] = {}
    for file in files:
        if file.hand_in is not None:
            found.setdefault(file.student, []).append(file)
    return found


def note_shared_work(files: Sequence[GradedFile]) -> None:
    """Notes files of one student, and files of several students that come from one attempt."""
    for own in by_student(files).values():
        for file in own if len(own) > 1 else ():
            file.notes.append(f"the same name or id as {_named(each for each in own if each is not file)}")
    marks = {file: [(each.exercise, mark) for each in file.attempts for mark in _marks(each)] for file in files}
    owners: dict[Hashable, dict[GradedFile, None]] = {}
    for file, own_marks in marks.items():
        for mark in own_marks:
            owners.setdefault(mark, {})[file] = None
    for file, own_marks in marks.items():
        shared = {(mark[0], one): None for mark in own_marks for one in owners[mark] if one.student != file.student}
        if shared:
            file.shares_work = True
            file.notes.append(
                f"{', '.join(dict.fromkeys(name for name, _ in shared))}: the same actions at the same times as in "
                f"{_named(other for _, other in shared)}, so these files come from one attempt"
            )


def _marks(handed: HandedAttempt) -> Iterator[Hashable]:
    """One for each action, with its seed and its nanosecond, which two people who type the same do not share. Before
    the cluster's clock has moved they do, so those actions count only if there are no others."""
    actions = [
        (each.time_ns, each.kind, str(each.payload.get("text")) if isinstance(each.payload, dict) else "")
        for each in handed.inputs if not each.kind.startswith(("exercise", "terminal-open", "terminal-close"))
    ]
    later = [each for each in actions if each[0] > MILLISECOND]
    yield from ((handed.seed, each) for each in later)
    if actions and not later:
        yield handed.model_dump_json()


def _named(files: Iterable[GradedFile]) -> str:
    sources = [each.source for each in dict.fromkeys(files)]
    more = len(sources) - MOST_NAMED
    return ", ".join(sources[:MOST_NAMED]) + (f" and {more} more" if more > 0 else "")
