"""``namespaces/NAME/finalize``: how the namespace controller removes its finalizer."""

from __future__ import annotations

from orrery.apiserver.exchange import Exchange
from orrery.apiserver.storage.registry import ObjectRegistry
from orrery.apiserver.verbs import documents, revising
from orrery.machinery.objects import Document, put
from orrery.machinery.resources import NAMESPACES
from orrery.machinery.wire import ApiResponse


async def finalize(registry: ObjectRegistry, exchange: Exchange) -> ApiResponse:
    """Replaces ``spec.finalizers``. Without any, the namespace is deleted."""
    document = documents.decode_resource(exchange, documents.content(exchange), NAMESPACES)
    documents.check_name(exchange, document)
    wanted = list((document.get("spec") or {}).get("finalizers") or ())
    version = document["metadata"].get("resourceVersion", "")

    async def change(old: Document) -> Document:
        revising.check_version(exchange, old, version)
        return put(old, "spec", "finalizers", value=wanted) if wanted else put(old, "spec", value={})

    return ApiResponse(200, await revising.revise(registry, exchange, change))
