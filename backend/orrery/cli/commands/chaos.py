"""`orrery chaos`."""
from __future__ import annotations

import math
from collections.abc import Iterator
from typing import TYPE_CHECKING

import click
from click.core import ParameterSource

from orrery.chaos.outcome import MinimalFailure, SeedOutcome
from orrery.chaos.profiles import PROFILES, WITHOUT_MEMBERS, profile_named
from orrery.cli import campaign
from orrery.cli.options import PAGE_PORT, ray_option
from orrery.cli.progress import Progress
from orrery.cli.values import SEED
from orrery.runner.process.cores import usable_cores

if TYPE_CHECKING:
    from orrery.server.remote.seeds import ClusterExecutor

USUAL_SEEDS, MOST_SEEDS = 200, 10_000_000
MAX_SHOWN = 5  # failures that are reduced and shown
REPLAYABLE = ("raft", "etcd")  # profiles whose failures the page can play
MINUTES = click.FloatRange(0, 7 * 24 * 60, min_open=True)
MINUTES.name = "number of minutes"  # errors would say "not a valid float range"

FAILED = 1
INTERRUPTED = 130


@click.command()
@click.option("--profile", type=click.Choice(PROFILES), default="raft", show_default=True,
              help="What to test.")
@click.option("--seeds", type=click.IntRange(1, MOST_SEEDS),
              help=f"The number of runs. Default: {USUAL_SEEDS}, or as many as fit into --minutes.")
@click.option("--minutes", type=MINUTES, metavar="N",
              help="Start no further runs after this much real time.")
@click.option("--first", type=SEED, metavar="N", default=0, show_default=True, help="The first seed.")
@click.option("--members", type=click.IntRange(1, 7), default=3, show_default=True,
              help="The number of Raft members, etcd members, API servers or control plane nodes.")
@click.option("--mutants", is_flag=True, help="Check the tests themselves by planting bugs that they must find.")
@click.option("--sizes", is_flag=True, help="Compare how many failures clusters of 1 to 7 members survive.")
@click.option("--jobs", type=click.IntRange(1, 256), default=None,
              help="Cores to use. Default: all that are available, up to a container's CPU quota.")
@ray_option("Run the seeds on all CPUs of the Ray cluster at this address.")
def command(
    profile: str, seeds: int | None, minutes: float | None, first: int, members: int, jobs: int | None, mutants: bool,
    sizes: bool, ray: str | None,
) -> int:
    """Test part of the cluster with random faults, one run per seed, and check the results.

    \b
    raft      Raft alone, 30 virtual seconds per seed: crashes (even during writes, snapshots and membership changes),
              torn writes, pauses, partitions (even one-way), lost, duplicated and reordered messages, slow disks,
              clocks that run fast or slow, membership changes, leadership transfers, snapshots
    etcd      etcd members and several clients, 22 virtual seconds per seed: faults in hosts, processes, links, disks,
              and clocks. Key histories must be linearizable, watches complete and in order, leases correct
    scheduler queue, cache and scheduling cycle while Pods and Nodes come, go and change and bindings fail. Every filter
              result and score is recomputed with simple formulas, and no Pod may stay pending if it fits on a node
    volumes   the scheduler's volume plugins with small random sets of volumes and claims, compared with a simple model
    api       API servers with their etcd members and clients, 8 virtual seconds per seed: crashes, pauses and network
              faults. No acknowledged write may be lost, watches must be complete and in order, informers must agree
              with etcd, and random roles and bindings must allow exactly what a simple model allows
    cluster   a whole cluster whose workloads are edited while any component, machine or link fails for up to 400
              virtual seconds. No address, volume or Pod may have two owners, evictions must respect budgets, and after
              the last fault every workload, endpoint and kube-proxy rule must be correct again
    recovery  one or two components are killed, hung or disconnected for 70 virtual seconds, and the cluster must then
              recover. Any 1,266 consecutive seeds cover every component and every pair
    diagnosis the demo shop or a random application undergoes one to three faults, bad edits and repairs. What the page
              shows must match the results of real client requests, an outage must shrink without the inputs that are
              blamed for it, "Try again" must help, and a countdown must end with its event or be withdrawn for a reason
    values    50 boundary values per seed, in objects, forms, commands and faults. The objects live through a node's
              crash and their deletion. Nothing may raise an internal error or hang, and a new Pod must start afterwards
    content   one built-in scene, section of a lesson, chapter or exercise per seed. Captions must be true, solutions
              must pass, and cheats must fail

    A failing run is repeated with fewer and fewer faults. The smallest set that still fails is printed, and the exit
    code is 1. Ctrl-C stops with a summary. The same seed gives the same run on any machine.

    --mutants checks the tests themselves: each planted bug must be found, by a schedule written for it or by random
    runs (at most 2,000, or --seeds if that is more), and --seeds runs without bugs must pass.
    """
    if ray and (jobs or mutants or sizes):
        raise click.UsageError("--ray cannot be used together with --jobs, --mutants or --sizes.")
    if minutes and (mutants or sizes):
        raise click.UsageError("--minutes cannot be used together with --mutants or --sizes.")
    if minutes and math.isnan(minutes):
        raise click.BadParameter("'nan' is not a valid number of minutes.", param_hint="'--minutes'")
    if (mutants or sizes) and click.get_current_context().get_parameter_source("profile") != ParameterSource.DEFAULT:
        raise click.UsageError("--profile cannot be used together with --mutants or --sizes, which choose their own.")
    seeds = seeds or (MOST_SEEDS if minutes else USUAL_SEEDS)
    if sizes:
        return _sizes()
    if mutants:
        return _mutants(seeds)
    executor = _cluster(ray) if ray else None
    cores = executor.cpus if executor else jobs or usable_cores()
    run = campaign.Campaign(profile, members, first, seeds, min(cores, seeds), executor, 60 * (minutes or math.inf))
    with Progress() as progress:
        def report() -> None:
            if progress.is_due():
                progress.say(f"{run.tally.seeds:,}{_of_planned(run)} seeds, {len(run.tally.failures)} failed")

        run.run(report)
        for line in summary(run):
            click.echo(line)
        judge = getattr(profile_named(profile), "missed_shares", None)  # claims about many seeds together
        for line in (missed := judge(run.tally.facts) if judge else []):
            click.echo(line)
        for outcome in run.tally.failures[:MAX_SHOWN]:
            progress.say(f"reducing the faults of seed {outcome.seed} ...")
            for line in _script(outcome, members) if profile == "values" else shown(profile, members, outcome):
                click.echo(line)
    if run.tally.failures or missed:
        return FAILED
    return INTERRUPTED if run.interrupted else 0


def _cluster(address: str) -> ClusterExecutor:
    from orrery.server.remote.seeds import ClusterExecutor

    return ClusterExecutor(address)


def _sizes() -> int:
    from orrery.chaos.etcd.sizes import compare, table

    for line in table(compare()):
        click.echo(line)
    return 0


def _mutants(seeds: int) -> int:
    from orrery.chaos.control import control
    from orrery.chaos.mutants import MUTANTS, hunt

    killed, width = 0, max(map(len, MUTANTS))
    for mutant in MUTANTS.values():
        found = hunt(mutant, most_seeds=max(seeds, 2000), whole=True)
        killed += found.broken is not None
        claim = found.broken.invariant if found.broken else "NOT FOUND"
        by = found.means if found.runs == 1 or not found.broken else f"{found.means}, {found.runs:,} tried"
        click.echo(f"{mutant.name:<{width}}  {claim:<20}  {by}")
    clean, broken = control(seeds)
    click.echo(f"found {killed} of {len(MUTANTS)} bugs; without a bug, {len(broken)} of {clean:,} runs failed")
    return 0 if killed == len(MUTANTS) and not broken else FAILED


def _of_planned(run: campaign.Campaign) -> str:
    return f" of {run.seeds:,}" if run.seeds < MOST_SEEDS else ""


def summary(run: campaign.Campaign) -> list[str]:
    tally = run.tally
    of = f"{_of_planned(run)} (interrupted)" if run.interrupted else ""
    speed = f"{_rate(tally.seeds, run.wall_s)} a second" if run.wall_s else ""
    if run.cpu_s:
        speed += f", {_rate(tally.seeds, run.cpu_s)} per second per core"
    members = "" if run.profile in WITHOUT_MEMBERS else f", {run.members} members"
    lines = [f"{run.profile}: {_seeds(tally.seeds)}{of}{members}: {speed}"]
    lines += ["what happened      " + _counts(tally.facts), "faults injected    " + _counts(tally.injected)]
    if tally.unknown:
        lines.append(f"not checked        {tally.unknown:,} histories: checking them would take too long")
    return [*lines, f"violations         {_seeds(len(tally.failures))}"]


def _seeds(count: int) -> str:
    return "1 seed" if count == 1 else f"{count:,} seeds"


def _rate(seeds: int, seconds: float) -> str:
    """Returns the seeds per second, with two significant digits if a seed takes longer than a second."""
    rate = seeds / seconds
    return f"{rate:,.1f}" if rate >= 1 else f"{rate:.2g}"


def shown(profile: str, members: int, outcome: SeedOutcome) -> list[str]:
    """One failure with its smallest set of faults, if the profile has faults to leave out."""
    module, seed = profile_named(profile), outcome.seed
    again = f"  to reproduce: orrery chaos --profile {profile} --members {members} --first {seed} --seeds 1"
    if not hasattr(module, "shorten"):
        return ["", *(f"seed {seed}: {each.invariant}: {each.text}" for each in outcome.broken), again]
    failure = module.shorten(module.run(seed, members), members)
    lines = ["", f"seed {seed}: {failure.broken[0].invariant}: {failure.broken[0].text}"]
    lines.append(f"  {len(failure.script)} of {failure.whole} faults are enough:")
    lines += [f"    {fault}" for fault in failure.script]
    lines.append(again)
    return lines + _replay_lines(failure, members, profile) if profile in REPLAYABLE else lines


def _script(outcome: SeedOutcome, members: int) -> Iterator[str]:
    """Yields the errors of a seed of boundary values, and then a script for the first, which takes minutes to find."""
    from orrery.chaos.values.profile import script_for

    yield from (f"seed {outcome.seed}: {each.invariant}: {each.text}" for each in outcome.broken)
    yield from ("This Python script reproduces the first error:", "", *script_for(outcome, members))


def _replay_lines(failure: MinimalFailure, members: int, profile: str) -> list[str]:
    """A link that plays the faults on a whole cluster in the page, with the differences from the test."""
    from orrery.chaos.replay import replay_failure
    from orrery.run.documents import MAX_LINK, to_code

    run = replay_failure(failure, members, profile)
    code = to_code(run.document)
    if len(code) > MAX_LINK:
        return ["  (no link: the run has too many inputs to fit in a URL)"]
    lines = [f"  in the browser, while 'orrery serve' runs: http://127.0.0.1:{PAGE_PORT}/#run={code}"]
    which = "these faults" if run.faults == len(failure.script) else f"all {run.faults} faults of the seed"
    lines.append(f"    The link injects {which} at the same times on a whole cluster; other messages will differ.")
    lines += [f"    Difference: {note}." for note in run.notes]
    if run.broken:
        lines += [f"    {broken.invariant} is violated there too: {broken.text}" for broken in run.broken]
    else:
        lines.append("    It does not fail there: use the command above to see the failure.")
    return lines


def _counts(counts: dict[str, int]) -> str:
    return ", ".join(f"{count:,} {kind}" for kind, count in sorted(counts.items())) or "nothing"
