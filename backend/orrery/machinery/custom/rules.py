"""The CEL rules of a custom resource's schema (``x-kubernetes-validations``).

A rule sees its value as ``self``, and on an update the value before as ``oldSelf``. A rule that mentions ``oldSelf`` is
skipped if there was no value. Items of a list are compared only if the list is a map by keys.
"""

from __future__ import annotations

import base64
from collections.abc import Callable, Iterator, Mapping
from functools import partial
from typing import Any

from orrery.machinery.cel import CelError, program
from orrery.machinery.cel.scope import OBJECT_LIMIT
from orrery.machinery.cel.values import ABSENT, Duration, Optional, Timestamp, TooExpensive
from orrery.machinery.definitions import Schema
from orrery.machinery.encoding.go_json import ordered_json
from orrery.machinery.time import parse_go_duration, parse_time
from orrery.machinery.wire import StatusCause

RULES = "x-kubernetes-validations"
_LABELS = {
    "FieldValueInvalid": "Invalid value", "FieldValueForbidden": "Forbidden", "FieldValueRequired": "Required value",
    "FieldValueDuplicate": "Duplicate value",
}
_OUT_OF_BUDGET = "validation failed due to running out of cost budget, no further validation rules will be run"
_READERS: dict[str, Callable[[str], Any]] = {
    "date-time": lambda text: Timestamp(parse_time(text)),
    "date": lambda text: Timestamp(parse_time(f"{text}T00:00:00Z")),
    "duration": lambda text: Duration(parse_go_duration(text)),
    "byte": lambda text: base64.b64decode(text),
}


class RuleChecker:
    """The rules of one schema. ``None`` stands for the parts without any."""

    def __init__(self, schema: Schema) -> None:
        self._rules = list(schema.get(RULES) or ())
        self._kind = str(schema.get("type") or "object")
        self._convert = converter(schema) if self._rules else None
        self._fields = {name: found for name, inner in (schema.get("properties") or {}).items()
                        if (found := checker(inner)) is not None}
        self._every = checker(schema.get("additionalProperties"))
        self._items = checker(schema.get("items"))
        by_key = schema.get("x-kubernetes-list-type") == "map"
        self._keys = tuple(schema.get("x-kubernetes-list-map-keys") or ()) if by_key else ()

    def __bool__(self) -> bool:
        return bool(self._rules or self._fields or self._every or self._items)

    def check(self, value: Any, old: Any, path: str, spent: list[int]) -> Iterator[StatusCause]:
        """What the rules refuse. ``old``: ABSENT where there was no value. ``spent``: the cost of the rules so far."""
        if self._rules:
            names = {"self": self._converted(value)}
            for rule in self._rules:
                if spent[0] > OBJECT_LIMIT:
                    return
                yield from self._apply(rule, names, value, old, path, spent)
                if spent[0] > OBJECT_LIMIT:
                    why = f'Invalid value: "{self._kind}": {_OUT_OF_BUDGET}'
                    yield StatusCause("FieldValueInvalid", why, path or "<nil>")
        if isinstance(value, dict):
            before = old if isinstance(old, dict) else {}
            for key, item in value.items():
                inner = self._fields.get(key, self._every)
                if inner is not None:
                    yield from inner.check(item, before.get(key, ABSENT), f"{path}.{key}" if path else key, spent)
        elif isinstance(value, list) and self._items is not None:
            known = {self._key(item): item for item in old} if self._keys and isinstance(old, list) else {}
            for index, item in enumerate(value):
                yield from self._items.check(item, known.get(self._key(item), ABSENT), f"{path}[{index}]", spent)

    def _key(self, item: Any) -> tuple[Any, ...]:
        return tuple(str(item.get(key)) for key in self._keys) if isinstance(item, dict) else ()

    def _converted(self, value: Any) -> Any:
        return value if self._convert is None else self._convert(value)

    def _apply(
        self, rule: Schema, names: dict[str, Any], value: Any, old: Any, path: str, spent: list[int]
    ) -> Iterator[StatusCause]:
        text = str(rule.get("rule", ""))
        if "oldSelf" in text:
            if rule.get("optionalOldSelf"):
                names = {**names, "oldSelf": old if old is ABSENT else Optional(True, self._converted(old))}
            elif old is ABSENT:
                return
            else:
                names = {**names, "oldSelf": self._converted(old)}
        own_text, shown = str(rule.get("message") or "").strip(), f'"{self._kind}": '
        try:
            if program(text).evaluate(names, spent) is True:
                return
            why = _message(rule, names) or own_text or f"failed rule: {text}"
            shown = "" if isinstance(value, dict | list) else f"{ordered_json(value)}: "
        except TooExpensive as error:
            why = f"'{error}': no further validation rules will be run due to call cost exceeds limit for rule: "
            why += own_text or text
        except CelError as error:
            if str(error).startswith("no such overload"):
                why = f"'{error}': call arguments did not match a supported operator, function or macro signature for "
                why += f"rule: {own_text or text}"
            else:
                why = f"{error} evaluating rule: {own_text or text}"
        reason = str(rule.get("reason") or "FieldValueInvalid")
        shown = shown if reason in ("FieldValueInvalid", "FieldValueDuplicate") else ""
        where = f"{path}{rule.get('fieldPath') or ''}".removeprefix(".")
        yield StatusCause(reason, f"{_LABELS.get(reason, 'Invalid value')}: {shown}{why}", where or "<nil>")


def _message(rule: Schema, names: Mapping[str, Any]) -> str:
    """The result of ``messageExpression``; "" if there is none, or it fails."""
    if not rule.get("messageExpression"):
        return ""
    try:
        text = program(str(rule["messageExpression"])).evaluate(names)
    except CelError:
        return ""
    return text.strip() if isinstance(text, str) and "\n" not in text.strip() else ""


def checker(schema: Any) -> RuleChecker | None:
    """The rules of a schema and its parts; None if it has none."""
    if not isinstance(schema, Mapping):
        return None
    return RuleChecker(schema) or None


def _read(reader: Callable[[str], Any], value: Any) -> Any:
    """A text in the wrong format stays a text; the check of the schema reports it."""
    try:
        return reader(value) if isinstance(value, str) else value
    except ValueError:
        return value


def converter(schema: Any) -> Callable[[Any], Any] | None:
    """Turns values into the types that CEL gives them by their schema; None if all stay as they are in JSON."""
    if not isinstance(schema, Mapping):
        return None
    if schema.get("type") == "number":
        return lambda value: float(value) if isinstance(value, int) and not isinstance(value, bool) else value
    reader = _READERS.get(schema.get("format", "")) if schema.get("type") == "string" else None
    if reader is not None:
        return partial(_read, reader)
    items, every = converter(schema.get("items")), converter(schema.get("additionalProperties"))
    fields = {name: found for name, inner in (schema.get("properties") or {}).items()
              if (found := converter(inner)) is not None}
    if items is None and every is None and not fields:
        return None

    def convert(value: Any) -> Any:
        if isinstance(value, list) and items is not None:
            return [items(item) for item in value]
        if not isinstance(value, dict):
            return value
        result = dict(value)
        for key, item in value.items():
            found = fields.get(key, every)
            if found is not None:
                result[key] = found(item)
        return result

    return convert
