"""The built-in functions of jq that compute one value from their input and the values of their arguments."""

from __future__ import annotations

import base64
import json
import math
from collections.abc import Callable
from datetime import datetime
from functools import partial, reduce
from itertools import islice
from typing import Any
from urllib.parse import quote

from orrery.machinery.expressions import numbers
from orrery.userland.regular import compile_pattern
from orrery.userland.tools.text.jq.values import (
    LONGEST,
    JqBudget,
    JqError,
    JqTooMuch,
    child,
    is_true,
    kind_of,
    whole_characters,
)
from orrery.userland.tools.text.scanner import TextScriptError


def _values(work: JqBudget, value: Any) -> list[Any]:
    return [each for _, each in work.items(value)]


def _length(work: JqBudget, value: Any) -> Any:
    if isinstance(value, bool):
        raise JqError(f"{work.named(value)} has no length")
    return 0 if value is None else abs(value) if kind_of(value) == "number" else len(value)


def _contains(work: JqBudget, whole: Any, part: Any) -> bool:
    work.spend(whole)
    if kind_of(whole) != kind_of(part):
        return False
    if isinstance(whole, dict):
        return all(key in whole and _contains(work, whole[key], each) for key, each in part.items())
    if isinstance(whole, list):
        return all(any(_contains(work, one, each) for one in whole) for each in part)
    return bool(part in whole if isinstance(whole, str) else whole == part)


def _join(work: JqBudget, value: Any, between: str) -> str:
    parts = ["" if each is None else work.plain(each) for each in _values(work, value)]
    if len(parts) * len(between) + sum(map(len, parts)) > LONGEST:
        raise JqTooMuch
    return between.join(parts)


def _flatten(work: JqBudget, value: Any) -> list[Any]:
    work.spend()
    return [one for each in value for one in _flatten(work, each)] if isinstance(value, list) else [value]


def _from_entries(work: JqBudget, value: Any) -> dict[str, Any]:
    return {
        work.plain(next((each[key] for key in ("key", "name", "Name", "Key") if is_true(each.get(key))), None)):
        each.get("value", each.get("Value")) for each in _values(work, value)
    }


def _row(work: JqBudget, value: Any, between: str, cell: Callable[[str], str]) -> str:
    return _join(work, [cell(each) if isinstance(each, str) else each for each in _values(work, value)], between)


def _tab_cell(text: str) -> str:
    return text.translate({ord("\\"): "\\\\", ord("\t"): "\\t", ord("\n"): "\\n", ord("\r"): "\\r"})


def _pieces(work: JqBudget, text: str, wanted: str, flags: str | None) -> list[Any]:
    """The texts around the matches, and between them the named groups of each match."""
    if {*(flags or "")} - {"g", "i"}:
        raise TextScriptError(f"the regular expression flags {flags} are not simulated")
    pattern, pieces, at = compile_pattern(wanted, ignore_case="i" in (flags or ""), dialect="perl"), list[Any](), 0
    for found in islice(pattern.finditer(text), None if "g" in (flags or "") else 1):
        work.spend()
        pieces += [text[at:found.span()[0]], {name: found[group] for name, group in pattern.groupindex.items()}]
        at = found.span()[1]
    return [*pieces, text[at:]]


def _error(work: JqBudget, value: Any, message: Any) -> None:
    raise JqError(work.plain(message))


FUNCTIONS: dict[str, Callable[..., Any]] = {
    "length/0": _length,
    "not/0": lambda work, value: not is_true(value),
    "type/0": lambda work, value: kind_of(value),
    "error/1": _error,
    "keys/0": lambda work, value: sorted(key for key, _ in work.items(value)),
    "keys_unsorted/0": lambda work, value: [key for key, _ in work.items(value)],
    "has/1": lambda work, value, key: key in dict(work.items(value)),
    "contains/1": _contains,
    "add/0": lambda work, value: reduce(partial(work.combine, "+"), _values(work, value), None),
    "any/0": lambda work, value: any(map(is_true, _values(work, value))),
    "all/0": lambda work, value: all(map(is_true, _values(work, value))),
    "flatten/0": lambda work, value: _flatten(work, _values(work, value)),
    "reverse/0": lambda work, value: [] if value is None else value[::-1],
    "to_entries/0": lambda work, value: [{"key": key, "value": each} for key, each in work.items(value)],
    "from_entries/0": _from_entries,
    "floor/0": lambda work, value: numbers.floor(value),
    "ceil/0": lambda work, value: numbers.ceil(value),
    "round/0": lambda work, value: math.copysign(numbers.floor(abs(value) + 0.5), value),
    "tostring/0": JqBudget.plain,
    "tonumber/0": lambda work, value: float(value),
    "tojson/0": JqBudget.text,
    "fromjson/0": lambda work, value: json.loads(whole_characters(value), parse_int=float),
    "ascii_downcase/0": lambda work, value: value.encode().lower().decode(),
    "ascii_upcase/0": lambda work, value: value.encode().upper().decode(),
    "startswith/1": lambda work, value, part: value.startswith(part),
    "endswith/1": lambda work, value, part: value.endswith(part),
    "ltrimstr/1": lambda work, value, part: value.removeprefix(part) if isinstance(value, str) else value,
    "rtrimstr/1": lambda work, value, part: value.removesuffix(part) if isinstance(value, str) else value,
    "split/1": lambda work, value, between: value.split(between) if between and value else [*value],
    "join/1": _join,
    "_pieces/2": _pieces,
    "getpath/1": lambda work, value, path: reduce(child, path, value),
    "fromdate/0": lambda work, value: datetime.strptime(value, "%Y-%m-%dT%H:%M:%S%z").timestamp(),
    "@text/0": JqBudget.plain,
    "@json/0": JqBudget.text,
    "@uri/0": lambda work, value: quote(work.plain(value), safe=""),
    "@base64/0": lambda work, value: base64.b64encode(work.plain(value).encode()).decode(),
    "@base64d/0": lambda work, value: base64.b64decode(work.plain(value) + "==").decode(errors="replace"),
    "@tsv/0": lambda work, value: _row(work, value, "\t", _tab_cell),
    "@csv/0": lambda work, value: _row(work, value, ",", lambda text: '"' + text.replace('"', '""') + '"'),
}

# Those that are written in jq. A, B and C stand for the arguments.
DEFINED = {
    "select/1": "if A then . else empty end",
    "map/1": "[.[] | A]",
    "map_values/1": ".[] |= A",
    "with_entries/1": "to_entries | map(A) | from_entries",
    "recurse/0": "., (.[]? | ..)",
    "first/0": ".[0]",
    "last/0": ".[-1]",
    "first/1": "limit(1; A)",
    "any/1": "map(A) | any",
    "all/1": "map(A) | all",
    "range/1": "range(0; A)",
    "sort_by/1": "[group_by(A)[][]]",
    "unique_by/1": "[group_by(A)[][0]]",
    "min_by/1": "sort_by(A)[0]",
    "max_by/1": "sort_by(A)[-1]",
    **{f"{name}/0": f"{name}_by(.)" for name in ("sort", "unique", "min", "max")},
    "test/2": "_pieces(A; B) | length > 1",
    "test/1": "test(A; null)",
    "capture/1": "_pieces(A; null) | .[] | objects",
    "sub/3": '_pieces(A; C) | map(if type == "object" then B else . end) | add',
    "sub/2": "sub(A; B; null)",
    "gsub/2": 'sub(A; B; "g")',
    "any/2": "[A | B] | any",
    "all/2": "[A | B] | all",
    "paths/0": "path(..) | select(length > 0)",
    "fromdateiso8601/0": "fromdate",
    "scalars/0": 'select(type != "array" and type != "object")',
    "values/0": "select(. != null)",
    **{f"{kind}s/0": f'select(type == "{kind}")' for kind in ("number", "string", "array", "object")},
}
