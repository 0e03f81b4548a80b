"""`orrery grade`."""

from itertools import chain, count
from pathlib import Path

import click

from orrery.cli.options import ray_option, read_lesson
from orrery.cli.progress import Progress


@click.command()
@click.argument("files", nargs=-1, required=True)
@click.option("--lesson", type=click.Path(path_type=Path),
              help="The lesson or exercise that was set. Without it: all exercises that come with Orrery.")
@click.option("--csv", "csv_file", type=click.Path(path_type=Path, dir_okay=False),
              help="Where to write a column for each goal, and the hints used. Without it: a new file, grades.csv or "
                   "grades-2.csv and so on.")
@ray_option("Grade on all CPUs of the Ray cluster at this address.")
def command(files: tuple[str, ...], lesson: Path | None, csv_file: Path | None, ray: str | None) -> int:
    """Grade hand-ins: files, links, or files that contain a link.

    Each student's actions are repeated on the lesson's own start and goals, so results that a file claims earn nothing.
    An exercise in which a rule was broken has no points, nor has practice if the lesson is an exam. The exit code is 1
    if a file could not be graded, or is not from that exam.
    """
    from orrery.cli import campaign, grades
    from orrery.exercises.library import built_in_exercises
    from orrery.lessons.reading import LessonError
    from orrery.lessons.spreadsheet import spreadsheet
    from orrery.remote.seeds import ClusterExecutor

    try:
        given = read_lesson(lesson).lesson if lesson is not None else None
        found = given.exercises.values() if given is not None else built_in_exercises()
    except LessonError as error:
        raise click.ClickException(f"{lesson}: {error}.") from None
    if not found:
        raise click.ClickException(f"{lesson} has no exercises: name the lesson that was set.")
    if csv_file is not None and not csv_file.parent.is_dir():
        raise click.ClickException(f"--csv {csv_file}: its folder does not exist.")
    exercises = {each.id: each for each in found}
    graded = [grades.read_source(each) for each in files]
    if given is not None and given.exam:
        for each in graded:
            grades.check_exam(each, given)
    with Progress() as progress:
        grades.grade_all(graded, exercises, ClusterExecutor(ray) if ray else None, campaign.cores(), progress)
    click.echo("\n".join(grades.table(graded, exercises)))
    csv_file = csv_file or _new_file()
    csv_file.write_bytes(spreadsheet(grades.csv_rows(graded, exercises)))
    click.echo(f"Wrote {csv_file}.")
    return int(any(each.has_problem for each in graded))


def _new_file() -> Path:
    names = chain(["grades.csv"], (f"grades-{number}.csv" for number in count(2)))
    return next(path for path in map(Path, names) if not path.exists())
