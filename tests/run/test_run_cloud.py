"""What the page gets about the cloud, and about a machine that was deleted in it."""

from typing import Any

import pytest
from terminal_client import TerminalClient

from orrery.cluster import default_config
from orrery.cluster.config import CloudConfig, control_plane_hosts, worker_hosts
from orrery.records.interiors import InteriorRecord
from orrery.records.machines import FaultRecord
from orrery.run.simulation import Simulation

pytestmark = pytest.mark.integration


@pytest.fixture
def terminal() -> TerminalClient:
    config = default_config().replace(workers=worker_hosts(2), control_planes=control_plane_hosts(1))
    terminal = TerminalClient(Simulation(7, config.replace(cloud=CloudConfig(), dns_installed=False)))
    terminal.wait(15)
    return terminal


def records(terminal: TerminalClient) -> dict[str, Any]:
    terminal.simulation.store.settle()
    return dict(terminal.simulation.store.records)


def listed(terminal: TerminalClient, kind: str) -> list[Any]:
    inside = (one for one in records(terminal).values() if isinstance(one, InteriorRecord))
    return [one.part for one in inside if (one.of, one.part.kind) == ("cloud/cloud-api", f"cloud-{kind}")]


def test_the_cloud_lists_its_machines_load_balancers_and_routes(terminal: TerminalClient) -> None:
    terminal.run("kubectl create service loadbalancer web --tcp=80; sleep 10")
    (balancer,) = listed(terminal, "balancer")
    assert (balancer.service, balancer.ports) == ("default/web", (80,))
    assert balancer.ips[0] in terminal.run("kubectl get service web")
    assert sorted(route.node for route in listed(terminal, "route")) == ["cp-1", "worker-1", "worker-2"]
    terminal.run("cloud delete worker-2; kubectl delete node/worker-2 service/web; sleep 15")
    assert [machine.name for machine in listed(terminal, "machine")] == ["cp-1", "worker-1"]
    assert sorted(route.node for route in listed(terminal, "route")) == ["cp-1", "worker-1"]
    assert not listed(terminal, "balancer")


@pytest.mark.parametrize("was_down", [False, True])
def test_a_deleted_machine_has_no_fault_and_never_starts_again(terminal: TerminalClient, was_down: bool) -> None:
    actions = terminal.simulation.actions
    if was_down:
        actions.fault("crash-host", host="worker-2")
    assert not records(terminal)["host/worker-2"].deleted
    terminal.run("cloud delete worker-2")
    assert not [one for one in records(terminal).values() if isinstance(one, FaultRecord)]
    with pytest.raises(ValueError, match="was deleted"):
        actions.fault("restart-host", host="worker-2")
    actions.fault("heal-all")
    host = records(terminal)["host/worker-2"]
    assert (host.up, host.deleted) == (False, True)
