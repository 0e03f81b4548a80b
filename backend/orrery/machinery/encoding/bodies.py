"""Bodies of requests and answers: bytes with a media type, and the documents in them."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any

import orjson
import yaml

from orrery.machinery.encoding.go_json_errors import problem_of
from orrery.machinery.encoding.protobuf import MEDIA_TYPE as PROTOBUF
from orrery.machinery.encoding.protobuf import decode_protobuf
from orrery.machinery.encoding.protobuf_answers import encode_event, encode_protobuf
from orrery.machinery.patch import MEDIA_TYPES as PATCH_MEDIA_TYPES
from orrery.machinery.wire import StatusError
from orrery.machinery.yaml import ParseError, parse_json, parse_yaml

JSON = "application/json"
YAML = "application/yaml"
ACCEPTED = (JSON, YAML, PROTOBUF)
STREAM = ";stream=watch"  # follows the media type of a watch that is not in JSON

_BASE: Any = getattr(yaml, "CSafeDumper", yaml.SafeDumper)
_FOR_PEOPLE = ("curl", "Wget", "Mozilla/5.0")  # user agents that get indented JSON


class ObjectDumper(_BASE):  # type: ignore[misc]
    """Writes no anchors: objects share parts in memory, but Kubernetes writes each of them out."""

    def ignore_aliases(self, data: Any) -> bool:
        return True


def media_type(content_type: str) -> str:
    """The media type of a ``Content-Type`` header without its parameters; JSON if there is none."""
    return content_type.partition(";")[0].strip().lower() or JSON


def decode_body(content_type: str, body: bytes | str) -> Any:
    """The document in a body; None for an empty one. Raises StatusError 400 or 415 if it cannot be decoded."""
    if not body:
        return None
    kind = media_type(content_type)
    try:
        if kind == PROTOBUF:
            return decode_protobuf(body if isinstance(body, bytes) else body.encode())
        if kind == JSON or kind in PATCH_MEDIA_TYPES:
            return parse_json(body)
        if kind in (YAML, "application/apply-patch+yaml"):
            documents = parse_yaml(body)
            if len(documents) != 1:
                raise ParseError(f"yaml: expected one document, found {len(documents)}")
            return documents[0]
    except ParseError as error:
        text = body.decode(errors="replace") if isinstance(body, bytes) else body
        why = problem_of(text) if kind == JSON or kind in PATCH_MEDIA_TYPES else ""
        if why and kind in PATCH_MEDIA_TYPES:
            raise StatusError.bad_request(f"error decoding patch: {why}") from error
        otherwise = f"couldn't decode the request body: {error}"
        shown = f"couldn't get version/kind; json parse error: {why}" if why else otherwise
        raise StatusError.bad_request(shown) from error
    raise StatusError.unsupported_media_type(ACCEPTED)


class _Repetitive(dict[str, Any]):
    """An object of a JSON text in which names occur twice."""

    repeated: tuple[str, ...] = ()


def repeated_fields(text: bytes) -> list[str]:
    """The paths of fields that a JSON text has twice; the last value counts."""
    found = False

    def made(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
        nonlocal found
        names = [name for name, _ in pairs]
        if len(dict.fromkeys(names)) == len(names):
            return dict(pairs)
        found, result = True, _Repetitive(pairs)
        result.repeated = tuple(dict.fromkeys(name for at, name in enumerate(names) if name in names[:at]))
        return result

    document = json.loads(text, object_pairs_hook=made)
    return list(_repeated(document, "")) if found else []


def _repeated(value: Any, path: str) -> Iterator[str]:
    if isinstance(value, list):
        for index, item in enumerate(value):
            yield from _repeated(item, f"{path}[{index}]")
    elif isinstance(value, dict):
        start = f"{path}." if path else ""
        if isinstance(value, _Repetitive):
            yield from (f"{start}{name}" for name in value.repeated)
        for name, item in value.items():
            yield from _repeated(item, f"{start}{name}")


def encode_body(document: Any, content_type: str = JSON, *, pretty: bool = False) -> bytes:
    """An answer's document as the bytes of its media type."""
    kind = media_type(content_type)
    if kind == PROTOBUF:
        return encode_protobuf(document)
    if kind == YAML:
        text: str = yaml.dump(document, Dumper=ObjectDumper, sort_keys=True, allow_unicode=True, width=1 << 20)
        return text.encode()
    return orjson.dumps(document, option=orjson.OPT_INDENT_2 if pretty else orjson.OPT_APPEND_NEWLINE)


def encode_watched(event: Any, content_type: str) -> bytes:
    """One event of a watch."""
    return encode_event(event) if media_type(content_type) == PROTOBUF else encode_body(event)


def is_pretty(query: Mapping[str, str], user_agent: str) -> bool:
    """Whether the client wants indented JSON: it says so, or is a tool that shows answers to people."""
    asked = query.get("pretty")
    return asked in ("1", "t", "T", "true", "TRUE", "True") if asked else user_agent.startswith(_FOR_PEOPLE)
