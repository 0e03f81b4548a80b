"""Comparisons and arithmetic."""

from __future__ import annotations

import operator
from collections.abc import Callable, Mapping
from typing import Any

from orrery.machinery.cel.values import (
    CelError,
    Duration,
    Timestamp,
    Uint,
    duration,
    equal,
    is_key,
    is_number,
    timestamp,
    whole,
)

_ORDERED = (bool, str, bytes, Duration, Timestamp)


def _less(compare: Callable[[Any, Any], bool]) -> Callable[[Any, Any], bool]:
    def code(left: Any, right: Any) -> bool:
        if is_number(left) and is_number(right):
            if isinstance(left, float) or isinstance(right, float):
                return compare(float(left), float(right))
            return compare(left, right)
        if type(left) is type(right) and isinstance(left, _ORDERED):
            return compare(left, right)
        raise CelError("no such overload")

    return code


def _contains(item: Any, container: Any) -> bool:
    if isinstance(container, list):
        return any(equal(item, one) for one in container)
    if isinstance(container, Mapping):
        return (is_key(item) or is_number(item)) and item in container
    raise CelError("no such overload")


RELATIONS: dict[str, Callable[[Any, Any], bool]] = {
    "relation_lt": _less(operator.lt), "relation_le": _less(operator.le), "relation_gt": _less(operator.gt),
    "relation_ge": _less(operator.ge), "relation_eq": equal, "relation_ne": lambda a, b: not equal(a, b),
    "relation_in": _contains,
}


def calculate(name: str, a: Any, b: Any) -> Any:
    """``add``, ``sub``, ``mul``, ``div`` or ``mod`` of two values."""
    if is_number(a) and is_number(b):
        return _number(name, a, b)
    if name == "add" and type(a) is type(b) and isinstance(a, (str, list, bytes)):
        return a + b
    if name in ("add", "sub") and isinstance(a, (Duration, Timestamp)) and isinstance(b, (Duration, Timestamp)):
        result_ns = _OPERATORS[name](a.ns, b.ns)
        match name, a, b:
            case (_, Timestamp(), Duration()) | ("add", Duration(), Timestamp()):
                return timestamp(result_ns)
            case (_, Duration(), Duration()) | ("sub", Timestamp(), Timestamp()):
                return duration(result_ns)
    raise CelError("no such overload")


def negative(value: Any) -> Any:
    """``-value``."""
    if not is_number(value) or isinstance(value, Uint):
        raise CelError("no such overload")
    return -value if isinstance(value, float) else whole(-value)


def _number(name: str, a: Any, b: Any) -> Any:
    if name in ("div", "mod") and b == 0 and not isinstance(a, float):
        raise CelError("division by zero" if name == "div" else "modulus by zero")
    if isinstance(a, float) or isinstance(b, float):
        if name == "mod":
            raise CelError("no such overload")
        if name == "div" and b == 0:
            return float("nan") if a == 0 else float("inf") if a > 0 else float("-inf")
        return float(_OPERATORS[name](float(a), float(b)) if name != "div" else a / b)
    if name in ("div", "mod"):  # Go rounds towards zero
        quotient = abs(a) // abs(b) * (1 if (a < 0) == (b < 0) else -1)
        result = quotient if name == "div" else a - b * quotient
    else:
        result = _OPERATORS[name](int(a), int(b))
    return whole(result, unsigned=isinstance(a, Uint) and isinstance(b, Uint))


_OPERATORS: dict[str, Callable[[Any, Any], Any]] = {"add": operator.add, "sub": operator.sub, "mul": operator.mul}
