"""A failure found by `orrery chaos` becomes a run that the page can play, with the same faults at the same times."""

from __future__ import annotations

import pytest

from orrery.chaos.outcome import BrokenInvariant, MinimalFailure
from orrery.chaos.raft.faults import FAULTS
from orrery.chaos.replay import cluster_for, replay_failure
from orrery.chaos.replay.checks import FailureChecker
from orrery.chaos.replay.faults import cluster_steps
from orrery.chaos.replay.player import FaultPlayer
from orrery.chaos.script import ScriptedFault
from orrery.etcd.events import EtcdMembershipChanged
from orrery.run.documents import MAX_LINK, RunDocument, document_of, read_run, to_code
from orrery.run.simulation import Simulation
from orrery.runner.process.live_run import LiveRun

SECOND = 1_000_000_000
FAILURE = MinimalFailure(
    11,
    (BrokenInvariant("Linearizable", "what 9 operations saw of a fits no register"),),
    (
        ScriptedFault(4 * SECOND, "crash", ("cp-2", "cp-3"), 2 * SECOND),
        ScriptedFault(5 * SECOND, "hang", ("cp-1", "cp-2"), SECOND),
    ),
    9,
)


def opens(document: RunDocument) -> bool:
    """Whether a run opened from the document has the same digest."""
    live_run = LiveRun(document.seed, document.cluster(), epoch_s=document.epoch_s)
    for _ in live_run.replay(document.taken(), document.until_ns, document.until_steps, sending=False):
        pass
    return live_run.kernel.trace.digest() == document.digest


def faults_of(document: RunDocument) -> list[str]:
    return [item.payload["name"] for item in document.inputs if item.kind == "fault"]


@pytest.mark.integration
def test_a_replayed_failure_has_the_same_digest_when_it_is_opened() -> None:
    run = replay_failure(FAILURE, seeds=1)
    code = to_code(run.document)
    assert len(code) < MAX_LINK
    opened = read_run(code)
    assert opened.name == "random faults, seed 11: Linearizable"
    assert faults_of(opened) == ["crash-process", "hang-process", "restart-process", "resume-process", "heal-all"]
    assert sum(item.kind == "etcd-call" for item in opened.inputs) > 40
    assert run.broken == ()
    assert opens(opened)


@pytest.mark.integration
def test_the_searchs_faults_become_cluster_faults_and_differences_are_noted() -> None:
    """A crash during a write becomes a power failure while written data is not yet synced."""
    script = (
        ScriptedFault(2 * SECOND, "pause", ("n1",), SECOND),
        ScriptedFault(4 * SECOND, "crash-in-write", ("n2",), SECOND, 0.5),
        ScriptedFault(8 * SECOND, "cut-one-way", ("n3",), SECOND),
        ScriptedFault(10 * SECOND, "doubling", (), SECOND, 0.3),
        ScriptedFault(12 * SECOND, "change", ("n4",)),
        ScriptedFault(15 * SECOND, "change", ("n4",)),
    )
    simulation = Simulation(5, cluster_for(3))
    steps, notes = cluster_steps(script, ("cp-1", "cp-2", "cp-3"))
    joined: list[tuple[str, int]] = []
    simulation.kernel.trace.subscribe(
        lambda event: joined.append((event.change, len(event.voters)))
        if isinstance(event, EtcdMembershipChanged) and event.member == "cp-1/etcd" else None
    )
    FaultPlayer(simulation, FailureChecker(simulation), steps).run()
    document = document_of(simulation.kernel, simulation.config)
    assert faults_of(document) == [
        "hang-process", "resume-process", "tear-disk", "crash-host", "heal-disk", "restart-host", "cut-link",
        "cut-link", "heal-cut-link", "heal-cut-link", "heal-all",
    ]
    assert joined == [("add-learner etcd-new-1/etcd", 3), ("add-voter etcd-new-1/etcd", 4)]
    assert notes == (
        "no message arrives twice, because this network does not duplicate any",
        "members are added and removed one at a time, not with a joint configuration",
    )


def test_every_fault_of_the_search_is_replayed_or_noted_as_missing() -> None:
    for kind in FAULTS:
        steps, notes = cluster_steps([ScriptedFault(SECOND, kind, ("n1",), SECOND, 0.5)], ("cp-1", "cp-2", "cp-3"))
        assert steps or notes, kind


@pytest.mark.integration
def test_events_between_two_inputs_at_the_same_time_are_replayed() -> None:
    simulation = Simulation(3, cluster_for(3))
    kernel = simulation.kernel
    for member in ("cp-1", "cp-2"):
        simulation.actions.fault("restart-process", component=f"{member}/etcd")
        kernel.run_until(kernel.now_ns)  # the new process starts without any time passing
    kernel.run_for(SECOND)
    document = document_of(kernel, simulation.config)
    live_run = LiveRun(document.seed, document.cluster(), epoch_s=document.epoch_s)
    for _ in live_run.replay(document.taken(), document.until_ns, document.until_steps, sending=False):
        pass
    assert live_run.kernel.trace.digest() == document.digest
