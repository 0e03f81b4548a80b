"""The etcd profile: one seed is 22 virtual seconds of real members and clients with faults, and then a time without."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.chaos.etcd.checks import check_lease, check_operations, check_read, check_watch
from orrery.chaos.etcd.random_faults import FAULTS_NS, random_faults
from orrery.chaos.etcd.world import EtcdWorld
from orrery.chaos.outcome import BrokenInvariant, MinimalFailure, SeedOutcome, minimal_failure
from orrery.chaos.script import ScriptedFault
from orrery.kernel import SECOND

PEACE_NS = 12 * SECOND
GRACE_NS = 10 * SECOND  # after a lease expired: an election, the new leader's extension, the revocation
LONG_NS = 40 * SECOND  # the latest time at which running members must agree


def run(seed: int, members: int = 3, script: Sequence[ScriptedFault] | None = None) -> SeedOutcome:
    """One seed, with its own random faults, or with those of `script`."""
    world = EtcdWorld(seed, members=members)
    faults = random_faults(seed, world.hosts) if script is None else list(script)
    world.clients.begin()
    world.play(faults, FAULTS_NS)
    world.clients.stop()
    world.kernel.faults.apply("heal-all")
    world.clients.end()
    world.clients.watch()  # each watch resumes after its last response
    ends_ns = world.kernel.now_ns + PEACE_NS
    world.kernel.run_until(ends_ns)
    while world.disagreement() and world.kernel.now_ns < ends_ns + LONG_NS:
        world.kernel.run_for(SECOND)
    return SeedOutcome(seed, *_judged(world))


def _judged(world: EtcdWorld) -> tuple[tuple[BrokenInvariant, ...], dict[str, int], dict[str, int], int]:
    clients, history, now_ns = world.clients, world.history, world.kernel.now_ns
    broken, unknown = check_operations(clients.operations)
    broken = [*history.broken, *world.promises.broken, *clients.broken, *broken, *world.bugs(), *world.not_recovered()]
    broken += world.disagreement()
    newest = max((member.machine.store.revision for member in world.alive()), default=0)
    for watching in clients.watchings:
        broken += check_watch(watching, history.revisions, newest)
    for read in clients.reads:
        broken += check_read(read, history.revisions)
    for lease in clients.leases:
        lease.gone_ns = world.deleted_ns.get(lease.key, 0)
        broken += check_lease(lease, now_ns, GRACE_NS)
    answered = sum(op.is_certain for op in clients.operations)
    facts = {
        "operations": len(clients.operations), "answered": answered, "revisions": newest, "leases": len(clients.leases),
        "elections": max((member.raft.term for member in world.alive()), default=1) - 1,  # the first term is 1
    }
    return tuple(broken), world.injected, facts, unknown


def shorten(outcome: SeedOutcome, members: int = 3) -> MinimalFailure:
    """The fewest faults that still break the same invariant."""
    whole = random_faults(outcome.seed, tuple(f"cp-{number + 1}" for number in range(members)))
    return minimal_failure(outcome, whole, lambda script: run(outcome.seed, members, script).broken, most_trials=60)
