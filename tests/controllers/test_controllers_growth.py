"""The work of controllers for one Pod does not grow with the number of other Pods."""

from typing import Any

import pytest
from call_count import calls_in
from rollout_lab import RolloutLab, daemon_set, deployment, pod, replica_set, template

from orrery.controllers.network.endpointslice import EndpointSliceController
from orrery.controllers.workloads.cronjob import CronJobController
from orrery.controllers.workloads.daemonset import DaemonSetController
from orrery.controllers.workloads.deployment import DeploymentController
from orrery.controllers.workloads.disruption import DisruptionController
from orrery.controllers.workloads.job import JobController
from orrery.controllers.workloads.replicaset import ReplicaSetController
from orrery.controllers.workloads.statefulset import StatefulSetController
from orrery.machinery.resources import REPLICASETS

pytestmark = pytest.mark.measures

SELECTOR = {"matchLabels": {"app": "web"}}
JOB = {"template": {**template(), "spec": {**template()["spec"], "restartPolicy": "Never"}}}


def named(api_version: str, kind: str, **spec: Any) -> dict[str, Any]:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": "web", "namespace": "default"}, "spec": spec}


def lab_with(*kinds: Any) -> tuple[RolloutLab, Any]:
    """The lab, and its first controller."""
    made = []

    def keep(*arguments: Any) -> Any:
        made.append(kinds[0](*arguments))
        return made[0]

    lab = RolloutLab(kinds=(keep, *kinds[1:]))  # type: ignore[arg-type]
    lab.add_node("worker-1")
    return lab, made[0]


def work_of_a_sync(lab: RolloutLab, controller: Any) -> int:
    """The calls in a sync of "web", which has nothing left to do."""

    def sync() -> None:
        with pytest.raises(StopIteration):
            controller.sync("default/web").send(None)

    sync()  # builds the indexes
    return calls_in(sync)


@pytest.mark.parametrize(("kinds", "owner"), [
    ((ReplicaSetController,), replica_set(1)),
    ((DeploymentController, ReplicaSetController), deployment(1)),
    ((DaemonSetController,), daemon_set()),
    ((StatefulSetController,), named("apps/v1", "StatefulSet", selector=SELECTOR, template=template())),
    ((JobController,), named("batch/v1", "Job", **JOB)),
    ((CronJobController,), named("batch/v1", "CronJob", schedule="0 0 1 1 *", jobTemplate={"spec": JOB})),
    ((EndpointSliceController,), named("v1", "Service", selector={"app": "web"}, ports=[{"port": 80}])),
    ((DisruptionController,), named("policy/v1", "PodDisruptionBudget", selector=SELECTOR, minAvailable=0)),
], ids=lambda value: value["kind"] if isinstance(value, dict) else "")
def test_a_sync_does_not_visit_the_objects_of_others(kinds: tuple[Any, ...], owner: dict[str, Any]) -> None:
    lab, controller = lab_with(*kinds)
    lab.apply(owner)
    if owner["kind"] == "PodDisruptionBudget":
        lab.apply(pod("covered", app="web"))
    lab.run(5)
    alone = work_of_a_sync(lab, controller)
    for resource, informer in controller.informers._by_resource.items():
        for number in range(300 if resource.kind in ("Pod", "ReplicaSet", "Job", "ControllerRevision") else 0):
            other = pod(f"other-{number}", app="other")
            other["metadata"]["ownerReferences"] = [{"uid": "other", "controller": True}] * (number % 2)
            informer.cache.put(other)
    assert work_of_a_sync(lab, controller) < alone + 100


def test_a_sync_of_a_replica_set_does_not_visit_its_own_pods() -> None:
    lab, controller = lab_with(ReplicaSetController)
    lab.apply(replica_set(2))
    lab.run(5)
    few = work_of_a_sync(lab, controller)
    lab.scale(20, REPLICASETS)
    lab.run(5)
    assert lab.get(REPLICASETS)["status"]["availableReplicas"] == 20
    assert work_of_a_sync(lab, controller) < few + 18
