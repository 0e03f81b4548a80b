"""Random faults in the binding cycle: plugins that refuse, fail, raise and wait, Pods that are deleted, nodes that are
added, an API server that refuses bindings. No Pod may be lost, and no resources may stay reserved for a deleted Pod."""

from __future__ import annotations

from collections.abc import Callable, Sequence

import pytest
from scheduler_objects import a_node, a_pod
from scheduler_world import World

from orrery.kernel import MILLISECOND, MINUTE, SECOND, RandomStream
from orrery.scheduler.binding import extension_points
from orrery.scheduler.binding.permits import Permits, PodOnPermit
from orrery.scheduler.config import SchedulerConfig
from orrery.scheduler.events import BindingPhase
from orrery.scheduler.framework import (
    SUCCESS,
    Attempt,
    Code,
    Framework,
    Handle,
    PermitPlugin,
    PreBindPlugin,
    ReservePlugin,
    Status,
    failure,
    unschedulable,
)
from orrery.scheduler.plugins import PLUGINS
from orrery.scheduler.queue import QueuedPod, SchedulingQueue
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo

PODS, NODES = 30, 4


class RandomAnswers:
    """Random plugin answers until the faults end; then always success."""

    def __init__(self) -> None:
        self.chance: RandomStream | None = None

    def answer(self) -> Status:
        draw = self.chance.below(12) if self.chance is not None else 0
        if draw == 1:
            return failure("not now")
        if draw == 2:
            return unschedulable("not here")
        if draw == 3:
            raise ValueError("oh no")
        return SUCCESS


class Reserving(ReservePlugin):
    """Records which Pods are reserved and not yet unreserved."""

    name = "Reserving"

    def __init__(self, answers: RandomAnswers) -> None:
        self.answers = answers
        self.kept: dict[str, str] = {}

    def reserve(self, pod: PodInfo, node: NodeInfo, attempt: Attempt) -> Status:
        self.kept[pod.uid] = node.name
        return self.answers.answer()

    def unreserve(self, pod: PodInfo, node: NodeInfo, attempt: Attempt) -> None:
        self.kept.pop(pod.uid, None)


class Permitting(PermitPlugin):
    name = "Permitting"
    handle: Handle

    def __init__(self, answers: RandomAnswers) -> None:
        self.answers = answers

    def started(self, handle: Handle) -> None:
        self.handle = handle

    def permit(self, pod: PodInfo, node: NodeInfo) -> tuple[Status, int]:
        chance = self.answers.chance
        if chance is None:
            return SUCCESS, 0
        for each in self.handle.waiting():
            if chance.below(3) == 0:
                each.allow(self.name)
            elif chance.below(5) == 0:
                each.reject(self.name, "out of patience")
        if chance.below(3) == 0:
            return Status(Code.WAIT), (1 + chance.below(20)) * SECOND
        return self.answers.answer(), 0


class Preparing(PreBindPlugin):
    name = "Preparing"

    def __init__(self, answers: RandomAnswers) -> None:
        self.answers = answers

    async def pre_bind(self, pod: PodInfo, node_name: str, handle: Handle, attempt: Attempt) -> Status:
        if self.answers.chance is not None:
            await handle.sleep(self.answers.chance.below(3000) * MILLISECOND)
        return self.answers.answer()


def world_after_faults(seed: int) -> tuple[World, Reserving]:
    """Runs random faults for a few minutes, then ten minutes without faults."""
    answers = RandomAnswers()
    reserving = Reserving(answers)

    def profile() -> Framework:
        mine = [reserving, Permitting(answers), Preparing(answers)]
        return Framework([*mine, *(plugin() for plugin in PLUGINS if plugin.name != "VolumeBinding")])

    world = World(seed=seed, config=SchedulerConfig(profiles=(profile,), leader_elect=False))
    answers.chance = world.kernel.stream("moods")
    chance = world.kernel.stream("storm")
    for number in range(NODES):
        world.api.put("nodes", a_node(f"n{number}", "4"))
    for number in range(PODS):
        world.api.put("pods", a_pod(f"p{number}", "500m", priority=chance.below(3)))
        if chance.below(4) == 0:
            world.api.refuse_bindings += 1
        world.run_for(chance.below(4000) * MILLISECOND)
        node_by_uid = sorted(world.api.objects["pods"])
        if chance.below(6) == 0:
            world.api.delete("pods", node_by_uid[chance.below(len(node_by_uid))])
        if chance.below(10) == 0:
            world.api.put("nodes", a_node(f"n{number}", "4"))
    answers.chance = None
    world.api.refuse_bindings = 0
    world.run_for(10 * MINUTE)
    return world, reserving


def check_result(world: World, reserving: Reserving) -> None:
    scheduler = world.schedulers["cp-1/kube-scheduler"]
    pods = world.api.all("pods")
    assert [pod["metadata"]["name"] for pod in pods if not pod["spec"].get("nodeName")] == []
    assert (scheduler.queue.sizes(), scheduler.permits.all()) == ((0, 0, 0), ())
    node_by_uid = {pod["metadata"]["uid"]: pod["spec"]["nodeName"] for pod in pods}
    known = {uid: node.name for node in scheduler.cache.snapshot().nodes for uid in node.pods}
    assert known == node_by_uid
    assert not any(scheduler.cache.is_assumed(uid) for uid in node_by_uid)
    assert scheduler.queue.nominator.by_node == {}
    bound = [name for name, _ in world.api.bindings]
    assert len(bound) == len(set(bound))
    assert {uid: node for uid, node in reserving.kept.items() if uid in node_by_uid} == node_by_uid
    # Pods that were deleted before they were bound have been unreserved.
    assert [uid for uid in reserving.kept if uid not in node_by_uid and uid.removeprefix("uid-") not in bound] == []


@pytest.mark.parametrize("seed", range(12))
def test_after_random_faults_every_pod_is_bound_and_nothing_else_stays_reserved(seed: int) -> None:
    world, reserving = world_after_faults(seed)
    check_result(world, reserving)
    phases = {(event.point, event.code) for event in world.events if isinstance(event, BindingPhase)}
    assert {("Reserve", "Error"), ("Permit", "Wait"), ("Unreserve", "Error"), ("PreBind", "Success")} <= phases


def assumed_pods_are_not_forgotten(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(Cache, "forget", lambda self, uid: uid in self._assumed)


def plugins_do_not_unreserve(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(extension_points, "unreserve", lambda *arguments: None)


def permit_never_times_out(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(PodOnPermit, "_expire", lambda self, plugin, wait_ns: None)


def a_refused_pod_is_dropped(patch: pytest.MonkeyPatch) -> None:
    refuse = SchedulingQueue.refuse

    def drop_refused(self: SchedulingQueue, item: QueuedPod, refused_by: Sequence[str], now: int) -> None:
        if "Permitting" not in refused_by:
            refuse(self, item, refused_by, now)

    patch.setattr(SchedulingQueue, "refuse", drop_refused)


def unschedulable_pods_are_never_retried(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(SchedulingQueue, "retry_ns", lambda self, item: 1 << 62)


def a_deleted_pod_stays_at_permit(patch: pytest.MonkeyPatch) -> None:
    patch.setattr(Permits, "reject", lambda self, uid, reason: False)
    patch.setattr(PodOnPermit, "_expire", lambda self, plugin, wait_ns: None)


@pytest.mark.parametrize("plant", [
    assumed_pods_are_not_forgotten, plugins_do_not_unreserve, permit_never_times_out, a_refused_pod_is_dropped,
    unschedulable_pods_are_never_retried, a_deleted_pod_stays_at_permit,
])
def test_some_seed_finds_each_planted_bug(
    plant: Callable[[pytest.MonkeyPatch], None], monkeypatch: pytest.MonkeyPatch
) -> None:
    plant(monkeypatch)
    for seed in range(12):
        try:
            check_result(*world_after_faults(seed))
        except AssertionError:
            return
    raise RuntimeError("no seed found it")


def test_the_same_seed_gives_the_same_faults() -> None:
    assert world_after_faults(3)[0].kernel.trace.digest() == world_after_faults(3)[0].kernel.trace.digest()
