"""Finds and replaces the words in the payload of an input. A word is a name, a number or an IP address."""

import base64
import binascii
import re
from collections.abc import Iterator, Mapping
from typing import Any

from orrery.machinery.generated_names import HASH, SUFFIX
from orrery.run.generated.index import SHORTEST_ID

_IPV4, _IPV6 = r"\d{1,3}(?:\.\d{1,3}){3}(?!\d)", r"(?:[0-9a-f]{1,4}:){1,7}:(?:[0-9a-f]{1,4}:){0,6}[0-9a-f]{1,4}"
_WORD = re.compile(rf"%[0-9A-F]{{2}}|{_IPV4}|{_IPV6}|[a-z0-9]+(?:-+[a-z0-9]+)*")
_MAY_BE_GENERATED = re.compile(rf".*(?:{SUFFIX}|{HASH}|[0-9a-f]{{{SHORTEST_ID}}})|[\d.-]{{5,}}|.*::.*")
_NOT_TYPED = ("certificate", "downloaded", "headers", "language")


def generated_words(payload: Mapping[str, Any]) -> list[str]:
    """Those that look like a generated value, each once."""
    words = dict.fromkeys(word for text in texts_in(payload) for word in _WORD.findall(text))
    return [word for word in words if len(word) <= 253 and _MAY_BE_GENERATED.fullmatch(word)]


def texts_in(payload: Mapping[str, Any]) -> Iterator[str]:
    for key, value in payload.items():
        if key == "body":
            yield from (body.decode("latin-1") for body in [_decoded(value)] if body.startswith(b"{"))
        elif key not in _NOT_TYPED:
            yield from _strings(value)


def replaced(payload: Mapping[str, Any], words: Mapping[str, str]) -> dict[str, Any]:
    return {
        key: value if key in _NOT_TYPED else _in_body(value, words) if key == "body" else _in_value(value, words)
        for key, value in payload.items()
    }


def in_text(text: str, words: Mapping[str, str]) -> str:
    return _WORD.sub(lambda found: words.get(found[0], found[0]), text)


def _strings(value: Any) -> Iterator[str]:
    if isinstance(value, str):
        yield value
    elif isinstance(value, Mapping | list | tuple):
        for each in value.values() if isinstance(value, Mapping) else value:
            yield from _strings(each)


def _in_value(value: Any, words: Mapping[str, str]) -> Any:
    if isinstance(value, Mapping):
        return {key: _in_value(each, words) for key, each in value.items()}
    if isinstance(value, list | tuple):
        return [_in_value(each, words) for each in value]
    return in_text(value, words) if isinstance(value, str) else value


def _in_body(encoded: Any, words: Mapping[str, str]) -> Any:
    """The body of a real client's request. Protobuf stores lengths, so there a word must keep its own."""
    body = _decoded(encoded)
    if body.startswith(b"{"):
        body = in_text(body.decode("latin-1"), words).encode("latin-1")
    elif body:
        for old, new in words.items():
            body = body.replace(old.encode(), new.encode()) if len(old) == len(new) else body
    return base64.b64encode(body).decode() if body else encoded


def _decoded(encoded: Any) -> bytes:
    try:
        return base64.b64decode(encoded, validate=True)
    except (binascii.Error, TypeError, ValueError):
        return b""
