"""Takes a run's document apart into its texts and fields, and puts it together again without the values of Secrets."""

import base64
from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from itertools import groupby
from typing import Any

import orjson

from orrery.machinery.encoding import protobuf_wire
from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.machinery.encoding.protobuf import MAGIC, decode_protobuf
from orrery.machinery.encoding.protobuf_answers import encode_protobuf
from orrery.machinery.encoding.streams import STDIN
from orrery.machinery.objects import dig
from orrery.machinery.wire import StatusError
from orrery.run.documents import InputDocument, RunDocument
from orrery.run.facts.objects.secret_values import holds_values, is_secrets_path
from orrery.run.placements import RunPlacements
from orrery.runner.sharing.spellings import SEAM, Replacer

MOST_NESTED = 8  # messages of etcd inside each other
_LINE, _STREAM_ITEM = "terminal-line", "stream-item"
_BINARY_FIELDS = {"request": "body", "etcd-call": "request", "etcd-item": "request"}  # base64, by the input's kind
_FILE_FIELDS = {"terminal-save": "text", "terminal-download": "downloaded"}


def typed_texts(inputs: Sequence[InputDocument]) -> Iterator[tuple[list[int], str]]:
    """Yields what was typed in each session or stream as one text, because a value may span several inputs.

    The text comes with the places of these inputs. It has a seam for each input from the first to the last of them."""
    typed = sorted((source, at) for at, each in enumerate(inputs) if (source := _source_of(each)))
    for _, group in groupby(typed, key=lambda each: each[0]):
        places = [at for _, at in group]
        parts = [""] * (places[-1] - places[0] + 1)
        for at in places:
            parts[at - places[0]] = _typed(inputs[at]).replace(SEAM, " ")
        yield places, SEAM.join(parts)


def binary_of(item: InputDocument) -> bytes:
    """Returns the body of a real client's request; it is empty for other inputs."""
    with suppress(ValueError, KeyError, TypeError):
        return base64.b64decode(item.payload[_BINARY_FIELDS[item.kind]])
    return b""


def rewritten(document: RunDocument, replacer: Replacer, first: int) -> RunDocument:
    """Returns the run with the values replaced in its configuration, at place -1, and in its inputs from `first` on."""
    inputs: list[InputDocument | None] = [*document.inputs]
    for places, text in typed_texts(document.inputs[first:]):
        replacer.place = begin = first + places[0]
        if (result := replacer.text(text, is_typed=True)) != text:
            parts = result.split(SEAM)
            _retype(inputs, {first + at: parts[first + at - begin] for at in places})
    for at in range(first, len(inputs)):
        if (item := inputs[at]) is not None and not _source_of(item):
            replacer.place = at
            inputs[at] = item.model_copy(update={"payload": _payload(item, replacer)})
    replacer.place = len(inputs)
    placements = RunPlacements.model_validate(_fields(document.placements.model_dump(), replacer))
    replacer.place = -1
    config = document.config and {**document.config, "objects": _fields(document.config.get("objects", []), replacer)}
    changes = {"inputs": tuple(filter(None, inputs)), "config": config, "placements": placements}
    return document.model_copy(update=changes)


def _source_of(item: InputDocument) -> str:
    """The session or stream into which an input was typed, or "" for other inputs."""
    payload = item.payload if isinstance(item.payload, Mapping) else {}
    if item.kind == _LINE and isinstance(payload.get("text"), str):
        return f"session {payload.get('session')}"
    sent = payload.get("item") if item.kind == _STREAM_ITEM else None
    if isinstance(sent, Mapping) and sent.get("channel") == STDIN and isinstance(sent.get("data"), str):
        return f"stream {payload.get('number')} {sent.get('connection')}"
    return ""


def _typed(item: InputDocument) -> str:
    return f"\n{item.payload['text']}" if item.kind == _LINE else str(dig(item.payload, "item", "data"))


def _retype(inputs: list[InputDocument | None], parts: Mapping[int, str]) -> None:
    """Puts texts back into their inputs. A line whose beginning was inside a value is joined to the one before."""
    texts: dict[int, str] = {}
    for at, part in parts.items():
        item = inputs[at]
        if item is not None and item.kind == _LINE and texts and not part.startswith("\n"):
            texts[next(reversed(texts))] += part
            inputs[at] = None
        else:
            texts[at] = part
    for at, text in texts.items():
        if (item := inputs[at]) is not None:
            payload = item.payload
            change = {"text": text[1:]} if item.kind == _LINE else {"item": {**payload["item"], "data": text}}
            inputs[at] = item.model_copy(update={"payload": {**payload, **change}})


def _payload(item: InputDocument, replacer: Replacer) -> Any:
    if not isinstance(item.payload, Mapping):
        return _fields(item.payload, replacer)
    own: dict[str, str] = {}
    if body := binary_of(item):
        if item.kind == "request":
            body = _body(body, replacer, is_secret=is_secrets_path(str(item.payload.get("path"))))
        else:
            body = _message(body, replacer, 0)
        own[_BINARY_FIELDS[item.kind]] = base64.b64encode(body).decode()
    elif isinstance(text := item.payload.get(name := _FILE_FIELDS.get(item.kind, "")), str):
        own[name] = replacer.text(text, is_typed=True)
    return {key: own[key] if key in own else _fields(value, replacer) for key, value in item.payload.items()}


def _body(body: bytes, replacer: Replacer, *, is_secret: bool) -> bytes:
    """A Kubernetes object or patch, in protobuf, JSON or YAML."""
    try:
        document = decode_protobuf(body) if body.startswith(MAGIC) else orjson.loads(body)
    except (StatusError, orjson.JSONDecodeError):
        return bytes_of(replacer.text(text_of(body)))
    result = _fields(document, replacer, is_secret=is_secret)
    if result == document:
        return body
    return encode_protobuf(result) if body.startswith(MAGIC) else orjson.dumps(result)


def _message(data: bytes, replacer: Replacer, depth: int) -> bytes:
    """A request to etcd, or a part of one. A part that is not a well-formed message is a key or a value."""
    with suppress(protobuf_wire.MalformedMessage):
        fields = [*protobuf_wire.fields(data)]
        if depth < MOST_NESTED and _joined(fields) == data and not (depth and text_of(data).isprintable()):
            return _joined([
                (number, _message(value, replacer, depth + 1) if isinstance(value, bytes) else value)
                for number, value in fields
            ])
    return _body(data, replacer, is_secret=False)


def _joined(fields: list[tuple[int, Any]]) -> bytes:
    wire = protobuf_wire
    return b"".join(
        wire.part(number, value) if isinstance(value, bytes) else wire.varint(number << 3) + wire.varint(value)
        for number, value in fields
    )


def _fields(value: Any, replacer: Replacer, key: str = "", *, is_secret: bool = False, is_data: bool = False) -> Any:
    """Any JSON. `is_secret`: it is a Secret or a patch for one. `is_data`: it is part of that Secret's data."""
    if isinstance(value, list | tuple):
        return [_fields(each, replacer, key, is_secret=is_secret, is_data=is_data) for each in value]
    if isinstance(value, Mapping):
        is_secret = is_secret or str(value.get("kind")).lower() == "secret" or "stringData" in value
        patched = str(value.get("path", "value")).lstrip("/").partition("/")[0]
        return {
            replacer.field(name, name, is_data=True) if is_data and each is None else name: _fields(
                each, replacer, str(value.get("name") if name == "value" else name),
                is_data=is_data or (is_secret and holds_values(value, patched if name == "value" else str(name))),
            )
            for name, each in value.items()
        }
    if isinstance(value, str):
        return replacer.field(key, value, is_data=is_data)
    if is_data and type(value) in (int, float):  # the API server refuses a number, so it must stay one
        return value if replacer.field(key, str(value), is_data=True) == str(value) else 0
    return value
