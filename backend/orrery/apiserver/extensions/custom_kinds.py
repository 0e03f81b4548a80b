"""Custom resources: which kinds the server serves, whether the names of a definition are free, and its deletion.

Every server does this for itself, from its watch cache (``apiextensions-apiserver/pkg/controller``). A definition that
is deleted stays until its objects are gone; new ones are refused in the meantime.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any

from orrery.apiserver.background.reconciling import reconcile
from orrery.apiserver.extensions.conversion import VersionCache
from orrery.apiserver.extensions.remote import RemoteCaller
from orrery.apiserver.storage.registry import ObjectRegistry
from orrery.apiserver.storage.store import Changed
from orrery.apiserver.verbs.watching import Watcher
from orrery.client import ApiClient
from orrery.kernel import SECOND, Address, Task, sleep
from orrery.machinery.custom.kinds import kinds_of
from orrery.machinery.kinds.customresourcedefinitions import CLEANUP, ESTABLISHED, NAMES_ACCEPTED
from orrery.machinery.objects import Document, condition_is_true, dig, find_condition, is_deleting, meta, name_of
from orrery.machinery.resources import CUSTOMRESOURCEDEFINITIONS, Resource
from orrery.machinery.wire import StatusError

CLEANUP_PAUSE_NS = 1 * SECOND
_SINGLE = ("plural", "singular", "kind", "listKind")
_LOOPBACK = ("system:apiserver", ("system:masters",))


class CustomKinds:
    """The custom kinds of one server. It listens at ``port``, and its watch caches keep ``window`` events."""

    def __init__(
        self, registry: ObjectRegistry, caller: RemoteCaller, watchers: Mapping[int, Watcher], *, port: int, window: int
    ) -> None:
        self._registry, self._caller, self._watchers = registry, caller, watchers
        self._port, self._window = port, window
        self._known: dict[str, tuple[Any, tuple[Resource, ...]]] = {}
        self._caches: dict[tuple[str, str], tuple[VersionCache, Task]] = {}

    async def run(self) -> None:
        """Follows the definitions while the process lives."""
        await reconcile(self._registry.process, self._registry.cacher, (CUSTOMRESOURCEDEFINITIONS,), self._update)

    async def finalize(self) -> None:
        """Deletes the objects of deleted definitions, then these."""
        work = partial(_finalize, self._registry, self._port)
        await reconcile(self._registry.process, self._registry.cacher, (CUSTOMRESOURCEDEFINITIONS,), work)

    async def _update(self) -> None:
        registry = self._registry
        crds = sorted(registry.cacher.listed(CUSTOMRESOURCEDEFINITIONS), key=_age)
        self._serve([crd for crd in crds if condition_is_true(crd, ESTABLISHED)])
        for crd in crds:
            await _judge_names(registry, crd, [other for other in crds if other is not crd])

    def _serve(self, crds: Sequence[Document]) -> None:
        found: dict[str, tuple[Any, tuple[Resource, ...]]] = {}
        for crd in crds:
            content = (crd["spec"], crd["status"].get("acceptedNames"), is_deleting(crd))
            known = self._known.get(name_of(crd))
            found[name_of(crd)] = known if known is not None and known[0] == content else (content, kinds_of(crd))
        kinds = [kind for name in sorted(found) for kind in found[name][1]]
        self._known = found
        registry = self._registry
        if tuple(kinds) != registry.kinds.custom:
            self._follow_versions([kind for kind in kinds if kind.custom and kind.custom.webhook is not None])
            registry.kinds = registry.kinds.replaced(custom=kinds)
            for watcher in self._watchers.values():  # their clients begin again, with the new schema
                if watcher.resource.custom is not None and watcher.resource not in registry.kinds.custom:
                    watcher.ended.set()


    def _follow_versions(self, kinds: Sequence[Resource]) -> None:
        """A watch cache for each version that a webhook converts."""
        registry, wanted = self._registry, {(kind.api_version, kind.plural): kind for kind in kinds}
        for key, (cache, task) in list(self._caches.items()):
            if wanted.get(key) != cache.resource:
                task.cancel()
                del self._caches[key], registry.cacher.converted[key]
        for key, kind in wanted.items():
            if key not in self._caches:
                cache = registry.cacher.converted[key] = VersionCache(registry.cacher, self._caller, kind, self._window)
                name = f"{kind.plural} as {kind.api_version}"
                self._caches[key] = (cache, registry.process.spawn(cache.run(), name=name))


def _age(crd: Document) -> tuple[str, str]:
    return str(meta(crd).get("creationTimestamp")), name_of(crd)


async def _judge_names(registry: ObjectRegistry, crd: Document, others: Sequence[Document]) -> None:
    """Accepts the names that no other definition of the group has. An accepted definition is established at once."""
    taken = [_accepted(other) for other in others if other["spec"]["group"] == crd["spec"]["group"]]
    wanted: Mapping[str, Any] = crd["spec"]["names"]
    accepted, conflict = dict(wanted), ("", "")
    for field in _SINGLE:
        value = wanted.get(field)
        if value and any(value in _values(names, field) for names in taken):
            accepted[field] = _accepted(crd).get(field, "")
            conflict = (f"{field[0].upper()}{field[1:]}Conflict", f'"{value}" is already in use')
    free = [name for name in wanted.get("shortNames") or () if not any(name in _values(n, "plural") for n in taken)]
    if free != list(wanted.get("shortNames") or ()):
        accepted["shortNames"] = free
        used = next(name for name in wanted["shortNames"] if name not in free)
        conflict = ("ShortNamesConflict", f'"{used}" is already in use')
    established = not conflict[0] or condition_is_true(crd, ESTABLISHED)
    conditions = [
        (NAMES_ACCEPTED, not conflict[0], conflict[0] or "NoConflicts", conflict[1] or "no conflicts found"),
        (ESTABLISHED, established, "InitialNamesAccepted" if established else "NotAccepted",
         "the initial names have been accepted" if established else "not all names are accepted"),
    ]
    status = {
        **(crd.get("status") or {}), "acceptedNames": accepted,
        "conditions": _conditions(crd, conditions, registry.process.timestamp()),
    }
    if status == crd.get("status"):
        return
    try:
        await registry.storage.replace(
            CUSTOMRESOURCEDEFINITIONS, "", name_of(crd), crd, {**crd, "status": status}, quiet=False
        )
    except Changed:
        pass  # another server was faster, or the next event brings the newer version


def _accepted(crd: Document) -> Mapping[str, Any]:
    names: Mapping[str, Any] = dig(crd, "status", "acceptedNames", default={})
    return names


def _values(names: Mapping[str, Any], field: str) -> list[Any]:
    """The names with which one may collide: kinds with kinds, and all others with each other."""
    if field in ("kind", "listKind"):
        return [names.get("kind"), names.get("listKind")]
    return [names.get("plural"), names.get("singular"), *(names.get("shortNames") or ())]


def _conditions(crd: Document, wanted: Sequence[tuple[str, bool, str, str]], now: str) -> list[Document]:
    kinds = [kind for kind, *_ in wanted]
    found = [one for one in dig(crd, "status", "conditions", default=()) if one.get("type") not in kinds]
    made = []
    for kind, is_true, reason, message in wanted:
        status = "True" if is_true else "False"
        old = find_condition(crd, kind) or {}
        since = old.get("lastTransitionTime", now) if old.get("status") == status else now
        made.append(
            {"type": kind, "status": status, "lastTransitionTime": since, "reason": reason, "message": message}
        )
    return [*made, *found]


# Deletion


async def _finalize(registry: ObjectRegistry, port: int) -> None:
    while True:
        crds = registry.cacher.listed(CUSTOMRESOURCEDEFINITIONS)
        deleted = [crd for crd in crds if is_deleting(crd) and CLEANUP in _finalizers(crd)]
        if not deleted:
            return
        user, groups = _LOOPBACK
        address = Address(registry.process.host.name, port)
        client = ApiClient(registry.process, address, user=user, groups=groups)
        client.server_name = ""  # a server trusts itself
        try:
            for crd in deleted:
                await _clean(registry, client, crd)
        finally:
            client.close()
        await sleep(CLEANUP_PAUSE_NS)


def _is_converted(kind: Resource) -> bool:
    """Whether its objects are stored in another version."""
    return kind.custom is not None and kind.custom.stored_version != kind.api_version


def _finalizers(crd: Document) -> list[str]:
    return list(meta(crd).get("finalizers") or ())


async def _clean(registry: ObjectRegistry, client: ApiClient, crd: Document) -> None:
    """Deletes the definition's objects; when none is left, its finalizer and with it the definition."""
    kinds = sorted(kinds_of(crd), key=_is_converted)
    objects = list(registry.cacher.stored(kinds[0]).values()) if kinds else []
    for obj in objects:
        if not is_deleting(obj):
            try:
                await client.delete(kinds[0], name_of(obj), str(meta(obj).get("namespace") or ""))
            except StatusError as error:
                registry.process.log(f"{name_of(crd)}: {error.message}", "warning")
    if objects:
        return
    left = [name for name in _finalizers(crd) if name != CLEANUP]
    new = {**crd, "metadata": {**crd["metadata"], "finalizers": left}}
    try:
        if left:
            await registry.storage.replace(CUSTOMRESOURCEDEFINITIONS, "", name_of(crd), crd, new)
        else:
            await registry.storage.remove(CUSTOMRESOURCEDEFINITIONS, "", name_of(crd), crd)
    except Changed:
        pass
