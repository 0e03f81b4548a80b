"""The CEL rules that a definition may contain: they compile for their part of the schema, and cannot cost too much.

Source: ``apiextensions-apiserver/pkg/apis/apiextensions/validation``.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from orrery.machinery.cel import types
from orrery.machinery.cel.checking import Checked, check
from orrery.machinery.cel.costs import bounded
from orrery.machinery.cel.types import BOOL, LARGEST_REQUEST_BYTES, STRING, CelType
from orrery.machinery.custom.rules import RULES, checker
from orrery.machinery.definitions import Schema
from orrery.machinery.validation.causes import forbidden, invalid, not_supported, required
from orrery.machinery.wire import StatusCause

COST_LIMIT, TOTAL_COST_LIMIT = 10_000_000, 100_000_000
_MAX_EXPENSIVE = 4  # rules that an error about the total names
_LINE_BREAK = re.compile("[\n\r]")
REASONS = ("FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired")


@dataclass(frozen=True, slots=True)
class _Part:
    """A part of the schema. ``count``: how often its rules run at most, None if nothing limits that. ``unmatched``: the
    path of a list above it whose old and new items cannot be matched."""

    schema: Schema
    path: str
    count: int | None = 1
    unmatched: str = ""
    root: bool = False

    def inner(self) -> Iterator[_Part]:
        """The parts directly below."""
        schema, path = self.schema, self.path
        for name, one in (schema.get("properties") or {}).items():
            yield _Part(one, f"{path}.properties[{name}]", self.count, self.unmatched)
        additional, items = schema.get("additionalProperties"), schema.get("items")
        if isinstance(additional, Mapping):
            count = self._times(schema.get("maxProperties"))
            yield _Part(additional, f"{path}.additionalProperties", count, self.unmatched)
        if isinstance(items, Mapping):
            matched = schema.get("x-kubernetes-list-type") == "map"
            unmatched = self.unmatched or ("" if matched else path)
            yield _Part(items, f"{path}.items", self._times(schema.get("maxItems")), unmatched)

    def _times(self, most: int | None) -> int | None:
        return None if self.count is None or most is None else bounded(self.count * most)


def problems(schema: Schema, path: str) -> Iterator[StatusCause]:
    """Everything that is wrong with the rules of a structural schema."""
    costs: list[tuple[int, str]] = []
    for part in _parts(schema, path):
        if part.schema.get(RULES):
            yield from _rules(part, costs)
    total = bounded(sum(cost for cost, _ in costs))
    if total > TOTAL_COST_LIMIT:
        notable = [one for one in costs if one[0] >= TOTAL_COST_LIMIT // 100]
        for _, at in sorted(notable, key=lambda one: -one[0])[:_MAX_EXPENSIVE]:
            detail = "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema"
            yield forbidden(at, detail)
        what = "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema"
        yield forbidden(path, _too_expensive(what, total, TOTAL_COST_LIMIT))


def refused_defaults(schema: Schema, path: str) -> Iterator[StatusCause]:
    """Defaults that the rules of their own part refuse. The rules must have no `problems`."""
    spent = [0]
    for part in _parts(schema, path):
        value = part.schema.get("default")
        if value is not None and (rules := checker(part.schema)) is not None:
            yield from rules.check(value, value, f"{part.path}.default", spent)


def _parts(schema: Schema, path: str) -> Iterator[_Part]:
    parts = [_Part(schema, path, root=True)]
    while parts:
        part = parts.pop(0)
        yield part
        parts[:0] = part.inner()


def _rules(part: _Part, costs: list[tuple[int, str]]) -> Iterator[StatusCause]:
    kind = types.of_schema(part.schema, "selfType", root=part.root)
    count = part.count
    if count is None:
        count = LARGEST_REQUEST_BYTES // (1 + types.least_bytes(part.schema))
    for index, rule in enumerate(part.schema[RULES]):
        at = f"{part.path}.{RULES}[{index}]"
        found = list(_texts(rule, at, kind))
        yield from found
        if kind is None or any(cause.field == f"{at}.rule" for cause in found):
            continue
        optional = bool(rule.get("optionalOldSelf"))
        names = {"self": kind, "oldSelf": types.optional(kind) if optional else kind}
        checked = check(str(rule["rule"]), names)
        yield from _compiled(rule, at, checked, part.unmatched)
        yield from _affordable(f"{at}.rule", "rule", bounded(checked.cost * count), costs)
        text = str(rule.get("messageExpression") or "")
        if text and not checked.problem:
            message = check(text, names)
            problem = f"messageExpression compilation failed: {message.problem}" if message.problem else ""
            if not problem and message.type != STRING:
                problem = "messageExpression must evaluate to a string"
            if problem:
                yield invalid(f"{at}.messageExpression", _shown(rule), problem)
            else:
                yield from _affordable(f"{at}.messageExpression", "messageExpression", message.cost, costs)


def _texts(rule: Schema, at: str, kind: CelType | None) -> Iterator[StatusCause]:
    """What shows without compiling anything."""
    text, message = str(rule.get("rule") or "").strip(), str(rule.get("message") or "").strip()
    if not text:
        yield required(f"{at}.rule", "rule is not specified")
    elif rule.get("message") and not message:
        yield invalid(f"{at}.message", rule["message"], "must be non-empty if specified")
    elif _LINE_BREAK.search(message):
        yield invalid(f"{at}.message", rule["message"], "must not contain line breaks")
    elif _LINE_BREAK.search(text) and not message:
        yield required(f"{at}.message", "message must be specified if rule contains line breaks")
    expression, reason, field = rule.get("messageExpression"), rule.get("reason"), str(rule.get("fieldPath") or "")
    if expression and not expression.strip():
        yield required(f"{at}.messageExpression", "messageExpression must be non-empty if specified")
    if reason is not None and reason not in REASONS:
        yield not_supported(f"{at}.reason", reason, REASONS)
    if field and not field.strip():
        yield invalid(f"{at}.fieldPath", field, "must be non-empty if specified")
    elif _LINE_BREAK.search(field):
        yield invalid(f"{at}.fieldPath", field, "must not contain line breaks")
    elif field and kind is not None and not _leads_somewhere(kind, field.strip()):
        yield invalid(f"{at}.fieldPath", field, "must be a valid path")


def _leads_somewhere(kind: CelType, path: str) -> bool:
    """Whether ``.spec.labels['app']`` names a part of the value."""
    if not path.startswith((".", "[")):
        return False
    for step in path.replace("['", ".").replace("']", "").lstrip(".").split("."):
        found = kind.item if kind.name == "map" else kind.fields(types.escaped(step)) if kind.fields else None
        if found is None:
            return False
        kind = found
    return True


def _compiled(rule: Schema, at: str, checked: Checked, unmatched: str) -> Iterator[StatusCause]:
    if checked.problem:
        yield invalid(f"{at}.rule", _shown(rule), f"compilation failed: {checked.problem}")
        return
    if checked.type != BOOL:
        yield invalid(f"{at}.rule", _shown(rule), "cel expression must evaluate to a bool")
    if "oldSelf" in checked.names:
        if unmatched:
            why = f"oldSelf cannot be used on the uncorrelatable portion of the schema within {unmatched}"
            yield invalid(f"{at}.rule", rule["rule"], why)
    elif rule.get("optionalOldSelf") is not None:
        yield invalid(f"{at}.optionalOldSelf", rule["optionalOldSelf"], "may not be set if oldSelf is not used in rule")


def _affordable(at: str, what: str, cost: int, costs: list[tuple[int, str]]) -> Iterator[StatusCause]:
    costs.append((cost, at))
    if cost > COST_LIMIT:
        yield forbidden(at, _too_expensive(f"estimated {what} cost", cost, COST_LIMIT))


def _too_expensive(what: str, cost: int, limit: int) -> str:
    factor = cost / limit
    shown = "more than 100x" if factor > 100 else f"{factor:.6f}x" if factor < 1.5 else f"{factor:.1f}x"
    return (
        f"{what} exceeds budget by factor of {shown} (try simplifying the rule, or adding maxItems, maxProperties, and "
        "maxLength where arrays, maps, and strings are declared)"
    )


def _shown(rule: Schema) -> dict[str, Any]:
    """The rule as the real server's error has it."""
    return {
        "Rule": rule.get("rule") or "", "Message": rule.get("message") or "",
        "MessageExpression": rule.get("messageExpression") or "", "Reason": rule.get("reason"),
        "FieldPath": rule.get("fieldPath") or "", "OptionalOldSelf": rule.get("optionalOldSelf"),
    }
