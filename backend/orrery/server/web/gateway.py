"""The Kubernetes gateway: passes requests of real clients over https on to the run that they use, and its answers back
(`orrery.runner.clients.kubernetes_requests`). Websockets carry `kubectl exec` and similar commands (`streams`).
"""

import asyncio
import hmac
import re
from collections import Counter
from collections.abc import Awaitable, Callable, Iterator, MutableMapping, Sequence
from contextlib import contextmanager
from typing import Any

from orrery.apiserver.verbs.reviews import OWN_TOKEN
from orrery.machinery.wire import ApiResponse
from orrery.runner.clients.kubernetes_requests import encoded, failure
from orrery.runner.refusals import Refusal
from orrery.server.branches.branch import Branch
from orrery.server.branches.connection import RunCall, RunCallFailed, RunLost
from orrery.server.branches.run_manager import NotReady
from orrery.server.web.access.log import note
from orrery.server.web.client_certificates import CERTIFICATE
from orrery.server.web.headers import packed, unpacked
from orrery.server.web.kubeconfig import BRANCHES, person_name, token_for
from orrery.server.web.pki import name_in
from orrery.server.web.streams.server import StreamServer

MAX_BODY = 3 << 20  # kube-apiserver's own limit
MAX_CLIENTS = 16_384  # open requests; a program with informers keeps ten or more open
CLIENTS_OF_ONE = 256  # those of one person in one branch
TWO_WAY = re.compile(r"/pods/[^/]+/(exec|attach|portforward)$")
CLUSTER_TOKEN = re.compile(rb"(?i:bearer) +([\w-]+\.[\w-]+\.[\w-]+|[a-z0-9]{6}\.[a-z0-9]{16})")  # JWT, bootstrap token
RETRY = [(b"retry-after", b"2")]  # kubectl and client libraries wait for so many seconds, and try again ten times

RESTARTING = failure(503, "ServiceUnavailable", "the cluster is restarting; try again later")

Scope = MutableMapping[str, Any]
Receive = Callable[[], Awaitable[MutableMapping[str, Any]]]
Send = Callable[[MutableMapping[str, Any]], Awaitable[None]]


class Gateway:
    """The ASGI application behind the Kubernetes port. `branch` finds a branch by its id; "" is the one that real
    clients use now. `owner_of` gives the id of a branch's owner, `shown` a person for the log, by their id.
    The simulated API server checks tokens and certificates of its own cluster, and what anonymous clients may do.
    `trusts_clusters`: that is enough.
    Otherwise, in a class, they count only together with the token or certificate of a kubeconfig, because everybody can
    see what happens in a cluster, and the seed from which its keys follow. `ca_pem`: our authority."""

    def __init__(
        self, branch: Callable[[str], Branch], token: str, owner_of: Callable[[str], str] = lambda branch: "",
        shown: Callable[[str], str] = str, *, ca_pem: bytes = b"", trusts_clusters: bool = False,
    ) -> None:
        self.check: Callable[[Branch], object] = lambda branch: None  # raises Refusal if clients may not use it now
        self._branch = branch
        self._owner_of = owner_of
        self._shown = shown
        self._token = token
        self._ca_pem = ca_pem
        self._trusts_clusters = trusts_clusters
        self._clients: Counter[tuple[str, str]] = Counter()  # open requests, by person and branch
        self._closing = asyncio.Event()

    def close(self) -> None:
        """The server stops: ends watches, and answers requests that wait."""
        self._closing.set()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "lifespan":
            await _lifespan(receive, send)
        elif scope["type"] == "websocket":
            await self._serve_stream(scope, receive, send)
        else:
            await self._serve(scope, receive, send)

    async def _serve(self, scope: Scope, receive: Receive, send: Send) -> None:
        branch, scope = _branch_in(scope)
        person = self._person(scope, branch)
        refusal = self._refusal(scope, branch, person)
        if refusal is not None:
            await _answer(send, refusal)
            return
        body = await _read(receive)
        if body is None:
            message = f"the request body is larger than the limit of {MAX_BODY} bytes"
            await _answer(send, failure(413, "RequestEntityTooLarge", message))
            return
        if scope["path"].endswith("/tokenreviews"):
            scope, body = self._without_our_tokens(scope, body, branch)
        with self._counted(person, branch):
            await self._forward(branch, person, scope, body, receive, send)

    async def _serve_stream(self, scope: Scope, receive: Receive, send: Send) -> None:
        branch, scope = _branch_in(scope)
        person = self._person(scope, branch)
        server = StreamServer(scope, receive, send)
        refusal = self._refusal(scope, branch, person)
        if refusal is None and not TWO_WAY.search(scope["path"]):
            refusal = failure(
                400, "BadRequest", "only a Pod's exec, attach and portforward subresources accept a websocket",
            )
        if refusal is not None:
            await server.refuse(*encoded(refusal))
            return
        note(person, f"{scope['path']}", f"in {branch}" if branch else "")
        with self._counted(person, branch):
            try:
                await server.serve(lambda: self._call("kubernetes-stream", branch, person, scope), self._closing)
            except (RunLost, NotReady) as error:
                await server.refuse(*encoded(_unavailable(error)))
            except LookupError as error:
                await server.refuse(*encoded(failure(404, "NotFound", str(error.args[0]))))
            except Refusal as error:
                await server.refuse(*encoded(failure(error.code, "Forbidden", str(error.message))))

    def _refusal(self, scope: Scope, branch: str, person: str) -> ApiResponse | None:
        """Why a request is not passed on to the run."""
        authorization = _authorization(scope)
        of_cluster = self._trusts_clusters and (
            CERTIFICATE in scope or not authorization or CLUSTER_TOKEN.fullmatch(authorization)
        )
        if not (self._is_known(authorization, branch) or self._is_owner(scope, branch) or of_cluster):
            return failure(401, "Unauthorized", "Unauthorized")
        if sum(self._clients.values()) >= MAX_CLIENTS or self._clients[person, branch] >= CLIENTS_OF_ONE:
            return failure(429, "TooManyRequests", "too many requests are open; try again later")
        return None

    def _person(self, scope: Scope, branch: str) -> str:
        """Who sends a request: the branch's owner; or all that is known is that they have a kubeconfig, and their
        address."""
        owner, client = self._owner_of(branch), scope.get("client")
        return self._shown(owner) if owner else f"kubeconfig {client[0] if client else 'unknown'}"

    @contextmanager
    def _counted(self, person: str, branch: str) -> Iterator[None]:
        """Counts an open request."""
        self._clients[person, branch] += 1
        try:
            yield
        finally:
            self._clients[person, branch] -= 1
            self._clients += Counter()  # forgets those without requests

    def _call(self, operation: str, branch: str, person: str, scope: Scope, **more: object) -> RunCall:
        """Passes a request on, without our own credentials. Raises RunLost, NotReady, LookupError, Refusal."""
        certificate = "" if self._is_owner(scope, branch) else scope.get(CERTIFICATE, "")
        headers = unpacked(
            (key, value) for key, value in scope["headers"]
            if key.lower() != b"authorization" or not self._is_known(value, branch)
        )
        used = self._branch(branch)
        self.check(used)
        used.usage.note_use()
        return used.connection.call(operation, {
            "method": scope.get("method", "GET"), "path": scope["path"],
            "query": scope["query_string"].decode("latin-1"),
            "headers": headers, "certificate": certificate,
            "anonymous": not (CERTIFICATE in scope or _authorization(scope)), **more,
        }, person)

    def _is_owner(self, scope: Scope, branch: str) -> bool:
        """Whether the client has shown the certificate in the kubeconfig of this branch."""
        shown = scope.get(CERTIFICATE, "")
        return bool(shown) and name_in(shown, self._ca_pem) == person_name(branch, self._owner_of(branch))

    def _is_known(self, authorization: bytes, branch: str) -> bool:
        kind, _, token = authorization.partition(b" ")
        valid = self._tokens(branch)
        return kind.lower() == b"bearer" and any(hmac.compare_digest(token.strip(), each) for each in valid)

    def _tokens(self, branch: str) -> tuple[bytes, ...]:
        return self._token.encode(), token_for(branch, self._token, self._owner_of(branch)).encode()

    def _without_our_tokens(self, scope: Scope, body: bytes, branch: str) -> tuple[Scope, bytes]:
        """Clients such as kr8s ask who they are with a TokenReview of their token, which the run must not record."""
        authorization = _authorization(scope)
        if self._is_known(authorization, branch) and authorization.partition(b" ")[2].strip() in body:
            scope = {**scope, "headers": [*scope["headers"], (OWN_TOKEN.encode(), b"true")]}
        for token in self._tokens(branch):
            body = body.replace(token, b"x" * len(token))  # protobuf has the length in front of it
        return scope, body

    async def _forward(
        self, branch: str, person: str, scope: Scope, body: bytes, receive: Receive, send: Send
    ) -> None:
        if scope["method"] not in ("GET", "HEAD"):
            note(person, f"{scope['method']} {scope['path']}", f"in {branch}" if branch else "")
        try:
            call = self._call("kubernetes", branch, person, scope, body=body)
        except (RunLost, NotReady) as error:
            await _answer(send, _unavailable(error), RETRY)
            return
        except LookupError as error:
            await _answer(send, failure(404, "NotFound", str(error.args[0])))
            return
        except Refusal as error:
            await _answer(send, failure(error.code, "Forbidden", str(error.message)))
            return
        waiting = [asyncio.ensure_future(work) for work in (_gone(receive), self._closing.wait())]
        relaying = asyncio.ensure_future(_relay(call, send))
        try:
            await asyncio.wait((relaying, *waiting), return_when=asyncio.FIRST_COMPLETED)
            if waiting[1].done():
                call.give_up(None)  # so that the client gets a proper end
            if not waiting[0].done():
                await relaying
        finally:
            call.cancel()
            for task in (relaying, *waiting):
                task.cancel()


def _authorization(scope: Scope) -> bytes:
    return next((value for key, value in scope["headers"] if key.lower() == b"authorization"), b"")


def _unavailable(error: RunLost | NotReady) -> ApiResponse:
    """Says how far the replay is, or why the run has stopped."""
    return failure(503, "ServiceUnavailable", str(error.args[0])) if isinstance(error, NotReady) else RESTARTING


def _branch_in(scope: Scope) -> tuple[str, Scope]:
    """The branch in the path of a request, and the request without it."""
    if not scope["path"].startswith(BRANCHES):
        return "", scope
    branch, slash, path = scope["path"].removeprefix(BRANCHES).partition("/")
    return branch, {**scope, "path": slash + path}


async def _relay(call: RunCall, send: Send) -> None:
    """Sends the head of the response, and each piece of its body."""
    has_begun = False
    try:
        async for item in call.items():
            if has_begun:
                await send({"type": "http.response.body", "body": item, "more_body": True})
                continue
            has_begun = True
            status, headers = item
            await send({"type": "http.response.start", "status": status, "headers": packed(headers)})
    except (RunCallFailed, RunLost):
        pass
    if has_begun:
        await send({"type": "http.response.body", "body": b"", "more_body": False})
    else:
        await _answer(send, failure(503, "ServiceUnavailable", "the cluster ended the request without a response"))


async def _gone(receive: Receive) -> None:
    while (await receive())["type"] != "http.disconnect":
        pass


async def _read(receive: Receive) -> bytes | None:
    parts, size = [], 0
    while True:
        message = await receive()
        if message["type"] == "http.disconnect":
            return b""
        part = message.get("body", b"")
        size += len(part)
        if size > MAX_BODY:
            return None
        parts.append(part)
        if not message.get("more_body", False):
            return b"".join(parts)


async def _answer(send: Send, response: ApiResponse, more_headers: Sequence[tuple[bytes, bytes]] = ()) -> None:
    status, headers, body = encoded(response)
    await send({"type": "http.response.start", "status": status, "headers": [*packed(headers), *more_headers]})
    await send({"type": "http.response.body", "body": body})


async def _lifespan(receive: Receive, send: Send) -> None:
    while True:
        message = await receive()
        await send({"type": f"{message['type']}.complete"})
        if message["type"] == "lifespan.shutdown":
            return
