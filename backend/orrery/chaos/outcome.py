"""The results of one seed, and totals of many."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from orrery.chaos.script import ScriptedFault, shrink


@dataclass(frozen=True, slots=True)
class BrokenInvariant:
    """A claim that does not hold, and what shows it."""

    invariant: str
    text: str


@dataclass(frozen=True, slots=True)
class SeedOutcome:
    """One seed: what was broken, what was done to it (faults that found something to do, by kind), what it did."""

    seed: int
    broken: tuple[BrokenInvariant, ...]
    injected: Mapping[str, int]
    facts: Mapping[str, int]
    unknown: int = 0  # histories that were too complex to check


@dataclass(slots=True)
class SeedTotals:
    """Many seeds together."""

    seeds: int = 0
    failures: list[SeedOutcome] = field(default_factory=list)
    injected: dict[str, int] = field(default_factory=dict)
    facts: dict[str, int] = field(default_factory=dict)
    unknown: int = 0

    def add(self, outcomes: Iterable[SeedOutcome]) -> None:
        for outcome in outcomes:
            self.seeds += 1
            self.unknown += outcome.unknown
            if outcome.broken:
                self.failures.append(outcome)
            for total, more in ((self.injected, outcome.injected), (self.facts, outcome.facts)):
                for kind, count in more.items():
                    total[kind] = total.get(kind, 0) + count


@dataclass(frozen=True, slots=True)
class MinimalFailure:
    """A failure with as few faults as possible."""

    seed: int
    broken: tuple[BrokenInvariant, ...]
    script: tuple[ScriptedFault, ...]
    whole: int  # how many faults the script had at first


def minimal_failure(
    outcome: SeedOutcome, whole: Sequence[ScriptedFault],
    repeat: Callable[[Sequence[ScriptedFault]], Sequence[BrokenInvariant]], *, most_trials: int = 400,
) -> MinimalFailure:
    """The fewest faults that still break the same invariant. `repeat` runs the seed with some of them."""
    claim = outcome.broken[0].invariant
    script = shrink(whole, lambda part: any(each.invariant == claim for each in repeat(part)), most_trials=most_trials)
    return MinimalFailure(outcome.seed, tuple(repeat(script)), tuple(script), len(whole))
