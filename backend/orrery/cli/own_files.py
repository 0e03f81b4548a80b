"""Turns the manifests or dumps named on the command line into an application, or into a server's first run."""

import re
from collections.abc import Sequence
from pathlib import Path

import click

from orrery.check.formats.shared_text import printable
from orrery.check.input.application import OwnApplication
from orrery.check.input.documents import UnusableInput
from orrery.check.input.loader import prepare
from orrery.check.input.places import UncheckedPart
from orrery.check.plan import failure_named
from orrery.check.playback_run import run_of
from orrery.check.settled_cluster import settle_placement
from orrery.cli.input_paths import STANDARD_INPUT, read_paths
from orrery.cli.options import read_config
from orrery.cluster import BootFailure
from orrery.records.checks import MOST_SKIPPED_S
from orrery.run.documents import RunDocument
from orrery.runner.process.collector import collect_rarely, ignore_ended_clusters


def read_application(paths: Sequence[str], config: Path | None) -> OwnApplication:
    """Returns the application in some files and folders. Raises ClickException."""
    name = " ".join("standard input" if path == STANDARD_INPUT else path for path in paths)
    try:
        return prepare(name, read_paths(paths), read_config(config) if config is not None else None)
    except UnusableInput as error:
        raise click.ClickException(printable(f"{error}.")) from None


def opening_of(
    paths: Sequence[str], config: Path | None, placement: int, failure: str | None, skip_s: int
) -> RunDocument:
    """Returns the run that a server starts with, and reports what was left out of it. Raises ClickException."""
    if skip_s > MOST_SKIPPED_S:
        raise click.ClickException(f"--skip may be at most {MOST_SKIPPED_S} seconds.")
    collect_rarely()
    ignore_ended_clusters()
    application = read_application(paths, config)
    if not application.has_workloads:
        raise click.ClickException(printable(_nothing_to_run(application)))
    for part in application.unchecked_paths:
        click.echo(printable(f"orrery: {_left_out(part)}"), err=True)
    if placement > 1 and application.has_own_placement:
        raise click.ClickException("a dump has its own placement: omit --placement.")
    click.echo(f"Placing the Pods of {application.name} ...", err=True)
    try:
        settled = settle_placement(application, placement)
        chosen = failure_named(settled.layout, failure) if failure else None
    except (UnusableInput, BootFailure) as error:
        raise click.ClickException(printable(f"{error}.")) from None
    for key, problem in {**application.invalid, **settled.layout.refused}.items():
        click.echo(printable(f"orrery: {application.place_of(key)}: left out: {problem}"), err=True)
    return run_of(settled, 0, chosen, skip_s)


def _nothing_to_run(application: OwnApplication) -> str:
    """Returns the sentence that refuses an input without workloads, with a command that helps if there is one."""
    problem = f"{application.name} has no workload to run"
    if application.unchecked_paths:
        first = min(application.unchecked_paths, key=lambda part: not part.command)
        return f"{problem}: {_left_out(first)}"
    for key, reason in application.invalid.items():
        return f"{problem}: {application.place_of(key)}: {reason}."
    return f"{problem}; add a Deployment, StatefulSet, DaemonSet or Pod."


def _left_out(part: UncheckedPart) -> str:
    """Returns a sentence about a path that was left out, with its command adapted to start a server."""
    sentence = f"{part.subject} was left out because {part.reason}"
    command = re.sub(r"^orrery check|orrery check(?= -$)", "orrery serve --from", part.command)
    return f"{sentence}; run: {command}" if command else f"{sentence}."
