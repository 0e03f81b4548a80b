"""Delete and deletecollection: at once, or gracefully, or when the last finalizer is off.

* A Pod on a node is marked with a ``deletionTimestamp``, and goes when its kubelet deletes it with a grace of 0.
* An object with finalizers is marked, and goes with the write that takes off the last of them.
* ``propagationPolicy`` Orphan and Foreground are finalizers that the garbage collector takes off.
"""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import Any

from orrery.apiserver import admission, service_allocation
from orrery.apiserver.admission import DELETE, PluginTools, Write
from orrery.apiserver.exchange import ALLOW, Exchange
from orrery.apiserver.requests import is_true
from orrery.apiserver.storage.store import Changed, Storage
from orrery.apiserver.verbs import documents, rendering, revising
from orrery.apiserver.verbs.options import invalid_options
from orrery.apiserver.verbs.reading import announce
from orrery.apiserver.verbs.selection import selection
from orrery.apiserver.verbs.writing import WritePath
from orrery.kernel import SECOND
from orrery.machinery.objects import Document, is_deleting, meta, name_of, namespace_of, uid_of
from orrery.machinery.time import format_time, parse_time
from orrery.machinery.validation.causes import invalid, not_supported
from orrery.machinery.wire import ApiResponse, StatusError, status_success

ORPHAN, FOREGROUND = "orphan", "foregroundDeletion"
_POLICIES = {"Foreground": FOREGROUND, "Background": "", "Orphan": ORPHAN}
_KIND = "DeleteOptions"


@dataclass(frozen=True, slots=True)
class DeleteOptions:
    """DeleteOptions. ``finalizer`` is what the propagation policy puts on, None where no policy was given."""

    grace_s: int | None = None
    finalizer: str | None = None
    uid: str = ""
    resource_version: str = ""
    dry_run: bool = False

    @classmethod
    def of(cls, document: dict[str, Any]) -> DeleteOptions:
        """The options that a document carries. Raises StatusError 400, 422."""
        grace_s = document.get("gracePeriodSeconds")
        preconditions = document.get("preconditions") or {}
        policy = document.get("propagationPolicy")
        orphan = document.get("orphanDependents")
        if policy is not None and policy not in _POLICIES:
            raise invalid_options(_KIND, not_supported("propagationPolicy", policy, (*_POLICIES, "nil")))
        if policy is not None and orphan is not None:
            why = "orphanDependents and deletionPropagation cannot be both set"
            raise invalid_options(_KIND, invalid("propagationPolicy", policy, why))
        finalizer = _POLICIES[policy] if policy is not None else None
        if orphan is not None:
            finalizer = ORPHAN if orphan else ""
        dry_run = document.get("dryRun") or []
        if any(stage != "All" for stage in dry_run):
            raise invalid_options(_KIND, not_supported("dryRun", dry_run, ["All"]))
        uid, version = preconditions.get("uid") or "", preconditions.get("resourceVersion") or ""
        return cls(grace_s, finalizer, uid, version, bool(dry_run))


async def delete(writes: WritePath, exchange: Exchange) -> ApiResponse:
    """One object. Raises StatusError 403, 404, 409."""
    options = _options(exchange)
    rendering.form_of(exchange)
    return _answer(
        exchange, *await delete_named(writes, exchange, exchange.info.namespace, exchange.info.name, options)
    )


async def delete_collection(writes: WritePath, exchange: Exchange) -> ApiResponse:
    """Deletes all selected objects one by one; the answer lists them as they were found."""
    options = _options(exchange)
    chosen = selection(exchange)
    resource = exchange.resource
    announce(exchange, cached=False)
    page = await writes.registry.storage.page(resource, chosen.namespace)
    found = [obj for obj in page.items if chosen.matches(obj)]
    for obj in found:
        try:
            await delete_named(writes, exchange, namespace_of(obj), name_of(obj), options)
        except StatusError as error:
            if error.code != 404:
                raise
    return rendering.list_response(exchange, found, {"resourceVersion": str(page.revision)})


async def delete_named(
    writes: WritePath, exchange: Exchange, namespace: str, name: str, options: DeleteOptions, *, admitted: bool = False
) -> tuple[Document, bool]:
    """Deletes an object, or marks it for deletion. Gives the object and whether it is gone. ``admitted``: admission has
    seen the request already. Raises StatusError 403, 404, 409."""
    resource, strategy, storage = exchange.resource, exchange.strategy, writes.registry.storage

    async def work(old: Document, fresh: bool) -> tuple[Document, bool]:
        if not admitted:
            await _admit(writes.admission, exchange, old)
        strategy.refuse_deletion(old)
        _check_preconditions(exchange, old, options)
        marked = _marked(exchange, old, options)
        if marked is old and not fresh:
            raise revising.OnlyCached
        if exchange.dry_run or marked is old:
            return old, marked is None
        revising.announce(storage, exchange, old)
        if marked is None:
            held = service_allocation.claims(resource, old)
            return await storage.remove(resource, namespace, name, old, released=held, quiet=exchange.quiet), True
        stored = await storage.replace(resource, namespace, name, old, marked, quiet=exchange.quiet)
        if strategy.is_finished(stored):
            return await _finish(storage, exchange, namespace, name, stored), True
        return stored, False

    return await revising.attempt(writes.registry, exchange, namespace, name, work)


async def _finish(storage: Storage, exchange: Exchange, namespace: str, name: str, obj: Document) -> Document:
    """Removes an object that was just marked and has nothing to wait for. Another server may have done so already."""
    released = service_allocation.claims(exchange.resource, obj)
    try:
        return await storage.remove(
            exchange.resource, namespace, name, obj, released=released, quiet=exchange.quiet
        )
    except Changed as changed:
        if changed.current is None or uid_of(changed.current) != uid_of(obj):
            return obj
        if not exchange.strategy.is_finished(changed.current):
            return changed.current
        return await _finish(storage, exchange, namespace, name, changed.current)


async def _admit(tools: PluginTools, exchange: Exchange, old: Document) -> None:
    write = Write(tools, exchange, DELETE, None, old)
    exchange.stage = "validating admission"
    for plugin in admission.needed(write, admission.mutating(write)):
        assert plugin.admit is not None
        await plugin.admit(write)
    validating = admission.validating(write)
    for plugin in admission.needed(write, validating):
        assert plugin.validate is not None
        await plugin.validate(write)
    if exchange.traced:
        exchange.record(ALLOW, ", ".join(plugin.name for plugin in validating))


def _check_preconditions(exchange: Exchange, old: Document, options: DeleteOptions) -> None:
    exchange.stage = "storage"
    for what, wanted, found, guess in (
        ("UID", options.uid, uid_of(old), "deleted and then recreated"),
        ("ResourceVersion", options.resource_version, meta(old)["resourceVersion"], "modified"),
    ):
        if wanted and wanted != found:
            why = (
                f"the {what} in the precondition ({wanted}) does not match the {what} in record ({found}). "
                f"The object might have been {guess}"
            )
            raise StatusError.conflict(replace(exchange.resource, plural=exchange.resource.kind), name_of(old), why)


def _marked(exchange: Exchange, old: Document, options: DeleteOptions) -> Document | None:
    """The object marked for deletion; the same object if it already is; None if it can be removed at once. A second
    deletion can change the propagation policy, or for Pods shorten the grace period."""
    now_ns = exchange.process.wall_ns()
    strategy = exchange.strategy
    grace_s = strategy.grace_s(old, options.grace_s)
    finalizers = _finalizers(old, options, orphans=strategy.orphans)
    if is_deleting(old):
        changed = _with_finalizers(old, finalizers) if grace_s is None else _shortened(old, options) or old
        return None if strategy.is_finished(changed) and changed == old else changed
    metadata = dict(_with_finalizers(old, finalizers)["metadata"])
    metadata["deletionTimestamp"] = format_time(now_ns + (grace_s or 0) * SECOND)
    metadata["deletionGracePeriodSeconds"] = grace_s or 0
    if metadata.get("generation"):
        metadata["generation"] += 1
    marked = strategy.mark_deleted({**old, "metadata": metadata}, format_time(now_ns))
    if grace_s is None and strategy.is_finished(marked):
        return None
    return marked


def _with_finalizers(old: Document, finalizers: list[str]) -> Document:
    """The object with these finalizers; the same object if they are unchanged."""
    if finalizers == list(meta(old).get("finalizers") or ()):
        return old
    metadata = {key: value for key, value in old["metadata"].items() if key != "finalizers"}
    return {**old, "metadata": {**metadata, **({"finalizers": finalizers} if finalizers else {})}}


def _shortened(old: Document, options: DeleteOptions) -> Document | None:
    """A running grace period can be shortened, never extended."""
    running_s = int(meta(old).get("deletionGracePeriodSeconds") or 0)
    grace_s = 1 if options.grace_s is not None and options.grace_s < 0 else options.grace_s
    if grace_s is None or grace_s >= running_s:
        return None
    due_ns = parse_time(meta(old)["deletionTimestamp"]) + (grace_s - running_s) * SECOND
    changed = {"deletionTimestamp": format_time(due_ns), "deletionGracePeriodSeconds": grace_s}
    return {**old, "metadata": {**old["metadata"], **changed}}


def _finalizers(old: Document, options: DeleteOptions, *, orphans: bool) -> list[str]:
    """The finalizers with the one of the propagation policy, without the other policy's."""
    present = list(meta(old).get("finalizers") or ())
    kept = [name for name in present if name not in (ORPHAN, FOREGROUND)]
    if options.finalizer is None:
        return [*present, ORPHAN] if orphans and kept == present else present
    return [*kept, options.finalizer] if options.finalizer else kept


def _options(exchange: Exchange) -> DeleteOptions:
    """The options of the body, overridden by those of the query."""
    exchange.stage = "decoding"
    document = documents.content(exchange)
    if document is not None:
        version = document.get("apiVersion", "v1") if isinstance(document, dict) else "v1"
        if version not in ("v1", "meta.k8s.io/v1", exchange.resource.api_version):
            raise StatusError.bad_request(f'no kind "DeleteOptions" is registered for version "{version}"')
        document = documents.decode(exchange, document, version, _KIND)
    options = DeleteOptions.of(document or {})
    exchange.dry_run = exchange.dry_run or options.dry_run
    grace = exchange.query("gracePeriodSeconds")
    if grace:
        try:
            options = replace(options, grace_s=int(grace))
        except ValueError:
            raise StatusError.bad_request(f'strconv.ParseInt: parsing "{grace}": invalid syntax') from None
    policy, orphan = exchange.query("propagationPolicy"), exchange.query("orphanDependents")
    if policy or orphan:
        asked = {"propagationPolicy": policy or None, "orphanDependents": is_true(orphan) if orphan else None}
        options = replace(options, finalizer=DeleteOptions.of(asked).finalizer)
    if options.finalizer is None and exchange.strategy.orphan_warning:
        exchange.warnings.append(exchange.strategy.orphan_warning)
    return options


def _answer(exchange: Exchange, obj: Document, gone: bool) -> ApiResponse:
    """The object if it still exists or its kind returns it; otherwise a Status with its name."""
    if not gone or exchange.strategy.returns_deleted:
        return rendering.one(exchange, obj)
    resource = exchange.resource
    details = {"name": name_of(obj), "group": resource.group, "kind": resource.plural, "uid": uid_of(obj)}
    return ApiResponse(200, status_success({key: value for key, value in details.items() if value}))
