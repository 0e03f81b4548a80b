"""The StatefulSet controller against a real API server and etcd: names, order, storage and updates.

Sources: "StatefulSets" and "StatefulSet Basics" in Kubernetes' documentation; pkg/controller/statefulset.
"""

from typing import Any

import kube
import pytest
from rollout_lab import RolloutLab, image_of

from orrery.controllers.garbage.garbage_collector import GarbageCollector
from orrery.controllers.workloads.statefulset import StatefulSetController
from orrery.machinery.objects import condition_is_true, labels_of, name_of, owners_of
from orrery.machinery.resources import CONTROLLERREVISIONS, PERSISTENTVOLUMECLAIMS, PODS, STATEFULSETS

CLAIM = {
    "metadata": {"name": "www"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
}


def lab_of(replicas: int = 3, **spec: Any) -> RolloutLab:
    """A StatefulSet "web" whose Pods are all Ready."""
    lab = RolloutLab(kinds=(StatefulSetController, GarbageCollector))
    wanted = {"replicas": replicas, "serviceName": "nginx", "volumeClaimTemplates": [CLAIM], **spec}
    lab.apply(kube.workload("StatefulSet", "web", kube.container(image="nginx:1"), **wanted))
    lab.until(lambda: status(lab).get("availableReplicas") == replicas)
    return lab


def status(lab: RolloutLab) -> dict[str, Any]:
    found: dict[str, Any] = lab.get(STATEFULSETS)["status"]
    return found


def images(lab: RolloutLab) -> dict[str, str]:
    return {name_of(pod): image_of(pod) for pod in sorted(lab.pods(), key=name_of)}


def renew(lab: RolloutLab, image: str) -> None:
    lab.change({"spec": {"template": {"spec": {"containers": [{"name": "main", "image": image}]}}}}, STATEFULSETS)


def settled(lab: RolloutLab, **wanted: str) -> bool:
    """Whether exactly these Pods exist, by name and image, and are Ready."""
    names = {f"web-{number[1:]}": f"nginx:{image}" for number, image in wanted.items()}
    return images(lab) == names and all(condition_is_true(pod, "Ready") for pod in lab.list(PODS))


@pytest.mark.integration
def test_pods_start_in_order_with_stable_names_and_claims() -> None:
    lab = lab_of()
    assert lab.messages("SuccessfulCreate") == [
        text for number in range(3) for text in (
            f"Create Claim www-web-{number} Pod web-{number} in StatefulSet web success",
            f"Create Pod web-{number} in StatefulSet web successful",
        )
    ]
    (revision,) = lab.list(CONTROLLERREVISIONS)
    pod = lab.get(PODS, "web-1")
    assert labels_of(pod) == {
        "app": "web", "apps.kubernetes.io/pod-index": "1", "statefulset.kubernetes.io/pod-name": "web-1",
        "controller-revision-hash": name_of(revision),
    }
    assert pod["metadata"]["generateName"] == "web-"
    assert (pod["spec"]["hostname"], pod["spec"]["subdomain"]) == ("web-1", "nginx")
    assert {"name": "www", "persistentVolumeClaim": {"claimName": "www-web-1"}} in pod["spec"]["volumes"]
    assert labels_of(lab.get(PERSISTENTVOLUMECLAIMS, "www-web-1")) == {"app": "web"}
    assert status(lab) == {
        "observedGeneration": 1, "replicas": 3, "readyReplicas": 3, "currentReplicas": 3, "updatedReplicas": 3,
        "availableReplicas": 3, "currentRevision": name_of(revision), "updateRevision": name_of(revision),
        "collisionCount": 0,
    }


def test_scaling_down_removes_the_last_pod_first_and_keeps_its_claim() -> None:
    lab = lab_of()
    lab.scale(1, STATEFULSETS)
    lab.until(lambda: [*images(lab)] == ["web-0"] and len(lab.list(PODS)) == 1)
    assert lab.messages("SuccessfulDelete") == [
        f"Delete Pod web-{number} in StatefulSet web successful" for number in (2, 1)
    ]
    assert sorted(map(name_of, lab.list(PERSISTENTVOLUMECLAIMS))) == ["www-web-0", "www-web-1", "www-web-2"]


def test_a_deleted_pod_returns_with_its_name_and_claim() -> None:
    lab = lab_of()
    before = lab.get(PODS, "web-1")["metadata"]["uid"]
    lab.delete(PODS, "web-1")
    lab.until(lambda: settled(lab, _0="1", _1="1", _2="1") and lab.get(PODS, "web-1")["metadata"]["uid"] != before)
    assert len(lab.list(PERSISTENTVOLUMECLAIMS)) == 3


@pytest.mark.integration
def test_an_update_replaces_one_pod_at_a_time_from_the_last() -> None:
    lab = lab_of()
    lab.bounds.begin()
    renew(lab, "nginx:2")
    lab.until(lambda: image_of(lab.get(PODS, "web-2")) == "nginx:2" if len(lab.list(PODS)) == 3 else False)
    assert images(lab)["web-0"] == "nginx:1"
    lab.until(lambda: settled(lab, _0="2", _1="2", _2="2"))
    lab.run(2)
    assert lab.bounds.fewest_ready == 2
    now = status(lab)
    assert now["currentRevision"] == now["updateRevision"] and now["currentReplicas"] == 3
    assert sorted(one["revision"] for one in lab.list(CONTROLLERREVISIONS)) == [1, 2]


@pytest.mark.integration
def test_a_partition_keeps_the_pods_before_it() -> None:
    strategy = {"type": "RollingUpdate", "rollingUpdate": {"partition": 2}}
    lab = lab_of(updateStrategy=strategy)
    renew(lab, "nginx:2")
    lab.until(lambda: settled(lab, _0="1", _1="1", _2="2"))
    lab.delete(PODS, "web-0")
    lab.run(10)
    assert settled(lab, _0="1", _1="1", _2="2")  # below the partition, a new Pod gets the old template too
    assert status(lab)["currentRevision"] != status(lab)["updateRevision"]


@pytest.mark.integration
def test_on_delete_changes_only_pods_that_somebody_deletes() -> None:
    lab = lab_of(updateStrategy={"type": "OnDelete"})
    renew(lab, "nginx:2")
    lab.run(10)
    assert settled(lab, _0="1", _1="1", _2="1")
    lab.delete(PODS, "web-1")
    lab.run(10)
    assert settled(lab, _0="1", _1="2", _2="1")
    lab.delete(PODS, "web-0")
    lab.delete(PODS, "web-2")
    lab.until(lambda: status(lab)["currentRevision"] == status(lab)["updateRevision"], 30)


@pytest.mark.integration
def test_parallel_pods_start_and_stop_at_once() -> None:
    lab = lab_of(4, podManagementPolicy="Parallel")
    created = [pod["metadata"]["creationTimestamp"] for pod in lab.pods()]
    assert len(set(created)) <= 2
    strategy = {"rollingUpdate": {"maxUnavailable": "70%"}}  # rounded down
    lab.change({"spec": {"updateStrategy": strategy}}, STATEFULSETS)
    lab.bounds.begin()
    renew(lab, "nginx:2")
    lab.until(lambda: settled(lab, _0="2", _1="2", _2="2", _3="2"))
    assert lab.bounds.fewest_ready == 2
    lab.scale(0, STATEFULSETS)
    lab.until(lambda: not lab.list(PODS), 5)


@pytest.mark.integration
@pytest.mark.parametrize(
    ("policy", "after_scaling", "after_deletion"),
    [
        ({"whenScaled": "Delete", "whenDeleted": "Retain"}, ["www-web-0"], ["www-web-0"]),
        ({"whenScaled": "Retain", "whenDeleted": "Delete"}, ["www-web-0", "www-web-1"], []),
    ],
)
def test_the_retention_policy_decides_which_claims_stay(
    policy: dict[str, str], after_scaling: list[str], after_deletion: list[str]
) -> None:
    lab = lab_of(2, persistentVolumeClaimRetentionPolicy=policy)

    def claims() -> list[str]:
        for claim in lab.list(PERSISTENTVOLUMECLAIMS):
            if claim["metadata"].get("deletionTimestamp"):  # nothing here removes the finalizer of claims in use
                patch = {"metadata": {"finalizers": None}}
                lab.do(lab.api.patch(PERSISTENTVOLUMECLAIMS, name_of(claim), patch, "default", type="merge"))
        return sorted(map(name_of, lab.list(PERSISTENTVOLUMECLAIMS)))

    lab.scale(1, STATEFULSETS)
    lab.until(lambda: len(lab.list(PODS)) == 1)
    lab.run(10)
    assert claims() == after_scaling
    lab.delete(STATEFULSETS, "web")
    lab.until(lambda: not lab.list(PODS))
    lab.run(10)
    assert claims() == after_deletion


def test_ordinals_may_start_elsewhere() -> None:
    lab = lab_of(2, ordinals={"start": 5}, volumeClaimTemplates=None)
    assert [*images(lab)] == ["web-5", "web-6"]
    assert all(len(owners_of(pod)) == 1 for pod in lab.pods())


def test_a_pod_gets_its_name_label_back_and_changes_are_reported() -> None:
    lab = lab_of(2)
    label = "statefulset.kubernetes.io/pod-name"
    lab.do(lab.api.patch(PODS, "web-1", {"metadata": {"labels": {label: None}}}, "default", type="merge"))
    lab.run(2)
    assert labels_of(lab.get(PODS, "web-1"))[label] == "web-1"
    assert lab.messages("SuccessfulUpdate") == ["Update Pod web-1 in StatefulSet web successful"]
    lab.change({"spec": {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"}}}, STATEFULSETS)
    lab.run(2)
    assert "Update Pod web-0 in StatefulSet web successful" in lab.messages("SuccessfulUpdate")


def test_a_claim_that_is_being_deleted_keeps_its_pod_from_being_created() -> None:
    lab = lab_of(1)
    lab.delete(PERSISTENTVOLUMECLAIMS, "www-web-0")
    lab.delete(PODS, "web-0")
    lab.run(4)
    why = "Create Pod web-0 in StatefulSet web failed error: pvc www-web-0 is being deleted"
    assert (set(lab.messages("FailedCreate")), status(lab)["replicas"]) == ({why}, 0)
    patch = {"metadata": {"finalizers": None}}
    lab.do(lab.api.patch(PERSISTENTVOLUMECLAIMS, "www-web-0", patch, "default", type="merge"))
    lab.until(lambda: settled(lab, _0="1"), 20)


def test_revisions_in_use_do_not_count_towards_the_history_limit() -> None:
    lab = lab_of(1, revisionHistoryLimit=1, updateStrategy={"type": "OnDelete"})
    for number in (2, 3, 4):
        renew(lab, f"nginx:{number}")
        lab.run(1)
    assert sorted(one["revision"] for one in lab.list(CONTROLLERREVISIONS)) == [1, 3, 4]


def test_the_claim_of_a_surplus_pod_is_not_given_up_while_scaling_down_waits() -> None:
    lab = lab_of(1, persistentVolumeClaimRetentionPolicy={"whenScaled": "Delete"})
    lab.broken = lambda pod: True
    lab.change({"spec": {"ordinals": {"start": 1}}}, STATEFULSETS)
    lab.run(5)
    assert [*images(lab)] == ["web-0", "web-1"]
    assert not owners_of(lab.get(PERSISTENTVOLUMECLAIMS, "www-web-0"))
