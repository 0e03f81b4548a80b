"""Server-side apply: a PATCH with the fields that its manager wants to own (``application/apply-patch+yaml``).

A different value in a field that another manager owns is a conflict, unless ``force`` is set. Fields that the manager
applied the last time and omits now are removed if nobody else owns them. A missing object is created.

The manager ``kubectl`` takes over from ``kubectl apply``: what its annotation has is no conflict, and the annotation
is kept up to date.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from orrery.apiserver.authorization.additional_checks import may_create
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.requests import header, is_true
from orrery.apiserver.verbs import documents, options, rendering, revising, writing
from orrery.apiserver.verbs.writing import WritePath
from orrery.machinery.apply import applied_fields, client_apply, field_merging, field_sets, managed_fields
from orrery.machinery.apply.client_apply import LAST_APPLIED
from orrery.machinery.apply.managed_fields import APPLY, BEFORE, UPDATE, Conflict
from orrery.machinery.definitions import Schema, field_schema
from orrery.machinery.encoding.bodies import media_type
from orrery.machinery.encoding.go_json import compact_json
from orrery.machinery.objects import Document, annotations_of, drop, meta, name_of, put, uid_of
from orrery.machinery.wire import ApiResponse, StatusError
from orrery.machinery.writing.strategy import ALL_METADATA

MEDIA_TYPE = "application/apply-patch+yaml"
KUBECTL = "kubectl"
_OF_STATUS = ("status", "approval")  # subresources


async def patch(writes: WritePath, exchange: Exchange) -> ApiResponse:
    """One of the three patches, or an apply."""
    kind = media_type(header(exchange.request, "content-type"))
    options.check_patch(exchange, applies=kind == MEDIA_TYPE)
    return await (apply if kind == MEDIA_TYPE else writing.patch)(writes, exchange)


async def apply(writes: WritePath, exchange: Exchange) -> ApiResponse:
    """StatusError 400, 409 (conflicts), 422, 500 (unknown fields)."""
    resource, schema = exchange.resource, exchange.resource.schema
    body = documents.content(exchange)
    stored = _wanted(exchange, body)
    wanted = applied_fields.with_empty_fields(stored, body, schema)
    version = meta(wanted).get("resourceVersion", "")
    if exchange.info.subresource in _OF_STATUS:
        fields = {"f:status": field_sets.fields_in(wanted.get("status"), field_schema(schema, "status"))}
        kept = exchange.strategy.kept_by_status
        if metadata := {key: value for key, value in meta(wanted).items() if key in ALL_METADATA and key not in kept}:
            fields |= field_sets.owned({"metadata": metadata}, schema)
    else:
        fields = field_sets.owned(wanted, schema)
    now = exchange.process.timestamp()
    mine = managed_fields.entry(
        exchange.query("fieldManager"), APPLY, resource.api_version, now, fields, exchange.info.subresource
    )

    async def change(old: Document) -> Document:
        revising.check_version(exchange, old, version)
        return await _merged(writes, exchange, old, wanted, mine, has_empty=wanted is not stored)

    try:
        return rendering.one(exchange, await revising.revise(writes.registry, exchange, change))
    except StatusError as error:
        if error.code != 404 or error.reason != "NotFound" or exchange.info.subresource or version:
            raise
    if uid_of(wanted):
        why = f"uid mismatch: the provided object specified uid {uid_of(wanted)}, and no existing object was found"
        raise StatusError.conflict(resource, exchange.info.name, why)
    await may_create(writes.authorizer, exchange)
    return await writing.create_object(writes, exchange, stored, managers=[mine] if fields else [])


def _wanted(exchange: Exchange, body: Any) -> Document:
    """The applied object: only its status for that subresource, and otherwise without it."""
    resource = exchange.resource
    check_typed(exchange, body, resource.api_version, resource.kind, resource.schema)
    wanted = documents.decode_resource(exchange, body, resource)
    if meta(wanted).get("managedFields"):
        raise StatusError.bad_request("metadata.managedFields must be nil")
    if name_of(wanted):
        documents.check_name(exchange, wanted)
    else:
        wanted = {**wanted, "metadata": {**wanted["metadata"], "name": exchange.info.name}}
    if exchange.info.subresource in _OF_STATUS:
        return {key: value for key, value in wanted.items() if key in ("apiVersion", "kind", "metadata", "status")}
    return drop(wanted, "status") if exchange.strategy.has_status else wanted


def check_typed(exchange: Exchange, body: Any, api_version: str, kind: str, schema: Schema | None) -> None:
    """Whether a body can be applied: its version, and that all fields are known. Raises StatusError 400, 500."""
    given = str(body.get("apiVersion") or "") if isinstance(body, Mapping) else ""
    if given != api_version:
        raise StatusError.bad_request(
            f"Incorrect version specified in apply patch. Specified patch version: {given}, expected: {api_version}"
        )
    found = applied_fields.problems(body, schema) if schema is not None else []
    if found:
        name = "/".join(filter(None, (exchange.info.namespace, exchange.info.name)))
        why = applied_fields.described(found)
        what = f"{name}; {api_version}, Kind={kind}"
        raise StatusError.of(500, "", f"failed to create typed patch object ({what}): {why}")


async def _merged(
    writes: WritePath, exchange: Exchange, old: Document, wanted: Document, mine: Document, *, has_empty: bool
) -> Document:
    entries = managers_of(exchange, old)
    merged, managers = merge(exchange, old, entries, wanted, mine, exchange.resource.schema)
    if has_empty:
        merged = documents.decode_resource(exchange, merged, exchange.resource, old)
    if mine["manager"] == KUBECTL and LAST_APPLIED in annotations_of(merged) and not exchange.info.subresource:
        applied = compact_json(_without_last_applied(documents.content(exchange))) + "\n"
        merged = put(merged, "metadata", "annotations", LAST_APPLIED, value=applied)
    new = await writing.next_version(writes, exchange, _with(merged, old), old)
    last = _last(entries, mine)
    if (
        _without_managed_fields(new) == _without_managed_fields(old)
        and last is not None
        and last["fieldsV1"] == mine["fieldsV1"]
    ):
        return old  # no write at all, not even of the time
    managers = [one for one in managers if one["fieldsV1"]]
    return put(new, "metadata", "managedFields", value=managers) if managers else _without_managed_fields(new)


def _without_last_applied(body: Document) -> Document:
    return drop(body, "metadata", "annotations", LAST_APPLIED)


def managers_of(exchange: Exchange, obj: Document) -> Sequence[Document]:
    """The managers of an object; of one without any, ``before-first-apply``."""
    entries: Sequence[Document] = meta(obj).get("managedFields") or ()
    if entries:
        return entries
    time = str(meta(obj).get("creationTimestamp") or exchange.process.timestamp())
    everything = field_sets.owned(obj, exchange.resource.schema)
    return [managed_fields.entry(BEFORE, UPDATE, exchange.resource.api_version, time, everything)]


def _last(entries: Sequence[Document], mine: Document) -> Document | None:
    """What the same manager applied the last time."""
    return next((one for one in entries if managed_fields.writer_of(one) == managed_fields.writer_of(mine)), None)


def merge(
    exchange: Exchange, old: Document, entries: Sequence[Document], wanted: Document, mine: Document,
    schema: Schema | None,
) -> tuple[Document, list[Document]]:
    """The object with the applied fields, and its new managers. Raises StatusError 409 for conflicts."""
    last = _last(entries, mine)
    merged = field_merging.merge(old, wanted, schema)
    if last is not None:
        owned = field_sets.union({"f:metadata": {}}, mine["fieldsV1"])
        for one in entries:
            if one is not last:
                owned = field_sets.union(owned, one["fieldsV1"])
        merged = field_merging.remove(merged, field_merging.abandoned(last["fieldsV1"], owned), schema)
    changed, lost = field_sets.changes(old, merged, schema)
    found = managed_fields.conflicts(changed, entries, mine)
    if found and mine["manager"] == KUBECTL:
        disputed = field_sets.minus(changed, client_apply.still_applied(old, schema))
        found = managed_fields.conflicts(disputed, entries, mine)
    if found and not is_true(exchange.query("force")):
        raise _conflict(found)
    return merged, managed_fields.after_apply(entries, mine, changed=changed, gone=lost)


def _with(merged: Document, old: Document) -> Document:
    metadata = {key: value for key, value in merged["metadata"].items() if key != "managedFields"}
    metadata["resourceVersion"] = old["metadata"]["resourceVersion"]
    return {**merged, "metadata": metadata}


def _without_managed_fields(obj: Document) -> Document:
    return drop(obj, "metadata", "managedFields")


def _conflict(found: list[Conflict]) -> StatusError:
    by_manager: dict[str, list[Conflict]] = {}
    for one in sorted(found, key=lambda one: one[:4]):
        by_manager.setdefault(_shown(one), []).append(one)
    count = f"{len(found)} conflict{'s' if len(found) > 1 else ''}"
    parts = [
        f"conflict with {who}: {listed[0].field}" if len(found) == 1 else
        f"conflicts with {who}:\n" + "\n".join(f"- {one.field}" for one in listed)
        for who, listed in by_manager.items()
    ]
    causes = [
        {"reason": "FieldManagerConflict", "field": one.field, "message": f"conflict with {_shown(one)}"}
        for one in found
    ]
    return StatusError.of(409, "Conflict", f"Apply failed with {count}: " + "\n".join(parts), {"causes": causes})


def _shown(conflict: Conflict) -> str:
    """A manager; one that applies has the same fields in every version."""
    part = f' with subresource "{conflict.subresource}"' if conflict.subresource else ""
    version = f" using {conflict.api_version}" if conflict.operation == UPDATE else ""
    return f'"{conflict.manager}"{part}{version}'
