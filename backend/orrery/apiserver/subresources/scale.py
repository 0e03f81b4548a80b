"""The subresource ``scale`` of workloads: reads and sets the number of replicas. Admission sees the Scale, not the
workload.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from orrery.apiserver.admission import UPDATE, Write
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.requests import header
from orrery.apiserver.verbs import applying, documents, options, rendering, revising, writing
from orrery.apiserver.verbs.reading import announce
from orrery.apiserver.verbs.writing import WritePath
from orrery.machinery import patch as patches
from orrery.machinery import selectors
from orrery.machinery.apply import managed_fields
from orrery.machinery.apply.scale_managers import REPLICAS, SCALE_KIND, SCALE_VERSION, SUBRESOURCE, of_object, of_scale
from orrery.machinery.custom import paths
from orrery.machinery.custom.kind import CustomKind
from orrery.machinery.definitions import Schema, schema_for
from orrery.machinery.encoding.bodies import media_type
from orrery.machinery.objects import Document, meta, name_of, put, uid_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving import tables
from orrery.machinery.serving.columns import AGE, NAME, Cells, Column, age
from orrery.machinery.wire import ApiResponse, StatusCause, StatusError


def scale_of(obj: Document, custom: CustomKind | None = None) -> Document:
    """The Scale of a workload, or of a custom resource. Raises StatusError 500 if that has no number of replicas."""
    if custom is not None:
        return _custom_scale(obj, custom.scale)
    spec, status = obj.get("spec") or {}, obj.get("status") or {}
    kept = ("name", "namespace", "uid", "resourceVersion", "creationTimestamp")
    return {
        "kind": SCALE_KIND,
        "apiVersion": SCALE_VERSION,
        "metadata": {key: meta(obj)[key] for key in kept if key in meta(obj)},
        "spec": {"replicas": spec.get("replicas", 0)},
        "status": {
            "replicas": status.get("replicas", 0),
            "selector": str(selectors.of_workload(obj)),
        },
    }


def _custom_scale(obj: Document, at: Mapping[str, str]) -> Document:
    replicas = paths.first(obj, at["specReplicasPath"])
    if replicas is None:
        raise StatusError.internal_error(f'the spec replicas field "{at["specReplicasPath"]}" does not exist')
    selector = paths.first(obj, at["labelSelectorPath"]) if at.get("labelSelectorPath") else ""
    status = {"replicas": paths.first(obj, at["statusReplicasPath"]) or 0, "selector": selector or ""}
    return {**scale_of({"metadata": obj["metadata"]}), "spec": {"replicas": replicas}, "status": status}


async def scale(writes: WritePath, exchange: Exchange) -> ApiResponse:
    """``deployments/NAME/scale``: get, update, patch."""
    custom = exchange.resource.custom
    field: tuple[str, ...] = ("spec", "replicas")
    if custom is not None:
        field = paths.fields(custom.scale["specReplicasPath"])
    if exchange.info.verb == "get":
        announce(exchange, cached=False)
        info = exchange.info
        obj = await writes.registry.storage.get(exchange.resource, info.namespace, info.name)
        if obj is None:
            raise StatusError.not_found(exchange.resource, info.name)
        return _answer(exchange, scale_of(obj, custom))
    rendering.form_of(exchange)
    kind = ""
    if exchange.info.verb == "patch":
        kind = media_type(header(exchange.request, "content-type"))
        options.check_patch(exchange, applies=kind == applying.MEDIA_TYPE)
    body = documents.content(exchange)
    if kind == applying.MEDIA_TYPE:
        applying.check_typed(exchange, body, SCALE_VERSION, SCALE_KIND, _schema())

    async def change(old: Document) -> Document:
        wanted, managers = body, None
        if kind == applying.MEDIA_TYPE:
            wanted, managers = _applied(exchange, old, body, field)
        elif kind:
            wanted = patches.apply(kind, scale_of(old, custom), body, SCALE_VERSION, SCALE_KIND)
        write = Write(writes.admission, exchange, UPDATE, documents.decode(exchange, wanted, SCALE_VERSION, SCALE_KIND),
                      scale_of(old, custom))
        await writing.mutate(write)
        exchange.stage = "validation"
        _check(exchange, write.obj, old)
        replicas = (write.obj.get("spec") or {}).get("replicas", 0)
        new = exchange.strategy.prepare_for_update(put(old, *field, value=replicas), old)
        causes = exchange.strategy.check_update(new, old)
        if causes:
            raise StatusError.invalid(exchange.resource, exchange.info.name, causes)
        write.new = scale_of(new, custom)
        await writing.validate(write)
        if managers is not None:
            return put(new, "metadata", "managedFields", value=managers)
        is_owned = of_scale(meta(old).get("managedFields") or (), field)  # a Scale without managers gets none
        return writing.managed(exchange, new, old, new) if is_owned else new

    return _answer(exchange, scale_of(await revising.revise(writes.registry, exchange, change), custom))


def _schema() -> Schema | None:
    return schema_for(SCALE_VERSION, SCALE_KIND)


def _applied(
    exchange: Exchange, old: Document, body: Document, path: Sequence[str]
) -> tuple[Document, Sequence[Document]]:
    """The Scale after a server-side apply, and the new managers of the object. Raises StatusError 409."""
    entries = applying.managers_of(exchange, old)
    now, owns = exchange.process.timestamp(), "replicas" in (body.get("spec") or {})
    mine = managed_fields.entry(
        exchange.query("fieldManager"), managed_fields.APPLY, SCALE_VERSION, now, REPLICAS if owns else {}, SUBRESOURCE
    )
    before = scale_of(old, exchange.resource.custom)
    wanted = {key: value for key, value in body.items() if key != "status"}
    merged, managers = applying.merge(exchange, before, of_scale(entries, path), wanted, mine, _schema())
    return merged, of_object(entries, managers, path, exchange.resource.api_version)


def _check(exchange: Exchange, wanted: Document, old: Document) -> None:
    """StatusError 400, 409 (another version or uid), 422."""
    if name_of(wanted):
        documents.check_name(exchange, wanted)
    revising.check_version(exchange, old, meta(wanted).get("resourceVersion", ""))
    if uid_of(wanted) not in ("", uid_of(old)):
        why = f"Precondition failed: UID in precondition: {uid_of(wanted)}, UID in object meta: {uid_of(old)}"
        raise StatusError.conflict(exchange.resource, exchange.info.name, why)
    replicas = (wanted.get("spec") or {}).get("replicas", 0)
    if replicas < 0:
        cause = StatusCause(
            "FieldValueInvalid", f"Invalid value: {replicas}: must be greater than or equal to 0", "spec.replicas"
        )
        raise StatusError.invalid_kind("autoscaling", SCALE_KIND, exchange.info.name, [cause])


def _answer(exchange: Exchange, scale: Document) -> ApiResponse:
    """The Scale, or its row for ``kubectl get --subresource=scale``."""
    if rendering.form_of(exchange) != "table":
        return ApiResponse(200, scale)
    version = {"resourceVersion": meta(scale).get("resourceVersion", "")}
    include = rendering.include_object(exchange)
    now_s = rendering.now_s(exchange)
    return ApiResponse(200, tables.table(_SCALES, [scale], now_s=now_s, metadata=version, include_object=include))


def _cells(scale: Mapping[str, Any], now_s: int) -> Cells:
    return [name_of(scale), scale["spec"]["replicas"], scale["status"]["replicas"], age(scale, now_s)]


_SCALES = Resource(
    "autoscaling", "v1", "scales", "scale", SCALE_KIND, namespaced=True, cells=_cells,
    columns=(
        NAME, Column("Desired", "How many replicas are wanted.", "integer"),
        Column("Available", "How many replicas there are.", "integer"), AGE,
    ),
)
