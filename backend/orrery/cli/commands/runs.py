"""`orrery runs`."""
from __future__ import annotations

import time
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any, Literal

import click

from orrery.cli.data_folder import data_folder
from orrery.cli.options import data_option, server_option
from orrery.cli.running_server import RunningServer
from orrery.kernel.units import SECOND

if TYPE_CHECKING:
    from orrery.records.runs import StoredRun
    from orrery.server.branches.run_store import RunStore


@click.group(invoke_without_command=True)
@click.pass_context
def command(context: click.Context) -> None:
    """List, open, rename and delete earlier runs.

    `orrery serve` keeps each run with its recording. RUN is an id from the list, an id prefix, or a name. When the data
    exceeds `orrery serve --data-limit`, recordings that can be rebuilt are removed. A run is only deleted on request.

    \b
      orrery runs list
      orrery runs rename 5f2a "Monday's lecture"
      orrery runs open 5f2a
    """
    if context.invoked_subcommand is None:
        context.invoke(list_)


@command.command("list")
@data_option
@click.option("-o", "output", type=click.Choice(["table", "json"]), default="table", show_default=True,
              help="The output format. JSON output matches GET /api/runs.")
def list_(data: Path | None, output: Literal["table", "json"]) -> None:
    """List the runs, newest first."""
    found = _store(data).list({})
    if output == "json":
        click.echo(found.model_dump_json())
        return
    rows = [("ID", "NAME", "DATE", "CLUSTER", "SEED", "LENGTH", "ACTIONS", "SIZE", "RELEASE")]
    for run in found.runs:
        date = time.strftime("%Y-%m-%d %H:%M", time.localtime(run.created_s))
        size = f"{run.bytes / (1 << 20):.1f}Mi"
        rows.append((
            run.id, run.name or "-", date, run.cluster, str(run.seed), _span(run.now_ns), str(run.actions), size,
            run.version,
        ))
    widths = [max(map(len, column)) for column in zip(*rows, strict=True)]
    for row in rows:
        click.echo("   ".join(cell.ljust(width) for cell, width in zip(row, widths, strict=True)).rstrip())
    for run in found.runs:
        _warn_of_damage(run)


@command.command("open")
@click.argument("run")
@data_option
@server_option
def open_(run: str, data: Path | None, host: str, port: int) -> None:
    """Open a run as a branch in the running server. It resumes where it left off."""
    found = _find(_store(data), run)
    server = RunningServer(host, port)
    reply = server.json("/api/runs", {"action": "open", "id": found.id})
    _warn_of_damage(found)
    branch = next((each["branch"] for each in reply["runs"] if each["id"] == found.id), "")
    server.wait_for(branch)
    click.echo(f"Run {found.id} is branch {branch} at {server.address}.")


@command.command()
@click.argument("run")
@click.argument("name")
@data_option
def rename(run: str, name: str, data: Path | None) -> None:
    """Name a run. Pass an empty name to remove the name."""
    store = _store(data)
    _refusing(lambda: store.rename(_find(store, run).id, name))


@command.command()
@click.argument("run")
@data_option
def delete(run: str, data: Path | None) -> None:
    """Delete a run and its recording."""
    store = _store(data)
    _refusing(lambda: store.delete(_find(store, run).id))


def _warn_of_damage(run: StoredRun) -> None:
    if run.damaged:
        click.echo(f"orrery: warning: {run.id}: {getattr(run.message, 'en', run.message)}.", err=True)


def _store(data: Path | None) -> RunStore:
    from orrery.server.branches.run_store import RunStore

    folder = data_folder(data)
    if not (folder / "data.json").exists():
        raise click.ClickException(
            f"there are no runs in {folder}: start one with 'orrery serve', or choose another folder with --data."
        )
    store: RunStore = _refusing(lambda: RunStore(folder))
    return store


def _refusing(work: Callable[[], Any]) -> Any:
    """Turns errors of the store into sentences."""
    try:
        return work()
    except OSError as error:
        raise click.ClickException(f"{error.filename or 'the data folder'}: {error.strerror}.") from None
    except (LookupError, ValueError) as error:
        raise click.ClickException(f"{error.args[0]}.") from None


def _find(store: RunStore, wanted: str) -> StoredRun:
    """The run with this id or name, or the only one whose id begins so."""
    runs = store.list({}).runs
    found = [run for run in runs if wanted in (run.id, run.name)] or [run for run in runs if run.id.startswith(wanted)]
    if len(found) != 1 or not wanted:
        problem = "several runs match" if found and wanted else "there is no run"
        raise click.ClickException(f"{problem} '{wanted}': see 'orrery runs list'.")
    return found[0]


def _span(now_ns: int) -> str:
    minutes, seconds = divmod(now_ns // SECOND, 60)
    hours, minutes = divmod(minutes, 60)
    return f"{hours}h{minutes:02}m" if hours else f"{minutes}m{seconds:02}s"
