"""People who change the workloads all the time."""

from __future__ import annotations

from orrery.chaos.cluster.world import ClusterWorld, attempt
from orrery.kernel import SECOND, RandomStream, sleep
from orrery.machinery.objects import Document
from orrery.machinery.resources import DEPLOYMENTS, PODS, SERVICES

IMAGES = ("nginx:1.27", "nginx:1.28")
MAX_REPLICAS = 6


class RandomUsers:
    """`done` counts the requests that succeeded, by kind; with `working` False they stop."""

    def __init__(self, world: ClusterWorld, seed: int) -> None:
        self.done: dict[str, int] = {}
        self.working = True
        self._rollouts = 0
        self._world = world
        self._api = world.connect()
        self._random = RandomStream(seed, "people")
        world.cluster.client.spawn(self._work(), name="people")

    async def _work(self) -> None:
        """Everything once, and then at random."""
        actions = (
            self._evict, self._force_delete, self._delete_pods, self._bind, self._roll_out, self._expose, self._scale,
            self._evict, self._evict,
        )
        left = [*actions]
        while self.working:
            action = left.pop(0) if left else self._random.choice(actions)
            kind = action.__name__.strip("_")
            self.done[kind] = self.done.get(kind, 0) + await action()
            await sleep(self._random.between(SECOND // 5, 8 * SECOND))

    async def _scale(self) -> bool:
        spec = {"replicas": self._random.between(1, MAX_REPLICAS)}
        return await attempt(self._api.patch(DEPLOYMENTS, "web", {"spec": spec}, "default", type="merge"))

    async def _roll_out(self) -> bool:
        self._rollouts += 1
        containers = [{"name": "web", "image": IMAGES[self._rollouts % len(IMAGES)]}]
        change = {"spec": {"template": {"spec": {"containers": containers}}}}
        return await attempt(self._api.patch(DEPLOYMENTS, "web", change, "default", type="strategic"))

    def _pods(self, *apps: str) -> list[Document]:
        """Those that have not been deleted."""
        pods = [pod for pod in self._world.all(PODS) if "deletionTimestamp" not in pod["metadata"]]
        return [pod for pod in pods if pod["metadata"].get("labels", {}).get("app") in apps]

    async def _evict(self) -> bool:
        """Two Pods at once, where the budget allows one."""
        pods = self._pods("guarded")
        chosen = [self._random.choice(pods) for _ in range(2)] if pods else []
        tasks = [self._world.cluster.client.spawn(attempt(self._api.evict(pod)), name="evict") for pod in chosen]
        return any([await task.join() for task in tasks])

    async def _delete_pods(self) -> bool:
        """One of each."""
        return all([await self._delete(app) for app in ("web", "db", "peers", "csi-node", "csi-controller")])

    async def _force_delete(self) -> bool:
        """Without waiting for the node. It is only safe where nothing depends on a Pod's name."""
        return await self._delete("web", grace_period_s=0)

    async def _delete(self, app: str, grace_period_s: int | None = None) -> bool:
        pods = self._pods(app)
        if not pods:
            return False
        metadata = self._random.choice(pods)["metadata"]
        name, namespace = metadata["name"], metadata["namespace"]
        return await attempt(self._api.delete(PODS, name, namespace, grace_period_s=grace_period_s))

    async def _bind(self) -> bool:
        """Tries to move a Pod to another node."""
        pods = self._pods("web", "guarded")
        if not pods:
            return False
        pod = self._random.choice(pods)
        nodes = [worker.name for worker in self._world.cluster.config.workers]
        others = [node for node in nodes if node != pod["spec"].get("nodeName")]
        return await attempt(self._api.bind(pod, self._random.choice(others)))

    async def _expose(self) -> bool:
        """Creates a Service, or deletes it."""
        name = f"extra-{self._random.below(4)}"
        if f"/registry/services/specs/default/{name}" in self._world.stored[SERVICES]:
            return await attempt(self._api.delete(SERVICES, name, "default"))
        spec = {"type": "NodePort", "selector": {"app": "web"}, "ports": [{"port": 80}]}
        return await attempt(self._api.create(SERVICES, {"metadata": {"name": name}, "spec": spec}, "default"))
