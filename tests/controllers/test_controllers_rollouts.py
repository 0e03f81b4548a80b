"""Rollouts in a whole cluster: within their limits, undone, paused, scaled while in progress, and timed out.

The limits are checked from outside, at every write that etcd applied; a planted bug shows that the check works.
"""

from typing import Any

import pytest
from apart import booted
from controllers_lab import NEW, OLD, Limits, Ownership, World

from orrery.controllers.workloads import deployment_plan
from orrery.kernel import SECOND
from orrery.machinery.objects import annotations_of, find_condition, meta, name_of, pod_is_terminal
from orrery.machinery.resources import DEPLOYMENTS, PODS, REPLICASETS
from orrery.machinery.time import parse_time

pytestmark = pytest.mark.integration


def rolling(surge: int | str, unavailable: int | str) -> dict[str, Any]:
    return {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": surge, "maxUnavailable": unavailable}}


@pytest.mark.parametrize(
    ("surge", "unavailable", "most", "fewest"), [("25%", "25%", 5, 3), (0, 1, 4, 3), (1, 0, 5, 4), ("100%", 0, 8, 4)]
)
def test_a_rolling_update_respects_max_surge_and_max_unavailable(
    surge: int | str, unavailable: int | str, most: int, fewest: int
) -> None:
    limits, ownership = Limits(), Ownership()
    world = World(checkers=(limits, ownership))
    world.deployed(4, strategy=rolling(surge, unavailable))
    limits.begin()
    world.set_image(NEW)
    world.settle(NEW, 4)
    assert (limits.most, limits.fewest_ready) == (most, fewest)
    assert (ownership.broken, ownership.excess) == ([], 0)
    assert world.sizes() == {1: 0, 2: 4}
    assert world.condition() == ("True", "NewReplicaSetAvailable")


def test_the_limits_check_detects_a_planted_bug(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(deployment_plan, "scale_down_old", lambda _, new, old: {name_of(rs): 0 for rs in old})
    limits = Limits()
    world = World(checkers=(limits,))
    world.deployed(4)
    limits.begin()
    world.set_image(NEW)
    world.settle(NEW, 4)
    assert limits.fewest_ready < 3


def test_an_undo_restores_the_previous_replica_set_as_a_new_revision() -> None:
    world = booted(World)
    world.deployed(2)
    first = name_of(world.all(REPLICASETS)[0])
    world.set_image(NEW)
    world.settle(NEW, 2)
    world.set_image(OLD)
    world.settle(OLD, 2)
    assert world.sizes() == {2: 0, 3: 2}
    back = next(rs for rs in world.all(REPLICASETS) if name_of(rs) == first)
    assert annotations_of(back)[deployment_plan.REVISION_HISTORY] == "1"
    assert annotations_of(world.deployment())[deployment_plan.REVISION] == "3"


def test_an_update_during_a_rollout_replaces_the_one_in_progress() -> None:
    limits = Limits()
    world = World(checkers=(limits,))
    world.deployed(4)
    limits.begin()
    world.set_image("nginx:1.26")
    world.run(0.3)
    world.set_image(NEW)
    world.settle(NEW, 4)
    assert world.sizes() == {1: 0, 2: 0, 3: 4}
    assert limits.most <= 5 and limits.fewest_ready >= 3


def test_recreate_waits_until_every_old_pod_has_ended() -> None:
    world = booted(World)
    world.deployed(3, strategy={"type": "Recreate"})
    together: list[int] = []

    def check(kind: Any, old: Any, new: Any) -> None:
        if kind is PODS:
            living = [pod for pod in world.all(PODS) if not pod_is_terminal(pod)]
            images = [pod["spec"]["containers"][0]["image"] for pod in living]
            together.append(min(images.count(OLD), images.count(NEW)))

    world.checkers = (check,)
    world.set_image(NEW)
    world.settle(NEW, 3)
    assert max(together) == 0, "terminating Pods count too"


def test_a_paused_deployment_scales_but_does_not_roll_out() -> None:
    world = booted(World)
    world.deployed(2)
    world.set_image(NEW, paused=True)
    world.run(10)
    assert world.is_settled(OLD, 2) is False and world.ready(OLD) == 2 and world.sizes() == {1: 2}
    assert world.condition() == ("Unknown", "DeploymentPaused")
    world.change({"replicas": 3})
    world.until(lambda: world.ready(OLD) == 3)
    world.change({"paused": False})
    world.until(lambda: world.condition() != ("Unknown", "DeploymentPaused"), step_s=0.02)
    world.settle(NEW, 3)
    assert world.condition() == ("True", "NewReplicaSetAvailable")


def test_scaling_during_a_rollout_is_distributed_over_the_replica_sets() -> None:
    world = booted(World)
    world.deployed(10, strategy=rolling(3, 2))
    world.set_image("nginx:does-not-exist")
    world.run(20)
    assert world.sizes() == {1: 8, 2: 5}
    world.change({"replicas": 15})
    world.run(20)
    assert world.sizes() == {1: 11, 2: 7}
    assert world.ready(OLD) == 11


def test_the_status_has_what_kubectl_reads_and_events_record_each_step() -> None:
    world = booted(World)
    world.deployed(3)
    world.run(5)
    web = world.deployment()
    assert {k: v for k, v in web["status"].items() if k != "conditions"} == {
        "observedGeneration": 1, "replicas": 3, "updatedReplicas": 3, "readyReplicas": 3, "availableReplicas": 3,
        "terminatingReplicas": 0,
    }
    assert meta(web)["generation"] == 1, "writing the revision does not change the generation"
    assert [c["type"] for c in web["status"]["conditions"]] == ["Available", "Progressing"]
    (message,) = world.event_messages("ScalingReplicaSet")
    assert message.startswith("Scaled up replica set web-") and message.endswith(" from 0 to 3")
    assert sorted(each for each in world.event_messages("SuccessfulCreate") if "kube-proxy" not in each) == sorted(
        f"Created pod: {name_of(p)}" for p in world.all(PODS)
    )


def test_a_stuck_rollout_reports_a_timeout_and_continues_once_it_can() -> None:
    world = booted(World)
    world.deployed(2, progressDeadlineSeconds=30)
    world.set_image("nginx:does-not-exist")
    world.run(28)
    assert world.condition() == ("True", "ReplicaSetUpdated")
    world.until(lambda: world.condition() == ("False", "ProgressDeadlineExceeded"), limit_s=10)
    world.set_image(NEW)
    world.settle(NEW, 2)
    assert world.condition() == ("True", "NewReplicaSetAvailable")


def test_pods_become_available_after_min_ready_seconds() -> None:
    world = booted(World)
    world.create(3, minReadySeconds=20)
    world.until(lambda: world.ready() == 3, step_s=0.5)
    late_ns = max(
        parse_time((find_condition(pod, "Ready") or {})["lastTransitionTime"]) for pod in world.all(PODS)
    )
    world.until(lambda: world.deployment()["status"].get("availableReplicas") == 3, step_s=0.25)
    waited_s = (world.kernel.epoch_s * SECOND + world.kernel.now_ns - late_ns) / SECOND
    assert 20 <= waited_s <= 20.5
    world.change({"minReadySeconds": 5})
    world.run(2)
    (rs,) = world.all(REPLICASETS)
    assert rs["spec"]["minReadySeconds"] == 5


def test_old_replica_sets_are_kept_up_to_the_history_limit() -> None:
    world = booted(World)
    world.deployed(1, revisionHistoryLimit=1)
    for image in ("nginx:1.25", "nginx:1.26", NEW):
        world.set_image(image)
        world.settle(image, 1)
    world.run(5)
    assert world.sizes() == {3: 0, 4: 1}


def test_the_change_cause_is_copied_to_the_replica_set_of_its_revision() -> None:
    world = booted(World)
    world.deployed(1)
    world.change({}, annotations={"kubernetes.io/change-cause": "the first"})
    world.run(3)
    assert [annotations_of(rs)["kubernetes.io/change-cause"] for rs in world.all(REPLICASETS)] == ["the first"]


def test_a_name_taken_by_another_template_is_a_collision_and_gives_a_new_name() -> None:
    world = booted(World)
    world.deployed(1)
    (rs,) = world.all(REPLICASETS)
    world.ask(lambda api: api.delete(DEPLOYMENTS, "web", "default", propagation="Orphan"))
    world.until(lambda: not world.all(DEPLOYMENTS))
    relabel = {"metadata": {"labels": {"app": "other"}}}
    world.ask(lambda api: api.patch(REPLICASETS, name_of(rs), relabel, "default"))
    world.create(1)
    world.until(lambda: len(world.all(REPLICASETS)) == 2, limit_s=20)
    world.run(5)
    assert world.deployment()["status"]["collisionCount"] == 1
    assert world.condition("Available")[0] == "True"


def test_everything_that_a_deployment_causes_belongs_to_its_flow() -> None:
    world = booted(World)
    flows: list[int] = []

    async def create(api: Any) -> None:
        from cluster_lab import deployment

        flows.append(world.cluster.client.start_flow(kind="request", title="create", subject="web"))
        await api.create(DEPLOYMENTS, deployment())

    world.ask(create)
    world.settle(OLD, 3)
    assert [flow for _, flow in world.creations] == flows * 3
