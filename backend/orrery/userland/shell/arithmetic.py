"""``$((...))``: arithmetic with 64-bit integers."""

from __future__ import annotations

import ast
import operator
import re
from collections.abc import Callable, MutableMapping

LONGEST = 500
_ASSIGNMENT = re.compile(r"\s*([A-Za-z_]\w*)\s*(\+\+|--|[-+*/%]?=(?!=))(.*)", re.DOTALL)
_VARIABLE = re.compile(r"\$\{?([A-Za-z_]\w*|\d)\}?")

_BINARY: dict[type[ast.operator], Callable[[int, int], int]] = {
    ast.Add: operator.add, ast.Sub: operator.sub, ast.Mult: operator.mul, ast.BitAnd: operator.and_,
    ast.BitOr: operator.or_, ast.BitXor: operator.xor,
}
_COMPARE: dict[type[ast.cmpop], Callable[[int, int], bool]] = {
    ast.Lt: operator.lt, ast.Gt: operator.gt, ast.LtE: operator.le, ast.GtE: operator.ge, ast.Eq: operator.eq,
    ast.NotEq: operator.ne,
}


def result_of(text: str, variables: MutableMapping[str, str]) -> int:
    """The result of an expression, after performing its assignments. Raises ValueError if it is invalid."""
    found = _ASSIGNMENT.fullmatch(text)
    if found is not None:
        name, sign, rest = found[1], found[2], found[3]
        before = _number(variables.get(name, "0"))
        if sign in ("++", "--") and rest.strip():
            raise ValueError("arithmetic syntax error")
        after = before + (1 if sign == "++" else -1) if sign in ("++", "--") else result_of(
            rest if sign == "=" else f"{name} {sign[0]} ({rest})", variables
        )
        variables[name] = str(after)
        return before if sign in ("++", "--") else after
    plain = _VARIABLE.sub(r"\1", text).replace("&&", " and ").replace("||", " or ").strip() or "0"
    plain = re.sub(r"!(?!=)", " not ", plain)
    plain = re.sub(r"\b0+(?=\d)", "", plain)
    if len(plain) > LONGEST:
        raise ValueError("arithmetic syntax error")
    try:
        return _value(ast.parse(plain, mode="eval").body, variables)
    except (SyntaxError, RecursionError, MemoryError):
        raise ValueError("arithmetic syntax error") from None


def _number(text: str) -> int:
    try:
        return int(text or "0")
    except ValueError:
        return 0


def _value(node: ast.expr, variables: MutableMapping[str, str]) -> int:
    if isinstance(node, ast.Constant) and isinstance(node.value, int):
        return _wrapped(node.value)
    if isinstance(node, ast.Name):
        return _number(variables.get(node.id, "0"))
    if isinstance(node, ast.BinOp):
        left, right = _value(node.left, variables), _value(node.right, variables)
        if isinstance(node.op, ast.Div | ast.Mod):
            if right == 0:
                raise ValueError("divide by zero")
            quotient = abs(left) // abs(right) * (1 if left * right >= 0 else -1)
            return quotient if isinstance(node.op, ast.Div) else left - quotient * right
        if isinstance(node.op, ast.Pow):
            if right < 0:
                raise ValueError("exponent less than 0")
            return _wrapped(pow(left, right, 1 << 64))
        if type(node.op) in _BINARY:
            return _wrapped(_BINARY[type(node.op)](left, right))
    if isinstance(node, ast.UnaryOp):
        value = _value(node.operand, variables)
        return int(not value) if isinstance(node.op, ast.Not) else -value if isinstance(node.op, ast.USub) else value
    if isinstance(node, ast.BoolOp):
        values = (bool(_value(each, variables)) for each in node.values)
        return int(all(values) if isinstance(node.op, ast.And) else any(values))
    if isinstance(node, ast.Compare) and len(node.ops) == 1 and type(node.ops[0]) in _COMPARE:
        left, right = _value(node.left, variables), _value(node.comparators[0], variables)
        return int(_COMPARE[type(node.ops[0])](left, right))
    raise ValueError("arithmetic syntax error")


def _wrapped(value: int) -> int:
    return (value + (1 << 63)) % (1 << 64) - (1 << 63)
