"""The JSON paths of printer columns, scale and selectable fields: ``.spec.replicas``."""

from __future__ import annotations

from functools import lru_cache
from typing import Any

from orrery.machinery.expressions.jsonpath import PathError, Template


@lru_cache(maxsize=512)
def parsed(path: str) -> Template:
    """The parsed path. Raises ValueError if it is none."""
    return Template(f"{{{path}}}")


def first(obj: Any, path: str) -> Any:
    """The first value at the path; None if there is none."""
    try:
        found = parsed(path).results(obj)
    except PathError:  # an index beyond the end
        return None
    return found[0][0] if found and found[0] else None


def fields(path: str) -> tuple[str, ...]:
    """The names in a path that has only names."""
    return tuple(path.strip(".").split("."))
