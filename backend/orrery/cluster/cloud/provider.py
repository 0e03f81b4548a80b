"""The cloud's API and inventory: machines, load balancers, routes. Its state survives a restart of the API's
process."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from ipaddress import IPv4Network, ip_network

from orrery.cluster.cloud.balancing import CloudLoadBalancer
from orrery.cluster.cloud.events import CloudBalancerChanged, CloudMachineChanged, CloudRouteChanged
from orrery.cluster.config import CloudConfig, ClusterConfig, WorkerConfig
from orrery.kernel import MILLISECOND, SECOND, Call, Kernel, Process, RpcFailure, sleep
from orrery.machinery.ip_families import IPV4, canonical, family_of
from orrery.machinery.objects import Object
from orrery.node.proxy.health import HEALTHZ_PORT
from orrery.node.traffic.network import PodNetwork

PROCESS, PORT, PROTOCOL = "cloud-api", 443, "api"
NOT_FOUND = "NotFound"
_CALL_NS, _CREATE_NS = 60 * MILLISECOND, 3 * SECOND  # a load balancer takes longer


@dataclass(slots=True)
class Instance:
    """A machine of the cloud."""

    name: str
    ip: str
    external_ip: str
    zone: str
    kind: str

    @property
    def id(self) -> str:
        """The ``providerID`` of its Node."""
        return f"orrery://{self.zone}/{self.name}"


class Cloud:
    """``run`` is the main coroutine of the API's process."""

    def __init__(self, config: ClusterConfig, settings: CloudConfig, network: PodNetwork) -> None:
        self.settings = settings
        self._network = network
        self.instances: dict[str, Instance] = {}
        self.balancers: dict[str, CloudLoadBalancer] = {}
        self.routes: dict[str, str] = {}  # Pod network: node
        network.routes = self.routes
        self._usual_zone = next((worker.zone for worker in config.workers[:1]), "") or f"{settings.region}-a"
        for machine in (*(WorkerConfig(host.name, host.ip) for host in config.control_planes), *config.workers):
            self._register(machine)

    def _register(self, machine: WorkerConfig) -> Instance:
        public, zone = self._network.public, machine.zone or self._usual_zone
        outside = next(ip for ip in map(str, IPv4Network(self.settings.machine_addresses).hosts()) if ip not in public)
        public[outside] = machine.ip
        self.instances[machine.name] = Instance(machine.name, machine.ip, outside, zone, f"standard-{machine.cpu}")
        return self.instances[machine.name]

    def add_machine(self, kernel: Kernel, worker: WorkerConfig) -> None:
        """Adds a machine to the inventory during the run."""
        _report_machine(kernel.hosts[self.settings.host.name].processes[PROCESS], self._register(worker))

    def forget_machine(self, kernel: Kernel, name: str) -> None:
        """Removes a machine from the inventory, and frees its external address."""
        if (instance := self.instances.pop(name, None)) is not None:
            del self._network.public[instance.external_ip]
            _report_machine(kernel.hosts[self.settings.host.name].processes[PROCESS], instance, deleted=True)

    async def run(self, process: Process) -> None:
        for instance in self.instances.values():
            _report_machine(process, instance)
        for balancer in self.balancers.values():
            balancer.process = process
            _report_balancer(process, balancer)
        for cidr, node in self.routes.items():
            process.emit(CloudRouteChanged(cidr=cidr, node=node, deleted=False), follow=False)
        answers: dict[str, Callable[[Process, Object], Awaitable[object]]] = {
            "DescribeInstance": self._describe, "ListInstances": self._list, "TerminateInstance": self._terminate,
            "EnsureLoadBalancer": self._ensure, "DeleteLoadBalancer": self._delete,
            "GetLoadBalancer": self._exists, "ListLoadBalancers": self._balancers,
            "CreateRoute": self._create_route, "DeleteRoute": self._delete_route, "ListRoutes": self._list_routes,
        }

        async def answer(call: Call) -> object:
            await sleep(_CALL_NS)
            return await answers[call.kind](process, call.body if isinstance(call.body, Mapping) else {})

        process.serve(PORT, answer, protocol=PROTOCOL)
        await process.event().wait()

    # -- machines

    async def _describe(self, process: Process, body: Object) -> object:
        """A machine by its ID, or else by its name."""
        if not body.get("id"):
            return self._shown(process, self._instance(body["name"]))
        found = self.instances.get(str(body["id"]).rpartition("/")[2])
        if found is None or found.id != body["id"]:
            raise RpcFailure(NOT_FOUND, f"instance {body['id']} not found")
        return self._shown(process, found)

    def _instance(self, name: str) -> Instance:
        found = self.instances.get(name)
        if found is None:
            raise RpcFailure(NOT_FOUND, f"instance {name} not found")
        return found

    def _shown(self, process: Process, instance: Instance) -> Object:
        host = process.kernel.hosts[instance.name]
        return {
            "name": instance.name, "id": instance.id, "ip": instance.ip, "ips": host.ips,
            "externalIP": instance.external_ip, "zone": instance.zone, "region": self.settings.region,
            "type": instance.kind, "state": "running" if host.up else "stopped",
        }

    async def _list(self, process: Process, body: Object) -> object:
        return [self._shown(process, instance) for instance in self.instances.values()]

    async def _terminate(self, process: Process, body: Object) -> object:
        """Switches a machine off for ever."""
        instance = self._instance(body["name"])
        self.forget_machine(process.kernel, instance.name)
        process.kernel.hosts[instance.name].delete()
        return {}

    # -- load balancers

    async def _ensure(self, process: Process, body: Object) -> object:
        name = str(body["name"])
        if name not in self.balancers:
            await sleep(_CREATE_NS)
        balancer = self.balancers.get(name) or CloudLoadBalancer(process, name, str(body["service"]))
        ips = tuple(self._address(balancer, family, body) for family in body.get("families") or (IPV4,))
        self._release(balancer)
        self.balancers[name], balancer.ips = balancer, ips
        self._network.balancers.update(dict.fromkeys(ips, balancer))
        health_port = int(body.get("healthPort") or HEALTHZ_PORT)
        balancer.change(tuple(body["ports"]), tuple(body["nodes"]), health_port)
        _report_balancer(process, balancer)
        return {"ips": ips}

    def _release(self, balancer: CloudLoadBalancer) -> None:
        for ip in balancer.ips:
            del self._network.balancers[ip]

    def _address(self, balancer: CloudLoadBalancer, family: str, body: Object) -> str:
        """The wanted address of a family, or else the one that the load balancer has, or else the first free one."""
        wanted = canonical(body.get("wantedIP") or "")
        if family_of(wanted) != family and len(body.get("families") or ()) > 1:
            wanted = ""
        kept = next((ip for ip in balancer.ips if family_of(ip) == family), "")
        if kept and wanted in ("", kept):
            return kept
        taken = self._network.balancers
        pool = self.settings.addresses if family == IPV4 else self.settings.addresses_ipv6
        own = [str(ip) for ip in ip_network(pool).hosts()]
        if wanted and (wanted in taken or wanted not in own):
            raise RpcFailure("InvalidParameter", f"the address {wanted} is not available")
        free = next((ip for ip in own if ip not in taken), None)
        if free is None:
            raise RpcFailure("QuotaExceeded", f"all {len(own)} load balancer addresses are in use")
        return str(wanted or free)

    async def _delete(self, process: Process, body: Object) -> object:
        balancer = self.balancers.pop(str(body["name"]), None)
        if balancer is not None:
            self._release(balancer)
            _report_balancer(process, balancer, deleted=True)
        return {}

    async def _exists(self, process: Process, body: Object) -> object:
        return body["name"] in self.balancers

    async def _balancers(self, process: Process, body: Object) -> object:
        return [
            {"service": each.service, "ip": ",".join(each.ips), "ports": each.ports, "nodes": each.nodes}
            for each in self.balancers.values()
        ]

    # -- routes

    async def _create_route(self, process: Process, body: Object) -> object:
        self.routes[str(body["cidr"])] = self._instance(body["node"]).name
        process.emit(CloudRouteChanged(cidr=body["cidr"], node=body["node"], deleted=False), follow=False)
        return {}

    async def _delete_route(self, process: Process, body: Object) -> object:
        if self.routes.get(body["cidr"]) == body["node"]:
            del self.routes[body["cidr"]]
            process.emit(CloudRouteChanged(cidr=body["cidr"], node=body["node"], deleted=True), follow=False)
        return {}

    async def _list_routes(self, process: Process, body: Object) -> object:
        """All routes, or those to one machine."""
        return {cidr: node for cidr, node in self.routes.items() if body.get("node") in (None, node)}


def _report_machine(process: Process, one: Instance, *, deleted: bool = False) -> None:
    process.emit(CloudMachineChanged(
        name=one.name, zone=one.zone, machine_type=one.kind, ip=one.ip, external_ip=one.external_ip, deleted=deleted,
    ), follow=False)


def _report_balancer(process: Process, one: CloudLoadBalancer, *, deleted: bool = False) -> None:
    process.emit(CloudBalancerChanged(
        name=one.name, service=one.service, ips=one.ips, ports=one.ports, nodes=one.nodes, deleted=deleted,
    ), follow=False)
