"""Single steps of the Deployment controller: sizes, annotations, failures, and the conditions of a rollout."""

from typing import Any

import kube
import pytest
from controller_objects import deployment, replica_set
from memory_lab import at, at_ns
from sync_lab import TERMINATING_NAMESPACE, SyncLab, deleting, owned_by, pod

from orrery.controllers.workloads import deployment_plan as plan
from orrery.controllers.workloads import deployment_status as status
from orrery.controllers.workloads.deployment import DeploymentController
from orrery.kernel import SECOND
from orrery.machinery.objects import Document, annotations_of, name_of, owners_of
from orrery.machinery.resources import DEPLOYMENTS, PODS, REPLICASETS
from orrery.machinery.writing.defaults import apply_defaults

RECREATE = {"strategy": {"type": "Recreate"}}


def owned(
    name: str, size: int, image: str = "web:1", revision: int = 1, desired: int = 0, most: int = 0, **counts: Any
) -> Document:
    marks = {plan.REVISION: str(revision), **({plan.DESIRED: str(desired), plan.MAXIMUM: str(most)} if desired else {})}
    made = replica_set(name, size, image=image, annotations=marks, born=at(revision - 100), **counts)
    made["metadata"] |= owned_by(deployment(), labels={"app": "web"})
    return made


def sizes(lab: SyncLab) -> list[int]:
    return [plan.replicas(each) for each in lab.all(REPLICASETS)]


@pytest.mark.parametrize(("wanted", "surge", "before", "most", "after"), [
    (15, 3, (8, 5), 13, (11, 7)), (5, 3, (8, 5), 13, (5, 3)), (0, 3, (8, 5), 13, (0, 0)), (10, 3, (8, 5), 13, (8, 5)),
    (5, 0, (2, 2), 4, (2, 3)), (3, 0, (2, 2), 4, (1, 2)), (1, 0, (2, 2), 4, (0, 1)), (9, 1, (1, 1, 1), 3, (3, 3, 4)),
    (2, 0, (1, 1, 1), 3, (0, 1, 1)), (1, 0, (1, 1, 1), 3, (0, 0, 1)), (8, 0, (3, 1), 0, (7, 1)),
    (4, 0, (3, 0), 3, (4, 0)),
    (4, 0, (0, 0), 3, (0, 4)), (4, 0, (1, 0), 3, (4, 0)),
])
def test_scaling_during_a_rollout_keeps_the_proportions(
    wanted: int, surge: int, before: Any, most: int, after: Any
) -> None:
    sets = [owned(f"s{number}", size, revision=number, desired=99, most=most) for number, size in enumerate(before)]
    scaled = deployment(wanted, surge=surge, unavailable=1)
    for new, old in ((sets[-1], sets[:-1]), (None, sets)):
        found = plan.proportional_sizes(scaled, new, old)
        assert found == {
            name_of(each): size for each, size in zip(sets, after, strict=True) if size != plan.replicas(each)
        }


@pytest.mark.parametrize(
    ("size", "desired", "available", "is_done"), [(3, 3, 3, True), (3, 3, 2, False), (3, 2, 3, False), (2, 3, 3, False)]
)
def test_old_sets_are_emptied_if_the_new_one_has_all_replicas_available(
    size: int, desired: int, available: int, is_done: bool
) -> None:
    new, old = owned("new", size, desired=desired, most=4, available=available), [owned("old", 1), owned("empty", 0)]
    assert plan.proportional_sizes(deployment(3, **RECREATE), new, old) == ({"old": 0} if is_done else {})


def test_the_history_of_revisions_of_a_set_is_cut_at_2000_characters() -> None:
    for length, first in ((1996, "1" * 1996), (1997, "2")):
        used = replica_set("a", 0, annotations={plan.REVISION: "3", plan.REVISION_HISTORY: f"{'1' * length},2"})
        assert plan.set_annotations(deployment(), used, 4)[plan.REVISION_HISTORY].split(",")[0] == first
    assert plan.set_annotations(deployment(), used, 3) == annotations_of(used)
    assert plan.revision(replica_set("a", 0)) == 0


def test_only_old_sets_that_are_certainly_empty_leave_the_history() -> None:
    old = [
        owned("wanted", 1, revision=1), owned("stale", 0, revision=2, observedGeneration=0),
        owned("empty", 0, revision=3)
    ]
    old += [
        deleting(owned("going", 0, revision=0)),
        *(owned(f"kept-{number}", 0, revision=number) for number in range(4, 14))
    ]
    assert [*map(name_of, plan.surplus_history(deployment(), old[::-1]))] == ["empty"]
    assert plan.surplus_history(deployment(revisionHistoryLimit=14), old) == []


def test_a_paused_deployment_scales_and_cleans_up_but_makes_no_new_set() -> None:
    lab = SyncLab(
        DeploymentController, deployment(4, paused=True, revisionHistoryLimit=0), owned("a", 2, desired=2, most=3),
        owned("b", 0, revision=0)
    )
    assert sizes(lab) == [4] and lab.events("ScalingReplicaSet") == ["Scaled up replica set a from 2 to 4"]
    assert lab.condition(DEPLOYMENTS, "web", "Progressing") == ("Unknown", "DeploymentPaused")


@pytest.mark.parametrize(("before", "desired", "patched"), [((4, 0), 3, "a"), ((4, 0), 4, ""), ((4, 1), 4, "ab")])
def test_sets_that_keep_their_size_learn_the_new_number_of_replicas(before: Any, desired: int, patched: str) -> None:
    sets = [owned(name, size, desired=desired, most=9) for name, size in zip("ab", before, strict=True)]
    lab = SyncLab(DeploymentController, deployment(4, paused=True), *sets)
    assert lab.writes("replicasets") == [f"patch replicasets/{name}" for name in patched]


def test_a_new_set_that_is_too_large_shrinks_and_gets_revision_and_min_ready_seconds() -> None:
    lab = SyncLab(
        DeploymentController, deployment(2, minReadySeconds=7), owned("new", 5, "web:2"), owned("old", 0, revision=4)
    )
    new = lab.get(REPLICASETS, "new")
    assert (sizes(lab), new["spec"]["minReadySeconds"], plan.revision(new)) == ([2, 0], 7, 5)
    assert lab.events("ScalingReplicaSet") == ["Scaled down replica set new from 5 to 2"]
    assert annotations_of(lab.get(DEPLOYMENTS, "web")) == {plan.REVISION: "5"}
    lab.change(DEPLOYMENTS, "web", {"spec": {"minReadySeconds": None}})
    assert lab.get(REPLICASETS, "new")["spec"]["minReadySeconds"] == 0


def test_recreate_waits_for_the_status_of_the_old_set_and_for_its_last_pod() -> None:
    old = owned("old", 1)
    lab = SyncLab(
        DeploymentController, deployment(2, **RECREATE), old, owned("new", 0, "web:2", 2),
        pod("ended", "Failed", owner=old)
    )
    assert sizes(lab) == [0, 0]
    lab.put(pod("last", "deleting", owner=old))
    lab.change(REPLICASETS, "old", {"status": {"replicas": 0}})
    assert sizes(lab) == [0, 0]
    lab.remove(PODS, "last")
    assert sizes(lab) == [0, 2]


@pytest.mark.parametrize(("deadline_s", "details", "shown"), [
    (600, {}, ("False", "ReplicaSetCreateError")), (status.UNSET, {}, (None, None)),
    (600, TERMINATING_NAMESPACE, (None, None)),
])
def test_a_set_that_cannot_be_created_shows_in_the_status(deadline_s: int, details: Document, shown: Any) -> None:
    lab = SyncLab(DeploymentController)
    lab.fail("create replicasets", 403, "Forbidden", **details)
    lab.put(deployment(progressDeadlineSeconds=deadline_s))
    assert lab.condition(DEPLOYMENTS, "web", "Progressing") == shown and bool(lab.events()) == (not details)


@pytest.mark.parametrize("slow", [DEPLOYMENTS, REPLICASETS], ids=["deployments", "sets"])
def test_it_waits_for_its_own_writes_and_reports_no_scaling_of_an_empty_set(slow: Any) -> None:
    lab = SyncLab(DeploymentController)
    lab.api.store(DEPLOYMENTS, apply_defaults(DEPLOYMENTS, deployment(0)))
    lab.hold_watches(slow)
    lab.run(2)
    lab.release_watches()
    lab.run(1)
    assert len(lab.writes("replicasets")) == 1 and not lab.failed_syncs() and not lab.events()
    assert plan.revision(lab.all(REPLICASETS)[0]) == 1


@pytest.mark.parametrize("is_deleted", [False, True])
def test_sets_are_adopted_and_released_unless_something_is_being_deleted(is_deleted: bool) -> None:
    orphans = [
        kube.workload("ReplicaSet", name, metadata={"labels": {"app": "web"}}, replicas=0)
        for name in ("a", "b", "going")
    ]
    other = kube.workload("ReplicaSet", "other", metadata=owned_by(deployment()), replicas=0)
    wanted = deployment(0, paused=True)
    lab = SyncLab(
        DeploymentController, deleting(wanted) if is_deleted else wanted, *orphans[:2], deleting(orphans[2]), other
    )
    assert [
        name_of(each) for each in lab.all(REPLICASETS) if owners_of(each)
    ] == (["other"] if is_deleted else ["a", "b"])
    assert len(lab.times("get deployments")) == (not is_deleted)


def test_a_rollout_times_out_a_second_after_its_deadline_without_any_other_change() -> None:
    lab = SyncLab(DeploymentController, deployment(1, progressDeadlineSeconds=30))
    lab.run(100)
    assert lab.times("update deployments")[-1] == 31
    assert lab.condition(DEPLOYMENTS, "web", "Progressing") == ("False", "ProgressDeadlineExceeded")


NUMBERS = ("replicas", "updatedReplicas", "readyReplicas", "availableReplicas")


def counted(*numbers: int) -> Document:
    return {"observedGeneration": 1, **{name: number for name, number in zip(NUMBERS, numbers, strict=True) if number}}


@pytest.mark.parametrize(("before", "after", "is_progress"), [
    ((0, 0, 0, 0), (0, 0, 0, 0), False), ((0, 0, 0, 0), (1, 1, 0, 0), True), ((1, 0, 0, 0), (0, 0, 0, 0), True),
    ((1, 0, 0, 0), (1, 0, 1, 0), True), ((1, 0, 1, 0), (1, 0, 1, 1), True), ((0, 0, 0, 0), (1, 0, 0, 0), False),
    ((2, 2, 2, 2), (1, 1, 1, 1), False), ((1, 1, 1, 1), (0, 0, 0, 0), False), ((3, 1, 2, 2), (3, 1, 2, 2), False),
])
def test_progress_is_more_new_ready_or_available_pods_or_fewer_old_ones(
    before: Any, after: Any, is_progress: bool
) -> None:
    assert status.is_progressing(deployment(status=counted(*before)), counted(*after)) == is_progress


@pytest.mark.parametrize(("wanted", "numbers", "is_complete"), [
    (0, (0, 0, 0, 0), True), (1, (1, 1, 1, 1), True), (1, (2, 1, 1, 1), False), (1, (1, 0, 1, 1), False),
    (1, (1, 1, 1, 0), False),
    (1, (0, 1, 1, 1), False), (1, (1, 2, 1, 1), False), (1, (1, 1, 1, 2), False),
])
def test_a_rollout_is_complete_with_exactly_the_wanted_pods(wanted: int, numbers: Any, is_complete: bool) -> None:
    assert status.is_complete(deployment(wanted), counted(*numbers)) == is_complete
    assert not status.is_complete(deployment(wanted), {**counted(*numbers), "observedGeneration": 0})


@pytest.mark.parametrize(("reason", "after_s", "timed_out", "recheck_s"), [
    ("ReplicaSetUpdated", 600, False, 1), ("ReplicaSetUpdated", 601, True, 1), ("ReplicaSetUpdated", 0, False, 601),
    ("ProgressDeadlineExceeded", 0, True, None), ("NewReplicaSetAvailable", 601, False, 1),
])
def test_the_default_deadline_is_ten_minutes_after_the_last_progress(
    reason: str, after_s: int, timed_out: bool, recheck_s: Any
) -> None:
    stored = {"conditions": [status.progressing("True", reason, "", at(0))]}
    assert status.has_timed_out(deployment(status=stored), at_ns(after_s)) == timed_out
    assert status.recheck_in_ns(deployment(), stored, at_ns(after_s)) == (recheck_s and recheck_s * SECOND)
    endless = deployment(status=stored, progressDeadlineSeconds=2**31 - 1)
    assert not status.has_timed_out(endless, at_ns(after_s)) and status.recheck_in_ns(endless, stored, 0) is None
    assert status.has_deadline(deployment(progressDeadlineSeconds=2**31 - 2))
    assert not status.has_timed_out(deployment(), at_ns(0))


@pytest.mark.parametrize(
    ("wanted", "available", "holds"), [(4, 3, "True"), (4, 2, "False"), (1, 0, "False"), (0, 0, "True")]
)
def test_a_deployment_is_available_with_all_but_max_unavailable_pods(wanted: int, available: int, holds: str) -> None:
    found = status.status_of(deployment(wanted), replica_set("new", wanted, available), [], at(0))
    assert found["conditions"][0]["status"] == holds and found.get("unavailableReplicas", 0) == wanted - available


@pytest.mark.parametrize(("reason", "paused", "after"), [
    ("ReplicaSetUpdated", True, "DeploymentPaused"), ("DeploymentPaused", False, "DeploymentResumed"),
    ("ProgressDeadlineExceeded", True, "ProgressDeadlineExceeded"), ("DeploymentPaused", True, "DeploymentPaused"),
])
def test_a_pause_shows_in_the_status_unless_the_rollout_has_timed_out(reason: str, paused: bool, after: str) -> None:
    stored = {"conditions": [status.progressing("Unknown", reason, "", at(0))], **counted(1, 1, 0, 0)}
    wanted = deployment(1, paused=paused, status=stored)
    lab = SyncLab(DeploymentController, wanted, owned("new", 1, "web:2", available=0))
    assert lab.condition(DEPLOYMENTS, "web", "Progressing")[1] == after


def test_a_large_rollout_completes_and_stays_complete_when_a_pod_fails() -> None:
    lab = SyncLab(DeploymentController, deployment(1000), owned("new", 1000, "web:2", desired=1000, most=1250))
    lab.change(REPLICASETS, "new", {"status": {"availableReplicas": 1}})
    lab.run(700)
    assert lab.condition(DEPLOYMENTS, "web", "Progressing") == ("True", "NewReplicaSetAvailable")
    assert lab.condition(DEPLOYMENTS, "web", "Available")[0] == "False" and not lab.events()
