"""Streams of real clients: ``kubectl exec``, ``attach`` and ``port-forward``.

Opening one, each message from the client, and its end are inputs of the run. The messages are those of
`orrery.machinery.encoding.streams`.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from orrery.client import ApiClient
from orrery.kernel import Address, Kernel, Process, RpcError, Stream, Task
from orrery.machinery.wire import ApiRequest, ApiResponse, status_failure

Item = dict[str, Any]


@dataclass(frozen=True, slots=True)
class StreamListener:
    """Gets the answer to a real client's request, and what the server sends afterwards. A replay has none."""

    on_response: Callable[[ApiResponse], object]
    on_item: Callable[[Item], object]
    on_end: Callable[[], object]


class ClientStreams:
    """The open streams of one run."""

    def __init__(self, kernel: Kernel, client: Process, server: Address) -> None:
        self._kernel = kernel
        self._client = client
        self._server = server
        self._count = 0
        self._listeners: dict[int, StreamListener] = {}
        self._tasks: dict[int, Task] = {}
        self._streams: dict[int, Stream] = {}
        for kind, handler in {
            "stream": self._open, "stream-item": self._send, "stream-end": self._close,
        }.items():
            kernel.inbox.handle(kind, handler)

    # -- requests of real clients

    def open(
        self, method: str, path: str, query: Mapping[str, str], command: list[str], headers: Mapping[str, str],
        identity: tuple[str, tuple[str, ...]], listener: StreamListener,
        certificate: str = "",
    ) -> int:
        """Opens a stream and returns its number. `command` is that of ``exec``, `certificate` the client's, as PEM."""
        self._count += 1
        self._listeners[self._count] = listener
        self._kernel.inbox.take("stream", {
            "number": self._count, "method": method, "path": path, "query": dict(query), "command": command,
            "headers": dict(headers), "user": identity[0], "groups": list(identity[1]),
            **({"certificate": certificate} if certificate else {}),
        })
        return self._count

    def send(self, number: int, item: Item) -> None:
        """A message from the client."""
        if number in self._listeners:
            self._kernel.inbox.take("stream-item", {"number": number, "item": item})

    def close(self, number: int) -> None:
        """The client has disconnected."""
        if self._listeners.pop(number, None) is not None:
            self._kernel.inbox.take("stream-end", {"number": number})

    def forget_clients(self) -> None:
        """Nobody outside waits any more; in the simulation the streams go on."""
        self._listeners.clear()

    # -- handlers of the inbox

    def _open(self, payload: Mapping[str, Any]) -> None:
        number, path = payload["number"], payload["path"]
        self._count = max(self._count, number)
        name, _, kind = path.rpartition("/")
        subject = f"pods/{name.rpartition('/')[2]}"
        self._client.start_flow(kind="other", title=f"{kind} {subject}", subject=subject)
        body = {"command": list(payload["command"])} if payload["command"] else None
        request = ApiRequest(
            payload["method"], path, payload["query"], payload["headers"], body, payload["user"],
            tuple(payload["groups"]), certificate=payload.get("certificate", ""),
        )
        self._tasks[number] = self._client.spawn(self._serve(number, request), name=f"{kind} {subject}")

    def _send(self, payload: Mapping[str, Any]) -> None:
        stream = self._streams.get(payload["number"])
        if stream is not None:
            stream.send("input", payload["item"], quiet=True)

    def _close(self, payload: Mapping[str, Any]) -> None:
        task = self._tasks.pop(payload["number"], None)
        if task is not None:
            task.cancel()

    async def _serve(self, number: int, request: ApiRequest) -> None:
        api = ApiClient(self._client, self._server, user=request.user, groups=request.groups)
        stream = None
        try:
            response, stream = await api.stream(request)
            if response.ok:
                self._streams[number] = stream
            self._tell(number, lambda listener: listener.on_response(response))
            while response.ok:
                item = await stream.next()
                self._tell(number, lambda listener, item=item: listener.on_item(item))  # type: ignore[misc]
        except RpcError as error:
            if stream is None:
                failed = ApiResponse(503, status_failure(503, "ServiceUnavailable", f"no API server is ready: {error}"))
                self._tell(number, lambda listener: listener.on_response(failed))
        finally:
            self._streams.pop(number, None)
            self._tasks.pop(number, None)
            if stream is not None:
                stream.close()
            api.close()
            listener = self._listeners.pop(number, None)
            if listener is not None:
                listener.on_end()

    def _tell(self, number: int, tell: Callable[[StreamListener], object]) -> None:
        listener = self._listeners.get(number)
        if listener is not None:
            tell(listener)
