"""Lets an authorizer decide by the objects in etcd, without an API server."""

from orrery.machinery.indexes import IndexFunction
from orrery.machinery.objects import Document
from orrery.machinery.resources import Resource
from orrery.run.facts.objects.stored import Objects


class StoredPolicy:
    """The roles and bindings that are stored now, as the authorizer reads them."""

    def __init__(self, objects: Objects) -> None:
        self._objects = objects

    def find(self, resource: Resource, namespace: str, name: str) -> Document | None:
        stored = self._objects.get(resource, namespace, name)
        return stored.document if stored is not None else None

    def listed(self, resource: Resource, namespace: str = "") -> list[Document]:
        return [
            stored.document for stored in self._objects.all_of(resource)
            if not namespace or stored.namespace == namespace
        ]

    def indexed(self, resource: Resource, function: IndexFunction, value: str) -> list[Document]:
        return [obj for obj in self.listed(resource) if value in function(obj)]

    def version(self, resource: Resource) -> int:
        return 0  # each answer is computed anew
