"""A quantity that a new version only spells differently (``12.345M`` for ``12345k``) is no change."""

from __future__ import annotations

from typing import Any

from orrery.machinery import quantity
from orrery.machinery.definitions import QUANTITY, Schema, reference_of, resolve


def as_before(new: Any, old: Any, schema: Schema | None) -> Any:
    """The new value with the old spelling of such quantities; the same object if it has none."""
    if schema is None or type(new) is not type(old) or new is old or new == old:
        return new
    if reference_of(schema) == QUANTITY:
        return old if quantity.canonical(new) == quantity.canonical(old) else new
    resolved = resolve(schema)
    if isinstance(new, list):
        items = [as_before(one, other, resolved.get("items")) for one, other in zip(new, old, strict=False)]
        items += new[len(items) :]
        return new if items == new else items
    if not isinstance(new, dict):
        return new
    known, others = resolved.get("properties", {}), resolved.get("additionalProperties")
    others = others if isinstance(others, dict) else None
    fields = {key: as_before(part, old.get(key), known.get(key, others)) for key, part in new.items()}
    return new if fields == new else fields
