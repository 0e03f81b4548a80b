"""Every component killed, hung and disconnected, alone and in pairs: the cluster must recover when the fault ends.

During the fault people want something else than before, so that afterwards every component has work to do.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

from orrery.chaos.cluster.convergence import missing
from orrery.chaos.cluster.safety import SafetyChecker
from orrery.chaos.cluster.world import ClusterWorld, attempt
from orrery.kernel import SECOND, sleep
from orrery.machinery.resources import DEPLOYMENTS, PODS

CONTROL_PLANE, WORKERS, BALANCER, REGISTRY = "cp-", "worker-", "lb", "registry"
COMPONENTS: dict[str, tuple[str, ...]] = {
    "etcd": (CONTROL_PLANE,),
    "kube-apiserver": (BALANCER,),
    "kube-scheduler": (BALANCER,),
    "kube-controller-manager": (BALANCER,),
    "kubelet": (BALANCER,),
    "kube-proxy": (BALANCER,),
    "kindnetd": (BALANCER, WORKERS),
    "containerd": (REGISTRY,),
    "coredns": (BALANCER, WORKERS),
    "csi-node": (BALANCER,),
    "csi-controller": (BALANCER,),
    "load-balancer": (CONTROL_PLANE, WORKERS),
    "registry": (CONTROL_PLANE, WORKERS),
}
"""Every component of a cluster, by the start of its processes' names, with the machines that it talks to."""

KINDS = ("killed", "hung", "disconnected")
FAULT_S = 70  # longer than the node monitor's grace period of 50 s
RECOVERY_S = 1000
IMAGE, REPLICAS = "nginx:1.28", 5  # what people change the Deployment web to

Fault = tuple[str, str]  # component and kind


def processes(world: ClusterWorld, component: str) -> list[str]:
    return [each.id for each in world.cluster.processes if each.name.startswith(component)]


def inject(world: ClusterWorld, component: str, kind: str, talks_to: tuple[str, ...], *, only_one: bool) -> None:
    """Breaks all processes of the component, or only its leader."""
    found = processes(world, component)
    assert found, f"there is no {component}"
    for process in [world.leaders.get(component, found[0])] if only_one else found:
        if kind == "disconnected":
            host = process.partition("/")[0]
            peers = [each.name for each in world.cluster.hosts if each.name.startswith(talks_to)]
            for peer in peers:
                if peer != host:
                    world.kernel.faults.apply("cut-link", a=host, b=peer)
        else:
            world.kernel.faults.apply({"killed": "crash-process", "hung": "hang-process"}[kind], component=process)


class RecoveryTrial:
    """A cluster in which everything is right, and then faults. It can be used for one case."""

    components = COMPONENTS

    def __init__(self, seed: int = 1, members: int = 3) -> None:
        self._world = self._build(seed, members)
        self._safety = SafetyChecker(self._world)
        self._install()
        self._before = self._world.until(lambda: missing(self._world), RECOVERY_S) + self._irreparable()

    def _build(self, seed: int, members: int) -> ClusterWorld:
        return ClusterWorld(seed, members)

    def _install(self) -> None:
        self._world.install()

    def recovers(self, faults: Iterable[Fault], *, only_one: bool = False) -> list[str]:
        """What is still wrong long after these faults, which begin and end together, and what was never allowed."""
        if self._before:
            return [f"before any fault: {each}" for each in self._before]
        world = self._world
        for component, kind in faults:
            inject(world, component, kind, self.components[component], only_one=only_one)
        world.cluster.client.spawn(self._change(), name="people")
        world.kernel.run_for(FAULT_S * SECOND)
        world.kernel.faults.apply("heal-all")
        return world.until(lambda: missing(world) + self._not_done(), RECOVERY_S) + self._irreparable()

    def _irreparable(self) -> list[str]:
        """Exceptions in components, and invariants that did not hold at some instant."""
        bugs = [f"{name}: {error!r}" for name, error in self._world.kernel.faults.bugs]
        return bugs + [f"{each.invariant}: {each.text}" for each in self._safety.broken]

    async def _change(self) -> None:
        """Another image and size, and one Pod less of each other workload."""
        api = self._world.connect()
        spec = {"replicas": REPLICAS, "template": {"spec": {"containers": [{"name": "web", "image": IMAGE}]}}}
        while not await attempt(api.patch(DEPLOYMENTS, "web", {"spec": spec}, "default", type="strategic")):
            await sleep(SECOND)
        for app in ("db", "guarded", "csi-node"):
            metadata = self._pods(app)[0]["metadata"]
            await attempt(api.delete(PODS, metadata["name"], metadata["namespace"]))

    def _pods(self, app: str) -> Sequence[dict[str, Any]]:
        return [pod for pod in self._world.all(PODS) if pod["metadata"].get("labels", {}).get("app") == app]

    def _not_done(self) -> list[str]:
        """People's change must have arrived too."""
        images = [pod["spec"]["containers"][0]["image"] for pod in self._pods("web")]
        return [] if images == [IMAGE] * REPLICAS else [f"web has {images}"]
