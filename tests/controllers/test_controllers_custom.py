"""Custom resources as owners and dependents, and in a namespace that is deleted."""

from typing import Any

import pytest
from cluster_lab import ClusterLab

from orrery.cluster import parse
from orrery.machinery.custom.kinds import kinds_of
from orrery.machinery.objects import name_of, uid_of
from orrery.machinery.resources import CONFIGMAPS, CUSTOMRESOURCEDEFINITIONS, NAMESPACES, Resource
from orrery.machinery.wire import StatusError

pytestmark = pytest.mark.integration

CLUSTER = "{apiVersion: orrery.dev/v1, kind: Cluster, controlPlanes: 1, workers: [{name: worker-1}]}"
DEFINITION: dict[str, Any] = {
    "metadata": {"name": "gardens.example.com"},
    "spec": {
        "group": "example.com", "scope": "Namespaced", "names": {"plural": "gardens", "kind": "Garden"},
        "versions": [
            {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}
        ],
    },
}


def owned_by(owner: dict[str, Any]) -> list[dict[str, Any]]:
    return [{"apiVersion": owner["apiVersion"], "kind": owner["kind"], "name": name_of(owner), "uid": uid_of(owner)}]


@pytest.fixture
def lab() -> ClusterLab:
    return ClusterLab(parse(CLUSTER))


@pytest.fixture
def gardens(lab: ClusterLab) -> Resource:
    lab.ask(lambda api: api.create(CUSTOMRESOURCEDEFINITIONS, DEFINITION))
    lab.run(2)
    return kinds_of(lab.ask(lambda api: api.get(CUSTOMRESOURCEDEFINITIONS, "gardens.example.com")))[0]


def garden_of(kind: Resource) -> dict[str, object]:
    return {"apiVersion": kind.api_version, "kind": kind.kind, "metadata": {"name": "a"}}


def test_what_a_custom_resource_owns_goes_with_it_and_the_other_way_round(lab: ClusterLab, gardens: Resource) -> None:
    garden = lab.ask(lambda api: api.create(gardens, garden_of(gardens), "default"))
    owned = {"metadata": {"name": "tree", "ownerReferences": owned_by(garden)}}
    tree = lab.ask(lambda api: api.create(CONFIGMAPS, owned, "default"))
    leaf = garden_of(gardens) | {"metadata": {"name": "leaf", "ownerReferences": owned_by(tree)}}
    lab.ask(lambda api: api.create(gardens, leaf, "default"))
    lab.run(5)
    assert [name_of(one) for one in lab.objects(gardens, "default")] == ["a", "leaf"]
    lab.ask(lambda api: api.delete(gardens, "a", "default"))
    lab.run(10)
    assert lab.objects(gardens, "default") == []
    assert "tree" not in [name_of(one) for one in lab.objects(CONFIGMAPS, "default")]


def test_a_namespace_takes_its_custom_resources_along(lab: ClusterLab, gardens: Resource) -> None:
    lab.ask(lambda api: api.create(NAMESPACES, {"metadata": {"name": "park"}}))
    lab.ask(lambda api: api.create(gardens, garden_of(gardens), "park"))
    lab.ask(lambda api: api.delete(NAMESPACES, "park"))
    lab.run(30)
    with pytest.raises(StatusError, match="not found"):
        lab.ask(lambda api: api.get(NAMESPACES, "park"))
    assert lab.objects(gardens) == []
