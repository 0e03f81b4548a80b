"""The client of the API server: for components, kubectl in the page's terminal, and what people do in the page."""

from __future__ import annotations

import copy
from collections.abc import Callable, Mapping
from typing import Any, Literal

from orrery.client.tls import shake_hands, untrusted
from orrery.kernel import SECOND, Address, Channel, DeadlineExceeded, Process, RpcFailure, Stream, TimeoutExpired, sleep
from orrery.machinery.objects import Document, name_of, namespace_of
from orrery.machinery.pki.tls import ClientHello
from orrery.machinery.resources import PODS, Resource
from orrery.machinery.serving.metrics import Histogram
from orrery.machinery.wire import ApiRequest, ApiResponse, StatusError

PatchType = Literal["merge", "strategic", "json"]

JSON = "application/json"
PATCH_MEDIA_TYPES = {
    "merge": "application/merge-patch+json",
    "strategic": "application/strategic-merge-patch+json",
    "json": "application/json-patch+json",
}
STRICT = {"fieldValidation": "Strict"}
"""The query with which the API server refuses unknown fields."""

REQUEST_TIMEOUT_NS = 32 * SECOND
_DURATIONS_S = (0.005, 0.025, 0.1, 0.25, 0.5, 1, 2, 4, 8, 15, 30, 60)
RETRIES = 10  # of a request that was answered 429, as in client-go


class ApiClient:
    """Sends requests to one address, as one user: `user` and `groups` are the names in its client certificate.
    `headers` are sent with every request. `on_warning` is called once with each warning of the API server.

    Every method raises StatusError where the server answered with a failure, and the kernel's RpcError where no answer
    came: the request may have been carried out then. After an answer the task goes on under the answer's cause.
    """

    def __init__(
        self, process: Process, server: Address, *, user: str, groups: tuple[str, ...] = (), user_agent: str = "",
        headers: Mapping[str, str] | None = None, timeout_ns: int = REQUEST_TIMEOUT_NS,
        on_warning: Callable[[str], object] | None = None,
    ) -> None:
        self.process = process
        self.server = server
        self.user = user
        self.groups = groups
        self.certificate = ""  # that of the client, as PEM, where the API server should check it
        self.server_name = server.host  # for which the server's certificate must be valid; "": it is not checked
        self._headers = {"user-agent": user_agent, "accept": JSON, **(headers or {})}
        self._body_headers = {**self._headers, "content-type": JSON}
        self._timeout_ns = timeout_ns
        self._on_warning = on_warning
        self._warnings: set[str] = set()
        self.answered: dict[tuple[str, str], int] = {}  # requests, by status code and method
        self.durations = Histogram(_DURATIONS_S)  # of requests, by address and method
        self._address = f"{server.host}:{server.port}"
        self._channel: Channel = process.dial(server, protocol="api")

    def as_service_account(self, namespace: str, name: str) -> ApiClient:
        """A client that uses the same connection with the identity of a ServiceAccount."""
        other = copy.copy(self)
        other.user = f"system:serviceaccount:{namespace}:{name}"
        other.groups = ("system:serviceaccounts", f"system:serviceaccounts:{namespace}")
        other.certificate = ""
        return other

    async def verify_server(self, host: str) -> None:
        """Checks that the server's certificate is valid now, and for this name. Raises TlsError."""
        await shake_hands(self.process, self._channel, ClientHello(host))

    def close(self) -> None:
        """Closes the connection."""
        self._channel.close()

    # -- objects

    async def get(self, resource: Resource, name: str, namespace: str = "", *, quiet: bool = False) -> Document:
        return await self.ask("GET", resource.path(namespace, name), quiet=quiet)

    async def find(self, resource: Resource, name: str, namespace: str = "") -> Document | None:
        """The object; None if there is none."""
        try:
            return await self.get(resource, name, namespace)
        except StatusError as error:
            if error.code != 404:
                raise
            return None

    async def list(
        self, resource: Resource, namespace: str = "", *, label_selector: str = "", field_selector: str = "",
        resource_version: str = "", quiet: bool = False,
    ) -> tuple[list[Document], str]:
        """All objects, and the resourceVersion from which to watch. Version "0": what the server has cached. As with
        informers, nobody may change the objects: the server has the same ones."""
        query = _query(labelSelector=label_selector, fieldSelector=field_selector, resourceVersion=resource_version)
        answer = await self.ask("GET", resource.path(namespace), query, quiet=quiet)
        return list(answer.get("items") or ()), str(answer["metadata"]["resourceVersion"])

    async def create(
        self, resource: Resource, obj: Mapping[str, Any], namespace: str | None = None, *,
        query: Mapping[str, str] | None = None, quiet: bool = False,
    ) -> Document:
        """`namespace`: None for the one that the object names."""
        path = resource.path(namespace_of(obj) if namespace is None else namespace)
        return await self.ask("POST", path, query, obj, quiet=quiet)

    async def update(
        self, resource: Resource, obj: Mapping[str, Any], subresource: str = "", *, quiet: bool = False
    ) -> Document:
        """Replaces the object, if its resourceVersion is still the given one."""
        path = resource.path(namespace_of(obj), name_of(obj), subresource)
        return await self.ask("PUT", path, body=obj, quiet=quiet)

    async def patch(
        self, resource: Resource, name: str, patch: object, namespace: str = "", *, type: PatchType = "merge",
        subresource: str = "", query: Mapping[str, str] | None = None, quiet: bool = False,
    ) -> Document:
        path, content_type = resource.path(namespace, name, subresource), PATCH_MEDIA_TYPES[type]
        return await self.ask("PATCH", path, query, patch, content_type=content_type, quiet=quiet)

    async def delete(
        self, resource: Resource, name: str, namespace: str = "", *, grace_period_s: int | None = None,
        uid: str | None = None, resource_version: str | None = None, propagation: str | None = None,
    ) -> Document:
        """Deletes the object, or begins to. The answer is the object as it terminates, or a Status."""
        options: Document = {"kind": "DeleteOptions", "apiVersion": "v1"}
        if grace_period_s is not None:
            options["gracePeriodSeconds"] = grace_period_s
        preconditions = _query(uid=uid or "", resourceVersion=resource_version or "")
        if preconditions:
            options["preconditions"] = preconditions
        if propagation is not None:
            options["propagationPolicy"] = propagation
        return await self.ask("DELETE", resource.path(namespace, name), body=options)

    async def delete_collection(self, resource: Resource, namespace: str) -> None:
        """Deletes every object of the kind in a namespace, and what they own."""
        await self.ask("DELETE", resource.path(namespace), body={"propagationPolicy": "Background"})

    async def bind(self, pod: Mapping[str, Any], node: str) -> Document:
        """Binds a Pod to a node; 409 if it is bound already."""
        binding = {
            "apiVersion": "v1", "kind": "Binding",
            "metadata": {"name": name_of(pod), "namespace": namespace_of(pod), "uid": pod["metadata"].get("uid", "")},
            "target": {"apiVersion": "v1", "kind": "Node", "name": node},
        }
        return await self.ask("POST", PODS.path(namespace_of(pod), name_of(pod), "binding"), body=binding)

    async def evict(self, pod: Mapping[str, Any], *, grace_period_s: int | None = None) -> Document:
        """Asks for a Pod's eviction: 429 where a budget forbids it."""
        eviction: Document = {
            "apiVersion": "policy/v1", "kind": "Eviction",
            "metadata": {"name": name_of(pod), "namespace": namespace_of(pod)},
        }
        if grace_period_s is not None:
            eviction["deleteOptions"] = {"gracePeriodSeconds": grace_period_s}
        return await self.ask("POST", PODS.path(namespace_of(pod), name_of(pod), "eviction"), body=eviction)

    async def watch(
        self, resource: Resource, namespace: str = "", *, resource_version: str, label_selector: str = "",
        field_selector: str = "", bookmarks: bool = True, quiet: bool = False,
    ) -> ApiWatch:
        """The changes after a resourceVersion. Raises StatusError 410 if it is too old."""
        query = _query(
            watch="true", resourceVersion=resource_version, labelSelector=label_selector, fieldSelector=field_selector,
            allowWatchBookmarks="true" if bookmarks else "",
        )
        answer, stream = await self.stream(self.prepare("GET", resource.path(namespace), query, quiet=quiet))
        if not answer.ok:
            stream.close()
            raise failure(answer)
        return ApiWatch(stream)

    # -- any request

    async def ask(
        self, method: str, path: str, query: Mapping[str, str] | None = None, body: object = None, *,
        accept: str = JSON, content_type: str = JSON, quiet: bool = False,
    ) -> Document:
        """The document that was answered."""
        answer = await self.send(method, path, query, body, accept=accept, content_type=content_type, quiet=quiet)
        if not answer.ok:
            raise failure(answer)
        assert isinstance(answer.body, dict)
        return answer.body

    async def send(
        self, method: str, path: str, query: Mapping[str, str] | None = None, body: object = None, *,
        accept: str = JSON, content_type: str = JSON, quiet: bool = False,
    ) -> ApiResponse:
        """The answer, also if it is a failure. Tries again after a 429, when the server says so."""
        request = self.prepare(method, path, query, body, accept=accept, content_type=content_type, quiet=quiet)
        for _ in range(RETRIES):
            answer = await self.request(request)
            if answer.code != 429 or "Retry-After" not in answer.headers:
                break
            await sleep(int(answer.headers["Retry-After"]) * SECOND)
        return answer

    def prepare(
        self, method: str, path: str, query: Mapping[str, str] | None = None, body: object = None, *,
        accept: str = JSON, content_type: str = JSON, quiet: bool = False,
    ) -> ApiRequest:
        """A request of this user, for `request` or `stream`."""
        headers = self._headers if body is None else self._body_headers
        if accept != JSON or (content_type != JSON and body is not None):
            headers = {**headers, "accept": accept, **({"content-type": content_type} if body is not None else {})}
        return ApiRequest(
            method, path, query or {}, headers, body, self.user, self.groups, quiet, self.certificate, self.server_name
        )

    async def request(self, request: ApiRequest) -> ApiResponse:
        """Sends a request once, as it is; gives the answer, also if it is a failure."""
        kind = f"{request.method} {request.path}"
        kernel = self.process.kernel
        begin_ns = kernel.now_ns
        try:
            answer = await self._channel.call(kind, request, timeout_ns=self._timeout_ns, quiet=request.quiet)
        except RpcFailure as error:
            raise untrusted(error) from None
        assert isinstance(answer, ApiResponse)
        self.durations.observe(kernel.now_ns - begin_ns, self._address, request.method)
        self._note(request, answer)
        return answer

    async def stream(self, request: ApiRequest) -> tuple[ApiResponse, Stream]:
        """Begins a watch, a log that is followed, or a command: the first answer, and the stream of what comes after
        it, which the caller must close."""
        kind = f"{'WATCH' if 'watch' in request.query else request.method} {request.path}"
        stream = await self._channel.stream(kind, request, timeout_ns=self._timeout_ns, quiet=request.quiet)
        try:
            with self.process.timeout(self._timeout_ns):
                answer = await stream.next()
        except TimeoutExpired:
            stream.close()
            raise DeadlineExceeded(f"{kind}: no answer in time") from None
        except RpcFailure as error:
            stream.close()
            raise untrusted(error) from None
        except BaseException:
            stream.close()
            raise
        assert isinstance(answer, ApiResponse)
        self._note(request, answer)
        return answer, stream

    def _note(self, request: ApiRequest, answer: ApiResponse) -> None:
        key = (str(answer.code), request.method)
        self.answered[key] = self.answered.get(key, 0) + 1
        self._report_warnings(answer)

    def _report_warnings(self, answer: ApiResponse) -> None:
        """Warnings come in a header: ``299 - "text"``, several with commas between them."""
        if self._on_warning is None or "Warning" not in answer.headers:
            return
        for part in str(answer.headers["Warning"]).split('299 - "')[1:]:
            text = part.rstrip(", ").removesuffix('"').replace('\\"', '"').replace("\\\\", "\\")
            if text not in self._warnings:
                self._warnings.add(text)
                self._on_warning(text)


class ApiWatch:
    """A running watch."""

    def __init__(self, stream: Stream) -> None:
        self._stream = stream

    async def next(self) -> tuple[str, Document]:
        """The next change as (type, object), under its cause: ADDED, MODIFIED, DELETED or BOOKMARK. Raises StatusError
        for an ERROR event (mostly 410), RpcError when the watch has ended or broken."""
        item = await self._stream.next()
        if item["type"] == "ERROR":
            raise StatusError(item["object"])
        return item["type"], item["object"]

    def close(self) -> None:
        self._stream.close()


def failure(answer: ApiResponse) -> StatusError:
    """The error for a failed answer."""
    if isinstance(answer.body, dict) and answer.body.get("kind") == "Status":
        return StatusError(answer.body)
    return StatusError({
        "kind": "Status", "apiVersion": "v1", "status": "Failure", "reason": "Unknown", "code": answer.code,
        "message": str(answer.body),
    })


def _query(**parameters: str) -> dict[str, str]:
    return {name: value for name, value in parameters.items() if value}
