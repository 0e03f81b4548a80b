"""The ReplicaSet controller against a real API server and etcd: the number of Pods, and their ownership.

Source: the Kubernetes documentation's page on ReplicaSets; pkg/controller/replicaset.
"""

from typing import Any

import pytest
from rollout_lab import RolloutLab, pod, replica_set

from orrery.client import ApiClient, ApiWatch
from orrery.controllers.common.own_writes import OwnWrites
from orrery.controllers.workloads.replicaset import ReplicaSetController
from orrery.kernel import MILLISECOND, sleep
from orrery.machinery.objects import controller_of, find_condition, name_of, uid_of
from orrery.machinery.resources import PODS, REPLICASETS, Resource


def lab_of(replicas: int, **options: Any) -> RolloutLab:
    """A ReplicaSet "web" with this many Pods, all Ready."""
    spec = options.pop("spec", {})
    lab = RolloutLab(kinds=(ReplicaSetController,), **options)
    lab.apply(replica_set(replicas, **spec))
    lab.until(lambda: lab.get(REPLICASETS)["status"].get("readyReplicas", 0) == replicas)
    return lab


@pytest.mark.integration
def test_pods_are_created_from_the_template_with_the_replica_set_as_controller() -> None:
    lab = lab_of(3)
    web = lab.get(REPLICASETS)
    for one in lab.pods():
        assert name_of(one).startswith("web-") and one["metadata"]["generateName"] == "web-"
        assert one["metadata"]["labels"] == {"app": "web"}
        assert one["metadata"]["ownerReferences"] == [{
            "apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "web", "uid": uid_of(web), "controller": True,
            "blockOwnerDeletion": True,
        }]
    assert web["status"] == {
        "replicas": 3, "fullyLabeledReplicas": 3, "readyReplicas": 3, "availableReplicas": 3, "terminatingReplicas": 0,
        "observedGeneration": 1,
    }
    assert sorted(lab.messages("SuccessfulCreate")) == sorted(f"Created pod: {name_of(one)}" for one in lab.pods())


@pytest.mark.integration
def test_no_surplus_pod_is_created_when_syncs_are_frequent() -> None:
    lab = RolloutLab(kinds=(ReplicaSetController,))
    lab.apply(replica_set(12))
    poke(lab, "made")
    lab.until(lambda: lab.get(REPLICASETS)["status"].get("readyReplicas", 0) == 12)
    assert lab.bounds.most == 12
    assert len(lab.messages("SuccessfulCreate")) == 12 and lab.messages("SuccessfulDelete") == []


def delay_the_cache(monkeypatch: pytest.MonkeyPatch) -> None:
    """From now on every cache receives Pods 200 ms late, and everything else at once."""
    prompt = ApiWatch.next

    async def late(self: ApiWatch) -> Any:
        kind, obj = await prompt(self)
        if "containers" in obj.get("spec", {}):
            await sleep(200 * MILLISECOND)
        return kind, obj

    monkeypatch.setattr(ApiWatch, "next", late)


def poke(lab: RolloutLab, word: str) -> None:
    """Writes to the ReplicaSet, each of which triggers a sync while Pods are still being created or deleted."""
    for number in range(40):
        lab.change({"metadata": {"labels": {"touched": f"{word}-{number}"}}}, REPLICASETS)


@pytest.mark.integration
def test_a_sync_waits_until_the_cache_has_seen_the_controllers_own_writes(monkeypatch: pytest.MonkeyPatch) -> None:
    lab = RolloutLab(kinds=(ReplicaSetController,))
    delay_the_cache(monkeypatch)
    lab.apply(replica_set(12))
    poke(lab, "made")
    lab.until(lambda: lab.get(REPLICASETS)["status"].get("readyReplicas", 0) == 12)
    assert lab.bounds.most == 12
    lab.bounds.begin()
    lab.scale(5, REPLICASETS)
    poke(lab, "deleted")
    lab.run(20)
    assert len(lab.pods()) == 5 and lab.bounds.fewest_ready == 5
    assert len(lab.messages("SuccessfulDelete")) == 7


@pytest.mark.integration
def test_the_test_above_detects_a_missing_wait_when_that_bug_is_planted(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(OwnWrites, "are_seen", lambda self, key: True)
    lab = RolloutLab(kinds=(ReplicaSetController,))
    delay_the_cache(monkeypatch)
    lab.apply(replica_set(12))
    poke(lab, "made")
    lab.run(10)
    assert lab.bounds.most > 12


def test_a_failure_that_affects_all_pods_is_tried_once_and_reported() -> None:
    """Slow start: the first batch is one Pod; if it fails, the other nineteen are not attempted."""
    lab = RolloutLab(kinds=(ReplicaSetController,))
    spec = {"containers": [{"name": "main", "image": "nginx:1"}], "serviceAccountName": "nobody"}
    lab.apply(replica_set(20, template={"metadata": {"labels": {"app": "web"}}, "spec": spec}))
    lab.run(0.02)
    failed = lab.messages("FailedCreate")
    assert 1 <= len(failed) < 20
    assert failed[0].startswith("Error creating: pods ") and 'serviceaccount "nobody" not found' in failed[0]
    status = lab.get(REPLICASETS)["status"]
    (condition,) = status["conditions"]
    assert (condition["type"], condition["status"], condition["reason"]) == ("ReplicaFailure", "True", "FailedCreate")
    assert status["replicas"] == 0


@pytest.mark.integration
def test_slow_start_doubles_its_batches(monkeypatch: pytest.MonkeyPatch) -> None:
    asked_ns: dict[int, int] = {}
    create = ApiClient.create

    async def counted(self: ApiClient, resource: Resource, obj: Any, **options: Any) -> Any:
        if resource is PODS:
            asked_ns[self.process.now_ns] = asked_ns.get(self.process.now_ns, 0) + 1
        return await create(self, resource, obj, **options)

    monkeypatch.setattr(ApiClient, "create", counted)
    lab = lab_of(10)
    assert list(asked_ns.values()) == [1, 2, 4, 3]
    (first,) = [one for one in lab.acted if one.actions == ["create 10"]]
    assert (first.key, first.observed, first.difference) == ("default/web", "0 Pods", "10 are needed")


def test_scaling_down_deletes_the_least_useful_pods() -> None:
    lab = lab_of(3)
    lame = name_of(lab.pods()[1])
    lab.make_ready(lame, False)
    lab.until(lambda: lab.get(REPLICASETS)["status"].get("readyReplicas", 0) == 2)
    lab.scale(2, REPLICASETS)
    lab.until(lambda: len(lab.list(PODS)) == 2)
    assert lame not in map(name_of, lab.pods())
    assert lab.messages("SuccessfulDelete") == [f"Deleted pod: {lame}"]
    cheap = name_of(lab.pods()[1])
    lab.change({"metadata": {"annotations": {"controller.kubernetes.io/pod-deletion-cost": "-1"}}}, PODS, cheap)
    lab.run(1)
    lab.scale(1, REPLICASETS)
    lab.until(lambda: len(lab.list(PODS)) == 1)
    assert cheap not in map(name_of, lab.pods())


def test_a_terminating_pod_is_replaced_at_once_and_counted_separately() -> None:
    lab = lab_of(2, gone_after_s=20)
    lab.do(lab.api.delete(PODS, name_of(lab.pods()[0]), "default"))
    lab.run(5)
    status = lab.get(REPLICASETS)["status"]
    assert (status["replicas"], status["readyReplicas"], status["terminatingReplicas"]) == (2, 2, 1)
    lab.run(20)
    assert lab.get(REPLICASETS)["status"]["terminatingReplicas"] == 0
    assert len(lab.list(PODS)) == 2


def test_a_matching_orphan_is_adopted_instead_of_creating_a_pod() -> None:
    lab = RolloutLab(kinds=(ReplicaSetController,))
    lab.apply(pod("stray", app="web"))
    lab.apply(pod("other", app="other"))
    lab.apply(replica_set(2))
    lab.until(lambda: lab.get(REPLICASETS)["status"].get("readyReplicas", 0) == 2)
    owned = lab.owned(lab.get(REPLICASETS))
    assert len(owned) == 2 and "stray" in owned
    assert controller_of(lab.get(PODS, "other")) is None
    adopted = [one for one in lab.acted if one.actions == ["adopted it"]]
    assert [one.observed for one in adopted] == ["stray has no owner"]


def test_pods_of_another_controller_are_not_touched() -> None:
    lab = RolloutLab(kinds=(ReplicaSetController,))
    foreign = pod("foreign", app="web")
    foreign["metadata"]["ownerReferences"] = [
        {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "else", "uid": "else", "controller": True}
    ]
    lab.apply(foreign)
    lab.apply(replica_set(1))
    lab.until(lambda: lab.get(REPLICASETS)["status"].get("readyReplicas", 0) == 1)
    assert lab.owned(lab.get(REPLICASETS)) != ["foreign"] and len(lab.pods()) == 2
    assert (controller_of(lab.get(PODS, "foreign")) or {})["uid"] == "else"


def test_releasing_a_pod_keeps_its_other_owners() -> None:
    lab = lab_of(2)
    name = name_of(lab.pods()[0])
    other = {"apiVersion": "v1", "kind": "ConfigMap", "name": "keeper", "uid": "keeper"}
    lab.change({"metadata": {"ownerReferences": [other]}}, PODS, name)
    lab.change({"metadata": {"labels": {"app": "other"}}}, PODS, name)
    lab.until(lambda: controller_of(lab.get(PODS, name)) is None)
    assert [owner["uid"] for owner in lab.get(PODS, name)["metadata"]["ownerReferences"]] == ["keeper"]
    lab.until(lambda: lab.get(REPLICASETS)["status"].get("readyReplicas", 0) == 2)
    assert len(lab.pods()) == 3


def test_a_pod_becomes_available_after_min_ready_seconds() -> None:
    lab = RolloutLab(kinds=(ReplicaSetController,))
    lab.apply(replica_set(1, minReadySeconds=10))
    lab.until(lambda: lab.get(REPLICASETS)["status"].get("readyReplicas", 0) == 1)
    assert "availableReplicas" not in lab.get(REPLICASETS)["status"]
    lab.run(6)
    lab.scale(2, REPLICASETS)  # a second Pod, ready six seconds after the first
    lab.run(5)
    assert lab.get(REPLICASETS)["status"]["availableReplicas"] == 1
    lab.run(6)
    assert lab.get(REPLICASETS)["status"]["availableReplicas"] == 2, "each Pod is checked again at its own time"


@pytest.mark.integration
def test_creation_of_pods_continues_after_a_crash() -> None:
    lab = RolloutLab(kinds=(ReplicaSetController,))
    lab.apply(replica_set(40))
    lab.until(lambda: lab.bounds.most >= 9, step_s=0.001)
    lab.crash_manager()
    lab.run(5)
    assert 9 <= len(lab.pods()) < 40, "it crashed between two batches"
    lab.restart_manager()
    lab.until(lambda: lab.get(REPLICASETS)["status"].get("readyReplicas", 0) == 40)
    assert lab.bounds.most == 40


@pytest.mark.integration
def test_an_idle_replica_set_is_not_written() -> None:
    lab = lab_of(3)
    before = lab.get(REPLICASETS)["metadata"]["resourceVersion"]
    acted = len(lab.acted)
    lab.run(300)
    assert lab.get(REPLICASETS)["metadata"]["resourceVersion"] == before and len(lab.acted) == acted
    assert find_condition(lab.get(REPLICASETS), "ReplicaFailure") is None


def test_a_replica_set_being_deleted_does_not_adopt_pods_even_if_its_cache_is_stale(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Pods released by an orphaning deletion must stay released, or they would be deleted with the ReplicaSet."""
    lab = lab_of(2)
    prompt = ApiWatch.next

    async def late(self: ApiWatch) -> Any:
        kind, obj = await prompt(self)
        if "template" in obj.get("spec", {}):
            await sleep(5_000 * MILLISECOND)
        return kind, obj

    monkeypatch.setattr(ApiWatch, "next", late)
    lab.change({"metadata": {"labels": {"seen": "at-once"}}}, REPLICASETS)  # completes the call made before the patch
    lab.run(1)
    lab.delete(REPLICASETS, "web", propagation="Orphan")
    names = sorted(map(name_of, lab.pods()))
    for name in names:  # what the garbage collector does
        lab.change({"metadata": {"ownerReferences": [{"$patch": "replace"}]}}, PODS, name)
    lab.run(2)
    assert [controller_of(one) for one in lab.pods()] == [None, None]
    assert sorted(map(name_of, lab.pods())) == names
