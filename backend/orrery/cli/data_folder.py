"""The folder for runs that a command uses."""

import os
from pathlib import Path

import click

from orrery.runner.storage.private_files import make_folder


def data_folder(chosen: Path | None) -> Path:
    """The chosen folder, or the user's."""
    base = os.environ.get("XDG_DATA_HOME")
    return chosen or (Path(base) if base else Path.home() / ".local" / "share") / "orrery"


def usable_data_folder(chosen: Path | None) -> Path | None:
    """The data folder, created if necessary. If it cannot be written: None for the default folder (the server then
    saves nothing), ClickException for a ``chosen`` one."""
    folder = data_folder(chosen)
    try:
        make_folder(folder)
        if os.access(folder, os.W_OK):
            return folder
        problem = "it is not writable"
    except OSError as error:
        problem = error.strerror or str(error)
    if chosen is not None:
        raise click.ClickException(f"--data {folder}: {problem}.")
    click.echo(f"Runs are not kept after the server stops: {folder}: {problem}. Choose a folder with --data.", err=True)
    return None
