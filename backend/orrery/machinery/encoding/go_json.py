"""JSON exactly as Go's ``encoding/json`` writes it, as kubectl prints and stores it: keys sorted, ``&``, ``<``
and ``>`` escaped, whole numbers without a fraction."""

from __future__ import annotations

import json
from typing import Any

_ESCAPES = {"<": "\\u003c", ">": "\\u003e", "&": "\\u0026", "\u2028": "\\u2028", "\u2029": "\\u2029"}
_LARGEST_PLAIN = 1e21  # Go writes larger numbers with an exponent


def dump_json(value: Any) -> str:
    """Four spaces deep, with a line feed at the end: ``-o json``."""
    return _escaped(json.dumps(_whole(value), indent=4, sort_keys=True, ensure_ascii=False)) + "\n"


def compact_json(value: Any, *, escaped: bool = True) -> str:
    """JSON on one line, with sorted keys, as Go writes it."""
    text = json.dumps(_whole(value), separators=(",", ":"), sort_keys=True, ensure_ascii=False)
    return _escaped(text) if escaped else text


def ordered_json(value: Any, indent: int | None = None) -> str:
    """With the keys in their own order."""
    separators = None if indent else (",", ":")
    return _escaped(json.dumps(value, indent=indent, separators=separators, ensure_ascii=False))


def _escaped(text: str) -> str:
    for character, escape in _ESCAPES.items():
        text = text.replace(character, escape)
    return text


def _whole(value: Any) -> Any:
    """The value with ``1`` for ``1.0``."""
    if isinstance(value, dict):
        return {key: _whole(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_whole(item) for item in value]
    is_whole = isinstance(value, float) and value.is_integer() and abs(value) < _LARGEST_PLAIN
    return int(value) if is_whole else value


def printed(value: Any) -> str:
    """A JSON value as Go prints it with ``%v``."""
    if isinstance(value, dict):
        return f"map[{' '.join(f'{key}:{printed(value[key])}' for key in sorted(value))}]"
    if isinstance(value, list):
        return f"[{' '.join(map(printed, value))}]"
    return "<nil>" if value is None else str(value).lower() if isinstance(value, bool) else str(value)
