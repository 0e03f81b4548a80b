"""proxy-server: gives each connection of the API server to one of the agents that are connected, at random.

Flags with an effect: ``--uds-name``, ``--server-port``, ``--mode``, ``--agent-port``, ``--health-port``,
``--server-count``, and for the agents' tokens ``--agent-namespace``, ``--agent-service-account``,
``--authentication-audience`` and ``--kubeconfig``.
"""

from __future__ import annotations

from itertools import count
from typing import NamedTuple

from orrery.apiserver.extensions.egress import DIAL_NS, GRPC, HTTP_CONNECT, NO_TUNNEL, Dial, socket_port
from orrery.client import ApiClient
from orrery.images.addons.konnectivity.packets import (
    AGENT_PORT,
    CLOSE_REQ,
    CLOSE_RSP,
    DATA,
    DIAL_REQ,
    TunnelPacket,
    number,
    serve_health,
)
from orrery.kernel import Call, Fatal, Process, Queue, RpcError, RpcFailure, TimeoutExpired
from orrery.machinery.objects import dig
from orrery.machinery.resources import TOKENREVIEWS
from orrery.machinery.wire import StatusError
from orrery.userland.program import Launch

_MODES = {"grpc": GRPC, "http-connect": HTTP_CONNECT}
_NO_AGENT = "No agent available"


class _Agent(NamedTuple):
    """An agent's stream, and what it has sent for each of its connections."""

    call: Call
    connections: dict[int, Queue[TunnelPacket]]


class ProxyServer:
    """``run`` is the main coroutine of the program."""

    def __init__(self, process: Process, api: ApiClient, launch: Launch) -> None:
        self._process = process
        self._api = api
        self._launch = launch
        self._id = process.random.uuid()
        self._mode = launch.flag("mode") or "grpc"
        self._count = number(launch, "server-count", 1)
        self._agents: list[_Agent] = []
        self._numbers = count(1)

    async def run(self) -> None:
        """Raises Fatal."""
        process, launch, socket = self._process, self._launch, self._launch.flag("uds-name")
        if self._mode not in _MODES:
            raise Fatal(f"error: mode must be set to either 'grpc' or 'http-connect' not \"{self._mode}\"")
        front = socket_port(socket) if socket else number(launch, "server-port", 8090)
        try:
            process.serve(front, self._forward, protocol="api")
            process.serve(number(launch, "agent-port", AGENT_PORT), self._connect, protocol="api")
        except OSError as error:
            raise Fatal(f"error: failed to listen: {error}") from None
        serve_health(launch, number(launch, "health-port", 8092), lambda: bool(self._agents))
        process.log("Starting frontend server for client connections.")
        process.log("Starting agent server for tunnel connections.")
        await process.event().wait()

    # -- agents

    async def _connect(self, call: Call) -> None:
        """Serves an agent for as long as it is there."""
        if not isinstance(call.body, dict) or "agentID" not in call.body:
            raise RpcFailure("Unimplemented", "unknown service")
        named = f'agentID="{call.body["agentID"]}"'
        if problem := await self._refusal(call.body["token"]):
            self._process.log(f'"Client authentication failed" {named} err="{problem}"', "error")
            raise RpcFailure("Unknown", problem)
        call.push("Connect", {"serverID": self._id, "serverCount": self._count})
        await call.receive()  # an agent that knows this server already leaves instead
        agent = _Agent(call, {})
        self._agents.append(agent)
        self._process.log(f'"Agent connected" {named} serverID="{self._id}"')
        try:
            while True:
                packet = await call.receive()
                if isinstance(packet, TunnelPacket) and packet.connection in agent.connections:
                    agent.connections[packet.connection].put(packet)
        finally:
            self._agents.remove(agent)
            for connection, packets in agent.connections.items() if self._process.alive else ():
                packets.put(TunnelPacket(CLOSE_RSP, connection, failure=(NO_TUNNEL, "EOF")))

    async def _refusal(self, token: str) -> str:
        """Why an agent with this token may not connect; "" if it may."""
        flag = self._launch.flag
        namespace, account = flag("agent-namespace"), flag("agent-service-account")
        if not namespace:
            return ""
        spec = {"token": token, "audiences": [flag("authentication-audience") or ""]}
        try:
            review = await self._api.create(
                TOKENREVIEWS, {"apiVersion": TOKENREVIEWS.api_version, "kind": TOKENREVIEWS.kind, "spec": spec}
            )
        except (StatusError, RpcError) as error:
            return f"Failed to validate authentication token, err:Failed to authenticate request. err:{error}"
        user = dig(review, "status", "user", "username")
        if user == f"system:serviceaccount:{namespace}:{account}":
            return ""
        why = dig(review, "status", "error") or f"{user} is not the service account {namespace}/{account}"
        return f"Failed to validate authentication token, err:lookup failed: {why}"

    # -- the API server

    async def _forward(self, call: Call) -> object:
        dial = call.body
        if not isinstance(dial, Dial) or dial.protocol != _MODES[self._mode]:
            raise RpcFailure(NO_TUNNEL, "unexpected EOF")
        if not self._agents:
            self._process.log(f'"Failed to get a backend" err="{_NO_AGENT}"', "error")
            raise RpcFailure(NO_TUNNEL, _NO_AGENT if dial.protocol == GRPC else self._not_connected(dial))
        agent, connection = self._agents[self._process.random.below(len(self._agents))], next(self._numbers)
        packets = agent.connections[connection] = self._process.queue()
        agent.call.push(DIAL_REQ, TunnelPacket(DIAL_REQ, connection, dial))
        sending = self._process.spawn(_send_input(call, agent, connection), name="frontend") if dial.streaming else None
        last: TunnelPacket | None = None
        try:
            last = await self._receive(call, agent, packets)
        finally:
            del agent.connections[connection]
            if sending is not None:
                sending.kill()
            if last is None and self._process.alive and not agent.call.closed.is_set():
                agent.call.push(CLOSE_REQ, TunnelPacket(CLOSE_REQ, connection), quiet=True)
        if last.failure is not None:
            raise RpcFailure(*last.failure)
        return last.content

    async def _receive(self, call: Call, agent: _Agent, packets: Queue[TunnelPacket]) -> TunnelPacket:
        """Passes a stream on, and returns the last packet. An agent that does not answer is not asked again."""
        try:
            with self._process.timeout(DIAL_NS):
                packet = await packets.get()
        except TimeoutExpired:
            agent.call.fail(RpcFailure("DeadlineExceeded", "the agent is not responding"))
            raise RpcFailure(NO_TUNNEL, "dial timeout, backstop") from None
        while packet.type != CLOSE_RSP:
            if packet.type == DATA:
                call.push(DATA, packet.content, quiet=True)
            packet = await packets.get()
        return packet

    def _not_connected(self, dial: Dial) -> str:
        """What the API server makes of the answer to its HTTP CONNECT."""
        proxy = self._launch.flag("uds-name") or f"{self._process.host.ip}:{self._launch.flag('server-port')}"
        target = f"{dial.to.host}:{dial.to.port}"
        return f"proxy error from {proxy} while dialing {target}, code 500: 500 Internal Server Error"


async def _send_input(call: Call, agent: _Agent, connection: int) -> None:
    while True:
        agent.call.push(DATA, TunnelPacket(DATA, connection, await call.receive()), quiet=True)
