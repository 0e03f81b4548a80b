"""The time and memory of `orrery check`, for the manifests of a shop and for the dump of a large cluster."""

import json
import os
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

import psutil

from orrery.bench.check_inputs import dump_size, large_dump, shop
from orrery.bench.measure import BenchRow
from orrery.bench.server_processes import memory_mb
from orrery.machinery.objects import Document
from orrery.system.processes import tied_child
from orrery.system.python import python_command

LOOK_S = 1.0


class CheckCost(NamedTuple):
    """The cost of one check, over all its processes. `first_s` is the time until the first finding."""

    wall_s: float
    cpu_s: float
    first_s: float
    most_mb: float


def measure(scale: float, say: Callable[[str], object]) -> Iterator[BenchRow]:
    """Yields the time and memory that checking each input takes. `scale` multiplies the size of the dump."""
    say("checking a shop ...")
    imports_s, one_s = _cost([]).cpu_s, _cost(shop(), "--placements", "1", "--fixes", "0").cpu_s
    yield BenchRow("a shop, one placement, no fixes: CPU time after the imports", "s", 5, one_s - imports_s, 1)
    yield BenchRow("the same with three placements and tried fixes", "s", 30, _cost(shop()).wall_s, 1)
    nodes, pods = dump_size(scale)
    say(f"checking a dump with {nodes} nodes ...")
    whole, dump = _cost(large_dump(nodes, pods), "--fixes", "0"), f"{nodes} nodes, {pods} Pods"
    yield BenchRow(f"{dump}: the first finding", "s", 90, whole.first_s, 1)
    yield BenchRow(f"{dump}: every failure, no fixes", "s", 480, whole.wall_s, 1)
    yield BenchRow(f"{dump}: memory", "MB", 1500, whole.most_mb, 1)
    yield BenchRow(f"{dump}: --quick", "s", 180, _cost(large_dump(nodes, pods), "--quick").wall_s, 1)


def _cost(objects: Iterable[Document], *options: str) -> CheckCost:
    """Runs `orrery check` on the objects in a new process, and returns what that cost."""
    with tempfile.TemporaryDirectory() as folder, Path(folder, "progress").open("w") as progress:
        (file := Path(folder, "input.json")).write_text(json.dumps([*objects], indent=1))
        command = python_command("orrery.cli", "check", str(file), *options)
        before, begun_s, first_s, most_mb = os.times(), time.monotonic(), 0.0, 0.0
        with tied_child(command, stdout=subprocess.DEVNULL, stderr=progress) as process:
            while process.poll() is None:
                with suppress(psutil.NoSuchProcess):
                    top = psutil.Process(process.pid)
                    most_mb = max(most_mb, memory_mb([top, *top.children(recursive=True)]))
                if not first_s and "first finding" in Path(progress.name).read_text():
                    first_s = time.monotonic() - begun_s
                with suppress(subprocess.TimeoutExpired):
                    process.wait(LOOK_S)
    wall_s, after = time.monotonic() - begun_s, os.times()
    cpu_s = after.children_user + after.children_system - before.children_user - before.children_system
    return CheckCost(wall_s, cpu_s, first_s or wall_s, most_mb)
