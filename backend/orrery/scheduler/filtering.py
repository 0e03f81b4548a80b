"""Runs the filters on one node, up to the first that rejects it.

Source: kube-scheduler ``framework/runtime/framework.go``, RunFilterPlugins and RunFilterPluginsWithNominatedPods.
"""

from __future__ import annotations

from collections.abc import Sequence

from orrery.scheduler.framework import FAULTS, Code, FilterCheck, Status, failure, raised
from orrery.scheduler.plugin_timer import PluginTimer
from orrery.scheduler.state.nodeinfo import NodeInfo, PodInfo

Checks = Sequence[tuple[str, FilterCheck]]
Refusal = tuple[int, Status]
"""The index of the filter among the checks, and its status."""


def first_refusal(node: NodeInfo, checks: Checks) -> Refusal | None:
    """The first filter that does not accept ``node``, errors included; None if all pass."""
    index = 0
    try:
        for index, (_, check) in enumerate(checks):
            status = check.filter(node)
            if status.code is not Code.SUCCESS:
                return index, status
    except FAULTS as error:
        return index, failure(raised(error))
    return None


def first_refusal_with_nominated(
    pod: PodInfo, node: NodeInfo, checks: Checks, nominated: Sequence[PodInfo]
) -> Refusal | None:
    """The first refusal if the ``nominated`` Pods of equal or higher priority were on the node already. None if the Pod
    fits, or there are no such Pods."""
    index = 0
    present = list(checks)
    others = [other for other in nominated if other.priority >= pod.priority and other.uid != pod.uid]
    if not others:
        return None
    try:
        for other in others:
            node = node.with_pod(other, node.generation)
            for index, (name, check) in enumerate(present):
                present[index] = name, check.with_pod(other, node)
    except FAULTS as error:
        return index, failure(raised(error))
    return first_refusal(node, present)


def refusal_of(pod: PodInfo, node: NodeInfo, checks: Checks, nominated: Sequence[PodInfo]) -> Refusal | None:
    """Why ``node`` is rejected, with its nominated Pods or without. (Kubernetes runs the filters twice: some pass only
    with those Pods, some only without, and it is not known yet whether they will come.)"""
    return first_refusal_with_nominated(pod, node, checks, nominated) or first_refusal(node, checks)


class _Timed(FilterCheck):
    """A check whose filter is timed."""

    def __init__(self, plugin: str, check: FilterCheck, meter: PluginTimer) -> None:
        self.plugin = plugin
        self.check = check
        self.meter = meter
        self.filter = meter.wrapped("Filter", plugin, check.filter)  # type: ignore[method-assign]

    def with_pod(self, pod: PodInfo, node: NodeInfo) -> FilterCheck:
        return _Timed(self.plugin, self.check.with_pod(pod, node), self.meter)

    def without_pod(self, pod: PodInfo, node: NodeInfo) -> FilterCheck:
        return _Timed(self.plugin, self.check.without_pod(pod, node), self.meter)


def timed(checks: Checks, meter: PluginTimer | None) -> Checks:
    """The checks, timed if there is a timer."""
    return checks if meter is None else [(name, _Timed(name, check, meter)) for name, check in checks]
