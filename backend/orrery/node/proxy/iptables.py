"""The rules as ``iptables-save`` prints them, in the modes iptables and userspace (``pkg/proxy/iptables``).

A packet to a Service's address goes to its KUBE-SVC chain (KUBE-EXT from outside); there each rule but the last takes
it with a probability, so that every endpoint is equally likely; a KUBE-SEP chain stands for one endpoint and rewrites
the destination. """

from __future__ import annotations

from collections.abc import Iterable
from zlib import crc32

from orrery.machinery.ip_families import IPV4, IPV6, as_block, family_of, with_port
from orrery.node.proxy.config import ProxyConfig
from orrery.node.proxy.rules import BALANCER_IP, CLUSTER_IP, Destination, Jump, RuleTable, ServiceRules

MARK_MASQ = "KUBE-MARK-MASQ"
LOOPBACK = {IPV4: "127.0.0.0/8", IPV6: "::1/128"}
REJECT = {IPV4: "REJECT --reject-with icmp-port-unreachable", IPV6: "REJECT --reject-with icmp6-port-unreachable"}
_WHOLE_ADDRESS = {IPV4: "255.255.255.255", IPV6: ":".join(["ffff"] * 8)}
_CANARY = "KUBE-PROXY-CANARY"  # an empty chain, by which kube-proxy notices that a table was flushed
_BUILT_IN = {
    "mangle": ("PREROUTING", "INPUT", "FORWARD", "OUTPUT", "POSTROUTING"),
    "filter": ("INPUT", "FORWARD", "OUTPUT"),
    "nat": ("PREROUTING", "INPUT", "OUTPUT", "POSTROUTING"),
}
_FILTER_CHAINS = ("KUBE-EXTERNAL-SERVICES", "KUBE-FIREWALL", "KUBE-FORWARD", "KUBE-NODEPORTS", _CANARY,
                  "KUBE-PROXY-FIREWALL", "KUBE-SERVICES")
_NAT_CHAINS = (MARK_MASQ, "KUBE-NODEPORTS", "KUBE-POSTROUTING", _CANARY, "KUBE-SERVICES")
_PROBABILITY_STEPS = 1 << 31  # the kernel keeps a probability as a whole number
_NEW = "-m conntrack --ctstate NEW"
FORWARD_ACCEPTED = (
    '-A KUBE-FORWARD -m comment --comment "kubernetes forwarding rules" -m mark --mark 0x4000/0x4000 -j ACCEPT',
    '-A KUBE-FORWARD -m comment --comment "kubernetes forwarding conntrack rule" -m conntrack --ctstate '
    "RELATED,ESTABLISHED -j ACCEPT",
)
_LOCALNET = (  # only IPv4 has NodePorts at the loopback address, and needs this protection
    f'-A KUBE-FIREWALL ! -s {LOOPBACK[IPV4]} -d {LOOPBACK[IPV4]} -m comment --comment "block incoming localnet '
    'connections" -m conntrack ! --ctstate RELATED,ESTABLISHED,DNAT -j DROP'
)
_FILTER_BASE = (
    "-A INPUT -j KUBE-FIREWALL",
    "-A OUTPUT -j KUBE-FIREWALL",
    f'-A INPUT {_NEW} -m comment --comment "kubernetes load balancer firewall" -j KUBE-PROXY-FIREWALL',
    '-A INPUT -m comment --comment "kubernetes health check service ports" -j KUBE-NODEPORTS',
    f'-A INPUT {_NEW} -m comment --comment "kubernetes externally-visible service portals" -j KUBE-EXTERNAL-SERVICES',
    f'-A FORWARD {_NEW} -m comment --comment "kubernetes load balancer firewall" -j KUBE-PROXY-FIREWALL',
    '-A FORWARD -m comment --comment "kubernetes forwarding rules" -j KUBE-FORWARD',
    f'-A FORWARD {_NEW} -m comment --comment "kubernetes service portals" -j KUBE-SERVICES',
    f'-A FORWARD {_NEW} -m comment --comment "kubernetes externally-visible service portals" -j KUBE-EXTERNAL-SERVICES',
    f'-A OUTPUT {_NEW} -m comment --comment "kubernetes load balancer firewall" -j KUBE-PROXY-FIREWALL',
    f'-A OUTPUT {_NEW} -m comment --comment "kubernetes service portals" -j KUBE-SERVICES',
    "-A KUBE-FORWARD -m conntrack --ctstate INVALID -m nfacct --nfacct-name  ct_state_invalid_dropped_pkts -j DROP",
    *FORWARD_ACCEPTED,
)
NAT_BASE = (
    '-A PREROUTING -m comment --comment "kubernetes service portals" -j KUBE-SERVICES',
    '-A OUTPUT -m comment --comment "kubernetes service portals" -j KUBE-SERVICES',
    '-A POSTROUTING -m comment --comment "kubernetes postrouting rules" -j KUBE-POSTROUTING',
    f"-A {MARK_MASQ} -j MARK --set-xmark 0x4000/0x4000",
    "-A KUBE-POSTROUTING -m mark ! --mark 0x4000/0x4000 -j RETURN",
    "-A KUBE-POSTROUTING -j MARK --set-xmark 0x4000/0x0",
    '-A KUBE-POSTROUTING -m comment --comment "kubernetes service traffic requiring SNAT" -j MASQUERADE --random-fully',
)

Tables = dict[str, dict[str, list[str]]]
"""The rules by table and chain, in the order in which iptables prints them."""


def tables(table: RuleTable, node_ip: str, config: ProxyConfig) -> Tables:
    """Those of the mode iptables, for the IP family of the node's address."""
    return {
        **by_chain("mangle", [_CANARY], ()), **by_chain("filter", *_filter(table, family_of(node_ip))),
        **by_chain("nat", *_nat(table, node_ip, config)),
    }


def by_chain(name: str, chains: Iterable[str], rules: Iterable[str]) -> Tables:
    """One table."""
    found: dict[str, list[str]] = {chain: [] for chain in (*_BUILT_IN[name], *sorted(chains))}
    for rule in rules:
        found[rule.split(" ", 2)[1]].append(rule)
    return {name: found}


def is_built_in(chain: str) -> bool:
    return not chain.startswith("KUBE-")


def save(found: Tables) -> str:
    lines: list[str] = []
    for name, chains in found.items():
        lines += [f"*{name}", *(f":{chain} {'ACCEPT' if is_built_in(chain) else '-'} [0:0]" for chain in chains),
                  *(rule for rules in chains.values() for rule in rules), "COMMIT"]
    return "".join(f"{line}\n" for line in lines)


def _filter(table: RuleTable, family: str) -> tuple[list[str], list[str]]:
    rules = [*_FILTER_BASE, *([_LOCALNET] if family == IPV4 else ())]
    for service in table.services.values():
        lacking = "has no local endpoints" if service.exist else "has no endpoints"
        target = "DROP" if service.exist else REJECT[family]
        for destination, kind in service.destinations:
            inside = kind == CLUSTER_IP
            if not (service.jumps if inside else _external(service)):
                chain = "KUBE-SERVICES" if inside else "KUBE-EXTERNAL-SERVICES"
                rules.append(f"-A {chain} {_to(destination, f'{service.name} {lacking}')} -j {target}")
            if kind == BALANCER_IP and service.sources and service.exist:
                why = f"{service.name} traffic not accepted by {service.chain.replace('-SVC-', '-FW-')}"
                rules.append(f"-A KUBE-PROXY-FIREWALL {_to(destination, why)} -j DROP")
        if service.node_port and not _external(service):
            protocol = service.protocol.lower()
            rules.append(
                f'-A KUBE-EXTERNAL-SERVICES -p {protocol} -m comment --comment "{service.name} {lacking}" '
                f"-m addrtype --dst-type LOCAL -m {protocol} --dport {service.node_port} -j {target}"
            )
        if service.health_port:
            rules.append(
                f'-A KUBE-NODEPORTS -p tcp -m comment --comment "{service.name} health check node port" '
                f"-m tcp --dport {service.health_port} -j ACCEPT"
            )
    return [*_FILTER_CHAINS], rules


def _external(service: ServiceRules) -> tuple[Jump, ...]:
    return service.local if service.external_local else service.cluster


def _to(destination: Destination, comment: str) -> str:
    protocol, port = destination.protocol.lower(), destination.port
    block = as_block(destination.ip)
    return f'-d {block} -p {protocol} -m comment --comment "{comment}" -m {protocol} --dport {port}'


def _nat(table: RuleTable, node_ip: str, config: ProxyConfig) -> tuple[list[str], list[str]]:
    chains, entries, ports, rules = [*_NAT_CHAINS], list[str](), list[str](), list[str]()
    family = family_of(node_ip)
    for service in table.services.values():
        if not service.every:
            continue
        svc, svl, ext, fw = _chains_of(service)
        for destination, kind in service.destinations:
            target = (svl if service.internal_local else svc) if kind == CLUSTER_IP else ext
            target = fw if kind == BALANCER_IP and service.sources else target
            if kind != CLUSTER_IP or service.jumps:
                entries.append(f"-A KUBE-SERVICES {_to(destination, f'{service.name} {kind}')} -j {target}")
        if service.node_port:
            protocol = service.protocol.lower()
            match = f'-p {protocol} -m comment --comment "{service.name}" -m {protocol} --dport {service.node_port}'
            counted = "-m nfacct --nfacct-name  localhost_nps_accepted_pkts"
            if family == IPV4:
                ports.append(f"-A KUBE-NODEPORTS -d {LOOPBACK[IPV4]} {match} {counted} -j {ext}")
            ports.append(f"-A KUBE-NODEPORTS {match} -j {ext}")
        own = _service(service, node_ip, config)
        chains += dict.fromkeys(rule.split(" ", 2)[1] for rule in own)
        rules += own
    but = f"! -d {LOOPBACK[IPV6]} " if family == IPV6 else ""
    last = (
        f'-A KUBE-SERVICES {but}-m comment --comment "kubernetes service nodeports; NOTE: this must be the last rule '
        'in this chain" -m addrtype --dst-type LOCAL -j KUBE-NODEPORTS'
    )
    return chains, [*NAT_BASE, *ports, *entries, last, *rules]


def _chains_of(service: ServiceRules) -> list[str]:
    return [service.chain.replace("-SVC-", f"-{kind}-") for kind in ("SVC", "SVL", "EXT", "FW")]


def _service(service: ServiceRules, node_ip: str, config: ProxyConfig) -> list[str]:
    """The chains of one Service port."""
    name, rules, cluster_cidr = service.name, list[str](), config.cluster_cidr
    svc, svl, ext, fw = _chains_of(service)
    if service.is_external:
        about = f"{name} external destinations"
        if service.external_local:
            local = "-m addrtype --src-type LOCAL"
            rules += [
                f'-A {ext} -s {cluster_cidr} -m comment --comment "pod traffic for {about}" -j {svc}',
                f'-A {ext} -m comment --comment "masquerade LOCAL traffic for {about}" {local} -j {MARK_MASQ}',
                f'-A {ext} -m comment --comment "route LOCAL traffic for {about}" {local} -j {svc}',
                *([f"-A {ext} -j {svl}"] if service.local else []),
            ]
        else:
            rules += [
                f'-A {ext} -m comment --comment "masquerade traffic for {about}" -j {MARK_MASQ}',
                f"-A {ext} -j {svc}",
            ]
    if service.sources:
        about = f'-m comment --comment "{name} loadbalancer IP"'
        rules += [f"-A {fw} -s {block} {about} -j {ext}" for block in service.allowed_sources(node_ip)]
        rules.append(f'-A {fw} -m comment --comment "other traffic to {name} will be dropped by KUBE-PROXY-FIREWALL"')
    if service.jumps:
        where = _to(service.destinations[0][0], f"{name} cluster IP")
        clients = "" if config.masquerade_all else f"! -s {cluster_cidr} "
        rules.append(f"-A {svl if service.internal_local else svc} {clients}{where} -j {MARK_MASQ}")
    rules += _balancing(service, svc, service.cluster)
    if service.internal_local or service.external_local:
        rules += _balancing(service, svl, service.local)
    for jump in service.every:
        about, protocol = f'-m comment --comment "{name}"', service.protocol.lower()
        recent = f" -m recent --set {_recent(jump)}" if service.affinity_s else ""
        rules += [
            f"-A {jump.chain} -s {as_block(jump.endpoint.ip)} {about} -j {MARK_MASQ}",
            f"-A {jump.chain} -p {protocol} {about}{recent} -m {protocol} -j DNAT --to-destination {jump.endpoint}",
        ]
    return rules


def _recent(jump: Jump) -> str:
    return f"--name {jump.chain} --mask {_WHOLE_ADDRESS[family_of(jump.endpoint.ip)]} --rsource"


def _balancing(service: ServiceRules, chain: str, jumps: Iterable[Jump]) -> list[str]:
    rules = [
        f'-A {chain} -m comment --comment "{service.name} -> {jump.endpoint}" -m recent --rcheck --seconds '
        f"{service.affinity_s} --reap {_recent(jump)} -j {jump.chain}"
        for jump in jumps if service.affinity_s
    ]
    for jump in jumps:
        stored = round(round(jump.probability, 10) * _PROBABILITY_STEPS) / _PROBABILITY_STEPS
        chance = f"-m statistic --mode random --probability {stored:.11f} " if jump.probability < 1 else ""
        rules.append(f'-A {chain} -m comment --comment "{service.name} -> {jump.endpoint}" {chance}-j {jump.chain}')
    return rules


def userspace_tables(table: RuleTable, node_ip: str) -> Tables:
    """The mode userspace sends packets to ports at which kube-proxy itself listens. The node's own packets have other
    chains than those that arrive."""
    chains, rules = list[str](), list[str]()
    for hook, sender in (("PREROUTING", "CONTAINER"), ("OUTPUT", "HOST")):
        portals, ports = f"KUBE-PORTALS-{sender}", f"KUBE-NODEPORT-{sender}"
        chains += [portals, ports]
        rules += [
            f'-A {hook} -m comment --comment "handle ClusterIPs; NOTE: this must be before the NodePort rules" '
            f"-j {portals}",
            f'-A {hook} -m addrtype --dst-type LOCAL -m comment --comment "handle service NodePorts; NOTE: this must '
            f'be the last rule in the chain" -j {ports}',
        ]
        for service in table.services.values():
            protocol, port = service.protocol.lower(), proxy_port(service.name)
            own = with_port(node_ip, port)
            target = f"DNAT --to-destination {own}" if sender == "HOST" else f"REDIRECT --to-ports {port}"
            rules += [f"-A {portals} {_to(to, service.name)} -j {target}" for to, _ in service.destinations]
            if service.node_port:
                rules.append(f'-A {ports} -p {protocol} -m comment --comment "{service.name}" '
                             f"-m {protocol} --dport {service.node_port} -j {target}")
    return by_chain("nat", chains, rules)


def proxy_port(service: str) -> int:
    """The port at which kube-proxy accepts a Service's connections in the mode userspace."""
    return 32768 + crc32(service.encode()) % 28232
