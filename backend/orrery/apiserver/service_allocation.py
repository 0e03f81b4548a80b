"""Cluster addresses and node ports of Services.

Each address and each port in use is a key in etcd, written in the same transaction as its Service: it is taken if the
key exists. So two API servers never allocate the same one, and neither has to remember what it allocated.
"""

from __future__ import annotations

import ipaddress
from typing import Any, NamedTuple

from orrery.apiserver.storage.cacher import Cacher
from orrery.kernel import Process
from orrery.machinery.ip_families import cluster_ips, family_of
from orrery.machinery.kinds.ipaddresses import address_of
from orrery.machinery.objects import Document, dig, is_deleting, name_of
from orrery.machinery.resources import SERVICECIDRS, SERVICES, STORAGE_ROOT, Resource
from orrery.machinery.validation.causes import invalid
from orrery.machinery.validation.services import is_only_name, needs_health_check
from orrery.machinery.wire import StatusError

ADDRESSES = f"{STORAGE_ROOT}/ipaddresses/"
PORTS = f"{STORAGE_ROOT}/ranges/servicenodeports/"
_WITH_PORTS = ("NodePort", "LoadBalancer")
_TRIES = 64
_MOST_ADDRESSES = 1 << 48  # that are chosen from, in a large IPv6 network
_TAKEN = "provided port is already allocated"

Network = ipaddress.IPv4Network | ipaddress.IPv6Network


class ServiceAllocator(NamedTuple):
    """The ranges from which one server chooses, and the cache in which it sees what is in use."""

    process: Process
    cacher: Cacher
    networks: tuple[Network, ...]
    first_port: int
    last_port: int


def allocate(allocator: ServiceAllocator, resource: Resource, new: Document) -> Document:
    """The object with its cluster address and node ports, if it is a Service; otherwise the same. Raises StatusError
    422."""
    if resource is not SERVICES:
        return new
    spec = dict(new.get("spec") or {})
    kind = spec.get("type")
    if kind == "ExternalName":
        for field in ("clusterIP", "clusterIPs"):
            spec.pop(field, None)
        return {**new, "spec": spec}
    if not is_only_name(spec):
        spec["ipFamilies"] = _families(allocator, new, spec)
    if spec.get("clusterIP") == "None":
        spec["clusterIPs"] = ["None"]
    else:
        given_ips = spec.get("clusterIPs") or ([spec["clusterIP"]] if spec.get("clusterIP") else [])
        for address in given_ips:
            _check_address(allocator, new, given_ips, address)
        missing = spec["ipFamilies"][len(given_ips) :]
        spec["clusterIPs"] = [*given_ips, *(_free_address(allocator, family) for family in missing)]
        spec["clusterIP"] = spec["clusterIPs"][0]
    if kind in _WITH_PORTS:
        only_given = kind == "LoadBalancer" and spec.get("allocateLoadBalancerNodePorts") is False
        spec["ports"] = _with_node_ports(allocator, new, spec.get("ports") or [], only_given=only_given)
    if number := spec.get("healthCheckNodePort"):
        if why := _out_of_range(allocator, number):
            raise _no_health_port(number, why)
    elif needs_health_check(spec):
        given = [port for port in spec.get("ports") or () if port.get("nodePort")]
        spec["healthCheckNodePort"] = _with_node_ports(allocator, new, [*given, {}])[-1]["nodePort"]
    return {**new, "spec": spec}


def claims(resource: Resource, obj: Document) -> dict[str, Document | None]:
    """The keys in etcd that the object holds besides its own, and what is stored there: an IPAddress for an address;
    None stands for the key of the Service."""
    if resource is not SERVICES:
        return {}
    spec = obj.get("spec") or {}
    on_nodes = [port.get("nodePort") for port in spec.get("ports") or ()]
    ports = [port for port in dict.fromkeys((*on_nodes, spec.get("healthCheckNodePort"))) if port]
    keys: dict[str, Document | None] = {f"{PORTS}{port}": None for port in ports}
    return {**{f"{ADDRESSES}{address}": address_of(obj, address) for address in cluster_ips(spec)}, **keys}


def refuse_taken(wanted: Document, key: str) -> None:
    """Another Service holds the key. Raises StatusError 422 if the client asked for that address or port; otherwise the
    caller tries another."""
    spec = wanted.get("spec") or {}
    if key.startswith(ADDRESSES):
        address = key.removeprefix(ADDRESSES)
        if address in cluster_ips(spec):
            why = f"failed to allocate IP {address}: provided IP is already allocated"
            raise _invalid(wanted, "spec.clusterIPs", cluster_ips(spec), why)
        return
    number = int(key.removeprefix(PORTS))
    for index, port in enumerate(spec.get("ports") or ()):
        if port.get("nodePort") == number:
            raise _invalid(wanted, f"spec.ports[{index}].nodePort", number, _TAKEN)
    if spec.get("healthCheckNodePort") == number:
        raise _no_health_port(number, _TAKEN)


def _no_health_port(number: int, why: str) -> StatusError:
    """Kubernetes answers 500 here, although the request is at fault."""
    return StatusError.internal_error(f"failed to allocate requested HealthCheck NodePort {number}: {why}")


def _out_of_range(allocator: ServiceAllocator, number: int) -> str:
    """Why the number cannot be a node port; empty if it can."""
    first, last = allocator.first_port, allocator.last_port
    why = f"provided port is not in the valid range. The range of valid ports is {first}-{last}"
    return "" if first <= number <= last else why


def _free_address(allocator: ServiceAllocator, family: str) -> str:
    """An address that is free according to this server's cache. The first 256 are left for Services that ask for
    one."""
    used = {ip: True for service in allocator.cacher.listed(SERVICES) for ip in cluster_ips(service["spec"])}
    for network in _networks(allocator, family):
        size = min(network.num_addresses, _MOST_ADDRESSES)
        reserved = min(max(16, size // 16), 256) if size > 32 else 0
        for _ in range(_TRIES):
            offset = reserved + 1 + allocator.process.random.below(max(size - reserved - 2, 1))
            address = str(network[min(offset, size - 2)])
            if address not in used:
                return address
        for offset in range(1, size - 1):
            address = str(network[offset])
            if address not in used:
                return address
    raise StatusError.internal_error("failed to allocate a serviceIP: range is full")


def _networks(allocator: ServiceAllocator, family: str) -> list[Network]:
    """The server's own network of a family, and those of other ServiceCIDRs."""
    cidrs = [
        cidr for one in allocator.cacher.listed(SERVICECIDRS) if not is_deleting(one) for cidr in one["spec"]["cidrs"]
    ]
    every = dict.fromkeys((*allocator.networks, *map(ipaddress.ip_network, cidrs)))
    return [network for network in every if f"IPv{network.version}" == family]


def _families(allocator: ServiceAllocator, service: Document, spec: Document) -> list[str]:
    """The families that the Service gets: both if its policy asks for that and the cluster has both."""
    configured = [f"IPv{network.version}" for network in allocator.networks]
    policy, families = spec.get("ipFamilyPolicy", "SingleStack"), spec.get("ipFamilies") or configured[:1]
    listed = cluster_ips(spec)
    causes = [
        invalid(f"spec.clusterIPs[{index}]", listed, f"{family_of(address)} is not configured on this cluster")
        for index, address in enumerate(listed) if family_of(address) not in configured
    ]
    if not causes:
        if policy == "RequireDualStack" and len(configured) < 2:
            why = "this cluster is not configured for dual-stack services"
            causes.append(invalid("spec.ipFamilyPolicy", policy, why))
        causes += [
            invalid(f"spec.ipFamilies[{index}]", family, "not configured on this cluster")
            for index, family in enumerate(families) if family not in configured
        ]
    if causes:
        raise StatusError.invalid(SERVICES, name_of(service), causes)
    return families if policy == "SingleStack" else [*dict.fromkeys((*families, *configured))]


def _check_address(allocator: ServiceAllocator, service: Document, listed: list[str], address: str) -> None:
    networks = _networks(allocator, family_of(address))
    if not any(ipaddress.ip_address(address) in network for network in networks):
        why = (
            f"failed to allocate IP {address}: the provided IP ({address}) is not in the valid range. "
            f"The range of valid IPs is {','.join(map(str, networks))}"
        )
        raise _invalid(service, "spec.clusterIPs", listed, why)


def _with_node_ports(
    allocator: ServiceAllocator, service: Document, ports: list[Document], *, only_given: bool = False
) -> list[Document]:
    """The ports with their node ports; ``only_given``: without choosing new ones."""
    first, last = allocator.first_port, allocator.last_port
    used = {
        port.get("nodePort"): True
        for known in allocator.cacher.listed(SERVICES)
        for port in dig(known, "spec", "ports") or ()
    }
    result: list[Document] = []
    for index, port in enumerate(ports):
        number = port.get("nodePort")
        if not number and only_given:
            result.append(port)
            continue
        if not number:  # TCP and UDP of one port share a node port
            same = [each for each in (*result, *ports) if each.get("port") == port.get("port") and each.get("nodePort")]
            number = same[0]["nodePort"] if same else None
        if number and (why := _out_of_range(allocator, number)):
            raise _invalid(service, f"spec.ports[{index}].nodePort", number, why)
        if number and any(p.get("nodePort") == number and p.get("protocol") == port.get("protocol") for p in result):
            raise _invalid(service, f"spec.ports[{index}].nodePort", number, _TAKEN)
        while not number:
            number = allocator.process.random.between(first, last)
            if number in used and len(used) < last - first:
                number = None
        used[number] = True
        result.append({**port, "nodePort": number})
    return result


def _invalid(service: Document, field: str, value: Any, why: str) -> StatusError:
    return StatusError.invalid(SERVICES, name_of(service), [invalid(field, value, why)])
