"""Ownership: Pods that are replaced, adopted and released, and garbage collection after an owner is deleted."""

from typing import Any

import kube
import pytest
from apart import booted
from controllers_lab import OLD, Ownership, World

from orrery.machinery.objects import Document, controller_of, name_of, owner_reference, owners_of, uid_of
from orrery.machinery.resources import CLUSTERROLES, CONFIGMAPS, DEPLOYMENTS, PODS, REPLICASETS

pytestmark = pytest.mark.integration


def config_map(name: str, *owners: Document) -> Document:
    metadata: Document = {"name": name, "namespace": "default"}
    if owners:
        metadata["ownerReferences"] = [
            owner_reference({"apiVersion": "v1", "kind": "ConfigMap", **owner}, controller=False) for owner in owners
        ]
    return {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata}


def made(world: World, obj: Document) -> Document:
    result: Document = world.ask(lambda api: api.create(CONFIGMAPS, obj))
    return result


def names(world: World) -> list[str]:
    found = [name_of(one) for one in world.objects(CONFIGMAPS, "default")]
    return [name for name in found if name != "kube-root-ca.crt"]


def pod(name: str, labels: dict[str, str]) -> Document:
    return kube.pod(name, kube.container(image=OLD), metadata={"labels": labels})


def test_a_manually_deleted_pod_is_replaced() -> None:
    ownership = Ownership()
    world = World(checkers=(ownership,))
    world.deployed(3)
    victim = name_of(world.all(PODS)[0])
    world.ask(lambda api: api.delete(PODS, victim, "default"))
    world.settle(OLD, 3)
    assert victim not in [name_of(one) for one in world.all(PODS)]
    assert len(world.creations) == 4 and ownership.excess == 0


def test_the_ownership_checker_detects_two_controllers_a_change_of_controller_and_a_surplus_pod() -> None:
    rs = {"metadata": {"uid": "a"}, "spec": {"replicas": 1}}
    mine = {"uid": "a", "name": "a", "controller": True}
    his = {"uid": "b", "name": "b", "controller": True}

    def owned(uid: str, *owners: Document) -> Document:
        return {"metadata": {"name": uid, "uid": uid, "ownerReferences": list(owners)}}

    ownership = Ownership()
    ownership(REPLICASETS, None, rs)
    ownership(PODS, None, owned("1", mine))
    assert (ownership.broken, ownership.excess) == ([], 0)
    ownership(PODS, None, owned("2", mine))
    ownership(PODS, owned("2", mine), owned("2", his))
    ownership(PODS, owned("1", mine), owned("1", mine, his))
    assert ownership.excess == 1
    assert ownership.broken == ["2 went from a to b", "1 has 2 controllers"]


def test_a_pod_whose_labels_no_longer_match_is_released_and_one_whose_labels_match_is_adopted() -> None:
    world = booted(World)
    world.deployed(2)
    labels = world.all(PODS)[0]["metadata"]["labels"]
    loose = name_of(world.all(PODS)[0])
    world.ask(lambda api: api.patch(PODS, loose, {"metadata": {"labels": {"app": "other"}}}, "default"))
    world.until(lambda: len(world.all(PODS)) == 3)
    assert controller_of(next(one for one in world.all(PODS) if name_of(one) == loose)) is None
    world.change({"replicas": 3})
    world.until(lambda: len(world.all(PODS)) == 4)
    world.ask(lambda api: api.create(PODS, pod("stray", labels)))
    world.until(lambda: len([one for one in world.all(PODS) if controller_of(one)]) == 3, step_s=0.5)
    world.run(40)
    assert len(world.all(PODS)) == 4, "only three of the four matching Pods are needed"


def test_two_replica_sets_never_adopt_the_same_orphan() -> None:
    ownership = Ownership()
    world = World(checkers=(ownership,))
    sets = [
        kube.workload(
            "ReplicaSet", name, replicas=1, selector={"matchLabels": {"app": "both"}},
            template=kube.template(kube.container(image=OLD), labels={"app": "both"}),
        )
        for name in ("one", "two")
    ]
    for rs in sets:
        world.ask(lambda api, rs=rs: api.create(REPLICASETS, rs))
    world.run(10)
    world.ask(lambda api: api.create(PODS, pod("orphan", {"app": "both"})))
    world.run(60)
    assert ownership.broken == []
    owners = [(controller_of(one) or {})["name"] for one in world.all(PODS)]
    assert sorted(owners) == ["one", "two"]


@pytest.mark.parametrize(("propagation", "left"), [("Background", 0), ("Foreground", 0), ("Orphan", 2)])
def test_dependents_are_deleted_or_orphaned_according_to_the_propagation_policy(propagation: str, left: int) -> None:
    world = booted(World)
    world.deployed(2)
    order: list[str] = []

    def check(kind: Any, old: Any, new: Any) -> None:
        if new is None:
            order.append(kind.kind)

    world.checkers = (check,)
    world.ask(lambda api: api.delete(DEPLOYMENTS, "web", "default", propagation=propagation))
    world.run(60)
    assert len(world.all(PODS)) == left and len(world.all(REPLICASETS)) == (1 if left else 0)
    expected = {
        "Background": ["Deployment", "ReplicaSet", "Pod", "Pod"],
        "Foreground": ["Pod", "Pod", "ReplicaSet", "Deployment"],
        "Orphan": ["Deployment"],
    }
    assert order == expected[propagation]
    assert all(owners_of(rs) == [] for rs in world.all(REPLICASETS))


def test_a_deployment_with_the_same_template_adopts_the_orphaned_replica_set_and_its_pods() -> None:
    world = booted(World)
    world.deployed(2)
    before = sorted(uid_of(one) for one in world.all(PODS))
    world.ask(lambda api: api.delete(DEPLOYMENTS, "web", "default", propagation="Orphan"))
    world.until(lambda: not world.all(DEPLOYMENTS))
    world.run(2)
    world.create(2)
    world.settle(OLD, 2)
    assert sorted(uid_of(one) for one in world.all(PODS)) == before
    assert world.sizes() == {1: 2}


def test_an_object_with_the_owners_name_but_another_uid_is_not_the_owner() -> None:
    world = booted(World)
    owner = made(world, config_map("owner"))
    made(world, config_map("owned", {"metadata": {**owner["metadata"], "uid": "not-this-one"}}))
    world.run(10)
    assert names(world) == ["owner"]


def test_an_object_is_deleted_only_after_its_last_owner() -> None:
    world = booted(World)
    first, second = made(world, config_map("first")), made(world, config_map("second"))
    made(world, config_map("owned", first, second))
    world.ask(lambda api: api.delete(CONFIGMAPS, "first", "default"))
    world.run(5)
    left = world.ask(lambda api: api.get(CONFIGMAPS, "owned", "default"))
    assert [owner["name"] for owner in owners_of(left)] == ["second"]
    world.ask(lambda api: api.delete(CONFIGMAPS, "second", "default"))
    world.run(5)
    assert names(world) == []


def test_a_chain_of_owners_is_collected_completely() -> None:
    world = booted(World)
    last = made(world, config_map("c0"))
    for number in range(1, 5):
        last = made(world, config_map(f"c{number}", last))
    world.ask(lambda api: api.delete(CONFIGMAPS, "c0", "default", propagation="Foreground"))
    world.run(10)
    assert names(world) == []


def test_two_objects_that_own_each_other_are_deleted_together() -> None:
    world = booted(World)
    first = made(world, config_map("first"))
    second = made(world, config_map("second", first))
    owner = {**owner_reference(second), "controller": False}
    patch = {"metadata": {"ownerReferences": [owner]}}
    world.ask(lambda api: api.patch(CONFIGMAPS, "first", patch, "default", type="merge"))
    world.ask(lambda api: api.delete(CONFIGMAPS, "first", "default", propagation="Foreground"))
    world.run(10)
    assert names(world) == []


def test_an_owner_in_another_namespace_counts_as_missing_and_an_event_says_so() -> None:
    world = booted(World)
    metadata = {"name": "far", "namespace": "kube-public"}
    far = world.ask(lambda api: api.create(CONFIGMAPS, {**config_map("far"), "metadata": metadata}))
    made(world, config_map("owned", far))
    world.run(10)
    assert names(world) == []
    (message,) = world.event_messages("OwnerRefInvalidNamespace")
    assert message.endswith('does not exist in namespace "default"')
    role = {"metadata": {"name": "wide", "ownerReferences": [owner_reference(far)]}}
    world.ask(lambda api: api.create(CLUSTERROLES, role))
    world.run(2)
    assert world.ask(lambda api: api.get(CLUSTERROLES, "wide")), "without a namespace it is never collected"
    assert any(one.endswith('in namespace ""') for one in world.event_messages("OwnerRefInvalidNamespace"))
