"""JSONPath templates as client-go reads them: text and ``{...}`` with paths, filters, unions, ``range`` and ``end``.

A template is parsed into nodes, and a path into steps; each step takes a list of values and gives another.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Sequence
from typing import Any

from orrery.machinery.encoding.go_json import compact_json
from orrery.machinery.expressions.limits import MAX_NESTING, WorkLimit
from orrery.machinery.expressions.numbers import parse_int

MAX_STEPS = 2_000_000  # for one document: each value that is visited, and each 32 characters of the result

Step = Callable[[list[Any], WorkLimit], list[Any]]


class PathError(ValueError):
    """The template cannot be read, or a field is missing."""


_TOKEN = re.compile(r"'((?:[^'\\]|\\.)*)'|\"((?:[^\"\\]|\\.)*)\"")
_FIELD = re.compile(r"(?:\\.|[^\s.\[\]{}'\"\\()=<>!,])+")
_LEVELS = {"range": 1, "end": -1}
_ESCAPES = {"n": "\n", "t": "\t", "r": "\r", "\\": "\\", "'": "'", '"': '"', "a": "\a", "b": "\b", "f": "\f", "v": "\v"}


def relaxed(text: str) -> str:
    """``.metadata.name``, ``metadata.name`` and ``{metadata.name}`` all mean ``{.metadata.name}``. Raises PathError."""
    if not text:
        return text
    inner = text
    match = re.fullmatch(r"\{\.?([^{}]+)\}|\.?([^{}]+)", text)
    if match is None:
        raise PathError(
            "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or "
            "'{.name1.name2}'"
        )
    inner = match.group(1) or match.group(2)
    return f"{{.{inner}}}"


class Template:
    """A parsed template. PathError where it cannot be read."""

    def __init__(self, text: str, *, missing_ok: bool = True) -> None:
        self._missing_ok = missing_ok
        self._nodes = list(_nodes(text))
        depth = 0
        for kind, _ in self._nodes:
            depth = _checked(max(0, depth + _LEVELS.get(kind, 0)))

    def render(self, document: Any) -> str:
        """The text for a document; results of one path stand side by side with a space between them."""
        return "".join(self._run(self._nodes, document, _work()))

    def results(self, document: Any) -> list[list[Any]]:
        """What each path of the template finds."""
        work = _work()
        found = [self._find(content, document, work) for kind, content in self._nodes if kind == "path"]
        for values in found:
            for value in values:
                _counted(_text(value), work)  # the caller may print it
        return found

    def _run(self, nodes: Sequence[tuple[str, Any]], document: Any, work: WorkLimit) -> Iterator[str]:
        work.spend(4 + len(nodes))
        at = 0
        while at < len(nodes):
            kind, content = nodes[at]
            if kind == "text":
                yield _counted(content, work)
            elif kind == "path":
                yield " ".join(_counted(_text(value), work) for value in self._find(content, document, work))
            elif kind == "range":
                end = _end_of(nodes, at)
                work.spend((end or len(nodes)) - at)
                for value in self._find(content, document, work):
                    yield from self._run(nodes[at + 1:end], value, work)
                at = end or at  # without {end}, client-go reads the rest once more, outside of the range
            at += 1

    def _find(self, steps: Sequence[Step], document: Any, work: WorkLimit) -> list[Any]:
        try:
            return _follow(steps, [document], work)
        except _Missing as error:
            if self._missing_ok:
                return []
            raise PathError(str(error)) from None


def _work() -> WorkLimit:
    return WorkLimit(MAX_STEPS, PathError("this template is too much work for the simulation; select fewer values"))


def _counted(text: str, work: WorkLimit) -> str:
    work.spend(1 + len(text) // 32)
    return text


def _checked(depth: int) -> int:
    if depth > MAX_NESTING:
        raise PathError(f"more than {MAX_NESTING} levels of ranges or filters are not simulated")
    return depth


def _follow(steps: Sequence[Step], values: list[Any], work: WorkLimit) -> list[Any]:
    for step in steps:
        values = step(values, work)
        work.spend(1 + len(values))
    return values


class _Missing(Exception):
    pass


def _end_of(nodes: Sequence[tuple[str, Any]], begin: int) -> int | None:
    depth = 0
    for at in range(begin, len(nodes)):
        depth += _LEVELS.get(nodes[at][0], 0)
        if depth == 0:
            return at
    return None


def _text(value: Any) -> str:
    if isinstance(value, str):
        return value
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, dict | list):
        return compact_json(value)
    return "<nil>" if value is None else str(value)


# -- reading


def _nodes(text: str) -> Iterator[tuple[str, Any]]:
    at = 0
    while at < len(text):
        begin = text.find("{", at)
        if begin < 0:
            yield "text", text[at:]
            return
        if begin > at:
            yield "text", text[at:begin]
        end = _close(text, begin + 1)
        yield from _action(text[begin + 1:end].strip())
        at = end + 1


def _close(text: str, at: int) -> int:
    quote = ""
    while at < len(text):
        letter = text[at]
        if quote:
            if letter == "\\":
                at += 1
            elif letter == quote:
                quote = ""
        elif letter in "'\"":
            quote = letter
        elif letter == "}":
            return at
        at += 1
    raise PathError("unclosed action")


def _action(text: str) -> Iterator[tuple[str, Any]]:
    while (quoted := _TOKEN.match(text)) is not None:
        yield "text", _unescaped(quoted.group(1) if quoted.group(1) is not None else quoted.group(2))
        text = text[quoted.end():].lstrip()
    if text == "end":
        yield "end", None
    elif text == "range" or text.startswith("range "):
        yield "range", _path(text[5:].strip())
    elif text:
        yield "path", _path(text)


def _unescaped(text: str) -> str:
    def meant(escape: re.Match[str]) -> str:
        return chr(int(escape[1], 16)) if escape[1] else _ESCAPES.get(escape[2], escape[2])

    return re.sub(r"\\(?:u(?![dD][89a-fA-F])([0-9a-fA-F]{4})|(.))", meant, text)


def _path(text: str, depth: int = 0) -> list[Step]:
    steps: list[Step] = []
    at = 0
    while at < len(text):
        letter = text[at]
        if letter in "$@":
            at += 1
        elif text.startswith("..", at):
            steps.append(_recursive)
            at += 2
            if at < len(text) and text[at] not in "[*":
                at, step = _named(text, at)
                steps.append(step)
        elif letter == ".":
            at += 1
            if at < len(text) and text[at] == "*":
                steps.append(_wildcard)
                at += 1
            elif at < len(text) and text[at] not in "[.":
                at, step = _named(text, at)
                steps.append(step)
        elif letter == "*":
            steps.append(_wildcard)
            at += 1
        elif letter == "[":
            end = _bracket(text, at)
            steps.append(_subscript(text[at + 1:end].strip(), depth))
            at = end + 1
        elif letter.isspace():
            at += 1
        elif not steps and _FIELD.match(text, at):
            match = _FIELD.match(text, at)
            assert match is not None
            raise PathError(f"unrecognized identifier {match.group()}")
        else:
            raise PathError(f"unrecognized character in action: {_code(letter)}")
    return steps


def _code(letter: str) -> str:
    return f"U+{ord(letter):04X} '{letter}'"


def _named(text: str, at: int) -> tuple[int, Step]:
    match = _FIELD.match(text, at)
    if match is None:
        raise PathError(f"unrecognized character in action: {_code(text[at])}")
    return match.end(), _field(re.sub(r"\\(.)", r"\1", match.group()))


def _bracket(text: str, at: int) -> int:
    depth, quote = 0, ""
    for index in range(at, len(text)):
        letter = text[index]
        if quote:
            quote = "" if letter == quote else quote
        elif letter in "'\"":
            quote = letter
        elif letter in "[(":
            depth += 1
        elif letter in ")]":
            depth -= 1
            if depth == 0:
                return index
    raise PathError("unterminated array")


def _subscript(text: str, depth: int) -> Step:
    if text == "*":
        return _wildcard
    if text.startswith("?(") and text.endswith(")"):
        return _filter(text[2:-1].strip(), _checked(depth + 1))
    parts = [part.strip() for part in re.findall(r"((?:'[^']*'|[^,])*+),", f"{text},")]
    steps = [_one_subscript(part) for part in parts]
    return steps[0] if len(steps) == 1 else _union(steps)


def _union(steps: Sequence[Step]) -> Step:
    """All that the first step finds, then all of the second. It is enough that one of them finds its field."""

    def step(values: list[Any], work: WorkLimit) -> list[Any]:
        found, missing = list[Any](), list[_Missing]()
        for each in steps:
            work.spend(len(values))
            try:
                found += _follow([each], values, work)
            except _Missing as error:
                missing.append(error)
        if len(missing) == len(steps):
            raise missing[0]
        return found

    return step


def _fields(text: str) -> Step:
    """``['metadata.name']`` is the same as ``.metadata.name``: a dot in a name needs a backslash here, too."""
    steps = [_field(_unescaped(name)) for name in re.split(r"(?<!\\)\.", text)]
    return lambda values, work: _follow(steps, values, work)


def _one_subscript(text: str) -> Step:
    quoted = _TOKEN.fullmatch(text)
    if quoted is not None:
        return _fields(quoted.group(1) if quoted.group(1) is not None else quoted.group(2))
    match = re.fullmatch(r"(-?[0-9]*)(?::(-?[0-9]*))?(?::(-?[0-9]*))?", text)
    if match is None:
        raise PathError(f"invalid array index {text}")
    first, last, stride = (_number(part) if part else None for part in match.groups())
    return _index(first or 0) if match[2] is None else _slice(slice(first, last, stride))


def _number(text: str) -> int:
    try:
        return parse_int(text)
    except ValueError:
        raise PathError(f"array index {text} is not a number") from None


# -- steps


def _field(name: str) -> Step:
    def step(values: list[Any], work: WorkLimit) -> list[Any]:
        found = []
        for value in values:
            if isinstance(value, dict) and name in value:
                found.append(value[name])
        if not found and values:
            raise _Missing(f"{name} is not found")
        return found

    return step


def _index(at: int) -> Step:
    def step(values: list[Any], work: WorkLimit) -> list[Any]:
        found = []
        for value in values:
            if isinstance(value, list):
                if not -len(value) <= at < len(value):
                    raise PathError(f"array index out of bounds: index {at}, length {len(value)}")
                found.append(value[at])
        return found

    return step


def _slice(part: slice) -> Step:
    def step(values: list[Any], work: WorkLimit) -> list[Any]:
        if values and part.step is not None and part.step <= 0:
            raise PathError("step must be > 0")
        return [item for items in _lists(values, work) for item in items[part]]

    return step


def _lists(values: list[Any], work: WorkLimit) -> Iterator[list[Any]]:
    for value in values:
        if isinstance(value, list):
            work.spend(len(value))
            yield value


def _wildcard(values: list[Any], work: WorkLimit) -> list[Any]:
    found: list[Any] = []
    for value in values:
        if isinstance(value, dict | list):
            work.spend(len(value))
            found += value if isinstance(value, list) else [value[key] for key in sorted(value)]
    return found


def _recursive(values: list[Any], work: WorkLimit) -> list[Any]:
    found, waiting = list[Any](), values[::-1]
    while waiting:
        if isinstance(value := waiting.pop(), dict | list):
            found.append(value)
            waiting += reversed(_wildcard([value], work))
    return found


_OPERATORS: dict[str, Callable[[Any, Any], bool]] = {
    "==": lambda a, b: a == b, "!=": lambda a, b: a != b, "<=": lambda a, b: a <= b, ">=": lambda a, b: a >= b,
    "<": lambda a, b: a < b, ">": lambda a, b: a > b,
}


def _filter(text: str, depth: int) -> Step:
    match = re.match(r"(.+?)(==|!=|<=|>=|<|>)(.+)", text, re.DOTALL)
    left = _operand(match.group(1).strip() if match else text, depth)
    right = _operand(match.group(3).strip(), depth) if match else None
    compare = _OPERATORS[match.group(2)] if match else None

    def keeps(value: Any, work: WorkLimit) -> bool:
        here = left([value], work)
        if compare is None or right is None:
            return bool(here)
        there = right([value], work)
        if not here or not there:
            return False
        try:
            return compare(here[0], there[0])
        except TypeError:
            return False

    return lambda values, work: [item for items in _lists(values, work) for item in items if keeps(item, work)]


def _operand(text: str, depth: int) -> Step:
    quoted = _TOKEN.fullmatch(text)
    if quoted is not None:
        constant = _unescaped(quoted.group(1) if quoted.group(1) is not None else quoted.group(2))
        return lambda values, work: [constant]
    if re.fullmatch(r"-?[0-9]+(\.[0-9]+)?", text):
        number = float(text) if "." in text or len(text) > 20 else int(text)
        return lambda values, work: [number]
    if text in ("true", "false"):
        return lambda values, work: [text == "true"]
    steps = _path(text, depth)

    def find(values: list[Any], work: WorkLimit) -> list[Any]:
        try:
            return _follow(steps, values, work)
        except (_Missing, PathError):  # if the work limit has raised it, the next step raises it again
            return []

    return find
