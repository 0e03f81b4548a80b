"""Reads an awk program into trees of tuples, each with the name of its kind first."""

from __future__ import annotations

import re
from typing import Any, NamedTuple

from orrery.userland.regular import BRACKETS, CONTROLS, compile_pattern
from orrery.userland.tools.text.scanner import ScriptScanner, TextScriptError

Node = tuple[Any, ...]
RECORD: Node = ("field", ("value", 0.0))
NUMBER = r"(?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:[eE][-+]?[0-9]+)?"
FUNCTIONS = {  # the least and the most arguments
    "length": (0, 1), "substr": (2, 3), "index": (2, 2), "split": (2, 3), "sub": (2, 3), "gsub": (2, 3),
    "match": (2, 2), "sprintf": (1, 99), "tolower": (1, 1), "toupper": (1, 1), "int": (1, 1), "sqrt": (1, 1),
    "exp": (1, 1), "log": (1, 1), "rand": (0, 0), "srand": (0, 1), "fflush": (0, 1), "close": (1, 1),
}
_KEYWORDS = (
    "BEGIN|END|if|else|while|for|do|in|break|continue|next|nextfile|exit|return|delete|print|printf|getline|function"
    "|func|ARGV|ARGC|IGNORECASE"
)
_NAME = rf"(?!(?:{_KEYWORDS})\b)[A-Za-z_][A-Za-z0-9_]*+"
_END = r"(?=[;\n}]|\Z)"
_GAP = r"(?:\s|#.*)*"
# From the weakest to the strongest. Nothing stands between texts that are joined.
_OPERATORS = (
    r"\|\|", "&&", r"in\b", "!?~", "[<>=!]=|<|>(?!>)", rf'(?={_NAME}|[0-9."$(])', "[-+]", "[*/%]",
)
_PRINT: Node = ("print", "print", (RECORD,), None, None)
_PLACES = ("variable", "element", "field")


class AwkRule(NamedTuple):
    """``first``: "BEGIN", "END", a condition, or None for every record; ``last`` ends a range."""

    first: Node | str | None
    last: Node | None
    action: Node


def awk_text(text: str) -> str:
    """A text with its escapes replaced."""
    known = {**CONTROLS, "b": "\b", "\\": "\\", '"': '"', "/": "/"}
    return re.sub(r"\\(?:([0-7]{1,3})|x([0-9a-fA-F]{2})|(.))", lambda found: (
        known.get(found[3], found[0]) if found[3] else chr(int(found[1], 8) if found[1] else int(found[2], 16))
    ), text)


class AwkReader(ScriptScanner):
    """Raises TextScriptError."""

    def __init__(self, text: str) -> None:
        super().__init__(text, r"(?:[ \t]|\\\n|#.*)*")
        self._is_printing = False  # > redirects

    def rules(self) -> list[AwkRule]:
        rules: list[AwkRule] = []
        while self.take(r"(?:[\s;]|#.*)*+(?!\Z)") is not None:
            first = self.take(r"(?:BEGIN|END)\b") or (None if self.take(r"(?=\{)") is not None else self._expression())
            last = self._expression() if self.take(f",{_GAP}") else None
            is_bare = not isinstance(first, str) and self.take(_END) is not None
            self.expect("" if is_bare else r"(?=\{)")
            rules.append(AwkRule(first, last, _PRINT if is_bare else self._statement()))
        return rules

    def _statement(self) -> Node:
        self.take(_GAP)
        if self.take(r"\{"):
            inside: list[Node] = []
            while not self.take(r"(?:[\s;]|#.*)*+\}"):
                inside.append(self._statement())
            return ("block", inside)
        word = self.take(r"(?:if|while|do|for)\b|;")
        if word == "if":
            condition, then = self._condition(), self._statement()
            return ("if", condition, then, self._statement() if self.take(r"[\s;]*else\b") else None)
        if word == "while":
            return ("loop", None, self._condition(), None, self._statement(), False)
        if word == "do":
            body, _ = self._statement(), self.expect(r"\s*while\b")
            return ("loop", None, self._condition(), None, body, True)
        if word == "for":
            self.expect(r"\(")
            if names := self.take(rf"{_NAME}\s+in\s+{_NAME}\s*\)"):
                return ("each", *names[:-1].split()[::2], self._statement())
            parts = [None if self.take(end) else self._until(end) for end in (";", ";", r"\)")]
            return ("loop", *parts, self._statement(), False)
        made = ("block", []) if word else self._simple()
        self.expect("" if word else f";|{_END}")
        return made

    def _simple(self) -> Node:
        word = self.take(r"(?:printf?|next|nextfile|break|continue|exit|delete|getline)\b")
        if word is None:
            return ("expression", self._expression())
        if word == "delete":
            return ("delete", self.expect(_NAME), ("list", self._list(r"\]")) if self.take(r"\[") else None)
        is_bare = self.take(rf"{_END}|(?=>)") is not None
        if word == "getline":
            return ("getline", RECORD if is_bare else ("variable", self.expect(_NAME)))
        if not word.startswith("print"):
            return ("jump", word, self._expression() if word == "exit" and not is_bare else None)
        self._is_printing = True
        values = (RECORD,) if is_bare else self._list("")
        mode, self._is_printing = self.take(">>?"), False
        values = values[0][1] if len(values) == 1 and values[0][0] == "list" else values
        return ("print", word, values, mode, self._expression() if mode else None)

    def _condition(self) -> Node:
        self.expect(r"\(")
        return self._until(r"\)")

    def _until(self, end: str) -> Node:
        values = self._list(end)
        return values[0] if len(values) == 1 else ("list", values)

    def _list(self, end: str) -> tuple[Node, ...]:
        before, self._is_printing = self._is_printing, self._is_printing and end in ("", ":")
        values = [self._expression()]
        while self.take(f",{_GAP}"):
            values.append(self._expression())
        self._is_printing = before
        self.expect(end)
        return tuple(values)

    def _expression(self) -> Node:
        condition = self._binary(0)
        return ("choice", condition, self._until(":"), self._expression()) if self.take(r"\?") else condition

    def _binary(self, level: int) -> Node:
        if level == len(_OPERATORS):
            return self._unary()
        left = self._binary(level + 1)
        while (operator := self.take("(?!>)" * self._is_printing + f"(?:{_OPERATORS[level]})")) is not None:
            self.take(_GAP if level < 2 else "")
            left = ("has", left, self.expect(_NAME)) if operator == "in" else (
                "binary", operator, left, self._binary(level + 1))
        return left

    def _unary(self) -> Node:
        if sign := self.take(r"!|-(?!-)|\+(?!\+)"):
            return ("not", self._unary()) if sign == "!" else ("binary", sign, ("value", 0.0), self._unary())
        term = self._term()
        if term[0] in _PLACES:
            if operator := self.take(r"[-+*/%^]?=(?!=)"):
                return ("assign", operator[:-1], term, self._expression())
            if operator := self.take(r"\+\+|--"):
                term = ("binary", "+" if operator == "--" else "-", ("assign", operator[0], term, ("value", 1.0)),
                        ("value", 1.0))
        return ("binary", "^", term, self._unary()) if self.take(r"\^") else term

    def _term(self) -> Node:
        if number := self.take(NUMBER):
            return ("value", float(number))
        if text := self.take(r'"(?:\\.|[^"\\\n])*+"'):
            return ("value", awk_text(text[1:-1]))
        if text := self.take(rf"/(?:\\.|{BRACKETS}|[^/\\\n])*+/"):
            return ("pattern", compile_pattern(text[1:-1], extended=True, dialect="awk"))
        word = self.expect(rf"[$(]|\+\+|--|{_NAME}")
        if word in "$(":
            return ("field", self._term()) if word == "$" else ("group", inner) if (
                inner := self._until(r"\)"))[0] in _PLACES else inner
        if word in ("++", "--"):
            return ("assign", word[0], self._place(self._term()), ("value", 1.0))
        if self.take(r"\(", skip=word in FUNCTIONS):
            return self._call(word, () if self.take(r"\)") else self._list(r"\)"))
        if word in FUNCTIONS:
            return self._call(word, ())
        return ("element", word, ("list", self._list(r"\]"))) if self.take(r"\[") else ("variable", word)

    def _call(self, name: str, values: tuple[Node, ...]) -> Node:
        if name not in FUNCTIONS or not FUNCTIONS[name][0] <= len(values) <= FUNCTIONS[name][1]:
            raise TextScriptError(f"the function {name} with {len(values)} arguments is unknown or not simulated")
        if name in ("sub", "gsub"):
            return ("substitute", name == "gsub", *values[:2], self._place((*values, RECORD)[2]))
        if name == "split":
            return ("split", values[0], self._place(values[1], ("variable",))[1], (*values, ("variable", "FS"))[2])
        return ("match", *values) if name == "match" else ("call", name, values or (RECORD,) * (name == "length"))

    def _place(self, node: Node, kinds: tuple[str, ...] = _PLACES) -> Node:
        self.expect("" if node[0] in kinds else "(?!)")
        return node
