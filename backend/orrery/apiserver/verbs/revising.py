"""Updates stored objects without losing concurrent writes (``etcd3.store.GuaranteedUpdate``).

The change is first computed from the cached version, which is nearly always the newest, and stored only if that is
still true; otherwise it is computed again from etcd's version. A refusal, or "nothing to do", counts only if it is
based on etcd's version.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from orrery.apiserver import reasons, service_allocation
from orrery.apiserver.exchange import PASS, Exchange
from orrery.apiserver.storage.registry import ObjectRegistry
from orrery.apiserver.storage.store import Changed, KeyTaken, Storage
from orrery.machinery.digits import is_decimal
from orrery.machinery.objects import Document, meta, resource_version_of
from orrery.machinery.wire import StatusError

Change = Callable[[Document], Awaitable[Document]]

ALLOCATION_TRIES = 16


class OnlyCached(Exception):
    """There is nothing to do according to the cached version: check with etcd's."""


async def attempt[T](
    registry: ObjectRegistry, exchange: Exchange, namespace: str, name: str,
    work: Callable[[Document, bool], Awaitable[T]],
) -> T:
    """Calls ``work`` with the object and whether that version is etcd's.

    Calls it again with a newer version after Changed, and with etcd's version after a refusal or OnlyCached based on
    the cache. Raises StatusError 404 if there is no such object.
    """
    resource = exchange.resource
    known = registry.cacher.find(resource, namespace, name)
    fresh = False
    while True:
        exchange.stage = "storage"
        if known is None:
            known = await registry.storage.get(resource, namespace, name, quiet=exchange.quiet)
            fresh = True
            if known is None:
                raise StatusError.not_found(resource, name)
        try:
            return await work(known, fresh)
        except (StatusError, OnlyCached):
            if fresh:
                raise
            known = None
        except Changed as changed:
            if changed.current is None:
                raise StatusError.not_found(resource, name) from None
            known, fresh = changed.current, True


async def revise(registry: ObjectRegistry, exchange: Exchange, change: Change) -> Document:
    """Stores the result of ``change`` and gives the stored version. Raises StatusError 404, 409, or what ``change``
    raises.

    An object that is being deleted and has nothing left to wait for is removed instead.
    """

    async def work(old: Document, fresh: bool) -> Document:
        wanted = await change(old)
        if wanted != old or storage.is_stale(exchange.resource, exchange.info.namespace, exchange.info.name):
            return await _store(registry, exchange, old, wanted)
        if fresh:
            return old
        raise OnlyCached

    storage = registry.storage

    return await attempt(registry, exchange, exchange.info.namespace, exchange.info.name, work)


async def _store(registry: ObjectRegistry, exchange: Exchange, old: Document, wanted: Document) -> Document:
    for _ in range(ALLOCATION_TRIES):
        new = service_allocation.allocate(registry.allocator, exchange.resource, wanted)
        if exchange.dry_run:
            return new
        announce(registry.storage, exchange, old)
        try:
            return await _write(registry, exchange, old, new)
        except KeyTaken as taken:
            service_allocation.refuse_taken(wanted, taken.key)
    raise StatusError.internal_error("failed to allocate: every choice was taken")


async def _write(registry: ObjectRegistry, exchange: Exchange, old: Document, new: Document) -> Document:
    info, resource = exchange.info, exchange.resource
    held = service_allocation.claims(resource, old)
    if exchange.strategy.is_finished(new):
        return await registry.storage.remove(
            resource, info.namespace, info.name, _of_version(new, old), released=held, quiet=exchange.quiet
        )
    wanted = service_allocation.claims(resource, new)
    return await registry.storage.replace(
        resource, info.namespace, info.name, old, new, quiet=exchange.quiet,
        lease=await registry.ttl_lease(exchange.strategy),
        claims={key: obj for key, obj in wanted.items() if key not in held},
        released=tuple(key for key in held if key not in wanted),
    )


def announce(storage: Storage, exchange: Exchange, old: Document) -> None:
    """Traces the verdicts before a conditional write."""
    exchange.stage = "storage"
    if exchange.traced:
        encrypted = storage.encryption.describe(exchange.resource)
        exchange.record(PASS, reasons.replaced(meta(old)["resourceVersion"], encrypted))
        exchange.announce()


def check_version(exchange: Exchange, old: Document, version: str) -> None:
    """Checks the resourceVersion that a write is based on; without one it applies to any. Raises StatusError 400,
    409."""
    if not version:
        return
    if not is_decimal(version):
        raise StatusError.bad_request(f'invalid resource version "{version}"')
    if int(version) and int(version) != resource_version_of(old):
        raise StatusError.conflict(exchange.resource, exchange.info.name)


def _of_version(new: Document, old: Document) -> Document:
    return {**new, "metadata": {**new["metadata"], "resourceVersion": old["metadata"]["resourceVersion"]}}
