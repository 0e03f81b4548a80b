"""kubectl's client of the API server: the kubeconfig's user, lists in chunks, and watches.

Discovery needs no requests: kubectl caches it on disk.
"""

from __future__ import annotations

import json
from collections.abc import AsyncIterator, Callable, Mapping
from contextlib import asynccontextmanager
from typing import Any, NamedTuple

import orjson

from orrery.client.api import JSON, ApiClient, failure
from orrery.kernel import SECOND, Process, RpcError, Stream
from orrery.machinery.objects import Document
from orrery.machinery.resources import Resource
from orrery.machinery.wire import ApiRequest, StatusError
from orrery.terminal.kubectl.config import KubeconfigContext

TABLE = (
    "application/json;as=Table;v=v1;g=meta.k8s.io,application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json"
)
CHUNK = "500"
TIMEOUT_NS = 60 * SECOND


class WatchChange(NamedTuple):
    """One event of a watch."""

    type: str
    object: Document


class Api(ApiClient):
    """The API server for one run of kubectl. ``warn`` is called once for each warning of the server."""

    def __init__(self, process: Process, access: KubeconfigContext, agent: str, warn: Callable[[str], object]) -> None:
        super().__init__(
            process, access.server, user=access.user, groups=access.groups, user_agent=agent, headers=access.headers,
            timeout_ns=access.timeout_ns or TIMEOUT_NS, on_warning=warn,
        )
        self.access = access
        self.certificate = access.certificate
        self.server_name = access.server_name

    def prepare(
        self, method: str, path: str, query: Mapping[str, str] | None = None, body: object = None, *,
        accept: str = JSON, content_type: str = JSON, quiet: bool = False,
    ) -> ApiRequest:
        return super().prepare(
            method, path, query, _as_sent(body), accept=accept, content_type=content_type, quiet=quiet
        )

    async def pages(
        self, resource: Resource, namespace: str = "", *, labels: str = "", fields: str = "", limit: str = CHUNK,
        accept: str = JSON, **more: str,
    ) -> list[Document]:
        """The pages of a list."""
        query = {key: value for key, value in (
            ("labelSelector", labels), ("fieldSelector", fields), ("limit", limit), *more.items(),
        ) if value and value != "0"}
        try:
            pages = [await self.ask("GET", resource.path(namespace), query, accept=accept)]
        except StatusError as error:
            raise _enhanced(error, resource, labels, fields) from None
        while token := (pages[-1].get("metadata") or {}).get("continue"):
            pages.append(await self.ask("GET", resource.path(namespace), {**query, "continue": token}, accept=accept))
        return pages

    async def items(
        self, resource: Resource, namespace: str = "", *, labels: str = "", fields: str = ""
    ) -> list[Document]:
        """All objects of a list, each with its kind."""
        pages = await self.pages(resource, namespace, labels=labels, fields=fields)
        return [typed(resource, item) for page in pages for item in page.get("items") or ()]

    @asynccontextmanager
    async def connect(
        self, method: str, path: str, query: Mapping[str, str], body: object = None, *, accept: str = "*/*"
    ) -> AsyncIterator[Stream]:
        """A context manager that opens a stream. Raises StatusError."""
        answer, stream = await self.stream(self.prepare(method, path, query, body, accept=accept))
        try:
            if not answer.ok:
                raise failure(answer)
            yield stream
        finally:
            stream.close()

    @asynccontextmanager
    async def follow(
        self, method: str, path: str, query: Mapping[str, str], body: object = None, *, accept: str = "*/*"
    ) -> AsyncIterator[AsyncIterator[Any]]:
        """A followed log: a context whose value yields the output until it ends."""
        async with self.connect(method, path, query, body, accept=accept) as stream:
            yield _until_end(stream.next)

    @asynccontextmanager
    async def changes(
        self, path: str, query: Mapping[str, str], *, accept: str = JSON
    ) -> AsyncIterator[AsyncIterator[WatchChange]]:
        """A watch: a context whose value yields the changes until the server ends it."""
        limit = {"timeoutSeconds": str(-(-self.access.timeout_ns // SECOND))} if self.access.timeout_ns else {}
        async with self.follow("GET", path, {"watch": "true", **limit, **query}, accept=accept) as items:
            yield _changes(items)


def _as_sent(body: object) -> object:
    """The body as the server reads it: an integer beyond 64 bits is a floating-point number there."""
    try:
        orjson.dumps(body)
    except TypeError:
        if isinstance(body, dict | list):
            return orjson.loads(json.dumps(body))
    return body


async def _until_end(next_item: Callable[[], Any]) -> AsyncIterator[Any]:
    while True:
        try:
            yield await next_item()
        except RpcError:
            return


async def _changes(items: AsyncIterator[Any]) -> AsyncIterator[WatchChange]:
    async for item in items:
        if item["type"] == "ERROR":
            raise StatusError(item["object"])
        yield WatchChange(item["type"], item["object"])


def _enhanced(error: StatusError, resource: Resource, labels: str, fields: str) -> StatusError:
    """Names what could not be listed (``resource.EnhanceListError``)."""
    if error.reason not in ("BadRequest", "NotFound"):
        return error
    subject = f"{resource.group}/{resource.version}, Resource={resource.plural}"
    head = f'Unable to list "{subject}"'
    if labels or fields:
        head = f'Unable to find "{subject}" that match label selector "{labels}", field selector "{fields}"'
    return StatusError({**error.status, "message": f"{head}: {error.message}"})


def typed(resource: Resource, item: Document) -> Document:
    """An item of a list with the kind that lists omit."""
    if "kind" in item:
        return item
    return {"apiVersion": resource.api_version, "kind": resource.kind, **item}
