"""What the published schemas do not say about Kubernetes' Go types: protobuf numbers, and which fields are left out if
they are empty (``omitempty``). Both come from ``protobuf_fields.txt``.
"""

from __future__ import annotations

from functools import cache
from pathlib import Path
from typing import NamedTuple

from orrery.machinery.definitions import Schema, definitions, reference_of, resolve

_TABLE = Path(__file__).parent / "protobuf_fields.txt"
_PREFIX = "io.k8s."
_SCALARS = ("boolean", "integer", "number", "string")
# Fields that may be absent, but are refused if they are empty.
_CHECKED_WHEN_EMPTY = {
    "api.autoscaling.v2.HPAScalingRules": ("policies",),
    "api.core.v1.EphemeralContainer": ("ports", "resizePolicy", "restartPolicyRules"),
}


class GoField(NamedTuple):
    """``inlined`` is the message whose fields stand beside the others. ``kept``: written even if it is empty."""

    name: str
    inlined: str
    kept: bool


@cache
def messages() -> dict[str, dict[int, GoField]]:
    """Every message by its name (``api.core.v1.Pod``): its fields by their numbers."""
    found: dict[str, dict[int, GoField]] = {}
    for line in _TABLE.read_text("utf-8").splitlines():
        if line.startswith("#"):
            continue
        message, *fields = line.split()
        numbers: dict[int, GoField] = {}
        for field in fields:
            name, _, rest = field.partition("=")
            number, _, inlined = rest.partition(">")
            numbers[int(number.rstrip("?"))] = GoField(name, inlined, number.endswith("?"))
        found[message] = numbers
    return found


def message_of(definition: str) -> str:
    """The message of a schema's definition (``io.k8s.api.core.v1.Pod``)."""
    return definition.removeprefix(_PREFIX)


@cache
def required_fields(message: str) -> tuple[str, ...]:
    """The fields that the message's schema requires; they are always written."""
    return tuple(definitions().get(_PREFIX + message, {}).get("required", ()))


def fields_of(message: str) -> dict[str, GoField]:
    """All fields of a message by their names, those of inlined messages too."""
    found: dict[str, GoField] = {}
    for field in messages().get(message, {}).values():
        if field.inlined:
            found |= fields_of(field.inlined)
        else:
            found[field.name] = field
    return found


@cache
def omitted_when_empty(definition: str) -> dict[str, None]:
    """The fields that Kubernetes drops when it stores an object in which they are ``""``, 0, false, [] or {}."""
    message = message_of(definition)
    known, required = fields_of(message), (*required_fields(message), *_CHECKED_WHEN_EMPTY.get(message, ()))
    return {
        name: None
        for name, schema in definitions()[definition].get("properties", {}).items()
        if name in known and not known[name].kept and name not in required and _can_be_empty(schema)
    }


def _can_be_empty(schema: Schema) -> bool:
    """Whether the field is a plain value, a list or a map: a struct is never empty to Go."""
    resolved = resolve(schema)
    kind = resolved.get("type")
    if kind in _SCALARS:
        return reference_of(schema) is None
    return kind == "array" or (kind == "object" and "additionalProperties" in resolved and "properties" not in resolved)
