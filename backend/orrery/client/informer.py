"""Informers: a local, read-only copy of all objects of a kind, kept up to date by list and watch.

An informer lists once and then watches from the list's resourceVersion. If the watch breaks, it watches again from the
last version that it saw; if that is too old (410), it lists again and tells the handlers what has changed. Source:
client-go, tools/cache (Reflector, SharedInformer).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from orrery.client.api import ApiClient
from orrery.client.events import CacheSynced
from orrery.client.tls import TlsError
from orrery.kernel import MILLISECOND, NO_CAUSE, SECOND, RpcError, StreamEnded, Task, TimeoutExpired, sleep
from orrery.machinery.indexes import Indexes, IndexFunction
from orrery.machinery.objects import Document, name_of, namespace_of
from orrery.machinery.resources import Resource
from orrery.machinery.wire import StatusError

BACKOFF_FIRST_NS = 800 * MILLISECOND
MAX_BACKOFF_NS = 30 * SECOND
BACKOFF_FORGOTTEN_NS = 120 * SECOND

Key = tuple[str, str]  # namespace, name
Documents = list[Document]
Handler = Callable[[Document], object]
UpdateHandler = Callable[[Document, Document], object]


class InformerCache:
    """Objects by namespace and name, with indexes. Only its informer may write to it; never change an object."""

    def __init__(self) -> None:
        self._objects: dict[Key, Document] = {}
        self._by_namespace: dict[str, dict[Key, Document]] = {}
        self._places: dict[Key, int] = {}  # in the order in which they were added
        self._added = 0
        self._lookups = Indexes(self._objects)
        self._functions: dict[str, IndexFunction] = {}
        self._indexes: dict[str, dict[str, dict[Key, None]]] = {}

    def __len__(self) -> int:
        return len(self._objects)

    def get(self, namespace: str, name: str) -> Document | None:
        return self._objects.get((namespace, name))

    def list(self, namespace: str = "") -> Documents:
        """All objects, or those of one namespace, in the order in which they were added."""
        return [*(self._by_namespace.get(namespace, {}) if namespace else self._objects).values()]

    def find(self, function: IndexFunction, values: Sequence[str]) -> Documents:
        """The objects for which the function returns one of the values, in the order of `list`. The first call with a
        function builds its index."""
        keys = {key: None for value in values for key in self._lookups.keys(function, value)}
        return [self._objects[key] for key in sorted(keys, key=self._places.__getitem__)]

    def count(self, function: IndexFunction, values: Sequence[str]) -> int:
        """At most this many objects are found with these arguments."""
        return sum(len(self._lookups.keys(function, value)) for value in values)

    def by_index(self, index: str, value: str) -> Documents:
        """The objects for which a named index has this value, in the order of their last changes."""
        return [self._objects[key] for key in self._indexes[index].get(value, ())]

    def index_keys(self, index: str) -> Iterable[str]:
        """The values of a named index, also some that no object has any more."""
        return self._indexes[index].keys()

    def add_index(self, index: str, function: IndexFunction) -> None:
        self._functions[index] = function
        self._indexes[index] = {}
        for key, obj in self._objects.items():
            self._index(index, key, obj)

    def put(self, obj: Document) -> Document | None:
        """Stores an object; returns the previous version."""
        key = (namespace_of(obj), name_of(obj))
        old = self._objects.get(key)
        if old is not None:
            self._unindex(key, old)
        else:
            self._places[key] = self._added = self._added + 1
        self._objects[key] = self._by_namespace.setdefault(key[0], {})[key] = obj
        self._lookups.note(key, old, obj)
        for index in self._functions:
            self._index(index, key, obj)
        return old

    def remove(self, key: Key) -> Document | None:
        old = self._objects.pop(key, None)
        if old is not None:
            self._unindex(key, old)
            self._lookups.note(key, old, None)
            del self._places[key], self._by_namespace[key[0]][key]
            if not self._by_namespace[key[0]]:
                del self._by_namespace[key[0]]
        return old

    def keys(self) -> tuple[Key, ...]:
        return tuple(self._objects)

    def _index(self, index: str, key: Key, obj: Document) -> None:
        for value in self._functions[index](obj):
            self._indexes[index].setdefault(value, {})[key] = None

    def _unindex(self, key: Key, obj: Document) -> None:
        for index, function in self._functions.items():
            entries = self._indexes[index]
            for value in function(obj):
                keys = entries.get(value)
                if keys is not None:
                    keys.pop(key, None)
                    if not keys:
                        del entries[value]


class Informer:
    """Keeps `cache` up to date, and calls the handlers for each change, with the change's cause."""

    def __init__(
        self, api: ApiClient, resource: Resource, *, namespace: str = "", label_selector: str = "",
        field_selector: str = "", indexes: Mapping[str, IndexFunction] | None = None, quiet: bool = False,
    ) -> None:
        self.cache = InformerCache()
        self.resource = resource
        self.last_version = 0  # the newest resourceVersion that was seen
        self.rewinds = 0  # how often that has gone back, after a restore of etcd
        self.error_prefix = f"watch of {resource.plural}"  # in the log
        self.logs_every_error = False  # also that the server cannot be reached
        self.on_back_off: Callable[[int | None], object] = lambda due_ns: None  # after an error; None when it ends
        self._api = api
        self._process = api.process
        self._namespace = namespace
        self._label_selector = label_selector
        self._field_selector = field_selector
        self._quiet = quiet
        self._handlers: list[tuple[Handler | None, UpdateHandler | None, Handler | None]] = []
        self._synced = api.process.event()
        self._task: Task | None = None
        self._version = "0"
        self._backoff_ns = 0
        self._failed_ns = 0
        for name, function in (indexes or {}).items():
            self.cache.add_index(name, function)

    def add_handlers(
        self, on_add: Handler | None = None, on_update: UpdateHandler | None = None, on_delete: Handler | None = None
    ) -> None:
        """Adds handlers for new, changed (old, new) and deleted objects. `on_add` is also called for existing
        objects."""
        self._handlers.append((on_add, on_update, on_delete))
        if on_add is not None:
            for obj in self.cache.list():
                on_add(obj)

    def start(self) -> None:
        """Begins to list and watch. Further calls do nothing."""
        if self._task is None:
            self._task = self._process.spawn(self._run(), name=f"informer {self.resource.plural}")

    def stop(self) -> None:
        """Ends it for good."""
        if self._task is not None:
            self._task.cancel()

    def resync(self) -> None:
        """Tells the handlers of every object as if it had changed. It asks the API server nothing."""
        for obj in self.cache.list():
            for _, on_update, _ in self._handlers:
                if on_update is not None:
                    self._call_handler(on_update, obj, obj)

    @property
    def has_synced(self) -> bool:
        return self._synced.is_set()

    async def synced(self) -> None:
        """Waits until all objects have been listed once."""
        await self._synced.wait()

    async def _run(self) -> None:
        relist, lost = "at start", 0
        while True:
            self._process.kernel.cause = NO_CAUSE._replace(parent=lost)
            lost = 0
            try:
                if relist:
                    await self._list("" if relist == "at start" else relist)
                    relist = ""
                await self._watch()
            except StatusError as error:
                lost = self._process.kernel.cause.parent
                if error.code == 410:
                    relist = error.message
                    self._version = ""  # the server's cache may be just as old: read from etcd
                    continue
                self._process.log(f"{self.error_prefix}: {error}", level="warning")
                relist = relist or ("the list was refused" if not self.has_synced else "")
            except StreamEnded:
                await sleep(self._next_back_off_ns())
                continue  # the server ends every watch after some time: continue from the last version
            except (RpcError, TimeoutExpired) as error:
                lost = self._process.kernel.cause.parent  # the cause of the next request is what broke the connection
                if self.logs_every_error or isinstance(error, TlsError):
                    self._process.log(f"{self.error_prefix}: {error}", level="warning")
            wait_ns = self._next_back_off_ns()
            self.on_back_off(self._process.now_ns + wait_ns)
            await sleep(wait_ns)
            self.on_back_off(None)

    async def _list(self, relisted: str) -> None:
        items, version = await self._api.list(
            self.resource, self._namespace, label_selector=self._label_selector, field_selector=self._field_selector,
            resource_version=self._version, quiet=self._quiet,
        )
        present: dict[Key, None] = {}
        for obj in items:
            present[(namespace_of(obj), name_of(obj))] = None
            self._put(obj)
        gone = [key for key in self.cache.keys() if key not in present]  # noqa: SIM118
        for key in gone:
            self._remove(key)
        self.rewinds += int(version) < self.last_version
        self._saw(version)
        self._synced.set()
        self._process.emit(
            CacheSynced(resource=self.resource.plural, objects=len(items), relisted=relisted), follow=False
        )

    async def _watch(self) -> None:
        watch = await self._api.watch(
            self.resource, self._namespace, resource_version=self._version, label_selector=self._label_selector,
            field_selector=self._field_selector, quiet=self._quiet,
        )
        try:
            while True:
                kind, obj = await watch.next()
                if kind == "DELETED":
                    self._remove((namespace_of(obj), name_of(obj)), obj)
                elif kind != "BOOKMARK":
                    self._put(obj)
                self._saw(obj["metadata"]["resourceVersion"])
                self._backoff_ns = 0
        finally:
            watch.close()

    def _saw(self, version: str) -> None:
        self._version = version
        self.last_version = int(version)

    def _put(self, obj: Document) -> None:
        old = self.cache.put(obj)
        if old is None:
            for on_add, _, _ in self._handlers:
                if on_add is not None:
                    self._call_handler(on_add, obj)
        elif old["metadata"]["resourceVersion"] != obj["metadata"]["resourceVersion"]:
            for _, on_update, _ in self._handlers:
                if on_update is not None:
                    self._call_handler(on_update, old, obj)

    def _remove(self, key: Key, last: Document | None = None) -> None:
        old = self.cache.remove(key)
        if old is None:
            return
        for _, _, on_delete in self._handlers:
            if on_delete is not None:
                self._call_handler(on_delete, last or old)

    def _call_handler(self, handler: Callable[..., object], *objects: Document) -> None:
        """Calls a handler with the cause of the change, even if another handler has set a new one."""
        cause = self._process.kernel.cause
        handler(*objects)
        self._process.kernel.cause = cause

    def _next_back_off_ns(self) -> int:
        now_ns = self._process.now_ns
        if now_ns - self._failed_ns > BACKOFF_FORGOTTEN_NS:
            self._backoff_ns = 0
        self._failed_ns = now_ns
        self._backoff_ns = min(max(2 * self._backoff_ns, BACKOFF_FIRST_NS), MAX_BACKOFF_NS)
        return self._backoff_ns + self._process.random.below(self._backoff_ns)


def field_of(obj: Mapping[str, Any], *path: str) -> str:
    """A nested field as an index value; empty where it is missing."""
    value: Any = obj
    for key in path:
        value = value.get(key) if isinstance(value, Mapping) else None
    return "" if value is None else str(value)
