"""Applies kube-proxy's rules in a node's kernel. The rules stay when kube-proxy stops, until it writes new ones or the
machine loses power."""

from __future__ import annotations

from collections import Counter
from functools import cache
from ipaddress import IPv4Address, IPv4Network, IPv6Network, ip_network
from typing import NamedTuple

from orrery.kernel import SECOND, Host
from orrery.node.events import ServiceRouted
from orrery.node.proxy.config import IPVS, NFTABLES, USERSPACE, ProxyConfig
from orrery.node.proxy.conntrack import Conntrack, Key
from orrery.node.proxy.endpoints import Endpoint
from orrery.node.proxy.iptables import proxy_port
from orrery.node.proxy.matched import RoutedPacket, matched_rules
from orrery.node.proxy.naming import rule_names
from orrery.node.proxy.rules import BALANCER_IP, CLUSTER_IP, Destination, Jump, RuleTable, ServiceRules, choose
from orrery.node.proxy.schedulers import VirtualServers

_NO_RULES = RuleTable()


class PacketVerdict(NamedTuple):
    """The decision about a new connection: DNAT to an endpoint, REJECT or DROP. ``masquerades``: forwarded packets get
    the node's address, so that answers return through it. ``proxied``: the port at which kube-proxy itself accepts
    the connection, to open another one to the endpoint (mode userspace)."""

    action: str
    ip: str = ""
    port: int = 0
    masquerades: bool = False
    proxied: int = 0


class Netfilter:
    """The netfilter of one machine. Endpoints are chosen with the machine's own random stream."""

    def __init__(self, host: Host) -> None:
        self.config = ProxyConfig()
        self._host = host
        self._table = _NO_RULES
        self._boots = host.boots
        self._recent: dict[tuple[str, str], int] = {}  # expiry of ClientIP affinity, by chain and client
        self._conntrack = Conntrack()
        self._virtual = VirtualServers()

    @property
    def table(self) -> RuleTable:
        """The current rules."""
        return self._table if self._boots == self._host.boots else _NO_RULES

    @property
    def conntrack(self) -> Conntrack:
        """The connections that it has translated."""
        if self._boots != self._host.boots:
            self._conntrack = Conntrack()
        return self._conntrack

    def restore(self, table: RuleTable, config: ProxyConfig | None = None) -> None:
        """Replaces the rules: iptables-restore, nft or ipvsadm."""
        conntrack = self.conntrack  # before the machine counts as configured since its last start
        for name, old in self._table.services.items():
            new = table.services.get(name)
            if old.protocol == "UDP" and new != old:
                conntrack.delete_stale(name, frozenset(jump.endpoint for jump in new.every) if new else frozenset())
        self._table, self._boots, self.config = table, self._host.boots, config or self.config

    def route(
        self, client_ip: str, ip: str, port: int, protocol: str = "TCP", *, client_port: int = 0, at_node: bool = False,
        from_outside: bool = False,
    ) -> PacketVerdict | None:
        """Decides about a new connection, or a datagram. ``at_node``: it is addressed to this machine. None: no rule
        matches it. What the caller does next is caused by the decision."""
        key, now_ns = (protocol, client_ip, client_port, ip, port), self._host.kernel.now_ns
        known = self.conntrack.udp(key, now_ns) if client_port else None
        if known is not None:
            return PacketVerdict("DNAT", known.endpoint.ip, known.endpoint.port, bool(known.masqueraded))
        found = self.table.match(ip, port, protocol, at_node=at_node)
        if found is None:
            closed = "" if at_node else self.closed(ip)
            return PacketVerdict(closed) if closed else None
        service, kind = found
        outside = kind != CLUSTER_IP
        jumps = service.jumps
        if outside:
            jumps = service.local if service.external_local and from_outside else service.cluster
        kept = self._remembered(service, jumps, client_ip)
        jump = kept or (self._choose(service, jumps, client_ip, ip) if jumps else None)
        if kind == BALANCER_IP and not _may_use(service, client_ip):
            jump, verdict = None, PacketVerdict("DROP")
        elif jump is None:
            verdict = PacketVerdict("DROP" if service.exist else "REJECT")
        else:
            hides = outside and (not service.external_local or client_ip == self._host.ip)
            proxied = proxy_port(service.name) if self.config.mode == USERSPACE else 0
            verdict = PacketVerdict("DNAT", jump.endpoint.ip, jump.endpoint.port, hides or bool(proxied), proxied)
            if service.affinity_s:
                self._recent[jump.chain, client_ip] = now_ns + service.affinity_s * SECOND
            if client_port:
                masqueraded = self._host.ip if verdict.masquerades else ""
                self.conntrack.add(key, jump.endpoint, service.name, now_ns, masqueraded)
        local = service.external_local and from_outside if outside else service.internal_local
        packet = RoutedPacket(service, Destination(ip, port, protocol), kind, client_ip, local, jump, kept is not None)
        self._trace(packet, verdict, len(jumps))
        return verdict

    def closed(self, ip: str) -> str:
        """What happens to packets for a port that no Service has at this address: REJECT, DROP, or "" for nothing
        special. IPVS binds the addresses of Services to the node, so its other ports have to be protected."""
        kind = self.table.addresses.get(ip)
        if self.config.mode == IPVS:
            return "REJECT" if kind is not None else ""
        if self.config.mode != NFTABLES:
            return ""
        if kind == CLUSTER_IP:
            return "REJECT"
        is_service = kind is None and IPv4Address(ip) in _network(self.config.service_cidr)
        return "DROP" if is_service and self.table.services else ""

    def note(self, key: Key, state: str) -> None:
        """A connection was established or closed."""
        self.conntrack.change(key, state, self._host.kernel.now_ns)

    def active(self, *states: str) -> Counter[Endpoint]:
        """The tracked connections in these states, by endpoint."""
        entries = self.conntrack.entries(self._host.kernel.now_ns)
        return Counter(entry.endpoint for entry in entries if entry.state in states)

    def _choose(self, service: ServiceRules, jumps: tuple[Jump, ...], client: str, destination: str) -> Jump | None:
        if self.config.mode in (IPVS, USERSPACE):
            scheduler = self.config.scheduler if self.config.mode == IPVS else "rr"
            return self._virtual.choose(
                scheduler, service.name, jumps, client=client, destination=destination,
                active=self.active("ESTABLISHED"),
            )
        return choose(jumps, self._host.kernel.stream(f"{self._host.name}/netfilter").unit())

    def _remembered(self, service: ServiceRules, jumps: tuple[Jump, ...], client_ip: str) -> Jump | None:
        """The endpoint that a Service with ClientIP affinity gave this client before."""
        if not service.affinity_s:
            return None
        now_ns = self._host.kernel.now_ns
        return next((jump for jump in jumps if self._recent.get((jump.chain, client_ip), 0) > now_ns), None)

    def _trace(self, packet: RoutedPacket, verdict: PacketVerdict, among: int) -> None:
        kernel, jump = self._host.kernel, packet.jump
        chain, endpoint = rule_names(self.config, packet.service, jump)
        number = kernel.trace.emit(
            ServiceRouted(
                source=self._host.name, service=packet.service.name, client=packet.client_ip,
                destination=f"{packet.to.ip}:{packet.to.port}", chain=chain, verdict=verdict.action,
                endpoint=str(jump.endpoint) if jump else "", endpoint_chain=endpoint, among=among, kept=packet.kept,
                rules=matched_rules(self.config, self._host.ip, packet),
            )
        )  # fmt: skip
        if number:
            kernel.cause = kernel.cause._replace(parent=number)


@cache
def _network(cidr: str) -> IPv4Network | IPv6Network:
    return ip_network(cidr, strict=False)


def _may_use(service: ServiceRules, client_ip: str) -> bool:
    """Whether loadBalancerSourceRanges allow a client."""
    address = IPv4Address(client_ip)
    return not service.sources or any(address in ip_network(block, strict=False) for block in service.sources)
