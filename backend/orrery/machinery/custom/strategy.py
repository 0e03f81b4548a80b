"""How custom resources are created and updated."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from orrery.machinery.custom.ratcheting import is_kept
from orrery.machinery.objects import Document, drop, meta
from orrery.machinery.validation import metadata, validate_metadata
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.strategy import ALL_METADATA, Strategy


class CustomStrategy(Strategy):
    """The generation rises with every change outside of metadata and, if it is a subresource, the status."""

    unconditional_update = False
    kept_by_status = ALL_METADATA

    def prepare_for_create(self, obj: Document) -> Document:
        obj = drop(obj, "status") if self.has_status else obj
        return {**obj, "metadata": {**obj["metadata"], "generation": 1}}

    def prepare_for_update(self, new: Document, old: Document) -> Document:
        if self.has_status:
            new = _with_status(new, old)
        generation = int(meta(old).get("generation") or 1)
        if self._content(new) != self._content(old):
            generation += 1
        return {**new, "metadata": {**new["metadata"], "generation": generation}}

    def _content(self, obj: Document) -> dict[str, Any]:
        skipped = ("metadata", "apiVersion", "kind", *(("status",) if self.has_status else ()))
        return {key: value for key, value in obj.items() if key not in skipped}

    def prepare_for_status(self, new: Document, old: Document) -> Document:
        """Nothing else changes, not even annotations or finalizers."""
        return _with_status({**old, "apiVersion": new["apiVersion"]}, new)

    def check_update(self, new: Document, old: Document) -> list[StatusCause]:
        causes = metadata.on_update(new, old) + validate_metadata(self.resource, new)
        return causes + self._changed(new, old)

    def check_status(self, new: Document, old: Document) -> list[StatusCause]:
        return super().check_status(new, old) + self._changed(new, old)

    def _changed(self, new: Document, old: Document) -> list[StatusCause]:
        """The errors of the new version, except for values that are as they were: a schema may have become stricter
        since."""
        custom = self.resource.custom
        assert custom is not None
        causes = custom.check(new, old)
        known = custom.check(old, old) if causes else []
        return [
            cause for cause in causes if cause not in known or not is_kept(new, old, custom.schema, cause.field)
        ]


def _with_status(obj: Mapping[str, Any], source: Mapping[str, Any]) -> Document:
    result = drop(obj, "status")
    if source.get("status") is not None:
        result["status"] = source["status"]
    return result
