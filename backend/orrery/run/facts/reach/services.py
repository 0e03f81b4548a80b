"""All Services that have a selector, or that Pods call. An event makes them forget only what it may have changed."""

from collections.abc import Callable, Iterable, Iterator
from weakref import WeakValueDictionary

from orrery.cluster import Cluster
from orrery.etcd.events import EtcdApplied
from orrery.kernel import (
    HostCrashed,
    HostStarted,
    LinkChanged,
    ProcessExited,
    ProcessHung,
    ProcessResumed,
    ProcessStarted,
    TraceEvent,
)
from orrery.machinery.ip_families import service_families
from orrery.machinery.objects import Object, dig, is_deleting, labels_of, node_name_of
from orrery.machinery.resources import ENDPOINTSLICES, NAMESPACES, NETWORKPOLICIES, PODS, SERVICES
from orrery.node.events import ContainerChanged, ProgramFaultChanged, ProxyRulesChanged, ProxyRulesDeleted
from orrery.node.proxy.rules import SERVICE_LABEL
from orrery.node.traffic.connection import PROXY
from orrery.node.traffic.forecast import Daemons, Forecast, TargetServer
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.facts.reach.callers import DNS, Callers, caller_in
from orrery.run.facts.reach.derived import DerivedDaemons
from orrery.run.facts.reach.endpoints import ListedEndpoint, endpoints_in
from orrery.run.facts.reach.service import ReachedService, RequestRoute
from orrery.run.facts.traffic.dependencies import MOST_NEEDS, Dependencies, ServiceNeed, group_of, need_by_name
from orrery.run.facts.traffic.ways import FailedRequest

FEW_NODES = 20  # up to here, Services are judged again at once when a single node's containers or rules change
_NETWORK_DAEMONS = (f"/{PROXY}", "/kindnetd")


class ServiceReach:
    """`update` judges the Services that may have changed, and `on_change` is called when there are some, with whether
    more changes of the same instant may follow. `unsettled`: Services whose change the nodes' daemons still have to
    hear of, which no event reports. `is_derived`: rules come from the objects, DNS and links are assumed to work, and a
    Service has no routes unless they depend on the client."""

    def __init__(
        self, cluster: Cluster, objects: Objects, dependencies: Dependencies, *, is_derived: bool = False
    ) -> None:
        self._cluster = cluster
        self._objects = objects
        self._dependencies = dependencies
        self._is_derived = is_derived
        self._slices: dict[str, dict[str, tuple[Object, tuple[ListedEndpoint, ...]]]] = {}  # by Service and name
        self._changed: dict[str, None] = {}
        self._missing: WeakValueDictionary[str, RequestRoute] = WeakValueDictionary()
        self.services: dict[str, ReachedService] = {}
        self.callers = Callers(cluster, dependencies)
        self.derived = DerivedDaemons(cluster, objects, self._slices_of)
        self.forecast = Forecast(cluster.pods, self.derived if is_derived else Daemons(cluster.pods))
        self.unsettled: dict[str, None] = {}
        self.on_change: Callable[[bool], object] = lambda goes_on: None
        self.on_unsettled: Callable[[], object] = lambda: None
        objects.watch(self._object_changed)
        dependencies.on_change, dependencies.on_pod = self._needs_changed, self._caller_changed

    def handlers(self) -> Handlers:
        found: Handlers = {
            ContainerChanged: self._container_changed, HostCrashed: self._host_changed, HostStarted: self._host_changed,
        }
        return found if self._is_derived else {
            **found, ProxyRulesChanged: self._rules_changed, ProgramFaultChanged: self._network_changed,
            **dict.fromkeys((ProcessStarted, ProcessExited), self._process_changed),
            **dict.fromkeys((LinkChanged, ProcessHung, ProcessResumed, ProxyRulesDeleted), self._network_changed),
        }

    # -- what it knows

    def update(self) -> list[str]:
        """Returns the Services that may have changed, also those that are gone."""
        changed, self._changed = [*self._changed], {}
        for service in filter(None, map(self.services.get, changed)):
            service.choose_port()
            service.clients = {}
            for route, is_assumed in self._client_routes(service):
                service.clients[route] = is_assumed and service.clients.get(route, True)
        return changed

    def _client_routes(self, service: ReachedService) -> Iterator[tuple[RequestRoute, bool]]:
        if self._is_derived and self.derived.is_same_everywhere(service.document, service.key):
            return  # every client reaches every endpoint, since no link has a fault
        callers = self.callers.of(service.key)
        yield from ((service.route(caller, need), need.is_assumed) for caller, need in callers)
        if callers:
            return
        namespace, _, name = service.key.partition("/")
        is_local = dig(service.document, "spec", "internalTrafficPolicy") == "Local"
        if (imagined := self.callers.imagined(namespace, [each.node for each in service.used if is_local])) is not None:
            has_dns = service.key != DNS and (self._cluster.config.dns_installed or DNS in self.services)
            yield service.route(imagined, ServiceNeed(service.key, name if has_dns else "")), False

    def calls_of(
        self, service: ReachedService, server: TargetServer, only: dict[str, None]
    ) -> Iterator[tuple[RequestRoute, ServiceNeed]]:
        """The routes on which a server asks some Services."""
        if not server.containers:
            return
        container, (added, optional) = server.containers[0], service.given
        if (pod := self._objects.get(PODS, container.launch.namespace, container.launch.pod)) is None:
            return
        group = group_of(pod)
        given = (need_by_name(name, pod.namespace, is_assumed=False) for name in added)
        for key, need in {need.service: need for need in (*self._dependencies.of(group), *given)}.items():
            if key not in only or (key == service.key and not need.is_call) or key in optional:
                continue
            if (other := self.services.get(key)) is not None:
                yield other.route(caller_in(container, pod, group), need), need
            elif self.is_missing(key):
                yield self._missing.setdefault(key, RequestRoute(key)), need

    def is_missing(self, key: str) -> bool:
        if (service := self.services.get(key)) is not None:
            return not service.exists
        return self._objects.get(SERVICES, *key.split("/")) is None

    def service_asked(self, request: FailedRequest) -> str:
        """No rule tells it if the Service is headless, or lacks the port. Then it is one that the client needs, and
        the request confirms the port that the client names."""
        if request.service or request.client is None:
            return request.service
        for need in self._dependencies.of(group := group_of(request.client)):
            if (service := self.services.get(need.service)) is not None and request.ip in (
                (service.cluster_ip,) if service.cluster_ip else (each.ip for each in service.endpoints.values())
            ):
                if need.is_assumed and not need.is_seen and need.port == request.port:
                    self._dependencies.confirm(self._cluster.kernel.now_ns, group, need)
                return need.service
        return ""

    def counts(self, request: FailedRequest) -> bool:
        """Whether its failure says something about the Service. A policy that refuses others does its job."""
        if (pod := request.client) is None:
            return not request.is_refused
        is_client = group_of(pod) in self._dependencies.needing.get(request.service, ())
        return not is_deleting(pod.document) and (is_client or not request.is_refused)

    def asked_of(self, key: str) -> list[ServiceNeed]:
        """What the Pods that are not a Service's own ask of it."""
        own = self.services[key].groups.values()
        return [need for group, need in self._dependencies.needing.get(key, {}).items() if group not in own]

    def only_member(self, key: str) -> str:
        """The Pod of a Service that all clients ask for; "" if there is none."""
        members = {need.member for need in self.asked_of(key)}
        return members.pop() if len(members) == 1 else ""

    def needs_of(self, key: str) -> tuple[str, ...]:
        """The Services that it needs directly, the cluster's DNS included."""
        needs = self.services[key].needs if key in self.services else ()
        return (*needs, DNS) if needs and DNS in self.services and DNS not in (key, *needs) else needs

    def _slices_of(self, key: str) -> list[Object]:
        return [document for document, _ in self._slices.get(key, {}).values()]

    # -- what changes it

    def forget(self, keys: Iterable[str]) -> None:
        for key in keys:
            if (service := self.services.get(key)) is not None:
                service.forget()
                self._changed[key] = None

    def _note(self, keys: Iterable[str]) -> None:
        self._changed |= dict.fromkeys(keys)
        if self._changed:
            self.on_change(False)

    def _note_from_node(self, keys: Iterable[str]) -> None:
        """Notes a change on one node. In a large cluster, it waits for the changes that follow on other nodes."""
        if self._is_derived or len(self._cluster.pods.nodes) <= FEW_NODES:
            self._note(keys)
            return
        self._changed |= dict.fromkeys(keys)
        if self._changed:
            self.on_unsettled()

    def _unsettle(self, keys: Iterable[str]) -> None:
        if self._is_derived:
            self.forget(keys)
            self._note(())
        else:
            self.unsettled |= dict.fromkeys(keys)
            self.on_unsettled()

    def _object_changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        either = after or before
        assert either is not None
        self.derived.changed(event, before, after)
        if either.resource is SERVICES:
            self._service_changed(f"{either.namespace}/{either.name}", after)
        elif either.resource is ENDPOINTSLICES:
            self._slice_changed(
                f"{either.namespace}/{labels_of(either.document).get(SERVICE_LABEL, '')}", either, after
            )
        elif either.resource is NETWORKPOLICIES or (before is not None and self._is_relabelled(before, either)):
            self._unsettle([*self.services])

    def _is_relabelled(self, before: Stored, after: Stored) -> bool:
        """Returns whether a Pod or a namespace has new labels that may change where requests can go."""
        if after.resource not in (PODS, NAMESPACES) or labels_of(before.document) == labels_of(after.document):
            return False
        # Every Pod gets its node's topology labels when it is bound. It has no address yet, so no route involves it.
        return not (self._is_derived and after.resource is PODS and not node_name_of(before.document))

    def _is_judged(self, key: str, stored: Stored | None) -> bool:
        """The loss of its selector ends no outage, and neither does its deletion while Pods need it."""
        spec = dig(stored and stored.document, "spec", default={})
        if spec.get("type") == "ExternalName":
            return False
        if spec.get("selector") or self._is_derived:
            return bool(spec.get("selector"))
        was_judged = key in self.services
        return (was_judged and stored is not None) or self._dependencies.is_needed(key, for_calls=not was_judged)

    def _reconsider(self, keys: Iterable[str]) -> None:
        """Services whose callers have changed."""
        for key in keys:
            if key not in self.services or not self.services[key].exists:
                stored = self._objects.get(SERVICES, *key.split("/"))
                if self._is_judged(key, stored) != (key in self.services):
                    self._service_changed(key, stored)

    def _service_changed(self, key: str, stored: Stored | None) -> None:
        if not self._is_judged(key, stored):
            self.services.pop(key, None)
            self._note([key])
        else:
            if (service := self.services.get(key)) is None:
                now_ns, looks_up = self._cluster.kernel.now_ns, not self._is_derived
                service = ReachedService(key, now_ns, self.forecast, self._objects, looks_up=looks_up)
                self.services[key] = service
            service.exists, service.document = stored is not None, stored.document if stored else service.document
            service.forget()
            self._list(service)
        self._unsettle([*self.services] if key == DNS else [key])

    def _slice_changed(self, key: str, either: Stored, after: Stored | None) -> None:
        slices = self._slices.setdefault(key, {})
        if after is not None:
            slices[after.name] = after.document, tuple(endpoints_in(after.document))
        else:
            slices.pop(either.name, None)
        if not slices:
            del self._slices[key]
        if (service := self.services.get(key)) is not None:
            is_direct = not service.cluster_ip or any(route.member for route in service.clients)
            if self._is_derived or is_direct:
                service.routes = {}
            self._list(service)
            if is_direct and not self._is_derived:
                self._unsettle([key])  # its name has other addresses

    def _list(self, service: ReachedService) -> None:
        family = service_families(service.document)[0]
        slices = (listed for one, listed in self._slices.get(service.key, {}).values() if one["addressType"] == family)
        before, service.endpoints = service.endpoints, {each.uid: each for listed in slices for each in listed}
        service.former.extend(uid for uid in before if uid not in service.endpoints)
        every, known = service.endpoints.values(), service.groups
        service.used = [each for each in every if each.is_ready] or [each for each in every if each.is_serving]
        service.groups = {each.uid: known.get(each.uid) or self._group(service, each) for each in every}
        for node in {each.node: None for each in every if each.uid not in before}:
            service.servers.pop(node, None)  # an address may belong to another Pod now
        self._read_needs(service)
        self._note([service.key])

    def _group(self, service: ReachedService, endpoint: ListedEndpoint) -> str:
        pod = self._objects.get(PODS, service.key.partition("/")[0], endpoint.pod)
        return group_of(pod) if pod is not None else ""

    def _read_needs(self, service: ReachedService) -> bool:
        """Whether they have changed. A Service without Pods keeps those of its last ones."""
        groups, (added, optional) = dict.fromkeys(service.groups.values()), service.given
        named = (*added, *(need.service for group in groups for need in self._dependencies.of(group)))
        found = dict.fromkeys(name for name in named if name != service.key and name not in optional)
        called = (need.service for group in groups for need in self._dependencies.of(group) if need.is_call)
        before, service.called = (service.needs, service.called), (*dict.fromkeys(called),)
        service.needs = tuple(found)[:MOST_NEEDS] if groups else service.needs
        return (service.needs, service.called) != before

    def _needs_changed(self, needed: list[str]) -> None:
        self.callers.forget()
        self._reconsider(needed)
        self._note([*needed, DNS, *(key for key, service in self.services.items() if self._read_needs(service))])

    def _caller_changed(self, uid: str, group: str) -> None:
        needs = self._dependencies.of(group)
        self._reconsider(need.service for need in needs)
        if needs and self.callers.look_again(uid, group):
            needed = [*(need.service for need in needs), DNS]
            (self._note if self._is_derived else self._unsettle)(needed)

    def _container_changed(self, event: ContainerChanged) -> None:
        node = event.source.partition("/")[0]
        if (pod := self._objects.get(PODS, *event.pod.partition("/")[::2])) is not None:
            self._caller_changed(event.uid, group_of(pod))
        for key, service in self.services.items():
            if node in service.servers and any(each.uid in (event.uid, "") for each in service.servers[node].values()):
                del service.servers[node]
                self._changed[key] = None
                if key == DNS and not self._is_derived:
                    self.forget(self.services)
        self._note_from_node(())

    def _rules_changed(self, event: ProxyRulesChanged) -> None:
        node = event.source.partition("/")[0]
        keys = dict.fromkeys(name.partition(":")[0].partition(" ")[0] for name in event.services)
        found = filter(None, map(self.services.get, self.services if DNS in keys else keys))
        self._note_from_node([service.key for service in found if service.routes.pop(node, None)])

    def _host_changed(self, event: TraceEvent) -> None:
        if not self._is_derived:
            return self._network_changed(event)
        self.callers.forget()
        on_it = (key for key, each in self.services.items() if event.source in each.servers | each.routes)
        return self._unsettle([*on_it])

    def _process_changed(self, event: TraceEvent) -> None:
        if event.source.endswith(_NETWORK_DAEMONS):
            self._network_changed(event)

    def _network_changed(self, event: TraceEvent) -> None:
        self.callers.forget()
        self.forget(self.services)
        self.on_change(True)
