"""The guarantees of a StatefulSet: the order of its Pods, partitions, claims, revisions and status."""

from typing import Any

import kube
import pytest
from memory_lab import at_ns, condition
from sync_lab import TERMINATING_NAMESPACE, SyncLab, deleting, owned_by, pod

from orrery.controllers.workloads import revisions
from orrery.controllers.workloads import statefulset_plan as plan
from orrery.controllers.workloads.statefulset import StatefulSetController
from orrery.machinery.objects import Document, labels_of, name_of, owners_of
from orrery.machinery.resources import CONTROLLERREVISIONS, PERSISTENTVOLUMECLAIMS, PODS, STATEFULSETS

PARALLEL = {"podManagementPolicy": "Parallel"}
CLAIMS = {"volumeClaimTemplates": [{"metadata": {"name": "data", "annotations": {"a": "b"}}, "spec": {}}]}
STATES = {"r": "ready", "u": "unready", "d": "deleting", "p": "Pending", "f": "Failed", "s": "Succeeded"}


def stateful_set(replicas: int = 3, image: str = "new", **spec: Any) -> Document:
    spec = {"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 0}}, **spec}
    main = kube.container(image=image)
    return kube.workload("StatefulSet", "web", main, metadata={"uid": "web"}, replicas=replicas, **spec)


def rolling(**limits: Any) -> Document:
    return {"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": limits}}


ROLLOUT = plan.Rollout(*(revisions.revision_for(stateful_set(image=image), 1) for image in ("old", "new")))


def pods(states: str, since_s: float = -1000) -> list[Document]:
    """A letter of ``STATES`` for each ordinal: a capital for the new template, "-" for no Pod."""
    return [
        pod(f"web-{number}", STATES[letter.lower()], since_s=since_s, metadata={
            "labels": {revisions.HASH: name_of(ROLLOUT.update if letter.isupper() else ROLLOUT.current)},
        })
        for number, letter in reversed([*enumerate(states)]) if letter != "-"
    ]


def steps(states: str, replicas: int, since_s: float = -1000, **spec: Any) -> str:
    found = plan.steps(stateful_set(replicas, **spec), pods(states, since_s), ROLLOUT, at_ns(0))
    return " ".join(f"{sign}{plan.ordinal_of(each)}" for sign, group in (("+", found.create), ("-", found.delete))
                    for each in group)


@pytest.mark.parametrize(("states", "replicas", "ordered", "parallel"), [
    ("", 3, "+0", "+0 +1 +2"), ("R", 3, "+1", "+1 +2"), ("U", 3, "", "+1 +2"), ("P", 2, "", "+1"), ("D", 2, "", "+1"),
    ("R-R", 3, "+1", "+1"), ("RRR", 3, "", ""), ("RFR", 3, "-1", "-1"), ("RSR", 3, "-1", "-1"), ("UFR", 3, "", "-1"),
    ("RRR", 1, "-2", "-2 -1"), ("RRD", 1, "", "-1"), ("URR", 1, "", "-2 -1"), ("-RR", 1, "+0", "+0 -2 -1"),
    ("RRU", 1, "-2", "-2 -1"), ("RUR", 1, "-2", "-2 -1"), ("RUU", 1, "", "-2 -1"), ("R", 0, "-0", "-0"),
    ("RRF", 2, "-2", "-2"), ("rr", 3, "+2", "+2"), ("rrr", 2, "-2", "-2"),
])
def test_pods_come_in_rising_order_and_go_in_falling_order_before_any_is_updated(
    states: str, replicas: int, ordered: str, parallel: str
) -> None:
    assert (steps(states, replicas), steps(states, replicas, **PARALLEL)) == (ordered, parallel)


@pytest.mark.parametrize(("states", "limits", "ordered", "parallel"), [
    ("rrr", {}, "-2", "-2"), ("rrR", {}, "-1", "-1"), ("rrU", {}, "", ""), ("rrd", {}, "", ""), ("urr", {}, "", "-0"),
    ("rrR", {"partition": 2}, "", ""), ("rrR", {"partition": 1}, "-1", "-1"), ("rrr", {"partition": 3}, "", ""),
    ("rRR", {}, "-0", "-0"), ("rrr", {"maxUnavailable": 2}, "-2 -1", "-2 -1"), ("rrU", {"maxUnavailable": 2}, "", "-1"),
    ("rrrrr", {"maxUnavailable": "59%"}, "-4 -3", "-4 -3"), ("rrr", {"maxUnavailable": "10%"}, "-2", "-2"),
    ("rrUU", {}, "", ""), ("rur", {"maxUnavailable": 2}, "", "-1 -2"),
])
def test_an_update_goes_from_the_last_pod_to_the_partition_within_max_unavailable(
    states: str, limits: Document, ordered: str, parallel: str
) -> None:
    assert steps(states, len(states), **rolling(**limits)) == ordered
    assert steps(states, len(states), **rolling(**limits), **PARALLEL) == parallel


def test_on_delete_replaces_no_pod() -> None:
    assert steps("rrr", 3, updateStrategy={"type": "OnDelete"}) == ""


@pytest.mark.parametrize(("ready_s", "wanted"), [(9, ""), (10, "+1")])
def test_the_next_pod_waits_for_min_ready_seconds(ready_s: int, wanted: str) -> None:
    assert steps("R", 2, -ready_s, minReadySeconds=10) == wanted
    assert steps("R", 2, 0) == "+1"


def test_ordinals_and_the_partition_count_from_the_start_ordinal() -> None:
    late = {"ordinals": {"start": 2}}
    assert steps("", 2, **late, **PARALLEL) == "+2 +3" and steps("RRRR", 2, **late) == "-1"
    assert steps("--rrR", 3, **late, **rolling(partition=1)) == "-3"
    assert not steps("--rRR", 3, **late, **rolling(partition=1))


def test_a_parallel_set_creates_500_pods_at_a_time() -> None:
    assert steps("", 502, **PARALLEL).split()[-1] == "+499"


@pytest.mark.parametrize(("spec", "images"), [
    (rolling(partition=2), "old old new"), (rolling(partition=0), "new new new"), (rolling(), "new new new"),
    ({**rolling(), "status": {"currentReplicas": 1}}, "old new new"),
    ({"updateStrategy": {"type": "OnDelete"}, "status": {"currentReplicas": 3}}, "new new new"),
    ({**rolling(partition=1), "ordinals": {"start": 5}}, "old new new"),
])
def test_a_pod_below_the_partition_comes_back_with_the_old_template(spec: Document, images: str) -> None:
    made = plan.steps(stateful_set(**spec, **PARALLEL), [], ROLLOUT, at_ns(0)).create
    assert " ".join(each["spec"]["containers"][0]["image"] for each in made) == images


@pytest.mark.parametrize(("name", "ordinal", "is_member"), [
    ("web-0", 0, True), ("web-12", 12, True), ("web", -1, False), ("web-a", -1, False), ("web-1-2", 2, False),
    ("app-1", 1, False),
])
def test_only_the_name_of_the_set_with_a_number_is_a_member(name: str, ordinal: int, is_member: bool) -> None:
    assert (plan.ordinal_of(pod(name)), plan.is_member(stateful_set(), pod(name))) == (ordinal, is_member)


@pytest.mark.parametrize(("states", "ordered", "parallel"), [
    ("RRRR", "0! 1! 2! 3", "0! 1! 2! 3"), ("RPRR", "0! 1", "0! 1! 2! 3"), ("RUR", "0!", "0! 1! 2!"),
    ("R-R", "0!", "0! 2!"), ("FRR", "", "1! 2!"),
])
def test_pods_are_corrected_only_as_far_as_the_order_has_come(states: str, ordered: str, parallel: str) -> None:
    for spec, wanted in (({}, ordered), (PARALLEL, parallel)):
        found = plan.to_correct(stateful_set(**spec), pods(states), ROLLOUT, at_ns(0))
        assert " ".join(f"{plan.ordinal_of(each)}{'!' * whole}" for each, whole in found) == wanted


@pytest.mark.parametrize(("states", "counts", "is_complete"), [
    ("rrU", (3, 2, 2, 1, 2), False), ("RRR", (3, 3, 3, 3, 3), True), ("RRU", (3, 2, None, 3, 2), False),
    ("RR", (2, 2, None, 2, 2), False), ("RRRR", (4, 4, None, 4, 4), False), ("rRD", (3, 3, 1, 1, 3), False),
    ("RRRu", (4, 3, 1, 3, 3), False), ("", (0, None, None, None, 0), False),
])
def test_the_update_is_complete_when_exactly_the_wanted_pods_are_new_and_ready(
    states: str, counts: tuple[Any, ...], is_complete: bool
) -> None:
    status = plan.status_of(stateful_set(), pods(states), ROLLOUT, at_ns(0))
    names = ("replicas", "readyReplicas", "currentReplicas", "updatedReplicas", "availableReplicas")
    assert tuple(map(status.get, names)) == counts and status["collisionCount"] == 0
    assert (status["currentRevision"] == status["updateRevision"]) == is_complete


@pytest.mark.parametrize(("policy", "kept", "removed"), [
    ({}, [], []), ({"whenDeleted": "Delete"}, ["web"], ["web"]), ({"whenScaled": "Delete"}, [], ["web-1"]),
    ({"whenDeleted": "Delete", "whenScaled": "Delete"}, ["web"], ["web-1"]),
])
def test_the_retention_policy_gives_a_claim_to_the_set_or_to_a_pod_that_is_removed(
    policy: Document, kept: list[str], removed: list[str]
) -> None:
    lab = SyncLab(
        StatefulSetController, stateful_set(2, **CLAIMS, **PARALLEL, persistentVolumeClaimRetentionPolicy=policy)
    )
    lab.start_pods()
    lab.change(STATEFULSETS, "web", {"spec": {"replicas": 1}})
    claims = lab.all(PERSISTENTVOLUMECLAIMS)
    assert [[owner["name"] for owner in owners_of(each)] for each in claims] == [kept, removed]
    assert claims[0]["metadata"]["annotations"] == {"a": "b"} and labels_of(claims[0]) == {"app": "web"}


def claim(name: str = "data-web-0", **metadata: Any) -> Document:
    return kube.thing("PersistentVolumeClaim", name, metadata=metadata, spec={})


def test_a_claim_of_another_controller_is_left_to_it() -> None:
    owner = stateful_set(1, **CLAIMS, persistentVolumeClaimRetentionPolicy={"whenDeleted": "Delete"})
    lab = SyncLab(StatefulSetController, owner, claim(**owned_by(kube.workload("Deployment", "other"), owner)))
    lab.start_pods()
    assert [each["name"] for each in owners_of(lab.get(PERSISTENTVOLUMECLAIMS, "data-web-0"))] == ["other"]
    assert len(lab.events("ConflictingController")) == 1


def test_a_change_of_the_policy_reaches_the_claims_of_running_pods() -> None:
    lab = SyncLab(StatefulSetController, stateful_set(1, **CLAIMS))
    lab.start_pods()
    assert not lab.events("SuccessfulUpdate")
    lab.change(STATEFULSETS, "web", {"spec": {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"}}})
    assert lab.events("SuccessfulUpdate") == ["Update Pod web-0 in StatefulSet web successful"]
    assert "ConflictingController" not in lab.events()


@pytest.mark.parametrize(("owner", "waits"), [("web-0", True), ("web-1", False)])
def test_a_pod_waits_until_the_claim_of_its_predecessor_is_gone(owner: str, waits: bool) -> None:
    lab = SyncLab(StatefulSetController, stateful_set(1, **CLAIMS), claim(**owned_by(pod(owner))))
    assert lab.names(PODS) == ([] if waits else ["web-0"])
    lab.remove(PERSISTENTVOLUMECLAIMS, "data-web-0")
    lab.run(0.5)
    assert lab.names(PODS) == ["web-0"]


def test_no_pod_is_created_without_its_claims() -> None:
    lab = SyncLab(StatefulSetController, stateful_set(1, **CLAIMS), deleting(claim()))
    assert lab.events("FailedCreate")[0].endswith("StatefulSet web failed error: pvc data-web-0 is being deleted")
    two = [{"metadata": {"name": name}, "spec": {}} for name in "ab"]
    lab = SyncLab(StatefulSetController, stateful_set(1, volumeClaimTemplates=two), failing="create persistent")
    assert "Create Claim a-web-0 for Pod web-0 in StatefulSet web failed error: no" in lab.events("FailedCreate")
    assert lab.events("FailedCreate")[-1].endswith(
        "[failed to create PVC a-web-0: no, failed to create PVC b-web-0: no]"
    )
    assert lab.names(PODS) == [] and lab.status(STATEFULSETS)["replicas"] == 0
    lab.api.failures.clear()
    lab.run(1)
    assert lab.names(PODS) == ["web-0"]


def test_only_a_pending_pod_gets_a_lost_claim_again() -> None:
    lab = SyncLab(StatefulSetController, stateful_set(2, **CLAIMS, **PARALLEL))
    lab.start_pods("web-0")
    lab.remove(PERSISTENTVOLUMECLAIMS, "data-web-0", "data-web-1")
    lab.change(PODS, "web-1", {"status": {"phase": "Pending"}})
    assert lab.names(PERSISTENTVOLUMECLAIMS) == ["data-web-1"] and lab.reports()[-1][0] == "web-1 exists"


def test_a_terminating_namespace_is_not_tried_again() -> None:
    lab = SyncLab(StatefulSetController)
    lab.fail("create persistent", 403, "Forbidden", **TERMINATING_NAMESPACE)
    lab.put(stateful_set(1, **CLAIMS))
    lab.run(5)
    assert not lab.failed_syncs() and len(lab.times("create persistent")) <= 2
    lab.api.failures.clear()
    lab.change(STATEFULSETS, "web", {"spec": {"replicas": 2}})
    assert lab.names(PODS) == ["web-0"]


def test_a_pod_gets_its_name_labels_back() -> None:
    lab = SyncLab(StatefulSetController, stateful_set(1))
    lab.start_pods()
    before = labels_of(lab.get(PODS, "web-0"))
    lab.change(PODS, "web-0", {"metadata": {"labels": {plan.POD_NAME: None, plan.POD_INDEX: None}}})
    assert labels_of(lab.get(PODS, "web-0")) == before and len(lab.events("SuccessfulUpdate")) == 1


def test_pods_become_available_one_by_one_without_any_other_change() -> None:
    lab = SyncLab(StatefulSetController, stateful_set(2, minReadySeconds=10, **PARALLEL))
    lab.start_pods("web-0")
    lab.run_to(3)
    lab.start_pods("web-1")
    for seconds, available in ((9.9, 0), (10.1, 1), (12.9, 1), (13.1, 2)):
        lab.run_to(seconds)
        assert lab.status(STATEFULSETS)["availableReplicas"] == available


def test_a_deleted_set_creates_nothing_and_keeps_the_conditions_of_others() -> None:
    lab = SyncLab(StatefulSetController, deleting(stateful_set(status={"conditions": [condition("Custom")]})))
    assert lab.names(PODS) == [] and lab.status(STATEFULSETS)["conditions"] == [condition("Custom")]


def test_the_history_keeps_unused_revisions_up_to_its_limit_and_a_rollback_gets_the_highest_number() -> None:
    lab = SyncLab(
        StatefulSetController, stateful_set(1, "a", revisionHistoryLimit=1, updateStrategy={"type": "OnDelete"})
    )

    def history(image: str) -> dict[str, int]:
        lab.change(STATEFULSETS, "web", {"spec": {"template": kube.template(kube.container(image=image))}})
        return {revisions.template_of(each)["spec"]["containers"][0]["image"]: each["revision"]
                for each in lab.all(CONTROLLERREVISIONS)}

    assert [history(image) for image in "bcdc"] == [
        {"a": 1, "b": 2}, {"a": 1, "b": 2, "c": 3}, {"a": 1, "c": 3, "d": 4}, {"a": 1, "c": 5, "d": 4},
    ]


def test_a_revision_whose_name_is_taken_gets_another_name() -> None:
    lab = SyncLab(StatefulSetController, stateful_set(0, status={"collisionCount": 0}))
    for number in range(2):
        lab.change(CONTROLLERREVISIONS, lab.status(STATEFULSETS)["updateRevision"], {
            "metadata": {"ownerReferences": None, "labels": None},
        })
        lab.change(STATEFULSETS, "web", {"metadata": {"annotations": {"round": str(number)}}})
        lab.run(1)
        assert lab.status(STATEFULSETS)["collisionCount"] == number + 1
    assert len(lab.names(CONTROLLERREVISIONS)) == 3
