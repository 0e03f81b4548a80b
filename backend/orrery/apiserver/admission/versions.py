"""Webhooks and policies see a write in the version that their rules name, which need not be that of the request."""

from __future__ import annotations

from dataclasses import replace

from orrery.apiserver import conversion
from orrery.apiserver.admission.plugin import Write
from orrery.machinery.defaults import apply_defaults
from orrery.machinery.objects import Document
from orrery.machinery.resource import Resource


async def seen_as(write: Write, version: Resource) -> Write:
    """A copy of the write in a version of its kind. StatusError 500 if a conversion webhook fails."""
    new = await _converted(write, write.new, version)
    return replace(write, new=new, old=await _converted(write, write.old, version), version=version)


async def take_changes(write: Write, seen: Write, changed: Document) -> None:
    """Continues the write with what a webhook or policy has made of its copy. StatusError 500."""
    if changed != seen.new:
        own = changed.get("kind") == seen.resource.kind  # not the Scale or Binding of a subresource
        seen.new = apply_defaults(seen.resource, changed) if own else changed
        write.new = await _converted(seen, seen.new, write.resource)
        write.changed = True


async def _converted(write: Write, obj: Document | None, version: Resource) -> Document | None:
    if obj is None or version.api_version == write.resource.api_version or obj.get("kind") != version.kind:
        return obj
    if version.custom is None:
        return version.served(write.resource.stored(obj))
    if version.custom.webhook is not None:
        (obj,) = await conversion.convert(write.exchange.server, version.custom, [obj], version.api_version)
    return {**obj, "apiVersion": version.api_version}
