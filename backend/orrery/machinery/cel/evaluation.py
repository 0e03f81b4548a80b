"""Evaluates CEL expressions on JSON documents.

An expression is compiled once into a closure. Why not the evaluator of a library: ``docs/decisions/0019-cel.md``.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import lru_cache
from typing import TYPE_CHECKING, Any

from orrery.machinery.cel.comprehensions import comprehension, variables
from orrery.machinery.cel.functions import call_function, call_method, is_namespace
from orrery.machinery.cel.operators import RELATIONS, calculate, negative
from orrery.machinery.cel.places import located
from orrery.machinery.cel.scope import CALL_LIMIT, Code, Scope, as_bool
from orrery.machinery.cel.syntax import bytes_value, is_optional, parse, text_value
from orrery.machinery.cel.values import ABSENT, TYPES, CelError, Optional, TooExpensive, Type, is_key, is_number, whole

if TYPE_CHECKING:
    from lark import Tree

OPTIONAL_MACROS = ("optMap", "optFlatMap")
TOO_DEEP = "ERROR: <input>:-1:0: expression recursion limit exceeded"
_NAMES = {"dot": ".", "dash": "-", "slash": "/", "underscores": "__"}


class _InvalidLiteral(Exception):
    """With its place and the problem."""


class Program:
    """A compiled expression."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.tree = parse(text)
        try:
            self._code = _compile(self.tree)
        except _InvalidLiteral as error:
            raise CelError(located(text, *error.args)) from None
        except RecursionError:
            raise CelError(TOO_DEEP) from None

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
    tree = innermost(tree)
    handler = _HANDLERS.get(tree.data)
    if handler is None:
        raise CelError(f"ERROR: <input>:1:1: unsupported syntax {tree.data}")
    return handler(tree)


def innermost(tree: Any) -> Any:
    """A part without the levels of the grammar that have no operator, and without parentheses."""
    while len(tree.children) == 1 and tree.data in _LEVELS:
        tree = tree.children[0]
    return tree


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
    return lambda scope: negative(inner(scope))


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
        if _has(value, name):
            return value[name]
        raise CelError(f"no such key: {name}")
    getter = getattr(value, "select", None)
    if getter is None:
        raise CelError(f"no such key: {name}" if isinstance(name, str) else "no such overload")
    return getter(name)


def _has(value: Any, name: Any) -> bool:
    return isinstance(value, Mapping) and (is_key(name) or is_number(name)) and name in value


def _optional(value: Any, name: Any) -> Optional:
    """A field or an item that may be absent."""
    if isinstance(value, Optional):
        return _optional(value.value, name) if value.present else ABSENT
    if isinstance(value, list) and isinstance(name, int):
        return Optional(True, value[name]) if 0 <= name < len(value) else ABSENT
    return Optional(True, value[name]) if _has(value, name) else ABSENT


def _member_dot(tree: Tree[Any]) -> Code:
    full_name = dotted(tree)
    if full_name in TYPES:
        return lambda scope: Type(full_name)
    inner, name = _compile(tree.children[0]), field_name(str(tree.children[1]))
    return lambda scope: select(inner(scope), name)


def _optional_dot(tree: Tree[Any]) -> Code:
    inner, name = _compile(tree.children[0]), field_name(str(tree.children[1]))
    return lambda scope: _optional(inner(scope), name)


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
        if tree.data == "optional_index" or isinstance(value, Optional):
            return _optional(value, at)
        if isinstance(value, list):
            if not is_number(at) or at % 1:
                raise CelError("no such overload")
            if not 0 <= at < len(value):
                raise CelError(f"index out of bounds: {at}")
            return value[int(at)]
        return select(value, at)

    return code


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
    if count := variables(name, len(given)):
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
    tree = innermost(tree)
    if tree.data != "ident":
        raise CelError("ERROR: <input>:1:1: argument is not an identifier")
    return str(tree.children[0])


def _called(tree: Tree[Any]) -> Code:
    name, given = str(tree.children[0]), arguments_of(tree, 1)
    if name == "has" and len(given) == 1:
        return _presence(given[0])
    return _function(name, [_compile(one) for one in given])


def _function(name: str, arguments: list[Code]) -> Code:
    return lambda scope: call_function(scope, name, [argument(scope) for argument in arguments])


def _presence(tree: Any) -> Code:
    """``has(a.b)``."""
    tree = innermost(tree)
    if tree.data != "member_dot":
        raise CelError("ERROR: <input>:1:4: invalid argument to has() macro")
    inner, name = _compile(tree.children[0]), field_name(str(tree.children[1]))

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
    name, *entries = dotted(tree.children[0]), *tree.children[1:]
    fields = _entries(entries, lambda key: lambda scope: field_name(str(key)))

    def code(scope: Scope) -> dict[Any, Any]:
        if name.partition(".")[0] not in scope.names:
            raise CelError(f"undeclared reference to '{name}' (in container '')")
        return fields(scope)

    return code


# Names and literals


def _identifier(tree: Tree[Any]) -> Code:
    name = str(tree.children[0])

    def code(scope: Scope) -> Any:
        if name in scope.names:
            return scope.names[name]
        if name in TYPES:
            return Type(name)
        raise CelError(f"undeclared reference to '{name}' (in container '')")

    return code


def _literal(tree: Tree[Any]) -> Code:
    token: Any = tree.children[0]
    name, read = _LITERALS[token.type]
    try:
        value = read(str(token))
    except (ValueError, CelError):
        raise _InvalidLiteral(token.start_pos, f"invalid {name} literal") from None
    return lambda scope: value


def _integer(text: str) -> int:
    return int(text, 16 if "x" in text else 10)


def _value_of(entry: Tree[Any]) -> Callable[[Scope], Optional]:
    """The value of an entry of a list, map or object; absent if the entry is to be left out."""
    value = _compile(entry.children[-1])
    if not is_optional(entry):
        return lambda scope: Optional(True, value(scope))

    def code(scope: Scope) -> Optional:
        found = value(scope)
        if not isinstance(found, Optional):
            raise CelError("cannot initialize optional entry from non-optional value")
        return found

    return code


def _list(tree: Tree[Any]) -> Code:
    items = [_value_of(entry) for entry in tree.children]
    return lambda scope: [found.value for item in items if (found := item(scope)).present]


def _entries(entries: Sequence[Any], compile_key: Callable[[Any], Code]) -> Callable[[Scope], dict[Any, Any]]:
    pairs = [(compile_key(entry.children[0]), _value_of(entry)) for entry in entries]

    def code(scope: Scope) -> dict[Any, Any]:
        made: dict[Any, Any] = {}
        for key_code, value_code in pairs:
            key, found = key_code(scope), value_code(scope)
            if not is_key(key):
                raise CelError("unsupported key type")
            if found.present:
                made[key] = found.value
        return made

    return code


_LITERALS: dict[str, tuple[str, Callable[[str], Any]]] = {
    "INT_LIT": ("int", lambda text: whole(_integer(text))),
    "UINT_LIT": ("uint", lambda text: whole(_integer(text[:-1]), unsigned=True)),
    "FLOAT_LIT": ("double", float),
    "BOOL_LIT": ("bool", lambda text: text == "true"),
    "NULL_LIT": ("null", lambda text: None),
    "STRING_LIT": ("string", text_value),
    "MLSTRING_LIT": ("string", text_value),
    "BYTES_LIT": ("bytes", bytes_value),
}
_LEVELS = (
    "expr", "conditionalor", "conditionaland", "relation", "addition", "multiplication", "unary", "member", "primary",
    "paren_expr",
)
_HANDLERS: dict[str, Callable[[Any], Code]] = {
    "expr": _conditional,
    "conditionalor": _logical(decisive=True),
    "conditionaland": _logical(decisive=False),
    "relation": _relation,
    "addition": _arithmetic,
    "multiplication": _arithmetic,
    "unary": _unary,
    "member_dot": _member_dot,
    "optional_dot": _optional_dot,
    "member_dot_arg": _method,
    "member_index": _member_index,
    "optional_index": _member_index,
    "member_object": _object,
    "ident_arg": _called,
    "dot_ident_arg": _called,
    "ident": _identifier,
    "dot_ident": _identifier,
    "literal": _literal,
    "list_lit": _list,
    "map_lit": lambda tree: _entries(tree.children, _compile),
}
