"""Custom resources whose versions a webhook converts.

Each version has its own watch cache, filled with converted objects (``VersionCache``). So a change is converted once
for all watches, and reads from the cache wait for no webhook. Reads and writes of etcd call it every time.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any

import orjson

from orrery.apiserver.extensions.remote import CallFailed, RemoteCaller, document_in, http_problem
from orrery.apiserver.storage.cacher import DELETED, Cacher, Change, KindCache
from orrery.apiserver.storage.store import with_version
from orrery.kernel import SECOND, Event, Queue, TimeoutExpired, sleep
from orrery.machinery.custom import conversion
from orrery.machinery.custom.kind import CustomKind
from orrery.machinery.objects import Document
from orrery.machinery.resource import Resource
from orrery.machinery.wire import StatusError

TIMEOUT_S = 30
RETRY_NS, LONGEST_RETRY_NS = 1 * SECOND, 30 * SECOND
READY_WAIT_NS = 3 * SECOND


async def convert(
    caller: RemoteCaller, kind: CustomKind, objects: Sequence[Document], api_version: str
) -> list[Document]:
    """The objects in another version. Only those of other versions are sent to the webhook. Raises StatusError 500."""
    others = [obj for obj in objects if obj.get("apiVersion") != api_version]
    if not others:
        return list(objects)
    uid = caller.process.random.uuid()
    webhook: Mapping[str, Any] = kind.webhook or {}
    try:
        asked = conversion.review(webhook.get("conversionReviewVersions") or (), others, api_version, uid)
        answered = iter(conversion.converted(asked, await _ask(caller, webhook["clientConfig"], asked)))
    except conversion.Unconverted as error:
        of = f"{others[0].get('apiVersion')}, Kind={others[0].get('kind')}"
        raise StatusError.of(500, "", f"conversion webhook for {of} {error}") from None
    return [obj if obj.get("apiVersion") == api_version else next(answered) for obj in objects]


async def _ask(caller: RemoteCaller, config: Mapping[str, Any], asked: Document) -> Any:
    service, query, trusted = config.get("service"), f"?timeout={TIMEOUT_S}s", config.get("caBundle") or ""
    try:
        if service is None:
            reply = await caller.call_url(f"{config.get('url')}{query}", asked, timeout_s=TIMEOUT_S, ca_bundle=trusted)
        else:
            path = f"{service.get('path') or '/'}{query}"
            reply = await caller.call_service(service, "POST", path, asked, timeout_s=TIMEOUT_S, ca_bundle=trusted)
    except CallFailed as error:
        raise conversion.Unconverted(f"failed: {error}") from None
    problem = http_problem(reply)
    if problem:
        raise conversion.Unconverted(f"failed: {problem}")
    try:
        return document_in(reply)
    except orjson.JSONDecodeError as error:
        raise conversion.Unconverted(f"failed: couldn't get version/kind; json parse error: {error}") from None


class VersionCache:
    """The watch cache of one version: follows the objects as they are stored, and converts them."""

    def __init__(self, cacher: Cacher, caller: RemoteCaller, resource: Resource, window: int) -> None:
        self.resource = resource
        self.kind = KindCache(window)
        self._process, self._cacher, self._caller = caller.process, cacher, caller
        self._window = window
        self._ready = False
        self._received = self._taken = 0  # the revisions of the newest change and of the newest converted one
        self._progress = Event(self._process.kernel)

    async def run(self) -> None:
        """Converts every change until it is cancelled. A conversion that fails ends all watches, and everything is
        converted again later."""
        pause_ns = RETRY_NS
        while True:
            await self._cacher.ready.wait()
            try:
                await self._follow()
            except StatusError as error:
                self._process.log(f"{self.resource.group_resource}: {error.message}", "error")
            pause_ns = RETRY_NS if self._ready else min(2 * pause_ns, LONGEST_RETRY_NS)
            self._lose()
            await sleep(pause_ns)

    async def _follow(self) -> None:
        cacher, changes = self._cacher, Queue[Change | None](self._process.kernel)

        def note(change: Change) -> None:
            self._received = change.revision
            changes.put(change)

        number = cacher.listen_stored(self.resource, note, partial(changes.put, None))
        try:
            stored, revision = cacher.stored(self.resource), cacher.revision
            objects = await self._converted(list(stored.values()))
            for key, obj in zip(stored, objects, strict=True):
                self.kind.put(key, obj)
            self.kind.oldest = self._taken = revision
            self._ready = True
            self._advance()
            while (change := await changes.get()) is not None:
                await self._take(change)
        finally:
            cacher.forget_stored(self.resource, number)

    async def _take(self, change: Change) -> None:
        kernel = self._process.kernel
        cause, old = kernel.cause, self.kind.objects.get(change.key)
        if change.type == DELETED:
            obj = with_version(old or change.obj, change.revision)
        else:
            (obj,) = await self._converted([change.obj])
        kernel.cause = cause
        self.kind.take(change._replace(obj=obj, old=old))
        self._taken = change.revision
        self._advance()

    async def _converted(self, objects: Sequence[Document]) -> list[Document]:
        custom = self.resource.custom
        assert custom is not None
        return [custom.read(obj) for obj in await convert(self._caller, custom, objects, custom.api_version)]

    def _advance(self) -> None:
        self._progress.set()
        self._progress = Event(self._process.kernel)

    def _lose(self) -> None:
        """Forgets everything and ends all watches."""
        self._ready = False
        self._cacher.end_watches(self.kind)
        self.kind = KindCache(self._window)

    async def wait_fresh(self) -> None:
        """Waits until everything that the server has seen is converted. Raises StatusError 429 if that takes too
        long."""
        wanted, process = self._received, self._process
        try:
            with process.timeout(READY_WAIT_NS):
                while not self._ready or self._taken < wanted:
                    await self._progress.wait()
        except TimeoutExpired:
            raise StatusError.too_many_requests("storage is (re)initializing", 1) from None
