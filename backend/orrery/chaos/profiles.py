"""The profiles of `orrery chaos`, by name.

Each is the module `profile` in the folder of that name, with `run(seed, members)`. It may also have `shorten`, which
reduces the faults of a failure, and `missed_shares`, which judges many seeds together.
"""

from collections.abc import Sequence
from importlib import import_module
from types import ModuleType

from orrery.kernel import RandomStream

PROFILES = ("raft", "etcd", "scheduler", "volumes", "api", "cluster", "recovery", "diagnosis", "values", "content")
WITHOUT_MEMBERS = ("scheduler", "volumes", "content")  # the number of members has no effect on these


def profile_named(name: str) -> ModuleType:
    return import_module(f"orrery.chaos.{name}.profile")


def case_for[T](seed: int, cases: Sequence[T]) -> T:
    """Return a seed's case. Consecutive seeds go through all cases, in a mixed order."""
    random = RandomStream(0, "order of cases")
    shuffled = sorted(cases, key=lambda _: random.unit())
    return shuffled[seed % len(cases)]
