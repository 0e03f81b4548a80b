"""From the obstacles on the routes of a Service's requests to their causes."""

from collections.abc import Callable, Iterator, Sequence
from functools import cache

from orrery.cluster import Cluster
from orrery.machinery.objects import dig, is_deleting
from orrery.machinery.resources import CONFIGMAPS, NAMESPACES, NETWORKPOLICIES, PODS, SERVICES
from orrery.node.traffic.connection import PROXY
from orrery.node.traffic.forecast import Obstacle
from orrery.run.diagnosis.causes.cause import Effect, OutageCause, distinct, hitting
from orrery.run.diagnosis.causes.sentences import MOST_NAMES
from orrery.run.diagnosis.faults.control_plane import ControlPlane
from orrery.run.diagnosis.faults.machines import MachineFaults
from orrery.run.diagnosis.faults.origins import WHOLE, Origins
from orrery.run.diagnosis.services.pods import ServicePods
from orrery.run.facts.objects.stored import Objects
from orrery.run.facts.reach.callers import DNS
from orrery.run.facts.reach.endpoints import ListedEndpoint
from orrery.run.facts.reach.service import ReachedService, RequestRoute
from orrery.run.facts.reach.services import ServiceReach
from orrery.run.facts.reach.standing import Standing
from orrery.run.facts.traffic.dependencies import ServiceNeed
from orrery.run.facts.traffic.named_services import variable_of

MOST_ROUTES = 40  # that are examined for one Service
_ABSENCES = ("deleted", "refused", "no-owner", "no-service", "no-match")


class RequestDiagnosis:
    """For one instant. `lost_of` gives the endpoints of a Service that worked last."""

    def __init__(
        self, cluster: Cluster, objects: Objects, reach: ServiceReach, origins: Origins, control_plane: ControlPlane,
        lost_of: Callable[[str], Sequence[ListedEndpoint]],
    ) -> None:
        self._cluster, self._objects, self._reach, self._origins = cluster, objects, reach, origins
        self._control_plane, self._lost_of = control_plane, lost_of
        self._faults = MachineFaults(cluster.kernel, origins)
        self._between = cache(self._faults.between)
        self._pods: dict[str, ServicePods] = {}
        self._of_route: dict[RequestRoute, list[OutageCause]] = {}
        self._of_service: dict[str, list[OutageCause]] = {}

    def causes(self, service: ReachedService, standing: Standing) -> tuple[OutageCause, ...]:
        found = [*self._why_none_works(service)]
        if found:  # no Pod makes these calls now, but they would fail too
            found += map(self._missing, filter(self._reach.is_missing, service.called))
        for route in standing.blocked[:MOST_ROUTES]:
            if route not in self._of_route:
                self._of_route[route] = [*self._on_route(route)]
            found += self._of_route[route]
        if standing.state == "down" and any(each.kind in ("link-cut", "one-way") for each in found):
            found += self._of_lost_clients(service)
        return distinct((*map(self._with_namespace, found), *map(self._of_circle, standing.circles)))

    def _with_namespace(self, cause: OutageCause) -> OutageCause:
        """Whatever is missing in a namespace that is being deleted is missing for that reason."""
        stored = self._objects.get(NAMESPACES, "", cause.service.partition("/")[0])
        if cause.kind in _ABSENCES and stored is not None and is_deleting(stored.document):
            return OutageCause("no-namespace", stored.name, cause.inputs, service=cause.service)
        return cause

    def _of_lost_clients(self, service: ReachedService) -> Iterator[OutageCause]:
        """A cut link stops all requests only because the clients with an intact link are off."""
        for node in self._reach.callers.nodes_of(service.key):
            off = self._faults.of_host(node)
            if off and any(not self._between(node, each.node) for each in service.working()):
                yield from hitting(off, service.key, "client")

    def _of_circle(self, keys: tuple[str, ...]) -> OutageCause:
        """The latest change of a selector or of a Pod template has closed it."""
        pods = (pod for key in keys for pod in self._pods_of(self._reach.services[key]).pods[:1])
        edits = [*map(self._origins.of_template, pods), *(self._of_field(key, "selector") for key in keys)]
        names = ", ".join(key.partition("/")[2] for key in keys[:MOST_NAMES])
        return OutageCause("circle", keys[0], max(edits), names, keys[0])

    def _pods_of(self, service: ReachedService) -> ServicePods:
        if service.key not in self._pods:
            self._pods[service.key] = ServicePods(
                self._cluster, self._objects, self._origins, self._control_plane, service, self._lost_of(service.key)
            )
        return self._pods[service.key]

    def _why_none_works(self, service: ReachedService) -> list[OutageCause]:
        """Nothing if a Pod works, or if the old rules of every client still lead to one that answers."""
        if not service.exists:
            pods = self._pods_of(service)
            return [self._missing(service.key), *(pods.why_none_works() if service.document and not pods.pods else ())]
        if service.key not in self._of_service:
            has_rules = all(one.kind != "no-endpoint" for route in service.clients for one in route.way.obstacles)
            works = service.working() or (has_rules and service.answering())
            self._of_service[service.key] = [] if works else self._pods_of(service).why_none_works()
        return self._of_service[service.key]

    def _of_field(self, service: str, field: str = WHOLE) -> tuple[int, ...]:
        namespace, _, name = service.partition("/")
        return self._origins.of_field(SERVICES, namespace, name, field)

    def _missing(self, key: str) -> OutageCause:
        return OutageCause("no-service", key, self._of_field(key), service=key)

    def _on_route(self, route: RequestRoute) -> Iterator[OutageCause]:
        if (service := self._reach.services.get(route.service)) is None or not service.exists:
            yield from self._why_none_works(service) if service is not None else [self._missing(route.service)]
            return
        nodes = [node for node, routes in service.routes.items() if route in routes.values()]
        yield from self._why_none_works(service)
        if route.kept_ip not in ("", service.cluster_ip):
            inputs = self._of_field(service.key, "clusterIP")
            yield OutageCause("old-address", service.key, inputs, variable_of(service.key), service.key)
            return
        if service.lacks(route.member):
            yield from self._pods_of(service).why_lacking(route.member) if service.working() else ()
            return
        for obstacle in service.obstacles(route):
            yield from self._behind(obstacle, service, nodes, route.port)
        dns = self._reach.services.get(DNS)
        for obstacle in route.of_lookup:
            if obstacle.kind == "no-name-server":
                yield OutageCause("dns-policy", service.key, self._of_clients(service, route), service=service.key)
            elif dns is None:
                yield self._missing(DNS)
            elif obstacle.kind != "no-name":
                yield from (*self._why_none_works(dns), *self._behind(obstacle, dns, nodes, 0))
            elif service.cluster_ip or service.working():  # a headless Service without endpoints has no name
                yield from self._why_unknown(service.key, obstacle.node)

    def _of_clients(self, service: ReachedService, route: RequestRoute) -> tuple[int, ...]:
        """The inputs that have written the Pods which take a route."""
        callers = (each for each, need in self._reach.callers.of(service.key) if service.route(each, need) is route)
        pods = filter(None, map(self._reach.callers.pod_of, callers))
        return tuple(flow for pod in pods for flow in self._origins.of_template(pod))

    def _why_unknown(self, key: str, node: str) -> Iterator[OutageCause]:
        """CoreDNS on a node does not know a Service."""
        yield from hitting(self._control_plane.why_cut_off(node), key, "unknown")
        if inputs := self._origins.of_field(CONFIGMAPS, "kube-system", "coredns", "Corefile"):
            yield OutageCause("corefile", "", inputs, service=DNS)
        yield OutageCause("no-name", service=key)

    def _behind(
        self, obstacle: Obstacle, service: ReachedService, nodes: list[str], port: int
    ) -> Iterator[OutageCause]:
        """`nodes`: of the clients. `port`: that they ask for."""
        key, target = service.key, obstacle.target
        endpoints = service.used or ([] if self._why_none_works(service) else service.endpoints.values())
        listed = next((each for each in endpoints if target is not None and each.ip == target.ip), None)
        is_listed = (
            listed is not None and target is not None and target.port in (0, port, *(one[2] for one in listed.ports))
        )
        if obstacle.kind == "no-rule" and port and not service.port_for(ServiceNeed(key, "", port, is_http=True)):
            detail = f"{port}/TCP" if service.port_for(ServiceNeed(key, "", port)) else str(port)
            yield OutageCause("no-port", key, self._of_field(key, "ports"), detail, key)
        elif obstacle.kind == "process" and target is None:
            yield from hitting(self._faults.of_process(obstacle.node, PROXY), key, "way")
        elif listed is None or not is_listed:
            yield from self._why_outdated(obstacle, service, nodes) if not self._why_none_works(service) else ()
        else:
            listed = listed._replace(node=listed.node or (target.node if target else ""))  # it may be written by hand
            yield from self._on_the_way(obstacle, service, listed)
            at_end = service.server(target).obstacle if target is not None else None
            yield from hitting(self._faults.of_host(listed.node), key, self._pods_of(service).share_on(listed.node))
            if at_end is not None and at_end.kind != "host-off":
                pod = self._objects.get(PODS, key.partition("/")[0], listed.pod)
                yield from self._pods_of(service).at_server(at_end, pod)
            yield from self._pods_of(service).why_unmanaged()

    def _why_outdated(self, obstacle: Obstacle, service: ReachedService, nodes: list[str]) -> Iterator[OutageCause]:
        """A Pod works, but the rules on the clients' nodes do not lead there."""
        key, is_local = service.key, dig(service.document, "spec", "internalTrafficPolicy") == "Local"
        effect: Effect = "old-pod" if obstacle.kind in ("no-pod", "host-off") else "stale"
        for node in nodes:
            if is_local and all(each.node != node for each in service.used):
                inputs = self._of_field(key, "internalTrafficPolicy")
                yield OutageCause("local-policy", key, inputs, service=key)
                continue
            if self._cluster.pods.nodes[node].netfilter.is_flushed:
                yield OutageCause("flushed", node, self._origins.of_fault(f"rules {node}"), service=key)
            yield from hitting(
                self._faults.of_process(node, PROXY) or self._control_plane.why_cut_off(node), key, effect
            )
        yield OutageCause("rules-lag", service=key)

    def _on_the_way(self, obstacle: Obstacle, service: ReachedService, listed: ListedEndpoint) -> Iterator[OutageCause]:
        key, kind, (here, there) = service.key, obstacle.kind, (obstacle.node, obstacle.peer)
        if kind == "link-cut":
            for cause in self._between(here, there):
                yield cause._replace(service=key, effect=self._effect_of_cut(cause, here, service, listed))
        elif kind in ("link-lossy", "link-slow"):
            yield from hitting(self._faults.of_link(here, there, "slow" if kind == "link-slow" else "drop"), key, "way")
        elif kind == "policy":
            for policy in obstacle.names:
                namespace, _, name = policy.partition("/")
                inputs = self._origins.of_field(NETWORKPOLICIES, namespace, name)
                yield OutageCause("policy", policy, inputs, service=key)
        elif kind == "process":
            yield from hitting(self._faults.of_process(here, obstacle.names[0]), key, "way")
        elif kind == "no-route":
            yield OutageCause("no-route", listed.node or listed.ip, service=key)

    def _effect_of_cut(
        self, cause: OutageCause, client: str, service: ReachedService, listed: ListedEndpoint
    ) -> Effect:
        if cause.kind in ("cut-off", "zone-cut-off"):
            is_inside = self._faults.isolates(cause, listed.node)
            return self._pods_of(service).share_on(listed.node) if is_inside else "client"
        is_all = all(self._between(client, each.node) for each in service.used)
        return "beyond" if cause.kind == "split" and is_all else "way"
