"""The disruptions that a PodDisruptionBudget allows, if its status does not say.

Every selected Pod is expected; a Pod on a node is healthy unless its Ready condition says otherwise. Source: the
documentation page "Specifying a Disruption Budget for your Application".
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import (
    Document,
    dig,
    find_condition,
    is_deleting,
    labels_of,
    namespace_of,
    node_name_of,
    put,
)
from orrery.machinery.selectors import from_object


def with_allowance(budget: Document, pods: Iterable[Document]) -> Document:
    """The budget with ``status.disruptionsAllowed``; the existing value stays."""
    if dig(budget, "status", "disruptionsAllowed") is not None:
        return budget
    selector = from_object(dig(budget, "spec", "selector"))
    namespace = namespace_of(budget)
    selected = [pod for pod in pods if namespace_of(pod) == namespace and selector.matches(labels_of(pod))]
    healthy = sum(1 for pod in selected if node_name_of(pod) and not is_deleting(pod) and _is_healthy(pod))
    allowed = max(0, healthy - _desired(budget.get("spec") or {}, len(selected)))
    return put(budget, "status", "disruptionsAllowed", value=allowed)


def _is_healthy(pod: Document) -> bool:
    ready = find_condition(pod, "Ready")
    return ready is None or ready.get("status") == "True"


def _desired(spec: Document, expected: int) -> int:
    """The number of Pods that have to be healthy. Percentages are rounded up, as in Kubernetes."""
    if spec.get("maxUnavailable") is not None:
        return max(0, expected - _share(spec["maxUnavailable"], expected))
    return _share(spec.get("minAvailable"), expected)


def _share(value: Any, expected: int) -> int:
    if isinstance(value, str) and value.endswith("%"):
        percent = value.removesuffix("%")
        return -(-expected * int(percent) // 100) if is_decimal(percent) else 0
    return value if isinstance(value, int) else 0
