"""Options that several commands share, and reading the files that they name."""
from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any

import click

from orrery.cli.values import PORT, SEED

if TYPE_CHECKING:
    from orrery.cluster import ClusterConfig
    from orrery.scheduler.custom.loading import PluginFile
    from orrery.teaching.lessons.format import Lesson
    from orrery.teaching.lessons.reading import LessonFile

DEFAULT_SEED = 1
PAGE_PORT = 8000
MOST_PLACEMENTS = 20


def seed_option[F](function: F) -> F:
    option: Any = click.option(
        "--seed", type=SEED, metavar="N", default=DEFAULT_SEED, show_default=True,
        help="The random seed. The same seed always produces the same run.",
    )
    return option(function)  # type: ignore[no-any-return]


def config_option[F](function: F) -> F:
    option: Any = click.option(
        "--config", type=click.Path(path_type=Path), metavar="FILE",
        help="The cluster to simulate, as a kubeadm ClusterConfiguration or an Orrery Cluster. Default: three control "
        "plane nodes and four workers.",
    )
    return option(function)  # type: ignore[no-any-return]


def plugin_option[F](function: F) -> F:
    option: Any = click.option(
        "--scheduler-plugin", "plugins", type=click.Path(path_type=Path), metavar="FILE", multiple=True,
        help="A Python file with your own scheduler plugins. They are added to the first profile, unless the "
        "scheduler's configuration already lists them. The file runs with your permissions.",
    )
    return option(function)  # type: ignore[no-any-return]


def lessons_option[F](function: F) -> F:
    option: Any = click.option(
        "--lesson", "lessons", type=click.Path(path_type=Path), metavar="FILE", multiple=True,
        help="Add your own lesson to the list on the page. May be repeated.",
    )
    return option(function)  # type: ignore[no-any-return]


def data_option[F](function: F) -> F:
    option: Any = click.option(
        "--data", type=click.Path(path_type=Path, file_okay=False), metavar="DIR",
        help="The folder where runs are stored.  [default: orrery in $XDG_DATA_HOME or ~/.local/share]",
    )
    return option(function)  # type: ignore[no-any-return]


def server_option[F](function: F) -> F:
    """Where the running server is: the arguments `host` and `port`."""
    host: Any = click.option("--host", default="127.0.0.1", show_default=True, help="The host that serves the page.")
    port: Any = click.option(
        "--port", type=PORT, metavar="PORT", default=PAGE_PORT, show_default=True, help="The port that serves the page."
    )
    return host(port(function))  # type: ignore[no-any-return]


def ray_option[F](text: str) -> Callable[[F], F]:
    help_text = f'{text} Requires Ray; see "Teach a large or remote class" in the manual.'
    option: Any = click.option("--ray", metavar="HOST:PORT", help=help_text)
    return option  # type: ignore[no-any-return]


def read_plugins(paths: tuple[Path, ...]) -> tuple[PluginFile, ...]:
    """Reads the plugin files. Raises ClickException."""
    from orrery.machinery.encoding.text import NotText, read_text
    from orrery.scheduler.custom.loading import PluginError, keep

    files = []
    for path in paths:
        try:
            files.append(keep(path.name, read_text(path)))
        except OSError as error:
            raise click.ClickException(f"--scheduler-plugin {path} cannot be read: {error.strerror}.") from None
        except NotText as error:
            raise click.ClickException(f"--scheduler-plugin {path}: {error}.") from None
        except PluginError as error:
            raise click.ClickException(f"--scheduler-plugin {error}") from None
    return tuple(files)


def read_lesson(path: Path) -> LessonFile:
    """A lesson's file, or the name of a built-in one. Raises ClickException, and LessonError for its mistakes."""
    from orrery.teaching.exercises.library import exercise_names
    from orrery.teaching.lessons.library import BUILT_IN, COURSE, FILES
    from orrery.teaching.lessons.reading import EXERCISES, load

    if str(path) in exercise_names() and not path.is_file():
        path = EXERCISES / f"{path}.yaml"
    elif str(path) in (*BUILT_IN, COURSE) and not path.is_file():
        path = FILES / f"{path}.yaml"
    try:
        return load(path)
    except OSError as error:
        raise click.ClickException(f"the lesson {path} cannot be read: {error.strerror}.") from None


def checked_lesson(path: Path, option: str = "--lesson ") -> Lesson:
    """Raises ClickException."""
    from orrery.teaching.lessons.reading import LessonError

    try:
        return read_lesson(path).lesson
    except LessonError as error:
        raise click.ClickException(f"{option}{path}: {error}.") from None


def read_config(path: Path | None, plugins: tuple[Path, ...] = ()) -> ClusterConfig:
    """The cluster in a file, or the default one, with the given scheduler plugins. Raises ClickException."""
    from orrery import cluster

    if not plugins:
        return _read_cluster(path)
    files = read_plugins(plugins)
    try:
        return cluster.with_plugins(_read_cluster(path), files)
    except ValueError as error:
        raise click.ClickException(f"--scheduler-plugin: {error}") from None


def _read_cluster(path: Path | None) -> ClusterConfig:
    from orrery import cluster

    if path is None:
        return cluster.default_config()
    try:
        config = cluster.load(path)
    except OSError as error:
        raise click.ClickException(f"--config {path} cannot be read: {error.strerror}.") from None
    except cluster.ConfigError as error:
        raise click.ClickException(f"--config {path}: {error}") from None
    for warning in config.warnings:
        click.echo(f"orrery: --config {path}: {warning}", err=True)
    return config
