"""Ports and addresses of simulated messages, as tcpdump shows them.

The kernel models only the ports of servers. A client's port is computed from the names of both processes.
"""

from __future__ import annotations

from zlib import crc32

from orrery.kernel import MessageSent, Process
from orrery.machinery.etcd_ports import CLIENT_PORT, PEER_PORT
from orrery.node.traffic.connection import EPHEMERAL_COUNT, EPHEMERAL_FIRST
from orrery.userland.dns import DNS_PORT
from orrery.userland.http import Segment

_FROM_CLIENT = ("request", "stream", "cancel", "ping", "syn", "datagram")


def ports_of(process: Process) -> list[int]:
    return [port for port, listener in process.host.listeners.items() if listener.process is process]


def port_of(process: Process, peer: Process) -> int:
    """The port of a process on its connection with another one."""
    own, theirs = ports_of(process), ports_of(peer)
    if own and (not theirs or _serves(process, peer)):
        return CLIENT_PORT if CLIENT_PORT in own and peer.name != process.name else own[0]
    return ephemeral(process.id, peer.id)


def _serves(process: Process, peer: Process) -> bool:
    """Which of two listening processes is the server."""
    order = ("etcd", "containerd", "registry", "kube-apiserver", "load-balancer")
    return (
        order.index(process.name) <= order.index(peer.name)
        if process.name in order and peer.name in order
        else process.name in order
    )


def ephemeral(client: str, server: str) -> int:
    return EPHEMERAL_FIRST + crc32(f"{client}>{server}".encode()) % EPHEMERAL_COUNT


def ports(message: MessageSent, source: Process | None, target: Process | None) -> tuple[int, int]:
    """Source and destination port of a message."""
    if isinstance(message.body, Segment):
        return _port(message.body.source), _port(message.body.destination)
    if message.protocol == "dns":
        if message.part == "request":
            return ephemeral(message.source, message.target), DNS_PORT
        return DNS_PORT, ephemeral(message.target, message.source)
    if message.protocol == "raft":
        return PEER_PORT if message.part != "datagram" else ephemeral(message.source, message.target), PEER_PORT
    to_server = _goes_to_server(message, source, target)
    server, client = (target, message.source) if to_server else (source, message.target)
    listening = ports_of(server) if server is not None else []
    port = CLIENT_PORT if CLIENT_PORT in listening else listening[0] if listening else 0
    own = ephemeral(client, message.target if to_server else message.source)
    return (own, port) if to_server else (port, own)


def _port(socket: str) -> int:
    return int(socket.rpartition(":")[2] or 0)


def _goes_to_server(message: MessageSent, source: Process | None, target: Process | None) -> bool:
    if message.part in _FROM_CLIENT:
        return True
    if message.part in ("fin", "reset"):
        return (
            target is not None
            and bool(ports_of(target))
            and (source is None or not ports_of(source) or _serves(target, source))
        )
    return False
