"""Objects as they will be once the scheduler's choices are written.

From Reserve on, a chosen volume must not be chosen for another claim, and a claim that is provisioned for a node stays
there. An assumption holds until the API server has a newer version of the object. Source: kube-scheduler
``util/assumecache``.
"""

from __future__ import annotations

from collections.abc import Iterable

from orrery.machinery.objects import Document, name_of, namespace_of, resource_version_of
from orrery.scheduler.state.objects import Key, ObjectsByKind


class AssumedObjects:
    """Assumed objects by kind and name, each with the version that it is based on."""

    __slots__ = ("_objects", "version")

    def __init__(self) -> None:
        self.version = 0
        """Grows with every assumption that is made or taken back."""
        self._objects: dict[tuple[str, Key], Document] = {}

    def assume(self, kind: str, obj: Document) -> None:
        """Assumes the object, which has the resourceVersion that it is based on."""
        self.version += 1
        self._objects[kind, (namespace_of(obj), name_of(obj))] = obj

    def restore(self, kind: str, objects: Iterable[Document]) -> None:
        """Drops these assumptions."""
        self.version += 1
        for obj in objects:
            self._objects.pop((kind, (namespace_of(obj), name_of(obj))), None)

    def over(self, known: ObjectsByKind) -> ObjectsByKind:
        """``volumes`` with the assumed objects; outdated assumptions are dropped."""
        assumed: dict[str, dict[Key, Document]] = {}
        for (kind, key), obj in list(self._objects.items()):
            there = known.get(kind, key[1], key[0])
            if there is None or resource_version_of(there) > resource_version_of(obj):
                del self._objects[kind, key]
            else:
                assumed.setdefault(kind, {})[key] = obj
        return known.with_objects(assumed) if assumed else known
