"""The page shows what each controller observed, what differed, and what it did."""

from typing import Any

import kube
from controllers_lab import World

from orrery.cluster.config import control_plane_hosts


def test_both_controllers_of_a_service_report_their_writes() -> None:
    world, seen = World(control_planes=control_plane_hosts(1)), list[Any]()
    world.deployed(1)
    world.kernel.trace.subscribe(lambda event: seen.append(event) if event.TYPE == "Reconciled" else None)
    world.make(kube.service())
    world.run(2)
    reports = [(event.controller, event.observed) for event in seen if event.key == "default/web"]
    assert sorted(reports) == [(name, "1 Pods behind it, 1 ready") for name in ("endpoints", "endpointslice")]
