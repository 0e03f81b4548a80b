"""Titles of the trace events of the cloud."""

from collections.abc import Callable
from typing import Any

from orrery.cluster.cloud.events import CloudBalancerChanged, CloudMachineChanged, CloudRouteChanged
from orrery.kernel import TraceEvent, localized

CLOUD_TITLES: dict[type[TraceEvent], Callable[[Any], str]] = {
    CloudMachineChanged: lambda e: localized("deleted the machine {name}", name=e.name) if e.deleted else localized(
        "the machine {name} is in {zone}", name=e.name, zone=e.zone,
    ),
    CloudBalancerChanged: lambda e: localized(
        "deleted the load balancer for {service}", service=e.service,
    ) if e.deleted else localized(
        "the load balancer for {service} is at {ips}", service=e.service, ips=", ".join(e.ips),
    ),
    CloudRouteChanged: lambda e: localized("deleted the route to {cidr}", cidr=e.cidr) if e.deleted else localized(
        "routes {cidr} to {node}", cidr=e.cidr, node=e.node,
    ),
}
