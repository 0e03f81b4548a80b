"""The sets of addresses and ports of the mode IPVS, as ``ipset list`` prints them (``pkg/proxy/ipvs/ipset.go``).

With them, the number of iptables rules does not grow with the number of Services. """

from __future__ import annotations

from typing import NamedTuple
from zlib import crc32

from orrery.node.proxy.rules import CLUSTER_IP, EXTERNAL_IP, Destination, RuleTable, ServiceRules, is_in


class SetType(NamedTuple):
    """``fields``: the parts of a packet that are compared; ``empty_bytes`` and ``entry_bytes``: its memory."""

    name: str
    fields: str
    revision: int
    empty_bytes: int
    entry_bytes: int


_IP, _PORT = SetType("hash:ip", "dst", 5, 200, 40), SetType("bitmap:port", "dst", 3, 8264, 0)
_IP_PORT = SetType("hash:ip,port", "dst,dst", 6, 200, 48)
_WITH_SOURCE = SetType("hash:ip,port,ip", "dst,dst,src", 6, 208, 56)
_WITH_NETWORK = SetType("hash:ip,port,net", "dst,dst,src", 8, 464, 64)
_LOCAL, _BALANCER = "with externalTrafficPolicy=local", "service load balancer ip + port"
_HASHED = "with type 'hash ip:port'"

SETS: dict[str, tuple[SetType, str]] = {
    "KUBE-LOOP-BACK": (_WITH_SOURCE, "endpoints dst ip:port, source ip for solving hairpin purpose"),
    "KUBE-CLUSTER-IP": (_IP_PORT, "service cluster ip + port for masquerade purpose"),
    "KUBE-EXTERNAL-IP": (_IP_PORT, "service external ip + port for masquerade and filter purpose"),
    "KUBE-EXTERNAL-IP-LOCAL": (_IP_PORT, f"service external ip + port {_LOCAL}"),
    "KUBE-LOAD-BALANCER": (_IP_PORT, "service lb portal"),
    "KUBE-LOAD-BALANCER-FW": (_IP_PORT, f"{_BALANCER} for load balancer with sourceRange"),
    "KUBE-LOAD-BALANCER-LOCAL": (_IP_PORT, f"{_BALANCER} {_LOCAL}"),
    "KUBE-LOAD-BALANCER-SOURCE-IP": (_WITH_SOURCE, f"{_BALANCER} + source IP for packet filter purpose"),
    "KUBE-LOAD-BALANCER-SOURCE-CIDR": (_WITH_NETWORK, f"{_BALANCER} + source cidr for packet filter purpose"),
    "KUBE-NODE-PORT-TCP": (_PORT, "nodeport TCP port for masquerade purpose"),
    "KUBE-NODE-PORT-LOCAL-TCP": (_PORT, f"nodeport TCP port {_LOCAL}"),
    "KUBE-NODE-PORT-UDP": (_PORT, "nodeport UDP port for masquerade purpose"),
    "KUBE-NODE-PORT-LOCAL-UDP": (_PORT, f"nodeport UDP port {_LOCAL}"),
    "KUBE-NODE-PORT-SCTP-HASH": (_IP_PORT, f"nodeport SCTP port for masquerade purpose {_HASHED}"),
    "KUBE-NODE-PORT-LOCAL-SCTP-HASH": (_IP_PORT, f"nodeport SCTP port {_LOCAL} {_HASHED}"),
    "KUBE-HEALTH-CHECK-NODE-PORT": (_PORT, "health check node port"),
    "KUBE-IPVS-IPS": (_IP, ""),
}
"""By name: the type, and the comment of the rules that use it, after the word "Kubernetes"."""

Members = dict[str, dict[str, None]]
_LONGEST_NAME = 31


def ipv6_name(name: str) -> str:
    """The name of the same set for IPv6."""
    return name.replace("KUBE-", "KUBE-6-", 1)[:_LONGEST_NAME]


_IPV4_NAMES = {ipv6_name(name): name for name in SETS}


def members(table: RuleTable, node_ip: str) -> Members:
    """The entries of every set, by its name for IPv4."""
    found: Members = {name: {} for name in SETS}
    for service in table.services.values():
        for name, entry in _entries(service, node_ip):
            found[name][entry] = None
    return found


def node_port_sets(protocol: str) -> tuple[str, str]:
    """The sets with all node ports of a protocol, and with those of the policy Local."""
    suffix = "SCTP-HASH" if protocol == "SCTP" else protocol
    return f"KUBE-NODE-PORT-{suffix}", f"KUBE-NODE-PORT-LOCAL-{suffix}"


def _key(to: Destination) -> str:
    return f"{to.ip},{to.protocol.lower()}:{to.port}"


def _entries(service: ServiceRules, node_ip: str) -> list[tuple[str, str]]:
    own = [Destination(each.ip, each.port, service.protocol) for each in sorted(service.on_node, key=str)]
    found = [("KUBE-LOOP-BACK", f"{_key(to)},{to.ip}") for to in own]
    for to, kind in service.destinations:
        if to.ip != node_ip:
            found.append(("KUBE-IPVS-IPS", to.ip))
        if kind == CLUSTER_IP:
            found.append(("KUBE-CLUSTER-IP", _key(to)))
        elif kind == EXTERNAL_IP:
            found.append(("KUBE-EXTERNAL-IP-LOCAL" if service.external_local else "KUBE-EXTERNAL-IP", _key(to)))
        else:
            found += _balancer_entries(service, to, node_ip)
    if service.node_port:
        is_hashed = service.protocol == "SCTP"
        entry = _key(Destination(node_ip, service.node_port, "SCTP")) if is_hashed else str(service.node_port)
        found += [(name, entry) for name in node_port_sets(service.protocol)[: 1 + service.external_local]]
    if service.health_port:
        found.append(("KUBE-HEALTH-CHECK-NODE-PORT", str(service.health_port)))
    return found


def _balancer_entries(service: ServiceRules, to: Destination, node_ip: str) -> list[tuple[str, str]]:
    found = [("KUBE-LOAD-BALANCER", _key(to))]
    if service.external_local:
        found.append(("KUBE-LOAD-BALANCER-LOCAL", _key(to)))
    for block in service.sources:
        found += [("KUBE-LOAD-BALANCER-FW", _key(to)), ("KUBE-LOAD-BALANCER-SOURCE-CIDR", f"{_key(to)},{block}")]
        if is_in(node_ip, block):
            found.append(("KUBE-LOAD-BALANCER-SOURCE-IP", f"{_key(to)},{to.ip}"))
    return found


def contains(sets: Members, name: str, source: str, to: Destination) -> bool:
    """Whether a packet is in a set."""
    name = _IPV4_NAMES.get(name, name)
    kind = SETS[name][0]
    if kind == _WITH_NETWORK:
        entries = (entry.rpartition(",") for entry in sets[name])
        return any(key == _key(to) and is_in(source, block) for key, _, block in entries)
    keys = {_IP: to.ip, _PORT: str(to.port), _IP_PORT: _key(to), _WITH_SOURCE: f"{_key(to)},{source}"}
    return keys[kind] in sets[name]


def listing(sets: Members, name: str, rules: str) -> str:
    """One set. ``rules``: the output of ``iptables-save``, which refers to it."""
    usual, family = _IPV4_NAMES.get(name, name), "inet6" if name in _IPV4_NAMES else "inet"
    kind, entries = SETS[usual][0], sets[usual]
    hashed = f"family {family} hashsize 1024 maxelem 65536 bucketsize 12 initval 0x{crc32(name.encode()):08x}"
    lines = [
        f"Name: {name}", f"Type: {kind.name}", f"Revision: {kind.revision}",
        f"Header: {'range 0-65535' if kind == _PORT else hashed}",
        f"Size in memory: {kind.empty_bytes + kind.entry_bytes * len(entries)}",
        f"References: {rules.count(f'--match-set {name} ')}", f"Number of entries: {len(entries)}", "Members:",
        *(sorted(entries, key=int) if kind == _PORT else entries),
    ]
    return "".join(f"{line}\n" for line in lines)
