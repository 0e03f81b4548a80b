"""Counts, combines and limits Events before they are written.

    repeated     equal except for the time: one Event with a higher count
    similar      only the message differs, less than ten minutes apart: from the tenth on, one Event for all of them
    too many     of one type from one component about one object: 25 at once, then one every five minutes

Source: client-go, tools/record/events_cache.go.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from orrery.kernel import MINUTE
from orrery.kernel.bounded import BoundedDict
from orrery.machinery.objects import Document, dig

MAX_KNOWN = 4_096  # entries in each cache (LRU)
MAX_SIMILAR = 10
SIMILAR_WITHIN_NS = 10 * MINUTE
BURST = 25
REFILL_NS = 5 * MINUTE
COMBINED = "(combined from similar events): "

_Key = tuple[str, ...]
_INVOLVED = ("kind", "namespace", "name", "uid", "apiVersion")


@dataclass(slots=True)
class _Similar:
    """The messages of one reason about one object, and the time of the last."""

    last_ns: int
    messages: BoundedDict[str, None] = field(default_factory=lambda: BoundedDict(MAX_SIMILAR - 1))


@dataclass(slots=True)
class _Bucket:
    """A token bucket: how many Events could be written at `since_ns`."""

    left: float
    since_ns: int


class Correlator:
    """Remembers the Events of one component."""

    def __init__(self) -> None:
        self._similar = BoundedDict[_Key, _Similar](MAX_KNOWN)
        self._counted = BoundedDict[_Key, Document](MAX_KNOWN)
        self._buckets = BoundedDict[_Key, _Bucket](MAX_KNOWN)

    def observe(self, event: Document, now_ns: int) -> Document | None:
        """The Event to write, or None. If its count is above 1, the server already has an Event of that name.

        ``event`` is new: its count is 1, and its name is unique.
        """
        subject = _subject(event)
        event, key = self._combined(subject, event, now_ns)
        known = self._counted.get(key)
        if known is not None:
            event = {
                **event, "metadata": known["metadata"], "firstTimestamp": known["firstTimestamp"],
                "count": known["count"] + 1,
            }
        self._counted.renew(key, event)
        return event if self._may_write((*subject, event["type"]), now_ns) else None

    def _combined(self, subject: _Key, event: Document, now_ns: int) -> tuple[Document, _Key]:
        """The Event, or the one that combines all similar ones; and the key under which it is counted."""
        about = (*subject, event["type"], event["reason"])
        similar = self._similar.get(about)
        if similar is None or now_ns - similar.last_ns > SIMILAR_WITHIN_NS:
            similar = _Similar(now_ns)
        similar.last_ns = now_ns
        are_too_many = bool(similar.messages.put(event["message"], None))
        self._similar.renew(about, similar)
        if not are_too_many:
            return event, (*about, str(dig(event, "involvedObject", "fieldPath", default="")), event["message"])
        metadata = {key: value for key, value in event["metadata"].items() if key != "annotations"}
        return {**event, "metadata": metadata, "message": COMBINED + event["message"]}, about

    def _may_write(self, subject: _Key, now_ns: int) -> bool:
        bucket = self._buckets.get(subject) or _Bucket(BURST, now_ns)
        bucket.left = min(BURST, bucket.left + (now_ns - bucket.since_ns) / REFILL_NS)
        bucket.since_ns = now_ns
        self._buckets.renew(subject, bucket)
        if bucket.left < 1:
            return False
        bucket.left -= 1
        return True


def _subject(event: Document) -> _Key:
    """The component and the object of an Event."""
    source, involved = event["source"], event["involvedObject"]
    return (source["component"], source.get("host", ""), *[involved.get(name, "") for name in _INVOLVED])
