"""`orrery check`."""
from __future__ import annotations

import logging
import os
import shlex
import shutil
import sys
from collections.abc import Sequence
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING

import click

from orrery.cli.application import TRACEBACK
from orrery.cli.options import MOST_PLACEMENTS, ray_option

if TYPE_CHECKING:
    from orrery.check.baseline import SavedReport
    from orrery.check.formats.shared_text import ReportContext
    from orrery.check.plan import CheckOptions
    from orrery.check.report import CheckFinding, CheckReport, Occasion

WIDEST = 120
USUAL_PLACEMENTS = 3


@click.command()
@click.argument("paths", nargs=-1, required=True, metavar="PATH...")
@click.option(
    "--config", type=click.Path(path_type=Path), metavar="FILE",
    help="An Orrery Cluster file to run the manifests on. Default: three zones with enough capacity for everything.",
)
@click.option("-o", "--output", type=click.Choice(["table", "json", "junit", "sarif"]), default="table",
              show_default=True, help="The output format.")
@click.option(
    "--fail-on", default="error,unknown-field,not-checked", show_default=True, metavar="LIST",
    help="A comma-separated list of the findings that cause exit code 1: a minimum severity (error, warning or note), "
    "a cause such as one-replica, not-checked, or never. warning and note include the default list.",
)
@click.option(
    "--baseline", type=click.Path(path_type=Path), metavar="REPORT.json",
    help="An earlier report, saved with -o json. Only findings that are new or more severe cause exit code 1.",
)
@click.option("--placements", type=click.IntRange(1, MOST_PLACEMENTS), default=USUAL_PLACEMENTS, show_default=True,
              help="How many different Pod placements to try for manifests. A dump uses its existing placement.")
@click.option(
    "--in-place", is_flag=True, help="Upgrade each node in place instead of adding a replacement first."
)
@click.option("--quick", is_flag=True, help="Try only a sample of the failures, with one placement and no fixes.")
@click.option("--fixes", type=click.IntRange(0), metavar="N",
              help="How many findings to try fixes for, starting with the worst.  [default: 40; 0 with --quick]")
@click.option("--jobs", type=click.IntRange(1, 1024), metavar="N", help="How many failures to simulate in parallel.  "
              "[default: all available cores]")
@ray_option("Try the failures on all CPUs of the Ray cluster at this address.")
def command(
    paths: tuple[str, ...], config: Path | None, output: str, fail_on: str, baseline: Path | None, placements: int,
    in_place: bool, quick: bool, fixes: int | None, jobs: int | None, ray: str | None,
) -> int:
    """Find out what would break your own application.

    PATH is a file or folder containing manifests or a cluster dump, or - for standard input. Using copies of a
    simulated cluster, Orrery takes down each node and zone, drains each node, upgrades all nodes, and rolls out each
    workload. The report shows which Services went down, for how long and why, and which patch helped. No real cluster
    is contacted. Secrets, and all other values that the check does not need, are replaced as they are read.

    \b
      orrery check deploy/
      helm template shop ./chart | orrery check - -o sarif
      orrery check deploy/ check.yaml --fail-on warning
      orrery check deploy/ --baseline baseline.json

    Use a Check document to declare start-up times and dependencies and to accept known outages: see "Check your own
    application" and "Check every pull request" in the manual, which 'orrery serve' shows at /manual/.

    The exit code is 1 if something matches --fail-on: by default an error, an unknown field, or anything that was not
    checked. Otherwise it is 0, or 2 if no workload could be checked.
    """
    from orrery.check.baseline import is_known, with_baseline
    from orrery.check.copiers import Copier, LocalCopier
    from orrery.check.formats.shared_text import ReportContext, baseline_caveat, nothing_checked, printable
    from orrery.check.formats.verdict import last_line
    from orrery.check.pipeline import check
    from orrery.check.plan import CheckOptions
    from orrery.check.report import EXIT_FAILED, EXIT_NOTHING_CHECKED
    from orrery.cli.own_files import read_application
    from orrery.cli.progress import Progress
    from orrery.cluster import BootFailure
    from orrery.run.trials.forks import CopyLost
    from orrery.runner.process.collector import collect_rarely, ignore_ended_clusters
    from orrery.runner.process.cores import usable_cores

    counted = _fail_on(fail_on)
    saved = _read_baseline(baseline) if baseline is not None else None
    logging.getLogger("orrery.run").disabled = not os.environ.get(TRACEBACK)  # a copy that fails is one sentence
    collect_rarely()
    ignore_ended_clusters()
    application = read_application(paths, config)
    options = CheckOptions(
        placements, in_place, quick, (0 if quick else CheckOptions().fixes) if fixes is None else fixes
    )
    copier: Copier = LocalCopier(jobs or usable_cores())
    if ray:
        from orrery.server.remote.check_copies import RemoteCopier
        from orrery.server.remote.seeds import ClusterExecutor

        executor = ClusterExecutor(ray)
        copier = RemoteCopier(executor, jobs or executor.cpus)

    def announce(first: CheckFinding) -> None:
        if saved is None or not is_known(first, saved):
            progress.tell(printable(f"first finding: {first.place}: {first.sentence}"))

    try:
        with Progress() as progress:
            report = check(
                application, options, copier, say=lambda text: progress.say(text) if progress.is_due() else None,
                on_first=announce,
            )
    except (BootFailure, CopyLost) as error:
        raise click.ClickException(f"{application.name} could not be checked: {error}.") from None
    if saved is not None:
        report = with_baseline(report, saved)
    saving = _saving_command(paths, config, options)
    _print(report, ReportContext(counted, partial(_watch_command, paths, config), saving), output)
    code = report.exit_code(counted)
    if remark := nothing_checked(report) if code == EXIT_NOTHING_CHECKED else baseline_caveat(report):
        click.echo(printable(f"orrery: {remark}"), err=True)
    if code == EXIT_FAILED and output != "table":
        click.echo(printable(last_line(report, counted, saving)), err=True)
    return code


def _read_baseline(path: Path) -> SavedReport:
    """Returns the report in a baseline file. Raises ClickException."""
    from orrery.check.baseline import UnusableBaseline, parse_baseline
    from orrery.machinery.encoding.text import NotText, read_text

    try:
        return parse_baseline(read_text(path))
    except OSError as error:
        raise click.ClickException(
            f"the baseline {path} cannot be read: {error.strerror}; name a report that was saved with -o json."
        ) from None
    except (NotText, UnusableBaseline) as error:
        raise click.ClickException(f"the baseline {path} cannot be used: {error}.") from None


def _fail_on(text: str) -> list[str]:
    """Returns the words in the value of --fail-on. Raises BadParameter for an unknown one."""
    from orrery.check.causes import CAUSES, NOT_CHECKED, SEVERITIES

    known, words = (*SEVERITIES, NOT_CHECKED, "never", *CAUSES), [word.strip() for word in text.split(",")]
    for word in words:
        if word not in known:
            raise click.BadParameter(f"'{word}' is not one of {', '.join(known)}.", param_hint="--fail-on")
    return words


def _watch_command(paths: Sequence[str], config: Path | None, occasion: Occasion, skip_s: int) -> str:
    """Returns the shell command that plays a failure on the page."""
    words = ["orrery", "serve", *(word for path in paths for word in ("--from", path))]
    words += ["--config", str(config)] if config is not None else []
    words += ["--placement", str(occasion.placement)] if occasion.placement > 1 else []
    return shlex.join([*words, "--failure", occasion.failure.id, *(("--skip", str(skip_s)) if skip_s else ())])


def _saving_command(paths: Sequence[str], config: Path | None, options: CheckOptions) -> str:
    """Returns the shell command that prints a baseline for this check."""
    words = ["orrery", "check", *paths, *(("--config", str(config)) if config is not None else ())]
    words += ["--placements", str(options.placements)] if options.placements != USUAL_PLACEMENTS else []
    words += ["--in-place"] * options.in_place + ["--quick"] * options.quick
    return shlex.join([*words, "--fail-on", "never", "-o", "json"])


def _print(report: CheckReport, context: ReportContext, output: str) -> None:
    """Writes the report to standard output in the chosen format."""
    from orrery.check.formats.json_report import as_json
    from orrery.check.formats.junit import as_junit
    from orrery.check.formats.sarif import as_sarif
    from orrery.check.formats.table import table_lines

    def paint(text: str, style: str) -> str:
        if not style or os.environ.get("NO_COLOR"):
            return text
        return click.style(text, bold=True) if style == "bold" else click.style(text, fg=style)

    if output != "table":
        click.echo({"json": as_json, "junit": as_junit, "sarif": as_sarif}[output](report, context))
        return
    width = min(WIDEST, max(60, shutil.get_terminal_size().columns)) if sys.stdout.isatty() else WIDEST
    text, encoding = "\n".join(table_lines(report, context, width, paint)), sys.stdout.encoding or "ascii"
    click.echo(text.replace("×", "x").encode(encoding, "replace").decode(encoding))
