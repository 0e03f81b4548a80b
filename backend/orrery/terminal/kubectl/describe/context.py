"""What a description may read besides the object: events and other objects."""

from __future__ import annotations

from typing import Any

from orrery.machinery.objects import Object
from orrery.machinery.resources import EVENTS
from orrery.machinery.wire import StatusError
from orrery.terminal.kubectl.api import Api
from orrery.terminal.kubectl.describe.writer import PrefixWriter


class DescribeContext:
    """What ``kubectl describe`` was asked for: ``show_events`` is its flag."""

    def __init__(self, api: Api, *, show_events: bool) -> None:
        self.api = api
        self.show_events = show_events

    def writer(self) -> PrefixWriter:
        """A new writer for one object's description."""
        return PrefixWriter(self.api.process.wall_ns())

    async def events(
        self, obj: Object, *, uid: str = "", kind: str | None = None
    ) -> list[dict[str, Any]] | None:
        """The events about an object; None if not asked for, or if the API server refuses. ``kind=""``: any kind."""
        if not self.show_events:
            return None
        metadata = obj["metadata"]
        terms = {
            "involvedObject.name": metadata["name"], "involvedObject.namespace": metadata.get("namespace", ""),
            "involvedObject.kind": obj.get("kind", "") if kind is None else kind,
            "involvedObject.uid": uid or metadata.get("uid", ""),
        }
        fields = ",".join(f"{key}={terms[key]}" for key in sorted(terms) if terms[key])
        try:
            return await self.api.items(EVENTS, metadata.get("namespace", ""), fields=fields)
        except StatusError:
            return None
