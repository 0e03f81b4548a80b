"""Every stored version of every object, and who wrote it.

Versions are compressed with the first object of their kind as a dictionary, which leaves a few hundred bytes each.
Above a limit the oldest are dropped, but the cluster stays complete from `whole_from_ns` on. Leases and Events change
often, and have a limit of their own so that they do not displace the others.
"""

import zlib
from array import array
from bisect import bisect_right
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any, Literal

import orjson

from orrery.etcd.events import EtcdApplied
from orrery.kernel import MessageSent
from orrery.kernel.packed_list import PackedList
from orrery.machinery.resources import EVENTS, LEASES, Resource
from orrery.machinery.wire import ApiRequest
from orrery.run.events.causes import API_REQUEST, CauseChains, NoCauses
from orrery.run.facts.objects.custom_kinds import label_of
from orrery.run.facts.objects.stored import Objects, Stored

KEPT_BYTES = 40 << 20
OFTEN_KEPT_BYTES = 8 << 20
OVERHEAD_BYTES = 300  # of a version, besides its text of 20 to 270 bytes
PACKED = 8  # versions of an object that are compressed together: a Lease has thousands, most objects have few
DROPPED_SHARE = 8  # an eighth of the versions is dropped at a time
OFTEN = (EVENTS, LEASES)

Verb = Literal["created", "updated", "deleted"]


@dataclass(frozen=True, slots=True)
class Writer:
    """Who wrote a version: the user and user agent of the request, the component that sent it, and its trace event."""

    user: str = ""
    agent: str = ""
    component: str = ""
    event: int = 0


UNKNOWN_WRITER = Writer()


@dataclass(frozen=True, slots=True)
class StoredVersion:
    """An object as it was stored from `time_ns` on. `revision`: its resourceVersion; `event`: the trace event of the
    first etcd member that applied it. A deletion has the deleted object."""

    revision: int
    time_ns: int
    verb: Verb
    flow: int
    event: int
    writer: Writer
    packed: bytes


class ObjectTimeline:
    """The versions under one name. A new object with an old name has another uid."""

    __slots__ = ("name", "namespace", "resource", "times_ns", "versions")

    def __init__(self, resource: Resource, namespace: str, name: str) -> None:
        self.resource = resource
        self.namespace = namespace
        self.name = name
        self.times_ns = array("q")
        self.versions = PackedList[StoredVersion](1, chunk=PACKED)  # compressed, except the newest

    @property
    def id(self) -> str:
        return f"object/{label_of(self.resource)}/{self.namespace}/{self.name}"

    def at(self, time_ns: int) -> StoredVersion | None:
        """The version at an instant; None if there was no object, or the version was dropped."""
        at = bisect_right(self.times_ns, time_ns) - 1
        version = self.versions[at] if at >= 0 else None
        return None if version is None or version.verb == "deleted" else version

    def add(self, version: StoredVersion) -> None:
        self.times_ns.append(version.time_ns)
        self.versions.append(version)

    def forgettable_from(self) -> Iterator[int]:
        """The instants at which one more version becomes unnecessary."""
        first = 0 if self.versions[0].verb == "deleted" else 1
        yield from self.times_ns[first:]

    def forget(self, horizon_ns: int) -> int:
        """Drops the versions that were replaced before the horizon; returns the freed bytes."""
        keep = bisect_right(self.times_ns, horizon_ns) - 1
        if keep >= 0 and self.versions[keep].verb == "deleted":
            keep += 1
        if keep <= 0:
            return 0
        freed = sum(map(_bytes, self.versions[:keep]))
        self.versions.drop(keep)
        del self.times_ns[:keep]
        return freed


class ObjectVersions:
    """The versions of all objects."""

    def __init__(self, objects: Objects) -> None:
        self._kinds: dict[str, bytes] = {}  # by the prefix of their keys
        self.custom = objects.custom
        self._pasts: dict[str, ObjectTimeline] = {}
        self._bytes = {False: 0, True: 0}  # by whether the kind is in OFTEN
        self._whole_from_ns = {False: 0, True: 0}
        self._forget_at = {False: KEPT_BYTES, True: OFTEN_KEPT_BYTES}
        self.causes: CauseChains = NoCauses()
        objects.watch(self._changed)

    def whole_from_ns(self, resource: Resource | None = None) -> int:
        """The instant from which on every version is kept."""
        return self._whole_from_ns[resource in OFTEN]

    @property
    def kept_bytes(self) -> int:
        return sum(self._bytes.values())

    def past(self, resource: Resource, namespace: str, name: str) -> ObjectTimeline | None:
        return self._pasts.get(resource.key(namespace if resource.namespaced else "", name))

    def at(self, time_ns: int, resource: Resource | None = None) -> Iterator[tuple[ObjectTimeline, StoredVersion]]:
        """Every object that existed at an instant, or those of one kind, the oldest first."""
        for past in self._pasts.values():
            version = past.at(time_ns) if resource is None or past.resource is resource else None
            if version is not None:
                yield past, version

    def document(self, past: ObjectTimeline, version: StoredVersion) -> dict[str, Any]:
        """The object as the API returned it, with its resourceVersion."""
        unpacker = zlib.decompressobj(zdict=self._kinds[past.resource.key_prefix()])
        document: dict[str, Any] = orjson.loads(unpacker.decompress(version.packed))
        document["metadata"] = {**document["metadata"], "resourceVersion": str(version.revision)}
        return document

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        resource = either.resource
        key = resource.key(either.namespace, either.name)
        past = self._pasts.get(key)
        if past is None:
            past = self._pasts[key] = ObjectTimeline(resource, either.namespace, either.name)
        version = StoredVersion(
            event.revision, event.time_ns, "deleted" if after is None else "updated" if before else "created",
            event.flow, event.id, self._writer(event), self._pack(resource, orjson.dumps(either.document)),
        )
        past.add(version)
        often = resource in OFTEN
        self._bytes[often] += _bytes(version)
        if self._bytes[often] > self._forget_at[often]:
            self._forget(often)

    def _pack(self, resource: Resource, text: bytes) -> bytes:
        kind = self._kinds.setdefault(resource.key_prefix(), text)
        packer = zlib.compressobj(level=3, zdict=kind)
        return packer.compress(text) + packer.flush()

    def _writer(self, event: EtcdApplied) -> Writer:
        """The client of the nearest API request among the causes. The load balancer, which only forwards it, is
        skipped."""
        found: MessageSent | None = None
        for number, role in self.causes.chain(event.id, event.parent):
            if role == API_REQUEST and isinstance(cause := self.causes.event(number), MessageSent):
                if found is not None and cause.call != found.call:
                    break
                found = cause
            elif found is not None:
                break
        if found is None:
            return UNKNOWN_WRITER
        request = found.body
        assert isinstance(request, ApiRequest)
        return Writer(request.user, request.headers.get("user-agent", ""), found.source, found.id)

    def _forget(self, often: bool) -> None:
        """Drops the oldest share of the versions."""
        mine = {key: past for key, past in self._pasts.items() if (past.resource in OFTEN) is often}
        times_ns = sorted(time_ns for past in mine.values() for time_ns in past.forgettable_from())
        if not times_ns:  # only current versions are left
            self._forget_at[often] *= 2
            return
        horizon_ns = times_ns[len(times_ns) // DROPPED_SHARE]
        for key, past in mine.items():
            self._bytes[often] -= past.forget(horizon_ns)
            if not past.versions:
                del self._pasts[key]
        self._whole_from_ns[often] = horizon_ns
        most = OFTEN_KEPT_BYTES if often else KEPT_BYTES
        self._forget_at[often] = max(most, self._bytes[often] + most // DROPPED_SHARE)


def _bytes(version: StoredVersion) -> int:
    return len(version.packed) + OVERHEAD_BYTES
