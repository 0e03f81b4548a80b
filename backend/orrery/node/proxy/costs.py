"""What a new connection costs a node's kernel: the rules and tables that its first packet is compared with, if it goes
from a Pod to the last of many Services."""

from __future__ import annotations

from functools import cache
from ipaddress import IPv4Network

from orrery.node.proxy.config import IPTABLES, IPVS, KERNELSPACE, NFTABLES, USERSPACE, ProxyConfig
from orrery.node.proxy.matched import NodeRules, RoutedPacket
from orrery.node.proxy.rules import SERVICE_LABEL, build_rules

COMPARED = (IPTABLES, USERSPACE, NFTABLES, IPVS, KERNELSPACE)


def lookup_steps(mode: str, services: int) -> int:
    """Every further Service adds as many steps as the second one, so thousands need not be built."""
    first = counted_steps(mode, 1)
    return first + (counted_steps(mode, 2) - first) * (max(1, services) - 1)


@cache
def counted_steps(mode: str, services: int) -> int:
    """Builds the rules for Services with one endpoint each, and sends a packet through them."""
    config, objects, slices = ProxyConfig(mode=mode), [], []
    addresses, pods, ports = IPv4Network(config.service_cidr), IPv4Network(config.cluster_cidr), [{"port": 80}]
    for number in range(1, services + 1):
        about = {"namespace": "default", "name": f"s{number}", "labels": {SERVICE_LABEL: f"s{number}"}}
        objects.append({"metadata": about, "spec": {"clusterIP": str(addresses[number]), "ports": ports}})
        slices.append({"metadata": about, "ports": ports, "endpoints": [{"addresses": [str(pods[number])]}]})
    table = build_rules(objects, slices, "node")
    last = next(reversed(table.services.values()))
    packet = RoutedPacket(str(pods[-2]), last.destinations[0][0], last.jumps[0])
    return NodeRules(table, "node", "192.0.2.1", config).walk(packet).steps
