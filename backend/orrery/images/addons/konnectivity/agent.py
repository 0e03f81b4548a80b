"""proxy-agent: keeps a stream to each Konnectivity server, and opens the connections that they ask for.

It connects to ``--proxy-server-host`` and ``--proxy-server-port`` until it has met as many servers as they say there
are. Other flags with an effect: ``--service-account-token-path``, ``--health-server-port``.
"""

from __future__ import annotations

from typing import NamedTuple

from orrery.apiserver.extensions.egress import NO_TUNNEL, Dial
from orrery.apiserver.extensions.remote import HttpRequest, dial_error
from orrery.client.tls import Untrusted
from orrery.images.addons.konnectivity.packets import (
    AGENT_PORT,
    CLOSE_REQ,
    CLOSE_RSP,
    DATA,
    DIAL_REQ,
    DIAL_RSP,
    TunnelPacket,
    number,
    serve_health,
)
from orrery.kernel import (
    SECOND,
    Address,
    Channel,
    Process,
    Queue,
    RpcError,
    RpcFailure,
    Stream,
    StreamEnded,
    Task,
    Unreachable,
    sleep,
)
from orrery.node.traffic.connection import PodConnection
from orrery.node.traffic.names import address_of
from orrery.node.traffic.network import PodNetwork
from orrery.node.traffic.proxying import fetch_from_pod
from orrery.userland.program import Execution, Launch
from orrery.userland.resolver import Unresolved

_SYNC_NS, _SYNC_CAP_NS = 1 * SECOND, 10 * SECOND  # between two attempts to connect


class _Connection(NamedTuple):
    """The task that serves a connection, and what the API server has sent on it."""

    task: Task
    received: Queue[object]


class ProxyAgent:
    """``run`` is the main coroutine of the program."""

    def __init__(self, process: Process, launch: Launch, network: PodNetwork) -> None:
        self._process = process
        self._launch = launch
        self._network = network
        self._id = process.random.uuid()
        self._host = launch.flag("proxy-server-host") or "127.0.0.1"
        self._port = number(launch, "proxy-server-port", AGENT_PORT)
        self._servers: dict[str, None] = {}
        self._count = 1
        self._lost = process.event()

    async def run(self) -> None:
        """Raises Fatal."""
        serve_health(self._launch, number(self._launch, "health-server-port", 8093), lambda: bool(self._servers))
        pause_ns = _SYNC_NS
        while True:
            try:
                await self._connect()
                pause_ns = _SYNC_NS
            except RpcError as error:
                why = "no such host" if isinstance(error, Unresolved) else str(error)
                self._process.log(f'"cannot connect once" address="{self._host}:{self._port}" err="{why}"', "error")
                pause_ns = min(pause_ns * 3 // 2, _SYNC_CAP_NS)
            if len(self._servers) >= self._count:
                self._lost.clear()
                await self._lost.wait()
            await sleep(pause_ns)

    async def _connect(self) -> None:
        """Connects once. Behind a Service, that may be to a server that it knows already. Raises RpcError."""
        launch, process = self._launch, self._process
        execution = Execution(process, (), len, len, launch.ip, launch.pod, launch.image, launch.read)
        ip = await address_of(self._network, execution, self._host)
        way = PodConnection(self._network, process, launch.ip, ip, self._port)
        if way.aim() is None or not way.leaves():
            raise Unreachable(f"dial tcp {ip}:{self._port}: i/o timeout")
        way.answered_directly()
        channel = process.dial(Address(way.ip, way.port), protocol="api")
        token = (launch.read(launch.flag("service-account-token-path") or "/") or "").strip()
        try:
            stream = await channel.stream("Connect", {"agentID": self._id, "token": token})
            server = await stream.next()
            if not isinstance(server, dict) or "serverID" not in server:
                raise Unreachable("this is not a Konnectivity server")
        except RpcError:
            channel.close()
            raise
        self._count = server["serverCount"]
        if server["serverID"] in self._servers:
            channel.close()
            return
        stream.send("Connect", None, quiet=True)
        self._servers[server["serverID"]] = None
        process.log(f'"Start serving" serverID="{server["serverID"]}" agentID="{self._id}"')
        process.spawn(self._serve(server["serverID"], channel, stream), name="tunnel")

    async def _serve(self, server: str, channel: Channel, stream: Stream) -> None:
        connections: dict[int, _Connection] = {}

        async def answer(connection: int, dial: Dial, received: Queue[object]) -> None:
            last = TunnelPacket(CLOSE_RSP, connection)
            try:
                last = last._replace(content=await self._ask(dial, stream, connection, received))
            except RpcFailure as error:
                last = last._replace(failure=(error.code, error.message))
            except RpcError as error:
                code = Untrusted.__name__ if isinstance(error, Untrusted) else NO_TUNNEL
                last = last._replace(failure=(code, dial_error(dial.to, error)))
            del connections[connection]
            stream.send(CLOSE_RSP, last)

        try:
            while True:
                packet: TunnelPacket = await stream.next()
                if packet.type == DIAL_REQ:
                    stream.send(DIAL_RSP, TunnelPacket(DIAL_RSP, packet.connection), quiet=True)
                    received = self._process.queue()
                    task = self._process.spawn(answer(packet.connection, packet.content, received), name="connection")
                    connections[packet.connection] = _Connection(task, received)
                elif packet.connection in connections and packet.type == CLOSE_REQ:
                    connections.pop(packet.connection).task.cancel()
                elif packet.connection in connections:
                    connections[packet.connection].received.put(packet.content)
        except RpcError as error:
            self._process.log(f'"could not read stream" err="{error}" serverID="{server}"', "error")
        for connection in connections.values():
            connection.task.cancel()
        channel.close()
        del self._servers[server]
        self._lost.set()

    async def _ask(self, dial: Dial, tunnel: Stream, connection: int, received: Queue[object]) -> object:
        """The answer of a Pod or kubelet; None after a stream. Raises RpcError."""
        if isinstance(dial.content, HttpRequest):
            return await fetch_from_pod(self._network, self._process, dial.content, self._launch.ip)
        channel = self._process.dial(dial.to, protocol="api", certificate=dial.certificate)
        try:
            if not dial.streaming:
                return await channel.call(dial.kind, dial.content)
            stream = await channel.stream(dial.kind, dial.content)
            sending = self._process.spawn(_send_input(received, stream), name="input")
            try:
                while True:
                    tunnel.send(DATA, TunnelPacket(DATA, connection, await stream.next()), quiet=True)
            except StreamEnded:
                return None
            finally:
                sending.kill()
        finally:
            channel.close()


async def _send_input(received: Queue[object], stream: Stream) -> None:
    while True:
        stream.send(DATA, await received.get(), quiet=True)
