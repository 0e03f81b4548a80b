"""Turns a failure that `orrery chaos` found into a run that the page can show.

The test has only Raft, or only etcd members and clients; the page shows a whole cluster. So the messages differ, but
the same faults happen at the same times to the same number of members, while a client writes and reads the same keys.

faults    translates the faults of the tests into those of a cluster
player    applies them to a cluster
checks    checks whether something is wrong there too
"""

from dataclasses import dataclass, replace

from orrery.chaos.etcd import random_faults as etcd_faults
from orrery.chaos.etcd.random_faults import inputs
from orrery.chaos.outcome import BrokenInvariant, MinimalFailure
from orrery.chaos.raft import random_faults as raft_faults
from orrery.chaos.replay.checks import FailureChecker
from orrery.chaos.replay.faults import cluster_steps
from orrery.chaos.replay.player import FaultPlayer
from orrery.chaos.script import ScriptedFault
from orrery.cluster import ClusterConfig, default_config
from orrery.cluster.config import control_plane_hosts
from orrery.cluster.etcd_flags import EtcdFlags
from orrery.etcd.experiments.group import SNAPSHOT_ENTRIES
from orrery.run.documents import RunDocument, document_of
from orrery.run.simulation import Simulation

SEEDS = 2  # clusters to try, first with the reduced set of faults, then with all


@dataclass(frozen=True, slots=True)
class FailureReplay:
    """The run, its number of faults, sentences about what differs from the test, and the violations in it."""

    document: RunDocument
    faults: int
    notes: tuple[str, ...]
    broken: tuple[BrokenInvariant, ...]


def cluster_for(members: int, flags: EtcdFlags | None = None) -> ClusterConfig:
    """A cluster with this number of etcd members, on control planes with the names that the tests use."""
    flags = replace(flags or EtcdFlags(), snapshot_entries=SNAPSHOT_ENTRIES)
    hosts = control_plane_hosts(members)
    return replace(default_config(), name="random-faults", control_planes=hosts, etcd_flags=flags)


def replay_failure(
    failure: MinimalFailure, members: int = 3, profile: str = "etcd", *, seeds: int = SEEDS
) -> FailureReplay:
    """Plays a failure of the profile "raft" or "etcd" on clusters with several seeds until something is violated: first
    its reduced set of faults, then all. If nothing is, returns the first run."""
    first: FailureReplay | None = None
    for script in (failure.script, _all_faults(failure.seed, members, profile)):
        for seed in range(failure.seed, failure.seed + seeds):
            played = _play(replace(failure, script=script), members, profile, seed)
            if played.broken:
                return played
            first = first or played
    assert first is not None
    return first


def _all_faults(seed: int, members: int, profile: str) -> tuple[ScriptedFault, ...]:
    if profile == "raft":
        return raft_faults.random_conditions(seed, members).script
    return tuple(etcd_faults.random_faults(seed, _hosts(members)))


def _hosts(members: int) -> tuple[str, ...]:
    return tuple(host.name for host in control_plane_hosts(members))


def _play(failure: MinimalFailure, members: int, profile: str, seed: int) -> FailureReplay:
    flags = EtcdFlags()
    notes: tuple[str, ...] = ()
    if profile == "raft":
        conditions = raft_faults.random_conditions(failure.seed, members)
        flags = replace(flags, election_ns=conditions.timing.election_ns, lease_reads=conditions.lease_reads)
        steps, notes = cluster_steps(failure.script, _hosts(members))
    else:
        steps = inputs(list(failure.script), _hosts(members))
    simulation = Simulation(seed, cluster_for(members, flags))
    checker = FailureChecker(simulation)
    FaultPlayer(simulation, checker, steps).run()
    claims = ", ".join(dict.fromkeys(broken.invariant for broken in failure.broken))
    document = document_of(simulation.kernel, simulation.config, f"random faults, seed {failure.seed}: {claims}")
    return FailureReplay(document, len(failure.script), notes, tuple(checker.verdict()))
