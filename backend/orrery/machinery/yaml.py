"""The grammar of YAML and JSON, as Kubernetes reads it. Request bodies are read by this alone; text that people write,
paste or save is read by ``encoding.documents``, which also accepts what editors and chats do to it.

Every key is a string, a timestamp stays text, ``yes`` is true, ``1:30`` is not a number, and a mapping must not repeat
a key. A text may have MAX_NODES values, MAX_DEPTH levels, and MAX_ALIASED values that come from aliases and merges,
with which a few lines can make an enormous document; they may make it MAX_ALIASED_TEXT characters longer.
libyaml is used where it is installed; it is many times as fast.
"""

from __future__ import annotations

import math
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

import orjson
import yaml

MAX_NODES = 1_000_000
MAX_DEPTH = 100
MAX_ALIASED = 100_000
MAX_ALIASED_TEXT = 3 << 20
MAX_PATH = 1000  # characters of a path whose line is noted
MAX_REREAD = 256 * 1024  # characters that are parsed again by the slow parser, for its better errors
UNKNOWN_ESCAPE = "unknown escape character"  # for libyaml; the slow parser may know it
TOO_DEEP = "exceeded maximum nesting depth"  # for libyaml; the slow parser would take seconds to agree


class ParseError(ValueError):
    """The text is not well-formed. ``problem``: the message without the place; ``line`` and ``column`` count from 1."""

    def __init__(self, message: str, line: int = 0, column: int = 0, problem: str = "") -> None:
        super().__init__(message)
        self.problem = problem or message
        self.line = line
        self.column = column


@dataclass(frozen=True, slots=True)
class Located:
    """A document and the line where it begins, from 1. ``item_lines``: where the entries of its ``items`` begin.
    ``lines``: where each value begins, by its path (``spec.ports[0]``), if that was asked for. JSON has no lines
    otherwise: 0, and none. ``overridden``: repeated keys whose earlier value was different."""

    document: Any
    line: int = 0
    item_lines: tuple[int, ...] = ()
    lines: Mapping[str, int] = field(default_factory=dict)
    overridden: tuple[str, ...] = ()


def parse_yaml(text: str | bytes) -> list[Any]:
    """Every document of a YAML stream, without empty ones. JSON is YAML, tabs included."""
    return [each.document for each in locate_yaml(text)]


def locate_yaml(
    text: str | bytes, *, max_values: int = MAX_NODES, every_line: bool = False, repeats: bool = False
) -> list[Located]:
    """Parses YAML documents, each with the line where it begins. With ``repeats``, the last of equal keys counts."""
    if text.lstrip()[:1] in ("{", b"{"):
        try:
            document = parse_json(text)
        except ParseError:
            pass  # it may be YAML in braces
        else:
            return [Located(document, 1, lines=_json_lines(text)) if every_line else Located(document)]
    builder = _Builder(max_values, len(text))
    builder.repeats = repeats
    found = []
    for node in _nodes(text):
        builder.overridden = []
        document = builder.build(node, 0)
        lines = dict(_lines(node, "")) if every_line else {}
        if document is not None:
            found.append(Located(document, node.start_mark.line + 1, _item_lines(node), lines, (*builder.overridden,)))
    return found


def _json_lines(text: str | bytes) -> dict[str, int]:
    """JSON has tabs only between values, where YAML wants spaces."""
    spaced = text.replace("\t", " ") if isinstance(text, str) else text.replace(b"\t", b" ")
    return dict(_lines(_nodes(spaced)[0], ""))


def _lines(node: yaml.Node, path: str) -> Iterator[tuple[str, int]]:
    if len(path) > MAX_PATH:
        return
    if isinstance(node, yaml.SequenceNode):
        for index, item in enumerate(node.value):
            yield f"{path}[{index}]", item.start_mark.line + 1
            yield from _lines(item, f"{path}[{index}]")
    elif isinstance(node, yaml.MappingNode):
        for merged in (value for key, value in node.value if key.value == "<<"):
            for source in merged.value if isinstance(merged, yaml.SequenceNode) else [merged]:
                yield from _lines(source, path)
        for key, value in node.value:
            if key.value == "<<":
                continue
            below = f"{path}.{_key(key)}" if path else _key(key)
            yield below, key.start_mark.line + 1
            yield from _lines(value, below)


def _nodes(text: str | bytes) -> list[yaml.Node]:
    try:
        if _FastLoader is not None:
            try:
                _check_depth(text)  # libyaml's composer recurses without a bound of its own
                return _composed(_FastLoader(text))
            except yaml.YAMLError as error:
                if TOO_DEEP in str(error):
                    raise RecursionError from error
                if len(text) > MAX_REREAD and UNKNOWN_ESCAPE not in str(error):
                    raise
        return _composed(_Loader(text))
    except yaml.MarkedYAMLError as error:
        mark = error.problem_mark or error.context_mark
        line, column = (mark.line + 1, mark.column + 1) if mark else (0, 0)
        problem = _NOT_UTF_8 if isinstance(error.__context__, UnicodeError) else str(error.problem or error.context)
        raise ParseError(f"yaml: line {line}: {problem}", line, column, problem) from error
    except UnicodeDecodeError as error:
        raise ParseError(f"yaml: {_NOT_UTF_8}") from error
    except yaml.YAMLError as error:
        raise ParseError(f"yaml: {' '.join(str(error).split())}") from error
    except RecursionError as error:
        raise ParseError("yaml: the document is nested too deeply") from error


def _check_depth(text: str | bytes) -> None:
    """Raises ParseError where a text is nested deeper than MAX_DEPTH."""
    depth = 0
    events: Any = yaml.parse(text, Loader=_CLoader)
    for event in events:
        if isinstance(event, yaml.CollectionStartEvent):
            depth += 1
            if depth > MAX_DEPTH + 1:
                raise _too_much(event)
        elif isinstance(event, yaml.CollectionEndEvent):
            depth -= 1


def _composed(loader: Any) -> list[yaml.Node]:
    nodes = []
    try:
        while loader.check_node():
            node = loader.get_node()
            if node is not None:
                nodes.append(node)
    finally:
        loader.dispose()
    return nodes


def _item_lines(node: yaml.Node) -> tuple[int, ...]:
    if not isinstance(node, yaml.MappingNode):
        return ()
    items = next((value for key, value in node.value if key.value == "items"), None)
    return tuple(item.start_mark.line + 1 for item in items.value) if isinstance(items, yaml.SequenceNode) else ()


def parse_json(data: str | bytes, *, max_depth: int = MAX_DEPTH) -> Any:
    """One JSON value."""
    try:
        value = orjson.loads(data)
    except orjson.JSONDecodeError as error:
        message = f"json: line {error.lineno} column {error.colno}: {error.msg}"
        raise ParseError(message, error.lineno, error.colno, error.msg) from error
    if _is_deeper_than(value, max_depth):
        raise ParseError("json: exceeded max depth")
    return value


def _is_deeper_than(value: Any, limit: int) -> bool:
    """Whether lists and objects are nested more than ``limit`` deep; walks level by level, without recursion."""
    level = [value]
    for _ in range(limit + 1):
        below: list[Any] = []
        for item in level:
            if isinstance(item, dict):
                below.extend(item.values())
            elif isinstance(item, list):
                below.extend(item)
        if not below:
            return False
        level = below
    return True


_LONGEST_INTEGER = 66
_TAG = "tag:yaml.org,2002:"
_UNTAGGED = "untagged"
_PLAIN_TAGS = (_UNTAGGED, f"{_TAG}int", f"{_TAG}float", f"{_TAG}bool", f"{_TAG}null")


class _Resolving:
    """Leaves the type of an unquoted value to ``_Builder``."""

    def resolve(self, kind: type[yaml.Node], value: str | None, implicit: Any) -> str:
        if kind is yaml.ScalarNode and implicit[0]:
            return _UNTAGGED
        tag: str = super().resolve(kind, value, implicit)  # type: ignore[misc]
        return tag


class _Loader(_Resolving, yaml.SafeLoader):  # type: ignore[misc]
    """The slow parser. ``\\'`` in double quotes is an apostrophe, as for kubectl."""

    ESCAPE_REPLACEMENTS = {**yaml.SafeLoader.ESCAPE_REPLACEMENTS, "'": "'"}  # type: ignore[misc]

    def fetch_more_tokens(self) -> None:
        """PyYAML passes the numbers in escapes and directives to `chr` and `int` without checking their size."""
        try:
            super().fetch_more_tokens()
        except (ValueError, OverflowError):
            mark = self.get_mark()
            raise yaml.MarkedYAMLError(problem="an escape or a number is out of range", problem_mark=mark) from None


class _CLoader(_Resolving, getattr(yaml, "CSafeLoader", yaml.SafeLoader)):  # type: ignore[misc]
    """libyaml's parser: many times as fast, with errors that say less."""


_FastLoader = _CLoader if hasattr(yaml, "CSafeLoader") else None


_NOT_UTF_8 = "found bytes that are not UTF-8"
_INT = re.compile(r"[-+]?(?:0b_*+[01][01_]*|0o_*+[0-7][0-7_]*|0[0-7_]*|[1-9][0-9_]*|0x_*+[0-9a-fA-F][0-9a-fA-F_]*)")
_FLOAT = re.compile(
    r"[-+]?(?:[0-9][0-9_]*(?:\.[0-9_]*)?|\.[0-9]+)(?:[eE][-+]?[0-9]+)?|[-+]?\.(?:inf|Inf|INF)|\.(?:nan|NaN|NAN)"
)
_TRUE = ("true", "True", "TRUE", "yes", "Yes", "YES", "on", "On", "ON")
_FALSE = ("false", "False", "FALSE", "no", "No", "NO", "off", "Off", "OFF")
_SURROGATE = re.compile("[\ud800-\udfff]")
_NULL = ("", "~", "null", "Null", "NULL")


class _Builder:
    """Turns YAML nodes into documents, and counts what comes from aliases. ``written``: the length of the text."""

    keeps_keys = False  # as written, in Orrery's own documents: the tag 1.10 is not 1.1
    repeats = False

    def __init__(self, max_values: int, written: int) -> None:
        self.nodes = 0
        self.max_values = max_values
        self.aliased = 0
        self.overridden: list[str] = []
        self.characters_left = written + MAX_ALIASED_TEXT
        self._seen: set[int] = set()  # lists and mappings; an alias leads to one of them again

    def build(self, node: yaml.Node, depth: int) -> Any:
        self.count(node, depth)
        if isinstance(node, yaml.MappingNode) and node.tag == f"{_TAG}map":
            return self.mapping(node, depth)
        if isinstance(node, yaml.SequenceNode) and node.tag == f"{_TAG}seq":
            return [self.build(item, depth + 1) for item in node.value]
        if isinstance(node, yaml.ScalarNode):
            return _scalar(node)
        raise _error(node, f"the tag {node.tag} is not allowed")

    def count(self, node: yaml.Node, depth: int) -> None:
        self.nodes += 1
        if self.nodes > self.max_values or depth > MAX_DEPTH:
            raise _too_much(node)
        if isinstance(node, yaml.CollectionNode):
            self.count_aliased(node)
        else:
            self.count_text(node)

    def count_text(self, node: yaml.Node) -> None:
        self.characters_left -= len(node.value)
        if self.characters_left < 0:
            raise _error(node, f"its aliases expand to more than {MAX_ALIASED_TEXT >> 20} MiB of text")

    def count_aliased(self, node: yaml.CollectionNode) -> None:
        if id(node) not in self._seen:
            self._seen.add(id(node))
            return
        self.aliased += 1 + len(node.value)
        if self.aliased > MAX_ALIASED:
            raise _error(node, f"its aliases expand to more than {MAX_ALIASED:,} values")

    def mapping(self, node: yaml.MappingNode, depth: int) -> dict[str, Any]:
        result: dict[str, Any] = {}
        merged: list[dict[str, Any]] = []
        outer = self.keeps_keys
        self.keeps_keys = outer or any(
            key.value == "apiVersion" and value.value == "orrery.dev/v1" for key, value in node.value
        )
        for key_node, value_node in node.value:
            if not isinstance(key_node, yaml.ScalarNode):
                raise _error(key_node, "a key must be a single value")
            if key_node.tag == _UNTAGGED and key_node.value == "<<":
                merged += self.merge(value_node, depth)
                continue
            self.count_text(key_node)
            key = key_node.value if self.keeps_keys else _key(key_node)
            if key in result and not self.repeats:
                raise _error(key_node, f'key "{key}" already set in map')
            value = self.build(value_node, depth + 1)
            if key in result and result[key] not in (None, value):
                self.overridden.append(key)
            result[key] = value
        self.keeps_keys = outer
        if not merged:
            return result
        return {key: value for source in (*reversed(merged), result) for key, value in source.items()}

    def merge(self, node: yaml.Node, depth: int) -> Iterator[dict[str, Any]]:
        """The mappings that ``<<`` names; the keys of earlier ones win."""
        for source in node.value if isinstance(node, yaml.SequenceNode) else [node]:
            if not isinstance(source, yaml.MappingNode):
                raise _error(source, "map merge requires map or sequence of maps as the value")
            self.count(source, depth + 1)
            yield self.mapping(source, depth + 1)


def _too_much(place: Any) -> ParseError:
    return _error(place, "the document is too large or nested too deeply")


def _error(node: Any, message: str) -> ParseError:
    line, column = node.start_mark.line + 1, node.start_mark.column + 1
    return ParseError(f"yaml: line {line}: {message}", line, column, message)


def _key(node: yaml.ScalarNode) -> str:
    value = _scalar(node)
    if isinstance(value, bool):
        return "true" if value else "false"
    return "null" if value is None else str(value)


def _scalar(node: yaml.ScalarNode) -> Any:
    text: str = node.value
    if not text.isascii() and _SURROGATE.search(text):
        raise _error(node, "half of a surrogate pair is not text")
    if node.tag == f"{_TAG}str":
        return text
    if node.tag not in _PLAIN_TAGS:
        raise _error(node, f"the tag {node.tag} is not allowed")
    if text in _NULL:
        return None
    if text in _TRUE or text in _FALSE:
        return text in _TRUE
    if _INT.fullmatch(text):
        return _integer(node, text)
    if _FLOAT.fullmatch(text):
        return _number(node, text)
    return text


def _integer(node: yaml.Node, text: str) -> int | float:
    digits = text.replace("_", "").lower()
    if len(digits) > _LONGEST_INTEGER:
        return _number(node, digits)
    sign, digits = (-1, digits[1:]) if digits[0] == "-" else (1, digits.lstrip("+"))
    for prefix, base in (("0b", 2), ("0o", 8), ("0x", 16)):
        if digits.startswith(prefix):
            return _as_json_number(sign * int(digits[2:], base))
    return _as_json_number(sign * int(digits, 8 if digits.startswith("0") else 10))


def _as_json_number(value: int) -> int | float:
    """The number as JSON readers take it: a float beyond 64 bits."""
    return value if -(2**63) <= value < 2**64 else float(value)


def _number(node: yaml.Node, text: str) -> float:
    digits = text.replace("_", "")
    try:
        value = float(digits)
    except ValueError:
        value = math.nan
    if not math.isfinite(value):
        raise _error(node, f"{text} cannot be written as JSON")
    return value
