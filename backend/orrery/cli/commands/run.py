"""`orrery run`."""
from __future__ import annotations

import json
import time
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING

import click

from orrery.cli.options import config_option, plugin_option, read_config, seed_option
from orrery.cli.progress import Progress
from orrery.cli.trace_file import TraceFile, trace_file
from orrery.cli.values import SpanType
from orrery.kernel.units import SECOND

if TYPE_CHECKING:
    from orrery.cli.local_run import LocalRun
    from orrery.records.actions import FaultArgument
    from orrery.run.script import Step

SLICE_NS = SECOND  # virtual time between two looks at whether progress is due
NAMES = ("name", "groups")  # kinds of arguments that say what is hit


def _list_faults(context: click.Context, _: click.Parameter, wanted: bool) -> None:
    """Prints every fault and repair with its arguments, and ends."""
    if not wanted:
        return
    from orrery.run.menus.fault_definitions import fault_definitions

    for fault in fault_definitions():
        subject = " – ".join(argument.name.upper() for argument in fault.arguments if argument.kind in NAMES)
        arguments = ", ".join(_describe(argument) for argument in fault.arguments)
        click.echo(f"{fault.name:<22} {arguments:<46} {fault.title.en.format(subject=subject)}".rstrip())
    context.exit()


def _describe(argument: FaultArgument) -> str:
    """ "extra_ms (0 to 60000)", or "[path]" for one that may be left out."""
    name = argument.name if argument.required else f"[{argument.name}]"
    return name if argument.least is None else f"{name} ({argument.least:.0f} to {argument.most:.0f})"


@click.command()
@seed_option
@config_option
@plugin_option
@click.option(
    "--script", type=click.Path(path_type=Path), metavar="FILE",
    help="The actions to perform during the run, as a YAML list of steps (see above).",
)
@click.option(
    "--for", "span_ns", type=SpanType(), required=True, metavar="SPAN",
    help="How much virtual time to run, including the boot: 60s, 5m, 1h30m.",
)
@click.option("--faults", is_flag=True, is_eager=True, expose_value=False, callback=_list_faults,
              help="List the faults that a script can use, with their arguments, and exit.")
@click.option("--trace", "trace_path", type=click.Path(path_type=Path), metavar="FILE",
              help="Write the trace to this file, one JSON object per line.")
def command(
    seed: int, config: Path | None, plugins: tuple[Path, ...], script: Path | None, span_ns: int,
    trace_path: Path | None,
) -> None:
    """Run a cluster without a browser, as fast as possible.

    A script is a list of steps, each with a virtual time measured from the start of the run:

    \b
      - at: 10s
        apply: web.yaml
      - at: 30s
        fault: crash-process
        component: cp-1/etcd
      - at: 1m
        scale: {namespace: default, name: web, replicas: 5}
      - at: 2m
        run: kubectl get pods

    --faults lists the faults and their arguments.

    Progress and command output go to stderr. The last line on stdout is one JSON object:

    \b
      virtual_s  virtual seconds run
      wall_s     real seconds elapsed
      events     trace events
      sha256     checksum of the trace, and of the file that --trace writes
      digest     the same without translated sentences: it identifies the run

    The same seed, configuration and script give the same digests on any machine.
    """
    cluster_config = read_config(config, plugins)
    steps = _within(_read_script(script), span_ns)
    from orrery.cli.local_run import LocalRun
    from orrery.kernel import DEFAULT_EPOCH_S
    from orrery.run.documents import new_run, to_text

    with trace_file(trace_path, [config, script, *plugins]) as write, Progress() as progress:
        begin_s = time.perf_counter()
        run = LocalRun()
        if write is not None:
            run.listen("trace", write)
        document = to_text(new_run(seed, cluster_config, DEFAULT_EPOCH_S))
        run.ask("begin", document=document, terminal=any(step.verb == "run" for step in steps))
        playing = _Playing(run, span_ns, progress, begin_s, write)
        for step in steps:
            playing.advance(step.at_ns)
            _perform(step, run)
        playing.advance(span_ns)
        digests = run.ask("digest")
        wall_s = time.perf_counter() - begin_s
    click.echo(json.dumps({
        "virtual_s": playing.now_ns / SECOND, "wall_s": round(wall_s, 3), "events": playing.events,
        "sha256": digests["lines"], "digest": digests["digest"],
    }))


def _read_script(path: Path | None) -> list[Step]:
    from orrery.run.script import ScriptError, read_script

    if path is None:
        return []
    try:
        return read_script(path)
    except OSError as error:
        raise click.ClickException(f"--script {path} cannot be read: {error.strerror}.") from None
    except ScriptError as error:
        raise click.ClickException(f"--script {path}: {error}.") from None


def _within(steps: list[Step], span_ns: int) -> list[Step]:
    """The steps that the run reaches; warns about the others."""
    late = [step.at_ns / SECOND for step in steps if step.at_ns > span_ns]
    if late:
        click.echo(
            f"orrery: warning: the run ends at {span_ns / SECOND:g} s, before {len(late)} of the {len(steps)} steps in "
            f"--script (the first is at {min(late):g} s): to include them, make --for longer than {max(late):g}s.",
            err=True,
        )
    return [step for step in steps if step.at_ns <= span_ns]


def _perform(step: Step, run: LocalRun) -> None:
    try:
        run.ask("act", verb=step.verb, arguments=step.arguments)
    except ValueError as error:
        raise click.ClickException(f"--script, at {step.at_ns / SECOND:g} s: {error}.") from None


@dataclass
class _Playing:
    """Lets virtual time pass, and says how far the run is."""

    run: LocalRun
    span_ns: int
    progress: Progress
    begin_s: float
    trace: TraceFile | None
    now_ns: int = 0
    events: int = 0

    def advance(self, until_ns: int) -> None:
        while self.now_ns < until_ns:
            reached = self.run.ask("play", until_ns=min(self.now_ns + SLICE_NS, until_ns))
            self.now_ns, self.events = reached["now_ns"], reached["events"]
            click.echo(reached["output"], err=True, nl=False)
            if self.trace is not None:
                self.trace.check()
            if self.progress.is_due():
                virtual_s, passed_s = self.now_ns / SECOND, time.perf_counter() - self.begin_s
                self.progress.say(
                    f"{virtual_s:,.0f} of {self.span_ns / SECOND:,.0f} virtual seconds, "
                    f"{virtual_s / passed_s:,.0f} times real time, {self.events:,} events"
                )
