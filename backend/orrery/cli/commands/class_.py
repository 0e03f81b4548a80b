"""`orrery class`."""
from __future__ import annotations

import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import TYPE_CHECKING

import click

from orrery.cli.data_folder import data_folder
from orrery.cli.options import data_option

if TYPE_CHECKING:
    from orrery.cli.stored_classes import StoredClass, StoredClasses


@click.group("class", invoke_without_command=True)
@click.pass_context
def command(context: click.Context) -> None:
    """List and delete classes.

    `orrery serve --class` keeps a class's students, votes, attempts and exam results until you delete the class. CLASS
    is a name from the list: the port on which the class was last taught.

    \b
      orrery class list
      orrery class delete 8000
    """
    if context.invoked_subcommand is None:
        context.invoke(list_)


@command.command("list")
@data_option
def list_(data: Path | None) -> None:
    """List the classes, most recently used first."""
    rows: list[tuple[str, ...]] = [("CLASS", "LAST USED", "STUDENTS", "ATTEMPTS", "SITTINGS", "QUESTIONS", "IN USE")]
    with _classes(data) as classes:
        for each in classes.all():
            counts = (len(each.students), len(each.attempts), each.sittings, each.questions)
            rows.append((each.name, _date(each), *map(str, counts), "yes" if classes.is_in_use(each.name) else "no"))
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    for row in rows:
        click.echo("   ".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip())


@command.command()
@click.argument("name", metavar="CLASS")
@data_option
@click.option("--yes", is_flag=True, help="Do not ask for confirmation.")
def delete(name: str, data: Path | None, yes: bool) -> None:
    """Delete a class with its students, votes, attempts and exam results.

    The key that signs hand-ins is kept, and so are your own runs and attempts.
    """
    with _classes(data) as classes, classes.deleting(name) as found:
        click.echo(
            f"Class {name} in {data_folder(data)} was last used on {_date(found)}. Deleting it permanently removes:\n"
            f"  {_counted(len(found.students), 'student')}, including names and codes\n"
            f"  {_counted(len(found.attempts), 'attempt')} and {_counted(found.sittings, 'exam sitting')}, including "
            "all points\n"
            f"  {_counted(len(found.branches), 'run')} that students made as their own branches\n"
            f"  the votes on {_counted(found.questions, 'question')}"
        )
        if not yes and not _is_confirmed():
            raise click.ClickException("nothing was deleted: answer y, or use --yes, to delete the class.")
    click.echo(f"Deleted class {name}.")


@contextmanager
def _classes(data: Path | None) -> Iterator[StoredClasses]:
    """Opens the data folder, and turns the errors of the block into sentences."""
    from orrery.cli.stored_classes import StoredClasses
    from orrery.server.branches.run_store import RunStore

    folder = data_folder(data)
    if not (folder / "data.json").exists():
        raise click.ClickException(f"there are no classes in {folder}: choose another folder with --data.")
    try:
        yield StoredClasses(RunStore(folder))
    except OSError as error:
        raise click.ClickException(f"{error.filename or folder}: {error.strerror}.") from None
    except (LookupError, ValueError) as error:
        raise click.ClickException(f"{error.args[0]}.") from None


def _is_confirmed() -> bool:
    try:
        return click.confirm("Delete this class?", err=True)
    except click.Abort:  # Ctrl-C, or a script without input
        click.echo(err=True)
        return False


def _date(found: StoredClass) -> str:
    return time.strftime("%Y-%m-%d %H:%M", time.localtime(found.used_s))


def _counted(count: int, noun: str) -> str:
    return f"{count} {noun}{'s' * (count != 1)}"
