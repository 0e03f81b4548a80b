"""What people and real clients do to a run. Each action is an input of the kernel's inbox: recorded, and replayed.

Each has a method that people's requests call, which puts the action into the inbox, and a handler that carries it out
there. Requests to the API server are sent by the process "kubectl" on the client host.
"""

import base64
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from typing import Any

from orrery.client import ApiClient
from orrery.images.apps.defined import DefinedImages
from orrery.kernel import SECOND, Address, Kernel, Process, RpcError, RpcFailure, Task, localized
from orrery.kernel.faults import BadArgument, find_fault
from orrery.machinery.objects import dig
from orrery.machinery.resources import DEPLOYMENTS, Resource, by_kind, by_name
from orrery.machinery.wire import ApiRequest, ApiResponse, StatusError, is_watch_path, status_failure
from orrery.records.actions import ApplyResult
from orrery.run.actions.apply import apply_document, define_image, failed
from orrery.run.actions.chaos import Chaos
from orrery.run.words.names import unknown_resource
from orrery.terminal.kubectl.kinds import KnownKinds, named

ADMIN = "kubernetes-admin"
ADMIN_GROUPS = ("kubeadm:cluster-admins", "system:authenticated")
WRITES = ("POST", "PUT", "PATCH", "DELETE")
REQUEST_TIMEOUT_NS = 61_000_000_000  # longer than the API server's own deadline, so that its answer arrives
MAX_AHEAD_S = 200 * 365 * 86_400  # so that every time is still a date


@dataclass(frozen=True, slots=True)
class ResponseHandler:
    """Gets the response to a real client's request. A replay has none."""

    on_response: Callable[[ApiResponse], object]
    on_item: Callable[[Mapping[str, Any]], object]
    on_end: Callable[[], object]


class UserActions:
    """The actions of one run. Those that return a number return the flow that they started."""

    def __init__(
        self, kernel: Kernel, client: Process, server: Address, chaos: Chaos, images: DefinedImages | None = None
    ) -> None:
        self._images = images or DefinedImages()
        self._kernel = kernel
        self._chaos = chaos
        self._client = client
        self._server = server
        self._handlers: dict[int, ResponseHandler] = {}
        self._requests: dict[int, Task] = {}
        self._gateway: ApiClient | None = None
        self._incarnation = 0
        self._request_count = 0
        self._on_results: dict[int, Callable[[list[ApplyResult]], object]] = {}
        for kind, handler in {
            "fault": self._fault, "apply": self._apply, "scale": self._scale, "delete": self._delete,
            "request": self._request, "hang-up": self._cancel_request, "chaos": self._set_chaos,
            "outside-clock": self._set_outside_clock,
        }.items():
            kernel.inbox.handle(kind, handler)

    # -- requests of people

    def fault(self, name: str, **arguments: Any) -> int:
        """Breaks or repairs something. The arguments may have the names of the HTTP API. Raises ValueError with a
        sentence for people."""
        arguments = find_fault(name).read(arguments)
        # Only new actions are refused: a stored run may contain such a partition, and must still be replayed.
        if name == "partition" and sum(1 for group in arguments["groups"] if group) < 2:
            raise BadArgument(localized(
                "a partition needs at least two groups of hosts, because it cuts the links between groups",
            ), "groups")
        host = self._kernel.hosts.get(str(arguments.get("host") or arguments.get("component")).partition("/")[0])
        if host is not None and host.deleted:
            raise ValueError(localized("the machine {host} was deleted", host=host.name))
        return int(self._kernel.inbox.take("fault", {"name": name, "arguments": arguments}))

    def chaos(self, *, on: bool, seed: int, wild: bool) -> int:
        """Starts chaos, or stops it and repairs what it broke."""
        return int(self._kernel.inbox.take("chaos", {"on": on, "seed": seed, "wild": wild}))

    def apply(self, documents: list[dict[str, Any]], before: dict[str, Any] | None = None) -> int:
        """Applies objects as `kubectl apply` does. `before`: the one object as it was before somebody edited it."""
        return int(self._kernel.inbox.take("apply", {"documents": documents, **({"before": before} if before else {})}))

    def on_results(self, flow: int, callback: Callable[[list[ApplyResult]], object]) -> None:
        """Calls back once with the results of an `apply`, `scale` or `delete`."""
        self._on_results[flow] = callback

    def scale(self, namespace: str, name: str, replicas: int) -> int:
        payload = {"namespace": namespace, "name": name, "replicas": replicas}
        return int(self._kernel.inbox.take("scale", payload))

    def delete(self, resource: str, namespace: str, name: str) -> int:
        payload = {"resource": resource, "namespace": namespace, "name": name}
        return int(self._kernel.inbox.take("delete", payload))

    def request(
        self, method: str, path: str, query: Mapping[str, str], headers: Mapping[str, str], body: bytes,
        handler: ResponseHandler, *, identity: tuple[str, tuple[str, ...]] = (ADMIN, ADMIN_GROUPS),
        certificate: str = "",
    ) -> int:
        """Sends a real client's request and returns its number, to cancel it. `identity` is the user and the groups of
        its certificate; or `certificate` is the certificate itself, as PEM, which the API server checks."""
        self._request_count += 1
        number = self._request_count
        self._handlers[number] = handler
        payload = {
            "number": number, "method": method, "path": path, "query": dict(query), "headers": dict(headers),
            "body": base64.b64encode(body).decode(), "user": identity[0], "groups": list(identity[1]),
            **({"certificate": certificate} if certificate else {}),
        }
        self._kernel.inbox.take("request", payload)
        return number

    def cancel_request(self, number: int) -> None:
        """The real client has closed its connection."""
        if self._handlers.pop(number, None) is not None:
            self._kernel.inbox.take("hang-up", {"number": number})

    def tell_time(self, ahead_s: int) -> None:
        """Says how far the clock of people and real clients is ahead of the run's; negative if it is behind."""
        self._kernel.inbox.take("outside-clock", {"ahead_s": ahead_s})

    def forget_clients(self) -> None:
        """Nobody outside waits for responses any more; in the simulation the requests go on."""
        self._handlers.clear()
        self._on_results.clear()

    # -- handlers of the inbox

    def _fault(self, payload: Mapping[str, Any]) -> int:
        return self._kernel.faults.apply(payload["name"], **payload["arguments"])

    def _set_outside_clock(self, payload: Mapping[str, Any]) -> None:
        self._kernel.outside_ahead_ns = max(-MAX_AHEAD_S, min(int(payload["ahead_s"]), MAX_AHEAD_S)) * SECOND

    def _set_chaos(self, payload: Mapping[str, Any]) -> int:
        title = f"chaos {payload['seed']}" if payload["on"] else "heal chaos"
        flow = self._kernel.trace.start_flow(kind="fault", title=title, subject="chaos", source="outside")
        if payload["on"]:
            self._chaos.start(payload["seed"], wild=payload["wild"])
        else:
            self._chaos.stop()
        return flow

    def _apply(self, payload: Mapping[str, Any]) -> int:
        documents, before = payload["documents"], payload.get("before")
        names = [_title_of(document) for document in documents]
        title = localized("apply {object}", object=names[0])
        if len(names) > 1:
            title = localized("apply {object} and {more} more", object=names[0], more=len(names) - 1)
        flow = self._start_flow(title, names[0])

        async def work() -> None:
            client = self._kubectl("kubectl-apply")
            self._report(flow, [
                define_image(self._images, each) or await apply_document(client, self._server, each, before)
                for each in documents
            ])

        self._client.spawn(work(), name=title)
        return flow

    def _scale(self, payload: Mapping[str, Any]) -> int:
        name = f"deployments/{payload['name']}"
        replicas = payload["replicas"]
        flow = self._start_flow(
            localized("scale {object} to {replicas}", object=name, replicas=replicas),
            name,
        )
        patch = {"spec": {"replicas": replicas}}

        async def work() -> ApplyResult:
            await self._kubectl("kubectl-scale").patch(
                DEPLOYMENTS, payload["name"], patch, payload["namespace"], type="merge", subresource="scale"
            )
            return ApplyResult(object=f"deployment.apps/{payload['name']}", verb="configured")

        self._client.spawn(self._run(flow, name, work), name="scale")
        return flow

    def _delete(self, payload: Mapping[str, Any]) -> int:
        wanted = str(payload["resource"])
        if by_name(wanted) is None and "." not in wanted:  # custom kinds have their group in the name
            raise ValueError(unknown_resource(wanted))
        name = f"{wanted.partition('.')[0]}/{payload['name']}"
        flow = self._start_flow(localized("delete {object}", object=name), name)

        async def work() -> ApplyResult:
            client = self._kubectl("kubectl-delete")
            known = KnownKinds(client)
            await known.learn_names([wanted])
            resource = named(wanted, known.served)
            if resource is None:
                raise StatusError.of(404, "NotFound", f'the server doesn\'t have a resource type "{wanted}"')
            await client.delete(
                resource, payload["name"], payload["namespace"], propagation="Background"
            )
            return ApplyResult(object=name, verb="deleted")

        self._client.spawn(self._run(flow, name, work), name="delete")
        return flow

    async def _run(self, flow: int, name: str, work: Callable[[], Awaitable[ApplyResult]]) -> None:
        try:
            result = await work()
        except (StatusError, RpcError) as error:
            result = failed(name, error, self._server)
        self._report(flow, [result])

    def _report(self, flow: int, results: list[ApplyResult]) -> None:
        callback = self._on_results.pop(flow, None)
        if callback is not None:
            callback(results)

    def _request(self, payload: Mapping[str, Any]) -> None:
        number = payload["number"]
        self._request_count = max(self._request_count, number)
        method, path = payload["method"], payload["path"]
        writes = method in WRITES and not _is_review(path) and "dryRun" not in payload["query"]
        self._client.start_flow(
            kind="request" if writes else "other", title=f"{_VERBS.get(method, method)} {_short(path)}",
            subject=_short(path),
        )
        request = ApiRequest(
            method, path, payload["query"], payload["headers"], base64.b64decode(payload["body"]),
            payload["user"], tuple(payload["groups"]), certificate=payload.get("certificate", ""),
        )
        followed = "follow" if path.endswith("/log") else "watch"
        watching = payload["query"].get(followed) in ("1", "true", "True") or is_watch_path(path)
        work = self._watch(number, request) if watching else self._send(number, request)
        self._requests[number] = self._client.spawn(work, name=f"{method} {path}")

    def _cancel_request(self, payload: Mapping[str, Any]) -> None:
        task = self._requests.pop(payload["number"], None)
        if task is not None:
            task.cancel()

    async def _send(self, number: int, request: ApiRequest) -> None:
        try:
            response = await self._gateway_client().request(request)
        except RpcError as error:
            response = _unavailable(error)
        self._respond(number, response)
        self._end(number)

    async def _watch(self, number: int, request: ApiRequest) -> None:
        stream = None
        try:
            response, stream = await self._gateway_client().stream(request)
            self._respond(number, response)
            while True:
                item = await stream.next()
                handler = self._handlers.get(number)
                if handler is not None:
                    handler.on_item(item)
        except RpcFailure as error:
            self._respond(number, _unavailable(error))
        except RpcError:
            pass  # the server ended it or the connection was lost: the client opens a new watch
        finally:
            if stream is not None:
                stream.close()
            self._end(number)

    def _respond(self, number: int, response: ApiResponse) -> None:
        handler = self._handlers.get(number)
        if handler is not None:
            handler.on_response(response)

    def _end(self, number: int) -> None:
        self._requests.pop(number, None)
        handler = self._handlers.pop(number, None)
        if handler is not None:
            handler.on_end()

    # -- the process "kubectl"

    def _start_flow(self, title: str, subject: str) -> int:
        return self._client.start_flow(kind="request", title=title, subject=subject)

    def _kubectl(self, agent: str) -> ApiClient:
        return ApiClient(self._client, self._server, user=ADMIN, groups=ADMIN_GROUPS, user_agent=agent)

    def _gateway_client(self) -> ApiClient:
        """The connection for requests of real clients; a new one after the client process was restarted."""
        if self._gateway is None or self._incarnation != self._client.incarnation:
            self._incarnation = self._client.incarnation
            self._gateway = ApiClient(self._client, self._server, user=ADMIN, timeout_ns=REQUEST_TIMEOUT_NS)
        return self._gateway


_VERBS = {"POST": "create", "PUT": "replace", "PATCH": "patch", "DELETE": "delete", "GET": "get"}


def _is_review(path: str) -> bool:
    return path.startswith(("/apis/authorization.k8s.io/", "/apis/authentication.k8s.io/"))


def _short(path: str) -> str:
    """A request path without its group and version."""
    parts = [part for part in path.split("/") if part]
    parts = parts[2:] if parts[:1] == ["api"] else parts[3:] if parts[:1] == ["apis"] else parts
    if parts[:1] == ["namespaces"] and len(parts) > 2:
        parts = parts[2:]
    return "/".join(parts) or path


def _title_of(document: Mapping[str, Any]) -> str:
    resource: Resource | None = by_kind(str(document.get("apiVersion")), str(document.get("kind")))
    kind = resource.plural if resource is not None else str(document.get("kind")).lower()
    return f"{kind}/{dig(document, 'metadata', 'name', default='')}"


def _unavailable(error: RpcError) -> ApiResponse:
    message = f"no API server is ready to answer: {error}"
    return ApiResponse(503, status_failure(503, "ServiceUnavailable", message))
