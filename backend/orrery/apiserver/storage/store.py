"""Objects in etcd: one key an object, with JSON as value; resourceVersion is the revision of its last write.

Every write is a transaction on the revision that was read, so concurrent writes are not overwritten. A write may also
claim other keys (a cluster address, a node port): it succeeds only if they are free.

Values that are encrypted at rest are encrypted and decrypted here (``encryption.py``).
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Iterable, Mapping, Sequence
from functools import lru_cache
from typing import Any, NamedTuple, cast

import orjson

from orrery.apiserver.storage.encryption import Encryption, Unreadable
from orrery.etcd.client import Client
from orrery.etcd.requests.kv import Compare, DeleteRange, KeyValue, Op, Put, Range, RangeResponse, prefix_end
from orrery.kernel.kept_json import kept_json
from orrery.machinery.custom.kind import CustomKind
from orrery.machinery.encoding.byte_text import text_of
from orrery.machinery.encoding.go_json_errors import problem_of
from orrery.machinery.objects import Document, name_of, namespace_of, resource_version_of
from orrery.machinery.resources import IPADDRESSES, Resource
from orrery.machinery.wire import StatusError

Convert = Callable[[CustomKind, Sequence[Document], str], Awaitable[list[Document]]]
"""Converts custom resources to an apiVersion."""

Claims = Mapping[str, Document | None]
"""Keys besides the object's own, which must be free, and what is written there; None: the object's key."""

_NONE: Claims = {}
ROOT = b"/registry/"
ROOT_END = b"/registry0"


class KeyTaken(Exception):
    """Another object holds a key that this one claims."""

    def __init__(self, key: str) -> None:
        super().__init__(key)
        self.key = key


class Changed(Exception):
    """The object has changed since it was read; ``current`` is the new version, None if it was deleted."""

    def __init__(self, current: Document | None) -> None:
        super().__init__("changed")
        self.current = current


class Page(NamedTuple):
    """Part of a list: objects, their revision, how many follow, and the key of the next part."""

    items: list[Document]
    revision: int
    remaining: int
    next_key: bytes


def encode(obj: Document) -> bytes:
    """An object as it is stored: without resourceVersion, which is the key's revision. Raises StatusError 400 if it
    cannot be written as JSON, which happens only to objects that were built in Python, not decoded."""
    return _json(_without_version(obj))


def _without_version(obj: Document) -> Document:
    metadata = obj["metadata"]
    if "resourceVersion" not in metadata:
        return obj
    metadata = metadata.copy()
    del metadata["resourceVersion"]
    return {**obj, "metadata": metadata}


def _json(obj: Document) -> bytes:
    try:
        return kept_json(obj)
    except TypeError as error:  # such as an integer beyond 64 bits
        raise StatusError.bad_request(f"unable to encode the object: {error}") from None


def _object(key: str, value: bytes) -> Document:
    """The object in a value. Raises StatusError 500 if it is not one."""
    try:
        obj: Any = orjson.loads(value)
    except orjson.JSONDecodeError as error:
        problem = problem_of(value.decode(errors="replace")) or error.msg
        reason = f"couldn't get version/kind; json parse error: {problem}"
    else:
        metadata = obj.get("metadata") if isinstance(obj, dict) else None
        if isinstance(metadata, dict) and key.endswith(f"/{metadata.get('name')}") and isinstance(obj.get("kind"), str):
            return cast(Document, obj)
        reason = "it is not an object with this name"
    raise StatusError.internal_error(f'unable to decode "{key}": {reason}')


def _decoded(key: str, value: bytes, revision: int) -> Document:
    """The object in a value, with its version."""
    obj = _object(key, value)
    obj["metadata"]["resourceVersion"] = str(revision)
    return obj


# The objects that were written last, each with its JSON. When the watch of etcd brings the same bytes, the watch cache
# takes the object as it is: to decode it again would take longer, and would need the memory twice.
_written: dict[str, tuple[bytes, Document]] = {}
_MAX_WRITTEN = 256


@lru_cache(maxsize=_MAX_WRITTEN)
def _shared(key: str, value: bytes, revision: int) -> Document:
    """Decodes a stored value. All API servers get the same Python object."""
    written = _written.pop(key, None)
    if written is not None and written[0] == value:
        return with_version(written[1], revision)
    return _decoded(key, value, revision)


def with_version(obj: Document, revision: int) -> Document:
    """The object with another resourceVersion."""
    return {**obj, "metadata": {**obj["metadata"], "resourceVersion": str(revision)}}


class Storage:
    """Reads and writes of whole objects. Raises EtcdError if etcd does not answer, StatusError 500 for an object that
    cannot be read: its encryption key is missing, or somebody wrote something else with etcdctl."""

    def __init__(self, etcd: Client, encryption: Encryption | None = None, convert: Convert | None = None) -> None:
        self.etcd = etcd
        self._convert = convert
        self.encryption = encryption or Encryption()
        self._stale: dict[str, int] = {}  # keys whose value has an old form, and its revision
        self._known: dict[str, tuple[bytes, int, Document]] = {}  # what the watch cache has: value, revision, object

    def decode_for_cache(self, kv: KeyValue) -> Document:
        """An object for the watch cache. All API servers share it, and later reads of the same value give it again:
        nobody may change it."""
        key = text_of(kv.key)
        self._known.pop(key, None)
        obj = self._decode(key, kv, _shared)
        if not self.encryption.is_used:
            self._known[key] = (kv.value, kv.mod_revision, obj)
        return obj

    def forget(self, key: str) -> None:
        """The object has left the watch cache."""
        self._known.pop(key, None)

    def forget_all(self) -> None:
        """The watch cache begins anew."""
        self._known.clear()

    def decode(self, kv: KeyValue) -> Document:
        """An object as it was stored, with its version; nobody else has this copy."""
        return self._decode(text_of(kv.key), kv, _decoded)

    def decode_for_list(self, kv: KeyValue) -> Document:
        """Like `decode`, but reuses the watch cache's object if it is current. Callers must not change the result."""
        known = self._known.get(text_of(kv.key))
        if known is not None and known[1] == kv.mod_revision and known[0] == kv.value:
            return known[2]
        return self.decode(kv)

    def _decode(self, key: str, kv: KeyValue, decoded: Callable[[str, bytes, int], Document]) -> Document:
        try:
            plain, stale = self.encryption.decrypt(key, kv.value)
        except Unreadable as error:
            raise StatusError.internal_error(f'unable to transform key "{key}": {error}') from None
        if stale:
            self._stale[key] = kv.mod_revision
        elif self._stale:
            self._stale.pop(key, None)
        return decoded(key, plain, kv.mod_revision)

    def is_stale(self, resource: Resource, namespace: str, name: str) -> bool:
        """Whether an unchanged object should be written again, because another key or provider encrypted it, or because
        it has an older version."""
        return resource.key(namespace, name) in self._stale

    async def _served(self, resource: Resource, objects: list[Document]) -> list[Document]:
        """Objects from etcd as this version of the kind shows them."""
        custom = resource.custom
        if custom is None or custom.webhook is None:
            return [resource.served(obj) for obj in objects]
        assert self._convert is not None
        return [custom.read(obj) for obj in await self._convert(custom, objects, custom.api_version)]

    async def _stored(self, resource: Resource, obj: Document) -> Document:
        """An object as etcd has it."""
        custom = resource.custom
        if custom is None or custom.webhook is None:
            return resource.stored(obj)
        assert self._convert is not None
        return (await self._convert(custom, [obj], custom.stored_version))[0]

    async def _written(self, resource: Resource, obj: Document, stored: Document, revision: int) -> Document:
        """What a write answers: a webhook may lose something on the way to etcd and back."""
        if resource.custom is not None and resource.custom.webhook is not None:
            (obj,) = await self._served(resource, [stored])
        return with_version(obj, revision)

    def _put(self, resource: Resource, key: bytes, stored: Document, lease: int) -> Put:
        name, obj = text_of(key), _without_version(stored)
        value = _json(obj)
        if len(_written) >= _MAX_WRITTEN:
            _written.clear()
        _written[name] = value, obj
        return Put(key, self.encryption.encrypt(resource, name, value), lease)

    def _claim(self, claims: Claims, owner: bytes) -> list[Put]:
        """Writes the claimed keys: with their object, or the key of their owner."""
        return [] if not claims else [
            Put(key.encode(), owner if obj is None else self.encryption.encrypt(IPADDRESSES, key, encode(obj)))
            for key, obj in claims.items()
        ]

    async def get(self, resource: Resource, namespace: str, name: str, *, quiet: bool = False) -> Document | None:
        """The object as it is now, by a linearizable read."""
        response = await self.etcd.range(resource.key(namespace, name).encode(), quiet=quiet)
        if not response.kvs:
            return None
        obj = self.decode(response.kvs[0])
        if resource.custom is not None and obj["apiVersion"] != resource.custom.stored_version:
            self._stale[text_of(response.kvs[0].key)] = response.kvs[0].mod_revision
        return (await self._served(resource, [obj]))[0]

    async def page(
        self, resource: Resource, namespace: str, *, revision: int = 0, limit: int = 0, start: bytes = b"",
        quiet: bool = False,
    ) -> Page:
        """The objects of a kind, or of one namespace, from a key on."""
        prefix = resource.key_prefix(namespace).encode()
        response = await self.etcd.range(
            start or prefix, prefix_end(prefix), revision=revision, limit=limit, quiet=quiet
        )
        more = response.more
        return Page(
            await self._served(resource, [self.decode_for_list(kv) for kv in response.kvs]),
            revision or response.revision,
            response.count - len(response.kvs) if more else 0,
            response.kvs[-1].key + b"\0" if more else b"",
        )

    async def revision(self, resource: Resource, *, quiet: bool = False) -> int:
        """The newest revision of the store, by a linearizable read."""
        return (await self.etcd.range(resource.key_prefix().encode(), limit=1, count_only=True, quiet=quiet)).revision

    async def create(
        self, resource: Resource, namespace: str, name: str, obj: Document, *, claims: Claims = _NONE,
        lease: int = 0, quiet: bool = False,
    ) -> Document | None:
        """Stores a new object; None where there is one of that name. Raises KeyTaken."""
        key = resource.key(namespace, name).encode()
        conditions = [Compare(key, "mod", "=", 0), *(_unclaimed(claims) if claims else ())]
        stored = resource.stored(obj) if resource.custom is None else await self._stored(resource, obj)
        writes: list[Op] = [self._put(resource, key, stored, lease), *self._claim(claims, key)]
        response = await self.etcd.txn(conditions, writes, _reads(key, claims), quiet=quiet)
        if response.succeeded:
            return await self._written(resource, obj, stored, response.revision)
        existing, taken = await self._outcome(resource, response.responses, claims)
        if existing is None and taken:
            raise KeyTaken(taken)
        return None

    async def create_all(self, objects: Sequence[tuple[Resource, Document]], *, quiet: bool = False) -> int:
        """Stores new objects in one transaction, or none if one exists already; gives the revision of the answer."""
        keys = [resource.key(namespace_of(obj), name_of(obj)).encode() for resource, obj in objects]
        writes = [
            self._put(resource, key, resource.stored(obj), 0)
            for key, (resource, obj) in zip(keys, objects, strict=True)
        ]
        return (await self.etcd.txn([Compare(key, "mod", "=", 0) for key in keys], writes, [], quiet=quiet)).revision

    async def replace(
        self, resource: Resource, namespace: str, name: str, old: Document, new: Document, *,
        claims: Claims = _NONE, released: Iterable[str] = (), lease: int = 0, quiet: bool = False,
    ) -> Document:
        """Stores a new version over the one that was read. Raises Changed or KeyTaken."""
        key = resource.key(namespace, name).encode()
        conditions = [Compare(key, "mod", "=", resource_version_of(old))]
        stored = resource.stored(new) if resource.custom is None else await self._stored(resource, new)
        writes: list[Op] = [self._put(resource, key, stored, lease)]
        if claims or released:
            conditions += _unclaimed(claims)
            writes += [*self._claim(claims, key), *_release(released)]
        response = await self.etcd.txn(conditions, writes, _reads(key, claims), quiet=quiet)
        if response.succeeded:
            return await self._written(resource, new, stored, response.revision)
        current, taken = await self._outcome(resource, response.responses, claims)
        if current is not None and current["metadata"]["resourceVersion"] == old["metadata"]["resourceVersion"]:
            raise KeyTaken(taken)
        raise Changed(current)

    async def remove(
        self, resource: Resource, namespace: str, name: str, old: Document, *, released: Iterable[str] = (),
        quiet: bool = False,
    ) -> Document:
        """Deletes the version that was read; it comes back with the revision of its end. Raises Changed."""
        key = resource.key(namespace, name).encode()
        conditions = [Compare(key, "mod", "=", resource_version_of(old))]
        writes: list[Op] = [DeleteRange(key), *_release(released)]
        response = await self.etcd.txn(conditions, writes, _reads(key, ()), quiet=quiet)
        if response.succeeded:
            return with_version(old, response.revision)
        raise Changed((await self._outcome(resource, response.responses, ()))[0])

    async def _outcome(
        self, resource: Resource, responses: Sequence[object], claims: Iterable[str]
    ) -> tuple[Document | None, str]:
        """Why a transaction failed: the object's current version, and the first claimed key that is taken."""
        current: Document | None = None
        taken = ""
        for at, response in enumerate(responses):
            assert isinstance(response, RangeResponse)
            if response.kvs and at == 0:
                (current,) = await self._served(resource, [self.decode(response.kvs[0])])
            elif response.kvs and not taken:
                taken = list(claims)[at - 1]
        return current, taken


def _unclaimed(claims: Iterable[str]) -> list[Compare]:
    return [Compare(claim.encode(), "mod", "=", 0) for claim in claims]


def _release(claims: Iterable[str]) -> list[DeleteRange]:
    return [DeleteRange(claim.encode()) for claim in claims]


def _reads(key: bytes, claims: Iterable[str]) -> list[Op]:
    return [Range(key), *(Range(claim.encode()) for claim in claims)] if claims else [Range(key)]
