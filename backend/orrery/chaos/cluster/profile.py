"""The cluster profile: one seed is a cluster whose workloads people change during faults, and then a time without."""

from __future__ import annotations

from collections.abc import Sequence

from orrery.chaos.cluster.changes import RandomUsers
from orrery.chaos.cluster.convergence import missing
from orrery.chaos.cluster.random_faults import FAULTS_NS, KINDS, components, random_faults
from orrery.chaos.cluster.safety import SafetyChecker
from orrery.chaos.cluster.world import ClusterWorld
from orrery.chaos.etcd.random_faults import inputs
from orrery.chaos.outcome import BrokenInvariant, MinimalFailure, SeedOutcome, minimal_failure
from orrery.chaos.script import ScriptedFault
from orrery.kernel import SECOND

INSTALL_S = 300
PEACE_S = 1000  # the longest back-offs take five to ten minutes


def run(seed: int, members: int = 3, script: Sequence[ScriptedFault] | None = None) -> SeedOutcome:
    """One seed, with its own random faults, or with those of `script`. `members`: control planes."""
    world = ClusterWorld(seed, members)
    faults = random_faults(seed, components(world.cluster)) if script is None else script
    return observe(world, seed, faults, FAULTS_NS, PEACE_S)


def observe(
    world: ClusterWorld, seed: int, faults: Sequence[ScriptedFault], least_ns: int, peace_s: int
) -> SeedOutcome:
    """Install the workloads, change them during the faults, for at least ``least_ns``, and wait until all is well."""
    safety = SafetyChecker(world)

    def left() -> list[str]:
        return [] if safety.broken else missing(world)

    world.install()
    late = world.until(left, INSTALL_S)
    done: dict[str, int] = {}
    injected, begin_ns = done, world.kernel.now_ns
    if not late and not safety.broken:
        people = RandomUsers(world, seed)
        injected = world.play(inputs(faults, [host.name for host in world.cluster.hosts], KINDS), least_ns)
        people.working, done = False, people.done
        begin_ns = world.kernel.now_ns
        late = world.until(left, peace_s)
    broken = [BrokenInvariant("NoCrash", f"{name}: {error!r}") for name, error in world.kernel.faults.bugs]
    broken += safety.broken
    broken += [BrokenInvariant(*text.split(": ", 1)) for text in late]
    facts = {**done, "seconds to recover": (world.kernel.now_ns - begin_ns) // SECOND}
    return SeedOutcome(seed, tuple(broken), injected, facts)


def shorten(outcome: SeedOutcome, members: int = 3) -> MinimalFailure:
    """The fewest faults that still break the same invariant."""
    whole = random_faults(outcome.seed, components(ClusterWorld(outcome.seed, members).cluster))
    return minimal_failure(outcome, whole, lambda script: run(outcome.seed, members, script).broken, most_trials=30)
