"""Measures the whole simulated path: API server, etcd, watches, informers, queue, cycle and binding.

As in scheduler_perf there is one API server, one etcd member, one scheduler and no kubelet; Nodes are ready because
they say so. Admission plugins that scheduler_perf turns off are off, and there is neither an audit log nor a trace.

Virtual time only matters to what happens at intervals (churn, deletions, back-offs): a cycle takes as long as a Pod
takes at the threshold's rate.
"""

from __future__ import annotations

import gc
import time
from collections.abc import Callable
from dataclasses import dataclass

from orrery.apiserver import ApiServer, ApiServerConfig
from orrery.apiserver.admission_config import AdmissionConfig
from orrery.apiserver.storage.cacher import DELETED, Change
from orrery.bench.scheduler_templates import HOSTNAME, ZONE
from orrery.bench.scheduler_workloads import (
    Churn,
    CreateNodes,
    CreatePods,
    DeletePods,
    Operation,
    Workload,
    with_namespaces,
)
from orrery.client import ApiClient
from orrery.etcd.member import EtcdMember
from orrery.kernel import MILLISECOND, SECOND, Address, Kernel, Process, RpcError, sleep
from orrery.machinery.etcd_ports import CLIENT_PORT
from orrery.machinery.objects import Document, dig, name_of, node_name_of
from orrery.machinery.resources import NAMESPACES, NODES, PODS, by_kind
from orrery.machinery.wire import StatusError
from orrery.scheduler.component import Scheduler
from orrery.scheduler.config import SchedulerConfig

API_PORT = 6443
CHURN = "churn"
CREATORS = 30  # the number of parallel requests in scheduler_perf
DISABLED_ADMISSION = ("ServiceAccount", "TaintNodesByCondition", "Priority")
_SLICE_NS = 20 * MILLISECOND


class Stuck(RuntimeError):
    """Nothing more is being scheduled; the message says how far it came."""


@dataclass(frozen=True, slots=True)
class PathResult:
    """The number of measured Pods that were scheduled, and the CPU seconds."""

    scheduled: int
    took_s: float

    @property
    def pods_a_second(self) -> float:
        return self.scheduled / self.took_s


def run(
    workload: Workload, limit_s: float, percentage: int, report: Callable[[str], object] = lambda _: None
) -> PathResult:
    """Creates everything before the measured Pods, then those, until all are scheduled or ``limit_s`` CPU seconds have
    passed."""
    world = World(workload.floor, percentage)
    *before, measured = with_namespaces(workload)
    for operation in before:
        report(f"{workload.name}: {type(operation).__name__} ...")
        world.carry_out(operation)
    assert isinstance(measured, CreatePods)
    report(f"{workload.name}: measuring ...")
    return world.measure(measured, limit_s)


class World:
    """Four hosts; the client runs on the last."""

    def __init__(self, floor: int, percentage: int) -> None:
        self.kernel = kernel = Kernel(seed=1)
        kernel.trace.enabled = False
        for number, name in enumerate(("etcd-1", "api-1", "scheduler-1", "client-1"), start=1):
            kernel.add_host(name, ip=f"10.0.0.{number}")
        self._scheduler_config = SchedulerConfig(
            percentage_of_nodes_to_score=percentage, leader_elect=False, cycle_ns=SECOND // floor, cycle_per_node_ns=0
        )
        kernel.hosts["etcd-1"].add_process("etcd", lambda process: EtcdMember(process, ["etcd-1"]).run())
        kernel.hosts["api-1"].add_process("kube-apiserver", self._serve)
        kernel.run_for(3 * SECOND)
        kernel.hosts["scheduler-1"].add_process("kube-scheduler", self._schedule)
        client = kernel.hosts["client-1"].add_process("client", lambda process: process.event().wait())
        self._client = client
        self._api = self._dial(client, "scheduler-perf", groups=("system:masters",))
        kernel.run_for(1 * SECOND)
        self._namespaces: dict[str, None] = {}
        self._scheduled: dict[str, int] = {}
        self._on_nodes: dict[str, None] = {}
        self.server.cacher.listen(PODS, self._pod_changed, lambda: None)

    async def _serve(self, process: Process) -> None:
        etcd = (Address("etcd-1", CLIENT_PORT),)
        config = ApiServerConfig(etcd, audit_log_path="", admission=AdmissionConfig(disabled=DISABLED_ADMISSION))
        self.server = ApiServer(process, config)
        await self.server.run()

    async def _schedule(self, process: Process) -> None:
        self.scheduler = Scheduler(process, self._dial(process, "system:kube-scheduler"), self._scheduler_config)
        await self.scheduler.run()

    def _dial(self, process: Process, user: str, groups: tuple[str, ...] = ()) -> ApiClient:
        return ApiClient(process, Address("api-1", API_PORT), user=user, groups=groups, user_agent=process.name)

    def _pod_changed(self, change: Change) -> None:
        """Counts scheduled Pods by namespace in the watch cache, which needs no further client."""
        if change.type == DELETED or change.key in self._on_nodes:
            self._on_nodes.pop(change.key, None) if change.type == DELETED else None
        elif node_name_of(change.obj):
            self._on_nodes[change.key] = None
            namespace = change.obj["metadata"]["namespace"]
            self._scheduled[namespace] = self._scheduled.get(namespace, 0) + 1

    # -- operations

    def carry_out(self, operation: Operation) -> None:
        """Runs an operation, or starts one that goes on until the end."""
        match operation:
            case CreateNodes(count, zones, template):
                self._until(self._create_all([_labelled(template(), number, zones) for number in range(count)]))
            case CreatePods(count, template, namespace, wait):
                self._add_namespace(namespace)
                created = self._create_all([template() for _ in range(count)], namespace)
                self._until(created, namespace, count if wait else 0)
            case Churn():
                self._add_namespace(CHURN)
                self._client.spawn(self._churn(operation), name="churn")
            case DeletePods():
                self._client.spawn(self._delete(operation), name="delete")

    def measure(self, operation: CreatePods, limit_s: float) -> PathResult:
        """Creates the Pods and waits until they are scheduled."""
        self._add_namespace(operation.namespace)
        pods = [operation.template() for _ in range(operation.count)]
        before = self._scheduled.get(operation.namespace, 0)
        gc.collect()
        begin_s = time.thread_time()
        created = self._create_all(pods, operation.namespace)
        self._until(created, operation.namespace, operation.count, end_s=begin_s + limit_s)
        took_s = time.thread_time() - begin_s
        return PathResult(self._scheduled.get(operation.namespace, 0) - before, took_s)

    def _until(
        self, created: Callable[[], bool], namespace: str = "", count: int = 0, *, end_s: float = float("inf")
    ) -> None:
        """Runs until everything is created and this many Pods of the namespace are scheduled."""
        last, at_ns = -1, self.kernel.now_ns
        while not (created() and self._scheduled.get(namespace, 0) >= count) and time.thread_time() < end_s:
            self.kernel.run_for(_SLICE_NS)
            if self.kernel.faults.bugs:
                raise Stuck(f"a component has a bug: {self.kernel.faults.bugs[-1]}")
            progress = self.server.cacher.revision
            if progress != last:
                last, at_ns = progress, self.kernel.now_ns
            elif self.kernel.now_ns > at_ns + 120 * SECOND:
                raise Stuck(f"{self._scheduled.get(namespace, 0)} of {count} Pods are scheduled in {namespace}")

    def _create_all(self, objects: list[Document], namespace: str = "") -> Callable[[], bool]:
        """Creates many objects at once from one client; the result says whether all exist."""
        waiting = iter(objects)
        working = CREATORS

        async def work() -> None:
            nonlocal working
            for obj in waiting:
                await self._create(obj, namespace)
            working -= 1

        for number in range(CREATORS):
            self._client.spawn(work(), name=f"creator {number}")
        return lambda: not working

    async def _create(self, obj: Document, namespace: str) -> Document:
        resource = NODES if obj["kind"] == "Node" else by_kind(obj["apiVersion"], obj["kind"])
        assert resource is not None
        if resource.namespaced:
            obj["metadata"]["namespace"] = namespace
        return await self._api.create(resource, obj)

    def _add_namespace(self, name: str) -> None:
        if name not in self._namespaces:
            self._namespaces[name] = None
            namespace = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": name}}
            self.kernel.run(self._api.create(NAMESPACES, namespace))

    async def _churn(self, churn: Churn) -> None:
        while True:
            made = []
            for template in churn.templates:
                await sleep(churn.interval_ms * MILLISECOND)
                made.append(await self._create(template(), CHURN))
            for obj in made if churn.recreate else ():
                await sleep(churn.interval_ms * MILLISECOND)
                await self._delete_one(obj)

    async def _delete(self, operation: DeletePods) -> None:
        for pod in list(self.server.cacher.listed(PODS, operation.namespace)):
            await sleep(SECOND // operation.per_second)
            await self._delete_one(pod)

    async def _delete_one(self, obj: Document) -> None:
        resource = by_kind(obj["apiVersion"], obj["kind"])
        assert resource is not None
        try:
            await self._api.delete(resource, name_of(obj), str(dig(obj, "metadata", "namespace", default="")))
        except (StatusError, RpcError):
            pass  # for example preempted


def _labelled(node: Document, number: int, zones: tuple[str, ...]) -> Document:
    """The Node with labels for its hostname and zone."""
    metadata = node["metadata"]
    if "name" not in metadata:
        metadata["name"] = f"{metadata.pop('generateName')}{number}"
    metadata["labels"] = {HOSTNAME: metadata["name"], **({ZONE: zones[number % len(zones)]} if zones else {})}
    return node
