"""Chaos mode: random faults that depend only on the seed and are repaired after a while."""

import pytest
from apart import booted
from terminal_client import default_run

from orrery.kernel import MINUTE, SECOND, FlowStarted, Kernel, ProcessExited


class ChaosRun:
    """A simulation with chaos mode on; records its faults and how many etcd members ran at least."""

    def __init__(self, seed: int = 5, *, wild: bool = False) -> None:
        self.simulation = default_run(11)
        self.faults: list[tuple[int, str]] = []
        self.bugs: list[str] = []
        self.etcd_least = 3
        self.kernel.trace.subscribe(self._look)
        self.simulation.actions.chaos(on=True, seed=seed, wild=wild)

    @property
    def kernel(self) -> Kernel:
        return self.simulation.kernel

    def _look(self, event: object) -> None:
        if isinstance(event, FlowStarted) and event.kind == "fault":
            self.faults.append((event.time_ns, event.title))
        if isinstance(event, ProcessExited):
            etcd = [host.processes["etcd"].state for host in self.kernel.hosts.values() if "etcd" in host.processes]
            self.etcd_least = min(self.etcd_least, etcd.count("running"))


@pytest.mark.integration
def test_the_same_seed_causes_the_same_faults_at_the_same_times() -> None:
    runs = [booted(ChaosRun), ChaosRun()]
    for run in runs:
        run.kernel.run_for(2 * MINUTE)
    assert runs[0].faults == runs[1].faults and len(runs[0].faults) > 10
    assert runs[0].kernel.trace.digest() == runs[1].kernel.trace.digest()
    other = ChaosRun(seed=6)
    other.kernel.run_for(2 * MINUTE)
    assert other.faults != runs[0].faults


@pytest.mark.integration
def test_chaos_causes_many_kinds_of_faults_and_repairs_each() -> None:
    run = booted(ChaosRun)
    run.kernel.run_for(4 * MINUTE)
    kinds = [title.partition(" ")[0] for _, title in run.faults]
    assert len(set(kinds)) > 8
    run.simulation.actions.chaos(on=False, seed=0, wild=False)
    run.kernel.run_for(SECOND)
    for host in run.kernel.hosts.values():
        assert host.up and not host.clock_skew_ns and not host.disk.slow_ns
        assert all(process.state == "running" for process in host.processes.values() if process.alive)
    assert all(link.healthy for link in run.kernel.network.links())
    before = len(run.faults)
    run.kernel.run_for(MINUTE)
    assert len(run.faults) == before, "no more faults after chaos is turned off"


@pytest.mark.integration
def test_gentle_chaos_never_breaks_the_etcd_quorum() -> None:
    run = ChaosRun(seed=9)
    run.kernel.run_for(5 * MINUTE)
    assert run.etcd_least >= 2


@pytest.mark.integration
def test_wild_chaos_can_break_the_etcd_quorum() -> None:
    def majority_lost(seed: int) -> bool:
        run = ChaosRun(seed=seed, wild=True)
        run.kernel.run_for(3 * MINUTE)
        return run.etcd_least < 2

    assert any(majority_lost(seed) for seed in range(4))


@pytest.mark.integration
@pytest.mark.parametrize("again", [True, False])
def test_the_chaos_record_exists_while_chaos_is_on(again: bool) -> None:
    run = booted(ChaosRun)
    run.kernel.run_for(30 * SECOND)
    store = run.simulation.store
    store.settle()
    assert store.records["chaos"].model_dump()["faults"] > 0
    run.simulation.actions.chaos(on=again, seed=2, wild=True)
    store.settle()
    assert ("chaos" in store.records) is again
    run.kernel.run_for(SECOND)
