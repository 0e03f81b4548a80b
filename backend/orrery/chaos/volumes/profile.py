"""One seed: three Pods one after the other, each checked on every node, with what is reserved for it."""

from __future__ import annotations

from orrery.chaos.outcome import BrokenInvariant, SeedOutcome
from orrery.chaos.volumes.fitting import gets, obstacles
from orrery.chaos.volumes.worlds import StorageObjects, drawn
from orrery.machinery.objects import Document, name_of, namespace_of
from orrery.scheduler.binding import extension_points
from orrery.scheduler.columns.engine import Engine
from orrery.scheduler.cycle import decide
from orrery.scheduler.framework import Attempt
from orrery.scheduler.plugins import default_framework
from orrery.scheduler.plugins.volume_binding import VolumeBinding
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo

PLUGINS = ("VolumeRestrictions", "NodeVolumeLimits", "VolumeBinding", "VolumeZone")


class _First:
    def below(self, bound: int, /) -> int:
        return 0


def run(seed: int, members: int = 0) -> SeedOutcome:
    """Run one seed. ``members`` has no meaning here."""
    world = drawn(seed)
    story = _Story(seed, world)
    placed = sum(story.schedule(pod) for pod in world.wanting)
    return SeedOutcome(seed, tuple(story.broken[:3]), {}, {"decisions": len(world.wanting), "bindings": placed})


class _Story:
    def __init__(self, seed: int, world: StorageObjects) -> None:
        self.broken: list[BrokenInvariant] = []
        self._world = world
        self._taken: dict[str, str] = {}
        self._framework = default_framework()
        self._decide = Engine(least_nodes=1).decide if seed % 2 else decide
        self._cache = Cache()
        for node in world.nodes.values():
            self._cache.set_node(node)
        for pod in world.pods:
            self._cache.set_pod(pod)
        for obj in world.stored():
            self._cache.set_storage(obj["kind"], namespace_of(obj), name_of(obj), obj)

    def schedule(self, pod: Document) -> bool:
        """Schedule one Pod and check it; returns whether it found a node."""
        info, snapshot = PodInfo(pod), self._cache.snapshot()
        decided = self._decide(info, snapshot, self._framework, _First(), percentage=100)
        decision, world = decided.decision, self._world
        fits = [name for name in world.nodes if not obstacles(pod, name, world, self._taken)]
        passed = [each.node for each in decision.nodes if each.passed]
        if sorted(passed) != sorted(fits):
            self._broke("Fits", f"{info.key} fits on {fits}, but passed on {passed}: {decision.message}")
            return False
        for each in decision.nodes:
            if not each.passed and each.filters[-1].plugin not in obstacles(pod, each.node, world, self._taken):
                self._broke("Reasons", f"{each.filters[-1]} has no reason to reject {each.node} for {info.key}")
        selected = decision.selected
        if selected is None or decided.attempt is None:
            return False
        node = snapshot.node(selected)
        assert node is not None
        self._keep(info, node, decided.attempt)
        return True

    def _keep(self, info: PodInfo, node: NodeInfo, attempt: Attempt) -> None:
        """Reserve volumes, and compare the choice."""
        wanted = gets(info.object, node.name, self._world, self._taken) or {}
        extension_points.reserve(self._cache.assume(info, node.name), node, attempt)
        binding = next(each for each in self._framework.plugins if isinstance(each, VolumeBinding))
        plan = binding.plan_of(attempt)
        chosen = {name_of(claim): name_of(volume) for claim, volume in plan.volumes} if plan is not None else {}
        chosen |= {name_of(claim): "" for claim in plan.claims} if plan is not None else {}
        if chosen != wanted:
            self._broke("Volumes", f"{info.key} on {node.name} gets {chosen}, but should get {wanted}")
        for claim, volume in wanted.items():
            if volume:
                self._taken[volume] = claim
            else:
                self._world.pinned[claim] = node.name
        self._world.pods.append({**info.object, "spec": {**info.spec, "nodeName": node.name}})

    def _broke(self, claim: str, text: str) -> None:
        self.broken.append(BrokenInvariant(claim, text))
