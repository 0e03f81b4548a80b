"""The watch cache: every object of the cluster in memory, updated by one watch of etcd.

It serves all watches, and lists "from the cache", so that a thousand watchers cost etcd one watch. The last events of
each kind are kept in a window: a watch may start at any revision in it; an older revision gets 410 Expired.

Custom resources are cached by their place in etcd, whether or not their definition is known yet.

If the connection to etcd breaks, the watch continues at the next revision, without a gap. If that revision has been
compacted, or is gone after a restore, everything is read again and all watches end: their clients list again.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Awaitable, Callable
from typing import NamedTuple, Protocol

from orrery.apiserver.events import WatchCacheChanged
from orrery.apiserver.storage.listeners import KindListeners
from orrery.apiserver.storage.store import ROOT, ROOT_END, Storage, with_version
from orrery.etcd.client import WatchStream
from orrery.etcd.errors import OUT_OF_RANGE, EtcdError, future_revision
from orrery.etcd.requests.kv import KeyValue, RangeResponse
from orrery.etcd.requests.watch import WatchEvent
from orrery.kernel import MILLISECOND, NO_CAUSE, SECOND, Event, Process, TimeoutExpired, sleep
from orrery.machinery.encoding.byte_text import text_of
from orrery.machinery.fields import FieldTerm
from orrery.machinery.indexes import Indexes, IndexFunction
from orrery.machinery.objects import Document
from orrery.machinery.resources import LEASECANDIDATES, LEASES, RESOURCES, Resource
from orrery.machinery.wire import StatusError

ADDED, MODIFIED, DELETED = "ADDED", "MODIFIED", "DELETED"

RETRY_NS = 200 * MILLISECOND
FRESH_WAIT_NS = 3 * SECOND
READY_WAIT_NS = 3 * SECOND
MIN_WINDOW = 100
FRESH_NS = 75 * SECOND
_STORED = (*RESOURCES, LEASECANDIDATES)


class Change(NamedTuple):
    """One event of one kind. Of a deletion ``obj`` is the last version, with the revision of its end. ``time_ns`` is
    when this server received it."""

    revision: int
    type: str
    key: str
    obj: Document
    old: Document | None
    quiet: bool
    time_ns: int = 0


Listener = Callable[[Change], None]


class KindCache:
    """The objects of one kind by key, the window of its last events, and its listeners. ``unreadable``: keys whose
    value is encrypted with a key that this server does not have, and why.

    The window has room for 100 events. It grows, up to ``most``, while it would lose events of the last 75 seconds, and
    shrinks when it is full of much older ones (``resizeCacheLocked`` in Kubernetes).
    """

    __slots__ = ("_capacity", "_most", "indexes", "listeners", "objects", "oldest", "unreadable", "window")

    def __init__(self, most: int) -> None:
        self.objects: dict[str, Document] = {}
        self.window: deque[Change] = deque()
        self._most = most
        self._capacity = min(MIN_WINDOW, most)
        self.oldest = 0  # a watch may begin at this revision or a later one
        self.indexes = Indexes(self.objects)
        self.listeners = KindListeners[Listener]()
        self.unreadable: dict[str, StatusError] = {}

    def put(self, key: str, obj: Document) -> None:
        """Stores an object without telling the listeners."""
        self.indexes.note(key, self.objects.get(key), obj)
        self.objects[key] = obj

    def take(self, change: Change) -> None:
        """Applies a change and passes it to the listeners."""
        if change.type == DELETED:
            self.indexes.note(change.key, self.objects.pop(change.key, None), None)
        else:
            self.put(change.key, change.obj)
        if len(self.window) >= self._capacity:
            self._make_room(change.time_ns)
        self.window.append(change)
        for listener in self.listeners.concerned(change.obj, change.old):
            listener(change)

    def forget_window(self) -> None:
        """Drops the past events. A watch that has received them all can still continue."""
        if self.window:
            self.oldest = self.window[-1].revision
            self.window.clear()

    def _make_room(self, now_ns: int) -> None:
        window = self.window
        if now_ns - window[0].time_ns < FRESH_NS:
            self._capacity = min(2 * self._capacity, self._most)
        elif now_ns - window[-max(self._capacity // 4, 1)].time_ns > FRESH_NS:
            self._capacity = max(self._capacity // 2, min(MIN_WINDOW, self._most))
        while len(window) >= self._capacity:
            self.oldest = window.popleft().revision


class Converted(Protocol):
    """The cache of one version of a custom kind, whose objects a webhook converts (``conversion.py``)."""

    kind: KindCache

    def wait_fresh(self) -> Awaitable[None]:
        """Waits until it has every change that this server has seen."""


class Cacher:
    """The watch cache of one API server. ``converted``: by apiVersion and plural."""

    def __init__(self, process: Process, storage: Storage, *, window: int) -> None:
        self._process = process
        self._kernel = process.kernel
        self._storage = storage
        self._window = min(window, MIN_WINDOW) if process.kernel.parking.is_on else window
        self.revision = 0
        self.kinds = {resource.plural: KindCache(window) for resource in _STORED}
        self._by_prefix = {resource.storage_prefix: resource.plural for resource in _STORED}
        self.converted: dict[tuple[str, str], Converted] = {}
        self._oldest = 0
        self._last_put: KeyValue | None = None
        self.ready = Event(process.kernel)
        self.resets: dict[int, Callable[[], None]] = {}
        self._numbers = 0
        self._stream: WatchStream | None = None
        self._waiting: list[tuple[int, Event]] = []

    async def run(self) -> None:
        """Fills the cache and follows etcd for as long as the process lives."""
        while True:
            self._kernel.cause = NO_CAUSE
            try:
                if not self.revision:
                    self._fill(await self._storage.etcd.range(ROOT, ROOT_END, quiet=True))
                    self.ready.set()
                elif await self._was_restored():
                    self._process.log(f"etcd no longer has revision {self.revision}: it was restored", "warning")
                    self.reset()
                    continue
                await self._follow()
            except EtcdError as error:
                self._process.log(f"watch of etcd ended: {error.message}", "warning")
                await sleep(RETRY_NS)

    async def _was_restored(self) -> bool:
        """Whether etcd's history lacks the last write that the cache has seen. Raises EtcdError."""
        if (last := self._last_put) is None:
            return False
        try:
            found = await self._storage.etcd.range(last.key, revision=last.mod_revision, quiet=True)
        except EtcdError as error:
            if error.code != OUT_OF_RANGE:
                raise
            return error.message == future_revision().message  # the watch reports a compacted one
        return [(kv.mod_revision, kv.value) for kv in found.kvs] != [(last.mod_revision, last.value)]

    async def _follow(self) -> None:
        stream = await self._storage.etcd.watch(ROOT, ROOT_END, start_revision=self.revision + 1)
        self._stream = stream
        try:
            while True:
                response = await stream.next()
                if not self.revision:  # it was reset meanwhile
                    return
                if response.compact_revision:
                    self._process.log(f"watch of etcd: revision {self.revision} has been compacted", "warning")
                    self.reset()
                    return
                for event in response.events:
                    if event.kv.mod_revision > self.revision:
                        self._apply_event(event)
                        self._last_put = event.kv if event.kv.version else self._last_put
                self.revision = max(self.revision, response.revision)
                if self._waiting:
                    self._wake()
        finally:
            self._stream = None
            stream.close()

    # -- entering

    def _name_of(self, key: str) -> str | None:
        """The name of the cache for a key: the plural, or ``GROUP/PLURAL`` for custom resources."""
        first, _, rest = key[len(ROOT) :].partition("/")
        found = self._by_prefix.get(first)
        if found is not None:
            return found
        prefix = f"{first}/{rest.partition('/')[0]}"
        return self._by_prefix.get(prefix) or (prefix if "." in first else None)

    def _cache(self, name: str) -> KindCache:
        cache = self.kinds.get(name)
        if cache is None:
            cache = self.kinds[name] = KindCache(self._window)
            cache.oldest = self._oldest
        return cache

    def _cache_of(self, resource: Resource) -> KindCache:
        if resource.custom is None:
            return self.kinds[resource.plural]
        if resource.custom.webhook is None:
            return self._cache(resource.storage_prefix)
        found = self.converted.get((resource.api_version, resource.plural))
        return found.kind if found is not None else KindCache(self._window)  # its definition is gone

    def _fill(self, response: RangeResponse) -> None:
        for kv in response.kvs:
            key = text_of(kv.key)
            name = self._name_of(key)
            if name is not None:
                cache = self._cache(name)
                obj = self._decoded(cache, kv)
                if obj is not None:
                    cache.put(key, obj)
        self.revision = self._oldest = response.revision
        self._last_put = max(response.kvs, key=lambda kv: kv.mod_revision, default=None)
        for plural, kind in self.kinds.items():
            kind.oldest = self.revision
            self._trace_size(plural)

    def _trace_size(self, plural: str) -> None:
        if not self._process.tracing:
            return
        objects = len(self.kinds[plural].objects)
        self._process.emit(WatchCacheChanged(resource=plural, objects=objects, revision=self.revision), follow=False)

    def _apply_event(self, event: WatchEvent) -> None:
        kv = event.kv
        key = text_of(kv.key)
        name = self._name_of(key)
        if name is None:
            return
        kind = self._cache(name)
        old = kind.objects.get(key)
        obj = None if event.type == "DELETE" else self._decoded(kind, kv)
        if obj is None:
            if event.type == "DELETE":
                self._storage.forget(key)
                kind.unreadable.pop(key, None)
            if old is None:
                return
            gone = with_version(old, kv.mod_revision)
            change = Change(kv.mod_revision, DELETED, key, gone, old, False, self._kernel.now_ns)
        else:
            quiet = (name == LEASES.plural and old is not None) or not self._kernel.cause.flow
            kind_of_change = MODIFIED if old is not None else ADDED
            change = Change(kv.mod_revision, kind_of_change, key, obj, old, quiet, self._kernel.now_ns)
        cause = self._kernel.cause
        kind.take(change)
        self._kernel.cause = cause
        if change.type != MODIFIED:
            self._trace_size(name)

    def _decoded(self, kind: KindCache, kv: KeyValue) -> Document | None:
        key = text_of(kv.key)
        if kv.value.startswith(ROOT):  # an address that an earlier release allocated: only the key of its Service
            return None
        try:
            obj = self._storage.decode_for_cache(kv)
        except StatusError as error:
            self._process.log(str(error), "error")
            kind.unreadable[key] = error
            return None
        kind.unreadable.pop(key, None)
        return obj

    def reset(self) -> None:
        """The cache is out of date: reads everything again and ends all watches."""
        self.revision = 0
        self.ready.clear()
        self._storage.forget_all()
        self.kinds = {resource.plural: KindCache(self._window) for resource in _STORED}
        resets, self.resets = self.resets, {}
        for reset in resets.values():
            reset()

    # -- reading

    def version(self, resource: Resource) -> int:
        """The revision of the last change of a kind: while it is the same, so are the objects."""
        kind = self.kinds[resource.plural]
        return kind.window[-1].revision if kind.window else kind.oldest

    def find(self, resource: Resource, namespace: str, name: str) -> Document | None:
        """The object in the cache, which may be older than etcd's."""
        if resource.custom is None and resource.conversion is None:
            return self.kinds[resource.plural].objects.get(resource.key(namespace, name))
        found = self._cache_of(resource).objects.get(resource.key(namespace, name))
        return None if found is None else resource.served(found)

    def require_readable(self, resource: Resource) -> None:
        """Raises StatusError 500 if an object of a kind cannot be read."""
        for error in self._cache_of(resource).unreadable.values():
            raise error.with_traceback(None)  # otherwise its traceback would grow each time

    def listed(self, resource: Resource, namespace: str = "") -> list[Document]:
        """All objects of a kind, or of one namespace, ordered by key. Raises StatusError 500 if one of the kind cannot
        be read."""
        self.require_readable(resource)
        return self.readable(resource, namespace)

    def readable(self, resource: Resource, namespace: str = "") -> list[Document]:
        """Like ``listed``, but leaves out what cannot be read."""
        objects = self._cache_of(resource).objects
        if not objects:
            return []
        if not namespace or not resource.namespaced:
            return [resource.served(objects[key]) for key in sorted(objects)]
        prefix = resource.key_prefix(namespace)
        return [resource.served(objects[key]) for key in sorted(key for key in objects if key.startswith(prefix))]

    def indexed(self, resource: Resource, function: IndexFunction, value: str) -> list[Document]:
        """Like ``listed``, for the objects for which an index function gives this value."""
        self.require_readable(resource)
        cache = self._cache_of(resource)
        return [resource.served(cache.objects[key]) for key in sorted(cache.indexes.keys(function, value))]

    def size(self, resource: Resource) -> tuple[int, int]:
        """The number of objects of a kind, and of its watches; reviews are not stored and have neither."""
        cache = self.kinds.get(resource.plural if resource.custom is None else resource.storage_prefix)
        return (len(cache.objects), len(cache.listeners)) if cache is not None else (0, 0)

    async def wait_ready(self) -> None:
        """Waits a short time until the cache is filled. Raises StatusError 429 after that."""
        if self.ready.is_set():
            return
        try:
            with self._process.timeout(READY_WAIT_NS):
                await self.ready.wait()
        except TimeoutExpired:
            raise StatusError.too_many_requests("storage is (re)initializing", 1) from None

    async def wait_fresh(self, revision: int, resource: Resource | None = None) -> None:
        """Waits until the cache, and that of a converted kind, has reached a revision. Raises StatusError 504 after
        some time."""
        await self._wait_revision(revision)
        if resource is not None and resource.custom is not None and resource.custom.webhook is not None:
            found = self.converted.get((resource.api_version, resource.plural))
            if found is not None:
                await found.wait_fresh()

    async def _wait_revision(self, revision: int) -> None:
        await self.wait_ready()
        if self.revision >= revision:
            return
        if self._stream is not None:
            self._stream.request_progress()
        reached = Event(self._kernel)
        self._waiting.append((revision, reached))
        cause = self._kernel.cause
        try:
            with self._process.timeout(FRESH_WAIT_NS):
                await reached.wait()
        except TimeoutExpired:
            message = f"Too large resource version: {revision}, current: {self.revision}"
            error = StatusError.timeout(message)
            error.status["details"] = {
                "causes": [{"reason": "ResourceVersionTooLarge", "message": "Too large resource version"}],
                "retryAfterSeconds": 1,
            }
            raise error from None
        self._kernel.cause = cause

    def _wake(self) -> None:
        waiting, self._waiting = self._waiting, []
        for revision, reached in waiting:
            if self.revision >= revision:
                reached.set()
            else:
                self._waiting.append((revision, reached))

    # -- listening

    def listen(
        self, resource: Resource, listener: Listener, reset: Callable[[], None], term: FieldTerm | None = None
    ) -> int:
        """Calls the listener with every change of a kind from now on, and ``reset`` when the watch of etcd was lost.
        With ``term``, changes of objects that match it neither before nor after may be left out."""
        self._numbers += 1
        if resource.is_converted:
            original, term = listener, None  # the term is about the converted object
            listener = lambda change: original(_served(resource, change))  # noqa: E731
        self._cache_of(resource).listeners.add(self._numbers, listener, term)
        self.resets[self._numbers] = reset
        return self._numbers

    def forget(self, resource: Resource, number: int) -> None:
        """Removes a listener."""
        self._cache_of(resource).listeners.remove(number)
        self.resets.pop(number, None)

    def stored(self, resource: Resource) -> dict[str, Document]:
        """The objects of a custom kind by key, as they are in etcd."""
        return dict(self._cache(resource.storage_prefix).objects)

    def listen_stored(self, resource: Resource, listener: Listener, reset: Callable[[], None]) -> int:
        """Like ``listen``, with the objects of a custom kind as they are in etcd."""
        self._numbers += 1
        self._cache(resource.storage_prefix).listeners.add(self._numbers, listener)
        self.resets[self._numbers] = reset
        return self._numbers

    def forget_stored(self, resource: Resource, number: int) -> None:
        """Removes a listener that `listen_stored` added."""
        self._cache(resource.storage_prefix).listeners.remove(number)
        self.resets.pop(number, None)

    def end_watches(self, kind: KindCache) -> None:
        """Ends the watches of a cache that is out of date."""
        for number in list(kind.listeners):
            reset = self.resets.pop(number, None)
            if reset is not None:
                reset()
            kind.listeners.remove(number)

    def since(self, resource: Resource, revision: int) -> list[Change]:
        """The changes of a kind after a revision. Raises StatusError 410 if the window no longer has all of them."""
        kind = self._cache_of(resource)
        if revision < kind.oldest:
            raise StatusError.expired(f"too old resource version: {revision} ({kind.oldest})")
        return [_served(resource, change) for change in kind.window if change.revision > revision]


def _served(resource: Resource, change: Change) -> Change:
    """A change with its objects as this version of the kind shows them."""
    if not resource.is_converted:
        return change
    old = None if change.old is None else resource.served(change.old)
    return change._replace(obj=resource.served(change.obj), old=old)
