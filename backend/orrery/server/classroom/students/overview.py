"""The list of exercises for a student, and the roster for the presenter."""

import time
from collections import Counter
from collections.abc import Mapping, Sequence

from orrery.kernel import localized
from orrery.records.base import Words
from orrery.records.class_list import ExamRoster, SittingRow
from orrery.records.student_work import (
    ExamView,
    ExerciseCard,
    ExerciseList,
    ExerciseRoster,
    Roster,
    RosterGoal,
    RosterRow,
)
from orrery.records.texts import joined_words, words
from orrery.server.classroom.students.catalogue import ExerciseCatalogue, exercises_of
from orrery.server.classroom.students.class_list import ListedStudent
from orrery.server.classroom.students.exam_service import exam_check, exam_points
from orrery.server.classroom.students.exams import ExamSitting
from orrery.server.classroom.students.exercise_service import ExerciseService
from orrery.server.classroom.students.kept import AttemptKey, KeptAttempt
from orrery.server.classroom.students.results import AttemptResult
from orrery.server.classroom.students.running_exams import locks_class
from orrery.teaching.exercises.progress import AttemptProgress
from orrery.teaching.exercises.publishing import public_tasks_warning
from orrery.teaching.lessons.format import Exercise, in_both
from orrery.teaching.lessons.inserting import for_all

STUCK_AFTER_S = 120.0  # since the student has begun the exercise


def list_for(
    service: ExerciseService, catalogue: ExerciseCatalogue, student: str, *, has_name: bool, needs_code: bool = False
) -> ExerciseList:
    """Lists what a person may open. An exam shows only the number of its tasks until they can begin it."""
    attempts = service.attempts

    def cards(exercises: Mapping[str, Exercise], exam: str = "") -> tuple[ExerciseCard, ...]:
        return tuple(_card(each, attempts.get(AttemptKey(student, each.id, exam))) for each in exercises.values())

    def view(name: str, sitting: ExamSitting | None) -> ExamView:
        exam = catalogue.as_taken(name, (each.key.exercise for each in own if each.key.exam == name))
        left_s = sitting.left_s if sitting is not None else None
        is_settling = left_s == 0 and service.has_settler and exam_check(service, student, name) == "waiting"
        is_open = not student or catalogue.is_open(name)
        shows_tasks = sitting is not None or (is_open and not needs_code)
        return ExamView(
            id=name, title=_title(catalogue, name), minutes=round(sum(part.minutes for part in exam.parts)),
            exercises=cards(exercises_of(exam), name) if shows_tasks else (), task_count=len(exercises_of(exam)),
            left_s=left_s, has_one_sitting=catalogue.has_one_sitting(student, name), is_open=is_open,
            is_time_up=sitting is not None and sitting.is_time_up, is_closed=sitting is not None and sitting.is_closed,
            runs_on=sitting is not None and (sitting.runs_on_s > 0 or is_settling),
            branches=tuple(each.branch.id for each in playing if each.key.exam == name and each.branch is not None),
            pass_mark=exam.pass_mark,
        )

    sittings, own, playing = service.clocks.sittings(student), attempts.of(student), service.branches.playing(student)
    chapters = catalogue.chapters
    return ExerciseList(
        exercises=cards({name: each for name, each in catalogue.exercises.items() if name not in chapters}),
        chapters=cards(chapters), student=own[0].label.number if own and not has_name else 0,
        exams=tuple(
            view(name, sittings.get(name)) for name in catalogue.exams
            if name in sittings or name not in catalogue.earlier_exams
        ),
    )


def roster_of(service: ExerciseService, catalogue: ExerciseCatalogue, students: Mapping[str, ListedStudent]) -> Roster:
    known = {"": catalogue.exercises} | {name: exercises_of(exam) for name, exam in catalogue.exams.items()}
    begun: dict[tuple[str, str], list[KeptAttempt]] = {}
    for student in students:
        for attempt in service.attempts.of(student):
            if attempt.key.exercise in known.get(attempt.key.exam, ()) and _own(attempt):
                begun.setdefault((attempt.key.exam, attempt.key.exercise), []).append(attempt)
    rosters = []
    for (exam, name), attempts in begun.items():
        rows = sorted((_row(service, one, students[one.key.student]) for one in attempts), key=lambda row: row.student)
        rosters.append(ExerciseRoster(
            id=f"{exam}/{name}" if exam else name, title=for_all(known[exam][name].title),
            exam=_title(catalogue, exam) if exam else None,
            goals=_goals(known[exam][name], attempts), rows=tuple(rows),
        ))
    return Roster(exercises=tuple(sorted(rosters, key=_busiest_first)))


def exam_rosters(
    service: ExerciseService, catalogue: ExerciseCatalogue, students: Mapping[str, ListedStudent]
) -> tuple[ExamRoster, ...]:
    rows: dict[str, list[SittingRow]] = {}
    for student, who in students.items():
        number = next((each.label.number for each in service.attempts.of(student)), 0)
        for exam, sitting in service.clocks.sittings(student).items():
            rows.setdefault(exam, []).append(SittingRow(
                student=number, student_id=who.id, name=who.name, sitting=sitting.number, left_s=sitting.left_s,
                earned=exam_points(service, student, exam), earlier_best=sitting.earlier_best,
                check="" if sitting.left_s else exam_check(service, student, exam),
            ))
    return tuple(
        ExamRoster(
            id=name, title=_title(catalogue, name),
            is_open=catalogue.is_open(name)
            or (name in catalogue.earlier_exams and any(row.left_s for row in rows.get(name, ()))),
            points=sum(goal.points for each in exam.exercises.values() for goal in each.graded),
            rows=tuple(sorted(rows.get(name, ()), key=lambda row: (row.student_id, row.student))),
            warning=words(warning) if name in catalogue.own_exams and (warning := public_tasks_warning(exam)) else None,
            locks_class=locks_class(name),
        )
        for name, exam in catalogue.exams.items()
    )


def _title(catalogue: ExerciseCatalogue, exam: str) -> Words:
    title = in_both(catalogue.exams[exam].title)
    is_earlier = exam in catalogue.earlier_exams
    return joined_words(title, words(localized("(earlier file)"))) if is_earlier else title


def _busiest_first(roster: ExerciseRoster) -> tuple[int, int, str]:
    at_work = sum((bool(row.branch) or row.is_in_browser) and not row.is_passed for row in roster.rows)
    return -at_work, -len(roster.rows), roster.id


def _card(exercise: Exercise, attempt: KeptAttempt | None) -> ExerciseCard:
    results = attempt.results if attempt is not None else ()
    progress = max((each.expected for each in results), key=lambda each: each.rank, default=AttemptProgress())
    return ExerciseCard(
        id=exercise.id, title=for_all(exercise.title), topic=exercise.topic, level=exercise.level,
        minutes=exercise.minutes, points=sum(goal.points for goal in exercise.graded),
        state="new" if attempt is None else "working" if progress.passed_at is None else "passed",
        earned=progress.points, hints_used=attempt.progress.help.count if attempt is not None else 0,
    )


def _row(service: ExerciseService, attempt: KeptAttempt, who: ListedStudent) -> RosterRow:
    (progress, claim), branch = _standing(attempt), service.branches.branch_of(attempt)
    return RosterRow(
        student=attempt.label.number, name=who.name, student_id=who.id, branch=branch.id if branch is not None else "",
        met=progress.met, claimed=tuple(goal for goal in claim.expected.met if goal not in progress.met),
        is_passed=progress.passed_at is not None, has_broken_rule=claim.expected.has_broken_rule,
        hints_used=attempt.progress.help.count, is_in_browser=bool(attempt.label.holder), check=claim.check,
    )


def _own(attempt: KeptAttempt) -> list[AttemptResult]:
    """Leaves out the results from hand-ins, because anybody can continue from somebody else's."""
    return [each for each in attempt.results if not each.is_resumed]


def _standing(attempt: KeptAttempt) -> tuple[AttemptProgress, AttemptResult]:
    """The best progress that the server has seen, and the result that is the best if claims are true."""
    own = _own(attempt)
    best = max((each.confirmed for each in own), key=lambda each: each.rank)
    return best, max(own, key=lambda each: (each.expected.rank, each.confirmed.rank))


def _goals(exercise: Exercise, attempts: Sequence[KeptAttempt]) -> tuple[RosterGoal, ...]:
    met = Counter(goal for each in attempts for goal in _standing(each)[0].met)
    stuck = Counter(
        next((goal.id for goal in exercise.graded if goal.id not in _standing(each)[1].expected.met), "")
        for each in attempts if time.time() - each.label.begun_s >= STUCK_AFTER_S
    )
    return tuple(
        RosterGoal(id=goal.id, text=for_all(goal.text), met=met[goal.id], stuck=stuck[goal.id])
        for goal in exercise.graded
    )
