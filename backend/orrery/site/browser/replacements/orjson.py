"""`orjson` for Python in a browser, for which PyPI has no wheel of it.

It has what Orrery uses and gives the same bytes, because the digest of a run depends on them. It is slower.
"""

import json
from collections.abc import Callable, Iterable
from dataclasses import fields, is_dataclass
from enum import Enum
from functools import cache
from json.encoder import encode_basestring
from math import isfinite
from typing import Any, NamedTuple

OPT_APPEND_NEWLINE, OPT_INDENT_2, OPT_NON_STR_KEYS, OPT_PASSTHROUGH_SUBCLASS, OPT_SORT_KEYS = (1 << n for n in range(5))

JSONDecodeError = json.JSONDecodeError

Default = Callable[[Any], object] | None
Writer = Callable[[Any, Default, int], str]


class Fragment(NamedTuple):
    """Text that is JSON already."""

    contents: bytes


def dumps(value: object, default: Default = None, option: int | None = 0) -> bytes:
    option = option or 0
    if option & _UNUSUAL:
        text = _written(value, default, option, "\n" if option & OPT_INDENT_2 else "")
    else:
        text = _in_one_line(value, default, option)
    try:
        return (text + "\n" if option & OPT_APPEND_NEWLINE else text).encode()
    except UnicodeEncodeError:
        raise TypeError("str is not valid UTF-8: surrogates not allowed") from None


def _in_one_line(value: Any, default: Default, option: int) -> str:
    """Like `_written`, with fewer calls for the usual values: most of the time for a trace is spent here."""
    return _WRITERS.get(type(value), _other)(value, default, option)


def _other(value: Any, default: Default, option: int) -> str:
    """Writes any other value. A dataclass gets a writer of its own, for the next time."""
    kind = type(value)
    if is_dataclass(kind) and not issubclass(kind, (Enum, *_BASES)):
        _WRITERS[kind] = _dataclass_writer(_fields_of(kind))
    return _written(value, default, option, "")


def _dataclass_writer(names: tuple[str, ...]) -> Writer:
    """Makes a writer with one formatted string, which is three times as fast as a loop over the fields."""
    member = (
        '"NAME":{one if (kind := type(one := value.NAME)) is int and 0 <= one < _LARGE else encode_basestring(one) '
        "if kind is str else _WRITERS.get(kind, _other)(one, default, option)}"
    )
    members = ",".join(member.replace("NAME", name) for name in names)
    writer: Writer = eval("lambda value, default, option: f'{{" + members + "}}'", globals())
    return writer


def _dict(value: dict[Any, Any], default: Default, option: int) -> str:
    parts = []
    for name, item in value.items():
        if type(name) is not str:
            return _written(value, default, option, "")
        if (kind := type(item)) is str:
            parts.append(f"{encode_basestring(name)}:{encode_basestring(item)}")
        else:
            parts.append(f"{encode_basestring(name)}:{_WRITERS.get(kind, _other)(item, default, option)}")
    return f"{{{','.join(parts)}}}"


def _list(value: Iterable[Any], default: Default, option: int) -> str:
    if not value:
        return "[]"
    return f"[{','.join([_WRITERS.get(type(one), _other)(one, default, option) for one in value])}]"


def _converted(value: Any, default: Default, option: int) -> str:
    if default is None:
        raise TypeError(f"Type is not JSON serializable: {type(value).__name__}")
    return _in_one_line(default(value), default, option)


def _whole_number(value: int, default: Default, option: int) -> str:
    if not _SMALLEST <= value < _LARGE:
        raise TypeError("Integer exceeds 64-bit range")
    return str(value)


@cache
def _fields_of(kind: Any) -> tuple[str, ...]:
    return tuple(field.name for field in fields(kind) if not field.name.startswith("_"))


def _written(value: Any, default: Default, option: int, margin: str) -> str:
    """Writes a value. `margin`: the line feed and the spaces before the closing bracket; "" for one line."""
    kind = type(value)
    if kind is str:
        return encode_basestring(value)
    if kind is dict:
        return _object(_members(value, option), default, option, margin)
    if kind is list or kind is tuple:
        inner = margin and margin + "  "
        return _joined("[", [_written(item, default, option, inner) for item in value], "]", margin)
    if value is None or kind is bool:
        return _CONSTANTS[value]
    if kind is int:
        return _whole_number(value, default, option)
    if kind is float:
        return _number(value)
    if kind is Fragment:
        return str(value.contents, "utf-8")
    if isinstance(value, Enum):
        return _written(value.value, default, option, margin)
    if not option & OPT_PASSTHROUGH_SUBCLASS:
        for base in _BASES:
            if isinstance(value, base):
                return _written(base(value), default, option, margin)
    if is_dataclass(kind):
        return _object([(name, getattr(value, name)) for name in _fields_of(kind)], default, option, margin)
    if default is None or not option & _UNUSUAL:
        return _converted(value, default, option)
    return _written(default(value), default, option, margin)


def _members(value: dict[Any, Any], option: int) -> Iterable[tuple[str, Any]]:
    members: Iterable[tuple[str, Any]] = value.items()
    if option & OPT_NON_STR_KEYS:
        members = [(name if type(name) is str else _name(name), item) for name, item in members]
    elif any(type(name) is not str for name in value):
        raise TypeError("Dict key must be str")
    return sorted(members, key=lambda member: member[0]) if option & OPT_SORT_KEYS else members


def _object(members: Iterable[tuple[str, Any]], default: Default, option: int, margin: str) -> str:
    colon, inner = (": ", margin + "  ") if margin else (":", "")
    parts = [encode_basestring(name) + colon + _written(item, default, option, inner) for name, item in members]
    return _joined("{", parts, "}", margin)


def _joined(opening: str, parts: list[str], closing: str, margin: str) -> str:
    if not margin or not parts:
        return opening + ",".join(parts) + closing
    inner = margin + "  "
    return opening + inner + ("," + inner).join(parts) + margin + closing


_BASES: tuple[Any, ...] = (str, int, list, dict)
_UNUSUAL = OPT_INDENT_2 | OPT_SORT_KEYS
_SMALLEST, _LARGE = -1 << 63, 1 << 64
_CONSTANTS = {None: "null", True: "true", False: "false"}
_WRITERS: dict[type, Writer] = {
    dict: _dict, list: _list, tuple: _list, int: _whole_number, bytes: _converted,
    str: lambda value, default, option: encode_basestring(value),
    bool: lambda value, default, option: "true" if value else "false",
    type(None): lambda value, default, option: "null",
    Fragment: lambda value, default, option: str(value.contents, "utf-8"),
}


def _name(name: object) -> str:
    if isinstance(name, Enum):
        return _name(name.value)
    if isinstance(name, str):
        return str(name)
    if name is None or isinstance(name, int | float):
        return _written(name, None, 0, "")
    raise TypeError("Dict key must a type serializable with OPT_NON_STR_KEYS")


def _number(value: float) -> str:
    """Writes a float as orjson does: 0.00001 and 1e-7, where Python has 1e-05 and 1e-07."""
    if not isfinite(value):
        return "null"
    digits, small, exponent = repr(value).partition("e-")
    if not small:
        return digits
    if exponent != "05":
        return f"{digits}e-{int(exponent)}"
    sign = "-" if value < 0 else ""
    return f"{sign}0.0000{digits.removeprefix('-').replace('.', '')}"


def loads(data: bytes | bytearray | memoryview | str) -> Any:
    try:
        text = data if isinstance(data, str) else str(data, "utf-8")
        digits = (data.encode(errors="replace") if isinstance(data, str) else bytes(data)).translate(_AS_ZEROS)
        return (_CAREFUL if _LONG_NUMBER in digits else _DECODER).decode(text)
    except UnicodeDecodeError:
        raise JSONDecodeError("str is not valid UTF-8: surrogates not allowed", "", 0) from None
    except RecursionError:
        raise JSONDecodeError("Recursion limit reached", "", 0) from None


def _refuse(name: str) -> None:
    raise JSONDecodeError("unexpected character", name, 0)


def _integer(digits: str) -> int | float:
    number = int(digits)
    return number if _SMALLEST <= number < _LARGE else float(digits)


_AS_ZEROS = bytes.maketrans(b"123456789", b"0" * 9)  # a regular expression takes longer than the parser
_LONG_NUMBER = b"0" * 19  # integers that may need more than 64 bits become floats
_DECODER = json.JSONDecoder(parse_constant=_refuse)
_CAREFUL = json.JSONDecoder(parse_constant=_refuse, parse_int=_integer)
