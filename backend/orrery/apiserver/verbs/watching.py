"""Watches: a stream of changes to a collection, from a revision on.

An object that starts to match the selectors is ADDED, one that stops matching is DELETED, whatever happened to it in
the store. Bookmarks report the revision that the watch has reached. With ``sendInitialEvents`` the watch starts with
the collection as ADDED events, followed by a bookmark (WatchList).

Events are pushed as they come from the cache, in the flow that caused them. A watcher that does not keep up is ended,
and its client lists again, so nothing piles up.
"""

from __future__ import annotations

from typing import Any

from orrery.apiserver.events import WatchChanged
from orrery.apiserver.exchange import Exchange
from orrery.apiserver.requests import RequestInfo, is_true
from orrery.apiserver.storage.cacher import ADDED, DELETED, MODIFIED, Cacher, Change
from orrery.apiserver.storage.registry import ObjectRegistry
from orrery.apiserver.storage.store import with_version
from orrery.apiserver.verbs import rendering
from orrery.apiserver.verbs.options import invalid_options
from orrery.apiserver.verbs.reading import announce, version_number
from orrery.apiserver.verbs.selection import ListSelection, selection
from orrery.kernel import NO_CAUSE, SECOND, Event, Process, TimeoutExpired
from orrery.machinery.digits import is_decimal
from orrery.machinery.encoding.bodies import JSON, STREAM
from orrery.machinery.fields import FieldTerm
from orrery.machinery.objects import Document, key_of
from orrery.machinery.resource import Resource
from orrery.machinery.serving import tables
from orrery.machinery.validation.causes import forbidden
from orrery.machinery.wire import ApiResponse, StatusError

INITIAL_EVENTS_END = "k8s.io/initial-events-end"


class _SharedEvent:
    """Gives all watchers of a change the same body, which the trace then encodes only once."""

    def __init__(self) -> None:
        self._last: dict[str, Any] = {"type": "", "object": None}

    def of(self, kind: str, obj: Document) -> dict[str, Any]:
        if self._last["object"] is not obj or self._last["type"] != kind:
            self._last = {"type": kind, "object": obj}
        return self._last


_events = _SharedEvent()


class Watcher:
    """One open watch."""

    __slots__ = ("_after", "_cacher", "_chosen", "_columns_sent", "_exchange", "_form", "_limit", "_meta_version",
                 "bookmarks", "ended", "sent_revision")

    def __init__(self, exchange: Exchange, cacher: Cacher, backlog: int) -> None:
        self._cacher = cacher
        self._exchange = exchange
        self._chosen: ListSelection = selection(exchange)
        _, self._form, self._meta_version = rendering.format_of(exchange)
        self._columns_sent = False
        self._limit = backlog
        self._after = 0  # what is known already: another server may have told the client more than this one knows yet
        self.bookmarks = is_true(exchange.query("allowWatchBookmarks"))
        self.ended = Event(exchange.process.kernel)
        self.sent_revision = 0

    @property
    def info(self) -> RequestInfo:
        """What the client asked for."""
        return self._exchange.info

    @property
    def resource(self) -> Resource:
        """The kind that is watched."""
        return self._exchange.resource

    @property
    def term(self) -> FieldTerm | None:
        """An equality that the field selector requires."""
        return self._chosen.term

    def take(self, change: Change) -> None:
        """Pushes a change of the kind if it concerns this watcher."""
        chosen = self._chosen
        if change.revision <= self._after:
            return
        if chosen.namespace and not change.key.startswith(chosen.prefix):
            return
        kind, obj, old = change.type, change.obj, change.old
        if not chosen.everything:
            was = old is not None and chosen.matches(old)
            if kind == DELETED:
                if not was:
                    return
            elif chosen.matches(obj):
                kind = MODIFIED if was else ADDED
            elif was and old is not None:
                kind, obj = DELETED, with_version(old, change.revision)
            else:
                return
        self.sent_revision = change.revision
        self.push(kind, obj, quiet=change.quiet)

    def push(self, kind: str, obj: Document, *, quiet: bool = False) -> None:
        """Sends one event, unless the watcher has fallen too far behind."""
        if self.ended.is_set():
            return
        call = self._exchange.call
        if call.backlog > self._limit:
            self._exchange.process.log(
                f"forcing watcher close due to unresponsiveness: {self._exchange.info.path} of {self._exchange.user}",
                "warning",
            )
            self.ended.set()
            return
        call.push(f"{kind} {key_of(obj)}", _events.of(kind, self._dressed(obj)), protocol="watch", quiet=quiet)

    def bookmark(self, revision: int, annotations: dict[str, str] | None = None) -> None:
        """Reports that everything up to a revision has been sent."""
        resource = self._exchange.resource
        metadata: dict[str, Any] = {"resourceVersion": str(revision), "creationTimestamp": None}
        if annotations:
            metadata["annotations"] = annotations
        obj = {"kind": resource.kind, "apiVersion": resource.api_version, "metadata": metadata}
        obj = self._bookmark_table(obj) if self._form == "table" else self._dressed(obj)
        self.sent_revision = revision
        if not self.ended.is_set():
            event = {"type": "BOOKMARK", "object": obj}
            self._exchange.call.push(f"BOOKMARK {revision}", event, protocol="watch", quiet=True)

    def start(self) -> None:
        """Sends the initial events: the collection, or the changes since a revision. Raises StatusError 410."""
        exchange = self._exchange
        cacher = self._cacher
        version = exchange.query("resourceVersion")
        self._after = int(version or 0)
        if is_true(exchange.query("sendInitialEvents")):
            self._send_collection()
            if is_true(exchange.query("allowWatchBookmarks")):
                self.bookmark(cacher.revision, {INITIAL_EVENTS_END: "true"})
        elif version in ("", "0") and not exchange.query("sendInitialEvents"):
            self._send_collection()
        elif version not in ("", "0"):
            for change in cacher.since(exchange.resource, int(version)):
                self.take(change)

    def _send_collection(self) -> None:
        exchange = self._exchange
        for obj in self._chosen.cached(self._cacher, exchange.resource):
            self.push(ADDED, obj, quiet=exchange.quiet)

    def _dressed(self, obj: Document) -> Document:
        if self._form == "object":
            return obj
        if self._form == "metadata":
            return tables.partial_metadata(obj, self._meta_version)
        version = {"resourceVersion": obj["metadata"]["resourceVersion"]}
        first, self._columns_sent = not self._columns_sent, True
        return rendering.table(self._exchange, [obj], version, with_columns=first)

    def _bookmark_table(self, bookmark: Document) -> Document:
        """A bookmark among Tables: one row without values. The mark that ends the initial events is always in it."""
        metadata, included = bookmark["metadata"], rendering.include_object(self._exchange)
        if included == "None" and "annotations" in metadata:
            included = "Metadata"
        first, self._columns_sent = not self._columns_sent, True
        document = rendering.table(
            self._exchange, [], {"resourceVersion": metadata["resourceVersion"]}, with_columns=first
        )
        carried = tables.row_object(bookmark, included, self._meta_version)
        document["rows"] = [{"cells": [""] * len(tables.columns(self._exchange.resource)), "object": carried}]
        return document


async def begin(registry: ObjectRegistry, exchange: Exchange) -> ApiResponse:
    """The checks before a watch is opened. Raises StatusError 400, 405, 410, 422, 429, 504."""
    info = exchange.info
    if info.resource is None:
        raise StatusError.unknown_path()
    if info.verb != "watch" or "watch" not in info.resource.verbs or info.subresource:
        raise StatusError.method_not_allowed(info.resource, "watch")
    selection(exchange)
    media_type = rendering.format_of(exchange).media_type
    rendering.include_object(exchange)
    version = version_number(exchange.query("resourceVersion"))
    initial, match = exchange.query("sendInitialEvents"), exchange.query("resourceVersionMatch")
    if initial and match != "NotOlderThan":
        raise _bad_match("sendInitialEvents requires setting resourceVersionMatch to NotOlderThan")
    if match and not initial:
        raise _bad_match("resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided")
    announce(exchange, cached=True)
    await registry.cacher.wait_ready()
    if not exchange.query("resourceVersion") and (is_true(initial) or not initial):
        version = await registry.storage.revision(info.resource)
    elif version > registry.cacher.revision and not initial and exchange.user.startswith("system:"):
        await _check_not_lost(registry, info.resource, version)
    newest = is_true(initial) or not exchange.query("resourceVersion")
    await registry.cacher.wait_fresh(version if newest else 0, info.resource)
    return ApiResponse(200, None, {"Content-Type": media_type if media_type == JSON else media_type + STREAM})


async def _check_not_lost(registry: ObjectRegistry, resource: Resource, version: int) -> None:
    """After a restore of etcd, components watch from revisions that are gone. Real ones miss changes until they are
    restarted; these list again. Raises StatusError 410."""
    if version > (newest := await registry.storage.revision(resource, quiet=True)):
        raise StatusError.expired(f"resource version {version} is gone after a restore of etcd ({newest})")


class Watches:
    """The watches of one server. Each may fall ``backlog`` events behind, and lasts at least ``least_ns`` unless its
    client says otherwise."""

    def __init__(self, process: Process, cacher: Cacher, *, backlog: int, least_ns: int) -> None:
        self._process, self._cacher = process, cacher
        self._backlog, self._least_ns = backlog, least_ns
        self.open: dict[int, Watcher] = {}

    async def serve(self, exchange: Exchange) -> None:
        """Serves an open watch until the client leaves, its time is up, or it has to start again."""
        watcher = Watcher(exchange, self._cacher, self._backlog)
        try:
            watcher.start()
        except StatusError as error:
            exchange.call.push("ERROR", {"type": "ERROR", "object": error.status}, protocol="watch")
            return
        number = self._cacher.listen(exchange.resource, watcher.take, watcher.ended.set, watcher.term)
        self.open[number] = watcher
        _trace_watch(exchange, open=True)
        try:
            with self._process.timeout(self.timeout_ns(exchange)):
                await watcher.ended.wait()
        except TimeoutExpired:
            self._process.kernel.cause = NO_CAUSE
        finally:
            self.open.pop(number, None)
            self._cacher.forget(exchange.resource, number)
            if self._process.alive:
                _trace_watch(exchange, open=False)

    def timeout_ns(self, exchange: Exchange) -> int:
        """How long a watch may last: what the client requests, or half an hour to an hour."""
        text = exchange.query("timeoutSeconds")
        if is_decimal(text) and int(text):
            return int(text) * SECOND
        least_ns = self._least_ns
        return least_ns + exchange.process.random.below(least_ns)

    async def send_bookmarks(self, interval_ns: int) -> None:
        """From time to time, sends a bookmark to every watcher that asked for them."""
        while True:
            await self._process.kernel.parking.pause(interval_ns)
            self._process.kernel.cause = NO_CAUSE
            revision = self._cacher.revision
            for watcher in list(self.open.values()):
                if watcher.bookmarks and watcher.sent_revision < revision:
                    watcher.bookmark(revision)


def _trace_watch(exchange: Exchange, *, open: bool) -> None:
    info = exchange.info
    event = WatchChanged(
        call=exchange.call.number, resource=info.plural, namespace=info.namespace, user=exchange.user, open=open
    )
    exchange.process.emit(event, follow=False)


def _bad_match(why: str) -> StatusError:
    return invalid_options("ListOptions", forbidden("resourceVersionMatch", why))
