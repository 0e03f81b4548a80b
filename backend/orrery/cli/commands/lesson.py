"""`orrery lesson`."""

import json
from pathlib import Path

import click

from orrery.cli.options import checked_lesson, read_lesson, seed_option
from orrery.cli.output_files import FileKind, OutputFile
from orrery.cli.progress import Progress
from orrery.system.console import quoted, writes_utf8
from orrery.system.features import require_unix

SCHEMA_FILE = "lesson.schema.json"
SCHEMA = FileKind("Orrery's schema for lessons", lambda start: b'"$defs"' in start and b'"Alternative"' in start)
NEW_LESSON = FileKind("empty", lambda start: False)  # a lesson is somebody's work, so the example never replaces one
SHORT_FORMS = (
    "Write app=NAME or pod/NAME for pod:UID, just the name for host:NAME, 'request' for request:EVENT, and KIND/NAME "
    "for a Service, claim, quota or autoscaler."
)
TOO_LONG = 1.15  # of the planned duration
CLIP_SCALES = {"1280x720": 1, "1920x1080": 1.5}
OTHER_VIDEOS = (".avi", ".m4v", ".mkv", ".mov", ".mpeg", ".mpg", ".webm", ".wmv")


@click.group()
def command() -> None:
    """Write, check, prepare and export lessons. See "Lesson files" in the manual for the format."""


@command.command()
@click.argument("file", type=click.Path(path_type=Path), default="lesson.yaml")
def new(file: Path) -> None:
    """Write a short, commented example lesson to FILE (default: lesson.yaml), plus a JSON Schema for your editor."""
    from orrery.teaching.lessons.library import EXAMPLE

    if file.exists():
        raise click.ClickException(f"{file} already exists: choose a different file name.")
    lesson = OutputFile(file, NEW_LESSON)
    OutputFile(file.with_name(SCHEMA_FILE), SCHEMA, [file]).write(_schema().encode())
    lesson.write(f"# yaml-language-server: $schema={SCHEMA_FILE}\n{EXAMPLE.read_text(encoding='utf-8')}".encode())
    name = quoted(str(file))
    click.echo(f"Wrote {file} and {SCHEMA_FILE}. Next:\n  orrery lesson check {name}\n  orrery serve --lesson {name}")


@command.command()
@click.argument("name", required=False)
def names(name: str | None) -> None:
    """List the scenes and pictures. With NAME, show that scene's captions or that picture's special subjects."""
    from orrery.teaching.pictures import PICTURES
    from orrery.teaching.scenes import SCENES
    from orrery.teaching.scenes.scene import Say

    if name is None:
        click.echo("\n".join(f"scene: {scene.id:<24}{scene.title}" for scene in SCENES.values()))
        click.echo("\n".join(f"show:  {each:<24}{picture.title}" for each, picture in PICTURES.items()))
        click.echo("Run 'orrery lesson names NAME' for details.")
    elif name not in SCENES and name not in PICTURES:
        raise click.ClickException(f"{name} is not a scene or picture: 'orrery lesson names' lists them.")
    if name in SCENES:
        said = [step.text for step in SCENES[name].steps if isinstance(step, Say)]
        click.echo("\n".join([f"scene: {name}", *(f"  {at}. {text}" for at, text in enumerate(said, 1))]))
    if name in PICTURES:
        subjects = " ".join((PICTURES[name].draw.__doc__ or "").split())
        click.echo(f"show: {name}\n  {PICTURES[name].text}" + f"\n  {subjects}\n  {SHORT_FORMS}" * bool(subjects))


@command.command()
def schema() -> None:
    """Print the JSON Schema for lesson files."""
    click.echo(_schema(as_ascii=not writes_utf8()), nl=False)


@command.command()
@click.argument("file", type=click.Path(path_type=Path))
@click.option("--seeds", type=click.IntRange(0, 100), default=3, show_default=True,
              help="How many seeds to play it with. Use 0 to validate the file without playing it.")
def check(file: Path, seeds: int) -> int:
    """Play a lesson without a browser, and print its mistakes and the duration of each part.

    FILE may also be a built-in lesson: lecture, raft or scheduling. Every question must have exactly one correct
    option, which must be the same for every seed. Table rows and the branches for wrong options are played too. You get
    a warning if the correct option is usually in the same position or is usually the longest.

    An exercise can be part of a lesson, or you can pass its file or id. The command verifies that the exercise is not
    solved at the start or just by waiting, that every solution passes, and that every cheat fails. For a chapter, it
    plays each step with its solutions and common mistakes. Pass 'course' to check the built-in chapters.

    Expressions may refer only to fields that exist and to names that occur in at least one run.

    Durations are estimates that allow for animations, votes, tables, and reading the captions and notes aloud. The exit
    code is 1 if there is a mistake.
    """
    from orrery.cli.lesson_check import check_lesson, mistakes_without_playing
    from orrery.teaching.exercises.publishing import public_tasks_warning
    from orrery.teaching.lessons.format import in_both
    from orrery.teaching.lessons.reading import LessonError

    try:
        read = read_lesson(file)
    except LessonError as error:
        click.echo("\n".join(f"{file}: {mistake.sentence}" for mistake in error.mistakes))
        return 1
    if public := public_tasks_warning(read.lesson):
        click.echo(f"{file}: warning: {public}")
    if not seeds:
        found = sorted(read.mistake(place, text) for place, text in mistakes_without_playing(read.lesson))
        click.echo("\n".join(f"{file}: {mistake.sentence}" for mistake in found) or f"{file} is well formed.")
        return int(bool(found))
    with Progress() as progress:
        report = check_lesson(read.lesson, range(1, seeds + 1), progress)
    click.echo("planned  estimated  part")
    for part, seconds in zip(read.lesson.parts, report.seconds, strict=True):
        note = "  (longer than planned)" if seconds > 60 * part.minutes * TOO_LONG else ""
        click.echo(f"{part.minutes:3g} min  {seconds / 60:5.1f} min  {in_both(part.title).en}{note}")
    click.echo(f"{sum(part.minutes for part in read.lesson.parts):3g} min  {sum(report.seconds) / 60:5.1f} min  total")
    for mistake in sorted(read.mistake(place, text) for place, text in report.mistakes):
        click.echo(f"{file}: {mistake.sentence}")
    for warning in report.warnings:
        click.echo(f"{file}: warning: {warning}")
    if not report.mistakes:
        click.echo(f"No mistakes with {seeds} seed{'s' * (seeds > 1)}.")
    return int(bool(report.mistakes))


@command.command()
@click.argument("files", type=click.Path(path_type=Path), nargs=-1, metavar="[FILE]...")
@click.option("--scenes", "with_scenes", is_flag=True, help="Prepare all scenes too.")
@seed_option
def prepare(files: tuple[Path, ...], with_scenes: bool, seed: int) -> None:
    """Simulate lessons in advance so that steps load instantly in class. Use the same --seed as for 'orrery serve'.

    FILE may also be a built-in lesson: lecture, raft or scheduling. By default, all three are prepared.

    The recordings are kept in ~/.cache/orrery/sections, up to 500 MB. A section is simulated again when it changes or
    when you update Orrery.
    """
    from orrery.cli import preparation
    from orrery.teaching.lessons.library import BUILT_IN
    from orrery.teaching.lessons.outline import scene_lesson
    from orrery.teaching.scenes import SCENES

    lessons = [checked_lesson(file, option="") for file in files or map(Path, BUILT_IN)]
    lessons += [scene_lesson(name) for name in SCENES if with_scenes]
    sizes = [sum(map(len, made.values())) for _, made in preparation.prepare(lessons, seed)]
    click.echo(f"{len(sizes)} section{'s are' if len(sizes) != 1 else ' is'} prepared ({sum(sizes) / 1e6:.1f} MB).")


@command.command()
@click.argument("file", type=click.Path(path_type=Path))
@click.argument("output", type=click.Path(path_type=Path, dir_okay=False))
@click.option("--handout", is_flag=True, help="Write a printable page with a picture of each step.")
@click.option("--steps", metavar="RANGE",
              help="The steps to include in a clip, numbered as on the page: 8, 8-10 or 8-.  [default: all]")
@click.option("--lang", type=click.Choice(["en", "ko"]), default="en", show_default=True,
              help="The language of the handout or clip.")
@click.option("--theme", type=click.Choice(["light", "dark"]), help="The clip's colour theme.  [default: light]")
@click.option("--size", type=click.Choice(list(CLIP_SCALES)), help="The clip's size in pixels.  [default: 1280x720]")
@click.option("--browser", metavar="PROGRAM", help="Chrome, Chromium or Edge.  [default: the first one found]")
@seed_option
def export(
    file: Path, output: Path, handout: bool, steps: str | None, lang: str, theme: str | None, size: str | None,
    browser: str | None, seed: int,
) -> None:
    """Export a lesson or scene as a video clip, a handout, or an HTML file that plays without Orrery.

    FILE is a lesson file, a built-in lesson (lecture, raft or scheduling), or a scene listed by 'orrery lesson names'.
    Exporting requires Chrome, Chromium or Edge.

    If OUTPUT ends in .mp4 or .gif, the result is a captioned clip for your slides. Clips also require ffmpeg; see
    "Export HTML files and videos" in the manual.

    \b
      orrery lesson export pod-creation pod.mp4
      orrery lesson export lecture steps.gif --steps 8-10 --lang ko
      orrery lesson export lecture lecture.html
    """
    from orrery.cli import exporting, headless
    from orrery.cli.clips import encoding, lesson_clip

    is_clip = output.suffix.lower() in encoding.FORMATS
    if is_clip:
        require_unix("exporting a clip")
    if is_clip and handout:
        raise click.ClickException("a handout is an HTML page: omit --handout, or use a file name ending in .html.")
    if not is_clip and (steps is not None or theme or size or output.suffix.lower() in OTHER_VIDEOS):
        raise click.ClickException(f"cannot write a clip to {output}: use a file name ending in .mp4 or .gif.")
    kind = exporting.CLIPS.get(output.suffix.lower(), exporting.EXPORTED_LESSON)
    with OutputFile(output, kind, [file]).draft() as draft:
        source = exporting.find_source(file, seed, prefers_scene=is_clip)
        if is_clip:
            look = lesson_clip.Look(lang, theme or "light", CLIP_SCALES.get(size or "", 1))
            length = f"{lesson_clip.write_clip(source, steps, look, browser, draft):.0f} s, "
        else:
            program, length = headless.find_browser(browser), ""
            with source.served(source.outline.all_sections) as page:
                address = f"{page}?lang={lang}#/export/{'handout' if handout else 'file'}/{source.id}"
                draft.write_bytes(headless.exported(program, address).encode())
        megabytes = draft.stat().st_size / 1e6
    click.echo(f"Wrote {output} ({length}{megabytes:.1f} MB).")


def _schema(*, as_ascii: bool = False) -> str:
    from orrery.teaching.lessons.format import Lesson

    schema = {"$schema": "https://json-schema.org/draft/2020-12/schema", **Lesson.model_json_schema()}
    return json.dumps(schema, indent=1, ensure_ascii=as_ascii) + "\n"
