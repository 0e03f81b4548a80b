"""``/metrics/cadvisor``, which Prometheus reads: what the control group of each container says, as cAdvisor names it.

A container has the labels ``id``, ``image`` and ``name``. Rules of kubernetes-mixin choose containers by them.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import TYPE_CHECKING

from orrery.kernel import SECOND
from orrery.node.containerd.meter import PERIOD_NS
from orrery.userland.system.hardware import Hardware

if TYPE_CHECKING:
    from orrery.node.kubelet.resources.stats import ContainerUse, Metric, PodUse

Labels = dict[str, str]
Sample = tuple[Labels, str]


def container_metrics(pods: Iterable[PodUse], now_ns: int, hardware: Hardware) -> list[Metric]:
    """All families with their samples. ``now_ns`` is the kernel's time."""
    used = [(_labels(pod, each), each) for pod in pods for each in pod.containers]
    memory = [(labels, str(each.memory_bytes)) for labels, each in used]
    none = [(labels, "0") for labels, _ in used]
    periods, throttled, stopped = _throttling(used, now_ns, hardware)
    return [
        ("container_cpu_cfs_periods_total", "counter", "Number of elapsed enforcement period intervals.", periods),
        ("container_cpu_cfs_throttled_periods_total", "counter", "Number of throttled period intervals.", throttled),
        ("container_cpu_cfs_throttled_seconds_total", "counter",
         "Total time duration the container has been throttled.", stopped),
        ("container_cpu_usage_seconds_total", "counter", "Cumulative cpu time consumed in seconds.",
         [({**labels, "cpu": "total"}, seconds_text(each.cpu_ns)) for labels, each in used]),
        ("container_fs_usage_bytes", "gauge", "Number of bytes that the container uses.",
         [(labels, str(each.disk_bytes)) for labels, each in used]),
        ("container_memory_cache", "gauge", "Number of bytes of page cache memory.", none),
        ("container_memory_rss", "gauge", "Size of RSS in bytes.", memory),
        ("container_memory_swap", "gauge", "Container swap usage in bytes.", none),
        ("container_memory_usage_bytes", "gauge", "Current memory usage in bytes.", memory),
        ("container_memory_working_set_bytes", "gauge", "Current working set in bytes.", memory),
        ("container_spec_cpu_period", "gauge", "CPU period of the container.",
         [(labels, str(PERIOD_NS // 1000)) for labels, _ in used]),
        ("container_spec_cpu_quota", "gauge", "CPU quota of the container.",
         [(labels, str(limit * PERIOD_NS // 1_000_000)) for labels, each in used if (limit := _limit(each, hardware))]),
        ("container_spec_memory_limit_bytes", "gauge", "Memory limit for the container.",
         [(labels, str(each.running.interior.memory_bytes if each.running is not None else 0))
          for labels, each in used]),
        ("container_start_time_seconds", "gauge", "Start time of the container since unix epoch in seconds.",
         [(labels, seconds_text(each.started_ns)) for labels, each in used]),
        ("machine_cpu_cores", "gauge", "Number of logical CPU cores.", [({}, str(hardware.cpus))]),
        ("machine_memory_bytes", "gauge", "Amount of memory installed on the machine.",
         [({}, str(hardware.memory_bytes))]),
    ]


def _labels(pod: PodUse, container: ContainerUse) -> Labels:
    running = container.running
    found = {"container": container.name, "namespace": pod.namespace, "pod": pod.name}
    if running is None:
        return {**found, "id": f"/kubepods.slice/{pod.uid}", "image": container.image, "name": pod.uid}
    group = f"kubepods-pod{pod.uid.replace('-', '_')}.slice"
    return {
        **found, "id": f"/kubepods.slice/{group}/cri-containerd-{running.id}.scope", "image": container.image,
        "name": running.id,
    }


def _limit(container: ContainerUse, hardware: Hardware) -> int:
    """The CPU limit in thousandths of a core; 0: none."""
    milli = container.running.interior.cpu_milli if container.running is not None else 0
    return milli if milli < 1000 * hardware.cpus else 0


def _throttling(
    used: Iterable[tuple[Labels, ContainerUse]], now_ns: int, hardware: Hardware
) -> tuple[list[Sample], list[Sample], list[Sample]]:
    """For containers with a limit: the periods, those in which they were stopped, and for how long."""

    def rows() -> Iterator[tuple[Sample, Sample, Sample]]:
        for labels, each in used:
            limit = _limit(each, hardware)
            if each.running is None or not limit:
                continue
            periods, throttled = each.running.meter.periods(now_ns)
            idle_ns = throttled * PERIOD_NS * (1000 * hardware.cpus - limit) // (1000 * hardware.cpus)
            yield (labels, str(periods)), (labels, str(throttled)), (labels, seconds_text(idle_ns))

    found = [*rows()]
    return [row[0] for row in found], [row[1] for row in found], [row[2] for row in found]


def seconds_text(duration_ns: int) -> str:
    return f"{duration_ns / SECOND:.6f}"
