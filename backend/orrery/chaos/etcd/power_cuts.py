"""Schedules with a power cut at the worst instant: between a write and its sync, or while a snapshot is saved.
Afterwards every acknowledged write must exist, and every member must start."""

from __future__ import annotations

from collections.abc import Callable

from orrery.chaos.etcd.world import EtcdWorld
from orrery.chaos.outcome import BrokenInvariant
from orrery.chaos.script import ScriptedFault
from orrery.etcd.errors import EtcdError
from orrery.etcd.events import RaftSnapshotInstalled
from orrery.kernel import MICROSECOND, MILLISECOND, SECOND, LogLine, TraceEvent, sleep

SLOW_NS = 300 * MILLISECOND
STEP_NS = 900 * MICROSECOND  # a sync takes one to two milliseconds
STEPS = 10  # so many steps before a snapshot is saved, saving has hardly begun
MAX_WRITES = 300


def when_acknowledged() -> list[BrokenInvariant]:
    """All hosts lose power just when a write is acknowledged; a member with a slow disk and one that was cut off come
    back. First the leader's disk is slow, then a follower's."""
    found: list[BrokenInvariant] = []
    for number in (0, 1):
        world, leader, followers = _running_world()
        slow, away = (leader, *followers)[number], followers[1]
        world.kernel.faults.apply("partition", groups=[[away], [leader, followers[0]]])
        world.kernel.faults.apply("slow-disk", host=slow, extra_ns=SLOW_NS)
        _write(world, leader)
        found += _after_power_cut(world, slow, away)
    return found


def when_acknowledged_after_a_kill() -> list[BrokenInvariant]:
    """Followers are killed while a new write is synced, restart, and acknowledge it. Then all hosts lose power, and
    only these followers come back."""
    world, leader, followers = _running_world()
    for host in followers:
        world.kernel.faults.apply("slow-disk", host=host, extra_ns=SLOW_NS)

    def kill() -> None:
        for host in followers:
            world.kernel.faults.apply("restart-process", component=f"{host}/etcd")

    _write(world, leader, meanwhile=kill)
    return _after_power_cut(world, *followers)


def while_a_snapshot_is_saved() -> list[BrokenInvariant]:
    """A member's host loses power at several instants while it saves its state and shortens its log."""
    return _at_each_instant_before(
        lambda event: isinstance(event, LogLine) and event.text.startswith("saved snapshot"), ()
    )


def while_a_leaders_snapshot_is_saved() -> list[BrokenInvariant]:
    """Power cuts while a member that was away for long saves the leader's snapshot."""
    away = ScriptedFault(6 * SECOND, "partition", ("cp-3",), 8 * SECOND)
    return _at_each_instant_before(lambda event: isinstance(event, RaftSnapshotInstalled), (away,))


# ------------------------------------------------------------------------------------------------ one write


def _running_world() -> tuple[EtcdWorld, str, list[str]]:
    world = EtcdWorld(3)
    world.kernel.run_until(5 * SECOND)
    leader = world.leader()
    return world, leader, [host for host in world.hosts if host != leader]


def _write(world: EtcdWorld, host: str, *, meanwhile: Callable[[], object] = lambda: None) -> None:
    """Write until it is acknowledged; `meanwhile` is called while disks sync."""

    async def write() -> None:
        await world.client(host).put(b"k", b"kept")

    task = world.process.spawn(write(), name="write")
    world.kernel.run_for(20 * MILLISECOND)
    meanwhile()
    while not task.done:
        world.kernel.run_for(MILLISECOND)


def _after_power_cut(world: EtcdWorld, *back: str) -> list[BrokenInvariant]:
    """All hosts lose power, and these come back: does the write exist?"""
    for host in world.hosts:
        world.kernel.faults.apply("crash-host", host=host)
    world.kernel.faults.apply("heal-links")
    for host in back:
        world.kernel.faults.apply("heal-disk", host=host)
        world.kernel.faults.apply("restart-host", host=host)
    values: list[bytes] = []

    async def read() -> None:
        found = await world.client(*back, timeout_ns=20 * SECOND).range(b"k")
        values.extend(kv.value for kv in found.kvs)

    world.kernel.run_for(5 * SECOND)
    world.process.spawn(read(), name="read")
    world.kernel.run_for(10 * SECOND)
    lost = (
        []
        if values == [b"kept"]
        else [BrokenInvariant("Durability", f"{' and '.join(back)} lost an acknowledged write")]
    )
    return [*lost, *world.promises.broken, *world.bugs()]


# ------------------------------------------------------------------------------------------------ snapshots


def _at_each_instant_before(
    saved: Callable[[TraceEvent], bool], script: tuple[ScriptedFault, ...]
) -> list[BrokenInvariant]:
    """Run it once to learn when and where a snapshot is saved; then repeat it, each time cutting that host's power a
    little earlier."""
    seen: list[TraceEvent] = []
    world = _writing()
    world.kernel.trace.subscribe(lambda event: seen.append(event) if not seen and saved(event) else None)
    world.play(list(script), 16 * SECOND)
    assert seen, "no snapshot was saved"
    host, saved_ns = seen[0].source.partition("/")[0], seen[0].time_ns
    for step in range(1, STEPS):
        world = _writing()
        world.play(list(script), saved_ns - step * STEP_NS)
        world.kernel.faults.apply("crash-host", host=host)
        world.kernel.run_for(SECOND)
        world.kernel.faults.apply("heal-all")
        world.kernel.run_for(5 * SECOND)
        found = [*world.promises.broken, *world.not_recovered(), *world.disagreement(), *world.bugs()]
        if found:
            return found
    return []


def _writing() -> EtcdWorld:
    """A cluster with enough writes for snapshots."""
    world = EtcdWorld(3)

    async def write() -> None:
        client = world.client()
        for number in range(MAX_WRITES):
            await sleep(30 * MILLISECOND)
            try:
                await client.put(b"k", b"%d" % number)
            except EtcdError:
                continue

    world.process.spawn(write(), name="writer")
    return world
