"""Checks an expression before any object is known: undeclared names, undefined fields, calls with the wrong types.

It also estimates the expression's cost (``costs.py``). Errors have the words and places of ``cel-go/checker``.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from orrery.machinery.cel import costs
from orrery.machinery.cel.comprehensions import variables
from orrery.machinery.cel.costs import Estimate
from orrery.machinery.cel.evaluation import (
    OPTIONAL_MACROS,
    TOO_DEEP,
    arguments_of,
    dotted,
    innermost,
    program,
    single_name,
)
from orrery.machinery.cel.functions import constant_problem, is_namespace
from orrery.machinery.cel.macros import expanded
from orrery.machinery.cel.places import Places
from orrery.machinery.cel.signatures import signatures
from orrery.machinery.cel.syntax import is_optional, text_value
from orrery.machinery.cel.types import (
    BOOL,
    BYTES,
    DOUBLE,
    DYN,
    INT,
    NULL,
    STRING,
    TYPE,
    UINT,
    CelType,
    assignable,
    list_of,
    map_of,
    optional,
    resolved,
)
from orrery.machinery.cel.values import TYPES, CelError

Names = Mapping[str, CelType]

ERROR = CelType("!error!")
_OPERATORS = {
    "relation_lt": "<", "relation_le": "<=", "relation_gt": ">", "relation_ge": ">=", "relation_eq": "==",
    "relation_ne": "!=", "relation_in": "in", "addition_add": "+", "addition_sub": "-", "multiplication_mul": "*",
    "multiplication_div": "/", "multiplication_mod": "%",
}
# Functions that exist only beside a certain variable: in selectors of devices, and in policies that change objects.
_LIBRARIES = {"cel": "device", "jsonpatch": "JSONPatch"}
_LITERALS = {
    "INT_LIT": INT, "UINT_LIT": UINT, "FLOAT_LIT": DOUBLE, "BOOL_LIT": BOOL, "NULL_LIT": NULL, "BYTES_LIT": BYTES,
}


class Checked(NamedTuple):
    """``problem`` is "" if nothing is wrong; ``names``: the variables that are used."""

    problem: str
    type: CelType
    cost: int
    names: tuple[str, ...] = ()


def check(text: str, names: Names) -> Checked:
    """Checks an expression whose variables have these types."""
    try:
        tree = program(text).tree
    except CelError as error:
        return Checked(str(error), ERROR, 0)
    checker = Checker(text)
    try:
        found = checker.estimate(tree, names)
    except CelError as error:
        return Checked(str(error), ERROR, 0)
    except RecursionError:
        return Checked(TOO_DEEP, ERROR, 0)
    return Checked(checker.places.shown(), found.type, found.cost, tuple(checker.used))


class Checker:
    """Goes through one expression and collects its errors."""

    def __init__(self, text: str) -> None:
        self.places = Places(text)
        self.used: dict[str, None] = {}

    def estimate(self, tree: Any, names: Names) -> Estimate:
        """The type and the cost of a part."""
        tree = innermost(tree)
        found: Estimate = getattr(self, f"_{tree.data}")(tree, names)
        return found

    def each(self, trees: Sequence[Any], names: Names) -> list[Estimate]:
        """The estimate of each expression."""
        return [self.estimate(one, names) for one in trees]

    def call(self, name: str, given: Sequence[Estimate], place: int, *, method: bool = False) -> Estimate:
        """The result of a function or operator."""
        if any(one.type is ERROR for one in given):
            return Estimate(ERROR)
        result: CelType | None = None
        for signature in signatures().get(name, ()):
            bound: dict[str, CelType] = {}
            if signature.method != method or len(signature.parameters) != len(given):
                continue
            if all(assignable(a, b.type, bound) for a, b in zip(signature.parameters, given, strict=True)):
                found = resolved(signature.result, bound)
                result = found if result in (None, found) else DYN
        if result is not None:
            return Estimate(result, *costs.of_call(name, given))
        types = [str(one.type) for one in given]
        shown = f"{types[0]}.({', '.join(types[1:])})" if method else f"({', '.join(types)})"
        if name in signatures():
            self.places.add(place, f"found no matching overload for '{name}' applied to '{shown}'")
        else:
            self.places.add(place, f"undeclared reference to '{name}' (in container '')")
        return Estimate(ERROR)

    # Operators

    def _expr(self, tree: Any, names: Names) -> Estimate:
        place = self.places.after(tree.children[0], "?")
        return self.call("_?_:_", self.each(tree.children, names), place)

    def _conditionalor(self, tree: Any, names: Names) -> Estimate:
        return self.call("_||_", self.each(tree.children, names), self.places.after(tree.children[0], "||"))

    def _conditionaland(self, tree: Any, names: Names) -> Estimate:
        return self.call("_&&_", self.each(tree.children, names), self.places.after(tree.children[0], "&&"))

    def _binary(self, tree: Any, names: Names) -> Estimate:
        left, right = tree.children
        sign = _OPERATORS[left.data]
        given = [self.estimate(left.children[0], names), self.estimate(right, names)]
        place = self.places.after(left.children[0], sign)
        return self.call("@in" if sign == "in" else f"_{sign}_", given, place)

    _relation = _addition = _multiplication = _binary

    def _unary(self, tree: Any, names: Names) -> Estimate:
        name = "!_" if tree.children[0].data == "unary_not" else "-_"
        return self.call(name, [self.estimate(tree.children[1], names)], self.places.start(tree))

    # Names and fields

    def _ident(self, tree: Any, names: Names) -> Estimate:
        name = str(tree.children[0])
        if name in names:
            self.used[name] = None
            return Estimate(names[name], 1)
        if name in TYPES:
            return Estimate(TYPE, 1, (1, 1))
        self.places.add(self.places.start(tree), f"undeclared reference to '{name}' (in container '')")
        return Estimate(ERROR, 1)

    _dot_ident = _ident

    def _member_dot(self, tree: Any, names: Names) -> Estimate:
        if dotted(tree) in TYPES:
            return Estimate(TYPE, 1, (1, 1))
        inner, name = self.estimate(tree.children[0], names), tree.children[1]
        return self.field(inner, str(name), self.places.before(name, "."), maybe=tree.data == "optional_dot")

    _optional_dot = _member_dot

    def field(self, inner: Estimate, name: str, place: int, *, maybe: bool = False) -> Estimate:
        """A field of a value; ``maybe``: an optional one, ``a.?b``."""
        kind, cost = inner.type, inner.cost + 1
        if kind.name == "optional_type":
            kind, maybe = kind.item, True
        if kind in (DYN, ERROR):
            return Estimate(optional(DYN) if maybe and kind is not ERROR else kind, cost)
        found = kind.item if kind.name == "map" else kind.fields(name) if kind.fields is not None else None
        if found is None:
            unknown = f"undefined field '{name}'"
            problem = unknown if kind.fields is not None else f"type '{kind}' does not support field selection"
            self.places.add(place, problem)
            return Estimate(ERROR, cost)
        return Estimate(optional(found) if maybe else found, cost)

    def _member_index(self, tree: Any, names: Names) -> Estimate:
        place = self.places.after(tree.children[0], "[")
        return self.call("_[?_]" if tree.data == "optional_index" else "_[_]", self.each(tree.children, names), place)

    _optional_index = _member_index

    def _member_object(self, tree: Any, names: Names) -> Estimate:
        """``Object{spec: ...}``: only policies that change objects know such types."""
        name = dotted(tree.children[0])
        root = names.get(name.partition(".")[0])
        given = self.values(tree.children[1:], names)
        cost = costs.NEW_OBJECT + sum(one.cost for one in given)
        if root is None or root.name != "message":
            place = self.places.start(tree)
            self.places.add(place, f"undeclared reference to '{name}' (in container '')")
            return Estimate(ERROR, cost)
        return Estimate(CelType(name), cost)

    # Calls

    def _member_dot_arg(self, tree: Any, names: Names) -> Estimate:
        target, name, given = tree.children[0], str(tree.children[1]), arguments_of(tree, 2)
        space, place = dotted(target), self.places.after(tree.children[1], "(")
        has_library = space not in _LIBRARIES or _LIBRARIES[space] in names
        if has_library and space == "cel" and name == "bind" and len(given) == 3:
            value = self.estimate(given[1], names)
            result = self.estimate(given[2], {**names, single_name(given[0]): value.type})
            return result._replace(cost=costs.bounded(result.cost + value.cost + costs.NEW_LIST))
        if has_library and is_namespace(space) and space not in names:
            return self.call(f"{space}.{name}", self.each(given, names), place)
        if name in OPTIONAL_MACROS and len(given) == 2:
            inner = self.estimate(target, names)
            body = self.estimate(given[1], {**names, single_name(given[0]): inner.type.item})
            kind = body.type if name == "optFlatMap" else optional(body.type)
            return Estimate(kind, costs.bounded(inner.cost + body.cost + 1))
        if variables(name, len(given)):
            return expanded(self, name, target, given, names, place)
        self.check_constant(name, given)
        items = innermost(given[0]) if name == "format" and given else None
        if items is not None and items.data == "list_lit":  # the only list whose items may have different types
            cost = costs.NEW_LIST + sum(one.cost for one in self.values(items.children, names))
            arguments = [Estimate(list_of(DYN), costs.bounded(cost)), *self.each(given[1:], names)]
        else:
            arguments = self.each(given, names)
        return self.call(name, [self.estimate(target, names), *arguments], place, method=True)

    def check_constant(self, name: str, given: Sequence[Any]) -> None:
        """A literal duration, timestamp or regular expression must be valid."""
        last = innermost(given[-1]) if given else None
        if last is not None and last.data == "literal" and last.children[0].type.endswith("STRING_LIT"):
            problem = constant_problem(name, text_value(str(last.children[0])))
            if problem:
                self.places.add(self.places.start(last), problem)

    def _ident_arg(self, tree: Any, names: Names) -> Estimate:
        name, given = str(tree.children[0]), arguments_of(tree, 1)
        place = self.places.after(tree.children[0], "(")
        if name != "has" or len(given) != 1:
            self.check_constant(name, given)
            return self.call(name, self.each(given, names), place)
        found = self.estimate(given[0], names)
        return Estimate(ERROR if found.type is ERROR else BOOL, found.cost)

    _dot_ident_arg = _ident_arg

    # Literals

    def _literal(self, tree: Any, names: Names) -> Estimate:
        token = tree.children[0]
        kind = _LITERALS.get(token.type)
        if kind is not None:
            return Estimate(kind)
        size = len(text_value(str(token)))
        return Estimate(STRING, 0, (size, size))

    def _list_lit(self, tree: Any, names: Names) -> Estimate:
        items = tree.children
        given = self.values(items, names)
        cost = costs.NEW_LIST + sum(one.cost for one in given)
        kind = list_of(self.common_type(given, items, exact=not any(map(is_optional, items))))
        return Estimate(kind, costs.bounded(cost), (len(items), len(items)))

    def _map_lit(self, tree: Any, names: Names) -> Estimate:
        key_trees, value_trees = ([entry.children[at] for entry in tree.children] for at in (0, 1))
        keys, values = self.each(key_trees, names), self.values(tree.children, names)
        cost = costs.NEW_MAP + sum(one.cost for one in (*keys, *values))
        exact = not any(map(is_optional, tree.children))
        kind = map_of(self.common_type(values, value_trees, exact=exact), key=self.common_type(keys, key_trees))
        return Estimate(kind, costs.bounded(cost), (len(keys), len(keys)))

    def values(self, entries: Sequence[Any], names: Names) -> list[Estimate]:
        """The values of the entries of a list, map or object."""
        found = []
        for entry in entries:
            value = self.estimate(entry.children[-1], names)
            if is_optional(entry) and value.type.name == "optional_type":
                value = value._replace(type=value.type.item)
            elif is_optional(entry) and value.type not in (DYN, ERROR):
                problem = f"expected type '{optional(value.type)}' but found '{value.type}'"
                self.places.add(self.places.start(entry.children[-1]), problem)
            found.append(value)
        return found

    def common_type(self, given: Sequence[Estimate], trees: Sequence[Any], *, exact: bool = True) -> CelType:
        """The common type of the items of a list or map. ``exact``: ``dyn`` fits no other type. Not so beside optional
        items, where ``dyn`` may stand for the open type of ``optional.none()``."""
        kind = given[0].type if given else DYN
        for one, tree in zip(given, trees, strict=True):
            fits = (not exact or (kind == DYN) == (one.type == DYN)) and assignable(kind, one.type, {})
            if ERROR not in (kind, one.type) and not fits:
                self.places.add(self.places.start(tree), f"expected type '{kind}' but found '{one.type}'")
                return ERROR
        return kind
