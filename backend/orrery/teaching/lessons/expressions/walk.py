"""Goes through all parts of one expression, also those that an evaluation would skip.

`machinery/cel/checking.py` has the strict types of the API server, which refuse expressions that work in lessons.
"""

import re
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from orrery.machinery.cel import program
from orrery.machinery.cel.comprehensions import variables
from orrery.machinery.cel.evaluation import OPTIONAL_MACROS, arguments_of, dotted, field_name, innermost, single_name
from orrery.machinery.cel.functions import is_namespace
from orrery.machinery.cel.signatures import signatures
from orrery.machinery.cel.syntax import text_value
from orrery.machinery.cel.values import TYPES
from orrery.machinery.definitions import Schema
from orrery.teaching.lessons.expressions.values import (
    ANYTHING,
    REST,
    KnownValue,
    NameUse,
    ObjectKinds,
    either,
    fits,
    joined,
    of_schemas,
)
from orrery.teaching.lessons.expressions.variables import (
    BOOL,
    COUNTS_PODS,
    KEYS,
    NAME_OF,
    NUMBER,
    OBJECT,
    SCHEMAS,
    TEXT,
)
from orrery.teaching.lessons.suggestions import with_suggestion

Scope = Mapping[str, KnownValue]

_SAVED = KnownValue(({"type": "object"},))
_VARIABLES = {name: KnownValue((schema,)) for name, schema in SCHEMAS.items()} | {"saved": _SAVED}
_LITERALS = {"INT_LIT": NUMBER, "UINT_LIT": NUMBER, "FLOAT_LIT": NUMBER, "BOOL_LIT": BOOL}
_TYPE_NAMES = {"string": "a string", "number": "a number", "boolean": "true or false", "array": "a list"}
_IS_SOME = re.compile(r"(>0|>=1|!=0|!=\[])")
_LIST: Schema = {"type": "array"}


class ExpressionWalk:
    """Collects the `mistakes` that show without a run, and the `uses` of names. `value`: that of the whole."""

    def __init__(self, text: str, saved: Scope, kinds: ObjectKinds) -> None:
        self._text, self._saved, self._kinds = text, saved, kinds
        self.mistakes: list[str] = []
        self.uses: list[NameUse] = []
        try:
            self.value = self._of(program(text).tree, _VARIABLES)
        except RecursionError:
            self.value = ANYTHING
            self.mistakes.append("this expression is nested too deeply to check: split it with 'save'")

    def _of(self, tree: Any, scope: Scope) -> KnownValue:
        tree = innermost(tree)
        match tree.data:
            case "ident" | "dot_ident":
                return self._variable(str(tree.children[0]), scope)
            case "literal":
                return _literal(tree.children[0])
            case "member_dot" | "optional_dot" | "member_index" | "optional_index":
                return ANYTHING if dotted(tree) in TYPES else self._member(tree, scope)
            case "member_dot_arg":
                return self._method(tree, scope)
            case "ident_arg" | "dot_ident_arg":
                return self._function(str(tree.children[0]), self._each(arguments_of(tree, 1), scope))
            case "relation":
                return self._relation(tree, scope)
            case "addition":
                left, right = self._each([tree.children[0].children[0], tree.children[1]], scope)
                return joined(left, right) if "string" in (left.type, right.type) else ANYTHING
            case "list_lit":
                return KnownValue((_LIST,), item=either(self._each([one.children[-1] for one in tree.children], scope)))
            case "expr":
                return either(self._each(tree.children, scope)[1:])
        self._each([child for child in tree.children if hasattr(child, "children")], scope)
        return ANYTHING

    def _each(self, trees: list[Any], scope: Scope) -> list[KnownValue]:
        return [self._of(tree, scope) for tree in trees]

    def _written(self, tree: Any) -> str:
        return " ".join(self._text[tree.meta.start_pos:tree.meta.end_pos].split())

    def _variable(self, name: str, scope: Scope) -> KnownValue:
        if name not in scope and name not in TYPES:
            self.mistakes.append(with_suggestion(f"there is no variable '{name}'", name, scope))
        return scope.get(name, ANYTHING)

    def _use(self, schema: Any, name: KnownValue) -> tuple[NameUse, ...]:
        """Notes the use of a name. `schema`: that of the text which must be `name`."""
        of = (schema or {}).get(NAME_OF)
        uses = tuple(NameUse(of, choices) for choices in name.texts if of and not {"", REST} & {*choices})
        self.uses += uses
        return uses

    # -- fields and items

    def _member(self, tree: Any, scope: Scope) -> KnownValue:
        owner, inner = self._of(tree.children[0], scope), tree.children[1]
        key = _text(field_name(str(inner))) if tree.data.endswith("dot") else self._of(inner, scope)
        if owner.type == "array" and key.type != "string":
            return _item(owner)
        if owner.keyword(KEYS):
            return self._entry(owner, key, is_optional=tree.data.startswith("optional"))
        found = [self._field(owner, name, self._written(tree.children[0])) for name in _certain(key)]
        if not found:
            return ANYTHING
        if owner is _SAVED and len(found) == 1:
            return found[0]
        return replace(either(found), uses=owner.uses if found[0].keyword(COUNTS_PODS) else ())

    def _entry(self, owner: KnownValue, key: KnownValue, *, is_optional: bool) -> KnownValue:
        uses, schema = self._use(owner.keyword(KEYS), key), owner.schemas[0]["additionalProperties"]
        if is_optional:
            _mark_presence(uses)
        if schema is not OBJECT:
            return KnownValue((schema,), uses=uses)
        return self._kinds.object_named(tuple(each for choices in key.texts for each in choices) or (REST,))

    def _field(self, owner: KnownValue, name: str, written: str) -> KnownValue:
        if owner is _SAVED:
            if name not in self._saved:
                problem = f"neither 'vary' nor a 'save' defines saved.{name}"
                self.mistakes.append(with_suggestion(problem, name, self._saved))
            return self._saved.get(name, ANYTHING)
        found = [each for schema in owner.schemas if (each := _field_of(schema, name)) is not None]
        if written.endswith((".data", ".?data")):
            self.uses.append(NameUse("key", (name,)))
        if owner.schemas and not found:
            known = [each for schema in owner.schemas for each in schema.get("properties", ())]
            which = f"is {_TYPE_NAMES[owner.type]}, and " if owner.type in _TYPE_NAMES else ""
            self.mistakes.append(with_suggestion(f"{written} {which}has no field '{name}'", name, known))
        return of_schemas(found)

    # -- calls

    def _function(self, name: str, given: list[KnownValue]) -> KnownValue:
        if name == "has":
            _mark_presence(given[0].uses if given else ())
        elif name not in signatures():
            self.mistakes.append(with_suggestion(f"there is no function '{name}'", name, signatures()))
        elif given and name == "size":
            return KnownValue(({**NUMBER, COUNTS_PODS: given[0].keyword(COUNTS_PODS)},), uses=given[0].uses)
        return given[0] if given and name in ("orValue", "value") else ANYTHING

    def _method(self, tree: Any, scope: Scope) -> KnownValue:
        target, name, given = tree.children[0], str(tree.children[1]), arguments_of(tree, 2)
        if (space := dotted(target)) == "cel" and name == "bind" and len(given) == 3:
            return self._of(given[2], {**scope, single_name(given[0]): self._of(given[1], scope)})
        if is_namespace(space):
            return self._function(f"{space}.{name}", self._each(given, scope))
        owner = self._of(target, scope)
        if name in OPTIONAL_MACROS and len(given) == 2:
            return self._of(given[1], {**scope, single_name(given[0]): owner})
        if count := variables(name, len(given)):
            bound = [_item(owner)] if count == 1 else [ANYTHING, _item(owner) if owner.type == "array" else ANYTHING]
            names = dict(zip(map(single_name, given[:count]), bound, strict=True))
            body = self._each(given[count:], {**scope, **names})
            item = {"filter": bound[0], "sortBy": bound[0], "map": body[-1]}.get(name)
            return KnownValue((_LIST,), item=item) if item is not None else ANYTHING
        arguments = self._each(given, scope)
        if name == "startsWith" and arguments and owner.keyword(NAME_OF):
            _mark_presence(self._use(owner.schemas[0], joined(arguments[0], ANYTHING)))
        found = self._function(name, [owner, *arguments])
        return found if all(each.type == found.type for each in arguments) else ANYTHING

    # -- comparisons

    def _relation(self, tree: Any, scope: Scope) -> KnownValue:
        sign, trees = tree.children[0].data, [tree.children[0].children[0], tree.children[1]]
        left, right = self._each(trees, scope)
        written = self._written(tree)
        if _IS_SOME.fullmatch(written.removeprefix(self._written(trees[0])).replace(" ", "")):
            _mark_presence(left.uses if left.keyword(COUNTS_PODS) else ())
        if sign == "relation_in" and right.type == "object":
            _mark_presence(self._use(right.keyword(KEYS), left))
            for name in _certain(left) if not right.keyword(KEYS) and right is not _SAVED else ():
                self._field(right, name, self._written(trees[1]))
        elif sign == "relation_in":
            self._compare(left, _item(right), written, is_equality=True)
        else:
            self._compare(left, right, written, is_equality=sign in ("relation_eq", "relation_ne"))
        return KnownValue((BOOL,))

    def _compare(self, left: KnownValue, right: KnownValue, written: str, *, is_equality: bool) -> None:
        if left.type != right.type and {left.type, right.type} <= _TYPE_NAMES.keys():
            self.mistakes.append(f"{written} compares {_TYPE_NAMES[left.type]} with {_TYPE_NAMES[right.type]}")
        elif is_equality and left.texts and right.texts:
            ones, others = ([each for choices in side.texts for each in choices] for side in (left, right))
            if not any(fits(one, other) or fits(other, one) for one in ones for other in others):
                shown = ", ".join((ones if len(ones) > len(others) else others)[:10])
                self.mistakes.append(f"the two sides of {written} are never equal: one of them is {shown}")
        elif is_equality:
            for one, other in ((left, right), (right, left)):
                self._use(one.schemas[0] if len(one.schemas) == 1 else None, other)


def _text(text: str) -> KnownValue:
    return KnownValue((TEXT,), ((text,),))


def _certain(value: KnownValue) -> list[str]:
    """Its texts, if all of them are known and the same with each seed."""
    is_certain = all(len(choices) == 1 and not choices[0].endswith(REST) for choices in value.texts)
    return [choices[0] for choices in value.texts if is_certain]


def _literal(token: Any) -> KnownValue:
    if token.type.endswith("STRING_LIT"):
        return _text(text_value(str(token)))
    return KnownValue((_LITERALS[token.type],)) if token.type in _LITERALS else ANYTHING


def _item(value: KnownValue) -> KnownValue:
    """What a loop goes through: the items of a list, or the keys of a map."""
    if value.item is not None:
        return value.item
    return of_schemas(each.get("items") or each.get(KEYS) or {} for each in value.schemas)


def _field_of(schema: Schema, name: str) -> Schema | None:
    """A field's schema: empty if it may be anything, and None if there is no such field."""
    if schema.get("type", "object") != "object":
        return None
    properties, values = schema.get("properties"), schema.get("additionalProperties")
    if properties and name in properties:
        values = properties[name]
    if isinstance(values, dict):
        return values
    is_open = schema.get("x-kubernetes-preserve-unknown-fields") or schema.get("x-kubernetes-embedded-resource")
    is_sealed = name == "encrypted" and "metadata" in (properties or ())  # all that is seen of an encrypted object
    return {} if is_open or is_sealed or not properties else None


def _mark_presence(uses: tuple[NameUse, ...]) -> None:
    for use in uses:
        use.is_presence = True
