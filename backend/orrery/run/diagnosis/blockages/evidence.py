"""What a rule reads. `past_evidence` has the same for an instant in the past."""

from typing import Protocol

from orrery.cluster import Cluster
from orrery.machinery.objects import Object, dig, name_of, namespace_of, uid_of
from orrery.machinery.resources import EVENTS, Resource
from orrery.run.facts.causal.log import CausalFact, FactLog
from orrery.run.facts.objects.stored import Objects


class Evidence(Protocol):
    cluster: Cluster
    at_ns: int
    has_facts: bool

    def get(self, resource: Resource, namespace: str, name: str) -> Object | None: ...

    def changed_ns(self, resource: Resource, namespace: str, name: str) -> int:
        """When an object was last written; 0 if there is none."""

    def all_of(self, resource: Resource, namespace: str | None = None) -> list[Object]:
        """Oldest first. Without `namespace`, those of all namespaces."""

    def events(self, about: Object, reason: str) -> list[tuple[int, Object]]:
        """The Events about an object, each with the time of its last write."""

    def facts(self, pod: Object, *kinds: str) -> list[CausalFact]:
        """A Pod's facts, oldest first; with `kinds`, only of those."""


class PresentEvidence:
    """The objects as they are stored now. A run without stories has no `log`."""

    def __init__(self, cluster: Cluster, objects: Objects, log: FactLog | None = None) -> None:
        self.cluster = cluster
        self.at_ns = cluster.kernel.now_ns
        self.has_facts = log is not None
        self._objects, self._log = objects, log

    def get(self, resource: Resource, namespace: str, name: str) -> Object | None:
        stored = self._objects.get(resource, namespace, name)
        return stored.document if stored is not None else None

    def changed_ns(self, resource: Resource, namespace: str, name: str) -> int:
        stored = self._objects.get(resource, namespace, name)
        return stored.changed_ns if stored is not None else 0

    def all_of(self, resource: Resource, namespace: str | None = None) -> list[Object]:
        return [each.document for each in self._objects.all_of(resource) if namespace in (None, each.namespace)]

    def events(self, about: Object, reason: str) -> list[tuple[int, Object]]:
        stored = (each for each in self._objects.all_of(EVENTS) if may_be_about(each.namespace, each.name, about))
        return [(each.changed_ns, each.document) for each in stored if is_about(each.document, about, reason)]

    def facts(self, pod: Object, *kinds: str) -> list[CausalFact]:
        return facts_of(self._log, pod, kinds, self.at_ns) if self._log is not None else []


def may_be_about(namespace: str, name: str, about: Object) -> bool:
    """By the name of an Event, before it is read."""
    return name.startswith(f"{name_of(about)}.") and namespace_of(about) in ("", namespace)


def is_about(event: Object, about: Object, reason: str) -> bool:
    return event.get("reason") == reason and dig(event, "involvedObject", "uid") in (uid_of(about), name_of(about))


def facts_of(log: FactLog, pod: Object, kinds: tuple[str, ...], at_ns: int) -> list[CausalFact]:
    return [fact for fact in log.of(f"pod:{uid_of(pod)}", at_ns) if not kinds or fact.kind in kinds]
