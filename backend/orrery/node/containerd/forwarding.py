"""containerd's side of ``kubectl port-forward``: connections to the ports of a Pod, from inside it."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from typing import Any

from orrery.kernel import Call
from orrery.machinery.encoding.byte_text import bytes_of, text_of
from orrery.machinery.encoding.streams import CLOSE, ERROR, STARTED, STDIN
from orrery.node.containerd.machine import Machine, Running
from orrery.node.traffic.errands import run_errand
from orrery.node.traffic.http_text import ReceivedRequest, RequestReader, response_text
from orrery.node.traffic.pages import page, passed_on
from orrery.userland.container_image import Wire
from orrery.userland.http import NOT_HTTP, HttpPage, Request

LOCALHOST = "127.0.0.1"
_ONLY = "port-forward into the simulation carries plain HTTP and the protocols of some databases; use kubectl exec"
_TLS_HANDSHAKE = "\x16"  # the first byte that a client sends

Write = Callable[[str], object]
Connection = Callable[[str], Awaitable[bool]]
"""Takes what a client sends; returns whether the connection stays open. Raises NotSimulated."""
Connect = Callable[[int, int, Write], Connection | None]
"""Opens the connection with a number to a port; None if nothing listens there. Raises NotSimulated."""


class NotSimulated(Exception):
    """Client or server speaks a protocol that the simulation does not have."""


class HttpConnection:
    """``answer`` returns None if the server closes the connection instead."""

    def __init__(
        self, answer: Callable[[ReceivedRequest], Awaitable[HttpPage | None]], write: Write, wall_ns: Callable[[], int]
    ) -> None:
        self._answer = answer
        self._write = write
        self._wall_ns = wall_ns
        self._reader = RequestReader()
        self._is_new = True

    async def take(self, text: str) -> bool:
        """Answers the requests that are complete; returns whether the connection stays open. Raises NotSimulated."""
        if self._is_new and text and not text[0].isalpha():
            raise NotSimulated("the client speaks TLS" if text[0] == _TLS_HANDSHAKE else "the client sent no HTTP")
        self._is_new = False
        try:
            requests = self._reader.feed(text)
        except ValueError:
            raise NotSimulated("the client sent no HTTP") from None
        for request in requests:
            answer = await self._answer(request)
            if answer is None or answer.code == NOT_HTTP:
                return False
            self._write(response_text(request, answer, self._wall_ns()))
            if not request.keeps_open:
                return False
        return True


def to_containers(machine: Machine, pod_uid: str) -> Connect:
    """Connects to the containers of a Pod."""

    def listening(port: int) -> Running | None:
        return next((one for one in machine.answering(pod_uid) if one.launch.container and one.accepts(port)), None)

    def connect(number: int, port: int, write: Write) -> Connection | None:
        server = listening(port)
        if server is None:
            return None
        connection = _connection(machine, server, number, port, write)

        async def take(text: str) -> bool:
            return listening(port) is server and await server.until_resumed() and await connection(text)

        return take

    return connect


def _connection(machine: Machine, server: Running, number: int, port: int, write: Write) -> Connection:
    """A connection in the protocol of the container's program. Raises NotSimulated."""
    imitation = server.image.imitation
    if imitation.wire is not None:
        return _over_wire(server, imitation.wire, write)
    if imitation.speaks_first or port in imitation.hangs_up:
        raise NotSimulated(f"{server.image.short_name} uses its own protocol")

    async def answer(request: ReceivedRequest) -> HttpPage | None:
        source = f"{LOCALHOST}:{40000 + number % 25000}"
        asked = Request(
            source=source, method=request.method, path=request.path, host=request.host, body=request.body,
            agent=request.agent, headers=request.headers,
        )
        return await answer_of(machine, server, port, asked)

    return HttpConnection(answer, write, server.host.wall_ns).take


async def answer_of(machine: Machine, server: Running, port: int, request: Request) -> HttpPage | None:
    """What a container answers to a client on its machine; None: it closes the connection."""
    if not await server.until_resumed():
        return None
    if port in server.handlers:
        return next(iter(await server.answer(port, request)), None)
    first = page(server, port, request)
    if first is None or not first.asks:
        return first
    return passed_on(server, request, first, await run_errand(machine, server, first.asks))


def _over_wire(server: Running, wire: Wire, write: Write) -> Connection:
    receive = wire(server, lambda data: write(text_of(data)))

    async def take(text: str) -> bool:
        return receive(bytes_of(text))

    return take


class PortForwarder:
    """The connections of one client to one Pod."""

    def __init__(self, call: Call, connect: Connect, sandbox_id: str, pod_uid: str) -> None:
        self._call = call
        self._connect = connect
        self._sandbox_id = sandbox_id
        self._pod_uid = pod_uid
        self._connections: dict[int, tuple[int, Connection]] = {}  # with their ports

    async def run(self) -> None:
        """Serves the client until it leaves."""
        self._call.push("portforward", STARTED, quiet=True)
        while True:
            item: Any = await self._call.receive()
            number = int(item["connection"])
            if "port" in item:
                self._open(number, int(item["port"]))
            elif item["channel"] == CLOSE and item.get("half") and number in self._connections:
                self._close(number)  # everything that came before is answered
            elif item["channel"] == CLOSE:
                self._connections.pop(number, None)
            elif number in self._connections:
                await self._pass_on(number, item["data"])

    def _open(self, number: int, port: int) -> None:
        try:
            connection = self._connect(number, port, lambda text: self._send(number, STDIN, text))
        except NotSimulated as problem:
            self._fail(number, port, f"{problem}: {_ONLY}")
            return
        if connection is not None:
            self._connections[number] = port, connection
            return
        self._fail(number, port, (
            f'failed to execute portforward in network namespace "/var/run/netns/cni-{self._pod_uid}": failed to '
            f'connect to localhost:{port} inside namespace "{self._sandbox_id}", IPv4: dial tcp4 {LOCALHOST}:{port}: '
            f"connect: connection refused IPv6 dial tcp6 [::1]:{port}: connect: connection refused"
        ))

    async def _pass_on(self, number: int, text: str) -> None:
        port, take = self._connections[number]
        try:
            if not await take(text):
                self._close(number)
        except NotSimulated as problem:
            self._fail(number, port, f"{problem}: {_ONLY}")

    def _fail(self, number: int, port: int, why: str) -> None:
        self._send(number, ERROR, f"error forwarding port {port} to pod {self._sandbox_id}, uid : {why}")
        self._close(number)

    def _send(self, number: int, channel: int, data: str) -> None:
        self._call.push("portforward", {"connection": number, "channel": channel, "data": data})

    def _close(self, number: int) -> None:
        self._connections.pop(number, None)
        self._send(number, CLOSE, "")
