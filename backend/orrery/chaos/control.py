"""The control for the mutants: the same schedules and random faults without a planted bug, which must find nothing."""

from __future__ import annotations

from collections.abc import Collection

from orrery.chaos.mutants import MUTANTS
from orrery.chaos.outcome import BrokenInvariant
from orrery.chaos.profiles import profile_named

PROFILES = {"raft": 1, "etcd": 10, "scheduler": 1, "api": 10, "cluster": 40}
"""The profiles that are run; each gets one of so many seeds."""


def control(seeds: int, profiles: Collection[str] = PROFILES) -> tuple[int, list[BrokenInvariant]]:
    """The number of runs, and what they found: anything here is a false alarm of a checker."""
    broken: list[BrokenInvariant] = []
    mutants = [mutant for mutant in MUTANTS.values() if mutant.profile in profiles]
    schedules = {mutant.schedule.__name__: mutant.schedule for mutant in mutants if mutant.schedule}
    for schedule in schedules.values():
        broken += schedule()
    runs = len(schedules)
    for profile, part in PROFILES.items():
        if profile not in profiles:
            continue
        run = profile_named(profile).run
        for seed in range(-(-seeds // part)):
            broken += run(seed).broken
            runs += 1
    return runs, broken
