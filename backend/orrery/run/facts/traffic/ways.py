"""Requests and DNS queries on the Pod network, counted by flow, by their way, and by how they ended."""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, Literal, NamedTuple

from orrery.cluster import Cluster
from orrery.etcd.events import EtcdApplied
from orrery.images.addons.events import NameAnswered
from orrery.kernel import SECOND, MessageSent, TraceEvent, localized
from orrery.kernel.bounded import BoundedDict
from orrery.machinery.digits import is_decimal
from orrery.machinery.ip_families import without_port
from orrery.machinery.objects import dig, uid_of
from orrery.machinery.resources import PODS
from orrery.node.events import PolicyDecided, RequestEnded, ServiceRouted
from orrery.node.policies.rules import PORT
from orrery.node.traffic.packets import NO_HOST
from orrery.records.applications import TrafficRecord
from orrery.records.texts import localize
from orrery.run.facts.handlers import Handlers
from orrery.run.facts.objects.stored import Objects, Stored
from orrery.run.facts.traffic.dependencies import behind_alias
from orrery.run.facts.traffic.named_services import services_at
from orrery.run.record_store import RecordStore
from orrery.userland.http import Request, Segment

WAYS_KEPT = 160
OPEN_KEPT = 1_000
FORMER_PODS_KEPT = 200
SHOWN_AT_ONCE = 30  # above this count, a record is renewed once a virtual second
REFUSED = localized("connection refused")

Ended = Literal["ok", "error", "service", "ingress", "egress", "server"]


class TrafficWay(NamedTuple):
    """The fields of a `TrafficRecord` that tell it from others."""

    flow: int
    protocol: Literal["traffic", "dns"]
    client: str
    balancer: str
    node: str
    service: str
    server: str
    asked: str
    result: str
    ended: Ended


class FailedRequest(NamedTuple):
    """`client` None: it is no Pod. `is_refused`: by a NetworkPolicy. `ip`, `port`: where it was sent, if known."""

    service: str
    sent_ns: int
    client: Stored | None
    is_refused: bool = False
    ip: str = ""
    port: int = 0


@dataclass(slots=True)
class _Count:
    id: str
    first_ns: int
    last_ns: int = 0
    count: int = 0
    shown_ns: int = 0


@dataclass(slots=True)
class _Connection:
    """`first`: the client's first packet. `sockets`: where it was sent, hop by hop."""

    first: MessageSent
    client_ip: str
    sockets: list[str] = field(default_factory=list)
    at: str = ""
    settled: bool = False


class Traffic:
    """The last WAYS_KEPT ways. `on_failure` gets each request whose name does not resolve, that is refused, is not
    answered, or gets a status from 500 on."""

    def __init__(self, store: RecordStore, cluster: Cluster, objects: Objects) -> None:
        self._store = store
        self._cluster, self._objects = cluster, objects
        self.ways = BoundedDict[TrafficWay, _Count](WAYS_KEPT)
        self._late: dict[TrafficWay, None] = {}
        self._made = 0
        self._pods: dict[str, str] = {}     # by IP address
        self._clients: dict[str, Stored] = {}  # the same
        self._former = BoundedDict[str, str](FORMER_PODS_KEPT)   # deleted Pods, to which old rules may still lead
        self._routes = BoundedDict[tuple[str, str], ServiceRouted](OPEN_KEPT)  # by client and endpoint
        self._last_route: ServiceRouted | None = None
        self._opening = BoundedDict[str, _Connection](OPEN_KEPT)  # by the client's port
        self._calls = BoundedDict[int, _Connection](OPEN_KEPT)
        self.on_failure: Callable[[FailedRequest], object] = lambda request: None
        objects.watch(self._changed)
        store.polls.append(self._show_late)

    def handlers(self) -> Handlers:
        return {
            MessageSent: self._sent, ServiceRouted: self._routed, PolicyDecided: self._decided,
            NameAnswered: self._name_answered, RequestEnded: self._request_ended,
        }

    def party(self, ip: str) -> str:
        """The Pod or the machine with an address, as the page names it; otherwise the address."""
        found = self._pods.get(ip) or self._former.get(ip)
        hosts = self._cluster.kernel.hosts.values()
        return found or next((f"host:{host.name}" for host in hosts if ip in host.ips), ip)

    def _changed(self, event: EtcdApplied, before: Stored | None, after: Stored | None) -> None:
        pod = after or before
        if pod is None or pod.resource is not PODS or dig(pod.document, "spec", "hostNetwork"):
            return
        address = f"pod:{uid_of(pod.document)}"
        has_ended = after is None or dig(pod.document, "status", "phase") in ("Succeeded", "Failed")
        for each in dig(pod.document, "status", "podIPs") or dig((before or pod).document, "status", "podIPs") or ():
            if not has_ended:
                self._pods[each["ip"]], self._clients[each["ip"]] = address, pod
            elif self._pods.get(each["ip"], address) == address:
                self._pods.pop(each["ip"], None)
                self._clients.pop(each["ip"], None)
                self._former.renew(each["ip"], address)

    def take_silent_failures(self) -> None:
        """No event reports them."""
        failures = self._cluster.pods.silent_failures
        while failures:
            sent_ns, client_ip, name, port = failures.popleft()
            if (pod := self._clients.get(client_ip)) is not None:
                named = services_at(name, pod.namespace)
                services = [one for each in named for one in behind_alias(each, self._objects)]
                for service in [""] if port else services:
                    self.on_failure(FailedRequest(service, sent_ns, pod, ip=name, port=port))

    # -- decisions of the nodes

    def _routed(self, event: ServiceRouted) -> None:
        self._last_route = event
        if event.verdict == "DNAT":
            self._routes.renew((event.client, event.endpoint), event)
        elif event.verdict == "ACCEPT":
            before = self._routes.get((event.client, event.destination))
            if before is not None and before.source == event.source:  # the Pod's own node only passes it on
                del self._routes[event.client, event.destination]
        elif event.service:
            no_endpoint = localized("refused: no ready Pod")
            reason = no_endpoint if event.verdict == "REJECT" else localized("dropped by the node")
            self._count(event, event.client, "", event, reason, "service")

    def _request_ended(self, event: RequestEnded) -> None:
        """In the mode userspace, the rules lead to kube-proxy itself. If it is down, no packet leaves the node."""
        route = self._last_route
        if event.outcome != "refused" or route is None or route.verdict != "DNAT":
            return
        if (route.time_ns, route.flow, route.source) == (event.time_ns, event.flow, event.source.partition("/")[0]):
            self._count(event, route.client, "", route, REFUSED, "service")

    def _decided(self, event: PolicyDecided) -> None:
        if event.policy:
            return
        misses = [miss for each in event.missed.values() for miss in each]
        other = event.other.rpartition("/")[2]
        if not misses:
            reason = localized("dropped: no rules")
        elif all(miss == PORT for miss in misses):
            port = event.destination.rpartition(":")[2]
            reason = localized("dropped: no rule for port {port}", port=port)
        else:
            reason = localized("dropped: no rule for {other}", other=other)
        route = self._routes.get((event.client, event.destination))
        ended: Ended = "ingress" if event.direction == "Ingress" else "egress"
        self._count(event, event.client, event.destination, route, reason, ended)
        for connection in self._opening.values():  # it is not counted again as one without an answer
            connection.settled |= connection.sockets[-1] == event.destination

    def _name_answered(self, event: NameAnswered) -> None:
        host, _, name = event.source.partition("/")
        client = event.client
        node = self._cluster.pods.nodes.get(host)
        route = next((
            each for (ip, endpoint), each in reversed(self._routes.items())
            if ip == client and endpoint.endswith(":53") and node is not None
            and any(one.launch.pod == name for one in node.machine.at(without_port(endpoint)))
        ), None)
        if route is not None:
            result = event.records[0] if event.records else event.code
            ended: Ended = "ok" if event.code == "NOERROR" else "error"
            self._count(event, client, route.endpoint, route, result, ended, asked=event.name.rstrip("."))

    # -- packets

    def _sent(self, event: MessageSent) -> None:
        body = event.body
        if event.protocol not in ("tcp", "traffic") or not isinstance(body, Segment):
            return
        if event.part == "request":
            self._follow(self._calls, event.call, event, body)
        elif event.part == "response":
            self._answered(event, body)
        elif event.part == "syn" and event.protocol == "tcp":
            self._opened(event, body)
        elif event.part in ("syn-ack", "reset"):
            connection = self._opening.get(body.destination.rpartition(":")[2])
            if connection is None or connection.first.source != event.target:
                return
            was_counted, connection.settled = connection.settled, True
            if event.part == "reset":
                no_host = localized("no route to host")
                result = no_host if event.kind == NO_HOST.kind else REFUSED
                self._end(event, connection, result, "server", was_counted=was_counted)

    def _follow(self, known: BoundedDict[Any, _Connection], key: object, event: MessageSent, body: Segment) -> None:
        """A packet starts at its client, or is passed on."""
        connection = known.get(key)
        if connection is None or connection.at != event.source:
            connection = _Connection(event, without_port(body.source))
            known.renew(key, connection)
        connection.sockets.append(body.destination)
        connection.at = event.target

    def _opened(self, event: MessageSent, body: Segment) -> None:
        port = body.source.rpartition(":")[2]
        before = self._opening.get(port)
        waited_ns = event.time_ns - before.first.time_ns if before and before.first.source == event.source else 0
        if before is None or not SECOND <= waited_ns < 130 * SECOND:
            self._follow(self._opening, port, event, body)
        elif not before.settled:  # the client sends it again
            before.settled = True
            self._end(event, before, localized("no response"), "server")

    def _answered(self, event: MessageSent, body: Segment) -> None:
        connection = self._calls.get(event.call)
        if connection is not None and connection.first.source == event.target:
            del self._calls[event.call]
            self._end(event, connection, event.kind, "ok" if 0 < getattr(body, "code", 0) < 400 else "error")

    def _end(
        self, event: TraceEvent, connection: _Connection, result: str, ended: Ended, *, was_counted: bool = False
    ) -> None:
        server, request = connection.sockets[-1], connection.first.body
        route = self._routes.get((connection.client_ip, server))
        asked = self._virtual_host(request, route) if isinstance(request, Request) else ""
        self._count(
            event, connection.client_ip, server, route, result, ended, asked=asked, was_counted=was_counted,
            sent_ns=connection.first.time_ns,
        )

    def _virtual_host(self, request: Request, route: ServiceRouted | None) -> str:
        """Host and path, if the host is neither an address nor the name of the Service or of a machine."""
        name = request.host.partition(":")[0]
        first = name.partition(".")[0]
        is_plain = is_decimal(first) or first[:1] in ("", "[") or "." not in name or ".svc" in name
        if is_plain or (route is not None and _service(route).endswith(f"/{first}") and name.count(".") == 1):
            return ""
        return f"{name}{request.path.partition('?')[0]}"[:60]

    # -- records

    def _count(
        self, event: TraceEvent, client_ip: str, server: str, route: ServiceRouted | None, result: str, ended: Ended, *,
        asked: str = "", was_counted: bool = False, sent_ns: int = 0,
    ) -> None:
        """`was_counted`: the request has failed in another way before. `sent_ns` 0: just now."""
        client, balancer, node = self.party(client_ip), "", ""
        ip, _, port = (route.destination if route else server).rpartition(":")
        if route is not None and ip.strip("[]") in self._cluster.pods.balancers:
            balancer, node = ip.strip("[]"), route.source
        elif route is not None and ip.strip("[]") in self._cluster.kernel.hosts[route.source].ips:
            node = f"{route.source}:{port}"
        way = TrafficWay(
            event.flow, "dns" if port == "53" else "traffic", client, balancer, node, _service(route) if route else "",
            self.party(without_port(server)) if server else "", asked, result, ended,
        )
        is_gone = client_ip in self._former and client_ip not in self._pods
        if not was_counted and ended != "ok" and (ended != "error" or result.startswith("5")) and not is_gone:
            self.on_failure(FailedRequest(
                way.service, sent_ns or event.time_ns, self._clients.get(client_ip), ended in ("ingress", "egress"),
                ip.strip("[]"), int(port or 0),
            ))
        counted = self.ways.pop(way, None)
        if counted is None:
            self._made += 1
            counted = _Count(f"traffic/{self._made}", event.time_ns)
        counted.count += 1
        counted.last_ns = event.time_ns
        if counted.count <= SHOWN_AT_ONCE:
            self._show(event.time_ns, way, counted)
        else:
            self._late[way] = None
        for oldest, dropped in self.ways.put(way, counted):
            self._late.pop(oldest, None)
            self._store.touch(event.time_ns, dropped.id, lambda: None)

    def _show_late(self) -> None:
        now_ns = self._cluster.kernel.now_ns
        for way in [way for way in self._late if now_ns - self.ways[way].shown_ns >= SECOND]:
            del self._late[way]
            self._show(now_ns, way, self.ways[way])

    def _show(self, t_ns: int, way: TrafficWay, counted: _Count) -> None:
        counted.shown_ns = t_ns
        self._store.touch(t_ns, counted.id, lambda: TrafficRecord(
            id=counted.id, protocol=way.protocol, client=way.client, balancer=way.balancer, node=way.node,
            service=way.service, server=way.server, asked=way.asked, result=localize(way.result, 80), ended=way.ended,
            count=counted.count, first_ns=counted.first_ns, last_ns=counted.last_ns,
        ))


def _service(route: ServiceRouted) -> str:
    return route.service.partition(":")[0]
