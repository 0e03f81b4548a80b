"""`orrery site`."""

from pathlib import Path

import click

from orrery.cli.options import checked_lesson, config_option, lessons_option, read_config, seed_option


@click.command()
@click.argument("folder", type=click.Path(path_type=Path, file_okay=False), metavar="DIR")
@lessons_option
@config_option
@seed_option
def command(folder: Path, lessons: tuple[Path, ...], config: Path | None, seed: int) -> None:
    """Write a static site into DIR, for any web host. Every visitor's browser runs a cluster of its own.

    The first build needs the network: it downloads Pyodide and Python packages, and keeps them in ~/.cache/orrery.
    Every build needs Node, which comes with: pip install '.[site]'

    To update a site, run the same command again. To try it: python -m http.server --directory DIR
    """
    from orrery.cluster import BootFailure
    from orrery.in_browser.settings import SiteSettings
    from orrery.run.documents import new_run
    from orrery.site.building import build_site
    from orrery.site.parts import SiteError

    settings = SiteSettings(run=new_run(seed, read_config(config), 0), lessons=tuple(map(checked_lesson, lessons)))
    try:
        size = build_site(folder, settings, lambda text: click.echo(text, err=True))
    except (SiteError, BootFailure) as error:
        raise click.ClickException(f"{str(error).rstrip('.')}.") from None
    click.echo(f"Wrote {folder} ({size / 1e6:.0f} MB). Copy it to a web host; opened from the disk it does not start.")
