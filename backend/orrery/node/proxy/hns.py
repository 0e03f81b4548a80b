"""The rules of the mode kernelspace, as ``hnsdiag list`` prints them on Windows (``pkg/proxy/winkernel``).

Each address and port of a Service is a load balancer of the Host Networking Service; that of a NodePort has no virtual
IP. It names its endpoints by their IDs. A Service without endpoints has none. """

from __future__ import annotations

from hashlib import sha256

from orrery.node.proxy.rules import CLUSTER_IP, NODE_PORT, Jump, RuleTable, ServiceRules

_NETWORK = "cbr0"


def load_balancers(table: RuleTable, node_ip: str) -> str:
    rows = [
        balancer_row(service, kind, ip, node_ip) for service in table.services.values()
        for ip, kind in (*((to.ip, kind) for to, kind in service.destinations), ("", NODE_PORT))
        if (ip or service.node_port) and targets(service, kind)
    ]
    return "".join(f"{row}\n" for row in (f"{'ID':<36} | {'Virtual IPs':<16} | Direct IP IDs", *rows))


def endpoints(table: RuleTable, node_ip: str) -> str:
    addresses = dict.fromkeys(jump.endpoint.ip for service in table.services.values() for jump in service.every)
    rows = (endpoint_row(ip, node_ip) for ip in addresses)
    return "".join(f"{row}\n" for row in (f"{'Name':<16} {'ID':<36} Virtual Network Name", *rows))


def targets(service: ServiceRules, kind: str) -> tuple[Jump, ...]:
    """The endpoints of the load balancer for one kind of address. They are the same for all clients."""
    if kind == CLUSTER_IP:
        return service.jumps
    return service.local if service.external_local else service.cluster


def balancer_row(service: ServiceRules, kind: str, ip: str, node_ip: str) -> str:
    virtual = "" if kind == NODE_PORT else ip
    direct = " ".join(_guid(node_ip, jump.endpoint.ip) for jump in targets(service, kind))
    return f"{_guid(node_ip, service.name, virtual)} |  {virtual:<15} | {direct}"


def endpoint_row(ip: str, node_ip: str) -> str:
    return f"{'Ethernet':<16} {_guid(node_ip, ip)} {_NETWORK}"


def _guid(*parts: str) -> str:
    digits = sha256(" ".join(parts).encode()).hexdigest()
    return f"{digits[:8]}-{digits[8:12]}-4{digits[13:16]}-a{digits[17:20]}-{digits[20:32]}"
