"""Functions of texts: CEL's extended strings library, and Kubernetes' ``find`` and ``findAll``."""

from __future__ import annotations

import math
from collections.abc import Callable, Mapping
from decimal import Decimal
from typing import Any

from orrery.machinery.cel.values import CelError, Optional, type_name
from orrery.machinery.expressions import regex

Function = Callable[..., Any]

_LONGEST_RESULT = 10_000_000
_LOWER = str.maketrans("ABCDEFGHIJKLMNOPQRSTUVWXYZ", "abcdefghijklmnopqrstuvwxyz")
_UPPER = str.maketrans("abcdefghijklmnopqrstuvwxyz", "ABCDEFGHIJKLMNOPQRSTUVWXYZ")
_QUOTED = {ord(sign): f"\\{letter}" for sign, letter in zip('\a\b\f\n\r\t\v\\"', 'abfnrtv\\"', strict=True)}


def double(value: float) -> str:
    """A number as Go prints it: without a fraction where it has none, and with an exponent from a million on."""
    if not math.isfinite(value):
        return "NaN" if math.isnan(value) else "+Inf" if value > 0 else "-Inf"
    if abs(value) >= 1e6:
        return f"{value:.{len(Decimal(repr(value)).normalize().as_tuple().digits) - 1}e}"
    return repr(value).removesuffix(".0")


def _char_at(text: str, index: int) -> str:
    if not 0 <= index <= len(text):
        raise CelError(f"index out of range: {index}")
    return text[index : index + 1]


def _index_of(text: str, part: str, start: int = 0) -> int:
    _char_at(text, min(start, 0))
    return text.find(part, start)


def _last_index_of(text: str, part: str, start: int | None = None) -> int:
    if start is None:
        return text.rfind(part)
    _char_at(text, min(start, 0))
    return text.rfind(part, 0, start + len(part)) if start <= len(text) else -1


def _substring(text: str, start: int, end: int | None = None) -> str:
    end = len(text) if end is None else end
    if not 0 <= start <= len(text) or not 0 <= end <= len(text):
        raise CelError(f"index out of range: {start if not 0 <= start <= len(text) else end}")
    if start > end:
        raise CelError(f"invalid substring range. start: {start}, end: {end}")
    return text[start:end]


def _split(text: str, separator: str, most: int = -1) -> list[str]:
    if most == 0:
        return []
    if separator:
        return text.split(separator, most - 1 if most > 0 else -1)
    return list(text) if most < 0 or most >= len(text) else [*text[: most - 1], text[most - 1 :]]


def _replace(text: str, old: str, new: str, most: int = -1) -> str:
    if len(new) * text.count(old) > _LONGEST_RESULT:
        raise CelError("the result is too long")
    return text.replace(old, new, most)


def _find(text: str, pattern: str) -> str:
    match = regex.compiled(pattern).search(text)
    return match.group() if match is not None else ""


def _find_all(text: str, pattern: str, most: int = -1) -> list[str]:
    found = [match.group() for match in regex.compiled(pattern).finditer(text)]
    return found if most < 0 else found[:most]


def formatted(template: str, values: list[Any]) -> str:
    """``'%s is %d'.format([a, b])``."""
    written: list[str] = []
    at, used = 0, 0
    while at < len(template):
        if template[at] != "%":
            written.append(template[at])
            at += 1
            continue
        end = at + 1
        while end < len(template) and template[end] in ".0123456789":
            end += 1
        verb = template[end : end + 1]
        if verb == "%":
            written.append("%")
        else:
            if used >= len(values):
                raise CelError(f"index {used} out of range")
            written.append(_formatted_value(verb, template[at + 1 : end], values[used]))
            used += 1
        at = end + 1
    return "".join(written)


_NUMBERS = {
    "d": ((int,), "decimal clause can only be used on integers"),
    "f": ((int, float), "fixed-point clause can only be used on doubles"),
    "e": ((int, float), "scientific clause can only be used on doubles"),
    "b": ((int, bool), "only integers and bools can be formatted as binary"),
    "o": ((int,), "octal clause can only be used on integers"),
    "x": ((int, str, bytes), "only integers, byte buffers, and strings can be formatted as hex"),
}


def _formatted_value(verb: str, precision: str, value: Any) -> str:
    if verb == "s":
        return shown(value)
    if verb.lower() not in _NUMBERS or verb in "DFEBO":
        raise CelError(f'could not parse formatting clause: unrecognized formatting clause "{verb}"')
    allowed, rule = _NUMBERS[verb.lower()]
    if not isinstance(value, allowed) or (isinstance(value, bool) and bool not in allowed):
        raise CelError(f"error during formatting: {rule}, was given {type_name(value)}")
    if verb in ("f", "e"):
        digits = int(precision.removeprefix(".") or 6)
        if digits > 100:
            raise CelError("the precision is too large")
        return f"{float(value):,.{digits}{verb}}"
    if verb in ("d", "b", "o"):
        return f"{int(value):{verb}}"
    data = value.encode() if isinstance(value, str) else value
    text = data.hex() if isinstance(data, bytes) else f"{int(data):x}"
    return text.upper() if verb == "X" else text


def shown(value: Any) -> str:
    """A value as ``%s`` prints it."""
    if isinstance(value, bool):
        return "true" if value else "false"
    if value is None:
        return "null"
    if isinstance(value, float):
        return double(value)
    if isinstance(value, list):
        return f"[{', '.join(map(_item, value))}]"
    if isinstance(value, Mapping):
        return "{" + ", ".join(f"{_item(key)}:{_item(value[key])}" for key in sorted(value, key=_item)) + "}"
    if isinstance(value, Optional):
        raise CelError("no such overload")
    return value.decode() if isinstance(value, bytes) else str(value)


def _item(value: Any) -> str:
    """A value within a list or a map."""
    if isinstance(value, float) and math.isfinite(value):
        return f"{value:.6f}"
    return _quoted(value) if isinstance(value, str) else shown(value)


def _quoted(text: str) -> str:
    return f'"{text.translate(_QUOTED)}"'


def _join(parts: list[str], separator: str = "") -> str:
    if not all(isinstance(part, str) for part in parts):
        raise TypeError(type_name(parts))
    if len(separator) * len(parts) > _LONGEST_RESULT:
        raise CelError("the result is too long")
    return separator.join(parts)


FUNCTIONS: dict[str, Function] = {"strings.quote": _quoted}

METHODS: dict[str, dict[type, Function]] = {
    "contains": {str: lambda text, part: text.find(part) >= 0},
    "startsWith": {str: lambda text, start: text.startswith(start)},
    "endsWith": {str: lambda text, end: text.endswith(end)},
    "charAt": {str: _char_at},
    "indexOf": {str: _index_of},
    "lastIndexOf": {str: _last_index_of},
    "lowerAscii": {str: lambda text: text.translate(_LOWER)},
    "upperAscii": {str: lambda text: text.translate(_UPPER)},
    "replace": {str: _replace},
    "split": {str: _split},
    "substring": {str: _substring},
    "trim": {str: lambda text: text.strip()},
    "format": {str: formatted},
    "join": {list: _join},
    "find": {str: _find},
    "findAll": {str: _find_all},
}
