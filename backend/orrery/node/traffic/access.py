"""The network of a Pod or a machine for its tools: `orrery.userland.network` on the simulated network."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass
from ipaddress import IPv4Interface, IPv4Network, IPv6Network

from orrery.client.component_server import ANYWHERE
from orrery.kernel import ConnectionRefused, Host, Process, Unreachable
from orrery.machinery.ip_families import as_block
from orrery.node.proxy.config import IPVS
from orrery.node.traffic.capture import BRIDGE, TUNNEL, PacketCapture
from orrery.node.traffic.datagram import ask_name_server
from orrery.node.traffic.fetch import connect, fetch
from orrery.node.traffic.names import look_up, routable
from orrery.node.traffic.network import ETHERNET_MTU, PodNetwork
from orrery.node.traffic.outcomes import reported
from orrery.node.traffic.websites import ANY_SITE, NO_SUCH_PAGE, addresses_of_site
from orrery.node.traffic.wire import port_of
from orrery.userland.dns import DnsAnswer, DnsQuery
from orrery.userland.http import HttpPage, Request
from orrery.userland.http_client import HttpAnswer, HttpTarget
from orrery.userland.network import CaptureRequest, ClientSockets, Interface, IpRoute, StartCommand, TcpSocket
from orrery.userland.options import UsageError
from orrery.userland.program import Execution

_ECHO_PORT = 7  # nothing listens there
_Notify = Callable[[str], object]
FromInternet = Callable[[Execution, HttpTarget], Awaitable[HttpAnswer | None]]
"""The answer of a real server; None if the request is for the simulated network."""


@dataclass(frozen=True, slots=True)
class _Sockets:
    network: PodNetwork
    execution: Execution
    from_internet: FromInternet | None = None

    @property
    def process(self) -> Process:
        return self.execution.process

    async def resolve(self, name: str, family: str = "") -> str:
        return await look_up(self.network, self.execution, name, family)

    async def ask_name_server(self, server: str, query: DnsQuery, limit_ns: int, port: int = 0) -> DnsAnswer | None:
        server = routable(self.network, self.execution, server)
        return await ask_name_server(self.network, self.process, self.execution.ip, server, query, limit_ns, port)

    async def fetch(self, wanted: HttpTarget, trying: _Notify = len, connected: _Notify = len) -> HttpAnswer:
        if self.from_internet is not None and (real := await self.from_internet(self.execution, wanted)) is not None:
            trying(ip := next(iter(addresses_of_site(wanted.host)), ANY_SITE))
            connected(ip)
            return real
        with reported(self.execution, wanted) as attempt:
            answer = await fetch(self.network, self.execution, wanted, trying=trying, connected=connected)
            attempt.code = answer.code
        if answer.server == NO_SUCH_PAGE:
            raise UsageError(answer.text.strip())
        return answer

    async def connect(self, ip: str, port: int, request: Request | None = None) -> HttpPage | None:
        return await connect(self.network, self.execution, ip, port, request)

    async def echo(self, ip: str, limit_ns: int) -> bool:
        """The simulation has no ICMP: a refused connection is the answer. Addresses of Services give none."""
        node = self.network.nodes.get(self.process.host.name)
        if node is not None and node.netfilter_for(ip).closed(ip):
            return False
        try:
            await connect(self.network, self.execution, ip, _ECHO_PORT, once_ns=limit_ns)
        except (ConnectionRefused, Unreachable) as error:
            return isinstance(error, ConnectionRefused)
        return True

    async def capture(self, asked: CaptureRequest, out: _Notify, err: _Notify) -> None:
        host, ip = self.process.host, self.execution.ip
        capture = PacketCapture(host, self.network, asked, "" if ip in host.ips else ip)
        await capture.run(out, err, in_batches=bool(self.execution.pod))


@dataclass(frozen=True, slots=True)
class NetworkAccess:
    """For a Pod with the address ``ip``, or the machine itself if that is its own. ``listening``: the sockets of the
    containers there. ``pid``: the number of a process of the machine, by its name."""

    network: PodNetwork
    host: Host
    ip: str
    start: StartCommand
    listening: Callable[[], list[TcpSocket]] = list
    pid: Callable[[str], int] | None = None
    from_internet: FromInternet | None = None

    async def run(self, words: Sequence[str], err: _Notify, work: Callable[[ClientSockets], Awaitable[int]]) -> int:
        return await self.start(
            words, err, lambda execution: work(_Sockets(self.network, execution, self.from_internet))
        )

    @property
    def _ip6(self) -> str:
        return self.network.source_for(self.host, self.ip, "::")

    def interfaces(self) -> list[Interface]:
        """A node has a bridge for its Pods, and with an overlay the end of the tunnel to the other nodes. In the mode
        ipvs it also has the addresses of all Services."""
        network, families = self.network, 1 + bool(self._ip6)
        own, node = (f"{self.ip}/24", f"{self._ip6}/64")[:families], network.nodes.get(self.host.name)
        found = [Interface("lo", ("127.0.0.1/8", "::1/128")[:families], 65536, "UNKNOWN", flags="LOOPBACK,UP,LOWER_UP")]
        if self.ip != self.host.ip:
            return [*found, Interface("eth0", own, network.mtu, peer="if3")]
        found.append(Interface("eth0", own, ETHERNET_MTU, queue="fq_codel"))
        if node is not None and node.pods.num_addresses > 1:
            if network.overlay:
                found.append(Interface(TUNNEL, (f"{node.pods.network_address}/32",), network.mtu, "UNKNOWN"))
            own = tuple(f"{block[1]}/{block.prefixlen}" for block in (node.pods, node.pods6) if block is not None)
            found.append(Interface(BRIDGE, own, network.mtu))
        if node is not None and node.netfilter.config.mode == IPVS:
            own = tuple(as_block(ip) for each in node.netfilters for ip in each.table.addresses if ip != each.ip)
            found.append(Interface("kube-ipvs0", own, ETHERNET_MTU, "DOWN", "noop", "BROADCAST,NOARP"))
        return found

    def routes(self, *, ipv6: bool = False) -> list[IpRoute]:
        if ipv6 and not self._ip6:
            return []
        is_pod, block = self.ip != self.host.ip, IPv4Interface(f"{self.ip}/24").network
        if ipv6:
            block6 = IPv6Network(f"{self._ip6}/64", strict=False)
            gateway, details = (str(block6[1]), "metric 1024") if is_pod else ("fe80::1", "proto ra metric 100")
            found = [IpRoute(str(block6), details="proto kernel metric 256"), *self._routes_to_pods(ipv6=True),
                     IpRoute("default", gateway, details=details)]
            return [each._replace(details=f"{each.details} pref medium") for each in found]
        gateway = str(block[254 if self.ip == str(block[1]) else 1])
        added = [IpRoute(str(each).removesuffix("/32") if each.prefixlen else "default", via)
                 for each, via in sorted((self.added_routes() or {}).items())]
        return sorted([
            *added, IpRoute("default", gateway, details="" if is_pod else f"proto dhcp src {self.ip} metric 100"),
            IpRoute(str(block), details=f"proto kernel scope link src {self.ip}"), *self._routes_to_pods(ipv6=False),
        ], key=lambda each: IPv4Network(each.destination.replace("default", "0.0.0.0/0")))

    def _routes_to_pods(self, *, ipv6: bool) -> list[IpRoute]:
        """Packets for the Pods of another node go into the tunnel, or as they are to that node."""
        network, found, metric = self.network, list[IpRoute](), "metric 1024" * ipv6
        for node in network.nodes.values() if self.ip == self.host.ip and self.host.name in network.nodes else ():
            block = node.pods6 if ipv6 else node.pods
            if block is None or block.num_addresses == 1:
                continue
            if node.host is self.host:
                details = "proto kernel " + ("metric 256" if ipv6 else f"scope link src {block[1]}")
                found.append(IpRoute(str(block), "", BRIDGE, details))
            elif network.overlay:
                found.append(IpRoute(str(block), str(block[0]), TUNNEL, f"{metric} onlink".strip()))
            elif network.routes is None:  # otherwise the cloud has them
                found.append(IpRoute(str(block), node.host.ip6 if ipv6 else node.host.ip, details=metric))
        return found

    def added_routes(self) -> dict[IPv4Network, str] | None:
        return self.network.added_routes(self.host) if self.pid is not None else None

    def sockets(self) -> list[TcpSocket]:
        """A Pod's connections last only as long as their request, so none are listed."""
        host, pid = self.host, self.pid or (lambda name: 0)
        found = self.listening()
        if self.ip != host.ip:
            return found
        found += [TcpSocket(f"{'*' if ip in ANYWHERE else ip}:{port}", one.process.name, pid(one.process.name))
                  for port, one in sorted(host.listeners.items()) for ip in one.addresses or ("*",)]
        for process in host.processes.values():
            for peer in (end.peer.process for end in process.ends.values()):
                ours, theirs = f"{host.ip}:{port_of(process, peer)}", f"{peer.host.ip}:{port_of(peer, process)}"
                found.append(TcpSocket(ours, process.name, pid(process.name), theirs))
        return found
