"""Compares clusters of one to seven members: how many may fail, found by experiment.

For each size and each number of failures a new cluster is started, that many hosts lose power (the leader's first,
which is the worst case), and a client with all addresses tries for half a minute of virtual time.
"""

from __future__ import annotations

from collections.abc import Coroutine, Iterable
from dataclasses import dataclass
from typing import Any

from orrery.chaos.etcd.world import EtcdWorld
from orrery.etcd.client import Client
from orrery.etcd.errors import EtcdError
from orrery.etcd.experiments.group import SIZES
from orrery.kernel import MILLISECOND, SECOND, MessageSent, TraceEvent, sleep

PATIENCE_NS = 30 * SECOND
WRITES = 20


@dataclass(frozen=True, slots=True)
class Trial:
    """With `down` members failed: whether a write was acknowledged, a linearizable read answered, and a serializable
    one."""

    down: int
    writes: bool
    reads: bool
    reads_old: bool


@dataclass(frozen=True, slots=True)
class Size:
    """How many failures a cluster of this size tolerates, and what its writes cost without failures."""

    members: int
    trials: tuple[Trial, ...]
    write_ns: int  # the median of several consecutive writes
    messages_a_write: float  # between members, without heartbeats

    @property
    def tolerated(self) -> int:
        """How many members may fail while writes still succeed, as measured."""
        return max((trial.down for trial in self.trials if trial.writes), default=-1)


def compare(sizes: Iterable[int] = SIZES, *, seed: int = 1) -> list[Size]:
    return [measure(size, seed=seed) for size in sizes]


def measure(members: int, *, seed: int = 1) -> Size:
    trials = tuple(_trial(members, down, seed) for down in range(members))
    return Size(members, trials, *_cost(members, seed))


def _trial(members: int, down: int, seed: int) -> Trial:
    world = _running_world(members, seed)
    leader = world.leader()
    doomed = [leader, *(host for host in world.hosts if host != leader)][:down]
    for host in doomed:
        world.kernel.faults.apply("crash-host", host=host)
    client = world.client()
    written_ns, read_ns, old_ns = (_run(world, _tries(client, kind)) for kind in ("write", "read", "serializable"))
    return Trial(down, written_ns > 0, read_ns > 0, old_ns > 0)


async def _tries(client: Client, kind: str) -> bool:
    while True:
        try:
            if kind == "write":
                await client.put(b"k", b"v")
            else:
                await client.range(b"k", serializable=kind == "serializable")
        except EtcdError:
            await sleep(100 * MILLISECOND)
        else:
            return True


def _run(world: EtcdWorld, work: Coroutine[Any, Any, object]) -> int:
    """When the work was done, within the client's timeout; 0 if it was not."""
    task = world.process.spawn(work, name="trial")
    until_ns = world.kernel.now_ns + PATIENCE_NS
    while not task.done and world.kernel.now_ns < until_ns:
        world.kernel.run_for(10 * MILLISECOND)
    if not task.done:
        task.cancel()
        return 0
    return world.kernel.now_ns


def _running_world(members: int, seed: int) -> EtcdWorld:
    world = EtcdWorld(seed, members=members)
    world.run_until_elected()
    return world


def _cost(members: int, seed: int) -> tuple[int, float]:
    world = _running_world(members, seed)
    client = world.client(world.leader())
    took_ns: list[int] = []
    sent = 0

    def count(event: TraceEvent) -> None:
        nonlocal sent
        sent += isinstance(event, MessageSent) and event.protocol == "raft" and not event.kind.startswith("Heartbeat")

    async def writes() -> None:
        for number in range(WRITES):
            begun_ns = world.kernel.now_ns
            await client.put(b"k", b"%d" % number)
            took_ns.append(world.kernel.now_ns - begun_ns)

    stop = world.kernel.trace.subscribe(count)
    _run(world, writes())
    stop()
    return sorted(took_ns)[len(took_ns) // 2], sent / WRITES


def table(sizes: Iterable[Size]) -> list[str]:
    """The result as lines of text."""
    lines = ["members  majority  may be lost  lost: what still works          a write  messages"]
    for size in sizes:
        only_old = [trial.down for trial in size.trials if not trial.writes and trial.reads_old]
        works = f"{_span(0, size.tolerated)}: all"
        if only_old:
            works += f", {_span(only_old[0], only_old[-1])}: old reads"
        lines.append(
            f"{size.members:>7}  {size.members // 2 + 1:>8}  {size.tolerated:>11}  {works:<29}  "
            f"{size.write_ns / MILLISECOND:>4.1f} ms  {size.messages_a_write:>8.1f}"
        )
    return lines


def _span(first: int, last: int) -> str:
    return f"{first}-{last}" if first != last else f"{first}"
