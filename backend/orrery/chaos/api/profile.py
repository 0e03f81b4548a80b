"""The API profile: one seed is eight virtual seconds of clients and servers with faults, and then a time without."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.chaos.api.clients import ApiClients
from orrery.chaos.api.permissions import change_policies, check_permissions
from orrery.chaos.api.world import KINDS, ApiWorld
from orrery.chaos.etcd.random_faults import random_faults
from orrery.chaos.outcome import BrokenInvariant, MinimalFailure, SeedOutcome, minimal_failure
from orrery.chaos.script import ScriptedFault
from orrery.kernel import SECOND, RandomStream

FAULTS_NS = 8 * SECOND
PEACE_NS = 45 * SECOND  # a client notices a dead connection, and waits before it tries again
POLICY_CHANGES = 40


def run(seed: int, members: int = 3, script: Sequence[ScriptedFault] | None = None) -> SeedOutcome:
    """One seed, with its own random faults, or with those of `script`."""
    world = ApiWorld(seed, members)
    clients = ApiClients(world, seed)
    changes = change_policies(world, RandomStream(seed, "policies"), POLICY_CHANGES)
    world.process.spawn(changes, name="policies")
    world.play(random_faults(seed, world.hosts, KINDS) if script is None else script, FAULTS_NS)
    clients.writing = False
    world.kernel.faults.apply("heal-all")
    world.kernel.run_for(PEACE_NS)
    broken = [BrokenInvariant("NoCrash", f"{name}: {error!r}") for name, error in world.kernel.faults.bugs]
    broken += clients.check()
    wrong, allowed = world.kernel.run(world.process.spawn(check_permissions(world), name="check").join())
    facts = {
        "writes": len(clients.writes), "deletions": len(clients.deleted),
        "allowed requests": allowed, "watch events": sum(len(follower.versions) for follower in clients.followers),
    }
    return SeedOutcome(seed, (*broken, *wrong), world.injected, facts)


def shorten(outcome: SeedOutcome, members: int = 3) -> MinimalFailure:
    """The fewest faults that still break the same invariant."""
    whole = random_faults(outcome.seed, tuple(f"cp-{number + 1}" for number in range(members)), KINDS)
    return minimal_failure(outcome, whole, lambda script: run(outcome.seed, members, script).broken, most_trials=30)
