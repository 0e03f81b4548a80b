"""`orrery lesson`."""

import json
from pathlib import Path

import click

from orrery.cli.options import read_lesson
from orrery.cli.progress import Progress

SCHEMA_FILE = "lesson.schema.json"
SHORT_FORMS = (
    "For pod:UID write app=NAME or pod/NAME, for host:NAME the name, for request:EVENT 'request', "
    "and for a Service, claim, quota or autoscaler KIND/NAME."
)
TOO_LONG = 1.15  # of the planned duration


@click.group()
def command() -> None:
    """Write and check lessons. docs/reference/lessons.md describes the file."""


@command.command()
@click.argument("file", type=click.Path(path_type=Path), default="lesson.yaml")
def new(file: Path) -> None:
    """Write a small commented lesson to FILE (lesson.yaml), and its JSON Schema beside it, for editors."""
    from orrery.lessons.library import EXAMPLE

    try:
        with file.open("x", encoding="utf-8") as written:
            written.write(f"# yaml-language-server: $schema={SCHEMA_FILE}\n{EXAMPLE.read_text(encoding='utf-8')}")
    except FileExistsError:
        raise click.ClickException(f"{file} exists already: name another file.") from None
    except OSError:
        if file.is_file():
            file.unlink()
        raise
    file.with_name(SCHEMA_FILE).write_text(_schema(), encoding="utf-8")
    click.echo(f"Wrote {file} and {SCHEMA_FILE}. Next: 'orrery lesson check {file}', 'orrery serve --lesson {file}'.")


@command.command()
@click.argument("name", required=False)
def names(name: str | None) -> None:
    """List the scenes and pictures. With a NAME: that scene's captions, or that picture's special subjects."""
    from orrery.pictures import PICTURES
    from orrery.scenes import SCENES
    from orrery.scenes.scene import Say

    if name is None:
        click.echo("\n".join(f"scene: {scene.id:<24}{scene.title}" for scene in SCENES.values()))
        click.echo("\n".join(f"show:  {each:<24}{picture.title}" for each, picture in PICTURES.items()))
        click.echo("'orrery lesson names NAME' tells more about one.")
    elif name not in SCENES and name not in PICTURES:
        raise click.ClickException(f"{name} is no scene or picture: 'orrery lesson names' lists them.")
    if name in SCENES:
        said = [step.text for step in SCENES[name].steps if isinstance(step, Say)]
        click.echo("\n".join([f"scene: {name}", *(f"  {at}. {text}" for at, text in enumerate(said, 1))]))
    if name in PICTURES:
        subjects = " ".join((PICTURES[name].draw.__doc__ or "").split())
        click.echo(f"show: {name}\n  {PICTURES[name].text}" + f"\n  {subjects}\n  {SHORT_FORMS}" * bool(subjects))


@command.command()
def schema() -> None:
    """Print the JSON Schema of lessons."""
    click.echo(_schema(), nl=False)


@command.command()
@click.argument("file", type=click.Path(path_type=Path))
@click.option("--seeds", type=click.IntRange(0, 100), default=3, show_default=True,
              help="With how many seeds to play it. 0: only read it, and check its fields.")
def check(file: Path, seeds: int) -> int:
    """Play a lesson without a browser, and print its mistakes and the duration of each part.

    FILE may also be a built-in lesson: lecture, raft or scheduling. Every question must have exactly one right option,
    the same with each seed. The branches of wrong options and the rows of tables are played too.

    For an exercise, in a lesson or by its own file or id, it proves that the start and waiting alone fail, that every
    solution passes, and that every cheat fails.

    Every expression may use only fields that exist, and names that one of the runs had.

    A duration is an estimate: the time in which the pictures move, captions and notes read aloud, and the time for
    votes and tables. The exit code is 1 if there is a mistake.
    """
    from orrery.cli.lesson_check import check_lesson, mistakes_without_playing
    from orrery.lessons.format import in_both
    from orrery.lessons.reading import LessonError

    try:
        read = read_lesson(file)
    except LessonError as error:
        click.echo("\n".join(f"{file}: {mistake.sentence}" for mistake in error.mistakes))
        return 1
    if not seeds:
        found = sorted(read.mistake(place, text) for place, text in mistakes_without_playing(read.lesson))
        click.echo("\n".join(f"{file}: {mistake.sentence}" for mistake in found) or f"{file} can be read.")
        return int(bool(found))
    with Progress() as progress:
        report = check_lesson(read.lesson, range(1, seeds + 1), progress)
    click.echo("planned  estimated  part")
    for part, seconds in zip(read.lesson.parts, report.seconds, strict=True):
        note = "  (longer than planned)" if seconds > 60 * part.minutes * TOO_LONG else ""
        click.echo(f"{part.minutes:3g} min  {seconds / 60:5.1f} min  {in_both(part.title).en}{note}")
    click.echo(f"{sum(part.minutes for part in read.lesson.parts):3g} min  {sum(report.seconds) / 60:5.1f} min  in all")
    for mistake in sorted(read.mistake(place, text) for place, text in report.mistakes):
        click.echo(f"{file}: {mistake.sentence}")
    if not report.mistakes:
        click.echo(f"No mistakes with {seeds} seed{'s' * (seeds > 1)}.")
    return int(bool(report.mistakes))


def _schema() -> str:
    from orrery.lessons.format import Lesson

    schema = {"$schema": "https://json-schema.org/draft/2020-12/schema", **Lesson.model_json_schema()}
    return json.dumps(schema, indent=1, ensure_ascii=False) + "\n"
