"""The garbage collector and the deletion of namespaces, also when the API server refuses something."""

from typing import Any

import kube
import pytest
from memory_lab import at, at_ns, condition
from sync_lab import SyncLab, deleting, node, owned_by, pod

from orrery.controllers.garbage import namespace
from orrery.controllers.garbage.garbage_collector import GarbageCollector
from orrery.machinery.objects import Document, owners_of
from orrery.machinery.resources import CONFIGMAPS, NAMESPACES, NODES, PODS

FOREGROUND = "foregroundDeletion"


def thing(name: str, *owners: Document, **metadata: Any) -> Document:
    return kube.thing("ConfigMap", name, metadata={**(owned_by(*owners) if owners else {}), **metadata})


OWNER, OTHER = thing("owner"), thing("other")


@pytest.mark.parametrize(("owners", "there", "left"), [
    ([OWNER], [OWNER], ["owner"]), ([OWNER], [], None), ([OWNER], [thing("owner", uid="a-new")], None),
    ([OWNER], [thing("owner", uid="z-new")], None), ([OWNER, OTHER], [OTHER], ["other"]),
    ([OWNER], [deleting(OWNER)], ["owner"]),
    ([OWNER, OTHER], [deleting(OWNER, FOREGROUND), OTHER], ["other"]), ([node()], [node()], ["n1"]),
    ([node()], [], None),
    ([kube.thing("Unknown", "x", version="example.com/v1")], [], ["x"]), ([OWNER], [deleting(OWNER, "orphan")], []),
])
def test_an_object_goes_with_its_last_owner(
    owners: list[Document], there: list[Document], left: list[str] | None
) -> None:
    lab = SyncLab(GarbageCollector, thing("dependent", *owners), *there)
    is_there = "dependent" in lab.names(CONFIGMAPS)
    assert ([each["name"] for each in owners_of(lab.get(CONFIGMAPS, "dependent"))] if is_there else None) == left
    assert not lab.events() and (left is not None or lab.reports()[0][1] == "the owner is gone")


@pytest.mark.parametrize("failing", ["", "get"])
def test_an_owner_that_the_cache_lacks_is_looked_up(failing: str) -> None:
    lab = SyncLab(GarbageCollector, failing=failing)
    lab.hold_watches(NODES)
    lab.put(node(), thing("dependent", node()))
    assert lab.writes() == [] and bool(lab.failed_syncs()) == bool(failing)


@pytest.mark.parametrize(("finalizers", "waits", "has_dependents", "propagation"), [
    ([], False, True, "Background"), (["orphan"], False, False, "Orphan"), ([FOREGROUND], False, False, "Foreground"),
    ([], True, True, "Foreground"), ([], True, False, "Background"),
])
def test_a_deletion_in_the_foreground_is_passed_on(
    finalizers: list[str], waits: bool, has_dependents: bool, propagation: str
) -> None:
    middle = thing("middle", OWNER, finalizers=finalizers)
    lab = SyncLab(
        GarbageCollector, middle, *[deleting(OWNER, FOREGROUND)] * waits, *[thing("last", middle)] * has_dependents
    )
    assert lab.options("delete configmaps/middle")["propagation"] == propagation


@pytest.mark.parametrize("end", ["deleted", "disowned", "unblocked"])
def test_an_owner_waits_only_for_blocking_dependents(end: str) -> None:
    lab = SyncLab(GarbageCollector, OWNER, thing("slow", OWNER, finalizers=["test/keep"]))
    lab.put(deleting(OWNER, "a/keep", FOREGROUND, "test/keep"))
    assert FOREGROUND in lab.get(CONFIGMAPS, "owner")["metadata"]["finalizers"] and lab.times("delete configmaps/slow")
    if end == "deleted":
        lab.remove(CONFIGMAPS, "slow")
    else:
        references = [{**owned_by(OWNER)["ownerReferences"][0], "blockOwnerDeletion": False}] * (end == "unblocked")
        lab.change(CONFIGMAPS, "slow", {"metadata": {"ownerReferences": references}})
    assert lab.get(CONFIGMAPS, "owner")["metadata"]["finalizers"] == ["a/keep", "test/keep"]


def test_objects_that_own_each_other_do_not_wait_for_ever() -> None:
    lab = SyncLab(
        GarbageCollector, deleting(thing("owner", OTHER), FOREGROUND), thing("other", OWNER, finalizers=["test/keep"])
    )
    assert lab.names(CONFIGMAPS) == ["other"]


def test_orphaning_keeps_the_other_owners() -> None:
    last = thing("z-last")
    lab = SyncLab(GarbageCollector, deleting(OWNER, "orphan"), OTHER, last, thing("dependent", OWNER, OTHER, last))
    assert [each["name"] for each in owners_of(lab.get(CONFIGMAPS, "dependent"))] == ["other", "z-last"]


@pytest.mark.parametrize("code", [404, 500])
def test_an_owner_stays_until_its_dependents_are_released_or_gone(code: int) -> None:
    lab = SyncLab(GarbageCollector, OWNER, thing("dependent", OWNER))
    lab.fail("patch configmaps/dependent", code)
    lab.put(deleting(OWNER, "orphan"))
    assert ("owner" in lab.names(CONFIGMAPS)) == (code == 500)


def test_an_owner_in_another_namespace_is_reported() -> None:
    owned_node = kube.node(metadata=owned_by(OWNER))
    lab = SyncLab(
        GarbageCollector, OWNER, thing("far", OWNER, namespace="other"), thing("near", OWNER, namespace="a"), owned_node
    )
    assert lab.events() == ["OwnerRefInvalidNamespace"] * 3 and lab.names(CONFIGMAPS) == ["owner"] and lab.all(NODES)


def terminating(*finalizers: str) -> Document:
    return kube.thing(
        "Namespace", "default", namespace="", metadata={"deletionTimestamp": at(0)},
        spec={"finalizers": ["kubernetes", *finalizers]}
    )


def problems(lab: SyncLab) -> dict[str, str]:
    return {
        each["reason"]: each["message"] for each in lab.status(NAMESPACES, "default")["conditions"]
        if each["status"] == "True"
    }


def test_pods_go_first_and_the_namespace_is_looked_at_again_after_half_their_grace_period() -> None:
    lab = SyncLab(
        namespace.NamespaceController, terminating("a/b", "other/keep"), pod("a", terminationGracePeriodSeconds=41),
        thing("settings")
    )
    lab.run_to(35)
    assert [round(time) for time in lab.times("list apiservices")] == [5, 10, 31] and lab.names(CONFIGMAPS)
    assert problems(lab) == {"SomeResourcesRemain": "Some resources are remaining: pods. has 1 resource instances"}
    assert lab.reports() == [("terminating, with 1 pods left", "it is not empty", ["deleted 1 pods"])]
    lab.run_to(53)
    assert "1 remaining: unexpected items still remain" in problems(lab)["ContentDeletionFailed"]
    lab.remove(PODS, "a")
    lab.run(30)
    assert lab.get(NAMESPACES, "default")["spec"]["finalizers"] == ["a/b", "other/keep"] and not problems(lab)
    assert not lab.names(CONFIGMAPS)


def test_the_conditions_name_finalizers_errors_and_groups_that_do_not_answer() -> None:
    services = [
        kube.thing("APIService", name, version="apiregistration.k8s.io/v1", namespace="", status={
            "conditions": [condition("Available", up)]
        },
                   spec={"group": name, "version": "v1", **({"service": {}} if name != "local" else {})})
        for name, up in (("down", "False"), ("up", "True"), ("local", "False"))
    ]
    kept = thing("a", finalizers=["x/y"]), kube.thing("Secret", "b", metadata={"finalizers": ["x/y"]})
    lab = SyncLab(namespace.NamespaceController, terminating(), *kept, *services, failing="list configmaps")
    lab.api.failures = {"list limitranges": lab.api.failures["list configmaps"]}
    lab.run(20)
    found = problems(lab)
    assert found["SomeFinalizersRemain"].endswith("x/y in 2 resource instances")
    assert found["ContentDeletionFailed"].endswith("1 remaining: no")
    assert "1 failing" in found["DiscoveryFailed"] and "down/v1" in found["DiscoveryFailed"] and len(found) == 4
    assert [round(time) for time in lab.times("list apiservices")] == [5, 10, 18]


@pytest.mark.parametrize(("one", "seconds", "is_overdue"), [
    (pod("a", terminationGracePeriodSeconds=9), 8, False), (pod("a", terminationGracePeriodSeconds=9), 9, True),
    (pod("a"), 0, True),
    (pod("a", "Failed", terminationGracePeriodSeconds=9), 0, True),
    (pod("a", metadata={"finalizers": ["x/y"]}), 99, False),
])
def test_pods_are_overdue_after_their_grace_period(one: Document, seconds: int, is_overdue: bool) -> None:
    assert namespace.is_overdue(terminating(), {PODS: [one]}, at_ns(seconds)) == is_overdue


def test_dependents_that_do_not_block_are_deleted_as_soon_as_their_owner_waits() -> None:
    loose = thing("loose", ownerReferences=[{**owned_by(OWNER)["ownerReferences"][0], "blockOwnerDeletion": False}])
    lab = SyncLab(GarbageCollector, OWNER, loose, thing("slow", OWNER, finalizers=["test/keep"]))
    lab.put(deleting(OWNER, FOREGROUND))
    assert lab.names(CONFIGMAPS) == ["owner", "slow"]
