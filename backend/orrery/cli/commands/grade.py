"""`orrery grade`."""
from __future__ import annotations

import csv
from codecs import BOM_UTF8
from collections.abc import Sequence
from itertools import chain, count
from pathlib import Path
from typing import TYPE_CHECKING

import click

from orrery.cli.options import data_option, ray_option, read_lesson
from orrery.cli.output_files import FileKind, OutputFile
from orrery.cli.progress import Progress

if TYPE_CHECKING:
    from orrery.cli.grade_tables import Row
    from orrery.cli.grades import GradedFile
    from orrery.teaching.lessons.format import Exercise, Lesson

GRADES = FileKind("a CSV of grades", lambda start: start.removeprefix(BOM_UTF8).startswith(b"name,file,points,"))
GRADEBOOK = FileKind("a gradebook", lambda start: start.removeprefix(BOM_UTF8).startswith(b"id,name,total,"))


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
@data_option
@click.option("--key", "key_file", type=click.Path(path_type=Path, dir_okay=False), metavar="FILE",
              help="The key with which the class server signed exam hand-ins. Default: hand-in.key in the data folder.")
@click.option("--allow-unverified", is_flag=True,
              help="Also award exam points to files that this key did not sign, such as hand-ins from Orrery 1.0. They "
                   "are marked as unverified.")
@click.option("--cpu-minutes", type=click.FloatRange(0, 10_000, min_open=True), default=15.0, show_default=True,
              help="The CPU time limit per file. A single attempt may use up to a third of it.")
@ray_option("Grade on all CPUs of the Ray cluster at this address.")
def command(
    files: tuple[str, ...], lesson: Path | None, names: tuple[str, ...], csv_file: Path | None, gradebook: Path | None,
    data: Path | None, key_file: Path | None, allow_unverified: bool, cpu_minutes: float, ray: str | None,
) -> int:
    """Grade hand-ins: files, folders, links, or files that contain a link.

    Each student's actions are replayed against the lesson's own starting state and goals, so any results claimed in the
    file are ignored. The best attempt at each exercise counts. An attempt that breaks a rule earns no points, and
    practice attempts do not count towards an exam. If the key of the class server is found, an unsigned or edited file
    earns no exam points. Without the key, exam points are marked as unverified.

    The exit code is 1 if a file cannot be read, is not from that exam or has no valid signature, or if a goal could not
    be checked. If no hand-in can be read, nothing is written.
    """
    from orrery.cli import grade_tables, grades
    from orrery.cli.grade_inputs import read_inputs
    from orrery.cli.grade_replays import grade_all
    from orrery.cli.grade_signatures import apply_signatures, find_key
    from orrery.runner.process.cores import usable_cores
    from orrery.server.remote.seeds import ClusterExecutor
    from orrery.teaching.lessons.spreadsheet import printable, spreadsheet

    if not cpu_minutes > 0:
        raise click.ClickException(f"--cpu-minutes {cpu_minutes}: specify a number, such as 30.")
    cluster = ClusterExecutor(ray) if ray else None
    given = _lesson_at(lesson) if lesson is not None else None
    key = find_key(key_file, data)
    graded, skipped = read_inputs(files, key.secret)
    inputs = [*(each.source for each in graded), lesson, key.path]
    details = _output("--csv", csv_file or _new_file(gradebook), GRADES, inputs)
    book = _output("--gradebook", gradebook, GRADEBOOK, [*inputs, details.path]) if gradebook is not None else None
    for path in skipped:
        click.echo(printable(f"Skipped {path}, which is not a hand-in."), err=True)
    if all(each.hand_in is None for each in graded):
        for each in graded:
            click.echo(printable(f"{each.source}: {'; '.join(each.notes)}."), err=True)
        click.echo("orrery: no hand-in could be read, so nothing was written: check the names above.", err=True)
        return 1
    apply_signatures(graded, allows_unverified=allow_unverified)
    exercises = _assign(graded, given, names)
    if book is not None and given is None:
        _check_is_known(graded, has_names=bool(names))
    is_exam = given.exam if given is not None else any(each.exam for each in graded)
    has_grades = any(each.hand_in and not each.is_other_work and each.trust != "rejected" for each in graded)
    if not has_grades and any(each is not None and each.path.is_file() for each in (details, book)):
        for each in graded:  # the causes of the refusal that follows
            click.echo(printable(f"{each.source}: {'; '.join(each.notes)}."), err=True)
    details.expect(_earlier_version([*grade_tables.csv_rows(graded, exercises)], has_grades=has_grades))
    if book is not None:
        ungraded = [*grade_tables.gradebook_rows(graded, exercises, is_exam=is_exam)]
        book.expect(_earlier_version(ungraded, has_grades=has_grades))
    with Progress() as progress:
        grade_all(graded, cluster, cluster.cpus if cluster else usable_cores(), 60 * cpu_minutes, progress)
    grades.note_shared_work(graded)
    click.echo("\n".join(grade_tables.table(graded, exercises)))
    if any(each.trust for each in graded):
        click.echo(key.summary)
    _write_table(details, spreadsheet(grade_tables.csv_rows(graded, exercises)))
    if book is not None:
        if given is None and not names and not is_exam:
            click.echo(
                "Without --lesson or --exercise, the gradebook includes every exercise that at least one student "
                "started."
            )
        _write_table(book, spreadsheet(grade_tables.gradebook_rows(graded, exercises, is_exam=is_exam)))
    return int(any(each.has_problem for each in graded))


def _earlier_version(rows: Sequence[Row], *, has_grades: bool) -> FileKind:
    """Returns the kind of table that this one may replace without losing a column, a student or all grades."""
    from orrery.teaching.lessons.spreadsheet import spreadsheet

    def recognises(start: bytes) -> bool:
        return has_grades and _labels(start) <= _labels(spreadsheet(rows))

    if not has_grades:
        return FileKind("replaced when no hand-in counts", recognises)
    return FileKind("a table with only the columns and students that are being graded", recognises)


def _labels(table: bytes) -> set[str]:
    """Returns the headings of a CSV, and the first cell of each complete row that is not empty."""
    heads, *rows = csv.reader(table.decode("utf-8-sig", errors="replace").splitlines())
    return {*heads, *(row[0] for row in rows if len(row) == len(heads) and row[0])}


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
    """Tells each file what was set, and returns all those exercises. If nothing says which built-in exercises were set,
    they are the ones that a student has started."""
    from orrery.cli import grades
    from orrery.teaching.exercises.library import built_in_exercises

    known = {each.id: each for each in (given.exercises.values() if given is not None else built_in_exercises())}
    for name in names:
        if name not in known:
            raise click.ClickException(f"--exercise {name}: there is no such exercise; choose from {', '.join(known)}.")
    lessons = {file: _lesson_of(file, given) for file in files}
    if given is None and not names:
        others = (file.hand_in for file in files if file.hand_in is not None and lessons[file] is None)
        started = {attempt.exercise for hand_in in others for attempt in hand_in.attempts}
        known = {name: each for name, each in known.items() if name in started}
    for file, lesson in lessons.items():
        own = (lesson.exercises if lesson is not None else known).values()
        chosen = [each for each in own if not names or each.id in names]
        grades.assign(file, chosen, lesson if lesson is not None and lesson.exam else None)
        if file.exam and lesson is None and not names:
            file.most = None
            file.notes.append(f"from the exam '{file.exam[:100]}': specify its file with --lesson")
    return {name: each for file in files if file.hand_in is not None for name, each in file.exercises.items()}


def _lesson_of(file: GradedFile, given: Lesson | None) -> Lesson | None:
    """Returns the built-in exam that the file is from, unless the lecturer's own lesson is graded."""
    from orrery.cli.grades import is_from
    from orrery.teaching.lessons.library import EARLIER_EXAM, built_in, built_in_exams

    is_built_in = bool(file.exam) and (given is None or given in built_in_exams().values())
    exams = (*built_in_exams().values(), built_in(EARLIER_EXAM).lesson) if is_built_in else ()
    return next((each for each in exams if is_from(file, each)), given)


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


def _output(option: str, path: Path, kind: FileKind, inputs: Sequence[str | Path | None]) -> OutputFile:
    """If the name after an option is forgotten, the option takes the next word: a hand-in, or another option."""
    from orrery.cli.grades import read_source

    is_hand_in = path.suffix.lower() == ".json" or (path.is_file() and read_source(str(path)).hand_in is not None)
    if is_hand_in or str(path).startswith("--"):
        raise click.ClickException(
            f"{option} {path}: this looks like {'a hand-in' if is_hand_in else 'an option'}, so nothing was written; "
            f"put the name of a CSV file after {option}."
        )
    return OutputFile(path, kind, inputs, option=option)


def _write_table(output: OutputFile, table: bytes) -> None:
    """Writes a table, and keeps the earlier one if a row changes, because somebody may have corrected it by hand."""
    earlier = output.keep_lines_missing_from(table)
    output.write(table)
    click.echo(f"Wrote {output.path}.")
    if earlier is not None:
        click.echo(f"Some of its rows have changed, so the earlier table was kept as {earlier}.")


def _new_file(taken: Path | None) -> Path:
    names = chain(["grades.csv"], (f"grades-{number}.csv" for number in count(2)))
    free = (path for path in map(Path, names) if not path.exists())
    return next(path for path in free if taken is None or path.absolute() != taken.absolute())
