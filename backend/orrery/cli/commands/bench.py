"""`orrery bench`."""

from collections.abc import Callable, Iterable, Iterator
from typing import Any

import click

from orrery.bench import measure
from orrery.cli.progress import Progress

PARTS = (
    "kernel", "cluster", "pods", "memory", "etcd", "api", "scheduler", "server", "laptop", "check", "browser",
    "clicks", "lessons", "site", "class",
)
QUICK_SCALE = 0.1  # of the scheduler's workloads and of the reads and hours for memory, when all parts are measured


@click.command()
@click.argument("part", type=click.Choice(PARTS), required=False)
@click.option(
    "--repetitions", type=click.IntRange(1, 99), default=5, show_default=True,
    help="How many times to measure each side. The median is reported.",
)
@click.option(
    "--soak", type=click.FloatRange(0, 24 * 60), default=0.5, show_default=True, metavar="MINUTES",
    help="How long to monitor the page's memory; 30 gives a reliable figure, 0 skips it.",
)
@click.option(
    "--workload", "workloads", multiple=True, metavar="NAME",
    help="Run only this scheduler workload. May be repeated. 'Memory' measures the size of the scheduler's state.",
)
@click.option(
    "--scale", type=click.FloatRange(0, 1, min_open=True),
    help="Scale the benchmarks: Node and Pod counts for 'pods', 'check' and 'scheduler', reads and hours for 'memory', "
    "and the long run for 'server'. The requirements apply at scale 1. The default is 1 for a single part and 0.1 when "
    "running all parts.",
)
@click.option(
    "--check", is_flag=True,
    help="Exit with code 1 if the scheduler is too slow or needs too much memory.",
)
def command(
    part: str | None, repetitions: int, soak: float, workloads: tuple[str, ...], scale: float | None, check: bool
) -> None:
    """Run side-by-side benchmarks on this machine.

    \b
    kernel    events per second in Orrery's kernel and in SimPy, on the same workloads
    cluster   the idle default cluster: with and without its trace, and virtual seconds per second
    pods      CPU time to start one Pod, with 600 Pods on 20 workers and 6,000 on 200; takes minutes at full size
    memory    memory use after 10,000 reads by etcd clients, and after four virtual hours with chaos; takes ten minutes
              at full size
    etcd      writes through three members, the store and watches, compared with a simple prototype and a real etcd;
              Raft test runs per second
    api       requests to one API server, compared with the first release: get, create, patch, a list of 5,000 Pods,
              and 1,000 watches
    scheduler kube-scheduler's twelve benchmark workloads, compared with the speeds that Kubernetes requires: decisions
              alone, and with API server, etcd and watches; memory. Takes minutes at full size
    server    latency with 300 viewers and voters, while another run is busy, and when branching from a long run
    laptop    memory and CPU time of a server after an hour of rollouts, with a class of 40, and after a crash; takes
              ten minutes at full size
    check     'orrery check' on a shop and on a dump with 50 nodes; takes a quarter of an hour at full size
    browser   the page in a real Chromium: first paint, idle load, clicks, a recorded hour, memory; and with 500 Pods
              on 50 nodes and 300 messages in flight, compared with a simple SVG page
    clicks    how quickly the page acknowledges a click, and sorts or filters 1,500 Pods
    lessons   the lecture in Chromium: preparing it, key presses, going live, the handout and the HTML file
    site      a static site in Chromium: download, start, a lesson, speed, memory. Same setup as 'orrery site'
    class     a server with 300 scripted students and three browsers whose clusters run in the browser; takes six
              minutes, and runs only when requested

    Both sides are measured in turn, and the median is reported. Compare the ratios, because absolute figures depend on
    the machine and its load. The command takes about two minutes without the browser.
    """
    if check and part not in (None, "scheduler"):
        raise click.UsageError(f"--check applies to the scheduler, but only {part} is being measured.")
    missed: list[str] = []
    if part is None:
        scale = scale or QUICK_SCALE
    with Progress() as progress:
        parts: dict[str, Callable[[], Iterable[str]]] = {
            "kernel": lambda: [_kernel(repetitions, progress)],
            "cluster": lambda: [_cluster(repetitions, progress)],
            "pods": lambda: [_pods(scale or 1, progress)],
            "memory": lambda: [_memory(scale or 1, progress)],
            "etcd": lambda: _etcd(repetitions, progress),
            "api": lambda: [_api(min(repetitions, 3), progress)],
            "scheduler": lambda: _scheduler(workloads, scale or 1, progress, missed),
            "server": lambda: _server(scale or 1, progress),
            "laptop": lambda: _laptop(scale or 1, progress),
            "check": lambda: [_check(scale or 1, progress)],
            "browser": lambda: _in_chromium("Browser", lambda browser: _browser(browser, repetitions, progress, soak)),
            "clicks": lambda: _in_chromium("Clicks", lambda browser: _clicks(browser, repetitions, progress)),
            "lessons": lambda: _in_chromium("Lessons", lambda browser: _lessons(browser, progress)),
            "site": lambda: _in_chromium("Site", lambda browser: _site(browser, min(repetitions, 3), progress)),
            "class": lambda: _in_chromium("A large class", lambda browser: _large_class(browser, progress)),
        }
        for name in PARTS[:-1] if part is None else [part]:
            for text in parts[name]():
                click.echo(text)
    if check and missed:
        raise click.ClickException(f"below the required speed: {', '.join(missed)}.")


def _kernel(repetitions: int, progress: Progress) -> str:
    from orrery.bench import kernel_speed

    try:
        rows = kernel_speed.measure(repetitions, lambda: progress.say("measuring the kernel and SimPy in turn ..."))
    except ModuleNotFoundError as missing:
        if missing.name != "simpy":
            raise
        raise click.ClickException(
            "SimPy, the baseline for the kernel, is not installed: run 'pip install simpy', or 'make bench' in a "
            "checkout ('orrery bench cluster' works without it)."
        ) from None
    return measure.table("Kernel", "Orrery", "SimPy", rows)


def _cluster(repetitions: int, progress: Progress) -> str:
    from orrery.bench import cluster_speed

    progress.say("booting the default cluster ...")
    speed = cluster_speed.measure(repetitions, lambda: progress.say("measuring the idle cluster ..."))
    return "\n".join([
        measure.table("Trace, default cluster idling", "traced", "untraced", [speed.traced, speed.digested]),
        measure.table("Default cluster idling", "Orrery", "first release", [speed.idle]),
    ])


def _pods(scale: float, progress: Progress) -> str:
    from orrery.bench import pod_start

    try:
        rows = pod_start.measure(scale, progress.say)
    except pod_start.PodsNotReady as error:
        return f"Starting a Pod: not measured: {error}."
    return measure.table("CPU time to start a Pod, scaled to the reference machine", "limit",
                         "measured", rows)


def _memory(scale: float, progress: Progress) -> str:
    from orrery.bench import memory

    return measure.table("Memory of a run", "limit", "measured", [*memory.measure(scale, progress.say)])


def _etcd(repetitions: int, progress: Progress) -> Iterator[str]:
    from orrery.bench import etcd_real, etcd_speed

    def report() -> None:
        if progress.is_due():
            progress.say("measuring etcd's members and its store ...")

    figures = etcd_speed.measure_all(repetitions, report)
    before = measure.read_baseline(etcd_speed.BASELINE)
    rows = measure.beside_baseline(etcd_speed.FIGURES, figures, before)
    yield measure.table("etcd, compared with a simple early prototype", "now", "then", rows)
    target_row = measure.BenchRow(*etcd_speed.raft_tests_beside_target(figures, before), target=1)
    yield measure.table("Raft under random faults: tests per second, compared with the target",
                        "this core", "wanted", [target_row])
    try:
        progress.say("measuring a real three-member etcd ...")
        real = etcd_real.measure_all()
    except (etcd_real.NoEtcd, OSError) as error:
        yield f"etcd, real: not measured: {error}."
        return
    count, took_s = etcd_speed.reads()
    figures["reads"] = count / took_s
    titles = {**etcd_speed.FIGURES, "reads": ("ranges of 50 keys of 20,000 by three members, 32 clients", "ranges/s")}
    yield measure.table(
        "etcd, simulated in one process (CPU time), compared with a real etcd using gRPC and a disk (wall-clock time)",
        "simulated", "real", [measure.BenchRow(*titles[name], figures[name], figure) for name, figure in real.items()],
    )


def _api(repetitions: int, progress: Progress) -> str:
    from orrery.bench import api_speed

    progress.say("measuring an API server with 5,000 Pods ...")
    figures = api_speed.measure_all(repetitions, lambda: progress.say("measuring it again ..."))
    before = measure.read_baseline(api_speed.BASELINE)
    rows = measure.beside_baseline(api_speed.FIGURES, figures, before)
    return measure.table(f"API server, compared with {before['of']}", "now", "then", rows)


def _scheduler(
    workloads: tuple[str, ...], scale: float, progress: Progress, missed: list[str]
) -> Iterator[str]:
    """Each line as soon as it is there; what falls short of what is wanted is added to ``missed``."""
    from orrery.bench import scheduler_speed
    from orrery.bench.scheduler_workloads import WORKLOADS

    memory = scheduler_speed.MEMORY
    try:
        named = [name for name in workloads if name != memory]
        chosen = scheduler_speed.chosen(named, scale) if named or not workloads else []
    except KeyError as unknown:
        known = ", ".join([*(workload.name for workload in WORKLOADS), memory])
        raise click.BadParameter(f"no workload {unknown}; choose from {known}", param_hint="--workload") from None
    yield f"Scheduler, kube-scheduler's own workloads{'' if scale == 1 else f', at {scale:g} times their size'}"
    if chosen:
        yield scheduler_speed.heading()
    for workload in chosen:
        speed = scheduler_speed.measure(workload, report=progress.say)
        missed += [f"{workload.name} ({name})" for name in speed.missed]
        yield scheduler_speed.line(speed)
    if not workloads or memory in workloads:
        progress.say("memory of 5,000 Nodes and 50,000 Pods ...")
        held_bytes = scheduler_speed.memory_bytes(scale)
        missed += [memory] if held_bytes > scheduler_speed.MAX_MEMORY_BYTES else []
        yield scheduler_speed.memory_line(held_bytes, scale)
    yield from (f"  {note}" for note in scheduler_speed.NOTES)


def _server(scale: float, progress: Progress) -> Iterator[str]:
    """Each table as soon as it is there."""
    from orrery.bench import lesson_votes, server_speed
    from orrery.bench.server import server

    progress.say("starting a server ...")
    with server() as default:
        rows = [*server_speed.viewers(default, progress.say), *server_speed.beside_busy_run(default, progress.say)]
        rows += server_speed.idle(default, progress.say)
        rows += server_speed.ending(default)
    yield measure.table("Server", "limit", "measured", [*rows, *lesson_votes.measure(progress.say)])
    with server(server_speed.CLUSTER) as busy:
        rows = [*server_speed.act_in_past(busy, scale, progress.say)]
    yield measure.table("Acting in the past", "limit", "measured", rows)


def _laptop(scale: float, progress: Progress) -> Iterator[str]:
    """Each table as soon as it is there."""
    from orrery.bench import laptop

    for title, rows in laptop.SITUATIONS.items():
        yield measure.table(title, "limit", "measured", [*rows(scale, progress.say)])


def _check(scale: float, progress: Progress) -> str:
    from orrery.bench import check_speed

    return measure.table("orrery check", "limit", "measured", [*check_speed.measure(scale, progress.say)])


def _in_chromium(title: str, tables: Callable[[Any], Iterator[str]]) -> Iterator[str]:
    from orrery.bench.chromium import chromium
    from orrery.site.build.parts import SiteError

    try:
        with chromium() as browser:
            yield from tables(browser)
    except ModuleNotFoundError as missing:
        if missing.name != "playwright":
            raise
        yield f"{title}: not measured, since Playwright is not installed; run 'make bench-browser' in a checkout."
    except (OSError, SiteError) as error:
        yield f"{title}: not measured: {error}."


def _browser(browser: Any, repetitions: int, progress: Progress, soak: float) -> Iterator[str]:
    """Each table as soon as it is there."""
    from orrery.bench import browser_crowd, browser_pictures, browser_speed, chromium
    from orrery.bench.server import server as started

    say = progress.say
    say("starting a server ...")
    with started() as server:
        rows = browser_speed.first_screen(browser, server, repetitions, say)
        rows += browser_pictures.idle(browser, server, say)
        page = chromium.new_page(browser)
        page.goto(f"{server.address}/?lang=en&theme=dark#/stage")
        rows += browser_speed.clicks(page, repetitions, say)
        rows += browser_speed.past(page, server, repetitions, say)
        rows += browser_speed.soak(page, server, soak, say) if soak else []
        page.close()
    with started() as server:
        costs, counts = browser_pictures.with_shop(browser, server, say)
    yield measure.table("Browser", "limit", "measured", [*rows, *costs])
    with started() as server:
        rows = [*browser_pictures.frames(browser, server, say), *counts]
    yield measure.table("Browser, pictures", "measured", "wanted", rows)
    say(f"starting a server with {browser_crowd.NODES} nodes ...")
    with started(browser_crowd.CLUSTER) as server:
        rows = browser_crowd.measure(browser, server, repetitions, say)
    yield measure.table("Browser, full", "first", "second", rows)


def _clicks(browser: Any, repetitions: int, progress: Progress) -> Iterator[str]:
    from orrery.bench.browser_clicks import PODS, with_many_pods, with_shop

    yield measure.table("Clicks in the shop", "limit", "measured", with_shop(browser, repetitions, progress.say))
    rows = with_many_pods(browser, repetitions, progress.say)
    yield measure.table(f"Objects with {PODS:,} Pods", "limit", "measured", rows)


def _lessons(browser: Any, progress: Progress) -> Iterator[str]:
    from orrery.bench import browser_lessons

    yield measure.table("Lessons", "limit", "measured", browser_lessons.measure(browser, progress.say))


def _large_class(browser: Any, progress: Progress) -> Iterator[str]:
    from orrery.bench import large_class

    yield measure.table("A large class", "limit", "measured", large_class.measure(browser, progress.say))


def _site(browser: Any, repetitions: int, progress: Progress) -> Iterator[str]:
    from orrery.bench import browser_site

    limited, speeds = browser_site.measure(browser, repetitions, progress.say)
    yield measure.table("Site", "limit", "measured", limited)
    yield measure.table("Site, speed", "measured", "wanted", speeds)
