"""Objects that plugins look up by kind and name: volumes and their claims, devices and theirs."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from orrery.machinery.objects import Document

Key = tuple[str, str]
"""Namespace ("" for cluster-scoped objects) and name."""


@dataclass(frozen=True, slots=True)
class ObjectsByKind:
    """The objects of each kind by namespace and name, as in the API."""

    objects: Mapping[str, Mapping[Key, Document]] = field(default_factory=dict)

    def get(self, kind: str, name: str, namespace: str = "") -> Document | None:
        """One object, or None."""
        return self.objects.get(kind, {}).get((namespace, name))

    def all(self, kind: str) -> list[Document]:
        """All objects of a kind, in the order in which they were added."""
        return list(self.objects.get(kind, {}).values())

    def with_object(self, kind: str, namespace: str, name: str, obj: Document | None) -> ObjectsByKind:
        """An object was added or changed, or (None) deleted."""
        there = dict(self.objects.get(kind, {}))
        if obj is None:
            there.pop((namespace, name), None)
        else:
            there[namespace, name] = obj
        return replace(self, objects={**self.objects, kind: there})

    def with_objects(self, others: Mapping[str, Mapping[Key, Document]]) -> ObjectsByKind:
        """With other versions of existing objects."""
        changed = {kind: {**self.objects.get(kind, {}), **some} for kind, some in others.items()}
        return replace(self, objects={**self.objects, **changed})
