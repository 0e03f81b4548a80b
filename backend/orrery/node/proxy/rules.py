"""kube-proxy's rules as data: Services and EndpointSlices in, one table for a node out (pure functions).

The table is the same for all modes; ``iptables``, ``ipvs`` and ``nftables`` print it as the real tools do. A packet to
the cluster IP follows the internal traffic policy; one to a NodePort, an external IP or a load balancer's address the
external policy. """

from __future__ import annotations

import base64
import hashlib
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass, field
from functools import lru_cache
from ipaddress import ip_address, ip_network
from typing import NamedTuple

from orrery.machinery.ip_families import IPV4, as_block, canonical, cluster_ips, family_of, with_port
from orrery.machinery.objects import Object, key_of, labels_of, namespace_of
from orrery.node.proxy.endpoints import Endpoint, Place, usable

SERVICE_LABEL = "kubernetes.io/service-name"
CLUSTER_IP, EXTERNAL_IP, BALANCER_IP, NODE_PORT = "cluster IP", "external IP", "loadbalancer IP", "node port"


class Destination(NamedTuple):
    """What a packet is addressed to."""

    ip: str
    port: int
    protocol: str


class Jump(NamedTuple):
    """A rule of a Service's chain: to this endpoint's chain, with a probability (1: always)."""

    chain: str
    probability: float
    endpoint: Endpoint


@dataclass(frozen=True, slots=True)
class ServiceRules:
    """One port of one Service. ``cluster`` and ``local`` are its endpoints for the two traffic policies. Without an
    endpoint, packets are rejected, or dropped if there are endpoints on other nodes (``exist``). ``sources``: the
    clients that may use the load balancer's address; empty: all."""

    name: str  # namespace/name:port
    chain: str
    destinations: tuple[tuple[Destination, str], ...]  # with their kinds, the cluster IP first
    node_port: int
    affinity_s: int  # timeout of ClientIP affinity; 0: no affinity
    cluster: tuple[Jump, ...]
    local: tuple[Jump, ...]
    exist: bool
    internal_local: bool = False
    external_local: bool = False
    sources: tuple[str, ...] = ()
    health_port: int = 0
    serving: tuple[Endpoint, ...] = field(default=(), compare=False)  # for conntrack; no rule depends on them
    on_node: tuple[Endpoint, ...] = field(default=(), compare=False)  # ready or not; only for an ipset of IPVS

    @property
    def protocol(self) -> str:
        return self.destinations[0][0].protocol

    @property
    def jumps(self) -> tuple[Jump, ...]:
        """The endpoints for traffic to the cluster IP."""
        return self.local if self.internal_local else self.cluster

    @property
    def every(self) -> tuple[Jump, ...]:
        """All endpoints that any rule leads to."""
        used = (*self.cluster, *(self.local if self.internal_local or self.external_local else ()))
        return tuple({jump.chain: jump for jump in used}.values())

    @property
    def balancers(self) -> list[Destination]:
        return [destination for destination, kind in self.destinations if kind == BALANCER_IP]

    def allows(self, client_ip: str) -> bool:
        """Whether a client may use the load balancer's address."""
        return not self.sources or any(is_in(client_ip, block) for block in self.sources)

    def allowed_sources(self, node_ip: str) -> list[str]:
        """The ranges in a node's rules. The node's own packets can have the load balancer's address as source."""
        return [*self.sources, *(as_block(to.ip) for to in self.balancers if self.allows(node_ip))]

    @property
    def is_external(self) -> bool:
        """Whether clients outside the cluster can use it."""
        return bool(self.node_port) or len(self.destinations) > 1

    def describe(self, chain: str = "") -> dict[str, object]:
        """As the trace shows it; ``chain``: its name in modes other than iptables."""
        return {
            "chain": chain or self.chain,
            "destinations": [f"{with_port(d.ip, d.port)}/{d.protocol}" for d, _ in self.destinations],
            "node_port": self.node_port,
            "affinity_s": self.affinity_s,
            "endpoints": [
                {"chain": j.chain, "endpoint": str(j.endpoint), "node": j.endpoint.node, "probability": j.probability}
                for j in self.jumps
            ],
        }


@dataclass(slots=True)
class RuleTable:
    """All rules of a node, by Service port name, and where packets enter."""

    services: dict[str, ServiceRules] = field(default_factory=dict)
    entries: dict[Destination, tuple[str, str]] = field(default_factory=dict)  # the Service port's name, and the kind
    node_ports: dict[tuple[int, str], str] = field(default_factory=dict)
    addresses: dict[str, tuple[str, str]] = field(default_factory=dict)  # the same by address, whatever the port

    def match(
        self, ip: str, port: int, protocol: str = "TCP", *, at_node: bool = False
    ) -> tuple[ServiceRules, str] | None:
        """The rules for packets to an address, and what kind of address it is. ``at_node``: the address is the node's,
        so that NodePorts count too."""
        name, kind = self.entries.get(Destination(ip, port, protocol), ("", ""))
        if not name and at_node:
            name, kind = self.node_ports.get((port, protocol), ""), NODE_PORT
        return (self.services[name], kind) if name else None

    @property
    def chains(self) -> int:
        return sum(1 + service.is_external + len(service.every) for service in self.services.values())

    @property
    def rules(self) -> int:
        return sum(
            len(s.destinations) + bool(s.node_port) + 2 * s.is_external + 3 * len(s.every)
            for s in self.services.values()
        )


class BuiltRules(NamedTuple):
    """The rules of one Service, and what they were built from."""

    sources: tuple[Place, Object, list[Object]]
    rules: tuple[ServiceRules, ...]


def build_rules(
    services: Iterable[Object], slices: Iterable[Object], node: str, zone: str = "", family: str = IPV4,
    built: dict[str, BuiltRules] | None = None,
) -> RuleTable:
    """The rules of a node for one IP family. Services without a cluster IP of that family have none. ``built`` keeps
    the rules from one call to the next, which then builds only those of Services that have changed."""
    by_service: dict[str, list[Object]] = {}
    for item in slices:
        owner = labels_of(item).get(SERVICE_LABEL)
        if owner:
            by_service.setdefault(f"{namespace_of(item)}/{owner}", []).append(item)
    place = Place(node, zone, family)
    built = {} if built is None else built
    before = built.copy()
    built.clear()
    for service in sorted(services, key=key_of):
        key = key_of(service)
        own, known = by_service.get(key, []), before.get(key)
        if known is None or known.sources != (place, service, own):
            known = BuiltRules((place, service, own), tuple(_service(service, own, place)))
        built[key] = known
    return table_of(rules for known in built.values() for rules in known.rules)


def table_of(services: Iterable[ServiceRules]) -> RuleTable:
    table = RuleTable()
    for rules in services:
        table.services[rules.name] = rules
        for destination, kind in rules.destinations:
            table.entries[destination] = table.addresses[destination.ip] = (rules.name, kind)
        if rules.node_port:
            table.node_ports[rules.node_port, rules.protocol] = rules.name
    return table


def choose(jumps: Iterable[Jump], draw: float) -> Jump | None:
    """The rule that matches a packet; ``draw`` in [0, 1) is the kernel's random number. None: no endpoint."""
    for jump in jumps:
        if draw < jump.probability:
            return jump
        draw = (draw - jump.probability) / (1 - jump.probability)
    return None


def changed(
    old: RuleTable, new: RuleTable, name_of: Callable[[ServiceRules], str] = lambda service: service.chain
) -> dict[str, object]:
    """The current rules of Service ports that changed; None for removed ones. ``name_of``: what the rules are
    called."""
    result: dict[str, object] = {
        name: service.describe(name_of(service)) for name, service in new.services.items()
        if old.services.get(name) != service
    }
    for name in old.services:
        if name not in new.services:
            result[name] = None
    return result


@lru_cache(maxsize=4096)
def is_in(ip: str, block: str) -> bool:
    """False also for a name, or an address of the other family."""
    try:
        return ip_address(ip) in ip_network(block, strict=False)
    except ValueError:
        return False


@lru_cache(maxsize=8192)  # the nodes of a cluster need the same names again and again
def chain_name(prefix: str, *parts: str) -> str:
    """The chain of a Service port or endpoint: a hash, as kube-proxy makes it."""
    digest = hashlib.sha256("".join(parts).encode()).digest()
    return f"{prefix}-{base64.b32encode(digest).decode()[:16]}"


def _service(service: Object, slices: list[Object], place: Place) -> Iterable[ServiceRules]:
    spec = service.get("spec") or {}
    cluster_ip = next((ip for ip in cluster_ips(spec) if family_of(ip) == place.family), "")
    if not cluster_ip or spec.get("type") == "ExternalName":
        return
    affinity = (spec.get("sessionAffinityConfig") or {}).get("clientIP") or {}
    affinity_s = int(affinity.get("timeoutSeconds") or 10800) if spec.get("sessionAffinity") == "ClientIP" else 0
    internal_local = spec.get("internalTrafficPolicy") == "Local"
    external_local = spec.get("externalTrafficPolicy") == "Local"
    outside = [*((ip, EXTERNAL_IP) for ip in spec.get("externalIPs") or ()),
               *((ip, BALANCER_IP) for ip in _balancers(service))]
    addresses = [(cluster_ip, CLUSTER_IP),
                 *((canonical(ip), kind) for ip, kind in outside if family_of(ip) == place.family)]
    sources = _sources(spec, place.family) if addresses[-1][1] == BALANCER_IP else ()
    for port in spec.get("ports") or ():
        protocol = str(port.get("protocol") or "TCP")
        name = key_of(service) + (f":{port['name']}" if port.get("name") else "")
        endpoints = usable(slices, str(port.get("name") or ""), protocol, place)
        only_local = internal_local and len(addresses) == 1 and not port.get("nodePort")
        yield ServiceRules(
            name=name,
            chain=chain_name("KUBE-SVC", name, protocol.lower()),
            destinations=tuple((Destination(str(ip), int(port["port"]), protocol), kind) for ip, kind in addresses),
            node_port=int(port.get("nodePort") or 0),
            affinity_s=affinity_s,
            cluster=() if only_local else tuple(_jumps(name, protocol, endpoints.cluster)),
            local=tuple(_jumps(name, protocol, endpoints.local)),
            exist=endpoints.exist,
            internal_local=internal_local,
            external_local=external_local,
            sources=sources,
            health_port=int(spec.get("healthCheckNodePort") or 0) if external_local else 0,
            serving=tuple(endpoints.serving),
            on_node=tuple(endpoints.on_node),
        )


def _sources(spec: Object, family: str) -> tuple[str, ...]:
    """The ranges of a family among ``loadBalancerSourceRanges``; none if one of them contains every address."""
    blocks = []
    for text in (each for each in spec.get("loadBalancerSourceRanges") or () if family_of(each) == family):
        with suppress(ValueError):
            blocks.append(ip_network(str(text).strip(), strict=False))
    return tuple(map(str, blocks)) if all(block.prefixlen for block in blocks) else ()


def _balancers(service: Object) -> Iterable[str]:
    """The load balancer's addresses whose packets reach the nodes unchanged; those of a proxy (``ipMode``) do not."""
    for ingress in ((service.get("status") or {}).get("loadBalancer") or {}).get("ingress") or ():
        if ingress.get("ip") and ingress.get("ipMode", "VIP") == "VIP":
            yield str(ingress["ip"])


def _jumps(name: str, protocol: str, endpoints: list[Endpoint]) -> Iterable[Jump]:
    count = len(endpoints)
    for index, endpoint in enumerate(endpoints):
        chain = chain_name("KUBE-SEP", name, protocol.lower(), str(endpoint))
        yield Jump(chain, 1.0 if index == count - 1 else 1 / (count - index), endpoint)
