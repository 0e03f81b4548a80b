"""The list of exercises for a student, and the roster for the presenter."""

import re
import time
from collections import Counter
from collections.abc import Mapping, Sequence

from orrery.classroom.students.catalogue import ExerciseCatalogue, exercises_of
from orrery.classroom.students.desk import ExerciseDesk
from orrery.classroom.students.kept import AttemptKey, KeptAttempt
from orrery.exercises.progress import AttemptProgress
from orrery.lessons.format import Exercise, Text, in_both
from orrery.lessons.observations import INSERTED
from orrery.records.base import Words
from orrery.records.student_work import (
    ExamView,
    ExerciseCard,
    ExerciseList,
    ExerciseRoster,
    Roster,
    RosterGoal,
    RosterRow,
)


def list_for(desk: ExerciseDesk, catalogue: ExerciseCatalogue, student: str) -> ExerciseList:
    def cards(exercises: Mapping[str, Exercise], exam: str = "") -> tuple[ExerciseCard, ...]:
        return tuple(_card(each, desk.attempts.get(AttemptKey(student, each.id, exam))) for each in exercises.values())

    ends_s = desk.clocks.ends_s(student)
    return ExerciseList(exercises=cards(catalogue.exercises), exams=tuple(
        ExamView(
            id=name, title=in_both(exam.title), minutes=round(sum(part.minutes for part in exam.parts)),
            exercises=cards(exercises_of(exam), name),
            left_s=max(0.0, ends_s[name] - time.time()) if name in ends_s else None,
        )
        for name, exam in catalogue.exams.items()
    ))


def roster_of(desk: ExerciseDesk, catalogue: ExerciseCatalogue, names: Mapping[str, str]) -> Roster:
    """`names`: of the class's students. Of a student's attempts at an exercise, the one that was opened last counts."""
    known = {name: each for exam in catalogue.exams.values() for name, each in exercises_of(exam).items()}
    known |= catalogue.exercises
    begun: dict[str, dict[str, KeptAttempt]] = {}
    for student in names:
        for attempt in desk.attempts.of(student):
            if attempt.key.exercise in known and not attempt.label.is_resumed:
                begun.setdefault(attempt.key.exercise, {})[student] = attempt
    rosters = []
    for name, attempts in begun.items():
        rows = sorted((_row(desk, each, names) for each in attempts.values()), key=lambda row: row.student)
        rosters.append(ExerciseRoster(
            exercise=name, title=_for_all(known[name].title), goals=_goals(known[name], rows), rows=tuple(rows)
        ))
    return Roster(exercises=tuple(sorted(rosters, key=_busiest_first)))


def _busiest_first(roster: ExerciseRoster) -> tuple[int, int, str]:
    return -sum(bool(row.branch) and not row.is_passed for row in roster.rows), -len(roster.rows), roster.exercise


def _card(exercise: Exercise, attempt: KeptAttempt | None) -> ExerciseCard:
    progress = attempt.progress if attempt is not None else AttemptProgress()
    return ExerciseCard(
        id=exercise.id, title=_for_all(exercise.title), topic=exercise.topic, level=exercise.level,
        minutes=exercise.minutes, points=sum(goal.points for goal in exercise.goals),
        state="new" if attempt is None else "working" if progress.passed_at is None else "passed",
        earned=progress.points, hints_used=progress.help.count,
    )


def _row(desk: ExerciseDesk, attempt: KeptAttempt, names: Mapping[str, str]) -> RosterRow:
    progress, branch = attempt.progress, desk.seats.branch_of(attempt)
    return RosterRow(
        student=attempt.label.number, name=names[attempt.key.student], branch=branch.id if branch is not None else "",
        met=progress.met, is_passed=progress.passed_at is not None, has_broken_rule=progress.has_broken_rule,
        hints_used=progress.help.count,
    )


def _goals(exercise: Exercise, rows: Sequence[RosterRow]) -> tuple[RosterGoal, ...]:
    met = Counter(goal for row in rows for goal in row.met)
    stuck = Counter(next((goal.id for goal in exercise.goals if goal.id not in row.met), "") for row in rows)
    return tuple(
        RosterGoal(id=goal.id, text=_for_all(goal.text), met=met[goal.id], stuck=stuck[goal.id])
        for goal in exercise.goals
    )


def _for_all(text: Text) -> Words:
    """With <app> for ${{ saved.app }}, which varies by student."""
    both = in_both(text)
    return Words(en=INSERTED.sub(_placeholder, both.en), ko=INSERTED.sub(_placeholder, both.ko))


def _placeholder(inserted: re.Match[str]) -> str:
    saved = re.fullmatch(r"\s*saved\.(\w+)\s*", inserted[1])
    return f"<{saved[1]}>" if saved else "…"
