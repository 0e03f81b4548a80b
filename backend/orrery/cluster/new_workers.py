"""Chooses the name, addresses, zone and hardware of a worker that joins a running cluster."""

from __future__ import annotations

from dataclasses import replace
from ipaddress import IPv4Address, IPv4Network, IPv6Network
from itertools import chain, count
from typing import NamedTuple

from orrery.cluster.cluster import Cluster
from orrery.cluster.config import MAX_WORKERS, NODE_MASK, NODE_MASK_IPV6, WorkerConfig, worker_ip
from orrery.kernel import localized
from orrery.scheduler.pod_requirements.spreading import HOSTNAME, ZONE

MOST_JOINED = 2 * MAX_WORKERS  # a deleted machine stays in memory
_FIRST_SPARE_IP = IPv4Address("10.0.8.1")


class PodSubnets(NamedTuple):
    """A node's parts of the Pod network. ``reused_from``: the deleted node that had them before."""

    ipv4: str
    ipv6: str = ""
    reused_from: str = ""


def zone_of(worker: WorkerConfig) -> str:
    return worker.labels.get(ZONE, worker.zone)


def next_worker(cluster: Cluster, zone: str) -> WorkerConfig:
    """Returns a copy of a worker in the zone, with a name and an address that no host has had. Raises ValueError."""
    _check_limits(cluster)
    zones = [*dict.fromkeys(map(zone_of, cluster.workers))]
    if zone and zone not in zones:
        raise ValueError(localized("there is no zone '{zone}': omit the zone, or use an existing one", zone=zone[:63]))
    zone, hosts = zone or min(zones, key=lambda each: _rank(cluster, each)), cluster.kernel.hosts
    model = min(
        (each for each in cluster.workers if zone_of(each) == zone),
        key=lambda each: (each.os != "linux", bool(each.taints), hosts[each.name].deleted),
    )
    taken = {*chain(*cluster.kernel.network.names().values()), *(host.ip for host in hosts.values())}
    number = next(each for each in count(len(cluster.workers) + 1) if f"worker-{each}" not in taken)
    ips = chain([worker_ip(number)] if number <= MAX_WORKERS else [], (str(_FIRST_SPARE_IP + at) for at in count()))
    labels = {key: value for key, value in model.labels.items() if key != HOSTNAME}
    return replace(model, name=f"worker-{number}", ip=next(ip for ip in ips if ip not in taken), labels=labels)


def _check_limits(cluster: Cluster) -> None:
    if len(cluster.present_workers) >= MAX_WORKERS:
        raise ValueError(localized("a cluster can have at most {count} workers: remove one first", count=MAX_WORKERS))
    if len(cluster.joined) >= MOST_JOINED:
        raise ValueError(localized("a run can add at most {count} workers: start a new run", count=MOST_JOINED))


def _rank(cluster: Cluster, zone: str) -> tuple[bool, int]:
    """Zones with fewer workers come first, and those in which every worker is off or cut off come last."""
    def is_lost(name: str) -> bool:
        link = cluster.kernel.network.faulty_link(name, cluster.config.load_balancer.name)
        return not cluster.kernel.hosts[name].up or bool(link and link.cut)

    names = [each.name for each in cluster.present_workers if zone_of(each) == zone]
    return bool(names) and all(map(is_lost, names)), len(names)


def free_subnets(cluster: Cluster) -> PodSubnets:
    """Returns subnets that no node has had, or else those of a deleted node. Raises ValueError."""
    config, nodes = cluster.config, cluster.pods.nodes
    taken = {part for node in nodes.values() for part in (node.pods, node.pods6)}
    parts = IPv4Network(config.pod_subnet).subnets(new_prefix=NODE_MASK)
    ipv4, ipv6 = next((str(part) for part in parts if part not in taken), ""), ""
    if config.pod_subnet_ipv6:
        services = IPv6Network(config.service_subnet_ipv6 or "::/128")
        parts6 = IPv6Network(config.pod_subnet_ipv6).subnets(new_prefix=NODE_MASK_IPV6)
        ipv6 = next((str(part) for part in parts6 if part not in taken and not part.overlaps(services)), "")
    if ipv4 and (ipv6 or not config.pod_subnet_ipv6):
        return PodSubnets(ipv4, ipv6)
    for name, node in nodes.items():
        if node.host.deleted:
            return PodSubnets(str(node.pods), node.machine.pod_cidr_ipv6, name)
    raise ValueError(localized("the Pod subnet has no room for another node; choose a larger network.podSubnet"))
