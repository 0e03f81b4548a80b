"""A second scheduler as a Deployment: kube-scheduler in a container, configured by a ConfigMap."""

from collections.abc import Callable
from copy import deepcopy
from pathlib import Path
from typing import Any

import pytest
import yaml
from apart import booted

from orrery.cluster import default_config
from orrery.kernel import SECOND, Process
from orrery.machinery.resources import EVENTS, PODS
from orrery.run.simulation import Simulation
from orrery.scheduler.events import SchedulingDecision
from orrery.teaching.scenes import api, manifests, state

pytestmark = pytest.mark.integration

EXAMPLE = Path(__file__).parents[2] / "examples" / "second-scheduler.yaml"
Objects = list[dict[str, Any]]


def objects() -> Objects:
    return list(yaml.safe_load_all(EXAMPLE.read_text()))


class Lab:
    """A cluster with the example manifests, which `change` can modify first."""

    def __init__(self, change: Callable[[Objects], object] = lambda found: None) -> None:
        self.world = Simulation(11, default_config().replace(control_planes=default_config().control_planes[:1]))
        self.decisions: list[SchedulingDecision] = []
        self.world.kernel.trace.subscribe(self._see)
        wanted = deepcopy(objects())
        change(wanted)
        self.world.actions.apply(wanted)
        self.run(25)

    def _see(self, event: object) -> None:
        if isinstance(event, SchedulingDecision):
            self.decisions.append(event)

    def run(self, seconds: int) -> None:
        self.world.kernel.run_for(seconds * SECOND)
        assert not self.world.kernel.faults.bugs
        self.world.store.drain()  # all records can be sent to a page

    @property
    def processes(self) -> list[Process]:
        found = [process for host in self.world.kernel.hosts.values() for process in host.processes.values()]
        return [process for process in found if process.name.startswith("my-scheduler-") and process.alive]

    @property
    def pod(self) -> dict[str, Any]:
        stored = self.world.projections.objects.all_of(PODS)
        return next(each.document for each in stored if each.document["metadata"]["name"].startswith("my-scheduler-"))

    @property
    def state(self) -> dict[str, Any]:
        return dict(self.pod["status"]["containerStatuses"][0])

    def reasons(self, name: str) -> list[str]:
        """The messages of the Events of one reason."""
        stored = self.world.projections.objects.all_of(EVENTS)
        return [each.document["message"] for each in stored if each.document["reason"] == name]


def test_it_schedules_the_pods_that_name_it_and_packs_them() -> None:
    lab = booted(Lab)
    (process,) = lab.processes
    assert process.id == f"{lab.pod['spec']['nodeName']}/{lab.pod['metadata']['name']}"
    lab.world.actions.apply([manifests.pod(f"p{number}", app="p", schedulerName="my-scheduler") for number in range(4)])
    lab.run(10)
    mine = [each for each in lab.decisions if each.profile == "my-scheduler"]
    assert {each.source for each in mine} == {process.id}
    assert len({state.node_of(pod) for pod in state.pods(lab.world, "p")}) == 1
    assert len(state.ready_pods(lab.world, "p")) == 4
    assert all(each.source != process.id for each in lab.decisions if each.profile == "default-scheduler")


def test_it_stops_with_its_pod_and_starts_again_in_the_replacement() -> None:
    lab = booted(Lab)
    (first,) = lab.processes
    api.send(lab.world, "gone", "DELETE", PODS.path("kube-system", lab.pod["metadata"]["name"]))
    lab.run(25)
    (second,) = lab.processes
    assert not first.alive
    assert second.name != first.name


def test_a_container_whose_program_is_killed_is_restarted() -> None:
    lab = booted(Lab)
    (process,) = lab.processes
    process.crash()
    lab.run(10)
    assert lab.state["restartCount"] == 1
    assert lab.state["lastState"]["terminated"]["exitCode"] == 137
    assert len(lab.processes) == 1


def test_an_invalid_configuration_is_reported_in_its_log_and_the_container_crashes() -> None:
    def spoil(found: Objects) -> None:
        found[3]["data"]["my-scheduler-config.yaml"] += "parallelism: -3\n"

    lab = Lab(spoil)
    assert lab.state["restartCount"] >= 1
    assert lab.state["lastState"]["terminated"]["exitCode"] == 1
    path = PODS.path("kube-system", lab.pod["metadata"]["name"], "log")
    api.send(lab.world, "log", "GET", path, query={"previous": "true"})
    lab.run(2)
    log = str(api.answer(lab.world, "log").body)
    assert "my-scheduler-config.yaml: parallelism: must be a whole number of 1 or more, not -3" in log


def test_without_its_config_map_the_pod_waits_for_the_volume() -> None:
    lab = Lab(lambda found: found.pop(3))
    assert lab.state["state"]["waiting"]["reason"] == "ContainerCreating"
    assert 'MountVolume.SetUp failed for volume "config-volume" : configmap "my-scheduler-config" not found' in (
        lab.reasons("FailedMount")
    )
    lab.world.actions.apply([objects()[3]])
    lab.run(15)
    assert len(lab.processes) == 1


def test_without_rbac_permissions_it_schedules_nothing() -> None:
    def unknown(found: Objects) -> None:
        found[0]["metadata"]["name"] = "somebody"
        found[4]["spec"]["template"]["spec"]["serviceAccountName"] = "somebody"

    lab = Lab(unknown)
    lab.world.actions.apply([manifests.pod("p", schedulerName="my-scheduler")])
    lab.run(10)
    assert not [each for each in lab.decisions if each.profile == "my-scheduler"]


def test_after_a_power_failure_it_is_started_as_a_container_not_as_a_service() -> None:
    lab = booted(Lab)
    (process,) = lab.processes
    process.host.crash()
    lab.run(5)
    assert not lab.processes
    process.host.start()
    lab.run(40)
    assert all(each.supervised is False for each in lab.processes)
    assert len(lab.processes) == 1
