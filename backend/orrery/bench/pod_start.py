"""The CPU time for starting one Pod, in a cluster with 600 Pods and in one with ten times the Pods and workers.

One Deployment gets all its replicas at once. The time runs until all are ready, and includes the trace and its digest,
as in `orrery run`. The two sizes take minutes and cannot be measured in turns. So a plain Python loop runs between
their steps, and the times are scaled to the machine of `baseline.json`.
"""

import dataclasses
import gc
import time
from collections.abc import Callable
from typing import NamedTuple

import orjson

from orrery.bench.etcd_speed import BASELINE, yardstick
from orrery.bench.measure import BenchRow, read_baseline
from orrery.bench.memory import WEB
from orrery.cluster import build, default_config
from orrery.cluster.config import worker_hosts
from orrery.etcd.events import EtcdApplied
from orrery.kernel import MILLISECOND, MINUTE, Kernel, TraceEvent
from orrery.machinery.objects import dig, put
from orrery.machinery.resources import DEPLOYMENTS
from orrery.run.actions.chaos import Chaos
from orrery.run.actions.user_actions import UserActions
from orrery.run.simulation import CLIENT

WORKERS = 200
PODS_PER_WORKER = 30
TIMES = 10  # the larger cluster over the smaller one
MAX_GROWTH = 1.3
MAX_MS = 30.0
STEP_NS = 20 * MILLISECOND
LOOP_EVERY_S = 1.0  # of CPU time
GIVE_UP_NS = 15 * MINUTE


class PodsNotReady(Exception):
    """The Pods have not started, so there is no figure."""


class PodCost(NamedTuple):
    """Milliseconds for each Pod: on this machine, and scaled."""

    pods: int
    workers: int
    here_ms: float
    scaled_ms: float

    @property
    def title(self) -> str:
        return f"{self.pods:,} Pods on {self.workers} workers ({self.here_ms:.1f} ms on this machine)"


def measure(scale: float, say: Callable[[str], object]) -> list[BenchRow]:
    """`scale`: the share of the workers. The limits apply to 1."""
    workers = max(1, round(WORKERS * scale / TIMES))
    small, large = (cost(count, count * PODS_PER_WORKER, say) for count in (workers, workers * TIMES))
    wanted = 1 if scale == 1 else None
    return [
        BenchRow(small.title, "ms", MAX_MS, small.scaled_ms),
        BenchRow(large.title, "ms", MAX_MS, large.scaled_ms, wanted),
        BenchRow(f"the same, compared with {MAX_GROWTH} times the first",
                 "ms", small.scaled_ms * MAX_GROWTH, large.scaled_ms,
                 wanted),
    ]


def cost(workers: int, pods: int, say: Callable[[str], object]) -> PodCost:
    """Raises PodsNotReady."""
    say(f"starting {pods:,} Pods on {workers} workers ...")
    kernel = Kernel(seed=1)
    cluster = build(kernel, dataclasses.replace(default_config(), workers=worker_hosts(workers)))
    cluster.boot()
    ready = _ReadyReplicas()
    kernel.trace.subscribe(ready.see)
    UserActions(kernel, kernel.process(CLIENT), cluster.api_address, Chaos(kernel)).apply(
        [put(WEB, "spec", "replicas", value=pods)]
    )
    gc.collect()
    late_ns, here_s, rounds = kernel.now_ns + GIVE_UP_NS, 0.0, 0.0
    while ready.count < pods:
        if kernel.now_ns > late_ns:
            raise PodsNotReady(f"only {ready.count:,} of {pods:,} Pods became ready")
        begin_s = time.thread_time()
        while ready.count < pods and kernel.now_ns <= late_ns and time.thread_time() - begin_s < LOOP_EVERY_S:
            kernel.run_for(STEP_NS)
        took_s = time.thread_time() - begin_s
        count, loop_s = yardstick()
        here_s, rounds = here_s + took_s, rounds + took_s * count / loop_s
    scaled_s = rounds / read_baseline(BASELINE)["figures"]["yardstick"]
    return PodCost(pods, workers, here_s / pods * 1e3, scaled_s / pods * 1e3)


class _ReadyReplicas:
    """Reads the Deployment's status from the writes to etcd."""

    def __init__(self) -> None:
        self.count = 0
        self._key = DEPLOYMENTS.key("default", "web")

    def see(self, event: TraceEvent) -> None:
        if type(event) is EtcdApplied:
            for key, value, _, _ in event.puts:
                if key == self._key:
                    self.count = dig(orjson.loads(value), "status", "readyReplicas", default=0)
