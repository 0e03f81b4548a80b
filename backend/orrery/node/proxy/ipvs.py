"""The virtual servers of the mode IPVS, as ``ipvsadm -Ln`` prints them: one for each address and port of a Service."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from ipaddress import ip_address

from orrery.machinery.ip_families import with_port
from orrery.node.proxy.conntrack import Tracked
from orrery.node.proxy.endpoints import Endpoint
from orrery.node.proxy.rules import CLUSTER_IP, NODE_PORT, Destination, Jump, RuleTable, ServiceRules

_HEAD = (
    "IP Virtual Server version 1.2.1 (size=4096)\n"
    "Prot LocalAddress:Port Scheduler Flags\n"
    "  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn\n"
)


class Connections:
    """The open connections and the others, by virtual server and endpoint."""

    def __init__(self, entries: Iterable[Tracked] = ()) -> None:
        self.active: Counter[tuple[Destination, Endpoint]] = Counter()
        self.inactive: Counter[tuple[Destination, Endpoint]] = Counter()
        for entry in (each for each in entries if each.service):
            protocol, _, _, ip, port = entry.key
            counter = self.active if entry.state == "ESTABLISHED" else self.inactive
            counter[Destination(ip, port, protocol), entry.endpoint] += 1


def real_servers(service: ServiceRules, kind: str) -> tuple[Jump, ...]:
    """The endpoints behind one kind of address. IPVS cannot tell clients apart, so with the policy Local a node
    without endpoints lists those of the cluster."""
    is_local = service.internal_local if kind == CLUSTER_IP else service.external_local
    return (service.local if is_local else ()) or service.cluster


def virtual_server(to: Destination, service: ServiceRules, scheduler: str) -> str:
    flags = " (mh-port)" if scheduler == "mh" else ""
    persistent = f" persistent {service.affinity_s}" if service.affinity_s else ""
    return f"{to.protocol:<4} {with_port(to.ip, to.port)} {scheduler}{flags}{persistent}"


def listing(table: RuleTable, node_ip: str, scheduler: str, entries: Iterable[Tracked] = ()) -> str:
    return _HEAD + rows(table, node_ip, scheduler, entries)


def rows(table: RuleTable, node_ip: str, scheduler: str, entries: Iterable[Tracked]) -> str:
    """``entries``: the node's connections. A removed endpoint stays with the weight 0 while it has some over TCP."""
    known = Connections(entries)
    servers = [(to, kind, service) for service in table.services.values() for to, kind in service.destinations]
    servers += [(Destination(node_ip, service.node_port, service.protocol), NODE_PORT, service)
                for service in table.services.values() if service.node_port]
    lines: list[str] = []
    for to, kind, service in sorted(servers, key=lambda one: (one[0].protocol, ip_address(one[0].ip).packed, one[0])):
        lines.append(virtual_server(to, service, scheduler))
        weights = {one: 0 for server, one in (*known.active, *known.inactive) if server == to and to.protocol == "TCP"}
        weights |= {jump.endpoint: 1 for jump in real_servers(service, kind)}
        lines += (
            f"  -> {one!s:<28} Masq    {weights[one]:<6} {known.active[to, one]:<10} {known.inactive[to, one]:<10}"
            for one in sorted(weights)
        )
    return "".join(f"{line}\n" for line in lines)
