"""The values of all Secrets that were stored, sent or built by kubectl, so that a shared run can leave them out."""

import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import Any, NamedTuple

from orrery.etcd.events import EtcdApplied
from orrery.kernel import Kernel, MessageSent
from orrery.machinery.definitions import META, definitions
from orrery.machinery.encoding.bodies import decode_body
from orrery.machinery.encoding.byte_text import text_of
from orrery.machinery.portable import strict_base64
from orrery.machinery.resources import SECRETS
from orrery.machinery.wire import ApiRequest, StatusError
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.objects.stored import Objects, Stored

MOST_KEPT = 64 << 20  # characters
_OVERHEAD = 200  # of an entry, in characters
_FRAME = ("apiVersion", "kind", "type", "immutable", "metadata")
_KEY = re.compile(r"[-\w.]+")


class SecretEntry(NamedTuple):
    """One key of a Secret, with its value decoded."""

    key: str
    value: str


class SecretValues:
    """`seen` has each entry with the number of inputs that the run had taken when it first appeared."""

    def __init__(self, kernel: Kernel, objects: Objects) -> None:
        self._kernel = kernel
        self._size = 0
        self.seen: dict[SecretEntry, int] = {}
        objects.watch(self._stored)
        for host in kernel.hosts.values():
            host.on_built.append(self._note)

    def handlers(self) -> Handlers:
        return {MessageSent: self._sent}

    def _sent(self, event: MessageSent) -> None:
        request = event.body
        if type(request) is ApiRequest and request.body and is_secrets_path(request.path):
            self._note(requested(request.headers, request.body))

    def _stored(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        if after is not None and after.resource is SECRETS:
            self._note(after.document)

    def _note(self, document: object) -> None:
        for entry in entries_of(document):
            if entry not in self.seen and self._size < MOST_KEPT:
                self._size += len(entry.value) + _OVERHEAD
                self.seen[entry] = len(self._kernel.inbox.inputs)


def is_secrets_path(path: str) -> bool:
    return "/secrets" in path and path.startswith("/api/")


def requested(headers: Mapping[str, str], body: object) -> object:
    """Returns the document in a request's body, or None if it cannot be read."""
    if not isinstance(body, bytes | str):
        return body
    with suppress(StatusError):
        return decode_body(headers.get("content-type", ""), body)
    return None


def entries_of(document: Any) -> Iterator[SecretEntry]:
    """Yields the entries of a Secret, or of any kind of patch for one. The document need not be valid."""
    if isinstance(document, list):
        for operation in document:
            if isinstance(operation, Mapping) and "value" in operation:
                field, _, key = str(operation.get("path")).lstrip("/").partition("/")
                yield from entries_of({field: {key: operation["value"]} if key else operation["value"]})
    elif isinstance(document, Mapping):
        for field, content in document.items():
            if holds_values(document, str(field)):
                for key, value in _scalars(str(field), content):
                    yield SecretEntry(key, decoded(value) if field == "data" else value)
            elif field == "metadata" and isinstance(content, Mapping):  # lines that were indented too far
                known = definitions()[f"{META}ObjectMeta"]["properties"]
                misplaced = {name: each for name, each in content.items() if name not in known}
                yield from entries_of({"kind": document.get("kind"), "metadata": None, **misplaced})


def holds_values(document: Mapping[str, Any], field: str) -> bool:
    """Whether a field has values. In a Secret, any unknown field does. In a patch, or in a reference to a Secret, only
    one that is named like the data does."""
    is_manifest = "metadata" in document or ("apiVersion" in document and "name" not in document)
    is_whole = is_manifest and str(document.get("kind")).lower() == "secret"
    return field not in _FRAME and (is_whole or "data" in field.lower().replace("metadata", ""))


def _scalars(key: str, content: object) -> Iterator[tuple[str, str]]:
    if isinstance(content, Mapping):
        for name, each in content.items():
            is_value = each is None and not _KEY.fullmatch(str(name))  # as in {key:value}, which lacks a space
            yield from _scalars(key, name) if is_value else _scalars(str(name), each)
    elif isinstance(content, list | tuple):
        for each in content:
            yield from _scalars(key, each)
    elif type(content) in (str, int, float):
        yield key, str(content)


def decoded(value: str) -> str:
    """Returns the text that base64 stands for. People also forget to encode a value; it is returned as it is."""
    try:
        return text_of(strict_base64("".join(value.split())))
    except ValueError:
        return value
