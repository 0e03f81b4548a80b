"""A node's connections to the servers of NFS and iSCSI volumes, with the messages of ``mount.nfs`` and ``iscsiadm``.

A server is the storage server outside the cluster, any simulated machine, or a Pod that listens on the port. The node
resolves its name, not the cluster's DNS, so the name of a Service does not work.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from contextlib import suppress
from ipaddress import IPv4Address
from typing import Any

from orrery.kernel import SECOND, ConnectionRefused, Host, Process, TimeoutExpired, Unreachable, sleep
from orrery.machinery.digits import is_decimal
from orrery.machinery.storage.volumes import ISCSI_PORT, STORAGE_IP
from orrery.node.containerd.machine import NETWORK, Machine, Running
from orrery.node.csi import KUBELET
from orrery.node.traffic.connection import PodConnection
from orrery.node.traffic.websites import addresses_of_site

STORAGE_NAMES = ("storage.example.com", "nfs.example.com", "my-nfs-server.example.com")
NFS_PORT = 2049
TIMEOUT_NS = 127 * SECOND  # of a TCP connection without an answer
SOFT_NS = 180 * SECOND  # timeo=600, retrans=2
RECONNECT_NS = 3 * SECOND
_UNKNOWN, _REFUSED, _TIMED_OUT = "Name or service not known", "Connection refused", "Connection timed out"


def export_of(nfs: Mapping[str, Any]) -> str:
    """The same text for all volumes with this folder of a server."""
    server = str(nfs.get("server"))
    return f"{STORAGE_IP if server in STORAGE_NAMES else server}:{str(nfs.get('path')).rstrip('/')}"


class ServerConnection:
    """A node's connection to a server. ``is_soft``: it gives up when the server does not come back."""

    def __init__(self, machine: Machine, server: str, port: int, *, is_soft: bool = False) -> None:
        self._machine = machine
        self._server = server
        self._port = port
        self._is_soft = is_soft
        self._host: Host | None = None  # None: the storage server
        self._container: Running | None = None

    def answers(self) -> bool:
        """Whether the server that has accepted the connection is still there."""
        host, container, nodes = self._host, self._container, self._machine.pod_network
        if host is None:
            return True
        if container is None or nodes is None:
            return self._reaches(host)
        return self._reaches(host) and nodes.nodes[host.name].machine.running(container.id) is container

    def _reaches(self, host: Host) -> bool:
        here = self._machine.host
        return host.up and (host is here or not here.kernel.network.link(host.name, here.name).cut)

    async def reconnect(self, process: Process) -> bool:
        """Tries until the server answers; returns False if it gives up."""
        if not self._is_soft:
            await self._insist(process)
            return True
        with suppress(TimeoutExpired), process.timeout(SOFT_NS):
            await self._insist(process)
            return True
        return False

    async def _insist(self, process: Process) -> None:
        while not self.answers():
            is_in_pod = self._container is not None
            if not is_in_pod or await self.open(process):
                await sleep(RECONNECT_NS)

    async def open(self, process: Process) -> str:
        """Connects; returns the error, or ""."""
        ip, network = _address(process, self._server), self._machine.pod_network
        if ip in ("", STORAGE_IP):
            return "" if ip else _UNKNOWN
        with suppress(Unreachable):
            if self._reaches(host := process.kernel.network.resolve(ip)):
                self._host = host
                return ""
        if network is None:
            await sleep(TIMEOUT_NS)
            return _TIMED_OUT
        connection = PodConnection(network, process, process.host.ip, ip, self._port)
        try:
            await connection.open(connection.aim())
        except ConnectionRefused:
            return _REFUSED
        except Unreachable as error:
            return "No route to host" if "no route" in str(error) else _TIMED_OUT
        self._container = connection.server
        self._host = None if self._container is None else self._container.host
        connection.close()
        return ""


async def mount_nfs(process: Process, machine: Machine, nfs: Mapping[str, Any], options: Collection[str]) -> str:
    """Connects the machine to an export; returns what ``mount.nfs`` prints if that fails, or ""."""
    server = str(nfs.get("server"))
    connection = ServerConnection(machine, server, NFS_PORT, is_soft="soft" in options)
    if why := await connection.open(process):
        return f"mount.nfs: {f'Failed to resolve server {server}: ' if why == _UNKNOWN else ''}{why}"
    machine.file_servers[NETWORK + export_of(nfs)] = connection
    return ""


async def server_problem(process: Process, machine: Machine, uid: str, name: str, source: Mapping[str, Any]) -> str:
    """Why a volume of the Pod with this UID cannot be mounted, as in the kubelet's events; "" if it can. ``source``:
    the Pod's volume, or the spec of a PersistentVolume."""
    if (nfs := source.get("nfs")) is not None:
        server = str(nfs.get("server"))
        if output := await mount_nfs(process, machine, nfs, source.get("mountOptions") or ()):
            options = f"-o {','.join(source['mountOptions'])} " if source.get("mountOptions") else ""
            return (
                f'MountVolume.SetUp failed for volume "{name}" : mount failed: exit status 32\n'
                f"Mounting command: mount\nMounting arguments: -t nfs {options}{server}:{nfs.get('path')} "
                f"{KUBELET}/pods/{uid}/volumes/kubernetes.io~nfs/{name}\n"
                f"Output: {output}"
            )
    if (iscsi := source.get("iscsi")) is not None:
        for portal in (iscsi.get("targetPortal"), *(iscsi.get("portals") or ())):
            server, _, port = str(portal).partition(":")
            number = int(port) if is_decimal(port) and len(port) < 6 else ISCSI_PORT
            if not (why := await ServerConnection(machine, server, number).open(process)):
                return ""
        output = f"Cannot resolve host {server}" if why == _UNKNOWN else f"cannot make connection to {server}: {why}"
        return (
            f'MountVolume.WaitForAttach failed for volume "{name}" : failed to get any path for iscsi disk, last err '
            f"seen:\niscsi: failed to sendtargets to portal {server}:{number} output: iscsiadm: {output}"
        )
    return ""


def _address(process: Process, server: str) -> str:
    """The IP address of a server; empty if the node cannot resolve its name."""
    if server in STORAGE_NAMES:
        return STORAGE_IP
    if server in ("localhost", "127.0.0.1"):
        return process.host.ip
    with suppress(ValueError):
        return str(IPv4Address(server))
    with suppress(Unreachable):
        return process.kernel.network.resolve(server).ip
    return next(iter(addresses_of_site(server)), "")
