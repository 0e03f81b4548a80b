"""The values of CEL expressions that JSON has no form for, and the errors of an evaluation.

Texts, numbers, booleans, null, lists and maps are those of JSON documents.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from orrery.machinery.time import format_time

_SECOND_NS = 1_000_000_000
_FIRST_SECOND, _LAST_SECOND = -62_135_596_800, 253_402_300_799


class CelError(Exception):
    """An expression that cannot be compiled or evaluated, in the words of Kubernetes' CEL library."""


class TooExpensive(CelError):
    """The evaluation took too many steps. No operator can make up for this error."""


class Uint(int):
    """An unsigned number."""


@dataclass(frozen=True, order=True, slots=True)
class Duration:
    """A length of time in nanoseconds."""

    ns: int

    def __str__(self) -> str:
        seconds, rest_ns = divmod(abs(self.ns), _SECOND_NS)
        return f"{'-' if self.ns < 0 else ''}{seconds}{_fraction(rest_ns)}s"


@dataclass(frozen=True, order=True, slots=True)
class Timestamp:
    """An instant, in nanoseconds since 1970."""

    ns: int

    def __str__(self) -> str:
        return f"{format_time(self.ns).removesuffix('Z')}{_fraction(self.ns % _SECOND_NS)}Z"


def _fraction(ns: int) -> str:
    return f".{ns:09d}".rstrip("0") if ns else ""


@dataclass(frozen=True, slots=True)
class Type:
    """A type as a value: ``type(1) == int``."""

    name: str

    def __str__(self) -> str:
        return self.name


@dataclass(frozen=True, slots=True)
class Optional:
    """A value that may be absent: ``object.?spec.?replicas``."""

    present: bool
    value: Any = None


ABSENT = Optional(False)

TYPES = {
    "bool": bool, "int": int, "uint": Uint, "double": float, "string": str, "bytes": bytes, "list": list, "map": dict,
    "null_type": type(None), "google.protobuf.Timestamp": Timestamp, "google.protobuf.Duration": Duration,
    "type": Type, "optional_type": Optional,
}
_NAMES = {kind: name for name, kind in TYPES.items()}


def type_name(value: Any) -> str:
    """The name of a value's type."""
    return _NAMES.get(type(value)) or str(getattr(value, "cel_type", type(value).__name__))


def is_number(value: Any) -> bool:
    """Whether this is an int, a uint or a double."""
    return isinstance(value, (int, float)) and not isinstance(value, bool)


def whole(value: int, *, unsigned: bool = False) -> int:
    """The number as an int or a uint. Raises CelError if it needs more than 64 bits."""
    if unsigned:
        if not 0 <= value < 1 << 64:
            raise CelError("unsigned integer overflow")
        return Uint(value)
    if not -(1 << 63) <= value < 1 << 63:
        raise CelError("integer overflow")
    return int(value)


def duration(ns: int) -> Duration:
    """Raises CelError for more than 292 years."""
    return Duration(whole(ns))


def timestamp(ns: int) -> Timestamp:
    """Raises CelError outside the years 1 to 9999."""
    if not _FIRST_SECOND <= ns // _SECOND_NS <= _LAST_SECOND:
        raise CelError("timestamp overflow")
    return Timestamp(ns)


def is_key(value: Any) -> bool:
    """Whether a map can have this value as a key."""
    return isinstance(value, (str, int))


def key_order(key: Any) -> tuple[bool, Any]:
    """Sorts the keys of a map, which may have different types."""
    return isinstance(key, str), key


def equal(left: Any, right: Any) -> bool:
    """CEL's ``==``: numbers of different types may be equal, a boolean and a number never."""
    if isinstance(left, bool) or isinstance(right, bool):
        return left is right
    if is_number(left) and is_number(right):
        return bool(left == right)
    if type(left) is not type(right):
        return False
    if isinstance(left, Optional):
        return bool(left.present == right.present and equal(left.value, right.value))
    if isinstance(left, list):
        return len(left) == len(right) and all(map(equal, left, right, strict=False))
    if isinstance(left, Mapping):
        return left.keys() == right.keys() and all(equal(value, right[key]) for key, value in left.items())
    return bool(left == right)
