"""Reads a jq program into a tree of tuples, each with the name of its kind first."""

from __future__ import annotations

import json
import re
from typing import Any

from orrery.userland.tools.text.jq.values import whole_characters
from orrery.userland.tools.text.scanner import ScriptScanner, TextScriptError

Tree = tuple[Any, ...]
SAME: Tree = ("same",)

_NAME = r"[A-Za-z_][A-Za-z0-9_]*"
_NUMBER = r"[0-9]+(?:\.[0-9]*)?(?:[eE][-+]?[0-9]+)?"
# From the weakest to the strongest.
_OPERATORS = (
    r",", r"//(?!=)", r"\|=|[-+*]=|=(?!=)", r"or\b", r"and\b", r"[=!<>]=|[<>]", r"[-+](?!=)", r"[*%](?!=)|/(?![/=])",
)
_CONSTANTS = {"true": True, "false": False, "null": None}


def parse(text: str) -> Tree:
    """Raises TextScriptError."""
    reader = _Reader(text, r"(?:\s|#.*)*")
    tree = SAME if reader.take(r"\Z") is not None else reader.pipe()
    reader.expect(r"\Z")
    return tree


class _Reader(ScriptScanner):
    def pipe(self, level: int = 0) -> Tree:
        """``level`` 1 stops at a comma."""
        left = self._binary(level)
        return ("pipe", left, self.pipe(level)) if self.take(r"\|") else left

    def _binary(self, level: int) -> Tree:
        if level == len(_OPERATORS):
            term = self._term()
            if not self.take(r"as\b"):
                return term
            name = self.expect(rf"\${_NAME}")
            self.expect(r"\|")
            return ("bind", term, name, self.pipe())
        left = self._binary(level + 1)
        while operator := self.take(_OPERATORS[level]):
            left = ("assign" if level == 2 else "binary", operator, left, self._binary(level + 1))
        return left

    def _until(self, end: str) -> Tree:
        inside = self.pipe()
        self.expect(end)
        return inside

    def _term(self) -> Tree:
        term = self._first()
        while True:
            if name := self.take(rf"\.{_NAME}"):
                term = ("index", term, ("value", name[1:]))
            elif self.take(r'\."'):
                term = ("index", term, self._string())
            elif self.take(r"\.?\["):
                term = self._brackets(term)
            elif self.take(r"\?"):
                term = ("try", term, None)
            else:
                return term

    def _brackets(self, term: Tree) -> Tree:
        if self.take(r"\]"):
            return ("each", term)
        first = ("value", None) if self.take(r"(?=:)") is not None else self.pipe()
        if self.take(":"):
            return ("slice", term, first, ("value", None) if self.take(r"\]") else self._until(r"\]"))
        self.expect(r"\]")
        return ("index", term, first)

    def _first(self) -> Tree:
        if self.take(r"\.\."):
            return ("call", "recurse", ())
        if self.take(r'(?=\.[A-Za-z_"])|\.') is not None:
            return SAME
        if number := self.take(_NUMBER):
            return ("value", float(number))
        if name := self.take(rf"\${_NAME}"):
            return ("variable", name)
        if sign := self.take(r'[-"(\[{]'):
            return self._after_sign(sign)
        return self._after_name(self.expect(rf"(?!(?:def|foreach|label)\b)@?{_NAME}"))

    def _after_sign(self, sign: str) -> Tree:
        if sign == "-":
            return ("binary", "-", ("value", 0), self._term())
        if sign == "[":
            return ("value", []) if self.take(r"\]") else ("array", self._until(r"\]"))
        return self._string() if sign == '"' else self._until(r"\)") if sign == "(" else self._object()

    def _after_name(self, name: str) -> Tree:
        if name in _CONSTANTS:
            return ("value", _CONSTANTS[name])
        if name == "if":
            return self._if()
        if name == "try":
            return ("try", self._term(), self._term() if self.take(r"catch\b") else None)
        if name == "reduce":
            source, _, variable = self._term(), self.expect(r"as\b"), self.expect(rf"\${_NAME}")
            self.expect(r"\(")
            return ("reduce", source, variable, self._until(";"), self._until(r"\)"))
        arguments: list[Tree] = []
        goes_on = self.take(r"\(") is not None
        while goes_on:
            arguments.append(self.pipe())
            goes_on = self.expect(r"[;)]") == ";"
        return ("call", name, tuple(arguments))

    def _if(self) -> Tree:
        condition, then = self._until(r"then\b"), self.pipe()
        word = self.expect(r"(?:elif|else|end)\b")
        return ("if", condition, then, self._if() if word == "elif" else SAME if word == "end" else self._until("end"))

    def _object(self) -> Tree:
        entries: list[tuple[Tree, Tree]] = []
        while not self.take(r"\}"):
            word = self.expect(rf'\$?{_NAME}|["(]')
            key = self._after_sign(word) if word in '"(' else ("value", word.lstrip("$"))
            short = ("variable", word) if word.startswith("$") else ("index", SAME, key)
            entries.append((key, self.pipe(1) if self.take(":") else short))
            self.expect(r",|(?=\})")
        return ("object", tuple(entries))

    def _string(self) -> Tree:
        """After the opening quote."""
        whole: Tree | None = None
        while True:
            found = re.compile(r'((?:[^"\\]|\\[^(])*)("|\\\()').match(self.text, self.at)
            if found is None:
                raise TextScriptError("syntax error, unexpected $end")
            self.at = found.end()
            try:
                piece: Tree = ("value", json.loads(whole_characters(f'"{found[1]}"'), strict=False))
            except ValueError:
                raise TextScriptError("Invalid escape") from None
            whole = piece if whole is None else ("binary", "+", whole, piece)
            if found[2] == '"':
                return whole
            whole = ("binary", "+", whole, ("pipe", self._until(r"\)"), ("call", "tostring", ())))
