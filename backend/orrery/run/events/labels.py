"""Labels messages in a few words, such as "POST pods/binding web-1" or "append 41–42".

To label another protocol, write a function and add it to LABELS.
"""

from collections.abc import Callable, Mapping
from typing import Any

from orrery.kernel import MessageSent
from orrery.raft.messages import (
    AppendEntries,
    AppendEntriesResponse,
    InstallSnapshot,
    InstallSnapshotResponse,
    TransferRequest,
    VoteRequest,
    VoteResponse,
)

KIB = 1024


def label(event: MessageSent) -> str:
    """The label of a message, in at most 48 characters."""
    make = LABELS.get(event.protocol)
    text = make(event) if make is not None else event.kind
    return text if len(text) <= 48 else text[:47] + "…"


def name_of(body: object) -> str:
    """The name of the object in a body; empty if there is none."""
    if isinstance(body, Mapping):
        metadata = body.get("metadata")
        if isinstance(metadata, Mapping):
            return str(metadata.get("name") or metadata.get("generateName") or "")
    return ""


def host_of(component: str) -> str:
    """The host of a component, which is also how people call an etcd member."""
    return component.partition("/")[0]


def _api(event: MessageSent) -> str:
    if event.part in ("response", "error"):
        code = getattr(event.body, "code", "")
        name = name_of(getattr(event.body, "body", None))
        return f"{code} {name}".strip() or event.kind
    method, _, path = event.kind.partition(" ")
    parts = [part for part in path.partition("?")[0].split("/") if part]
    if parts[:1] == ["api"]:
        parts = parts[2:]
    elif parts[:1] == ["apis"]:
        parts = parts[3:]
    if parts[:1] == ["namespaces"] and len(parts) > 2:
        parts = parts[2:]
    name = name_of(getattr(event.body, "body", None)) if len(parts) == 1 else ""
    return " ".join(filter(None, (method, "/".join(parts) or path, name)))


def _watch(event: MessageSent) -> str:
    body: Any = event.body
    if isinstance(body, Mapping):
        return f"{body.get('type', '')} {name_of(body.get('object'))}".strip()
    return event.kind


def _text(value: object) -> str:
    return value.decode("utf-8", "replace") if isinstance(value, bytes) else str(value)


def _etcd(event: MessageSent) -> str:
    body: Any = event.body
    body = getattr(body, "body", body)  # unwrapped
    if getattr(body, "succeeded", True) is False:  # a transaction whose conditions failed: nothing was written
        return f"{event.kind} refused"
    key = getattr(body, "key", None)
    if key:
        return f"{event.kind} {_text(key).rsplit('/', 1)[-1]}"
    changes = getattr(body, "success", None)
    if changes and getattr(changes[0], "key", None):  # a transaction, by its first change
        return f"{event.kind} {_text(changes[0].key).rsplit('/', 1)[-1]}"
    events = getattr(body, "events", None)
    if events:
        first = getattr(events[0], "kv", None)
        return f"{events[0].type} {_text(getattr(first, 'key', '')).rsplit('/', 1)[-1]}"
    return event.kind


def _raft(event: MessageSent) -> str:
    body = event.body
    if isinstance(body, AppendEntries) and body.entries:
        first, last = body.entries[0].index, body.entries[-1].index
        return f"{event.kind} {first}" if first == last else f"{event.kind} {first}–{last}"
    if isinstance(body, AppendEntriesResponse):
        return f"{event.kind} {body.index}" if body.accepted else f"{event.kind} {body.index} refused"
    if isinstance(body, VoteResponse):
        return f"{event.kind} {'granted' if body.granted else 'refused'}"
    if isinstance(body, VoteRequest):
        return f"{event.kind} term {body.term}"
    if isinstance(body, InstallSnapshot) and body.size_bytes:
        first, last = body.offset // KIB, (body.offset + len(body.chunk)) // KIB
        return f"{event.kind} {first}–{last} of {body.size_bytes // KIB} KiB"
    if isinstance(body, InstallSnapshotResponse):
        return f"{event.kind} {body.offset // KIB} KiB"
    if isinstance(body, TransferRequest):
        return f"{event.kind} {host_of(body.transferee)}"
    return event.kind


def _kind_and_image(event: MessageSent) -> str:
    body: Any = event.body
    image = body.get("image") if isinstance(body, Mapping) else getattr(body, "image", None)
    return f"{event.kind} {image}" if isinstance(image, str) and event.part == "request" else event.kind


def _csi(event: MessageSent) -> str:
    """A request with its volume or snapshot; a response without."""
    body: Any = event.body
    names = body if isinstance(body, Mapping) else {}
    volume = names.get("volume_id") or names.get("name") or names.get("snapshot_id")
    return f"{event.kind} {volume}" if volume and event.part == "request" else event.kind


LABELS: dict[str, Callable[[MessageSent], str]] = {
    "api": _api,
    "watch": _watch,
    "etcd": _etcd,
    "raft": _raft,
    "cri": _kind_and_image,
    "cni": _kind_and_image,
    "csi": _csi,
    "image": _kind_and_image,
}
