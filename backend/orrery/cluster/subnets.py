"""Reads and checks ``podSubnet`` and ``serviceSubnet``: an IPv4 subnet, and for dual-stack also an IPv6 subnet."""

from __future__ import annotations

from ipaddress import IPv4Address, IPv4Network, IPv6Network

from orrery.cluster.config import MACHINES_IPV6, NODE_MASK, NODE_MASK_IPV6, ClusterConfig
from orrery.cluster.document import Field

_MOST_NODE_BITS = 16  # kube-controller-manager refuses a subnet with more parts


def with_subnets(config: ClusterConfig, pods: Field | None, services: Field | None) -> ClusterConfig:
    """The configuration with these subnets. Raises ConfigError."""
    if services is not None:
        config, ipv4, ipv6 = _by_family(config, services)
        config = config.replace(service_subnet=_service_subnet(ipv4), service_subnet_ipv6=_service_subnet_ipv6(ipv6))
    if pods is not None:
        config, ipv4, ipv6 = _by_family(config, pods)
        config = config.replace(pod_subnet=_pod_subnet(ipv4, len(config.workers)), pod_subnet_ipv6=_ipv6(ipv6))
        if ipv6 is not None:
            _check_pod_subnet_ipv6(ipv6, config)
    return config


def _by_family(config: ClusterConfig, found: Field) -> tuple[ClusterConfig, Field, Field | None]:
    subnets = [Field(text.strip(), found.line, found.path) for text in found.text().split(",")]
    match [":" in each.text() for each in subnets]:
        case [False]:
            return config, subnets[0], None
        case [False, True]:
            return config, subnets[0], subnets[1]
        case [True, False]:
            warning = f"line {found.line}, {found.path}: IPv4 is the primary family here, although IPv6 is listed first"
            return config.replace(warnings=(*config.warnings, warning)), subnets[1], subnets[0]
    raise found.error(
        f"{found.value!r} is not an IPv4 subnet, or one for IPv4 and one for IPv6; for example, write 10.244.0.0/16 or "
        f"10.244.0.0/16,fd00:10:244::/56"
    )


def _pod_subnet(found: Field, workers: int) -> str:
    subnet = found.subnet()
    max_nodes = 1 << (NODE_MASK - subnet.prefixlen) if subnet.prefixlen <= NODE_MASK else 0
    if max_nodes <= workers:
        raise found.error(
            f"{subnet} is too small to give a /{NODE_MASK} to each of {workers} workers; use a larger one such as "
            f"10.244.0.0/16"
        )
    return _apart_from_hosts(found, subnet)


def _service_subnet(found: Field) -> str:
    subnet = found.subnet()
    if not 8 <= subnet.prefixlen <= 28:
        raise found.error(f"{subnet} is not a valid size for a Service subnet; use /12 to /28, such as 10.96.0.0/12")
    return _apart_from_hosts(found, subnet)


def _apart_from_hosts(found: Field, subnet: IPv4Network) -> str:
    if IPv4Address("10.0.0.11") in subnet:
        raise found.error(f"{subnet} contains the machines' own addresses (10.0.0.0/23); use another one")
    return str(subnet)


def _ipv6(found: Field | None) -> str:
    if found is None:
        return ""
    try:
        subnet = IPv6Network(found.text())
    except ValueError:
        raise found.error(f"{found.value!r} is not an IPv6 subnet; for example, write fd00:10:244::/56") from None
    if subnet.overlaps(IPv6Network(MACHINES_IPV6)):
        raise found.error(f"{subnet} contains the machines' own addresses ({MACHINES_IPV6}); use another one")
    return str(subnet)


def _service_subnet_ipv6(found: Field | None) -> str:
    subnet = _ipv6(found)
    if found is not None and not 64 <= IPv6Network(subnet).prefixlen <= 124:
        raise found.error(f"{subnet} is not a valid size for a Service subnet; use /64 to /124, such as fd00:96::/112")
    return subnet


def _check_pod_subnet_ipv6(found: Field, config: ClusterConfig) -> None:
    subnet, nodes = IPv6Network(config.pod_subnet_ipv6), len(config.workers) + len(config.control_planes)
    if not 0 <= NODE_MASK_IPV6 - subnet.prefixlen <= _MOST_NODE_BITS or len(config.ipv6_pod_cidrs()) < nodes:
        raise found.error(
            f"{subnet} must be /48 or smaller, and have a /{NODE_MASK_IPV6} for each of {nodes} nodes; for example, "
            f"use fd00:10:244::/56"
        )
