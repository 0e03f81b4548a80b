"""Controllers during faults: managers that crash or hang during a rollout, and recovery after random faults.

Ownership is checked at every write. A manager that resumes after a hang still believes for a moment that it leads:
the test limits what it can write then, and checks that this is corrected.
"""

from collections.abc import Callable, Coroutine
from typing import Any

import pytest
from controllers_lab import NEW, OLD, Ownership, World

from orrery.client import ApiClient
from orrery.kernel import SECOND, RandomStream, RpcError
from orrery.machinery.objects import name_of
from orrery.machinery.resources import DEPLOYMENTS, PODS
from orrery.machinery.wire import StatusError

pytestmark = pytest.mark.integration

REPLICAS = 6
MOST = 8  # replicas
IMAGES = (OLD, "nginx:1.26", NEW)


@pytest.mark.parametrize("after_s", [0.02, 0.2, 0.6, 2])
def test_a_new_leader_continues_a_rollout_when_the_manager_crashes(after_s: float) -> None:
    ownership = Ownership()
    world = World(checkers=(ownership,))
    world.deployed(REPLICAS)
    world.set_image(NEW)
    world.run(after_s)
    first = world.manager()
    world.fault("crash-process", component=first)
    world.settle(NEW, REPLICAS, 180)
    assert world.manager() != first
    assert ownership.broken == [] and ownership.excess == 0
    assert len(world.creations) == 2 * REPLICAS


def test_a_manager_that_hangs_is_replaced_and_does_no_harm_when_it_resumes() -> None:
    ownership = Ownership()
    world = World(checkers=(ownership,))
    world.deployed(REPLICAS)
    world.set_image(NEW)
    world.run(0.3)
    first = world.manager()
    world.fault("hang-process", component=first)
    world.settle(NEW, REPLICAS, 180)
    world.fault("resume-process", component=first)
    world.run(60)
    assert world.is_settled(NEW, REPLICAS) and world.manager() != first
    assert ownership.broken == [] and ownership.excess <= REPLICAS


class FaultyRollout:
    """Random faults of the control plane and random changes of one Deployment."""

    STEPS = 12

    def __init__(self, seed: int, *, hashing: bool = False) -> None:
        self.ownership = Ownership()
        self.world = World(seed, (self.ownership,))
        self.world.kernel.trace.hashing = hashing
        self.chance = RandomStream(seed, "storm")
        self.image, self.replicas = OLD, 4

    def run(self) -> None:
        self.world.create(self.replicas)
        moves = (self.change, self.change, self.delete_pod, self.hit, self.hit, self.cut)
        for _ in range(self.STEPS):
            self.chance.choice(moves)()
            self.world.kernel.run_for(self.chance.between(1, 12) * SECOND)
        self.world.fault("heal-all")
        self.world.kernel.run_for(60 * SECOND)
        self.ask()  # repeat the last change, in case it was lost

    def change(self) -> None:
        self.image, self.replicas = self.chance.choice(IMAGES), self.chance.between(0, MOST)
        self.ask()

    def ask(self) -> None:
        container = {"name": "main", "image": self.image}
        spec = {"replicas": self.replicas, "template": {"spec": {"containers": [container]}}}
        self._try(lambda api: api.patch(DEPLOYMENTS, "web", {"spec": spec}, "default", type="strategic"))

    def delete_pod(self) -> None:
        pods = [name_of(pod) for pod in self.world.active()]
        if pods:
            name = self.chance.choice(pods)
            self._try(lambda api: api.delete(PODS, name, "default"))

    def hit(self) -> None:
        kinds = ("kube-controller-manager", "kube-controller-manager", "kube-apiserver", "etcd", "kube-scheduler")
        component = f"cp-{self.chance.between(1, 3)}/{self.chance.choice(kinds)}"
        fault = self.chance.choice(("crash-process", "restart-process", "hang-process", "resume-process"))
        self.world.fault(fault, component=component)

    def cut(self) -> None:
        hosts = ["cp-1", "cp-2", "cp-3", "lb", "worker-1", "worker-3"]
        a = self.chance.choice(hosts)
        b = self.chance.choice([host for host in hosts if host != a])
        self.world.fault(self.chance.choice(("cut-link", "heal-link")), a=a, b=b)

    def _try(self, make: Callable[[ApiClient], Coroutine[Any, Any, Any]]) -> None:
        try:
            self.world.ask(make, limit_s=100)
        except (StatusError, RpcError):
            pass  # expected during faults


@pytest.mark.parametrize("seed", [1, 2, 3])
def test_after_random_faults_the_deployment_matches_its_last_spec(seed: int) -> None:
    rollout = FaultyRollout(seed)
    rollout.run()
    world = rollout.world
    world.settle(rollout.image, rollout.replicas, 500)
    assert rollout.ownership.broken == [] and rollout.ownership.excess <= MOST
    assert [f"{name}: {error!r}" for name, error in world.kernel.faults.bugs] == []


def test_the_same_seed_gives_the_same_faults() -> None:
    digests = []
    for _ in range(2):
        rollout = FaultyRollout(5, hashing=True)
        rollout.run()
        rollout.world.run(20)
        digests.append(rollout.world.kernel.trace.digest())
    assert digests[0] == digests[1]
