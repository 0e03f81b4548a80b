"""`orrery site`."""

from pathlib import Path

import click

from orrery.cli.options import checked_lesson, config_option, lessons_option, read_config, seed_option


@click.command()
@click.argument("folder", type=click.Path(path_type=Path, file_okay=False), metavar="DIR")
@lessons_option
@click.option("--prepare", "wanted", metavar="NAMES", default="all", show_default=True,
              help="Which built-in lessons and scenes to simulate in advance: all, none, or a list such as "
              "lecture,leader-crash. The rest are simulated in the visitor's browser. Lessons passed with --lesson are "
              "always prepared.")
@click.option("--empty", is_flag=True, help="Give visitors an empty cluster instead of the demo shop.")
@config_option
@seed_option
def command(folder: Path, lessons: tuple[Path, ...], wanted: str, empty: bool, config: Path | None, seed: int) -> None:
    """Build a static site in DIR that works on any web host. Each visitor's browser runs its own cluster.

    The first build needs network access to download Pyodide and Python packages, which are cached in ~/.cache/orrery.
    Every build needs Node, which you can install in Orrery's checkout with: pip install '.[site]'
    For a wheel, write its file name in place of the dot.

    The first build also simulates all lessons and scenes, which takes a few minutes.

    A site is public, so it cannot include an exam. The solutions and cheats of your exercises are left out, and so are
    the notes of a lesson that has explanations.

    To update a site, run the same command again. To try it: python -m http.server --directory DIR
    """
    from orrery.cli.preparation import prepare
    from orrery.cluster import BootFailure
    from orrery.run.documents import new_run
    from orrery.server.classroom.library import LessonLibrary, id_of
    from orrery.site.browser.settings import SiteSettings
    from orrery.site.build.building import build_site
    from orrery.site.build.parts import SiteError
    from orrery.site.build.prepared import lesson_files
    from orrery.teaching.exercises.publishing import without_notes, without_solutions

    run = new_run(seed, read_config(config), 0)
    own = [checked_lesson(path) for path in lessons]
    for path, lesson in zip(lessons, own, strict=True):
        if lesson.exam:
            raise click.ClickException(
                f"{path} is an exam, and every visitor can read a site's files: hold it with 'orrery serve --class'."
            )
    published = tuple(without_notes(without_solutions(lesson)) for lesson in own)
    settings = SiteSettings(run=run, lessons=published, ids=tuple(map(id_of, own)), demo=not empty)
    library = LessonLibrary(settings.lessons, settings.ids)
    ids = [*(name for name, lesson in library.own().items() if lesson.is_taught), *_built_in(wanted)]
    try:
        size = build_site(
            folder, settings, lambda text: click.echo(text, err=True), lambda: lesson_files(library, ids, seed, prepare)
        )
    except (SiteError, BootFailure) as error:
        raise click.ClickException(f"{str(error).rstrip('.')}.") from None
    click.echo(
        f"Wrote {folder} ({size / 1e6:.0f} MB). Copy it to a web host; it will not start if opened directly from disk."
    )


def _built_in(wanted: str) -> list[str]:
    """The ids for --prepare. Raises UsageError."""
    from orrery.teaching.lessons.library import BUILT_IN
    from orrery.teaching.lessons.outline import SCENE_PREFIX
    from orrery.teaching.scenes import SCENES

    ids = {name: SCENE_PREFIX + name for name in SCENES} | {name: name for name in BUILT_IN}
    names = {"all": list(ids), "none": []}.get(wanted, [name.strip() for name in wanted.split(",")])
    if unknown := [name for name in names if name not in ids]:
        raise click.UsageError(
            f"--prepare: '{unknown[0]}' is not a scene or a built-in lesson ({', '.join(BUILT_IN)}): see 'orrery "
            "lesson names'."
        )
    return [ids[name] for name in names]
