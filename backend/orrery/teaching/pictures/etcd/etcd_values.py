"""A value in etcd, in a few words."""

from collections.abc import Iterator, Sequence

import orjson

from orrery.apiserver.storage.encryption import encrypted_with
from orrery.machinery.objects import dig
from orrery.teaching.pictures.things import shortened

MOST_LINES, MOST_LETTERS = 3, 34
CIPHER_BYTES = 5
_TELLING = (
    ("spec", "nodeName"), ("status", "phase"), ("spec", "replicas"), ("spec", "clusterIP"), ("spec", "podCIDR"),
    ("spec", "holderIdentity"), ("spec", "parentRef", "name"),
)


def value_lines(value: bytes, fields: Sequence[str] = ()) -> list[str]:
    """Of an object: those of `fields` that it has at any depth, or else its data or its most telling fields. Of other
    values: their beginning."""
    if encrypted_with(value[:200]):
        *head, cipher = value.split(b":", 5)
        return [shortened(b":".join(head[:3]).decode("utf-8", "replace"), 24), f"{cipher[:CIPHER_BYTES].hex()}…"]
    try:
        document = orjson.loads(value)
    except orjson.JSONDecodeError:
        document = None
    if not isinstance(document, dict):
        return [_one_line(value[:200].decode("utf-8", "replace"))] if value else []
    content = {name: part for name, part in document.items() if name not in ("metadata", "kind", "apiVersion")}
    found = [(name, part) for field in fields for name, part in _fields(content) if name == field]
    if not found and isinstance(content.get("data"), dict):
        found = list(content["data"].items())
    if not found:
        found = [(path[-1], part) for path in _TELLING if (part := _at(content, path)) is not None]
    if not found:
        found = [(name, part) for name, part in _fields(content) if not isinstance(part, dict | list)][:2]
    return [_one_line(f"{name}: {_short(part)}") for name, part in found[:MOST_LINES]]


def _at(content: object, path: Sequence[str]) -> object:
    for name in path:
        content = dig(content, name) if isinstance(content, dict) else None
    return content


def _one_line(text: str) -> str:
    return shortened(" ".join(text[:200].split()), MOST_LETTERS)


def _fields(part: object) -> Iterator[tuple[str, object]]:
    """All fields, also those of YAML inside a string."""
    if isinstance(part, dict):
        for name, inner in part.items():
            yield name, inner
            yield from _fields(inner)
    elif isinstance(part, list):
        for inner in part:
            yield from _fields(inner)
    elif isinstance(part, str) and "\n" in part:
        for line in part.splitlines():
            name, colon, rest = line.strip().partition(": ")
            if colon:
                yield name, rest


def _short(part: object) -> str:
    if isinstance(part, list):
        return ", ".join(map(_short, part[:4]))
    if isinstance(part, dict):
        return ", ".join(
            _short(inner) if isinstance(inner, dict | list) else f"{name}={inner}" for name, inner in part.items()
        )
    return str(part)
