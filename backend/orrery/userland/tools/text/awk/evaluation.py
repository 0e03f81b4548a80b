"""The values of an awk program, and its expressions. A value is a number, a text, or None while it is not set."""

from __future__ import annotations

import operator
import re
from collections.abc import Callable, Mapping
from typing import Any

from orrery.kernel import RandomStream
from orrery.machinery.encoding.byte_text import text_of
from orrery.machinery.expressions import numbers
from orrery.machinery.expressions.automaton import Pattern
from orrery.machinery.expressions.numbers import integer_of
from orrery.userland.options import UsageError
from orrery.userland.regular import compile_pattern
from orrery.userland.system.memory import ITEM, KeptOutput, check_size
from orrery.userland.tools.text.awk.grammar import NUMBER, Node

Value = float | str | None
_MAX_EFFORT = 256 << 20  # of one statement
_NUMBER = re.compile(rf"\s*([-+]?{NUMBER})\s*")
_FORMAT = re.compile(r"%([-+ #0]*)(\*|[0-9]{0,9})(?:\.(\*|[0-9]{0,9}))?l?(.?)")
_COMPARISONS = {
    "<": operator.lt, "<=": operator.le, "==": operator.eq, "!=": operator.ne, ">": operator.gt, ">=": operator.ge,
}


def _divisor(value: float) -> float:
    if not value:
        raise UsageError("division by zero")
    return value


_ARITHMETIC: Mapping[str, Callable[..., float]] = {
    "+": operator.add, "-": operator.sub, "*": operator.mul, "/": lambda a, b: a / _divisor(b),
    "%": lambda a, b: numbers.remainder(a, _divisor(b)), "^": numbers.power, "int": numbers.truncated,
    "sqrt": numbers.sqrt, "exp": numbers.exp, "log": numbers.log,
}


class InputText(str):
    """A text from outside the program: it is compared as a number if it looks like one."""


def number_of(value: Value) -> float:
    if isinstance(value, str):
        return float(found[1]) if (found := _NUMBER.match(value)) else 0.0
    return value or 0.0


def _is_number(value: Value) -> bool:
    return not isinstance(value, str) or (isinstance(value, InputText) and _NUMBER.fullmatch(value) is not None)


def _size(value: Value) -> int:
    return len(value) if isinstance(value, str) else 0


def _character(code: int) -> str:
    """For ``%c``. A number that is not a character gives its lowest byte."""
    return chr(code) if 0 <= code < 0xD800 or 0xE000 <= code < 0x110000 else text_of(bytes([code & 255]))


class AwkValues:
    """Raises UsageError."""

    def __init__(self, environment: Mapping[str, str], random: RandomStream, close: Callable[[str], object]) -> None:
        self.variables: dict[str, Value] = {
            "FS": " ", "OFS": " ", "RS": "\n", "ORS": "\n", "NR": 0.0, "FNR": 0.0, "SUBSEP": "\x1c", "OFMT": "%.6g",
            "CONVFMT": "%.6g", "RSTART": 0.0, "RLENGTH": -1.0,
        }
        self.arrays: dict[str, dict[str, Value]] = {"ENVIRON": {k: InputText(v) for k, v in environment.items()}}
        self._fields: list[Value] = [""]  # the record, and its fields
        self._random, self._close, self._held = random, close, 0
        self.effort = 0  # since the command last reset it: each character counts 1, and each value ITEM

    def value(self, node: Node) -> Value:
        result: Value = getattr(self, f"_{node[0]}")(*node[1:])
        self._spend(ITEM + _size(result))
        return result

    def _spend(self, effort: int) -> None:
        self.effort += effort
        if self.effort > _MAX_EFFORT:
            raise UsageError("this statement is too much work for the simulation")

    def text(self, node: Node) -> str:
        return self.text_of(self.value(node))

    def text_of(self, value: Value, form: str = "CONVFMT") -> str:
        if value is None or isinstance(value, str):
            return value or ""
        return str(int(value)) if value.is_integer() and abs(value) < 1e16 else self.formatted(
            str(self.variables[form]).replace("s", "g"), [value])

    def holds(self, node: Node) -> bool:
        value = self.value(node)
        return bool(number_of(value) if _is_number(value) else value)

    def formatted(self, form: str, values: list[Value]) -> str:
        """As printf."""
        left, size = values[::-1], 0

        def one(found: re.Match[str]) -> str:
            nonlocal size
            if found[4] == "%":
                return "%"
            if not found[4] or found[4] not in "cdiouxXeEfgGs" or len(left) <= found[0].count("*"):
                raise UsageError(f"the format {found[0]} lacks its argument, or is not simulated")
            width, digits = (
                str(integer_of(number_of(left.pop()))) if each == "*" else each for each in found.group(2, 3)
            )
            digits = None if digits and digits[0] == "-" else digits  # C ignores a negative precision
            value, kind = left.pop(), found[4]
            size += abs(int(width or 0)) + int(digits or 0) + _size(value)
            check_size(size)
            shown: Any = self.text_of(value) if kind == "s" else number_of(value)
            if kind == "c":
                shown, kind = _character(integer_of(shown)) if _is_number(value) else str(value)[:1], "s"
            spec = f"%{found[1]}{width}{'' if digits is None else '.' + digits}{kind}"
            return str(spec % (integer_of(shown) if kind in "diouxX" else shown))

        return _FORMAT.sub(one, form)

    # -- places

    def _key(self, place: Node) -> Node:
        """The place with its subscript computed, so that this happens once."""
        return place if place[0] == "variable" else (*place[:-1], ("value", self.value(place[-1])))

    def store(self, place: Node, value: Value) -> Value:
        if place[0] == "field" or place == ("variable", "NF"):
            self._store_field(self._index(place[1]) if place[0] == "field" else None, value)
            return value
        key = place[1] if place[0] == "variable" else self.text(place[2])
        table = self.variables if place[0] == "variable" else self.arrays.setdefault(place[1], {})
        self._held += _size(value) - (_size(table[key]) if key in table else -len(key) - ITEM)
        check_size(self._held)
        table[key] = value
        return value

    def delete(self, name: str, key: Node | None) -> None:
        table = self.arrays.setdefault(name, {})
        for each in [*table] if key is None else [self.text(key)]:
            self._held -= len(each) + ITEM + _size(table.pop(each)) if each in table else 0

    def _store_field(self, index: int | None, value: Value) -> None:
        """None: the number of fields."""
        if index == 0:
            record = self.text_of(value)
            self._fields = [InputText(record), *self._parts(record, ("variable", "FS"))]
            return
        fields, count = self._fields, max(0, integer_of(number_of(value))) if index is None else index
        check_size(count * ITEM)
        self._spend(max(count, len(fields)) * ITEM)
        fields += [""] * (count + 1 - len(fields))
        fields[count + (index is None):None if index is None else count + 1] = [] if index is None else [value]
        mark = self.text_of(self.variables["OFS"])
        check_size(len(mark) * len(fields) + sum(map(_size, fields[1:])))
        fields[0] = InputText(mark.join(map(self.text_of, fields[1:])))

    def _index(self, node: Node) -> int:
        if (index := integer_of(number_of(self.value(node)))) < 0:
            raise UsageError(f"negative field index ${index}")
        return index

    def _regex(self, node: Node) -> Pattern:
        return node[1] if node[0] == "pattern" else compile_pattern(self.text(node), extended=True, dialect="awk")

    def _parts(self, text: str, separator: Node) -> list[InputText]:
        mark = None if separator[0] == "pattern" else self.text(separator)
        if mark is not None and len(mark) < 2:
            parts = re.findall(r"[^ \t\n]+", text) if mark == " " else text.split(mark) if mark else [*text]
        else:
            ends = [0, *(at for found in self._regex(separator).finditer(text) if found[0] for at in found.span())]
            parts = [text[begin:end] for begin, end in zip(ends[::2], [*ends[1::2], len(text)], strict=True)]
        check_size(len(parts) * ITEM)
        self._spend(len(parts) * ITEM)
        return [*map(InputText, parts)] if text else []

    # -- the kinds of expressions

    def _value(self, constant: Value) -> Value:
        return constant

    def _group(self, inner: Node) -> Value:
        return self.value(inner)

    def _variable(self, name: str) -> Value:
        return float(len(self._fields) - 1) if name == "NF" else self.variables.get(name)

    def _field(self, node: Node) -> Value:
        index = self._index(node)
        return self._fields[index] if index < len(self._fields) else ""

    def _element(self, name: str, subscript: Node) -> Value:
        key, table = self.text(subscript), self.arrays.setdefault(name, {})
        return table[key] if key in table else self.store(("element", name, ("value", key)), None)

    def _list(self, nodes: tuple[Node, ...]) -> Value:
        return self.joined([*map(self.text, nodes)], "SUBSEP")

    def joined(self, texts: list[str], separator: str) -> str:
        mark = self.text_of(self.variables[separator])
        check_size(sum(map(len, texts)) + len(mark) * len(texts))
        return mark.join(texts)

    def _has(self, key: Node, name: str) -> Value:
        return float(self.text(key) in self.arrays.get(name, ()))

    def _pattern(self, pattern: Pattern) -> Value:
        return float(pattern.matches(self.text_of(self._fields[0])))

    def _not(self, node: Node) -> Value:
        return float(not self.holds(node))

    def _choice(self, condition: Node, then: Node, otherwise: Node) -> Value:
        return self.value(then if self.holds(condition) else otherwise)

    def _assign(self, sign: str, place: Node, node: Node) -> Value:
        value, place = self.value(node), self._key(place)
        return self.store(place, _ARITHMETIC[sign](number_of(self.value(place)), number_of(value)) if sign else value)

    def _binary(self, sign: str, left: Node, right: Node) -> Value:
        if sign in ("&&", "||"):
            return float(self.holds(right) if self.holds(left) == (sign == "&&") else sign == "||")
        if sign in ("~", "!~"):
            return float(self._regex(right).matches(self.text(left)) == (sign == "~"))
        a, b = self.value(left), self.value(right)
        if sign in _ARITHMETIC:
            return _ARITHMETIC[sign](number_of(a), number_of(b))
        if sign and _is_number(a) and _is_number(b):
            return float(_COMPARISONS[sign](number_of(a), number_of(b)))
        check_size(_size(a) + _size(b))
        a, b = self.text_of(a), self.text_of(b)
        return float(_COMPARISONS[sign](a, b)) if sign else str(a + b)

    def _split(self, node: Node, name: str, separator: Node) -> Value:
        parts = self._parts(self.text(node), separator)
        self.delete(name, None)
        for number, part in enumerate(parts, 1):
            self.store(("element", name, ("value", str(number))), part)
        return float(len(parts))

    def _match(self, node: Node, pattern: Node) -> Value:
        found = self._regex(pattern).search(self.text(node))
        begin, end = found.span() if found else (-1, -2)
        self.variables |= {"RSTART": begin + 1.0, "RLENGTH": float(end - begin)}
        return begin + 1.0

    def _substitute(self, everywhere: bool, pattern: Node, new: Node, place: Node) -> Value:
        place, parts = self._key(place), re.findall(r"\\[\\&]|&|\\|[^\\&]+", self.text(new))
        text, made, at, count = self.text(place), KeptOutput(), 0, 0.0
        for found in self._regex(pattern).finditer(text):
            self._spend(ITEM * (1 + len(parts)))
            made(text[at:found.span()[0]])
            for part in parts:
                made(found[0] if part == "&" else part[-1] if part[0] == "\\" else part)
            at, count = found.span()[1], count + 1
            if not everywhere:
                break
        if count:
            self.store(place, made.text + text[at:])
        return count

    def _call(self, name: str, nodes: tuple[Node, ...]) -> Value:
        if name == "length" and nodes[0][0] == "variable" and nodes[0][1] in self.arrays:
            return float(len(self.arrays[nodes[0][1]]))
        values = [*map(self.value, nodes)]
        text = self.text_of(values[0]) if values else ""
        if name in _ARITHMETIC:
            return _ARITHMETIC[name](number_of(values[0]))
        if name == "substr":
            begin = max(0, integer_of(number_of(values[1])) - 1)
            return text[begin:begin + max(0, integer_of(number_of(values[2]))) if values[2:] else None]
        if name == "sprintf":
            return self.formatted(text, values[1:])
        if name in ("length", "index"):
            return float(len(text) if name == "length" else text.find(self.text_of(values[1])) + 1)
        if name in ("tolower", "toupper"):
            return text.lower() if name == "tolower" else text.upper()
        if name == "close":
            self._close(text)
        elif name == "srand" and values:
            self._random = RandomStream(0, text)
        return self._random.unit() if name == "rand" else 0.0
