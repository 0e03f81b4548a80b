"""Helpers that build Nodes and Pods for the scheduler's tests."""

from __future__ import annotations

from typing import Any

import kube

from orrery.scheduler.cycle import schedule
from orrery.scheduler.decision import Decision
from orrery.scheduler.framework import SUCCESS, Code, FilterPlugin, Framework, Plugin, ScorePlugin, Status
from orrery.scheduler.plugins import default_framework
from orrery.scheduler.release import Release
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import PodInfo, Snapshot

Object = dict[str, Any]

GIB = 1024**3
MIB = 1024**2


def a_node(
    name: str,
    cpu: str = "4",
    memory: str = "8Gi",
    pods: str = "110",
    *,
    labels: dict[str, str] | None = None,
    taints: list[Object] | None = None,
    unschedulable: bool = False,
    images: dict[str, int] | None = None,
    more: dict[str, str] | None = None,
) -> Object:
    """A Node as its kubelet registers it."""
    spec: Object = {}
    if taints:
        spec["taints"] = taints
    if unschedulable:
        spec["unschedulable"] = True
    status: Object = {"allocatable": {"cpu": cpu, "memory": memory, "pods": pods, **(more or {})}}
    if images:
        status["images"] = [{"names": [image], "sizeBytes": size} for image, size in images.items()]
    return kube.node(
        name, metadata={"labels": {"kubernetes.io/hostname": name, **(labels or {})}}, status=status, **spec
    )


node = a_node


def a_container(cpu: str | None = None, memory: str | None = None, image: str = "nginx", **more: Any) -> Object:
    """A container with requests; ``requests=`` adds more of them."""
    requests: Object = dict(more.pop("requests", {}))
    if cpu is not None:
        requests["cpu"] = cpu
    if memory is not None:
        requests["memory"] = memory
    return kube.container("c", image, **{"resources": {"requests": requests} if requests else {}, **more})


def a_pod(
    name: str = "web",
    cpu: str | None = None,
    memory: str | None = None,
    *,
    node: str = "",
    namespace: str = "default",
    containers: list[Object] | None = None,
    labels: dict[str, str] | None = None,
    **spec: Any,
) -> Object:
    """A Pod with one container, or with the given ones."""
    metadata: Object = {"uid": f"uid-{name}", **({"labels": labels} if labels else {})}
    return kube.pod(
        name, *(containers or [a_container(cpu, memory)]), namespace=namespace, metadata=metadata,
        status={"phase": "Pending"},
        **{"schedulerName": "default-scheduler", **({"nodeName": node} if node else {}), **spec},
    )


def taint(key: str, effect: str = "NoSchedule", value: str = "") -> Object:
    return {"key": key, "value": value, "effect": effect}


def a_snapshot(nodes: list[Object], pods: list[Object] | None = None) -> Snapshot:
    """A snapshot of a cluster with these Nodes and these assigned Pods."""
    cache = Cache()
    for node in nodes:
        cache.set_node(node)
    for pod in pods or []:
        cache.set_pod(pod)
    return cache.snapshot()


def verdicts(plugin: FilterPlugin, pod: Object, snapshot: Snapshot) -> list[Status]:
    """The status of one filter for each node."""
    info = PodInfo(pod)
    check = plugin.pre_filter(info, snapshot)
    if isinstance(check, Status):
        return [SUCCESS if check.code is Code.SKIP else check for _ in snapshot.nodes]
    return [check.filter(node) for node in snapshot.nodes]


def scores(plugin: ScorePlugin, pod: Object, snapshot: Snapshot) -> tuple[list[int], list[int]]:
    """The (raw, normalized) scores of one plugin; empty if it skips."""
    scorer = plugin.pre_score(PodInfo(pod), snapshot, snapshot.nodes)
    if isinstance(scorer, Status):
        return [], []
    raw = [scorer.score(node) for node in snapshot.nodes]
    return raw, scorer.normalize(raw)


def as_of[SomePlugin: Plugin](release: Release, plugin: SomePlugin) -> SomePlugin:
    """The plugin as it was in that release of Kubernetes."""
    plugin.as_of(release)
    return plugin


class FirstOf:
    """A random source that always picks the first option."""

    def __init__(self) -> None:
        self.draws = 0

    def below(self, bound: int, /) -> int:
        self.draws += 1
        return 0


def decide(pod: Object, nodes: list[Object], pods: list[Object] | None = None, *, framework: Framework | None = None,
           chance: Any = None, **options: Any) -> Decision:
    """Runs one scheduling cycle, with the default profile unless another is given."""
    snapshot = a_snapshot(nodes, pods)
    return schedule(PodInfo(pod), snapshot, framework or default_framework(), chance or FirstOf(), **options)
