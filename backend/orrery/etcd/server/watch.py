"""The watches of one member: each gets every change of its keys from a revision on, once, in order, in whole revisions.

A stream (a call) carries several watches with ids. A change is sent when it is applied, in the flow of the write that
caused it. A watch that begins in the past first gets the history from the store. If a client does not read, its watches
fall behind: nothing is queued for them, and they continue from the history once there is space again (etcd's victims
and unsynced watchers; server/storage/mvcc/watchable_store.go). If that history was compacted meanwhile, the watch is
cancelled with the revision from which it could start again.

An empty response tells the progress of a stream: on request, or periodically (progress_notify). It is only sent for
watches that have received everything up to that revision.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from itertools import islice

from orrery.etcd import errors
from orrery.etcd.mvcc.ranges import in_range
from orrery.etcd.mvcc.store import MvccStore
from orrery.etcd.requests.header import Header
from orrery.etcd.requests.kv import FROM_KEY, KeyValue
from orrery.etcd.requests.watch import WatchCancel, WatchEvent, WatchRequest, WatchResponse
from orrery.kernel import MILLISECOND, MINUTE, NO_CAUSE, Call, Process, RpcFailure

PUSH = "WatchResponse"
MAX_WAITING = 128  # responses queued for one client; beyond this its watches fall behind
RESYNC_NS = 100 * MILLISECOND
REVISIONS_AT_ONCE = 1000  # in one response of a watch that catches up
FRAGMENT_BYTES = (1536 + 512) * 1024  # --max-request-bytes, and what gRPC adds
NO_WATCH = -1
DUPLICATE_ID = "mvcc: duplicate watch ID provided on the WatchStream"
EMPTY_RANGE = "mvcc: watcher range is empty"
PERMISSION_DENIED = "rpc error: code = PermissionDenied desc = etcdserver: permission denied"

Permission = Callable[[WatchRequest], bool]  # whether the user may watch this


@dataclass(slots=True, eq=False)
class _Watch:
    """`start` is the first revision to send. `behind` is the next revision to send while it catches up, else 0."""

    stream: _Stream
    id: int
    request: WatchRequest
    start: int
    behind: int = 0
    progress_due: bool = True


@dataclass(slots=True, eq=False)
class _Stream:
    call: Call
    permitted: Permission
    watches: dict[int, _Watch] = field(default_factory=dict)
    next_id: int = 0
    ticking: bool = False
    over: bool = False


def everything(request: WatchRequest) -> bool:
    """The permission of a caller that needs none."""
    return True


class WatchHub:
    """`store` returns the member's current store, which a snapshot from the leader replaces. `header` returns the
    header of responses. `progress_notify_ns` is the interval of progress notifications, plus up to a tenth."""

    def __init__(
        self, process: Process, store: Callable[[], MvccStore], header: Callable[[], Header],
        progress_notify_ns: int = 10 * MINUTE,
    ) -> None:
        self._process = process
        self._store = store
        self._header = header
        self._progress_notify_ns = progress_notify_ns
        self._watches: dict[_Watch, bool] = {}
        self._resyncing = False

    def __len__(self) -> int:
        return len(self._watches)

    @property
    def behind(self) -> int:
        """How many watches still have to catch up (etcd_debugging_mvcc_slow_watcher_total)."""
        return sum(1 for watch in self._watches if watch.behind)

    # -------------------------------------------------------------------------------------------- streams

    async def serve(self, call: Call, first: WatchRequest, permitted: Permission = everything) -> None:
        """Serve a stream from its first watch to its end."""
        stream = _Stream(call, permitted)
        try:
            self._create(stream, first)
            while stream.watches or first.tells:
                item = await call.receive()
                if isinstance(item, WatchRequest):
                    self._create(stream, item)
                elif isinstance(item, WatchCancel):
                    self._cancelled(stream, item.watch_id)
                else:
                    self._send_progress(stream)
        finally:
            stream.over = True
            for watch in stream.watches.values():
                self._watches.pop(watch, None)

    def _create(self, stream: _Stream, request: WatchRequest) -> None:
        store = self._store()
        if not request.key:
            request = replace(request, key=b"\0")
        reason = self._refusal(stream, request)
        if reason:
            if not request.tells:
                code = "PermissionDenied" if reason == PERMISSION_DENIED else errors.OUT_OF_RANGE
                raise errors.EtcdError(code, reason.rpartition("desc = ")[2])
            refusal = WatchResponse(
                (), store.revision, watch_id=NO_WATCH, created=True, canceled=True, cancel_reason=reason
            )
            self._push(stream.call, refusal, quiet=False)
            return
        watch = _Watch(stream, self._id(stream, request), request, request.start_revision or store.revision + 1)
        stream.watches[watch.id] = watch
        if request.tells:
            created = WatchResponse((), store.revision, watch_id=watch.id, created=True)
            self._push(stream.call, created, quiet=stream.call.quiet)
        self._watches[watch] = True
        if watch.start <= store.revision:
            watch.behind = watch.start
            self._catch_up(watch)
        if request.progress_notify and not stream.ticking:
            stream.ticking = True
            self._tick_later(stream)

    def _refusal(self, stream: _Stream, request: WatchRequest) -> str:
        """Why a watch is refused, in etcd's words; empty if it is not."""
        if request.start_revision < 0:
            return errors.compacted().message
        if not stream.permitted(request):
            return PERMISSION_DENIED
        if request.range_end and request.range_end != FROM_KEY and request.range_end <= request.key:
            return EMPTY_RANGE
        return DUPLICATE_ID if request.watch_id in stream.watches and request.watch_id else ""

    def _id(self, stream: _Stream, request: WatchRequest) -> int:
        if request.watch_id:
            return request.watch_id
        while stream.next_id in stream.watches:
            stream.next_id += 1
        stream.next_id += 1
        return stream.next_id - 1

    def _cancelled(self, stream: _Stream, id: int) -> None:
        watch = stream.watches.pop(id, None)
        if watch is not None:
            self._watches.pop(watch, None)
            answer = WatchResponse((), self._store().revision, watch_id=id, canceled=True)
            self._push(stream.call, answer, quiet=True)

    # -------------------------------------------------------------------------------------------- what happens

    def notify(self, events: tuple[WatchEvent, ...], revision: int, *, quiet: bool) -> None:
        """Send the events of a new revision to the watches of those keys."""
        whole = WatchResponse(events, revision)
        single = events[0].kv.key if len(events) == 1 else None
        for watch in list(self._watches):
            request = watch.request
            if watch.behind or revision < watch.start:
                continue
            if single is not None and not in_range(single, request.key, request.range_end):
                continue
            matching = events if single is not None and _is_plain(request) else _matching(events, request)
            if not matching:
                continue
            call = watch.stream.call
            if call.backlog >= MAX_WAITING:
                watch.behind = revision
                self._resync_later()
            elif matching == events and not watch.id:
                watch.progress_due = False
                self._send(watch, whole, quiet=quiet)
            else:
                self._send(watch, WatchResponse(matching, revision, watch_id=watch.id), quiet=quiet)

    def store_replaced(self, old_revision: int) -> None:
        """The store was replaced by a newer one: every watch gets the revisions in between, or an error if they are
        compacted."""
        for watch in list(self._watches):
            if not watch.behind and watch.start <= self._store().revision:
                watch.behind = max(watch.start, old_revision + 1)
            if watch.behind:
                self._catch_up(watch)

    def no_leader(self) -> None:
        """The member has had no leader for a while: end the streams that require one."""
        for watch in list(self._watches):
            if watch.request.require_leader:
                self._end(watch.stream, errors.no_leader())

    def _end(self, stream: _Stream, error: errors.EtcdError) -> None:
        for watch in stream.watches.values():
            self._watches.pop(watch, None)
        if not stream.over:
            stream.over = True
            stream.call.fail(RpcFailure(error.code, error.message))

    # -------------------------------------------------------------------------------------------- catching up

    def _catch_up(self, watch: _Watch) -> None:
        """Send what a watch has missed, as far as its client reads."""
        store, call = self._store(), watch.stream.call
        while watch.behind and watch.behind <= store.revision:
            if call.backlog >= MAX_WAITING:
                self._resync_later()
                return
            if watch.behind < store.compacted:
                self._compacted(watch, store)
                return
            last = min(watch.behind + REVISIONS_AT_ONCE - 1, store.revision)
            revisions = islice(store.revisions_from(watch.behind), last - watch.behind + 1)
            events = tuple(event for made in revisions for event in made)
            matching = _matching(events, watch.request)
            watch.behind = last + 1
            if matching:
                self._send(watch, WatchResponse(matching, last, watch_id=watch.id), quiet=call.quiet)
        watch.behind = 0

    def _compacted(self, watch: _Watch, store: MvccStore) -> None:
        """The next revision of a watch was compacted. A client that does not use watch ids loses its stream."""
        stream = watch.stream
        stream.watches.pop(watch.id, None)
        self._watches.pop(watch, None)
        answer = WatchResponse((), 0, compact_revision=store.compacted, watch_id=watch.id, canceled=True)
        self._push(stream.call, answer, quiet=False)
        if not watch.request.tells and watch.start < watch.behind:
            self._end(stream, errors.compacted())

    def _resync_later(self) -> None:
        if not self._resyncing:
            self._resyncing = True
            self._process.call_later(RESYNC_NS, self._resync)

    def _resync(self) -> None:
        self._resyncing = False
        self._process.kernel.cause = NO_CAUSE
        for watch in list(self._watches):
            if watch.behind:
                self._catch_up(watch)

    # -------------------------------------------------------------------------------------------- progress

    def _send_progress(self, stream: _Stream) -> None:
        """Answer a progress request, but only if all watches of the stream are up to date."""
        if not any(watch.behind for watch in stream.watches.values()):
            answer = WatchResponse((), self._store().revision, progress=True, watch_id=NO_WATCH)
            self._push(stream.call, answer, quiet=True)

    def _tick_later(self, stream: _Stream) -> None:
        jitter_ns = self._process.random.below(self._progress_notify_ns // 10)
        self._process.call_later(self._progress_notify_ns + jitter_ns, self._tick, stream)

    def _tick(self, stream: _Stream) -> None:
        """Notify the watches that have received nothing since the last time."""
        if stream.over:
            return
        self._process.kernel.cause = NO_CAUSE
        for watch in stream.watches.values():
            if watch.request.progress_notify:
                if watch.progress_due and not watch.behind:
                    answer = WatchResponse((), self._store().revision, progress=True, watch_id=watch.id)
                    self._push(stream.call, answer, quiet=True)
                watch.progress_due = True
        self._tick_later(stream)

    # -------------------------------------------------------------------------------------------- responses

    def _send(self, watch: _Watch, response: WatchResponse, *, quiet: bool) -> None:
        watch.progress_due = False
        if watch.request.fragment and len(response.events) > 1:
            for part in fragments(response):
                self._push(watch.stream.call, part, quiet=quiet)
        else:
            self._push(watch.stream.call, response, quiet=quiet)

    def _push(self, call: Call, response: WatchResponse, *, quiet: bool) -> None:
        response.header = self._header()
        call.push(PUSH, response, quiet=quiet)


def _is_plain(request: WatchRequest) -> bool:
    return request.prev_kv and not request.filters


def _matching(events: tuple[WatchEvent, ...], request: WatchRequest) -> tuple[WatchEvent, ...]:
    """The events that match a watch, with previous values if requested."""
    matching = tuple(event for event in events if in_range(event.kv.key, request.key, request.range_end))
    for kind, name in (("PUT", "noput"), ("DELETE", "nodelete")):
        if name in request.filters:
            matching = tuple(event for event in matching if event.type != kind)
    if request.prev_kv:
        return matching
    return tuple(WatchEvent(event.type, event.kv, None) for event in matching)


def fragments(response: WatchResponse, most_bytes: int = FRAGMENT_BYTES) -> list[WatchResponse]:
    """A large response in several parts; all but the last say that more follows."""
    parts: list[list[WatchEvent]] = [[]]
    size_bytes = 0
    for event in response.events:
        event_bytes = _size_bytes(event.kv) + (_size_bytes(event.prev_kv) if event.prev_kv is not None else 0)
        if parts[-1] and size_bytes + event_bytes >= most_bytes:
            parts.append([])
            size_bytes = 0
        parts[-1].append(event)
        size_bytes += event_bytes
    if len(parts) == 1:
        return [response]
    return [replace(response, events=tuple(part), fragment=part is not parts[-1]) for part in parts]


def _size_bytes(kv: KeyValue) -> int:
    return len(kv.key) + len(kv.value) + 32
