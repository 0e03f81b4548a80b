"""Go templates, as far as ``-o go-template`` is used: fields, ``range``, ``if``, ``with``, variables, pipes and the
functions below."""

from __future__ import annotations

import base64
import re
from collections import ChainMap
from collections.abc import Callable, Iterator, MutableMapping, Sequence
from itertools import accumulate
from typing import Any

from orrery.machinery.encoding.go_json import compact_json
from orrery.machinery.expressions.limits import MAX_NESTING, WorkLimit
from orrery.machinery.expressions.numbers import parse_int

MAX_STEPS = 2_000_000  # for one document; a step is an action, or 16 characters that one returns
_WIDEST = 10**6  # Go's limit

_ACTION = re.compile(r"\{\{(-\s)?(.*?)(\s-)?\}\}", re.DOTALL)
_WORD = re.compile(r'"(?:[^"\\]|\\.)*"|`[^`]*`|\(|\)(?:\.[\w.]+)?|\||:=|,|[^\s()|,"`]+')
_VERB = re.compile(r"%(-?)([0-9]*)([svdq])")
_PRINTING = ("print", "printf", "println", "json", "base64decode")
_NESTING = {"(": 1, ")": -1}
_ESCAPES = {"n": "\n", "t": "\t", "r": "\r", "\\": "\\", '"': '"'}
_Variables = ChainMap[str, Any]  # one map for each open block


class TemplateError(ValueError):
    """The template cannot be read or carried out."""


class _Block:
    """A list of pieces: text, an action, or a nested block with its alternative. A block that `is_chained` begins with
    `else`, and shares its `end` with the block around it."""

    def __init__(self, keyword: str = "", pipeline: str = "", *, is_chained: bool = False) -> None:
        self.is_chained = is_chained
        self.keyword = keyword
        self.pipeline = pipeline
        self.body: list[Any] = []
        self.otherwise: list[Any] = []


class GoTemplate:
    """A parsed template."""

    def __init__(self, text: str) -> None:
        self._root = _parse(text)

    def render(self, document: Any) -> str:
        """Raises TemplateError."""
        limit = WorkLimit(MAX_STEPS, TemplateError(
            f"the template takes more than {MAX_STEPS:,} steps, which is Orrery's limit: make it simpler"
        ))
        try:
            return "".join(_run(self._root.body, document, ChainMap({"$": document}), limit))
        except IndexError:
            raise TemplateError("template: output:1: unclosed left paren") from None
        except ValueError as problem:
            raise TemplateError(str(problem)) from None


def _parse(text: str) -> _Block:
    root = _Block()
    stack = [root]
    target = root.body
    at = 0
    trim = False
    if "{{" in text.rpartition("}}")[2]:
        raise TemplateError("template: output:1: unclosed action")
    for match in _ACTION.finditer(text):
        plain = text[at:match.start()]
        plain = plain.lstrip() if trim else plain
        target.append(plain.rstrip() if match.group(1) else plain)
        at, trim = match.end(), bool(match.group(3))
        action = match.group(2).strip()
        keyword, _, rest = action.partition(" ")
        if action.startswith("/*"):
            continue
        if len(stack) + _depth(_WORD.findall(action)) > MAX_NESTING:
            raise TemplateError(f"the template has more than {MAX_NESTING} levels, which is Orrery's limit")
        if keyword in ("range", "if", "with"):
            block = _Block(keyword, rest.strip())
            target.append(block)
            stack.append(block)
            target = block.body
        elif keyword == "else":
            target = stack[-1].otherwise
            if rest.strip():
                keyword, _, rest = rest.strip().partition(" ")
                if keyword not in ("if", "with"):
                    raise TemplateError(f'template: output:1: unexpected "{keyword}" in else')
                stack.append(_Block(keyword, rest.strip(), is_chained=True))
                target.append(stack[-1])
                target = stack[-1].body
        elif keyword == "end":
            if len(stack) == 1:
                raise TemplateError("template: output:1: unexpected {{end}}")
            while stack.pop().is_chained:
                pass
            target = stack[-1].otherwise if stack[-1].otherwise else stack[-1].body
        else:
            target.append(("do", action))
    target.append(text[at:].lstrip() if trim else text[at:])
    if len(stack) > 1:
        raise TemplateError("template: output:1: unexpected EOF")
    return root


def _depth(words: Sequence[str]) -> int:
    return max(accumulate(_NESTING.get(word[0], 0) for word in words), default=0)


def _run(pieces: Sequence[Any], dot: Any, names: _Variables, limit: WorkLimit) -> Iterator[str]:
    for piece in pieces:
        if isinstance(piece, str):
            yield _counted(piece, limit)
        elif isinstance(piece, tuple):
            words = _WORD.findall(piece[1])
            if len(words) > 1 and words[1] in (":=", "="):
                scope = names if words[1] == ":=" else _scope_of(words[0], names)
                scope[words[0]] = _pipeline(words[2:], dot, names, limit)
            else:
                yield _counted(_text(_pipeline(words, dot, names, limit)), limit)
        elif piece.keyword == "range":
            yield from _range(piece, dot, names, limit)
        else:
            value = _pipeline(_WORD.findall(piece.pipeline), dot, names, limit)
            inner = value if piece.keyword == "with" and value else dot
            yield from _run(piece.body if value else piece.otherwise, inner, names.new_child(), limit)


def _scope_of(name: str, names: _Variables) -> MutableMapping[str, Any]:
    for scope in names.maps:
        if name in scope:
            return scope
    raise TemplateError(f'template: output:1: undefined variable "{name}"')


def _counted(text: str, limit: WorkLimit) -> str:
    limit.spend(1 + len(text) // 16)
    return text


def _range(block: _Block, dot: Any, names: _Variables, limit: WorkLimit) -> Iterator[str]:
    words = _WORD.findall(block.pipeline)
    variables: list[str] = []
    if ":=" in words:
        cut = words.index(":=")
        variables, words = [word for word in words[:cut] if word != ","], words[cut + 1:]
    value = _pipeline(words, dot, names, limit)
    pairs: list[tuple[Any, Any]] = []
    if isinstance(value, dict):
        pairs = [(key, value[key]) for key in sorted(value)]
    elif isinstance(value, list):
        pairs = list(enumerate(value))
    if not pairs:
        yield from _run(block.otherwise, dot, names.new_child(), limit)
    for key, item in pairs:
        inner = names.new_child()
        if len(variables) == 2:
            inner[variables[0]] = key
        if variables:
            inner[variables[-1]] = item
        yield from _run(block.body, item, inner, limit)


def _pipeline(words: Sequence[str], dot: Any, names: _Variables, limit: WorkLimit) -> Any:
    commands: list[list[str]] = [[]]
    depth = 0
    for word in words:
        depth += _NESTING.get(word[0], 0)
        if word == "|" and depth == 0:
            commands.append([])
        else:
            commands[-1].append(word)
    value: Any = None
    for number, command in enumerate(commands):
        value = _command(command, dot, names, [value] if number else [], limit)
    return value


def _command(words: Sequence[str], dot: Any, names: _Variables, piped: list[Any], limit: WorkLimit) -> Any:
    if not words:
        raise TemplateError("missing value for command")
    arguments: list[Any] = []
    at = 0
    function = _FUNCTIONS.get(words[0])
    if function is not None:
        at = 1
    while at < len(words):
        if words[at] == "(":
            depth, end = 1, at + 1
            while depth:
                depth += _NESTING.get(words[end][0], 0)
                end += 1
            value, fields = _pipeline(words[at + 1:end - 1], dot, names, limit), words[end - 1][1:]  # (...).name
            arguments.append(_operand(fields, value, names) if fields else value)
            at = end
        else:
            arguments.append(_operand(words[at], dot, names))
            at += 1
    if function is None:
        return arguments[0]
    arguments += piped
    limit.spend(len(words))
    for each in arguments if words[0] in _PRINTING else ():  # beforehand, so that no huge result is ever made
        _counted(_text(each), limit)
    if function is _printf and arguments and isinstance(arguments[0], str):
        limit.spend(sum(abs(_width(verb) or 0) for verb in _VERB.finditer(arguments[0])) // 16)
    try:
        return function(*arguments)
    except (TypeError, IndexError):
        raise TemplateError(f"error calling {words[0]}: wrong number or type of arguments") from None


def _operand(word: str, dot: Any, names: _Variables) -> Any:
    if word[0] == '"':
        return re.sub(r"\\(.)", lambda match: _ESCAPES.get(match.group(1), match.group(1)), word[1:-1])
    if word[0] == "`":
        return word[1:-1]
    if re.fullmatch(r"-?[0-9]+", word):
        return parse_int(word)
    if re.fullmatch(r"-?[0-9]+\.[0-9]+", word):
        return float(word)
    if word in ("true", "false", "nil"):
        return {"true": True, "false": False}.get(word)
    head, _, path = word.partition(".")
    if head and not head.startswith("$"):
        raise TemplateError(f'template: output:1: function "{head}" not defined')
    value = _scope_of(head, names)[head] if head else dot
    for field in path.split(".") if path else ():
        value = value.get(field) if isinstance(value, dict) else None
    return value


def _text(value: Any) -> str:
    if value is None:
        return "<no value>"
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, dict):
        return f"map[{' '.join(f'{key}:{_text(value[key])}' for key in sorted(value))}]"
    if isinstance(value, list):
        return f"[{' '.join(_text(item) for item in value)}]"
    return str(value)


def _decoded(text: str) -> str:
    try:
        return base64.b64decode(text).decode(errors="replace")
    except ValueError:
        raise TemplateError("error calling base64decode: illegal base64 data") from None


def _index(value: Any, *keys: Any) -> Any:
    for key in keys:
        if isinstance(value, dict):
            value = value.get(key)
        elif isinstance(value, list):
            if not -1 < key < len(value):
                raise TemplateError(f"error calling index: index out of range: {key}")
            value = value[key]
    return value


def _printf(form: str, *arguments: Any) -> str:
    rest = list(arguments)
    return _VERB.sub(lambda match: _verb(match, rest), form).replace("%%", "%")


def _verb(match: re.Match[str], rest: list[Any]) -> str:
    text = _text(rest.pop(0)) if rest else f"%!{match[3]}(MISSING)"
    text = f'"{text}"' if match[3] == "q" else text
    if (width := _width(match)) is None:
        return "%!(NOVERB)"
    return text.ljust(-width) if width < 0 else text.rjust(width)


def _width(verb: re.Match[str]) -> int | None:
    """None if it is too large for Go."""
    digits = verb[2].lstrip("0")
    return None if len(digits) > 7 or int(digits or 0) > _WIDEST else int(f"{verb[1]}0{digits}")


def _compare(test: Callable[[Any, Any], bool]) -> Callable[..., bool]:
    return lambda one, other: test(one, other)


_FUNCTIONS: dict[str, Callable[..., Any]] = {
    "index": _index, "len": len, "printf": _printf, "not": lambda value: not value,
    "print": lambda *values: "".join(map(_text, values)), "println": lambda *v: " ".join(map(_text, v)) + "\n",
    "eq": lambda one, *others: any(one == other for other in others),
    "ne": _compare(lambda a, b: a != b), "lt": _compare(lambda a, b: a < b), "le": _compare(lambda a, b: a <= b),
    "gt": _compare(lambda a, b: a > b), "ge": _compare(lambda a, b: a >= b),
    "and": lambda *values: next((value for value in values if not value), values[-1]),
    "or": lambda *values: next((value for value in values if value), values[-1]),
    "exists": lambda value, *keys: _index(value, *keys) is not None,
    "base64decode": _decoded, "json": compact_json,
}
