"""What a scheduler counts, under the names of kube-scheduler's metrics."""

from __future__ import annotations

from collections import Counter as Numbers
from collections.abc import Callable, Mapping, Sequence

from orrery.client import ApiClient, component_metrics
from orrery.kernel import SECOND, Process
from orrery.machinery.serving.metrics import Labels
from orrery.scheduler.queue import QueuedPod, SchedulingQueue
from orrery.scheduler.state.cache import Cache

_DURATIONS_S = tuple(0.001 * 2**number for number in range(15))
_MOST_ATTEMPTS = 15  # more have one label together


class SchedulerMetrics:
    """``text`` is the page ``/metrics``. ``leads``: by the name of a lease, whether this scheduler holds it."""

    def __init__(
        self, process: Process, api: ApiClient, queue: SchedulingQueue, cache: Cache,
        leads: Callable[[], Mapping[str, bool]], version: str,
    ) -> None:
        metrics = component_metrics(process, api, leads, version)
        self.text = metrics.text
        self._process = process
        self._attempts = metrics.counter(
            "scheduler_schedule_attempts_total",
            "Number of attempts to schedule pods, by the result. 'unschedulable' means a pod could not be scheduled, "
            "while 'error' means an internal scheduler problem.", "profile", "result",
        )
        self._durations = metrics.histogram(
            "scheduler_scheduling_attempt_duration_seconds",
            "Scheduling attempt latency in seconds (scheduling algorithm + binding)", "profile", "result",
            bounds=_DURATIONS_S,
        )
        self._algorithm = metrics.histogram(
            "scheduler_scheduling_algorithm_duration_seconds", "Scheduling algorithm latency in seconds",
            bounds=_DURATIONS_S,
        )
        self._whole = metrics.histogram(
            "scheduler_pod_scheduling_sli_duration_seconds",
            "E2e latency for a pod being scheduled, from the time the pod enters the scheduling queue and might "
            "involve multiple scheduling attempts.", "attempts", bounds=tuple(0.01 * 2**number for number in range(20)),
        )
        self._tries = metrics.histogram(
            "scheduler_pod_scheduling_attempts", "Number of attempts to successfully schedule a pod.",
            bounds=(1, 2, 4, 8, 16),
        )
        self._preemptions = metrics.counter(
            "scheduler_preemption_attempts_total", "Total preemption attempts in the cluster till now"
        )
        self._victims = metrics.histogram(
            "scheduler_preemption_victims", "Number of selected preemption victims", bounds=(1, 2, 4, 8, 16, 32, 64)
        )
        metrics.gauge(
            "scheduler_pending_pods",
            "Number of pending pods, by the queue type. 'active' means number of pods in activeQ; 'backoff' means "
            "number of pods in backoffQ; 'unschedulable' means number of pods in unschedulablePods that the scheduler "
            "attempted to schedule and failed; 'gated' is the number of unschedulable pods that the scheduler never "
            "attempted to schedule because they are gated.",
            "queue", read=lambda: _pending(queue),
        )
        metrics.gauge(
            "scheduler_unschedulable_pods",
            "The number of unschedulable pods broken down by plugin name. A pod will increment the gauge for all "
            "plugins that caused it to not schedule and so this metric have meaning only when broken down by plugin.",
            "plugin", "profile", read=lambda: _refusals(queue),
        )
        metrics.gauge("scheduler_cache_size", "Number of nodes, pods, and assumed (bound) pods in the scheduler cache.",
                      "type", read=lambda: _sizes(cache))

    def count_decision(self, began_ns: int, victims: int | None) -> None:
        """Counts a scheduling cycle. ``victims``: how many Pods a preemption ends; None without one."""
        self._algorithm.observe(self._process.now_ns - began_ns)
        if victims is not None:
            self._preemptions.add()
            self._victims.observe(victims * SECOND)

    def count_attempt(self, item: QueuedPod, began_ns: int, result: str) -> None:
        """Counts an attempt once its Pod is bound, or has failed: "scheduled", "unschedulable" or "error"."""
        now_ns, profile = self._process.now_ns, item.pod.scheduler_name
        self._attempts.add(profile, result)
        self._durations.observe(now_ns - began_ns, profile, result)
        if result == "scheduled":
            attempts = str(item.attempts) if item.attempts < _MOST_ATTEMPTS else f"{_MOST_ATTEMPTS}+"
            self._whole.observe(now_ns - item.entered_ns, attempts)
            self._tries.observe(item.attempts * SECOND)


def _pending(queue: SchedulingQueue) -> Mapping[Labels, float]:
    active, backoff, unschedulable = queue.sizes()
    gated = sum(not item.attempts for item in _refused(queue))
    return {("active",): active, ("backoff",): backoff, ("unschedulable",): unschedulable - gated, ("gated",): gated}


def _refusals(queue: SchedulingQueue) -> Mapping[Labels, float]:
    return Numbers((plugin, item.pod.scheduler_name) for item in _refused(queue) for plugin in item.refused_by)


def _refused(queue: SchedulingQueue) -> Sequence[QueuedPod]:
    return queue.contents(limit=sum(queue.sizes()))[2]


def _sizes(cache: Cache) -> Mapping[Labels, float]:
    nodes = cache.snapshot().nodes
    pods = [uid for node in nodes for uid in node.pods]
    assumed = sum(map(cache.is_assumed, pods))
    return {("assumed_pods",): assumed, ("nodes",): len(nodes), ("pods",): len(pods)}
