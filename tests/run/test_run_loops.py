"""The records of control loops: every loop is listed, also an idle one, and node lifecycle shows its zones."""

import kube
import pytest
from apart import booted
from test_run_interiors import RunDriver

from orrery.controllers.registry import CONTROLLERS
from orrery.kernel import SECOND
from orrery.records.base import Words
from orrery.records.interiors import LoopsPart, ZonesPart

pytestmark = pytest.mark.integration

MANAGER = "kube-controller-manager"


def _zones(driver: RunDriver) -> dict[str, tuple[int, int, str, int]]:
    (part,) = driver.everywhere(MANAGER, ZonesPart)
    return {one.name: (one.ready, one.not_ready, one.state, one.eviction_period_ns // SECOND) for one in part.zones}


def test_the_leader_lists_every_loop_once_and_the_list_moves_with_the_lease() -> None:
    driver, seen = booted(RunDriver), list[str]()
    (listed,) = driver.everywhere(MANAGER, LoopsPart)
    assert [loop.name for loop in listed.loops] == [kind.name for kind in CONTROLLERS]
    assert all(loop.watches and isinstance(loop.compares, Words) for loop in listed.loops)
    assert {loop.name: loop.watches for loop in listed.loops}["cronjob"] == ("CronJob", "Job")

    driver.simulation.kernel.trace.subscribe(lambda event: seen.append(event.TYPE))
    driver.run(60)
    assert not {"LoopStarted", "ZonesChanged", "Reconciled"} & set(seen), "an idle cluster reports nothing"

    leader = next(host for host in driver.simulation.kernel.hosts if driver.parts(f"{host}/{MANAGER}", LoopsPart))
    driver.simulation.actions.fault("crash-host", host=leader)
    driver.run(40)
    assert driver.everywhere(MANAGER, LoopsPart) == [listed] and not driver.parts(f"{leader}/{MANAGER}", LoopsPart)


def test_zones_show_their_state_and_eviction_rate() -> None:
    driver = booted(RunDriver)
    assert _zones(driver) == {"": (3, 0, "Normal", 10), "zone-a": (2, 0, "Normal", 10), "zone-b": (2, 0, "Normal", 10)}
    for host in ("worker-1", "worker-2", "worker-3"):
        driver.simulation.actions.fault("crash-host", host=host)
    driver.run(60)
    assert _zones(driver)["zone-a"] == (0, 2, "FullDisruption", 10) and _zones(driver)["zone-b"] == (1, 1, "Normal", 10)
    moved = {"labels": {"topology.kubernetes.io/zone": "zone-a"}}
    driver.simulation.actions.apply([kube.thing("Node", f"worker-{n}", namespace="", metadata=moved) for n in (3, 4)])
    driver.run(2)
    assert _zones(driver) == {"": (3, 0, "Normal", 10), "zone-a": (1, 3, "PartialDisruption", 0)}
