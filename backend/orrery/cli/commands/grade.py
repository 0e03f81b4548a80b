"""`orrery grade`."""
from __future__ import annotations

from collections.abc import Sequence
from itertools import chain, count
from pathlib import Path
from typing import TYPE_CHECKING

import click

from orrery.cli.options import ray_option, read_lesson
from orrery.cli.progress import Progress

if TYPE_CHECKING:
    from orrery.cli.grades import GradedFile
    from orrery.teaching.lessons.format import Exercise, Lesson


@click.command()
@click.argument("files", nargs=-1, required=True)
@click.option("--lesson", type=click.Path(path_type=Path),
              help="The lesson or exercise you assigned. Default: Orrery's built-in exercises or exam.")
@click.option("--exercise", "names", multiple=True, metavar="ID",
              help="Grade only this exercise. Repeat the option for each exercise you assigned.")
@click.option("--csv", "csv_file", type=click.Path(path_type=Path, dir_okay=False),
              help="Where to write the detailed results, including each goal and the hints used. Default: a new file "
                   "named grades.csv, grades-2.csv and so on.")
@click.option("--gradebook", type=click.Path(path_type=Path, dir_okay=False),
              help="Also write a CSV to import into a gradebook, with one row per student ID and one column per "
                   "assigned exercise.")
@click.option("--cpu-minutes", type=click.FloatRange(0, 10_000, min_open=True), default=15.0, show_default=True,
              help="The CPU time limit per file. A single attempt may use up to a third of it.")
@ray_option("Grade on all CPUs of the Ray cluster at this address.")
def command(
    files: tuple[str, ...], lesson: Path | None, names: tuple[str, ...], csv_file: Path | None, gradebook: Path | None,
    cpu_minutes: float, ray: str | None,
) -> int:
    """Grade hand-ins: files, links, or files that contain a link.

    Each student's actions are replayed against the lesson's own starting state and goals, so any results claimed in the
    file are ignored. The best attempt at each exercise counts. An attempt that breaks a rule earns no points, and
    practice attempts do not count towards an exam. The exit code is 1 if a file cannot be read or is not from that
    exam, or if a goal could not be checked.
    """
    from orrery.cli import grade_tables, grades
    from orrery.cli.grade_replays import grade_all
    from orrery.runner.cores import usable_cores
    from orrery.server.remote.seeds import ClusterExecutor
    from orrery.teaching.lessons.spreadsheet import spreadsheet

    if not cpu_minutes > 0:
        raise click.ClickException(f"--cpu-minutes {cpu_minutes}: specify a number, such as 30.")
    given = _lesson_at(lesson) if lesson is not None else None
    _check_target("--csv", csv_file, [*files, lesson])
    _check_target("--gradebook", gradebook, [*files, lesson, csv_file])
    graded = [grades.read_source(each) for each in files]
    exercises = _assign(graded, given, names)
    if gradebook is not None and given is None:
        _check_is_known(graded, has_names=bool(names))
    cluster = ClusterExecutor(ray) if ray else None
    with Progress() as progress:
        grade_all(graded, cluster, cluster.cpus if cluster else usable_cores(), 60 * cpu_minutes, progress)
    grades.note_shared_work(graded)
    click.echo("\n".join(grade_tables.table(graded, exercises)))
    csv_file = csv_file or _new_file(gradebook)
    csv_file.write_bytes(spreadsheet(grade_tables.csv_rows(graded, exercises)))
    click.echo(f"Wrote {csv_file}.")
    if gradebook is not None:
        is_exam = given.exam if given is not None else any(each.exam for each in graded)
        if given is None and not names and not is_exam:
            exercises = {name: each for name, each in exercises.items() if any(name in one.grades for one in graded)}
            click.echo(
                "Without --lesson or --exercise, the gradebook includes every exercise that at least one student "
                "started."
            )
        gradebook.write_bytes(spreadsheet(grade_tables.gradebook_rows(graded, exercises, is_exam=is_exam)))
        click.echo(f"Wrote {gradebook}.")
    return int(any(each.has_problem for each in graded))


def _lesson_at(path: Path) -> Lesson:
    from orrery.teaching.lessons.library import built_in_exams
    from orrery.teaching.lessons.reading import LessonError

    try:
        found = (None if path.is_file() else built_in_exams().get(str(path))) or read_lesson(path).lesson
    except LessonError as error:
        raise click.ClickException(f"{path}: {error}.") from None
    if not found.exercises:
        raise click.ClickException(f"{path} has no exercises: specify the lesson you assigned.")
    return found


def _assign(files: Sequence[GradedFile], given: Lesson | None, names: Sequence[str]) -> dict[str, Exercise]:
    """Tells each file what was set, and returns all those exercises."""
    from orrery.cli import grades
    from orrery.teaching.exercises.library import built_in_exercises
    from orrery.teaching.lessons.library import EARLIER_EXAM, built_in, built_in_exams

    known = {each.id: each for each in (given.exercises.values() if given is not None else built_in_exercises())}
    for name in names:
        if name not in known:
            raise click.ClickException(f"--exercise {name}: there is no such exercise; choose from {', '.join(known)}.")
    for file in files:
        is_built_in = bool(file.exam) and (given is None or given in built_in_exams().values())
        exams = (*built_in_exams().values(), built_in(EARLIER_EXAM).lesson) if is_built_in else ()
        lesson = next((each for each in exams if grades.is_from(file, each)), given)
        own = (lesson.exercises if lesson is not None else known).values()
        chosen = [each for each in own if not names or each.id in names]
        grades.assign(file, chosen, lesson if lesson is not None and lesson.exam else None)
        if file.exam and lesson is None and not names:
            file.most = None
            file.notes.append(f"from the exam '{file.exam[:100]}': specify its file with --lesson")
    read = [file for file in files if file.hand_in is not None] or files
    return {name: each for file in read for name, each in file.exercises.items()}


def _check_is_known(files: Sequence[GradedFile], *, has_names: bool) -> None:
    """Without the lesson, a gradebook must not get a 0 for work that belongs to it, nor practice for an exam."""
    read = [(file, file.hand_in) for file in files if file.hand_in is not None]
    for file, hand_in in read:
        is_unknown = not has_names and (file.most is None or len(file.attempts) < len(hand_in.attempts))
        if is_unknown or file.exam != read[0][0].exam:
            raise click.ClickException(
                f"--gradebook: cannot tell which assignment {file.source} belongs to; specify the lesson or exam with "
                "--lesson."
            )


def _check_target(option: str, path: Path | None, others: Sequence[str | Path | None]) -> None:
    if path is not None and not path.parent.is_dir():
        raise click.ClickException(f"{option} {path}: its folder does not exist.")
    if path is not None and any(Path(each).absolute() == path.absolute() for each in others if each):
        raise click.ClickException(f"{option} {path}: the command already uses this file; choose another name.")


def _new_file(taken: Path | None) -> Path:
    names = chain(["grades.csv"], (f"grades-{number}.csv" for number in count(2)))
    free = (path for path in map(Path, names) if not path.exists())
    return next(path for path in free if taken is None or path.absolute() != taken.absolute())
