"""Faults of members, their disks, their clocks and the network.

A fault is one function and one line of FAULTS; it returns whether it had an effect.

    crash               power fails; `amount` of a write in progress (0 to 1) reaches the disk
    crash-in-write      the same during the next write
    crash-after-write   ... once the next write is durable, before anything that waits for it is sent
    crash-before-apply  ... with the next entries committed, before they are applied
    crash-at-change     ... with a change of the membership committed, before it takes effect
    crash-at-snapshot   ... when the next chunk of a snapshot arrives
    crash-in-snapshot   ... while a received snapshot is written
    pause               the process is stopped; messages wait
    cut, cut-one-way    no messages pass between `members` and the others (one-way: from `members`)
    loss, lossy-member  each message is lost with probability `amount` (lossy-member: those that one member sends)
    doubling            each message arrives twice with probability `amount`
    reordering          each message is delayed by up to a second with probability `amount`
    slow-disk           each sync takes `amount` milliseconds longer
    clock               the clock runs at `amount` times its speed
    transfer            request that `members` lead
    change              request that `members` are added, removed or replaced
    snapshot            a member saves its state and shortens its log as far as possible
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING

from orrery.chaos.script import ScriptedFault
from orrery.raft.membership import ConfChange, ConfChangeSingle

if TYPE_CHECKING:
    from orrery.chaos.raft.world import RaftWorld

SECOND = 1_000_000_000
LATE_NS = SECOND
MIN_VOTERS = 2  # a single voter elects itself before anything is durable, which is a special case
TRAPS = ("in-write", "after-write", "before-apply", "at-change", "at-snapshot", "in-snapshot")
TRAP_OPEN_NS = 5 * SECOND


def crash(world: RaftWorld, fault: ScriptedFault) -> bool:
    (name,) = fault.members
    if world.hosts[name].node is None:
        return False
    world.crash(name, fault.amount)
    world.at(world.now_ns + fault.for_ns, world.start, name)
    return True


def trap(place: str) -> Callable[[RaftWorld, ScriptedFault], bool]:
    """It is counted when it takes effect, not when it is set."""

    def set_trap(world: RaftWorld, fault: ScriptedFault) -> bool:
        host = world.hosts[fault.members[0]]
        host.trap, host.trap_torn, host.trap_for_ns = place, fault.amount, fault.for_ns
        host.trap_until_ns = world.now_ns + TRAP_OPEN_NS
        return False

    return set_trap


def pause(world: RaftWorld, fault: ScriptedFault) -> bool:
    (name,) = fault.members
    host = world.hosts[name]
    if host.node is None or host.paused:
        return False
    world.pause(name)
    world.at(world.now_ns + fault.for_ns, world.resume, name)
    return True


def _cut(world: RaftWorld, fault: ScriptedFault, *, back: bool) -> bool:
    links = [
        link
        for a in fault.members
        for b in world.names
        if b not in fault.members
        for link in ([(a, b), (b, a)] if back else [(a, b)])
    ]
    for link in links:
        world.noise.cut[link] = world.noise.cut.get(link, 0) + 1

    def repair(_: object) -> None:
        for link in links:
            left = world.noise.cut.get(link, 0) - 1
            if left > 0:
                world.noise.cut[link] = left
            else:
                world.noise.cut.pop(link, None)

    world.at(world.now_ns + fault.for_ns, repair)
    return True


def cut(world: RaftWorld, fault: ScriptedFault) -> bool:
    return _cut(world, fault, back=True)


def cut_one_way(world: RaftWorld, fault: ScriptedFault) -> bool:
    return _cut(world, fault, back=False)


def _noise[T](world: RaftWorld, fault: ScriptedFault, rules: list[T], rule: T) -> bool:
    rules.append(rule)
    world.noise.changed()

    def repair(_: object) -> None:
        if rule in rules:  # else all faults have been ended meanwhile
            rules.remove(rule)
        world.noise.changed()

    world.at(world.now_ns + fault.for_ns, repair)
    return True


def loss(world: RaftWorld, fault: ScriptedFault) -> bool:
    return _noise(world, fault, world.noise.loss, (fault.amount, fault.members))


def doubling(world: RaftWorld, fault: ScriptedFault) -> bool:
    return _noise(world, fault, world.noise.duplicate, fault.amount)


def reordering(world: RaftWorld, fault: ScriptedFault) -> bool:
    return _noise(world, fault, world.noise.late, (fault.amount, LATE_NS))


def slow_disk(world: RaftWorld, fault: ScriptedFault) -> bool:
    host = world.hosts[fault.members[0]]
    host.slow_ns = int(fault.amount) * 1_000_000

    def repair(_: object) -> None:
        host.slow_ns = 0

    world.at(world.now_ns + fault.for_ns, repair)
    return True


def clock(world: RaftWorld, fault: ScriptedFault) -> bool:
    host = world.hosts[fault.members[0]]
    host.run_clock(int(fault.amount * 1000), world.now_ns)
    _rearm(world, fault.members[0])

    def repair(_: object) -> None:
        host.run_clock(1000, world.now_ns)
        _rearm(world, fault.members[0])

    world.at(world.now_ns + fault.for_ns, repair)
    return True


def _rearm(world: RaftWorld, name: str) -> None:
    host = world.hosts[name]
    host.armed_ns = 1 << 62
    if host.node is not None and not host.paused:
        world.after_input(host, host.node)


def transfer(world: RaftWorld, fault: ScriptedFault) -> bool:
    leader = world.leader()
    host = world.hosts.get(leader)
    if host is None or host.node is None or host.paused:
        return False
    begun = host.node.transfer(fault.members[0], host.local_ns(world.now_ns))
    world.after_input(host, host.node)
    return begun


def change(world: RaftWorld, fault: ScriptedFault) -> bool:
    """The request depends on the member's present role: a new member becomes a learner, a learner a voter, and a voter
    leaves. With a second member, one replaces the other through a joint configuration."""
    host = world.hosts.get(world.leader())
    group = world.invariants.group
    if host is None or host.node is None or host.paused:
        return False
    name = fault.members[0]
    if name not in group.members:
        steps: tuple[ConfChangeSingle, ...] = (
            ConfChangeSingle("add-learner" if fault.amount < 0.7 else "add-voter", name),
        )
    elif name in group.learners:
        steps = (ConfChangeSingle("add-voter", name),)
    elif len(group.voters) > MIN_VOTERS:
        steps = (ConfChangeSingle("remove" if fault.amount < 0.7 else "add-learner", name),)
    else:
        return False
    other = fault.members[1] if len(fault.members) > 1 else ""
    if other and other != name:
        steps += (ConfChangeSingle("remove" if other in group.voters else "add-voter", other),)
    if sum(step.kind == "add-voter" for step in steps) - sum(step.kind != "add-voter" for step in steps) < (
        MIN_VOTERS - len(group.voters)
    ):
        return False
    taken = host.node.propose_change(ConfChange(steps), host.local_ns(world.now_ns))
    world.after_input(host, host.node)
    return taken


def snapshot(world: RaftWorld, fault: ScriptedFault) -> bool:
    host = world.hosts[fault.members[0]]
    if host.node is None or not host.state:
        return False
    last = host.state[-1]
    before = host.disk.snapshot.index if host.disk.snapshot else 0
    if last.index <= before or host.disk.last_index < last.index:
        return False
    world.compact(host, host.node, last)
    return True


FAULTS: dict[str, Callable[[RaftWorld, ScriptedFault], bool]] = {
    "crash": crash,
    **{f"crash-{place}": trap(place) for place in TRAPS},
    "pause": pause,
    "cut": cut,
    "cut-one-way": cut_one_way,
    "loss": loss,
    "lossy-member": loss,
    "doubling": doubling,
    "reordering": reordering,
    "slow-disk": slow_disk,
    "clock": clock,
    "transfer": transfer,
    "change": change,
    "snapshot": snapshot,
}
