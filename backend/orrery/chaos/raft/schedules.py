"""Schedules that each drive one interleaving, from a figure of the paper or from a known bug. None may break an
invariant."""

from __future__ import annotations

from orrery.chaos.outcome import BrokenInvariant
from orrery.chaos.raft.manual_group import ManualGroup
from orrery.chaos.raft.world import SECOND, RaftWorld
from orrery.raft.entries import RaftSnapshot
from orrery.raft.membership import ConfChange, ConfChangeSingle
from orrery.raft.messages import InstallSnapshot
from orrery.raft.timing import Limits

Findings = list[BrokenInvariant]


def figure_8() -> Findings:
    """The paper's figure 8: n1 leads term 2, n5 term 3, n1 again term 4, then n5 again and overwrites index 2."""
    group = ManualGroup(5, limits=Limits(max_message_bytes=0))
    # (a) n1 leads; its entry at index 2 reaches n2 alone
    group.elect("n1", ("n2", "n3"), quietly=True)
    group.deliver("n1", "n2")
    group.crash("n1")
    # (b) n5 is elected by n3 and n4 and has another entry at index 2, which reaches nobody
    group.elect("n5", ("n3", "n4"), quietly=True)
    group.crash("n5")
    # (c) n1 is elected again and goes on replicating: its old index 2 reaches n3, and is on a majority
    group.start("n1")
    group.elect("n1", ("n2", "n3"), quietly=True)
    for member in ("n2", "n3", "n3"):
        group.deliver("n1", member)
        group.deliver(member, "n1")
    assert [group.terms(name)[:2] for name in group.names] == [[1, 2], [1, 2], [1, 2], [1], [1, 3]]
    group.crash("n1")
    # (d) n5 is elected by n3 and n4 and overwrites index 2
    group.start("n5")
    group.elect("n5", ("n3", "n4"), quietly=True)
    group.settle(("n3", "n4", "n5"))
    return group.invariants.broken


def late_append() -> Findings:
    """An AppendEntries of an old leader arrives after one of its successor."""
    group = ManualGroup()
    group.elect("n1", ("n2", "n3"))
    group.propose("n1")
    late = group.drop("n1", "n3")
    group.elect("n2", ("n3",), quietly=True)
    group.deliver("n2", "n3")  # n3 holds n2's first entry ...
    group.deliver("n3", "n2")  # ... which commits it
    group.drop()
    for message in late:
        group.step(message)
    group.crash("n2")
    try:
        group.elect("n1", ("n3",))
    except AssertionError:
        group.elect("n3", ("n1",))
    return group.invariants.broken


def vote_and_restart() -> Findings:
    """n2 votes for n1, restarts, and gets a vote request from n3 for the same term."""
    group = ManualGroup()
    for candidate in ("n1", "n3"):
        group.wait(3 * SECOND)
        group.timeout(candidate)
        for _ in ("pre-vote", "vote"):
            group.deliver(candidate, "n2")
            group.deliver("n2", candidate)
        group.drop()
        group.crash("n2")
        group.start("n2")
    return group.invariants.broken


def isolated_member_returns() -> Findings:
    """A member that was cut off for ten seconds comes back: the leader continues to lead, in the same term."""
    world = _steady()
    leader = world.leader()
    before = _term(world, leader)
    alone = next(name for name in world.names if name != leader)
    _cut_off(world, alone)
    world.run(world.now_ns + 10 * SECOND)
    world.noise.heal()
    world.run(world.now_ns + 5 * SECOND)
    if (world.leader(), _term(world, world.leader())) != (leader, before):
        text = f"{leader} led term {before} until {alone} came back; now {world.leader()} leads"
        world.invariants.broke("Undisturbed", text)
    return world.invariants.broken


def cut_off_leader() -> Findings:
    """A leader that hears no majority steps down within two election timeouts."""
    world = _steady()
    leader = world.leader()
    _cut_off(world, leader)
    world.run(world.now_ns + 3 * SECOND)
    node = world.hosts[leader].node
    if node is not None and node.role.name == "leader":
        world.invariants.broke("StepsDown", f"{leader} still leads three seconds after it was cut off")
    return world.invariants.broken


def deposed_leader_keeps_lease() -> Findings:
    """A leader with lease reads is cut off; another one is elected and commits; the old one gets reads all the time."""
    return _deposed_leader_answers_reads(_steady(lease_reads=True))


def deposed_leader_answers_reads() -> Findings:
    """Like `deposed_leader_keeps_lease` without leases; tries seeds until a read comes before the old leader
    notices."""
    for seed in range(1, 40):
        found = _deposed_leader_answers_reads(_steady(seed))
        if found:
            return found
    return []


def _deposed_leader_answers_reads(world: RaftWorld) -> Findings:
    leader = world.leader()
    _cut_off(world, leader)
    for _ in range(120):
        world.run(world.now_ns + SECOND // 30)
        for name in world.names:
            if name != leader:
                world.propose(name)
        world.read(leader)
    return world.invariants.broken


def old_snapshot() -> Findings:
    """An old snapshot arrives at a member that has applied more meanwhile."""
    group = ManualGroup()
    group.elect("n1", ("n2", "n3"))
    image = b"two entries"
    group.images[image] = tuple(group.hosts["n1"].state)
    node = group.hosts["n1"].node
    assert node is not None
    snapshot = RaftSnapshot(group.hosts["n1"].applied, node.term, image, node.conf)
    for _ in range(3):
        group.propose("n1")
        group.settle()
    late = InstallSnapshot("n1", "n3", node.term, snapshot)
    # As if it had been truncated after the snapshot was started: the last entry is gone from the log.
    host = group.hosts["n3"]
    assert host.node is not None
    group.compact(host, host.node, host.state[-1])
    group.step(late)
    group.settle()
    group.propose("n1")
    group.settle()
    return group.invariants.broken


def two_changes() -> Findings:
    """A second membership change is requested during the first."""
    group = ManualGroup(3, spares=2)
    group.elect("n1", ("n2", "n3"))
    for spare in ("n4", "n5"):
        node = group.hosts["n1"].node
        assert node is not None
        node.propose_change(ConfChange((ConfChangeSingle("add-learner", spare),)), group.now_ns)
        group.after_input(group.hosts["n1"], node)
    group.settle()
    return group.invariants.broken


def commit_with_a_learner() -> Findings:
    """Of two voters and two learners one voter is silent: nothing may be committed."""
    group = ManualGroup(2, spares=2)
    group.elect("n1", ("n2",))
    for spare in ("n3", "n4"):
        node = group.hosts["n1"].node
        assert node is not None
        node.propose_change(ConfChange((ConfChangeSingle("add-learner", spare),)), group.now_ns)
        group.after_input(group.hosts["n1"], node)
        group.settle()
        for _ in range(3):
            group.timeout("n1")
            group.settle()
    group.propose("n1")
    group.settle(("n1", "n3", "n4"))
    return group.invariants.broken


def joint_commit() -> Findings:
    """n4 and n5 replace n2 and n3 through a joint configuration. During it, n1, n4 and n5, a majority of the new half,
    are alone."""
    group = _joint()
    group.propose("n1")
    group.settle(("n1", "n4", "n5"))
    return group.invariants.broken


def joint_election() -> Findings:
    """During a joint configuration n4 and n5 elect n4, while n2 and n3, which do not know of the change yet, elect
    n2."""
    group = _joint()
    for candidate, voter in (("n4", "n5"), ("n2", "n3")):
        try:
            group.elect(candidate, (voter,), quietly=True)
        except AssertionError:
            pass  # as expected
    return group.invariants.broken


def _joint() -> ManualGroup:
    group = ManualGroup(3, spares=2)
    group.elect("n1", ("n2", "n3"))
    node = group.hosts["n1"].node
    assert node is not None
    steps = (
        ConfChangeSingle("add-voter", "n4"),
        ConfChangeSingle("add-voter", "n5"),
        ConfChangeSingle("remove", "n2"),
        ConfChangeSingle("remove", "n3"),
    )
    node.propose_change(ConfChange(steps, "explicit"), group.now_ns)
    group.after_input(group.hosts["n1"], node)
    group.deliver("n1", "n2")  # n2 has it, which commits it; only n1 knows that it is committed
    group.deliver("n2", "n1")
    group.settle(("n1", "n4", "n5"))
    for _ in range(4):
        group.timeout("n1")
        group.settle(("n1", "n4", "n5"))
    return group


def chunks_of_two_snapshots() -> Findings:
    """Chunks of an old snapshot and of a new one arrive mixed."""
    group = ManualGroup()
    group.elect("n1", ("n2", "n3"))
    images = (b"a snapshot of some length", b"A SNAPSHOT OF SOME LENGTH")
    node = group.hosts["n1"].node
    assert node is not None
    for number, image in enumerate(images):
        group.images[image] = tuple(group.hosts["n1"].state)
        head = RaftSnapshot(50 + number, node.term, None, node.conf)
        offset = 13 * number
        group.step(InstallSnapshot("n1", "n3", node.term, head, offset, image[offset : offset + 13], len(image)))
    return group.invariants.broken


def _steady(seed: int = 1, **options: object) -> RaftWorld:
    """Three members, a leader, and continuous new entries."""
    world = RaftWorld(seed, proposals_s=4.0, **options)  # type: ignore[arg-type]
    world.run(5 * SECOND)
    assert world.leader(), "no leader after five quiet seconds"
    return world


def _cut_off(world: RaftWorld, name: str) -> None:
    for other in world.names:
        if other != name:
            world.noise.cut[name, other] = world.noise.cut[other, name] = 1


def _term(world: RaftWorld, name: str) -> int:
    node = world.hosts[name].node if name else None
    return node.term if node is not None else 0

