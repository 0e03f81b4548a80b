"""Applies kube-proxy's rules in a node's kernel. The rules stay when kube-proxy stops, until it writes new ones or the
machine loses power."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from orrery.kernel import SECOND, Host
from orrery.machinery.ip_families import IPV4, family_of, with_port
from orrery.node.events import ProxyRulesDeleted, ServiceRouted
from orrery.node.proxy import hns
from orrery.node.proxy.config import IPTABLES, IPVS, KERNELSPACE, NFTABLES, USERSPACE, ProxyConfig
from orrery.node.proxy.conntrack import Conntrack, Key, Tracked
from orrery.node.proxy.endpoints import Endpoint
from orrery.node.proxy.iptables import proxy_port
from orrery.node.proxy.ipvs import Connections, real_servers
from orrery.node.proxy.matched import RoutedPacket, matched_rules
from orrery.node.proxy.naming import rule_names
from orrery.node.proxy.rules import BALANCER_IP, CLUSTER_IP, Destination, Jump, RuleTable, ServiceRules, choose, is_in
from orrery.node.proxy.schedulers import VirtualServers

CONNTRACK = "conntrack"  # in place of a chain: a packet followed its entry
DIRECT = "direct"  # in place of a chain: a packet is addressed to a Pod
_NO_RULES = RuleTable()
_NODE_PORTS = range(30000, 32768)


class PacketVerdict(NamedTuple):
    """The decision about a new connection: DNAT to an endpoint, REJECT or DROP. ``masquerades``: forwarded packets get
    the node's address, so that answers return through it. ``proxied``: the port at which kube-proxy itself accepts
    the connection, to open another one to the endpoint (mode userspace)."""

    action: str
    ip: str = ""
    port: int = 0
    masquerades: bool = False
    proxied: int = 0


class PossibleVerdicts(NamedTuple):
    """``jumps``: the endpoints of which one is chosen; None if there is none. ``verdict_for`` decides about each."""

    jumps: tuple[Jump | None, ...]
    verdict_for: Callable[[Jump | None], PacketVerdict]


class Netfilter:
    """The netfilter of one machine for one IP family; ``ip`` is the machine's address of that family. Endpoints are
    chosen with the machine's own random stream."""

    def __init__(self, host: Host, ip: str = "") -> None:
        self.config = ProxyConfig()
        self.has_canary = True  # the chain KUBE-PROXY-CANARY, by which kube-proxy notices a restart of the firewall
        self.ip = ip or host.ip
        self.family = family_of(self.ip)
        self._host = host
        self._flushed_in = -1  # the boot in which a user deleted the rules
        self._table = _NO_RULES
        self._boots = self._tracks_since = host.boots
        self._recent: dict[tuple[str, str], int] = {}  # expiry of ClientIP affinity, by chain and client
        self._conntrack = Conntrack()
        self._virtual = VirtualServers()

    @property
    def table(self) -> RuleTable:
        """The current rules."""
        return self._table if self._boots == self._host.boots else _NO_RULES

    @property
    def is_flushed(self) -> bool:
        """Whether a user has deleted the rules, and kube-proxy has not written them again."""
        return self._flushed_in == self._host.boots

    @property
    def conntrack(self) -> Conntrack:
        """The connections that have passed it."""
        if self._tracks_since != self._host.boots:
            self._conntrack, self._tracks_since = Conntrack(), self._host.boots
        return self._conntrack

    @property
    def has_ports_on_loopback(self) -> bool:
        """Whether the node itself reaches NodePorts at localhost."""
        return self.config.mode in (IPTABLES, USERSPACE) and self.family == IPV4

    def restore(self, table: RuleTable, config: ProxyConfig | None = None) -> None:
        """Replaces the rules: iptables-restore, nft or ipvsadm."""
        self.delete_stale(table)
        if self._recent:
            kept = {jump.chain for service in table.services.values() if service.affinity_s for jump in service.every}
            now_ns = self._host.kernel.now_ns
            self._recent = {key: until_ns for key, until_ns in self._recent.items()
                            if key[0] in kept and until_ns > now_ns and self._boots == self._host.boots}
        self._table, self._boots, self.config = table, self._host.boots, config or self.config
        self._flushed_in = -1

    def flush(self) -> None:
        """Deletes the rules. Tracked connections go on."""
        self._table, self._flushed_in = _NO_RULES, self._host.boots
        self._host.kernel.trace.emit(ProxyRulesDeleted(source=self._host.name, family=self.family))

    def delete_stale(self, table: RuleTable) -> None:
        """Deletes the UDP entries to a Service's address that lead to no serving endpoint. Traffic policies and
        termination do not count, so that a client keeps its endpoint as it would over TCP."""

        def is_stale(entry: Tracked) -> bool:
            protocol, _, _, ip, port = entry.key
            found = table.match(ip, port, protocol, at_node=ip == self.ip) if protocol == "UDP" else None
            return found is not None and all(entry.endpoint[:2] != each[:2] for each in found[0].serving)

        self.conntrack.delete(is_stale)

    def track(self, key: Key, ip: str, port: int) -> None:
        """A first packet that no Service's rule has translated goes on to this address."""
        now_ns = self._host.kernel.now_ns
        if self.conntrack.udp(key, now_ns) is None:
            self.conntrack.add(key, Endpoint(ip, port, ""), "", now_ns)

    def route(
        self, client_ip: str, ip: str, port: int, protocol: str = "TCP", *, client_port: int = 0, at_node: bool = False,
        from_outside: bool = False,
    ) -> PacketVerdict | None:
        """Decides about a new connection, or a datagram. ``at_node``: it is addressed to this machine. None: it goes on
        unchanged. What the caller does next is caused by the decision."""
        key, now_ns = (protocol, client_ip, client_port, ip, port), self._host.kernel.now_ns
        to, found = Destination(ip, port, protocol), self.table.match(ip, port, protocol, at_node=at_node)
        known = self.conntrack.udp(key, now_ns) if client_port else None
        if known is not None and (known.service or (found and self.config.mode not in (IPVS, KERNELSPACE))):
            return self._follow(known, found[0] if found else None)
        if found is None:
            return self._without_service(RoutedPacket(client_ip, to))
        service, kind = found
        jumps = self._endpoints(service, kind, from_outside=from_outside)
        kept = self._remembered(service, jumps, client_ip)
        jump = kept or (self._choose(key, jumps) if jumps else None)
        verdict = self._verdict(service, kind, client_ip, ip, jump)
        if verdict.action != "DNAT":
            jump = jump if self.config.mode == IPVS and client_ip == self.ip else None
        elif jump is not None:
            if service.affinity_s:
                self._recent[jump.chain, client_ip] = now_ns + service.affinity_s * SECOND
            if client_port:
                masqueraded = self.ip if verdict.masquerades else ""
                self.conntrack.add(key, jump.endpoint, service.name, now_ns, masqueraded)
        chain, endpoint_chain = rule_names(self.config, service, jump)
        self._trace(
            service, RoutedPacket(client_ip, to, jump, kept is not None), verdict, service.name, chain,
            endpoint_chain=endpoint_chain if verdict.ip else "", among=len(jumps),
        )
        return None if verdict.action == "ACCEPT" else verdict

    def possible_verdicts(self, table: RuleTable, client_ip: str, to: Destination) -> PossibleVerdicts | None:
        """Everything that ``route`` might decide about a new connection from this machine or one of its Pods, if it
        had these rules. None: no Service has the destination. It changes and draws nothing."""
        if (found := table.match(*to)) is None:
            return None
        service, kind = found
        jumps = self._endpoints(service, kind, from_outside=False)
        kept = self._remembered(service, jumps, client_ip)
        chosen: tuple[Jump | None, ...] = (kept,) if kept or not jumps else jumps
        return PossibleVerdicts(chosen, partial(self._verdict, service, kind, client_ip, to.ip))

    def _verdict(self, service: ServiceRules, kind: str, client_ip: str, ip: str, jump: Jump | None) -> PacketVerdict:
        if kind == BALANCER_IP and not service.allows(client_ip) and self._has_firewall(service, client_ip):
            return PacketVerdict("DROP")
        if jump is None:
            return PacketVerdict(self._without_endpoint(service, kind, leaves=client_ip == self.ip != ip))
        hides = client_ip == jump.endpoint.ip or self._hides(service, kind, client_ip)
        hides &= jump.endpoint.ip != self.ip or client_ip == self.ip  # it has to be sent on
        proxied = proxy_port(service.name) if self.config.mode == USERSPACE else 0
        return PacketVerdict("DNAT", jump.endpoint.ip, jump.endpoint.port, hides or bool(proxied), proxied)

    def _follow(self, entry: Tracked, service: ServiceRules | None) -> PacketVerdict | None:
        """A datagram goes where the first one from its port went, even if that was before the Service had rules."""
        (protocol, client_ip, _, ip, port), there = entry.key, entry.endpoint
        packet = RoutedPacket(
            client_ip, Destination(ip, port, protocol), tracked=Destination(there.ip, there.port, protocol),
            answered=entry.answered,
        )
        if entry.service:
            verdict = PacketVerdict("DNAT", there.ip, there.port, bool(entry.masqueraded))
        else:
            verdict = PacketVerdict(self.closed(ip) or "ACCEPT")
        name, line = service.name if service else entry.service, entry.line(self._host.kernel.now_ns)
        self._trace(service, packet, verdict, name, CONNTRACK, before=(" ".join(line.split()),))
        return None if verdict.action == "ACCEPT" else verdict

    def _without_service(self, packet: RoutedPacket) -> PacketVerdict | None:
        """No Service has the packet's address and port. It is traced if it seems to be meant for one, or for a Pod."""
        (ip, port, _), table = packet.to, self.table
        if ip == self.ip:
            is_meant, closed = port in _NODE_PORTS, ""
        else:
            is_meant, closed = ip in table.addresses or is_in(ip, self.config.service_cidr), self.closed(ip)
        if is_meant and table.services:
            owner = table.services[table.addresses[ip][0]] if ip in table.addresses else None
            self._trace(owner, packet, PacketVerdict(closed or "ACCEPT"), "", "")
        elif table.services and is_in(ip, self.config.cluster_cidr):
            self._trace(None, packet, PacketVerdict("ACCEPT"), "", DIRECT)
        return PacketVerdict(closed) if closed else None

    def _has_firewall(self, service: ServiceRules, client_ip: str) -> bool:
        """Whether the node applies loadBalancerSourceRanges; otherwise only the load balancer does."""
        if self.config.mode == IPTABLES or (self.config.mode == IPVS and client_ip == self.ip):
            return service.exist
        return self.config.mode in (IPVS, NFTABLES)

    def _without_endpoint(self, service: ServiceRules, kind: str, *, leaves: bool) -> str:
        """What happens to a packet that gets no endpoint. ``leaves``: it is the node's own, for another address."""
        if self.config.mode == IPVS:
            return "DROP" if real_servers(service, kind) else "REJECT"
        if self.config.mode == IPTABLES and leaves and kind != CLUSTER_IP:
            return "ACCEPT"  # the chain OUTPUT rejects only cluster IPs
        return "DROP" if service.exist or self.config.mode == KERNELSPACE else "REJECT"  # Windows has no rule for it

    def _endpoints(self, service: ServiceRules, kind: str, *, from_outside: bool) -> tuple[Jump, ...]:
        """Those that can get a new connection. With the policy Local, a client outside gets no answer from another
        node, even where IPVS lists one."""
        if self.config.mode == USERSPACE:  # it is older than traffic policies
            return service.cluster or service.local
        if kind != CLUSTER_IP and service.external_local and from_outside:
            return service.local
        if self.config.mode == IPVS:
            return real_servers(service, kind)
        if self.config.mode == KERNELSPACE:
            return hns.targets(service, kind)
        return service.jumps if kind == CLUSTER_IP else service.cluster

    def _hides(self, service: ServiceRules, kind: str, client_ip: str) -> bool:
        """Whether the answer might not return through this node unless the client's address is replaced."""
        if kind == CLUSTER_IP:
            return self.config.masquerade_all or not is_in(client_ip, self.config.cluster_cidr)
        return not service.external_local or (client_ip == self.ip and self.config.mode != IPVS)

    def closed(self, ip: str) -> str:
        """What happens to packets for a port that no Service has at this address: REJECT, DROP, or "" for nothing
        special. IPVS binds the addresses of Services to the node, so its other ports have to be protected."""
        _, kind = self.table.addresses.get(ip, ("", None))
        if self.config.mode == IPVS:
            return "REJECT" if kind is not None and ip != self.ip else ""
        if self.config.mode != NFTABLES:
            return ""
        if kind == CLUSTER_IP:
            return "REJECT"
        is_service = kind is None and is_in(ip, self.config.service_cidr)
        return "DROP" if is_service and self.table.services else ""

    def note(self, key: Key, state: str) -> None:
        """A connection was established or closed, or a datagram was answered."""
        self.conntrack.change(key, state, self._host.kernel.now_ns)

    def _choose(self, key: Key, jumps: tuple[Jump, ...]) -> Jump | None:
        if self.config.mode in (IPVS, USERSPACE):
            scheduler = self.config.scheduler if self.config.mode == IPVS else "rr"
            now_ns = self._host.kernel.now_ns
            return self._virtual.choose(scheduler, key, jumps, lambda: Connections(self.conntrack.entries(now_ns)))
        return choose(jumps, self._host.kernel.stream(f"{self._host.name}/netfilter").unit())

    def _remembered(self, service: ServiceRules, jumps: tuple[Jump, ...], client_ip: str) -> Jump | None:
        """The endpoint that a Service with ClientIP affinity gave this client before."""
        if not service.affinity_s:
            return None
        now_ns = self._host.kernel.now_ns
        return next((jump for jump in jumps if self._recent.get((jump.chain, client_ip), 0) > now_ns), None)

    def _trace(
        self, rules: ServiceRules | None, packet: RoutedPacket, verdict: PacketVerdict, service: str, chain: str, *,
        endpoint_chain: str = "", among: int = 0, before: tuple[str, ...] = (),
    ) -> None:
        host, kernel = self._host, self._host.kernel
        number = kernel.trace.emit(
            ServiceRouted(
                source=host.name, service=service, client=packet.client_ip,
                destination=with_port(packet.to.ip, packet.to.port), chain=chain, verdict=verdict.action,
                endpoint=with_port(verdict.ip, verdict.port) if verdict.ip else "", endpoint_chain=endpoint_chain,
                among=among, kept=packet.kept,
                rules=before + matched_rules(rules, host.name, self.ip, self.config, packet),
            )
        )
        if number:
            kernel.cause = kernel.cause._replace(parent=number)
