"""The work of `orrery bench` in short pieces, for `release_speed.py`. Runs with today's code or the first release's.

For each line on its input it does one piece, and prints its speed and title.
"""

import importlib
import itertools
import sys
import time
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path
from typing import Any

from orrery import cli
from orrery.cluster import build, default_config
from orrery.kernel import SECOND, Kernel

Pieces = Iterator[tuple[str, float]]

IS_FIRST_RELEASE = Path(cli.__file__).with_name("collector.py").exists()
BENCH = "orrery.cli.bench" if IS_FIRST_RELEASE else "orrery.bench"
etcd_speed, kernel_speed, scheduler_decisions, scheduler_path, scheduler_speed = (
    import_module(f"{BENCH}.{name}")
    for name in ("etcd_speed", "kernel_speed", "scheduler_decisions", "scheduler_path", "scheduler_speed")
)
seconds = import_module(f"{BENCH}.measure").seconds
API_SPEED = Path(__file__).resolve().parents[2] / "backend" / "orrery" / "bench" / "api_speed.py"
IDLE_S = 20
SCALE = 0.1


def kernel() -> Pieces:
    events = kernel_speed.PROCESSES * kernel_speed.ROUNDS
    while True:
        yield "kernel: events of processes that sleep", events / seconds(kernel_speed.our_sleepers)
        yield "kernel: events of pairs with a mailbox", events / seconds(kernel_speed.our_pairs)


def cluster() -> Pieces:
    world = Kernel(seed=1)
    build(world, default_config()).boot()
    world.run_for(60 * SECOND)
    while True:
        begin_s = time.thread_time()
        world.run_for(IDLE_S * SECOND)
        yield "idle cluster with digest: virtual seconds", IDLE_S / (time.thread_time() - begin_s)


def _of_etcd(**titles: str) -> Pieces:
    for name, title in itertools.cycle(titles.items()):
        count, took_s = getattr(etcd_speed, name)()
        yield title, count / took_s


def store() -> Pieces:
    return _of_etcd(puts="etcd: puts into the store", ranges="etcd: ranges of the store")


def etcd() -> Pieces:
    return _of_etcd(proposals="etcd: writes through three members", watch="etcd: responses to 100 watches")


def raft() -> Pieces:
    return _of_etcd(**{"storms" if IS_FIRST_RELEASE else "raft_tests": "Raft: tests with random faults"})


def api() -> Pieces:
    """The first release has no such benchmark, and runs today's."""
    api_speed: dict[str, Any] = {"__name__": "api_speed"}
    source = API_SPEED.read_text().replace("orrery.bench", BENCH)
    if IS_FIRST_RELEASE:  # it has another setting for admission plugins
        source = source.replace("from orrery.apiserver.admission_config import AdmissionConfig", "")
        source = source.replace("AdmissionConfig(disabled=", "(").replace("admission=", "disabled_admission=")
    exec(source, api_speed)
    while True:
        for name, speed in api_speed["ApiWorkload"]().measure():
            yield f"API server: {api_speed['FIGURES'][name][0]}", speed


def decisions() -> Pieces:
    for workload in itertools.cycle(scheduler_speed.chosen([], SCALE)):
        speed = scheduler_decisions.pods_a_second(workload, scheduler_speed.LIMIT_S, scheduler_speed.ALL_NODES)
        yield f"decisions: Pods of {workload.name}", speed


def scheduling() -> Pieces:
    for workload in itertools.cycle(scheduler_speed.chosen([], SCALE)):
        result = scheduler_path.run(workload, scheduler_speed.LIMIT_S, scheduler_speed.ALL_NODES)
        yield f"whole path: Pods of {workload.name}", result.pods_a_second


if __name__ == "__main__":
    collector = "orrery.cli.collector" if IS_FIRST_RELEASE else "orrery.runner.process.collector"
    importlib.import_module(collector).collect_rarely()
    pieces = globals()[sys.argv[1]]()
    for _ in sys.stdin:
        title, speed = next(pieces)
        print(speed, title, flush=True)
