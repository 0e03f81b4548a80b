"""Annotations that hold JSON: the forms that tolerations and taints had before they became fields."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import orjson

from orrery.machinery.definitions import Schema, reference_to
from orrery.machinery.encoding.go_json_errors import problem_of
from orrery.machinery.validation.causes import invalid
from orrery.machinery.wire import StatusCause
from orrery.machinery.writing.schema import Walk, WrongType

TOLERATIONS, TAINTS = "scheduler.alpha.kubernetes.io/tolerations", "scheduler.alpha.kubernetes.io/taints"


def list_of(kind: str) -> Schema:
    """The schema of a list of a core type (``Taint``)."""
    return {"type": "array", "items": reference_to(f"io.k8s.api.core.v1.{kind}")}


def checked(
    annotations: Mapping[str, str], key: str, schema: Schema, rule: Callable[[Any, str], list[StatusCause]], path: str,
    unreadable_at: str = "",
) -> list[StatusCause]:
    """The errors that ``rule`` finds in the annotation's value, or why that cannot be read."""
    text, where = annotations.get(key), unreadable_at or path
    if not text:
        return []
    if problem := problem_of(text):
        return [invalid(where, key, problem)]
    try:
        value = orjson.loads(text)
        return [] if value is None else rule(Walk().value(value, schema, "", "", ""), f"{path}.{key}")
    except (orjson.JSONDecodeError, WrongType) as error:
        return [invalid(where, key, str(error))]
