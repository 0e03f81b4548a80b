"""The Kubernetes objects in etcd. The first member that applies a revision counts."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import orjson

from orrery.apiserver.storage.encryption import encrypted_with
from orrery.etcd.events import EtcdApplied, EtcdRestored
from orrery.etcd.invariants import RestoredClusters
from orrery.machinery.objects import controller_of, is_deleting
from orrery.machinery.resources import (
    CONFIGMAPS,
    LEASES,
    NODES,
    PODS,
    RESOURCES,
    SECRETS,
    STORAGE_ROOT,
    Resource,
    by_kind,
)
from orrery.records.frames import Record
from orrery.records.workloads import ObjectRecord
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.objects.custom_kinds import CustomKindsByPrefix, label_of
from orrery.run.record_store import RecordStore
from orrery.terminal.kinds import summary

MOST_OWNERS = 6


@dataclass(slots=True)
class Stored:
    """An object as it is stored: `flow` made it, `created_ns` says when, `revision` is its resourceVersion."""

    resource: Resource
    namespace: str
    name: str
    document: dict[str, Any]
    revision: int
    created_ns: int
    changed_ns: int
    flow: int

    @property
    def id(self) -> str:
        return f"object/{label_of(self.resource)}/{self.namespace}/{self.name}"


Watcher = Callable[[EtcdApplied, Stored | None, Stored | None], None]


def resource_of(key: str) -> tuple[Resource, str, str] | None:
    """The (resource, namespace, name) of an etcd key; None if it belongs to no served kind."""
    for prefix, resource in _PREFIXES.items():
        if key.startswith(prefix):
            rest = key[len(prefix) :].split("/")
            if resource.namespaced and len(rest) == 2:
                return resource, rest[0], rest[1]
            if not resource.namespaced and len(rest) == 1:
                return resource, "", rest[0]
    return None


_PREFIXES = {resource.key_prefix(): resource for resource in RESOURCES}


def _document(value: str | bytes) -> dict[str, Any] | None:
    """Returns None if an API server would not take the value for an object: `etcdctl put` can write anything."""
    try:
        document = orjson.loads(value)
    except orjson.JSONDecodeError:
        return None
    return document if isinstance(document, dict) and "kind" in document and "metadata" in document else None


def _sealed(how: str, resource: Resource, namespace: str, name: str) -> dict[str, Any]:
    metadata = {"name": name, "namespace": namespace}
    return {"apiVersion": resource.api_version, "kind": resource.kind, "metadata": metadata, "encrypted": how}


def _may_be_custom(key: str) -> bool:
    return key.startswith(f"{STORAGE_ROOT}/") and "." in key.removeprefix(f"{STORAGE_ROOT}/").partition("/")[0]


class Objects:
    """Every object by its key. A watcher gets each change: (event, before, after). An object that is encrypted at
    rest is read with `plain_value(key, revision)`. Secrets and ConfigMaps stay sealed: only their names are shown."""

    def __init__(self, store: RecordStore, plain_value: Callable[[str, int], bytes] = lambda *_: b"") -> None:
        self._store = store
        self._plain_value = plain_value
        self._revision = 0
        self._beginnings = RestoredClusters()
        self._watchers: list[Watcher] = []
        self.by_key: dict[str, Stored] = {}
        self._of: dict[str, dict[str, Stored]] = {}  # by the prefix of their kind
        self.custom = CustomKindsByPrefix()

    def handlers(self) -> Handlers:
        return {EtcdApplied: self._applied, EtcdRestored: self._restored}

    def watch(self, watcher: Watcher) -> None:
        self._watchers.append(watcher)

    def get(self, resource: Resource, namespace: str, name: str) -> Stored | None:
        return self.by_key.get(resource.key(namespace if resource.namespaced else "", name))

    def all_of(self, resource: Resource) -> list[Stored]:
        return [*self._of.get(resource.key_prefix(), {}).values()]

    def count_of(self, resource: Resource) -> int:
        return len(self._of.get(resource.key_prefix(), ()))

    def _applied(self, event: EtcdApplied) -> None:
        if event.revision <= self._revision:
            return  # another member has applied it already
        self._revision = event.revision
        for key, value, _, _ in event.puts:
            self._put(event, key, value, event.revision)
        for key in event.deletes:
            self._delete(event, key)

    def _restored(self, event: EtcdRestored) -> None:
        """After a restore from a snapshot, later writes are gone."""
        if self._beginnings.note(event) != "cluster":
            return
        change = EtcdApplied(
            source=event.source, member=event.member, index=0, term=0, revision=event.revision, puts=[], deletes=[],
            quiet=False,
        )
        change.id, change.time_ns, change.flow, change.parent = event.id, event.time_ns, event.flow, event.parent
        self._revision = event.revision
        kept = {key: revision for key, _, _, _, revision in event.puts}
        for key in [key for key in self.by_key if key not in kept]:
            self._delete(change, key)
        for key, value, _, _, revision in event.puts:
            before = self.by_key.get(key)
            if before is None or before.revision != revision:
                self._put(change, key, value, revision)

    def _delete(self, event: EtcdApplied, key: str) -> None:
        before = self.by_key.pop(key, None)
        if before is not None:
            del self._of[before.resource.key_prefix()][key]
            self._notify(event, before, None)

    def _put(self, event: EtcdApplied, key: str, value: str, revision: int) -> None:
        place, how = resource_of(key), encrypted_with(value)
        if place is None and not _may_be_custom(key):
            return
        document: dict[str, Any] | None
        if how and place is not None and place[0] in (SECRETS, CONFIGMAPS):
            document = _sealed(how, *place)
        else:
            document = _document(self._plain_value(key, revision) if how else value)
        if document is None or (place := place or self.custom.place(key, document)) is None:
            self._delete(event, key)
            return
        self.custom.note(place[0], document)
        before = self.by_key.get(key)
        after = Stored(
            *place, document, revision, before.created_ns if before else event.time_ns, event.time_ns,
            before.flow if before else event.flow,
        )
        self.by_key[key] = after
        self._of.setdefault(after.resource.key_prefix(), {})[key] = after
        self._notify(event, before, after)

    def _notify(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        for watcher in self._watchers:
            watcher(event, before, after)
        either = after or before
        assert either is not None
        if either.resource not in _ELSEWHERE:
            self._store.touch(event.time_ns, either.id, lambda: self._record(either))

    def _record(self, stored: Stored) -> Record | None:
        now = self.get(stored.resource, stored.namespace, stored.name)
        if now is None:
            return None
        owner = controller_of(now.document)
        return ObjectRecord(
            id=now.id, kind=now.resource.kind, resource=label_of(now.resource), namespace=now.namespace, name=now.name,
            resource_version=now.revision, summary=summary(now.resource, now.document),
            owner=f"{owner['kind']}/{owner['name']}" if owner else None, deleting=is_deleting(now.document),
        )


def top_owner(stored: Stored, objects: Objects) -> Stored | None:
    """The Pod itself if it has no owner; None if an owner is gone."""
    for _ in range(MOST_OWNERS):
        owner = controller_of(stored.document)
        if owner is None:
            return stored
        resource = by_kind(owner.get("apiVersion", ""), owner["kind"])
        if resource is None:  # a custom kind
            return stored
        found = objects.get(resource, stored.namespace, owner["name"])
        if found is None:
            return None
        stored = found
    return stored


_ELSEWHERE = (PODS, NODES, LEASES)  # pods and nodes have records of their own; leases are in the nodes'
