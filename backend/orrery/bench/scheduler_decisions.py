"""Measures only decisions: the scheduling cycle and the cache, without API server and queue.

The Pods exist before the clock starts. Churn and deletions happen as often per Pod as for a real scheduler that is as
fast as its threshold.
"""

from __future__ import annotations

import gc
import time
from collections.abc import Callable, Iterator
from itertools import count

from orrery.bench.scheduler_templates import HOSTNAME, ZONE
from orrery.bench.scheduler_workloads import (
    Churn,
    CreateNodes,
    CreatePods,
    DeletePods,
    Operation,
    Template,
    Workload,
    with_namespaces,
)
from orrery.kernel import Kernel
from orrery.machinery.objects import Document
from orrery.machinery.resources import by_kind
from orrery.machinery.writing.defaults import add_default_tolerations, apply_defaults
from orrery.scheduler.columns.engine import Engine
from orrery.scheduler.plugins import default_framework
from orrery.scheduler.state.cache import Cache
from orrery.scheduler.state.nodeinfo import PodInfo


def pods_a_second(workload: Workload, limit_s: float, percentage: int) -> float:
    """Decisions per CPU second. After ``limit_s`` seconds, those made so far count."""
    stage = _Stage(percentage)
    *before, measured = with_namespaces(workload)
    for operation in before:
        stage.prepare(operation, workload.floor)
    assert isinstance(measured, CreatePods)
    pods = [stage.made(measured.template, measured.namespace) for _ in range(measured.count)]
    gc.collect()
    begin_s = time.thread_time()
    done = 0
    for pod in pods:
        stage.decide(pod)
        done += 1
        if time.thread_time() - begin_s > limit_s:
            break
    return done / (time.thread_time() - begin_s)


class _Stage:
    """A cache with the objects of the operations before the measured one, and operations that go on."""

    def __init__(self, percentage: int) -> None:
        self._cache = Cache()
        self._engine = Engine(least_nodes=1)  # the details are not read
        self._framework = default_framework()
        self._chance = Kernel(1).stream("tie-break")
        self._percentage = percentage
        self._start = 0
        self._numbers = count(1)
        self._beside: list[tuple[int, Callable[[], object]]] = []
        self._decided = 0
        self._cache.set_namespace("sched-0", {"metadata": {"name": "sched-0"}})
        self._cache.set_namespace("sched-1", {"metadata": {"name": "sched-1"}})

    def prepare(self, operation: Operation, floor: int) -> None:
        """Runs an operation before the measured one, or starts it if it goes on."""
        match operation:
            case CreateNodes(nodes, zones, template):
                for number in range(nodes):
                    self._cache.set_node(self._node(template, zones[number % len(zones)] if zones else ""))
            case CreatePods(pods, template, namespace, wait):
                for _ in range(pods if wait else 0):  # gated Pods have no cycle
                    self._place(self.made(template, namespace))
            case Churn(templates, interval_ms, recreate):
                self._every(floor * interval_ms // 1000, self._churn(templates, recreate))
            case DeletePods(namespace, per_second):
                self._every(floor // per_second, self._deletions(namespace))

    def _every(self, pods: int, steps: Iterator[object]) -> None:
        self._beside.append((max(1, pods), lambda: next(steps, None)))

    def made(self, template: Template, namespace: str = "") -> Document:
        """An object as the API server stores it."""
        obj = template()
        resource = by_kind(obj["apiVersion"], obj["kind"])
        assert resource is not None
        number = next(self._numbers)
        metadata = obj["metadata"]
        name = metadata.get("name") or f"{metadata.pop('generateName')}{number}"
        metadata |= {"name": name, "uid": f"uid-{number}", "resourceVersion": str(number)}
        if resource.namespaced:
            metadata["namespace"] = namespace
        made = apply_defaults(resource, obj)
        return add_default_tolerations(made) if obj["kind"] == "Pod" else made

    def _node(self, template: Template, zone: str) -> Document:
        node = self.made(template)
        labels = {HOSTNAME: node["metadata"]["name"]}
        node["metadata"]["labels"] = labels | {ZONE: zone} if zone else labels
        return node

    def decide(self, pod: Document) -> None:
        """Runs the cycle of one Pod, and what else is due."""
        self._place(pod)
        self._decided += 1
        for pods, happen in self._beside:
            if not self._decided % pods:
                happen()

    def _place(self, pod: Document) -> None:
        info = PodInfo(pod)
        decision, _ = self._engine.decide(
            info, self._cache.snapshot(), self._framework, self._chance,
            start=self._start, percentage=self._percentage,
        )
        self._start = decision.next_start
        if decision.selected is not None:
            self._cache.assume(info, decision.selected)
        elif decision.preemption is not None and decision.preemption.victims:
            for victim in decision.preemption.victims:
                self._cache.remove_pod(victim.uid)
            self._place(pod)  # retried once the victims are gone

    def _churn(self, templates: tuple[Template, ...], recreate: bool) -> Iterator[None]:
        """One object per step; `recreate`: objects are created in one round and deleted in the next."""
        while True:
            made = []
            for template in templates:
                made.append(obj := self.made(template, "churn"))
                self._enter(obj, gone=False)
                yield
            for obj in made if recreate else ():
                self._enter(obj, gone=True)
                yield

    def _enter(self, obj: Document, *, gone: bool) -> None:
        name = obj["metadata"]["name"]
        match obj["kind"]:
            case "Node" if gone:
                self._cache.remove_node(name)
            case "Node":
                self._cache.set_node(obj)
            case "Service":
                self._cache.set_service("churn", name, None if gone else obj)
            case "Pod" if not gone:
                self._place(obj)

    def _deletions(self, namespace: str) -> Iterator[object]:
        infos = [pod for node in self._cache.snapshot().nodes for pod in node.pods.values()]
        for info in infos:
            if info.namespace == namespace:
                yield self._cache.remove_pod(info.uid)
