"""``$((...))``: arithmetic with 64-bit integers and the operators of C."""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Mapping
from typing import Protocol

from orrery.userland.shell.flow import ShellError

_MAX_TOKENS, _MAX_DEPTH = 2000, 40
_TOKEN = re.compile(
    r"\d[\w#]*|[A-Za-z_]\w*(?:\[(?:[^][]|\[[^][]*\])*\])?|(?:\+\+|--)(?!\s*[\d(])|\*\*|&&|\|\|"
    r"|(?:<<|>>|[-+*/%&|^<>=!])=?|\S"
)
_NUMBER = re.compile(r"(?:(\d\d?)#|(0[xX])|(?=(0))|)([0-9a-zA-Z]{1,70})")
_ORDER = (",", "?", "||", "&&", "|", "^", "&", "== !=", "< > <= >=", "<< >>", "+ -", "* / %", "**")
_LEVELS = {sign: level for level, signs in enumerate(_ORDER) for sign in signs.split()}
_ASSIGNING = ("=", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<=", ">>=")


def _quotient(left: int, right: int) -> int:
    if right == 0:
        raise ShellError("division by 0")
    return abs(left) // abs(right) * (1 if left * right >= 0 else -1)


def _power(left: int, right: int) -> int:
    if right < 0:
        raise ShellError("exponent less than 0")
    return pow(left, right, 1 << 64)


_BINARY: Mapping[str, Callable[[int, int], int]] = {
    "+": operator.add, "-": operator.sub, "*": operator.mul, "&": operator.and_, "|": operator.or_, "^": operator.xor,
    "<": operator.lt, ">": operator.gt, "<=": operator.le, ">=": operator.ge, "==": operator.eq, "!=": operator.ne,
    "/": _quotient, "%": lambda a, b: a - _quotient(a, b) * b, "**": _power, ",": lambda a, b: b, "": lambda a, b: b,
    "<<": lambda a, b: a << b % 64, ">>": lambda a, b: a >> b % 64,
    "&&": lambda a, b: bool(a and b), "||": lambda a, b: bool(a or b),
}


class ArithmeticVariables(Protocol):
    def get(self, reference: str, /) -> str | None: ...

    def __setitem__(self, reference: str, value: str, /) -> None: ...


def result_of(text: str, variables: ArithmeticVariables) -> int:
    """The result of an expression, after performing its assignments. Raises ShellError."""
    return _Calculation(variables).whole(text, 0)


def _wrapped(value: int) -> int:
    return (value + (1 << 63)) % (1 << 64) - (1 << 63)


class _Calculation:
    """A side of ``&&``, ``||`` or ``?`` that does not count is read, but not ``live``."""

    def __init__(self, variables: ArithmeticVariables) -> None:
        self._variables, self._left = variables, _MAX_TOKENS
        self._tokens, self._text = [""], ""  # the next token is the last

    def whole(self, text: str, depth: int) -> int:
        outer = self._tokens, self._text
        self._tokens, self._text = ["", *reversed(_TOKEN.findall(text[:10 * _MAX_TOKENS]))], text.strip()[:80]
        self._left -= max(len(self._tokens), len(text) // 10)
        value = self._value(0, True, depth) if text.strip() else 0
        self._expect("")
        self._tokens, self._text = outer
        return value

    def _expect(self, sign: str) -> None:
        if self._tokens.pop() != sign:
            raise ShellError(f"{self._text}: arithmetic syntax error")

    def _value(self, least: int, live: bool, depth: int) -> int:
        left = self._operand(live, depth + 1)
        while (level := _LEVELS.get(self._tokens[-1], -1)) >= least:
            sign = self._tokens.pop()
            if sign == "?":
                first = self._value(0, live and bool(left), depth + 1)
                self._expect(":")
                second = self._value(level, live and not left, depth + 1)
                left = first if left else second
            else:
                counts = live and sign != ("||" if left else "&&")
                right = self._value(level + (sign != "**"), counts, depth + 1)
                left = _wrapped(_BINARY[sign](left, right)) if live else 0
        return left

    def _operand(self, live: bool, depth: int) -> int:
        if depth > _MAX_DEPTH or self._left < 0:
            raise ShellError(f"{self._text}: the expression is too long or too deeply nested for the simulation")
        token = self._tokens.pop()
        if token == "(":
            value = self._value(0, live, depth)
            self._expect(")")
            return value
        if token in ("-", "+", "!", "~"):
            value = self._operand(live, depth + 1)
            return {"-": _wrapped(-value), "+": value, "!": int(not value), "~": ~value}[token]
        step = token if token in ("++", "--") else ""
        name = self._tokens.pop() if step else token
        if not name.partition("[")[0].isidentifier():
            try:
                base, hexadecimal, octal, digits = _NUMBER.findall(token if _NUMBER.fullmatch(token) else "")[0]
                return _wrapped(int(digits, int(base or (16 if hexadecimal else 8 if octal else 10))))
            except (IndexError, ValueError):
                raise ShellError(f"{self._text}: arithmetic syntax error") from None
        sign = step or (self._tokens.pop() if self._tokens[-1] in ("++", "--", *_ASSIGNING) else "")
        text = (self._variables.get(name) or "") if live and sign != "=" else ""
        before = self.whole(text.replace("[", "$"), depth)  # a value may be an expression, without subscripts
        right = self._value(1, live, depth) if sign in _ASSIGNING else 1
        if not sign or not live:
            return before
        after = _wrapped(_BINARY[sign[:-1]](before, right))
        self._variables[name] = str(after)
        return after if step or sign in _ASSIGNING else before
