"""The rules as ``nft list ruleset`` prints them (``pkg/proxy/nftables``).

Maps lead from an address to the chain of a Service in one step, however many Services there are. Only Services with
ClientIP affinity have a chain for each endpoint. """

from __future__ import annotations

import base64
import hashlib
import re
from collections.abc import Iterable, Sequence
from functools import lru_cache
from ipaddress import IPv4Network, IPv6Address, IPv6Network, collapse_addresses

from orrery.machinery.ip_families import IPV4, family_of, without_full_mask
from orrery.node.proxy.config import ProxyConfig
from orrery.node.proxy.rules import CLUSTER_IP, Jump, RuleTable, ServiceRules

_SERVICE_KEY = "ipv4_addr . inet_proto . inet_service"
_NODE_PORT_KEY = "inet_proto . inet_service"
_PROTOCOL_NUMBERS = {"tcp": 6, "udp": 17, "sctp": 132}
_IP = re.compile(r"(?<![\w/-])ip(?= (?:[sd]addr|to|kube-proxy) )")
_MARK = "meta mark set meta mark | 0x00004000"


def chain_of(kind: str, service: ServiceRules, jump: Jump | None = None) -> str:
    """The name of a chain: ``service-ULMVA6XW-ns1/svc1/tcp/p80``."""
    owner, _, port = service.name.partition(":")
    name = f"{owner}/{service.protocol.lower()}/{port}"
    return f"{kind}-{_hashed(name if jump is None else name + endpoint_suffix(jump))}"


def endpoint_suffix(jump: Jump) -> str:
    """How the names of an endpoint's chain and set end. A name cannot have colons."""
    return f"__{jump.endpoint.ip.replace(':', '.')}/{jump.endpoint.port}"


@lru_cache(maxsize=4096)
def _hashed(name: str) -> str:
    return f"{base64.b32encode(hashlib.sha256(name.encode()).digest()).decode()[:8]}-{name}"


def ruleset(table: RuleTable, node: str, node_ip: str, config: ProxyConfig) -> str:
    """The table of kube-proxy for the IP family of ``node_ip``. ``node``: the name of this one."""
    services = [*table.services.values()]
    lines = ["table ip kube-proxy {", '\tcomment "rules for kube-proxy"', *_sets(services, node, node_ip),
             *_maps(services), *_affinity_sets(services), *_base(config)]
    for service in services:
        lines += _chains(service, node_ip, config.cluster_cidr)
    text = "\n".join([*lines[:-1], "}"]) + "\n"
    return text if family_of(node_ip) == IPV4 else _IP.sub("ip6", text).replace("ipv4_addr", "ipv6_addr")


def _block(head: str, *lines: str) -> list[str]:
    return [f"\t{head} {{", *(f"\t\t{line}" for line in lines), "\t}", ""]


def _elements(elements: Iterable[str], in_a_line: int = 1) -> list[str]:
    found = sorted(elements, key=_order)
    lines = ",\n\t\t\t     ".join(", ".join(found[at : at + in_a_line]) for at in range(0, len(found), in_a_line))
    return [f"elements = {{ {lines} }}"] if found else []


def _order(element: str) -> list[int]:
    """nft sorts a key of several parts from its end, also within an address."""
    parts = [part.partition(" ")[0] for part in element.split(" . ")]
    numbers = [number for part in parts for number in _numbers(part)]
    return numbers[::-1] if parts[1:] else numbers


def _numbers(part: str) -> list[int]:
    if family_of(part) == IPV4:
        return [_PROTOCOL_NUMBERS.get(each) or int(each) for each in part.split(".")]
    return [*IPv6Address(part).packed]


def _duration(seconds: int) -> str:
    parts = ((seconds // 86400, "d"), (seconds // 3600 % 24, "h"), (seconds // 60 % 60, "m"), (seconds % 60, "s"))
    return "".join(f"{count}{unit}" for count, unit in parts if count)


def _ranges(blocks: Sequence[str]) -> str:
    ipv4 = collapse_addresses(IPv4Network(block) for block in blocks if family_of(block) == IPV4)
    ipv6 = collapse_addresses(IPv6Network(block) for block in blocks if family_of(block) != IPV4)
    found = [without_full_mask(str(block)) for block in (*ipv4, *ipv6)]
    return f"{{ {', '.join(found)} }}" if len(found) > 1 else found[0]


def _sets(services: Sequence[ServiceRules], node: str, node_ip: str) -> list[str]:
    addresses = dict.fromkeys(service.destinations[0][0].ip for service in services)
    in_a_line = 2 if family_of(node_ip) == IPV4 else 1
    own = {
        f"{jump.endpoint.ip} . {jump.endpoint.ip} . {service.protocol.lower()} . {jump.endpoint.port}": None
        for service in services for jump in service.every if jump.endpoint.node == node
    }  # a Pod that reaches itself through its Service
    return [
        *_block("set cluster-ips", "type ipv4_addr", 'comment "Active ClusterIPs"', *_elements(addresses, in_a_line)),
        *_block("set nodeport-ips", "type ipv4_addr", 'comment "IPs that accept NodePort traffic"',
                *_elements([node_ip])),
        *_block("set hairpin-connections", "type ipv4_addr . ipv4_addr . inet_proto . inet_service",
                'comment "service hairpin connections"', *_elements(own)),
    ]


def _affinity_sets(services: Sequence[ServiceRules]) -> list[str]:
    return [line for service in services if service.affinity_s for jump in service.every
            for line in _block(f"set {chain_of('affinity', service, jump)}", "type ipv4_addr", "size 65535",
                               "flags dynamic,timeout", f"timeout {_duration(service.affinity_s)}")]


def _maps(services: Sequence[ServiceRules]) -> list[str]:
    reached, refused, ports, refused_ports = list[str](), list[str](), list[str](), list[str]()
    for service in services:
        verdict = "drop" if service.exist else "goto reject-chain"
        outside = service.local if service.external_local else service.cluster
        for destination, kind in service.destinations:
            key = f"{destination.ip} . {destination.protocol.lower()} . {destination.port}"
            if kind == CLUSTER_IP and service.jumps:
                chain = chain_of("local" if service.internal_local else "service", service)
                reached.append(f"{key} : goto {chain}")
            elif kind != CLUSTER_IP and service.cluster:
                reached.append(f"{key} : goto {chain_of('external', service)}")
            if not (service.jumps if kind == CLUSTER_IP else outside):
                refused.append(f'{key} comment "{service.name}" : {verdict}')
        if service.node_port:
            key = f"{service.protocol.lower()} . {service.node_port}"
            if service.cluster:
                ports.append(f"{key} : goto {chain_of('external', service)}")
            if not outside:
                refused_ports.append(f'{key} comment "{service.name}" : {verdict}')
    return [line for name, key, comment, elements in (
        ("service-ips", _SERVICE_KEY, "ClusterIP, ExternalIP and LoadBalancer IP traffic", reached),
        ("service-nodeports", _NODE_PORT_KEY, "NodePort traffic", ports),
        ("no-endpoint-services", _SERVICE_KEY, "vmap to drop or reject packets to services with no endpoints", refused),
        ("no-endpoint-nodeports", _NODE_PORT_KEY,
         "vmap to drop or reject packets to service nodeports with no endpoints", refused_ports),
        ("firewall-ips", _SERVICE_KEY, "destinations that are subject to LoadBalancerSourceRanges", [
            f"{destination.ip} . {destination.protocol.lower()} . {destination.port} : "
            f"goto {chain_of('firewall', service)}"
            for service in services if service.sources for destination in service.balancers]),
    ) for line in _block(f"map {name}", f"type {key} : verdict", f'comment "{comment}"', *_elements(elements))
    ]


def _base(config: ProxyConfig) -> list[str]:
    """The chains that every packet passes."""
    hooks = (("nat-prerouting", "nat", "prerouting", "dstnat", ("jump services",)),
             ("nat-output", "nat", "output", "-100", ("jump services",)),
             ("nat-postrouting", "nat", "postrouting", "srcnat", ("jump masquerading",)),
             ("filter-prerouting-pre-dnat", "filter", "prerouting", "dstnat - 10",
              ("ct state new jump firewall-check",)),
             ("filter-output-pre-dnat", "filter", "output", "-110", ("ct state new jump firewall-check",)),
             ("filter-input", "filter", "input", "filter",
              ("ct state new jump nodeport-endpoints-check", "ct state new jump service-endpoints-check")),
             ("filter-forward", "filter", "forward", "filter",
              ("ct state new jump service-endpoints-check", "ct state new jump cluster-ips-check")),
             ("filter-output", "filter", "output", "filter",
              ("ct state new jump service-endpoints-check", "ct state new jump cluster-ips-check")))
    found: list[str] = []
    for name, kind, hook, priority, rules in hooks:
        found += _block(f"chain {name}", f"type {kind} hook {hook} priority {priority}; policy accept;", *rules)
    return [
        *found,
        *_block("chain services",
                f'ip daddr @cluster-ips {_MARK} comment "masquerade all clusterIP traffic"' if config.masquerade_all
                else f"ip daddr @cluster-ips ip saddr != {config.cluster_cidr} {_MARK} "
                'comment "masquerade clusterIP traffic from outside cluster"',
                "ip daddr . meta l4proto . th dport vmap @service-ips",
                "ip daddr @nodeport-ips meta l4proto . th dport vmap @service-nodeports"),
        *_block("chain service-endpoints-check", "ip daddr . meta l4proto . th dport vmap @no-endpoint-services"),
        *_block("chain nodeport-endpoints-check",
                "ip daddr @nodeport-ips meta l4proto . th dport vmap @no-endpoint-nodeports"),
        *_block("chain cluster-ips-check",
                'ip daddr @cluster-ips reject comment "Reject traffic to invalid ports of ClusterIPs"',
                f'ip daddr {config.service_cidr} drop comment "Drop traffic to unallocated ClusterIPs"'),
        *_block("chain firewall-check", "ip daddr . meta l4proto . th dport vmap @firewall-ips"),
        *_block("chain reject-chain", 'comment "helper for @no-endpoint-services / @no-endpoint-nodeports"', "reject"),
        *_block("chain masquerading",
                "meta mark & 0x00004000 != 0x00000000 meta mark set meta mark ^ 0x00004000 masquerade fully-random",
                "ct status dnat ip saddr . ip daddr . meta l4proto . th dport @hairpin-connections masquerade "
                "fully-random"),
    ]


def _chains(service: ServiceRules, node_ip: str, cluster_cidr: str) -> list[str]:
    """The chains of a Service port."""
    found: list[str] = []
    own, external = chain_of("service", service), chain_of("external", service)
    if service.cluster:
        found += _block(f"chain {own}", *_balancing(service, service.cluster))
    if service.local and (service.internal_local or service.external_local):
        found += _block(f"chain {chain_of('local', service)}", *_balancing(service, service.local))
    if service.is_external and service.cluster:
        rules = [f'{_MARK} comment "masquerade"']
        if service.external_local:
            rules = [
                f'ip saddr {cluster_cidr} goto {own} comment "short-circuit pod traffic"',
                f'fib saddr type local {_MARK} comment "masquerade local traffic"',
                f'fib saddr type local goto {own} comment "short-circuit local traffic"',
            ]
        target = chain_of("local", service) if service.external_local else own
        found += _block(f"chain {external}", *rules, *([f"goto {target}"] if service.local or target == own else []))
    if service.sources:
        allowed = _ranges(service.allowed_sources(node_ip))
        found += _block(f"chain {chain_of('firewall', service)}", f"ip saddr != {allowed} drop")
    for jump in service.every if service.affinity_s else ():
        found += _block(
            f"chain {chain_of('endpoint', service, jump)}",
            f"update @{chain_of('affinity', service, jump)} {{ ip saddr }}",
            f"meta l4proto {service.protocol.lower()} dnat to {jump.endpoint}",
        )
    return found


def _balancing(service: ServiceRules, jumps: Sequence[Jump]) -> list[str]:
    protocol = service.protocol.lower()
    if service.affinity_s:
        kept = [f"ip saddr @{chain_of('affinity', service, jump)} goto {chain_of('endpoint', service, jump)}"
                for jump in jumps]
        chains = ", ".join(f"{at} : goto {chain_of('endpoint', service, jump)}" for at, jump in enumerate(jumps))
        return [*kept, f"numgen random mod {len(jumps)} vmap {{ {chains} }}"]
    if len(jumps) == 1:
        return [f"meta l4proto {protocol} dnat to {jumps[0].endpoint}"]
    targets = ", ".join(f"{at} : {jump.endpoint.ip} . {jump.endpoint.port}" for at, jump in enumerate(jumps))
    return [f"meta l4proto {protocol} dnat ip to numgen random mod {len(jumps)} map {{ {targets} }}"]
