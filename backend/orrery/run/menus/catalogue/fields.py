"""One action for the many settings that have none of their own: it changes any field of an object's spec."""

import re
from collections.abc import Iterator
from dataclasses import replace
from itertools import islice

import orjson

from orrery.kernel import localized
from orrery.machinery.definitions import inner_schema, schema_for, type_name
from orrery.machinery.time import is_time
from orrery.run.menus.catalogue.definition import FormInput, MenuAction, Values
from orrery.run.menus.catalogue.lines import kubectl
from orrery.run.menus.catalogue.subject import MenuSubject
from orrery.run.menus.catalogue.value_rules import TEXT, ValueRule, accepting, amount_of, numbers

MOST_FIELDS, LONGEST_NAME, SHOWN_OF_VALUE = 200, 250, 30
FieldPath = tuple[str, ...]
_INTEGER = re.compile(r"0|-?[1-9][0-9]*")
_NUMBER = re.compile(r"-?(0|[1-9][0-9]{0,18})(\.[0-9]+)?")
_BOOLEANS = ("true", "false")
_INT32 = numbers(-(2**31), 2**31 - 1)
_TIME = accepting(is_time, localized("enter a time such as 2026-01-01T09:00:00Z"))
# By type. To a value of the wrong type, the API server would answer with the whole object.
_RULES = {
    "int32": _INT32,
    "int64": numbers(-(2**63), 2**63 - 1),
    "double": accepting(_NUMBER.fullmatch, localized("enter a number")),
    "boolean": accepting(_BOOLEANS.__contains__, localized("enter true or false")),
    "IntOrString": ValueRule(lambda text: _INT32.problem(text) if _INTEGER.fullmatch(text) else ""),
    "byte": accepting(
        re.compile(r"([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?").fullmatch,
        localized("enter text in Base64"),
    ),
    "Time": _TIME,
    "MicroTime": _TIME,
}


def _leaves(value: object, path: FieldPath) -> Iterator[tuple[FieldPath, object]]:
    if isinstance(value, dict | list):
        for key, inner in value.items() if isinstance(value, dict) else enumerate(value):
            yield from _leaves(inner, (*path, str(key)))
    elif value is not None:
        yield path, value


def _name(path: FieldPath) -> str:
    return ".".join(path).removeprefix("template.spec.")


def _fields(it: MenuSubject) -> dict[str, tuple[FieldPath, object]]:
    """By the text of their choice, such as "strategy.rollingUpdate.maxSurge (25%)"."""
    found = {}
    for path, value in islice(_leaves(it.spec, ()), MOST_FIELDS):
        name, shown = _name(path), orjson.dumps(value).decode().strip('"')
        if 0 < len(name) <= LONGEST_NAME:
            found[f"{name} ({shown[:SHOWN_OF_VALUE]})"] = (path, value)
    return found


def _type(it: MenuSubject, path: FieldPath) -> str:
    """Returns a field's type; "" in a custom resource."""
    schema = schema_for(it.document["apiVersion"], it.kind)
    for key in ("spec", *path):
        schema = inner_schema(schema, key)
    return type_name(schema)


def _form(it: MenuSubject) -> list[FormInput]:
    fields = _fields(it)
    value = FormInput("value", localized("New value"), "", TEXT)

    def for_field(form: Values) -> FormInput:
        path = fields[form["field"]][0]
        kind = _type(it, path)
        rule = amount_of(path[-1]) if kind == "Quantity" else _RULES.get(kind, TEXT)
        return replace(value, label=_name(path), rule=rule)

    return [
        FormInput("field", localized("Field (current value)"), choices=[*fields]),
        replace(value, after=for_field),
    ]


def _is_literal(kind: str, old: object, text: str) -> bool:
    """Returns whether the text stands for a number or a boolean. A field that holds text goes on holding text."""
    if kind == "IntOrString":
        return bool(_INTEGER.fullmatch(text))
    is_text = kind in ("string", "Quantity", "byte") or (not kind and isinstance(old, str))
    return not is_text and bool(_NUMBER.fullmatch(text) or text in _BOOLEANS)


def _change(it: MenuSubject, form: Values) -> str:
    (path, old), text = _fields(it)[form["field"]], form["value"]
    is_literal = _is_literal(_type(it, path), old, text)
    pointer = "/".join(("/spec", *(each.replace("~", "~0").replace("/", "~1") for each in path)))
    step = {"op": "replace", "path": pointer, "value": orjson.loads(text) if is_literal else text}
    return kubectl(it, "patch", it.reference, "--type=json", "-p", orjson.dumps([step]).decode())


ACTIONS = (
    MenuAction(
        "set-field", localized("Change any field"), ("object",), "yaml", line=_change, form=_form,
        when=lambda it: "pods" not in it.types and "nodes" not in it.types and _fields(it),  # theirs are nearly fixed
    ),
)
