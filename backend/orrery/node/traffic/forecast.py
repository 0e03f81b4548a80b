"""What a new connection would meet on its way, and at its server. It sends nothing and draws no random number.

Each step asks what ``connection`` asks: the rules of the client's node, the routes, the links, the network plugins of
both nodes, and the containers at the address. It goes on after an obstacle, so that it finds all of them.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any, Literal, NamedTuple

from orrery.kernel import Host
from orrery.node.containerd.running import Running
from orrery.node.policies.rules import Direction, NewConnection, PolicyDecision
from orrery.node.proxy.rules import Destination, Jump, RuleTable
from orrery.node.traffic.connection import PROXY, without_proxy
from orrery.node.traffic.fetch import listens
from orrery.node.traffic.network import NodeNetwork, PodNetwork, is_filtered

LONG_AFTER_START_NS = 1 << 60

ObstacleKind = Literal[
    "no-name-server",  # the client asks no name server of the cluster
    "no-name",  # the name server does not know the name
    "no-rule",  # the client's node has no rule for the address and port
    "no-endpoint",  # its rule leads nowhere
    "no-route",
    "link-cut",
    "link-lossy",
    "link-slow",
    "policy",
    "process",  # one that the connection has to pass hangs, or does not run
    "host-off",
    "no-pod",  # no container runs at the address
    "other-pod",  # a Pod of another Service has got the address, and what it answers is not known
    "starting",  # a server that will listen at the port does not yet
    "not-listening",  # a shell or a program has not opened the port, but might
    "closed",  # nothing there will ever listen at the port
    "hung",  # the server accepts the connection, but never answers
    "errors",  # the server answers with a status from 500 on
]


class Target(NamedTuple):
    """Where a connection leads. ``node``: the machine that has the address; "": none has."""

    ip: str
    port: int
    protocol: str
    node: str


class Obstacle(NamedTuple):
    """``node``: where it is; ``peer``: the other end of a link. ``names``: of NetworkPolicies, or of a process.
    ``target``: where the connection would have led. ``is_certain`` False: some connections get past it."""

    kind: ObstacleKind
    node: str
    peer: str = ""
    names: tuple[str, ...] = ()
    target: Target | None = None
    is_certain: bool = True


class ForecastClient(NamedTuple):
    """``patience_ns``: how long it waits for a connection; 0: long enough. ``is_admitted``: it counts as one that all
    NetworkPolicies allow."""

    node: str
    ip: str
    patience_ns: int = 0
    is_admitted: bool = False


class Way(NamedTuple):
    """``targets``: those that a connection may reach. ``obstacles``: what may keep it from arriving."""

    targets: tuple[Target, ...] = ()
    obstacles: tuple[Obstacle, ...] = ()


class TargetServer(NamedTuple):
    """What is at a target. ``containers``: the one that answers; or those that might, later. ``changes_ns``: when its
    answer changes by itself; 0: never."""

    uid: str = ""
    containers: tuple[Running, ...] = ()
    obstacle: Obstacle | None = None
    changes_ns: int = 0

    @property
    def may_answer(self) -> bool:
        return self.obstacle is None or not self.obstacle.is_certain


class Daemons:
    """What kube-proxy and the network plugin have told a node's kernel."""

    def __init__(self, network: PodNetwork) -> None:
        self._network = network

    def rules(self, node: NodeNetwork, ip: str) -> RuleTable:
        """At least those for this address."""
        return node.netfilter_for(ip).table

    def may_filter(self, host: Host, direction: Direction, ip: str) -> bool:
        """Whether a node's network plugin may stop new connections from or to one of its addresses."""
        plugin = self._network.deciding_plugin(host)
        return plugin is not None and (plugin.process.state == "hung" or plugin.isolates(direction, ip))

    def hung_plugin(self, host: Host) -> str:
        """The name of the process in whose queue new connections wait; "" if they do not."""
        plugin = self._network.deciding_plugin(host)
        return plugin.process.name if plugin is not None and plugin.process.state == "hung" else ""

    def decision(self, host: Host, direction: Direction, flow: NewConnection) -> PolicyDecision | None:
        plugin = self._network.deciding_plugin(host)
        return plugin.decide(direction, flow) if plugin is not None else None


class Forecast:
    def __init__(self, network: PodNetwork, daemons: Daemons) -> None:
        self.network = network
        self._daemons = daemons
        self._shared: dict[tuple[object, ...], Any] = {}
        self._shared_at = (0, 0)

    def shared[T](self, client: ForecastClient, key: tuple[object, ...], find: Callable[[], T]) -> T:
        """Returns a result that is the same for many clients. It holds until the next instant or event."""
        kernel = self.network.nodes[client.node].host.kernel
        if (now := (kernel.now_ns, kernel.trace.count)) != self._shared_at:
            self._shared_at, self._shared = now, {}
        if key not in self._shared:
            self._shared[key] = find()
        found: T = self._shared[key]
        return found

    def through_service(self, client: ForecastClient, to: Destination) -> Way:
        """For a connection to a Service's address."""
        node = self.network.nodes[client.node]
        source, netfilter = self.network.source_for(node.host, client.ip, to.ip), node.netfilter_for(to.ip)
        possible = netfilter.possible_verdicts(self._daemons.rules(node, to.ip), source, to) if source else None
        if possible is None or (first := possible.verdict_for(possible.jumps[0])).action != "DNAT":
            return Way((), (Obstacle("no-endpoint" if possible else "no-rule", client.node),))
        if first.proxied and without_proxy(node.host):
            return Way((), (Obstacle("process", client.node, names=(PROXY,)),))

        def way_to(jump: Jump | None) -> Way:
            verdict = possible.verdict_for(jump)
            sent_as = netfilter.ip if verdict.masquerades else ""
            return self.directly(client, Destination(verdict.ip, verdict.port, to.protocol), sent_as)

        endpoints = possible.jumps, to.protocol
        open_way = self.shared(client, endpoints, lambda: self._open_way(node.host, *endpoints))
        if open_way is None or self._daemons.may_filter(node.host, "Egress", source):
            return joined([way_to(jump) for jump in possible.jumps])
        if not (troubled := node.host.kernel.network.faulty_peers(client.node)):
            return open_way
        pairs = zip(possible.jumps, open_way.targets, strict=True)
        return joined([way_to(jump) if target.node in troubled else Way((target,)) for jump, target in pairs])

    def _open_way(self, here: Host, jumps: tuple[Jump | None, ...], protocol: str) -> Way | None:
        """Returns the way to these endpoints that all clients with healthy links share, so that a large Service is not
        followed once for each node. None: policies or missing routes make it depend on the client."""
        if not self.network.has_all_routes:
            return None
        targets = []
        for endpoint in (jump.endpoint for jump in jumps if jump is not None):
            there = self.network.host_of(endpoint.ip, here)
            if there is None or self._daemons.may_filter(there, "Ingress", endpoint.ip):
                return None
            targets.append(Target(endpoint.ip, endpoint.port, protocol, there.name))
        return Way((*targets,))

    def directly(self, client: ForecastClient, to: Destination, sent_as: str = "") -> Way:
        """For a connection to a Pod's address. ``sent_as``: the source address that other nodes see instead."""
        here = self.network.nodes[client.node].host
        there = self.network.host_of(to.ip, here)
        target = Target(*to, there.name if there is not None else "")
        if there is None:
            return Way((), (Obstacle("no-route", here.name, target=target),))
        flow = NewConnection(self.network.source_for(here, client.ip, to.ip), *to)
        found = [*self._on_link(client, target)]
        if flow.source not in here.ips:
            found += self._at_plugin(client, here, "Egress", flow, target)
        if to.ip not in there.ips and there.up:
            seen = flow._replace(source=sent_as) if sent_as and there is not here else flow
            found += self._at_plugin(client, there, "Ingress", seen, target)
        return Way(() if any(each.is_certain for each in found) else (target,), tuple(found))

    def _on_link(self, client: ForecastClient, target: Target) -> Iterator[Obstacle]:
        network = self.network.nodes[client.node].host.kernel.network
        if (link := network.faulty_link(client.node, target.node)) is None:
            return
        if link.cut:  # in either direction: the answer has to come back
            yield Obstacle("link-cut", client.node, target.node, target=target)
        if link.drop:
            yield Obstacle("link-lossy", client.node, target.node, target=target, is_certain=link.drop >= 1)
        if 0 < client.patience_ns <= 2 * link.slow_ns:
            yield Obstacle("link-slow", client.node, target.node, target=target)

    def _at_plugin(
        self, client: ForecastClient, host: Host, direction: Direction, flow: NewConnection, target: Target
    ) -> Iterator[Obstacle]:
        if not is_filtered(host, direction, flow):
            return
        if plugin := self._daemons.hung_plugin(host):
            yield Obstacle("process", host.name, names=(plugin,), target=target)
        decision = None if client.is_admitted else self._daemons.decision(host, direction, flow)
        if decision is not None and not decision.allowed:
            yield Obstacle("policy", host.name, names=(*decision.missed,), target=target)

    def server(self, target: Target) -> TargetServer:
        """Port 0 stands for any port."""
        node = self.network.nodes.get(target.node)
        if node is None:
            return TargetServer()  # a machine outside the cluster is believed
        if not node.host.up:
            return TargetServer(obstacle=Obstacle("host-off", target.node, target=target))
        if target.ip in node.host.ips and listens(node.host, target.port):
            process = node.host.listeners[target.port].process
            hangs = Obstacle("process", target.node, names=(process.name,), target=target)
            return TargetServer(obstacle=None if process.state == "running" else hangs)
        there = node.machine.observed_at(target.ip)
        containers = [each for each in there if each.launch.container]
        if not containers:
            return TargetServer(
                there[0].pod_uid if there else "", obstacle=Obstacle("no-pod", target.node, target=target)
            )
        answering = next((each for each in containers if _takes(each, target)), None)
        return _absent(containers, target) if answering is None else _answering(answering, target)


def joined(ways: list[Way]) -> Way:
    """The way of a connection that may take any of these."""
    targets = dict.fromkeys(each for way in ways for each in way.targets)
    return Way((*targets,), (*dict.fromkeys(each for way in ways for each in way.obstacles),))


def _takes(container: Running, target: Target) -> bool:
    """Only simulated programs receive datagrams; of other servers it is assumed."""
    if target.protocol != "TCP":
        return target.port in container.receivers or not container.behaviour.program
    return not target.port or container.accepts(target.port)


def _absent(containers: list[Running], target: Target) -> TargetServer:
    """No container accepts the connection now."""
    later = [each for each in containers if each.behaviour.accepts(target.port, LONG_AFTER_START_NS)]
    free = [each for each in containers if each.behaviour.runs or each.behaviour.program]
    kind: ObstacleKind = "starting" if later else "not-listening" if free else "closed"
    times = (each.started_ns + each.behaviour.ready_ns for each in later)
    listens_ns = min((each for each in times if each > containers[0].host.kernel.now_ns), default=0)
    return TargetServer(
        containers[0].pod_uid, (*(later or free),), Obstacle(kind, target.node, target=target), listens_ns
    )


def _answering(container: Running, target: Target) -> TargetServer:
    process, healthy_ns = container.process, container.behaviour.healthy_ns
    sick_ns = 0 if healthy_ns is None else container.started_ns + healthy_ns + 1
    is_sick = 0 < sick_ns <= container.host.kernel.now_ns
    percent = 100 if is_sick else container.image.error_percent
    obstacle = None
    if container.is_hung:
        obstacle = Obstacle("hung", target.node, target=target)
    elif process is not None and process.state == "hung":
        obstacle = Obstacle("process", target.node, names=(process.name,), target=target)
    elif percent and target.protocol == "TCP":
        obstacle = Obstacle("errors", target.node, target=target, is_certain=percent >= 100)
    return TargetServer(container.pod_uid, (container,), obstacle, 0 if is_sick else sick_ns)
