"""Evaluates CEL expressions on JSON documents.

An expression is compiled once into a closure. The evaluator of ``cel-python`` is not used: it converts whole documents
first, knows no optional values, and cannot be stopped when an expression takes too long.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from orrery.machinery.cel.comprehensions import MACROS, comprehension, variables
from orrery.machinery.cel.functions import call_function, call_method, is_namespace
from orrery.machinery.cel.operators import RELATIONS, calculate
from orrery.machinery.cel.scope import CALL_LIMIT, Code, Scope, as_bool
from orrery.machinery.cel.syntax import OPTIONAL, parse, text_value
from orrery.machinery.cel.values import ABSENT, TYPES, CelError, Optional, TooExpensive, Type, Uint, is_number

if TYPE_CHECKING:
    from lark import Tree

OPTIONAL_MACROS = ("optMap", "optFlatMap")
_NAMES = {"dot": ".", "dash": "-", "slash": "/", "underscores": "__"}


class Program:
    """A compiled expression."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.tree = parse(text)
        self._code = _compile(self.tree)

    def evaluate(self, names: Mapping[str, Any], spent: list[int] | None = None) -> Any:
        """The value for these variables. The cost is added to ``spent``. Raises CelError."""
        budget = [CALL_LIMIT]
        try:
            return self._code(Scope(names, budget))
        except RecursionError:
            raise TooExpensive("the expression is nested too deeply") from None
        finally:
            if spent is not None:
                spent[0] += CALL_LIMIT - budget[0]


@lru_cache(maxsize=1024)
def program(text: str) -> Program:
    """The compiled form of an expression; CelError if it is none."""
    return Program(text)


def _compile(tree: Tree[Any]) -> Code:
    children: list[Any] = tree.children
    handler = _HANDLERS.get(tree.data)
    if handler is not None:
        return handler(tree)
    if len(children) == 1:  # a level of the grammar without an operator
        return _compile(children[0])
    raise CelError(f"ERROR: <input>:1:1: unsupported syntax {tree.data}")


def _on_levels(build: Callable[[Tree[Any]], Code]) -> Callable[[Tree[Any]], Code]:
    """For rules that stand for an operator only if they have several parts."""
    return lambda tree: _compile(tree.children[0]) if len(tree.children) == 1 else build(tree)


def _conditional(tree: Tree[Any]) -> Code:
    condition, yes, no = (_compile(child) for child in tree.children)
    return lambda scope: yes(scope) if as_bool(condition(scope)) else no(scope)


def _logical(decisive: bool) -> Callable[[Tree[Any]], Code]:
    """``||`` and ``&&``: if one side decides the result, an error of the other does not matter."""

    def build(tree: Tree[Any]) -> Code:
        left, right = (_compile(child) for child in tree.children)

        def code(scope: Scope) -> bool:
            try:
                if as_bool(left(scope)) is decisive:
                    return decisive
            except TooExpensive:
                raise
            except CelError:
                if as_bool(right(scope)) is decisive:
                    return decisive
                raise
            return as_bool(right(scope))

        return code

    return build


def _relation(tree: Tree[Any]) -> Code:
    relation, right = RELATIONS[tree.children[0].data], _compile(tree.children[1])
    left = _compile(tree.children[0].children[0])

    def code(scope: Scope) -> bool:
        scope.spend(3)  # with its two operands
        return relation(left(scope), right(scope))

    return code


def _arithmetic(tree: Tree[Any]) -> Code:
    name, right = str(tree.children[0].data).rpartition("_")[2], _compile(tree.children[1])
    left = _compile(tree.children[0].children[0])

    def code(scope: Scope) -> Any:
        a, b = left(scope), right(scope)
        if isinstance(a, (str, list, bytes)):
            scope.spend(1 + (len(a) + len(b)) // 10 if isinstance(b, type(a)) else 1)
        return calculate(name, a, b)

    return code


def _unary(tree: Tree[Any]) -> Code:
    sign, inner = tree.children[0].data, _compile(tree.children[1])
    if sign == "unary_not":
        return lambda scope: not as_bool(inner(scope))

    def negative(scope: Scope) -> Any:
        value = inner(scope)
        if not is_number(value):
            raise CelError("no such overload")
        return -value

    return negative


# Fields and indices


def field_name(written: str) -> str:
    """The name of a field: those that CEL cannot write are escaped, as ``x__dash__y`` for ``x-y``."""
    if "__" not in written:
        return written
    for code, sign in _NAMES.items():
        written = written.replace(f"__{code}__", sign)
    if len(written) > 4 and written.startswith("__") and written.endswith("__"):
        return written[2:-2]  # a reserved word: __namespace__
    return written


def select(value: Any, name: Any) -> Any:
    """A field of a map. Raises CelError if there is none."""
    if isinstance(value, Optional):
        return _optional(value, name)
    if isinstance(value, Mapping):
        found = value.get(name, ABSENT)
        if found is not ABSENT:
            return found
        raise CelError(f"no such key: {name}")
    getter = getattr(value, "select", None)
    if getter is None:
        raise CelError("no such overload")
    return getter(name)


def _has(value: Any, name: Any) -> bool:
    return isinstance(value, Mapping) and name in value


def _optional(value: Any, name: Any) -> Optional:
    """A field or an item that may be absent."""
    if isinstance(value, Optional):
        return _optional(value.value, name) if value.present else ABSENT
    if isinstance(value, list) and isinstance(name, int):
        return Optional(True, value[name]) if 0 <= name < len(value) else ABSENT
    return Optional(True, value[name]) if _has(value, name) else ABSENT


def _member_dot(tree: Tree[Any]) -> Code:
    written = str(tree.children[1])
    full_name = dotted(tree)
    if full_name in TYPES:
        return lambda scope: Type(full_name)
    inner = _compile(tree.children[0])
    if written.startswith(OPTIONAL):
        name = field_name(written.removeprefix(OPTIONAL))
        return lambda scope: _optional(inner(scope), name)
    name = field_name(written)
    return lambda scope: select(inner(scope), name)


def dotted(tree: Any) -> str:
    """``a.b`` for nested names; "" for anything else."""
    if tree.data in ("member", "primary") and len(tree.children) == 1:
        return dotted(tree.children[0])
    if tree.data == "ident":
        return str(tree.children[0])
    if tree.data == "member_dot":
        first = dotted(tree.children[0])
        return f"{first}.{tree.children[1]}" if first else ""
    return ""


def _member_index(tree: Tree[Any]) -> Code:
    inner, index = (_compile(child) for child in tree.children)

    def code(scope: Scope) -> Any:
        value, at = inner(scope), index(scope)
        if isinstance(at, _OptionalIndex) or isinstance(value, Optional):
            return _optional(value, at.index if isinstance(at, _OptionalIndex) else at)
        if isinstance(value, list):
            if not isinstance(at, int) or isinstance(at, bool):
                raise CelError("no such overload")
            if not 0 <= at < len(value):
                raise CelError(f"index out of bounds: {at}")
            return value[at]
        return select(value, at)

    return code


class _OptionalIndex:
    def __init__(self, index: Any) -> None:
        self.index = index


# Calls


def arguments_of(tree: Tree[Any], at: int) -> list[Any]:
    return list(tree.children[at].children) if len(tree.children) > at else []


def _method(tree: Tree[Any]) -> Code:
    name, given, target = str(tree.children[1]), arguments_of(tree, 2), tree.children[0]
    space = dotted(target)
    if space == "cel" and name == "bind" and len(given) == 3:
        return _bind(given)
    if name in OPTIONAL_MACROS and len(given) == 2:
        return _mapped_optional(name, _compile(target), single_name(given[0]), _compile(given[1]))
    if name in MACROS and len(given) in (2, 3):
        count = variables(name, len(given))
        body = [_compile(one) for one in given[count:]]
        return comprehension(name, _compile(target), [single_name(one) for one in given[:count]], body)
    arguments = [_compile(one) for one in given]
    if is_namespace(space):
        return _function(f"{space}.{name}", arguments)
    inner = _compile(target)

    def code(scope: Scope) -> Any:
        return call_method(scope, name, inner(scope), [argument(scope) for argument in arguments])

    return code


def _mapped_optional(name: str, inner: Code, variable: str, body: Code) -> Code:
    """``object.?a.optMap(x, x + 1)``."""

    def code(scope: Scope) -> Any:
        value = inner(scope)
        if not isinstance(value, Optional):
            raise CelError("no such overload")
        if not value.present:
            return ABSENT
        result = body(scope.within({variable: value.value}))
        return result if name == "optFlatMap" else Optional(True, result)

    return code


def _bind(given: Sequence[Any]) -> Code:
    name, value, result = single_name(given[0]), _compile(given[1]), _compile(given[2])
    return lambda scope: result(scope.within({name: value(scope)}))


def single_name(tree: Any) -> str:
    """The name that a macro binds. Raises CelError if it is something else."""
    while len(tree.children) == 1 and tree.data != "ident":
        tree = tree.children[0]
    if tree.data != "ident":
        raise CelError("ERROR: <input>:1:1: argument is not an identifier")
    return str(tree.children[0])


def _called(tree: Tree[Any]) -> Code:
    name, given = str(tree.children[0]), arguments_of(tree, 1)
    if name == "has" and len(given) == 1:
        return _presence(given[0])
    arguments = [_compile(one) for one in given]
    if name == OPTIONAL:
        return lambda scope: _OptionalIndex(arguments[0](scope))
    return _function(name, arguments)


def _function(name: str, arguments: list[Code]) -> Code:
    return lambda scope: call_function(scope, name, [argument(scope) for argument in arguments])


def _presence(tree: Any) -> Code:
    """``has(a.b)``."""
    while len(tree.children) == 1:
        tree = tree.children[0]
    if tree.data != "member_dot":
        raise CelError("ERROR: <input>:1:4: invalid argument to has() macro")
    inner, name = _compile(tree.children[0]), field_name(str(tree.children[1]).removeprefix(OPTIONAL))

    def code(scope: Scope) -> bool:
        value = inner(scope)
        if isinstance(value, Optional):
            return value.present and _has(value.value, name)
        if not isinstance(value, Mapping):
            raise CelError("no such overload")
        return name in value

    return code


def _object(tree: Tree[Any]) -> Code:
    """``Object.spec{replicas: 1}``: what a MutatingAdmissionPolicy writes, as a map."""
    name, parts = dotted(tree.children[0]), tree.children[1].children if len(tree.children) > 1 else []
    fields = [(field_name(str(key)), _compile(value)) for key, value in zip(parts[::2], parts[1::2], strict=True)]

    def code(scope: Scope) -> dict[str, Any]:
        if name.partition(".")[0] not in scope.names:
            raise CelError(f"undeclared reference to '{name}' (in container '')")
        return {key: value(scope) for key, value in fields}

    return code


# Names and literals


def _identifier(tree: Tree[Any]) -> Code:
    name = str(tree.children[0])

    def code(scope: Scope) -> Any:
        found = scope.names.get(name, ABSENT)
        if found is not ABSENT:
            return found
        if name in TYPES:
            return Type(name)
        raise CelError(f"undeclared reference to '{name}' (in container '')")

    return code


def _literal(tree: Tree[Any]) -> Code:
    token: Any = tree.children[0]
    text, kind = str(token), token.type
    value: Any = None
    if kind == "INT_LIT":
        value = int(text, 0 if "x" in text.lower() else 10)
    elif kind == "UINT_LIT":
        value = Uint(int(text[:-1], 0 if "x" in text.lower() else 10))
    elif kind == "FLOAT_LIT":
        value = float(text)
    elif kind == "BOOL_LIT":
        value = text == "true"
    elif kind in ("STRING_LIT", "MLSTRING_LIT"):
        value = text_value(text)
    elif kind == "BYTES_LIT":
        value = text_value(text[1:]).encode()
    return lambda scope: value


def _list(tree: Tree[Any]) -> Code:
    items = [_compile(one) for one in (tree.children[0].children if tree.children else ())]
    return lambda scope: [item(scope) for item in items]


def _map(tree: Tree[Any]) -> Code:
    parts = [_compile(one) for one in (tree.children[0].children if tree.children else ())]
    pairs = list(zip(parts[::2], parts[1::2], strict=True))
    return lambda scope: {key(scope): value(scope) for key, value in pairs}


_HANDLERS: dict[str, Callable[[Any], Code]] = {
    "expr": _on_levels(_conditional),
    "conditionalor": _on_levels(_logical(decisive=True)),
    "conditionaland": _on_levels(_logical(decisive=False)),
    "relation": _on_levels(_relation),
    "addition": _on_levels(_arithmetic),
    "multiplication": _on_levels(_arithmetic),
    "unary": _on_levels(_unary),
    "member_dot": _member_dot,
    "member_dot_arg": _method,
    "member_index": _member_index,
    "member_object": _object,
    "ident_arg": _called,
    "ident": _identifier,
    "dot_ident": _identifier,
    "literal": _literal,
    "list_lit": _list,
    "map_lit": _map,
}
