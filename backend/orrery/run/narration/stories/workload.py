"""A Pod or its owner, with the Pods that it has now."""

from collections.abc import Iterable, Mapping

from orrery.machinery.objects import (
    Object,
    condition_is_true,
    controller_of,
    dig,
    is_deleting,
    labels_of,
    name_of,
    namespace_of,
    node_name_of,
    pod_is_active,
    pod_phase,
    uid_of,
)
from orrery.machinery.resources import PODS, REPLICASETS, SERVICES, by_kind
from orrery.records.subjects import Reconciliation
from orrery.run.facts.objects.stored import Objects, Stored, top_owner
from orrery.run.narration.stories.sources import StorySources
from orrery.run.narration.stories.wording import called, short
from orrery.run.narration.subjects.phrases import counted

OWNERS = ("Deployment", "ReplicaSet", "ReplicationController", "StatefulSet", "DaemonSet", "Job")
MOST_FOLLOWED = 20  # workloads of one story


class FollowedWorkload:
    """`document` is None once the workload is deleted. `refresh` reads it and its Pods again."""

    def __init__(self, sources: StorySources, stored: Stored) -> None:
        self._sources, self._objects, self._stored = sources, sources.objects, stored
        self.kind, self.uid = stored.resource.kind, uid_of(stored.document)
        self.name = called(stored.document) if self.kind == "Pod" else short(stored.name)
        self.address = f"pod:{self.uid}" if self.kind == "Pod" else f"object:{stored.id}"
        self._owners = {self.uid}
        self.document: Object | None = stored.document
        self.sets: list[Object] = []  # the ReplicaSets of a Deployment
        self.pods: list[Object] = []
        self.refresh()

    def refresh(self) -> None:
        stored = self._objects.get(self._stored.resource, self._stored.namespace, self._stored.name)
        self.document = stored.document if stored is not None and uid_of(stored.document) == self.uid else None
        if self.kind == "Pod":
            self.pods = [self.document] if self.document is not None else []
            return
        if self.kind == "Deployment":
            self.sets = [each.document for each in self._objects.all_of(REPLICASETS) if _owner(each) == self.uid]
            self._owners = {self.uid, *map(uid_of, self.sets), *(_owner_uid(pod) for pod in self.pods)}
        self.pods = [each.document for each in self._objects.all_of(PODS) if _owner(each) in self._owners]

    def may_own(self, key: str, uid: str) -> bool:
        """Whether a Pod is one of its own, even if it is too new for the last `refresh`."""
        pod = self._objects.get(PODS, *key.partition("/")[::2])
        top = pod and top_owner(pod, self._objects)
        return uid == self.uid or (pod is not None and self.uid in (_owner(pod), top and uid_of(top.document)))

    @property
    def active(self) -> list[Object]:
        return [pod for pod in self.pods if pod_is_active(pod)]

    @property
    def ready(self) -> list[Object]:
        return [pod for pod in self.active if self._sources.is_ready(pod)]

    @property
    def leaving(self) -> list[Object]:
        return [pod for pod in self.pods if is_deleting(pod)]

    @property
    def wanted(self) -> int:
        if self.kind == "DaemonSet":
            return int(dig(self.document, "status", "desiredNumberScheduled", default=0))
        return int(dig(self.document, "spec", "parallelism" if self.kind == "Job" else "replicas", default=1))

    def counted(self, found: int) -> Reconciliation:
        """Returns the decision of the controller that has counted `found` Pods. In order, it changes one at a time."""
        is_ordered = dig(self.document, "spec", "podManagementPolicy") == "OrderedReady"
        return counted(self.counter, self.wanted, found, 1 if is_ordered else abs(self.wanted - found))

    @property
    def counter(self) -> str:
        """The kind whose controller counts its Pods."""
        return "ReplicaSet" if self.kind == "Deployment" else self.kind

    @property
    def is_served(self) -> bool:
        """Whether a Service selects its Pods."""
        return any(has_service(self._objects, self._stored.namespace, labels_of(pod)) for pod in self.active[:1])

    @property
    def is_gone(self) -> bool:
        return self.document is None or is_deleting(self.document)

    @property
    def is_finished(self) -> bool:
        """Whether a Pod or a Job has run to its successful end."""
        document = self.document or {}
        return pod_phase(document) == "Succeeded" if self.kind == "Pod" else condition_is_true(document, "Complete")

    @property
    def is_complete(self) -> bool:
        """Whether it has the Pods that it wants, and all are ready."""
        if self.document is None or self.is_finished:
            return True
        if self.kind == "Pod":
            return bool(self.ready)
        status = self.document.get("status") or {}
        is_seen = self.kind == "Job" or status.get("observedGeneration", 0) >= dig(
            self.document, "metadata", "generation", default=0
        )
        return is_seen and len(self.ready) == len(self.active) == self.wanted


def workloads_of(sources: StorySources, pods: Iterable[Object]) -> list[FollowedWorkload]:
    """Returns the top owners of some Pods, each once. A Pod without an owner stands for itself."""
    objects = sources.objects
    owners: dict[str, Stored] = {}
    for pod in pods:
        owner = controller_of(pod)
        resource = PODS if owner is None else by_kind(owner.get("apiVersion", ""), owner["kind"])
        name = owner["name"] if owner is not None else name_of(pod)
        stored = objects.get(resource, namespace_of(pod), name) if resource is not None else None
        if stored is not None and (top := top_owner(stored, objects)) is not None:
            found = top if top.resource.kind in OWNERS else stored
            owners.setdefault(found.id, found)
    followed = [each for each in owners.values() if each.resource.kind in (*OWNERS, "Pod")]
    return [FollowedWorkload(sources, each) for each in followed[:MOST_FOLLOWED]]


def has_service(objects: Objects, namespace: str, labels: Mapping[str, str]) -> bool:
    services = (each for each in objects.all_of(SERVICES) if each.namespace == namespace)
    selectors = (dig(each.document, "spec", "selector") for each in services)
    return any(each and each.items() <= labels.items() for each in selectors)


def can_move(pod: Object) -> bool:
    """Whether a Pod is running, and not tied to its node like a static Pod or that of a DaemonSet."""
    return pod_is_active(pod) and (controller_of(pod) or {}).get("kind") not in ("DaemonSet", "Node")


def nodes_of(pods: Iterable[Object]) -> list[str]:
    return sorted({node_name_of(pod) for pod in pods} - {""})


def _owner(stored: Stored) -> str:
    return _owner_uid(stored.document)


def _owner_uid(document: Object) -> str:
    return str((controller_of(document) or {}).get("uid", ""))
