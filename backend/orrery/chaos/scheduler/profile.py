"""Runs a scheduler scenario of some forty steps from a seed, and checks the invariants."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.chaos.outcome import MinimalFailure, SeedOutcome, minimal_failure
from orrery.chaos.scheduler.invariants import Invariants
from orrery.chaos.scheduler.scenario import STEPS, Scenario
from orrery.chaos.script import ScriptedFault
from orrery.kernel import MILLISECOND
from orrery.kernel.randomness import RandomStream

LENGTH = 44
_ODDS = {"a Pod comes": 14, "a Pod goes": 4, "a node is cordoned or uncordoned": 2}


def run(seed: int, members: int = 0, script: Sequence[ScriptedFault] | None = None) -> SeedOutcome:
    """Runs one seed, with its own script or the given one. ``members`` has no meaning here."""
    scenario = play(seed, drawn(seed) if script is None else script)
    facts = {"decisions": scenario.decided, "bindings": scenario.placed_count, "evictions": scenario.evicted}
    return SeedOutcome(seed, tuple(scenario.invariants.broken[:3]), scenario.done, facts)


def play(seed: int, script: Sequence[ScriptedFault]) -> Scenario:
    scenario = Scenario(seed, Invariants())
    scenario.play(script)
    return scenario


def drawn(seed: int) -> list[ScriptedFault]:
    """The steps and their times: bursts with pauses between."""
    chance = RandomStream(seed, "script")
    kinds = [kind for kind in STEPS for _ in range(_ODDS.get(kind, 1))]
    at_ns, script = 0, []
    for number in range(LENGTH):
        at_ns += chance.choice((0, 0, 1, 2, 5, 50, 1500)) * MILLISECOND + chance.below(MILLISECOND)
        script.append(ScriptedFault(at_ns, chance.choice(kinds), amount=float(number + 1)))
    return script


def shorten(outcome: SeedOutcome, members: int = 0) -> MinimalFailure:
    """The fewest steps that still violate the same invariant."""
    return minimal_failure(
        outcome, drawn(outcome.seed), lambda script: play(outcome.seed, script).invariants.broken
    )
