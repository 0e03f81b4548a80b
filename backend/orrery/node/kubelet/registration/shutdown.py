"""Graceful shutdown of a node: before the machine powers off, the kubelet ends its Pods in groups, the most important
ones last (``pkg/kubelet/nodeshutdown``). Without a grace period it does nothing, as by default."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from orrery.kernel import SECOND, sleep
from orrery.machinery.objects import dig
from orrery.node.containerd.machine import Machine
from orrery.node.kubelet.basics import KubeletBasics
from orrery.node.kubelet.config import KubeletConfig, ShutdownPeriod
from orrery.node.kubelet.pods.ending import Ending
from orrery.node.kubelet.pods.lifecycle import SYNC
from orrery.node.kubelet.pods.tracked import TrackedPod
from orrery.node.kubelet.view import grace_period_s

NOT_READY = "node is shutting down"
CRITICAL = 2_000_000_000  # the priority of system-cluster-critical
ENDED = Ending(
    "Terminated", "Pod was terminated in response to imminent node shutdown.", disruption="TerminationByKubelet"
)
_REFUSED = Ending("NodeShutdown", "Pod was rejected: Pod was rejected as the node is shutting down.", admitted=False)


def periods(config: KubeletConfig) -> tuple[ShutdownPeriod, ...]:
    """The time of each group, by priority: as configured, or one for usual and one for critical Pods."""
    if config.shutdown_periods:
        return tuple(sorted(config.shutdown_periods))
    return _two_periods(config.shutdown_ns, config.critical_ns)


def _two_periods(whole_ns: int, critical_ns: int) -> tuple[ShutdownPeriod, ...]:
    return (ShutdownPeriod(0, whole_ns - critical_ns), ShutdownPeriod(CRITICAL, critical_ns)) if whole_ns else ()


def grouped[Item](found: Sequence[ShutdownPeriod], items: Iterable[tuple[int, Item]]) -> list[list[Item]]:
    """The items of each period, by their priorities. Those below the lowest one belong to it."""
    groups: list[list[Item]] = [[] for _ in found]
    for priority, item in items:
        reached = [number for number, period in enumerate(found) if period.priority <= priority]
        groups[reached[-1] if reached else 0].append(item)
    return groups


class ShutdownManager:
    """Delays the machine's shutdown. ``active``: it has begun."""

    def __init__(self, kubelet: KubeletBasics, machine: Machine) -> None:
        self.active = False
        self._kubelet = kubelet
        self._periods = periods(kubelet.config)
        machine.host.on_shutdown = self._delay

    def refusal(self) -> Ending | None:
        """Why the node takes no Pods."""
        return _REFUSED if self.active else None

    async def _delay(self, otherwise_ns: int) -> None:
        """Returns when the machine may power off."""
        process, workers = self._kubelet.process, self._kubelet.workers.values()
        is_configured = any(period.span_ns for period in self._periods)
        spans = self._periods if is_configured else _two_periods(otherwise_ns, otherwise_ns // 3)
        if not (process.alive and spans):
            return
        self.active = True
        process.log('"Shutdown manager detected new shutdown event, isNodeShuttingDownNow"')
        self._kubelet.agent.report_soon()
        running = [(int(dig(each.pod, "spec", "priority", default=0) or 0), each)
                   for each in workers if each.state == SYNC]
        end_ns = process.now_ns + sum(period.span_ns for period in spans)
        for period, group in zip(spans, grouped(spans, running), strict=True):
            if group:
                await self._end(group, period.span_ns)
        await sleep(max(0, min(SECOND, end_ns - process.now_ns)))  # for their last status

    async def _end(self, workers: list[TrackedPod], limit_ns: int) -> None:
        """Ends the Pods of one group, and waits until they are gone or the time is over."""
        kubelet = self._kubelet
        for worker in workers:
            worker.fail(ENDED, min(grace_period_s(worker.pod), limit_ns // SECOND))
        end_ns = kubelet.process.now_ns + limit_ns
        while kubelet.process.now_ns < end_ns and any(kubelet.runtime.pod(each.uid).running for each in workers):
            await sleep(SECOND // 10)
