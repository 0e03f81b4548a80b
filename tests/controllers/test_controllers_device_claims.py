"""ResourceClaims from their creation to their end, and evictions for the taints of their devices."""

from typing import Any

import kube
import pytest
from memory_lab import at
from sync_lab import SyncLab, deleting, owned_by, pod

from orrery.controllers.nodes.device_taint_eviction import DeviceTaintEvictionController
from orrery.controllers.nodes.device_taint_rules import RuleEffect, condition_of
from orrery.controllers.nodes.resource_claims import ResourceClaimController, generate_name
from orrery.machinery.objects import Document, name_of
from orrery.machinery.resources import DEVICETAINTRULES, PODS, RESOURCECLAIMS, RESOURCECLAIMTEMPLATES, RESOURCESLICES
from orrery.machinery.workloads.resource_claims import FINALIZER, POD_CLAIM_ANNOTATION

TAINT = {"key": "broken", "effect": "NoExecute", "timeAdded": at(-5)}
TEMPLATE = kube.thing("ResourceClaimTemplate", "gpus", version=RESOURCECLAIMTEMPLATES.api_version, spec={
    "metadata": {"labels": {"a": "b"}, "annotations": {"c": "d"}}, "spec": {"devices": {"requests": []}},
})
FROM_TEMPLATE = [{"name": "shared", "resourceClaimName": "other"}, {"name": "gpu", "resourceClaimTemplateName": "gpus"}]


def claim(*users: str, name: str = "gpu", tolerations: Any = (), allocated: bool = True, **metadata: Any) -> Document:
    result = {"driver": "d", "pool": "p", "device": "gpu-0", "request": "r", "tolerations": [*tolerations]}
    status = {
        **({"reservedFor": [{"resource": "pods", "name": user, "uid": user} for user in users]} if users else {}),
        **({"allocation": {"devices": {"results": [result]}}} if allocated else {}),
    }
    return kube.thing(
        "ResourceClaim", name, version=RESOURCECLAIMS.api_version, metadata=metadata, spec={}, status=status
    )


def user(name: str = "a", state: str = "ready", **more: Any) -> Document:
    return pod(name, state, resourceClaims=[{"name": "gpu", "resourceClaimName": "gpu"}], **more)


def devices(*taints: Document) -> Document:
    listed = [{"name": "gpu-0", "taints": [*taints]}, {"name": "gpu-1"}]
    return kube.thing("ResourceSlice", "slice", version=RESOURCESLICES.api_version, namespace="",
                      spec={"driver": "d", "pool": {"name": "p"}, "devices": listed})


def rule(effect: str = "NoExecute", **selector: str) -> Document:
    return kube.thing("DeviceTaintRule", "rule", version=DEVICETAINTRULES.api_version, namespace="",
                      spec={"deviceSelector": {"driver": "d", **selector}, "taint": {**TAINT, "effect": effect}})


def tolerations(*seconds: int | None) -> list[Document]:
    return [{"key": "broken", "operator": "Exists", "tolerationSeconds": each} for each in seconds]


@pytest.mark.parametrize("source", [devices(TAINT), rule()], ids=["slice", "rule"])
@pytest.mark.parametrize(
    ("seconds", "times"), [((), [0]), ((15,), [10]), ((15, 25), [20]), ((15, None), []), ((-9,), [0])]
)
def test_a_pod_is_evicted_when_the_longest_toleration_of_its_claim_ends(
    source: Document, seconds: Any, times: Any
) -> None:
    lab = SyncLab(DeviceTaintEvictionController, user(), user("unreserved"), source)
    lab.put(claim("a", tolerations=tolerations(*seconds)))
    lab.run(30)
    assert [round(time) for time in lab.times("delete")] == times


@pytest.mark.parametrize("objects", [
    (devices({**TAINT, "effect": "NoSchedule"}), user()), (rule("NoSchedule"), user()), (rule(device="gpu-1"), user()),
    (rule(), user(state="deleting")), (rule(), user(state="Succeeded")), (rule(), user(node="")), (rule(),),
])
def test_other_taints_and_pods_that_do_not_run_cause_no_eviction(objects: tuple[Document, ...]) -> None:
    assert SyncLab(DeviceTaintEvictionController, claim("a"), *objects).writes("pods") == []


@pytest.mark.parametrize("end", ["slice deleted", "taint removed", "rule deleted", "rule changed"])
def test_an_eviction_is_cancelled_when_the_taint_ends(end: str) -> None:
    lab = SyncLab(DeviceTaintEvictionController, user(), claim("a", tolerations=tolerations(15)))
    lab.put(rule() if "rule" in end else devices(TAINT))
    if "deleted" in end:
        lab.remove(*((DEVICETAINTRULES, "rule") if "rule" in end else (RESOURCESLICES, "slice")))
    else:
        lab.put(rule(device="gpu-1") if "rule" in end else devices())
    lab.run(30)
    assert lab.events("DeviceTaintManagerEviction") == ["Cancelling deletion"] and not lab.times("delete")


def test_a_rule_counts_the_pods_that_it_will_evict_and_has_evicted() -> None:
    lab = SyncLab(
        DeviceTaintEvictionController, user(), user("b"), claim("a", "b", tolerations=tolerations(15)), rule()
    )
    shown = DEVICETAINTRULES, "rule", "EvictionInProgress", "status", "reason", "message"
    assert lab.condition(*shown) == ("True", "PodsPendingEviction", "2 pods need to be evicted in 1 namespace.")
    lab.run(11)
    lab.remove(PODS, "a", "b")
    assert lab.condition(*shown) == ("False", "Completed", "2 pods evicted since starting the controller.")
    assert len(lab.writes("rules")) == 2


def test_a_rule_without_effect_says_once_what_it_would_do() -> None:
    lab = SyncLab(DeviceTaintEvictionController, user(), claim("a"), devices(), rule("None"))
    lab.remove(PODS, "a")
    lab.controller.queue.add("rule:rule")
    lab.run(1)
    (message,) = lab.condition(DEVICETAINTRULES, "rule", "EvictionInProgress", "message")
    assert message.startswith(
        "2 published devices selected. 1 allocated device selected. 1 pod would be evicted in 1 name"
    )
    assert lab.writes() == ["patch devicetaintrules/rule/status"]


@pytest.mark.parametrize(("effect", "namespaces", "reason", "text"), [
    ("NoExecute", "", "NotStarted", ""),
    ("NoExecute", "a", "PodsPendingEviction", "1 pod needs to be evicted in 1 namespace."),
    ("NoExecute", "aab", "PodsPendingEviction", "3 pods need to be evicted in 2 different namespaces."),
    (
        "None", "", "NoEffect",
        "0 published devices selected. 0 allocated devices selected. 0 pods would be evicted in 0 diff"
    ),
    ("None", "ab", "NoEffect", "2 pods would be evicted in 2 different namespaces"),
    ("NoSchedule", "a", "OtherEffect", "only"),
])
def test_the_condition_of_a_rule(effect: str, namespaces: str, reason: str, text: str) -> None:
    found = condition_of(rule(effect), RuleEffect([kube.pod(namespace=each) for each in namespaces]))
    assert found["reason"] == reason and text in found["message"] and "since" not in found["message"]


def test_a_pod_gets_one_claim_from_its_template_and_another_if_that_is_lost() -> None:
    lab = SyncLab(ResourceClaimController, pod("a", "Pending", node="", resourceClaims=FROM_TEMPLATE))
    assert '"gpus" not found' in lab.events("FailedResourceClaimCreation")[0]
    lab.fail("patch pods")
    lab.put(TEMPLATE)
    lab.run(1)
    lab.api.failures.clear()
    lab.run(3)
    (made,) = lab.all(RESOURCECLAIMS)
    assert made["metadata"]["labels"] == {"a": "b"}
    assert made["metadata"]["annotations"] == {"c": "d", POD_CLAIM_ANNOTATION: "gpu"}
    lab.remove(RESOURCECLAIMS, name_of(made))
    (second,) = lab.names(RESOURCECLAIMS)
    assert lab.status(PODS, "a")["resourceClaimStatuses"] == [{"name": "gpu", "resourceClaimName": second}]


def test_only_entries_that_need_a_claim_of_a_pod_that_will_run_get_one() -> None:
    entries = [{"name": name, "resourceClaimTemplateName": "gpus"} for name in ("none", "foreign")]
    status = {"resourceClaimStatuses": [{"name": "none"}, {"name": "foreign", "resourceClaimName": "gpu"}]}
    ended = (pod(state.lower(), state, resourceClaims=entries) for state in ("deleting", "Failed"))
    lab = SyncLab(
        ResourceClaimController, TEMPLATE, claim(allocated=False), pod("a", resourceClaims=entries, status=status),
        *ended
    )
    assert lab.writes() == ["create resourceclaims/a-foreign-", "patch pods/a/status"]


@pytest.mark.parametrize(("node", "allocated", "users"), [("n1", True, "ba"), ("", True, "b"), ("n1", False, "b")])
def test_an_allocated_claim_is_reserved_for_a_pod_that_got_its_node_without_the_scheduler(
    node: str, allocated: bool, users: str
) -> None:
    lab = SyncLab(ResourceClaimController, claim("b", allocated=allocated), user(node=node), user("b"))
    assert "".join(each["name"] for each in lab.status(RESOURCECLAIMS, "gpu")["reservedFor"]) == users


@pytest.mark.parametrize(("other", "stays"), [
    (user("b"), True), (user("b", "deleting"), True), (user("b", "deleting", node=""), False),
    (user("b", "Failed"), False),
    (pod("b", metadata={"uid": "successor"}), False), (pod("c"), False),
])
def test_a_claim_is_freed_with_the_last_pod_that_can_run(other: Document, stays: bool) -> None:
    lab = SyncLab(ResourceClaimController, claim("a", "b", finalizers=["test/keep", FINALIZER]), user(), other)
    assert len(lab.status(RESOURCECLAIMS, "gpu")["reservedFor"]) == 1 + stays
    lab.put(user(state="Succeeded"))
    found = lab.get(RESOURCECLAIMS, "gpu")
    assert found["status"] == (claim("b")["status"] if stays else {})
    assert found["metadata"]["finalizers"] == ["test/keep", FINALIZER][: 1 + stays]


def test_only_allocations_of_the_scheduler_are_undone_and_also_those_of_a_deleted_claim() -> None:
    lab = SyncLab(ResourceClaimController, claim("gone"), claim(name="unused", finalizers=[FINALIZER]))
    assert lab.writes() == ["update resourceclaims/gpu/status"]
    assert [*lab.status(RESOURCECLAIMS, "gpu")] == ["allocation"]
    lab.put(deleting(claim(name="going"), FINALIZER))
    assert lab.writes()[0] == "update resourceclaims/going/status" and "going" not in lab.names(RESOURCECLAIMS)
    lab.put(deleting(claim(name="going", allocated=False), FINALIZER))
    assert lab.writes() == ["update resourceclaims/going"]
    lab.put(user(), deleting(claim("a"), FINALIZER), deleting(claim(name="foreign")))
    assert lab.writes() == []


def test_a_pod_that_the_cache_lacks_keeps_its_reservation() -> None:
    lab = SyncLab(ResourceClaimController)
    lab.hold_watches(PODS)
    lab.put(user())
    lab.put(claim("a"))
    assert lab.writes() == []


@pytest.mark.parametrize(("owner", "there", "is_deleted"), [
    (pod("a"), pod("a", "Succeeded"), True), (pod("a"), pod("a", metadata={"uid": "successor"}), True),
    (pod("a"), pod("a"), False), (pod("a"), pod("b"), False),
    (kube.workload("Deployment", "a"), pod("a", "Failed"), False),
])
def test_a_generated_claim_is_deleted_when_its_pod_is_done(owner: Document, there: Document, is_deleted: bool) -> None:
    lab = SyncLab(ResourceClaimController, claim(allocated=False, **owned_by(owner)), there)
    assert lab.writes() == ["delete resourceclaims/gpu"] * is_deleted


def test_long_names_of_claims_are_shortened_in_proportion_to_fit_a_label() -> None:
    assert generate_name("p" * 50, "e" * 5) == f"{'p' * 50}-eeeee-"
    assert generate_name("p" * 51, "e" * 5) == f"{'p' * 50}-eeee"
    assert generate_name("p" * 200, "e" * 60) == f"{'p' * 43}-{'e' * 13}"
