"""Applying a manifest in the page has the same result as kubectl apply."""

from copy import deepcopy
from typing import Any

import pytest
from terminal_client import default_run

from orrery.kernel import SECOND
from orrery.machinery.resources import DEPLOYMENTS
from orrery.records.actions import ApplyResult
from orrery.run.actions.user_actions import ResponseHandler
from orrery.run.dashboard.inventory import Inventory
from orrery.run.simulation import Simulation
from orrery.scheduler.events import SchedulingDecision
from orrery.teaching.scenes import manifests
from orrery.teaching.scenes.state import stored

pytestmark = pytest.mark.integration

MERGE, LABEL = {"content-type": "application/merge-patch+json"}, b'{"metadata": {"labels": {"extra": "1"}}}'
IGNORED = ResponseHandler(lambda response: None, lambda item: None, lambda: None)


def labels(world: Simulation) -> dict[str, str]:
    return world.projections.objects.get(DEPLOYMENTS, "default", "web").document["metadata"].get("labels") or {}


def apply(world: Simulation, document: dict[str, Any]) -> str:
    outcomes: list[ApplyResult] = []
    world.actions.on_results(world.actions.apply([document]), outcomes.extend)
    while not outcomes:
        world.kernel.run_for(SECOND // 50)
    return outcomes[0].verb


def containers(world: Simulation) -> dict[str, dict[str, Any]]:
    deployment = stored(world, DEPLOYMENTS, "web")
    assert deployment is not None
    return {one["name"]: one for one in deployment["spec"]["template"]["spec"]["containers"]}


def test_apply_removes_deleted_list_items_and_keeps_server_defaults() -> None:
    world = default_run()
    one = manifests.deployment("web", replicas=1)
    (main,) = one["spec"]["template"]["spec"]["containers"]
    main["env"] = [{"name": "A", "value": "1"}, {"name": "B", "value": "2"}]
    two = deepcopy(one)
    two["spec"]["template"]["spec"]["containers"].append({"name": "helper", "image": "busybox:1.37"})
    assert apply(world, two) == "created"
    assert apply(world, two) == "unchanged"
    assert list(containers(world)) == ["web", "helper"]
    main["env"] = [{"name": "B", "value": "2"}]
    assert apply(world, one) == "configured"
    assert list(containers(world)) == ["web"]
    assert containers(world)["web"]["env"] == [{"name": "B", "value": "2"}]
    assert containers(world)["web"]["terminationMessagePath"] == "/dev/termination-log", "the server's default is kept"
    assert apply(world, one) == "unchanged"

    # An editor shows fields that no apply has set; removing one removes it.
    world.actions.request("PATCH", "/apis/apps/v1/namespaces/default/deployments/web", {}, MERGE, LABEL, IGNORED)
    world.kernel.run_for(SECOND)
    assert apply(world, one) == "unchanged" and "extra" in labels(world)
    world.actions.apply([one], {**one, "metadata": {**one["metadata"], "labels": labels(world)}})
    world.kernel.run_for(SECOND)
    assert "extra" not in labels(world)


def test_the_page_lists_changes_and_deletes_custom_resources() -> None:
    world = default_run()
    fields = {"type": "object", "properties": {"trees": {"type": "integer"}}}
    column = {"name": "Trees", "type": "integer", "jsonPath": ".spec.trees"}
    schema = {"openAPIV3Schema": {"type": "object", "properties": {"spec": fields}}}
    version = {"name": "v1", "served": True, "storage": True, "schema": schema, "additionalPrinterColumns": [column]}
    names = {"plural": "gardens", "kind": "Garden", "shortNames": ["gdn"]}
    assert apply(world, {
        "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {"name": "gardens.example.com"},
        "spec": {"group": "example.com", "scope": "Namespaced", "names": names, "versions": [version]},
    }) == "created"
    world.kernel.run_for(2 * SECOND)
    garden: dict[str, Any] = {"apiVersion": "example.com/v1", "kind": "Garden", "metadata": {"name": "a"}}
    assert apply(world, {**garden, "spec": {"trees": 1}}) == "created"
    assert apply(world, {**garden, "spec": {"trees": 2}}) == "configured"
    inventory = Inventory(world.kernel, world.projections.object_versions)
    kind = next(one for one in inventory.kinds() if one.resource == "gardens.example.com")
    assert (kind.short, kind.columns) == ("gdn", ("Trees",))
    row = next(row for row in inventory.rows(world.kernel.now_ns) if row.resource == kind.resource)
    assert (row.id, row.cells) == ("object/gardens.example.com/default/a", ("2",))
    outcomes: list[ApplyResult] = []
    world.actions.on_results(world.actions.delete(kind.resource, "default", "a"), outcomes.extend)
    world.kernel.run_for(2 * SECOND)
    assert outcomes[0].verb == "deleted"
    assert not [row for row in inventory.rows(world.kernel.now_ns) if row.resource == kind.resource]


def test_a_pending_pod_is_marked_again_only_when_the_reason_changes() -> None:
    world = default_run()

    def reasons() -> list[str]:
        return [str(mark.args["message"]) for mark in world.store.marks if mark.kind == "unschedulable"]

    tries: list[str] = []
    world.kernel.trace.subscribe(
        lambda event: tries.append(event.pod) if isinstance(event, SchedulingDecision) else None
    )
    apply(world, manifests.pod("giant", container={"resources": {"requests": {"cpu": "64"}}}))
    world.kernel.run_for(340 * SECOND)  # the scheduler retries it every five minutes
    assert tries.count("default/giant") > 1 and len(reasons()) == 1
    world.actions.fault("crash-host", host="worker-4")
    world.kernel.run_for(340 * SECOND)
    assert len(reasons()) == 2 and reasons()[0] != reasons()[1], "the second message counts one more unreachable node"
