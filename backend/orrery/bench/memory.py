"""How much memory a run needs: after many reads by etcd clients, and after hours in which chaos breaks things.

Each is simulated as fast as the machine can, in a process of its own.
"""

import json
import sys
from collections.abc import Callable, Iterator

from orrery.bench.measure import BenchRow, resident_bytes
from orrery.cluster import default_config
from orrery.etcd_api.calls import CallListener, CallMetadata
from orrery.kernel.units import SECOND
from orrery.records.time import ControlRequest
from orrery.runner.process.collector import collect_rarely, return_memory
from orrery.runner.process.live_run import LiveRun
from orrery.system.processes import run_child
from orrery.system.python import python_command

READS = 10_000
READS_BEFORE = 30_000  # until the limits of the trace history are reached
CHAOS_S = 4 * 3600
MAX_READS_MB = 10.0  # that the reads may add
MAX_CHAOS_MB = 600.0
MAX_GROWTH = 1.03  # in the second half of that time
BETWEEN_READS_S = 0.03
STEP_NS = 5 * SECOND
STEPS = 12  # between two checkpoints
GET_A = ("cp-1", "/etcdserverpb.KV/Range", b"\n\x02/a")  # what `etcdctl get /a` sends
WEB = {
    "apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "namespace": "default"},
    "spec": {
        "replicas": 3, "selector": {"matchLabels": {"app": "web"}},
        "template": {
            "metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "web", "image": "nginx:1.27"}]},
        },
    },
}


def measure(scale: float, say: Callable[[str], object]) -> Iterator[BenchRow]:
    """`scale`: the share of the reads and of the time."""
    reads, minutes = READS * scale, CHAOS_S * scale / 60
    say(f"memory: {reads:,.0f} reads by etcd clients ...")
    _, before, end = _in_a_process("reads", scale)
    yield BenchRow(f"growth from {reads:,.0f} reads after the first {READS_BEFORE * scale:,.0f}", "MB", MAX_READS_MB,
                   max(end - before, 0.1), 1 if scale == 1 else None)
    say(f"memory: {minutes:,.0f} virtual minutes with chaos ...")
    _, half, end = _in_a_process("chaos", scale)
    yield BenchRow(f"a run after {minutes:,.0f} virtual minutes with chaos", "MB", MAX_CHAOS_MB, end, 1)
    flat = f"the same, compared with the halfway point ({half:,.0f} MB) plus 3 %"
    yield BenchRow(flat, "MB", half * MAX_GROWTH, end, 1 if scale == 1 else None)


def _in_a_process(what: str, scale: float) -> list[float]:
    """The memory in MB at the beginning, in the middle and at the end."""
    ran = run_child(python_command(__name__, what, str(scale)))
    ran.check_returncode()
    return [int(size_bytes) / 1e6 for size_bytes in json.loads(ran.stdout)]


def read(scale: float) -> Iterator[int]:
    """Reads as `etcdctl get` does, without its sockets."""
    run = _run()
    run.control(ControlRequest(action="mode", mode="real-time"))
    answered: list[str] = []
    listener = CallListener(lambda item: None, lambda code, text: answered.append(code))
    yield _resident_bytes()
    for count in (READS_BEFORE, READS):
        for _ in range(int(count * scale)):
            run.etcd_calls.call(*GET_A, CallMetadata(), listener)
            run.play(BETWEEN_READS_S)
        yield _resident_bytes()
    assert answered.count("OK") > READS * scale * 0.99


def break_things(scale: float) -> Iterator[int]:
    """Chaos, while a Deployment runs."""
    run = _run()
    run.actions.apply([WEB])
    run.actions.chaos(on=True, seed=1, wild=False)
    yield _resident_bytes()
    for part in (0.5, 1.0):
        while run.kernel.now_ns < CHAOS_S * scale * part * SECOND:
            for _ in range(STEPS):
                run.kernel.run_for(STEP_NS)
                run.store.drain()  # the changes for viewers
            return_memory()  # as a run's process does before each checkpoint
        yield _resident_bytes()


def _resident_bytes() -> int:
    return_memory()
    return resident_bytes()


def _run() -> LiveRun:
    return LiveRun(1, default_config(), epoch_s=1_700_000_000)


if __name__ == "__main__":
    collect_rarely()
    print(json.dumps([*{"reads": read, "chaos": break_things}[sys.argv[1]](float(sys.argv[2]))]))
