"""The page shows what each controller observed, what differed, and what it did."""

import ast
from pathlib import Path
from typing import Any

import kube
from controllers_lab import World

import orrery
from orrery.cluster.config import control_plane_hosts

SYNC = "async def sync(self, key"


def test_both_controllers_of_a_service_report_their_writes() -> None:
    world, seen = World(control_planes=control_plane_hosts(1)), list[Any]()
    world.deployed(1)
    world.kernel.trace.subscribe(lambda event: seen.append(event) if event.TYPE == "Reconciled" else None)
    world.make(kube.service())
    world.run(2)
    reports = [(event.controller, event.observed) for event in seen if event.key == "default/web"]
    assert sorted(reports) == [(name, "1 Pods behind it, 1 ready") for name in ("endpoints", "endpointslice")]


def test_every_control_loop_has_a_report() -> None:
    reports: dict[str, bool] = {}
    for path in Path(orrery.__file__).parent.rglob("*.py"):
        text = path.read_text()
        for node in ast.parse(text).body if SYNC in text else ():
            if isinstance(node, ast.ClassDef) and SYNC in (source := ast.unparse(node)):
                reports[node.name] = "self.acted(" in source or "controller.acted(" in text  # through a helper class
    assert {"Attacher", "DeploymentController", "RouteController"} < reports.keys()
    assert [name for name, has_one in reports.items() if not has_one] == ["Controller"]  # the base class
