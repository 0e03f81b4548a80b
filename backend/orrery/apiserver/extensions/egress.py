"""The egress selector: an API server reaches kubelets, Pods and Services through a Konnectivity server.

That server passes each connection on to one of its agents in the cluster (``orrery.images.addons.konnectivity``).
Source: ``apiserver/pkg/server/egressselector``.
"""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Any
from zlib import crc32

from orrery.kernel import (
    SECOND,
    Address,
    Certificate,
    Channel,
    ConnectionRefused,
    Process,
    RpcFailure,
    Stream,
    sleep,
)

GRPC, HTTP_CONNECT = "GRPC", "HTTPConnect"
NO_TUNNEL = "Unavailable"
"""The code of an RpcFailure of the tunnel itself. Other codes are those of the server at its end."""
DIAL_NS = 30 * SECOND
_RETRY_NS = 2 * SECOND
_KEEPALIVE_NS = (30 * SECOND, 15 * SECOND)


@dataclass(frozen=True, slots=True)
class EgressConfig:
    """The selection "cluster" of --egress-selector-config-file: the server's Unix socket, or its host and port."""

    protocol: str = GRPC
    socket: str = ""
    host: str = ""
    port: int = 0


def socket_port(path: str) -> int:
    """The simulated network has only ports, so a Unix socket gets one beyond those of TCP."""
    return (1 << 16) + crc32(path.encode(errors="replace")) % (1 << 16)


class Dial:
    """What an API server wants from an address: an ``HttpRequest``, or a kubelet's call with the title ``kind``. The
    trace has only the address, because the content is encrypted from end to end."""

    __slots__ = ("certificate", "content", "kind", "protocol", "streaming", "to")

    def __init__(
        self, protocol: str, to: Address, kind: str, content: object, certificate: Certificate | None, *,
        streaming: bool,
    ) -> None:
        self.protocol = protocol
        self.to = to
        self.kind = kind
        self.content = content
        self.certificate = certificate
        self.streaming = streaming

    def to_trace(self) -> dict[str, str]:
        return {"address": f"{self.to.host}:{self.to.port}"}


class Tunnel(Channel):
    """A channel to ``target`` through the Konnectivity server."""

    def __init__(
        self, process: Process, config: EgressConfig, target: Address, certificate: Certificate | None = None
    ) -> None:
        host = process.host.name if config.socket or config.host in ("localhost", "127.0.0.1") else config.host
        port = socket_port(config.socket) if config.socket else config.port
        super().__init__(process, Address(host, port), "api", *_KEEPALIVE_NS)
        self._config = config
        self._target = target
        self._shown = certificate

    async def call(self, kind: str, body: object, *, timeout_ns: int | None = None, quiet: bool = False) -> Any:
        dial, send = Dial(self._config.protocol, self._target, kind, body, self._shown, streaming=False), super().call
        return await self._patiently(lambda: send(kind, dial, timeout_ns=timeout_ns, quiet=quiet))

    async def stream(self, kind: str, body: object, *, timeout_ns: int | None = None, quiet: bool = False) -> Stream:
        dial, send = Dial(self._config.protocol, self._target, kind, body, self._shown, streaming=True), super().stream
        return await self._patiently(lambda: send(kind, dial, timeout_ns=timeout_ns, quiet=quiet))

    async def _patiently[T](self, attempt: Callable[[], Awaitable[T]]) -> T:
        """gRPC waits for a server that does not listen."""
        config, end_ns = self._config, self._process.now_ns + DIAL_NS
        why = f"dial unix {config.socket}: connect: no such file or directory" if config.socket else (
            f"dial tcp {config.host}:{config.port}: connect: connection refused"
        )
        while self._process.now_ns < end_ns:
            try:
                return await attempt()
            except ConnectionRefused:
                if config.protocol != GRPC:
                    raise RpcFailure(NO_TUNNEL, why) from None
            await sleep(_RETRY_NS)
        error = f'connection error: desc = "transport: Error while dialing: {why}"'
        raise RpcFailure(NO_TUNNEL, f"context deadline exceeded: {error}")


def is_tunnel_failure(error: Exception) -> bool:
    """Whether a request has not reached its target through the tunnel."""
    return isinstance(error, RpcFailure) and error.code == NO_TUNNEL
