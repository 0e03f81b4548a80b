"""Changes made to copies of objects, to try a fix."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Protocol

from orrery.machinery.objects import Document, name_of, put
from orrery.scheduler.state.nodeinfo import PodInfo, Snapshot


class GivenObjects(Protocol):
    """What remedies may read of a cluster. ``objects``: by kind, namespace and name."""

    @property
    def objects(self) -> Mapping[tuple[str, str, str], Document]: ...
    @property
    def pods(self) -> list[Document]: ...
    def snapshot(self) -> Snapshot: ...


@dataclass(frozen=True, slots=True)
class Edit:
    """One object before and after; ``new`` is None where it is removed, ``old`` where it is created."""

    kind: str
    namespace: str
    name: str
    old: Document | None
    new: Document | None


class Draft:
    """The objects with the changes made so far. ``pod`` is the Pod that has to fit, ``node`` where."""

    def __init__(self, cluster: GivenObjects, pod: PodInfo, node: str) -> None:
        self.cluster = cluster
        self.info = pod
        self.pod = pod.object
        self.node_name = node
        self._changed: dict[tuple[str, str, str], tuple[Document | None, Document | None]] = {}

    @property
    def node(self) -> Document:
        """The node with the changes so far. Raises KeyError if it does not exist."""
        return self.get("Node", "", self.node_name)

    def get(self, kind: str, namespace: str, name: str) -> Document:
        """An object with the changes so far. Raises KeyError if it does not exist."""
        changed = self._changed.get((kind, namespace, name))
        found = changed[1] if changed is not None else self.cluster.objects.get((kind, namespace, name))
        if found is None:
            raise KeyError(name)
        return found

    @property
    def edits(self) -> tuple[Edit, ...]:
        """What has changed, the Pod's own change first."""
        own = Edit("Pod", self.info.namespace, self.info.name, self.info.object, self.pod)
        others = [
            Edit(kind, namespace, name_of(new or old or {}), old, new)
            for (kind, namespace, name), (old, new) in self._changed.items()
        ]
        return (*((own,) if self.pod is not self.info.object else ()), *others)

    def set_node(self, node: Document) -> bool:
        """Replaces the node."""
        return self.put("Node", "", name_of(node), node)

    def put(self, kind: str, namespace: str, name: str, new: Document | None) -> bool:
        """Replaces an object, by the name that the cluster keeps it under."""
        key = (kind, namespace, name)
        old = self._changed[key][0] if key in self._changed else self.cluster.objects.get(key)
        self._changed[key] = (old, new)
        return True

    def change_spec(self, **fields: Any) -> bool:
        """Sets fields of the Pod's spec."""
        for field, value in fields.items():
            self.pod = put(self.pod, "spec", field, value=value)
        return True
