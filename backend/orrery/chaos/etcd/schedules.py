"""Schedules for etcd's members, for bugs that random faults rarely show."""

from __future__ import annotations

from orrery.chaos.etcd.checks import WatchRecord, check_watch
from orrery.chaos.etcd.world import EtcdWorld
from orrery.chaos.outcome import BrokenInvariant
from orrery.etcd.errors import EtcdError
from orrery.etcd.experiments.group import SNAPSHOT_ENTRIES
from orrery.kernel import SECOND, sleep


def watch_across_a_snapshot() -> list[BrokenInvariant]:
    """A watch at a member that was cut off for so long that it gets a snapshot."""
    world = EtcdWorld(3)
    world.kernel.run_until(5 * SECOND)
    leader = world.leader()
    lonely = next(host for host in world.hosts if host != leader)
    watching = WatchRecord(f"watch at {lonely}", "")

    async def watch() -> None:
        stream = await world.client(lonely).watch(b"\0", b"\0", start_revision=2, require_leader=False)
        while True:
            events = (await stream.next()).events
            watching.responses.append(tuple(
                (event.kv.mod_revision, (event.kv.key.decode(), event.kv.value.decode())) for event in events
            ))

    async def write(count: int) -> None:
        client = world.client(leader)
        for number in range(count):
            try:
                await client.put(b"k", b"%d" % number)
            except EtcdError:
                await sleep(SECOND)

    world.process.spawn(watch(), name="watch")
    world.process.spawn(write(1), name="write")
    world.kernel.run_for(SECOND)
    others = [host for host in world.hosts if host != lonely]
    world.kernel.faults.apply("partition", groups=[[lonely], others])
    world.process.spawn(write(2 * SNAPSHOT_ENTRIES), name="write")
    world.kernel.run_for(8 * SECOND)
    world.kernel.faults.apply("heal-links")
    world.kernel.run_for(4 * SECOND)
    world.process.spawn(write(1), name="write")
    world.kernel.run_for(2 * SECOND)
    return [*world.history.broken, *check_watch(watching, world.history.revisions, max(world.history.revisions))]
