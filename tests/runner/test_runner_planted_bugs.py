"""A scene fails when the algorithm that it shows has a planted bug."""

from collections.abc import Callable, Iterable
from typing import Any

import pytest

from orrery.apiserver.authorization.authorizer import Authorizer
from orrery.apiserver.authorization.decision import Attributes, AuthorizationDecision
from orrery.apiserver.storage import store as storage
from orrery.controllers.garbage.garbage_collector import GarbageCollector
from orrery.controllers.nodes.node_lifecycle import NodeLifecycleController
from orrery.controllers.workloads.replicaset import ReplicaSetController
from orrery.etcd.requests.kv import Compare
from orrery.kernel import NO_CAUSE
from orrery.node.kubelet.backoff import Backoff
from orrery.node.kubelet.containers.probes import Prober
from orrery.node.proxy import rules
from orrery.raft import leader, quorum
from orrery.scheduler.binding.cycle import BindingCycle
from orrery.scheduler.framework import SUCCESS
from orrery.scheduler.plugins import node_affinity, taint_toleration
from orrery.teaching.scenes.atlas import play

Patch = pytest.MonkeyPatch
Plant = Callable[[Patch], None]


def writes_do_not_compare(patch: Patch) -> None:
    """The API server overwrites objects without comparing their resource versions."""
    patch.setattr(storage, "Compare", lambda key, target, op, operand: Compare(key, "mod", ">", -1))


def every_request_is_authorized(patch: Patch) -> None:
    async def decide(self: Authorizer, attributes: Attributes) -> AuthorizationDecision:
        return AuthorizationDecision(True, "why not", by="RBAC")

    patch.setattr(Authorizer, "decide", decide)


def taints_are_ignored(patch: Patch) -> None:
    patch.setattr(taint_toleration.TaintCheck, "filter", lambda self, node: SUCCESS)


def affinity_is_ignored(patch: Patch) -> None:
    patch.setattr(node_affinity._Check, "filter", lambda self, node: SUCCESS)


def bindings_lose_their_cause(patch: Patch) -> None:
    """The scheduler's bindings lose their cause, which breaks the chain from kubectl's request to the running Pod."""
    bind = BindingCycle._bind

    async def bind_without_cause(self: BindingCycle, placement: Any, binder: Any) -> None:
        self._process.kernel.cause = NO_CAUSE
        await bind(self, placement, binder)

    patch.setattr(BindingCycle, "_bind", bind_without_cause)


def one_vote_is_enough(patch: Patch) -> None:
    for module in (quorum, leader):
        patch.setattr(module, "majority", lambda size: 1)


def every_rule_has_the_same_probability(patch: Patch) -> None:
    """Traffic is not balanced then: the first rule sees all packets, each later rule only the remaining ones."""
    jumps = rules._jumps

    def unfair(name: str, protocol: str, endpoints: list[rules.Endpoint]) -> Iterable[rules.Jump]:
        return [jump._replace(probability=1 / len(endpoints)) for jump in jumps(name, protocol, endpoints)]

    patch.setattr(rules, "_jumps", unfair)


def probe_results_are_ignored(patch: Patch) -> None:
    patch.setattr(Prober, "_decide", lambda self, pod, container, key, probe, answer: None)


def dependents_are_not_deleted(patch: Patch) -> None:
    async def sync(self: GarbageCollector, key: str) -> None:
        return None

    patch.setattr(GarbageCollector, "sync", sync)


def unreachable_nodes_are_not_tainted(patch: Patch) -> None:
    async def sync(self: NodeLifecycleController, key: str) -> None:
        return None

    patch.setattr(NodeLifecycleController, "sync", sync)


def missing_replicas_are_not_created(patch: Patch) -> None:
    async def sync(self: ReplicaSetController, key: str) -> None:
        return None

    patch.setattr(ReplicaSetController, "sync", sync)


def crashes_cause_no_backoff(patch: Patch) -> None:
    patch.setattr(Backoff, "waits_until_ns", lambda self, key, since_ns, now_ns: None)


BUGS: list[tuple[Plant, str]] = [
    (writes_do_not_compare, "two-writers"),
    (writes_do_not_compare, "atomic-claim"),
    (every_request_is_authorized, "who-may"),
    (taints_are_ignored, "taints"),
    (affinity_is_ignored, "node-affinity"),
    (bindings_lose_their_cause, "pod-creation"),
    (one_vote_is_enough, "quorum-loss"),
    (one_vote_is_enough, "four-members"),
    (every_rule_has_the_same_probability, "service"),
    (probe_results_are_ignored, "probes"),
    (dependents_are_not_deleted, "garbage-collection"),
    (unreachable_nodes_are_not_tainted, "worker-crash"),
    (missing_replicas_are_not_created, "self-healing"),
    (crashes_cause_no_backoff, "crash-loop"),
]


@pytest.mark.integration
@pytest.mark.parametrize(("plant", "scene_id"), BUGS, ids=lambda value: getattr(value, "__name__", value))
def test_a_planted_bug_fails_its_scene(plant: Plant, scene_id: str, monkeypatch: Patch) -> None:
    plant(monkeypatch)
    assert play(scene_id) != ""
