"""Webhooks and policies see a write in the version that their rules name, which need not be that of the request."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import orjson

from orrery.apiserver.admission.plugin import Write
from orrery.apiserver.extensions import conversion
from orrery.machinery.objects import Document
from orrery.machinery.patch import PatchError
from orrery.machinery.resource import Resource
from orrery.machinery.wire import StatusError
from orrery.machinery.writing import schema
from orrery.machinery.writing.defaults import apply_defaults

_TYPE = ("apiVersion", "kind")


async def seen_as(write: Write, version: Resource) -> Write:
    """A copy of the write in a version of its kind. Raises StatusError 500 if a conversion webhook fails."""
    new = await _converted(write, write.new, version)
    return replace(write, new=new, old=await _converted(write, write.old, version), version=version)


async def take_changes(write: Write, seen: Write, changed: Document) -> None:
    """Continues the write with what a webhook or policy has made of its copy. Raises PatchError if that is no document
    of its kind; StatusError 500."""
    if changed != seen.new:
        changed = _decoded(seen, changed)
        own = changed.get("kind") == seen.resource.kind  # not the Scale or Binding of a subresource
        seen.new = apply_defaults(seen.resource, changed) if own else changed
        write.new = await _converted(seen, seen.new, write.resource)
        write.changed = True


def _decoded(seen: Write, changed: Any) -> Document:
    """The document without unknown fields. Raises PatchError."""
    before, custom = seen.obj, seen.resource.custom
    if not isinstance(changed, dict) or any(changed.get(field) != before.get(field) for field in _TYPE):
        raise PatchError("the apiVersion and the kind of an object cannot be changed")
    plain: Document = {"metadata": {}} if "metadata" in before else {}
    plain |= {key: value for key, value in as_plain(changed).items() if value is not None}
    try:
        if custom is not None and before["kind"] == custom.kind:
            return custom.decode(plain, schema.IGNORE).document
        return schema.decode(plain, before["apiVersion"], before["kind"], field_validation=schema.IGNORE).document
    except StatusError as error:
        raise PatchError(error.message) from None


def as_plain(value: Any) -> Any:
    """The result of a CEL expression as JSON has it. Raises PatchError for other types."""
    try:
        return orjson.loads(orjson.dumps(value))
    except orjson.JSONEncodeError as error:
        raise PatchError(str(error)) from None


async def _converted(write: Write, obj: Document | None, version: Resource) -> Document | None:
    if obj is None or version.api_version == write.resource.api_version or obj.get("kind") != version.kind:
        return obj
    if version.custom is None:
        return version.served(write.resource.stored(obj))
    if version.custom.webhook is not None:
        (obj,) = await conversion.convert(write.tools.caller, version.custom, [obj], version.api_version)
    return {**obj, "apiVersion": version.api_version}
