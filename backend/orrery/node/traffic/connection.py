"""One connection over the Pod network.

The kernel of the sending machine, and that of a node for a NodePort, apply kube-proxy's rules to the first packet and
remember the result (conntrack). Then the network plugin of the client's and the server's node decides whether
NetworkPolicies allow it. Unanswered packets are sent again with doubling delays, as in TCP.
"""

from __future__ import annotations

from dataclasses import replace
from zlib import crc32

from orrery.kernel import (
    MILLISECOND,
    SECOND,
    ConnectionRefused,
    ConnectionReset,
    Event,
    Host,
    Message,
    Process,
    Task,
    TimeoutExpired,
    Timer,
    Unreachable,
    sleep,
)
from orrery.machinery.ip_families import with_port, without_port
from orrery.node.containerd.inside import lost_server, reach
from orrery.node.containerd.machine import Machine, Running
from orrery.node.policies.rules import Direction, NewConnection
from orrery.node.proxy import Netfilter
from orrery.node.proxy.conntrack import Key
from orrery.node.proxy.rules import CLUSTER_IP
from orrery.node.traffic.errands import run_calls, run_errand
from orrery.node.traffic.network import Balancer, PodNetwork, SilentFailure
from orrery.node.traffic.packets import ACK, FIN, NO_HOST, RST, SYN, SYN_ACK, PacketContents, Stop, answer_packet
from orrery.node.traffic.pages import encrypted, page, passed_on
from orrery.userland.http import CALLS, HttpPage, Request
from orrery.userland.network import NO_NETWORK

EPHEMERAL_FIRST, EPHEMERAL_COUNT = 32768, 28232
SYN_RETRY_NS = 1 * SECOND
SYN_TRIES = 7  # net.ipv4.tcp_syn_retries 6: it gives up after 127 s
DATA_TRIES = 13
MIN_RETRY_NS = SECOND // 5
MIN_WAIT_NS = MILLISECOND  # below that, a container answers at once
PROXY = "kube-proxy"
NO_NEIGHBOUR_NS = 3 * SECOND  # three ARP requests without an answer
_TOO_LARGE = HttpPage(code=431, text="431 Request Header Fields Too Large\n")


class PodConnection:
    """``ip`` and ``port``: the destination after kube-proxy's rules; see ``aim``. ``client_ip``: the client's IPv4
    address; to an IPv6 address it sends from its other one."""

    def __init__(self, network: PodNetwork, process: Process, client_ip: str, ip: str, port: int) -> None:
        self.ip = ip
        self.port = port
        self._network = network
        self._process = process
        self._kernel = process.kernel
        self._client_ip = network.source_for(process.host, client_ip, ip)
        self._port = EPHEMERAL_FIRST + crc32(f"{process.id} {process.kernel.now_ns}".encode()) % EPHEMERAL_COUNT
        self._way = [Stop(process.id, process.host, with_port(self._client_ip, self._port))]
        self._if_silent = SilentFailure(self._kernel.now_ns, self._client_ip, ip, port)
        self._call = 0
        self._server: Running | None = None
        self._cause = self._kernel.cause
        self._heard = Event(self._kernel)
        self._answer: PacketContents | None = None
        self._expects = ""
        self._timer: Timer | None = None
        self._stalled: Task | None = None  # the request waits for an NFS server, or for a program that hangs
        self._round_trip_ns = 0
        self._tracked: list[tuple[Netfilter, Key]] = []  # its entries in the tables of the nodes on its way
        self._refused: list[Direction] = []  # by NetworkPolicies, so far
        self._answering = self._balancing = False
        self._gateway: Host | None = None  # of a route that somebody has added

    def aim(self, *, loopback: bool = False) -> Host | None:
        """Applies the rules of the sending machine, and returns the machine at the destination; None: there is no
        route. ``loopback``: the client has asked for localhost. Raises ConnectionRefused if the rules reject it,
        Unreachable if the client has no address of the destination's family."""
        here = self._process.host
        if not self._client_ip:
            raise Unreachable(NO_NETWORK)
        action = self._translate(here, at_node=self.ip in here.ips, loopback=loopback)
        if action in ("", "DNAT") and self.ip in self._network.public:
            self.ip = self._network.public[self.ip]
            if not action and self.ip in here.ips:  # it comes back to the same machine
                action = self._translate(here, at_node=True)
        if action == "REJECT":
            raise ConnectionRefused(f"dial tcp {self._socket}: connect: connection refused")
        if action == "DROP":
            return None
        target = self._network.host_of(self.ip, here)
        self._gateway = self._network.gateway(self.ip, here) if target is None else None
        if not (action or target or self._gateway):
            self._network.silent_failures.append(self._if_silent)
        return target or self._gateway

    async def open(self, target: Host | None, only_try_ns: int = 0) -> None:
        """Connects. Raises ConnectionRefused, or Unreachable: at once if a machine reports it, otherwise after a
        timeout. ``only_try_ns``: the first packet is not sent again, and this is the timeout."""
        self._cause = self._kernel.cause
        if target is not None:
            self._way.append(self._stop(target))
        begin_ns = self._kernel.now_ns
        tries = 1 if only_try_ns else SYN_TRIES
        answer = await self._send_until_answered(SYN, "syn-ack", only_try_ns or SYN_RETRY_NS, tries)
        self._round_trip_ns = self._kernel.now_ns - begin_ns
        self._kernel.cause = self._cause
        if answer is None or answer.kind == NO_HOST.kind:
            raise Unreachable("connection timed out" if answer is None else "no route to host")
        if answer.part == "reset":
            self._note("CLOSE")
            raise ConnectionRefused("connection refused")
        self._note("ESTABLISHED")

    @property
    def server(self) -> Running | None:
        """The container that has accepted the connection."""
        return self._server

    async def request(self, request: Request) -> HttpPage | None:
        """Sends a request and returns the answer, which becomes the task's cause. None: the server closes the
        connection. Raises ConnectionReset."""
        self._call = self._kernel.network.next_call()
        asked = PacketContents("traffic", f"{request.method} {request.path}", "request", request)
        try:
            answer = await self._send_until_answered(
                asked, "response", max(MIN_RETRY_NS, 3 * self._round_trip_ns), DATA_TRIES
            )
        except TimeoutExpired:
            self._network.silent_failures.append(self._if_silent)
            raise
        finally:
            if self._stalled is not None:  # or those that clients have given up would pile up
                self._stalled.kill()
        if answer is None:
            raise ConnectionReset("connection timed out")
        if answer.part == "reset":
            raise ConnectionReset("connection reset by peer")
        self._kernel.cause = self._cause
        return answer.body if isinstance(answer.body, HttpPage) else None

    def close(self) -> None:
        self._note("TIME_WAIT")
        if self._server is not None and self._process.alive:
            self._call = 0
            self._forward(0, len(self._way) - 1, FIN)

    def answered_directly(self) -> None:
        """The request was answered without ``open``: by a process of a machine, or by a website."""
        self._note("ESTABLISHED")
        self._note("TIME_WAIT")

    def _note(self, state: str) -> None:
        """The nodes on the way see that the connection was established or closed."""
        for netfilter, key in self._tracked:
            netfilter.note(key, state)

    async def _send_until_answered(
        self, frame: PacketContents, expects: str, retry_ns: int, tries: int
    ) -> PacketContents | None:
        """Repeats a packet until an answer or a refusal arrives; None after a timeout."""
        self._heard.clear()
        self._expects = expects
        self._send(frame, retry_ns, tries)
        try:
            await self._heard.wait()
        finally:
            if self._timer is not None:
                self._timer.cancel()
        return self._answer

    def _send(self, frame: PacketContents, retry_ns: int, tries: int) -> None:
        if tries == 0:
            self._answer = None
            self._heard.set()
            return
        self._timer = self._process.call_later(retry_ns, self._send, frame, 2 * retry_ns, tries - 1)
        if frame is SYN:
            self._kernel.cause = self._cause  # when it is sent again, what happened to the first one
        if len(self._way) > 1 and (frame is not SYN or self.leaves()):
            self._forward(0, len(self._way) - 1, frame)

    # -- on the way

    def leaves(self) -> bool:
        """Whether the policies of the client's Pod allow the connection. A machine's own connections have none."""
        here = self._process.host
        if self._client_ip in here.ips:
            return True
        reason = self._refusal(here, "Egress", self._client_ip)
        if reason and len(self._way) > 1:
            there = self._way[1]
            lost = self._kernel.network.make(here.name, there.id, "traffic", self._label, None, False, "syn")
            self._kernel.network.put_on_link(lost, self._kernel.network.link(here.name, there.host.name), here.name)
            self._kernel.network.trace_dropped(lost, "source", reason)
        return not reason

    def _refusal(self, host: Host, direction: Direction, source: str) -> str:
        """Why the network plugin of a node drops the first packet; "" if it does not."""
        flow, again = NewConnection(source, self.ip, self.port), direction in self._refused
        self._kernel.cause = self._cause
        reason = self._network.refusal(host, direction, flow, again=again)
        if reason and not again:
            self._refused.append(direction)
        self._cause = self._kernel.cause
        return reason

    @property
    def _socket(self) -> str:
        return with_port(self.ip, self.port)

    @property
    def _label(self) -> str:
        return f"SYN :{self.port}"

    def _forward(self, at: int, to: int, frame: PacketContents) -> None:
        """Sends a frame from one stop to another, through those between them."""
        then = at + (1 if to > at else -1)
        here, there = self._way[at], self._way[then]
        sent_as = here.sends_as or here.socket
        frame = frame._replace(body=replace(frame.body, source=sent_as, destination=there.socket) if to > at else
                               replace(frame.body, source=here.socket, destination=there.sends_as or there.socket))
        network = self._kernel.network
        quiet = frame.protocol == "tcp"
        if frame.part == "syn" and self._refused:  # it is sent again: the page shows where it is lost
            quiet, frame = False, frame._replace(protocol="traffic", kind=self._label)
        message = network.make(
            here.id, there.id, frame.protocol, frame.kind, frame.body, quiet, frame.part, 0 if quiet else self._call
        )

        def arrived(message: Message, host: Host) -> None:
            if frame.part == "syn" and then == to and self.ip not in host.ips:
                reason = self._refusal(host, "Ingress", self._source_at(host))
                if reason:
                    network.trace_dropped(message, "target", reason)
                    return
            network.trace_received(message)
            if then != to:
                self._forward(then, to, frame)
            elif to == 0:
                self._on_frame(frame)
            else:
                self._on_arrival(frame)

        network.post(here.host, there.host, message, arrived)

    def _on_frame(self, frame: PacketContents) -> None:
        if frame.part == ACK.part:
            if self._timer is not None and not self._heard.is_set():
                self._timer.cancel()  # the server has the request, and works on it
            return
        if not self._heard.is_set() and frame.part in (self._expects, "reset"):
            self._answer = frame
            if frame.protocol == "traffic":
                self._cause = self._kernel.cause
            self._heard.set()

    def _on_arrival(self, frame: PacketContents) -> None:
        """A frame has arrived at the last known stop."""
        if frame.part == "syn":
            self._on_syn()
        elif isinstance(frame.body, Request):
            self._on_request(frame.body)

    def _back(self, frame: PacketContents) -> None:
        self._forward(len(self._way) - 1, 0, frame)

    # -- at the other end

    def _on_syn(self) -> None:
        here, host = len(self._way) - 1, self._way[-1].host
        balancer = self._network.balancers.get(self.ip)
        if balancer is not None and balancer.host is host:
            if not self._balancing:
                self._balancing = True
                self._kernel.spawn(self._balance(balancer), name=f"load balancer {self.ip}")
            return
        passes = host is self._gateway and here == 1 and self._network.owner_of(self.ip) is not host
        if self._server is None and (balancer or passes or self.ip in host.ips) and host is not self._process.host:
            action = self._translate(host, at_node=not passes)
            if action == "REJECT":
                self._back(RST)
                return
            target = self._network.host_of(self.ip, host)
            if action == "DROP" or (balancer and not action) or (passes and target is None):
                return
            if target is not None and (self.ip not in host.ips or target is not host):
                self._cause = self._kernel.cause
                self._way.append(self._stop(target))
                self._forward(here, len(self._way) - 1, SYN)
                return
        self._accept(host)

    async def _balance(self, balancer: Balancer) -> None:
        """A load balancer outside the cluster passes the connection on to a node."""
        node = await balancer.node_for(self._way[0].socket, self.port)
        self._balancing = False
        if node is not None and self._process.alive and len(self._way) == 2:
            self._way.append(Stop(node.name, node, self._socket))
            self._forward(1, 2, SYN)

    def _accept(self, host: Host) -> None:
        there = self._containers_at(host)
        if not there and self.ip not in host.ips:
            self._kernel.call_at(self._kernel.now_ns + NO_NEIGHBOUR_NS, self._host_unreachable, host, host.boots)
            return
        node = self._network.nodes.get(host.name)
        own = node.netfilter_for(self.ip) if node is not None else None
        if own is not None and all(netfilter is not own for netfilter, _ in self._tracked):
            key = ("TCP", self._source_at(host), self._port, self.ip, self.port)
            own.track(key, self.ip, self.port)
            self._tracked.append((own, key))
        self._server = next((one for one in there if one.accepts(self.port)), None)
        self._back(RST if self._server is None else SYN_ACK)

    def _source_at(self, host: Host) -> str:
        """The source address that the server's machine sees."""
        before = self._way[-2]
        sent_as = before.sends_as if before.host is not host or before.id.endswith(f"/{PROXY}") else ""
        return without_port(sent_as) or self._client_ip

    def _host_unreachable(self, host: Host, boots: int) -> None:
        if host.up and host.boots == boots:
            self._kernel.cause = self._cause
            self._back(NO_HOST)

    def _on_request(self, request: Request) -> None:
        """The container that took the connection answers, if it still runs: at once, or when its program is done."""
        host, server = self._way[-1].host, self._server
        if server is None or (machine := self._network.nodes[host.name].machine).running(server.id) is not server:
            self._back(RST)
        elif request.has_large_head:
            self._back(answer_packet(encrypted(server, self.port, request, _TOO_LARGE)))
        elif not self._answering and (server.is_hung or lost_server(machine, server, server.interior.image.root)):
            self._answering = True
            self._back(ACK)
            waiting = self._wait_for_pages(machine, server, request)
            self._stalled = self._kernel.spawn(waiting, name=f"request {request.path}")
        elif not self._answering:
            answers = None if self.port in server.handlers else [page(server, self.port, request)]
            first = answers[0] if answers else None
            for command in first.tells if first is not None else ():
                self._kernel.spawn(self._run_at(server, command), name=" ".join(command[:2]))
            if first is not None and first.asks:
                self._answering = True
                self._back(ACK)
                self._kernel.spawn(self._pass_on(server, request, first), name=f"request {request.path}")
                return
            if answers is not None and _wait_ns(server, answers) < MIN_WAIT_NS:
                self._back(answer_packet(answers[0]))
                return
            self._answering = True
            self._back(ACK)
            self._kernel.spawn(self._serve(server, request, answers), name=f"request {request.path}")

    async def _wait_for_pages(self, machine: Machine, server: Running, request: Request) -> None:
        """A server does not answer while its program hangs, or its pages are on an NFS server that is gone."""
        await server.until_resumed()
        if await reach(machine, server, server.interior.image.root) or machine.running(server.id) is not server:
            self._answering = False
            self._on_request(request)
        else:
            await self._serve(server, request, [HttpPage(code=500, text="500 Internal Server Error\n")])

    async def _run_at(self, server: Running, command: tuple[str, ...]) -> str | None:
        machine = self._network.nodes[server.host.name].machine
        if command[0] == CALLS:
            return await run_calls(machine, server, command, self._process, self._network.call_depths)
        return await run_errand(machine, server, command)

    async def _pass_on(self, server: Running, request: Request, answer: HttpPage) -> None:
        text = await self._run_at(server, answer.asks)
        await self._serve(server, request, [passed_on(server, request, answer, text)])

    async def _serve(self, server: Running, request: Request, ready: list[HttpPage | None] | None) -> None:
        """Waits for the answer of a program, or until a busy container has worked off its requests, and sends the
        answer until it arrives."""
        if ready is not None:
            await sleep(_wait_ns(server, ready))
        if ready is None:
            ready = [encrypted(server, self.port, request, each) for each in await server.answer(self.port, request)]
        self._answering = False
        cause, retry_ns = self._kernel.cause, max(MIN_RETRY_NS, 3 * self._round_trip_ns)
        for _ in range(DATA_TRIES):
            self._kernel.cause = cause
            self._back(answer_packet(ready[0]) if ready else RST)
            await sleep(retry_ns)
            if self._heard.is_set() or not self._process.alive:
                return
            retry_ns *= 2

    def _containers_at(self, host: Host) -> list[Running]:
        """The containers at the address, on its host."""
        node = self._network.nodes.get(host.name)
        return [] if node is None else node.machine.at(self.ip)

    def _translate(self, host: Host, *, at_node: bool, loopback: bool = False) -> str:
        """The verdict of a machine's rules; "" if none applies."""
        node = self._network.nodes.get(host.name)
        if node is None:
            return ""
        outside, netfilter = self._network.is_outside(self._client_ip, host), node.netfilter_for(self.ip)
        key = ("TCP", self._client_ip, self._port, self.ip, self.port)
        self._tracked.append((netfilter, key))
        node_ports = at_node and (not loopback or netfilter.has_ports_on_loopback)
        verdict = netfilter.route(
            self._client_ip, self.ip, self.port, client_port=self._port, at_node=node_ports, from_outside=outside
        )
        if verdict is None:
            mapped = node.machine.forwarded(self.ip, self.port) if at_node else None
            self.ip, self.port = mapped or (self.ip, self.port)
            netfilter.track(key, self.ip, self.port)
            if mapped and host is not self._process.host:  # a hostPort keeps the client's address
                self._way[-1] = self._way[-1]._replace(sends_as=self._way[0].socket)
            return "DNAT" if mapped else ""
        if verdict.action == "DNAT":
            self.ip, self.port = verdict.ip, verdict.port
            if verdict.proxied:
                return self._through_proxy(host, verdict.proxied)
            if host is not self._process.host or verdict.masquerades:
                sender = with_port(netfilter.ip, self._port) if verdict.masquerades else self._way[0].socket
                self._way[-1] = self._way[-1]._replace(sends_as=sender)
        return verdict.action

    def bypasses_local_policy(self) -> bool:
        """Before ``aim``: whether a node asks for a Service whose externalTrafficPolicy Local is only for others."""
        here = self._process.host
        if (node := self._network.nodes.get(here.name)) is None:
            return False
        found = node.netfilter_for(self.ip).table.match(self.ip, self.port, "TCP", at_node=self.ip in here.ips)
        return found is not None and found[0].external_local and found[1] != CLUSTER_IP

    def _through_proxy(self, host: Host, port: int) -> str:
        """In the mode userspace, the node's kube-proxy accepts the connection and opens another one to the Pod."""
        if verdict := without_proxy(host):
            return verdict
        own = host.ip_for(self.ip)
        self._way.append(Stop(host.processes[PROXY].id, host, with_port(own, port), with_port(own, self._port)))
        return "DNAT"

    def _stop(self, host: Host) -> Stop:
        """The Pod's name, or the machine if the address belongs to it or to no Pod."""
        there = self._containers_at(host) if self.ip not in host.ips else []
        name = f"{host.name}/{there[0].launch.pod}" if there else host.name
        return Stop(name, host, self._socket)


def without_proxy(host: Host) -> str:
    """What happens to a connection that has to pass kube-proxy itself: REJECT, DROP, or "" if it runs."""
    proxy = host.processes.get(PROXY)
    return "REJECT" if proxy is None or not proxy.alive else "" if proxy.state == "running" else "DROP"


def _wait_ns(server: Running, answers: list[HttpPage | None]) -> int:
    return server.wait_ns() + (answers[0].delay_ns if answers and answers[0] is not None else 0)
