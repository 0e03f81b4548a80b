"""One Service: the routes of its clients, and the servers at their ends. Both are kept until they are forgotten."""

from collections import deque
from collections.abc import Iterator
from dataclasses import dataclass
from weakref import WeakValueDictionary

from orrery.images.apps.calls import CONNECT_NS
from orrery.machinery.ip_families import cluster_ips
from orrery.machinery.objects import Object, annotations_of, dig, labels_of
from orrery.machinery.resources import PODS
from orrery.node.proxy.rules import Destination
from orrery.node.traffic.forecast import Forecast, ForecastClient, Obstacle, Target, TargetServer, Way, joined
from orrery.node.traffic.name_forecast import Lookup, forecast_lookup
from orrery.run.facts.objects.stored import Objects
from orrery.run.facts.reach.callers import DNS, Caller
from orrery.run.facts.reach.endpoints import ListedEndpoint
from orrery.run.facts.traffic.dependencies import MOST_NEEDS, ServiceNeed
from orrery.run.facts.traffic.named_services import variable_of
from orrery.userland.resolver import is_address

NEEDS, NEEDS_NOT = "orrery.dev/needs", "orrery.dev/does-not-need"  # annotations: "namespace/name", with commas
FORMER_KEPT = 1_000
_PORT_RANKS = {"starting": 1, "not-listening": 2, "closed": 3}


@dataclass(frozen=True, eq=False)
class RequestRoute:
    """How the requests of some clients would go to a Service. `way` goes on as if the name were resolved. `port`: the
    one that they ask for; `member`: the one Pod, if they do. `kept_ip`: the address that they have in a
    variable, if they look up no name. Equal routes are one object."""

    service: str
    port: int = 0
    way: Way = Way()
    resolves: bool = True
    of_lookup: tuple[Obstacle, ...] = ()
    member: str = ""
    kept_ip: str = ""


class ReachedService:
    """`used`: the endpoints that should get requests. `clients`: the routes of its clients, each with whether it is
    only assumed that they call. `needs`: of its Pods. `looks_up` False: DNS is assumed to work."""

    def __init__(self, key: str, created_ns: int, forecast: Forecast, objects: Objects, *, looks_up: bool) -> None:
        self.key, self.created_ns = key, created_ns
        self.exists = False
        self.document: Object = {}  # its last version: daemons that are cut off still act on that
        self.endpoints: dict[str, ListedEndpoint] = {}
        self.used: list[ListedEndpoint] = []
        self.groups: dict[str, str] = {}  # of its Pods, by uid
        self.needs: tuple[str, ...] = ()
        self.called: tuple[str, ...] = ()  # for each request; it may be among them itself
        self.port: Object | None = None  # for clients whose port is not known
        self.clients: dict[RequestRoute, bool] = {}
        self.routes: dict[str, dict[tuple[object, ...], RequestRoute]] = {}  # by the caller's node
        self.servers: dict[str, dict[Target, TargetServer]] = {}  # by node
        self.former: deque[str] = deque(maxlen=FORMER_KEPT)  # the uids of endpoints that are not listed any more
        self._forecast, self._objects = forecast, objects
        self._looks_up = looks_up
        self._equal: WeakValueDictionary[tuple[object, ...], RequestRoute] = WeakValueDictionary()

    @property
    def cluster_ip(self) -> str:
        """ "" for a headless Service."""
        return next(iter(cluster_ips(self.document.get("spec") or {})), "")

    @property
    def given(self) -> tuple[tuple[str, ...], tuple[str, ...]]:
        """What its annotations say that it needs, and does not need."""
        said = annotations_of(self.document)
        return _services_named(said.get(NEEDS, "")), _services_named(said.get(NEEDS_NOT, ""))

    @property
    def size(self) -> int:
        """How many paths lead from its callers to its endpoints."""
        return sum(map(len, self.routes.values())) * len(self.used)

    def may_recover_unnoticed(self) -> bool:
        """Whether an obstacle may go without an event."""
        found = (each for route in self.clients for each in (*route.of_lookup, *self.obstacles(route)))
        return any(each.kind in ("policy", "no-name", "no-route", "not-listening") for each in found)

    def forget(self) -> None:
        self.routes, self.servers = {}, {}

    def choose_port(self) -> None:
        """The first one at which a server listens, or will."""
        ports: list[Object] = dig(self.document, "spec", "ports") or []
        alike = [each for each in ports if each.get("protocol") == ports[0].get("protocol")]

        def rank(port: Object) -> tuple[int, bool]:
            server = self.server_of(self.used[0], port) if self.used else TargetServer()
            return _PORT_RANKS.get(server.obstacle.kind, 0) if server.obstacle else 0, port != self.port

        chosen = min(alike, key=rank) if len(alike) > 1 else next(iter(alike), None)
        if chosen != self.port:
            self.port, self.routes = chosen, {}

    def server(self, target: Target) -> TargetServer:
        known = self.servers.setdefault(target.node, {})
        if (found := known.get(target)) is None:
            found = self._forecast.server(target)
            if found.may_answer and found.containers and not self._owns(found, target):
                found = TargetServer(found.uid, (), Obstacle("other-pod", target.node, target=target, is_certain=False))
            known[target] = found
        return found

    def _owns(self, server: TargetServer, target: Target) -> bool:
        """A node that has rebooted deals out its addresses again. An endpoint without a Pod has its address as uid."""
        if any(each in self.endpoints or each in self.former for each in (server.uid, target.ip)):
            return True
        pod = self._objects.get(PODS, self.key.partition("/")[0], server.containers[0].launch.pod)
        selector = dig(self.document, "spec", "selector")
        return bool(pod and selector and selector.items() <= labels_of(pod.document).items())

    def server_of(self, endpoint: ListedEndpoint, port: Object | None = None) -> TargetServer:
        target = endpoint.target(port or self.port)
        return (
            TargetServer(endpoint.uid, (), Obstacle("closed", endpoint.node)) if target is None else self.server(target)
        )

    def working(self) -> list[ListedEndpoint]:
        """Those of `used` whose server would answer a request that arrives."""
        return [each for each in self.used if self.exists and self.server_of(each).may_answer]

    def answering(self) -> set[str]:
        """The addresses from which a client gets an answer. Old rules may lead to a Pod that is not ready."""
        targets = {each.ip: each for route in self.clients for each in route.way.targets}
        return {ip for ip, each in targets.items() if self.server(each).may_answer}

    def obstacles(self, route: RequestRoute) -> Iterator[Obstacle]:
        """On the way and at its ends, but not those of the lookup."""
        yield from route.way.obstacles
        yield from filter(None, (self.server(target).obstacle for target in route.way.targets))

    def route(self, caller: Caller, need: ServiceNeed) -> RequestRoute:
        kept_ip = "" if need.host or self.key == DNS else caller.variables.get(variable_of(self.key), "")
        kept_ip = kept_ip if is_address(kept_ip) else ""
        known, key = self.routes.setdefault(caller.node, {}), (caller.kind, need, kept_ip)
        if (found := known.get(key)) is None:
            if need.is_assumed and not need.is_seen and (self.port_for(need) or {}).get("port") != need.port:
                need = need._replace(port=0)
            is_known = bool(caller.pod) and not need.is_assumed
            client = ForecastClient(caller.node, caller.ip, CONNECT_NS if is_known else 0, is_admitted=not caller.pod)
            asks = self._looks_up and bool(need.host) and not self.lacks(need.member)
            lookup = forecast_lookup(self._forecast, client, caller.read, need.host) if asks else Lookup()
            way = self._way(client, need, (kept_ip,) if kept_ip else lookup.addresses)
            resolves = bool(lookup.addresses) or not asks
            fields = (self.key, need.port, way, resolves, lookup.obstacles, need.member, kept_ip)
            found = known[key] = self._equal.setdefault(fields, RequestRoute(*fields))
        return found

    def lacks(self, member: str) -> bool:
        """Whether a client asks for a Pod that is not ready, and so has no name."""
        return bool(member) and not any(each.pod == member and each.is_ready for each in self.used)

    def port_for(self, need: ServiceNeed) -> Object | None:
        """The one that a client asks for; None if the Service lacks it. A port that only stands in a text, such as
        a comment, is not believed then."""
        ports = (each for each in dig(self.document, "spec", "ports") or () if each["port"] == need.port)
        usable = (each for each in ports if not need.is_http or each.get("protocol", "TCP") == "TCP")
        is_guess = not need.port or (need.is_assumed and not need.is_seen)
        return min(usable, key=lambda each: each.get("protocol") != "TCP", default=self.port if is_guess else None)

    def _way(self, client: ForecastClient, need: ServiceNeed, addresses: tuple[str, ...]) -> Way:
        forecast, port = self._forecast, self.port_for(need) or {}
        protocol = port.get("protocol") or "TCP"
        if not (self.exists or addresses):
            return Way((), (Obstacle("no-endpoint", client.node),))
        if self.cluster_ip and not need.member:
            number = need.port or port.get("port", 0)
            return joined([
                forecast.through_service(client, Destination(ip, number, protocol))
                for ip in addresses or (self.cluster_ip,)
            ])
        ready = (each for each in self.used if each.is_ready and need.member in ("", each.pod))
        listed = [target for each in ready if (target := each.target(self.port)) is not None]
        number = need.port or (listed[0].port if listed else port.get("port", 0))
        at_port = self.server(listed[0]).obstacle if listed and not need.port else None
        if at_port is not None and at_port.kind == "closed":
            number = 0  # any: a headless Service does not bind its clients to the ports that it lists
        if not (listed or addresses):
            return Way((), (Obstacle("no-endpoint", client.node),))
        return joined([
            forecast.directly(client, Destination(ip, number, protocol))
            for ip in addresses or (target.ip for target in listed)
        ])


def _services_named(text: str) -> tuple[str, ...]:
    return tuple(name.strip() for name in text.split(",") if name.count("/") == 1)[:MOST_NEEDS]
