"""A seed determines the conditions of a run and the list of its faults.

Each seed chooses which kinds of faults occur, how often, how long, and the members' timeouts. A mixture of all faults
would hide as much as it finds, because members that are down break nothing.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from orrery.chaos.raft.faults import FAULTS
from orrery.chaos.raft.world import LIMITS
from orrery.chaos.script import ScriptedFault
from orrery.kernel import RandomStream
from orrery.raft.timing import Limits, RaftTiming

MILLISECOND = 1_000_000
SECOND = 1_000_000_000
FAULTS_NS = 24 * SECOND  # of the 30 virtual seconds of a seed
WHOLE_NS = 30 * SECOND
SPARES = 2  # hosts that can join the group


@dataclass(frozen=True, slots=True)
class RunConditions:
    """Everything that determines a run of the Raft profile, besides its seed."""

    members: int
    spares: int
    lease_reads: bool
    timing: RaftTiming
    script: tuple[ScriptedFault, ...]
    compact_after: int
    proposals_s: float
    reads_s: float
    limits: Limits
    short_appends: float  # the probability that an AppendEntries that overlaps the log loses its last entries


def random_conditions(seed: int, members: int = 3) -> RunConditions:
    random = RandomStream(seed, "storm")  # another name would change the faults of every seed
    rough = random.chance(0.5)
    election_ns = random.choice((300, 400, 600) if rough else (1000,)) * MILLISECOND
    kinds = [kind for kind in FAULTS if random.chance(0.6)] or list(FAULTS)
    spares = SPARES if "change" in kinds and members > 1 else 0
    # A lease is only safe while clocks run at the same speed.
    lease_reads = "clock" not in kinds and random.chance(0.5)
    names = [f"n{number + 1}" for number in range(members + spares)]
    between_ns = random.choice((400, 700, 1200) if rough else (1200, 2500)) * MILLISECOND
    down_ms = random.choice((300, 800, 3000))
    script: list[ScriptedFault] = []
    at_ns = random.below(between_ns)
    while at_ns < FAULTS_NS:
        script.append(_fault(random, at_ns, random.choice(kinds), names, down_ms))
        at_ns += 1 + random.below(2 * between_ns)
    return RunConditions(
        members, spares, lease_reads, RaftTiming(election_ns=election_ns), tuple(script), random.choice((0, 6, 20)),
        random.choice((4.0, 8.0)), 2.0,
        replace(LIMITS, max_message_bytes=random.choice((1, 3, 1000)), max_inflight=random.choice((2, 512))),
        random.choice((0.3, 0.7)),
    )


def _fault(random: RandomStream, at_ns: int, kind: str, names: Sequence[str], down_ms: int) -> ScriptedFault:
    members: tuple[str, ...] = (random.choice(names),)
    for_ns = random.between(20, down_ms) * MILLISECOND
    amount = 0.0
    if kind.startswith("crash"):
        amount = random.choice((0.0, 0.5, 1.0))
    elif kind in ("cut", "cut-one-way"):
        side = 1 + random.below(len(names) - 1) if len(names) > 1 else 1
        first = random.below(len(names))
        members = tuple(sorted(names[(first + step) % len(names)] for step in range(side)))
    elif kind in AMOUNTS:
        members = members if kind in ONE_MEMBER else ()
        for_ns *= 3
        amount = AMOUNTS[kind](random)
    elif kind in ("transfer", "snapshot"):
        for_ns = 0
    elif kind == "change":
        for_ns, amount = 0, random.below(10) / 10
        if random.chance(0.3):
            members += (random.choice(names),)
    return ScriptedFault(at_ns, kind, members, for_ns, amount)


ONE_MEMBER = ("lossy-member", "slow-disk", "clock")
AMOUNTS: dict[str, Callable[[RandomStream], float]] = {
    "loss": lambda random: random.choice((0.05, 0.2, 0.4)),
    "lossy-member": lambda random: random.choice((0.3, 0.7)),
    "doubling": lambda random: random.choice((0.1, 0.3)),
    "reordering": lambda random: random.choice((0.05, 0.2)),
    "slow-disk": lambda random: random.choice((20, 80, 200)),
    "clock": lambda random: random.choice((0.5, 0.8, 1.25, 2.0)),
}
