"""Messages of the Container Storage Interface between drivers, sidecars and kubelets.

A request is a small dict under the name of the call (``NodeStageVolume``), with the fields of ``csi.proto``. A driver
listens at a socket in its machine's file system. node-driver-registrar announces it to the kubelet with a socket in
``plugins_registry``; the sidecars of the controller part use a socket in the volume that their Pod shares.

Source: the CSI specification; "Kubelet Plugin Registration" in k8s.io/kubelet/pkg/apis/pluginregistration.
"""

from __future__ import annotations

import hashlib
from collections.abc import Callable, Mapping
from itertools import count
from typing import Any

from orrery.kernel import (
    HOUR,
    Address,
    Channel,
    ConnectionRefused,
    DeadlineExceeded,
    Host,
    Process,
    RpcError,
    RpcFailure,
    Stream,
)

PROTOCOL = "csi"
QUIET_NS = 24 * HOUR  # local sockets have no keepalive: a call to a hung process fails at its deadline
KUBELET = "/var/lib/kubelet"
REGISTRY = f"{KUBELET}/plugins_registry/"
CONTEXT = "csi.storage.k8s.io/"  # begins what the kubelet adds to a volume's attributes
TOKENS = f"{CONTEXT}serviceAccount.tokens"
_FIRST_PORT = 10_100  # here, each socket file stands for a port of its host


def registration_socket(driver: str) -> str:
    return f"{REGISTRY}{driver}-reg.sock"


def node_socket(driver: str) -> str:
    """Where the node part of a driver listens."""
    return f"{KUBELET}/plugins/{driver}/csi.sock"


def shared_socket(namespace: str, pod: str) -> str:
    """Where the controller part of a driver listens for the sidecars in its Pod."""
    return f"{KUBELET}/pods/{namespace}_{pod}/volumes/kubernetes.io~empty-dir/socket-dir/csi.sock"


def device_folder(driver: str, handle: str) -> str:
    """Where a volume is staged, once for each node."""
    return f"{KUBELET}/plugins/kubernetes.io/csi/{driver}/{hashlib.sha256(handle.encode()).hexdigest()}"


def pod_folder(uid: str, volume: str) -> str:
    """Where a volume is mounted for a Pod."""
    return f"{KUBELET}/pods/{uid}/volumes/kubernetes.io~csi/{volume}"


class Sockets:
    """The sockets in a machine's file system. A killed process leaves its socket behind, and connections to it fail."""

    def __init__(self, host: Host) -> None:
        self.on_change: Callable[[str], object] | None = None  # set by the kubelet
        self._host = host
        self._ports: dict[str, int] = {}

    def bind(self, process: Process, *paths: str) -> int:
        """Creates sockets of a process at these paths; returns the port to serve at. They are removed when it exits."""
        taken = {*self._ports.values(), *self._host.listeners}
        port = next(each for each in count(_FIRST_PORT) if each not in taken)
        self._ports.update(dict.fromkeys(paths, port))
        before = process.on_end

        def ended(reason: str) -> None:
            if reason == "exited":
                self._unlink(paths, port)
            if before is not None:
                before(reason)

        process.on_end = ended
        return port

    def announce(self, path: str) -> None:
        """Notifies the watchers of the folder."""
        if self.on_change is not None:
            self.on_change(path)

    def at(self, path: str) -> Address | None:
        """The address behind a path; None if the file does not exist."""
        port = self._ports.get(path)
        return None if port is None else Address(self._host.name, port)

    def below(self, folder: str) -> list[str]:
        return [path for path in self._ports if path.startswith(folder)]

    def _unlink(self, paths: tuple[str, ...], port: int) -> None:
        for path in paths:
            if self._ports.get(path) == port:
                del self._ports[path]
                self.announce(path)


class SocketConnection:
    """A connection to the process that listens at a path. It finds a restarted driver at its new socket."""

    def __init__(self, process: Process, sockets: Sockets, path: str) -> None:
        self._process = process
        self._sockets = sockets
        self.path = path
        self._channel: Channel | None = None

    async def call(self, kind: str, body: Mapping[str, Any], timeout_ns: int) -> Any:
        """One call. Raises RpcError."""
        try:
            return await self._connected().call(kind, body, timeout_ns=timeout_ns)
        except ConnectionRefused:
            raise ConnectionRefused(f"dial unix {self.path}: connect: connection refused") from None

    async def stream(self, kind: str, body: Mapping[str, Any]) -> Stream:
        """A call with many answers. Raises RpcError."""
        return await self._connected().stream(kind, body)

    def _connected(self) -> Channel:
        address = self._sockets.at(self.path)
        if address is None:
            raise ConnectionRefused(f"dial unix {self.path}: connect: no such file or directory")
        if self._channel is None or self._channel.to != address:
            self.close()
            self._channel = self._process.dial(address, protocol=PROTOCOL, keepalive_ns=QUIET_NS)
        return self._channel

    def close(self) -> None:
        if self._channel is not None:
            self._channel.close()


def grpc_error_text(error: RpcError) -> str:
    """A driver's error in the format of a gRPC client."""
    if isinstance(error, RpcFailure):
        code, text = error.code, error.message
    elif isinstance(error, DeadlineExceeded):
        code, text = "DeadlineExceeded", "context deadline exceeded"
    elif isinstance(error, ConnectionRefused):
        code, text = "Unavailable", f'connection error: desc = "transport: Error while dialing: {error}"'
    else:
        code, text = "Unavailable", "error reading from server: EOF"
    return f"rpc error: code = {code} desc = {text}"
