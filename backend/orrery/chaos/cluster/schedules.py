"""Short runs of a small cluster, which find most bugs of controllers and nodes."""

from __future__ import annotations

from orrery.chaos.cluster.profile import observe
from orrery.chaos.cluster.world import ClusterWorld
from orrery.chaos.outcome import BrokenInvariant
from orrery.chaos.script import ScriptedFault
from orrery.kernel import SECOND

WORKERS = ("worker-1", "worker-2", "worker-3")
SEED = 1
CHANGES_NS = 60 * SECOND
PEACE_S = 200


def people_change_workloads() -> list[BrokenInvariant]:
    """Users change workloads, and no fault is injected."""
    return _observed()


def a_worker_is_isolated() -> list[BrokenInvariant]:
    """Until it counts as not ready, but not so long that its Pods are deleted."""
    return _observed(ScriptedFault(5 * SECOND, "isolate", ("worker-1", ""), 80 * SECOND))


def a_worker_is_lost() -> list[BrokenInvariant]:
    """Until its Pods are deleted, while they still run there. Tries each worker: not all have a StatefulSet's Pod."""
    results = (_observed(ScriptedFault(0, "isolate", (worker, ""), 420 * SECOND)) for worker in WORKERS)
    return next(filter(None, results), [])


def all_workers_are_isolated() -> list[BrokenInvariant]:
    """So that all their Pods count as not ready."""
    return _observed(*(ScriptedFault(0, "isolate", (worker, ""), 80 * SECOND) for worker in WORKERS))


def kubelets_are_killed() -> list[BrokenInvariant]:
    """People delete Pods by force meanwhile."""
    return _observed(*(ScriptedFault(0, "crash", (worker, "kubelet"), 40 * SECOND) for worker in WORKERS))


def _observed(*faults: ScriptedFault) -> list[BrokenInvariant]:
    return list(observe(ClusterWorld(SEED, control_planes=1), SEED, faults, CHANGES_NS, PEACE_S).broken)
