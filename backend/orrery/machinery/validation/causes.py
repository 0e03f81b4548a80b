"""Validation errors in Kubernetes' words: each function makes one ``StatusCause``."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Any

from orrery.machinery.encoding.go_json import ordered_json
from orrery.machinery.objects import dig
from orrery.machinery.wire import StatusCause

IMMUTABLE = "field is immutable"
_CONTROLS = {code: f"\\x{code:02x}" for code in (*range(32), 127)} | {13: "\\r"}


def _shown(value: Any) -> str:
    if isinstance(value, str):
        escaped = value.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n").replace("\t", "\\t")
        return f'"{escaped.translate(_CONTROLS)}"'
    return ordered_json(value)


def required(field: str, detail: str = "") -> StatusCause:
    """A value must be given."""
    return StatusCause("FieldValueRequired", f"Required value: {detail}" if detail else "Required value", field)


def invalid(field: str, value: Any, detail: str) -> StatusCause:
    """The value is malformed or out of range."""
    return StatusCause("FieldValueInvalid", f"Invalid value: {_shown(value)}: {detail}", field)


def bare_invalid(field: str, detail: str) -> StatusCause:
    """Like `invalid`, but the message does not quote the value."""
    return StatusCause("FieldValueInvalid", f"Invalid value: {detail}", field)


def by_rule(field: str, value: str, rule: Callable[[str], Sequence[str]]) -> list[StatusCause]:
    """One error for each thing that a rule (of ``names``) finds wrong with a value."""
    return [invalid(field, value, problem) for problem in rule(value)]


def named(field: str, value: str, rule: Callable[[str], Sequence[str]]) -> list[StatusCause]:
    """Like `by_rule`, but an empty value is reported as required."""
    return by_rule(field, value, rule) if value else [required(field)]


def same_spec(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[StatusCause]:
    """The update check of a kind whose spec never changes."""
    return unchanged(new, old, "spec")


def unchanged(new: Mapping[str, Any], old: Mapping[str, Any], *fields: str) -> list[StatusCause]:
    """One error for each field (``spec.controller``) that differs from the old version although it is immutable."""
    causes: list[StatusCause] = []
    for field in fields:
        values = dig(new, *field.split(".")), dig(old, *field.split("."))
        if values[0] != values[1]:
            causes.append(invalid(field, values[0], IMMUTABLE))
    return causes


def not_supported(field: str, value: Any, supported: Sequence[str]) -> StatusCause:
    """The value is not one of the allowed ones."""
    listed = ", ".join(_shown(item) for item in supported)
    return StatusCause(
        "FieldValueNotSupported", f"Unsupported value: {_shown(value)}: supported values: {listed}", field
    )


def one_of(field: str, value: Any, supported: Sequence[str]) -> list[StatusCause]:
    """An optional field with a few values; an empty text is not one of them."""
    return [] if value is None or value in supported else [not_supported(field, value, supported)]


def duplicate(field: str, value: Any) -> StatusCause:
    """The value must be unique and is not."""
    return StatusCause("FieldValueDuplicate", f"Duplicate value: {_shown(value)}", field)


def not_found(field: str, value: Any) -> StatusCause:
    """The value refers to something that does not exist."""
    return StatusCause("FieldValueNotFound", f"Not found: {_shown(value)}", field)


def forbidden(field: str, detail: str) -> StatusCause:
    """The field may not be set, or not be changed."""
    return StatusCause("FieldValueForbidden", f"Forbidden: {detail}", field)


def internal_error(field: str, detail: str) -> StatusCause:
    """A check could not be made."""
    return StatusCause("InternalError", f"Internal error: {detail}", field)


def too_long(field: str, limit_bytes: int) -> StatusCause:
    """The value is too long."""
    return StatusCause("FieldValueTooLong", f"Too long: may not be more than {limit_bytes} bytes", field)


def too_many(field: str, count: int, limit: int) -> StatusCause:
    """There are too many items."""
    return StatusCause("FieldValueTooMany", f"Too many: {count}: must have at most {limit} items", field)
