"""One action for the many settings that have none of their own: it changes any field of an object's spec."""

import re
from collections.abc import Iterator
from itertools import islice

import orjson

from orrery.kernel import localized
from orrery.run.menus.catalogue.definition import TEXT, FormInput, MenuAction, Values
from orrery.run.menus.catalogue.lines import kubectl
from orrery.run.menus.catalogue.subject import MenuSubject

MOST_FIELDS, LONGEST_NAME, SHOWN_OF_VALUE = 200, 250, 30
FieldPath = tuple[str, ...]
_LITERAL = re.compile(r"true|false|0|-?[1-9][0-9]{0,15}")
_NUMBER_OR_TEXT = ("maxSurge", "maxUnavailable", "minAvailable", "port", "targetPort")


def _leaves(value: object, path: FieldPath) -> Iterator[tuple[FieldPath, object]]:
    if isinstance(value, dict | list):
        for key, inner in value.items() if isinstance(value, dict) else enumerate(value):
            yield from _leaves(inner, (*path, str(key)))
    elif value is not None:
        yield path, value


def _fields(it: MenuSubject) -> dict[str, tuple[FieldPath, object]]:
    """By the text of their choice, such as "strategy.rollingUpdate.maxSurge (25%)"."""
    found = {}
    for path, value in islice(_leaves(it.spec, ()), MOST_FIELDS):
        name, shown = ".".join(path).removeprefix("template.spec."), orjson.dumps(value).decode().strip('"')
        if 0 < len(name) <= LONGEST_NAME:
            found[f"{name} ({shown[:SHOWN_OF_VALUE]})"] = (path, value)
    return found


def _form(it: MenuSubject) -> list[FormInput]:
    return [
        FormInput("field", localized("Field (current value)", "필드 (현재 값)"), choices=[*_fields(it)]),
        FormInput("value", localized("New value", "새 값"), "", TEXT),
    ]


def _change(it: MenuSubject, form: Values) -> str:
    """A field that holds text goes on holding text."""
    (path, old), text = _fields(it)[form["field"]], form["value"]
    is_literal = _LITERAL.fullmatch(text) and (not isinstance(old, str) or path[-1] in _NUMBER_OR_TEXT)
    pointer = "/".join(("/spec", *(each.replace("~", "~0").replace("/", "~1") for each in path)))
    step = {"op": "replace", "path": pointer, "value": orjson.loads(text) if is_literal else text}
    return kubectl(it, "patch", it.reference, "--type=json", "-p", orjson.dumps([step]).decode())


ACTIONS = (
    MenuAction(
        "set-field", localized("Change any field", "필드 값 변경"), ("object",), "yaml", line=_change, form=_form,
        when=lambda it: "pods" not in it.types and "nodes" not in it.types and _fields(it),  # theirs are nearly fixed
    ),
)
