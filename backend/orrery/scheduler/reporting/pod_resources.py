"""The page ``/metrics/resources``: what each Pod requests, and its limits, as the scheduler counts them
(``pkg/scheduler/metrics/resources``)."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

from orrery.machinery import quantity
from orrery.machinery.objects import dig, name_of, namespace_of, node_name_of, pod_is_terminal
from orrery.machinery.serving.metrics import Labels, Metrics
from orrery.machinery.workloads.pod_resources import HUGE, total

_TEXT = (
    "Resources {} on the cluster, broken down by pod. This shows the resource usage the scheduler and kubelet expect "
    "per pod for resources along with the unit for the resource if any."
)
_FAMILIES = {
    "kube_pod_resource_limit": ("limits", _TEXT.format("limit for workloads")),
    "kube_pod_resource_request": ("requests", _TEXT.format("requested by workloads")),
}
_UNITS = {"cpu": "cores", "memory": "bytes", "storage": "bytes", "ephemeral-storage": "bytes"}


def pod_resources(pods: Callable[[], Iterable[Mapping[str, Any]]]) -> Metrics:
    """The metrics of these Pods."""
    metrics = Metrics()
    for name, (field, text) in _FAMILIES.items():
        metrics.gauge(
            name, text, "namespace", "pod", "node", "scheduler", "priority", "resource", "unit",
            read=lambda field=field: dict(_amounts(pods(), field)),  # type: ignore[misc]
        )
    return metrics


def _amounts(pods: Iterable[Mapping[str, Any]], field: str) -> Iterator[tuple[Labels, float]]:
    for pod in pods:
        if node_name_of(pod) and pod_is_terminal(pod):
            continue
        head = (namespace_of(pod), name_of(pod), node_name_of(pod), dig(pod, "spec", "schedulerName", default=""),
                str(dig(pod, "spec", "priority", default="")))
        for resource, text in total(pod, field).items():
            unit = "bytes" if resource.startswith(HUGE) else _UNITS.get(resource, "")
            amount = quantity.nano(text) / 10**9
            if amount:
                yield (*head, resource, unit), amount
