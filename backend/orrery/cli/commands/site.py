"""`orrery site`."""

from pathlib import Path

import click

from orrery.cli.options import checked_lesson, config_option, lessons_option, read_config, seed_option


@click.command()
@click.argument("folder", type=click.Path(path_type=Path, file_okay=False), metavar="DIR")
@lessons_option
@click.option("--prepare", "wanted", metavar="NAMES", default="all", show_default=True,
              help="Which built-in lessons and scenes play at once: all, none, or names such as lecture,leader-crash. "
              "A visitor's browser has to simulate the others. Those of --lesson are always prepared.")
@click.option("--empty", is_flag=True, help="Visitors begin with an empty cluster, instead of the demo shop.")
@config_option
@seed_option
def command(folder: Path, lessons: tuple[Path, ...], wanted: str, empty: bool, config: Path | None, seed: int) -> None:
    """Write a static site into DIR, for any web host. Every visitor's browser runs a cluster of its own.

    The first build needs the network: it downloads Pyodide and Python packages, and keeps them in ~/.cache/orrery.
    Every build needs Node, which comes with: pip install '.[site]'

    The first build also simulates all lessons and scenes, which takes some minutes.

    To update a site, run the same command again. To try it: python -m http.server --directory DIR
    """
    from orrery.cli.preparation import prepare
    from orrery.cluster import BootFailure
    from orrery.run.documents import new_run
    from orrery.server.classroom.library import LessonLibrary
    from orrery.site.browser.settings import SiteSettings
    from orrery.site.build.building import build_site
    from orrery.site.build.parts import SiteError
    from orrery.site.build.prepared import lesson_files

    run = new_run(seed, read_config(config), 0)
    settings = SiteSettings(run=run, lessons=tuple(map(checked_lesson, lessons)), demo=not empty)
    library = LessonLibrary(settings.lessons)
    ids = [*(name for name in library.own() if name not in library.own_exams()), *_built_in(wanted)]
    try:
        size = build_site(
            folder, settings, lambda text: click.echo(text, err=True), lambda: lesson_files(library, ids, seed, prepare)
        )
    except (SiteError, BootFailure) as error:
        raise click.ClickException(f"{str(error).rstrip('.')}.") from None
    click.echo(f"Wrote {folder} ({size / 1e6:.0f} MB). Copy it to a web host; opened from the disk it does not start.")


def _built_in(wanted: str) -> list[str]:
    """The ids for --prepare. Raises UsageError."""
    from orrery.teaching.lessons.library import BUILT_IN
    from orrery.teaching.lessons.outline import SCENE_PREFIX
    from orrery.teaching.scenes import SCENES

    ids = {name: SCENE_PREFIX + name for name in SCENES} | {name: name for name in BUILT_IN}
    names = {"all": list(ids), "none": []}.get(wanted, [name.strip() for name in wanted.split(",")])
    if unknown := [name for name in names if name not in ids]:
        raise click.UsageError(
            f"--prepare: '{unknown[0]}' is none of {', '.join(BUILT_IN)} and no scene: see 'orrery lesson names'."
        )
    return [ids[name] for name in names]
