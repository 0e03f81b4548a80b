"""A server for each etcd member, which runs as long as the member listens on its client port.

The port of a member that is down, or still starting, refuses connections, as on a real machine. A member that hangs
keeps its port open and does not answer.
"""

import asyncio
import socket
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple

import grpc
import grpc.aio

from orrery.server.branches.branch import Branch
from orrery.server.web.etcd.grpc_bridge import MAX_FRAME, GrpcBridge
from orrery.server.web.etcd.http_endpoints import HttpEndpoints
from orrery.server.web.etcd.private_ports import PrivatePorts
from orrery.server.web.etcd.protocol_mux import ProtocolMux

CHECK_S = 0.1
GRACE_S = 0.2  # for the last answers of a member that stops
RETRY_S = 5.0  # after a port was in use
MAX_CALLS = 512  # at once at one member
MAX_STREAMS = 1024  # on one connection; above MAX_CALLS, so that that limit applies first
MAX_CONNECTIONS = 256

_OPTIONS = (
    ("grpc.max_receive_message_length", MAX_FRAME),
    ("grpc.max_send_message_length", -1),
    ("grpc.max_concurrent_streams", MAX_STREAMS),
    ("grpc.max_allowed_incoming_connections", MAX_CONNECTIONS),
    ("grpc.enable_deadline_checking", 0),  # the client itself ends a call at its deadline
    # etcdctl pings every ten seconds, even without streams; by default, grpc's server would disconnect it.
    ("grpc.keepalive_permit_without_calls", 1),
    ("grpc.http2.min_recv_ping_interval_without_data_ms", 1_000),
    ("grpc.http2.max_ping_strikes", 0),
)


class _Served(NamedTuple):
    port: ProtocolMux
    grpc: Any


class EtcdServers:
    """Ports for the members of the branch that real clients use now, which `branch` gives. `say` gets notes for
    people. `sockets` have held some of the ports during the server's start."""

    def __init__(
        self, branch: Callable[[], Branch], host: str, ports: Sequence[int], say: Callable[[str], object],
        sockets: dict[int, list[socket.socket]] | None = None,
    ) -> None:
        self._sockets = sockets or {}
        self._branch = branch
        self._host = host
        self._ports = ports
        self._say = say
        self._served: Branch | None = None
        self._servers: dict[int, _Served] = {}  # by the member's number, from 0
        self._private_ports = PrivatePorts()
        self._refused: dict[int, float] = {}  # ports in use, and when to try again

    async def run(self) -> None:
        """Keeps the servers until it is cancelled."""
        try:
            while True:
                await self.update()
                await asyncio.sleep(CHECK_S)
        finally:
            await self._stop(list(self._servers))
            self._private_ports.close()

    async def update(self) -> None:
        """Starts and stops servers, so that each member that accepts clients has one."""
        branch = self._branch()
        if branch is not self._served:
            await self._stop(list(self._servers))
            self._served = branch
        members = branch.etcd
        await self._stop([n for n in self._servers if n >= len(members) or not members[n][1]])
        for number, (host, listens) in enumerate(members[: len(self._ports)]):
            if listens and number not in self._servers:
                await self._start(number, host, branch)
        while self._sockets:  # of members that do not listen
            for unused in self._sockets.popitem()[1]:
                unused.close()

    async def _start(self, number: int, host: str, branch: Branch) -> None:
        port = self._ports[number]
        now_s = asyncio.get_running_loop().time()
        if now_s < self._refused.get(port, 0.0):
            return
        mux = ProtocolMux(HttpEndpoints(branch, host).answer)
        try:
            await mux.reserve(self._host, port, self._sockets.pop(port, ()))
        except OSError:
            if port not in self._refused:
                self._say(
                    f"port {port} on {self._host} is in use, so real clients cannot reach etcd member {number + 1} "
                    f"({host}); choose other ports with --etcd-ports, or 'off'."
                )
            self._refused[port] = now_s + RETRY_S
            return
        self._refused.pop(port, None)
        server = grpc.aio.server(options=_OPTIONS, maximum_concurrent_rpcs=MAX_CALLS)
        server.add_generic_rpc_handlers((GrpcBridge(branch, host, self._replace_addresses),))
        connect = self._private_ports.add(server, str(number))
        await server.start()
        await mux.open(connect)
        self._servers[number] = _Served(mux, server)

    async def _stop(self, numbers: Sequence[int]) -> None:
        ending = [self._servers.pop(number) for number in numbers]
        for served in ending:
            served.port.close()
        await asyncio.gather(*(served.grpc.stop(GRACE_S) for served in ending))
        for served in ending:
            served.port.abort()

    def _replace_addresses(self, message: Any) -> None:
        """Replaces the members' simulated addresses by the real ports."""
        if "members" in message.DESCRIPTOR.fields_by_name:
            numbers = {host: number for number, (host, _) in enumerate(self._branch().etcd)}
            for member in message.members:
                number = numbers.get(member.name, len(self._ports))
                if member.clientURLs and number < len(self._ports):
                    member.clientURLs[:] = [f"http://{self._reachable()}:{self._ports[number]}"]

    def _reachable(self) -> str:
        if self._host in ("0.0.0.0", "::", "localhost"):
            return "127.0.0.1"
        return f"[{self._host}]" if ":" in self._host else self._host
