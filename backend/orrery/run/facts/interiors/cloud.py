"""Inside the cloud: its machines, load balancers and routes. They stay when the process of its API ends."""

from orrery.cluster.cloud.events import CloudBalancerChanged, CloudMachineChanged, CloudRouteChanged
from orrery.records.cloud import CloudBalancerPart, CloudMachinePart, CloudRoutePart
from orrery.records.interiors import InteriorPart
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.interiors.interior import InteriorProjection

CloudChange = CloudMachineChanged | CloudBalancerChanged | CloudRouteChanged


class CloudInventory(InteriorProjection):
    names = ("cloud-api",)

    def handlers(self) -> Handlers:
        return {
            CloudMachineChanged: self._machine, CloudBalancerChanged: self._balancer, CloudRouteChanged: self._route,
        }

    def _machine(self, event: CloudMachineChanged) -> None:
        self._show(event, f"machine/{event.name}", CloudMachinePart(
            name=event.name, zone=event.zone, machine_type=event.machine_type, ip=event.ip,
            external_ip=event.external_ip,
        ))

    def _balancer(self, event: CloudBalancerChanged) -> None:
        part = CloudBalancerPart(service=event.service, ips=event.ips, ports=event.ports, nodes=event.nodes)
        self._show(event, f"balancer/{event.name}", part)

    def _route(self, event: CloudRouteChanged) -> None:
        self._show(event, f"route/{event.cidr}", CloudRoutePart(cidr=event.cidr, node=event.node))

    def _show(self, event: CloudChange, item: str, part: InteriorPart) -> None:
        self._touch(event.time_ns, event.source, item, lambda: None if event.deleted else part)
