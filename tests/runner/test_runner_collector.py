"""The memory of components that crashed."""

import gc
from collections.abc import Iterator

import pytest

from orrery.cluster import default_config
from orrery.kernel import SECOND
from orrery.run.simulation import Simulation
from orrery.runner.collector import MAX_ENDED, RunMemory
from orrery.scheduler.component import Scheduler


@pytest.fixture
def without_collector() -> Iterator[None]:
    """Python's own collections would free the components at other times."""
    gc.collect()
    gc.disable()
    yield
    gc.enable()


@pytest.mark.long
@pytest.mark.usefixtures("without_collector")
def test_a_run_frees_crashed_components_when_there_are_many() -> None:
    simulation = Simulation(1, default_config())
    memory = RunMemory(simulation.kernel)
    process = simulation.kernel.process("cp-1/kube-scheduler")

    def schedulers() -> int:
        return sum(type(found) is Scheduler for found in gc.get_objects())

    running = schedulers()
    for _ in range(MAX_ENDED - 1):
        process.restart()
        simulation.kernel.run_for(SECOND)
        memory.free()
    assert schedulers() == running + MAX_ENDED - 1, "a full collection takes too long for each of them"
    process.restart()
    simulation.kernel.run_for(SECOND)
    memory.free()
    assert schedulers() <= running + 1  # the last one may have a timer that is not due yet
