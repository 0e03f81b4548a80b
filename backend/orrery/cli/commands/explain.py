"""`orrery explain`."""
from __future__ import annotations

import json
import os
import sys
from pathlib import Path
from typing import TYPE_CHECKING

import click
import yaml

from orrery.cli.options import plugin_option, read_plugins
from orrery.system.console import writes_utf8

if TYPE_CHECKING:
    from orrery.scheduler.explainer.cluster import LocatedObject, OfflineCluster
    from orrery.scheduler.explainer.decisions import ExplainOptions, PodDecision

SUFFIXES = (".yaml", ".yml", ".json")
STANDARD_INPUT = "-"
MAX_OBJECTS = 512 << 20  # bytes of one file


@click.command()
@click.option(
    "-f", "--filename", "files", multiple=True, required=True, metavar="FILE",
    help="A file or folder of Nodes, Pods and other objects in `kubectl get -o yaml` format, or - for standard input. "
    "Several files can follow one -f.",
)
@click.argument("more_files", nargs=-1, metavar="[FILE]...")
@click.option(
    "--config", "config_file", type=click.Path(path_type=Path), metavar="FILE",
    help="A KubeSchedulerConfiguration. Default: Kubernetes' default profile.",
)
@plugin_option
@click.option(
    "--scheduler", metavar="NAME",
    help="Explain only Pods with this schedulerName, or the default scheduler's Pods if none match. Without --config, "
    "the default profile takes this name.",
)
@click.option(
    "-o", "--output", type=click.Choice(["table", "json", "yaml"]), default="table", show_default=True,
    help="The output format. JSON and YAML produce a list with one entry per Pod.",
)
def command(
    files: tuple[str, ...], more_files: tuple[str, ...], config_file: Path | None, plugins: tuple[Path, ...],
    scheduler: str | None, output: str,
) -> None:
    """Explain where Pods would be scheduled, and why, without a cluster.

    Every Pod without a node is scheduled in queue order: by priority, then by age. Each Pod that is placed leaves fewer
    resources for the next. A Deployment, StatefulSet or Job that has not been applied yet is treated as the Pods it
    would create.

    \b
      kubectl get nodes,ns,pods,deploy,rs,sts,quota,limits,pdb,pvc,pv,sc -A -o yaml | orrery explain -f -
      orrery explain -f cluster.yaml -f new-pod.yaml --config scheduler.yaml -o json

    The scheduler uses Nodes, Pods, Namespaces, Services, ReplicaSets, PriorityClasses, PodDisruptionBudgets,
    RuntimeClasses and storage objects. A new Pod is not scheduled if a ResourceQuota, a LimitRange or Pod Security
    rejects it. If a Pod cannot be placed, the output explains why and lists tested changes that would make it fit. If
    nodes tie for the best score, the real scheduler picks one at random; this command picks the first. Extenders in the
    configuration are called over HTTP.
    """
    from orrery.scheduler.explainer.decisions import decide_pending

    options = _options(config_file, plugins, scheduler)
    cluster = _read([placed for file in (*files, *more_files) for placed in _objects_in(file)])
    shown = list(decide_pending(cluster, options, scheduler))
    if scheduler is not None and cluster.pending and not shown:
        others = ", ".join(dict.fromkeys(pod.scheduler_name for pod in cluster.pending))
        cluster.warn(f"No pending Pod has the schedulerName {scheduler}; the pending Pods use {others}.")
    for warning in cluster.warnings:
        click.echo(f"orrery: {warning}", err=True)
    if output == "table":
        _table(cluster, shown)
        return
    documents = [decided.decision.document() for decided in shown]
    if output == "json":
        click.echo(json.dumps(documents, indent=2, ensure_ascii=not writes_utf8()))
    else:
        click.echo(yaml.safe_dump(documents, sort_keys=False, allow_unicode=writes_utf8(), width=100), nl=False)


def _table(cluster: OfflineCluster, shown: list[PodDecision]) -> None:
    from orrery.cli.explain_table import AsciiSymbols, paragraphs

    style = None if writes_utf8() else AsciiSymbols()
    if not shown:
        click.echo("There are no Pods without a node.")
    for text in paragraphs(cluster, shown, style):
        click.echo(text)


def _options(config_file: Path | None, plugins: tuple[Path, ...], scheduler: str | None) -> ExplainOptions:
    from orrery.cli.extender_http import ask
    from orrery.machinery.encoding.text import NotText, read_text
    from orrery.scheduler.custom.loading import PluginError, plugins_of
    from orrery.scheduler.explainer.decisions import ExplainOptions
    from orrery.scheduler.explainer.profiles import configuration, profiles_of, with_scheduler

    own = read_plugins(plugins)
    try:
        text = None if config_file is None else read_text(config_file)
    except OSError as error:
        raise click.ClickException(f"--config {config_file} cannot be read: {error.strerror}.") from None
    except NotText as error:
        raise click.ClickException(f"--config {config_file}: {error}.") from None
    try:
        config = configuration(text, plugins_of(own))
        profiles = profiles_of(config)
    except PluginError as error:
        raise click.ClickException(f"--scheduler-plugin: {error}.") from None
    except ValueError as error:
        raise click.ClickException(f"--config {config_file}: {error}.") from None
    if scheduler is not None:
        try:
            profiles = with_scheduler(profiles, scheduler, configured=config_file is not None)
        except ValueError as error:
            raise click.ClickException(f"--scheduler {scheduler}: {error}.") from None
    return ExplainOptions(profiles, extenders=config.extenders, ask=ask)


def _objects_in(file: str) -> list[LocatedObject]:
    """The objects of a file, of all files of a folder, or of standard input."""
    from orrery.machinery.encoding import text
    from orrery.scheduler.explainer.cluster import ObjectError
    from orrery.scheduler.explainer.parsing import parse_objects

    path = Path(file)
    if file != STANDARD_INPUT and os.path.isdir(file):
        inside = sorted(str(each) for each in path.iterdir() if each.suffix in SUFFIXES and each.is_file())
        if not inside:
            raise click.ClickException(f"-f {file}: the folder has no files ending in {', '.join(SUFFIXES)}.")
        return [placed for each in inside for placed in _objects_in(each)]
    try:
        if file == STANDARD_INPUT:
            content = text.decoded(sys.stdin.buffer.read() if sys.stdin is not None else b"")
        else:
            content = text.read_text(path, MAX_OBJECTS)
    except OSError as error:
        raise click.ClickException(f"-f {file} cannot be read: {error.strerror}.") from None
    except text.NotText as error:
        raise click.ClickException(f"-f {file}: {error}.") from None
    name = "standard input" if file == STANDARD_INPUT else file
    try:
        return parse_objects(content, name)
    except ObjectError as error:
        raise click.ClickException(f"{error}.") from None


def _read(objects: list[LocatedObject]) -> OfflineCluster:
    from orrery.scheduler.explainer.cluster import ObjectError, read_cluster

    if not objects:
        raise click.ClickException("there are no objects in the input: provide Nodes and Pods.")
    try:
        return read_cluster(objects)
    except ObjectError as error:
        raise click.ClickException(f"{error}.") from None
