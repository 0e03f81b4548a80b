"""The Raft profile: one seed is 30 virtual seconds of a group, the last six of them without faults."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.chaos.outcome import MinimalFailure, SeedOutcome, minimal_failure
from orrery.chaos.raft.random_faults import FAULTS_NS, WHOLE_NS, RunConditions, random_conditions
from orrery.chaos.raft.world import SECOND, RaftWorld
from orrery.chaos.script import ScriptedFault

PATIENCE_NS = 30 * SECOND  # the time to agree, if six seconds without faults were too short


def run(seed: int, members: int = 3, script: Sequence[ScriptedFault] | None = None) -> SeedOutcome:
    """One seed, with its own random faults, or with those of `script`."""
    return outcome_of(seed, play(seed, random_conditions(seed, members), script))


def play(seed: int, conditions: RunConditions, script: Sequence[ScriptedFault] | None = None) -> RaftWorld:
    world = RaftWorld(
        seed, members=conditions.members, spares=conditions.spares, lease_reads=conditions.lease_reads,
        timing=conditions.timing,
        script=conditions.script if script is None else script, compact_after=conditions.compact_after,
        proposals_s=conditions.proposals_s, reads_s=conditions.reads_s, limits=conditions.limits,
        short_appends=conditions.short_appends,
    )
    world.run(FAULTS_NS)
    if not world.invariants.own:
        world.make_peace()
        world.stop_clients()
        world.run(WHOLE_NS)
        while not world.agreed() and world.now_ns < WHOLE_NS + PATIENCE_NS and not world.invariants.own:
            world.run(world.now_ns + SECOND)
        if not world.agreed():
            world.invariants.broke("Convergence", f"no agreement {PATIENCE_NS // SECOND} s after the last fault")
    return world


def outcome_of(seed: int, world: RaftWorld) -> SeedOutcome:
    facts = {
        "elections": world.elections, "entries committed": world.committed, "reads": world.reads_done,
        "snapshots installed": world.snapshots,
    }
    return SeedOutcome(seed, tuple(world.invariants.broken), world.injected, facts)


def shorten(outcome: SeedOutcome, members: int = 3) -> MinimalFailure:
    """The fewest faults that still break the same invariant."""
    conditions = random_conditions(outcome.seed, members)
    return minimal_failure(
        outcome, conditions.script, lambda script: play(outcome.seed, conditions, script).invariants.broken
    )
