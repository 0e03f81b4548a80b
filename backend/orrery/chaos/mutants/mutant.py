"""A planted bug, and the search for it."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import dataclass
from types import ModuleType
from typing import Any

from orrery.chaos.outcome import BrokenInvariant
from orrery.chaos.profiles import profile_named

MAX_SEEDS = 2_000
Planted = AbstractContextManager[None]


@dataclass(frozen=True, slots=True)
class Mutant:
    """`plant` replaces the correct code while its context lasts. `schedule`, a script that drives exactly one
    interleaving, finds the bug; without one, random faults of `profile` do, and `first` is a seed that is known to."""

    plant: Callable[[], Planted]
    sentence: str
    schedule: Callable[[], list[BrokenInvariant]] | None = None
    profile: str = "raft"
    first: int = 0

    @property
    def name(self) -> str:
        """That of the function: `vote_twice` is "vote-twice"."""
        return self.plant.__name__.replace("_", "-")


@dataclass(frozen=True, slots=True)
class Hunt:
    """How the bug was found, after how many runs, and the broken invariant; `broken` None: it was not found."""

    mutant: str
    means: str
    runs: int
    broken: BrokenInvariant | None


def hunt(mutant: Mutant, *, most_seeds: int = MAX_SEEDS, whole: bool = False) -> Hunt:
    """Plant the bug and look for it. With `whole` the seeds begin at 0, ignoring the known seed."""
    with mutant.plant():
        if mutant.schedule is not None:
            found = mutant.schedule()
            return Hunt(mutant.name, f"schedule {mutant.schedule.__name__}", 1, found[0] if found else None)
        run = profile_named(mutant.profile).run
        first = 0 if whole else mutant.first
        for number in range(most_seeds):
            outcome = run(first + number)
            if outcome.broken:
                return Hunt(mutant.name, f"seed {first + number}", number + 1, outcome.broken[0])
    return Hunt(mutant.name, "random faults", most_seeds, None)


@contextmanager
def swap(owner: type | ModuleType, **attributes: Any) -> Iterator[None]:
    """Replace attributes of a class or module, and restore them at the end."""
    old = {name: owner.__dict__[name] for name in attributes}
    for name, value in attributes.items():
        setattr(owner, name, value)
    try:
        yield
    finally:
        for name, value in old.items():
            setattr(owner, name, value)
