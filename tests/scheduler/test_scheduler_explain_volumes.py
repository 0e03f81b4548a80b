"""`explain` for Pods with PersistentVolumeClaims: fixes, and volumes that earlier Pods already use."""

from __future__ import annotations

import pytest
from scheduler_objects import Object, a_pod
from storage_objects import (
    DRIVER,
    ZONE,
    a_capacity,
    a_claim,
    a_class,
    a_csi_node,
    a_driver,
    a_volume,
    using,
)
from test_scheduler_explain import lets_in, node

from orrery.scheduler import explain, explain_all

A, B = node("a", labels={ZONE: "a"}), node("b", labels={ZONE: "b"})
POD = {"kind": "Pod", **a_pod(volumes=using("data"))}
STATIC = a_class(provisioner="kubernetes.io/no-provisioner")
FULL: list[Object] = [
    a_claim(volume="new"), a_volume("new", handle="new"), a_claim("used", volume="old"), a_volume("old", handle="old"),
    {"kind": "Pod", **a_pod("user", node="a", volumes=using("used"))}, a_csi_node("a", 1), a_class(),
]


@pytest.mark.parametrize(
    ("objects", "first"),
    [
        ([], "make-claim"),
        ([a_class()], "make-claim"),
        ([a_claim(storage_class="slow"), a_class("slow", mode="Immediate")], "bind-claim"),
        ([a_claim(volume="gone")], "make-volume"),
        ([a_claim(), STATIC], "offer-volume"),
        ([a_claim(), a_class(), a_driver(storageCapacity=True), a_capacity("r", "10Mi", "a")], "free-storage"),
        ([a_claim(volume="pv"), a_volume("pv", handle="h"), a_driver(preventPodSchedulingIfMissing=True)],
         "install-driver"),
        (FULL, "attach-more"),
    ],
)
def test_fixes_for_volumes_make_the_pod_schedulable(objects: list[Object], first: str) -> None:
    kinds = lets_in([A, *objects], POD)
    assert kinds and first in kinds


def test_the_fix_says_what_to_do() -> None:
    decision = explain([A, a_claim(), STATIC], POD)
    assert decision.message.startswith("0/1 nodes are available: 1 node(s) didn't find available persistent volumes")
    assert decision.fixes[0].sentence == "Create a 1Gi PersistentVolume of class fast that a can use."
    decision = explain([A, *FULL], POD)
    assert any(f"Raise the limit of {DRIVER} volumes on a by 1." == fix.sentence for fix in decision.fixes)


def test_a_claim_without_a_class_gets_the_default_one() -> None:
    usual = a_class()
    usual["metadata"]["annotations"] = {"storageclass.kubernetes.io/is-default-class": "true"}
    claim = a_claim()
    del claim["spec"]["storageClassName"]
    assert explain([A, claim, usual], POD).selected == "a"
    assert "unbound immediate" in explain([A, claim, a_class()], POD).message


def test_a_claim_with_a_volume_name_counts_as_bound_unless_its_phase_is_pending() -> None:
    volume = a_volume("pv", handle="h")
    assert explain([A, a_claim(volume="pv", bound=False), volume], POD).selected == "a"
    assert explain([A, a_claim(volume="pv", bound=False, phase="Pending"), volume], POD).selected is None


def test_a_volume_used_by_one_pod_is_not_available_to_the_next() -> None:
    pods = [{"kind": "Pod", **a_pod(name, volumes=using(name))} for name in ("one", "two")]
    claims = [a_claim("one"), a_claim("two")]
    first, second = explain_all([A, *claims, STATIC, a_volume(), *pods])
    assert (first.selected, second.selected) == ("a", None)
    assert "didn't find available persistent volumes to bind" in second.message


def test_pods_that_share_a_claim_are_placed_in_the_same_zone() -> None:
    picky = {"kind": "Pod", **a_pod("one", volumes=using("data"), nodeSelector={ZONE: "b"})}
    other = {"kind": "Pod", **a_pod("two", volumes=using("data"))}
    third = {"kind": "Pod", **a_pod("three", volumes=using("data"), nodeSelector={ZONE: "a"})}
    found = explain_all([A, B, a_claim(), a_class(), picky, other, third])
    assert [each.selected for each in found] == ["b", "b", None]
    assert "1 node(s) didn't match PersistentVolume's node affinity" in found[2].message
