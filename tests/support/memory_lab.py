"""One process with an API client whose objects are in memory: for quick tests of one controller, or one part of the
kubelet. Nothing is validated, so a test can set up any state at once, let requests fail, and hold back watches."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

import orjson
from simulation_lab import SimulationLab

from orrery.client import ApiClient
from orrery.client.api import PATCH_MEDIA_TYPES
from orrery.kernel import MILLISECOND, SECOND, Address, Kernel, Process, sleep
from orrery.machinery import patch as patches
from orrery.machinery.objects import Document, dig, meta, name_of, namespace_of, pod_is_terminal
from orrery.machinery.resources import EVENTS, PODS, Resource, by_kind
from orrery.machinery.time import format_time, parse_time
from orrery.machinery.wire import StatusError
from orrery.machinery.writing.defaults import apply_defaults

START_NS = parse_time("2026-01-01T00:00:00Z")
UPTIME_S = 5000  # when a test begins: at zero, wrong arithmetic with times could give right results
MOST_REQUESTS = 3000
ONLY_SHOWN = (
    "LoopStarted", "WorkChanged", "ZonesChanged", "DevicesChanged", "DraDevicesChanged", "ContainersMeasured",
    "KubeletAnswered", "ClientCertificateLoaded",
)


def at(seconds: float) -> str:
    """The timestamp so long after the beginning of a test."""
    return format_time(at_ns(seconds))


def at_ns(seconds: float) -> int:
    return START_NS + round(seconds * SECOND)


def condition(kind: str, status: str = "True", since_s: float = -1000, **more: Any) -> Document:
    return {"type": kind, "status": status, "lastTransitionTime": at(since_s), **more}


class Request(NamedTuple):
    """``line`` is like "update pods/web-0/status"."""

    at_s: float
    line: str
    options: Mapping[str, Any]


class _Watch:
    def __init__(self, process: Process, resource: Resource) -> None:
        self.resource, self.changes = resource, process.queue()

    async def next(self) -> tuple[str, Document]:
        return await self.changes.get()

    def close(self) -> None:
        pass


class MemoryApi(ApiClient):
    """``failures``: errors for the requests whose lines begin with a text. ``pages``: answers by path, or functions of
    the request's body. ``held``: by kind, the changes that are kept from its watches."""

    def __init__(self, process: Process) -> None:
        super().__init__(process, Address("server", 6443), user="test")
        self.objects: dict[tuple[str, str, str], Document] = {}
        self.requests: list[Request] = []
        self.failures: dict[str, Exception] = {}
        self.pages: dict[str, Any] = {}
        self.held: dict[Resource, list[tuple[str, Document]]] = {}
        self._watches: list[_Watch] = []
        self._version = 0

    def as_service_account(self, namespace: str, name: str) -> ApiClient:
        return self

    def store(self, resource: Resource, obj: Mapping[str, Any]) -> Document:
        """Stores a copy that has been JSON, as objects from a server have."""
        obj = orjson.loads(orjson.dumps(obj))
        self._version += 1
        name = name_of(obj) or f"{meta(obj)['generateName']}{self._version}"
        key = resource.plural, namespace_of(obj), name
        old = self.objects.get(key)
        usual = {"uid": name, "creationTimestamp": self.process.timestamp(), "generation": 1}
        metadata = {**usual, **meta(obj), "name": name, "resourceVersion": str(self._version)}
        if old is not None and old.get("spec") != obj.get("spec"):
            metadata["generation"] = meta(old)["generation"] + 1
        new = self.objects[key] = {
            "apiVersion": resource.api_version, "kind": resource.kind, **obj, "metadata": metadata
        }
        self.announce(resource, "MODIFIED", new)
        return new

    def remove(self, resource: Resource, obj: Mapping[str, Any]) -> None:
        last = self.objects.pop((resource.plural, namespace_of(obj), name_of(obj)))
        self._version += 1
        self.announce(resource, "DELETED", {**last, "metadata": {**meta(last), "resourceVersion": str(self._version)}})

    def announce(self, resource: Resource, change: str, obj: Document) -> None:
        if resource in self.held:
            self.held[resource].append((change, obj))
            return
        for watch in self._watches:
            if watch.resource is resource:
                watch.changes.put((change, obj))

    async def _begin(self, line: str, **options: Any) -> None:
        self.requests.append(Request(self.process.now_ns / SECOND - UPTIME_S, line, options))
        assert len(self.requests) < MOST_REQUESTS, f"an endless loop: {line}"
        await sleep(MILLISECOND // 10)
        for start, error in self.failures.items():
            if line.startswith(start):
                raise error

    def _existing(self, resource: Resource, name: str, namespace: str, wanted: Mapping[str, Any]) -> Document:
        found = self.objects.get((resource.plural, namespace, name))
        if found is None:
            raise StatusError.not_found(resource, name)
        if any(wanted.get(field) not in (None, meta(found)[field]) for field in ("uid", "resourceVersion")):
            raise StatusError.conflict(resource, name)
        return found

    def _replace(self, resource: Resource, old: Document, new: Mapping[str, Any]) -> Document:
        if new == old:
            return old
        stored = self.store(resource, new)
        if meta(new).get("deletionGracePeriodSeconds") == 0 and not meta(new).get("finalizers"):
            self.remove(resource, stored)
        return stored

    async def get(self, resource: Resource, name: str, namespace: str = "", **options: Any) -> Document:
        await self._begin(f"get {resource.plural}/{name}", **options)
        return self._existing(resource, name, namespace, {})

    async def list(self, resource: Resource, namespace: str = "", **options: Any) -> tuple[Any, str]:
        await self._begin(f"list {resource.plural}", **options)
        found = [obj for key, obj in self.objects.items() if key[0] == resource.plural and namespace in ("", key[1])]
        return found, str(self._version)

    async def watch(self, resource: Resource, namespace: str = "", **options: Any) -> Any:
        self._watches.append(_Watch(self.process, resource))
        return self._watches[-1]

    async def create(self, resource: Resource, obj: Any, namespace: str | None = None, **options: Any) -> Document:
        await self._begin(f"create {resource.plural}/{name_of(obj) or meta(obj).get('generateName')}", **options)
        if resource.plural in self.pages:
            return self.pages[resource.plural](obj)
        if (resource.plural, namespace_of(obj), name_of(obj)) in self.objects:
            raise StatusError.already_exists(resource, name_of(obj))
        return self.store(resource, apply_defaults(resource, obj))

    async def update(self, resource: Resource, obj: Any, subresource: str = "", **options: Any) -> Document:
        await self._begin(f"update {resource.plural}/{name_of(obj)}/{subresource}".rstrip("/"), **options)
        return self._replace(resource, self._existing(resource, name_of(obj), namespace_of(obj), meta(obj)), obj)

    async def patch(self, resource: Resource, name: str, patch: Any, namespace: str = "", **options: Any) -> Document:
        await self._begin(f"patch {resource.plural}/{name}/{options.get('subresource', '')}".rstrip("/"), **options)
        old, media = self._existing(resource, name, namespace, meta(patch)), options.get("type", "merge")
        new = patches.apply(PATCH_MEDIA_TYPES[media], old, patch, resource.api_version, resource.kind)
        return self._replace(resource, old, new)

    async def delete(self, resource: Resource, name: str, namespace: str = "", **options: Any) -> Document:
        """A Pod that runs on a node stays until the test removes it."""
        await self._begin(f"delete {resource.plural}/{name}", **options)
        old = self._existing(resource, name, namespace, options)
        runs = resource is PODS and dig(old, "spec", "nodeName") and not pod_is_terminal(old)
        grace_s = 30 if runs and options.get("grace_period_s") != 0 else 0
        marks = {"deletionTimestamp": format_time(self.process.wall_ns() + grace_s * SECOND)}
        metadata = {**marks, **meta(old), "deletionGracePeriodSeconds": grace_s}
        return self._replace(resource, old, {**old, "metadata": metadata})

    async def delete_collection(self, resource: Resource, namespace: str) -> None:
        for obj in (await self.list(resource, namespace))[0]:
            await self.delete(resource, name_of(obj), namespace)

    async def ask(self, method: str, path: str, query: Any = None, body: Any = None, **options: Any) -> Document:
        await self._begin(f"{method} {path}", query=query, body=body, **options)
        if path not in self.pages:
            raise StatusError.unknown_path()
        return self.pages[path](body) if callable(self.pages[path]) else self.pages[path]


class MemoryLab(SimulationLab):
    """Times are seconds since the beginning of the test."""

    def __init__(self, *objects: Document) -> None:
        self.kernel = Kernel(1, epoch_s=START_NS // SECOND - UPTIME_S)
        self.kernel.run_for(UPTIME_S * SECOND)
        self.kernel.add_host("server", ip="10.0.0.11")
        self.host = self.kernel.add_host("n1", ip="10.0.0.21")
        self.process = self.client = self.host.add_process("subject", lambda process: process.event().wait())
        self.kernel.run_for(0)
        self.api = MemoryApi(self.process)
        self.trace: list[Any] = []
        self.kernel.trace.subscribe(self.trace.append)
        self._read = self._checked = 0
        self._shown: dict[int, str] = {}
        self.put(*objects)

    @property
    def now_s(self) -> float:
        return (self.kernel.now_ns - UPTIME_S * SECOND) / SECOND

    def run(self, seconds: float) -> None:
        """Also checks that no event that only describes a state is the cause of another."""
        super().run(seconds)
        self._shown |= {each.id: each.TYPE for each in self.trace[self._checked :] if each.TYPE in ONLY_SHOWN}
        assert not [self._shown[each.parent] for each in self.trace[self._checked :] if each.parent in self._shown]
        self._checked = len(self.trace)

    def run_to(self, seconds: float) -> None:
        self.kernel.run_for(at_ns(seconds) - self.process.wall_ns())
        self.run(0)

    def put(self, *objects: Document) -> None:
        """Creates or replaces objects, with their defaults. The UID of an object is its name, unless it has one."""
        for obj in objects:
            resource = by_kind(obj["apiVersion"], obj["kind"])
            self.api.store(resource, apply_defaults(resource, obj))
        self.run(0.02)

    def change(self, resource: Resource, name: str, patch: Document) -> None:
        self.api.store(resource, patches.merge_patch(self.get(resource, name), patch))
        self.run(0.02)

    def remove(self, resource: Resource, *names: str) -> None:
        for name in names:
            self.api.remove(resource, self.get(resource, name))
        self.run(0.02)

    def fail(self, start: str, code: int = 500, reason: str = "InternalError", **details: Any) -> None:
        """From now on, the requests whose lines begin so are answered with the message "no"."""
        self.api.failures[start] = StatusError.of(code, reason, "no", details)

    def hold_watches(self, *resources: Resource) -> None:
        self.api.held = {resource: [] for resource in resources}

    def release_watches(self) -> None:
        held, self.api.held = self.api.held, {}
        for resource, changes in held.items():
            for change in changes:
                self.api.announce(resource, *change)
        self.run(0.02)

    def all(self, resource: Resource) -> list[Document]:
        return [obj for key, obj in self.api.objects.items() if key[0] == resource.plural]

    def names(self, resource: Resource) -> list[str]:
        return sorted(map(name_of, self.all(resource)))

    def get(self, resource: Resource, name: str) -> Document:
        (found,) = (obj for obj in self.all(resource) if name_of(obj) == name)
        return found

    def writes(self, about: str = "") -> list[str]:
        """The writes since the last call, except those of events; only those that contain ``about``."""
        new, self._read = self.api.requests[self._read :], len(self.api.requests)
        lines = (each.line for each in new if not each.line.startswith(("get ", "GET ", "list ")))
        return [line for line in lines if about in line and " events/" not in line]

    def times(self, start: str) -> list[float]:
        """When the requests were sent whose lines begin so, in tenths of a second."""
        return [round(each.at_s, 1) for each in self.api.requests if each.line.startswith(start)]

    def options(self, start: str) -> Mapping[str, Any]:
        """Those of the last such request."""
        return [each.options for each in self.api.requests if each.line.startswith(start)][-1]

    def events(self, reason: str = "") -> list[str]:
        """The messages of the events with this reason, as often as they were counted; without one, all reasons."""
        found = [each for each in self.all(EVENTS) for _ in range(each["count"])]
        return [each["message" if reason else "reason"] for each in found if reason in ("", each["reason"])]

    def traced(self, kind: str) -> list[Any]:
        return [event for event in self.trace if kind == event.TYPE]
