"""The functions of CEL: the standard ones here, the others in ``texts``, ``lists`` and ``kubernetes``.

A method is chosen by the type of the value that it is called on.
"""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime, timedelta, timezone
from typing import TYPE_CHECKING, Any

from orrery.machinery.cel import kubernetes, lists, texts
from orrery.machinery.cel.costs import AUTHORIZATION_CHECK
from orrery.machinery.cel.values import (
    ABSENT,
    CelError,
    Duration,
    Optional,
    Timestamp,
    Type,
    duration,
    timestamp,
    type_name,
    whole,
)
from orrery.machinery.digits import is_decimal
from orrery.machinery.expressions import regex
from orrery.machinery.expressions.cron import time_zone
from orrery.machinery.portable import utc_time
from orrery.machinery.time import parse_go_duration, parse_time

if TYPE_CHECKING:
    from orrery.machinery.cel.scope import Scope

Function = Callable[..., Any]

_SECOND_NS = 1_000_000_000
_COSTLY = 10  # characters or items that cost one step
_COMPARING_ALL_PAIRS = ("sets.", "distinct")


def call_function(scope: Scope, name: str, arguments: Sequence[Any]) -> Any:
    """A function's result. Raises CelError."""
    function = FUNCTIONS.get(name)
    if function is None:
        if name in METHODS and arguments:
            return call_method(scope, name, arguments[0], arguments[1:])
        raise CelError(f"undeclared reference to '{name}' (in container '')")
    return _called(scope, name, function, arguments)


def call_method(scope: Scope, name: str, target: Any, arguments: Sequence[Any]) -> Any:
    """The result of a method. Raises CelError."""
    own = getattr(type(target), "cel_methods", None)
    if own is not None and name in own:
        return _called(scope, name, own[name], (target, *arguments))
    overloads = METHODS.get(name)
    if overloads is None and own is None:
        raise CelError(f"undeclared reference to '{name}' (in container '')")
    function = (overloads or {}).get(type(target))
    if function is None:
        raise CelError("no such overload")
    return _called(scope, name, function, (target, *arguments))


def _called(scope: Scope, name: str, function: Function, arguments: Sequence[Any]) -> Any:
    sizes = [len(one) for one in arguments if isinstance(one, (str, list, dict, bytes))]
    scope.spend(AUTHORIZATION_CHECK if name == "check" else 1 + sum(sizes) // _COSTLY)
    if sizes and name.startswith(_COMPARING_ALL_PAIRS):
        scope.spend(sizes[0] * sizes[-1])
    try:
        result = function(*arguments)
        if name == "lists.range":
            scope.spend(len(result))
        return result
    except (TypeError, AttributeError):  # the wrong number or types of arguments
        raise CelError("no such overload") from None
    except regex.InvalidPattern as error:
        raise CelError(str(error)) from None
    except (ValueError, OverflowError):  # functions raise CelError where their message matters
        raise CelError("invalid argument") from None


def constant_problem(name: str, text: str) -> str:
    """What is wrong with a literal text as the last argument of a function, as far as it is checked in advance."""
    readers: dict[str, Function] = {"duration": _duration, "timestamp": _timestamp, "matches": regex.compiled}
    try:
        if name in readers:
            readers[name](text)
    except regex.UnsupportedPattern as error:
        return str(error)
    except (ValueError, CelError, regex.InvalidPattern):
        return f"invalid {name} argument"
    return ""


def is_namespace(name: str) -> bool:
    """Whether functions begin with this name and a dot: ``sets``."""
    return name in _NAMESPACES


# Conversions

_INTEGER = re.compile(r"[+-]?[0-9]+")


def _conversion(name: str, convert: Function) -> Function:
    """``int('a')`` is an error that names both types."""

    def function(value: Any) -> Any:
        try:
            return convert(value)
        except ValueError:
            raise CelError(f"type conversion error from '{type_name(value)}' to '{name}'") from None

    return function


def _to_int(value: Any, *, unsigned: bool = False) -> int:
    if isinstance(value, Timestamp):
        return value.ns // _SECOND_NS
    if isinstance(value, Duration):
        return value.ns
    if isinstance(value, bool) or not isinstance(value, (int, float, str)):
        raise TypeError
    if isinstance(value, str) and not _INTEGER.fullmatch(value):
        raise ValueError
    if isinstance(value, float) and not (math.isfinite(value) and value > -(2.0**63)):
        raise CelError("integer overflow")
    return whole(int(value), unsigned=unsigned)


def _to_uint(value: Any) -> int:
    return _to_int(value, unsigned=True)


def _to_double(value: Any) -> float:
    if isinstance(value, bool):
        raise TypeError
    if isinstance(value, str) and (value != value.strip() or "_" in value):
        raise ValueError  # Python would accept it
    return float(value)


def _to_string(value: Any) -> str:
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, bytes):
        return value.decode()
    if isinstance(value, float):
        return texts.double(value)
    if isinstance(value, (list, Mapping)) or value is None:
        raise TypeError
    return str(value)


def _to_bool(value: Any) -> bool:
    if isinstance(value, bool):
        return value
    if value in ("true", "True", "TRUE", "t", "T", "1"):
        return True
    if value in ("false", "False", "FALSE", "f", "F", "0"):
        return False
    raise ValueError if isinstance(value, str) else TypeError


def _size(value: Any) -> int:
    if not isinstance(value, (str, bytes, list, Mapping)):
        raise TypeError
    return len(value)


def _timestamp(value: Any) -> Timestamp:
    if isinstance(value, Timestamp):
        return value
    return timestamp(value * _SECOND_NS if isinstance(value, int) else parse_time(value))


def _duration(value: Any) -> Duration:
    if isinstance(value, Duration):
        return value
    return duration(value if isinstance(value, int) else parse_go_duration(value))


def _bytes(value: Any) -> bytes:
    return value if isinstance(value, bytes) else value.encode()


# Parts of timestamps and durations


def _moment(value: Timestamp, zone: str = "UTC") -> datetime:
    moment = utc_time(0) + timedelta(microseconds=value.ns // 1000)
    if zone in ("UTC", ""):
        return moment
    sign = -1 if zone.startswith("-") else 1
    hours, colon, minutes = zone.lstrip("+-").partition(":")
    if colon and is_decimal(hours) and is_decimal(minutes):
        return moment.astimezone(timezone(sign * timedelta(hours=int(hours), minutes=int(minutes))))
    try:
        rules = time_zone(zone)
    except ValueError as error:
        raise CelError(str(error)) from None
    return moment.astimezone(rules)


def _part(read: Callable[[datetime], int]) -> Function:
    return lambda value, zone="UTC": read(_moment(value, zone))


def _of_duration(unit_ns: int) -> Function:
    """A duration in whole units."""

    def function(value: Duration) -> int:
        return abs(value.ns) // unit_ns * (1 if value.ns >= 0 else -1)

    return function


# Optional values


def _none_if_empty(value: Any) -> Optional:
    return ABSENT if value in (None, "", b"", 0, False, [], {}, Duration(0)) else Optional(True, value)


def _present(optionals: list[Optional]) -> list[Any]:
    return [one.value for one in optionals if one.present]


def _value(optional: Optional) -> Any:
    if not optional.present:
        raise CelError("optional.none() dereference")
    return optional.value


FUNCTIONS: dict[str, Function] = {
    "int": _conversion("int", _to_int), "uint": _conversion("uint", _to_uint),
    "double": _conversion("double", _to_double), "string": _conversion("string", _to_string),
    "bool": _conversion("bool", _to_bool), "bytes": _bytes, "dyn": lambda value: value,
    "timestamp": _conversion("google.protobuf.Timestamp", _timestamp),
    "duration": _conversion("google.protobuf.Duration", _duration),
    "type": lambda value: Type(type_name(value)),
    "optional.of": lambda value: Optional(True, value), "optional.none": lambda: ABSENT,
    "optional.ofNonZeroValue": _none_if_empty, "optional.unwrap": _present,
    "jsonpatch.escapeKey": lambda text: text.replace("~", "~0").replace("/", "~1"),
    **texts.FUNCTIONS, **lists.FUNCTIONS, **kubernetes.FUNCTIONS,
}

_NAMESPACES = {name.partition(".")[0]: None for name in FUNCTIONS if "." in name}

METHODS: dict[str, dict[type, Function]] = {
    "size": dict.fromkeys((str, bytes, list, dict), _size),
    "matches": {str: lambda text, pattern: regex.found(pattern, text)},
    "getFullYear": {Timestamp: _part(lambda moment: moment.year)},
    "getMonth": {Timestamp: _part(lambda moment: moment.month - 1)},
    "getDate": {Timestamp: _part(lambda moment: moment.day)},
    "getDayOfMonth": {Timestamp: _part(lambda moment: moment.day - 1)},
    "getDayOfWeek": {Timestamp: _part(lambda moment: moment.isoweekday() % 7)},
    "getDayOfYear": {Timestamp: _part(lambda moment: moment.timetuple().tm_yday - 1)},
    "getHours": {Timestamp: _part(lambda moment: moment.hour), Duration: _of_duration(3600 * _SECOND_NS)},
    "getMinutes": {Timestamp: _part(lambda moment: moment.minute), Duration: _of_duration(60 * _SECOND_NS)},
    "getSeconds": {Timestamp: _part(lambda moment: moment.second), Duration: _of_duration(_SECOND_NS)},
    "getMilliseconds": {Timestamp: _part(lambda moment: moment.microsecond // 1000), Duration: _of_duration(1_000_000)},
    "hasValue": {Optional: lambda optional: optional.present},
    "value": {Optional: _value},
    "orValue": {Optional: lambda optional, other: optional.value if optional.present else other},
    "or": {Optional: lambda optional, other: optional if optional.present else other},
    "unwrapOpt": {list: _present},
    "first": {list: lambda items: Optional(True, items[0]) if items else ABSENT},
    "last": {list: lambda items: Optional(True, items[-1]) if items else ABSENT},
    **texts.METHODS,
}
for _name, _overloads in lists.METHODS.items():
    METHODS[_name] = {**METHODS.get(_name, {}), **_overloads}
