"""One UDP query to a name server, and its answer.

It takes the same way as a connection: kube-proxy's rules of each node on it, NetworkPolicies, the Pod network. A
lost packet is not sent again: the resolver asks anew after its timeout.
"""

from __future__ import annotations

from dataclasses import replace
from zlib import crc32

from orrery.kernel import MILLISECOND, ConnectionRefused, Host, Message, Process, Unreachable, sleep
from orrery.machinery.ip_families import canonical, with_port
from orrery.node.containerd.machine import Running
from orrery.node.policies.rules import NewConnection
from orrery.node.proxy import Netfilter
from orrery.node.proxy.conntrack import Key
from orrery.node.traffic.connection import EPHEMERAL_COUNT, EPHEMERAL_FIRST
from orrery.node.traffic.network import PodNetwork
from orrery.node.traffic.websites import addresses_of_site
from orrery.userland.dns import DNS_PORT, MACHINE_SERVER, NXDOMAIN, DnsAnswer, DnsQuery, address_record

_OUTSIDE_NS = 10 * MILLISECOND


async def ask_name_server(
    network: PodNetwork, process: Process, client_ip: str, server: str, query: DnsQuery, timeout_ns: int,
    client_port: int = 0,
) -> DnsAnswer | None:
    """The answer; None after a timeout. Raises ConnectionRefused if a machine answers that nothing listens there.
    ``client_port`` 0: a new one."""
    if server == MACHINE_SERVER:
        await sleep(_OUTSIDE_NS)
        return of_machines(process, query)
    server, client_ip = canonical(server), network.source_for(process.host, client_ip, server)
    exchange = _Exchange(network, process, client_ip, replace(query, server=server), client_port)
    if client_ip:
        exchange.send(server)
    kernel = process.kernel
    late = process.call_later(timeout_ns, exchange.give_up)  # not a timeout: that of the caller must get through
    try:
        await exchange.done.wait()
    finally:
        late.cancel()
        exchange.over = True
    if exchange.is_late:
        return None
    kernel.cause = exchange.cause
    if exchange.answer is None:
        raise ConnectionRefused("connection refused")
    return exchange.answer


def of_machines(process: Process, query: DnsQuery) -> DnsAnswer:
    """What the name server outside the cluster answers: the addresses of machines and websites."""
    try:
        ips = process.kernel.network.resolve(query.name.rstrip(".")).ips
    except Unreachable:
        ips = addresses_of_site(query.name)[: len(process.host.ips)]  # a cluster without IPv6 hears of none
    if not ips:
        return DnsAnswer(NXDOMAIN)
    records = (address_record(query.name, ip) for ip in ips)
    return DnsAnswer(records=tuple(record for record in records if record.type in query.types))


class _Exchange:
    """``answer`` None when ``done``: the packet was refused."""

    def __init__(self, network: PodNetwork, process: Process, client_ip: str, query: DnsQuery, port: int) -> None:
        self.answer: DnsAnswer | None = None
        self.done = process.event()
        self.over = self.is_late = False
        self.cause = process.kernel.cause
        self._network = network
        self._process = process
        self._kernel = process.kernel
        self._client_ip = client_ip
        self._query = query
        self._way = [(process.host, process.id)]  # the machines that it has reached, and its name on each
        self._tracked: list[tuple[Netfilter, Key]] = []
        self._call = process.kernel.network.next_call()
        self._port = port or EPHEMERAL_FIRST + crc32(f"{process.id}/{self._call}".encode()) % EPHEMERAL_COUNT

    def give_up(self) -> None:
        self.is_late = not self.done.is_set()
        self.done.set()

    def send(self, server: str) -> None:
        here = self._process.host
        flow = self._routed(here, NewConnection(self._client_ip, server, DNS_PORT, "UDP"))
        if flow is None:
            return
        there = self._network.host_of(flow.target, here) or self._network.gateway(flow.target, here)
        own = flow._replace(source=self._client_ip)
        if (self._client_ip in here.ips or not self._network.refusal(here, "Egress", own)) and there is not None:
            self._post(there, own if there is here else flow)

    def _routed(self, host: Host, flow: NewConnection) -> NewConnection | None:
        """The packet after the rules of a machine; None if they refuse it."""
        node = self._network.nodes.get(host.name)
        if node is None:
            return flow
        key = ("UDP", flow.source, self._port, flow.target, flow.port)
        netfilter, at_node = node.netfilter_for(flow.target), flow.target in host.ips
        self._tracked.append((netfilter, key))
        verdict = netfilter.route(
            flow.source, flow.target, flow.port, "UDP", client_port=self._port, at_node=at_node,
            from_outside=self._network.is_outside(flow.source, host),
        )
        if verdict is None:
            mapped = node.machine.forwarded(flow.target, flow.port, "UDP") if at_node else None
            flow = NewConnection(flow.source, *mapped, "UDP") if mapped else flow
            netfilter.track(key, flow.target, flow.port)
            return flow
        if verdict.action == "DNAT":
            return NewConnection(netfilter.ip if verdict.masquerades else flow.source, verdict.ip, verdict.port, "UDP")
        if verdict.action == "REJECT":
            self._reply(len(self._way) - 1, None)
        return None

    def _post(self, there: Host, flow: NewConnection) -> None:
        network, (here, sender) = self._kernel.network, self._way[-1]
        target = f"{there.name}/{self._pod_at(there, flow.target)}".rstrip("/")

        def arrived(message: Message, host: Host) -> None:
            reason = self._network.refusal(host, "Ingress", flow)
            if reason:
                network.trace_dropped(message, "target", reason)
                return
            network.trace_received(message)
            self._way.append((host, target))
            routed = flow if host is here else self._routed(host, flow)
            if routed is None:
                return
            further = self._network.host_of(routed.target, host) if len(self._way) == 2 else None
            if further is not None and (further is not host or routed != flow):
                self._post(further, routed)  # the node's rules have changed it, or the node is the client's gateway
            else:
                self._deliver(host, routed)

        asked = network.make(sender, target, "dns", str(self._query), self._query, False, "request", self._call)
        network.post(here, there, asked, arrived)

    def _deliver(self, host: Host, flow: NewConnection) -> None:
        server = next((one for one in self._at(host, flow.target) if flow.port in one.receivers), None)
        if server is not None and server.is_hung:
            return
        if server is not None and server.process is not None:
            server.process.spawn(self._work(server, flow), name=f"query {self._query.name}")
        elif flow.target in host.ips or self._at(host, flow.target):
            self._reply(len(self._way) - 1, None)  # ICMP: port unreachable

    async def _work(self, server: Running, flow: NewConnection) -> None:
        answer = await server.receivers[flow.port](self._query, with_port(flow.source, self._port))
        self._reply(len(self._way) - 1, answer)

    def _reply(self, at: int, answer: DnsAnswer | None) -> None:
        """Sends the answer back from a machine on the way."""
        if at == 0:
            for netfilter, key in self._tracked if answer is not None else ():
                netfilter.note(key, "UDP")
            if not self.over and not self.done.is_set():
                self.answer, self.cause = answer, self._kernel.cause
                self.done.set()
            return
        network, (there, target), (here, sender) = self._kernel.network, *self._way[at - 1 : at + 1]
        kind = "port unreachable" if answer is None else shown(answer)

        def arrived(message: Message, _: Host) -> None:
            network.trace_received(message)
            self._reply(at - 1, answer)

        message = network.make(sender, target, "dns", kind, answer, False, "response", self._call)
        network.post(here, there, message, arrived)

    def _at(self, host: Host, ip: str) -> list[Running]:
        node = self._network.nodes.get(host.name)
        return [] if node is None else node.machine.at(ip)

    def _pod_at(self, host: Host, ip: str) -> str:
        there = self._at(host, ip) if ip not in host.ips else []
        return there[0].launch.pod if there else ""


def shown(answer: DnsAnswer) -> str:
    """An answer in a few words: its addresses, or why it has none."""
    data = [record.data for record in answer.records]
    more = f" +{len(data) - 2}" if len(data) > 2 else ""
    return " ".join(data[:2]) + more if data else answer.code if answer.code != "NOERROR" else "no records"
