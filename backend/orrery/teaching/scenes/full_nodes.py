"""Full nodes: a filler Pod that requests most of each worker, and Pods with priority classes."""

from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import dig, labels_of
from orrery.machinery.resources import NODES
from orrery.teaching.scenes import manifests, state
from orrery.teaching.scenes.scene import SceneRun

FILLER = "filler"
_HOSTNAME = "kubernetes.io/hostname"


def priority_class(name: str, value: int, **more: Any) -> dict[str, Any]:
    return {
        "apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": name}, "value": value,
        **more,
    }


def pod_requesting(name: str, cpu_m: int, priority_class_name: str, **spec: Any) -> dict[str, Any]:
    """A Pod with a priority class that requests `cpu_m` of CPU."""
    requests = {"resources": {"requests": {"cpu": f"{cpu_m}m"}}}
    return manifests.pod(name, container=requests, priorityClassName=priority_class_name, **spec)


def _cpu_m(run: SceneRun, node: str) -> int:
    return int(quantity.nano(dig(state.stored(run, NODES, node), "status", "allocatable", "cpu"))) // 1_000_000


def largest_worker(run: SceneRun) -> str:
    """The worker with the most CPU."""
    return max(state.workers(run), key=lambda node: _cpu_m(run, node))


def too_large_m(run: SceneRun) -> int:
    """Five eighths of the largest worker: fits only there, and only when its filler is gone."""
    return _cpu_m(run, largest_worker(run)) * 5 // 8


def fill(run: SceneRun, priority_class_name: str) -> None:
    """Creates a filler on each worker that requests five eighths of its CPU."""
    run.actions.apply([
        pod_requesting(
            f"{FILLER}-{node}", _cpu_m(run, node) * 5 // 8, priority_class_name, app=FILLER,
            nodeSelector={_HOSTNAME: labels_of(state.stored(run, NODES, node) or {}).get(_HOSTNAME, node)},
        )
        for node in state.workers(run)
    ])


def is_full(run: SceneRun) -> bool:
    return len(state.ready_pods(run, FILLER)) == len(state.workers(run))
