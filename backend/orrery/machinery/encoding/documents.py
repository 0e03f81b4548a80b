"""The one reader for YAML and JSON that people write, paste or save.

It is used for objects pasted into the page, files of ``orrery explain -f``, cluster configurations, scheduler
configurations, scripts, run files, and what kubectl reads in the page's terminal. Request bodies of real clients are
read by ``machinery.yaml`` alone, by Kubernetes' own rules.

Accepted, although the grammar does not allow it, because the meaning is clear:

- UTF-8 and UTF-16, with and without a byte-order mark (``text``), and every kind of line end;
- several JSON objects one after the other;
- the ``` lines around a text that was copied from a chat or a README; several such blocks are several documents;
- no-break, full-width and other special spaces that indent a line, follow a key or a dash, or end a line.

Rejected, with the line: everything else that is not YAML or JSON, keys in typographic quotes, control characters.

Limits: MAX_BYTES for a file (``text``); MAX_NODES values, MAX_DEPTH levels and MAX_ALIASED values from
aliases (``machinery.yaml``). Single places allow less, or more for large clusters.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from typing import Any

from orrery.kernel import localized
from orrery.machinery.encoding.text import NotText, unicode_text
from orrery.machinery.yaml import MAX_DEPTH, MAX_NODES, Located, ParseError, locate_yaml, parse_json

__all__ = [
    "DocumentError", "Located", "locate_documents", "read_document", "read_documents", "read_json", "with_plain_spaces",
]

_SPACES = "\u00a0\u1680\u2000-\u200b\u202f\u205f\u2060\u3000\ufeff"
_INVISIBLE = "\u200b\u2060\ufeff"
_SPECIAL_SPACE = re.compile(f"[{_SPACES}]")
_KEY = r"""(?:[\w./-]+|"[^"\n]*"|'[^'\n]*')"""
_BEFORE_VALUE = re.compile(
    rf"^(?:[ {_SPACES}]|-(?=[ {_SPACES}]))*(?:{_KEY}[ {_SPACES}]*:[ {_SPACES}]+)?", re.MULTILINE
)
_IN_BRACES = re.compile(rf"(?<=[{{,])[ {_SPACES}]*{_KEY}:[ {_SPACES}]+")
_AT_END = re.compile(rf"[{_SPACES}][ {_SPACES}]*$", re.MULTILINE)
_ODD_KEY = re.compile(f"[{_SPACES}\u2018-\u201f\uff02\uff07]")
_JSON = re.compile(r'\s*\{\s*"')
_FIRST_KEYS = ("apiVersion", "kind", "metadata")  # with which an object begins
_NOT_BLANK = re.compile(r"\S")
_CONTROL = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f\x7f]")


class DocumentError(ValueError):
    """A text that cannot be read; the message says where, and what to do. ``parser``: the parser's own error."""

    def __init__(self, message: str, parser: ParseError | None = None) -> None:
        super().__init__(message)
        self.parser = parser


def read_documents(text: str | bytes) -> list[Any]:
    """Every document of a text, YAML or JSON, without empty ones. Raises DocumentError."""
    return [each.document for each in locate_documents(text)]


def read_document(text: str | bytes) -> Any:
    """The only document of a text; None for an empty text. Raises DocumentError."""
    documents = read_documents(text)
    if len(documents) > 1:
        raise DocumentError(localized("there are {count} documents; keep one", count=len(documents)))
    return documents[0] if documents else None


def locate_documents(
    text: str | bytes, *, max_values: int = MAX_NODES, every_line: bool = False, repeats: bool = False
) -> list[Located]:
    """Parses documents, each with the line where it begins; with ``every_line`` also the line of each value. With
    ``repeats``, a mapping may repeat a key, as Helm allows. Raises DocumentError."""
    text = _cleaned(text)
    try:
        found = locate_yaml(text, max_values=max_values, every_line=every_line, repeats=repeats)
    except ParseError as error:
        if not _JSON.match(text):
            raise _explained(text, error) from error
        found = _json_documents(text)
    if not text.isascii() and _ODD_KEY.search(text):
        for each in found:
            _check_keys(each.document, text)
    return found


def read_json(text: str | bytes, *, max_depth: int = MAX_DEPTH) -> Any:
    """One JSON value. Raises DocumentError."""
    text = _cleaned(text)
    try:
        return parse_json(text, max_depth=max_depth)
    except ParseError as error:
        raise DocumentError(
            localized("line {line}: not JSON: {problem}", line=error.line, problem=error.problem),
            error,
        ) from error


def _json_documents(text: str) -> list[Located]:
    """JSON objects one after the other, as several calls of ``kubectl get -o json`` write them to one file."""
    found: list[Located] = []
    end, line = 0, 1
    while (following := _NOT_BLANK.search(text, end)) is not None:
        begin = following.start()
        line += text.count("\n", end, begin)
        try:
            _, end = json.JSONDecoder().raw_decode(text, begin)
        except (ValueError, RecursionError):
            return [Located(read_json(text))]  # raises the error of the whole text
        found.append(Located(read_json(text[begin:end]), line))
        line += text.count("\n", begin, end)
    return found


def _cleaned(text: str | bytes) -> str:
    """The text without what editors, chats and web pages added to it; every line keeps its number."""
    if isinstance(text, bytes):
        try:
            text = unicode_text(text)
        except NotText as error:
            raise DocumentError(str(error)) from None
    if "```" in text:
        text = _without_fences(text)
    if not text.isascii() and _SPECIAL_SPACE.search(text):
        text = _IN_BRACES.sub(_plain_spaces, _BEFORE_VALUE.sub(_plain_spaces, text))
        text = _AT_END.sub("", text)
    return text


def with_plain_spaces(text: str) -> str:
    """Replaces no-break, full-width and similar spaces with plain ones, and removes invisible ones."""
    return _SPECIAL_SPACE.sub(lambda space: "" if space[0] in _INVISIBLE else " ", text)


def _plain_spaces(match: re.Match[str]) -> str:
    return with_plain_spaces(match[0])


def _without_fences(text: str) -> str:
    lines = text.split("\n")
    fences = [number for number, line in enumerate(lines) if line.startswith("```")]
    if len(fences) == 1:  # the other one was not copied
        lines[fences[0]] = ""
        return "\n".join(lines)
    inside = False
    for number, line in enumerate(lines if fences else ()):
        if number in fences:
            inside = not inside
            lines[number] = "---" if inside and number > fences[0] else ""
        elif not inside and line.strip():
            raise DocumentError(localized(
                "line {line} is outside the code block; paste only the text between the ``` lines", line=number + 1,
            ))
    return "\n".join(lines)


def _line_at(text: str, index: int) -> int:
    return text.count("\n", 0, index) + 1


def _explained(text: str, error: ParseError) -> DocumentError:
    """The parser's error in plain words."""
    problem, line = error.problem, error.line
    begin = getattr(error.__cause__, "context_mark", None)
    begin_line = begin.line + 1 if begin is not None else line
    here = _line(text, line)
    control = _CONTROL.search(text)
    if control is not None:
        message = localized(
            "line {line} contains the control character {code}; remove it",
            line=_line_at(text, control.start()), code=f"U+{ord(control[0]):04X}",
        )
    elif here.lstrip().startswith("//") or text.lstrip().startswith("//"):
        line = line if here.lstrip().startswith("//") else _line_at(text, text.index("//"))
        message = localized(
            "line {line} starts with //; YAML comments start with #, and JSON does not allow comments", line=line,
        )
    elif "cannot start any token" in problem and "\t" in here:
        message = localized("line {line} is indented with a tab; use spaces", line=line)
    elif "mapping values are not allowed" in problem:
        message = localized(
            "line {line}: a key is not allowed here; check the indentation, and quote any value that contains ': '",
            line=line,
        )
    elif "expected <block end>" in problem or "did not find expected key" in problem:
        message = localized(
            "line {line} does not line up with the lines above; check its indentation and its quotation marks",
            line=line,
        )
    elif "could not find expected ':'" in problem:
        message = localized("line {line}: a ':' is missing after the key, here or in the line above", line=line)
    elif "found unexpected end of stream" in problem:
        message = localized("line {line}: a quotation mark is not closed", line=begin_line)
    elif "'<stream end>'" in problem:
        message = localized("line {line}: a bracket is not closed", line=begin_line)
    elif (key := _repeated_key(problem)) in _FIRST_KEYS and error.column == 1:
        message = localized(
            "line {line}: the key {key} appears twice; if another object begins here, add the missing --- line above",
            line=line, key=key,
        )
    elif key:
        message = localized("line {line}: the key {key} appears twice; remove one of them", line=line, key=key)
    elif line:
        message = localized("line {line}: {problem}", line=line, problem=problem)
    else:
        message = localized("this is not YAML: {problem}", problem=problem.removeprefix("yaml: "))
    return DocumentError(message, error)


def _repeated_key(problem: str) -> str:
    return problem.split('"')[1] if "already set in map" in problem else ""


def _line(text: str, number: int) -> str:
    lines = text.splitlines()
    return lines[number - 1] if 0 < number <= len(lines) else ""


def _check_keys(document: Any, text: str) -> None:
    for key in _keys(document):
        if _ODD_KEY.search(key):
            raise DocumentError(localized(
                "line {line}: the key {key} contains typographic quotes or special spaces (common in copied text); "
                "retype the key",
                line=_line_at(text, max(text.find(key), 0)), key=key,
            ))


def _keys(document: Any) -> Iterator[str]:
    """All keys, at any depth."""
    rest = [document]
    while rest:
        value = rest.pop()
        if isinstance(value, dict):
            yield from value
            rest += value.values()
        elif isinstance(value, list):
            rest += value
