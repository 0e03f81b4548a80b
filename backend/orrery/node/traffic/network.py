"""The Pod network: each node has a part of the addresses, and every node has routes to the others' parts."""

from __future__ import annotations

from collections import deque
from collections.abc import Callable, Mapping
from ipaddress import IPv4Network, IPv6Network, ip_address
from typing import NamedTuple, Protocol

from orrery.kernel import Host, Process, Unreachable, localized
from orrery.machinery.ip_families import with_port
from orrery.node.containerd.machine import Machine
from orrery.node.containerd.network import NO_ADDRESSES
from orrery.node.events import PolicyDecided
from orrery.node.policies.explaining import explain
from orrery.node.policies.kindnetd import Kindnetd
from orrery.node.policies.rules import Direction, NewConnection, PolicyDecision
from orrery.node.proxy.netfilter import Netfilter
from orrery.node.proxy.rules import is_in
from orrery.userland.files.interface import FileSystem
from orrery.userland.shell.context import Tool

DROPS_KEPT = 50
FAILURES_KEPT = 1_000
OWNERS_KEPT = 50_000
ETHERNET_MTU = 1500
_VXLAN_BYTES = 50  # of the headers around a packet in the overlay


class NodeNetwork:
    """A node in the Pod network: its containers, its part of the addresses, its kube-proxy rules. ``plugin`` decides
    about connections; None: the network plugin does not know NetworkPolicies."""

    def __init__(self, machine: Machine, pod_cidr: str) -> None:
        self.machine = machine
        self.host = machine.host
        self.netfilter = Netfilter(machine.host)
        self.netfilter6 = Netfilter(machine.host, machine.host.ip6) if machine.host.ip6 else None
        self.pods = IPv4Network(pod_cidr or NO_ADDRESSES)
        self.pods6 = IPv6Network(machine.pod_cidr_ipv6) if machine.pod_cidr_ipv6 else None
        self.plugin: Kindnetd | None = None

    @property
    def netfilters(self) -> list[Netfilter]:
        """One for each IP family that the node has."""
        return [self.netfilter] if self.netfilter6 is None else [self.netfilter, self.netfilter6]

    def netfilter_for(self, ip: str) -> Netfilter:
        """The rules that packets to an address pass."""
        return self.netfilter6 if ":" in ip and self.netfilter6 is not None else self.netfilter

    def pods_for(self, ip: str) -> IPv4Network | IPv6Network:
        """Its part of the Pod network of the same family as an address, if it has one."""
        return self.pods6 if ":" in ip and self.pods6 is not None else self.pods


class Balancer(Protocol):
    """A load balancer outside the cluster, which passes connections to its address on to a node."""

    @property
    def host(self) -> Host: ...

    async def node_for(self, client: str, port: int) -> Host | None: ...


class SilentFailure(NamedTuple):
    """A Pod got no address for `name`. With a `port`, that is an address to which nothing leads, or whose answer the
    Pod has stopped waiting for."""

    sent_ns: int
    client_ip: str
    name: str
    port: int = 0


def is_filtered(host: Host, direction: Direction, flow: NewConnection) -> bool:
    """Whether NetworkPolicies apply. A node's own connections pass them: the kubelet has to probe its Pods."""
    return direction == "Egress" or flow.source not in host.ips


class PodNetwork:
    """All nodes. ``routers``: the machines with routes to Pods; packets to Pods from other machines are lost.
    ``dropped``: the last connections that NetworkPolicies did not allow, with the time. ``balancers``: load balancers
    by address. ``routes``: the Pod networks that the cloud has routes for; None: all. ``overlay``: packets between
    Pods travel inside packets between their nodes, so that the network needs no routes to Pods. ``public``: the
    machines' own addresses, by those that a cloud translates to them."""

    def __init__(self) -> None:
        self.nodes: dict[str, NodeNetwork] = {}  # by host
        self.routers: dict[str, None] = {}
        self.balancers: dict[str, Balancer] = {}
        self.public: dict[str, str] = {}
        self.routes: Mapping[str, str] | None = None
        self.overlay = False
        # A node's own files and commands, for a chroot into it; set by the terminal.
        self.login: Callable[[Host], tuple[FileSystem | None, Mapping[str, Tool]]] = lambda host: (None, {})
        self.dropped: deque[tuple[int, str, PolicyDecision]] = deque(maxlen=DROPS_KEPT)  # time, node
        self.silent_failures: deque[SilentFailure] = deque(maxlen=FAILURES_KEPT)  # until an observer takes them
        self.call_depths: dict[str, int] = {}  # see `run_calls`
        self._added: dict[tuple[str, int], dict[IPv4Network, str]] = {}  # by host and boot
        self._owners: dict[str, Host | None] = {}  # of the addresses that were asked for

    def added_routes(self, host: Host) -> dict[IPv4Network, str]:
        """The gateways that people have given a machine with ``ip route add``, until it restarts."""
        return self._added.setdefault((host.name, host.boots), {})

    def gateway(self, ip: str, sender: Host) -> Host | None:
        """The machine to which the most specific of these routes leads."""
        routes = self._added.get((sender.name, sender.boots), {})
        block = max((each for each in routes if is_in(ip, str(each))), key=lambda each: each.prefixlen, default=None)
        return None if block is None else self.host_of(routes[block], sender)

    @property
    def mtu(self) -> int:
        """The largest packet of a Pod."""
        return ETHERNET_MTU - _VXLAN_BYTES * self.overlay

    @property
    def has_all_routes(self) -> bool:
        """Whether every node has a route to the Pods of every other node."""
        if self.routes is None or self.overlay:
            return True
        blocks = (block for node in self.nodes.values() for block in (node.pods, node.pods6) if block is not None)
        return all(str(block) in self.routes for block in blocks)

    def add(self, machine: Machine, pod_cidr: str) -> NodeNetwork:
        node = self.nodes[machine.host.name] = NodeNetwork(machine, pod_cidr)
        machine.pod_network = self
        self.routers[machine.host.name] = None
        self._owners = {}
        return node

    def remove(self, name: str) -> None:
        """Frees the addresses of a node, if there is one of this name."""
        self.nodes.pop(name, None)
        self._owners = {}

    def host_of(self, ip: str, sender: Host) -> Host | None:
        """The machine to which a packet is routed; None if there is no route."""
        if ip in self.balancers:
            return self.balancers[ip].host
        try:
            return sender.kernel.network.resolve(ip)
        except Unreachable:
            owner = self.owner_of(ip) if sender.name in self.routers else None
        if owner is None or owner is sender or self.routes is None or self.overlay:
            return owner
        return owner if str(self.nodes[owner.name].pods_for(ip)) in self.routes else None

    def owner_of(self, ip: str) -> Host | None:
        """The machine with a Pod's address; None if no node has that part of the network."""
        if ip not in self._owners:
            if len(self._owners) >= OWNERS_KEPT:
                self._owners = {}
            self._owners[ip] = self._find_owner(ip)
        return self._owners[ip]

    def _find_owner(self, ip: str) -> Host | None:
        try:
            address = ip_address(ip)
        except ValueError:
            return None
        return next((node.host for node in self.nodes.values() if address in node.pods_for(ip)), None)

    def source_for(self, host: Host, own_ip: str, destination: str) -> str:
        """The address from which the machine or Pod with the IPv4 address ``own_ip`` sends to a destination; "" if it
        has none of that family."""
        if ":" not in destination:
            return own_ip
        node = self.nodes.get(host.name)
        return host.ip6 if node is None else node.machine.ipv6_of(own_ip)

    def is_pod(self, ip: str) -> bool:
        """Whether an address belongs to the Pod network."""
        return self.owner_of(ip) is not None

    def is_outside(self, client_ip: str, node: Host) -> bool:
        """Whether a node treats a client as one outside the cluster."""
        return client_ip not in node.ips and not self.is_pod(client_ip)

    def deciding_plugin(self, host: Host) -> Kindnetd | None:
        """The network plugin that a node's kernel asks about new connections; None: it lets all through."""
        node = self.nodes.get(host.name)
        return node.plugin if node is not None and node.plugin is not None and node.plugin.decides else None

    def refusal(self, host: Host, direction: Direction, flow: NewConnection, *, again: bool = False) -> str:
        """Why a node drops the first packet of a connection out of a Pod (Egress) or into one (Ingress); "" if it does
        not. ``again``: a packet that is sent again is not reported again. What the caller does next is caused by the
        decision."""
        plugin = self.deciding_plugin(host) if is_filtered(host, direction, flow) else None
        if plugin is None:
            return ""
        if plugin.process.state == "hung":
            return localized("kindnetd is not responding")
        decision = plugin.decide(direction, flow)
        if decision is None:
            return ""
        if not again:
            self._report(plugin.process, decision)
        return "" if decision.allowed else explain(decision)

    def _report(self, plugin: Process, decision: PolicyDecision) -> None:
        host, kernel, flow = plugin.host, plugin.kernel, decision.flow
        if not decision.allowed:
            self.dropped.append((host.wall_ns(), host.name, decision))
            plugin.log(f"dropped {decision.ends}: {explain(decision)}")
        number = kernel.trace.emit(
            PolicyDecided(
                source=host.name, pod=decision.pod, other=decision.other, direction=decision.direction,
                client=flow.source, destination=with_port(flow.target, flow.port), protocol=flow.protocol,
                policy=decision.policy, rule=decision.rule,
                missed={name: [*rules] for name, rules in decision.missed.items()},
            )
        )
        if number:
            kernel.cause = kernel.cause._replace(parent=number)
