"""kube-scheduler's own benchmark workloads, in Pods per second: decisions alone, and the whole simulated path.

The thresholds are those of Kubernetes' own build, for the real scheduler with the real API server and etcd on many
cores. Ours is one Python process, and its seconds are CPU seconds of one core.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace

from orrery.bench import scheduler_decisions, scheduler_path
from orrery.bench import scheduler_templates as templates
from orrery.bench.measure import resident_bytes
from orrery.bench.scheduler_workloads import WORKLOADS, CreateNodes, CreatePods, Workload
from orrery.runner.process.collector import collect_rarely
from orrery.system.processes import run_child
from orrery.system.python import python_command

LIMIT_S = 60.0  # CPU seconds for each measurement; then the Pods scheduled so far count
ALL_NODES = 100  # percentageOfNodesToScore: no sampling
DECISIONS_WANTED, PATH_WANTED = 10, 1  # as multiples of the threshold
MAX_MEMORY_BYTES = 2 << 30
MEMORY = "Memory"

NOTES = (
    "The floors are scheduler_perf's own thresholds. Rates are in Pods per second of this process's CPU time.",
    "At full size, decisions alone must reach 10 times the floor, and the whole path must reach the floor.",
    "decisions: one cycle per Pod over all Nodes (no sampling), then assuming the Pod in the cache; no queue, no API.",
    "path: POST of each Pod (30 at once), admission, validation, etcd's Raft and log, watch, informers, queue, cycle,",
    "binding, etcd, watch, Event. One API server, one etcd member, one scheduler, no kubelets, as in scheduler_perf,",
    "with the same admission plugins disabled. Nodes and existing Pods are created before timing starts.",
    "Not measured: trace, digest and audit log, which scheduler_perf also runs without; TLS and JSON between hosts,",
    "which the simulated network does not have. Churn and deletions follow virtual time, in which a cycle takes "
    "1/floor",
    "of a second.",
)


@dataclass(frozen=True, slots=True)
class Speed:
    """Pods per second of one workload."""

    workload: Workload
    decisions: float
    path: float

    @property
    def missed(self) -> tuple[str, ...]:
        """Which of the two are below their targets."""
        floor = self.workload.floor
        wanted = {"decisions": self.decisions >= DECISIONS_WANTED * floor, "path": self.path >= PATH_WANTED * floor}
        return tuple(name for name, met in wanted.items() if not met)


def measure(workload: Workload, limit_s: float = LIMIT_S, report: Callable[[str], object] = lambda _: None) -> Speed:
    """Measures one workload both ways."""
    report(f"{workload.name}: decisions alone ...")
    decisions = scheduler_decisions.pods_a_second(workload, limit_s, ALL_NODES)
    path = scheduler_path.run(workload, limit_s, ALL_NODES, report)
    return Speed(workload, decisions, path.pods_a_second)


def chosen(names: Iterable[str], scale: float) -> list[Workload]:
    """The workloads with these names, all if there are none, with the number of objects scaled. Raises KeyError."""
    by_name = {workload.name: workload for workload in WORKLOADS}
    return [by_name[name].scaled(scale) for name in names or by_name]


def heading() -> str:
    """The first line of the table."""
    return _line("Pods per second", "floor", "decisions", "/floor", "path", "/floor") + "  verdict"


def line(speed: Speed) -> str:
    """One line of the table."""
    floor = speed.workload.floor
    return _line(
        f"{speed.workload.name} {speed.workload.size}", f"{floor:,}", f"{speed.decisions:,.0f}",
        f"{speed.decisions / floor:.1f}", f"{speed.path:,.0f}", f"{speed.path / floor:.2f}",
    ) + (f"  too slow: {', '.join(speed.missed)}" if speed.missed else "  fast enough")


def _line(title: str, *cells: str) -> str:
    return f"  {title:<52}" + "".join(f"{cell:>10}" for cell in cells)


# -- memory


def memory_workload(scale: float) -> Workload:
    """5,000 Nodes and 50,000 Pods, created and scheduled through the whole path."""
    workload = Workload("Memory", "5000Nodes_50000Pods", 810, (
        CreateNodes(5000), CreatePods(50_000, templates.plain_pod),
    ))
    return workload.scaled(scale)


def memory_bytes(scale: float) -> int:
    """The memory of a separate process that has them all."""
    ran = run_child(python_command(__name__, str(scale)))
    ran.check_returncode()
    held: int = json.loads(ran.stdout)
    return held


def memory_line(held_bytes: int, scale: float) -> str:
    """The line about memory."""
    what = f"{MEMORY} of 5,000 Nodes and 50,000 Pods{'' if scale == 1 else ', scaled'}"
    amount = f"{held_bytes / 2**20:,.0f} MiB of at most {MAX_MEMORY_BYTES / 2**20:,.0f}"
    return f"  {what}: {amount}  {'within the limit' if held_bytes <= MAX_MEMORY_BYTES else 'too much'}"


def _hold(scale: float) -> int:
    workload = memory_workload(scale)
    world = scheduler_path.World(workload.floor, ALL_NODES)
    for operation in workload.operations:
        world.carry_out(replace(operation, namespace="held") if isinstance(operation, CreatePods) else operation)
    return resident_bytes()


if __name__ == "__main__":
    collect_rarely()
    print(json.dumps(_hold(float(sys.argv[1]))))
