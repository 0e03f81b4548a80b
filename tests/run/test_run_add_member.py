"""Adding an etcd host to a running cluster."""

from __future__ import annotations

from typing import Any

import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.etcd.member import EtcdMember
from orrery.kernel import SECOND
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration

NEW = "etcd-new-1"


@pytest.fixture(scope="module")
def simulation() -> Simulation:
    return Simulation(7, default_config())


def records(simulation: Simulation) -> dict[str, Any]:
    simulation.store.drain()
    return simulation.store.records


def wait(simulation: Simulation, seconds: int) -> None:
    simulation.kernel.run_for(seconds * SECOND)


def test_a_new_member_cannot_start_until_it_is_added(simulation: Simulation) -> None:
    _, name = simulation.etcd_hosts.add()
    assert name == NEW
    wait(simulation, 3)
    process = simulation.kernel.process(f"{NEW}/etcd")
    assert "unmatched member while checking PeerURLs" in "".join(text for _, text in process.output)
    assert f"host/{NEW}" in records(simulation)


def test_an_added_member_catches_up_as_a_learner_and_is_promoted(simulation: Simulation) -> None:
    driver = TerminalClient(simulation, host="cp-1")
    said = driver.run(f"etcdctl member add {NEW} --learner --peer-urls=https://{NEW}:2380")
    assert "added to cluster" in said, said
    wait(simulation, 70)  # the member's supervisor restarts it with a backoff
    part = simulation.cluster.parts[f"{NEW}/etcd"]
    assert isinstance(part, EtcdMember) and part.is_up
    assert len(records(simulation)["quorum"].voters) == 3
    assert records(simulation)[f"raft/{NEW}/etcd"].last_index > 0
    said = driver.run(f"etcdctl member promote {part.id:x}")
    assert "promoted" in said, said
    wait(simulation, 2)
    assert len(records(simulation)["quorum"].voters) == 4
    assert records(simulation)["quorum"].needed == 3


def test_a_removed_member_stops(simulation: Simulation) -> None:
    part = simulation.cluster.parts[f"{NEW}/etcd"]
    assert isinstance(part, EtcdMember)
    TerminalClient(simulation, host="cp-1").run(f"etcdctl member remove {part.id:x}")
    wait(simulation, 5)
    assert len(records(simulation)["quorum"].voters) == 3
    process = simulation.kernel.process(f"{NEW}/etcd")
    assert "permanently removed from the cluster" in "".join(text for _, text in process.output)
    assert simulation.kernel.faults.bugs == []
