"""The iptables rules of the mode IPVS. IPVS only chooses endpoints; these rules masquerade and filter packets, and find
their addresses in ipsets (``pkg/proxy/ipvs/proxier.go``)."""

from __future__ import annotations

import re

from orrery.machinery.ip_families import IPV4, as_block, family_of
from orrery.node.proxy.config import ProxyConfig
from orrery.node.proxy.ipsets import SETS, Members, ipv6_name, members, node_port_sets
from orrery.node.proxy.iptables import FORWARD_ACCEPTED, LOOPBACK, MARK_MASQ, NAT_BASE, REJECT, Tables, by_chain
from orrery.node.proxy.rules import RuleTable

_RANGES = "KUBE-SOURCE-RANGES-FIREWALL"
_NAT_CHAINS = ("KUBE-LOAD-BALANCER", MARK_MASQ, "KUBE-NODE-PORT", "KUBE-POSTROUTING", "KUBE-SERVICES")
_FILTER_CHAINS = ("KUBE-FORWARD", "KUBE-IPVS-FILTER", "KUBE-IPVS-OUT-FILTER", "KUBE-NODE-PORT", "KUBE-PROXY-FIREWALL",
                  _RANGES)
_FILTER_JUMPS = (
    ("INPUT", "kubernetes ipvs access filter", "KUBE-IPVS-FILTER"),
    ("INPUT", "kube-proxy firewall rules", "KUBE-PROXY-FIREWALL"),
    ("INPUT", "kubernetes health check rules", "KUBE-NODE-PORT"),
    ("FORWARD", "kube-proxy firewall rules", "KUBE-PROXY-FIREWALL"),
    ("FORWARD", "kubernetes forwarding rules", "KUBE-FORWARD"),
    ("OUTPUT", "kubernetes ipvs access filter", "KUBE-IPVS-OUT-FILTER"),
)
_HEALTH = "KUBE-HEALTH-CHECK-NODE-PORT"
_OPEN = ("KUBE-LOAD-BALANCER", "KUBE-CLUSTER-IP", "KUBE-EXTERNAL-IP", "KUBE-EXTERNAL-IP-LOCAL", _HEALTH)
_FROM_OUTSIDE = "-m physdev ! --physdev-is-in -m addrtype ! --src-type LOCAL"
_SET_NAME = re.compile(r"(?<=--match-set )\S+")
_TO_NODE = "-m addrtype --dst-type LOCAL"


def tables(table: RuleTable, node_ip: str, config: ProxyConfig) -> Tables:
    sets, family = members(table, node_ip), family_of(node_ip)

    def named(rules: list[str]) -> list[str]:
        return rules if family == IPV4 else [_SET_NAME.sub(lambda name: ipv6_name(name[0]), rule) for rule in rules]

    return {
        **by_chain("filter", _FILTER_CHAINS, named(_filter_rules(table, sets, node_ip))),
        **by_chain("nat", _NAT_CHAINS, named(_nat_rules(sets, config, family))),
    }


def _in_set(name: str) -> str:
    return f"-m set --match-set {name} {SETS[name][0].fields}"


def _commented(name: str) -> str:
    comment = SETS[name][1].replace("'", "\\'")
    return f'-m comment --comment "Kubernetes {comment}" {_in_set(name)}'


def _if_used(sets: Members, start: str, name: str, *ends: str) -> list[str]:
    """The rules for a set, which exist only while it has entries."""
    return [f"-A {start} {_commented(name)} {end}" for end in ends if sets[name]]


def _nat_rules(sets: Members, config: ProxyConfig, family: str) -> list[str]:
    clients = "" if config.masquerade_all else f" ! -s {config.cluster_cidr}"
    mark, accept = f"-j {MARK_MASQ}", (f"{_FROM_OUTSIDE} -j ACCEPT", f"{_TO_NODE} -j ACCEPT")
    rules = [
        *_if_used(sets, "KUBE-POSTROUTING", "KUBE-LOOP-BACK", "-j MASQUERADE"),
        *NAT_BASE,
        *_if_used(sets, "KUBE-LOAD-BALANCER", "KUBE-LOAD-BALANCER-LOCAL", "-j RETURN"),
        f"-A KUBE-LOAD-BALANCER {mark}",
        f"-A KUBE-SERVICES -s {LOOPBACK[family]} -j RETURN",
        *_if_used(sets, "KUBE-SERVICES", "KUBE-LOAD-BALANCER", "-j KUBE-LOAD-BALANCER"),
        *_if_used(sets, f"KUBE-SERVICES{clients}", "KUBE-CLUSTER-IP", mark),
        *_if_used(sets, "KUBE-SERVICES", "KUBE-EXTERNAL-IP", mark, *accept),
        *_if_used(sets, "KUBE-SERVICES", "KUBE-EXTERNAL-IP-LOCAL", *accept),
        f"-A KUBE-SERVICES {_TO_NODE} -j KUBE-NODE-PORT",
        *(f"-A KUBE-SERVICES {_in_set(name)} -j ACCEPT" for name in ("KUBE-CLUSTER-IP", "KUBE-LOAD-BALANCER")
          if sets[name]),
    ]
    for protocol in ("TCP", "UDP", "SCTP"):
        (every, local), start = node_port_sets(protocol), f"KUBE-NODE-PORT -p {protocol.lower()}"
        rules += [*_if_used(sets, start, local, "-j RETURN"), *_if_used(sets, start, every, mark)]
    return rules


def _filter_rules(table: RuleTable, sets: Members, node_ip: str) -> list[str]:
    closed_to_node = [to for each in table.services.values() if not each.allows(node_ip) for to in each.balancers]
    return [
        *(f'-A {chain} -m comment --comment "{comment}" -j {target}' for chain, comment, target in _FILTER_JUMPS),
        *FORWARD_ACCEPTED,
        *(f"-A KUBE-IPVS-FILTER {_in_set(name)} -j RETURN" for name in _OPEN),
        f"-A KUBE-IPVS-FILTER -m conntrack --ctstate NEW {_in_set('KUBE-IPVS-IPS')} -j {REJECT[family_of(node_ip)]}",
        *(f"-A KUBE-IPVS-OUT-FILTER -s {as_block(to.ip)} -m ipvs --vproto {to.protocol.lower()} --vaddr {to.ip} "
          f"--vport {to.port} -j DROP" for to in closed_to_node),
        f"-A KUBE-NODE-PORT {_commented(_HEALTH)} -j ACCEPT",
        *_if_used(sets, "KUBE-PROXY-FIREWALL", "KUBE-LOAD-BALANCER-FW", f"-j {_RANGES}"),
        *_if_used(sets, _RANGES, "KUBE-LOAD-BALANCER-SOURCE-CIDR", "-j RETURN"),
        *_if_used(sets, _RANGES, "KUBE-LOAD-BALANCER-SOURCE-IP", "-j RETURN"),
        f"-A {_RANGES} -j DROP",
    ]
