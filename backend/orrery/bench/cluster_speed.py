"""The default cluster idling on leases, heartbeats and probes: what its trace costs, and how fast it runs beside the
first release.

Both releases are divided by the speed of a plain Python loop on their machine, as in `etcd_speed`. Other work on the
machine slows the loop less, so the comparison needs an idle machine.
"""

from collections.abc import Callable
from dataclasses import dataclass

from orrery.bench.etcd_speed import yardstick
from orrery.bench.measure import BenchRow, in_turns, seconds
from orrery.cluster import build, default_config
from orrery.kernel import Kernel
from orrery.kernel.units import SECOND

WINDOW_S = 60  # virtual seconds of one measurement
TRACED_TARGET = 0.85
FIRST_RELEASE = 27.6e-6  # virtual seconds of its idle cluster, traced and digested, for each round of the loop


@dataclass(frozen=True, slots=True)
class ClusterSpeed:
    """Speeds with the trace over the speed without; with trace and digest over that of the first release."""

    traced: BenchRow
    digested: BenchRow
    idle: BenchRow


def measure(repetitions: int, done: Callable[[], object]) -> ClusterSpeed:
    """All sides are windows of one run, in turns, so that they find the same cluster."""
    kernel = Kernel(seed=1)
    build(kernel, default_config()).boot()
    kernel.run_for(WINDOW_S * SECOND)

    def window(*, enabled: bool, hashing: bool) -> float:
        kernel.trace.enabled = enabled
        kernel.trace.hashing = hashing
        return seconds(lambda: kernel.run_for(WINDOW_S * SECOND))

    def loop() -> float:
        rounds, took_s = yardstick()
        return took_s / rounds

    digested_s, traced_s, untraced_s, round_s = in_turns(
        [
            lambda: window(enabled=True, hashing=True),
            lambda: window(enabled=True, hashing=False),
            lambda: window(enabled=False, hashing=False),
            loop,
        ],
        repetitions,
        done,
        min,
    )
    digested, traced, untraced = WINDOW_S / digested_s, WINDOW_S / traced_s, WINDOW_S / untraced_s
    return ClusterSpeed(
        traced=BenchRow("events created and dispatched", "virtual s/s", traced, untraced, TRACED_TARGET),
        digested=BenchRow("and encoded for the digest", "virtual s/s", digested, untraced),
        idle=BenchRow("traced and digested", "virtual s/s", digested, FIRST_RELEASE / round_s),
    )
