"""Runs simulation tests for many seeds on several cores."""

import math
import time
from collections.abc import Callable, Iterator
from concurrent.futures import FIRST_COMPLETED, Executor, Future, wait
from dataclasses import dataclass, field

from orrery.chaos.outcome import SeedOutcome, SeedTotals
from orrery.chaos.profiles import profile_named
from orrery.cli.players import worker_pool

BATCH_S = 1.0  # work for a process at a time


@dataclass(slots=True)
class Campaign:
    """Seeds first..first+seeds-1 of a profile; `tally` sums up those that are done. `executor`: where they run; None:
    in processes of this machine. `budget_s`: no seed is started after this time."""

    profile: str
    members: int
    first: int
    seeds: int
    jobs: int
    executor: Executor | None = None
    budget_s: float = math.inf
    tally: SeedTotals = field(default_factory=SeedTotals)
    cpu_s: float = 0.0  # of all cores together
    wall_s: float = 0.0
    interrupted: bool = False

    def run(self, on_progress: Callable[[], object]) -> None:
        """Runs all seeds, or until the time is up or Ctrl-C; calls `on_progress` after each batch."""
        begin_s = time.monotonic()
        try:
            for outcomes, cpu_s in self._outcomes():
                self.tally.add(outcomes)
                self.cpu_s += cpu_s
                self.wall_s = time.monotonic() - begin_s
                on_progress()
        except KeyboardInterrupt:
            self.interrupted = True
        self.wall_s = time.monotonic() - begin_s
        self.tally.failures.sort(key=lambda outcome: outcome.seed)

    def _outcomes(self) -> Iterator[tuple[list[SeedOutcome], float]]:
        if self.jobs == 1 and self.executor is None:
            for seed in range(self.first, self.first + self.seeds):
                yield work(self.profile, self.members, seed, 1)
                if self.wall_s >= self.budget_s:
                    break
            return
        with self.executor or worker_pool(self.jobs) as pool:
            waiting: dict[Future[tuple[list[SeedOutcome], float]], int] = {}
            following, end, batch = self.first, self.first + self.seeds, 1
            try:
                while following < end or waiting:
                    while following < end and len(waiting) < 2 * self.jobs:
                        count = min(batch, end - following)
                        waiting[pool.submit(work, self.profile, self.members, following, count)] = count
                        following += count
                    for done in wait(waiting, return_when=FIRST_COMPLETED).done:
                        count = waiting.pop(done)
                        outcomes, cpu_s = done.result()
                        batch = max(1, min(200, int(count * BATCH_S / max(cpu_s, 1e-3))))
                        yield outcomes, cpu_s
                    if self.wall_s >= self.budget_s:
                        end = following
            except KeyboardInterrupt:
                pool.shutdown(wait=False, cancel_futures=True)
                raise


def work(profile: str, members: int, first: int, count: int) -> tuple[list[SeedOutcome], float]:
    """Runs some seeds in this process; returns their outcomes and the CPU time."""
    begin_s = time.process_time()
    run = profile_named(profile).run
    outcomes = [run(seed, members) for seed in range(first, first + count)]
    return outcomes, time.process_time() - begin_s
