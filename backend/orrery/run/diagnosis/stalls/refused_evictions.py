"""Pods on a cordoned Node that a PodDisruptionBudget protects from eviction, so that `kubectl drain` waits."""

from typing import Any, NamedTuple

from orrery.apiserver.events import RequestAudited
from orrery.machinery.budgets import covers
from orrery.machinery.objects import is_deleting, labels_of
from orrery.machinery.resources import NODES, PODDISRUPTIONBUDGETS, PODS
from orrery.run.facts.objects.stored import Objects

REFUSED = 429
MAX_PODS = 500


class Undrained(NamedTuple):
    """A Node that is not drained, and the budget that protects the first of its Pods."""

    node: str
    pods: int
    budget: str
    healthy: int
    wanted: int


class RefusedEvictions:
    """The Pods whose eviction was refused and that still exist."""

    def __init__(self, objects: Objects) -> None:
        self._objects = objects
        self._pods: dict[tuple[str, str], None] = {}

    def note(self, event: RequestAudited) -> None:
        if event.code == REFUSED and event.subresource == "eviction" and len(self._pods) < MAX_PODS:
            self._pods[event.namespace, event.name] = None

    def undrained(self) -> Undrained | None:
        """The first Node with a refused eviction, while it is cordoned and the budget allows no eviction."""
        found: dict[str, list[dict[str, Any]]] = {}
        for namespace, name in list(self._pods):
            pod = self._objects.get(PODS, namespace, name)
            node = pod and self._objects.get(NODES, "", pod.document["spec"].get("nodeName", ""))
            if not pod or not node or is_deleting(pod.document) or not node.document["spec"].get("unschedulable"):
                del self._pods[namespace, name]
            elif (budget := self._exhausted(namespace, pod.document)) is not None:
                found.setdefault(node.name, []).append(budget)
        for node_name, budgets in found.items():
            status = budgets[0]["status"]
            return Undrained(node_name, len(budgets), budgets[0]["metadata"]["name"], status.get("currentHealthy", 0),
                             status.get("desiredHealthy", 0))
        return None

    def _exhausted(self, namespace: str, pod: dict[str, Any]) -> dict[str, Any] | None:
        """The budget of a Pod, if it allows no eviction."""
        for stored in self._objects.all_of(PODDISRUPTIONBUDGETS):
            if stored.namespace == namespace and covers(stored.document, labels_of(pod)):
                return None if (stored.document.get("status") or {}).get("disruptionsAllowed", 1) else stored.document
        return None
