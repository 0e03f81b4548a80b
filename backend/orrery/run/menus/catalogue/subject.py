"""What an action is done to, and the cluster around it at one instant."""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field, replace
from itertools import count, islice
from typing import Any

from orrery.machinery.objects import controller_of, dig, name_of, namespace_of
from orrery.machinery.resources import DAEMONSETS, DEPLOYMENTS, NODES, STATEFULSETS, Resource, by_kind
from orrery.run.dashboard.inventory import Inventory
from orrery.run.facts.objects.custom_kinds import label_of
from orrery.run.facts.objects.stored import MOST_OWNERS
from orrery.run.simulation import Simulation
from orrery.terminal.kubectl.verbs.logs import DEFAULT_CONTAINER

Document = dict[str, Any]

MOST_VERSIONS = 20
DELETED_SERVICE = "deleted service"
_WHEN_GONE: dict[str, tuple[str, ...]] = {"pods": (), "services": (DELETED_SERVICE,)}
ROLLING = ("deployments", "statefulsets", "daemonsets")
WORKLOADS = (*ROLLING, "replicasets", "replicationcontrollers", "jobs")


def first_free(name: str, is_taken: Callable[[str], bool]) -> str:
    """The first of `web`, `web-2`, `web-3` and so on that is not taken."""
    names = (name if number == 1 else f"{name}-{number}" for number in count(1))
    return next(each for each in names if not is_taken(each))


class ClusterView:
    """Reads a run without changing it. What was replaced before `from_ns` stays hidden."""

    def __init__(
        self, run: Simulation, inventory: Inventory | None = None, at_ns: int | None = None, from_ns: int = 0
    ) -> None:
        self.run, self._from_ns = run, from_ns
        self._inventory = inventory or Inventory(run.kernel, run.projections.object_versions)
        self._at_ns = run.kernel.now_ns if at_ns is None else at_ns
        self._lists: dict[str, list[Document]] = {}

    def get(self, resource: Resource, namespace: str, name: str) -> Document | None:
        past = self._inventory.history.past(resource, namespace, name)
        version = past.at(self._at_ns) if past is not None else None
        return None if past is None or version is None else self._inventory.document(past, version)

    def versions(self, resource: Resource, namespace: str, name: str) -> Iterator[Document]:
        """The latest versions of an object, the newest first."""
        if (past := self._inventory.history.past(resource, namespace, name)) is not None:
            until_now = (each for each in reversed(past.versions) if each.time_ns <= self._at_ns)
            for each in islice(until_now, MOST_VERSIONS):
                yield self._inventory.document(past, each)
                if each.time_ns <= self._from_ns:
                    return

    def all_of(self, resource: Resource, namespace: str | None = None) -> Iterator[Document]:
        if resource.plural not in self._lists:
            self._lists[resource.plural] = [each for _, each in self._inventory.all_of(resource, self._at_ns)]
        return (each for each in self._lists[resource.plural] if namespace in (None, namespace_of(each)))

    def free_name(self, resource: Resource, namespace: str, name: str) -> str:
        return first_free(name, lambda each: self.get(resource, namespace, each) is not None)

    def subject(self, address: str) -> MenuSubject | None:
        match address.split("/"):
            case ["cluster"]:
                return MenuSubject(self, address, ("cluster",))
            case ["zone", zone]:
                return MenuSubject(self, address, ("zone",), zone)
            case ["host", name] | ["object", "nodes", "", name]:
                return self._machine(name)
            case ["object", label, namespace, name]:
                resource = self._inventory.find(label)
                return self._object(resource, namespace, name) if resource else None
        return None

    def subject_of(self, resource: Resource, document: Document) -> MenuSubject:
        label, namespace, name = label_of(resource), namespace_of(document), name_of(document)
        kind = resource.kind.lower() if label == resource.plural else label
        address = f"object/{label}/{namespace}/{name}"
        return MenuSubject(self, address, ("object", label), name, namespace, f"{kind}/{name}", document)

    def _object(self, resource: Resource, namespace: str, name: str) -> MenuSubject | None:
        """An animation may still show a Pod that is gone. It has no actions, but its workload does.
        The map also shows a deleted Service that is still needed."""
        if document := self.get(resource, namespace, name):
            return self.subject_of(resource, document)
        past = self._inventory.history.past(resource, namespace, name)
        if past is None or (types := _WHEN_GONE.get(resource.plural)) is None:
            return None
        types = types if self._from_ns < past.versions[-1].time_ns <= self._at_ns else ()
        return replace(self.subject_of(resource, self._inventory.document(past, past.versions[-1])), types=types)

    def _machine(self, name: str) -> MenuSubject | None:
        """A machine may have no Node, and a Node no machine."""
        host, node = self.run.kernel.hosts.get(name), self.get(NODES, "", name)
        types = (*(("object", "nodes") if node else ()), *((host.role,) if host and not host.deleted else ()))
        return MenuSubject(self, f"host/{name}", types, name, "", f"node/{name}", node or {}) if types else None


@dataclass(frozen=True, slots=True)
class MenuSubject:
    """`types`: "object" and its resource, the role of a machine, "zone" or "cluster". `reference`: its name for
    kubectl, such as "deployment/cart"."""

    view: ClusterView
    address: str
    types: tuple[str, ...]
    name: str = ""
    namespace: str = ""
    reference: str = ""
    document: Document = field(default_factory=dict)

    @property
    def kind(self) -> str:
        return str(self.document.get("kind", ""))

    @property
    def spec(self) -> Document:
        return self.document.get("spec") or {}

    @property
    def template(self) -> Document:
        """A workload's Pod template, or the Pod itself."""
        return self.spec.get("template") or self.document

    @property
    def pod_spec(self) -> Document:
        return self.template.get("spec") or {}

    @property
    def container(self) -> Document:
        """The one that kubectl takes by default."""
        containers: list[Document] = self.pod_spec.get("containers") or [{}]
        default = dig(self.template, "metadata", "annotations", DEFAULT_CONTAINER)
        return next((each for each in containers if each.get("name") == default), containers[0])

    @property
    def workload(self) -> MenuSubject | None:
        """The topmost workload among its owners. For a Service, the first one whose Pods it selects."""
        if "services" in self.types:
            return self._selected()
        found = None
        for _ in range(MOST_OWNERS):
            owner = controller_of((found or self).document) or {}
            resource = by_kind(owner.get("apiVersion", ""), owner.get("kind", ""))
            if resource is None or resource.plural not in (*WORKLOADS, "cronjobs"):
                break
            if (document := self.view.get(resource, self.namespace, owner["name"])) is None:
                break
            found = self.view.subject_of(resource, document)
        return found

    def _selected(self) -> MenuSubject | None:
        selector = (self.spec.get("selector") or {}).items()
        for resource in (DEPLOYMENTS, STATEFULSETS, DAEMONSETS) if selector else ():
            for each in self.view.all_of(resource, self.namespace):
                if selector <= dig(each, "spec", "template", "metadata", "labels", default={}).items():
                    return self.view.subject_of(resource, each)
        return None
