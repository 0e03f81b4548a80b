"""Create, update and patch: from a request's body to a stored object.

    decoding               the body is a document of its kind; unknown fields are refused or dropped; defaults
    mutating admission     plugins that may change it
    validation             the kind's own preparation (status, generation), then everything that may be wrong with it
    validating admission   plugins that may refuse it
    storage                a transaction on the key
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from orrery.apiserver import admission, reasons, service_allocation
from orrery.apiserver.admission import CREATE, UPDATE, PluginTools, Write
from orrery.apiserver.authorization import device_claims, escalation
from orrery.apiserver.authorization.additional_checks import may_create
from orrery.apiserver.authorization.authorizer import Authorizer
from orrery.apiserver.exchange import CHANGED, PASS, Exchange
from orrery.apiserver.requests import header
from orrery.apiserver.storage.object_budget import ObjectBudget
from orrery.apiserver.storage.registry import ObjectRegistry
from orrery.apiserver.storage.store import KeyTaken
from orrery.apiserver.verbs import documents, rendering, revising
from orrery.client.reporter import Reporter
from orrery.machinery import patch as patches
from orrery.machinery import validation
from orrery.machinery.apply import field_sets, managed_fields
from orrery.machinery.digits import is_decimal
from orrery.machinery.encoding.bodies import media_type
from orrery.machinery.encoding.go_json import compact_json, printed
from orrery.machinery.objects import Document, drop, meta, name_of, namespace_of, uid_of
from orrery.machinery.policies import admission_manifests
from orrery.machinery.policies.admission_rules import GROUP as ADMISSION_GROUP
from orrery.machinery.validation.causes import invalid
from orrery.machinery.validation.placement import with_gates
from orrery.machinery.wire import ApiResponse, StatusCause, StatusError
from orrery.machinery.writing import spelling
from orrery.machinery.writing.defaults import apply_defaults, apply_status_defaults
from orrery.machinery.writing.gated_fields import without_disabled
from orrery.machinery.writing.schema import Undecodable

GENERATED_NAME_TRIES = 8
GENERATED_PREFIX_LONGEST = 58

_OMITTED_EMPTY = ("annotations", "finalizers", "labels", "ownerReferences")
# What only the server writes in metadata; an update that leaves it out means no change.
_KEPT = ("uid", "creationTimestamp", "deletionTimestamp", "deletionGracePeriodSeconds", "generation")
_NEW = (*_KEPT[:4], "resourceVersion", "managedFields")  # what a new object cannot bring along

@dataclass(frozen=True, slots=True)
class WritePath:
    """What every write passes, in this order. ``features`` are the gates that decide which fields exist.
    ``evictions`` reports those that are refused."""

    admission: PluginTools
    authorizer: Authorizer
    features: frozenset[str]
    budget: ObjectBudget
    registry: ObjectRegistry
    evictions: Reporter


# -- create


async def create(writes: WritePath, exchange: Exchange) -> ApiResponse:
    """A new object: 201. Raises StatusError 400, 403, 404 (its namespace), 409, 422."""
    rendering.form_of(exchange)
    exchange.stage = "decoding"
    return await create_object(writes, exchange, documents.decode_resource(
        exchange, documents.content(exchange), exchange.resource
    ))


async def create_object(
    writes: WritePath, exchange: Exchange, obj: Document, *, managers: list[Document] | None = None
) -> ApiResponse:
    """Creates an object that is already decoded. ``managers``, if given, own its fields instead of the sender."""
    resource, strategy, storage = exchange.resource, exchange.strategy, writes.registry.storage
    obj = apply_defaults(resource, _placed(exchange, obj))
    if managers is None and not exchange.identity.is_component:  # to save time: the cluster creates most objects itself
        managers = [_writer(exchange, field_sets.created(obj, resource.schema))]
    write = Write(writes.admission, exchange, CREATE, obj)
    await mutate(write)
    await escalation.check(writes.authorizer, writes.registry, exchange, write.obj, None)
    exchange.stage = "validation"
    obj = without_disabled(resource, write.obj, None, writes.features)
    obj = strategy.with_times(obj, None, exchange.process.timestamp)
    refused = await device_claims.on_create(storage, exchange, obj) if device_claims.concerns(exchange) else []
    if resource.group == ADMISSION_GROUP:
        refused += _reserved_name(writes, exchange, name_of(obj))
    _warn(exchange, strategy.warnings_as_sent, obj)
    prepared = strategy.prepare_for_create(strategy.with_creator(obj, exchange.identity.document()))
    prefix = "" if name_of(prepared) else str(meta(prepared).get("generateName") or "")
    for tries_left in range(GENERATED_NAME_TRIES if prefix else 1, 0, -1):
        obj = strategy.with_identity(_identified(writes.registry, exchange, prepared, prefix))
        if managers:
            obj = {**obj, "metadata": {**obj["metadata"], "managedFields": managers}}
        _check(writes, exchange, refused + validation.validate_create(resource, obj), name_of(obj))
        _warn(exchange, strategy.warnings, obj)
        write.new = obj
        await validate(write)
        try:
            with writes.budget.place_for(exchange, obj):
                stored = await _insert(writes.registry, exchange, obj)
            return rendering.one(exchange, stored, 201)
        except StatusError as error:
            if error.reason != "AlreadyExists" or tries_left == 1:
                raise
    raise StatusError.server_timeout(resource, "create", 1)  # a loop that always ends above


def _reserved_name(writes: WritePath, exchange: Exchange, name: str) -> list[StatusCause]:
    """The error for a name like those of policies and webhooks from files. With their gate off it is a warning."""
    if not name.endswith(admission_manifests.SUFFIX):
        return []
    if writes.admission.config.reserves_names:
        return [invalid("metadata.name", name, admission_manifests.RESERVED)]
    exchange.warnings.append(f"metadata.name: {admission_manifests.RESERVED}")
    return []


def _placed(exchange: Exchange, obj: Document) -> Document:
    """The object with the namespace of the path, without one if its kind has none. Raises StatusError 400 if it names
    another."""
    metadata = obj["metadata"]
    namespace = exchange.info.namespace if exchange.resource.namespaced else ""
    given = metadata.get("namespace") or ""
    if given and namespace and given != namespace:
        raise StatusError.bad_request(
            "the namespace of the provided object does not match the namespace sent on the request"
        )
    version = str(metadata.get("resourceVersion") or "")
    if is_decimal(version) and int(version):  # any other text is ignored
        raise StatusError.of(500, "", "resourceVersion should not be set on objects to be created")
    if namespace == given:
        return obj
    placed = {key: value for key, value in metadata.items() if key != "namespace"}
    return {**obj, "metadata": placed | ({"namespace": namespace} if namespace else {})}


def _identified(registry: ObjectRegistry, exchange: Exchange, obj: Document, prefix: str) -> Document:
    """The object with name, uid and creationTimestamp."""
    metadata = _without_empty({key: value for key, value in obj["metadata"].items() if key not in _NEW})
    if prefix:
        metadata["name"] = prefix[:GENERATED_PREFIX_LONGEST] + exchange.process.random.suffix()
    metadata |= registry.identity()
    return {"kind": exchange.resource.kind, "apiVersion": exchange.resource.api_version, **obj, "metadata": metadata}


def _warn(exchange: Exchange, find: Callable[..., list[str]], *versions: Document) -> None:
    if not exchange.identity.is_component:  # nobody would read them
        for text in find(*versions):
            if text not in exchange.warnings:
                exchange.warnings.append(text)


async def _insert(registry: ObjectRegistry, exchange: Exchange, obj: Document) -> Document:
    resource = exchange.resource
    namespace, name = namespace_of(obj), name_of(obj)
    if exchange.dry_run:
        if await registry.storage.get(resource, namespace, name) is not None:
            raise StatusError.already_exists(resource, name)
        return service_allocation.allocate(registry.allocator, resource, obj)
    for _ in range(revising.ALLOCATION_TRIES):
        candidate = service_allocation.allocate(registry.allocator, resource, obj)
        if exchange.traced:
            exchange.stage = "storage"
            encrypted = registry.storage.encryption.describe(resource)
            exchange.record(PASS, reasons.inserted(resource.key(namespace, name), encrypted))
            exchange.announce()
        lease = await registry.ttl_lease(exchange.strategy)
        try:
            stored = await registry.storage.create(
                resource, namespace, name, candidate, lease=lease, quiet=exchange.quiet,
                claims=service_allocation.claims(resource, candidate),
            )
        except KeyTaken as taken:
            service_allocation.refuse_taken(obj, taken.key)
            continue
        if stored is None:
            raise StatusError.already_exists(resource, name)
        return stored
    raise StatusError.internal_error("failed to allocate: every choice was taken")


# -- update and patch


async def update(writes: WritePath, exchange: Exchange) -> ApiResponse:
    """Replaces a whole object, or its status. Raises StatusError 400, 403, 404, 409, 422."""
    resource, info, strategy = exchange.resource, exchange.info, exchange.strategy
    rendering.form_of(exchange)
    exchange.stage = "decoding"
    obj = documents.decode_resource(exchange, documents.content(exchange), resource)
    name = name_of(obj)
    if not name:
        raise StatusError.bad_request("name must be provided")
    documents.check_name(exchange, obj)
    version = meta(obj).get("resourceVersion", "")

    async def change(old: Document) -> Document:
        if version in ("", "0") and not strategy.unconditional_update:
            why = "Invalid value: 0: must be specified for an update"
            cause = StatusCause("FieldValueInvalid", why, "metadata.resourceVersion")
            raise StatusError.invalid_kind(resource.group, resource.plural, name, [cause])
        revising.check_version(exchange, old, version)
        return await next_version(writes, exchange, obj, old)

    try:
        return rendering.one(exchange, await revising.revise(writes.registry, exchange, change))
    except StatusError as error:
        if error.code != 404 or not strategy.create_on_update or version or info.subresource:
            raise
    await may_create(writes.authorizer, exchange)
    return await create(writes, exchange)


async def patch(writes: WritePath, exchange: Exchange) -> ApiResponse:
    """Applies a patch of one of three types. Raises StatusError as for an update, and 415."""
    resource = exchange.resource
    rendering.form_of(exchange)
    exchange.stage = "decoding"
    kind = media_type(header(exchange.request, "content-type"))
    accepted = patches.MEDIA_TYPES if resource.custom is None else patches.OF_CUSTOM_RESOURCES
    if kind not in accepted:
        raise StatusError.unsupported_media_type(accepted)
    body = documents.content(exchange)
    warned = len(exchange.warnings)

    async def change(old: Document) -> Document:
        del exchange.warnings[warned:]
        patched = patches.apply(kind, old, body, resource.api_version, resource.kind)
        try:
            obj = documents.decode_resource(exchange, patched, resource, old)
        except Undecodable as error:
            shown = printed(body) if kind == patches.STRATEGIC_MERGE_PATCH else compact_json(patched)
            raise StatusError.invalid_kind("", "", "", [invalid("patch", shown, error.why)]) from None
        documents.check_name(exchange, obj)
        revising.check_version(exchange, old, meta(obj).get("resourceVersion", ""))
        return await next_version(writes, exchange, obj, old)

    return rendering.one(exchange, await revising.revise(writes.registry, exchange, change))


async def next_version(writes: WritePath, exchange: Exchange, obj: Document, old: Document) -> Document:
    """Prepares a new version for storing, given the one that it replaces: defaults, admission, validation."""
    resource = exchange.resource
    part = exchange.info.subresource
    new = _kept(exchange, obj, old)
    if not exchange.identity.is_component and resource.custom is None:
        new = spelling.as_before(new, old, resource.schema)
    if part != "status":
        new = apply_defaults(resource, new, old)
    elif not exchange.identity.is_component:  # to save time: the cluster's own statuses are complete
        new = apply_status_defaults(resource, new, old)
    write, sent = Write(writes.admission, exchange, UPDATE, new, old), new
    await mutate(write)
    await escalation.check(writes.authorizer, writes.registry, exchange, write.obj, old)
    exchange.stage = "validation"
    new = without_disabled(resource, write.obj, old, writes.features)
    new = exchange.strategy.with_times(new, old, exchange.process.timestamp)
    new = exchange.strategy.prepare_for(part, new, old)
    refused: list[StatusCause] = []
    if part and device_claims.concerns(exchange):
        refused = await device_claims.on_status(writes.authorizer, writes.registry.storage, exchange, new, old)
    _check(writes, exchange, refused + exchange.strategy.check_part(part, new, old), exchange.info.name)
    if not part:
        _warn(exchange, exchange.strategy.warnings, new, old)
    elif part == "status":
        _warn(exchange, exchange.strategy.status_warnings, new)
    write.new = new
    await validate(write)
    return managed(exchange, new, old, exchange.strategy.prepare_for(part, sent, old) if write.changed else new)


def managed(exchange: Exchange, new: Document, old: Document, sent: Document) -> Document:
    """The new version with updated ``managedFields``, if the object has any. The writer owns the changes in ``sent``,
    the version without those of webhooks."""
    entries = old["metadata"].get("managedFields")
    given = new["metadata"].get("managedFields")
    if given != entries and not exchange.info.subresource:  # kubectl converts the fields of its client-side applies
        written = managed_fields.readable(given)
        entries = entries if written is None else written
    if not entries:
        return drop(new, "metadata", "managedFields")
    entries = managed_fields.after_update(entries, old, sent, exchange.resource.schema, _writer(exchange, {}))
    return {**new, "metadata": {**new["metadata"], "managedFields": entries}}


def _writer(exchange: Exchange, fields: field_sets.Fields) -> Document:
    """The sender of a request as a manager of fields."""
    manager = exchange.query("fieldManager") or header(exchange.request, "user-agent").partition("/")[0] or "unknown"
    now = exchange.process.timestamp() if exchange.info.subresource != "scale" else ""
    return managed_fields.entry(
        manager, managed_fields.UPDATE, exchange.resource.api_version, now, fields, exchange.info.subresource
    )


def _kept(exchange: Exchange, obj: Document, old: Document) -> Document:
    """The new version with the fields that only the server writes. Raises StatusError 409 if the uid is another
    object's."""
    stored = old["metadata"]
    given = uid_of(obj)
    if given and given != stored["uid"]:
        why = f"Precondition failed: UID in precondition: {given}, UID in object meta: {stored['uid']}"
        raise StatusError.conflict(exchange.resource, exchange.info.name, why)
    metadata = dict(obj["metadata"])
    for field in _KEPT:
        if field in stored:
            metadata[field] = stored[field]
        elif field == "generation" or exchange.info.subresource:  # validation refuses the others
            metadata.pop(field, None)
    if "namespace" in stored:
        metadata["namespace"] = stored["namespace"]
    else:
        metadata.pop("namespace", None)
    metadata["resourceVersion"] = stored["resourceVersion"]
    return {**obj, "metadata": _without_empty(metadata)}


def _without_empty(metadata: Document) -> Document:
    """Without empty labels and the like, which are not stored."""
    return {key: value for key, value in metadata.items() if value or key not in _OMITTED_EMPTY}


# -- the stages


async def mutate(write: Write) -> None:
    """Lets the mutating admission plugins change the object. Raises StatusError of the one that refuses it."""
    exchange = write.exchange
    exchange.stage = "mutating admission"
    changed: list[str] = []
    plugins = admission.mutating(write)
    for write.again in (False, True):
        for plugin in admission.needed(write, plugins):
            before = write.new
            assert plugin.admit is not None
            await plugin.admit(write)
            if write.new is not before and plugin.name not in changed:
                changed.append(plugin.name)
        if not write.changed:
            break
    if exchange.traced:
        exchange.record(CHANGED if changed else PASS, ", ".join(changed or [plugin.name for plugin in plugins]))


def _check(writes: WritePath, exchange: Exchange, causes: list[StatusCause], name: str) -> None:
    if causes and (causes := with_gates(causes, writes.features)):
        raise StatusError.invalid(exchange.resource, name, causes)
    if exchange.traced:
        exchange.record(PASS, reasons.valid(exchange.resource))


async def admit(tools: PluginTools, exchange: Exchange, operation: str, document: Document) -> Document:
    """Runs mutating and validating admission for a request that stores nothing, such as an Eviction. Raises
    StatusError."""
    write = Write(tools, exchange, operation, document)
    await mutate(write)
    await validate(write)
    exchange.stage = ""
    return write.obj


async def validate(write: Write) -> None:
    """Asks the validating admission plugins. Raises StatusError of the one that refuses the object."""
    exchange = write.exchange
    exchange.stage = "validating admission"
    plugins = admission.validating(write)
    for plugin in admission.needed(write, plugins):
        assert plugin.validate is not None
        await plugin.validate(write)
    if exchange.traced:
        exchange.record(PASS, ", ".join([plugin.name for plugin in plugins]))
