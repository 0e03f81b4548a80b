"""Titles of the trace events of the cloud."""

from collections.abc import Callable
from typing import Any

from orrery.cluster.cloud.events import CloudBalancerChanged, CloudMachineChanged, CloudRouteChanged
from orrery.kernel import TraceEvent, localized

CLOUD_TITLES: dict[type[TraceEvent], Callable[[Any], str]] = {
    CloudMachineChanged: lambda e: localized(
        "deleted the machine {name}", "{name} 머신 삭제", name=e.name,
    ) if e.deleted else localized(
        "the machine {name} is in {zone}", "{name} 머신의 존: {zone}", name=e.name, zone=e.zone,
    ),
    CloudBalancerChanged: lambda e: localized(
        "deleted the load balancer for {service}", "{service}의 로드 밸런서 삭제", service=e.service,
    ) if e.deleted else localized(
        "the load balancer for {service} is at {ips}", "{service}의 로드 밸런서 주소: {ips}", service=e.service,
        ips=", ".join(e.ips),
    ),
    CloudRouteChanged: lambda e: localized(
        "deleted the route to {cidr}", "{cidr} 라우트 삭제", cidr=e.cidr,
    ) if e.deleted else localized(
        "routes {cidr} to {node}", "라우트: {cidr} → {node}", cidr=e.cidr, node=e.node,
    ),
}
