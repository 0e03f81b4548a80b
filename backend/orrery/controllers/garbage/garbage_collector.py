"""Deletes objects whose owners are all gone, and completes deletions that wait for dependents.

Owners are compared by uid: a new object of the same name is not the owner. An object deleted in the foreground waits
until its dependents are gone; before one deleted with "orphan" goes, its dependents are released. Source: Kubernetes,
pkg/controller/garbagecollector, and "Garbage Collection" in its documentation.
"""

from __future__ import annotations

from functools import partial

from orrery.client import Informer
from orrery.client.api import PatchType
from orrery.client.reasons import ObjectRef, Reason
from orrery.controllers.common import reports
from orrery.controllers.controller import Controller, split
from orrery.controllers.garbage import reasons
from orrery.kernel import localized
from orrery.machinery.custom.kinds import kinds_of
from orrery.machinery.indexes import by_uid
from orrery.machinery.kinds.customresourcedefinitions import ESTABLISHED
from orrery.machinery.objects import (
    Document,
    condition_is_true,
    is_deleting,
    key_of,
    meta,
    name_of,
    namespace_of,
    owners_of,
    uid_of,
)
from orrery.machinery.resources import CUSTOMRESOURCEDEFINITIONS, EVENTS, RESOURCES, Resource, by_kind
from orrery.machinery.wire import StatusError

FOREGROUND = "foregroundDeletion"
ORPHAN = "orphan"

COLLECTED: tuple[Resource, ...] = tuple(resource for resource in RESOURCES if resource is not EVENTS)


class GarbageCollector(Controller):
    """Keys are "plural.group:namespace/name"."""

    name = "garbage-collector"
    compares = localized("objects' owner references vs. the owners that still exist")
    workers = 20
    account = "generic-garbage-collector"

    def start(self) -> None:
        self._informers: dict[Resource, Informer] = {}
        self._by_key: dict[str, Resource] = {}
        self._custom: dict[str, Resource] = {}  # by the names of their definitions
        for resource in (*COLLECTED, *self.config.optional_kinds):
            self._follow(resource, self.informers.of(resource, owner=_owner_uids))
        definitions = self._informers[CUSTOMRESOURCEDEFINITIONS]
        definitions.add_handlers(self._defined, lambda old, new: self._defined(new), self._undefined)

    def _follow(self, resource: Resource, informer: Informer) -> None:
        self._informers[resource] = informer
        self._by_key[_kind_key(resource)] = resource
        informer.add_handlers(partial(self._added, resource), partial(self._updated, resource), self._deleted)

    def _defined(self, crd: Document) -> None:
        """Follows a kind of custom resource, in one of its versions, while its definition is there."""
        kinds = kinds_of(crd) if condition_is_true(crd, ESTABLISHED) else ()
        known = self._custom.get(name_of(crd))
        if known is not None and known.version in [kind.version for kind in kinds]:
            return
        self._undefined(crd)
        if kinds:
            self._custom[name_of(crd)] = kinds[0]
            informer = Informer(self.api, kinds[0], indexes={"owner": _owner_uids})
            self._follow(kinds[0], informer)
            informer.start()

    def _undefined(self, crd: Document) -> None:
        known = self._custom.pop(name_of(crd), None)
        if known is not None:
            self._informers.pop(known).stop()
            del self._by_key[_kind_key(known)]

    def _kind(self, api_version: str, kind: str) -> Resource | None:
        """The kind of an owner, for a custom resource in the version that is followed."""
        group = api_version.rpartition("/")[0]
        custom = (one for one in self._custom.values() if (one.group, one.kind) == (group, kind))
        return by_kind(api_version, kind) or next(custom, None)

    def _added(self, resource: Resource, obj: Document) -> None:
        if owners_of(obj) or is_deleting(obj):
            self._enqueue(resource, obj)

    def _updated(self, resource: Resource, old: Document, new: Document) -> None:
        if owners_of(old) != owners_of(new):
            self._enqueue(resource, new)
            self._enqueue_owners(old)
        if is_deleting(new) and meta(new).get("finalizers"):
            self._enqueue(resource, new)
            if not is_deleting(old):
                self._enqueue_dependents(new)

    def _deleted(self, obj: Document) -> None:
        self._enqueue_dependents(obj)
        self._enqueue_owners(obj)

    def _enqueue_dependents(self, owner: Document) -> None:
        for resource, dependent in self._dependents(owner):
            self._enqueue(resource, dependent)

    def _enqueue_owners(self, obj: Document) -> None:
        """Owners may be waiting for this dependent."""
        for owner in owners_of(obj):
            resource = self._kind(owner["apiVersion"], owner["kind"])
            if resource is not None and owner.get("blockOwnerDeletion"):
                self.queue.add(_key(resource, namespace_of(obj) if resource.namespaced else "", owner["name"]))

    def _enqueue(self, resource: Resource, obj: Document) -> None:
        self.queue.add(_key(resource, namespace_of(obj), name_of(obj)))

    def _dependents(self, owner: Document) -> list[tuple[Resource, Document]]:
        return [
            (resource, obj)
            for resource, informer in self._informers.items()
            for obj in informer.cache.by_index("owner", uid_of(owner))
        ]

    async def sync(self, key: str) -> None:
        kind, _, where = key.partition(":")
        resource = self._by_key.get(kind)
        if resource is None:
            return
        namespace, name = split(where)
        obj = self._informers[resource].cache.get(namespace, name)
        if obj is None:
            return
        finalizers = meta(obj).get("finalizers") or []
        if is_deleting(obj):
            if ORPHAN in finalizers:
                await self._orphan(resource, obj)
            elif FOREGROUND in finalizers:
                await self._delete_dependents_first(resource, obj)
            return
        await self._collect(resource, obj)

    async def _collect(self, resource: Resource, obj: Document) -> None:
        """Deletes an object whose owners are all gone or waiting; otherwise removes the references to those that
        are."""
        owners = owners_of(obj)
        if not resource.namespaced and (invalid := [owner for owner in owners if self._is_namespaced(owner)]):
            for owner in invalid:  # such an owner cannot be looked up, so the object is never collected
                self._warn_of_namespace(obj, owner)
            self._report(resource, obj, reasons.OwnerInvalid(f"{invalid[0]['kind']} {invalid[0]['name']}"))
            return
        states = [await self._owner_state(owner, namespace_of(obj)) for owner in owners]
        lost = [owner for owner, state in zip(owners, states, strict=True) if state != "solid"]
        if not lost:
            return
        for owner in lost:
            self._warn_of_namespace(obj, owner)
        names = ", ".join(f"{owner['kind']} {owner['name']}" for owner in lost)
        if len(lost) < len(owners):
            self.acted(
                key_of(obj),
                observed=localized("owned by {owners}, among others", owners=names),
                difference=localized("these owners are gone or being deleted"),
                actions=[localized("removed {owners} from its owners", owners=names)],
            )
            await self._disown(resource, obj, lost)
            return
        waiting = "waiting" in states
        self.acted(
            key_of(obj),
            observed=localized("owned by {owners}", owners=names),
            difference=localized("the owner is waiting for this object to be deleted")
            if waiting
            else localized("the owner is gone"),
            actions=[reports.deleted(f"{resource.singular} {name_of(obj)}")],
            reason=reasons.OwnerGone(names),
        )
        if waiting and any(_waits_for_dependents(dependent) for _, dependent in self._dependents(obj)):
            await self._unblock_owners(resource, obj)
        await self.api.delete(
            resource, name_of(obj), namespace_of(obj), uid=uid_of(obj), propagation=self._propagation(obj, waiting)
        )

    def _is_namespaced(self, owner: Document) -> bool:
        resource = self._kind(owner["apiVersion"], owner["kind"])
        return resource is not None and resource.namespaced

    def _warn_of_namespace(self, obj: Document, owner: Document) -> None:
        """Records an event if the owner exists, but in another namespace."""
        resource, namespace = self._kind(owner["apiVersion"], owner["kind"]), namespace_of(obj)
        if resource is None or not resource.namespaced or resource not in self._informers:
            return
        owners = self._informers[resource].cache.find(by_uid, [owner["uid"]])
        if any(namespace_of(other) != namespace for other in owners):
            self.recorder.event(
                obj, "Warning", "OwnerRefInvalidNamespace",
                f"ownerRef [{owner['apiVersion']}/{owner['kind']}, namespace: {namespace}, name: {owner['name']}, "
                f'uid: {owner["uid"]}] does not exist in namespace "{namespace}"',
            )

    def _propagation(self, obj: Document, waiting: bool) -> str:
        """Foreground if an owner waits for this object and its dependents; otherwise as its finalizers say."""
        finalizers = meta(obj).get("finalizers") or []
        if waiting and self._dependents(obj):
            return "Foreground"
        if ORPHAN in finalizers:
            return "Orphan"
        return "Foreground" if FOREGROUND in finalizers else "Background"

    async def _unblock_owners(self, resource: Resource, obj: Document) -> None:
        """Lets the owners go first: this object and they may own each other, and would wait for ever."""
        freed = [{**owner, "blockOwnerDeletion": False} for owner in owners_of(obj)]
        await self._patch_owners(resource, obj, freed, freed)

    async def _disown(self, resource: Resource, obj: Document, lost: list[Document]) -> None:
        dropped = [{"$patch": "delete", "uid": owner["uid"]} for owner in lost]
        await self._patch_owners(resource, obj, dropped, [owner for owner in owners_of(obj) if owner not in lost])

    async def _patch_owners(
        self, resource: Resource, obj: Document, changed: list[Document], owners: list[Document]
    ) -> None:
        """Patches the owners in `changed`; custom resources know no strategic merge and get all `owners`."""
        metadata: Document = {"uid": uid_of(obj), "ownerReferences": changed}
        how: PatchType = "strategic"
        if resource.custom is not None:
            metadata |= {"ownerReferences": owners, "resourceVersion": meta(obj)["resourceVersion"]}
            how = "merge"
        try:
            await self.api.patch(resource, name_of(obj), {"metadata": metadata}, namespace_of(obj), type=how)
        except StatusError as error:
            if error.code != 404:
                raise

    async def _owner_state(self, owner: Document, namespace: str) -> str:
        """"solid", "absent", or "waiting": the owner is being deleted in the foreground."""
        resource = self._kind(owner["apiVersion"], owner["kind"])
        if resource is None or resource not in self._informers:
            return "solid"  # of an unknown kind: treat it as present
        where = namespace if resource.namespaced else ""
        there = self._informers[resource].cache.get(where, owner["name"])
        if there is None or uid_of(there) != owner["uid"]:
            try:  # the cache may be behind: ask the server before deleting
                there = await self.api.get(resource, owner["name"], where)
            except StatusError as error:
                if error.code != 404:
                    raise
                return "absent"
            if uid_of(there) != owner["uid"]:
                return "absent"
        return "waiting" if _waits_for_dependents(there) else "solid"

    async def _delete_dependents_first(self, resource: Resource, obj: Document) -> None:
        """Removes the finalizer when no blocking dependent is left; each dependent's deletion syncs this object
        again."""
        blocking = [
            (kind, dependent) for kind, dependent in self._dependents(obj)
            if any(o["uid"] == uid_of(obj) and o.get("blockOwnerDeletion") for o in owners_of(dependent))
        ]
        for kind, dependent in blocking:
            if not is_deleting(dependent):
                self._enqueue(kind, dependent)
        if blocking:
            self._report(resource, obj, reasons.DependentsAwaited(len(blocking), ObjectRef.of(*blocking[0])))
        else:
            await self._remove_finalizer(resource, obj, FOREGROUND)

    def _report(self, resource: Resource, obj: Document, reason: Reason) -> None:
        self.waits(_key(resource, namespace_of(obj), name_of(obj)), ObjectRef.of(resource, obj), reason)

    async def _orphan(self, resource: Resource, obj: Document) -> None:
        for kind, dependent in self._dependents(obj):
            await self._disown(kind, dependent, [o for o in owners_of(dependent) if o["uid"] == uid_of(obj)])
        await self._remove_finalizer(resource, obj, ORPHAN)

    async def _remove_finalizer(self, resource: Resource, obj: Document, finalizer: str) -> None:
        kept = [f for f in meta(obj).get("finalizers") or [] if f != finalizer]
        patch = {"metadata": {"resourceVersion": meta(obj)["resourceVersion"], "finalizers": kept or None}}
        self.acted(
            key_of(obj),
            observed=localized("no dependents are left to wait for"),
            difference=localized("the finalizer {finalizer} still blocks deletion", finalizer=finalizer),
            actions=[reports.REMOVED_FINALIZER],
        )
        await self.api.patch(resource, name_of(obj), patch, namespace_of(obj), type="merge")


def _waits_for_dependents(obj: Document) -> bool:
    """Whether the object is being deleted in the foreground."""
    return is_deleting(obj) and FOREGROUND in (meta(obj).get("finalizers") or [])


def _key(resource: Resource, namespace: str, name: str) -> str:
    where = f"{namespace}/{name}" if namespace else name
    return f"{_kind_key(resource)}:{where}"


def _kind_key(resource: Resource) -> str:
    return f"{resource.version}.{resource.plural}.{resource.group}"


def _owner_uids(obj: Document) -> list[str]:
    return [owner["uid"] for owner in owners_of(obj)]
