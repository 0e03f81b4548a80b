"""What the scheduler knows of one Pod, computed once and never changed in place."""

from __future__ import annotations

from collections.abc import Mapping

from orrery.machinery.objects import Document
from orrery.scheduler.pod_requirements.affinity_terms import PodTerms, terms_of
from orrery.scheduler.pod_requirements.host_ports import HostPort
from orrery.scheduler.pod_requirements.per_template import requirements_of
from orrery.scheduler.pod_requirements.requests import Amounts, during_resize


class PodInfo:
    """A Pod with the properties that plugins read often."""

    __slots__ = ("asked", "host_ports", "is_deleting", "key", "labels", "name", "namespace", "nonzero_requests",
                 "object", "priority", "requests", "spec", "terms", "uid")

    def __init__(self, pod: Document) -> None:
        metadata = pod["metadata"]
        self.object = pod
        self.spec: Document = pod.get("spec") or {}
        self.name: str = metadata["name"]
        self.namespace: str = metadata.get("namespace") or "default"
        self.key = f"{self.namespace}/{self.name}"
        self.labels: Mapping[str, str] = metadata.get("labels") or {}
        self.is_deleting = metadata.get("deletionTimestamp") is not None
        self.uid: str = metadata.get("uid") or self.key
        self.priority: int = self.spec.get("priority") or 0
        self.requests: Amounts
        self.nonzero_requests: Amounts
        self.host_ports: tuple[HostPort, ...]
        self.requests, self.nonzero_requests, self.host_ports, self.asked = requirements_of(
            during_resize(self.spec, pod["status"]) if "containerStatuses" in (pod.get("status") or ()) else self.spec
        )
        self.terms: PodTerms = terms_of(self.spec, self.namespace)

    def placed_on(self, node_name: str) -> PodInfo:
        """The same Pod with that node."""
        placed = PodInfo.__new__(PodInfo)  # a loop would take three times as long
        placed.name, placed.namespace, placed.key, placed.uid = self.name, self.namespace, self.key, self.uid
        placed.labels, placed.is_deleting, placed.priority = self.labels, self.is_deleting, self.priority
        placed.requests, placed.nonzero_requests = self.requests, self.nonzero_requests
        placed.host_ports, placed.terms, placed.asked = self.host_ports, self.terms, self.asked
        placed.spec = {**self.spec, "nodeName": node_name}
        placed.object = {**self.object, "spec": placed.spec}
        return placed

    @property
    def node_name(self) -> str:
        """The node that the Pod is assigned to, or ""."""
        return self.spec.get("nodeName") or ""

    @property
    def nominated_node_name(self) -> str:
        """The node on which the Pod waits for room, or ""."""
        return (self.object.get("status") or {}).get("nominatedNodeName") or ""

    @property
    def scheduler_name(self) -> str:
        """The profile of the Pod."""
        return self.spec.get("schedulerName") or "default-scheduler"

    @property
    def tolerations(self) -> list[Document]:
        """The Pod's tolerations as written."""
        return self.spec.get("tolerations") or []
