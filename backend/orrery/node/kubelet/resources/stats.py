"""What a node's containers use, as cAdvisor measures it: for eviction, and for clients of ``/stats/summary`` and
``/metrics/resource``. Measured on request."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple

from orrery.client.process_usage import process_cpu_ns
from orrery.kernel import SECOND, Process
from orrery.machinery.objects import Document, name_of, namespace_of
from orrery.machinery.time import format_time
from orrery.node.containerd.machine import Machine, Running
from orrery.node.kubelet.api import cadvisor
from orrery.node.kubelet.runtime import Runtime
from orrery.node.usage import process_load

Metric = tuple[str, str, str, list[tuple[dict[str, str], str]]]
"""Name, type, help, and each sample's labels and value."""

_WINDOW_NS = 10 * SECOND  # over which a rate is measured


class ContainerUse(NamedTuple):
    """One running container. Times are those of the machine's clock."""

    name: str
    started_ns: int
    cpu_ns: int
    memory_bytes: int
    disk_bytes: int = 0
    log_bytes: int = 0
    inodes: int = 0
    running: Running | None = None  # None: a component of the control plane
    image: str = ""


class PodUse(NamedTuple):
    """One Pod with running containers. ``volumes``: the bytes in each of its own volumes."""

    namespace: str
    name: str
    uid: str
    started_ns: int
    containers: tuple[ContainerUse, ...]
    volumes: tuple[tuple[str, int], ...] = ()
    volume_inodes: int = 0

    @property
    def inodes(self) -> int:
        """How many files and folders it has made."""
        return self.volume_inodes + sum(each.inodes for each in self.containers)

    @property
    def processes(self) -> int:
        return sum(each.running.process_count if each.running else 1 for each in self.containers)

    @property
    def cpu_ns(self) -> int:
        return sum(each.cpu_ns for each in self.containers)

    @property
    def memory_bytes(self) -> int:
        return sum(each.memory_bytes for each in self.containers)

    @property
    def disk_bytes(self) -> int:
        used = sum(each.disk_bytes + each.log_bytes for each in self.containers)
        return used + sum(size for _, size in self.volumes)


class Stats:
    """The containers of a control plane's components are processes of the machine."""

    def __init__(self, process: Process, machine: Machine, runtime: Runtime, node_name: str) -> None:
        self._process = process
        self._machine = machine
        self._runtime = runtime
        self._node = node_name
        self._samples: dict[str, tuple[int, int, int]] = {}  # by what was measured: when, the CPU time, and the rate
        self._earlier = self._samples

    # -- measuring

    def pods(self) -> Iterator[PodUse]:
        """All Pods with running containers."""
        for uid in self._runtime.pods:
            found = self.pod(uid)
            if found is not None:
                yield found
        host = self._process.host
        for name, each in self._machine.components.items():
            if each.pod is not None and each.process.alive:
                since_ns = host.wall_ns() - (host.kernel.now_ns - each.process.started_ns)
                cpu_ns, memory = process_cpu_ns(host, name), process_load(name).memory_bytes
                use = ContainerUse(each.container["name"], since_ns, cpu_ns, memory, image=each.image)
                yield PodUse(namespace_of(each.pod), name_of(each.pod), each.uid, since_ns, (use,))

    def pod(self, uid: str) -> PodUse | None:
        """One Pod; None if none of its containers runs."""
        sandbox = self._runtime.pod(uid).sandbox
        containers = tuple(self._container(each) for each in self._machine.containers_of(uid))
        if sandbox is None or not containers:
            return None
        volumes = tuple(self._machine.sizes_of_volumes(uid).items())
        inodes = self._machine.inodes_of_volumes(uid)
        return PodUse(sandbox.namespace, sandbox.name, uid, sandbox.created_ns, containers, volumes, inodes)

    def _container(self, running: Running) -> ContainerUse:
        now_ns = self._process.now_ns
        meter, files = running.meter, running.interior.files
        return ContainerUse(
            running.launch.container, self._process.wall_ns() - (now_ns - running.started_ns), meter.cpu_ns(now_ns),
            meter.memory_bytes(now_ns), files.own_bytes, running.log.size_bytes, files.own_inodes, running,
            running.launch.image,
        )

    def _rate(self, key: str, cpu_ns: int) -> int:
        """The CPU time used a second, in nanoseconds, since an earlier request."""
        now_ns = self._process.now_ns
        at_ns, before_ns, rate = sample = self._earlier.get(key, (now_ns, cpu_ns, 0))
        if now_ns - at_ns >= _WINDOW_NS:
            rate = max(0, cpu_ns - before_ns) * SECOND // (now_ns - at_ns)
            sample = now_ns, cpu_ns, rate
        self._samples[key] = sample
        return rate

    # -- the summary API (stats/v1alpha1)

    def summary(self) -> Document:
        """The answer to ``/stats/summary``."""
        machine, host = self._machine, self._process.host
        self._earlier, self._samples = self._samples, {}
        disk = self._filesystem(machine.disk_used_bytes())
        node: Document = {
            "nodeName": self._node, "startTime": format_time(host.wall_ns() - (host.kernel.now_ns - host.booted_ns)),
            "cpu": self._cpu("node", machine.cpu_ns()),
            "memory": {
                **self._memory(machine.memory_bytes() - machine.hardware.huge_bytes),
                "availableBytes": max(0, machine.hardware.memory_bytes - machine.memory_bytes()),
            },
            "fs": disk, "runtime": {"imageFs": disk},
            "rlimit": {"time": self._now(), "maxpid": machine.hardware.pids, "curproc": machine.process_count()},
        }
        return {"node": node, "pods": [self._pod(pod) for pod in self.pods()]}

    def _pod(self, pod: PodUse) -> Document:
        return {
            "podRef": {"name": pod.name, "namespace": pod.namespace, "uid": pod.uid},
            "startTime": format_time(pod.started_ns),
            "containers": [
                {
                    "name": each.name, "startTime": format_time(each.started_ns),
                    "cpu": self._cpu(f"{pod.uid}/{each.name}", each.cpu_ns), "memory": self._memory(each.memory_bytes),
                    "rootfs": self._filesystem(each.disk_bytes), "logs": self._filesystem(each.log_bytes),
                }
                for each in pod.containers
            ],
            "cpu": self._cpu(pod.uid, pod.cpu_ns), "memory": self._memory(pod.memory_bytes),
            "volume": [{**self._filesystem(size), "name": name} for name, size in pod.volumes],
            "ephemeral-storage": self._filesystem(pod.disk_bytes),
        }

    def _now(self) -> str:
        return format_time(self._process.wall_ns())

    def _cpu(self, key: str, cpu_ns: int) -> Document:
        return {"time": self._now(), "usageNanoCores": self._rate(key, cpu_ns), "usageCoreNanoSeconds": cpu_ns}

    def _memory(self, size_bytes: int) -> Document:
        return {"time": self._now(), "usageBytes": size_bytes, "workingSetBytes": size_bytes, "rssBytes": size_bytes}

    def _filesystem(self, used_bytes: int) -> Document:
        capacity = self._machine.hardware.disk_bytes
        free = max(0, capacity - self._machine.disk_used_bytes())
        inodes, taken = self._machine.hardware.inodes, self._machine.inodes_used()
        return {"time": self._now(), "availableBytes": free, "capacityBytes": capacity, "usedBytes": used_bytes,
                "inodes": inodes, "inodesFree": max(0, inodes - taken), "inodesUsed": taken}

    # -- /metrics/resource

    def resource_metrics(self) -> str:
        """``/metrics/resource`` in Prometheus' text format, which metrics-server reads."""
        pods = [*self.pods()]
        machine, at_ms = self._machine, self._process.wall_ns() // 1_000_000

        def of_containers(value: str) -> list[tuple[dict[str, str], str]]:
            return [
                ({"container": each.name, "namespace": pod.namespace, "pod": pod.name}, _value(value, each))
                for pod in pods for each in pod.containers
            ]

        def of_pods(value: str) -> list[tuple[dict[str, str], str]]:
            return [({"namespace": pod.namespace, "pod": pod.name}, _value(value, pod)) for pod in pods]

        metrics: list[Metric] = [
            ("container_cpu_usage_seconds_total", "counter",
             "Cumulative cpu time consumed by the container in core-seconds", of_containers("cpu")),
            ("container_memory_working_set_bytes", "gauge", "Current working set of the container in bytes",
             of_containers("memory")),
            ("container_start_time_seconds", "gauge", "Start time of the container since unix epoch in seconds",
             of_containers("start")),
            ("node_cpu_usage_seconds_total", "counter",
             "Cumulative cpu time consumed by the node in core-seconds",
             [({}, cadvisor.seconds_text(machine.cpu_ns()))]),
            ("node_memory_working_set_bytes", "gauge", "Current working set of the node in bytes",
             [({}, str(machine.memory_bytes()))]),
            ("pod_cpu_usage_seconds_total", "counter",
             "Cumulative cpu time consumed by the pod in core-seconds", of_pods("cpu")),
            ("pod_memory_working_set_bytes", "gauge", "Current working set of the pod in bytes", of_pods("memory")),
            ("resource_scrape_error", "gauge",
             "1 if there was an error while getting container metrics, 0 otherwise", [({}, "0")]),
        ]
        return "".join(_lines(metric, at_ms) for metric in metrics)

    def cadvisor_metrics(self, *, with_times: bool = True) -> str:
        """The answer to ``/metrics/cadvisor``."""
        metrics = cadvisor.container_metrics(self.pods(), self._process.now_ns, self._machine.hardware)
        at_ms = self._process.wall_ns() // 1_000_000 if with_times else None
        return "".join(_lines(metric, at_ms, "") for metric in metrics)


def _value(kind: str, use: ContainerUse | PodUse) -> str:
    if kind == "memory":
        return str(use.memory_bytes)
    return cadvisor.seconds_text(use.cpu_ns if kind == "cpu" else use.started_ns)


def _lines(metric: Metric, at_ms: int | None, stability: str = "[STABLE] ") -> str:
    name, kind, text, samples = metric
    time = "" if at_ms is None else f" {at_ms}"
    return f"# HELP {name} {stability}{text}\n# TYPE {name} {kind}\n" + "".join(
        f"{name}{_labels(labels)} {value}{time}\n" for labels, value in samples
    )


def _labels(labels: dict[str, str]) -> str:
    pairs: Iterable[str] = (f'{name}="{value}"' for name, value in labels.items())
    return f"{{{','.join(pairs)}}}" if labels else ""
